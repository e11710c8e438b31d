//! One search — begun, resumed, or replayed — and what comes after it: from settings to a run
//! directory with its summary.

pub(super) mod aftermath;
mod afterwards;
mod start;
pub(super) mod earlier;
mod job_summary;
mod news;
mod roles;
mod seeds;
mod summary;
#[cfg(test)]
mod tests;

use std::path::{Path, PathBuf};

use crate::commands::console::Console;
use crate::commands::gate::Gate;
use crate::defects::store::import::Scope;
use crate::fuzzing::record::format::Summary;
use crate::fuzzing::run::{StopReason, Usage};
use msf_solvers::solver::process::Interrupt;
pub(crate) use start::{Asked, begin, resume};

/// What is to be done.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Course<'a> {
    /// A new run, recorded in a folder that does not exist.
    New(&'a Path),
    /// The run in this folder goes on.
    Resumed(&'a Path),
    /// The search in `root` again on its recorded evaluations, recorded in `out`.
    Replayed { root: &'a Path, out: &'a Path },
}

/// A run that has ended, or was interrupted.
#[derive(Debug)]
pub(crate) struct Fuzzed {
    /// What came of it.
    pub(crate) summary: Summary,
    /// Its directory.
    pub(crate) root: PathBuf,
    /// The run whose evaluations it repeated, if it did.
    pub(crate) replayed: Option<PathBuf>,
    /// Whether the user interrupted it.
    pub(crate) is_interrupted: bool,
    failures: aftermath::Failures,
    /// Up to the end of the search.
    usage: Usage,
    /// The file of profiles, which the run does not record.
    profiles: Option<PathBuf>,
}

impl Fuzzed {
    /// What `--fail-on-defect` goes by, or `--fail-on-regression`.
    pub(crate) fn sum_up(&self, only_regressions: bool) -> Gate {
        let has_found =
            if only_regressions { self.failures.regressions > 0 } else { self.failures.all > 0 };

        Gate {
            has_found,
            ..job_summary::sum_up_search(&self.root, &self.summary, &self.failures.doubts)
        }
    }
}

/// The patterns at the paths of `--known`, as settings hold them.
pub(crate) fn known_texts(paths: &[PathBuf], scope: Scope) -> anyhow::Result<Option<Vec<String>>> {
    let texts: Vec<String> =
        super::patterns::patterns_within(paths, scope)?.iter().map(ToString::to_string).collect();
    Ok((!texts.is_empty()).then_some(texts))
}

/// Which causes of `--known` the run in `root` has taken as known.
pub(crate) fn scope_of(root: &Path) -> Scope {
    earlier::Earlier::read(root).unwrap_or_default().scope
}

/// Runs the search, then what comes after it; a replay is the search alone.
pub(crate) fn run(
    mut asked: Asked<'_>,
    course: Course<'_>,
    interrupt: &Interrupt,
) -> anyhow::Result<Fuzzed> {
    let console = Console::new(asked.jobs.get());
    let (report, root, replayed) = match course {
        Course::New(out) => {
            // A run that is resumed goes on as it began, so only a new one gets these.
            asked.options = asked.options.with_defaults();
            (begin(&asked, out, interrupt, &console), out, None)
        }
        Course::Resumed(root) => (resume(&asked, root, interrupt, &console), root, None),
        Course::Replayed { root, out } => {
            (start::replay(&asked, root, out, interrupt, &console), out, Some(root))
        }
    };
    console.close();

    let report = report?;
    let reason = report.reason;
    let (summary, failures) = match replayed {
        Some(_) => (report.summary, aftermath::Failures::default()),
        None => asked.finish(root, &report, interrupt)?,
    };
    Ok(Fuzzed {
        summary,
        root: root.to_owned(),
        replayed: replayed.map(Path::to_owned),
        is_interrupted: reason == StopReason::Interrupted || interrupt.is_set(),
        failures,
        usage: console.last_usage(),
        profiles: asked.profiles.map(PathBuf::from),
    })
}
