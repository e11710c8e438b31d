//! What came of a run after its search, as its folders have it: of this process, or of an earlier
//! one.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use super::earlier::Earlier;
use super::job_summary;
use super::news::{New, Night};
use crate::commands::job::decisions::in_force;
use crate::commands::job::excuses::{Excuses, Hearings};
use crate::commands::job::recorded::{find_unchanged, read_answers, read_labels, recorded};
use crate::defects::builds::Builds;
use crate::defects::decisions::Decisions;
use crate::defects::excuse::Trial;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::identity::read_build;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::store::Store;
use crate::defects::store::views::{LIST, Tally};
use crate::fuzzing::record::format::{Aftermath, Summary};
use crate::fuzzing::record::read_summary;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_support::number::counted;
use msf_support::storage::{RunDirectory, names, read_json};

/// What no run has excused in this time after the budget counts as new.
const TIME_FOR_EXCUSES: Duration = Duration::from_mins(5);

/// What may fail a job. Nothing that is marked counts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Failures {
    /// New defects, new findings about the run's two solvers, and fixed ones that fail again.
    pub(crate) all: usize,
    /// New defects and findings in which the target is worse than the reference, and fixed defects
    /// that fail again.
    pub(crate) regressions: usize,
    /// Why the run is no pass even without any.
    pub(crate) doubts: Vec<String>,
}

/// The solvers that a run began with.
pub(super) struct Unchanged {
    pub(super) builds: Builds,
    pub(super) reference: Box<dyn Prover>,
}

impl Unchanged {
    pub(super) fn of(solvers: [Solver; 2]) -> Self {
        let [target, reference] = solvers.map(InstalledProver::new);
        Unchanged { builds: Builds::of(target), reference: Box::new(reference) }
    }
}

/// Completes a run's summary by its triage and hunt, and writes it. `tally` has the counts if the
/// store has changed since the search. The error of `solvers` says how one has changed.
pub(super) fn recount(
    run: &RunDirectory,
    summary: &mut Summary,
    tally: Option<Tally>,
    solvers: Result<Unchanged, String>,
    decisions: &Decisions,
    interrupt: &Interrupt,
) -> anyhow::Result<Failures> {
    let root = run.root();
    take_counts(summary, tally);
    let store = read_answers(root)?;
    let outcome = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT))?;
    summary.aftermath = count(root, &store, outcome.as_ref())?;

    let change = solvers.as_ref().err().cloned();
    let (builds, reference) = solvers.ok().map(|it| (it.builds, it.reference)).unzip();
    let earlier = Earlier::read(root)?;
    let labels = read_labels(root)?;
    let build = read_build(root);
    let trial = Trial { builds: builds.as_ref(), limit: recorded(root)?.0.limit, interrupt };
    let night = Night {
        run,
        hearings: Hearings {
            folder: &run.path(names::HUNT),
            store: Some(&store),
            target: &labels[0],
            build: build.as_deref(),
        },
        excuses: Excuses { earlier: &earlier, decisions, trial },
        store: &store,
        reference_label: &labels[1],
        reference: reference.as_deref(),
    };

    // The hunt of an older run has findings about helper solvers among the others.
    let found = outcome.map_or_default(|it| it.defects);
    let own: Vec<&Defect> = found.iter().filter(|it| it.accuses_one_of(&labels)).collect();
    let deadline = Instant::now() + TIME_FOR_EXCUSES;
    interrupt.until(Some(deadline), |halt| {
        let limited = night.until(halt);
        let mut news = limited.list_findings(&own);
        if summary.defects > 0 {
            news.extend(limited.list_defects()?);
        }

        summary.aftermath.excused_in = limited.list_known(&own);
        summary.aftermath.unchecked_fault = night.find_unchecked_fault();
        summary.aftermath.unverified =
            news.iter().filter_map(|it| it.newly_unverified.clone()).collect();
        let undecided = limited.find_undecided(&found);
        let doubts = change.into_iter().chain(list_doubts(summary, &store, undecided)).collect();
        conclude(summary, news, doubts, night)
    })
}

/// Why a run whose solvers have not changed is no pass.
fn list_doubts(summary: &Summary, store: &Store, undecided: Option<&Defect>) -> Vec<String> {
    let doubts = [
        summary.aftermath.unchecked_fault.as_ref().map(|it| {
            format!("a crash or a contradiction is left unchecked, {it}, which --resume checks")
        }),
        store
            .has_dropped_faults()
            .then(|| "the target has failed on more scripts than a run can keep".to_owned()),
        undecided.map(|it| {
            let number = &it.number;
            format!(
                "no solver decides the contradiction of finding {number}, which mark can accept"
            )
        }),
        summary.aftermath.unverified.first().map(|number| {
            format!(
                "nobody verifies the answer to defect {number}, so it may be a regression: set up \
                 a third solver, or mark it"
            )
        }),
        (summary.seeds_left > 0).then(|| {
            let seeds = counted(summary.seeds_left as usize, "seed");
            format!("the search did not run {seeds}, so give it a larger budget")
        }),
        store
            .find_unsettled_seed()
            .map(|it| {
                let name = &it.found.name;
                format!("a slow seed is left unexamined, candidate {name}, for lack of budget or by --no-confirm")
            }),
    ];
    doubts.into_iter().flatten().collect()
}

