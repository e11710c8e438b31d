//! A run with the defaults of the command line.

use std::num::NonZeroUsize;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::defect::{Defect, defects_in};
use crate::commands::job::fuzz::{self, Asked, Course, known_texts};
use crate::defects::store::import::Scope;
use crate::fuzzing::config::RunOptions;
use crate::fuzzing::record::format::Summary;
use crate::fuzzing::run::{Extensions, Feedback, Sample};
use msf_smt::generator::Generator;
use msf_smt::operator::mutation::Mutator;
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::names;

/// Searches for scripts that are slow for a target and quick for a reference, as
/// `mulstringfuzz fuzz` does.
///
/// Without a budget or a number of generations it runs until its [`interrupt`](Self::interrupt) is
/// set.
#[derive(Clone, Debug)]
#[must_use]
pub struct Fuzzer {
    options: RunOptions,
    variant: Option<String>,
    extensions: Extensions,
    profiles: Option<PathBuf>,
    known: Vec<PathBuf>,
    jobs: NonZeroUsize,
    interrupt: Interrupt,
}

// A run never changes the builder, so a panic cannot leave it half changed.
impl UnwindSafe for Fuzzer {}
impl RefUnwindSafe for Fuzzer {}

/// What a run found.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Outcome {
    /// The run in numbers, as in its `summary.json`.
    pub summary: Summary,
    /// The confirmed defects, one for each cause.
    pub defects: Vec<Defect>,
}

impl Fuzzer {
    /// The default search on these solvers, named as on the command line: `z3@5.4.2`, or
    /// `./build/z3`. A released solver must be installed, by `mulstringfuzz setup` or
    /// [`find_solver`](crate::find_solver).
    pub fn new(target: &str, reference: &str) -> Self {
        let (target, reference) = (Some(target.to_owned()), Some(reference.to_owned()));
        Fuzzer {
            options: RunOptions { target, reference, ..RunOptions::default() },
            variant: None,
            extensions: Extensions::default(),
            profiles: None,
            known: Vec::new(),
            jobs: msf_support::threads::cores(),
            interrupt: Interrupt::new(),
        }
    }

    /// Stops after this wall time, which covers search, confirmation and triage.
    pub fn budget(mut self, budget: Duration) -> Self {
        self.options.budget = Some(budget);
        self
    }

    /// Stops the search after so many generations.
    pub fn generations(mut self, generations: u32) -> Self {
        self.options.generations = Some(generations);
        self
    }

    /// The CPU time in which the target must fail to answer. The default search has 1 s.
    pub fn limit(mut self, limit: Duration) -> Self {
        self.options.limit = Some(limit);
        self
    }

    /// The random seed. The default is 0, or with [`Self::known`] one that those runs did not have.
    pub fn seed(mut self, seed: u64) -> Self {
        self.options.seed = Some(seed);
        self
    }

    /// What fresh scripts are about, as `--generator` names it. The default is `strings`.
    pub fn generator(mut self, name: &str) -> Self {
        self.options.generator = Some(name.to_owned());
        self
    }

    /// Starts with the scripts in this folder.
    pub fn seeds(mut self, folder: impl Into<PathBuf>) -> Self {
        self.options.seeds = Some(folder.into());
        self
    }

    /// Another search than the default, as `--variant` names it.
    pub fn variant(self, name: &str) -> Self {
        Fuzzer { variant: Some(name.to_owned()), ..self }
    }

    /// A file that describes further solvers, as `--profiles` takes it.
    pub fn profiles(self, file: impl Into<PathBuf>) -> Self {
        Fuzzer { profiles: Some(file.into()), ..self }
    }

    /// Adds a source of fresh scripts. Those that the run's solvers or logic do not admit are left
    /// out. `evaluations.csv` has `name` as their operator.
    pub fn add_generator(mut self, name: &str, generator: impl Generator + 'static) -> Self {
        self.extensions.add_generator(name, generator);
        self
    }

    /// Adds a source of mutants of the population. `evaluations.csv` has the mutator's name as
    /// their operator.
    ///
    /// ```no_run
    #[doc = include_str!("../../../examples/extend.rs")]
    /// ```
    pub fn add_mutator(mut self, mutator: impl Mutator + 'static) -> Self {
        self.extensions.add_mutator(mutator);
        self
    }

    /// Adds an objective that the search maximises. It is asked again in each generation, and must
    /// depend on its sample alone.
    pub fn objective(mut self, name: &str, feedback: Feedback) -> Self {
        self.extensions.add_objective(name, feedback);
        self
    }

    /// Adds an objective that remembers what it has seen. It is asked once about each valid script,
    /// in the order of their numbers, and the script keeps that value.
    ///
    /// Each run works on a clone of `objective`. A resumed or replayed run shows that clone all
    /// recorded scripts again, so it comes to the same state.
    pub fn stateful_objective(
        mut self,
        name: &str,
        objective: impl FnMut(&Sample<'_>) -> f64 + Clone + Send + Sync + 'static,
    ) -> Self {
        self.extensions.add_stateful_objective(name, objective);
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

    /// Runs the search, and records it in the new folder `out`. Progress goes to standard error.
    ///
    /// # Errors
    /// A setting is wrong, a solver is missing, or results cannot be written.
    pub fn run(&self, out: impl AsRef<Path>) -> anyhow::Result<Outcome> {
        self.fuzz(Course::New(out.as_ref()))
    }

    /// Resumes the search in the folder `run`. Only when to stop may differ from how it began.
    ///
    /// # Errors
    /// As [`run`](Self::run).
    pub fn resume(&self, run: impl AsRef<Path>) -> anyhow::Result<Outcome> {
        self.fuzz(Course::Resumed(run.as_ref()))
    }

    /// Repeats the search in the folder `run` on its recorded evaluations, without solvers, and
    /// records that in the new folder `out`. Of this builder's settings only the added objectives
    /// count, which must be those of the run.
    ///
    /// # Errors
    /// The run cannot be read, has other objectives, or results cannot be written.
    pub fn replay(&self, run: impl AsRef<Path>, out: impl AsRef<Path>) -> anyhow::Result<Outcome> {
        self.fuzz(Course::Replayed { root: run.as_ref(), out: out.as_ref() })
    }

    fn fuzz(&self, course: Course<'_>) -> anyhow::Result<Outcome> {
        let variant = self.variant.as_deref().map(str::parse).transpose();
        let mut options = RunOptions {
            variant: variant.map_err(anyhow::Error::msg)?,
            known: known_texts(&self.known, Scope::Unrefuted)?,
            added: Some(self.extensions.names()),
            ..self.options.clone()
        };
        options.relative_to(Path::new(""));

        let asked = Asked {
            options: options.with_small_as_variant()?,
            extensions: self.extensions.clone(),
            known: &self.known,
            scope: Scope::Unrefuted,
            profiles: self.profiles.as_deref(),
            jobs: self.jobs,
            triages: true,
            hunts: true,
        };
        let fuzzed = fuzz::run(asked, course, &self.interrupt)?;
        Ok(Outcome { defects: defects_in(&fuzzed.root, names::DEFECTS)?, summary: fuzzed.summary })
    }
}
