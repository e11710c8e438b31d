//! Wrong answers, wrong models and crashes that runs met on the way, as their hunts judged them.

use std::path::Path;

use maud::{Html, html};

use super::defects::copyable;
use super::history::render_decision;
use super::markdown::render_report;
use super::smt;
use super::table::{Cell, Table};
use crate::defects::cause::{Identity, group_by_cause};
use crate::defects::decisions::Decisions;
use crate::defects::hunt::outcome::{Defect, names::REPORT};
use crate::report::study::{Run, Study};
use msf_support::number::counted;
use msf_support::storage::names::{HUNT, REDUCED};

/// Findings that a page shows.
const SHOWN: usize = 100;

/// The wrong answers, wrong models and crashes, each cause once.
pub(super) fn distinct_wrong(study: &Study) -> Vec<&Defect> {
    let findings = study.runs().flat_map(|run| run.findings.iter().flatten());
    let wrong = findings.filter(|it| it.kind.is_wrong());
    group_by_cause(wrong, |it| Identity::of_finding(it)).iter().map(|it| it[0]).collect()
}

/// What the hunts of all runs found; nothing if they found nothing.
pub(super) fn render(study: &Study, decisions: &Decisions) -> Html {
    let found: Vec<(&Run, &Defect)> = study
        .runs()
        .flat_map(|run| run.findings.iter().flatten().map(move |finding| (run, finding)))
        .collect();
    if found.is_empty() {
        return html! {};
    }

    let distinct = distinct_wrong(study).len();
    let table = Table::of(found.iter().take(SHOWN))
        .column("kind", |(_, it)| Cell::tight(it.kind.name()))
        .column("run", |(run, it)| Cell::tight(&format!("{} {}", run.name, it.number)))
        .column("like", |(_, it)| Cell::tight(it.like.as_deref().unwrap_or_default()))
        .column("solver at fault", |(_, it)| Cell::text(&it.solvers.join(", ")))
        .column("why", |(run, it)| {
            let decision = decisions.find_in(&it.folder(&run.root.join(HUNT)));
            let marked = html! { @if let Some(it) = decision { "; " (render_decision(it)) } };
            Cell::html(html! { (it.explain()) (marked) })
        })
        .column("times", |(_, it)| Cell::count(it.times))
        .column("size [B]", |(_, it)| Cell::count(it.bytes as u64))
        .below(|(run, it)| render_below(it, &it.folder(&run.root.join(HUNT))));

    html! {
        details.fold {
            summary {
                b { "Wrong answers, invalid models and crashes" }
                ": " (counted(found.len(), "finding"))
            }
            p {
                code { "hunt/findings" }
                " in a run's directory has the evidence."
            }
            @if distinct < found.len() {
                p {
                    "The top of the page counts " (distinct)
                    ": the others are duplicates, or prove no particular solver wrong."
                }
            }
            @if found.len() > SHOWN { p { "The first " (SHOWN) " are shown." } }
            (table)
        }
    }
}

fn render_below(finding: &Defect, folder: &Path) -> Html {
    let script = std::fs::read_to_string(folder.join(REDUCED)).ok();
    html! {
        details {
            summary { "script and evidence" }
            (render_file(script.as_deref()))
            @if !finding.evidence.is_empty() { (copyable("shell", finding.evidence.join("\n"))) }
        }
        (render_report(&folder.join(REPORT)))
    }
}

/// The script in a file that may have been deleted.
pub(super) fn render_file(script: Option<&str>) -> Html {
    html! {
        @if let Some(script) = script { (copyable("smt", smt::highlight(script))) }
        @else { p.missing { "Its file no longer exists." } }
    }
}
