//! Released methods that the program does not call.

use crate::defects::known::{Numbers, Pattern};
use crate::report::study::Triaged;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::profile::Profile;

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Pattern {
    /// Whether it would occur in a script if its literals, widths and other indices were others.
    pub fn is_resembled_in(&self, script: &Script) -> bool {
        self.occurrences(script, Numbers::Any).next().is_some()
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Profile {
    /// Whether the operator with this SMT-LIB 2.6 name is among the rejected, whatever its family.
    pub fn rejects_operator(&self, operator: &str) -> bool {
        self.rejects.values().flatten().any(|rejected| rejected == operator)
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Triaged {
    /// The names of the instances that had their turn.
    pub fn tried(&self) -> impl Iterator<Item = &str> {
        let members = self
            .defects
            .iter()
            .flat_map(|defect| &defect.members)
            .map(|member| member.name.as_str());
        let dropped =
            self.dropped.iter().filter(|dropped| !dropped.reason.starts_with("not tried"));
        members.chain(dropped.map(|dropped| dropped.instance.as_str()))
    }
}
