//! A triage with the defaults of the command line.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::defect::{Defect, defects_in};
use crate::commands::job::triage::{self, Extent, TriageRequest};
use crate::defects::store::views::CLUSTERS;
use msf_solvers::solver::process::Interrupt;

/// Groups slow scripts by cause, and reduces and confirms one script of each, as
/// `mulstringfuzz triage` does.
#[derive(Clone, Debug)]
#[must_use]
pub struct Triager {
    target: String,
    reference: String,
    limit: Duration,
    budget: Option<Duration>,
    profiles: Option<PathBuf>,
    jobs: NonZeroUsize,
    interrupt: Interrupt,
}

impl Triager {
    /// For scripts that `target` does not answer within a second and `reference` answers at once.
    pub fn new(target: &str, reference: &str) -> Self {
        Triager {
            target: target.to_owned(),
            reference: reference.to_owned(),
            limit: Duration::from_secs(1),
            budget: None,
            profiles: None,
            jobs: msf_support::threads::cores(),
            interrupt: Interrupt::new(),
        }
    }

    /// The CPU time in which the target must fail to answer. A confirmation has four times as much.
    pub fn limit(self, limit: Duration) -> Self {
        Triager { limit, ..self }
    }

    /// Begins no further step after this CPU time of solvers.
    pub fn solver_budget(self, budget: Duration) -> Self {
        Triager { budget: Some(budget), ..self }
    }

    /// A file that describes further solvers, as `--profiles` takes it.
    pub fn profiles(self, file: impl Into<PathBuf>) -> Self {
        Triager { profiles: Some(file.into()), ..self }
    }

    /// How many solvers run at once. The default is all cores.
    pub fn jobs(self, jobs: NonZeroUsize) -> Self {
        Triager { jobs, ..self }
    }

    /// Stops with the defects so far when this flag is set.
    pub fn interrupt(self, interrupt: &Interrupt) -> Self {
        Triager { interrupt: interrupt.clone(), ..self }
    }

    /// The confirmed defects among `inputs`: scripts, folders of scripts, or runs. The reports go
    /// to the folder `out`.
    ///
    /// # Errors
    /// An input cannot be read, a solver is missing, or a result cannot be written.
    pub fn run(
        &self,
        inputs: impl IntoIterator<Item = impl Into<PathBuf>>,
        out: impl AsRef<Path>,
    ) -> anyhow::Result<Vec<Defect>> {
        let request = TriageRequest {
            inputs: inputs.into_iter().map(Into::into).collect(),
            out: out.as_ref().to_owned(),
            target: self.target.parse()?,
            reference: self.reference.parse()?,
            also: Vec::new(),
            limit: self.limit,
            confirm_limit: None,
            budget: self.budget,
            known: Vec::new(),
            no_explain: false,
            jobs: self.jobs,
            profiles: self.profiles.clone(),
            extent: Extent::Reports,
        };
        triage::listed(&request, &self.interrupt)?;
        defects_in(&request.out, CLUSTERS)
    }
}
