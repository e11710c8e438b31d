//! Growth of one defect: time against size, target and reference, one panel for each dimension.

use super::{LEAST, marker_entry};
use crate::defects::explain::growth::{Along, Growth, Measured, Point};
use crate::defects::reports::growth::GrowthReport;
use crate::defects::reports::names::with_short_names;
use crate::report::figure::canvas::{Align, Canvas, Drawing};
use crate::report::figure::chart::{Axis, Chart, LETTER};
use crate::report::figure::palette::{Ink, Shape, Stroke, dash};
use crate::report::figure::scale::{Scale, short};
use crate::report::figure::{Columns, Data, Figure};

/// Size of a panel, figure units, and the room for its title.
const PANEL: (f64, f64) = (430.0, 320.0);
const TITLE: f64 = 30.0;
const RADIUS: f64 = 4.5;
/// Half the size of the paper inside an open marker.
const HOLE: f64 = 2.6;

/// The figure: panels two in a row.
pub(in crate::report) fn figure(growth: &Growth) -> Figure {
    let panels: Vec<&Along> =
        growth.dimensions.iter().filter(|along| !along.points.is_empty()).collect();
    let solvers = [growth.target.as_str(), growth.reference.as_str()];
    let [target, reference] = solvers.map(|name| with_short_names(name, &solvers));
    let growth = &Growth { target, reference, ..growth.clone() };
    let Growth { target, reference, limit_seconds, .. } = growth;
    Figure {
        name: "growth",
        title: "Growth of time with size",
        caption: format!(
            "CPU time of {target} and {reference} on copies of one script that are scaled along \
             one dimension; the dashed line marks the script itself. Open symbols ran out of time \
             or memory at the dotted limit of {} s.",
            short(*limit_seconds)
        ),
        drawing: if panels.is_empty() {
            Err("The script has nothing to scale.".into())
        } else {
            Ok(draw(growth, &panels))
        },
        data: data(
            growth
                .dimensions
                .iter()
                .flat_map(|along| along.points.iter().map(|point| (along.dimension.name(), point))),
        ),
    }
}

/// The figure of a defect that grows with size. `solvers` are its target and its reference.
pub(in crate::report) fn figure_of_template(growth: &GrowthReport, solvers: [&str; 2]) -> Figure {
    let [target, reference] = solvers.map(|name| with_short_names(name, &solvers));
    let points: Vec<Point> = growth.sizes.iter().map(|it| it.relative_to(growth.size)).collect();

    let canvas = Canvas::new(PANEL.0, PANEL.1);
    let axis = format!("n, {}", growth.measure);
    let panel = Panel { axis: &axis, points: &points, solvers: [&target, &reference], limit: None };
    draw_panel(canvas.part((0.0, 0.0), PANEL), &panel);

    Figure {
        name: "growth",
        title: "Growth of time with size",
        caption: format!(
            "CPU time of {target} and {reference} on one template; the dashed line marks \
             reduced.smt2. Open symbols ran out of time or memory."
        ),
        drawing: Ok(canvas.finish()),
        data: data(points.iter().map(|it| ("template", it))),
    }
}

fn draw(growth: &Growth, panels: &[&Along]) -> Drawing {
    let columns = panels.len().min(2);
    let height = PANEL.1 + TITLE;
    let rows = panels.len().div_ceil(columns);
    let canvas = Canvas::new(PANEL.0 * columns as f64, height * rows as f64);
    for (number, along) in panels.iter().enumerate() {
        let at = (PANEL.0 * (number % columns) as f64, height * (number / columns) as f64);
        let title = format!("By {}", along.dimension.title());
        canvas.text(
            (at.0 + PANEL.0 / 2.0, at.1 + 20.0),
            title,
            LETTER + 2.0,
            Align::Middle,
            Ink::Text,
        );
        let panel = Panel {
            axis: along.dimension.title(),
            points: &along.points,
            solvers: [&growth.target, &growth.reference],
            limit: Some(growth.limit_seconds),
        };
        draw_panel(canvas.part((at.0, at.1 + TITLE), PANEL), &panel);
    }
    canvas.finish()
}

/// One solver's run of a point.
type RunOf = fn(&Point) -> &Measured;

/// Both solvers' times along one dimension.
struct Panel<'a> {
    axis: &'a str,
    points: &'a [Point],
    /// The target and the reference.
    solvers: [&'a str; 2],
    /// The CPU seconds of each run, if all had the same.
    limit: Option<f64>,
}

