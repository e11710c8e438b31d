//! Gives one query its verdict. Fork servers only settle that the solvers agree. Every difference
//! comes from new processes, and has to show again in equivalent forms of the query.

use std::fmt;
use std::time::Duration;

use super::notes;
use super::run::{Fault, Run};
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::commands::with_only;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::thresholds::{clearly_within, slower_than};
use crate::defects::oracle::judge::whole::run_whole;
use crate::defects::oracle::judge::{self, Difference, Judge, Strength};
use crate::defects::oracle::model::has_option_of_meaning;
use crate::defects::oracle::optima::Optimum;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::up_to;
use msf_smt::smtlib::script::Script;
use msf_support::duration::format_duration;
use msf_support::number::counted;

/// The limit of screening, within which most queries of a test suite end.
const SCREENING_LIMIT: Duration = Duration::from_millis(100);
/// Each later limit is so many times the one before, so that repeated work stays at 2 %.
const ROUND_FACTOR: u32 = 50;
/// Queries of one script that are tested for luck in each direction. A log may lose hundreds.
const MOST_TESTED: usize = 3;

type Result<T> = std::result::Result<T, OracleError>;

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
            Round::Screening => f.write_str("screening"),
            Round::Timing(limit) => write!(f, "limit {}", format_duration(*limit)),
        }
    }
}

#[derive(Debug)]
pub(crate) struct Comparer<'a> {
    pub(crate) solvers: Pair<&'a dyn Prover>,
    /// CPU time of the last round.
    pub(crate) limit: Duration,
    pub(crate) judge: Judge<'a>,
    /// Whether a difference that only some forms show is decided by the rates of more.
    pub(crate) compares_rates: bool,
}

/// How the runs of a query as it is differ.
struct Claim {
    verdict: Verdict,
    /// The query of the script that only the better solver decides. `None` if only times differ.
    missing: Option<usize>,
}

impl Comparer<'_> {
    pub(crate) fn compare(&self, query: &Script, round: Round) -> Result<Outcome> {
        let mut outcome = match round {
            Round::Screening => self.screen(query)?,
            Round::Timing(limit) => self.time(query, limit)?,
        };
        notes::add(&mut outcome, query, self.solvers);
        Ok(outcome)
    }

    fn screen(&self, query: &Script) -> Result<Outcome> {
        let limit = SCREENING_LIMIT.min(self.limit);
        // The times of a fork server lack the solver's start, so both have one or neither.
        let is_served = |solver: &&dyn Prover| solver.for_screening(self.judge.interrupt).is_some();
        let are_served = self.solvers.both().into_iter().all(is_served);
        let judge = if are_served { self.judge.with_fork_servers() } else { self.judge };
        let runs = self.run_both(judge, query, limit)?;

        if runs.target.agrees_with(&runs.reference) {
            return Ok(Outcome::new(Verdict::Same, runs));
        }
        // Nothing that the target does with more time could be compared.
        if runs.reference.is_refused() && !runs.target.has_crashed() {
            return Ok(self.blame(Verdict::Refused, runs, Run::is_refused));
        }
        Ok(Outcome::new(Verdict::Unsettled, runs))
    }

    fn time(&self, query: &Script, limit: Duration) -> Result<Outcome> {
        let runs = self.run_both(self.judge, query, limit)?;

        if runs.target.contradicts(&runs.reference) {
            let detail = describe_contradiction(query, &runs);
            return Ok(Outcome { detail, ..Outcome::new(Verdict::Opposite, runs) });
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
        for claim in list_differences(&runs) {
            (outcome.verdict, outcome.detail) = self.test_for_luck(query, &claim, &runs)?;
            if outcome.verdict != Verdict::Unstable {
                break;
            }
        }

        let unreached = runs.target.unreached.max(runs.reference.unreached);
        if outcome.verdict == Verdict::Same && unreached > 0 {
            outcome.verdict = Verdict::Unsettled;
            outcome.detail = format!(
                "time or memory runs out before the last {} of {}",
                counted(unreached, "check-sat"),
                runs.target.count_queries()
            );
        }
        Ok(outcome)
    }

    /// The verdict and its detail, after runs of equivalent forms.
    fn test_for_luck(
        &self,
        query: &Script,
        claim: &Claim,
        runs: &Pair<Run>,
    ) -> Result<(Verdict, String)> {
        let Comparer { solvers: Pair { target, reference }, limit, judge, .. } = *self;
        let [(better, better_run), (worse, worse_run)] = if claim.verdict.is_loss() {
            [(reference, &runs.reference), (target, &runs.target)]
        } else {
            [(target, &runs.target), (reference, &runs.reference)]
        };

        // The time of later queries says nothing about this one.
        let earlier = claim.missing.filter(|it| it + 1 < worse_run.count_queries());
        let cut = earlier.map(|last| up_to(query, last, |_| true));
        let script = cut.as_ref().unwrap_or(query);
        let succeeds = &|run: &judge::Run| match claim.missing {
            Some(number) => Run::from(run).decides(number),
            None => Run::from(run).ends_with_answers(),
        };

        let better_limit = if worse_run.has_run_out() { clearly_within(limit) } else { limit };
        let difference = Difference { script, worse, better, target, limit, succeeds };
        let trials = judge.test_for_luck(&difference, Strength::Strict { better_limit })?.trials;

        if let Some(trial) = trials.iter().find(|it| it.objects()) {
            let solver = if trial.worse.is_some() { worse } else { better };
            let run = Run::from(trial.last_run());

            // Near the limit, noise would decide the rates.
            let is_clear =
                better_run.seconds() <= better_limit.as_secs_f64() && !run.says_nothing();
            if self.compares_rates
                && is_clear
                && let Some(result) = self.compare_rates(difference, claim, better_run)?
            {
                return Ok(result);
            }

            let verdict = if run.says_nothing() { Verdict::Unsettled } else { Verdict::Unstable };
            return Ok((verdict, format!("with {}, {}: {run}", trial.form, solver.name())));
        }

        let is_tested = trials.iter().any(|it| !it.last_run().is_refused());
        let detail = match claim.missing {
            _ if !is_tested => "not tested for luck, because its forms are refused".to_owned(),
            Some(number) => name_query(number, runs),
            None => String::new(),
        };
        Ok((claim.verdict, detail))
    }

    /// The verdict by each solver's rate of success; `None` if all forms only repeat a run.
    fn compare_rates(
        &self,
        difference: Difference<'_>,
        claim: &Claim,
        better: &Run,
    ) -> Result<Option<(Verdict, String)>> {
        let script = &with_only(difference.script, &[]);
        let limit = match claim.missing {
            Some(_) => self.limit,
            None => slower_than(better.seconds()).min(self.limit),
        };
        let difference = Difference { script, limit, ..difference };
        let counts = self.judge.test_for_luck(&difference, Strength::Rates)?.counts;

        let verdict = if counts.significant { claim.verdict } else { Verdict::Unstable };
        Ok((counts.forms > 0).then(|| (verdict, counts.describe_rates(difference.worse.name()))))
    }

    /// An outcome that names the solvers with this fault, and their messages.
    fn blame(&self, verdict: Verdict, runs: Pair<Run>, has_fault: Fault) -> Outcome {
        let describe = |(solver, run): (&&dyn Prover, &Run)| {
            let why = if run.cell.detail.is_empty() { run.cell.result } else { &run.cell.detail };
            has_fault(run).then(|| format!("{}: {why}", solver.name()))
        };

        let faults = self.solvers.both().into_iter().zip(runs.both()).filter_map(describe);
        Outcome { detail: faults.collect::<Vec<_>>().join("; "), ..Outcome::new(verdict, runs) }
    }

    fn run_both(&self, judge: Judge<'_>, query: &Script, limit: Duration) -> Result<Pair<Run>> {
        let run = |solver| run_whole(judge, solver, query, Form::ORIGINAL, limit);
        let (target, reference) =
            rayon::join(|| run(self.solvers.target), || run(self.solvers.reference));
        Ok(Pair { target: Run::from(&target?), reference: Run::from(&reference?) })
    }
}

