//! The page of `compare`.

use std::path::Path;

use maud::{Html, html};

use super::markdown::render_report;
use super::smt::highlight;
use super::table::{Cell, Table};
use super::{render_figures, render_page};
use crate::defects::compare::{Change, Compared, Row, Run, Verdict};
use crate::report::escape::prose;
use crate::report::figure::Figure;
use msf_support::text::shortened;

/// Characters of an example that the page shows. An unreduced query may have millions.
const MOST_OF_EXAMPLE: usize = 4000;

pub(in crate::report) fn html(compared: &Compared, figures: &[Figure], out: &Path) -> String {
    let sections = [
        ("verdicts", "Verdicts", render_verdicts(compared)),
        ("changes", "Causes", render_causes(compared, out)),
        ("times", "Times", render_figures(figures)),
        ("queries", "Queries", render_queries(compared)),
    ];
    render_page(&compared.title(), &sections, false)
}

fn render_verdicts(compared: &Compared) -> Html {
    let scores = Table::of(["target", "reference"].into_iter().zip(compared.scores.both()))
        .column("solver", |(role, it)| Cell::text(&format!("{} ({role})", it.solver)))
        .column("solved", |(_, it)| Cell::count(it.solved as u64))
        .column("PAR-2 [s]", |(_, it)| {
            Cell::number(&format!("{:.1}", it.par2_seconds), it.par2_seconds)
        });
    let notes = compared.group_notes();
    let table_of_notes = Table::of(&notes)
        .column("note", |(note, _)| Cell::text(note))
        .column("queries", |(_, rows)| Cell::count(rows.len() as u64));

    html! {
        div.cards {
            @for verdict in compared.shown_verdicts() {
                @let count = compared.count(verdict);
                @let is_bad = count > 0 && (verdict.is_suspect() || verdict.is_loss());
                div.card {
                    b class=[is_bad.then_some("alarm")] { (count) }
                    span { (verdict) }
                    small { (explain(verdict)) }
                }
            }
        }
        (scores)
        @for remark in compared.remarks() { p.quiet { (prose(&remark)) } }
        @if !notes.is_empty() { (table_of_notes) }
        @if compared.stopped.is_some() { p.alarm { "The comparison is not finished." } }
    }
}

fn explain(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Opposite => "sat against unsat, or two optima",
        Verdict::Wrong => "an answer, model or optimum is refuted",
        Verdict::Crash => "one of the two crashes",
        Verdict::Lost => "only the reference answers",
        Verdict::Slower => "the target takes 3 times as long",
        Verdict::Same => "no clear difference",
        Verdict::Faster => "the reference takes 3 times as long",
        Verdict::Won => "only the target answers",
        Verdict::Unstable => "an equivalent form shows no difference",
        Verdict::Refused => "one of the two reports an error",
        Verdict::Unsettled => "not run to its end, or killed",
    }
}

fn render_causes(compared: &Compared, out: &Path) -> Html {
    let open = compared.new_regressions().filter(|row| row.change.is_none());
    let open = open.filter(|row| row.outcome.verdict.is_loss()).count();

    html! {
        @for finding in &compared.findings {
            p.alarm { (prose(&finding.because)) }
            (render_report(&out.join(&finding.report)))
        }
        div.defects { @for change in &compared.changes { (render_change(change, out)) } }
        @for effect in &compared.options { p { (prose(&compared.describe_option(effect))) } }
        @if open > 0 { p { "Lost or slower queries without a cause: " (open) "." } }
        @else if compared.changes.is_empty() { p { "No new loss needs a cause." } }
    }
}

fn render_change(change: &Change, out: &Path) -> Html {
    html! {
        article {
            h3 { (format!("Defect {:03}", change.number)) }
            p { (prose(&change.describe())) }
            @if let Some(advice) = &change.advice { p { (prose(advice)) } }
            @if let Some(function) = &change.function { p { "Stuck in " code { (function) } } }
            div.copyable {
                button type="button" class="copy" { "copy" }
                pre { (highlight(&shortened(&change.example, MOST_OF_EXAMPLE))) }
            }
            details {
                summary { "Queries: " (change.queries.len()) }
                p { (change.queries.join(", ")) }
            }
            (render_report(&out.join(&change.report)))
        }
    }
}

fn render_queries(compared: &Compared) -> Html {
    let table = Table::of(&compared.queries)
        .column("verdict", |it| {
            let known = if it.known { " (known)" } else { "" };
            Cell::tight(&format!("{}{known}", it.outcome.verdict))
        })
        .column("number", |it| Cell::count(it.number as u64))
        .column("query", |it| Cell::html(html! { span.name { (it.name) } }))
        .column("target", |it| time(it.outcome.runs.as_ref().map(|runs| &runs.target)))
        .column("reference", |it| time(it.outcome.runs.as_ref().map(|runs| &runs.reference)))
        .column("ratio", ratio)
        .column("defect", |it| {
            it.change.map_or(Cell::missing(), |it| Cell::number(&format!("{it:03}"), it as f64))
        })
        .column("detail", |it| Cell::text(&describe_fully(it)));

    html! {
        (table)
        @if !compared.left_out.is_empty() {
            h3 { "Skipped scripts" }
            ul { @for file in &compared.left_out { li { (file.reason) } } }
        }
    }
}

fn describe_fully(row: &Row) -> String {
    let cure = row.cure.as_ref().map(|it| format!("with {}: {}", it.option, it.run));
    let parts = [row.describe()].into_iter().chain(cure).chain(row.outcome.notes.clone());
    parts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join("; ")
}

fn time(run: Option<&Run>) -> Cell {
    run.map_or(Cell::missing(), |run| Cell::number(&run.to_string(), run.seconds()))
}

fn ratio(row: &Row) -> Cell {
    let ratio = row.solving_seconds().and_then(|it| Some(it.target? / it.reference?));
    let ratio = ratio.filter(|it| it.is_finite());
    ratio.map_or(Cell::missing(), |it| Cell::number(&format!("{it:.2}"), it))
}
