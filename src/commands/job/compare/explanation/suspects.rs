//! The queries on which a solver may be wrong: as a triage's suspects, and with what it has found.

use crate::commands::job::compare::folder::FINDINGS;
use crate::commands::job::compare::queries;
use crate::commands::job::compare::rounds::Rounds;
use crate::commands::job::users_script::Reader;
use crate::defects::compare::{Compared, Finding, Pair, Row};
use crate::defects::hunt::outcome::{Defect, Outcome, names};
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::role::Role;
use crate::defects::reports;
use crate::defects::store::{Source, Suspect};
use msf_smt::smtlib::dialect::Dialect;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

pub(super) fn list(
    compared: &Compared,
    Rounds { request, .. }: &Rounds<'_>,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<Suspect>> {
    let specs = request.solvers.both().map(Clone::clone);
    let reader = Reader::new(&specs, request.profiles.as_deref(), interrupt);

    let mut suspects = Vec::new();
    for row in compared.queries.iter().filter(|it| it.outcome.is_for_hunt() && !it.known) {
        let script = queries::load(&row.file, &reader)?.script;
        suspects.extend(Suspect::new(
            row.name.clone(),
            Source::Comparison,
            &script,
            Dialect::SmtLib26,
        ));
    }

    // A triage continues only if its inputs are in the same order.
    suspects.order_by(|one, other| one.name.cmp(&other.name));
    Ok(suspects)
}

/// `listed` has a row for each of the outcome's defects.
pub(super) fn note_findings(
    compared: &mut Compared,
    outcome: &Outcome,
    listed: &[reports::Finding],
    solvers: Pair<&str>,
) {
    for row in compared.queries.iter_mut().filter(|it| it.outcome.is_for_hunt()) {
        note_proof(row, outcome, solvers);

        let own =
            outcome.defects.iter().zip(listed).filter(|(it, _)| outcome.is_shown_by(it, &row.name));
        let excuses: Option<Vec<_>> = own.map(|(_, it)| it.excuse.as_ref()).collect();
        excuses.unwrap_or_default().first().inspect(|excuse| row.excuse(excuse));
    }

    compared.score_again();

    let describe = |defect: &Defect| Finding {
        because: defect.explain(),
        report: format!("{FINDINGS}/{}/{}/{}", names::FINDINGS, defect.number, names::REPORT),
    };
    let is_listed = |it: &&Defect| it.like.is_none() && it.kind != FindingKind::Incompleteness;
    compared.findings = outcome.defects.iter().filter(is_listed).map(describe).collect();
}

/// An answer that is proven wrong solves nothing, and is no regression if it is the reference's.
fn note_proof(row: &mut Row, outcome: &Outcome, solvers: Pair<&str>) {
    let is_proof = |it: &&Defect| {
        let kinds = [FindingKind::RefutationUnsoundness, FindingKind::SolutionUnsoundness];
        kinds.contains(&it.found_as.unwrap_or(it.kind)) && outcome.is_shown_by(it, &row.name)
    };
    let proofs: Vec<&Defect> = outcome.defects.iter().filter(is_proof).collect();
    let is_wrong =
        solvers.map(|solver| proofs.iter().any(|it| it.solvers.iter().any(|it| it == solver)));

    match (is_wrong.target, is_wrong.reference) {
        (true, _) => row.refute(Role::Target, solvers.target),
        (false, true) => row.refute(Role::Reference, solvers.reference),
        _ => {}
    }
}
