//! Schedulers: who survives a generation, and who has offspring in the next.

mod lineages;
mod niches;

pub(super) use lineages::Lineages;
pub(super) use niches::Niches;
use rustc_hash::FxHashMap;

use super::cell::Cell;
use super::error::FuzzRunError;
use super::feedback::Point;
use super::population::{Known, Member};
use super::setup::Setup;
use super::state::State;
use crate::fuzzing::record::Recorder;
use crate::fuzzing::search::design::Crowded;
use crate::fuzzing::search::elites::{self, Candidate, Quality};
use crate::fuzzing::search::nsga2::crowding::distances;
use crate::fuzzing::search::nsga2::survival::survivors;
use crate::fuzzing::search::nsga2::tournament::by_dominance;
use crate::fuzzing::search::nsga2::{Ranked, rank_tournament, trace_crowding};
use crate::fuzzing::search::single_objective;
use msf_solvers::evaluate::GLANCE;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_support::random::{FuzzRng, rng_for};

/// The slot whose generator decides among equally slow ones: no script's, and not that of the
/// choice of parents.
const SURVIVAL_SLOT: u32 = u32::MAX - 1;
/// In an archive of elites there is place for so many cells for each offspring of a generation:
/// some hundred in all.
const CELLS_PER_OFFSPRING: usize = 5;

/// What a search keeps as an archive beside its population.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Kept {
    Corpus,
    /// The target has no block coverage, or the variant does without.
    Nothing,
}

/// Parents and offspring at the end of a generation.
pub(super) struct Contest<'a> {
    pub(super) setup: &'a Setup<'a>,
    pub(super) state: &'a mut State,
    pub(super) recorder: &'a Recorder,
    /// The parents, then the offspring.
    pub(super) contenders: &'a mut [Member],
    /// How many of them are parents.
    pub(super) parents: usize,
    /// The objectives of each.
    pub(super) points: Vec<Point>,
}

pub(super) trait Scheduler: Sync {
    /// So many parents, or none. One may occur several times.
    fn parents<'s>(
        &self,
        state: &'s State,
        setup: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript>;

    /// Ranks and survivors, in the order of the contenders.
    fn survivors(&self, contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError>;
}

#[derive(Debug)]
pub(super) struct Nsga2(pub(super) Crowded);

impl Scheduler for Nsga2 {
    fn parents<'s>(
        &self,
        state: &'s State,
        setup: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        let members = &state.population;
        if state.next_generation() == 1 {
            let ranks: Vec<usize> = members.iter().map(|it| it.rank).collect();
            return state.scripts_at(rank_tournament(&ranks, count, rng));
        }

        let points = state.points(members, setup.config);
        let crowding: Vec<f64> = members.iter().map(|it| it.crowding.unwrap_or(0.0)).collect();
        state.scripts_at(by_dominance(&points, &crowding, count, rng))
    }

    fn survivors(&self, contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError> {
        let Contest { setup, ref points, .. } = contest;
        // Algorithm 1, lines 2 to 5: generation 0 is sorted, and nobody is crowded out.
        if contest.state.generation.is_none() {
            return Ok(ranked(points, &(0..points.len()).collect::<Vec<_>>()));
        }
        if self.0 == Crowded::Traces {
            return contest.survivors_by_traces();
        }

        let scripts: Vec<&Known> = contest.contenders.iter().map(|it| &it.known).collect();
        Ok(self.sort(&scripts, points, setup.config.population as usize, setup))
    }
}

impl Nsga2 {
    /// Ranks scripts that have these objectives, and lets `size` of them survive. It reads no
    /// traces.
    fn sort(
        &self,
        scripts: &[&Known],
        points: &[Point],
        size: usize,
        setup: &Setup<'_>,
    ) -> Vec<Ranked> {
        let compare = if setup.code.is_some() {
            Behaviour::similarity_of_blocks
        } else {
            Behaviour::similarity
        };
        let similarity = |one: usize, other: usize| {
            let [one, other] = [scripts[one], scripts[other]];
            // A sample repeats those scripts most that have the most blocks to compare.
            if one.id() == other.id() { 1.0 } else { compare(&one.behaviour, &other.behaviour) }
        };

        survivors(points, size, |front| match self.0 {
            Crowded::Traces | Crowded::Coverage => trace_crowding(front, similarity),
            Crowded::Distance => distances(front, points),
            Crowded::Never => vec![0.0; front.len()],
        })
    }
}

/// `StringFuzz`: the best by the first feedback survive, and any of them has offspring.
#[derive(Debug)]
pub(super) struct Slowest;

impl Scheduler for Slowest {
    fn parents<'s>(
        &self,
        state: &'s State,
        _: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        let world: Vec<&Member> = state.population.iter().filter(|it| it.breeds).collect();
        let chosen = single_objective::uniform_parents(world.len(), count, rng);
        chosen.into_iter().map(|it| world[it].bred()).collect()
    }

