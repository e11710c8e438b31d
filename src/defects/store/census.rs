//! Finds the causes of all candidates of a search. Most are copies of few causes, and a triage
//! would spend seconds on each. Here the store gets only those that stay slow when the operators of
//! its defects are masked.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::event::Found;
use super::examine::{Examine, Work, start_threads};
use super::grouping::Cause;
use super::masking::without_causes;
use super::signature::Signature;
use super::{Goal, Plan, Store};
use crate::defects::cause::operators::{Operators, has_all, is_predicate};
use crate::defects::oracle::OracleError;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

/// A confirmed cause, and the numbers of the scripts that have it. A script can have several.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct CountedCause {
    pub(crate) name: String,
    /// Its reduced script, as the target reads it.
    #[serde(rename = "witness")]
    pub(crate) reduced: String,
    #[serde(rename = "individuals")]
    pub(crate) script_ids: BTreeSet<u32>,
}

/// The causes of the candidates in `run`. `store` keeps what is found out, so a census that was
/// stopped goes on.
pub(crate) fn census(
    run: &Store,
    store: &mut Store,
    examiner: &dyn Examine,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<CountedCause>> {
    let threads = start_threads(1)?;
    let work = Work::new(&threads, interrupt);
    let is_slow = |script: &Script| Ok(!examiner.answers_soon(script, &work)?);
    let mut candidates: Vec<&Found> =
        run.entries.iter().filter(|it| it.search.is_some()).map(|it| &it.found).collect();
    candidates.retain(|it| it.bred_as.as_ref().is_some_and(|it| !store.bred.contains(it)));
    candidates.sort_by_cached_key(|it| it.script.0.tokens());

    settle(store, examiner, interrupt)?;
    let mut copies = Vec::new();
    for found in candidates {
        match without(&found.script.0, &operators_of(store.defects()), &Operators::new()) {
            Some(rest) if !is_slow(&rest)? => copies.push(found),
            _ => {
                store.add(found.clone());
                settle(store, examiner, interrupt)?;
            }
        }
    }

    loop {
        let causes = count_causes(store, &copies, &is_slow)?;
        // Masking also removes an operator's arguments, so it cannot tell the cause of every copy.
        let has_cause = |id: &u32| causes.iter().any(|cause| cause.script_ids.contains(id));
        let unclear: Vec<_> =
            copies.extract_if(.., |it| !it.bred_as.iter().any(|(id, _)| has_cause(id))).collect();
        if unclear.is_empty() {
            return Ok(causes);
        }
        for found in unclear {
            store.add(found.clone());
        }
        settle(store, examiner, interrupt)?;
    }
}

/// Each defect with its candidates, and with the copies that have its operators and are slow
/// without the other defects.
fn count_causes(
    store: &Store,
    copies: &[&Found],
    is_slow: &dyn Fn(&Script) -> Result<bool, OracleError>,
) -> anyhow::Result<Vec<CountedCause>> {
    let all = operators_of(store.defects());
    let count = |cause: &Cause| {
        let mut scripts: Vec<&Found> =
            cause.members().map(|(id, _)| &store.entries[id].found).collect();
        // A defect that needs only some of these operators cannot be masked beside them.
        let is_separable =
            |own: &Operators| all.iter().filter(|other| other.is_subset(own)).count() == 1;
        for own in operators_of([cause].into_iter()).into_iter().filter(is_separable) {
            for found in copies.iter().filter(|it| has_all(&it.script.0, &own)) {
                let has_it = match without(&found.script.0, &all, &own) {
                    Some(alone) => has_all(&alone, &own) && is_slow(&alone)?,
                    None => true,
                };
                if has_it {
                    scripts.push(found);
                }
            }
        }
        Ok(CountedCause {
            name: cause.key.clone().unwrap_or_default().to_string().replace('`', ""),
            reduced: store.setting().text(&store.entries[cause.best].failing()),
            script_ids: scripts.iter().flat_map(|it| &it.bred_as).map(|(id, _)| *id).collect(),
        })
    };
    store.defects().map(count).collect()
}

/// Does all steps that count defects.
fn settle(store: &mut Store, examiner: &dyn Examine, interrupt: &Interrupt) -> anyhow::Result<()> {
    let plan = |store: &Store| Plan::of_triage(store, examiner, None, Goal::Counts);
    store.advance(examiner, &plan, &mut |_, _| Ok(()), interrupt)?;

    if interrupt.is_set() { Err(OracleError::Interrupted.into()) } else { Ok(()) }
}

/// The operators of each cause that masking can remove.
fn operators_of<'a>(causes: impl Iterator<Item = &'a Cause>) -> Vec<Operators> {
    causes
        .flat_map(|cause| &cause.key)
        .flat_map(Signature::avoided)
        .filter(|it| !it.is_empty())
        .collect()
}

/// The script with one operator of each cause masked, but none that is `spared`; `None` if that
/// changes nothing.
fn without(script: &Script, causes: &[Operators], spared: &Operators) -> Option<Script> {
    // A masked predicate takes its whole assertion away, with any other cause in it.
    without_causes(script, causes, |cause| {
        cause.difference(spared).min_by_key(|it| is_predicate(it)).cloned()
    })
}
