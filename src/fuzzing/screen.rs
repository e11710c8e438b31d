//! Screening: a script gets more solver time only while it may still be a candidate.
//!
//! 1. The target runs briefly. Most scripts end here, and our evaluator checks the model of a
//!    `sat`.
//! 2. If the target is not quick, it is paused and the references are asked. They also check a
//!    share of its `unsat` answers.
//! 3. If one of them answers, the target goes on to the last limit, and its stacks are sampled.
//!
//! For example, a run with a limit of 2 s may screen with a first limit of 30 ms and a last one of
//! 250 ms:
//!
//! ```text
//! target               reference    result
//! `sat` after 8 ms     not needed   no candidate: it ends in step 1
//! paused at 30 ms      no answer    no candidate: the script is hard for both
//! `sat` after 90 ms    `sat`        no candidate: it ends in step 3
//! no answer at 250 ms  `sat`        a candidate
//! ```

mod limits;
mod target;

use std::cell::OnceCell;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use rustc_hash::FxHashSet;

pub(crate) use limits::ScreeningLimits;
use target::TargetRun;

use crate::defects::explain::record_samples;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::is_beyond_judgement;
use crate::defects::oracle::prover::Question;
use crate::defects::oracle::references::References;
use crate::defects::oracle::suspicion::Suspicion;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::{BredScript, Observation, Origin, Screened, Timed};
use msf_solvers::evaluate::runtime::is_valid;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::evaluate::{EvaluateError, Observe, Observed};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Breakpoints, Interrupt, Pause};

/// How the names begin of the seeds that earlier runs pass on. A user's seed has no slash.
pub(crate) const INHERITED: &str = "earlier/";
/// The same for one that the earlier run has left unconfirmed.
pub(crate) const UNCONFIRMED: &str = "earlier/unconfirmed";
/// The references are asked about one of so many `unsat` answers. Between versions of one solver,
/// that also holds for `sat` answers whose model our evaluator has not confirmed.
const SAMPLED_ONE_IN: u128 = 16;
/// The references have their long limit while runs without an answer took at most one part in so
/// many of all solver time.
const WASTE_ONE_IN: u64 = 8;
/// A script of at most so many tokens is nearly reduced, so its references have twice the short
/// limit.
const SMALL_TOKENS: u64 = 16;
/// From so many of the target's own units on, its work is compared with the reference's.
const LEAST_WORK: u64 = 8000;
/// For `Comparing::Costliest`, that bound doubles with each such share of the solver time that
/// comparisons have taken. So they stay cheap.
const DOUBLING_SHARE: f64 = 0.01;
/// The share counts so much further solver time, or a run's first comparison would stop the next.
const ADVANCE_MICROSECONDS: f64 = 20e6;
/// What a breakpoint may cost with the copy of its page, and a share of a run's time that decides
/// nothing.
const BREAKPOINT_SECONDS: f64 = 40e-6;
const NEGLIGIBLE: f64 = 0.1;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Screener<'a> {
    /// The form of the target that screens.
    pub(crate) target: &'a Solver,
    /// The form of the references that screens.
    pub(crate) references: &'a References,
    pub(crate) limits: ScreeningLimits,
    /// The run's own limit, which a user's seed gets.
    pub(crate) whole_limit: Duration,
    /// Whether the reference is another version of the target. It is then asked where the target
    /// gives up.
    pub(crate) has_versions: bool,
    pub(crate) comparing: Comparing,
    /// Whether the solvers are asked for all their counters too. That takes cvc5 longer than most
    /// scripts do.
    pub(crate) reads_counters: bool,
    pub(crate) account: &'a Account,
    /// Those of the target, if the search has block coverage.
    pub(crate) breakpoints: Option<&'a Breakpoints>,
    /// What else is observed of the target.
    pub(crate) observe: &'a Observe,
}

/// On which scripts the reference runs only to have its work counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparing {
    Never,
    /// For a search that ranks all scripts by the difference.
    Costly,
    /// For one that needs only parents: the costliest that the target answers.
    Costliest,
}

/// Where the solver time of a run's screening went, in microseconds.
#[derive(Debug, Default)]
pub(crate) struct Account {
    all: AtomicU64,
    /// Of references that gave no answer.
    wasted: AtomicU64,
    /// Of runs that only count the reference's work.
    compared: AtomicU64,
    /// Whether a new process of the target has given no samples.
    is_unsampleable: AtomicBool,
    /// Those of the scripts whose lines were counted.
    observed_blocks: Mutex<FxHashSet<u32>>,
}

