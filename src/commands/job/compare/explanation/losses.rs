//! Groups the lost and slower queries by change, in a triage that also gets the suspects.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::{Progress, suspects};
use crate::commands::job::compare::folder::{FINDINGS, TRIAGE};
use crate::commands::job::compare::rounds::Rounds;
use crate::commands::job::compare::solvers::Build;
use crate::commands::job::triage::{Extent, Given, Loss, TriageRequest, triaged};
use crate::defects::compare::{Change, Compared, Pair, Row, Run};
use crate::defects::oracle::judge::thresholds::{clearly_within, still_slower_than};
use crate::defects::oracle::prover::Prover;
use crate::defects::reports::{DefectReport, Doubt, Dropped, Reason};
use crate::defects::results::script_files_of;
use crate::defects::store::views::locate_report;
use msf_solvers::solver::process::Interrupt;
use msf_support::number::counted;
use msf_support::order::Order;
use msf_support::stderr::progress;
use msf_support::text::add_clause;

/// Below this limit, a reduction drifts towards scripts that are only a little slow.
const LEAST_LIMIT: Duration = Duration::from_millis(500);

pub(super) fn triage(
    compared: &mut Compared,
    rounds: &Rounds<'_>,
    builds: &Pair<Build>,
    deadline: Instant,
    interrupt: &Interrupt,
) -> anyhow::Result<Progress> {
    let Rounds { request, folder, .. } = rounds;
    let suspects = suspects::list(compared, rounds, interrupt)?;
    let count = suspects.len();

    let mut losses: Vec<&mut Row> = compared.queries.iter_mut().collect();
    losses.retain(|row| row.outcome.verdict.is_loss() && !row.known);
    if losses.is_empty() && suspects.is_empty() {
        return Ok(Progress::Finished);
    }
    if interrupt.is_set() || Instant::now() >= deadline {
        return Ok(Progress::Cut);
    }

    // A triage continues only if its inputs are in the same order.
    losses.order_by(|one, other| one.file.cmp(&other.file));
    let with_loss = |row: &&mut Row| {
        let runs = row.outcome.runs.as_ref()?;
        let last_query = runs.target.list_missing(&runs.reference).last();
        let loss = Loss {
            limit: choose_limit(runs).min(request.limit),
            last_query: last_query.filter(|_| runs.reference.has_run_out()),
        };
        Some((row.file.clone(), loss))
    };
    let given = Given {
        deadline: Some(deadline),
        log: Arc::clone(&folder.log.runs),
        losses: losses.iter().filter_map(with_loss).collect(),
        suspects,
        findings: Some(request.out.join(FINDINGS)),
        hunt: None,
    };
    let triage = TriageRequest {
        inputs: losses.iter().map(|row| row.file.clone()).collect(),
        out: request.out.join(TRIAGE),
        target: request.solvers.target.clone(),
        reference: request.solvers.reference.clone(),
        also: Vec::new(),
        limit: given.losses.values().map(|it| it.limit).fold(request.limit, Duration::min),
        confirm_limit: Some(request.limit),
        budget: None,
        known: folder.known.causes.clone(),
        no_explain: true,
        jobs: request.jobs,
        profiles: request.profiles.clone(),
        extent: Extent::Reports,
    };

    progress!("looking for the causes of {}", counted(losses.len() + count, "regression"));
    let (list, outcome) = triaged(&triage, None, interrupt, &given)?;
    folder.log.save()?;

    for defect in &list.defects {
        // What holds for a part of a query need not hold for the query.
        let wholes = || defect.members.iter().filter(|it| !it.is_part);
        let members = losses.iter_mut().filter(|row| wholes().any(|it| it.path == row.path));
        members.for_each(|row| row.change = row.change.or(Some(defect.number)));
    }
    let names = script_files_of(&triage.inputs)?.into_iter().map(|it| it.name);
    note_dropped(&mut losses, &names.zip(0..).collect(), &list.dropped);

    for row in losses.iter_mut().filter(|it| !list.uncovered.contains(&it.path)) {
        // A query with two causes is excused only if both are.
        let causes =
            list.defects.iter().filter(|it| it.members.iter().any(|it| it.path == row.path));
        let decisions: Option<Vec<_>> = causes.map(|it| list.marked.get(&it.number)).collect();
        let of_change = row.change.and_then(|it| list.marked.get(&it));
        decisions.and(of_change).inspect(|decision| row.excuse(decision));
    }

    compared.changes = list.defects.iter().map(|it| describe(it, &losses)).collect();
    suspects::note_findings(
        compared,
        &outcome,
        &list.findings,
        builds.map(|build| build.prover.name()),
    );
    Ok(if list.stopped.is_some() { Progress::Cut } else { Progress::Finished })
}

/// The limit at which a loss is triaged. A low one reduces fastest, but it must keep the verdict:
/// the reference needs room for noise, and a target that gives up needs the time to do so.
fn choose_limit(Pair { target, reference }: &Pair<Run>) -> Duration {
    let time = Duration::from_millis((1e3 * target.seconds()) as u64);
    let gives_up = target.has_ended() && !target.solves_as_much_as(reference);
    let of_target =
        if gives_up { (2 * time).max(LEAST_LIMIT) } else { clearly_within(time).min(LEAST_LIMIT) };
    of_target.max(still_slower_than(reference.seconds()))
}

/// `places` has the place of each loss by its name in the triage.
fn note_dropped(losses: &mut [&mut Row], places: &HashMap<String, usize>, dropped: &[Dropped]) {
    for Dropped { name, reason, .. } in dropped {
        let Some(&place) = places.get(name) else { continue };
        match reason {
            Reason::KnownCause(_) | Reason::KnownPattern(_) => losses[place].known = true,
            Reason::NotTried(_) => {
                add_clause(&mut losses[place].outcome.detail, "its triage is not finished");
            }
            Reason::SameAs(first) if let Some(&first) = places.get(first) => {
                losses[place].change = losses[first].change;
                losses[place].known = losses[first].known;
            }
            _ => add_clause(&mut losses[place].outcome.detail, &format!("triage: {reason}")),
        }
    }
}

fn describe(defect: &DefectReport, losses: &[&mut Row]) -> Change {
    let DefectReport { number, cause, .. } = defect;
    let members = losses.iter().filter(|row| row.change == Some(*number));
    let cure = cause.diagnosis.as_ref().and_then(|it| it.cure.as_ref()).map(|it| &it.argument);
    let unconfirmed = (!defect.is_confirmed()).then_some("its example is not confirmed");

    Change {
        number: *number,
        cause: cause.headline(),
        function: cause.function.clone(),
        advice: defect.advise(),
        queries: members.map(|row| row.name.clone()).collect(),
        example: defect.script.clone(),
        public_example: defect.public_script().unwrap_or_default().to_owned(),
        option: cure.or(cause.cures.first()).cloned(),
        doubt: unconfirmed.or(cause.doubt.map(Doubt::reason)),
        report: format!("{TRIAGE}/{}", locate_report(*number)),
    }
}
