//! What a run does with the scripts on which a solver may be wrong: a hunt of its own.

use std::collections::{BTreeSet, VecDeque};
use std::num::NonZeroUsize;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::Context;
use parking_lot::Mutex;

use super::afterwards::Share;
use super::earlier::Earlier;
use super::unchecked::{Unchecked, name_of, read_outcome};
use crate::commands::console::Console;
use crate::commands::job::hunt::{Keeping, Unwatched, Watch, hunted};
use crate::commands::job::input::read_script;
use crate::commands::job::recorded::{load_theories, recorded};
use crate::commands::job::solvers::verifiers;
use crate::defects::hunt::choices::Minimise;
use crate::defects::hunt::outcome::{Outcome, names as hunt_names};
use crate::defects::hunt::source::Themselves;
use crate::defects::hunt::{Plan, Position, Screening, Tally};
use crate::defects::oracle::model::remove_printing;
use crate::defects::oracle::model_search;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::shape::shape;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::SuspectRow;
use crate::fuzzing::record::suspect_path;
use crate::fuzzing::run::{Among, CheckSuspects};
use msf_smt::operator::storm::Bounds;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, known_profiles};
use msf_support::number::counted;
use msf_support::stderr::say;
use msf_support::storage::names;

/// CPU time for one suspect beside the search. Only a finding takes that long, to be minimised.
const MOST_FOR_ONE: Duration = Duration::from_mins(1);
/// The queue of suspects is sorted again after this time, so that a new crash overtakes it. A night
/// has too many suspects to do that for each check.
const QUEUE_LIFETIME: Duration = Duration::from_secs(10);

/// Checks the suspects of a run while it searches.
pub(super) struct SuspectChecks<'a> {
    root: &'a Path,
    profiles: Option<&'a Path>,
    console: &'a Console,
    progress: Mutex<Progress<'a>>,
}

#[derive(Default)]
struct Progress<'a> {
    /// It is opened for the first check.
    hunt: Option<RunsHunt<'a>>,
    queue: VecDeque<SuspectRow>,
    /// Those of the queue that need a check to get a probable cause.
    urgent: BTreeSet<u32>,
    sorted_at: Option<Instant>,
    /// The suspects that this process has tried. The hunt does not list one that it cannot ask
    /// about.
    tried: BTreeSet<u32>,
}

impl Progress<'_> {
    fn has_next(&self, among: Among) -> bool {
        self.queue.front().is_some_and(|row| among == Among::All || self.urgent.contains(&row.id))
    }

    fn take_next(&mut self, among: Among, root: &Path) -> anyhow::Result<Option<SuspectRow>> {
        if !self.has_next(among) || self.sorted_at.is_none_or(|it| it.elapsed() > QUEUE_LIFETIME) {
            let unchecked = Unchecked::read(root)?;
            self.queue = unchecked.suspects.into();
            self.urgent = unchecked.urgent;
            self.queue.retain(|row| !self.tried.contains(&row.id));
            self.sorted_at = Some(Instant::now());
        }

        let next = if self.has_next(among) { self.queue.pop_front() } else { None };
        self.tried.extend(next.as_ref().map(|row| row.id));
        Ok(next)
    }
}

impl<'a> SuspectChecks<'a> {
    pub(super) fn new(root: &'a Path, profiles: Option<&'a Path>, console: &'a Console) -> Self {
        SuspectChecks { root, profiles, console, progress: Mutex::default() }
    }
}

impl CheckSuspects for SuspectChecks<'_> {
    fn check_next(&self, among: Among, interrupt: &Interrupt) -> anyhow::Result<Option<f64>> {
        let mut progress = self.progress.lock();
        let Some(next) = progress.take_next(among, self.root)? else { return Ok(None) };

        let hunt = match &mut progress.hunt {
            Some(hunt) => hunt,
            unopened => unopened.insert(RunsHunt::open(self.root, self.profiles)?),
        };
        let share = Share { cpu: MOST_FOR_ONE, deadline: None, jobs: NonZeroUsize::MIN };
        let (before, after) = hunt.check(&[next], share, self, interrupt)?;

        // The finding may give a probable cause to most of the queue.
        if after.findings != before.findings {
            progress.sorted_at = None;
        }
        if let Some(failures) = describe_failures(self.root, &before, &after) {
            self.console.warn(&failures);
        }
        Ok(Some(after.spent().saturating_sub(before.spent()).as_secs_f64()))
    }

    fn seconds_spent(&self) -> f64 {
        read_outcome(self.root).map_or(0.0, |outcome| outcome.tally.spent().as_secs_f64())
    }
}

impl Watch for SuspectChecks<'_> {
    // They are about all checks together, so they would be repeated for each.
    fn warn(&self, _line: &str) {}

    fn say(&self, line: &str) {
        self.console.say(&format!("wrong result {line}"));
    }
}

/// Checks these suspects of the run in `root` within `share`, and says what is left.
///
/// # Errors
/// When a solver is missing, or results cannot be written; those of the run itself are safe
/// already.
pub(super) fn judge_suspects(
    root: &Path,
    suspects: &[SuspectRow],
    share: Share,
    profiles: Option<&Path>,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let mut hunt = RunsHunt::open(root, profiles)?;
    let (before, after) = hunt.check(suspects, share, &Unwatched, interrupt)?;

    if !interrupt.is_set() {
        say_unchecked(&Unchecked::read(root)?);
    }
    if let Some(failures) = describe_failures(root, &before, &after) {
        say!("{failures}");
    }
    if let Some(why) = after.nothing_compared() {
        say!("hunt: {why}");
    }
    Ok(())
}

