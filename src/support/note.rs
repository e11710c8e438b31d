//! What a user is told once, however often it comes up.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

/// The log's target for lines that users see unless they ask for quiet.
pub(crate) const NOTE: &str = "note";
/// The same for lines that they always see.
pub(crate) const WARNING: &str = "warning";

/// A folder of foreign scripts may give hundreds of notes, which would bury the result.
const MOST_NOTES: usize = 12;

fn is_new(text: &str) -> bool {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    TOLD.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned())
}

pub(crate) fn once(text: &str) {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    if !is_new(text) {
        return;
    }

    let earlier = COUNT.fetch_add(1, Ordering::Relaxed);
    if earlier < MOST_NOTES {
        tracing::info!(target: NOTE, "note: {text}");
        return;
    }
    if earlier == MOST_NOTES {
        tracing::info!(target: NOTE, "note: further notes are shown only with -v");
    }
    tracing::info!("{text}");
}

pub(crate) fn warn_once(text: &str) {
    if is_new(text) {
        tracing::info!(target: WARNING, "warning: {text}");
    }
}
