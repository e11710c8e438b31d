//! The table of candidates, each with its script and the commands that show it again.

use std::fmt::Write;

use maud::{Html, ToHtml, html};

use super::smt;
use super::table::{Cell, Table};
use crate::defects::oracle::model_search;
use crate::fuzzing::record::format::{EvaluationRow, SolverRecord};
use crate::report::defects::{Suspicion, Timing, of_runs};
use crate::report::figure::scale::{grouped, short};
use crate::report::study::{Arm, Run, Study};
use msf_support::number::counted;
use msf_support::shell::quote;
use msf_support::storage::names;

/// Candidates that a page shows of a single arm, and of each of several: the whole list is in the
/// table beside it.
const SHOWN: (usize, usize) = (60, 15);
/// Confirmed defects that a page shows of an arm.
const CONFIRMED_SHOWN: usize = 100;
/// Ancestors that a lineage names.
const ANCESTORS: usize = 8;

/// All candidates of the runs, folded by arm.
pub(super) fn render(study: &Study) -> Html {
    html! {
        p {
            "A " em { "candidate" } " is a script that the target did not answer within the limit, \
             while the reference needed less than a tenth of it. These are the scripts as the \
             search found them, the most severe first; "
            a href="plots/defects.csv" { "defects.csv" } " has all."
        }
        @for arm in &study.arms { (render_arm(arm, study)) }
    }
}

fn render_arm(arm: &Arm, study: &Study) -> Html {
    let (found, refuted) = of_runs(&arm.runs);
    let (confirmed, candidates): (Vec<_>, Vec<_>) =
        found.iter().partition(|one| one.is_confirmed());
    let most = if study.compares() { SHOWN.1 } else { SHOWN.0 };
    let shown = confirmed.iter().take(CONFIRMED_SHOWN).chain(candidates.iter().take(most));
    let shown: Vec<&Suspicion<'_>> = shown.copied().collect();
    let is_triaged = study.runs().any(|run| run.triaged.is_some());

    html! {
        details.fold {
            summary {
                b { (&arm.label) } ": "
                // An experiment's triage confirms in its own folder, so "0 confirmed" would
                // contradict the list above.
                @if !is_triaged || !confirmed.is_empty() { (confirmed.len()) " confirmed, " }
                (counted(candidates.len(), "candidate")) ", " (refuted) " refuted"
            }
            @if found.is_empty() {
                @let evaluations: usize = arm.runs.iter().map(|run| run.sums.count).sum();
                p.missing { "None of " (evaluations) " scripts became a candidate." }
            } @else {
                @if shown.len() < found.len() {
                    p { "The first " (shown.len()) " of " (found.len()) " are shown." }
                }
                (render_table(shown))
            }
        }
    }
}

fn render_table(shown: Vec<&Suspicion<'_>>) -> Html {
    let measure = |one: &Suspicion<'_>, of: fn(&EvaluationRow) -> u64| {
        one.evaluation.map_or(Cell::text(""), |row| Cell::count(of(row)))
    };
    Table::of(shown)
        .column("state", |it| {
            Cell::html(html! {
                @if it.is_confirmed() { span.badge { "confirmed" } } @else { "candidate" }
            })
        })
        .column("run", |it| Cell::tight(&format!("{} #{}", it.run.name, it.defect.record.id)))
        .column("target [s]", |it| Cell::number(&time(&it.target), it.target.seconds))
        .column("reference [s]", |it| Cell::number(&time(&it.reference), it.reference.seconds))
        .column("ratio", |it| {
            let bound = if is_timeout(&it.target) { "\u{2265}\u{202f}" } else { "" };
            Cell::number(&format!("{bound}{}", grouped(it.ratio(), 0)), it.ratio())
        })
        .column("answers", |it| Cell::tight(&[it.target.answer, it.reference.answer].join(" / ")))
        .column("assertions", |it| Cell::count(smt::assertions(&it.defect.script) as u64))
        .column("complexity", |it| measure(it, |row| row.complexity))
        .column("size [B]", |it| measure(it, |row| row.bytes))
        .column("generation", |it| Cell::count(it.defect.record.generation.into()))
        .column("lineage", |it| Cell::text(&lineage(it.run, it.defect.record.id)))
        .below(below)
        .to_html()
}

fn is_timeout(timing: &Timing<'_>) -> bool {
    timing.answer == "timeout"
}

fn time(timing: &Timing<'_>) -> String {
    let bound = if is_timeout(timing) { ">\u{202f}" } else { "" };
    format!("{bound}{}", short(if is_timeout(timing) { timing.limit } else { timing.seconds }))
}

