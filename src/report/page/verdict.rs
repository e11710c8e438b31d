//! The strip at the top: what the runs came to, what they were run with, and what to mind.

use std::collections::BTreeSet;
use std::time::Duration;

use maud::{Html, html};

use super::table::{Cell, Table};
use crate::experiments::statistics::{self, median};
use crate::fuzzing::record::format::EvaluationRow;
use crate::report::defects::of_runs;
use crate::report::error::ReportError;
use crate::report::escape::join;
use crate::report::figure::scale::{grouped, short};
use crate::report::study::{Arm, Run, Study};
use msf_solvers::solver::answer::Answer;
use msf_support::number::counted;
use msf_support::order::Order;

/// More invalid evaluations than this share are worth a warning.
const MANY_INVALID: f64 = 0.1;
/// A smaller share of the CPU time in the solvers is worth a warning.
const LOW_SOLVER_SHARE: f64 = 0.8;
/// Runs whose charged solver times differ by at most this share are comparable, whatever stopped
/// them.
const CHARGED_TOLERANCE: f64 = 0.05;

/// More warnings than these are folded, so that the defects follow soon.
const WARNINGS_OPEN: usize = 2;

/// What was found in one sentence, and the warnings. `confirmed` counts the causes.
pub(super) fn render(study: &Study, confirmed: usize) -> Html {
    let warnings = warnings(study);
    html! {
        p { b { (sentence(study, confirmed)) } }
        @if !warnings.is_empty() {
            details open[warnings.len() <= WARNINGS_OPEN] {
                summary.alarm { (counted(warnings.len(), "warning")) }
                ul.warnings { @for warning in &warnings { li { (warning) } } }
            }
        }
    }
}

/// The totals, the solvers and the machine.
pub(super) fn render_totals(study: &Study, confirmed: usize) -> Result<Html, ReportError> {
    Ok(html! {
        div.cards {
            @for (number, label, note) in numbers(study, confirmed) {
                div.card { b { (number) } span { (label) } small { (note) } }
            }
        }
        dl.facts {
            @for (name, values) in facts(study) {
                dt { (name) }
                dd { (join(values, html! { br; })) }
            }
        }
        @if study.compares() { (render_arms(study)) }
        @else { @for run in study.runs() { (super::reach::render(run)?) } }
    })
}

fn numbers(study: &Study, confirmed: usize) -> Vec<(String, String, String)> {
    let runs = study.runs().count();
    let unfinished = study.runs().filter(|run| !run.is_finished()).count();
    let evaluations: usize = study.runs().map(|run| run.sums.count).sum();
    let invalid: usize = study.runs().map(|run| run.sums.invalid).sum();
    let mut candidates = 0;
    let mut refuted = 0;
    for arm in &study.arms {
        let (found, not) = of_runs(&arm.runs);
        refuted += not;
        candidates += found.iter().filter(|one| !one.is_confirmed()).count();
    }
    let results: Vec<_> = study.runs().flat_map(Run::results).collect();
    let timeouts = results.iter().filter(|member| member.target_ran_out()).count();
    let limit = results.iter().map(|member| member.limit_seconds).fold(0.0, f64::max);
    let lines: Vec<u64> = study.runs().filter_map(Run::total_lines).collect();
    let solver: f64 = study.runs().map(Run::all_solver_seconds).sum();
    let charged: f64 = study.runs().map(charged).sum();
    let whole = |number: usize| grouped(number as f64, 0);
    let card = |count: usize, noun: &str, note: String| {
        (whole(count), format!("{noun}{}", if count == 1 { "" } else { "s" }), note)
    };
    let state =
        if unfinished == 0 { "finished".into() } else { format!("{unfinished} not finished") };
    let mut cards = vec![
        card(runs, "run", state),
        card(evaluations, "evaluation", format!("{} invalid", whole(invalid))),
        card(confirmed, "confirmed defect", format!("{} refuted", whole(refuted))),
        card(candidates, "candidate", "duplicates, or not confirmed".into()),
        (
            format!("{timeouts}/{}", results.len()),
            "timeouts in result sets".into(),
            format!("target, limit {} s", short(limit)),
        ),
    ];
    if let Some(most) = lines.iter().max() {
        let whose = if runs > 1 { "by the run that covered most" } else { "by the whole run" };
        let label =
            if *most == 1 { "line of the target covered" } else { "lines of the target covered" };
        cards.push((grouped(*most as f64, 0), label.into(), whose.into()));
    }
    let note = if duration(charged) == duration(solver) {
        "all of it charged to the search".into()
    } else {
        format!("of which {} were charged to the search", duration(charged))
    };
    cards.push((duration(solver), "solver CPU time".into(), note));
    cards
}

