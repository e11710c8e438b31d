//! Who is told how a hunt goes.

use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::{Found, State};
use crate::defects::oracle::testimony::Testimony;
use msf_support::stderr::{progress, say};

/// Is told how a hunt goes.
pub(in crate::commands::job) trait Watch: Sync {
    /// What was said of a script; whichever thread asked tells it.
    fn heard(&self, _testimonies: &[Testimony]) {}

    /// Where the hunt is, and what was found so far.
    fn stands(&self, _state: &State, _defects: &[Defect]) {}

    /// What is being made small; nothing any more if none.
    fn minimising(&self, _found: Option<&Found>) {}

    /// A line for the user, also for one who wants no progress.
    fn warn(&self, line: &str) {
        say!("{line}");
    }

    /// A line about the progress.
    fn say(&self, line: &str) {
        progress!("{line}");
    }
}

/// Nobody looks on: only what is found is told.
#[derive(Debug)]
pub(in crate::commands::job) struct Unwatched;

impl Watch for Unwatched {}
