//! Turns a variant's design into script sources and a scheduler.

use super::scheduler::{Elites, Kept, Lineages, Niches, Nsga2, Scheduler, Slowest};
use super::setup::Setup;
use super::sources::{
    Children, Extended, Fresh, Immigrants, Offspring, Probes, ScriptSource, Seeds, Smallest,
    Stringbreak, Theories,
};
use crate::defects::store::MOST_PROBES;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::search::design::{Crowded, Design, Probing, Scripts, Selection};
use msf_smt::generator::is_of_stringfuzz;

/// An added generator or mutator gets a slot for so many members of the population.
const MEMBERS_PER_ADDED_SLOT: u32 = 4;
/// Seeds fill most of the first generations, because they bring most blocks.
const SEEDS_PER_MEMBER: u32 = 8;
/// For searches that have no other lead.
const PROBES: Probes = Probes { share: 1.0 };
const FEW_PROBES: Probes = Probes { share: 0.05 };

type Sources<'a> = Vec<(&'a dyn ScriptSource, u32)>;

pub(crate) struct Preset<'a> {
    /// Each with its slots in a generation.
    pub(super) sources: Sources<'a>,
    pub(super) scheduler: Box<dyn Scheduler>,
    /// The fresh scripts that a search without a population begins with.
    pub(super) beginners: u32,
}

impl<'a> Preset<'a> {
    pub(super) fn of(setup: &Setup<'a>) -> Self {
        let Setup { config, extensions, .. } = *setup;
        let design = config.variant.design();
        let archive = match (setup.code, design.coverage) {
            (Some(_), Some(_)) => Kept::Corpus,
            _ => Kept::Nothing,
        };

        let mut sources = if config.is_scheduled() && !config.variant.takes_any_theory() {
            scheduled_sources(setup)
        } else {
            sources_of(design.scripts, config, archive)
        };
        let slots = config.population.div_ceil(MEMBERS_PER_ADDED_SLOT);
        sources.extend(extensions.generators.iter().map(|it| (it as &dyn ScriptSource, slots)));
        sources.extend(extensions.mutators.iter().map(|it| (it as &dyn ScriptSource, slots)));

        Preset {
            sources,
            scheduler: scheduler_of(design, config, archive),
            beginners: if design.scripts == Scripts::Stringbreak { 1 } else { config.population },
        }
    }
}

/// The sources of the guided searches and of their control. They differ only in `offspring`.
fn evolving_sources<'a>(config: &RunConfig, offspring: Sources<'a>) -> Sources<'a> {
    let size = config.population;
    let mut sources: Sources<'a> = vec![
        (&Seeds, size.saturating_mul(SEEDS_PER_MEMBER)),
        (&FEW_PROBES, MOST_PROBES),
        if config.is_scheduled() { (&Theories, size) } else { (&Immigrants, size.div_ceil(2)) },
    ];
    sources.extend(offspring);
    if !config.is_scheduled() && !is_of_stringfuzz(&config.generator) {
        sources.extend([
            (&Extended as &dyn ScriptSource, size.div_ceil(2)),
            (&Smallest, small_slots(config)),
        ]);
    }
    sources
}

/// Those of `diverse` if its generator is the general one, or the user's seeds.
fn scheduled_sources<'a>(setup: &Setup<'_>) -> Sources<'a> {
    let size = setup.config.population;
    let of_seeds = if setup.seeds.is_empty() { 0 } else { size };
    vec![
        (&Seeds, of_seeds),
        (&Theories, size),
        (&Offspring::Random, of_seeds),
        (&FEW_PROBES, MOST_PROBES),
    ]
}

fn sources_of<'a>(scripts: Scripts, config: &RunConfig, archive: Kept) -> Sources<'a> {
    let size = config.population;
    let few = size.div_ceil(4);
    let all_from =
        |offspring: &'a Offspring| -> Sources<'a> { vec![(offspring, size.saturating_add(few))] };

    match scripts {
        Scripts::Children => vec![(&Children, size)],
        Scripts::HalfFresh => children_and_fresh(size, 0.5),
        Scripts::Swarm => children_and_fresh(size, 0.25),
        Scripts::Stringbreak => vec![(&Stringbreak, size)],
        Scripts::Diverse => diverse_sources(config),
        Scripts::Corpus => evolving_sources(config, all_from(&Offspring::Corpus)),
        Scripts::Guided(probing) => {
            let offspring: Sources<'a> = match archive {
                Kept::Corpus => all_from(&Offspring::Selected),
                // The population alone has too few different parents.
                Kept::Nothing => vec![(&Offspring::Random, size), (&Offspring::Selected, few)],
            };
            let mut sources = evolving_sources(config, offspring);
            if probing == Probing::Off {
                sources.retain(|(source, _)| source.probing_share().is_none());
            }
            sources
        }
        Scripts::Unguided(_) => evolving_sources(config, all_from(&Offspring::Random)),
        Scripts::Fresh => vec![(&Fresh, size)],
        Scripts::Smallest => vec![(&Smallest, size)],
    }
}

fn scheduler_of(design: Design, config: &RunConfig, archive: Kept) -> Box<dyn Scheduler> {
    match design.selection {
        Selection::Nsga2(Crowded::Traces) if !config.crowds_by_traces() => {
            Box::new(Nsga2(Crowded::Distance))
        }
        Selection::Nsga2(crowded) => Box::new(Nsga2(crowded)),
        Selection::ResultSet => Box::new(Nsga2(Crowded::Distance)),
        Selection::Lineages(crowded) => Box::new(Lineages {
            nsga2: Nsga2(crowded),
            archive,
            needs_difference: design.slowness.is_some(),
            per_complexity: design.prefers_simple,
        }),
        Selection::Niches => Box::new(Niches),
        Selection::Elites => Box::new(Elites),
        Selection::Slowest => Box::new(Slowest),
    }
}

fn children_and_fresh<'a>(size: u32, fresh_share: f64) -> Sources<'a> {
    let fresh = (f64::from(size) * fresh_share) as u32;
    vec![(&Children, size - fresh), (&Fresh, fresh)]
}

fn diverse_sources<'a>(config: &RunConfig) -> Sources<'a> {
    // Children of a slow script mostly show its defect again, and those of a quick one are slow
    // less often than fresh scripts.
    let mut sources = children_and_fresh(config.population, 0.75);
    if config.screens {
        if !is_of_stringfuzz(&config.generator) {
            sources.push((&Smallest, small_slots(config)));
        }
        sources.push((&PROBES, MOST_PROBES));
    }
    sources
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
        for variant in ["diverse", "corpus", "work", "fresh"] {
            let options =
                toml::from_str(&format!("variant = '{variant}'\ngenerator = 'stringfuzz-regex'"));
            let config =
                RunConfig::resolve(options.expect("valid options")).expect("a valid configuration");
            let sources = sources_of(config.variant.design().scripts, &config, Kept::Corpus);
            assert!(
                sources.iter().any(|(source, _)| source.probing_share().is_some()),
                "{variant}"
            );
        }
    }
}
