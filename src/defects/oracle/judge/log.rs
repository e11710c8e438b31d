//! The runs so far, by build, script and form. All steps of a command share them.
//!
//! An answer serves any limit, and a timeout serves lower ones. So a report may list a timeout that
//! was part of a longer run.

use std::collections::HashMap;
use std::time::Duration;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::{Process, Run};
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_support::digest::half_of;

/// A log that is not saved begins anew at this size. A night's reductions make millions of runs.
const MOST_KEYS: usize = 50_000;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Key {
    /// The digest of the script.
    pub(crate) query: String,
    pub(crate) build: String,
    pub(crate) form: String,
}

impl Key {
    pub(super) fn new(
        prover: &dyn Prover,
        script: &Script,
        form: Form,
        process: Process,
    ) -> Option<Self> {
        let form = match process {
            Process::New => form.to_string(),
            Process::Forked if form == Form::ORIGINAL => "as it is, in a fork server".to_owned(),
            Process::Forked => format!("{form}, in a fork server"),
        };
        Some(Key { query: digest_script(script)?, build: name_build(prover), form })
    }
}

/// Equal for scripts that differ only in comments and layout. `None` if it cannot be printed.
pub(crate) fn digest_script(script: &Script) -> Option<String> {
    let printed = script.to_text(Dialect::SmtLib26).ok()?;
    Some(half_of(Sha256::new_with_prefix(printed)))
}

/// Several references have the first one's name, but not its executable. A solver in its safe mode
/// differs only in its arguments.
pub(crate) fn name_build(prover: &dyn Prover) -> String {
    format!("{:?}", (prover.name(), prover.version(), prover.executable(), prover.arguments()))
}

#[derive(Debug, Default)]
pub(crate) struct RunLog(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    runs: HashMap<Key, Vec<Run>>,
    /// `None` if the log is not saved.
    unsaved: Option<Vec<(Key, Run)>>,
}

impl RunLog {
    /// A log that forgets nothing. Its owner saves what [`RunLog::take_unsaved`] returns.
    pub(crate) fn for_saving() -> Self {
        RunLog(Mutex::new(State { unsaved: Some(Vec::new()), ..State::default() }))
    }

    pub(crate) fn take_unsaved(&self) -> Vec<(Key, Run)> {
        self.0.lock().unsaved.as_mut().map_or_default(std::mem::take)
    }

    pub(crate) fn add_saved(&self, key: Key, run: Run) {
        self.0.lock().runs.entry(key).or_default().push(run);
    }

    pub(super) fn add(&self, key: Key, run: Run) {
        let state = &mut *self.0.lock();
        match &mut state.unsaved {
            Some(unsaved) => unsaved.push((key.clone(), run.clone())),
            None if state.runs.len() >= MOST_KEYS => state.runs.clear(),
            None => {}
        }
        state.runs.entry(key).or_default().push(run);
    }

    /// The earliest run decides, so that a question keeps its answer.
    pub(super) fn find(&self, key: &Key, limit: Duration) -> Option<Run> {
        self.0.lock().runs.get(key)?.iter().find_map(|run| run.under(limit))
    }
}
