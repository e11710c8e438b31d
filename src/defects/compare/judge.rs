//! Gives one query its verdict. Fork servers only settle that the solvers agree. Every difference
//! comes from new processes, and has to show again in equivalent forms of the query.

use std::fmt;
use std::time::Duration;

use super::log::{Key, RunLog};
use super::run::{Fault, Run};
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::model::has_option_of_meaning;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::queries::up_to;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;
use crate::support::duration::format_duration;
use crate::support::storage::RecordError;

/// The limit of the first round, within which most queries of a test suite end.
const SCREENING_LIMIT: Duration = Duration::from_millis(100);
/// Each later limit is so many times the one before, so that repeated work stays at 2 %.
const ROUND_FACTOR: u32 = 50;
/// In an equivalent form, the worse solver must fail within so many times the better one's time.
const FORM_FACTOR: f64 = 2.0;
/// If both solvers fail equally often, one form shows a given difference with a chance of at most
/// a quarter, and all of these with at most 1 in 64.
const FORMS: u32 = 3;
/// Queries of one script that are tested for luck in each direction. A log may lose hundreds.
const MOST_TESTED: usize = 3;

#[derive(Debug, thiserror::Error)]
pub(crate) enum JudgeError {
    #[error(transparent)]
    Oracle(#[from] OracleError),
    #[error(transparent)]
    Record(#[from] RecordError),
}

type Result<T> = std::result::Result<T, JudgeError>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Round {
    Screening,
    /// New processes, with this limit.
    Timing(Duration),
}

impl Round {
    pub(crate) fn list_up_to(limit: Duration) -> Vec<Round> {
        let lower =
            |limit: &Duration| Some(*limit / ROUND_FACTOR).filter(|it| *it > 2 * SCREENING_LIMIT);

        let mut rounds: Vec<Round> =
            std::iter::successors(Some(limit), lower).map(Round::Timing).collect();
        rounds.push(Round::Screening);
        rounds.reverse();
        rounds
    }
}

impl fmt::Display for Round {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Round::Screening => f.write_str("first round"),
            Round::Timing(limit) => write!(f, "limit {}", format_duration(*limit)),
        }
    }
}

#[derive(Debug)]
pub(crate) struct Query {
    /// Equal for equal scripts.
    pub(crate) digest: String,
    pub(crate) script: Script,
}

/// One of the two solvers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Side<'a> {
    pub(crate) prover: &'a dyn Prover,
    /// The same with a fork server, if it can have one.
    pub(crate) served: Option<&'a dyn Prover>,
    /// Equal for solvers whose runs may stand for each other.
    pub(crate) build: &'a str,
}

#[derive(Debug)]
pub(crate) struct Judge<'a> {
    pub(crate) sides: Pair<Side<'a>>,
    /// CPU time of the last round.
    pub(crate) limit: Duration,
    pub(crate) log: &'a RunLog,
    pub(crate) interrupt: &'a Interrupt,
}

/// How the runs of a query as it is differ.
struct Difference {
    verdict: Verdict,
    /// The query of the script that only the better solver decides. `None` if only times differ.
    missing: Option<usize>,
}

