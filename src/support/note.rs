//! What a user is told once, however often it comes up.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

/// The log's target for lines that users see unless they ask for quiet.
pub(crate) const NOTE: &str = "note";
/// The same for lines that they always see.
pub(crate) const WARNING: &str = "warning";

fn is_new(text: &str) -> bool {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    TOLD.lock().unwrap_or_else(PoisonError::into_inner).insert(text.to_owned())
}

pub(crate) fn once(text: &str) {
    if is_new(text) {
        tracing::info!(target: NOTE, "note: {text}");
    }
}

pub(crate) fn warn_once(text: &str) {
    if is_new(text) {
        tracing::info!(target: WARNING, "warning: {text}");
    }
}