fn draw_panel(canvas: Canvas, panel: &Panel<'_>) {
    let &Panel { axis, points, solvers: [target, reference], limit } = panel;
    let solvers: [(&str, RunOf); 2] =
        [(target, |point| &point.target), (reference, |point| &point.reference)];
    let positive = points.iter().map(|point| point.size).filter(|size| *size > 0.0);
    let smallest = positive.fold(f64::INFINITY, f64::min);
    // A place for size 0, which a logarithmic axis does not have.
    let edge = if smallest.is_finite() { smallest / 2.0 } else { 1.0 };
    let x_of = |point: &Point| if point.size > 0.0 { point.size } else { edge };
    let seconds_of = |measured: &Measured| measured.seconds.max(LEAST);
    let times =
        points.iter().flat_map(|point| [seconds_of(&point.target), seconds_of(&point.reference)]);
    let x = Axis::new(axis, Scale::logarithmic(points.iter().map(x_of)));
    // Room above the limit, for the label of the dashed line.
    let top = 2.0 * limit.unwrap_or_else(|| times.clone().fold(LEAST, f64::max));
    let y = Axis::new("CPU time [s]", Scale::logarithmic(times.chain([top])));
    let legend = solvers.iter().enumerate().map(|(number, (name, _))| marker_entry(number, name));
    let (low, high) = (x.scale.low, x.scale.high);
    let chart = Chart::on(canvas, &x, &y, &legend.collect::<Vec<_>>());
    if let Some(limit) = limit {
        let dotted = Stroke::solid(Ink::Muted, 1.0).dashed(Some((1.5, 3.0)));
        chart.line(&[(low, limit), (high, limit)], dotted);
    }
    if let Some(itself) = points.iter().find(|point| point.factor == 1.0) {
        chart.vertical(x_of(itself), "the script");
    }
    for (number, (name, measured)) in solvers.iter().enumerate() {
        let (shape, ink) = (Shape::of_series(number), Ink::Series(number));
        let line: Vec<(f64, f64)> =
            points.iter().map(|point| (x_of(point), seconds_of(measured(point)))).collect();
        chart.line(&line, Stroke::solid(ink, 1.6).dashed(dash(number)));
        for (point, at) in points.iter().zip(&line) {
            let run = measured(point);
            let bound = if run.ran_out { "more than " } else { "" };
            if point.size == 0.0 {
                let (left, middle) = chart.at(*at);
                chart.canvas.text(
                    (left, middle - 9.0),
                    "size 0",
                    LETTER - 2.0,
                    Align::Middle,
                    Ink::Muted,
                );
            }
            let title = format!(
                "{name}, size {}: {} after {bound}{} s",
                point.size,
                run.result,
                short(run.seconds)
            );
            chart.marker(*at, shape, RADIUS, ink, &title);
            if run.ran_out {
                chart.marker(*at, shape, HOLE, Ink::Paper, "");
            }
        }
    }
}

/// Each point comes with the name of its dimension.
fn data<'a>(points: impl Iterator<Item = (&'static str, &'a Point)>) -> Data {
    Columns::of(points)
        .store("dimension", |(name, _)| name)
        .store("factor", |(_, it)| it.factor)
        .store("size", |(_, it)| it.size)
        .store("target_result", |(_, it)| &it.target.result)
        .store("target_seconds", |(_, it)| it.target.seconds)
        .store("reference_result", |(_, it)| &it.reference.result)
        .store("reference_seconds", |(_, it)| it.reference.seconds)
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::explain::{Dimension, Law};
    use crate::report::figure::svg::{Styles, write};

    #[test]
    fn a_bound_is_an_open_symbol_and_every_dimension_a_panel() {
        let run = |seconds, ran_out: bool| Measured {
            result: "sat".into(),
            seconds,
            ran_out,
            solved: !ran_out,
        };
        let point = |factor, target| Point {
            factor,
            size: 4.0 * factor,
            target,
            reference: run(0.01, false),
        };
        let points = vec![
            point(0.0, run(0.1, false)),
            point(1.0, run(2.0, false)),
            point(2.0, run(5.0, true)),
        ];
        let along = |dimension| Along {
            dimension,
            points: points.clone(),
            budget_ended: false,
            law: Law::TooFewPoints { usable: 2 },
        };
        let dimensions = vec![
            along(Dimension::StringLengths),
            along(Dimension::Integers),
            along(Dimension::Assertions),
        ];
        let growth = Growth {
            target: "slow".into(),
            reference: "fast".into(),
            limit_seconds: 5.0,
            trivial_seconds: 0.0,
            dimensions,
        };
        let figure = figure(&growth);
        let canvas = figure.drawing.as_ref().expect("points");
        assert_eq!((canvas.width, canvas.height), (860.0, 700.0), "two columns, two rows");
        let svg = write(canvas, figure.name, figure.title, &figure.caption, Styles::Own);
        roxmltree::Document::parse(&svg).expect("well-formed");
        assert_eq!(svg.matches("f-paper\" cx").count(), 3, "one hole in each panel");
        assert!(svg.contains("after more than 5 s"));
        assert!(!svg.contains("NaN") && !svg.contains("inf"));
        assert_eq!(String::from_utf8(figure.data.csv()).expect("UTF-8").lines().count(), 10);
        let nothing = super::figure(&Growth { dimensions: Vec::new(), ..growth });
        assert!(nothing.drawing.is_err());
    }
}
