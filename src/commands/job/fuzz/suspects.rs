//! What a run does with the scripts on which a solver may be wrong: a hunt of its own.

use std::path::Path;

use anyhow::Context;

use super::afterwards::Allowance;
use crate::commands::job::hunt::{Keeping, Unwatched, hunted};
use crate::commands::job::input::read_script;
use crate::commands::job::recorded::{load_theories, recorded};
use crate::commands::job::solvers::verifiers;
use crate::defects::hunt::choices::Minimise;
use crate::defects::hunt::outcome::{Outcome, names as hunt_names};
use crate::defects::hunt::source::Themselves;
use crate::defects::hunt::{Plan, Position, Screening};
use crate::defects::oracle::model::remove_printing;
use crate::defects::oracle::model_search;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::shape::shape;
use crate::fuzzing::record::format::SuspectRow;
use crate::fuzzing::record::{read_suspects, suspect_path};
use crate::smt::operator::storm::Bounds;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;
use crate::solvers::solver::profile::SolverSpec;
use crate::solvers::solver::provision::{Cache, find, known_profiles};
use crate::support::number::counted;
use crate::support::stderr::say;
use crate::support::storage::{names, read_json};

/// Judges the suspects of the run in `root` of which no earlier hunt has judged, within
/// `allowance`, the strongest suspicions first: a run that is resumed goes on with its hunt, and
/// keeps what it has found.
///
/// # Errors
/// When a solver is missing, or results cannot be written; those of the run itself are safe
/// already.
pub(super) fn judge_suspects(
    root: &Path,
    suspects: &[SuspectRow],
    allowance: Allowance,
    profiles: Option<&Path>,
    interrupt: &Interrupt,
) -> anyhow::Result<()> {
    let (config, _) = recorded(root)?;
    load_theories(&config)?;
    let resolved = config
        .resolved
        .as_ref()
        .context("the configuration does not say what the solvers accept")?;
    let out = root.join(names::HUNT);
    // Those that were judged are no more among the suspects: it begins with the first.
    let mut before = Outcome {
        position: Position::default(),
        ..read_json::<Outcome>(&out.join(hunt_names::HUNT))?.unwrap_or_default()
    };
    // Format 1 has no shapes, by which a defect is recognised when its suspect is judged again.
    for defect in before.defects.iter_mut().filter(|defect| defect.shape.is_empty()) {
        let (mut script, _) = read_script(&defect.folder(&out).join(hunt_names::REDUCED))?;
        remove_printing(&mut script);
        defect.shape = format!("{:032x}", shape(&script));
    }
    let suspects = scripts(root, suspects, resolved.target_dialect)?;
    let (provers, helpers) =
        provers(&config.target, &config.reference, &config.further_references, profiles)?;
    let provers: Vec<&dyn Prover> = provers.iter().map(|prover| prover as &dyn Prover).collect();
    let Allowance { cpu, deadline, jobs } = allowance;
    let pool = crate::support::threads::thread_pool(jobs.get())?;
    // The allowance is for this process: what an earlier one spent does not count.
    let budget = Some(cpu.saturating_add(before.tally.spent()));
    let plan = Plan { budget, by_seed: true, ..Plan::new(config.limit, &pool) };
    let failures_before = before.tally.internal_errors.len();
    let keeping = Keeping {
        out: out.clone(),
        limit: config.limit,
        minimise: Minimise::Reduction,
        bounds: Bounds::default(),
        seed: config.seed,
        before,
        helpers,
        deadline,
    };
    let source = Themselves::new(&suspects);
    let (outcome, result) =
        hunted(&source, &provers, &plan, &Screening::Off, keeping, &Unwatched, interrupt)?;
    result?;
    let left = unjudged(root)?.len();
    if left > 0 && !interrupt.is_set() {
        say!(
            "hunt: {} not checked, because the budget was used up",
            counted(left, "suspect answer")
        );
    }
    let failed = outcome.tally.internal_errors.len() - failures_before;
    if failed > 0 {
        let folder = out.join(names::INTERNAL_ERRORS);
        say!("hunt: {}, please report: {}", counted(failed, "internal error"), folder.display());
    }
    if let Some(why) = outcome.tally.nothing_compared() {
        say!("hunt: {why}");
    }
    Ok(())
}

/// The suspects of the run in `root` that no hunt has judged yet, the strongest suspicions first.
///
/// # Errors
/// When a record cannot be read.
pub(super) fn unjudged(root: &Path) -> anyhow::Result<Vec<SuspectRow>> {
    let before =
        read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT))?.unwrap_or_default();
    let mut rows = read_suspects(root)?;
    rows.retain(|row| !before.tally.asked.contains_key(&name_of(root, row)));
    rows.sort_by_key(|row| (row.suspicion, row.id));
    Ok(rows)
}

/// What a suspect is called: its path in the run directory.
fn name_of(root: &Path, row: &SuspectRow) -> String {
    let path = suspect_path(root, row.id);
    path.strip_prefix(root).unwrap_or(&path).display().to_string()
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