impl Account {
    /// How many times the least cost a script must have to be worth a comparison.
    fn bound_of_comparisons(&self) -> f64 {
        let all = self.all.load(Ordering::Relaxed) as f64 + ADVANCE_MICROSECONDS;
        let share = self.compared.load(Ordering::Relaxed) as f64 / all;
        (share / DOUBLING_SHARE).exp2()
    }
}

/// The references' first answer.
struct Referred {
    /// Whose it is.
    index: usize,
    timed: Timed,
    /// What that reference has printed for each query.
    answers: Vec<Answer>,
    /// CPU seconds of all that were asked.
    seconds: f64,
}

impl Default for Referred {
    fn default() -> Self {
        Referred { index: 0, timed: Timed::skipped(), answers: Vec::new(), seconds: 0.0 }
    }
}

impl Screener<'_> {
    /// Takes a script as far up as it stays interesting. One in which a known defect occurs does
    /// not go past the first step.
    pub(crate) fn screen(
        &self,
        bred: &BredScript,
        is_known: bool,
        interrupt: &Interrupt,
    ) -> Result<Screened, EvaluateError> {
        let ScreeningLimits { first, last, last_work, .. } = self.limits;
        let is_seed = is_users_seed(bred);
        let referred = OnceCell::new();
        let goes_on = || {
            let refer = || self.refer(bred, interrupt);
            is_seed || (!is_known && is_answered(Some(referred.get_or_init(refer))))
        };
        let pause = Pause { after_seconds: first.as_secs_f64(), goes_on: &goes_on };
        let step = target::Step {
            limit: if is_seed { self.whole_limit } else { last },
            most_work: last_work.filter(|_| !is_seed),
            pause: Some(pause),
            counts: self.reads_counters,
            breakpoints: None,
            is_sampled: true,
        };
        let run_target = |step| target::run(self.target, &bred.script, step, interrupt);

        let mut run = run_target(target::Step { breakpoints: self.breakpoints, ..step })?;
        let mut of_other_runs = 0.0;
        let blocks = run.blocks.clone();
        if may_be_disturbed(&run, is_answered(referred.get()), first) {
            of_other_runs += run.timed.cpu_seconds;
            run = run_target(step)?;
        }
        // Some loops count work so fast that its limit says nothing about time: the target may even
        // be the quicker one.
        let of_reference = referred.get().into_iter().flatten().map(|it| it.timed.cpu_seconds);
        let too_short = of_reference.fold(pause.after_seconds, f64::max);
        if run.timed.answer == Answer::Timeout
            && run.work.is_some()
            && run.timed.cpu_seconds < too_short
        {
            of_other_runs += run.timed.cpu_seconds;
            run = run_target(target::Step { most_work: None, ..step })?;
        }
        // A crash counts only without breakpoints and samples.
        let was_watched = self.breakpoints.is_some() || !run.samples.is_empty();
        if was_watched && matches!(run.timed.answer, Answer::Crash(_)) {
            of_other_runs += run.timed.cpu_seconds;
            run = run_target(target::Step { is_sampled: false, ..step })?;
        }

        // The user has chosen a seed's options, and a hunt knows which of them excuse an answer.
        let is_open = !is_seed && is_beyond_judgement(&bred.script);
        if is_open && matches!(run.timed.answer, Answer::InvalidModel(_)) {
            run.timed.answer = Answer::Sat;
        }
        let is_sampled = bred.fingerprint.is_multiple_of(SAMPLED_ONE_IN);
        // All of generation 0, so that a reference which refuses everything is noticed.
        let wants_reference = match run.timed.answer {
            Answer::Timeout | Answer::MemoryOut => !is_known,
            _ if bred.generation == 0 || is_seed => true,
            Answer::Unknown(_) => self.has_versions && !is_known,
            _ if is_open => false,
            // Two versions of a solver share most wrong answers.
            Answer::Sat => !run.model_holds && (is_sampled || !self.has_versions),
            Answer::Unsat => is_sampled,
            _ => false,
        };
        let mut referred = referred.into_inner();
        let (behaviour, of_comparison) = if self.comparing != Comparing::Never && !is_known {
            self.compare(bred, &run, &mut referred, interrupt)?
        } else {
            Default::default()
        };
        let referred = referred.or_else(|| wants_reference.then(|| self.refer(bred, interrupt)));
        let Referred { index: answered_by, timed: mut reference, answers, seconds: of_references } =
            referred.transpose()?.unwrap_or_default();
        show_contradiction(&mut run, &mut reference, &answers);
        // Tables and pages show each such pair of answers as a wrong one.
        if is_open
            && Suspicion::of(&run.timed.answer, &reference.answer) == Some(Suspicion::Contradiction)
        {
            reference = Timed::skipped();
        }
        let is_given_up = run.timed.answer == Answer::Timeout && !reference.answer.is_solved();
        if run.timed.answer == Answer::Timeout && !is_given_up && run.samples.is_empty() {
            of_other_runs += self.sample_new_process(bred, &mut run.samples, interrupt)?;
        }
        let Observed { coverage, trace, cpu_seconds: observed } =
            if is_valid(&run.timed) && !is_given_up && self.claim_observation(&blocks) {
                self.observe.run(&bred.script, self.target, interrupt)?
            } else {
                Observed::default()
            };
        let solver_seconds =
            of_other_runs + run.timed.cpu_seconds + of_references + of_comparison + observed;
        let wasted = if reference.answer.is_solved() || is_seed { 0.0 } else { of_references };
        self.account.all.fetch_add((solver_seconds * 1e6) as u64, Ordering::Relaxed);
        self.account.wasted.fetch_add((wasted * 1e6) as u64, Ordering::Relaxed);
        self.account.compared.fetch_add((of_comparison * 1e6) as u64, Ordering::Relaxed);
        let observation =
            Observation { target: run.timed, reference, coverage, trace, solver_seconds };
        Ok(Screened {
            behaviour: Behaviour { blocks, ..behaviour },
            samples: run.samples,
            ..Screened::new(observation, run.work, answered_by)
        })
    }

    /// Whether a script with these rare blocks is observed. An instrumented run takes four times as
    /// long as all the rest, and seldom adds a line unless the script adds a block.
    fn claim_observation(&self, blocks: &[u32]) -> bool {
        if self.breakpoints.is_none() || self.observe.instrumented.is_none() {
            return true;
        }

        let mut observed = self.account.observed_blocks.lock();
        let before = observed.len();
        observed.extend(blocks);
        observed.len() > before
    }

    /// Only a fork server is sampled during its run, so another target runs once more. Returns the
    /// CPU seconds of that.
    fn sample_new_process(
        &self,
        bred: &BredScript,
        samples: &mut String,
        interrupt: &Interrupt,
    ) -> Result<f64, EvaluateError> {
        let is_unsampleable = &self.account.is_unsampleable;
        if self.target.is_served() || is_unsampleable.load(Ordering::Relaxed) {
            return Ok(0.0);
        }

        let text = text_for(&bred.script, self.target).unwrap_or_default();
        let recorded = record_samples(self.target, &text, self.limits.last, interrupt);
        let Ok((run, recorded)) = recorded.map_err(failure)? else {
            is_unsampleable.store(true, Ordering::Relaxed);
            return Ok(0.0);
        };

        is_unsampleable.fetch_or(recorded.is_empty(), Ordering::Relaxed);
        *samples = recorded;
        Ok(run.cpu_seconds)
    }

    /// Counts the first reference's work beside the target's, and says how many CPU seconds that
    /// took. An answer stands in for the references' if they were not asked yet.
    fn compare(
        &self,
        bred: &BredScript,
        run: &TargetRun,
        referred: &mut Option<Result<Referred, EvaluateError>>,
        interrupt: &Interrupt,
    ) -> Result<(Behaviour, f64), EvaluateError> {
        // A script with less work is seldom the parent of a slow one, and the reference's run would
        // double its cost.
        let cost = match run.counted_work() {
            Some(work) => work as f64 / LEAST_WORK as f64,
            None => 2.0 * run.timed.cpu_seconds / self.limits.first.as_secs_f64(),
        };
        let is_solved = run.timed.answer.is_solved();
        let may_be_parent = is_solved && cost >= self.account.bound_of_comparisons();
        let is_worth = match referred {
            _ if self.comparing == Comparing::Costliest && !may_be_parent => false,
            _ if run.counted_work().is_none() && share_of_breakpoints(run) > NEGLIGIBLE => false,
            // A quick script has been referred only because of breakpoints.
            Some(referred) if run.timed.cpu_seconds >= self.limits.first.as_secs_f64() => {
                matches!(
                    referred,
                    Ok(Referred { index: 0, timed, .. })
                        if timed.answer.is_solved()
                            && timed.cpu_seconds < run.timed.cpu_seconds * 0.7
                )
            }
            _ => is_solved && cost >= 1.0,
        };
        let Some(reference) = self.references.first().filter(|_| is_worth) else {
            return Ok((Behaviour::new(None, &run.counters), 0.0));
        };
        // A reference that needs much longer than the target shows no difference worth following.
        let limit = Duration::from_secs_f64(1.5 * run.timed.cpu_seconds).max(self.limits.first / 2);
        let other = target::run(
            reference,
            &bred.script,
            target::Step { limit, counts: self.reads_counters, ..target::Step::default() },
            interrupt,
        )?;
        let both =
            other.timed.answer.is_solved().then(|| [run.work_or_time(), other.work_or_time()]);
        let (seconds, timed) = (other.timed.cpu_seconds, other.timed);
        if timed.answer.is_solved()
            || matches!(timed.answer, Answer::Crash(_) | Answer::InvalidModel(_))
        {
            referred.get_or_insert(Ok(Referred {
                timed,
                answers: other.answers,
                ..Referred::default()
            }));
        }
        Ok((Behaviour::new(both, &run.counters), seconds))
    }

    fn refer(&self, bred: &BredScript, interrupt: &Interrupt) -> Result<Referred, EvaluateError> {
        let limit = self.reference_limit(bred);
        let question = Question::new(&bred.script, limit);
        let (index, reply, seconds) =
            self.references.first_answer(&question, interrupt).map_err(failure)?;
        Ok(Referred { index, answers: reply.answers(&bred.script), timed: reply.timed, seconds })
    }

    /// A reference that answers most scripts gets all that a candidate allows. One that does not
    /// would take most of the time.
    fn reference_limit(&self, bred: &BredScript) -> Duration {
        let ScreeningLimits { reference_short: short, reference_long: long, .. } = self.limits;
        let [all, wasted] =
            [&self.account.all, &self.account.wasted].map(|time| time.load(Ordering::Relaxed));
        match () {
            () if is_users_seed(bred) => self.whole_limit,
            () if bred.generation == 0 || wasted <= all / WASTE_ONE_IN => long,
            () if bred.script.tokens() <= SMALL_TOKENS => long.min(2 * short),
            () => short,
        }
    }
}

