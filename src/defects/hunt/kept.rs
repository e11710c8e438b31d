//! What stays of a finding while its script shrinks: the same solver is wrong in the same way,
//! and what proves it proves it still.

use std::time::Duration;

use parking_lot::Mutex;

use super::found::Found;
use super::shown::Shown;
use super::witness::Witness;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::thresholds::{SHORTEST_LIMIT, TRIAL_FACTOR};
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::testimony::{CrashOn, Testimony};
use crate::defects::reduce::property::{Judgement, Prescreen, Property, Rigour};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::answer::crash::is_same_crash;
use msf_solvers::solver::process::Interrupt;

/// A finding as a property of scripts.
#[derive(Debug)]
pub(crate) struct KeptFinding<'a> {
    kind: FindingKind,
    guilty: &'a dyn Prover,
    /// The solver that contradicts it, where the finding needs one.
    opposed: Option<(&'a dyn Prover, Answer)>,
    /// The truth, where a finding rests on it.
    pub(super) witness: Option<Witness>,
    /// What the guilty solver answers.
    answer: Answer,
    /// A crash's message, and what was asked when it came.
    crash: Option<(String, CrashOn)>,
    /// CPU time of each run.
    pub(super) limit: Duration,
    /// CPU seconds of solvers after which no smaller script is looked for.
    allowance: f64,
    spent: Mutex<f64>,
    prescreen: Prescreen,
    /// The finding and all solvers, where only a judgement query by query shows it.
    by_query: Option<(Found, Vec<&'a dyn Prover>)>,
}

/// CPU time of solvers for one finding, in limits of a run: then the smallest script so far is
/// kept.
pub(crate) const MOST_LIMITS: f64 = 300.0;

impl<'a> KeptFinding<'a> {
    /// What is to be kept of `found`, whose minimising gets at most `left` of CPU time, and no more
    /// than 300 limits; `None` if its solver is not among the provers, or what proves it is gone.
    pub(crate) fn of(
        found: &Found,
        provers: &[&'a dyn Prover],
        limit: Duration,
        left: Option<Duration>,
    ) -> Option<Self> {
        let by_name = |name: &str| provers.iter().copied().find(|prover| prover.name() == name);
        let said = |name: &str| found.testimonies.iter().find(|testimony| testimony.solver == name);
        let name = found.finding.solvers.first()?;
        let guilty = by_name(name)?;
        let testimony = said(name)?;
        let mut kept = KeptFinding {
            kind: found.finding.kind,
            guilty,
            opposed: None,
            witness: None,
            answer: testimony.timed.answer.clone(),
            crash: testimony.crash().map(|(message, on)| (message.to_owned(), on)),
            limit,
            allowance: left
                .map_or(f64::INFINITY, |left| left.as_secs_f64())
                .min(MOST_LIMITS * limit.as_secs_f64()),
            spent: Mutex::new(0.0),
            prescreen: Prescreen::default(),
            by_query: None,
        };
        let query = found.finding.query();
        let opposing = |wanted: &str| {
            let mut others = found.testimonies.iter().filter(|it| it.solver != *name);
            let other = others.find(|it| !it.has_wrong_model(query) && it.says(query, wanted))?;
            Some((by_name(&other.solver)?, Answer::said(wanted)?))
        };
        let is_by_query = match kept.kind {
            FindingKind::RefutationUnsoundness => {
                found.case.assignment.is_none() && found.witness(provers).is_none()
            }
            FindingKind::Disagreement => testimony.answers.len() > 1,
            FindingKind::WrongOptimum => true,
            _ => false,
        };
        let wanted = kept.kind.list_opposing_answers(&kept.answer);
        if is_by_query {
            kept.by_query = Some((found.clone(), provers.to_vec()));
        } else if kept.kind == FindingKind::RefutationUnsoundness {
            kept.witness = Some(found.witness(provers)?);
        } else if !wanted.is_empty() {
            kept.opposed = Some(wanted.iter().copied().find_map(opposing)?);
        }

        let opponent = kept.opposed.as_ref().and_then(|(prover, _)| said(prover.name()));
        let runs = std::iter::once(testimony).chain(opponent);
        let seconds = runs.map(|each| each.timed.cpu_seconds.max(each.check_seconds));
        let slowest = Duration::try_from_secs_f64(seconds.fold(0.0, f64::max)).unwrap_or(limit);
        // A smaller script that takes much longer is mostly slow for a reason of its own.
        kept.limit = limit.min(SHORTEST_LIMIT.max(slowest.mul_f64(TRIAL_FACTOR)));
        Some(kept)
    }

    pub(super) fn is_by_query(&self) -> bool {
        self.by_query.is_some()
    }

    /// CPU seconds of solvers that judging took.
    pub(crate) fn spent(&self) -> f64 {
        *self.spent.lock()
    }

    /// Whether the CPU time for minimising is used up.
    pub(crate) fn is_spent(&self) -> bool {
        self.spent() >= self.allowance
    }

    fn add(&self, seconds: f64) {
        *self.spent.lock() += seconds;
    }

    fn testimony(
        &self,
        prover: &dyn Prover,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Testimony, OracleError> {
        let testimony = Testimony::of(prover, script, self.limit, interrupt)?;
        self.add(testimony.seconds());
        Ok(testimony)
    }

    fn answer(
        &self,
        prover: &dyn Prover,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Answer, OracleError> {
        let question = Question::new(script, self.limit);
        let timed = prover.ask(&question, interrupt)?.timed;
        self.add(timed.cpu_seconds);
        Ok(timed.answer)
    }

    /// Whether the guilty solver is wrong about `script` as it was, and the other one opposes it.
    fn holds(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let guilty = rigour.prover(self.guilty, interrupt);
        let queries = if self.kind.is_about_model() {
            self.testimony(guilty, script, interrupt)?.list_wrong_models()
        } else {
            let last = script.queries().count().saturating_sub(1);
            Vec::from_iter(self.is_wrong(guilty, script, interrupt)?.then_some(last))
        };
        let Some((other, answer)) = self.opposed.as_ref().filter(|_| !queries.is_empty()) else {
            return Ok(!queries.is_empty());
        };

        let reply =
            rigour.prover(*other, interrupt).ask(&Question::new(script, self.limit), interrupt)?;
        self.add(reply.timed.cpu_seconds);
        let answers = reply.answers(script);
        Ok(queries.iter().any(|&query| answers.get(query) == Some(answer)))
    }

    /// For the kinds that are about no model.
    fn is_wrong(
        &self,
        guilty: &dyn Prover,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        Ok(match self.kind {
            // What is reported is the script itself, which asks for no model.
            FindingKind::RefutationUnsoundness if !script.is_incremental() => {
                self.answer(guilty, script, interrupt)? == Answer::Unsat
            }
            FindingKind::RefutationUnsoundness => {
                // An incremental script may be answered wrongly at any of its questions.
                let testimony = self.testimony(guilty, script, interrupt)?;
                testimony.answers.iter().any(|answer| answer == "unsat")
            }
            FindingKind::Crash => match &self.crash {
                Some((message, CrashOn::Script)) => {
                    let answer = self.answer(guilty, script, interrupt)?;
                    matches!(answer, Answer::Crash(it) if is_same_crash(&it, message))
                }
                // One that did not come again is kept by nothing: a smaller script that does not
                // show it proves nothing.
                Some((_, CrashOn::Once)) | None => false,
                Some((message, on)) => {
                    let testimony = self.testimony(guilty, script, interrupt)?;
                    testimony.crash().is_some_and(|(it, where_now)| {
                        where_now == *on && is_same_crash(it, message)
                    })
                }
            },
            FindingKind::Error => {
                let answer = self.answer(guilty, script, interrupt)?;
                answer.is_refusal() && is_same_crash(answer.detail(), self.answer.detail())
            }
            _ => self.answer(guilty, script, interrupt)?.name() == self.answer.name(),
        })
    }
}

impl Property for KeptFinding<'_> {
    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        // A testimony asks for a model even of a script that asks nothing; what is reported must
        // ask by itself.
        if script.queries().next().is_none() {
            return Ok(Judgement::Fails);
        }
        if let Some((found, provers)) = &self.by_query {
            let mut seconds = 0.0;
            let check = AnswerCheck { provers, limit: self.limit, interrupt };
            let holds = Shown::is_shown_by(found, script, check, &mut seconds)?;
            self.add(seconds);
            return Ok(if holds { Judgement::Holds } else { Judgement::Fails });
        }
        // The truth costs no run of a solver.
        if self.witness.as_ref().is_some_and(|witness| witness.carried_to(script).is_none()) {
            return Ok(Judgement::Fails);
        }
        self.prescreen.judge(self.guilty, rigour, interrupt, |rigour| {
            Ok(if self.holds(script, rigour, interrupt)? {
                Judgement::Holds
            } else {
                Judgement::Fails
            })
        })
    }
}

impl Found {
    /// The witness that proves a wrong `unsat`: the case's own assignment, or a solver's model that
    /// holds.
    pub(crate) fn witness(&self, provers: &[&dyn Prover]) -> Option<Witness> {
        let script = &self.case.script;
        if let Some(assignment) = &self.case.assignment {
            return Witness::of(script, assignment);
        }
        Witness::among(&self.testimonies, script, provers)
    }
}
