//! What one job of a hunt does: it asks all solvers about a block of scripts.

use super::Screening;
use super::hearing::Heard;
use super::plan::Plan;
use super::source::Case;
use super::together;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::Prover;
use msf_solvers::solver::process::Interrupt;
use msf_support::allowance::Allowance;
use msf_support::isolate::isolated;

/// What was heard of a script, or the message of our own failure. `None` if nobody was asked.
pub(super) type Asked = Option<Result<Result<Heard, OracleError>, String>>;

#[derive(Clone, Copy)]
pub(super) struct Asking<'a> {
    pub(super) provers: &'a [&'a dyn Prover],
    pub(super) plan: &'a Plan<'a>,
    pub(super) screening: &'a Screening,
    /// Scripts cost it before they are counted.
    pub(super) allowance: &'a Allowance,
    pub(super) interrupt: &'a Interrupt,
}

impl Asking<'_> {
    /// Asks about these scripts in their order, while the hunt goes on. If they go together,
    /// they are first asked about in one process.
    pub(super) fn ask_block(self, cases: &[Case], go_together: bool) -> Vec<Asked> {
        let agreed = if go_together { self.ask_together(cases) } else { None };
        let mut agreed = agreed.into_iter().flatten();

        let ask = |case| {
            let asked = agreed.next().flatten().map(|heard| Ok(Ok(heard)));
            let asked = asked.or_else(|| self.ask_alone(case));
            if let Some(Ok(Ok(heard))) = &asked {
                (self.plan.heard)(&heard.testimonies);
            }
            asked
        };
        cases.iter().map(ask).collect()
    }

    pub(super) fn goes_on(self) -> bool {
        !self.interrupt.is_set() && !self.allowance.is_used_up()
    }

    /// What was heard of those scripts that all solvers agree on. A failure is met again when
    /// a script is asked about alone.
    fn ask_together(self, cases: &[Case]) -> Option<Vec<Option<Heard>>> {
        let ask = || together::agreed(cases, self.provers, self.plan.limit, self.interrupt);
        let (agreed, seconds) = self.goes_on().then(|| isolated(ask))?.ok()?.ok()?;

        self.allowance.charge(seconds);
        Some(agreed)
    }

    fn ask_alone(self, case: &Case) -> Asked {
        if !self.goes_on() {
            return None;
        }

        let provers: Vec<&dyn Prover> = match self.plan.configurations {
            Some(all) => all.of(case).into_iter().map(|at| self.provers[at]).collect(),
            None => self.provers.to_vec(),
        };
        let check =
            AnswerCheck { provers: &provers, limit: self.plan.limit, interrupt: self.interrupt };
        let result = isolated(|| check.hear(case, self.screening));

        if let Ok(Ok(heard)) = &result {
            self.allowance.charge(heard.seconds);
        }
        Some(result)
    }
}