/// How many things there are to fix.
fn sentence(study: &Study, confirmed: usize) -> String {
    let slow = match confirmed {
        0 => "no confirmed performance defect".to_owned(),
        count => counted(count, "confirmed performance defect"),
    };
    let wrong = super::findings::distinct_wrong(study);
    let whose = Vec::from_iter(
        wrong
            .iter()
            .flat_map(|it| it.solvers.iter().map(|it| study.short(it)))
            .collect::<BTreeSet<_>>(),
    )
    .join(", ");
    let wrong = match wrong.len() {
        0 => "no wrong answer was confirmed".to_owned(),
        1 => format!("1 wrong answer, model or crash was found, in {whose}"),
        count => format!("{count} wrong answers, models or crashes were found, in {whose}"),
    };
    let targets = study.distinct(|run| study.short(&run.config.target).to_owned());
    format!(
        "{} {} {slow}; {wrong}.",
        targets.join(" and "),
        if targets.len() == 1 { "has" } else { "have" }
    )
}

/// CPU time in a unit that a reader can grasp.
fn duration(seconds: f64) -> String {
    match seconds {
        ..120.0 => format!("{} s", short(seconds)),
        ..7200.0 => format!("{} min", short(seconds / 60.0)),
        _ => format!("{} h", short(seconds / 3600.0)),
    }
}

fn facts(study: &Study) -> Vec<(&'static str, Vec<String>)> {
    let solver = |role: &str, named: fn(&Run) -> String| -> Vec<String> {
        study.distinct(|run| {
            let environment = run.environment.as_ref();
            let recorded = environment.and_then(|environment| environment.solvers.get(role));
            recorded.map_or_else(
                || named(run),
                |solver| {
                    let arguments = solver.arguments.join(" ");
                    format!("{} {} {arguments}", solver.name, solver.version).trim_end().to_owned()
                },
            )
        })
    };
    let mut references = solver("reference", |run| run.config.reference.clone());
    references.extend(study.distinct(|run| run.config.further_references.clone()).concat());
    let mut facts = vec![
        ("target", solver("target", |run| run.config.target.clone())),
        ("reference", references),
        (
            "instrumented",
            solver("instrumented", |run| run.config.instrumented.clone().unwrap_or("none".into())),
        ),
        ("variants", study.distinct(|run| run.variant().to_owned())),
        ("search limit", study.distinct(limits)),
        ("machine", study.distinct(machine)),
        (
            "program",
            study.distinct(|run| {
                run.environment
                    .as_ref()
                    .map_or("unknown".into(), |known| format!("mulstringfuzz {}", known.version))
            }),
        ),
    ];
    facts.retain(|(_, values)| !values.is_empty());
    facts
}

fn machine(run: &Run) -> String {
    run.environment.as_ref().map_or("unknown".into(), |known| known.machine.to_string())
}

fn limits(run: &Run) -> String {
    let config = &run.config;
    describe_limits(
        config.limit,
        config.screening_limits().map(|limits| limits.last),
        config.population,
    )
}

