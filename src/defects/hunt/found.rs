//! A finding before it is examined.

use super::source::Case;
use crate::defects::oracle::correctness::Finding;
use crate::defects::oracle::testimony::Testimony;
#[cfg(test)]
use {crate::defects::oracle::correctness::FindingKind, msf_smt::smtlib::script::Script};

/// One finding, and the case that it was found on.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    pub case: Case,
    /// What all solvers said.
    pub testimonies: Vec<Testimony>,
    pub finding: Finding,
}

#[cfg(test)]
impl Found {
    /// A finding for which nobody was asked.
    pub(super) fn made_up(
        kind: FindingKind,
        solver: &str,
        message: &str,
        script: &Script,
    ) -> Found {
        let case = Case::open("seed".to_owned(), 1, script.clone());
        let finding = Finding::new(kind, solver, "is wrong", vec![message.to_owned()]);
        Found { case, testimonies: Vec::new(), finding }
    }
}