/// Whether the user has named this script. A crash or a wrong answer may come late, so it is not
/// screened.
pub(crate) fn is_users_seed(bred: &BredScript) -> bool {
    matches!(&bred.origin, Origin::Seed(name) if !name.starts_with(INHERITED))
}

fn is_answered(referred: Option<&Result<Referred, EvaluateError>>) -> bool {
    matches!(referred, Some(Ok(it)) if it.timed.answer.is_solved())
}

/// A record has one answer of each solver. If they contradict each other on any query, it has those.
fn show_contradiction(target: &mut TargetRun, reference: &mut Timed, answers: &[Answer]) {
    let mut pairs = target.answers.iter().zip(answers);

    if let Some((ours, theirs)) = pairs.find(|(a, b)| a.is_solved() && b.is_solved() && a != b)
        && target.timed.answer.is_given()
        && reference.answer.is_given()
    {
        target.timed.answer = ours.clone();
        reference.answer = theirs.clone();
    }
}

/// The most that its breakpoints may have taken of a run's time.
fn share_of_breakpoints(run: &TargetRun) -> f64 {
    run.blocks.len() as f64 * BREAKPOINT_SECONDS / run.timed.cpu_seconds
}

/// Whether a run may have become a candidate, or passed the `first` limit only because of
/// its breakpoints. A candidate is repeated at a smaller share of their time than other scripts,
/// because it would be taken for a defect.
fn may_be_disturbed(run: &TargetRun, reference_answers: bool, first: Duration) -> bool {
    match run.timed.answer {
        Answer::Timeout if reference_answers => share_of_breakpoints(run) > NEGLIGIBLE,
        _ => run.timed.cpu_seconds >= first.as_secs_f64() && share_of_breakpoints(run) > 0.5,
    }
}

fn failure(error: OracleError) -> EvaluateError {
    match error {
        OracleError::Interrupted => EvaluateError::Interrupted,
        OracleError::Run(error) => error.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_per_cent_spent_on_comparisons_doubles_what_a_script_must_cost() {
        let bound = |compared_seconds: u64| {
            let account = Account {
                all: 80_000_000.into(),
                compared: (compared_seconds * 1_000_000).into(),
                ..Account::default()
            };
            account.bound_of_comparisons().round()
        };

        assert_eq!([0, 1, 4].map(bound), [1.0, 2.0, 16.0]);
    }
}