/// Screening stops most solver runs before `limit`, and its generations exceed the population.
fn describe_limits(limit: Duration, last_limit: Option<Duration>, population: u32) -> String {
    let limit = short(limit.as_secs_f64());
    match last_limit {
        None => format!("{limit} s of CPU time, {population} scripts per generation"),
        Some(last) => format!(
            "{limit} s of CPU time (screening stops at {} s), a population of {population}",
            short(last.as_secs_f64())
        ),
    }
}

fn warnings(study: &Study) -> Vec<String> {
    let mut warnings = Vec::new();
    let warn_of = |what: &str, applies: fn(&Run) -> bool| {
        let names: Vec<&str> =
            study.runs().filter(|run| applies(run)).map(|run| &*run.name).collect();
        (!names.is_empty()).then(|| format!("{what}: {}.", names.join(", ")))
    };
    warnings.extend(warn_of("Not finished; shown as far as recorded", |run| run.summary.is_none()));
    for root in &study.not_begun {
        warnings.push(format!("Nothing was evaluated yet in {}; it is left out.", root.display()));
    }
    warnings.extend(warn_of("Interrupted or failed before their budget was used", |run| {
        run.summary.is_some() && !run.is_finished()
    }));
    warnings.extend(warn_of(
        "The final measurement of the result set did not finish, so the times come from the search",
        |run| !run.result_set.is_empty() && !run.is_measured(),
    ));
    for run in study.runs() {
        if run.stride > 1 {
            let (label, stride) = (&run.name, run.stride);
            warnings.push(format!(
                "{label} is long: the scatter plot and the operators show one generation of \
                 {stride}. Totals count all."
            ));
        }
        let killed = Answer::Killed.name();
        let crashed = Answer::Crash(String::new()).name();
        let share = |is_one: &dyn Fn(bool, &str) -> bool| {
            let count = run.sample().filter(|row| is_one(row.valid, &row.target_result)).count();
            count as f64 / run.sample().count().max(1) as f64
        };
        for (share, what) in [
            (share(&|valid, result| !valid && result != killed), "the target rejected"),
            (share(&|_, result| result == killed), "the target was killed from outside in"),
            (share(&|_, result| result == crashed), "the target crashed in"),
        ] {
            if share > MANY_INVALID {
                warnings.push(format!(
                    "{}: {what} {} % of the evaluations.",
                    run.name,
                    short(100.0 * share)
                ));
            }
        }
        if let Some(summary) =
            run.summary.as_ref().filter(|all| all.solver_share < LOW_SOLVER_SHARE)
        {
            let share = short(100.0 * summary.solver_share);
            warnings.push(format!(
                "{}: only {share} % of the CPU time went into the solvers.",
                run.name
            ));
        }
    }
    let mut differ = |what: &str, values: Vec<String>| {
        if values.len() > 1 {
            warnings.push(format!(
                "Runs differ in {what}, so they are not comparable: {}.",
                values.join("; ")
            ));
        }
    };
    differ("the target", study.distinct(|run| run.config.target.clone()));
    differ("the reference", study.distinct(|run| run.config.reference.clone()));
    let limit = |run: &Run| {
        if run.config.searches_only_templates() {
            "that of templates".to_owned()
        } else {
            format!("{} s", short(run.limit_seconds()))
        }
    };
    differ("the limit", study.distinct(limit));
    // An experiment may be about populations.
    if study.experiments.is_empty() {
        differ("the population", study.distinct(|run| run.config.population.to_string()));
    }
    if !are_charged_alike(study) {
        differ("the budget", study.distinct(budget));
    }
    differ("the machine", study.distinct(machine));
    let twice = study.arms.iter().filter(|arm| {
        arm.runs.iter().map(|run| run.config.seed).collect::<BTreeSet<_>>().len() < arm.runs.len()
    });
    for arm in twice {
        let label = &arm.label;
        warnings.push(format!(
            "{label}: several runs have the same seed, so they are not independent repeats."
        ));
    }
    warnings
}

fn charged(run: &Run) -> f64 {
    run.summary.as_ref().map_or(0.0, |it| it.charged_seconds).max(run.sums.charged_seconds)
}

