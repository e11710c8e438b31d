//! Wrong answers, wrong models and crashes that runs met on the way, as their hunts judged them.

use maud::{Markup, html};

use super::defects::copyable;
use super::history::render_decision;
use super::markdown::render_report;
use super::smt;
use super::table::{Cell, Table};
use crate::defects::decisions::Decisions;
use crate::defects::hunt::outcome::names::REPORT;
use crate::defects::identity::Identity;
use crate::report::study::{Finding, Run, Study};
use msf_support::number::counted;
use msf_support::storage::names::HUNT;

/// Findings that a page shows.
const SHOWN: usize = 100;

/// The wrong answers, wrong models and crashes, each once: several runs may have reduced one to the
/// same script.
pub(super) fn distinct_wrong(study: &Study) -> Vec<&crate::defects::hunt::outcome::Defect> {
    let findings =
        study.runs().flat_map(|run| run.findings.iter().flatten()).map(|finding| &finding.defect);
    let wrong = findings.filter(|it| it.like.is_none() && it.kind.is_wrong());
    // Format 1 has no shapes.
    let mut seen = std::collections::BTreeSet::new();
    wrong
        .filter(|it| it.shape.is_empty() || seen.insert((it.kind, &it.solvers, &it.shape)))
        .collect()
}

/// What the hunts of all runs found; nothing if they found nothing.
pub(super) fn render(study: &Study, decisions: &Decisions) -> Markup {
    let found: Vec<(&Run, &Finding)> = study
        .runs()
        .flat_map(|run| run.findings.iter().flatten().map(move |finding| (run, finding)))
        .collect();
    if found.is_empty() {
        return html! {};
    }

    let distinct = distinct_wrong(study).len();
    let table = Table::of(found.iter().take(SHOWN))
        .column("kind", |(_, it)| Cell::tight(it.defect.kind.name()))
        .column("run", |(run, it)| Cell::tight(&format!("{} {}", run.name, it.defect.number)))
        .column("like", |(_, it)| Cell::tight(it.defect.like.as_deref().unwrap_or_default()))
        .column("solver at fault", |(_, it)| Cell::text(&it.defect.solvers.join(", ")))
        .column("why", |(_, it)| {
            let decision = decisions.find(&Identity::of_finding(&it.defect));
            let marked = html! { @if let Some(it) = decision { "; " (render_decision(it)) } };
            Cell::html(html! { (it.defect.explain()) (marked) })
        })
        .column("times", |(_, it)| Cell::count(it.defect.times))
        .column("size [B]", |(_, it)| Cell::count(it.defect.bytes as u64))
        .below(|(run, it)| render_report(&it.defect.folder(&run.root.join(HUNT)).join(REPORT)));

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

/// The script in a file that may have been deleted.
pub(super) fn render_file(script: Option<&str>) -> Markup {
    html! {
        @if let Some(script) = script { (copyable("smt", smt::highlight(script))) }
        @else { p.missing { "Its file no longer exists." } }
    }
}
