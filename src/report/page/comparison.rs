//! An experiment's tables: the paper's columns beside ours, and each arm against the baseline.

use maud::{Html, html};

use super::table::{Cell, Table};
use crate::experiments::tables;
use crate::report::study::Study;

/// The tables of all experiments that the study is about, the first of each open and the others
/// folded.
pub(super) fn render(study: &Study, tables: &[Vec<tables::Table>]) -> Html {
    html! {
        @for (experiment, tables) in study.experiments.iter().zip(tables) {
            @if tables.is_empty() {
                @let title = &experiment.folder.plan.title;
                p.missing { (title) ": no run is finished, so there are no tables." }
            }
            @for (index, table) in tables.iter().enumerate() {
                @if index == 0 { div { h3 { (table.title) } (render_table(table)) } }
                @else { details.fold { summary { (table.title) } (render_table(table)) } }
            }
        }
    }
}

fn render_table(own: &tables::Table) -> Html {
    let mut table = Table::of(&own.rows);
    for (column, heading) in own.headings.iter().enumerate() {
        table = table.column(heading, |row| cell(column, &row[column]));
    }

    html! {
        (table)
        details { summary { "How it is measured" } p { (own.note) } }
    }
}

fn cell(column: usize, text: &str) -> Cell {
    // What people read begins with the number; grouping and what stands behind it do not count for
    // sorting.
    let number: String =
        text.chars().take_while(|c| !" (".contains(*c)).filter(|c| *c != ',').collect();
    match number.parse() {
        Ok(key) if column > 0 => Cell::number(text, key),
        _ if column > 0 && !text.chars().any(char::is_alphabetic) => Cell::number(text, -1.0),
        _ => Cell::text(text),
    }
}
