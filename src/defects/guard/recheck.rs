//! Which defects of earlier runs are fixed now, and which fail again.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::test::{self, Test};
use crate::defects::identity::Identity;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::reports::Doubt;
use crate::defects::store::{Dismissal, Entry, Fact, Origin, Session, Signature, Store};
use msf_solvers::solver::process::Interrupt;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct KnownDefect {
    pub(crate) cause: String,
    /// Whether the target answers all its examples now, and does not contradict the reference.
    pub(crate) fixed: bool,
    /// Whether it was fixed in the run before, and fails again.
    #[serde(default)]
    pub(crate) returned: bool,
    /// Whether it has returned, but the target does not do significantly worse than the reference
    /// on other seeds.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) by_luck: bool,
    /// Why it was no regression when it was found, if it was none.
    #[serde(rename = "folded", default, skip_serializing_if = "Option::is_none")]
    pub(crate) doubt: Option<Doubt>,
    /// The script that fails again, as the target reads it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) script: String,
    /// How many runs have tried it. The record with the most is the latest.
    #[serde(default)]
    pub(crate) checks: u32,
    /// By which a decision finds it, also when its run is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) identity: Option<Identity>,
}

impl KnownDefect {
    /// Whether it has returned, and that is a regression.
    pub(crate) fn has_regressed(&self) -> bool {
        self.returned && !self.by_luck && self.doubt.is_none()
    }
}

/// Tries the known defects of a store on the target, and says what became of each. `before` has the
/// last results. This run does not pass a fixed one on to later runs.
pub(crate) fn recheck(
    before: &BTreeMap<String, KnownDefect>,
    store: &mut Store,
    session: &Session,
    interrupt: &Interrupt,
) -> anyhow::Result<BTreeMap<String, KnownDefect>> {
    let mut reduced = BTreeMap::<String, Vec<usize>>::new();
    for (id, entry) in
        store.entries().iter().enumerate().filter(|(_, it)| it.found.origin == Origin::KnownDefect)
    {
        reduced.entry(entry.found.name.clone()).or_default().push(id);
    }
    let mut now = BTreeMap::new();
    for (name, ids) in reduced {
        let entries: Vec<&Entry> = ids.iter().map(|&id| &store.entries()[id]).collect();
        let signatures = entries.iter().filter_map(|it| it.signature());
        let cause = signatures.min_by_key(|it| it.vagueness()).map_or_default(Signature::headline);
        let (was_fixed, checks) = before.get(&name).map_or((false, 0), |it| (it.fixed, it.checks));
        let mut failing = None;
        for entry in &entries {
            if !passes(entry, was_fixed, session, interrupt)? {
                failing = Some(store.setting().text(&entry.failing()));
                break;
            }
        }
        let (fixed, returned) = (failing.is_none(), was_fixed && failing.is_some());
        let script = failing.filter(|_| returned).unwrap_or_default();
        let by_luck = entries.iter().try_fold(returned, |by_luck, entry| {
            let may_be_luck = by_luck && entry.growing().is_none();
            anyhow::Ok(may_be_luck && session.may_be_luck(entry.script(), interrupt)?)
        })?;
        let doubt = entries.iter().map(|it| it.doubt()).min().flatten();
        for id in ids.into_iter().filter(|_| fixed) {
            store.note(id, Fact::Dismissed(Dismissal::Answered));
        }
        let checks = checks + 1;
        let defect =
            KnownDefect { cause, fixed, returned, by_luck, doubt, script, checks, identity: None };
        now.insert(name, defect);
    }
    Ok(now)
}

/// Whether the target passes an example. In doubt a defect keeps its state, so that noise or a
/// wrong reference fails no run.
fn passes(
    entry: &Entry,
    was_fixed: bool,
    session: &Session,
    interrupt: &Interrupt,
) -> anyhow::Result<bool> {
    let script = &*entry.failing();
    let usual = if was_fixed { session.limit() } else { session.short_limit() };
    let limit = session.test_limit_of(entry).unwrap_or(usual);

    let mut test = Test {
        script: script.clone(),
        expected: vec![None; script.queries().count()],
        limit,
        ..Test::default()
    };
    if !was_fixed {
        let reply = session.references.ask(&Question::new(script, limit), interrupt)?;
        test.expected =
            reply.answers(script).into_iter().map(|it| it.is_solved().then_some(it)).collect();
    }
    Ok(match test.run(&session.target, interrupt)?.outcome {
        test::Outcome::Error => was_fixed,
        outcome => outcome == test::Outcome::Pass,
    })
}
