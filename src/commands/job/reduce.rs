//! A reduction: a small script that keeps what is wrong with a large one, and what is known of it
//! then.

mod conditions;
mod goal;
mod input;
mod opposed;
mod request;
mod result;
mod slow;
mod summary;
mod unstable;

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, bail, ensure};

pub(crate) use goal::Goal;
pub(crate) use request::{OUTPUT, Request};
pub(crate) use result::Reduced;
use result::write_best;
use summary::CrashTime;

use crate::commands::console::{Console, is_terminal};
use crate::commands::exit::{self, Status};
use crate::commands::job::input::{dialect_of, read, read_unchanged};
use crate::commands::job::patterns::patterns_at;
use crate::commands::job::reference::default_reference;
use crate::defects::known::{Modulo, Pattern};
use crate::defects::oracle::judge::RunLog;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::{
    CRASH_PATIENCE, ExitCode, Keeping, Keeps, KeptAnswer, Meter, Property, RunLimit, refusal,
};
use crate::defects::reduce::search::Tally;
use crate::defects::reduce::size::Size;
use crate::defects::reduce::strategy::Freedom;
use crate::defects::reduce::{Plan, Reduction, reduce};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find_working, known_profiles};
use msf_support::duration::format_duration;
use msf_support::stderr::say;
use msf_support::storage::file::is_stream;
use msf_support::storage::{can_write, write_atomically};

/// CPU time of each run, unless the user says otherwise.
const LIMIT: Duration = Duration::from_secs(5);

/// With a budget, no attempt begins in the last so many limits, or in its second half. That leaves
/// time to verify the result.
const LIMITS_TO_VERIFY: u32 = 3;

/// The solvers, the pool and the limits of a reduction.
#[derive(Clone, Copy)]
struct Workshop<'a> {
    args: &'a Request,
    input: &'a Script,
    /// The part of the input that is reduced.
    script: &'a Script,
    /// What is known, and must not occur.
    known: &'a [Pattern],
    /// The file's text.
    text: &'a str,
    /// The dialect of the file.
    detected: Dialect,
    meter: &'a Meter,
    log: &'a RunLog,
    pool: &'a rayon::ThreadPool,
    /// It is also set at the end of the budget.
    interrupt: &'a Interrupt,
    /// No attempt begins after this.
    last_attempt: Option<Instant>,
    /// On a terminal, one line says where it stands.
    console: &'a Console,
}

/// Reduces the file.
pub(crate) fn run(args: &Request, interrupt: &Interrupt) -> anyhow::Result<Reduced> {
    check_limits(args)?;
    check_trusted(args)?;
    let Some(budget) = args.budget else { return reduce_file(args, None, interrupt) };

    let to_verify = args.limit().saturating_mul(LIMITS_TO_VERIFY).min(budget / 2);
    let deadline = Instant::now().checked_add(budget);
    let last_attempt = deadline.and_then(|deadline| deadline.checked_sub(to_verify));
    let reduced = interrupt.until(deadline, |halt| reduce_file(args, last_attempt, halt));

    let has_come = |time: Option<Instant>| time.is_some_and(|time| Instant::now() >= time);
    match reduced {
        _ if interrupt.is_set() => reduced,
        Ok(reduced) if has_come(last_attempt) => Ok(reduced.stopped_by_budget()),
        Err(error) if has_come(deadline) && exit::code(&error) == Status::Interrupted.code() => {
            bail!(
                "--budget {} ended before the input was checked: raise it, or lower --limit",
                format_duration(budget)
            )
        }
        reduced => reduced,
    }
}

fn reduce_file(
    args: &Request,
    last_attempt: Option<Instant>,
    interrupt: &Interrupt,
) -> anyhow::Result<Reduced> {
    // A user's command may well take a log.
    let is_command = matches!(args.keep, Goal::Script(_));
    let text = if is_command { read_unchanged(&args.file)? } else { read(&args.file)? };
    let known = patterns_at(&args.known)?;
    let script = input::script(args, &text, &known, interrupt)?;
    // What cannot be written must show now, not after the runs.
    args.out.as_deref().map_or(Ok(()), can_write)?;
    let pool = msf_support::threads::thread_pool(args.jobs.get())?;
    let shop = Workshop {
        args,
        input: &script,
        script: &script,
        known: &known,
        text: &text,
        detected: dialect_of(&args.file, &text),
        meter: &Meter::default(),
        log: &RunLog::default(),
        pool: &pool,
        interrupt,
        last_attempt,
        console: &if is_terminal() { Console::new(0) } else { Console::silent() },
    };
    let reduced = shop.keep();
    shop.console.close();
    reduced
}

