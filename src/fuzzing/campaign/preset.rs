//! The variants of the search. Each is a preset of script sources, feedbacks and a scheduler.

use super::feedback::{COVERAGE, Feedback, RUNTIME_DIFFERENCE, SIMPLICITY, TARGET_TIME, WORK_DIFFERENCE};
use super::mutators::MIXED;
use super::scheduler::{Crowded, Elites, Lineages, Nsga2, Scheduler, Slowest};
use super::setup::Setup;
use super::shares::Shares;
use super::sources::{
    Children, Extended, Fresh, Immigrants, Mutants, Offspring, Probes, ScriptSource, Seeds, Smallest, Storm,
    Stringbreak, Theories,
};
use super::state::State;
use crate::defects::store::MOST_PROBES;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::search::Variant;
use crate::smt::operator::local::LOCAL;

/// An added generator or mutator gets a slot for so many members of the population.
const MEMBERS_PER_ADDED_SLOT: u32 = 4;
/// Seeds fill most of the first generations, because they bring most blocks.
const SEEDS_PER_MEMBER: u32 = 8;
/// For searches that have no other lead.
const PROBES: Probes = Probes { share: 1.0 };
const FEW_PROBES: Probes = Probes { share: 0.05 };
const LINEAGES: Lineages =
    Lineages { survival: Nsga2(Crowded::Coverage), needs_difference: true, per_complexity: true };

pub(crate) struct Preset<'a> {
    /// Each with its slots in a generation.
    pub(super) sources: Vec<(&'a dyn ScriptSource, u32)>,
    /// Whether a source's slots follow the new causes that it has yielded.
    pub(super) adapts: bool,
    feedbacks: Vec<Feedback>,
    pub(super) scheduler: &'static dyn Scheduler,
    /// The fresh scripts that a search without a population begins with.
    pub(super) beginners: u32,
}

impl<'a> Preset<'a> {
    pub(super) fn of(setup: &Setup<'a>) -> Self {
        let Setup { config, extensions, .. } = *setup;
        let mut preset = of_variant(config);
        if config.is_scheduled() {
            preset.sources = scheduled_sources(setup);
            preset.adapts = false;
        }
        let slots = config.population.div_ceil(MEMBERS_PER_ADDED_SLOT);
        preset.sources.extend(extensions.generators.iter().map(|it| (it as &dyn ScriptSource, slots)));
        preset.sources.extend(extensions.mutators.iter().map(|it| (it as &dyn ScriptSource, slots)));
        preset
    }

    /// The state before generation 0.
    pub(super) fn first_state(&self, setup: &Setup<'_>) -> State {
        let shares = self.sources.iter().map(|&(source, slots)| (slots, self.adapts && !source.is_enumerated()));
        State::new(setup, self.feedbacks.clone(), Shares::new(shares))
    }
}

/// The sources of a run whose generator is the general one, or the user's seeds.
fn scheduled_sources<'a>(setup: &Setup<'_>) -> Vec<(&'a dyn ScriptSource, u32)> {
    let RunConfig { variant, population: size, .. } = *setup.config;
    let probes = (variant != Variant::WorkNoProbes).then_some((&FEW_PROBES as &dyn ScriptSource, MOST_PROBES));
    let mut sources: Vec<(&dyn ScriptSource, u32)> = vec![(&Theories, size)];
    if setup.config.wants_blocks() {
        let has_corpus = variant.is_work() && variant != Variant::WorkNoCoverage;
        sources = vec![
            (&Seeds, size.saturating_mul(SEEDS_PER_MEMBER)),
            (&Theories, size.div_ceil(2)),
            (if has_corpus { &Offspring::Corpus } else { &Offspring::Random }, size),
            (if variant.is_work() { &Offspring::Population } else { &Offspring::Random }, size.div_ceil(4)),
        ];
    }
    sources.extend(probes);
    sources
}

