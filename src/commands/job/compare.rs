//! A comparison: a user's queries on two solvers, and the causes of what has become worse.

mod explanation;
mod folder;
mod queries;
mod rounds;
mod solvers;

use std::collections::BTreeSet;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use crate::commands::console::Console;
use crate::commands::gate::{Gate, describe_gap};
use crate::defects::compare::{Compared, Pair, Row, Verdict};
use crate::defects::oracle::queries::NO_QUERY;
use crate::defects::reports::Stopped;
use folder::Folder;
pub(crate) use folder::pages;
use msf_smt::text::log::find_origin;
use msf_solvers::solver::process::{Interrupt, Scratch};
use msf_solvers::solver::profile::SolverSpec;
use msf_support::note;
use msf_support::offer::Offer;
use msf_support::threads::thread_pool;
use rounds::Rounds;
use solvers::Build;

/// Elapsed time for the explanations if there is no budget. One large query can take hours to
/// reduce.
const EXPLAINING_TIME: Duration = Duration::from_mins(5);

#[derive(Clone, Debug)]
pub(crate) struct CompareRequest {
    /// Scripts, and folders of scripts.
    pub(crate) inputs: Vec<PathBuf>,
    pub(crate) solvers: Pair<SolverSpec>,
    /// CPU time of each run.
    pub(crate) limit: Duration,
    /// Elapsed time of all work.
    pub(crate) budget: Option<Duration>,
    pub(crate) jobs: NonZeroUsize,
    /// Earlier comparisons, and whatever a triage takes as known.
    pub(crate) known: Vec<PathBuf>,
    pub(crate) depth: Depth,
    pub(crate) out: PathBuf,
    pub(crate) profiles: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Depth {
    Verdicts,
    Causes,
}

impl CompareRequest {
    fn offer(&self, verb: &str) -> Offer {
        Offer::of_runs(verb, self.limit, self.profiles.as_deref())
            .with("--target", [&self.solvers.target])
            .with("--reference", [&self.solvers.reference])
            .with("--jobs", [self.jobs])
    }

    /// The command that continues it, with as much budget again.
    pub(crate) fn continuation(&self) -> Offer {
        self.offer("compare")
            .on(&self.inputs)
            .with_time("--budget", self.budget)
            .with_paths("--known", &self.known)
            .with_flag((self.depth == Depth::Verdicts).then_some("--no-triage"))
            .with_paths("--out", [&self.out])
    }

    /// Whether the same command has more to do if it looks for causes.
    pub(crate) fn lacks_causes(&self, compared: &Compared) -> bool {
        let has_cause = |row: &Row| row.outcome.verdict.is_loss() || row.outcome.is_for_hunt();
        self.depth == Depth::Verdicts && compared.new_regressions().any(has_cause)
    }

    /// The search that begins with the input that has the worst query, and knows the changes.
    /// `None` if the two solvers have no query in common.
    pub(crate) fn search(&self, compared: &Compared) -> Option<Offer> {
        let worst = compared.queries.iter().find(|row| row.scored_runs().is_some())?;
        let (file, _) = find_origin(&worst.file);
        let seeds = self.inputs.iter().find(|it| file.starts_with(it) || **it == worst.file)?;
        let triage = (!compared.changes.is_empty()).then(|| self.out.join(folder::TRIAGE));

        let search = self
            .offer("fuzz")
            .with("--generator", ["all"])
            .with_paths("--seeds", [seeds])
            .with_paths("--known", triage)
            .with_time("--budget", Some(Duration::from_mins(10)));
        Some(search)
    }

