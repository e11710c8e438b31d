//! The Pareto front (the paper's Fig. 5): in three dimensions, and its three projections.

use super::marker_entry;
use crate::fuzzing::search::dominates;
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart, Entry, Swatch};
use crate::report::figure::palette::{Ink, Shape};
use crate::report::figure::scale::{Scale, short};
use crate::report::figure::space::{self, SpacePoint};
use crate::report::figure::{Data, Figure};
use crate::report::study::{Run, Study};

/// A member of a front, or of a population.
#[derive(Clone)]
struct Point {
    arm: usize,
    run: String,
    id: u32,
    on_front: bool,
    /// As the axes name them.
    objectives: [f64; 3],
    result: String,
    axes: Axes,
    lines: Option<u64>,
    /// The work ratio and the number of counters, if the run has measured them.
    work: Option<[f64; 2]>,
}

/// The objectives beside complexity.
#[derive(Clone, Copy, PartialEq)]
enum Axes {
    TimeAndLines,
    /// The reward for blocks, or else for the target's counters.
    TimeAndReward,
    Time,
}

impl Axes {
    /// Three objectives that all runs have measured, or else three that some have.
    fn of(study: &Study) -> Self {
        let begun = || study.runs().filter(|run| !run.members.is_empty());
        let preferred = || [Axes::TimeAndLines, Axes::TimeAndReward].into_iter();

        let of_all = preferred().find(|axes| begun().all(|run| axes.are_measured_by(run)));
        let of_some = || preferred().find(|axes| begun().any(|run| axes.are_measured_by(run)));
        of_all.or_else(of_some).unwrap_or(Axes::Time)
    }

    fn are_measured_by(self, run: &Run) -> bool {
        let has_reward = || {
            run.front.iter().any(|row| row.coverage_score > 0.0)
                || run.evaluations.iter().any(|row| row.coverage_score.is_some())
        };

        match self {
            Axes::TimeAndLines => run.has_lines_of_scripts(),
            Axes::TimeAndReward => has_reward() && !run.has_lines_of_scripts(),
            Axes::Time => true,
        }
    }

    /// The name and unit of each.
    fn names(self) -> [(&'static str, &'static str); 3] {
        let coverage = match self {
            Axes::TimeAndReward => ("coverage reward", "points"),
            _ => ("lines covered", "lines"),
        };
        [("t-score", "s"), coverage, ("complexity", "nodes and assertions")]
    }
}

/// The front in space, and then its projections.
pub(super) fn figures(study: &Study, width: f64) -> [Figure; 4] {
    let measured = Axes::of(study);
    let all = points(study, measured);
    let whole: Vec<Point> = all.iter().filter(|point| point.axes == measured).cloned().collect();
    let data = data(study, &all, measured);
    let figure = |name: &str, title: &str, caption: String, axes: Option<(usize, usize)>| {
        let has_coverage = axes != Some((0, 2));
        let points = if has_coverage { &whole } else { &all };
        let drawing = match axes {
            _ if points.is_empty() => Err("No population is complete yet: a run writes its first \
                                           one at the end of generation 0."
                .into()),
            _ if has_coverage && measured == Axes::Time => {
                Err("The runs have no common measure of coverage, so the front has two objectives."
                    .into())
            }
            None => Ok(in_space(study, points, width)),
            Some((x, y)) => Ok(projection(study, points, x, y, width)),
        };
        Figure { name: name.into(), title: title.into(), caption, drawing, data: data.clone() }
    };
    [
        figure(
            "pareto-space",
            "Pareto front in the three objectives",
            format!(
                "Each marker is a script that no other of its final population beats in all three \
                 objectives, as in the paper's Fig. 5. Each axis is scaled so that 1 is best: {}.",
                ranges(&whole)
            ),
            None,
        ),
        figure(
            "pareto-time-lines",
            "Front: time against coverage",
            "Upper right is best: the target is slow, and much of its code runs.".into(),
            Some((0, 1)),
        ),
        figure(
            "pareto-time-complexity",
            "Front: time against complexity",
            "Lower right is best: the target is slow, and the script is small enough to read."
                .into(),
            Some((0, 2)),
        ),
        figure(
            "pareto-lines-complexity",
            "Front: coverage against complexity",
            "Lower right is best. Points rise to the right if small scripts run less code.".into(),
            Some((1, 2)),
        ),
    ]
}

