//! Which defects of earlier runs are fixed now, and which fail again.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::test::{self, Test};
use crate::defects::builds::Builds;
use crate::defects::cause::Identity;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::reports::Doubt;
use crate::defects::store::{Dismissal, Entry, Fact, Origin, Session, Signature, Store, Stored};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// A crash may show in some runs only, so a finding is fixed after so many without it.
const RUNS_FOR_FIX: usize = 5;

/// The solvers on which known defects are tried: a [`Session`], or a test's scripted ones.
pub(crate) trait Retest {
    fn builds(&self) -> &Builds;

    fn reference(&self) -> &dyn Prover;

    fn limit(&self) -> Duration;

    /// The limit of a known slow script that was fixed before, or was not.
    fn limit_for(&self, entry: &Entry, was_fixed: bool) -> Duration;

    fn may_be_luck(&self, script: &Script, interrupt: &Interrupt) -> Result<bool, OracleError>;
}

impl Retest for Session {
    fn builds(&self) -> &Builds {
        &self.builds
    }

    fn reference(&self) -> &dyn Prover {
        &self.references
    }

    fn limit(&self) -> Duration {
        Session::limit(self)
    }

    fn limit_for(&self, entry: &Entry, was_fixed: bool) -> Duration {
        let usual = if was_fixed { Session::limit(self) } else { self.short_limit() };
        self.test_limit_of(entry).unwrap_or(usual)
    }

    fn may_be_luck(&self, script: &Script, interrupt: &Interrupt) -> Result<bool, OracleError> {
        Session::may_be_luck(self, script, interrupt)
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own, and is stored")]
pub(crate) struct KnownDefect {
    pub(crate) cause: String,
    /// Whether the target answers its reported script now, and does not contradict the reference.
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
    /// Whether any run has found it fixed. That ends a decision on it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_ever_fixed: bool,
    /// Whether it is a finding that has failed no night, and so hides no regression.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) was_no_regression: bool,
    /// A finding is tried by this, also when its run is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) test: Option<FindingTest>,
}

/// The script of a finding, and the right answer to each query where that is known.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct FindingTest {
    script: Stored,
    expected: Vec<Option<Answer>>,
    limit: Duration,
}

impl From<Test> for FindingTest {
    fn from(Test { script, expected, limit, .. }: Test) -> Self {
        FindingTest { script: Stored(script), expected, limit }
    }
}

impl KnownDefect {
    /// Whether it has returned, and that is a regression.
    pub(crate) fn has_regressed(&self) -> bool {
        self.returned && !self.by_luck && self.doubt.is_none() && !self.was_no_regression
    }

    pub(crate) fn is_finding(&self) -> bool {
        self.identity.as_ref().is_some_and(|it| !it.is_slow())
    }

    /// Tries a finding on the target. One that cannot be tried keeps its state.
    pub(crate) fn recheck_finding(
        &mut self,
        solvers: &dyn Retest,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let was_fixed = self.fixed;
        self.returned = false;
        self.script.clear();
        self.checks += 1;
        let Some(FindingTest { script, expected, limit }) = self.test.clone() else {
            return Ok(());
        };

        let limit = limit.max(solvers.limit());
        let test =
            Test { script: script.0, expected, limit, checks_model: true, ..Test::default() };
        let judged_in = self.identity.as_ref().and_then(|it| it.build.as_deref());
        let is_same_build = judged_in.is_some() && judged_in == solvers.builds().name_own();
        self.fixed = !is_same_build && is_gone(&test, was_fixed, solvers, interrupt)?;

        self.was_ever_fixed |= was_fixed || self.fixed;
        self.returned = was_fixed && !self.fixed;
        if self.returned {
            self.script =
                test.script.to_text(solvers.builds().target().dialect()).unwrap_or_default();
        }
        Ok(())
    }
}

/// Whether a finding no longer shows. A refusal or a timeout leaves its state as it is.
fn is_gone(
    test: &Test,
    was_fixed: bool,
    solvers: &dyn Retest,
    interrupt: &Interrupt,
) -> anyhow::Result<bool> {
    for _ in 0..if was_fixed { 1 } else { RUNS_FOR_FIX } {
        let tested = test.run(solvers.builds().target(), interrupt)?;
        if tested.is_wrong {
            return Ok(false);
        }

        let has_given_up = tested.outcome == test::Outcome::Fail
            && tested.seconds < test.limit.as_secs_f64() / 2.0;
        if tested.outcome != test::Outcome::Pass && !has_given_up {
            return Ok(was_fixed);
        }
    }
    Ok(true)
}

/// Tries the known defects of a store on the target, and says what became of each. `before` has the
/// last results. This run does not pass a fixed one on to later runs.
pub(crate) fn recheck(
    before: &BTreeMap<String, KnownDefect>,
    store: &mut Store,
    solvers: &dyn Retest,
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
        // A further example that a fix has missed has another cause, and becomes a defect itself.
        let mut entries: Vec<&Entry> = ids.iter().map(|&id| &store.entries()[id]).collect();
        if entries.iter().any(|it| !it.found.is_further_example) {
            entries.retain(|it| !it.found.is_further_example);
        }
        let signatures = entries.iter().filter_map(|it| it.signature());
        let cause = signatures.min_by_key(|it| it.vagueness()).map_or_default(Signature::headline);
        let (was_fixed, checks) = before.get(&name).map_or((false, 0), |it| (it.fixed, it.checks));
        let mut failing = None;
        for entry in &entries {
            if !passes(entry, was_fixed, solvers, interrupt)? {
                failing = Some(store.setting().text(&entry.failing()));
                break;
            }
        }
        let (fixed, returned) = (failing.is_none(), was_fixed && failing.is_some());
        let script = failing.filter(|_| returned).unwrap_or_default();
        let by_luck = entries.iter().try_fold(returned, |by_luck, entry| {
            let may_be_luck = by_luck && entry.growing().is_none();
            anyhow::Ok(may_be_luck && solvers.may_be_luck(entry.script(), interrupt)?)
        })?;
        let doubt = entries.iter().map(|it| it.doubt()).min().flatten();
        for id in ids.into_iter().filter(|_| fixed) {
            store.note(id, Fact::Dismissed(Dismissal::Answered));
        }
        let was_ever_fixed =
            fixed || was_fixed || before.get(&name).is_some_and(|it| it.was_ever_fixed);
        let defect = KnownDefect {
            cause,
            fixed,
            returned,
            by_luck,
            doubt,
            script,
            checks: checks + 1,
            was_ever_fixed,
            ..KnownDefect::default()
        };
        now.insert(name, defect);
    }
    Ok(now)
}

/// Whether the target passes an example. In doubt a defect keeps its state, so that noise or a
/// wrong reference fails no run.
fn passes(
    entry: &Entry,
    was_fixed: bool,
    solvers: &dyn Retest,
    interrupt: &Interrupt,
) -> anyhow::Result<bool> {
    let script = &*entry.failing();
    let limit = solvers.limit_for(entry, was_fixed);

    let mut test = Test {
        script: script.clone(),
        expected: vec![None; script.queries().count()],
        limit,
        ..Test::default()
    };
    if !was_fixed {
        let reply = solvers.reference().ask(&Question::new(script, limit), interrupt)?;
        test.expected =
            reply.answers(script).into_iter().map(|it| it.is_solved().then_some(it)).collect();
    }
    Ok(match test.run(solvers.builds().target(), interrupt)?.outcome {
        test::Outcome::Error => was_fixed,
        outcome => outcome == test::Outcome::Pass,
    })
}
