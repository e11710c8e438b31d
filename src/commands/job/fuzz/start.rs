//! One run on this machine's solvers: begun, resumed, or replayed.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use super::earlier::Earlier;
use super::roles::Roles;
use super::seeds;
use crate::commands::console::Console;
use crate::commands::job::input::load_theories;
use crate::commands::job::known::add_known;
use crate::commands::job::recorded::recorded;
use crate::commands::job::solvers::open_explainer;
use crate::defects::store::import::Scope;
use crate::defects::store::{Examine, Store};
use crate::fuzzing::bench::Bench;
use crate::fuzzing::config::{RunConfig, RunOptions};
use crate::fuzzing::record::blocks::{read_code, write_code};
use crate::fuzzing::record::format::{Aftermath, LineTable};
use crate::fuzzing::record::{
    Journal, OBSERVATION_LOG, ObservationLog, Recorder, TOLD, check_screening, read_lines,
    read_seeds, read_summary,
};
use crate::fuzzing::run::{
    Clock, Extensions, FuzzRun, FuzzRunError, Generators, Report, Setup, Source, fragment_of,
    restore,
};
use crate::fuzzing::search::reach::CodeMap;
use crate::fuzzing::vocabulary::Answers;
use crate::migrations::{self, run_with_candidates};
use msf_smt::generator::general::General;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::{Breakpoints, Interrupt, Limits, inherited_limits_below};
use msf_support::storage::{RunDirectory, names};
use msf_support::threads::thread_pool;

/// What a run is to be, before solvers are asked.
#[derive(Clone, Debug)]
pub(crate) struct Asked<'a> {
    /// What was said of it; defaults fill the rest.
    pub(crate) options: RunOptions,
    pub(crate) extensions: Extensions,
    /// The paths of `--known`, whose causes a new run leaves out.
    pub(crate) known: &'a [PathBuf],
    pub(crate) scope: Scope,
    /// A file of further solver profiles.
    pub(crate) profiles: Option<&'a Path>,
    /// How many solvers may run at once.
    pub(crate) jobs: NonZeroUsize,
    /// Whether the run completes the reports of its defects.
    pub(crate) triages: bool,
    /// Whether it checks its suspect answers.
    pub(crate) hunts: bool,
}

/// What a run of any kind works with.
struct Ground<'a> {
    asked: &'a Asked<'a>,
    root: &'a Path,
    config: &'a RunConfig,
    lines: &'a LineTable,
    code: Option<&'a CodeMap>,
    seeds: &'a [(String, Script)],
    interrupt: &'a Interrupt,
    console: &'a Console,
}

impl Ground<'_> {
    fn setup<T>(
        self,
        general: General,
        breakpoints: Option<&Breakpoints>,
        source: Source<'_>,
        work: impl FnOnce(Setup<'_>) -> anyhow::Result<T>,
    ) -> anyhow::Result<T> {
        let config = self.config;
        let fragment = fragment_of(config)?;
        let generators = Generators::of(config, &fragment, general);
        let RunConfig { target, reference, variant, seed, .. } = config;
        let title = format!("{target} against {reference}, {}, seed {seed}", variant.label());
        self.console.title(&title);
        work(Setup {
            config,
            extensions: &self.asked.extensions,
            fragment: &fragment,
            fresh: generators.fresh(),
            general: &generators.general,
            grammar: generators.grammar.as_ref(),
            dialect: config.dialect(),
            seeds: self.seeds,
            is_generated: Earlier::is_generated(self.root, config),
            lines: self.lines,
            code: self.code,
            breakpoints,
            source,
            pool: &thread_pool(self.asked.jobs.get())?,
            interrupt: self.interrupt,
            monitor: self.console,
        })
    }
}

