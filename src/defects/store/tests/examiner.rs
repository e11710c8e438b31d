//! An examiner that starts no solver: a test says what each step finds.

use std::fmt;

use super::of;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{Confirmed, Verdict};
use crate::defects::reports::Evidence;
use crate::defects::reports::issue::tests::confirmed;
use crate::defects::store::examine::Depth;
use crate::defects::store::{Entry, Error, Examine, Runs, Setting, Work};
use msf_smt::smtlib::script::Script;

/// Notes the facts of one step on a candidate.
type NoteFacts<'a> = &'a (dyn Fn(&Entry, &mut Work<'_>) + Sync);

/// Does one confirmation.
pub(crate) type Confirm<'a> = &'a (dyn Fn(&Script, Runs<'_>) -> Verdict + Sync);

/// It never has time for the test for luck.
pub(crate) struct ScriptedExaminer<'a> {
    pub(crate) setting: Setting,
    pub(crate) may_report_whole: bool,
    pub(crate) narrow: NoteFacts<'a>,
    pub(crate) reduce: NoteFacts<'a>,
    /// `None` interrupts every confirmation.
    pub(crate) confirm: Option<Confirm<'a>>,
}

/// Confirms a user's script, and then has no time for the test for luck.
pub(super) fn out_of_time() -> ScriptedExaminer<'static> {
    ScriptedExaminer {
        setting: of(&[]).setting().clone(),
        may_report_whole: true,
        narrow: &|_, _| {},
        reduce: &|_, _| {},
        confirm: Some(&|_, _| Verdict::Confirmed(Box::new(confirmed("z3@5.4.1")))),
    }
}

impl fmt::Debug for ScriptedExaminer<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ScriptedExaminer")
    }
}

impl Examine for ScriptedExaminer<'_> {
    fn setting(&self) -> Setting {
        self.setting.clone()
    }

    fn may_report_whole(&self, _: &Script) -> bool {
        self.may_report_whole
    }

    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        (self.narrow)(entry, work);
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        (self.reduce)(entry, work);
        Ok(())
    }

    fn verdict(
        &self,
        script: &Script,
        _: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        let confirm = self.confirm.ok_or(OracleError::Interrupted)?;
        let on_run = |run: &RunRow| {
            work.meter.add(&run.timed, false);
            (runs.on_run)(run);
        };

        Ok(confirm(script, Runs { known: runs.known, on_run: &on_run }))
    }

    fn evidence(&self, _: &Script, _: &Confirmed) -> Evidence {
        Evidence::default()
    }

    fn compare(
        &self,
        _: &Script,
        _: &Confirmed,
        _: &Work<'_>,
    ) -> Result<Option<Comparison>, OracleError> {
        Err(OracleError::Interrupted)
    }
}
