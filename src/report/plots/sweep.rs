//! What a setting changes: one plot for each swept setting and quantity, as in the paper's Fig. 6.

use super::{arm_stroke, marker_entry};
use crate::experiments::grid::{join_settings, swept_keys};
use crate::experiments::statistics::{convergence, median};
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart, Entry};
use crate::report::figure::palette::{Ink, Shape};
use crate::report::figure::scale::{Layout, Scale, short};
use crate::report::figure::{Data, Figure};
use crate::report::study::{Arm, Run, Study};
use msf_support::duration::parse_duration;
use msf_support::order::Order;

/// The paper's population, which is the baseline unless the experiment has another.
const PAPER: u32 = 40;

struct Quantity {
    name: &'static str,
    title: &'static str,
    unit: &'static str,
    meaning: &'static str,
    of: fn(&Run) -> Option<f64>,
}

const QUANTITIES: [Quantity; 3] = [
    Quantity {
        name: "timeouts",
        title: "Timeouts",
        unit: "count",
        meaning: "Scripts of the result set on which the target ran out of time or memory.",
        of: |run| Some(run.timeouts() as f64),
    },
    Quantity {
        name: "convergence",
        title: "Convergence time",
        unit: "s",
        meaning: "Solver time until the mean t-score stayed within 5 % of its final value.",
        of: |run| {
            let points: Vec<_> =
                run.generations.iter().map(|row| (row.charged_seconds, row.mean_t_score)).collect();
            convergence(&points)
        },
    },
    Quantity {
        name: "defects",
        title: "Defects",
        unit: "count",
        meaning: "The different causes that were confirmed.",
        of: |run| Some(run.discovery.as_ref().or(run.confirmed.as_ref())?.found.len() as f64),
    },
];

/// The runs of one arm.
struct Column<'a> {
    arm: &'a Arm,
    /// The arm's value of the setting on the axis.
    setting: &'a str,
    /// Its values of the other swept settings. Arms that share them are one line.
    line: String,
    values: Vec<f64>,
}

pub(super) fn figures(study: &Study, width: f64) -> Vec<Figure> {
    let keys = swept_keys(study.arms.iter().map(|arm| &arm.swept));
    let plots = keys.into_iter().flat_map(|key| QUANTITIES.iter().map(move |it| (key, it)));
    plots.filter_map(|(key, quantity)| figure(study, key, quantity, width)).collect()
}

/// `None` unless the quantity is measured for two values of the setting.
fn figure(study: &Study, key: &str, quantity: &Quantity, width: f64) -> Option<Figure> {
    let columns: Vec<Column<'_>> =
        study.arms.iter().filter_map(|arm| Column::of(arm, key, quantity)).collect();
    if columns.iter().all(|it| it.setting == columns[0].setting) {
        return None;
    }

    let baseline = find_baseline(study)?;
    let of_baseline: Vec<f64> = baseline.finished_runs().filter_map(quantity.of).collect();
    let unit = median(&of_baseline).filter(|it| *it > 0.0);
    let relation = unit.map_or(String::new(), |unit| {
        format!("Values are relative to {}, whose median is {}; ", baseline.label, short(unit))
    });
    let marks = if unit.is_some() { "markers" } else { "Markers" };

    let runs = columns.iter().flat_map(|it| it.values.iter().map(move |&value| (it, value)));
    let data = Data::default()
        .fill(runs)
        .store(key, |(it, _)| it.setting)
        .store_some("relative", |(_, value)| Some(value / unit?))
        .store("arm", |(it, _)| &it.arm.name)
        .store("value", |(_, value)| value)
        .finish();
    Some(Figure {
        name: format!("{}-{}", key.replace('.', "-"), quantity.name),
        title: format!("{} against {key}", quantity.title),
        caption: format!("{} {relation}{marks} are medians, and dots are runs.", quantity.meaning),
        drawing: Ok(draw(key, quantity, &columns, unit, width)),
        data,
    })
}

