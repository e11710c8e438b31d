//! The page of a folder of triages.

use maud::html;

use super::history::{render_decision, render_reports};
use super::render_page;
use super::table::{Cell, Table};
use crate::defects::decisions::Decisions;
use crate::report::escape::prose;
use crate::report::triages::Listed;
use msf_support::number::counted;

pub(in crate::report) fn html(causes: &[Vec<Listed>], decisions: &Decisions) -> String {
    let name_triages = |cause: &[Listed]| {
        let mut names: Vec<&str> = cause.iter().map(|it| it.triage.as_str()).collect();
        names.dedup();
        names.join(", ")
    };
    let table = Table::of((1..).zip(causes))
        .column("defect", |(number, _)| Cell::tight(&format!("{number:03}")))
        .column("cause", |(_, it)| Cell::html(prose(&it[0].title)))
        .column("triages", |(_, it)| Cell::text(&name_triages(it)))
        .column("decision", |(_, it)| {
            Cell::html(decisions.find(&it[0].identity).map_or_default(render_decision))
        })
        .below(|(_, it)| render_reports(&it[0].folder));

    let list =
        html! { @if causes.is_empty() { p { "No triage has a defect." } } @else { (table) } };
    let title = format!("{} in the triages", counted(causes.len(), "cause"));
    render_page(&title, &[("defects", "Defects", list)], false)
}
