//! Growth of one defect: the time of target and reference against the size of its template.

use super::{LEAST, marker_entry};
use crate::defects::growth::{Measured, Point};
use crate::defects::reports::growth::GrowthReport;
use crate::defects::reports::names::with_short_names;
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart};
use crate::report::figure::palette::{Ink, Shape, Stroke, dash};
use crate::report::figure::scale::{Scale, short};
use crate::report::figure::{Data, Figure};

/// In figure units.
const WIDTH: f64 = 430.0;
const RADIUS: f64 = 4.5;
/// Half the size of the paper inside an open marker.
const HOLE: f64 = 2.6;

/// One solver's run of a point.
type RunOf = fn(&Point) -> &Measured;

/// `solvers` are the target and the reference.
pub(in crate::report) fn figure(growth: &GrowthReport, solvers: [&str; 2]) -> Figure {
    let [target, reference] = solvers.map(|name| with_short_names(name, &solvers));

    Figure {
        name: "growth".into(),
        title: "Growth of time with size".into(),
        caption: format!(
            "CPU time of {target} and {reference} on one template; the dashed line marks \
             reduced.smt2. Open symbols ran out of time or memory."
        ),
        drawing: Ok(draw(growth, [(&target, |it| &it.target), (&reference, |it| &it.reference)])),
        data: list_runs(growth),
    }
}

fn draw(growth: &GrowthReport, solvers: [(&str, RunOf); 2]) -> Drawing {
    let points = &growth.sizes;
    let seconds_of = |run: &Measured| run.seconds.max(LEAST);
    let times = points.iter().flat_map(|it| [seconds_of(&it.target), seconds_of(&it.reference)]);
    // The label of the dashed line needs room above the longest time.
    let top = 2.0 * times.clone().fold(LEAST, f64::max);

    let axis = format!("n, {}", growth.measure);
    let x = Axis::new(&axis, Scale::logarithmic(points.iter().map(|it| f64::from(it.size))));
    let y = Axis::new("CPU time [s]", Scale::logarithmic(times.chain([top])));
    let legend = solvers.iter().enumerate().map(|(number, (name, _))| marker_entry(number, name));

    let chart = Chart::new(WIDTH, &x, &y, &legend.collect::<Vec<_>>());
    chart.vertical(growth.size.into(), "the script");

    for (number, (name, run_of)) in solvers.iter().enumerate() {
        let shape = Shape::of_series(number);
        let ink = Ink::Series(number);
        let line: Vec<_> =
            points.iter().map(|it| (f64::from(it.size), seconds_of(run_of(it)))).collect();
        chart.line(&line, Stroke::solid(ink, 1.6).dashed(dash(number)));

        for (point, &at) in points.iter().zip(&line) {
            let Measured { result, seconds, ran_out, .. } = run_of(point);
            let bound = if *ran_out { "more than " } else { "" };
            let time = short(*seconds);
            let title = format!("{name}, size {}: {result} after {bound}{time} s", point.size);

            chart.marker(at, shape, RADIUS, ink, &title);
            if *ran_out {
                chart.marker(at, shape, HOLE, Ink::Paper, "");
            }
        }
    }
    chart.finish()
}

fn list_runs(growth: &GrowthReport) -> Data {
    Data::default()
        .fill(&growth.sizes)
        .store("dimension", |_| "template")
        .store("factor", |it| f64::from(it.size) / f64::from(growth.size))
        .store("size", |it| f64::from(it.size))
        .store("target_result", |it| &it.target.result)
        .store("target_seconds", |it| it.target.seconds)
        .store("reference_result", |it| &it.reference.result)
        .store("reference_seconds", |it| it.reference.seconds)
        .finish()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::report::figure::svg::{Styles, write};

    #[test]
    fn a_lower_bound_is_an_open_symbol() {
        let run = |seconds: f64| json!({ "result": "sat", "seconds": seconds, "ran_out": seconds > 4.0, "solved": true });
        let sizes = [(3, 0.1), (8, 2.0), (16, 5.0)].map(|(size, seconds)| {
            json!({ "size": size, "bytes": 9, "target": run(seconds), "reference": run(0.01) })
        });
        let stored = json!({
            "law": { "kind": "steep" }, "measure": "", "size": 16, "sizes": sizes, "example": "",
            "python": "",
        });

        let figure = figure(&serde_json::from_value(stored).expect("a law"), ["slow", "fast"]);
        let drawing = figure.drawing.as_ref().expect("points");
        let svg = write(drawing, &figure.name, &figure.title, &figure.caption, Styles::Own);

        roxmltree::Document::parse(&svg).expect("well-formed");
        assert_eq!(svg.matches("f-paper\" cx").count(), 1);
        assert!(svg.contains("after more than 5 s") && !svg.contains("NaN"));
        assert_eq!(String::from_utf8(figure.data.csv()).expect("UTF-8").lines().count(), 4);
    }
}
