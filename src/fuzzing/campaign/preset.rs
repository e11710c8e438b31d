//! The variants of the search. Each is a preset of script sources, feedbacks and a scheduler.

use super::feedback::{
    COVERAGE, Feedback, RUNTIME_DIFFERENCE, SIMPLICITY, TARGET_TIME, WORK_DIFFERENCE,
};
use super::scheduler::{Crowded, Elites, Lineages, Niches, Nsga2, Scheduler, Slowest};
use super::setup::Setup;
use super::sources::{
    Children, Extended, Fresh, Immigrants, Offspring, Probes, ScriptSource, Seeds, Smallest,
    Stringbreak, Theories,
};
use super::state::State;
use crate::defects::store::MOST_PROBES;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::search::Variant;
use crate::smt::generator::is_of_stringfuzz;

/// An added generator or mutator gets a slot for so many members of the population.
const MEMBERS_PER_ADDED_SLOT: u32 = 4;
/// Seeds fill most of the first generations, because they bring most blocks.
const SEEDS_PER_MEMBER: u32 = 8;
/// For searches that have no other lead.
const PROBES: Probes = Probes { share: 1.0 };
const FEW_PROBES: Probes = Probes { share: 0.05 };
const LINEAGES: Lineages =
    Lineages { survival: Nsga2(Crowded::Coverage), needs_difference: true, per_complexity: true };

type Sources<'a> = Vec<(&'a dyn ScriptSource, u32)>;

pub(crate) struct Preset<'a> {
    /// Each with its slots in a generation.
    pub(super) sources: Sources<'a>,
    feedbacks: Vec<Feedback>,
    pub(super) scheduler: &'static dyn Scheduler,
    /// The fresh scripts that a search without a population begins with.
    pub(super) beginners: u32,
}

impl<'a> Preset<'a> {
    pub(super) fn of(setup: &Setup<'a>) -> Self {
        let Setup { config, extensions, .. } = *setup;
        let mut preset = of_variant(config);
        if config.is_scheduled() && !config.variant.takes_any_theory() {
            preset.sources = diverse_sources(setup);
        }
        let slots = config.population.div_ceil(MEMBERS_PER_ADDED_SLOT);
        preset
            .sources
            .extend(extensions.generators.iter().map(|it| (it as &dyn ScriptSource, slots)));
        preset
            .sources
            .extend(extensions.mutators.iter().map(|it| (it as &dyn ScriptSource, slots)));
        preset
    }

    /// The state before generation 0.
    pub(super) fn first_state(&self, setup: &Setup<'_>) -> State {
        State::new(setup, self.feedbacks.clone())
    }
}

/// The sources of the guided searches and of their control. They differ in the parents of most
/// offspring, and of the rest.
fn evolving_sources<'a>(
    config: &RunConfig,
    most: &'a Offspring,
    rest: &'a Offspring,
) -> Sources<'a> {
    let size = config.population;
    let mut sources: Sources<'a> = vec![
        (&Seeds, size.saturating_mul(SEEDS_PER_MEMBER)),
        (&FEW_PROBES, MOST_PROBES),
        if config.is_scheduled() { (&Theories, size) } else { (&Immigrants, size.div_ceil(2)) },
        (most, size),
        (rest, size.div_ceil(4)),
    ];
    if !config.is_scheduled() && !is_of_stringfuzz(&config.generator) {
        sources.extend([
            (&Extended as &dyn ScriptSource, size.div_ceil(2)),
            (&Smallest, small_slots(config)),
        ]);
    }
    sources
}

/// Those of `diverse` if its generator is the general one, or the user's seeds.
fn diverse_sources<'a>(setup: &Setup<'_>) -> Sources<'a> {
    let size = setup.config.population;
    let of_seeds = if setup.seeds.is_empty() { 0 } else { size };
    vec![
        (&Seeds, of_seeds),
        (&Theories, size),
        (&Offspring::Random, of_seeds),
        (&FEW_PROBES, MOST_PROBES),
    ]
}

