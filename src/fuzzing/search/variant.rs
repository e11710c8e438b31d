//! The variants of the search: those that the paper compares (IV.B), and our own.
//! `campaign/preset.rs` has their parts.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::single_objective::TIMINGS;
use crate::solvers::evaluate::individual::Needs;

/// One way to search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "&str")]
pub(crate) enum Variant {
    /// MulStringFuzz: three objectives, and trace crowding.
    Paper,
    /// The target's own time replaces the runtime difference.
    OnlyTime,
    NoCoverage,
    NoComplexity,
    /// NSGA-II's own crowding distance replaces trace crowding.
    DefaultCrowding,
    /// StringFuzz's `stringbreak`: the target's time is the only objective, and there is no
    /// crossover.
    StringFuzz,
    StringFuzzRuntimeDifference,
    /// The paper's survival among fresh scripts.
    Random,
    /// The paper's search with fresh scripts, and with equal room for each kind of timeout.
    Niches,
    /// The paper's search on a swarm of generators, with coverage by rarity.
    Swarm,
    /// Mostly fresh scripts. The best script of each set of operators survives.
    Diverse,
    /// Fresh scripts, and offspring of those that reach rare blocks.
    Corpus,
    /// `Corpus`, and NSGA-II on the solvers' work and on coverage.
    Work,
    WorkNoDifference,
    WorkNoCoverage,
    WorkNoComplexity,
    WorkNoCrowding,
    WorkNoProbes,
    /// A control without feedback: fresh scripts, and with the general generator or seeds also
    /// their mutants.
    Fresh,
    /// A control: only small scripts, the smallest first.
    Smallest,
}

/// The names on the command line and in records.
const NAMES: [(Variant, &str); 21] = [
    // Records keep the name from when this was the default.
    (Variant::Paper, "default"),
    (Variant::OnlyTime, "only-time"),
    (Variant::NoCoverage, "no-coverage"),
    (Variant::NoComplexity, "no-complexity"),
    (Variant::DefaultCrowding, "default-crowding"),
    (Variant::StringFuzz, "stringfuzz"),
    (Variant::StringFuzzRuntimeDifference, "stringfuzz-runtime-difference"),
    (Variant::Random, "random"),
    (Variant::Swarm, "swarm"),
    (Variant::Diverse, "diverse"),
    (Variant::Paper, "paper"),
    (Variant::Corpus, "corpus"),
    (Variant::Work, "work"),
    (Variant::WorkNoDifference, "work-no-difference"),
    (Variant::WorkNoCoverage, "work-no-coverage"),
    (Variant::WorkNoComplexity, "work-no-complexity"),
    (Variant::WorkNoCrowding, "work-no-crowding"),
    (Variant::WorkNoProbes, "work-no-probes"),
    (Variant::Fresh, "fresh"),
    (Variant::Smallest, "smallest"),
    (Variant::Niches, "niches"),
];

