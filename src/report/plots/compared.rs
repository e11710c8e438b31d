//! The times of a user's queries on several solvers: one against another, and their distributions.

use super::{LEAST, arm_stroke, line_entry};
use crate::defects::compare::{Compared, Pair, Row, Run, Verdict};
use crate::defects::matrix::Matrix;
use crate::defects::reports::names::without_paths;
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart, Entry, Swatch};
use crate::report::figure::palette::{Ink, Shape, Stroke};
use crate::report::figure::scale::{Layout, Scale, short};
use crate::report::figure::{Data, Figure};
use crate::report::series::{cdf, cdf_line, thin};

/// In figure units.
const WIDTH: f64 = 520.0;
/// Dots of unchanged queries that a plot holds.
const MOST_DOTS: usize = 2000;

pub(in crate::report) fn figures(compared: &Compared) -> [Figure; 2] {
    let scored: Vec<(&Row, Pair<Option<f64>>)> =
        compared.queries.iter().filter_map(|row| Some((row, row.solving_seconds()?))).collect();
    let solvers = compared.scores.both().map(|it| compared.remove_paths(&it.solver));
    let times = [0, 1].map(|side| scored.iter().map(|(_, it)| *it.both()[side]).collect());
    let unless_empty = |draw: &dyn Fn() -> Drawing| match scored[..] {
        [] => Err("No query that both solvers accept is settled yet.".to_owned()),
        _ => Ok(draw()),
    };

    let scatter = Figure {
        name: "scatter".into(),
        title: "Target against reference".into(),
        caption: "Each point is a query. The target is slower above the diagonal, and an unsolved \
                  query lies on the dashed line of its solver's limit."
            .to_owned(),
        drawing: unless_empty(&|| draw_scatter(compared, &scored, &times)),
        data: tabulate(&scored),
    };
    let drawing = unless_empty(&|| draw_cdf(&solvers, &times, compared.limit_seconds));
    [scatter, name_distribution(drawing, tabulate(&scored))]
}

pub(in crate::report) fn distribution(matrix: &Matrix) -> Figure {
    let labels: Vec<&str> = matrix.solvers.iter().map(String::as_str).collect();
    let solvers: Vec<String> = labels.iter().map(|it| without_paths(it, &labels)).collect();
    let times: Vec<Times> = (0..solvers.len()).map(|it| matrix.list_times(it)).collect();

    let data = Data::default()
        .fill(&matrix.rank_solvers())
        .store("solver", |it| without_paths(&it.solver, &labels))
        .store("solved", |it| it.solved)
        .store("par2_seconds", |it| it.par2_seconds)
        .finish();
    name_distribution(Ok(draw_cdf(&solvers, &times, matrix.limit_seconds)), data)
}

fn name_distribution(drawing: Result<Drawing, String>, data: Data) -> Figure {
    let caption = "The share of the queries that each solver solves within a given time. The higher \
                   curve is the better one.";
    let title = "Distribution of solving times".into();
    Figure { name: "cdf".into(), title, caption: caption.into(), drawing, data }
}

/// One solver's time on each query, if it has solved it.
type Times = Vec<Option<f64>>;

/// A query, and each solver's time if it has solved it.
type Scored<'a> = (&'a Row, Pair<Option<f64>>);

/// An unchanged query is only a dot.
fn choose_marker(verdict: Verdict) -> Option<(Shape, Ink)> {
    let series = |shape, ink| Some((Shape::of_series(shape), Ink::Series(ink)));
    match verdict {
        Verdict::Opposite | Verdict::Wrong => Some((Shape::Cross, Ink::Alarm)),
        Verdict::Crash => Some((Shape::Cross, Ink::Text)),
        Verdict::Lost => series(0, 1),
        Verdict::Slower => series(2, 1),
        Verdict::Won => series(0, 0),
        Verdict::Faster => series(2, 0),
        Verdict::Unstable => series(1, 3),
        Verdict::Same | Verdict::Refused | Verdict::Unsettled => None,
    }
}

fn scale_times(times: &[Times], limit: f64) -> Scale {
    Scale::logarithmic(times.iter().flatten().flatten().map(|it| it.max(LEAST)).chain([limit]))
}

fn draw_scatter(compared: &Compared, scored: &[Scored<'_>], times: &[Times]) -> Drawing {
    let limit = compared.limit_seconds;
    let scale = scale_times(times, limit);
    let entry = |verdict: Verdict| {
        let marker = choose_marker(verdict).map(|(shape, ink)| Swatch::Marker(shape, ink));
        let swatch = marker.or((verdict == Verdict::Same).then_some(Swatch::Dot(Ink::Muted)))?;
        (compared.count(verdict) > 0).then(|| Entry { swatch, label: verdict.to_string() })
    };

    let legend: Vec<Entry> = Verdict::ALL.into_iter().filter_map(entry).collect();
    let x = Axis::new("CPU time of the reference [s]", scale);
    let y = Axis::new("CPU time of the target [s]", scale);
    let chart = Chart::new(WIDTH, &x, &y, &legend);
    chart.line(&[(scale.low, scale.low), (scale.high, scale.high)], Stroke::solid(Ink::Muted, 1.0));
    chart.vertical(limit, "");
    chart.horizontal(limit, &format!("limit {} s", short(limit)));

    let place = |times: &Pair<Option<f64>>| {
        let times = times.map(|it| it.unwrap_or(limit).max(LEAST).min(scale.high));
        (times.reference, times.target)
    };
    let unchanged = scored.iter().filter(|(row, _)| row.outcome.verdict == Verdict::Same);
    let dots: Vec<_> = unchanged.map(|(_, times)| chart.at(place(times))).collect();
    for dot in thin(&dots, MOST_DOTS) {
        chart.canvas.dot(dot, 1.9, Ink::Muted, 0.65);
    }

    for (row, times) in scored.iter().rev() {
        if let Some((shape, ink)) = choose_marker(row.outcome.verdict) {
            let runs = row.scored_runs().map(|it| it.both().map(Run::to_string));
            let [target, reference] = runs.unwrap_or_default();
            let title = format!("{}: target {target}, reference {reference}", row.name_in_public());
            chart.marker(place(times), shape, 3.6, ink, &title);
        }
    }
    chart.finish()
}

fn draw_cdf(solvers: &[String], times: &[Times], limit: f64) -> Drawing {
    let x = Axis::new("CPU time [s]", scale_times(times, limit));
    let y = Axis::new("share solved", Scale { layout: Layout::Linear, low: 0.0, high: 1.0 });
    let legend: Vec<Entry> =
        solvers.iter().zip(0..).map(|(it, side)| line_entry(side, it)).collect();

    let chart = Chart::new(WIDTH, &x, &y, &legend);
    chart.vertical(limit, "");
    for (side, times) in times.iter().enumerate() {
        let solved: Vec<f64> = times.iter().flatten().map(|it| it.max(LEAST).min(limit)).collect();
        chart.line(&cdf_line(&cdf(&solved, times.len()), x.scale.low, limit), arm_stroke(side));
    }
    chart.finish()
}

/// The time of an unsolved query is empty.
fn tabulate(scored: &[Scored<'_>]) -> Data {
    Data::default()
        .fill(scored)
        .store("query", |(row, _)| &row.name)
        .store("verdict", |(row, _)| row.outcome.verdict)
        .store_some("target_seconds", |(_, times)| times.target)
        .store_some("reference_seconds", |(_, times)| times.reference)
        .finish()
}