/// The experiment's baseline, or the arm with the paper's population, or the first.
fn find_baseline(study: &Study) -> Option<&Arm> {
    let planned = study.experiments.first().and_then(|it| it.folder.plan.kind.baseline());
    let named = study.arms.iter().find(|arm| Some(arm.name.as_str()) == planned);
    let papers =
        || study.arms.iter().find(|arm| arm.runs.iter().all(|run| run.config.population == PAPER));
    named.or_else(papers).or(study.arms.first())
}

impl<'a> Column<'a> {
    fn of(arm: &'a Arm, key: &str, quantity: &Quantity) -> Option<Self> {
        let others = arm.swept.iter().filter(|(other, _)| *other != key);
        let line = join_settings(others, ", ");
        let values: Vec<f64> = arm.finished_runs().filter_map(quantity.of).collect();

        let column = Column { arm, setting: arm.swept.get(key)?, line, values };
        Some(column).filter(|it| !it.values.is_empty())
    }
}

/// The axis of a setting, and each column's place on it.
fn place_settings(key: &str, columns: &[Column<'_>]) -> (Axis, Vec<f64>) {
    let all = |read: fn(&str) -> Option<f64>| -> Option<Vec<f64>> {
        columns.iter().map(|it| read(it.setting)).collect()
    };
    let numbers = all(|it| it.parse().ok()).map(|it| (key.to_owned(), it));
    let seconds = all(|it| Some(parse_duration(it).ok()?.as_secs_f64()));
    if let Some((title, places)) = numbers.or(seconds.map(|it| (format!("{key} [s]"), it))) {
        return (Axis::new(title, Scale::linear_up_to(places.iter().copied())), places);
    }

    let mut names = Vec::new();
    let places = columns.iter().map(|it| find_or_add(&mut names, it.setting) as f64).collect();
    let scale = Scale { layout: Layout::Linear, low: -0.5, high: names.len() as f64 - 0.5 };
    (Axis { names, ..Axis::new(key, scale) }, places)
}

fn find_or_add(all: &mut Vec<String>, name: &str) -> usize {
    all.iter().position(|it| it == name).unwrap_or_else(|| {
        all.push(name.to_owned());
        all.len() - 1
    })
}

fn draw(
    key: &str,
    quantity: &Quantity,
    columns: &[Column<'_>],
    unit: Option<f64>,
    width: f64,
) -> Drawing {
    let name = quantity.title.to_lowercase();
    let title = unit.map_or(format!("{name} [{}]", quantity.unit), |_| format!("{name}, relative"));
    let unit = unit.unwrap_or(1.0);
    let all = columns.iter().flat_map(|it| &it.values).map(|it| it / unit);
    let values = Axis::new(title, Scale::linear_from_zero(all));
    let (settings, places) = place_settings(key, columns);

    let mut lines = Vec::new();
    let line_of: Vec<usize> = columns.iter().map(|it| find_or_add(&mut lines, &it.line)).collect();
    let named = lines.iter().enumerate().filter(|(_, name)| !name.is_empty());
    let legend: Vec<Entry> = named.map(|(number, name)| marker_entry(number, name)).collect();

    // Names need the room of the vertical axis, and nothing lies between two of them.
    let has_names = !settings.names.is_empty();
    let (x, y) = if has_names { (&values, &settings) } else { (&settings, &values) };
    let at =
        |place, value: f64| if has_names { (value / unit, place) } else { (place, value / unit) };
    let chart = Chart::new(width, x, y, &legend);

    let mut medians = vec![Vec::new(); lines.len()];
    for ((column, place), line) in columns.iter().zip(places).zip(line_of) {
        let ink = Ink::Series(line);
        for &value in &column.values {
            chart.canvas.dot(chart.at(at(place, value)), 1.8, ink, 0.7);
        }

        let middle = median(&column.values).unwrap_or_default();
        let tooltip = format!("{}: {}", column.arm.name, short(middle));
        chart.marker(at(place, middle), Shape::of_series(line), 4.2, ink, &tooltip);
        medians[line].push(at(place, middle));
    }

    for (line, mut points) in medians.into_iter().enumerate().filter(|_| !has_names) {
        points.order_by(|one, other| one.0.total_cmp(&other.0));
        chart.line(&points, arm_stroke(line));
    }
    chart.finish()
}
