//! The released text of an issue, which has no cause.

use super::report::Defect;
use crate::defects::matrix::Matrix;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::reports::Member;
use crate::defects::reports::issue;

/// What an issue is made of.
#[derive(Clone, Copy, Debug)]
pub struct Issue<'a> {
    /// The defect.
    pub defect: &'a Defect,
    /// Its evidence.
    pub confirmed: &'a Confirmed,
    /// Where that was measured.
    pub machine: &'a Machine,
    /// The target's family (`z3`, `cvc5`, …), which decides the form.
    pub family: &'a str,
    /// The logic that the instance's sorts call for, if it is known.
    pub logic: Option<&'a str>,
    /// What other solvers, and other versions of the target, made of it.
    pub versions: Option<&'a Matrix>,
}

impl Issue<'_> {
    /// The text, in Markdown; its first line is the title.
    pub fn markdown(&self) -> String {
        let Issue {
            defect: Defect { title, instance, members, .. },
            confirmed,
            machine,
            family,
            logic,
            versions,
        } = *self;
        let found_bytes = members.first().map(|member| member.found.bytes);
        let is_reduced = members.first().is_some_and(Member::is_reduced);
        let issue = issue::Issue {
            title,
            instance,
            found_bytes,
            is_reduced,
            is_fuzzed: true,
            fails_in_safe_mode: None,
            confirmed,
            machine,
            family,
            logic,
            versions,
        };
        issue.markdown(&issue.history(None, issue::Basis::SingleRuns))
    }
}