fn name_query(number: usize, runs: &Pair<Run>) -> String {
    match runs.target.count_queries() {
        1 => String::new(),
        count => format!("check-sat {} of {count}", number + 1),
    }
}

fn describe_contradiction(query: &Script, runs: &Pair<Run>) -> String {
    if has_option_of_meaning(query) {
        return "an option changes what the query means, so both may be right".to_owned();
    }

    let Pair { target, reference } = runs;
    let of_answers = |number| {
        let answers = runs.both().map(|run| run.name_answer(number));
        (number, answers.join(" against "))
    };
    let of_optima = |[own, other]: [&Optimum; 2]| {
        let values = [own, other].map(Optimum::show_value).join(" against ");
        (own.query, format!("the optimum of {} is {values}", own.objective))
    };

    let answers = target.find_contradiction(reference).map(of_answers);
    // The runs already show the answers to a single query.
    if answers.is_some() && target.count_queries() == 1 {
        return String::new();
    }
    match answers.or_else(|| target.find_other_optimum(reference).map(of_optima)) {
        Some((number, what)) if target.count_queries() > 1 => {
            format!("{}: {what}", name_query(number, runs))
        }
        difference => difference.map_or_default(|(_, what)| what),
    }
}

/// Losses come first. Times count only if both solvers decide the same queries.
fn list_differences(Pair { target, reference }: &Pair<Run>) -> Vec<Claim> {
    let of = |verdict| move |query| Claim { verdict, missing: Some(query) };
    let lost = target.list_missing(reference).take(MOST_TESTED).map(of(Verdict::Lost));
    let won = reference.list_missing(target).take(MOST_TESTED).map(of(Verdict::Won));

    let mut differences: Vec<Claim> = lost.chain(won).collect();
    if differences.is_empty() && target.is_slower_than(reference) {
        differences.push(Claim { verdict: Verdict::Slower, missing: None });
    } else if differences.is_empty() && reference.is_slower_than(target) {
        differences.push(Claim { verdict: Verdict::Faster, missing: None });
    }
    differences
}
