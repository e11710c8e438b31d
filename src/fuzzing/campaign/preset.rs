//! The variants of the search. Each is a preset of script sources, feedbacks and a scheduler.

use super::feedback::{COVERAGE, Feedback, RUNTIME_DIFFERENCE, SIMPLICITY, TARGET_TIME, WORK_DIFFERENCE};
use super::mutators::MIXED;
use super::scheduler::{Crowded, Elites, Lineages, Nsga2, Scheduler, Slowest};
use super::sources::{
    Children, Extended, Fresh, Immigrants, Mutants, Probes, ScriptSource, Smallest, Storm, Stringbreak, Theories,
};
use crate::defects::store::MOST_PROBES;
use crate::fuzzing::config::{Config, Screening};
use crate::fuzzing::search::{Crowding, Strategy, TimeObjective, Variant};
use crate::smt::operator::local::LOCAL;

#[derive(Debug)]
pub(super) struct Preset {
    /// Each with its slots in a generation.
    pub(super) sources: Vec<(&'static dyn ScriptSource, u32)>,
    /// Whether a source's slots follow the new causes that it has yielded.
    pub(super) adapts: bool,
    pub(super) feedbacks: Vec<Feedback>,
    pub(super) scheduler: &'static dyn Scheduler,
    /// The fresh scripts that a search without a population begins with.
    pub(super) beginners: u32,
}

/// The population size, and the slots of small scripts.
type Sizes = (u32, u32);

/// A variant that the released [`Variant`] cannot name. It has the generator, mutators and ladder of `diverse`.
#[derive(Debug)]
pub(crate) struct Named {
    pub(crate) name: &'static str,
    pub(crate) compares_work: bool,
    /// It takes one part in so many of the small scripts that `diverse` takes.
    pub(crate) small_one_in: u32,
    preset: fn(Sizes) -> Preset,
}

const fn on_work(name: &'static str, preset: fn(Sizes) -> Preset) -> Named {
    Named { name, compares_work: true, small_one_in: 4, preset }
}

pub(crate) const WORK: Named = on_work("work", work);

pub(crate) const NAMED: &[Named] = &[
    WORK,
    on_work("work-no-difference", |sizes| Preset {
        feedbacks: vec![COVERAGE, SIMPLICITY],
        scheduler: &Lineages { needs_difference: false, ..LINEAGES },
        ..work(sizes)
    }),
    on_work("work-no-coverage", |sizes| Preset { feedbacks: vec![WORK_DIFFERENCE, SIMPLICITY], ..work(sizes) }),
    on_work("work-no-complexity", |sizes| Preset {
        feedbacks: vec![WORK_DIFFERENCE, COVERAGE],
        scheduler: &Lineages { per_complexity: false, ..LINEAGES },
        ..work(sizes)
    }),
    on_work("work-no-crowding", |sizes| Preset {
        scheduler: &Lineages { survival: Nsga2(Crowded::Never), ..LINEAGES },
        ..work(sizes)
    }),
    on_work("work-no-probes", |sizes| {
        let mut preset = work(sizes);
        preset.sources.remove(0);
        preset
    }),
    Named { name: "fresh", compares_work: false, small_one_in: 1, preset: |(size, _)| only(&Fresh, size) },
    Named { name: "smallest", compares_work: false, small_one_in: 1, preset: |(size, _)| only(&Smallest, size) },
];

/// For searches that have no other lead.
const PROBES: Probes = Probes { share: 1.0 };
const LINEAGES: Lineages =
    Lineages { survival: Nsga2(Crowded::Counters), needs_difference: true, per_complexity: true };

fn work((size, small): Sizes) -> Preset {
    let part = |share: f64| (f64::from(size) * share).ceil() as u32;
    Preset {
        sources: vec![
            (&Probes { share: 0.05 }, MOST_PROBES),
            (&Mutants(&LOCAL), part(0.45)),
            (&Mutants(&MIXED), part(0.075)),
            (&Children, part(0.05).max(2)),
            (&Storm, part(0.025)),
            (&Immigrants, part(0.5)),
            (&Extended, part(0.5)),
            (&Smallest, small),
        ],
        adapts: true,
        feedbacks: vec![WORK_DIFFERENCE, COVERAGE, SIMPLICITY],
        scheduler: &LINEAGES,
        beginners: size,
    }
}

/// A control without feedback to its source: the scheduler only chooses the result set.
fn only(source: &'static dyn ScriptSource, size: u32) -> Preset {
    let scheduler = &Nsga2(Crowded::Distance);
    Preset {
        sources: vec![(source, size)],
        adapts: false,
        feedbacks: vec![RUNTIME_DIFFERENCE, SIMPLICITY],
        scheduler,
        beginners: size,
    }
}

fn released(config: &Config, (size, small): Sizes, has_ladder: bool) -> Preset {
    let variant = config.variant;
    let fresh = (f64::from(size) * variant.immigrants()) as u32;
    let time = if variant.time_objective() == TimeObjective::Target { TARGET_TIME } else { RUNTIME_DIFFERENCE };
    let feedbacks =
        [Some(time), variant.uses_coverage().then_some(COVERAGE), variant.uses_complexity().then_some(SIMPLICITY)];
    let mut preset = Preset {
        sources: vec![(&Children, size - fresh), (&Fresh, fresh)],
        adapts: false,
        feedbacks: feedbacks.into_iter().flatten().collect(),
        scheduler: match config.crowding() {
            Crowding::Trace => &Nsga2(Crowded::Traces),
            Crowding::Distance => &Nsga2(Crowded::Distance),
        },
        beginners: size,
    };
    if has_ladder && variant == Variant::Diverse {
        preset.sources.extend([(&Smallest as &dyn ScriptSource, small), (&PROBES, MOST_PROBES)]);
    }
    match variant.strategy() {
        Strategy::Nsga2 => preset,
        Strategy::Random => Preset { sources: vec![(&Fresh, size)], ..preset },
        Strategy::Elites => Preset { scheduler: &Elites, ..preset },
        Strategy::SingleObjective => {
            Preset { sources: vec![(&Stringbreak, size)], scheduler: &Slowest, beginners: 1, ..preset }
        }
    }
}

pub(crate) fn named(name: &str) -> Option<&'static Named> {
    NAMED.iter().find(|it| it.name == name)
}

/// The variant of this name. One that the released type cannot name comes with the one that it builds on.
pub(crate) fn variant_named(name: &str) -> Result<(Variant, Option<&'static Named>), String> {
    let listed = |error| NAMED.iter().fold(format!("{error}, paper"), |text, it| text + ", " + it.name);
    match named(name) {
        None => Ok((name.parse().map_err(listed)?, None)),
        named => Ok((Variant::Diverse, named)),
    }
}

impl Preset {
    pub(super) fn of(config: &Config, screening: &Screening) -> Self {
        // No run has more small scripts, and a damaged number would make a generation without end.
        let sizes = (config.population, screening.small_slots.min(config.population.saturating_mul(2)));
        let named = screening.variant.as_deref().and_then(named);
        let preset = named.map_or_else(|| released(config, sizes, screening.ladder.is_some()), |it| (it.preset)(sizes));
        if screening.scheduled {
            Preset { sources: vec![(&Theories, sizes.0), (&PROBES, MOST_PROBES)], adapts: false, ..preset }
        } else {
            preset
        }
    }
}
