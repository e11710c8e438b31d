//! `result`, `crash` and `invalid-model`: the target answers as it answered the input.

use std::time::Duration;

use parking_lot::{Mutex, MutexGuard};

use super::{Judgement, Meter, Prescreen, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::reduce::size::MANY_TOKENS;
use crate::defects::reduce::slicing::has_many_assertions;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::answer::crash::is_same_crash;
use msf_solvers::solver::process::Interrupt;

/// Which answer stays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Keeps {
    /// `sat`, `unsat`, `unknown`, whatever it is; and that of the reference, if it solved the
    /// input.
    Result,
    /// A crash with the same message, numbers aside.
    Crash,
    /// A model that the target's own check refutes.
    InvalidModel,
}

/// CPU time of each run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RunLimit {
    /// So much.
    Of(Duration),
    /// As much as the input's crash takes, and [`CRASH_MARGIN`] more (`DeltaSMT`'s paper, section
    /// 3.1): crashes come soon, so that a candidate that runs on has lost the crash.
    AboveCrash,
}

/// What candidates may take beyond the crash of the input: the paper's "few seconds".
pub(crate) const CRASH_MARGIN: Duration = Duration::from_secs(3);
/// CPU time within which the input must crash for its time to be taken.
pub(crate) const CRASH_PATIENCE: Duration = Duration::from_mins(5);

impl RunLimit {
    /// The limit of the run of the input.
    fn of_input(self) -> Duration {
        match self {
            RunLimit::Of(limit) => limit,
            RunLimit::AboveCrash => CRASH_PATIENCE,
        }
    }

    /// The limit of each run after that, which took so many CPU seconds.
    fn of_candidates(self, seconds: f64) -> Duration {
        match self {
            RunLimit::Of(limit) => limit,
            RunLimit::AboveCrash => Duration::try_from_secs_f64(seconds)
                .unwrap_or(CRASH_PATIENCE)
                .saturating_add(CRASH_MARGIN),
        }
    }
}

/// A candidate of a large query gets twice the time of the last accepted one, and this.
const QUICK_MARGIN: Duration = Duration::from_millis(30);

/// The property that the target answers as it does, and the reference too.
#[derive(Debug)]
pub(crate) struct KeptAnswer<'a> {
    target: &'a dyn Prover,
    reference: Option<(&'a dyn Prover, Answer)>,
    /// What a reference says that is ignored, because it decides nothing.
    ignored: Option<Answer>,
    keeps: Keeps,
    answer: Answer,
    /// The query of the input that has this answer.
    query: usize,
    /// CPU seconds that the input's answer took.
    seconds: f64,
    limit: Duration,
    meter: &'a Meter,
    prescreen: Prescreen,
    /// The limit of the candidates of a large query, which follows the last that had the property.
    /// Without an axiom that it needs, a solver tends to instantiate the others until it is
    /// stopped.
    quick_limit: Option<Mutex<Duration>>,
}

impl<'a> KeptAnswer<'a> {
    /// Asks the solvers about the input, and keeps what they say; `limit` is each run's CPU time.
    /// `Err` inside says what the target answers instead of what is to be kept.
    pub(crate) fn of(
        script: &Script,
        keeps: Keeps,
        (target, reference): (&'a dyn Prover, Option<&'a dyn Prover>),
        limit: RunLimit,
        meter: &'a Meter,
        interrupt: &Interrupt,
    ) -> Result<Result<Self, Answer>, OracleError> {
        let mut unsettled =
            KeptAnswer::new(target, keeps, Answer::Timeout, limit.of_input(), meter);
        let (answers, cpu_seconds) = unsettled.ask(target, script, unsettled.limit, interrupt)?;
        (unsettled.seconds, unsettled.limit) = (cpu_seconds, limit.of_candidates(cpu_seconds));
        let reference = reference.filter(|_| keeps == Keeps::Result);
        let others = match reference {
            Some(it) => unsettled.ask(it, script, unsettled.limit, interrupt)?.0,
            None => Vec::new(),
        };
        let is_large = has_many_assertions(script) || script.tokens() > MANY_TOKENS;
        unsettled.quick_limit =
            (keeps == Keeps::Result && is_large).then(|| unsettled.limit.into());
        unsettled.query = telling_query(&answers, &others);
        let answer = answers
            .get(unsettled.query)
            .cloned()
            .unwrap_or_else(|| Answer::Rejected(format!("the script {NO_QUERY}")));
        let other = others.get(unsettled.query).cloned();
        unsettled.ignored = other.clone().filter(|it| !it.is_solved());
        unsettled.reference = reference.zip(other.filter(Answer::is_solved));
        let kept = match keeps {
            // An error during solving is a result, but one that comes without a query is not.
            Keeps::Result if answer.is_refusal() && !answers.is_empty() => {
                let check = AnswerCheck { provers: &[], limit: unsettled.limit, interrupt };
                check.reads(target, script, &mut 0.0)?
            }
            Keeps::Result => matches!(answer, Answer::Sat | Answer::Unsat | Answer::Unknown(_)),
            Keeps::Crash => matches!(answer, Answer::Crash(_)),
            Keeps::InvalidModel => matches!(answer, Answer::InvalidModel(_)),
        };
        Ok(if kept { Ok(KeptAnswer { answer, ..unsettled }) } else { Err(answer) })
    }

