//! The scripted evaluator, and runs with it.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use super::teacher::Teacher;
use crate::defects::oracle::ledger::{RunRow, Step};
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::{NotConfirmed, Reason, Verdict};
use crate::defects::store::{
    Confirm, Dismissal, Entry, Fact, Form, Reduced, ScriptedExaminer, Setting, Work,
};
use crate::fuzzing::config::{RunConfig, RunOptions};
use crate::fuzzing::record::format::{Environment, GenerationRow, LineTable};
use crate::fuzzing::record::{OBSERVATION_LOG, ObservationLog, Recorder, read_lines};
use crate::fuzzing::run::{
    Doing, Examiner, Extensions, FuzzRun, FuzzRunError, Monitor, Pace, Progress, Report, Setup,
    Source, restore,
};
use crate::migrations::{read_config, run_with_candidates};
use msf_smt::generator::general::General;
use msf_smt::generator::stringfuzz::Stringbreak;
use msf_smt::generator::{Generator, Grammar, Parameters, StringGenerator, Swarm};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_solvers::coverage::{LineCounts, LineSlot};
use msf_solvers::evaluate::evaluation::{BredScript, Observation, Timed};
use msf_solvers::evaluate::{Evaluate, EvaluateError};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::{TraceLines, read_trace};
use msf_support::storage::{RunDirectory, names};

/// The dialect of the scripted solver.
const DIALECT: Dialect = Dialect::SmtLib25;

/// The scripted solver has so many lines, in files of 100.
const LINES: u32 = 2000;

/// What goes wrong in the scripted evaluator.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Fault {
    /// Nothing.
    #[default]
    None,
    /// It panics on one script of five.
    Panics,
    /// The reference refuses everything.
    Refuses,
}

/// Shows what a hash says.
#[derive(Debug, Default)]
pub(crate) struct Scripted {
    /// Longest pause of an evaluation, to mix up the order in which evaluations end.
    pub(crate) pause: Duration,
    /// Whether runs that time out lose their coverage, as those whose counters come from files do.
    pub(crate) lossy: bool,
    /// Whether times are others than they would be otherwise, as a solver's are each time.
    pub(crate) unsteady: bool,
    /// What goes wrong, if something does.
    pub(crate) fault: Fault,
    /// How many evaluations were made.
    pub(crate) count: AtomicU32,
}

