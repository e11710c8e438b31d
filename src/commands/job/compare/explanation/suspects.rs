//! Finds out which solver is wrong where the answers are opposite or one crashes, in a hunt.

use std::time::Instant;

use sha2::{Digest, Sha256};

use super::Progress;
use crate::commands::job::compare::folder::HUNT;
use crate::commands::job::compare::queries;
use crate::commands::job::compare::rounds::Rounds;
use crate::commands::job::compare::solvers::Build;
use crate::commands::job::hunt::{Keeping, Unwatched, hunted};
use crate::commands::job::users_script::Reader;
use crate::defects::compare::{Compared, Finding, Pair, Row, Verdict};
use crate::defects::hunt::choices::Minimise;
use crate::defects::hunt::outcome::{Defect, Outcome, names};
use crate::defects::hunt::source::Themselves;
use crate::defects::hunt::{Ended, Plan, Screening};
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::prover::Prover;
use msf_smt::operator::storm::Bounds;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::digest::half_of;
use msf_support::storage::read_json;
use msf_support::text::add_clause;

pub(super) fn hunt(
    compared: &mut Compared,
    rounds: &Rounds<'_>,
    builds: &Pair<Build>,
    deadline: Instant,
    interrupt: &Interrupt,
) -> anyhow::Result<Progress> {
    let mut suspects: Vec<&mut Row> = compared.queries.iter_mut().collect();
    suspects.retain(|row| row.outcome.is_for_hunt() && !row.known);
    suspects.sort_by(|one, other| one.name.cmp(&other.name));
    if suspects.is_empty() {
        return Ok(Progress::Finished);
    }

    let request = rounds.request;
    let folder = name_folder(&suspects, builds);
    let out = request.out.join(&folder);
    let helpers = rounds.helpers;
    let may_have_changed = builds.both().iter().any(|build| build.is_hidden);
    let before = if may_have_changed { None } else { read_json(&out.join(names::HUNT))? };
    let keeping = Keeping {
        before: before.unwrap_or_default(),
        out,
        limit: request.limit,
        minimise: Minimise::Reduction,
        bounds: Bounds::default(),
        seed: 0,
        helpers: helpers.iter().map(|it| it.name().to_owned()).collect(),
        is_generated: false,
        deadline: Some(deadline),
    };

    let scripts = load_scripts(&suspects, rounds, interrupt)?;
    let provers = builds.both().map(|build| &build.prover).into_iter().chain(helpers);
    let provers: Vec<&dyn Prover> = provers.map(|it| it as &dyn Prover).collect();
    let plan = Plan::new(request.limit, rounds.pool);
    let source = Themselves::new(&scripts);
    let (outcome, result) =
        hunted(&source, &provers, &plan, &Screening::Off, keeping, &Unwatched, interrupt)?;
    result?;

    for row in suspects {
        note_findings(row, &outcome, builds.map(|build| build.prover.name()));
    }
    let describe = |defect: &Defect| Finding {
        because: defect.because.clone(),
        report: format!("{folder}/{}/{}/{}", names::FINDINGS, defect.number, names::REPORT),
    };
    let distinct = outcome.defects.iter().filter(|it| it.like.is_none() && is_fault(it));
    compared.findings = distinct.map(describe).collect();
    Ok(if outcome.ended == Some(Ended::Seeds) { Progress::Finished } else { Progress::Cut })
}

/// A hunt continues only with the same scripts and solvers, so others get another folder.
fn name_folder(suspects: &[&mut Row], builds: &Pair<Build>) -> String {
    let mut hash = Sha256::new();
    hash.update(format!("{} {}", builds.target.identity, builds.reference.identity));
    for row in suspects {
        hash.update(format!("{} {}", row.name, row.digest));
    }
    format!("{HUNT}{}", &half_of(hash)[..8])
}

fn load_scripts(
    suspects: &[&mut Row],
    rounds: &Rounds<'_>,
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<(String, Script)>> {
    let specs = rounds.request.solvers.both().map(Clone::clone);
    let reader = Reader::new(&specs, rounds.request.profiles.as_deref(), interrupt);
    let load = |row: &&mut Row| Ok((row.name.clone(), queries::load(&row.file, &reader)?.script));
    suspects.iter().map(load).collect()
}

fn is_fault(defect: &Defect) -> bool {
    defect.kind != FindingKind::Incompleteness && !defect.unfinished
}

/// An opposite answer is no regression if only the reference is proven wrong.
fn note_findings(row: &mut Row, outcome: &Outcome, solvers: Pair<&str>) {
    let shows = |defect: &&Defect| {
        defect.seed == row.name
            || outcome.seen.iter().any(|it| it.defect == defect.number && it.seed == row.name)
    };
    let is_proven = |defect: &&Defect| defect.kind.is_wrong() && defect.kind != FindingKind::Crash;
    let proven: Vec<&Defect> = outcome.defects.iter().filter(shows).filter(is_proven).collect();
    let is_wrong =
        solvers.map(|solver| proven.iter().any(|it| it.solvers.iter().any(|it| it == solver)));

    if row.outcome.verdict == Verdict::Opposite && is_wrong.target != is_wrong.reference {
        let wrong = if is_wrong.target { solvers.target } else { solvers.reference };
        row.regression = is_wrong.target;
        add_clause(&mut row.outcome.detail, &format!("{wrong} is wrong"));
    }
}