/// Refuses limits that contradict each other.
fn check_limits(args: &Request) -> anyhow::Result<()> {
    match args.confirm_limit {
        Some(confirm) if !confirm.is_zero() && confirm < args.limit() => bail!(
            "--confirm-limit {} is below --limit {}, and so would confirm nothing: raise it, or \
             use 0s to skip confirmation",
            format_duration(confirm),
            format_duration(args.limit())
        ),
        _ => Ok(()),
    }
}

/// Refuses trusted solvers where nothing would be asked of them.
fn check_trusted(args: &Request) -> anyhow::Result<()> {
    let result = args.keep == Goal::Answer(Keeps::Result);
    ensure!(
        args.trusted.is_empty() || result,
        "--trusted is for --keep result: it identifies a wrong answer"
    );
    Ok(())
}

impl Request {
    /// CPU time of each run, but for `crash`, where the crash itself decides.
    pub(crate) fn limit(&self) -> Duration {
        self.limit.unwrap_or(LIMIT)
    }

    /// CPU time of each run where an answer is kept.
    fn run_limit(&self, keeps: Keeps) -> RunLimit {
        match (self.limit, keeps) {
            (None, Keeps::Crash) => RunLimit::AboveCrash,
            _ => RunLimit::Of(self.limit()),
        }
    }
}

