//! One campaign on this machine's solvers: begun, resumed, or replayed.

use std::path::{Path, PathBuf};

use anyhow::Context;

use super::bench::{Bench, swarm};
use super::earlier::Earlier;
use super::roles::Roles;
use super::{ScreeningAsked, old_replay, seeds};
use crate::commands::console::Console;
use crate::commands::job::known::add_known;
use crate::commands::job::recorded::{load_theories, recorded};
use crate::defects::store::{Examine, Store};
use crate::fuzzing::campaign::{Campaign, CampaignError, Report, Reserve, Setup, Source, migrate};
use crate::fuzzing::config::{Config, Resolved, Screening, Settings};
use crate::fuzzing::record::format::{Aftermath, LineTable};
use crate::fuzzing::record::{
    Journal, OBSERVATION_LOG, ObservationLog, Recorder, TOLD, migrated, read_lines, read_screening, read_seeds,
    read_summary, write_screening,
};
use crate::fuzzing::search::Strategy;
use crate::smt::generator::stringfuzz::Stringbreak;
use crate::smt::generator::{Generator, Grammar, graded, grammar, is_about_strings};
use crate::smt::smtlib::fragment::Fragment;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::{Interrupt, Limits, inherited_limits_below};
use crate::solvers::trace;
use crate::support::storage::{RecordError, RunDirectory, names};
use crate::support::threads::thread_pool;

/// What a campaign is to be, before solvers are asked.
#[derive(Clone, Debug)]
pub(crate) struct Asked<'a> {
    /// What was said of it; defaults fill the rest.
    pub(crate) settings: Settings,
    /// What was said of its screening.
    pub(crate) screening: ScreeningAsked,
    /// The paths of `--known`, whose causes a new run leaves out.
    pub(crate) known: &'a [PathBuf],
    /// A file of further solver profiles.
    pub(crate) profiles: Option<&'a Path>,
    /// Evaluations in flight.
    pub(crate) jobs: usize,
    /// The part of a budget of wall time that is kept for what comes after the search.
    pub(crate) reserve: Reserve,
}

impl Asked<'_> {
    /// With the defaults of a user's new run. A run that is resumed goes on as it began.
    pub(crate) fn with_defaults(mut self) -> Self {
        let Settings { variant, seeds, mutators, crossover, mutation, stagnation, .. } = &self.settings;
        // These steer `diverse` as they did in a release, and would have little effect on `work`.
        let steers = seeds.is_some() || mutators.is_some() || crossover.or(*mutation).is_some() || stagnation.is_some();
        self.screening.chooses_variant = variant.is_none() && !(steers && self.screening.objectives.is_empty());
        let defaults = self.settings.unless_told();
        Asked { settings: self.settings.or(defaults), ..self }
    }
}

/// An error as the cause that it is, which the exit code depends on.
pub(crate) fn cause(error: CampaignError) -> anyhow::Error {
    match error {
        CampaignError::Record(error) => error.into(),
        CampaignError::Evaluate(error) => error.into(),
        CampaignError::Oracle(error) => error.into(),
        error @ CampaignError::Checkpoint(_) => error.into(),
    }
}

/// What a campaign of either kind works with.
struct Ground<'a> {
    config: &'a Config,
    screening: &'a Screening,
    lines: &'a LineTable,
    seeds: &'a [(String, Script)],
    jobs: usize,
    reserve: Reserve,
    interrupt: &'a Interrupt,
    console: &'a Console,
}

impl Ground<'_> {
    fn setup<T>(&self, source: Source<'_>, work: impl FnOnce(Setup<'_>) -> anyhow::Result<T>) -> anyhow::Result<T> {
        let resolved =
            self.config.resolved.as_ref().context("the configuration does not say what the solvers accept")?;
        let fragment = fragment(resolved)?;
        let is_stringbreak = self.config.variant.strategy() == Strategy::SingleObjective && is_about_strings(&fragment);
        let grammar: Box<dyn Grammar> =
            if is_stringbreak { Box::new(Stringbreak::new(&fragment)) } else { grammar(&fragment) };
        let swarm =
            self.config.variant.uses_swarm().then(|| swarm(&self.config.generator, &fragment, self.config.seed));
        let fresh: &dyn Generator = swarm.as_deref().unwrap_or(grammar.as_ref());
        let pool = thread_pool(self.jobs)?;
        let Config { target, reference, seed, .. } = self.config;
        let variant = self.screening.variant_name(self.config);
        self.console.title(&format!("{target} against {reference}, {variant}, seed {seed}"));
        work(Setup {
            config: self.config,
            fragment: &fragment,
            fresh,
            grammar: grammar.as_ref(),
            dialect: resolved.target_dialect,
            seeds: self.seeds,
            lines: self.lines,
            source,
            reserve: self.reserve,
            similarity: &trace::similarity,
            pool: &pool,
            interrupt: self.interrupt,
            monitor: self.console,
        })
    }
}

