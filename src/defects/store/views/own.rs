//! Tells the files that we write in a defect's folder from those that users add.

use std::cell::LazyCell;
use std::collections::HashSet;

use super::files::{OPTIONAL, PLOT};
use super::{CONFIRMATION, CONFIRMED, RECORD, REPORT, RUNS, SCRIPT};
use crate::defects::store::{Entry, Store};
use msf_support::storage::{internal_errors, names};

const FIXED: [&str; 7] = [SCRIPT, names::REDUCED, REPORT, RECORD, RUNS, CONFIRMATION, CONFIRMED];

/// The name of an entry's file in `witnesses/` or `probable/`, without its extension.
pub(super) fn stem_of(entry: &Entry) -> String {
    format!("{:.100}", internal_errors::file_name(&entry.found.name))
}

/// Whether we give this name to a file or folder below the folder of a defect or candidate.
pub(super) fn own_names(store: &Store) -> impl Fn(&str) -> bool {
    // A merge has very many entries, and most folders have no file to ask about.
    let stems = LazyCell::new(|| store.entries.iter().map(stem_of).collect::<HashSet<_>>());
    // A candidate that was renumbered has left files with its former number.
    let is_stem = move |stem: &str| (stem.len() >= 3 && is_number(stem)) || stems.contains(stem);

    move |name| {
        let is_example = |stem: &str| {
            let repeated = stem.rsplit_once('-').filter(|(_, place)| is_number(place));
            is_stem(stem) || repeated.is_some_and(|(first, _)| is_stem(first))
        };
        FIXED.iter().chain(&OPTIONAL).chain(&PLOT).any(|own| *own == name)
            || name.strip_suffix(".smt2").is_some_and(is_example)
    }
}

pub(super) fn is_number(text: &str) -> bool {
    text.parse::<u32>().is_ok()
}
