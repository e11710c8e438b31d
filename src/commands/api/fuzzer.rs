//! A campaign with the defaults of the command line.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::defect::{Defect, defects_in};
use crate::commands::job::fuzz::{self, Afterwards, Asked, Course, ScreeningAsked, known_texts};
use crate::fuzzing::campaign::preset::variant_named;
use crate::fuzzing::campaign::{Feedback, Objective};
use crate::fuzzing::config::Settings;
use crate::fuzzing::record::format::Summary;
use crate::solvers::solver::process::Interrupt;
use crate::support::storage::names;

/// Searches for scripts that are slow for a target and quick for a reference, as `mulstringfuzz fuzz` does.
///
/// Without a budget or a number of generations it runs until its [`interrupt`](Self::interrupt) is set.
#[derive(Clone, Debug)]
#[must_use]
pub struct Fuzzer {
    settings: Settings,
    variant: Option<String>,
    objectives: Vec<Objective>,
    known: Vec<PathBuf>,
    jobs: NonZeroUsize,
    interrupt: Interrupt,
}

/// What a campaign found.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Outcome {
    /// The run in numbers, as in its `summary.json`.
    pub summary: Summary,
    /// The confirmed defects, one for each cause.
    pub defects: Vec<Defect>,
}

impl Fuzzer {
    /// The default search on these solvers, named as on the command line: `z3@5.4.2`, or `./build/z3`. A released solver must be
    /// installed, by `mulstringfuzz setup` or [`find_solver`](crate::find_solver).
    pub fn new(target: &str, reference: &str) -> Self {
        let (target, reference) = (Some(target.to_owned()), Some(reference.to_owned()));
        Fuzzer {
            settings: Settings { target, reference, ..Settings::default() },
            variant: None,
            objectives: Vec::new(),
            known: Vec::new(),
            jobs: crate::support::threads::cores(),
            interrupt: Interrupt::new(),
        }
    }

    /// Stops after this wall time, which covers search, confirmation and triage.
    pub fn budget(mut self, budget: Duration) -> Self {
        self.settings.budget = Some(budget);
        self
    }

    /// Stops the search after so many generations.
    pub fn generations(mut self, generations: u32) -> Self {
        self.settings.generations = Some(generations);
        self
    }

    /// The CPU time in which the target must fail to answer. The default search has 1 s.
    pub fn limit(mut self, limit: Duration) -> Self {
        self.settings.limit = Some(limit);
        self
    }

    /// The random seed. The default is 0, or with [`Self::known`] one that those runs did not have.
    pub fn seed(mut self, seed: u64) -> Self {
        self.settings.seed = Some(seed);
        self
    }

    /// What fresh scripts are about, as `--generator` names it. The default is `strings`.
    pub fn generator(mut self, name: &str) -> Self {
        self.settings.generator = Some(name.to_owned());
        self
    }

    /// Starts with the scripts in this folder.
    pub fn seeds(mut self, folder: impl Into<PathBuf>) -> Self {
        self.settings.seeds = Some(folder.into());
        self
    }

    /// Another search than the default, as `--variant` names it.
    pub fn variant(self, name: &str) -> Self {
        Fuzzer { variant: Some(name.to_owned()), ..self }
    }

    /// Adds an objective to those of the search. The run records its name, and goes on only with the same objectives.
    ///
    /// ```no_run
    #[doc = include_str!("../../../examples/objective.rs")]
    /// ```
    pub fn objective(mut self, name: &str, feedback: Feedback) -> Self {
        self.objectives.push(Objective { name: name.to_owned(), feedback });
        self
    }

    /// Leaves out the causes of an earlier run or triage.
    pub fn known(mut self, path: impl Into<PathBuf>) -> Self {
        self.known.push(path.into());
        self
    }

    /// How many solvers run at once. The default is all cores.
    pub fn jobs(self, jobs: NonZeroUsize) -> Self {
        Fuzzer { jobs, ..self }
    }

    /// Stops with the results so far when this flag is set.
    pub fn interrupt(self, interrupt: &Interrupt) -> Self {
        Fuzzer { interrupt: interrupt.clone(), ..self }
    }

    /// Runs the campaign, and records it in the new folder `out`. Progress goes to standard error.
    ///
    /// # Errors
    /// A setting is wrong, a solver is missing, or results cannot be written.
    pub fn run(&self, out: impl AsRef<Path>) -> anyhow::Result<Outcome> {
        self.fuzz(|asked| Course::New(asked.with_defaults(), out.as_ref()))
    }

    /// Resumes the campaign in the folder `run`. Only when to stop may differ from how it began.
    ///
    /// # Errors
    /// As [`run`](Self::run).
    pub fn resume(&self, run: impl AsRef<Path>) -> anyhow::Result<Outcome> {
        self.fuzz(|asked| Course::Resumed(asked, run.as_ref()))
    }

    fn fuzz<'a>(&'a self, course: impl FnOnce(Asked<'a>) -> Course<'a>) -> anyhow::Result<Outcome> {
        let (variant, named) =
            self.variant.as_deref().map(variant_named).transpose().map_err(anyhow::Error::msg)?.unzip();
        let mut settings = Settings { variant, known: known_texts(&self.known)?, ..self.settings.clone() };
        settings.relative_to(Path::new(""));
        let afterwards = Afterwards { triages: true, hunts: true, jobs: self.jobs, profiles: None };
        let asked = Asked {
            settings,
            screening: ScreeningAsked {
                ladder: true,
                variant: named.flatten(),
                objectives: self.objectives.clone(),
                ..ScreeningAsked::default()
            },
            known: &self.known,
            profiles: None,
            jobs: self.jobs.get(),
            reserve: afterwards.reserve(true),
        };
        let fuzzed = fuzz::run(|| Ok(course(asked)), &afterwards, &self.interrupt)?;
        Ok(Outcome { defects: defects_in(&fuzzed.root, names::DEFECTS)?, summary: fuzzed.summary })
    }
}
