//! What a run is given.

use std::collections::BTreeSet;

use super::extensions::Extensions;
use super::monitor::Monitor;
use crate::defects::growth::Screening;
use crate::defects::reduce::property::Meter;
use crate::defects::store::{self, Examine};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::LineTable;
use crate::fuzzing::record::{ObservationLog, Recorder, TOLD};
use crate::fuzzing::search::reach::CodeMap;
use msf_smt::generator::general::General;
use msf_smt::generator::{Generator, Grammar};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;
use msf_solvers::evaluate::{Evaluate, Evaluator};
use msf_solvers::solver::process::{Breakpoints, Interrupt};

/// Where evaluations come from.
#[derive(Clone, Copy)]
pub(crate) enum Source<'a> {
    /// The solvers, and for what this run's log holds already, the log.
    Solvers {
        evaluate: &'a dyn Evaluate,
        /// The same solvers, if an evaluation's runs do not depend on each other.
        separately: Option<&'a Evaluator>,
        examiner: Examiner<'a>,
    },
    /// The log of another run.
    Replay(&'a ObservationLog),
}

impl<'a> Source<'a> {
    /// The log that evaluations are taken from: that of the replayed run, else the recorder's.
    pub(super) fn log(self, recorder: &'a Recorder) -> &'a ObservationLog {
        match self {
            Source::Replay(log) => log,
            Source::Solvers { .. } => recorder.log(),
        }
    }
}

/// The solvers that examine candidates, and what the run wants of them.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "a run may want each of them by itself")]
pub(crate) struct Examiner<'a> {
    pub(crate) solvers: &'a dyn Examine,
    pub(crate) learns: bool,
    pub(crate) confirms: bool,
    /// Whether it also completes the reports of its defects, as a triage does.
    pub(crate) reports: bool,
    /// Whether it checks its suspects.
    pub(crate) hunts: bool,
    pub(crate) templates: Option<&'a dyn ScreenTemplates>,
    pub(crate) pace: Pace,
}

/// When candidates are examined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pace {
    BesideSearch,
    /// The search waits. So what it learns, and when, depends on the evaluations alone.
    BetweenGenerations,
}

/// Runs the solvers on templates.
pub(crate) trait ScreenTemplates: Sync {
    /// `counted` are the functions whose counts have grown on earlier templates. Without them
    /// nothing is counted.
    fn screen_template(
        &self,
        template: &Template,
        counted: Option<&BTreeSet<u32>>,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<Screening, store::Error>;
}

/// What a run works with.
#[derive(Clone, Copy)]
pub(crate) struct Setup<'a> {
    /// Everything that decides the run.
    pub(crate) config: &'a RunConfig,
    /// The parts that the calling program adds.
    pub(crate) extensions: &'a Extensions,
    /// What is bred stays within it.
    pub(crate) fragment: &'a Fragment,
    /// Makes fresh scripts.
    pub(crate) fresh: &'a dyn Generator,
    /// Makes the scripts of a schedule.
    pub(crate) general: &'a General,
    /// Makes what mutation adds to scripts.
    pub(crate) grammar: &'a dyn Grammar,
    /// The target's dialect, in which scripts are written for people.
    pub(crate) dialect: Dialect,
    /// The user's seeds, by file name, normalised and admitted.
    pub(crate) seeds: &'a [(String, Script)],
    /// Whether no script can have the user's words, from seeds of this run or of an earlier one.
    pub(crate) is_generated: bool,
    /// Which line each slot of recorded counts is.
    pub(crate) lines: &'a LineTable,
    /// The target's machine code, if the run has block coverage.
    pub(crate) code: Option<&'a CodeMap>,
    /// Those with which the target runs; a replay has none.
    pub(crate) breakpoints: Option<&'a Breakpoints>,
    /// Where evaluations come from.
    pub(crate) source: Source<'a>,
    /// Breeds and compares traces. The run has as many jobs as this has threads.
    pub(crate) pool: &'a rayon::ThreadPool,
    /// The user's wish to stop.
    pub(crate) interrupt: &'a Interrupt,
    /// Who watches.
    pub(crate) monitor: &'a dyn Monitor,
}

impl Setup<'_> {
    /// A search with blocks counts the lines of only some scripts. Those counts add to the run's
    /// coverage, but must not rank a script or enter a mean.
    pub(super) fn has_partial_counts(&self) -> bool {
        self.code.is_some()
    }

    pub(super) fn counts_lines(&self) -> bool {
        !self.lines.file_of_slot.is_empty()
    }

    pub(super) fn counts_each_script(&self) -> bool {
        self.counts_lines() && !self.has_partial_counts()
    }

    /// Tells the user, and the log.
    pub(super) fn warn(&self, note: &str) {
        tracing::warn!(target: TOLD, "{note}");
        self.monitor.note(note);
    }
}
