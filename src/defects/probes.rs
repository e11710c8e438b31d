//! Scripts that aim at lost rewrites. Where another version of the target simplifies a term differently, a probe asserts that
//! the term and the reference's result differ in some context. The reference refutes that by rewriting; the target has to search.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;

use super::event::Event;
use super::examine::{Examine, Work};
use super::masking::{applied, declarations, without_cause};
use super::store::Store;
use crate::operator::declarations::{fresh_variable, taken_names, tidy};
use crate::oracle::OracleError;
use crate::random::{FuzzRng, below};
use crate::smtlib::script::{Command, Script};
use crate::smtlib::sort::Sort;
use crate::smtlib::term::TermId;
use crate::solver::process::Interrupt;
use crate::triage::expenses::{Expense, Purpose};

/// Fresh scripts whose terms are compared before one generation.
const COMPARED: usize = 24;
/// Probes of one operator in one generation, and of all.
const PER_OPERATOR: usize = 6;
const MOST: usize = 18;
/// Comparing may take so many CPU seconds, and then this share of the search.
const FIRST_SECONDS: f64 = 20.0;
const SHARE: f64 = 0.03;
/// It takes these before any share applies.
const AT_ONCE_SECONDS: f64 = 0.5;

/// The probes for the next generation of a search whose evaluations took `searched` CPU seconds. `first_share` of those
/// paces the first seconds of comparing.
pub(crate) fn probes(
    (store, searched, first_share): (&mut Store, f64, f64),
    examiner: &dyn Examine,
    (fresh, rng): (&dyn Fn(&mut FuzzRng) -> Script, &mut FuzzRng),
    interrupt: &Interrupt,
) -> Result<Vec<Script>, OracleError> {
    let spent =
        store.spent().iter().find(|it| it.purpose == Purpose::FirstLooks).map_or(0.0, |it| it.spent.solver_seconds);
    let allowed = (AT_ONCE_SECONDS + first_share * searched).min(FIRST_SECONDS + SHARE * searched);
    if !examiner.compares_rewrites() || spent > allowed {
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

/// The probes of one operator's rewrites. The contexts are the terms around them in the script, and costly operators: a solver
/// that proves two terms equal when it is asked to may not see that they are equal as arguments.
pub(super) fn of_rewrite(script: &Script, results: &FxHashMap<TermId, TermId>, operator: &str) -> Vec<Script> {
    let (mut base, mut taken, mut pairs) = (declarations(script), taken_names(script), Vec::new());
    for term in script.terms.subterms(script.assertions()).filter(|&term| script.terms.is_closed(term)) {
        let (other, sort) = (base.terms.substitute(term, |_, it| results.get(&it).copied()), script.terms.sort(term));
        if other == term {
            continue;
        }
        pairs.extend((sort != Sort::REGLAN).then_some((term, other)));
        if results.contains_key(&term) {
            let (costly, sort) = if operator.starts_with("str.") {
                (&["str.<", "str.contains", "str.at", "str.in_re"][..], Sort::STRING)
            } else {
                (&["bvmul", "bvurem", "*", "mod"][..], sort)
            };
            let variable = fresh_variable(&mut base, &mut taken, sort);
            for name in costly {
                let [one, two] = [term, other].map(|it| applied(&mut base.terms, name, &[variable, it]));
                pairs.extend(one.zip(two));
            }
        }
    }
    let probe = |(term, other)| {
        let mut probe = base.clone();
        let root = applied(&mut probe.terms, "distinct", &[term, other])?;
        probe.commands.extend([Command::Assert(root), Command::CheckSat]);
        tidy(&mut probe);
        Some(probe.compacted())
    };
    pairs.into_iter().filter_map(probe).collect()
}