impl Workshop<'_> {
    fn keep(&self) -> anyhow::Result<Reduced> {
        let args = self.args;
        self.console.status("checking the input");
        match &args.keep {
            Goal::Script(command) => self.keep_exit_code(command),
            Goal::Unstable => self.keep_unstable(&self.find(&args.target)?),
            Goal::Slow | Goal::Memory => self.keep_slow(),
            Goal::Answer(Keeps::Result) if !args.trusted.is_empty() => {
                let trusted: anyhow::Result<Vec<_>> =
                    args.trusted.iter().map(|spec| self.find(spec)).collect();
                self.keep_opposed(&self.find(&args.target)?, &trusted?)
            }
            Goal::Answer(keeps) => {
                // Only `result` needs two.
                let named = args.reference.clone().unwrap_or_else(default_reference);
                let reference = (*keeps == Keeps::Result).then(|| self.find(&named)).transpose()?;
                self.keep_answer(*keeps, &self.find(&args.target)?, reference.as_ref())
            }
        }
    }

    fn name_query(&self, query: usize) {
        if let count @ 2.. = self.script.queries().count() {
            say!("{}: keeping query {} of {count}", self.args.file.display(), query + 1);
        }
    }

    fn find(&self, spec: &SolverSpec) -> anyhow::Result<InstalledProver> {
        let cache = Cache::locate()?;
        let profiles = known_profiles(self.args.profiles.as_deref(), &cache)?;
        Ok(InstalledProver::new(find_working(spec, &profiles, &cache, self.interrupt)?))
    }

    /// Whether the target would refuse the result without a logic.
    fn needs_logic(&self) -> bool {
        !matches!(self.args.keep, Goal::Script(_))
            && self.find(&self.args.target).is_ok_and(|target| target.needs_logic())
    }

    fn keep_exit_code(&self, command: &str) -> anyhow::Result<Reduced> {
        let dialect = self.args.dialect.unwrap_or(self.detected);
        let property = ExitCode::of(
            self.script,
            command,
            dialect,
            self.args.limit(),
            self.meter,
            self.interrupt,
        )?;
        ensure!(
            property.is_usable(),
            "{command}: {}, so it cannot serve as a test",
            property.kept()
        );
        let kept = format!("{command}: {}", property.kept());
        let Some(reduction) = self.reduce(&property, dialect)? else {
            bail!("{command} does not exit the same way twice")
        };
        let mut summary = self.summary(kept, &reduction);
        summary.command_said = Some(property.said());
        self.finish(&reduction, dialect, summary)
    }

    fn keep_answer(
        &self,
        keeps: Keeps,
        target: &InstalledProver,
        reference: Option<&InstalledProver>,
    ) -> anyhow::Result<Reduced> {
        let args = self.args;
        let provers = (target as &dyn Prover, reference.map(|prover| prover as &dyn Prover));
        let found = KeptAnswer::of(
            self.script,
            keeps,
            provers,
            self.args.run_limit(keeps),
            self.meter,
            self.interrupt,
        )?;
        let property = match found {
            Ok(property) => property,
            Err(answer) => {
                if let Some(refusal) = refusal(target.name(), &answer) {
                    bail!("{refusal}{}", self.fault());
                }
                let instead = match answer {
                    Answer::Timeout if args.run_limit(keeps) == RunLimit::AboveCrash => {
                        let waited = format_duration(CRASH_PATIENCE);
                        format!(" (within {waited}); if it crashes later than that, give --limit")
                    }
                    Answer::Timeout | Answer::MemoryOut => {
                        "; to keep the slowness, use --keep slow".to_owned()
                    }
                    _ => String::new(),
                };
                bail!("{} answers {answer}: there is nothing to keep{instead}", target.name())
            }
        };
        if keeps == Keeps::Result {
            self.name_query(property.query());
        }
        if let (Some(reference), Some(ignored)) = (reference, property.ignored()) {
            tracing::warn!(
                "{} is ignored, because it does not decide the script: {ignored}",
                reference.name()
            );
        }
        if property.reference_answer() == Some(property.answer()) {
            tracing::warn!(
                "both solvers answer {}: there is no wrong answer to keep",
                property.answer().name()
            );
        }
        let also = property.reference_answer().zip(reference);
        let also =
            also.map(|(answer, reference)| format!(", {} {}", reference.name(), answer.name()));
        let kept = format!("{} {}{}", target.name(), property.answer(), also.unwrap_or_default());
        let dialect = self.args.dialect.unwrap_or(target.dialect());
        let Some(reduction) = self.reduce(&property, dialect)? else {
            bail!("{} does not give the same answer twice", target.name())
        };
        let mut summary = self.summary(kept, &reduction);
        if keeps == Keeps::Crash {
            summary.crash = Some(CrashTime::of(&property, args.run_limit(keeps)));
        }
        self.finish(&reduction, dialect, summary)
    }

    /// What is wrong with the file by the standard, to stand behind a solver's word.
    fn fault(&self) -> String {
        let name = self.args.file.display().to_string();
        let fault = parse(self.text, &name, &ParseOptions::default()).err();
        fault.map_or_default(|fault| format!("; {fault}"))
    }

    fn reduce(
        &self,
        property: &dyn Property,
        dialect: Dialect,
    ) -> anyhow::Result<Option<Reduction>> {
        let args = self.args;
        let good = self.args.good.as_ref().map(|spec| self.find(spec)).transpose()?;
        let good = good.as_ref().map(|good| self.keep_good(good)).transpose()?;
        let property = &Keeping::new(property, good.as_slice());

        let bytes = AtomicUsize::new(self.text.len());
        let show = || {
            let spent = self.meter.spent();
            self.console.status(&format!(
                "reducing: {} bytes, {} solver runs, {:.0} s of CPU time",
                bytes.load(Ordering::Relaxed),
                spent.solver_calls,
                spent.solver_seconds
            ));
        };
        let keep_logic = args.keep_logic || self.needs_logic();
        let plan = Plan {
            strategy: args.strategy,
            freedom: Freedom { keep_logic, keep_names: args.keep_names },
            dialect,
            seed: args.seed,
            most_tests: args.max_tests,
            trusting: true,
            enough: &|| {
                show();
                self.last_attempt.is_some_and(|last| Instant::now() >= last)
            },
            pool: self.pool,
        };
        // That the input lacks the property may turn out only after smaller scripts were written.
        let earlier = args.out.as_ref().filter(|out| out.is_file()).map(std::fs::read).transpose();
        let earlier = earlier.context("--out names a file that cannot be read")?;
        let failure = OnceLock::new();
        let on_best = |script: &Script, size: &Size, tally: &Tally| {
            bytes.store(size.bytes, Ordering::Relaxed);
            show();
            tracing::info!(
                bytes = size.bytes,
                complexity = size.complexity,
                commands = size.commands,
                judged = tally.judged,
                "smaller"
            );
            if let Some(out) = &args.out
                && !is_stream(out)
                && let Err(error) = write_best(out, script, dialect)
            {
                failure.get_or_init(|| error);
                self.interrupt.set();
            }
        };
        let reduced = reduce(
            self.script,
            &Modulo { property, known: self.known },
            &plan,
            &on_best,
            self.interrupt,
        );
        if let Some(error) = failure.into_inner() {
            return Err(error);
        }
        match (&reduced, &args.out, earlier) {
            (Ok(None), Some(out), Some(earlier)) => write_atomically(out, &earlier)?,
            (Ok(None), Some(out), None) if out.is_file() => {
                // If `out` is a link, that is the user's.
                std::fs::remove_file(out.canonicalize()?)?;
            }
            _ => {}
        }
        Ok(reduced?
            .map(|reduction| Reduction { before: Size::of(self.input, dialect), ..reduction }))
    }
}
