//! From a large script to a small one that keeps a property: reduction, or delta debugging.
//!
//! A property ([`property`]) is judged by runs of solvers, and those that take a whole time limit
//! cost nearly all of the time: they are the steps that are accepted. So a reduction takes few,
//! large steps ([`edit`]), looks at candidates under a small part of the limit, and makes sure of
//! many steps at once ([`search`]).
//!
//! For example, the property is "the target is slow and the reference is quick", and the target is
//! slow on any script that has `str.to_int` of a variable:
//!
//! ```text
//! (assert (= y "a")) (assert (> (str.to_int (str.++ x y)) 7))    the script as it was found
//! (assert (> (str.to_int (str.++ x y)) 7))                       kept: a command is dropped
//! (assert (> 0 7))                                               rejected: the target is quick
//! (assert (> (str.to_int x) 7))                                  kept: a term is replaced
//! ```

pub(crate) mod commands;
pub(crate) mod concatenations;
pub(crate) mod cosmetics;
pub(crate) mod edit;
mod expressions;
mod graph;
pub(crate) mod letters;
pub(crate) mod literals;
mod nesting;
pub(crate) mod property;
pub(crate) mod search;
mod signatures;
pub(crate) mod size;
mod slicing;
pub(crate) mod strategy;
pub(crate) mod terms;
mod tokens;

use serde::Serialize;

use crate::defects::oracle::OracleError;
use msf_smt::operator::normal::OPENINGS;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use property::{Judgement, Property, Rigour};
use search::{OnBest, Search, Stop, Tally};
use size::Size;
use strategy::{Freedom, Strategy};

/// How a reduction goes about it.
#[derive(Clone, Copy)]
pub(crate) struct Plan<'a> {
    /// The strategy.
    pub strategy: Strategy,
    /// What may be changed.
    pub freedom: Freedom,
    /// The dialect whose bytes count.
    pub dialect: Dialect,
    /// Decides what a strategy draws at random.
    pub seed: u64,
    /// Candidates that may be judged at most.
    pub most_tests: u64,
    /// Asked before each candidate: whether to stop with what there is.
    pub enough: &'a (dyn Fn() -> bool + Sync),
    /// Threads that look at candidates.
    pub pool: &'a rayon::ThreadPool,
    /// Looks are trusted to the end, and only the result is made sure of. That saves most runs that
    /// take the whole limit; if the reduction is stopped, nothing of what it reached is certain.
    pub trusting: bool,
}

/// Why a reduction ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Ended {
    /// Nothing that the strategy knows makes the script smaller.
    Fixpoint,
    /// As many candidates were judged, or as much time was spent, as is allowed.
    Limits,
    /// The user interrupted.
    Interrupted,
}

/// What a reduction came to.
#[derive(Clone, Debug)]
pub(crate) struct Reduction {
    /// The smallest script that has the property wholly.
    pub script: Script,
    /// The size of the input.
    pub before: Size,
    /// The size of the result.
    pub after: Size,
    /// What was done.
    pub tally: Tally,
    /// Why it ended.
    pub ended: Ended,
    /// Of a reduction that was stopped: a smaller script that looks as if it had the property,
    /// which nobody made sure of.
    pub unsure: Option<(Script, Size)>,
    /// The last candidate that the target answered: the nearest relative that lacks the property.
    pub nearest: Option<Script>,
}

/// Reduces `script` as far as the plan goes while `property` holds. Each smaller script goes to
/// `on_best` at once. `None` if the script lacks the property.
///
/// # Errors
/// [`OracleError`] if a solver could not be run. An interrupt is none: what was reached stands.
pub(crate) fn reduce(
    script: &Script,
    property: &dyn Property,
    plan: &Plan<'_>,
    on_best: OnBest<'_>,
    interrupt: &Interrupt,
) -> Result<Option<Reduction>, OracleError> {
    let before = Size::of(script, plan.dialect);
    let is_trusting = plan.trusting && property.is_provisional();
    // The normal form has the property nearly always, and then the input need not be asked about.
    let first = if is_trusting { Rigour::Look } else { Rigour::Whole };
    let mut searched = None;
    // The axioms of a large query need their patterns, so it is sliced before it is opened.
    let is_large = plan.strategy == Strategy::Levels && slicing::has_many_assertions(script);
    if !is_large
        && let Some(open) = plan.strategy.open(script, &OPENINGS)
        && holds(&open, first, property, interrupt)?
    {
        let mut search = Search::new(open, property, plan, on_best, interrupt);
        if is_trusting {
            search.trust();
        }
        on_best(search.best(), &search.size(), &search.tally());
        let result = search.reduce(plan.strategy, plan.freedom, plan.seed);
        searched = ended(&mut search, result)?.map(|ended| (search, ended));
    }
    if searched.is_none() {
        if !holds(script, Rigour::Input, property, interrupt)? {
            return Ok(None);
        }
        let mut search = Search::new(script.clone(), property, plan, on_best, interrupt);
        on_best(search.best(), &search.size(), &search.tally());
        let sliced = if is_large { search.slice() } else { Ok(()) };
        let result = sliced
            .and_then(|()| search.open(plan.strategy))
            .and_then(|()| search.reduce(plan.strategy, plan.freedom, plan.seed));
        searched = ended(&mut search, result)?.map(|ended| (search, ended));
    }
    let Some((mut search, ended)) = searched else { return Ok(None) };
    let unsure = if search.is_settled() { None } else { search.retreat() };
    let (mut result, mut after) = (search.best().clone(), search.size());
    // Another form of the input may be longer, and a stop can come before it has shrunk.
    let has_grown = after.bytes > before.bytes;
    if has_grown
        && (ended == Ended::Interrupted || holds(script, Rigour::Input, property, interrupt)?)
    {
        (result, after) = (script.clone(), before);
    }

    let unsure = unsure.filter(|(_, size)| size.bytes < after.bytes);
    Ok(Some(Reduction {
        script: result,
        before,
        after,
        tally: search.tally(),
        ended,
        unsure,
        nearest: search.nearest().cloned(),
    }))
}

/// Why a search ended, with what it reached made sure of if there is time; `None` if it turned out
/// that what it began with lacks the property.
fn ended(search: &mut Search<'_>, result: Result<(), Stop>) -> Result<Option<Ended>, OracleError> {
    let (result, ended) = match result {
        Err(Stop::Limits) => (search.settle_beyond_limits().map(|_| ()), Ended::Limits),
        result => (result, Ended::Fixpoint),
    };
    match result {
        Ok(()) => Ok(Some(ended)),
        Err(Stop::Limits) => Ok(Some(Ended::Limits)),
        Err(Stop::Unfounded) => Ok(None),
        Err(Stop::Oracle(OracleError::Interrupted)) => Ok(Some(Ended::Interrupted)),
        Err(Stop::Oracle(error)) => Err(error),
    }
}

fn holds(
    script: &Script,
    rigour: Rigour,
    property: &dyn Property,
    interrupt: &Interrupt,
) -> Result<bool, OracleError> {
    Ok(property.judge(script, rigour, interrupt)? == Judgement::Holds)
}

#[cfg(test)]
mod tests;
