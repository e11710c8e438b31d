//! The released report of a confirmation alone.

use crate::defects::oracle::evidence::Inputs;
pub use crate::defects::oracle::evidence::Instance;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::reports::evidence;
pub use crate::defects::reports::evidence::as_found;

/// Everything that a defect's report tells.
#[derive(Clone, Debug)]
pub struct DefectReport<'a> {
    /// The evidence.
    pub confirmed: &'a Confirmed,
    /// The script as the target reads it.
    pub for_target: &'a Instance,
    /// The script as the reference reads it.
    pub for_reference: &'a Instance,
    /// Where it was measured.
    pub machine: &'a Machine,
}

impl DefectReport<'_> {
    /// One line that says which solver fails how, and which does not.
    pub fn title(&self) -> String {
        evidence::title(self.confirmed, &self.for_target.text)
    }

    /// The report, in Markdown.
    pub fn markdown(&self) -> String {
        let inputs = Inputs {
            for_target: self.for_target.clone(),
            for_reference: self.for_reference.clone(),
            machine: self.machine.clone(),
        };
        evidence::markdown(self.confirmed, &inputs, None)
    }
}