/// What the objectives mean, and which runs lack one.
pub(in crate::report) fn source(study: &Study) -> String {
    let measured = Axes::of(study);
    let time = "The t-score grows with the target's time beyond the reference's (Eq. 1).";
    let coverage = match measured {
        Axes::TimeAndReward => " The coverage reward counts rarely reached code (Algorithm 2).",
        Axes::TimeAndLines => " Lines are those of the target's source that a script runs.",
        Axes::Time => "",
    };
    let lacking =
        study.runs().filter(|run| !run.members.is_empty() && !measured.are_measured_by(run));
    let lacking = match lacking.map(|run| run.name.as_str()).collect::<Vec<_>>().join(", ") {
        none if none.is_empty() => none,
        runs => format!(
            " The plots with coverage leave out the runs that did not measure it this way: {runs}."
        ),
    };
    format!("{time}{coverage} Complexity is a script's size, weighted by depth (Eq. 2).{lacking}")
}

/// A run that has not measured the objectives `measured` has its front in time and complexity.
fn points(study: &Study, measured: Axes) -> Vec<Point> {
    let mut points = Vec::new();
    for (arm, runs) in study.arms.iter().enumerate() {
        for run in &runs.runs {
            let axes = if measured.are_measured_by(run) { measured } else { Axes::Time };
            let mut members: Vec<Point> =
                run.members.iter().filter_map(|id| member(arm, run, *id, axes)).collect();
            if run.front.is_empty() {
                mark_front(&mut members);
            }
            points.extend(members.into_iter().filter(|it| it.on_front || !study.compares()));
        }
    }
    points
}

fn member(arm: usize, run: &Run, id: u32, axes: Axes) -> Option<Point> {
    let row = run.evaluation(id)?;
    let recorded = run.front.iter().find(|it| it.id == id);
    let coverage = match axes {
        Axes::TimeAndLines => Some(row.lines_covered? as f64),
        Axes::TimeAndReward if run.front.is_empty() => Some(row.coverage_score?),
        // A reward falls as its code becomes common, and only the front's last one is recorded.
        Axes::TimeAndReward => recorded.map(|it| it.coverage_score),
        Axes::Time => None,
    };

    let objectives = [row.t_score, coverage.unwrap_or(0.0), row.complexity as f64];
    let result = row.target_result.clone();
    Some(Point {
        arm,
        run: run.label.clone(),
        id,
        on_front: recorded.is_some(),
        work: run.work.get(&id).copied(),
        objectives,
        result,
        axes: if coverage.is_some() { axes } else { Axes::Time },
        lines: row.lines_covered,
    })
}

/// For a run that has written no `front.csv` yet: the members that no other dominates in the
/// objectives that are drawn.
fn mark_front(members: &mut [Point]) {
    let maximised = |&Point { objectives: [time, coverage, complexity], .. }: &Point| {
        [time, coverage, -complexity]
    };
    let all: Vec<[f64; 3]> = members.iter().map(maximised).collect();

    for (member, point) in members.iter_mut().zip(&all) {
        member.on_front = !all.iter().any(|other| dominates(other, point));
    }
}

fn extent(points: &[Point], objective: usize) -> (f64, f64) {
    let values =
        || points.iter().filter(|point| point.on_front).map(|point| point.objectives[objective]);
    (values().fold(f64::INFINITY, f64::min), values().fold(f64::NEG_INFINITY, f64::max))
}

fn ranges(points: &[Point]) -> String {
    let range = |(objective, (name, _))| {
        let (low, high) = extent(points, objective);
        format!("{name} {} to {}", short(low), short(high))
    };
    points
        .iter()
        .take(1)
        .flat_map(|it| it.axes.names())
        .enumerate()
        .map(range)
        .collect::<Vec<_>>()
        .join(", ")
}

