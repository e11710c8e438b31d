//! What tells a query's cause from others, as conditions for its reduction: the option that cures
//! it, the release with which it began, and the place in which the target is stuck.

use std::time::Duration;

use super::stacks::{LEAST_SAMPLES, Stacks};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::candidate::failing;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::judge::thresholds::slower_than;
use crate::defects::oracle::procedures::other_procedures;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::theory::Theory;
use crate::defects::reduce::property::Condition;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;

/// The target is sampled for this long, unless the limit is shorter or a trial is longer.
pub(crate) const LONGEST_SAMPLE: Duration = Duration::from_secs(1);

type Result<T> = std::result::Result<T, OracleError>;

pub(crate) struct KeptCause<'a> {
    pub(crate) conditions: Vec<Condition<'a>>,
    /// Each condition in words.
    pub(crate) clauses: Vec<String>,
    judge: Judge<'a>,
    /// The reference's, if it has one.
    answer: Option<Answer>,
    /// CPU time of a run with another option or release.
    trial_limit: Duration,
    sample_limit: Duration,
}

impl<'a> KeptCause<'a> {
    /// A cause without conditions, for a query with this run of the reference.
    pub(crate) fn new(reference: Option<Timed>, limit: Duration, judge: Judge<'a>) -> Self {
        let seconds = reference.as_ref().map_or(0.0, |it| it.cpu_seconds);
        let trial_limit = slower_than(seconds).min(limit);

        KeptCause {
            conditions: Vec::new(),
            clauses: Vec::new(),
            judge,
            answer: reference.map(|it| it.answer).filter(Answer::is_solved),
            trial_limit,
            sample_limit: LONGEST_SAMPLE.max(trial_limit).min(limit),
        }
    }

    /// A run that contradicts the reference cures nothing.
    pub(crate) fn is_answered(&self, run: &Timed) -> bool {
        run.answer.is_solved() && self.answer.as_ref().is_none_or(|it| *it == run.answer)
    }

    /// Keeps the first option with which the target answers: the `known` one, or another procedure.
    pub(crate) fn keep_cure(
        &mut self,
        query: &Script,
        target: &dyn Prover,
        known: Option<&str>,
    ) -> Result<()> {
        let others = other_procedures(target.family(), Theory::of(query));

        for option in known.into_iter().chain(others) {
            let Some(cured) = target.with_options(option) else { break };
            let cured: Box<dyn Prover + 'a> = cured;

            let run = self.judge.run(&*cured, query, self.trial_limit)?;
            if self.is_answered(&run.timed) {
                self.conditions.push(Condition::of_answer(cured, &run, self.judge));
                self.clauses.push(format!("it is quick with {option}"));
                break;
            }
        }
        Ok(())
    }

    /// Keeps the last release that answers, and the next one. `releases` lie between the reference
    /// and the target, the oldest first.
    pub(crate) fn keep_release(
        &mut self,
        query: &Script,
        releases: &[&'a dyn Prover],
    ) -> Result<()> {
        let KeptCause { judge, trial_limit, .. } = *self;
        let mut first_bad = None;

        for &release in releases.iter().rev() {
            let run = judge.run(release, query, trial_limit)?;
            if self.is_answered(&run.timed) {
                self.conditions.push(Condition::of_answer(release, &run, judge));
                self.clauses.push(format!("{} answers it", release.name()));
                break;
            } else if failing(&run.timed, trial_limit).is_some() {
                first_bad = Some(release);
            }
        }

        let Some(release) = first_bad else { return Ok(()) };
        self.clauses.push(format!("{} is slow on it", release.name()));
        self.conditions.push(Condition::new(move |script, rigour| {
            let run = rigour.judge(judge).run(release, script, trial_limit)?;
            Ok(failing(&run.timed, trial_limit).is_some())
        }));
        Ok(())
    }

    /// Keeps half of the looping function's share. Which function leads is no test, because noise
    /// decides that where two theories take turns. `sample` gives the target's stacks within a limit.
    pub(crate) fn keep_place(
        &mut self,
        query: &Script,
        sample: impl Fn(&Script, Duration) -> Result<Stacks> + Sync + 'a,
    ) -> Result<()> {
        let limit = self.sample_limit;
        let stacks = sample(query, limit)?;
        let function = stacks.looping_function().filter(|_| stacks.samples() >= LEAST_SAMPLES);
        let Some(function) = function.map(str::to_owned) else { return Ok(()) };

        let least_share = stacks.share(&function) / 2.0;

        self.clauses.push(format!("the target is stuck in {function}"));
        self.conditions.push(Condition::new(move |script, _| {
            Ok(sample(script, limit)?.share(&function) >= least_share)
        }));
        Ok(())
    }
}