    /// The property that `target` crashes with this message; `limit` is each run's CPU time.
    pub(crate) fn crash(
        target: &'a dyn Prover,
        message: String,
        limit: Duration,
        meter: &'a Meter,
    ) -> Self {
        KeptAnswer::new(target, Keeps::Crash, Answer::Crash(message), limit, meter)
    }

    fn new(
        target: &'a dyn Prover,
        keeps: Keeps,
        answer: Answer,
        limit: Duration,
        meter: &'a Meter,
    ) -> Self {
        KeptAnswer {
            target,
            reference: None,
            ignored: None,
            keeps,
            answer,
            query: 0,
            seconds: 0.0,
            limit,
            meter,
            prescreen: Prescreen::default(),
            quick_limit: None,
        }
    }

    /// CPU time of each run.
    pub(crate) fn limit(&self) -> Duration {
        self.limit
    }

    /// CPU seconds that the target took for the input.
    pub(crate) fn seconds(&self) -> f64 {
        self.seconds
    }

    /// What the target answers.
    pub(crate) fn answer(&self) -> &Answer {
        &self.answer
    }

    /// What the reference answers, if it counts.
    pub(crate) fn reference_answer(&self) -> Option<&Answer> {
        self.reference.as_ref().map(|(_, answer)| answer)
    }

    /// What the reference answers, if it does not count because it is neither `sat` nor `unsat`.
    pub(crate) fn ignored(&self) -> Option<&Answer> {
        self.ignored.as_ref()
    }

    pub(crate) fn query(&self) -> usize {
        self.query
    }

    /// The answer to each query, or that of the whole run if a failure is kept; and the CPU
    /// seconds.
    fn ask(
        &self,
        prover: &dyn Prover,
        script: &Script,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<(Vec<Answer>, f64), OracleError> {
        let check_model = self.keeps == Keeps::InvalidModel;
        let reply = prover.ask(&Question { script, seed: None, limit, check_model }, interrupt)?;
        self.meter.add(&reply.timed, ran_out(&reply.timed, limit));

        let seconds = reply.timed.cpu_seconds;
        match self.keeps {
            Keeps::Result => Ok((reply.answers(script), seconds)),
            Keeps::Crash | Keeps::InvalidModel => Ok((vec![reply.timed.answer], seconds)),
        }
    }

    fn judge_once(
        &self,
        script: &Script,
        rigour: Rigour,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        let (answers, mut seconds) =
            self.ask(rigour.prover(self.target, interrupt), script, limit, interrupt)?;
        if !answers.iter().any(|answer| alike(answer, &self.answer)) {
            return Ok(if answers.last().is_some_and(Answer::is_solved) {
                Judgement::TargetAnswers
            } else {
                Judgement::Fails
            });
        }
        if let Some((reference, kept)) = &self.reference {
            let (others, theirs) =
                self.ask(rigour.prover(*reference, interrupt), script, limit, interrupt)?;
            if !answers
                .iter()
                .zip(&others)
                .any(|(answer, other)| alike(answer, &self.answer) && other == kept)
            {
                return Ok(Judgement::Fails);
            }
            seconds = seconds.max(theirs);
        }
        if let Some(mut quick) = self.quick_limit() {
            *quick = (Duration::from_secs_f64(2.0 * seconds) + QUICK_MARGIN).min(self.limit);
        }
        Ok(Judgement::Holds)
    }

    fn quick_limit(&self) -> Option<MutexGuard<'_, Duration>> {
        self.quick_limit.as_ref().map(Mutex::lock)
    }
}