/// Begins a run, recorded in `out`.
pub(crate) fn begin(
    asked: &Asked<'_>,
    out: &Path,
    interrupt: &Interrupt,
    console: &Console,
) -> anyhow::Result<Report> {
    let Asked { options, extensions, .. } = asked;
    let jobs = asked.jobs.get();
    let mut earlier = Earlier::at(asked.known, asked.scope)?;
    let seed = options.seed.or(earlier.next_seed);
    let mut config = RunConfig::resolve(RunOptions { seed, ..options.clone() })?;
    if config.added != extensions.names() {
        console.warn(
            "warning: the configuration names parts that a program had added; this run does \
             without them",
        );
        config.added = extensions.names();
    }
    load_theories(&config.theories)?;
    // Whatever the user got wrong must not leave a folder in the way of the next try, so that it is
    // made last.
    RunDirectory::check_free(out)?;
    config.check_new()?;
    let roles = Roles::find(&config, asked.profiles, interrupt)?;
    let set_up = Clock::start();
    complete(&mut config, &roles, console)?;
    let accepted = fragment_of(&config)?;
    extensions.check_generators(&accepted)?;
    let seeds = match &config.seeds {
        Some(folder) => seeds::read(folder, &config, &accepted, console)?,
        None => Vec::new(),
    };
    let (notes, lines, environment) = (roles.notes.clone(), roles.lines(), roles.environment(jobs));
    let mut bench = roles.into_bench(&config, jobs)?;
    let mut store = Store::new(out, bench.session.setting());
    for path in asked.known {
        add_known(&mut store, path, asked.scope, bench.session.builds.name_own())?;
    }
    let mut answers = Answers::default();
    let (general, code) = bench.prepare(&config, &mut answers, interrupt)?;
    config.screening = config
        .screens
        .then(|| bench.calibrated(&config, &general, earlier.small_scripts, interrupt))
        .transpose()?;
    let mut bench = bench.screening(&config, interrupt);
    add_explainer(&mut bench, &config, asked, interrupt)?;
    earlier.recheck(&mut store, &bench.session, interrupt)?;
    let outdated = earlier.outdated_patterns(&store)?;
    config.known.retain(|text| !outdated.contains(text));
    bench.session.set_known(config.known_patterns());
    store.set(bench.session.setting());
    earlier.take_over_templates(&mut store)?;
    let seeds = seeds::with_inherited(seeds, &earlier, &config, &accepted, console)?;
    let directory = RunDirectory::create(out)?;
    for note in &notes {
        console.say(note);
    }
    Journal::open(&directory)?;
    earlier.write(&directory)?;
    answers.write(&directory)?;
    write_code(&directory, code.as_ref())?;
    store.save()?;
    let known = store.known();
    if !known.is_empty() {
        console.say(&format!("known, and not reported: {}", known.join("; ")));
    }
    let (config, lines, seeds) = (&config, &lines, &seeds);
    let code = code.as_ref();

    let ground = Ground { asked, root: out, config, lines, code, seeds, interrupt, console };
    ground.setup(general, bench.breakpoints.as_ref(), bench.source(config, asked.hunts), |setup| {
        let recorder =
            Recorder::begin(directory, config, &environment, lines, &seeds::texts(seeds))?;
        run_with_candidates(FuzzRun::new(setup, recorder).after(&set_up))
            .map_err(FuzzRunError::into_cause)
    })
}

/// Adds to a new run's configuration what its solvers decide.
fn complete(config: &mut RunConfig, roles: &Roles, console: &Console) -> anyhow::Result<()> {
    warn_of_inherited_limits(config, console);
    roles.pin(config);
    config.instrumented = Some(roles.instrumented_name());
    config.observe_soft_limit = Some(roles.soft_limit(config)?);
    config.resolved = Some(roles.resolved(config));
    if config.crowds_by_traces() != config.variant.uses_traces() {
        let solver = roles.traced(config.observe_runs).label();
        console
            .say(&format!("{solver} writes no trace: crowding is by distance between objectives"));
    }
    Ok(())
}

/// Lets a run that confirms and triages defects also explain them.
fn add_explainer(
    bench: &mut Bench,
    config: &RunConfig,
    asked: &Asked<'_>,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    if asked.triages && config.confirm.enabled {
        bench.session.explainer = open_explainer(&bench.session, asked.profiles, interrupt)?;
    }
    Ok(())
}

/// Says so if the session's own limits would end solver runs before ours do.
fn warn_of_inherited_limits(config: &RunConfig, console: &Console) {
    let longest = config.limit.max(config.confirm.limit);
    if let Some(warning) = inherited_limits_below(&Limits::cpu(longest.as_secs_f64())) {
        console.say(&format!("warning: {warning}"));
    }
}