    fn survivors(&self, contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError> {
        let Contest { setup, state, contenders, points, .. } = contest;
        let (config, times) = (setup.config, points.iter().map(|it| it[0]).collect::<Vec<_>>());
        let world: Vec<(usize, f64)> =
            times.iter().copied().enumerate().filter(|&(it, _)| contenders[it].breeds).collect();
        let survivors = if config.has_papers_generator() {
            single_objective::first_survivors(world)
        } else {
            single_objective::survivors(
                &world,
                &mut rng_for(config.seed, state.next_generation(), SURVIVAL_SLOT),
            )
        };
        for (index, contender) in contenders.iter_mut().enumerate() {
            contender.breeds = survivors.contains(&index);
        }
        Ok(ranked(
            &points,
            &single_objective::slowest(&times, &survivors, config.population as usize),
        ))
    }
}

/// The best script of each cell survives.
#[derive(Debug)]
pub(super) struct Elites;

impl Scheduler for Elites {
    fn parents<'s>(
        &self,
        state: &'s State,
        setup: &Setup<'_>,
        count: usize,
        rng: &mut FuzzRng,
    ) -> Vec<&'s BredScript> {
        // A run that learns has no use for children of a candidate: the slow ones nearly always
        // show its defect again.
        let is_spent = |member: &Member| setup.config.learn && member.known.is_slow(setup.config);
        let fruitless: Vec<u32> = state
            .population
            .iter()
            .map(|it| if is_spent(it) { u32::MAX } else { it.fruitless })
            .collect();
        state.scripts_at(elites::parents(&fruitless, count, rng))
    }

    fn survivors(&self, contest: Contest<'_>) -> Result<Vec<Ranked>, FuzzRunError> {
        let cells = contest.setup.config.population as usize * CELLS_PER_OFFSPRING;
        let elites = elites::survivors(&contest.candidates(), contest.parents, cells);
        for elite in &elites {
            contest.contenders[elite.index].fruitless = elite.fruitless;
        }
        Ok(ranked(&contest.points, &elites.iter().map(|elite| elite.index).collect::<Vec<_>>()))
    }
}

impl Contest<'_> {
    /// What the archive of elites needs to know of parents and offspring.
    fn candidates(&self) -> Vec<Candidate<Cell>> {
        let (config, contenders, parents) = (self.setup.config, &*self.contenders, self.parents);
        let limit = config.limit.as_secs_f64();
        let place: FxHashMap<u32, usize> = contenders[..parents]
            .iter()
            .zip(0..)
            .map(|(each, index)| (each.known.id(), index))
            .collect();
        let of = |(index, contender): (usize, &Member)| {
            let Member { known, fruitless, .. } = contender;
            let evaluated = &known.evaluated;
            // One whose slowness is known is as slow as what is given up after a glance.
            let is_known = self.state.knowledge.occurs_in(&evaluated.bred.script);
            let most = if is_known { GLANCE } else { 1.0 };
            let ancestors = if index < parents { &[][..] } else { &evaluated.bred.parents };
            Candidate {
                cell: Cell::of(&evaluated.bred.script, evaluated.complexity),
                quality: Quality {
                    slow: known.is_slow(config) && !is_known,
                    // Eq. 1 is the target's time and its lead.
                    lead: ((evaluated.t_score - known.target_seconds(config.limit)) / limit)
                        .min(most),
                    complexity: evaluated.complexity,
                },
                parents: ancestors
                    .iter()
                    .filter_map(|parent| place.get(&parent.0).copied())
                    .collect(),
                fruitless: *fruitless,
            }
        };
        contenders.iter().enumerate().map(of).collect()
    }

    fn survivors_by_traces(self) -> Result<Vec<Ranked>, FuzzRunError> {
        let Contest { setup, state, recorder, contenders, points, .. } = self;
        let similarities = &mut state.similarities;
        let mut failure = None;
        let ranked = survivors(&points, setup.config.population as usize, |front| {
            let members: Vec<&Known> =
                front.iter().map(|&index| &contenders[index].known).collect();
            if let Err(error) = similarities.know(&members, setup, recorder) {
                failure.get_or_insert(error);
            }
            trace_crowding(front, |one, other| {
                similarities.of(&contenders[one].known, &contenders[other].known)
            })
        });
        failure.map_or(Ok(ranked), Err)
    }
}

/// Ranks without crowding.
pub(crate) fn ranked(objectives: &[Point], alive: &[usize]) -> Vec<Ranked> {
    // Without a place to fill, no front is asked for its crowding.
    let all = survivors(objectives, 0, |_| Vec::new());
    all.into_iter().map(|it| Ranked { survives: alive.contains(&it.index), ..it }).collect()
}
