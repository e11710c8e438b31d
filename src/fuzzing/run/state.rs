//! The state of the search between two generations.

use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};

use parking_lot::Mutex;
use rustc_hash::FxHashSet;

use super::balance::Balance;
use super::exploration::Exploration;
use super::feedback::{Feedback, Point, Sample, Stateful, feedbacks_of};
use super::knowledge::Knowledge;
use super::population::{Known, Member};
use super::schedule::Schedule;
use super::setup::Setup;
use super::similarity::SimilarityCache;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::{EvaluationRow, Totals};
use crate::fuzzing::search::nsga2::Ranked;
use msf_smt::generator::small::Small;
use msf_solvers::coverage::Archive;
use msf_solvers::evaluate::evaluation::BredScript;

/// Everything that the next generation depends on.
pub(crate) struct State {
    /// The last generation that is over; none before generation 0.
    pub(crate) generation: Option<u32>,
    pub(crate) population: Vec<Member>,
    pub(super) archive: Archive,
    /// Empty without block coverage.
    pub(super) exploration: Exploration,
    /// Fingerprints of everybody who was ever bred.
    pub(super) seen: FxHashSet<u128>,
    /// The number of the next generation's first script.
    pub(crate) next_id: u32,
    /// The next generation and those behind it, as far as they are bred.
    pub(super) unfinished: VecDeque<Vec<Arc<BredScript>>>,
    pub(crate) totals: Totals,
    /// The best mean t-score of a generation, and the generation.
    pub(super) best_mean_t_score: (f64, u32),
    pub(super) similarities: SimilarityCache,
    /// What is known of defects.
    pub(super) knowledge: Knowledge,
    /// The objectives of the variant.
    pub(super) feedbacks: Vec<Feedback>,
    /// Those that the calling program adds. They follow the variant's, and the stateful ones follow
    /// them.
    added: Vec<Feedback>,
    stateful: Vec<Stateful>,
    /// The position of the first seed that has not run.
    pub(super) next_seed: usize,
    /// The list of small scripts, once it was needed.
    pub(super) small: OnceLock<Mutex<Small>>,
    /// If the run has one, it makes the fresh scripts.
    pub(super) schedule: Option<Schedule>,
    /// The default search and its relatives have one.
    pub(super) balance: Option<Balance>,
}

impl State {
    /// Before generation 0 of a run.
    pub(super) fn new(setup: &Setup<'_>) -> Self {
        State {
            generation: None,
            population: Vec::new(),
            archive: Archive::new(Arc::clone(&setup.lines.file_of_slot)),
            exploration: Exploration::new(),
            seen: FxHashSet::default(),
            next_id: 0,
            unfinished: VecDeque::new(),
            totals: Totals::default(),
            best_mean_t_score: (f64::NEG_INFINITY, 0),
            similarities: SimilarityCache::default(),
            knowledge: Knowledge::beforehand(setup.config.known_patterns()),
            feedbacks: feedbacks_of(setup.config.variant.design()),
            added: setup.extensions.feedbacks.clone(),
            stateful: setup.extensions.stateful_objectives(),
            next_seed: 0,
            small: OnceLock::new(),
            schedule: setup.config.is_scheduled().then(|| Schedule::new(setup)),
            balance: setup.config.variant.takes_any_theory().then(|| Balance::new(setup.config)),
        }
    }

