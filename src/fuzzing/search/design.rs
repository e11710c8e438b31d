//! The parts of which each variant of the search is made.

/// What a variant breeds, measures and keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Design {
    pub(crate) scripts: Scripts,
    /// The objectives; `None` where it lacks one.
    pub(crate) slowness: Option<Slowness>,
    pub(crate) coverage: Option<Coverage>,
    pub(crate) prefers_simple: bool,
    pub(crate) selection: Selection,
}

/// Where the scripts of a generation come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scripts {
    /// The paper's crossover and mutation.
    Children,
    HalfFresh,
    Fresh,
    /// StringFuzz's mutations, without crossover.
    Stringbreak,
    /// Children, and a quarter of fresh scripts from a swarm of generators.
    Swarm,
    /// Mostly fresh scripts from the swarm, small scripts and probes.
    Diverse,
    /// Fresh scripts, probes, and offspring of the corpus.
    Corpus,
    /// Like `Corpus`, but NSGA-II chooses the parents, among the corpus and the population.
    Guided(Probing),
    /// Like `Corpus`, but the parents are fresh scripts and seeds.
    Unguided(Blocks),
    /// Small scripts, the smallest first.
    Smallest,
}

/// Whether a search without feedback still pays for breakpoints, to report what it has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Blocks {
    /// With the general generator or seeds alone.
    Counted,
    Ignored,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Probing {
    On,
    Off,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Slowness {
    /// Eq. 1.
    RuntimeDifference,
    TargetTime,
    /// The ratio of the solvers' own counts of work.
    WorkDifference,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Coverage {
    /// The lines of an instrumented target, by Algorithm 2.
    Lines,
    /// Those lines, by their rarity among parents and offspring.
    RareLines,
    /// The blocks of an unchanged target.
    Blocks,
}

/// Which scripts survive and have offspring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Selection {
    Nsga2(Crowded),
    /// NSGA-II, in which a line of descent that leads nowhere ends.
    Lineages(Crowded),
    /// Equal room for each kind of timeout.
    Niches,
    /// The best script of each set of operators.
    Elites,
    Slowest,
    /// No parent comes from the population, so NSGA-II only chooses the result set.
    ResultSet,
}

/// By what the members of a front crowd each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Crowded {
    Traces,
    /// Rare blocks, or the target's counters in a run without them.
    Coverage,
    Distance,
    Never,
}
