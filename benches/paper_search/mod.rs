//! The paper's search in short, around either pipeline: the library's loop takes only our own.
//!
//! It breeds, evaluates and compares traces as that loop does. It records nothing, scores coverage
//! by the number of lines, and lets every survivor be a parent.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use msf_smt::generator::{Generator, Parameters, StringGenerator};
use msf_smt::operator::Context;
use msf_smt::operator::mutation::MUTATORS;
use msf_smt::operator::offspring::{Variation, offspring};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated, Origin, ScriptId};
use msf_solvers::evaluate::{Evaluate, EvaluateError, evaluate_batch};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::Trace;
use msf_support::random::rng_for;
use rayon::prelude::*;

/// The paper's population size.
const POPULATION: usize = 40;
const SEED: u64 = 1;

/// Eq. 3, by one of the pipelines.
pub(crate) type CompareTraces<'a> = &'a (dyn Fn(&Trace, &Trace) -> f64 + Sync);

/// Similarities by the numbers of two scripts, the lower first.
type Similarities = BTreeMap<(u32, u32), f64>;

/// What a search got done.
#[derive(Default)]
pub(crate) struct Totals {
    pub(crate) evaluations: u32,
    pub(crate) generations: u32,
    pub(crate) timeouts: u32,
    /// The slots of the covered lines.
    pub(crate) lines: BTreeSet<usize>,
}

impl Totals {
    fn count(&mut self, evaluated: &Evaluated) {
        let observation = &evaluated.observation;
        self.evaluations += 1;
        self.timeouts += u32::from(observation.target.answer == Answer::Timeout);
        if let Some(counts) = &observation.coverage {
            self.lines.extend(counts.iter().map(|(slot, _)| slot.index()));
        }
    }
}

pub(crate) struct Search<'a> {
    pub(crate) evaluate: &'a dyn Evaluate,
    pub(crate) compare: CompareTraces<'a>,
    pub(crate) fragment: &'a Fragment,
    pub(crate) pool: &'a rayon::ThreadPool,
}

impl Search<'_> {
    /// Searches until `budget` has passed.
    pub(crate) fn run(&self, budget: Duration) -> Totals {
        let interrupt = &Interrupt::new();
        std::thread::scope(|scope| {
            // A search that panics drops the sender, so the timer does not hold it up.
            let (_searching, ended) = mpsc::channel::<()>();
            scope.spawn(move || {
                if ended.recv_timeout(budget) == Err(RecvTimeoutError::Timeout) {
                    interrupt.set();
                }
            });

            self.run_until(interrupt)
        })
    }

    fn run_until(&self, interrupt: &Interrupt) -> Totals {
        let mut totals = Totals::default();
        let mut population = Vec::new();
        let mut seen = BTreeSet::new();
        let mut similarities = Similarities::new();

        loop {
            let scripts = self.breed(&population, totals.generations, &seen);
            seen.extend(scripts.iter().map(|bred| bred.fingerprint));

            let mut keep = |evaluated: Evaluated| {
                totals.count(&evaluated);
                population.extend(evaluated.valid.then_some(evaluated));
            };
            match evaluate_batch(self.evaluate, &scripts, self.pool, interrupt, &mut keep) {
                Ok(()) | Err(EvaluateError::Interrupted) if interrupt.is_set() => return totals,
                evaluated => evaluated.expect("the solvers run"),
            }

            population = self.select(population, &mut similarities);
            totals.generations += 1;
        }
    }

    /// A child of each parent, and fresh scripts where the population is not full.
    fn breed(
        &self,
        population: &[Evaluated],
        generation: u32,
        seen: &BTreeSet<u128>,
    ) -> Vec<Arc<BredScript>> {
        let generator = StringGenerator::new(Parameters::default(), self.fragment);
        let context = Context { fragment: self.fragment, grammar: &generator };
        let variation = Variation {
            crossover_probability: 0.75,
            mutation_probability: 0.25,
            mutators: &MUTATORS,
            fresh: &generator,
        };

        let parents: Vec<&Script> = population.iter().map(|it| &it.bred.script).collect();
        let is_seen = |fingerprint| seen.contains(&fingerprint);
        let children = offspring(&parents, &variation, SEED, generation, &context, &is_seen);
        let fresh = (parents.len()..POPULATION)
            .map(|slot| generator.generate(&mut rng_for(SEED, generation, slot as u32)));

        let scripts = children.into_iter().map(|child| child.script).chain(fresh);
        let bred = |(script, slot)| BredScript {
            id: ScriptId(generation * POPULATION as u32 + slot),
            generation,
            slot,
            fingerprint: canonical_hash(&script),
            script,
            origin: Origin::Generated,
            operator: String::new(),
            parents: Vec::new(),
        };
        scripts.zip(0..).map(bred).map(Arc::new).collect()
    }

    /// NSGA-II's survivors: front after front, and in each the least similar first.
    fn select(&self, mut rest: Vec<Evaluated>, similarities: &mut Similarities) -> Vec<Evaluated> {
        rest.sort_by_key(number);

        let mut survivors = Vec::new();
        while survivors.len() < POPULATION && !rest.is_empty() {
            let rivals: Vec<[f64; 3]> = rest.iter().map(objectives).collect();
            let mut front: Vec<Evaluated> = rest
                .extract_if(.., |it| !rivals.iter().any(|&rival| dominates(rival, objectives(it))))
                .collect();

            let likeness = self.sum_similarities(&front, similarities);
            front.sort_by(|one, other| likeness[&number(one)].total_cmp(&likeness[&number(other)]));
            survivors.extend(front);
        }

        survivors.truncate(POPULATION);
        survivors
    }

    /// How similar each member of a front is to the others. No pair is compared twice in a search.
    fn sum_similarities(
        &self,
        front: &[Evaluated],
        known: &mut Similarities,
    ) -> BTreeMap<u32, f64> {
        let traces: BTreeMap<u32, &Trace> = front
            .iter()
            .filter_map(|it| Some((number(it), it.observation.trace.as_deref()?)))
            .collect();
        let pairs: Vec<(u32, u32)> = traces
            .keys()
            .flat_map(|&one| traces.range(one + 1..).map(move |(&other, _)| (one, other)))
            .collect();

        let compare = self.compare;
        let missing = pairs.par_iter().filter(|pair| !known.contains_key(pair));
        let compared = missing.map(|pair| (*pair, compare(traces[&pair.0], traces[&pair.1])));
        let compared: Similarities = self.pool.install(|| compared.collect());
        known.extend(compared);

        let mut sums: BTreeMap<u32, f64> = front.iter().map(|it| (number(it), 0.0)).collect();
        for pair in pairs {
            for member in [pair.0, pair.1] {
                *sums.entry(member).or_default() += known[&pair];
            }
        }
        sums
    }
}

fn number(evaluated: &Evaluated) -> u32 {
    evaluated.bred.id.0
}

/// Slowness, coverage and simplicity; more is better.
fn objectives(evaluated: &Evaluated) -> [f64; 3] {
    let lines = evaluated.observation.coverage.as_ref().map_or(0, |counts| counts.len());
    [evaluated.t_score, lines as f64, -(evaluated.complexity as f64)]
}

fn dominates(one: [f64; 3], other: [f64; 3]) -> bool {
    one != other && one.iter().zip(&other).all(|(one, other)| one >= other)
}
