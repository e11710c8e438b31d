//! The sorts of the applications that a script has made so far.
//!
//! A large script applies a few operators to a few sorts, again and again. Matching a signature
//! such as that of `bvadd` each time would take longer than all else that the parser does.

use rustc_hash::FxHashMap;

use super::super::signature::Op;
use super::super::sort::Sort;

/// Two indices and three arguments. Applications with more are rare, and are matched each time.
type Application = (Op, [u32; 2], Sort, Option<Sort>, Option<Sort>);

#[derive(Default)]
pub(super) struct KnownSorts(FxHashMap<Application, Option<Sort>>);

impl KnownSorts {
    /// The sort of the result, if the indices and arguments fit the operator.
    pub(super) fn apply(&mut self, op: Op, indices: &[u32], arguments: &[Sort]) -> Option<Sort> {
        let signature = op.signature();
        let is_ground = signature.variables.is_empty() && signature.index_variables.is_empty();
        let fits_key = indices.len() == signature.indices.len()
            && indices.len() <= 2
            && (1..=3).contains(&arguments.len());
        if is_ground || !fits_key {
            return signature.apply(indices, arguments);
        }

        let index = |place: usize| indices.get(place).copied().unwrap_or(0);
        let argument = |place: usize| arguments.get(place).copied();
        let application = (op, [index(0), index(1)], arguments[0], argument(1), argument(2));
        if let Some(&known) = self.0.get(&application) {
            return known;
        }

        let sort = signature.apply(indices, arguments);
        self.0.insert(application, sort);
        sort
    }
}