    /// The command that shows both solvers' whole messages on the first query.
    pub(crate) fn matrix(&self, compared: &Compared) -> Offer {
        Offer::of_runs("matrix", self.limit, self.profiles.as_deref())
            .on(compared.queries.first().map(|row| &row.file))
            .with("--solver", [&self.solvers.reference, &self.solvers.target])
    }
}

pub(crate) struct Ended {
    pub(crate) compared: Compared,
    /// A stopped comparison also has those of the same one that was finished before.
    pub(crate) has_new_regression: bool,
}

/// What `--fail-on-regression` goes by. A query on which both solvers time out is settled, and one
/// that only the reference refuses cannot be a regression.
pub(crate) fn sum_up(compared: &Compared, has_new_regression: bool) -> Gate {
    let outcomes = || compared.queries.iter().map(|row| &row.outcome);
    let refused = outcomes().filter(|it| it.is_run_by_neither()).count();
    let unchecked = outcomes().filter(|it| it.lacks_check).count();
    let unreadable = compared.left_out.iter().filter(|it| !it.reason.contains(NO_QUERY)).count();
    let unsettled = if compared.has_all_verdicts {
        "left unsettled (see the details in compare.md)"
    } else {
        "left unsettled by the budget"
    };

    let is_solved =
        |row: &Row| row.solving_seconds().is_some_and(|it| it.target.or(it.reference).is_some());

    let is_checked =
        |row: &Row| row.regression || row.outcome.verdict == Verdict::Wrong || is_solved(row);

    let gaps = [
        describe_gap(compared.count(Verdict::Unsettled), unsettled),
        describe_gap(unchecked, "with a model or optimum that could not be checked"),
        describe_gap(unreadable, "could not be read"),
        describe_gap(refused, "refused by both solvers, or crashed them"),
    ];
    Gate {
        has_found: has_new_regression,
        has_checked: compared.queries.iter().any(is_checked),
        gaps: gaps.into_iter().flatten().collect(),
    }
}

/// Compares, and writes the results after each step. `on_verdicts` gets them before the causes are
/// looked for.
pub(crate) fn run(
    request: &CompareRequest,
    on_verdicts: &mut dyn FnMut(&Compared) -> anyhow::Result<()>,
    interrupt: &Interrupt,
) -> anyhow::Result<Ended> {
    note::show_only_a_few();
    folder::check(request)?;

    // Reading a long log counts against the budget, and installing a solver does not.
    let began = Instant::now();
    let files = queries::list(request)?;
    let left = request.budget.map(|budget| budget.saturating_sub(began.elapsed()));
    let builds = Build::find_both(request, interrupt)?;
    let deadline = left.and_then(|left| Instant::now().checked_add(left));

    let folder = Folder::open(request, &builds, &files)?;
    let helpers = solvers::find_helpers(request, &builds)?;
    // This keeps the root of the scratch folders, which each run would otherwise make and remove.
    let _scratch = Scratch::new()?;
    let console = Console::new(request.jobs.get());
    let pool = thread_pool(request.jobs.get())?;
    let rounds = Rounds {
        request,
        files: &files,
        folder: &folder,
        helpers: &helpers,
        pool: &pool,
        console: &console,
        compares_rates: true,
        urgent: &BTreeSet::new(),
    };
    let why_stopped = || if interrupt.is_set() { Stopped::Interrupted } else { Stopped::Budget };

    let on_progress = |so_far: &mut Compared| {
        console.say(&format!("So far:\n{}", so_far.counts_text()));
        so_far.stopped = Some(Stopped::Interrupted);
        folder.write_progress(so_far)
    };
    let (compared, is_cut) = interrupt.until(deadline, |halt| {
        (rounds.compare(builds.map(|it| it), &on_progress, halt), halt.is_set())
    });
    console.close();

    let mut compared = compared?;
    queries::check_any_read(&compared)?;
    compared.has_all_verdicts = !is_cut || compared.count(Verdict::Unsettled) == 0;
    compared.stopped = (!compared.has_all_verdicts).then(why_stopped);

    let looks_for_causes = request.depth == Depth::Causes && compared.stopped.is_none();
    if !looks_for_causes {
        let has_new_regression = folder.write_result(&compared)?;
        on_verdicts(&compared)?;
        return Ok(Ended { compared, has_new_regression });
    }

    compared.stopped = Some(Stopped::Interrupted);
    folder.make_way_for_triage(&compared)?;
    folder.write_progress(&compared)?;
    on_verdicts(&compared)?;

    let deadline = deadline.unwrap_or_else(|| Instant::now() + EXPLAINING_TIME);
    let progress = explanation::explain(&mut compared, &rounds, &builds, deadline, interrupt)?;
    compared.stopped = (progress == explanation::Progress::Cut).then(why_stopped);

    let has_new_regression = folder.write_result(&compared)?;
    Ok(Ended { compared, has_new_regression })
}
