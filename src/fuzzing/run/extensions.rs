//! The generators, mutators and objectives that a program adds to a search through the library.

use std::sync::Arc;

use anyhow::{Context, ensure};

use super::feedback::{Feedback, Sample, Stateful};
use crate::fuzzing::config::Added;
use msf_smt::generator::Generator;
use msf_smt::operator::mutation::Mutator;
use msf_smt::operator::seed::normalise_seed;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_support::random::{FuzzRng, rng_for};

/// A run does not begin if it can use none of so many scripts of an added generator.
const TRIAL_SCRIPTS: u32 = 64;

#[derive(Clone, Debug, Default)]
pub(crate) struct Extensions {
    pub(super) generators: Vec<AddedGenerator>,
    pub(super) mutators: Vec<AddedMutator>,
    /// The names of the objectives of both kinds.
    objectives: Vec<String>,
    pub(super) feedbacks: Vec<Feedback>,
    stateful: Vec<FirstState>,
}

#[derive(Clone, Debug)]
pub(super) struct AddedGenerator {
    pub(super) name: String,
    generator: Arc<dyn Generator>,
}

#[derive(Clone, Debug)]
pub(super) struct AddedMutator(pub(super) Arc<dyn Mutator>);

/// Makes a stateful objective in its first state.
#[derive(Clone)]
struct FirstState(Arc<dyn Fn() -> Stateful + Send + Sync>);

impl std::fmt::Debug for FirstState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Stateful")
    }
}

impl AddedGenerator {
    /// A script in the form of a seed, or why the run's solvers cannot be given it.
    pub(super) fn script(&self, fragment: &Fragment, rng: &mut FuzzRng) -> anyhow::Result<Script> {
        let script = normalise_seed(&self.generator.generate(rng))?;
        fragment.admits(&script)?;
        Ok(script)
    }
}

impl Extensions {
    pub(crate) fn add_generator(&mut self, name: &str, generator: impl Generator + 'static) {
        self.generators
            .push(AddedGenerator { name: name.to_owned(), generator: Arc::new(generator) });
    }

    pub(crate) fn add_mutator(&mut self, mutator: impl Mutator + 'static) {
        self.mutators.push(AddedMutator(Arc::new(mutator)));
    }

    pub(crate) fn add_objective(&mut self, name: &str, feedback: Feedback) {
        self.objectives.push(name.to_owned());
        self.feedbacks.push(feedback);
    }

    pub(crate) fn add_stateful_objective(
        &mut self,
        name: &str,
        first: impl FnMut(&Sample<'_>) -> f64 + Clone + Send + Sync + 'static,
    ) {
        self.objectives.push(name.to_owned());
        self.stateful.push(FirstState(Arc::new(move || Box::new(first.clone()))));
    }

    /// What a run records of them.
    pub(crate) fn names(&self) -> Added {
        Added {
            generators: self.generators.iter().map(|it| it.name.clone()).collect(),
            mutators: self.mutators.iter().map(|it| it.0.name().to_owned()).collect(),
            objectives: self.objectives.clone(),
        }
    }

    /// Refuses a generator whose scripts would all be left out.
    pub(crate) fn check_generators(&self, fragment: &Fragment) -> anyhow::Result<()> {
        for generator in &self.generators {
            let trial = |slot| generator.script(fragment, &mut rng_for(0, 0, slot));
            if !(1..TRIAL_SCRIPTS).any(|slot| trial(slot).is_ok()) {
                trial(0).with_context(|| {
                    format!("the run can use no script of the generator `{}`", generator.name)
                })?;
            }
        }
        Ok(())
    }

    /// Refuses to resume a run with other parts than it began with.
    pub(crate) fn check_same_as(&self, run: &Added) -> anyhow::Result<()> {
        let given = self.names();
        check_same("generators", &given.generators, &run.generators)?;
        check_same("mutators", &given.mutators, &run.mutators)?;
        self.check_objectives(run)
    }

    /// The same for a replay, whose scripts are all recorded.
    pub(crate) fn check_objectives(&self, run: &Added) -> anyhow::Result<()> {
        check_same("objectives", &self.objectives, &run.objectives)
    }

    /// Each in its first state.
    pub(super) fn stateful_objectives(&self) -> Vec<Stateful> {
        self.stateful.iter().map(|make| make.0()).collect()
    }

    pub(super) fn has_state(&self) -> bool {
        !self.stateful.is_empty()
    }
}

fn check_same(kind: &str, given: &[String], recorded: &[String]) -> anyhow::Result<()> {
    ensure!(
        given == recorded,
        "the run began with the added {kind} {recorded:?}, and goes on only with the same: resume \
         or replay it from the program that began it"
    );
    Ok(())
}