fn fragment(resolved: &Resolved) -> anyhow::Result<Fragment> {
    let rejected = resolved.rejected.iter().map(String::as_str);
    Ok(Fragment::for_pair(rejected, &[resolved.target_dialect, resolved.reference_dialect], &resolved.logic)?)
}

/// Begins a campaign, recorded in `out`.
pub(crate) fn begin(asked: Asked<'_>, out: &Path, interrupt: &Interrupt, console: &Console) -> anyhow::Result<Report> {
    let Asked { settings, screening, known, profiles, jobs, reserve } = asked;
    let mut earlier = Earlier::at(known)?;
    let mut config = Config::resolve(Settings { seed: settings.seed.or(earlier.next_seed), ..settings })?;
    load_theories(&config)?;
    // Whatever the user got wrong must not leave a folder in the way of the next try, so that it is made last.
    RunDirectory::check_free(out)?;
    let has_ladder = screening.has_ladder(&config)?;
    let roles = Roles::find(&config, &screening.further_references, profiles, interrupt)?;
    let counts_work = [&roles.target, &roles.reference].iter().all(|it| it.statistics_question().is_some());
    let (variant, objectives) = (screening.variant(&config, counts_work)?, screening.objectives.clone());
    warn_of_inherited_limits(&config, console);
    roles.pin(&mut config);
    config.instrumented = Some(roles.instrumented_name());
    config.observe_soft_limit = Some(roles.soft_limit(&config)?);
    let resolved = roles.resolved(&config);
    let accepted = fragment(&resolved)?;
    config.resolved = Some(resolved);
    if config.crowding() != config.variant.crowding() {
        let solver = roles.traced(config.observe_runs).label();
        console.say(&format!("{solver} writes no trace: crowding is by distance between objectives"));
    }
    let seeds = match &config.seeds {
        Some(folder) => seeds::read(folder, &accepted, console)?,
        None => Vec::new(),
    };
    let (notes, lines, environment) = (roles.notes().to_vec(), roles.lines(), roles.environment(jobs));
    let further_references = roles.further_names(&screening.further_references);
    let bench = Bench::new(roles, &config, jobs)?;
    let mut store = Store::new(out, bench.session.setting());
    known.iter().try_for_each(|path| add_known(&mut store, path))?;
    let ladder = has_ladder.then(|| bench.calibrated(&config, interrupt)).transpose()?;
    let scheduled = has_ladder && graded::is_scheduled(&config.generator);
    let small_slots = if has_ladder && !scheduled { bench.small_slots(config.population) } else { 0 };
    let unknown_counts = has_ladder && store.setting().has_versions;
    let ranks_by_difference = has_ladder && config.variant.needs().reference && !config.variant.is_frugal();
    let screening = Screening {
        variant: variant.map(|it| it.name.to_owned()),
        objectives: screening.objective_names(),
        compares_work: variant.map_or(ranks_by_difference, |it| it.compares_work),
        further_references,
        small_slots: variant.map_or(small_slots, |it| small_slots.div_ceil(it.small_one_in)),
        small_skipped: earlier.small_scripts,
        scheduled,
        unknown_counts,
        ladder,
    };
    let bench = bench.with_ladder(&screening, interrupt);
    earlier.recheck(&mut store, &bench.session, interrupt)?;
    let directory = RunDirectory::create(out)?;
    for note in &notes {
        console.say(note);
    }
    Journal::open(&directory)?;
    write_screening(&directory, &screening)?;
    earlier.write(&directory)?;
    store.save()?;
    let known = store.known();
    if !known.is_empty() {
        console.say(&format!("known, and not reported: {}", known.join("; ")));
    }
    let ground = Ground {
        config: &config,
        screening: &screening,
        lines: &lines,
        seeds: &seeds,
        jobs,
        reserve,
        interrupt,
        console,
    };
    ground.setup(bench.source(), |setup| {
        let texts = seeds::texts(&seeds);
        let recorder = Recorder::create(directory, &config, &environment, &lines, &texts)?;
        Campaign::new(setup, recorder).with_objectives(&objectives).examined_by(&bench.session).run().map_err(cause)
    })
}

