//! The variants of the search: those that the paper compares (IV.B), and our own.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::design::{Blocks, Coverage, Crowded, Design, Probing, Scripts, Selection, Slowness};
use super::single_objective::TIMINGS;
use msf_solvers::evaluate::evaluation::Needs;

/// One way to search. [`VARIANTS`] says what each is made of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "&str")]
pub(crate) enum Variant {
    Paper,
    OnlyTime,
    NoCoverage,
    NoComplexity,
    DefaultCrowding,
    StringFuzz,
    StringFuzzRuntimeDifference,
    Random,
    Niches,
    Swarm,
    Diverse,
    Corpus,
    Work,
    WorkNoDifference,
    WorkNoCoverage,
    WorkNoComplexity,
    WorkNoCrowding,
    WorkNoProbes,
    Fresh,
    FreshNoBlocks,
    Smallest,
}

/// MulStringFuzz.
const PAPER: Design = Design {
    scripts: Scripts::Children,
    slowness: Some(Slowness::RuntimeDifference),
    coverage: Some(Coverage::Lines),
    prefers_simple: true,
    selection: Selection::Nsga2(Crowded::Traces),
};

/// StringFuzz's `stringbreak`.
const STRINGFUZZ: Design = Design {
    scripts: Scripts::Stringbreak,
    slowness: Some(Slowness::TargetTime),
    coverage: None,
    prefers_simple: false,
    selection: Selection::Slowest,
};

/// The default search.
const WORK: Design = Design {
    scripts: Scripts::Guided(Probing::On),
    slowness: Some(Slowness::WorkDifference),
    coverage: Some(Coverage::Blocks),
    prefers_simple: true,
    selection: Selection::Lineages(Crowded::Coverage),
};

/// The control without feedback.
const FRESH: Design = Design {
    scripts: Scripts::Unguided(Blocks::Counted),
    coverage: None,
    selection: Selection::ResultSet,
    ..PAPER
};

/// Each variant with its name on the command line and in records, and its design.
const VARIANTS: [(Variant, &str, Design); 22] = [
    // Records keep the name from when this was the default.
    (Variant::Paper, "default", PAPER),
    (Variant::OnlyTime, "only-time", Design { slowness: Some(Slowness::TargetTime), ..PAPER }),
    (Variant::NoCoverage, "no-coverage", Design { coverage: None, ..PAPER }),
    (Variant::NoComplexity, "no-complexity", Design { prefers_simple: false, ..PAPER }),
    (
        Variant::DefaultCrowding,
        "default-crowding",
        Design { selection: Selection::Nsga2(Crowded::Distance), ..PAPER },
    ),
    (Variant::StringFuzz, "stringfuzz", STRINGFUZZ),
    (
        Variant::StringFuzzRuntimeDifference,
        "stringfuzz-runtime-difference",
        Design { slowness: Some(Slowness::RuntimeDifference), ..STRINGFUZZ },
    ),
    (Variant::Random, "random", Design { scripts: Scripts::Fresh, ..PAPER }),
    (
        Variant::Swarm,
        "swarm",
        Design { scripts: Scripts::Swarm, coverage: Some(Coverage::RareLines), ..PAPER },
    ),
    // Most scripts are alone in their cells, so coverage would decide next to nothing.
    (
        Variant::Diverse,
        "diverse",
        Design { scripts: Scripts::Diverse, selection: Selection::Elites, ..FRESH },
    ),
    (Variant::Paper, "paper", PAPER),
    (
        Variant::Corpus,
        "corpus",
        Design { scripts: Scripts::Corpus, coverage: Some(Coverage::Blocks), ..FRESH },
    ),
    (Variant::Work, "work", WORK),
    (Variant::WorkNoDifference, "work-no-difference", Design { slowness: None, ..WORK }),
    (Variant::WorkNoCoverage, "work-no-coverage", Design { coverage: None, ..WORK }),
    (Variant::WorkNoComplexity, "work-no-complexity", Design { prefers_simple: false, ..WORK }),
    (
        Variant::WorkNoCrowding,
        "work-no-crowding",
        Design { selection: Selection::Lineages(Crowded::Never), ..WORK },
    ),
    (
        Variant::WorkNoProbes,
        "work-no-probes",
        Design { scripts: Scripts::Guided(Probing::Off), ..WORK },
    ),
    (Variant::Fresh, "fresh", FRESH),
    (
        Variant::FreshNoBlocks,
        "fresh-no-blocks",
        Design { scripts: Scripts::Unguided(Blocks::Ignored), ..FRESH },
    ),
    (Variant::Smallest, "smallest", Design { scripts: Scripts::Smallest, ..FRESH }),
    (
        Variant::Niches,
        "niches",
        Design { scripts: Scripts::HalfFresh, selection: Selection::Niches, ..PAPER },
    ),
];