/// One arm may stop after some generations, and another get that arm's solver time as its budget.
fn are_charged_alike(study: &Study) -> bool {
    let most = study.runs().map(charged).fold(0.0, f64::max);
    study.runs().all(|run| run.is_finished() && charged(run) >= (1.0 - CHARGED_TOLERANCE) * most)
}

fn budget(run: &Run) -> String {
    let stop = &run.config.stop;
    let mut parts = Vec::new();
    parts.extend(
        stop.solver_budget
            .map(|budget| format!("{} s of solver CPU time", short(budget.as_secs_f64()))),
    );
    parts.extend(
        stop.budget.map(|budget| format!("{} s by the clock", short(budget.as_secs_f64()))),
    );
    parts.extend(stop.generations.map(|count| format!("{count} generations")));
    parts.extend(stop.evaluations.map(|count| format!("{count} evaluations")));
    if parts.is_empty() { "none".into() } else { parts.join(", ") }
}

/// What the paper's Table I compares, arm by arm.
fn render_arms(study: &Study) -> Html {
    let mut table = Table::of(&study.arms)
        .column("arm", |arm| Cell::text(&arm.label))
        .column("runs", |arm| Cell::count(arm.runs.len() as u64))
        .column(
            "evaluations",
            spread(0, |run| {
                (!run.config.searches_only_templates()).then_some(run.sums.count as f64)
            }),
        );
    if study.runs().any(|run| run.total_lines().is_some()) {
        table =
            table.column("lines covered", spread(0, |run| Some(run.total_lines()? as f64))).column(
                "mean lines",
                spread(0, |run| mean(run, |row| Some(row.lines_covered? as f64))),
            );
    }
    let hypervolume =
        |run: &Run| run.generations.last().filter(|_| run.has_lines_of_scripts())?.hypervolume;
    let candidates = |run: &Run| Some(of_runs(std::slice::from_ref(run)).0.len() as f64);
    let table = table
        .column("mean t-score [s]", spread(3, |run| mean(run, |row| Some(row.t_score))))
        .column("timeouts", spread(0, |run| Some(run.timeouts() as f64)))
        .column("mean complexity", spread(1, |run| mean(run, |row| Some(row.complexity as f64))))
        .column("hypervolume", spread(2, hypervolume))
        .column("candidates", spread(0, candidates));

    html! {
        h3 { "Arms compared" }
        p {
            "As in the paper's Table I, over each arm's runs: the median, with the minimum and \
             maximum below it. Means are over a run's population; timeouts are the target's in the \
             result set."
        }
        (table)
    }
}

/// A column of medians over an arm's runs, each with its range.
fn spread(places: usize, of: fn(&Run) -> Option<f64>) -> impl Fn(&Arm) -> Cell {
    move |arm| {
        let mut values: Vec<f64> = arm.runs.iter().filter_map(of).collect();
        values.order_by(f64::total_cmp);
        let Some(median) = median(&values) else { return Cell::missing() };

        let range = match values[..] {
            [low, .., high] if low < high => {
                format!("{}\u{2013}{}", grouped(low, places), grouped(high, places))
            }
            _ => String::new(),
        };
        Cell::noted(&grouped(median, places), &range, median)
    }
}

/// Over a run's population.
fn mean(run: &Run, of: fn(&EvaluationRow) -> Option<f64>) -> Option<f64> {
    let values: Vec<f64> = run.members.iter().filter_map(|id| of(run.evaluation(*id)?)).collect();
    statistics::mean(&values)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_step_of_screening_is_not_given_as_the_limit() {
        let limit = Duration::from_secs(5);

        assert_eq!(describe_limits(limit, None, 40), "5 s of CPU time, 40 scripts per generation");
        assert_eq!(
            describe_limits(limit, Some(Duration::from_millis(625)), 40),
            "5 s of CPU time (screening stops at 0.625 s), a population of 40"
        );
    }
}
