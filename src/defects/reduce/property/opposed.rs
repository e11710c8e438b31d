//! `result` with trusted solvers: all of these agree, and the target says the opposite
//! (`DeltaSMT`'s paper, section 4).

use std::time::Duration;

use super::{Judgement, Meter, Prescreen, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::queries::listed;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// The property that the target contradicts solvers that are trusted, and agree. Which of `sat` and
/// `unsat` they say may change while the script shrinks, as in the paper, unless a status is to be
/// kept.
#[derive(Debug)]
pub(crate) struct Opposed<'a> {
    target: &'a dyn Prover,
    trusted: Vec<&'a dyn Prover>,
    /// What the trusted solvers must say, if one answer is to stay.
    status: Option<Answer>,
    limit: Duration,
    meter: &'a Meter,
    prescreen: Prescreen,
}

impl<'a> Opposed<'a> {
    /// The property that `target` says the opposite of what all of `trusted`, one solver or more,
    /// say. `limit` is each run's CPU time.
    pub(crate) fn new(
        target: &'a dyn Prover,
        trusted: Vec<&'a dyn Prover>,
        limit: Duration,
        meter: &'a Meter,
    ) -> Self {
        Opposed { target, trusted, status: None, limit, meter, prescreen: Prescreen::default() }
    }

    /// The same, of scripts of which the trusted solvers say this.
    pub(crate) fn with_status(self, status: Option<Answer>) -> Self {
        Opposed { status, ..self }
    }

    /// What the trusted solvers say of `script`, if they agree and the target contradicts them;
    /// else why they do not. They are asked one after the other, the target first, until one shows
    /// that the property does not hold.
    pub(crate) fn truth(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Result<Answer, String>, OracleError> {
        Ok(self.truth_by(Rigour::Whole, script, interrupt)?.map(|(_, truth)| truth))
    }

    /// The same with the first query at which that is so.
    pub(crate) fn truth_by(
        &self,
        rigour: Rigour,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Result<(usize, Answer), String>, OracleError> {
        let said = self.ask(rigour.prover(self.target, interrupt), script, interrupt)?;
        let opposite =
            |answer: &Answer| if *answer == Answer::Sat { Answer::Unsat } else { Answer::Sat };
        let mut wrong: Vec<(usize, Answer)> = said
            .iter()
            .enumerate()
            .filter(|(_, answer)| answer.is_solved())
            .map(|(query, answer)| (query, opposite(answer)))
            .collect();
        wrong.retain(|(_, truth)| self.status.as_ref().is_none_or(|status| status == truth));
        let mut other = String::new();
        for trusted in &self.trusted {
            if wrong.is_empty() {
                break;
            }
            let answers = self.ask(rigour.prover(*trusted, interrupt), script, interrupt)?;
            wrong.retain(|(query, truth)| answers[*query] == *truth);
            other = format!(", and {} {}", trusted.name(), listed(&answers));
        }
        Ok(wrong
            .into_iter()
            .next()
            .ok_or_else(|| format!("{} answers {}{other}", self.target.name(), listed(&said))))
    }

    fn ask(
        &self,
        prover: &dyn Prover,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<Answer>, OracleError> {
        let reply = prover.ask(&Question::new(script, self.limit), interrupt)?;
        self.meter.add(&reply.timed, ran_out(&reply.timed, self.limit));
        Ok(reply.answers(script))
    }
}

impl Property for Opposed<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        self.meter.unsat_core(
            self.trusted.first().copied().into_iter().chain([self.target]),
            script,
            self.limit,
            interrupt,
        )
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        self.prescreen.judge(self.target, rigour, interrupt, |rigour| {
            Ok(if self.truth_by(rigour, script, interrupt)?.is_ok() {
                Judgement::Holds
            } else {
                Judgement::Fails
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;

    fn script(assertion: &str) -> Script {
        let text = format!("(declare-fun x () Int)\n(assert {assertion})\n(check-sat)\n");
        Script::read(&text)
    }

    /// Takes `<` for `<=`, and gives up on `mod`.
    const WRONG: Scripted = Scripted::new("wrong", |text| match text {
        _ if text.contains("mod") => Answer::Unknown("mod".to_owned()),
        _ if text.contains("(< x x)") => Answer::Sat,
        _ if text.contains("(<= x x)") => Answer::Unsat,
        _ => Answer::Sat,
    });
    const RIGHT: Scripted =
        Scripted::new(
            "right",
            |text| if text.contains("(< x x)") { Answer::Unsat } else { Answer::Sat },
        );
    const TIRED: Scripted = Scripted::new("tired", |text| match text {
        _ if text.contains('+') => Answer::Timeout,
        _ if text.contains("(< x x)") => Answer::Unsat,
        _ => Answer::Sat,
    });

    fn truth(assertion: &str, status: Option<Answer>) -> Result<Answer, String> {
        let (meter, limit) = (Meter::default(), Duration::from_secs(2));
        let property =
            Opposed::new(&WRONG, vec![&RIGHT, &TIRED], limit, &meter).with_status(status);
        let truth = property.truth(&script(assertion), &Interrupt::new()).expect("nothing is run");
        let judged = property
            .judge(&script(assertion), Rigour::Look, &Interrupt::new())
            .expect("nothing is run");
        assert_eq!(judged == Judgement::Holds, truth.is_ok(), "{assertion}");
        truth
    }

    #[test]
    fn all_must_agree_and_the_target_must_say_the_opposite() {
        assert_eq!(truth("(< x x)", None), Ok(Answer::Unsat));
        assert_eq!(truth("(<= x x)", None), Ok(Answer::Sat), "either way round");
        assert_eq!(truth("(= x 1)", None), Err("wrong answers sat, and right sat".into()));
        assert_eq!(truth("(< (mod x 2) 1)", None), Err("wrong answers unknown (mod)".into()));
        let tired =
            truth("(and (< x x) (= (+ x 1) 2))", None).expect_err("one of them does not know");
        assert!(tired.starts_with("wrong answers sat, and tired timeout"), "{tired}");
    }

    #[test]
    fn a_status_that_is_to_stay_rules_the_other_one_out() {
        assert_eq!(truth("(< x x)", Some(Answer::Unsat)), Ok(Answer::Unsat));
        assert_eq!(truth("(<= x x)", Some(Answer::Unsat)), Err("wrong answers unsat".into()));
    }
}
