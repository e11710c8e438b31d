//! What a user is told once, however often it comes up.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicIsize, Ordering};

use parking_lot::Mutex;

/// The log's target for lines that users see unless they ask for quiet.
pub const NOTE: &str = "note";
/// The same for lines that they always see.
pub const WARNING: &str = "warning";

const FEW_NOTES: isize = 8;

/// How many notes on single scripts are still shown.
static NOTES_LEFT: AtomicIsize = AtomicIsize::new(isize::MAX);

/// After a few further notes on single scripts, the others go only to the log. Many scripts have
/// hundreds of options that some solver refuses, and the notes on those would bury the result.
pub fn show_only_a_few() {
    NOTES_LEFT.store(FEW_NOTES, Ordering::Relaxed);
}

fn is_new(text: &str) -> bool {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    TOLD.lock().insert(text.to_owned())
}

fn show(text: &str) {
    tracing::info!(target: NOTE, "note: {text}");
}

pub fn once(text: &str) {
    if is_new(text) {
        show(text);
    }
}

/// A note of which each script may cause another.
pub fn on_script(text: &str) {
    if !is_new(text) {
        return;
    }

    let left = NOTES_LEFT.fetch_sub(1, Ordering::Relaxed);
    if left > 0 {
        return show(text);
    }
    if left == 0 {
        show("further notes on scripts are shown only with -v");
    }
    tracing::info!("{text}");
}

pub fn warn_once(text: &str) {
    if is_new(text) {
        tracing::info!(target: WARNING, "warning: {text}");
    }
}