    /// What the objectives see of a script.
    fn sample<'a>(&self, known: &'a Known, coverage_score: f64, config: &RunConfig) -> Sample<'a> {
        let (script, target) = (&known.evaluated.bred.script, &known.evaluated.observation.target);
        Sample {
            script,
            measured: known.measured(coverage_score, config, self.knowledge.occurs_in(script)),
            work_ratio: known.behaviour.work_ratio(),
            answer: &target.answer,
            features: &known.behaviour.features,
        }
    }

    /// Shows a new script to the stateful objectives, and keeps their values with it.
    pub(super) fn ask_stateful(&mut self, new: &mut Member, config: &RunConfig) {
        if !self.stateful.is_empty() {
            let sample = self.sample(&new.known, new.coverage_score, config);
            // `max` also makes a NaN the worst value, so that scripts stay comparable.
            new.known.scores =
                self.stateful.iter_mut().map(|it| it(&sample).max(f64::MIN)).collect();
        }
    }

    /// Where the search sees a script in objective space.
    pub(super) fn objectives(
        &self,
        known: &Known,
        coverage_score: f64,
        config: &RunConfig,
    ) -> Point {
        let sample = self.sample(known, coverage_score, config);
        let values = self.feedbacks.iter().chain(&self.added).map(|feedback| feedback(&sample));
        values.chain(known.scores.iter().copied()).collect()
    }

    /// The objectives of each.
    pub(crate) fn points(&self, members: &[Member], config: &RunConfig) -> Vec<Point> {
        members.iter().map(|it| self.objectives(&it.known, it.coverage_score, config)).collect()
    }

    /// Makes the contenders that survive the population.
    pub(crate) fn keep_survivors(&mut self, contenders: Vec<Member>, ranked: &[Ranked]) {
        let alive = contenders.into_iter().zip(ranked).filter(|(_, it)| it.survives);
        self.population = alive
            .map(|(member, it)| Member { rank: it.rank, crowding: it.crowding, ..member })
            .collect();
    }

    pub(super) fn has_added_objectives(&self) -> bool {
        !(self.added.is_empty() && self.stateful.is_empty())
    }

    /// Tells the sources what became of one of their scripts.
    pub(super) fn note_row(&mut self, row: &EvaluationRow, setup: &Setup<'_>) {
        if !row.seed_file.is_empty() {
            let ahead = setup
                .seeds
                .iter()
                .skip(self.next_seed)
                .position(|(file, _)| *file == row.seed_file);
            self.next_seed += ahead.map_or(0, |count| count + 1);
        }
        if let Some(schedule) = &mut self.schedule {
            schedule.note(row);
        }
        if let Some(balance) = &mut self.balance {
            balance.note(row);
        }
    }

    /// Tells the sources which scripts have shown the run's causes first.
    pub(super) fn credit(&mut self, firsts: &[u32]) {
        let of_schedule = self.schedule.iter_mut().map(|it| &mut it.ledger);
        let of_balance = self.balance.iter_mut().map(|it| &mut it.ledger);
        of_schedule.chain(of_balance).for_each(|ledger| ledger.credit(firsts));
    }

    pub(crate) fn next_generation(&self) -> u32 {
        self.generation.map_or(0, |generation| generation + 1)
    }

    /// Generations since the mean t-score was last better than ever.
    pub(super) fn stagnant_generations(&self) -> u64 {
        self.generation.map_or(0, |generation| u64::from(generation - self.best_mean_t_score.1))
    }

    /// Remembers the mean t-score of a generation if it is the best so far.
    pub(crate) fn note_mean_t_score(&mut self, mean: f64, generation: u32) {
        if mean > self.best_mean_t_score.0 {
            self.best_mean_t_score = (mean, generation);
        }
    }

    /// The scripts at these positions of the population.
    pub(super) fn scripts_at(&self, positions: Vec<usize>) -> Vec<&BredScript> {
        positions.into_iter().map(|it| self.population[it].bred()).collect()
    }

    pub(super) fn unfinished_scripts(&self) -> impl Iterator<Item = &BredScript> {
        self.unfinished.iter().flatten().map(Arc::as_ref)
    }

    /// The first generation that is not bred.
    pub(super) fn generation_to_breed(&self) -> u32 {
        self.next_generation() + self.unfinished.len() as u32
    }

    /// The number of that generation's first script.
    pub(super) fn first_free_id(&self) -> u32 {
        self.next_id + self.unfinished.iter().map(Vec::len).sum::<usize>() as u32
    }

    /// Remembers who was bred, so that nobody is bred twice.
    pub(super) fn note_bred(&mut self, scripts: Vec<Arc<BredScript>>) {
        self.seen.extend(scripts.iter().map(|bred| bred.fingerprint));
        self.unfinished.push_back(scripts);
    }

    /// The oldest unfinished generation is over.
    pub(super) fn end_generation(&mut self) {
        self.generation = Some(self.next_generation());
        self.next_id += self.unfinished.pop_front().map_or(0, |ended| ended.len() as u32);
    }
}