impl Property for KeptAnswer<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        let said = self
            .reference
            .iter()
            .map(|(solver, answer)| (*solver, answer))
            .chain([(self.target, &self.answer)]);
        self.meter.unsat_core(
            said.filter(|(_, answer)| **answer == Answer::Unsat).map(|(solver, _)| solver),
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
        let limit =
            self.quick_limit().filter(|_| rigour == Rigour::Look).map_or(self.limit, |it| *it);
        // A fork server saves little of a long run, and doubles it where the candidate is accepted.
        if self.quick_limit.is_some() && limit > 3 * QUICK_MARGIN {
            return self.judge_once(script, Rigour::Whole, limit, interrupt);
        }
        self.prescreen.judge(self.target, rigour, interrupt, |rigour| {
            self.judge_once(script, rigour, limit, interrupt)
        })
    }
}

/// Whether two answers are one: the same word and, of a crash or an error, the same place.
fn alike(one: &Answer, other: &Answer) -> bool {
    match (one, other) {
        (Answer::Crash(one), Answer::Crash(other)) => is_same_crash(one, other),
        _ if one.is_refusal() => other.is_refusal() && is_same_crash(one.detail(), other.detail()),
        _ => one.name() == other.name(),
    }
}

/// The first query on which the solvers contradict each other, else one that only the reference
/// decides, else one that the target leaves open, else the last.
fn telling_query(target: &[Answer], reference: &[Answer]) -> usize {
    let differs = |query: &usize| {
        reference.get(*query).is_some_and(|other| other.is_solved() && *other != target[*query])
    };
    let differing =
        (0..target.len()).filter(differs).min_by_key(|&query| !target[query].is_solved());
    differing
        .or_else(|| target.iter().position(|answer| !answer.is_solved()))
        .unwrap_or(target.len().saturating_sub(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Simulated;

    #[test]
    fn runs_have_the_time_of_the_crash_and_a_few_seconds_unless_somebody_says_otherwise() {
        let script = Script::read("(assert true)(check-sat)");
        let (meter, interrupt) = (Meter::default(), Interrupt::new());
        let kept = |limit| {
            let fragile = &Simulated::new(|_| (Answer::Crash("signal 11".to_owned()), 7.0));
            let kept =
                KeptAnswer::of(&script, Keeps::Crash, (fragile, None), limit, &meter, &interrupt);
            let kept = kept.expect("nothing is run");
            let judged = kept
                .as_ref()
                .map(|kept| kept.judge(&script, Rigour::Look, &interrupt).expect("nothing is run"));
            let said = (kept.as_ref().map(|kept| (kept.limit(), kept.seconds())).ok(), judged.ok());
            (said, fragile.take_asked().into_iter().map(|(limit, ..)| limit).collect::<Vec<_>>())
        };
        let ten = Duration::from_secs(10);
        assert_eq!(
            kept(RunLimit::AboveCrash),
            ((Some((ten, 7.0)), Some(Judgement::Holds)), vec![CRASH_PATIENCE, ten])
        );
        let eight = Duration::from_secs(8);
        assert_eq!(
            kept(RunLimit::Of(eight)),
            ((Some((eight, 7.0)), Some(Judgement::Holds)), vec![eight, eight])
        );
        assert_eq!(kept(RunLimit::Of(Duration::from_secs(5))).0, (None, None), "no crash");
    }

    #[test]
    fn a_crash_is_the_same_wherever_it_is_reported() {
        let crash = |text: &str| Answer::Crash(text.to_owned());
        assert!(alike(&crash("Fatal failure at line 12"), &crash("Fatal failure at line 340")));
        assert!(!alike(&crash("signal 11"), &crash("signal 6")));
        assert!(!alike(&crash("signal 11"), &Answer::Sat));
        assert!(alike(&Answer::Unknown("canceled".into()), &Answer::Unknown("incomplete".into())));
    }
}