/// How a script came to be: the operators from its first ancestor on, along the parent with
/// the highest t-score.
fn lineage(run: &Run, id: u32) -> String {
    let mut steps: Vec<String> = Vec::new();
    let mut next = run.evaluation(id);
    while let Some(row) = next {
        if steps.len() == ANCESTORS {
            steps.push("\u{2026}".into());
            break;
        }
        steps.push(if row.operator.is_empty() { row.origin.clone() } else { row.operator.clone() });
        // Parents are older; a record that says otherwise must not lead us round in circles.
        let parents =
            row.parents.split(' ').filter_map(|parent| run.evaluation(parent.parse().ok()?));
        let older = parents.filter(|parent| parent.id < row.id);
        next = older.max_by(|one, other| one.t_score.total_cmp(&other.t_score));
    }
    steps.reverse();
    // What happened several times in a row is said once.
    let chain = steps.chunk_by(|one, other| one == other).map(|same| match same.len() {
        1 => same[0].clone(),
        times => format!("{times}\u{d7} {}", same[0]),
    });
    chain.collect::<Vec<_>>().join(" \u{2192} ")
}

/// What unfolds below a row: the script and the commands.
fn below(one: &Suspicion<'_>) -> Html {
    let record = &one.defect.record;
    html! {
        details {
            summary { "script and commands" }
            @if !record.reason.is_empty() && !one.is_confirmed() {
                p { "Not confirmed: " (record.reason) "." }
            }
            p.quiet { "Operators: " (record.class) }
            @if let Some(reduced) = &one.defect.reduced {
                p.quiet { "Reduced, which is what was confirmed:" }
                (copyable("smt", smt::highlight(reduced)))
                p.quiet { "As it was found:" }
            }
            (copyable("smt", smt::highlight(&one.defect.script)))
            (copyable("shell", commands(one)))
        }
    }
}

/// A preformatted text with a button that copies it.
pub(super) fn copyable(class: &str, text: impl ToHtml) -> Html {
    // The button adds the last line end itself.
    let text = Html::from_already_escaped(text.to_html().into_string().trim_end().to_owned());

    html! {
        div.copyable {
            button type="button" class="copy" { "copy" }
            pre class=(class) tabindex="0" { (text) }
        }
    }
}

fn commands(one: &Suspicion<'_>) -> String {
    let file = if one.defect.reduced.is_some() { names::REDUCED } else { "instance.smt2" };
    let script = quote(&one.defect.folder.join(file).display().to_string());
    let config = &one.run.config;
    let mut out = String::new();
    let solvers = one.run.environment.as_ref().map(|environment| &environment.solvers);
    let dialects = config
        .resolved
        .as_ref()
        .map(|resolved| (resolved.target_dialect, resolved.reference_dialect));
    let mut read = script.clone();
    // The record has the dialect of the first reference only, so `evaluate` is the command for any
    // of several.
    let has_several = !one.run.config.further_references.is_empty();
    let only_reference = (!has_several).then_some(("reference", &one.reference));
    for (role, timing) in std::iter::once(("target", &one.target)).chain(only_reference) {
        let Some(solver) = solvers.and_then(|solvers| solvers.get(role)) else { continue };
        if let Some((own, other)) =
            dialects.filter(|(own, other)| role == "reference" && own != other)
        {
            read = "reference.smt2".into();
            let _ = writeln!(out, "# the reference reads {other}, the script is in {own}");
            let _ = writeln!(out, "mulstringfuzz convert --dialect {other} {script} > {read}");
        }
        let _ = writeln!(
            out,
            "# {role}, {} {}: {} after {} s of CPU time",
            solver.name,
            solver.version,
            timing.answer,
            short(timing.seconds)
        );
        let _ = writeln!(
            out,
            "(ulimit -t {}; {} {read})",
            timing.limit.ceil() + 1.0,
            invocation(solver)
        );
    }
    let reference = if has_several { one.reference.solver } else { &config.reference };
    if has_several {
        let Timing { answer, seconds, .. } = one.reference;
        let _ = writeln!(
            out,
            "# reference, {reference}: {answer} after {} s of CPU time",
            short(seconds)
        );
    }
    if reference == model_search::NAME {
        let _ = writeln!(out, "mulstringfuzz eval --search {script}");
        return out;
    }
    let _ = writeln!(out, "# both, timed as the search does");
    let _ = writeln!(
        out,
        "mulstringfuzz evaluate --no-coverage --target {} --reference {} --limit {}ms {script}",
        quote(&config.target),
        quote(reference),
        config.limit.as_millis()
    );
    out
}

fn invocation(solver: &SolverRecord) -> String {
    let words = std::iter::once(&solver.executable).chain(&solver.arguments);
    words.map(|word| quote(word)).collect::<Vec<_>>().join(" ")
}
