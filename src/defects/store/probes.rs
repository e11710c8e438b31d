//! Scripts that aim at lost rewrites. Where another version of the target simplifies a term differently, a probe asserts that
//! the term and the reference's result differ in some context. The reference refutes that by rewriting; the target has to search.

mod contexts;

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;

use super::event::Event;
use super::examine::{Examine, Work};
use super::masking::{declarations, without_cause};
use super::state::Store;
use crate::defects::oracle::OracleError;
use crate::defects::reports::expenses::{Expense, Purpose};
use crate::smt::operator::crossover::conjoined;
use crate::smt::operator::declarations::tidy;
use crate::smt::smtlib::script::{Command, Script};
use crate::smt::smtlib::sort::Sort;
use crate::smt::smtlib::term::TermId;
use crate::solvers::solver::process::Interrupt;
use crate::support::random::{FuzzRng, below, choose_front};

/// Questions before one generation. Between these numbers, their time decides.
const LEAST_QUESTIONS: usize = 6;
const MOST_QUESTIONS: usize = 400;
/// Most of a question's time is the solver's start, so it has the terms of up to so many fresh scripts.
const SCRIPTS_PER_QUESTION: usize = 8;
/// Each subterm is written out, so a question grows with the square of the script.
pub(super) const MOST_TOKENS: u64 = 400;
/// Probes of one operator in one generation, and of all.
const PER_OPERATOR: usize = 3;
pub(crate) const MOST_PROBES: u32 = 18;
/// Comparing may take so many CPU seconds, and then this share of the search.
const FIRST_SECONDS: f64 = 20.0;
const SHARE: f64 = 0.03;
/// It takes these before any share applies.
const AT_ONCE_SECONDS: f64 = 1.0;
/// The search waits for the questions, and its budget of wall time does not stop them.
const MOST_SECONDS_AT_A_TIME: f64 = 2.0;

/// The search that asks for probes.
pub(crate) struct Probing<'a> {
    /// CPU seconds of its evaluations.
    pub(crate) searched: f64,
    /// The share of those that paces the first seconds of comparing.
    pub(crate) first_share: f64,
    /// Their terms are compared first, whatever the share. An earlier run's corpus has a script for each rewrite that it reached.
    pub(crate) seeds: &'a [(String, Script)],
    /// How many of them are done.
    pub(crate) compared: &'a mut usize,
    /// Makes the scripts whose terms are compared after those.
    pub(crate) fresh: &'a dyn Fn(&mut FuzzRng) -> Script,
    pub(crate) rng: &'a mut FuzzRng,
}

/// The probes for the next generation of a search.
pub(crate) fn probes(
    store: &mut Store,
    examiner: &dyn Examine,
    probing: Probing<'_>,
    interrupt: &Interrupt,
) -> Result<Vec<Script>, OracleError> {
    let Probing { searched, first_share, seeds, compared, fresh, rng } = probing;
    let spent = store.seconds_for(Purpose::FirstLooks);
    let allowed = (AT_ONCE_SECONDS + first_share * searched).min(FIRST_SECONDS + SHARE * searched);
    if !examiner.compares_rewrites() || (spent > allowed && *compared >= seeds.len()) {
        return Ok(Vec::new());
    }
    let (work, avoided) = (Work::new(&[], f64::INFINITY, interrupt), store.avoided());
    let available = (allowed - spent).min(MOST_SECONDS_AT_A_TIME);
    let is_settled = |operator: &str| store.settled().any(|key| key.missing_rewrites.iter().eq([operator]));
    let mut by_operator: BTreeMap<&str, Vec<Script>> = BTreeMap::new();
    for asked in 0..MOST_QUESTIONS {
        let enough = match () {
            () if *compared < seeds.len() => MOST_SECONDS_AT_A_TIME,
            () if by_operator.is_empty() => available,
            // The first difference may be harmless, so it ends only the second half of the time.
            () => available / 2.0,
        };
        if asked >= LEAST_QUESTIONS && work.meter.spent().solver_seconds > enough {
            break;
        }
        let script = next_seeds(seeds, compared).unwrap_or_else(|| {
            (1..SCRIPTS_PER_QUESTION).fold(fresh(rng), |all, _| joined(&all, &fresh(rng)).unwrap_or(all))
        });
        let probes = examiner.probes(&without_cause(&script, &avoided).unwrap_or(script), &work)?;
        for (operator, probe) in probes.into_iter().filter(|(operator, _)| !is_settled(operator)) {
            by_operator.entry(operator).or_default().push(probe);
        }
    }
    store.append(Event::Spent(Expense { purpose: Purpose::FirstLooks, spent: work.meter.spent() }));
    let (mut by_operator, mut probes) = (by_operator.into_values().collect::<Vec<_>>(), Vec::new());
    let served = by_operator.len().min(MOST_PROBES as usize);
    choose_front(rng, &mut by_operator, served);
    for _ in 0..PER_OPERATOR {
        let left = by_operator.iter_mut().filter(|scripts| !scripts.is_empty());
        probes.extend(left.map(|scripts| scripts.swap_remove(below(rng, scripts.len()))));
    }
    probes.truncate(MOST_PROBES as usize);
    probes.sort_by_key(Script::tokens);
    Ok(probes)
}

/// As many of the next seeds as fit into one question; `None` if all are compared.
fn next_seeds(seeds: &[(String, Script)], compared: &mut usize) -> Option<Script> {
    let mut all = seeds.get(*compared)?.1.clone();
    *compared += 1;
    while let Some(more) = seeds.get(*compared).and_then(|(_, seed)| joined(&all, seed)) {
        all = more;
        *compared += 1;
    }
    Some(all)
}

/// One script with the terms of both; `None` if that is too long for a question.
fn joined(one: &Script, other: &Script) -> Option<Script> {
    (one.tokens().saturating_add(other.tokens()) <= MOST_TOKENS).then(|| {
        let mut both = conjoined(one, other);
        both.commands.retain(|it| one.logic() == other.logic() || !matches!(it, Command::SetLogic(_)));
        both
    })
}

/// The probes of some rewrites. Where no context is costly for sure, the terms around them in the script serve too.
pub(super) fn of_rewrite(script: &Script, results: &FxHashMap<TermId, TermId>) -> Vec<Script> {
    let (mut base, mut pairs) = (declarations(script), Vec::new());
    let has_costly = results.keys().all(|&term| contexts::are_costly(script, term));
    let roots = script.assertions().chain(results.keys().copied());
    for term in script.terms.subterms(roots).filter(|&term| script.terms.is_closed(term)) {
        let other = base.terms.substitute(term, |_, it| results.get(&it).copied());
        if other == term {
            continue;
        }
        pairs.extend((!has_costly && script.terms.sort(term) != Sort::REGLAN).then_some((term, other)));
        if results.contains_key(&term) {
            pairs.extend(contexts::around(&mut base, term, other));
        }
    }
    let probe = |(term, other)| {
        let mut probe = base.clone();
        let root = probe.terms.applied("distinct", &[term, other])?;
        probe.commands.extend([Command::Assert(root), Command::CheckSat]);
        tidy(&mut probe);
        Some(probe.compacted())
    };
    pairs.into_iter().filter_map(probe).collect()
}
