//! A run: ask → evaluate → tell → record, until there is a reason to stop (Algorithm 1 of
//! the paper).
//!
//! A run is a function of its configuration and of what its evaluations show. Both are recorded, so
//! a run that was killed is resumed, and one that ended is replayed, by the same loop over recorded
//! scripts and evaluations: what is in the record is neither bred nor evaluated again.

// A module uses only those above it. First come the parts of a search.
mod clock;
mod error;
mod usage;
mod monitor;
mod feedback;
mod extensions;
mod generators;
mod setup;
mod jobs;
pub(crate) mod population;
mod knowledge;
mod retrace;
mod similarity;
mod triviality;
mod ledger;
mod balance;
mod schedule;
mod exploration;
mod state;
pub(crate) mod statistics;
mod cell;
pub(crate) mod scheduler;
mod mutators;
mod sources;
mod preset;
pub(crate) mod breeding;
mod templates;
pub(crate) mod restore;
// Then come the run under way and the steps of its loop.
mod running;
mod stopping;
mod progress;
mod ask;
mod candidates;
mod suspects;
mod refusals;
mod learning;
mod probing;
mod growth;
mod examination;
mod waiting;
mod batch;
mod selection;
mod result;

pub(crate) use clock::Clock;
pub(crate) use clock::own_cpu_seconds;
pub(crate) use error::FuzzRunError;
pub(crate) use extensions::Extensions;
pub use feedback::{Feedback, Sample};
pub(crate) use generators::{Generators, fragment_of};
pub(crate) use monitor::{Doing, Monitor, Progress};
pub(crate) use result::Report;
pub(crate) use running::FuzzRun;
pub(crate) use setup::{Examiner, Pace, ScreenTemplates, Setup, Source};
pub(crate) use stopping::StopReason;
pub(crate) use templates::Templates;
pub(crate) use usage::Usage;

use crate::defects::store::Store;
use crate::fuzzing::record::ScriptLog;
use jobs::Jobs;

impl<'a> FuzzRun<'a> {
    /// Runs until there is a reason to stop, and writes the results.
    ///
    /// # Errors
    /// [`FuzzRunError`], which is never a solver's failure; what was recorded before stays.
    pub(crate) fn run(mut self, store: Store) -> Result<Report, FuzzRunError> {
        // A kill may have left the folders behind the store.
        self.store = store;
        self.folders.update_candidates(&mut self.store)?;
        self.read_templates()?;

        let setup = self.setup;
        let searched = match setup.source {
            Source::Replay(log) => {
                self.replayed = ScriptLog::read(&log.root())?;
                self.search(None)
            }
            Source::Solvers { evaluate, examiner, .. } => {
                self.prepare_examination(examiner)?;
                let deadline = self.clock.deadline(self.budget());
                Jobs::with(&setup, evaluate, examiner, deadline, |jobs| {
                    let reason = if setup.config.searches_only_templates() {
                        self.search_only_templates(jobs)?
                    } else {
                        self.search(Some(jobs))?
                    };
                    self.examine_rest(reason, jobs)?;
                    Ok(reason)
                })
            }
        };

        match searched {
            Err(error @ FuzzRunError::Evaluate(_)) => self.give_up(error),
            searched => self.finish(searched?),
        }
    }

    /// Algorithm 1: one generation after the other, until there is a reason to stop. A replay has
    /// no jobs.
    fn search(&mut self, jobs: Option<&Jobs<'_, 'a>>) -> Result<StopReason, FuzzRunError> {
        loop {
            if let Some(reason) = self.reason_to_stop() {
                return Ok(reason);
            }

            self.recall()?;
            if let Some(jobs) = jobs {
                self.examine(jobs)?;
            }

            let scripts = self.ask()?;
            if scripts.is_empty() {
                return Ok(StopReason::Exhausted);
            }

            let batch = self.evaluate(&scripts, jobs)?;
            let cut_short = batch.cut_short;
            let answers = self.check_answers(batch.evaluated.values().map(|(known, _)| known));
            self.tell(batch)?;

            let interrupted = cut_short.filter(|reason| *reason == StopReason::Interrupted);
            if let Some(reason) = interrupted.or(answers?).or(cut_short) {
                return Ok(reason);
            }
        }
    }

    /// Writes the results of what was finished, for a user who may not be able to resume, before an
    /// error ends the run.
    fn give_up(self, error: FuzzRunError) -> Result<Report, FuzzRunError> {
        if let Err(second) = self.finish(StopReason::Failed) {
            tracing::error!(error = %second, "the results could not be written either");
        }
        Err(error)
    }
}
