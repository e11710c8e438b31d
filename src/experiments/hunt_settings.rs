//! How the runs of an experiment hunt.

use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::hunt::choices::{Minimise, StrategyName};
use crate::defects::reduce::strategy::Strategy;
use crate::fuzzing::config::absolute;
use msf_smt::generator::Preset;
use msf_smt::generator::layered::parameters::Parameters;
use msf_smt::operator::storm::Bounds;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration;

/// How a run hunts; a key that is absent is left to the next source.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct HuntSettings {
    /// What is made of the seeds.
    pub strategy: Option<StrategyName>,
    /// Of fresh formulas: the solvers that are all asked about each, and compared.
    pub solvers: Option<Vec<SolverSpec>>,
    /// Of fresh formulas: their logic, as the command line names it.
    pub generator: Option<String>,
    /// Of fresh formulas: how they are shaped; one such table replaces another as a whole.
    pub formulas: Option<Parameters>,
    /// The deepest nesting of connectives in an assertion.
    pub depth: Option<u32>,
    /// The most assertions of a script.
    pub assertions: Option<u32>,
    /// The part of the scripts that ask several times.
    pub incremental: Option<f64>,
    /// Mutations one after the other before the next seed's turn comes.
    pub chain: Option<u32>,
    /// The part of the scripts about which Z3 is asked by a tactic.
    pub check_sat_using: Option<f64>,
    /// CPU time of each run of a solver.
    #[serde(with = "duration::optional", default)]
    pub limit: Option<Duration>,
    /// Scripts after which a defect counts as not found.
    #[serde(rename = "instances")]
    pub scripts: Option<u64>,
    /// How the script that shows the defect is made small.
    pub minimise: Option<Minimise>,
    /// A reducer that makes it small besides, called as `COMMAND… INPUT OUTPUT TEST`.
    pub minimise_with: Option<Words>,
    /// Instead, a strategy of ours that does so, judged by the same test.
    pub reduce_by: Option<Strategy>,
}

/// A command: one text, which is split at white space, or a list of words, which is not.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "Written")]
pub(crate) struct Words(pub(super) Vec<String>);

#[derive(Deserialize)]
#[serde(untagged, expecting = "a command is a string or a list of words")]
enum Written {
    Text(String),
    Words(Vec<String>),
}

impl From<Written> for Words {
    fn from(written: Written) -> Self {
        match written {
            Written::Text(text) => Words(text.split_whitespace().map(str::to_owned).collect()),
            Written::Words(words) => Words(words),
        }
    }
}

impl HuntSettings {
    /// Whether they say how to minimise: such an arm compares that, and others compare something
    /// else.
    pub(super) fn minimises(&self) -> bool {
        self.minimise.is_some() || self.minimise_with.is_some() || self.reduce_by.is_some()
    }

    /// Makes the path of a program relative to `folder`; a bare name is looked up along the `PATH`.
    pub(super) fn relative_to(&mut self, folder: &Path) {
        let program = self.minimise_with.as_mut().and_then(|Words(words)| words.first_mut());
        if let Some(program) = program.filter(|program| program.contains('/')) {
            *program = absolute(&folder.join(&*program)).display().to_string();
        }
    }

    /// These settings, and where they leave a key open, the other's.
    pub(crate) fn or(self, other: Self) -> Self {
        HuntSettings {
            strategy: self.strategy.or(other.strategy),
            solvers: self.solvers.or(other.solvers),
            generator: self.generator.or(other.generator),
            formulas: self.formulas.or(other.formulas),
            depth: self.depth.or(other.depth),
            assertions: self.assertions.or(other.assertions),
            incremental: self.incremental.or(other.incremental),
            chain: self.chain.or(other.chain),
            check_sat_using: self.check_sat_using.or(other.check_sat_using),
            limit: self.limit.or(other.limit),
            scripts: self.scripts.or(other.scripts),
            minimise: self.minimise.or(other.minimise),
            minimise_with: self.minimise_with.or(other.minimise_with),
            reduce_by: self.reduce_by.or(other.reduce_by),
        }
    }
}

/// How one run hunts, with all defaults.
#[derive(Clone, Debug)]
pub(crate) struct HuntConfig {
    /// What is made of the seeds.
    pub strategy: StrategyName,
    /// The solvers that are compared, of fresh formulas.
    pub solvers: Vec<SolverSpec>,
    /// The logic of fresh formulas.
    pub preset: &'static Preset,
    /// How they are shaped.
    pub formulas: Parameters,
    pub bounds: Bounds,
    /// The part of the scripts that ask several times.
    pub incremental: f64,
    /// Mutations one after the other before the next seed's turn comes.
    pub chain: u32,
    /// The part of the scripts about which Z3 is asked by a tactic.
    pub check_sat_using: f64,
    /// CPU time of each run of a solver.
    pub limit: Duration,
    /// Scripts at most.
    pub scripts: u64,
    /// How the script that shows the defect is made small.
    pub minimise: Minimise,
    /// What makes it small after the hunt.
    pub reducer: Option<ReducerChoice>,
}

/// What makes a script small after the hunt, judged by a test that knows no assignment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum ReducerChoice {
    /// A strategy of ours.
    Strategy(Strategy),
    /// A reducer of somebody else: its program and arguments.
    Command(Vec<String>),
}