impl Variant {
    fn row(self) -> &'static (Variant, &'static str, Design) {
        VARIANTS.iter().find(|(variant, ..)| *variant == self).expect("every variant has a row")
    }

    pub(crate) fn name(self) -> &'static str {
        self.row().1
    }

    pub(crate) fn design(self) -> Design {
        self.row().2
    }

    /// The name that people read. The recorded name of the paper's search would say that it is the
    /// default.
    pub(crate) fn label(self) -> &'static str {
        if self == Variant::Paper { "paper" } else { self.name() }
    }

    /// Whether it is the default search, or that without one part.
    pub(crate) fn is_work(self) -> bool {
        matches!(self.design().scripts, Scripts::Guided(_))
    }

    /// Whether it has a corpus.
    pub(crate) fn is_guided(self) -> bool {
        self.is_work() || self.design().scripts == Scripts::Corpus
    }

    /// Whether its own sources serve the general generator and the user's seeds too.
    pub(crate) fn takes_any_theory(self) -> bool {
        self.is_guided() || matches!(self.design().scripts, Scripts::Unguided(_))
    }

    /// Whether the difference between the solvers' work is an objective.
    pub(crate) fn follows_work(self) -> bool {
        self.design().slowness == Some(Slowness::WorkDifference)
    }

    pub(crate) fn is_stringfuzz(self) -> bool {
        self.design().scripts == Scripts::Stringbreak
    }

    /// Whether it cannot run without screening.
    pub(crate) fn needs_screening(self) -> bool {
        self.takes_any_theory() || self.design().scripts == Scripts::Smallest
    }

    /// Whether it gives most scripts up early: by screening, or else when the reference is slow.
    /// The others rank by Eq. 1, which needs both times in full.
    pub(crate) fn screens(self) -> bool {
        self.needs_screening() || self.design().scripts == Scripts::Diverse
    }

    /// Whether its scripts are not the paper's. The fresh ones then come from a swarm, and
    /// StringFuzz's transformers are among its mutations.
    pub(crate) fn is_ours(self) -> bool {
        self.screens() || self.design().scripts == Scripts::Swarm
    }

    /// Whether all timeouts beside a quick reference are equal. The reference's milliseconds vary
    /// from run to run.
    pub(crate) fn ties_timeouts(self) -> bool {
        self.is_ours() || self.has_niches()
    }

    /// Whether objectives decide which scripts have offspring.
    pub(crate) fn breeds_by_objectives(self) -> bool {
        let Design { scripts, selection, .. } = self.design();
        scripts != Scripts::Fresh
            && matches!(selection, Selection::Nsga2(_) | Selection::Lineages(_) | Selection::Niches)
    }

    /// Whether candidates are told apart by the names in their traces.
    pub(crate) fn has_niches(self) -> bool {
        self.design().selection == Selection::Niches
    }

    /// Whether it maximises the target's time, and not the runtime difference.
    pub(crate) fn ignores_reference(self) -> bool {
        self.design().slowness == Some(Slowness::TargetTime)
    }

    /// Whether the lines of an instrumented target are an objective.
    pub(crate) fn uses_lines(self) -> bool {
        matches!(self.design().coverage, Some(Coverage::Lines | Coverage::RareLines))
    }

    /// Whether a line scores by its rarity among parents and offspring, and not by Algorithm 2.
    pub(crate) fn scores_rarity(self) -> bool {
        self.design().coverage == Some(Coverage::RareLines)
    }

    /// Whether the similarity of traces decides who survives.
    pub(crate) fn uses_traces(self) -> bool {
        self.has_niches() || self.design().selection == Selection::Nsga2(Crowded::Traces)
    }

    /// The runs that it looks at, and is charged for. `random` pays for traces, because they select
    /// its result set, although they find it no candidates.
    pub(crate) fn needs(self) -> Needs {
        Needs {
            reference: !self.ignores_reference(),
            observed: self.uses_lines() || self.uses_traces(),
        }
    }

    /// How often it times the target on each script, unless the user says otherwise. The median
    /// counts.
    pub(crate) fn timings(self) -> u32 {
        if self.is_stringfuzz() { TIMINGS } else { 1 }
    }
}

impl fmt::Display for Variant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

impl FromStr for Variant {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let found = VARIANTS.iter().find(|(_, it, _)| *it == name);
        found.map(|(variant, ..)| *variant).ok_or_else(|| {
            let names = VARIANTS.map(|(_, it, _)| it).join(", ");
            format!("`{name}` is no variant; choose one of {names}")
        })
    }
}

impl TryFrom<String> for Variant {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        name.parse()
    }
}

impl From<Variant> for &'static str {
    fn from(variant: Variant) -> Self {
        variant.name()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_read_back_and_serde_agrees_with_display() {
        for (variant, name, _) in VARIANTS {
            assert_eq!(name.parse(), Ok(variant));
            assert_eq!(serde_json::to_value(variant).unwrap(), variant.to_string());
        }
        assert!("fast".parse::<Variant>().unwrap_err().contains("work-no-probes"));
    }

    #[test]
    fn what_is_ours_is_in_none_of_the_papers_variants() {
        let ours =
            VARIANTS.into_iter().filter(|(variant, ..)| variant.is_ours() && !variant.is_guided());
        assert_eq!(
            ours.map(|(_, name, _)| name).collect::<Vec<_>>(),
            ["swarm", "diverse", "fresh", "fresh-no-blocks", "smallest"]
        );
    }

    #[test]
    fn an_ablation_of_work_lacks_only_its_own_objective() {
        let objectives =
            |variant: Variant| (variant.follows_work(), variant.design().prefers_simple);
        assert_eq!(objectives(Variant::Work), (true, true));
        assert_eq!(objectives(Variant::WorkNoDifference), (false, true));
        assert_eq!(objectives(Variant::WorkNoComplexity), (true, false));
    }

    #[test]
    fn objectives_decide_nothing_in_a_search_without_nsga2() {
        let others = VARIANTS.into_iter().filter(|(variant, ..)| !variant.breeds_by_objectives());
        assert_eq!(
            others.map(|(_, name, _)| name).collect::<Vec<_>>(),
            [
                "stringfuzz",
                "stringfuzz-runtime-difference",
                "random",
                "diverse",
                "corpus",
                "fresh",
                "fresh-no-blocks",
                "smallest"
            ]
        );
    }
}