/// Says so if the session's own limits would end solver runs before ours do.
fn warn_of_inherited_limits(config: &Config, console: &Console) {
    let longest = config.limit.max(config.confirm.limit);
    if let Some(warning) = inherited_limits_below(&Limits::cpu(longest.as_secs_f64())) {
        console.say(&format!("warning: {warning}"));
    }
}

/// Goes on with the campaign that is recorded in `root`.
pub(crate) fn resume(
    asked: Asked<'_>,
    root: &Path,
    interrupt: &Interrupt,
    console: &Console,
) -> anyhow::Result<Report> {
    let Asked { settings, screening, profiles, jobs, reserve, .. } = asked;
    let (before, environment) = recorded(root)?;
    let asks_released_variant = settings.variant.is_some() && screening.variant.is_none();
    let config = settings.resuming(&before)?;
    load_theories(&config)?;
    let directory = RunDirectory::open(root)?;
    let as_begun = read_screening(root)?;
    screening.check_same_as(&as_begun)?;
    // This is no error, because `diverse` was the name of a release's default.
    if asks_released_variant && let Some(name) = &as_begun.variant {
        console.say(&format!("warning: the run began with the variant {name} and keeps it; diverse needs a new run"));
    }
    screening.check_objectives(&as_begun)?;
    let roles = Roles::find(&config, &as_begun.further_references, profiles, interrupt)?;
    warn_of_inherited_limits(&config, console);
    roles.check_same_as(&environment)?;
    let (lines, seeds) = (read_lines(root)?, seeds::parse_recorded(&read_seeds(root)?)?);
    anyhow::ensure!(
        roles.lines().has_same_lines(&lines),
        "the instrumented solver is not the build that the run began with: its lines differ; build the same \
         sources with the same compiler, or begin a new run"
    );
    Journal::open(&directory)?;
    let bench = Bench::new(roles, &config, jobs)?.with_ladder(&as_begun, interrupt);
    let ground = Ground {
        config: &config,
        screening: &as_begun,
        lines: &lines,
        seeds: &seeds,
        jobs,
        reserve,
        interrupt,
        console,
    };
    ground.setup(bench.source(), |setup| {
        let directory =
            if migrated::lacks_scripts(root)? { migrate(setup, directory).map_err(cause)? } else { directory };
        let (recorder, checkpoint) = Recorder::resume(directory, &config)?;
        recorder.notes().iter().for_each(|note| console.warn(note));
        let checkpoint = checkpoint.unwrap_or_else(|error| {
            console.warn(&format!("{error}; going through the recorded evaluations instead"));
            tracing::info!(target: TOLD, %error, "the checkpoint is of no use");
            None
        });
        let campaign = Campaign::resumed(setup, recorder, checkpoint.as_ref()).map_err(cause)?;
        campaign.with_objectives(&screening.objectives).examined_by(&bench.session).run().map_err(cause)
    })
}

/// Runs the campaign that is recorded in `root` again on its recorded evaluations; the new record goes to `out`.
pub(crate) fn replay(
    jobs: usize,
    root: &Path,
    out: &Path,
    interrupt: &Interrupt,
    console: &Console,
) -> anyhow::Result<Report> {
    let (config, mut environment) = recorded(root)?;
    load_theories(&config)?;
    let (lines, texts) = (read_lines(root)?, read_seeds(root)?);
    let seeds = seeds::parse_recorded(&texts)?;
    let log = ObservationLog::read(&root.join(names::OBSERVATIONS).join(OBSERVATION_LOG))?;
    let screening = read_screening(root)?;
    ScreeningAsked::default().check_objectives(&screening)?;
    let directory = RunDirectory::create(out)?;
    Journal::open(&directory)?;
    write_screening(&directory, &screening)?;
    let Aftermath { triage, hunt, .. } = read_summary(root)?.map(|summary| summary.aftermath).unwrap_or_default();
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
    environment.jobs = jobs;
    let ground = Ground {
        config: &config,
        screening: &screening,
        lines: &lines,
        seeds: &seeds,
        jobs,
        reserve: Reserve::default(),
        interrupt,
        console,
    };
    ground.setup(Source::Replay(&log), |setup| {
        let recorder = Recorder::create(directory, &config, &environment, &lines, &texts)?;
        if migrated::is_migrated(root) {
            drop(recorder);
            return old_replay::take_over(setup, &log, out);
        }
        match Campaign::new(setup, recorder).run() {
            Err(CampaignError::Record(RecordError::NotRecorded { .. } | RecordError::NoSimilarity { .. }))
                if migrated::lacks_scripts(root)? =>
            {
                old_replay::take_over(setup, &log, out)
            }
            ended => ended.map_err(cause),
        }
    })
}
