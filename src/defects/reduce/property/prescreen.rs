//! Lets fork servers reject candidates of a property that has no milestones. Only new processes
//! accept one.

use std::sync::OnceLock;

use super::{Judgement, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::Prover;
use msf_solvers::solver::process::Interrupt;

/// Whether fork servers show the property, once a script that has it was tried on them. A crash may
/// depend on the process.
#[derive(Debug, Default)]
pub(crate) struct Prescreen(OnceLock<bool>);

impl Prescreen {
    /// The judgement of new processes, unless a look fails on fork servers. `judge` asks
    /// [`Rigour::prover`] of each solver.
    pub(crate) fn judge(
        &self,
        target: &dyn Prover,
        rigour: Rigour,
        interrupt: &Interrupt,
        judge: impl Fn(Rigour) -> Result<Judgement, OracleError>,
    ) -> Result<Judgement, OracleError> {
        if rigour == Rigour::Look && self.0.get() == Some(&true) {
            let screened = judge(Rigour::Look)?;
            if screened != Judgement::Holds {
                return Ok(screened);
            }
        }
        let judgement = judge(Rigour::Whole)?;
        if judgement == Judgement::Holds && self.0.get().is_none() {
            let shows = target.for_screening(interrupt).is_some()
                && judge(Rigour::Look)? == Judgement::Holds;
            self.0.get_or_init(|| shows);
        }
        Ok(judgement)
    }
}