fn of_variant<'a>(config: &RunConfig) -> Preset<'a> {
    let size = config.population;
    match config.variant {
        Variant::Paper | Variant::DefaultCrowding => paper(config),
        Variant::OnlyTime => {
            Preset { feedbacks: vec![TARGET_TIME, COVERAGE, SIMPLICITY], ..paper(config) }
        }
        Variant::NoCoverage => {
            Preset { feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY], ..paper(config) }
        }
        Variant::NoComplexity => {
            Preset { feedbacks: vec![RUNTIME_DIFFERENCE, COVERAGE], ..paper(config) }
        }
        Variant::StringFuzz => stringfuzz(size, TARGET_TIME),
        Variant::StringFuzzRuntimeDifference => stringfuzz(size, RUNTIME_DIFFERENCE),
        Variant::Random => Preset { sources: vec![(&Fresh, size)], ..paper(config) },
        Variant::Niches => {
            Preset { sources: children_and_fresh(size, 0.5), scheduler: &Niches, ..paper(config) }
        }
        Variant::Swarm => Preset { sources: children_and_fresh(size, 0.25), ..paper(config) },
        Variant::Diverse => diverse(config),
        Variant::Corpus => Preset {
            feedbacks: vec![RUNTIME_DIFFERENCE, COVERAGE, SIMPLICITY],
            ..only(evolving_sources(config, &Offspring::Corpus, &Offspring::Corpus), size)
        },
        Variant::Work => work(config),
        Variant::WorkNoProbes => {
            let mut preset = work(config);
            preset.sources.retain(|(source, _)| source.probing_share().is_none());
            preset
        }
        Variant::WorkNoDifference => Preset {
            feedbacks: vec![COVERAGE, SIMPLICITY],
            scheduler: &Lineages { needs_difference: false, ..LINEAGES },
            ..work(config)
        },
        Variant::WorkNoCoverage => Preset {
            sources: evolving_sources(config, &Offspring::Random, &Offspring::Population),
            feedbacks: vec![WORK_DIFFERENCE, SIMPLICITY],
            ..work(config)
        },
        Variant::WorkNoComplexity => Preset {
            feedbacks: vec![WORK_DIFFERENCE, COVERAGE],
            scheduler: &Lineages { per_complexity: false, ..LINEAGES },
            ..work(config)
        },
        Variant::WorkNoCrowding => Preset {
            scheduler: &Lineages { survival: Nsga2(Crowded::Never), ..LINEAGES },
            ..work(config)
        },
        Variant::Fresh if config.is_scheduled() => {
            only(evolving_sources(config, &Offspring::Random, &Offspring::Random), size)
        }
        Variant::Fresh => only(vec![(&Fresh, size)], size),
        Variant::Smallest => only(vec![(&Smallest, size)], size),
    }
}

fn paper<'a>(config: &RunConfig) -> Preset<'a> {
    Preset {
        sources: vec![(&Children, config.population)],
        feedbacks: vec![RUNTIME_DIFFERENCE, COVERAGE, SIMPLICITY],
        scheduler: if config.crowds_by_traces() {
            &Nsga2(Crowded::Traces)
        } else {
            &Nsga2(Crowded::Distance)
        },
        beginners: config.population,
    }
}

fn stringfuzz<'a>(size: u32, time: Feedback) -> Preset<'a> {
    let sources: Sources<'a> = vec![(&Stringbreak, size)];
    Preset { sources, feedbacks: vec![time], scheduler: &Slowest, beginners: 1 }
}

fn children_and_fresh<'a>(size: u32, fresh_share: f64) -> Sources<'a> {
    let fresh = (f64::from(size) * fresh_share) as u32;
    vec![(&Children, size - fresh), (&Fresh, fresh)]
}

fn diverse<'a>(config: &RunConfig) -> Preset<'a> {
    // Children of a slow script mostly show its defect again, and those of a quick one are slow
    // less often than fresh scripts.
    let mut sources = children_and_fresh(config.population, 0.75);
    if config.ladder {
        if !is_of_stringfuzz(&config.generator) {
            sources.push((&Smallest, small_slots(config)));
        }
        sources.push((&PROBES, MOST_PROBES));
    }
    // Most scripts are alone in their cells, so coverage would decide next to nothing.
    Preset {
        sources,
        feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY],
        scheduler: &Elites,
        ..paper(config)
    }
}

fn work<'a>(config: &RunConfig) -> Preset<'a> {
    Preset {
        sources: evolving_sources(config, &Offspring::Corpus, &Offspring::Population),
        feedbacks: vec![WORK_DIFFERENCE, COVERAGE, SIMPLICITY],
        scheduler: &LINEAGES,
        beginners: config.population,
    }
}

/// For sources that take no parents from the population: the scheduler only chooses the result set.
fn only(sources: Sources<'_>, size: u32) -> Preset<'_> {
    Preset {
        sources,
        feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY],
        scheduler: &Nsga2(Crowded::Distance),
        beginners: size,
    }
}

fn small_slots(config: &RunConfig) -> u32 {
    // No run has more, and a damaged number would make a generation without end.
    config.screening.map_or(0, |it| it.small_slots.min(config.population.saturating_mul(2)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_generator_of_stringfuzz_leaves_a_search_its_probes() {
        for variant in ["diverse", "corpus", "work"] {
            let options =
                toml::from_str(&format!("variant = '{variant}'\ngenerator = 'stringfuzz-regex'"));
            let config =
                RunConfig::resolve(options.expect("valid options")).expect("a valid configuration");
            let sources = of_variant(&config).sources;
            assert!(
                sources.iter().any(|(source, _)| source.probing_share().is_some()),
                "{variant}"
            );
        }
    }
}