fn of_variant<'a>(config: &RunConfig) -> Preset<'a> {
    let size = config.population;
    match config.variant {
        Variant::Paper | Variant::DefaultCrowding => paper(config),
        Variant::OnlyTime => Preset { feedbacks: vec![TARGET_TIME, COVERAGE, SIMPLICITY], ..paper(config) },
        Variant::NoCoverage => Preset { feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY], ..paper(config) },
        Variant::NoComplexity => Preset { feedbacks: vec![RUNTIME_DIFFERENCE, COVERAGE], ..paper(config) },
        Variant::StringFuzz => stringfuzz(size, TARGET_TIME),
        Variant::StringFuzzRuntimeDifference => stringfuzz(size, RUNTIME_DIFFERENCE),
        Variant::Random => Preset { sources: vec![(&Fresh, size)], ..paper(config) },
        Variant::Swarm => Preset { sources: children_and_fresh(size, 0.25), ..paper(config) },
        Variant::Diverse => diverse(config),
        Variant::Work => work(config),
        Variant::WorkNoDifference => Preset {
            feedbacks: vec![COVERAGE, SIMPLICITY],
            scheduler: &Lineages { needs_difference: false, ..LINEAGES },
            ..work(config)
        },
        Variant::WorkNoCoverage => Preset { feedbacks: vec![WORK_DIFFERENCE, SIMPLICITY], ..work(config) },
        Variant::WorkNoComplexity => Preset {
            feedbacks: vec![WORK_DIFFERENCE, COVERAGE],
            scheduler: &Lineages { per_complexity: false, ..LINEAGES },
            ..work(config)
        },
        Variant::WorkNoCrowding => {
            Preset { scheduler: &Lineages { survival: Nsga2(Crowded::Never), ..LINEAGES }, ..work(config) }
        }
        Variant::WorkNoProbes => {
            let mut preset = work(config);
            preset.sources.retain(|(source, _)| source.probing_share().is_none());
            preset
        }
        Variant::Fresh => only(&Fresh, size),
        Variant::Smallest => only(&Smallest, size),
    }
}

fn paper<'a>(config: &RunConfig) -> Preset<'a> {
    Preset {
        sources: vec![(&Children, config.population)],
        adapts: false,
        feedbacks: vec![RUNTIME_DIFFERENCE, COVERAGE, SIMPLICITY],
        scheduler: if config.crowds_by_traces() { &Nsga2(Crowded::Traces) } else { &Nsga2(Crowded::Distance) },
        beginners: config.population,
    }
}

fn stringfuzz<'a>(size: u32, time: Feedback) -> Preset<'a> {
    let sources: Vec<(&dyn ScriptSource, u32)> = vec![(&Stringbreak, size)];
    Preset { sources, adapts: false, feedbacks: vec![time], scheduler: &Slowest, beginners: 1 }
}

fn children_and_fresh<'a>(size: u32, fresh_share: f64) -> Vec<(&'a dyn ScriptSource, u32)> {
    let fresh = (f64::from(size) * fresh_share) as u32;
    vec![(&Children, size - fresh), (&Fresh, fresh)]
}

fn diverse<'a>(config: &RunConfig) -> Preset<'a> {
    // Children of a slow script mostly show its defect again, and those of a quick one are slow less often than fresh scripts.
    let mut sources = children_and_fresh(config.population, 0.75);
    if config.ladder {
        sources.extend([(&Smallest as &dyn ScriptSource, small_slots(config)), (&PROBES, MOST_PROBES)]);
    }
    // Most scripts are alone in their cells, so coverage would decide next to nothing.
    Preset { sources, feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY], scheduler: &Elites, ..paper(config) }
}

fn work<'a>(config: &RunConfig) -> Preset<'a> {
    let part = |share: f64| (f64::from(config.population) * share).ceil() as u32;
    Preset {
        sources: vec![
            (&FEW_PROBES, MOST_PROBES),
            (&Mutants(&LOCAL), part(0.45)),
            (&Mutants(&MIXED), part(0.075)),
            (&Children, part(0.05).max(2)),
            (&Storm, part(0.025)),
            (&Immigrants, part(0.5)),
            (&Extended, part(0.5)),
            (&Smallest, small_slots(config)),
        ],
        adapts: true,
        feedbacks: vec![WORK_DIFFERENCE, COVERAGE, SIMPLICITY],
        scheduler: &LINEAGES,
        beginners: config.population,
    }
}

/// A control without feedback to its source: the scheduler only chooses the result set.
fn only(source: &dyn ScriptSource, size: u32) -> Preset<'_> {
    Preset {
        sources: vec![(source, size)],
        adapts: false,
        feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY],
        scheduler: &Nsga2(Crowded::Distance),
        beginners: size,
    }
}

fn small_slots(config: &RunConfig) -> u32 {
    // No run has more, and a damaged number would make a generation without end.
    config.screening.map_or(0, |it| it.small_slots.min(config.population.saturating_mul(2)))
}