fn tooltip(point: &Point) -> String {
    let each = (0..3).filter(|&it| it != 1 || point.axes != Axes::Time);
    let values: Vec<String> = each
        .map(|it| format!("{} {}", point.axes.names()[it].0, short(point.objectives[it])))
        .collect();
    format!("{}, script {} ({}): {}", point.run, point.id, point.result, values.join(", "))
}

fn legend(study: &Study, points: &[Point]) -> Vec<Entry> {
    if study.compares() {
        let shown = study
            .arms
            .iter()
            .enumerate()
            .filter(|(number, _)| points.iter().any(|point| point.arm == *number));
        return shown.map(|(number, arm)| marker_entry(number, &arm.label)).collect();
    }
    let mut entries = vec![marker_entry(0, "Pareto front")];
    if points.iter().any(|point| !point.on_front) {
        entries.push(Entry {
            swatch: Swatch::Dot(Ink::Muted),
            label: "rest of the population".into(),
        });
    }
    entries
}

fn in_space(study: &Study, points: &[Point], width: f64) -> Drawing {
    let ranges = [0, 1, 2].map(|objective| extent(points, objective));
    let share = |point: &Point, objective: usize| {
        let (low, high) = ranges[objective];
        let share =
            if high > low { (point.objectives[objective] - low) / (high - low) } else { 0.5 };
        if objective == 2 { 1.0 - share } else { share }
    };
    let front: Vec<Point> = points.iter().filter(|point| point.on_front).cloned().collect();
    let placed = front.iter().map(|point| SpacePoint {
        at: [share(point, 2), share(point, 1), share(point, 0)],
        shape: Shape::of_series(point.arm),
        ink: Ink::Series(point.arm),
        title: tooltip(point),
    });
    let [time, coverage, _] =
        points[0].axes.names().map(|(name, _)| format!("{name} [normalised]"));
    let titles = ["simplicity [1 = least complex]", &coverage, &time];
    space::draw(width, titles, placed.collect(), &legend(study, &front))
}

fn projection(study: &Study, points: &[Point], x: usize, y: usize, width: f64) -> Drawing {
    let axis = |objective: usize| {
        let (name, unit) = points[0].axes.names()[objective];
        Axis::new(
            format!("{name} [{unit}]"),
            Scale::linear(points.iter().map(|point| point.objectives[objective])),
        )
    };
    let chart = Chart::new(width, &axis(x), &axis(y), &legend(study, points));
    let at = |point: &Point| (point.objectives[x], point.objectives[y]);
    for point in points.iter().filter(|point| !point.on_front) {
        chart.canvas.dot(chart.at(at(point)), 2.0, Ink::Muted, 0.7);
    }
    for point in points.iter().filter(|point| point.on_front) {
        let ink = Ink::Series(point.arm);
        chart.marker(at(point), Shape::of_series(point.arm), 3.8, ink, &tooltip(point));
    }
    chart.finish()
}

fn data(study: &Study, points: &[Point], measured: Axes) -> Data {
    let mut data = Data::default();
    let mut columns = data.fill(points);
    columns
        .store("arm", |it| &study.arms[it.arm].name)
        .store("run", |it| &it.run)
        .store("id", |it| it.id)
        .store("on_front", |it| it.on_front)
        .store("t_score_seconds", |it| it.objectives[0])
        .store_some("lines_covered", |it| it.lines)
        .store("complexity", |it| it.objectives[2])
        .store("target_result", |it| &it.result);

    let has_work = measured == Axes::Time && points.iter().any(|it| it.work.is_some());
    if has_work || measured == Axes::TimeAndReward {
        columns
            .store_some("work_ratio", |it| Some(it.work?[0]))
            .store_some("counters", |it| Some(it.work?[1]));
    }
    if measured == Axes::TimeAndReward {
        columns.store_some("coverage_reward", |it| {
            (it.axes != Axes::Time).then_some(it.objectives[1])
        });
    }
    data
}
