//! Scripts against solvers, as a heat map.

use crate::defects::matrix::{Matrix, Row, Verdict};
use crate::defects::reports::names::split_label;
use crate::report::figure::canvas::{Align, Canvas, Drawing};
use crate::report::figure::letters::text_width;
use crate::report::figure::palette::{Ink, Stroke};
use crate::report::figure::{Data, Figure};
use msf_support::order::Order;

/// A cell's width and height, figure units.
const CELL: (f64, f64) = (92.0, 26.0);
/// Scripts that are drawn. The picture of 10,000 would take gigabytes.
const MOST_ROWS: usize = 200;
/// What takes less CPU time than this looks as if it took none, seconds.
const LEAST_SECONDS: f64 = 0.01;
/// The paleness of the shortest run, and the strength of one at the limit.
const OPACITIES: (f64, f64) = (0.08, 0.85);

/// The figure: the darker a cell, the longer the run, on a logarithmic scale; a run that came to no
/// answer is crossed.
pub(in crate::report) fn heat_map(matrix: &Matrix) -> Figure {
    Figure {
        name: "matrix".into(),
        title: "Scripts on solvers".into(),
        caption: format!(
            "CPU time of each solver on each script, shown by the cell's shade on a logarithmic \
             scale from {LEAST_SECONDS} s to the limit of {} s. Each cell gives the time of the \
             answer, what is wrong with it, or why there is none; `?` means that the solver \
             rejects the script.",
            matrix.limit_seconds
        ),
        drawing: if matrix.rows.is_empty() {
            Err("There are no scripts.".into())
        } else {
            Ok(draw(matrix))
        },
        data: data(matrix),
    }
}

/// Of too many scripts, those on which a solver is bad come first.
fn choose_rows(matrix: &Matrix) -> Vec<&Row> {
    let mut rows: Vec<&Row> = matrix.rows.iter().collect();
    if rows.len() > MOST_ROWS {
        rows.order_by_key(|row| (!row.regressed, row.first_bad.is_none()));
        rows.truncate(MOST_ROWS);
    }
    rows
}

fn draw(matrix: &Matrix) -> Drawing {
    let rows = choose_rows(matrix);
    let names = rows.iter().map(|row| text_width(&row.name)).fold(0.0, f64::max) + 16.0;
    let top = 40.0;
    let width = names + CELL.0 * matrix.solvers.len() as f64 + 10.0;
    let canvas = Canvas::new(width, top + CELL.1 * rows.len() as f64 + 34.0);
    for (column, solver) in matrix.solvers.iter().enumerate() {
        let middle = names + CELL.0 * (column as f64 + 0.5);
        // Two lines: a name of a version is as long as a cell is wide.
        let (name, version) = split_label(solver, &matrix.solvers);
        canvas.text((middle, 16.0), name, Align::Middle, Ink::Text);
        canvas.text((middle, 32.0), version, Align::Middle, Ink::Text);
    }
    for (number, row) in rows.iter().enumerate() {
        let y = top + CELL.1 * number as f64;
        canvas.text((names - 8.0, y + CELL.1 / 2.0 + 4.0), row.name.clone(), Align::End, Ink::Text);
        for (column, cell) in row.cells.iter().enumerate() {
            let x = names + CELL.0 * column as f64;
            let (ink, opacity, label) = match cell.verdict {
                Verdict::Answers => (
                    Ink::Series(0),
                    opacity(cell.seconds, matrix.limit_seconds),
                    format!("{:.2}", cell.seconds),
                ),
                Verdict::Slow => (Ink::Series(1), OPACITIES.1, "slow".to_owned()),
                Verdict::Wrong => (Ink::Alarm, OPACITIES.1, format!("wrong {}", cell.result)),
                Verdict::GivesUp | Verdict::Fails => {
                    (Ink::Series(2), OPACITIES.1, cell.result.to_owned())
                }
                Verdict::Unclear => (Ink::Grid, 0.4, "?".to_owned()),
            };
            canvas.bar((x + 1.0, y + 1.0), (x + CELL.0 - 1.0, y + CELL.1 - 1.0), ink, opacity);
            let letters = if opacity > 0.6 { Ink::Paper } else { Ink::Text };
            let at = (x + CELL.0 / 2.0, y + CELL.1 / 2.0 + 4.0);
            canvas.text(at, label, Align::Middle, letters);
        }
    }
    let bottom = top + CELL.1 * rows.len() as f64;
    canvas.path(
        vec![(names, top), (names, bottom), (width - 10.0, bottom)],
        Stroke::solid(Ink::Text, 1.0),
    );
    let middle = f64::midpoint(names, width);
    let label = match matrix.rows.len() {
        ..=MOST_ROWS => "CPU time [s]".to_owned(),
        all => format!("CPU s, {MOST_ROWS} of {all}"),
    };
    canvas.text((middle, bottom + 24.0), label, Align::Middle, Ink::Text);
    canvas.finish()
}

fn opacity(seconds: f64, limit: f64) -> f64 {
    let share = (seconds.max(LEAST_SECONDS) / LEAST_SECONDS).ln()
        / (limit / LEAST_SECONDS).ln().max(f64::MIN_POSITIVE);
    OPACITIES.0 + share.clamp(0.0, 1.0) * (OPACITIES.1 - OPACITIES.0)
}

fn data(matrix: &Matrix) -> Data {
    let cells = matrix.rows.iter().flat_map(|row| {
        row.cells.iter().zip(&matrix.solvers).map(move |(cell, solver)| (row, solver, cell))
    });
    Data::default()
        .fill(cells)
        .store("instance", |(row, ..)| &row.name)
        .store("solver", |(_, solver, _)| solver)
        .store("result", |(.., cell)| cell.result)
        .store("seconds", |(.., cell)| format!("{:.6}", cell.seconds))
        .store_some("verdict", |(.., cell)| {
            serde_json::to_value(cell.verdict).ok()?.as_str().map(str::to_owned)
        })
        .finish()
}
