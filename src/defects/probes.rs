//! Scripts that aim at lost rewrites. Where another version of the target simplifies a term differently, a probe asserts that
//! the term and the reference's result differ in some context. The reference refutes that by rewriting; the target has to search.

use std::collections::BTreeMap;

use super::event::Event;
use super::examine::{Examine, Work};
use super::masking::without_cause;
use super::store::Store;
use crate::oracle::OracleError;
use crate::random::{FuzzRng, below};
use crate::smtlib::script::Script;
use crate::solver::process::Interrupt;
use crate::triage::expenses::{Expense, Purpose};

/// Fresh scripts whose terms are compared before one generation.
const COMPARED: usize = 12;
/// Probes of one operator in one generation, and of all.
const PER_OPERATOR: usize = 6;
const MOST: usize = 18;
/// Comparing may take so many CPU seconds, and then this share of the search.
const FIRST_SECONDS: f64 = 10.0;
const SHARE: f64 = 0.03;

/// The probes for the next generation of a search whose evaluations took `searched` CPU seconds.
pub(crate) fn probes(
    (store, searched): (&mut Store, f64),
    examiner: &dyn Examine,
    (fresh, rng): (&dyn Fn(&mut FuzzRng) -> Script, &mut FuzzRng),
    interrupt: &Interrupt,
) -> Result<Vec<Script>, OracleError> {
    let spent =
        store.spent().iter().find(|it| it.purpose == Purpose::FirstLooks).map_or(0.0, |it| it.spent.solver_seconds);
    if !examiner.compares_rewrites() || spent > FIRST_SECONDS + SHARE * searched {
        return Ok(Vec::new());
    }
    let (work, avoided) = (Work::new(&[], f64::INFINITY, interrupt), store.avoided());
    let mut by_operator: BTreeMap<&str, Vec<Script>> = BTreeMap::new();
    for _ in 0..COMPARED {
        let script = fresh(rng);
        for (operator, probe) in examiner.probes(&without_cause(&script, &avoided).unwrap_or(script), &work)? {
            by_operator.entry(operator).or_default().push(probe);
        }
    }
    store.append(Event::Spent(Expense { purpose: Purpose::FirstLooks, spent: work.meter.spent() }));
    by_operator.retain(|operator, _| !store.settled().any(|key| key.missing_rewrites.iter().eq([operator])));
    let mut probes = Vec::new();
    for _ in 0..PER_OPERATOR {
        let left = by_operator.values_mut().filter(|scripts| !scripts.is_empty());
        probes.extend(left.map(|scripts| scripts.swap_remove(below(rng, scripts.len()))));
    }
    probes.truncate(MOST);
    Ok(probes)
}
