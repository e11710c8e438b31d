//! Target against reference: every evaluation, the result sets, and answers that contradict each
//! other.

use super::{LEAST, distinct_limits, marker_entry, seconds_list};
use crate::report::figure::canvas::{Align, Drawing};
use crate::report::figure::chart::{Axis, Chart, Entry, Swatch};
use crate::report::figure::palette::{Ink, Shape, Stroke};
use crate::report::figure::scale::{Scale, grouped, short};
use crate::report::figure::{Data, Figure};
use crate::report::series::thin;
use crate::report::study::{Run, Study, disagree};
use msf_solvers::evaluate::evaluation::SKIPPED;

/// Light points that a plot holds.
const MOST_POINTS: usize = 4000;
/// Crosses that a plot holds.
const MOST_CROSSES: usize = 500;

/// All light points, as (target seconds, reference seconds).
fn evaluations(study: &Study) -> Vec<(f64, f64)> {
    let rows = study
        .runs()
        .flat_map(Run::sample)
        .filter(|row| row.valid && row.reference_result != SKIPPED);
    rows.map(|row| (row.target_seconds.max(LEAST), row.reference_seconds.max(LEAST))).collect()
}

pub(super) fn figure(study: &Study, width: f64) -> Figure {
    let points = evaluations(study);
    let (target, reference) = study.short_solvers();
    let mut drawing = Err("The target has not accepted any evaluated script yet.".to_owned());
    let mut thinned = String::new();
    if !points.is_empty() {
        let (canvas, kept) = draw(study, &points, width);
        if kept < points.len() {
            thinned = format!(
                ", thinned from {} to {}",
                grouped(points.len() as f64, 0),
                grouped(kept as f64, 0)
            );
        }
        drawing = Ok(canvas);
    }
    let limits = seconds_list(&limits(study));
    Figure {
        name: "scatter".into(),
        title: "Target against reference".into(),
        caption: format!(
            "Each light dot is a script that the search tried{thinned}; markers are the result \
             sets, and crosses are contradicting answers. Below the solid line {target} is slower \
             than {reference}, by 10 and 100 times at the dashed lines, and the dotted lines are \
             the limits ({limits})."
        ),
        drawing,
        data: data(study),
    }
}

fn limits(study: &Study) -> Vec<f64> {
    let search = study.runs().map(Run::limit_seconds);
    let results = study.runs().flat_map(|run| &run.result_set).map(|row| row.limit_seconds);
    distinct_limits(search.chain(results))
}

/// The drawing, and how many of the points it shows.
fn draw(study: &Study, points: &[(f64, f64)], width: f64) -> (Drawing, usize) {
    let (target, reference) = study.short_solvers();
    let results: Vec<_> = study.runs().flat_map(Run::results).collect();
    let times = points.iter().flat_map(|(x, y)| [*x, *y]);
    let times = times
        .chain(results.iter().flat_map(|member| [member.target_seconds, member.reference_seconds]));
    let scale = Scale::logarithmic(times.chain(limits(study)).chain([LEAST]));
    let x = Axis::new(format!("CPU time of the target, {target} [s]"), scale);
    let y = Axis::new(format!("CPU time of the reference, {reference} [s]"), scale);
    let mut legend =
        vec![Entry { swatch: Swatch::Dot(Ink::Muted), label: "all evaluations".into() }];
    for (number, arm) in study.arms.iter().enumerate() {
        let label = if study.compares() { arm.label.as_str() } else { "result set" };
        legend.push(marker_entry(number, label));
    }
    let found = contradictions(study);
    if !found.is_empty() {
        legend.push(Entry {
            swatch: Swatch::Marker(Shape::Cross, Ink::Alarm),
            label: "answers disagree".into(),
        });
    }
    let chart = Chart::new(width, &x, &y, &legend);
    draw_guides(&chart, scale, study);
    let placed: Vec<(f64, f64)> = points.iter().map(|point| chart.at(*point)).collect();
    let thinned = thin(&placed, MOST_POINTS);
    for dot in &thinned {
        chart.canvas.dot(*dot, 1.3, Ink::Muted, 0.65);
    }
    for (number, arm) in study.arms.iter().enumerate() {
        for run in &arm.runs {
            for member in
                run.results().into_iter().filter(|member| member.reference_result != SKIPPED)
            {
                let at = (member.target_seconds.max(LEAST), member.reference_seconds.max(LEAST));
                let title = format!(
                    "{}, script {}: {} s {}, {} s {}",
                    run.label,
                    member.id,
                    short(at.0),
                    member.target_result,
                    short(at.1),
                    member.reference_result
                );
                chart.marker(at, Shape::of_series(number), 3.0, Ink::Series(number), &title);
            }
        }
    }
    let places: Vec<(f64, f64)> = found.iter().map(|one| chart.at(one.times)).collect();
    let kept = thin(&places, MOST_CROSSES);
    let mut next = kept.iter().peekable();
    for (found, place) in found.into_iter().zip(&places) {
        if next.peek() != Some(&place) {
            continue;
        }
        next.next();
        chart.marker(found.times, Shape::Cross, 3.0, Ink::Alarm, &found.words);
    }
    (chart.finish(), thinned.len())
}