impl Judge<'_> {
    pub(crate) fn judge(&self, query: &Query, round: Round) -> Result<Outcome> {
        match round {
            Round::Screening => self.screen(query),
            Round::Timing(limit) => self.time(query, limit),
        }
    }

    fn screen(&self, query: &Query) -> Result<Outcome> {
        let limit = SCREENING_LIMIT.min(self.limit);
        // The times of a fork server lack the solver's start, so both have one or neither.
        let are_served = self.sides.both().iter().all(|side| side.served.is_some());
        let runs = self.run_both(|side| match side.served {
            Some(served) if are_served => {
                let key = make_key(side, query, "as it is, in a fork server");
                self.find_or_run(key, served, (&query.script, Form::ORIGINAL), limit)
            }
            _ => self.run(side, query, Form::ORIGINAL, limit),
        })?;

        if runs.target.agrees_with(&runs.reference) {
            return Ok(Outcome::new(Verdict::Same, runs));
        }
        // Nothing that the target does with more time could be compared.
        if runs.reference.is_refused() && !runs.target.has_crashed() {
            return Ok(self.blame(Verdict::Refused, runs, Run::is_refused));
        }
        Ok(Outcome::new(Verdict::Unsettled, runs))
    }

    fn time(&self, query: &Query, limit: Duration) -> Result<Outcome> {
        let runs = self.run_both(|side| self.run(side, query, Form::ORIGINAL, limit))?;

        if let Some(number) = runs.target.find_contradiction(&runs.reference) {
            return Ok(describe_contradiction(query, number, runs));
        }
        let faults: [(Verdict, Fault); 3] = [
            (Verdict::Crash, Run::has_crashed),
            (Verdict::Refused, Run::is_refused),
            (Verdict::Unsettled, Run::says_nothing),
        ];
        for (verdict, has_fault) in faults {
            if runs.both().into_iter().any(has_fault) {
                return Ok(self.blame(verdict, runs, has_fault));
            }
        }
        if limit < self.limit && runs.both().into_iter().any(Run::has_run_out) {
            return Ok(Outcome::new(Verdict::Unsettled, runs));
        }

        let mut outcome = Outcome::new(Verdict::Same, runs.clone());
        for difference in list_differences(&runs) {
            (outcome.verdict, outcome.detail) = self.test_for_luck(query, &difference, &runs)?;
            if outcome.verdict != Verdict::Unstable {
                break;
            }
        }
        Ok(outcome)
    }

    /// The verdict and its detail, after runs of equivalent forms.
    fn test_for_luck(
        &self,
        query: &Query,
        difference: &Difference,
        runs: &Pair<Run>,
    ) -> Result<(Verdict, String)> {
        let Pair { target, reference } = &self.sides;
        let (better, worse, worse_run) = if difference.verdict.is_loss() {
            (reference, target, &runs.target)
        } else {
            (target, reference, &runs.reference)
        };

        // Noise alone may decide whether a run near the limit ends.
        let better_limit = if worse_run.has_run_out() { self.limit / 2 } else { self.limit };
        let earlier = difference.missing.filter(|it| it + 1 < worse_run.count_queries());
        let cut = earlier.map(|last| cut_after(query, last));
        let query = cut.as_ref().unwrap_or(query);
        let succeeds = |run: &Run| match difference.missing {
            Some(number) => run.decides(number),
            None => run.ends_with_answers(),
        };

        let mut is_tested = false;
        for form in (1..=FORMS).map(|number| Form::testing_luck(number, target.prover)) {
            // The form is decided by the better solver if that fails, and else by the worse one.
            let mut last = better;
            let mut run = self.run(better, query, form, better_limit)?;
            let mut shows = succeeds(&run);
            if shows {
                let enough = Duration::from_secs_f64(FORM_FACTOR * run.padded_seconds());
                last = worse;
                run = self.run(worse, query, form, enough.min(self.limit))?;
                shows = !succeeds(&run);
            }

            let detail = format!("with {form}, {}: {run}", last.prover.name());
            if run.says_nothing() {
                return Ok((Verdict::Unsettled, detail));
            }
            if !shows && !run.is_refused() {
                return Ok((Verdict::Unstable, detail));
            }
            is_tested |= !run.is_refused();
        }

        let detail = match difference.missing {
            _ if !is_tested => "not tested for luck, because its forms are refused".to_owned(),
            Some(number) => name_query(number, runs),
            None => String::new(),
        };
        Ok((difference.verdict, detail))
    }

    /// An outcome that names the solvers with this fault, and their messages.
    fn blame(&self, verdict: Verdict, runs: Pair<Run>, has_fault: Fault) -> Outcome {
        let describe = |(side, run): (&Side<'_>, &Run)| {
            let why = if run.cell.detail.is_empty() { run.cell.result } else { &run.cell.detail };
            has_fault(run).then(|| format!("{}: {why}", side.prover.name()))
        };

        let faults = self.sides.both().into_iter().zip(runs.both()).filter_map(describe);
        Outcome { detail: faults.collect::<Vec<_>>().join("; "), ..Outcome::new(verdict, runs) }
    }

    fn run_both(&self, run: impl Fn(&Side<'_>) -> Result<Run> + Sync) -> Result<Pair<Run>> {
        let (target, reference) =
            rayon::join(|| run(&self.sides.target), || run(&self.sides.reference));
        Ok(Pair { target: target?, reference: reference? })
    }

    fn run(&self, side: &Side<'_>, query: &Query, form: Form, limit: Duration) -> Result<Run> {
        let key = make_key(side, query, &form.to_string());
        self.find_or_run(key, side.prover, (&query.script, form), limit)
    }

    fn find_or_run(
        &self,
        key: Key,
        prover: &dyn Prover,
        (script, form): (&Script, Form),
        limit: Duration,
    ) -> Result<Run> {
        if let Some(run) = self.log.find(&key, limit) {
            return Ok(run);
        }

        let script = form.script(script);
        let question = Question { script: &script, seed: form.seed(), limit, check_model: false };
        let run = Run::make(&question, prover, self.interrupt)?;

        if !run.says_nothing() {
            self.log.add(key, limit, run.clone())?;
        }
        Ok(run)
    }
}

fn make_key(side: &Side<'_>, query: &Query, form: &str) -> Key {
    Key { query: query.digest.clone(), build: side.build.to_owned(), form: form.to_owned() }
}

/// The time of later queries says nothing about this one.
fn cut_after(query: &Query, last: usize) -> Query {
    Query {
        digest: format!("{} up to query {}", query.digest, last + 1),
        script: up_to(&query.script, last, |_| true),
    }
}

fn name_query(number: usize, runs: &Pair<Run>) -> String {
    match runs.target.count_queries() {
        1 => String::new(),
        count => format!("check-sat {} of {count}", number + 1),
    }
}

fn describe_contradiction(query: &Query, number: usize, runs: Pair<Run>) -> Outcome {
    let detail = if has_option_of_meaning(&query.script) {
        "an option changes what the query means, so both may be right".to_owned()
    } else if runs.target.count_queries() > 1 {
        let answers = runs.both().map(|run| run.name_answer(number));
        format!("{}: {}", name_query(number, &runs), answers.join(" against "))
    } else {
        String::new()
    };
    Outcome { detail, ..Outcome::new(Verdict::Opposite, runs) }
}

/// Losses come first. Times count only if both solvers decide the same queries.
fn list_differences(Pair { target, reference }: &Pair<Run>) -> Vec<Difference> {
    let of = |verdict| move |query| Difference { verdict, missing: Some(query) };
    let lost = target.list_missing(reference).take(MOST_TESTED).map(of(Verdict::Lost));
    let won = reference.list_missing(target).take(MOST_TESTED).map(of(Verdict::Won));

    let mut differences: Vec<Difference> = lost.chain(won).collect();
    if differences.is_empty() && target.is_slower_than(reference) {
        differences.push(Difference { verdict: Verdict::Slower, missing: None });
    } else if differences.is_empty() && reference.is_slower_than(target) {
        differences.push(Difference { verdict: Verdict::Faster, missing: None });
    }
    differences
}
