//! What a reduction must keep: a property of a script that runs of solvers decide.

mod answer;
mod command;
mod keeping;
mod opposed;
mod prescreen;
mod slow;
mod unstable;

use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::{Prover, screening};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

pub(crate) use crate::defects::oracle::judge::meter::{Meter, Spent};
pub(crate) use answer::{CRASH_MARGIN, CRASH_PATIENCE, Keeps, KeptAnswer, RunLimit};
pub(crate) use command::ExitCode;
pub(crate) use keeping::{Condition, Keeping};
pub(crate) use opposed::Opposed;
pub(crate) use prescreen::Prescreen;
pub(crate) use slow::{Robustness, Slow, SlowSettings, not_quick, refusal, tells_of_failed_run};
pub(crate) use unstable::Unstable;

/// How hard a property is looked at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Rigour {
    /// As cheaply as is nearly always right: for one of many candidates.
    Look,
    /// As the user asked for it: for a milestone of the reduction, and for its result.
    Whole,
    /// As the input is judged: it need not be more than the user says it is.
    Input,
}

impl Rigour {
    /// Who is asked in place of `prover`: a look is no evidence, so a fork server may make it.
    pub(crate) fn prover<'a>(
        self,
        prover: &'a dyn Prover,
        interrupt: &Interrupt,
    ) -> &'a dyn Prover {
        if self == Rigour::Look { screening(prover, interrupt) } else { prover }
    }

    /// The same for a judge.
    pub(crate) fn judge(self, judge: Judge<'_>) -> Judge<'_> {
        if self == Rigour::Look { judge.with_fork_servers() } else { judge }
    }
}

/// What became of one candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Judgement {
    /// It has the property.
    Holds,
    /// It lacks it because the target now answers: the script may be near one that has it.
    TargetAnswers,
    /// It lacks it for another reason.
    Fails,
}

/// A property of scripts. Reduction never needs to know which.
pub(crate) trait Property: Sync {
    /// Whether `script` has the property.
    ///
    /// # Errors
    /// [`OracleError`] if a solver could not be run, or the user interrupted; never what a solver
    /// does.
    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError>;

    /// The positions of the assertions that a solver needs for an `unsat` that must stay. A
    /// reduction drops the others first.
    fn unsat_core(
        &self,
        _script: &Script,
        _interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        Ok(Vec::new())
    }

    /// Whether a look may be wrong where the whole is right.
    fn is_provisional(&self) -> bool {
        false
    }

    /// Whether looks have cost so much since the last milestone that a search which trusts them
    /// should make one.
    fn is_milestone_due(&self) -> bool {
        false
    }

    /// A look was wrong: be stricter from now on.
    fn distrust(&self) {}
}
