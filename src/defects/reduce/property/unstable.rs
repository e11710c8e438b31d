//! `unstable`: the target answers some forms of a script soon, and gives no answer on others.

use std::time::Duration;

use parking_lot::Mutex;
use rustc_hash::FxHashSet;

use super::{Judgement, Meter, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::failing;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::judge::thresholds::{
    FEW_FORMS, SHORTEST_LIMIT, TRIAL_FACTOR, clearly_within,
};
use crate::defects::oracle::prover::Prover;
use msf_smt::operator::perturbation::{renamed, shuffled};
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// So many forms must be answered, and so many not. With one, a reduction would keep a rare
/// accident.
const OF_EACH: usize = 2;
/// A quick check ends if so many forms agree.
const AGREEING: usize = 6;

#[derive(Debug)]
pub(crate) struct Unstable<'a> {
    target: &'a dyn Prover,
    limit: Duration,
    meter: &'a Meter,
    quick: Mutex<Quick>,
}

/// What decides the limit of a quick check.
#[derive(Debug)]
struct Quick {
    /// CPU seconds of an answered form of the last script that was unstable.
    seconds: f64,
    /// It doubles whenever a full check refutes quick ones.
    margin: f64,
}

impl<'a> Unstable<'a> {
    pub(crate) fn new(target: &'a dyn Prover, limit: Duration, meter: &'a Meter) -> Self {
        let quick = Quick { seconds: limit.as_secs_f64(), margin: 1.0 };
        Unstable { target, limit, meter, quick: Mutex::new(quick) }
    }

    fn limit(&self, rigour: Rigour) -> Duration {
        let Quick { seconds, margin } = *self.quick.lock();
        let quick = (TRIAL_FACTOR * seconds).max(SHORTEST_LIMIT.as_secs_f64()) * margin;
        if rigour == Rigour::Look {
            Duration::from_secs_f64(quick.min(self.limit.as_secs_f64()))
        } else {
            self.limit
        }
    }
}

impl Property for Unstable<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        let core =
            |form: &Script| self.meter.unsat_core([self.target], form, self.limit, interrupt);
        for number in 1..=FEW_FORMS {
            // A renaming keeps the positions of the assertions.
            let of_renamed = core(&renamed(script, number))?;
            if !of_renamed.is_empty() {
                return Ok(of_renamed);
            }
            let form = shuffled(script, number);
            let needed: FxHashSet<_> =
                core(&form)?.into_iter().flat_map(|it| form.commands[it].terms()).collect();
            if !needed.is_empty() {
                let is_needed = |&it: &usize| {
                    matches!(
                        &script.commands[it],
                        Command::Assert(term) if needed.contains(term)
                    )
                };
                return Ok((0..script.commands.len()).filter(is_needed).collect());
            }
        }
        Ok(Vec::new())
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        let judge = Judge::new(interrupt).with_meter(self.meter, self.target);
        let limit = self.limit(rigour);

        let mut answered = Vec::new();
        let mut failed = 0;
        for (done, form) in
            std::iter::once(Form::ORIGINAL).chain(Form::all(FEW_FORMS, self.target)).enumerate()
        {
            if rigour == Rigour::Look && done >= AGREEING && (answered.is_empty() || failed == 0) {
                break;
            }
            let run = judge.run_form(self.target, script, form, limit)?.timed;
            if run.answer.is_refusal() {
                break;
            }
            failed += usize::from(failing(&run, limit).is_some());
            if run.answer.is_solved() && run.cpu_seconds <= clearly_within(self.limit).as_secs_f64()
            {
                answered.push(run.cpu_seconds);
            }
            if answered.len() >= OF_EACH && failed >= OF_EACH {
                answered.order_by(f64::total_cmp);
                self.quick.lock().seconds = answered[OF_EACH - 1];
                return Ok(Judgement::Holds);
            }
        }
        Ok(Judgement::Fails)
    }

    fn is_provisional(&self) -> bool {
        true
    }

    fn is_milestone_due(&self) -> bool {
        true
    }

    fn distrust(&self) {
        self.quick.lock().margin *= 2.0;
    }
}