/// Writes both summaries.
fn conclude(
    summary: &mut Summary,
    mut news: Vec<New<'_>>,
    doubts: Vec<String>,
    Night { run, excuses, .. }: Night<'_>,
) -> anyhow::Result<Failures> {
    job_summary::write(run, summary, &news, &doubts, excuses)?;

    // This comes last, so that nothing is known of which no summary has told.
    note_reported(&mut summary.aftermath, &news);
    run.write(names::SUMMARY, &serde_json::to_vec_pretty(summary)?)?;

    news.retain(|it| it.decision.is_none());
    let regressions = news.iter().filter(|it| it.no_regression.is_none()).count();
    Ok(Failures {
        all: news.len() + excuses.earlier.returned().count(),
        regressions: regressions + excuses.earlier.regressed().count(),
        doubts,
    })
}

/// Brings a run's summary up to date after a triage. Other builds cannot judge what the run has
/// found, so its verdict then stays.
pub(in crate::commands::job) fn update_summary(
    run: &RunDirectory,
    tally: Option<Tally>,
    profiles: Option<&Path>,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let Some(mut summary) = read_summary(run.root())? else { return Ok(()) };

    match find_unchanged(run.root(), profiles)? {
        Ok(solvers) => {
            let solvers = Ok(Unchanged::of(solvers));
            recount(run, &mut summary, tally, solvers, in_force(), interrupt).map(drop)
        }
        Err(_) => update_counts(run, tally),
    }
}

/// Brings only the counts of a run's summary up to date, which runs none of its solvers.
pub(in crate::commands::job) fn update_counts(
    run: &RunDirectory,
    tally: Option<Tally>,
) -> anyhow::Result<()> {
    let Some(mut summary) = read_summary(run.root())? else { return Ok(()) };

    take_counts(&mut summary, tally);
    Ok(run.write(names::SUMMARY, &serde_json::to_vec_pretty(&summary)?)?)
}

fn take_counts(summary: &mut Summary, tally: Option<Tally>) {
    if let Some(Tally { defects, candidates, refuted, .. }) = tally {
        (summary.defects, summary.candidates, summary.refuted) = (defects, candidates, refuted);
    }
}

/// The counts of a run's triage and hunt. It also writes the suspects' probable causes.
fn count(root: &Path, store: &Store, outcome: Option<&Outcome>) -> anyhow::Result<Aftermath> {
    let has_list = root.join(names::TRIAGE).join(LIST).is_file();
    let triage = has_list.then(|| format!("{}/{LIST}", names::TRIAGE));

    let unchecked = store.unchecked();
    let has_suspects = outcome.is_some() || unchecked.notable > 0;
    outcome.map_or(Ok(()), |_| unchecked.write_probable(root))?;
    Ok(Aftermath {
        triage,
        wrong_answers: outcome.map(|it| it.wrong_answers() as u64),
        other_findings: outcome.map(|it| it.other_findings() as u64),
        alike_findings: outcome.map(|it| it.alike_findings() as u64),
        unjudged_suspects: has_suspects.then_some(unchecked.notable as u64),
        repeating_suspects: unchecked.repeating as u64,
        hunt: outcome.map(|_| names::HUNT.to_owned()),
        ..Aftermath::default()
    })
}

/// Notes what later nights take as known. A finding that is no regression has failed no night, so
/// it is judged anew. The store has that doubt of a slow defect.
fn note_reported(aftermath: &mut Aftermath, news: &[New<'_>]) {
    let reported = aftermath.reported.insert(Vec::new());

    for new in news.iter().filter(|it| !it.is_finding() || it.no_regression.is_none()) {
        for name in new.alike.iter().chain([&new.name]) {
            reported.push(name.clone());
            aftermath
                .excused_in
                .extend(new.decision.map(|it| (name.clone(), it.cause.build.clone())));
        }
    }
}

/// Whom the wrong results of a run's hunt are about, in words.
pub(super) fn whose(root: &Path) -> Option<String> {
    let outcome = read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT)).ok()??;
    let [target, _] = read_labels(root).ok()?;
    let mut counts = BTreeMap::<&String, usize>::new();
    for solver in outcome
        .defects
        .iter()
        .filter(|it| it.like.is_none() && it.kind.is_wrong())
        .flat_map(|it| &it.solvers)
    {
        *counts.entry(solver).or_default() += 1;
    }
    let own = counts.remove(&target).map_or_else(|| "none".to_owned(), |count| count.to_string());
    Some(counts.iter().fold(format!("{own} in your target"), |said, (solver, count)| {
        format!("{said}, {count} in {solver}")
    }))
}