/// Goes on with the run that is recorded in `root`.
pub(crate) fn resume(
    asked: &Asked<'_>,
    root: &Path,
    interrupt: &Interrupt,
    console: &Console,
) -> anyhow::Result<Report> {
    let (before, environment) = recorded(root)?;
    check_screening(&before, root)?;
    let config = asked.options.clone().resuming(&before)?;
    load_theories(&config.theories)?;
    let directory = RunDirectory::open(root)?;
    asked.extensions.check_same_as(&config.added)?;
    let roles = Roles::find(&config, asked.profiles, interrupt)?;
    let set_up = Clock::start();
    warn_of_inherited_limits(&config, console);
    roles.check_same_as(&environment)?;
    let (lines, seeds) = (read_lines(root)?, seeds::parse_recorded(&read_seeds(root)?)?);
    anyhow::ensure!(
        roles.lines().has_same_lines(&lines),
        "the instrumented solver is not the build that the run began with: its lines differ; \
         build the same sources with the same compiler, or begin a new run. For a run on Z3 from \
         before version 0.8.0, set its solvers up in a new MULSTRINGFUZZ_CACHE, with \
         MULSTRINGFUZZ_UNITY=0"
    );
    Journal::open(&directory)?;
    let mut bench = roles.into_bench(&config, asked.jobs.get())?.screening(&config, interrupt);
    let code = read_code(root)?;
    let general =
        bench.prepare_again(&config, &mut Answers::read(root), code.as_ref(), interrupt)?;
    add_explainer(&mut bench, &config, asked, interrupt)?;
    let code = code.as_ref();
    let (config, lines, seeds) = (&config, &lines, &seeds);

    let ground = Ground { asked, root, config, lines, code, seeds, interrupt, console };
    ground.setup(general, bench.breakpoints.as_ref(), bench.source(config, asked.hunts), |setup| {
        let directory =
            migrations::upgrade_checkpoint(setup, directory).map_err(FuzzRunError::into_cause)?;
        let (mut recorder, checkpoint) = Recorder::reopen(directory, config)?;
        recorder.notes().iter().for_each(|note| console.warn(note));
        let checkpoint = checkpoint.unwrap_or_else(|error| {
            console.warn(&format!("{error}; going through the recorded evaluations instead"));
            tracing::info!(target: TOLD, %error, "the checkpoint is of no use");
            None
        });
        let state = restore::resumed(checkpoint.as_ref(), &setup, &mut recorder);
        state
            .and_then(|state| {
                run_with_candidates(FuzzRun::in_state(setup, recorder, state).after(&set_up))
            })
            .map_err(FuzzRunError::into_cause)
    })
}

/// Repeats the run that is recorded in `root` on its recorded evaluations; the new record
/// goes to `out`.
pub(crate) fn replay(
    asked: &Asked<'_>,
    root: &Path,
    out: &Path,
    interrupt: &Interrupt,
    console: &Console,
) -> anyhow::Result<Report> {
    let (config, mut environment) = recorded(root)?;
    check_screening(&config, root)?;
    load_theories(&config.theories)?;
    let (lines, texts) = (read_lines(root)?, read_seeds(root)?);
    let seeds = seeds::parse_recorded(&texts)?;
    let log = ObservationLog::read(&root.join(names::OBSERVATIONS).join(OBSERVATION_LOG))?;
    asked.extensions.check_objectives(&config.added)?;
    let code = read_code(root)?;
    let code = code.as_ref();
    let directory = RunDirectory::create(out)?;
    Journal::open(&directory)?;
    write_code(&directory, code)?;
    let Aftermath { triage, hunt, .. } =
        read_summary(root)?.map_or_default(|summary| summary.aftermath);
    for found in [("triage", triage), ("hunt", hunt)] {
        if let (what, Some(place)) = found {
            let place = root.join(place);
            console.warn(&format!(
                "a replay repeats the search alone: what the run's {what} found is in {}",
                place.display()
            ));
        }
    }
    environment.command = std::env::args().collect();
    environment.jobs = asked.jobs.get();
    let general = General::unasked(&config.generator, &fragment_of(&config)?);
    let (config, lines, seeds) = (&config, &lines, &seeds);

    let ground = Ground { asked, root, config, lines, code, seeds, interrupt, console };
    ground.setup(general, None, Source::Replay(&log), |setup| {
        migrations::replay(
            setup,
            &log,
            Recorder::begin(directory, config, &environment, lines, &texts)?,
        )
    })
}