/// The diagonals and the rails.
fn draw_guides(chart: &Chart, scale: Scale, study: &Study) {
    for (factor, stroke) in [
        (1.0, Stroke::solid(Ink::Muted, 1.2)),
        (10.0, Stroke::solid(Ink::Muted, 1.0).dashed(Some((6.0, 4.0)))),
        (100.0, Stroke::solid(Ink::Muted, 1.0).dashed(Some((3.0, 3.0)))),
    ] {
        let (low, high) = (scale.low * factor, scale.high);
        if low >= high {
            continue;
        }
        chart.line(&[(low, scale.low), (high, high / factor)], stroke);
        let at = chart.at((high, high / factor));
        chart.canvas.text(
            (at.0 + 1.0, at.1 + 4.0),
            format!("{factor}\u{d7}"),
            Align::Start,
            Ink::Muted,
        );
    }
    for limit in limits(study) {
        for line in
            [[(limit, scale.low), (limit, scale.high)], [(scale.low, limit), (scale.high, limit)]]
        {
            chart.line(&line, Stroke::solid(Ink::Text, 1.0).dashed(Some((1.5, 3.0))));
        }
        let at = chart.at((scale.low, limit));
        let label = format!("limit {} s", short(limit));
        chart.canvas.text((at.0 + 6.0, at.1 - 4.0), label, Align::Start, Ink::Muted);
    }
}

/// Two answers that contradict each other.
pub(in crate::report) struct Contradiction {
    /// The run, the script, and both answers with their times.
    pub(in crate::report) words: String,
    /// CPU seconds of the target and the reference.
    times: (f64, f64),
}

/// All contradictions among the evaluations and the result sets, each script once.
pub(in crate::report) fn contradictions(study: &Study) -> Vec<Contradiction> {
    let mut found: Vec<Contradiction> = Vec::new();
    for run in study.runs() {
        let label = &run.label;
        let mut seen = std::collections::BTreeSet::new();
        let mut add = |id: u32, target: &str, reference: &str, times: (f64, f64)| {
            if disagree(target, reference) && seen.insert(id) {
                let times = (times.0.max(LEAST), times.1.max(LEAST));
                let words = format!(
                    "{label}, script {id}: target {target} ({} s), reference {reference} ({} s)",
                    short(times.0),
                    short(times.1)
                );
                found.push(Contradiction { words, times });
            }
        };
        for row in &run.evaluations {
            let times = (row.target_seconds, row.reference_seconds);
            add(row.id, &row.target_result, &row.reference_result, times);
        }
        for row in &run.result_set {
            let times = (row.target_seconds, row.reference_seconds);
            add(row.id, &row.target_result, &row.reference_result, times);
        }
    }
    found
}

fn data(study: &Study) -> Data {
    let mut all = Vec::new();
    for arm in &study.arms {
        for run in &arm.runs {
            let valid = run.sample().filter(|row| row.valid);
            all.extend(valid.map(|row| (arm, run, "evaluation", run.result_of(row))));
            all.extend(run.results().into_iter().map(|row| (arm, run, "result", row)));
        }
    }

    Data::default()
        .fill(&all)
        .store("arm", |(arm, ..)| &arm.name)
        .store("run", |(_, run, ..)| &run.label)
        .store("id", |(.., row)| row.id)
        .store("set", |(.., set, _)| set)
        .store("target_result", |(.., row)| &row.target_result)
        .store("target_seconds", |(.., row)| row.target_seconds)
        .store("reference_result", |(.., row)| &row.reference_result)
        .store("reference_seconds", |(.., row)| row.reference_seconds)
        .finish()
}
