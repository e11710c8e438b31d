//! Which defects of different runs are one cause. `status` and the page both count by this.

use std::path::Path;

use super::rules::is_same_across_runs;
use super::signature::Signature;
use crate::defects::growth::Growing;
use crate::defects::reports::CauseReport;

/// What is compared of a defect.
#[derive(Debug)]
pub(crate) struct OfRun<'a> {
    pub(crate) run: &'a Path,
    pub(crate) target: &'a str,
    pub(crate) key: Option<Signature>,
}

impl From<&CauseReport> for Signature {
    fn from(cause: &CauseReport) -> Self {
        Signature {
            operators: cause.operators.clone(),
            needs: cause.needs.clone(),
            known_limit: cause.known_limit,
            onset: cause.onset.clone(),
            theory: cause.theory,
            // The component of a script that only lacks a rewrite says nothing.
            diagnosis: if cause.sufficient { None } else { cause.diagnosis.clone() },
            growing: cause
                .growth
                .as_ref()
                .map(|it| Growing::in_function(it.function.as_deref(), it.chain.clone()).into()),
            ..Signature::default()
        }
    }
}

/// The positions of each cause's defects, in the order given. Defects of one run are never joined:
/// the run has more evidence.
pub(crate) fn across_runs(defects: &[OfRun<'_>]) -> Vec<Vec<usize>> {
    // The most exact keys start the causes, so that the count does not depend on the caller's
    // order.
    let mut ordered: Vec<(usize, &OfRun<'_>)> = defects.iter().enumerate().collect();
    ordered.sort_by_key(|(_, it)| {
        (
            it.key
                .as_ref()
                .map(|key| (key.operators.len(), &key.operators, &key.needs, key.theory)),
            it.run,
        )
    });

    let mut causes: Vec<Vec<usize>> = Vec::new();
    for (position, defect) in ordered {
        let is_same = |cause: &&mut Vec<usize>| {
            let keys = defects[cause[0]].key.as_ref().zip(defect.key.as_ref());
            cause
                .iter()
                .all(|&it| defects[it].run != defect.run && defects[it].target == defect.target)
                && keys.is_some_and(|(one, other)| is_same_across_runs(one, other))
        };
        match causes.iter_mut().find(is_same) {
            Some(cause) => cause.push(position),
            None => causes.push(vec![position]),
        }
    }

    for cause in &mut causes {
        cause.sort_unstable();
    }
    causes.sort();
    causes
}