impl Variant {
    pub(crate) fn name(self) -> &'static str {
        NAMES.iter().find(|(variant, _)| *variant == self).expect("every variant has a name").1
    }

    /// The name that people read. The recorded name of the paper's search would say that it is the
    /// default.
    pub(crate) fn label(self) -> &'static str {
        if self == Variant::Paper { "paper" } else { self.name() }
    }

    /// Whether it is `work`, or `work` without one part.
    pub(crate) fn is_work(self) -> bool {
        use Variant::{
            Work, WorkNoComplexity, WorkNoCoverage, WorkNoCrowding, WorkNoDifference, WorkNoProbes,
        };
        matches!(
            self,
            Work | WorkNoDifference
                | WorkNoCoverage
                | WorkNoComplexity
                | WorkNoCrowding
                | WorkNoProbes
        )
    }

    /// Whether it is `corpus`, or one of those that add NSGA-II to it.
    pub(crate) fn is_guided(self) -> bool {
        self.is_work() || self == Variant::Corpus
    }

    /// Whether its own sources serve the general generator and the user's seeds too.
    pub(crate) fn takes_any_theory(self) -> bool {
        self.is_guided() || self == Variant::Fresh
    }

    /// Whether the difference between the solvers' work is an objective.
    pub(crate) fn follows_work(self) -> bool {
        self.is_work() && self != Variant::WorkNoDifference
    }

    /// Whether its corpus, if it has one, prefers simple scripts.
    pub(crate) fn prefers_simple(self) -> bool {
        self != Variant::WorkNoComplexity
    }

    pub(crate) fn is_stringfuzz(self) -> bool {
        matches!(self, Variant::StringFuzz | Variant::StringFuzzRuntimeDifference)
    }

    /// Whether it cannot run without the ladder of limits.
    pub(crate) fn needs_ladder(self) -> bool {
        self.takes_any_theory() || self == Variant::Smallest
    }

    /// Whether it gives most scripts up early: by the ladder, or else when the reference is slow.
    /// The others rank by Eq. 1, which needs both times in full.
    pub(crate) fn screens(self) -> bool {
        self.needs_ladder() || self == Variant::Diverse
    }

    /// Whether its scripts are not the paper's. The fresh ones then come from a swarm, and
    /// StringFuzz's transformers are among its mutations.
    pub(crate) fn is_ours(self) -> bool {
        self.screens() || self == Variant::Swarm
    }

    /// Whether all timeouts beside a quick reference are equal. The reference's milliseconds vary
    /// from run to run.
    pub(crate) fn ties_timeouts(self) -> bool {
        self.is_ours() || self == Variant::Niches
    }

    /// Whether objectives decide which scripts have offspring.
    pub(crate) fn breeds_by_objectives(self) -> bool {
        self.is_work() || !(self.screens() || self.is_stringfuzz() || self == Variant::Random)
    }

    /// Whether it maximises the target's time, and not the runtime difference.
    pub(crate) fn ignores_reference(self) -> bool {
        matches!(self, Variant::OnlyTime | Variant::StringFuzz)
    }

    /// Whether the lines of an instrumented target are an objective.
    pub(crate) fn uses_lines(self) -> bool {
        !(self.screens() || self.is_stringfuzz() || self == Variant::NoCoverage)
    }

    /// Whether a line scores by its rarity among parents and offspring, and not by Algorithm 2.
    pub(crate) fn scores_rarity(self) -> bool {
        self == Variant::Swarm
    }

    /// Whether the similarity of traces decides who survives.
    pub(crate) fn uses_traces(self) -> bool {
        !(self.screens() || self.is_stringfuzz() || self == Variant::DefaultCrowding)
    }

    /// The runs that it looks at, and is charged for.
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
        let found = NAMES.iter().find(|(_, it)| *it == name).map(|(variant, _)| *variant);
        found.ok_or_else(|| {
            format!("`{name}` is no variant; choose one of {}", NAMES.map(|(_, it)| it).join(", "))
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
        for (variant, name) in NAMES {
            assert_eq!(name.parse(), Ok(variant));
            assert_eq!(serde_json::to_value(variant).unwrap(), variant.to_string());
        }
        assert!("fast".parse::<Variant>().unwrap_err().contains("work-no-probes"));
    }

    #[test]
    fn what_is_ours_is_in_none_of_the_papers_variants() {
        let ours =
            NAMES.into_iter().filter(|(variant, _)| variant.is_ours() && !variant.is_guided());
        assert_eq!(
            ours.map(|(_, name)| name).collect::<Vec<_>>(),
            ["swarm", "diverse", "fresh", "smallest"]
        );
    }

    #[test]
    fn an_ablation_of_work_lacks_only_its_own_objective() {
        let objectives = |variant: Variant| (variant.follows_work(), variant.prefers_simple());
        assert_eq!(objectives(Variant::Work), (true, true));
        assert_eq!(objectives(Variant::WorkNoDifference), (false, true));
        assert_eq!(objectives(Variant::WorkNoComplexity), (true, false));
    }

    #[test]
    fn objectives_decide_nothing_in_a_search_without_nsga2() {
        let others = NAMES.into_iter().filter(|(variant, _)| !variant.breeds_by_objectives());
        assert_eq!(
            others.map(|(_, name)| name).collect::<Vec<_>>(),
            [
                "stringfuzz",
                "stringfuzz-runtime-difference",
                "random",
                "diverse",
                "corpus",
                "fresh",
                "smallest"
            ]
        );
    }
}
