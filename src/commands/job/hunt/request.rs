//! What a hunt is asked for; `hunt.toml` has it.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::hunt::choices::{Minimise, SCRIPTS, StrategyName};
use crate::defects::hunt::parameters::{FormulaParameters, MutantParameters, StormParameters};
use crate::defects::hunt::{AdaptiveLimits, Screening};
use crate::defects::oracle::correctness::FindingKind;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration;

/// What a hunt is asked for.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) struct HuntRequest {
    /// Scripts and folders of scripts, searched through; each is read when its turn comes.
    pub seeds: Vec<PathBuf>,
    /// What is made of them.
    pub strategy: StrategyName,
    /// A solver, as "NAME OPTION…" or "NAME@VERSION OPTION…"; may be repeated.
    pub solvers: Vec<SolverSpec>,
    /// A file of sets of options by the names of solvers; for each script, one of a solver's sets
    /// is drawn.
    pub options: Option<PathBuf>,
    /// The part of the scripts that solvers with tactics in their profiles (Z3) are asked about
    /// by one of these, (check-sat-using TACTIC); half of them in STORM's published tool.
    #[serde(default)]
    pub check_sat_using: f64,
    /// A folder for the findings, which must not exist.
    #[serde(skip)]
    pub out: Option<PathBuf>,
    /// Continue the hunt in DIR; only when to stop may change.
    #[serde(skip)]
    pub resume: Option<PathBuf>,
    /// How many scripts at most, of a resumed hunt all together.
    #[serde(rename = "instances")]
    pub scripts: Option<u64>,
    /// CPU time of solvers, minimising included, after which no further script is made; of a
    /// resumed hunt all together.
    #[serde(with = "duration::optional", default)]
    pub budget: Option<Duration>,
    /// End after this wall time, 10m or 24h, whatever is being done then; of a resumed hunt all
    /// together.
    #[serde(with = "duration::optional", default)]
    pub time: Option<Duration>,
    /// End with the first defect of this kind.
    pub until: Option<FindingKind>,
    /// CPU time of each run [default: 8s where seeds are mutated, else 2s].
    #[serde(with = "duration::optional", default)]
    pub limit: Option<Duration>,
    /// Let the seeds have their turns in a random order, which --seed decides, instead of that of
    /// their names.
    pub shuffle: bool,
    /// Take this solver's model of each seed, or of its negation, as the first assignment (STORM);
    /// the truth is computed all the same.
    pub models_from: Option<SolverSpec>,
    /// STORM's parameters.
    pub storm: StormParameters,
    /// How seeds are mutated.
    pub mutants: MutantParameters,
    /// How fresh formulas are made.
    #[serde(default)]
    pub fuzzsmt: FormulaParameters,
    /// How the scripts of the findings are made small.
    pub minimise: Minimise,
    /// Decides all that is random: equal seeds give equal scripts, whatever --jobs is.
    pub seed: u64,
    /// Scripts to ask about at once.
    pub jobs: NonZeroUsize,
    /// A file with more solver profiles.
    pub profiles: Option<PathBuf>,
    /// A file of texts: of crashes, of outputs to ignore, of findings that are known; see
    /// --print-lists.
    pub lists: Option<PathBuf>,
}

impl HuntRequest {
    /// CPU time of each run.
    pub(super) fn limit(&self) -> Duration {
        self.limit.unwrap_or_else(|| self.strategy.limit())
    }

    /// How scripts are screened. A limit that the user names holds for every run. Chains of
    /// mutants gain nothing by adaptive limits, because a hard mutant's successors are hard too.
    pub(super) fn screening(&self) -> Screening {
        match (self.strategy, self.limit) {
            (StrategyName::None, _) => Screening::Off,
            (StrategyName::Storm, None) => Screening::Adaptive(AdaptiveLimits::default()),
            _ => Screening::Servers,
        }
    }

    /// How many scripts at most.
    pub(super) fn scripts(&self) -> u64 {
        self.scripts.unwrap_or(SCRIPTS)
    }
}
