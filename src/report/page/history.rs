//! The table of a history.

use std::path::Path;

use maud::{Html, html};

use super::markdown::render_report;
use super::table::{Cell, Table};
use crate::defects::decisions::Decision;
use crate::defects::hunt::outcome::names;
use crate::defects::store::views::REPORT;
use crate::report::escape::prose;
use crate::report::history::{Cause, History, Sighting};

pub(super) fn render(history: &History<'_>) -> Html {
    let came = |cause: &Cause<'_>| {
        let started = |it: &&Sighting<'_>| it.night.environment.as_ref().map(|it| it.started_at);
        Cell::tight(&cause.sightings.iter().min_by_key(started).unwrap_or(cause.first()).night.name)
    };
    let table = Table::of(&history.causes)
        .column("defect", |it| Cell::tight(&format!("{:03}", it.number)))
        .column("cause", |it| Cell::html(prose(&it.first().title)))
        .column("came in night", came)
        .column("fixed in night", |it| Cell::tight(it.fixed.map_or("", |night| &night.name)))
        .column("decision", |it| {
            Cell::html(html! { @if let Some(it) = it.decision { (render_decision(it)) } })
        })
        .below(|it| {
            let place = |it: &Sighting<'_>| format!("{} of night {}", it.name, it.night.name);
            let places: Vec<String> = it.sightings.iter().map(place).collect();
            html! {
                span.quiet { "Found as " (places.join(", ")) "." }
                (render_reports(&it.first().folder))
            }
        });

    html! { @if history.causes.is_empty() { p { "No night has found a defect." } } @else { (table) } }
}

/// The report in the folder of a defect or finding.
pub(super) fn render_reports(folder: &Path) -> Html {
    html! { @for file in [REPORT, names::REPORT] { (render_report(&folder.join(file))) } }
}

pub(super) fn render_decision(decision: &Decision) -> Html {
    // The file may have been edited.
    let url = decision.filed.as_ref().filter(|it| it.starts_with("http"));
    html! {
        (prose(&decision.to_string()))
        @if let Some(url) = url { " (" a href=(url) rel="noreferrer" { "open" } ")" }
    }
}