fn mix(value: u64) -> u64 {
    let value = (value ^ (value >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let value = (value ^ (value >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    value ^ (value >> 31)
}

fn timed(answer: Answer, cpu_seconds: f64) -> Timed {
    Timed { answer, cpu_seconds, wall_seconds: cpu_seconds, peak_memory_bytes: 1 << 20 }
}

impl Evaluate for Scripted {
    fn observe(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        let draw = |purpose: u64| mix(bred.fingerprint as u64 ^ mix(purpose));
        let fraction = |purpose: u64| (draw(purpose) >> 11) as f64 / (1_u64 << 53) as f64;
        self.count.fetch_add(1, Ordering::Relaxed);
        std::thread::sleep(self.pause.mul_f64(fraction(0)));
        assert!(self.fault != Fault::Panics || draw(6) % 5 != 0, "a fault of ours");
        if interrupt.is_set() {
            return Err(EvaluateError::Interrupted);
        }
        let target = match draw(1) % 100 {
            0..4 => timed(Answer::Rejected("(error \"no\")".into()), 0.01),
            4..14 => timed(Answer::Timeout, 5.003),
            _ if self.unsteady => timed(Answer::Sat, 5.0 * fraction(4).powi(3)),
            _ => timed(Answer::Sat, 0.1 * fraction(2).powi(3) * 50.0),
        };
        let reference = match draw(3) {
            _ if self.fault == Fault::Refuses => {
                Answer::Rejected("(error \"no such option\")".into())
            }
            draw if draw.is_multiple_of(7) => Answer::Unknown("x".into()),
            // Every so often the two contradict each other.
            draw if draw.is_multiple_of(5) => Answer::Unsat,
            _ => Answer::Sat,
        };
        let reference = timed(reference, 0.05);
        let valid = !target.answer.is_refusal();
        let lost = self.lossy && target.answer == Answer::Timeout;
        let counts: LineCounts = (0..LINES)
            .filter(|line| draw(u64::from(*line / 20) + 10) % 3 == 0)
            .map(|line| (LineSlot::new(line), 1 + draw(u64::from(line)) % 50))
            .collect();
        let log = (0..200).fold(String::new(), |log, line| {
            log + &format!("event {}\n", draw(line / 10 + 5000) % 4)
        });
        let trace = read_trace(log.as_bytes(), TraceLines::Raw, None).expect("reading from memory");
        let solver_seconds = target.cpu_seconds + reference.cpu_seconds + 0.3;
        Ok(Observation {
            target,
            reference,
            coverage: (valid && !lost).then(|| Arc::new(counts)),
            trace: valid.then(|| Arc::new(trace)),
            solver_seconds,
        })
    }

    fn glance(
        &self,
        bred: &BredScript,
        interrupt: &Interrupt,
    ) -> Result<Observation, EvaluateError> {
        let mut observation = self.observe(bred, interrupt)?;
        if observation.target.answer == Answer::Timeout {
            let solver_seconds = 1.25 + observation.reference.cpu_seconds;
            let target = timed(Answer::Timeout, 1.25);
            observation =
                Observation { target, coverage: None, trace: None, solver_seconds, ..observation };
        }
        Ok(observation)
    }

    fn limit(&self) -> Duration {
        Duration::from_secs(5)
    }
}

/// The scripted solver's lines.
pub(crate) fn lines() -> LineTable {
    LineTable {
        fingerprint: 1,
        files: (0..LINES / 100).map(|file| format!("src/file{file}.cpp")).collect(),
        file_of_slot: (0..LINES).map(|line| line / 100).collect(),
        line_of_slot: (0..LINES).map(|line| line % 100 + 1).collect(),
    }
}

/// A configuration, from TOML. It does not screen: only real solvers can calibrate the limits.
pub(crate) fn config(toml: &str) -> RunConfig {
    let asked: RunOptions = toml::from_str(toml).expect("options");
    RunConfig::resolve(RunOptions { screens: Some(false), ..asked }).expect("configuration")
}

/// A confirmation's run that takes no time. Confirmations get a share of the elapsed time, and a
/// scripted search may take only milliseconds.
pub(crate) fn instant_run() -> RunRow {
    RunRow {
        step: Step::Reference(0),
        solver: "reference".into(),
        version: "1".into(),
        command: "reference".into(),
        seed: None,
        limit_seconds: 2.0,
        timed: Timed {
            answer: Answer::Sat,
            cpu_seconds: 0.0,
            wall_seconds: 0.0,
            peak_memory_bytes: 0,
        },
    }
}

/// The verdict after one such run.
pub(crate) fn not_confirmed(reason: Reason) -> Verdict {
    let runs = vec![instant_run()];
    Verdict::NotConfirmed(Box::new(NotConfirmed { reason, runs, contradictions: vec![] }))
}

/// What a test may choose besides the configuration.
pub(crate) struct Options<'a> {
    pub(crate) jobs: usize,
    pub(crate) seeds: Vec<(String, Script)>,
    pub(crate) interrupt: Interrupt,
    pub(crate) confirm: Option<Confirm<'a>>,
    pub(crate) learn: Option<&'a Teacher>,
    pub(crate) pause: Duration,
    pub(crate) lossy: bool,
    pub(crate) unsteady: bool,
    pub(crate) fault: Fault,
}

impl Default for Options<'_> {
    fn default() -> Self {
        Options {
            jobs: 2,
            seeds: Vec::new(),
            interrupt: Interrupt::new(),
            confirm: None,
            learn: None,
            pause: Duration::ZERO,
            lossy: false,
            unsteady: false,
            fault: Fault::None,
        }
    }
}

fn environment(jobs: usize) -> Environment {
    Environment {
        version: "test".into(),
        command: vec![],
        jobs,
        machine: Machine::this(),
        following: None,
        started_at: 0,
        solvers: BTreeMap::new(),
    }
}

fn with_setup<T>(
    config: &RunConfig,
    options: &Options<'_>,
    source: Source<'_>,
    lines: &LineTable,
    work: impl FnOnce(Setup<'_>) -> T,
) -> T {
    let fragment = Fragment::paper();
    let generator: Box<dyn Grammar> = if config.variant.is_stringfuzz() {
        Box::new(Stringbreak::new(&fragment))
    } else {
        Box::new(StringGenerator::new(Parameters::random_ast(), &fragment))
    };
    let swarm = config.variant.is_ours().then(|| Swarm::new(&fragment, config.seed));
    let fresh: &dyn Generator = swarm.as_ref().map_or(generator.as_ref(), |swarm| swarm);
    let pool = rayon::ThreadPoolBuilder::new().num_threads(options.jobs).build().expect("threads");

    work(Setup {
        config,
        extensions: &Extensions::default(),
        fragment: &fragment,
        fresh,
        general: &General::unasked(&config.generator, &fragment),
        grammar: generator.as_ref(),
        dialect: DIALECT,
        seeds: &options.seeds,
        is_generated: config.seeds.is_none(),
        lines,
        code: None,
        breakpoints: None,
        source,
        pool: &pool,
        interrupt: &options.interrupt,
        monitor: &Quiet,
    })
}

fn scripted(options: &Options<'_>) -> Scripted {
    let Options { pause, lossy, unsteady, fault, .. } = *options;
    Scripted { pause, lossy, unsteady, fault, count: AtomicU32::new(0) }
}

/// Lends `work` the scripted solvers. The search waits for their examinations, so what it learns
/// depends on the evaluations alone.
fn with_solvers<T>(
    config: &RunConfig,
    options: &Options<'_>,
    evaluate: &Scripted,
    work: impl FnOnce(Source<'_>) -> T,
) -> T {
    let known = config.known_patterns();
    let teacher = options.learn.filter(|_| config.learn);

    let narrow = |entry: &Entry, work: &mut Work<'_>| {
        work.facts.push(match known.iter().find(|pattern| pattern.occurs(entry.script())) {
            Some(pattern) => Fact::Dismissed(Dismissal::Known(pattern.name.to_string())),
            None => Fact::Narrowed(Box::new(unchanged(entry))),
        });
    };
    let reduce = |entry: &Entry, work: &mut Work<'_>| {
        let unfinished = teacher.is_none();
        let reduced = Reduced { form: unchanged(entry), unfinished, ..Reduced::default() };
        work.facts.push(Fact::Reduced(Box::new(reduced)));

        if let Some(teacher) = teacher {
            teacher.teach(entry, &known, work);
        }
    };

    let solvers = ScriptedExaminer {
        setting: Setting { dialect: DIALECT, ..config.store_setting() },
        may_report_whole: false,
        narrow: &narrow,
        reduce: &reduce,
        confirm: options.confirm,
    };
    let examiner = Examiner {
        solvers: &solvers,
        learns: teacher.is_some(),
        confirms: options.confirm.is_some(),
        reports: false,
        hunts: false,
        templates: None,
        pace: Pace::BetweenGenerations,
    };
    work(Source::Solvers { evaluate, separately: None, examiner })
}

/// A candidate as it came. Without a signature, only patterns and equal shapes join it to others.
fn unchanged(entry: &Entry) -> Form {
    Form { script: entry.found.script.clone(), signature: None }
}

/// Runs from generation 0 in a new folder.
fn begin(root: &Path, setup: Setup<'_>) -> Result<Report, FuzzRunError> {
    let directory = RunDirectory::create(root)?;
    let environment = environment(setup.pool.current_num_threads());
    let recorder = Recorder::begin(directory, setup.config, &environment, setup.lines, &[])?;

    run_with_candidates(FuzzRun::new(setup, recorder))
}

/// A new run.
pub(crate) fn run(
    root: &Path,
    config: &RunConfig,
    options: &Options<'_>,
) -> Result<Report, FuzzRunError> {
    with_solvers(config, options, &scripted(options), |source| {
        with_setup(config, options, source, &lines(), |setup| begin(root, setup))
    })
}

/// Goes on with a run.
pub(crate) fn resume(
    root: &Path,
    settings: &str,
    options: &Options<'_>,
) -> Result<Report, FuzzRunError> {
    resume_counting(root, settings, options).map(|(report, _)| report)
}

/// Goes on with a run; also how many evaluations were made for that.
pub(crate) fn resume_counting(
    root: &Path,
    settings: &str,
    options: &Options<'_>,
) -> Result<(Report, u32), FuzzRunError> {
    let directory = RunDirectory::open(root)?;
    let asked: RunOptions = toml::from_str(settings).expect("options");
    let config = asked.resuming(&read_config(root)?).expect("a change that is allowed");
    let lines = read_lines(root)?;
    let evaluate = scripted(options);

    let report = with_solvers(&config, options, &evaluate, |source| {
        with_setup(&config, options, source, &lines, |setup| {
            let (mut recorder, checkpoint) = Recorder::reopen(directory, &config)?;
            let checkpoint = checkpoint.unwrap_or_default();
            let state = restore::resumed(checkpoint.as_ref(), &setup, &mut recorder)?;

            run_with_candidates(FuzzRun::in_state(setup, recorder, state))
        })
    })?;
    Ok((report, evaluate.count.into_inner()))
}

/// Replays a run.
pub(crate) fn replay(
    root: &Path,
    out: &Path,
    options: &Options<'_>,
) -> Result<Report, FuzzRunError> {
    let config = read_config(root)?;
    let lines = read_lines(root)?;
    let log = ObservationLog::read(&root.join(names::OBSERVATIONS).join(OBSERVATION_LOG))?;

    with_setup(&config, options, Source::Replay(&log), &lines, |setup| begin(out, setup))
}

/// A file of a run directory.
pub(crate) fn read(root: &Path, name: &str) -> String {
    std::fs::read_to_string(root.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// What must not depend on jobs, kills and replays: file names with their contents.
pub(crate) fn results(root: &Path) -> BTreeMap<String, String> {
    let tables = [
        names::GENERATIONS,
        names::FRONT,
        names::COVERAGE,
        names::EVALUATIONS,
        names::SUSPECT_TABLE,
    ];
    let mut results: BTreeMap<String, String> =
        tables.map(|name| (name.to_owned(), read(root, name))).into();
    for name in [names::KNOWN, "populations.csv"] {
        results
            .extend(std::fs::read_to_string(root.join(name)).map(|text| (name.to_owned(), text)));
    }
    for folder in [names::POPULATION, names::SUSPECTS] {
        for entry in std::fs::read_dir(root.join(folder)).expect("a folder of the run") {
            let path = entry.expect("entry").path();
            let name = format!("{folder}/{}", path.file_name().unwrap().to_string_lossy());
            results.insert(name, std::fs::read_to_string(&path).unwrap());
        }
    }
    results
}

/// Fails with the name of the first file that differs.
pub(crate) fn assert_same_results(one: &Path, other: &Path) {
    let (one, other) = (results(one), results(other));
    assert_eq!(one.keys().collect::<Vec<_>>(), other.keys().collect::<Vec<_>>());
    for (name, content) in &one {
        assert!(*content == other[name], "{name} differs:\n{content}\n---\n{}", other[name]);
    }
}

/// Nobody watches.
#[derive(Debug)]
struct Quiet;

impl Monitor for Quiet {
    fn job(&self, _: usize, _: Doing) {}
    fn evaluated(&self, _: &msf_solvers::evaluate::evaluation::Evaluated, _: &Progress) {}
    fn generation(&self, _: &GenerationRow, _: &Progress) {}
    fn confirmation(&self, _: u32, _: Option<&str>) {}
}
