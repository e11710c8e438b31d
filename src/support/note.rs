//! What a user is told once, however often it comes up.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicIsize, Ordering};
use std::sync::{Mutex, PoisonError};

/// The log's target for lines that users see unless they ask for quiet.
pub(crate) const NOTE: &str = "note";
/// The same for lines that they always see.
pub(crate) const WARNING: &str = "warning";

/// How many notes are still shown.
static NOTES_LEFT: AtomicIsize = AtomicIsize::new(isize::MAX);

/// After so many further notes, the others go only to the log.
pub(crate) fn show_at_most(count: u8) {
    NOTES_LEFT.store(count.into(), Ordering::Relaxed);
}

fn is_new(text: &str) -> bool {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    TOLD.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned())
}

pub(crate) fn once(text: &str) {
    if !is_new(text) {
        return;
    }

    let left = NOTES_LEFT.fetch_sub(1, Ordering::Relaxed);
    if left > 0 {
        tracing::info!(target: NOTE, "note: {text}");
        return;
    }
    if left == 0 {
        tracing::info!(target: NOTE, "note: further notes are shown only with -v");
    }
    tracing::info!("{text}");
}

pub(crate) fn warn_once(text: &str) {
    if is_new(text) {
        tracing::info!(target: WARNING, "warning: {text}");
    }
}
