//! "Same" means that everything was run and compared. This puts all else into a query's outcome.

use super::run::Run;
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::oracle::omissions::Adaptation;
use crate::defects::oracle::optima::list_unread_optima;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::role::Role;
use msf_smt::smtlib::script::{Command, Script};

/// The share of its resource limit from which a query is near it.
const NEAR: f64 = 0.8;

pub(super) fn add(outcome: &mut Outcome, query: &Script, solvers: Pair<&dyn Prover>) {
    let Some(runs) = &outcome.runs else { return };
    let adaptations = solvers.map(|solver| Adaptation::of(query, *solver));

    for role in Role::BOTH {
        let solver = solvers.get(role).name();
        outcome.notes.extend(adaptations.get(role).describe(solver));
        outcome.notes.extend(describe_rlimit(query, solver, runs.get(role)));

        if let Some(error) = find_refusal(runs, role) {
            outcome.notes.push(format!(
                "{solver} runs without commands such as get-model, because it refuses one: {error}"
            ));
        }
    }
    if lacks_optima(query, runs) {
        outcome.lacks_check = true;
        outcome.notes.push(
            "the optima are not compared: one is missing, inexact, or of a Pareto front".to_owned(),
        );
    }

    // Another solver has other options by design, but an upgrade must take what worked before.
    let is_upgrade = solvers.target.family() == solvers.reference.family();
    let refused = describe_new_refusal(&adaptations, runs);
    let Some(refused) = refused.filter(|_| is_upgrade && !runs.reference.is_refused()) else {
        return;
    };

    outcome.is_partly_refused = true;
    if outcome.verdict.is_gain() || matches!(outcome.verdict, Verdict::Same | Verdict::Unstable) {
        let target = solvers.target.name();
        outcome.detail = format!("{target} {refused}; without that: {}", outcome.verdict);
        outcome.verdict = Verdict::Refused;
    }
}

/// Says if a `check-sat` has used up the resource limit that the query or the solver's options set,
/// or is so near it that a small change may.
fn describe_rlimit(query: &Script, solver: &str, run: &Run) -> Option<String> {
    let mut limit: Option<u64> =
        solver.split(' ').find_map(|it| it.strip_prefix("rlimit=")?.parse().ok());
    let mut limits = Vec::new();
    for command in &query.commands {
        match command {
            Command::Other(text) if command.option_name() == Some("rlimit") => {
                limit = text.as_str().trim_matches(|it: char| !it.is_ascii_digit()).parse().ok();
            }
            _ if command.is_query() => limits.push(limit.filter(|&it| it > 0)),
            _ => {}
        }
    }

    let each = run.units.iter().zip(limits).enumerate();
    let shares: Vec<(usize, f64)> = each
        .filter_map(|(number, (&units, limit))| Some((number, units as f64 / limit? as f64)))
        .collect();
    if shares.iter().any(|&(number, share)| share >= 1.0 && !run.decides(number)) {
        return Some(format!("{solver} uses up its :rlimit"));
    }

    let is_near = shares.iter().any(|&(_, share)| share >= NEAR);
    is_near.then(|| format!("{solver} needs over {:.0} % of its :rlimit", 100.0 * NEAR))
}

/// The error of a solver at a command beside the queries. Without a `sat` there is no model, so it
/// says nothing if both refuse.
fn find_refusal(runs: &Pair<Run>, role: Role) -> Option<&str> {
    let own = runs.get(role);
    let has_model = (0..own.count_queries()).any(|query| own.says_sat(query));
    own.refusal.as_deref().filter(|_| has_model || runs.get(role.other()).refusal.is_none())
}

/// What only the target refuses.
fn describe_new_refusal(adaptations: &Pair<Adaptation>, runs: &Pair<Run>) -> Option<String> {
    let options = adaptations.target.options.difference(&adaptations.reference.options);
    let options: Vec<&str> = options.map(String::as_str).collect();
    if !options.is_empty() {
        return Some(format!("does not accept {}", options.join(", ")));
    }

    // After other answers, other commands are errors.
    let is_alone = runs.reference.refusal.is_none() && runs.target.agrees_with(&runs.reference);
    let error = runs.target.refusal.as_ref().filter(|_| is_alone)?;
    Some(format!("refuses a command: {error}"))
}

/// Whether both solvers satisfy a query with objectives, but one has no optimum to compare.
fn lacks_optima(query: &Script, runs: &Pair<Run>) -> bool {
    let mut unread = runs.both().into_iter().flat_map(|run| list_unread_optima(query, &run.optima));
    unread.any(|number| runs.both().iter().all(|run| run.says_sat(number)))
}