fn describe_failures(root: &Path, before: &Tally, after: &Tally) -> Option<String> {
    let failed = after.internal_errors.len() - before.internal_errors.len();
    let folder = root.join(names::HUNT).join(names::INTERNAL_ERRORS);

    let errors = counted(failed, "internal error");
    (failed > 0).then(|| format!("hunt: {errors}, please report: {}", folder.display()))
}

pub(super) fn say_unchecked(unchecked: &Unchecked) {
    if unchecked.notable > 0 {
        let answers = counted(unchecked.notable, "suspect answer");
        say!("hunt: {answers} not checked, because the budget was used up");
    }
}

/// The hunt in a run's folder, with the run's solvers.
struct RunsHunt<'a> {
    root: &'a Path,
    config: RunConfig,
    provers: Vec<InstalledProver>,
    /// The names of the provers that only verify answers.
    helpers: Vec<String>,
    /// What the checks so far have come to.
    outcome: Outcome,
}

impl<'a> RunsHunt<'a> {
    fn open(root: &'a Path, profiles: Option<&Path>) -> anyhow::Result<Self> {
        let (config, _) = recorded(root)?;
        load_theories(&config)?;

        let (provers, helpers) =
            provers(&config.target, &config.reference, &config.further_references, profiles)?;
        Ok(RunsHunt { root, config, provers, helpers, outcome: read_progress(root)? })
    }

    /// Goes on with the hunt on these suspects. Returns its tally before and after.
    fn check(
        &mut self,
        suspects: &[SuspectRow],
        Share { cpu, deadline, jobs }: Share,
        watch: &dyn Watch,
        interrupt: &Interrupt,
    ) -> anyhow::Result<(Tally, Tally)> {
        let config = &self.config;
        let resolved = config
            .resolved
            .as_ref()
            .context("the configuration does not say what the solvers accept")?;
        let suspects = scripts(self.root, suspects, resolved.target_dialect)?;
        // Earlier scripts are no suspects any more, so the position is the first.
        let before = Outcome { position: Position::default(), ..std::mem::take(&mut self.outcome) };
        let tally_before = before.tally.clone();

        // The share is for this process: what an earlier one spent does not count.
        let budget = Some(cpu.saturating_add(before.tally.spent()));
        let pool = msf_support::threads::thread_pool(jobs.get())?;
        let plan = Plan { budget, by_seed: true, ..Plan::new(config.limit, &pool) };
        let keeping = Keeping {
            out: self.root.join(names::HUNT),
            limit: config.limit,
            minimise: Minimise::Reduction,
            bounds: Bounds::default(),
            seed: config.seed,
            before,
            helpers: self.helpers.clone(),
            is_generated: Earlier::is_generated(self.root, config),
            deadline,
        };

        let source = Themselves::new(&suspects);
        let provers: Vec<&dyn Prover> = self.provers.iter().map(|it| it as &dyn Prover).collect();
        let (outcome, result) =
            hunted(&source, &provers, &plan, &Screening::Off, keeping, watch, interrupt)?;
        result?;

        self.outcome = outcome;
        Ok((tally_before, self.outcome.tally.clone()))
    }
}

/// What the checks of earlier processes have come to.
fn read_progress(root: &Path) -> anyhow::Result<Outcome> {
    let mut outcome = read_outcome(root)?;

    // Format 1 has no shapes, by which a defect is recognised when its suspect is judged again.
    for defect in outcome.defects.iter_mut().filter(|defect| defect.shape.is_empty()) {
        let folder = defect.folder(&root.join(names::HUNT));
        let (mut script, _) = read_script(&folder.join(hunt_names::REDUCED))?;
        remove_printing(&mut script);
        defect.shape = format!("{:032x}", shape(&script));
    }
    Ok(outcome)
}

/// The scripts of these suspects, by their names.
fn scripts(
    root: &Path,
    rows: &[SuspectRow],
    dialect: Dialect,
) -> anyhow::Result<Vec<(String, Script)>> {
    let read = |row: &SuspectRow| {
        let path = suspect_path(root, row.id);
        let text = std::fs::read_to_string(&path)
            .with_context(|| format!("cannot read {}", path.display()))?;
        let name = name_of(root, row);
        let script = parse(&text, &name, &ParseOptions { dialect: Some(dialect) })?;
        anyhow::Ok((name, script))
    };
    rows.iter().map(read).collect()
}

/// Target and references, and whoever is installed to verify what they say; and the names of those
/// helpers.
fn provers(
    target: &str,
    reference: &str,
    further: &[String],
    profiles: Option<&Path>,
) -> anyhow::Result<(Vec<InstalledProver>, Vec<String>)> {
    let cache = Cache::locate()?;
    let known = known_profiles(profiles, &cache)?;
    let get = |name: &str| anyhow::Ok(find(&SolverSpec::parse(name)?, &known, &cache)?);
    let (target, reference) = (get(target)?, get(reference)?);
    let further = further.iter().filter(|name| *name != model_search::NAME).map(|name| get(name));
    let mut others = further.collect::<anyhow::Result<Vec<_>>>()?;
    let mut helpers = Vec::new();
    for verifier in verifiers(&known, &cache, [&target, &reference]) {
        if !others.iter().any(|other| other.is_same_as(&verifier)) {
            helpers.push(verifier.label());
            others.push(verifier);
        }
    }
    Ok(([target, reference].into_iter().chain(others).map(InstalledProver::new).collect(), helpers))
}
