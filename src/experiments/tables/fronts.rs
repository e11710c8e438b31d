//! How the Pareto fronts lie in objective space: what the paper's Fig. 5 shows, in numbers.

use std::collections::BTreeMap;

use super::collect::{ArmRuns, Collected};
use super::layout::{Table, grouped, or_none};
use super::measure::Measure;
use crate::experiments::ExperimentError;
use crate::experiments::statistics::{mean, median};
use crate::fuzzing::record::format::FrontRow;
use msf_support::storage::{names, read_rows};

/// A point in objective space: t-score, lines covered, negative complexity.
type Point = [f64; 3];

/// A number of a normalised front: its heading, its key, the digits shown, and its value.
type Spread = (&'static str, &'static str, usize, fn(&[Point]) -> Option<f64>);

const SPREADS: [Spread; 3] = [
    ("Front size", "front_size", 1, |front| Some(front.len() as f64)),
    ("Mean distance", "mean_distance", 3, distance_between),
    ("Nearest neighbour", "nearest_distance", 3, distance_to_nearest),
];

pub(super) fn table(collected: &Collected<'_>) -> Result<Table, ExperimentError> {
    let mut fronts: BTreeMap<&str, Vec<Vec<Point>>> = BTreeMap::new();
    for arm in &collected.arms {
        let of_arm = fronts.entry(&arm.arm.name).or_default();
        for (_, root, _) in &arm.runs {
            let rows: Vec<FrontRow> = read_rows(&root.join(names::FRONT))?;
            of_arm.push(rows.iter().map(point).collect());
        }
    }

    let (low, high) = range(fronts.values().flatten().flatten());
    for point in fronts.values_mut().flatten().flatten() {
        *point = scale(point, &low, &high);
    }

    let note = format!(
        "Medians over the runs. Objectives (t-score, lines covered, negative complexity) are \
         normalised to [0, 1] over the fronts of all arms. The distances are the mean between all \
         members and the mean to the nearest member; larger values mean a wider spread. The \
         hypervolume is not normalised. {}.",
        collected.finished()
    );
    let mut table = Table::new("fronts", "Spread of the Pareto fronts", &note);
    let mut columns = collected.fill(&mut table);
    for (heading, key, digits, number) in SPREADS {
        let value = |arm: &ArmRuns<'_>| {
            let values = fronts[arm.arm.name.as_str()].iter().filter_map(|front| number(front));
            median(&values.collect::<Vec<_>>())
        };
        columns.show(heading, |arm| or_none(value(arm), |it| grouped(it, digits)));
        columns.store_some(key, value);
    }

    let volume = |arm: &ArmRuns<'_>| median(&arm.values(&Measure::HYPERVOLUME));
    columns.show("Hypervolume", |arm| or_none(volume(arm), |it| grouped(it, 2)));
    columns.store_some("hypervolume", volume);
    Ok(table)
}

fn point(row: &FrontRow) -> Point {
    [row.t_score, row.lines_covered.unwrap_or(0) as f64, -(row.complexity as f64)]
}

fn range<'a>(points: impl Iterator<Item = &'a Point>) -> (Point, Point) {
    points.fold(([f64::INFINITY; 3], [f64::NEG_INFINITY; 3]), |(low, high), point| {
        (
            std::array::from_fn(|axis| low[axis].min(point[axis])),
            std::array::from_fn(|axis| high[axis].max(point[axis])),
        )
    })
}

/// Into the unit cube; an axis on which all agree becomes 0.
fn scale(point: &Point, low: &Point, high: &Point) -> Point {
    std::array::from_fn(|axis| {
        let width = high[axis] - low[axis];
        if width > 0.0 { (point[axis] - low[axis]) / width } else { 0.0 }
    })
}

fn distance(one: &Point, other: &Point) -> f64 {
    one.iter().zip(other).map(|(one, other)| (one - other).powi(2)).sum::<f64>().sqrt()
}

/// The mean over all pairs; `None` of fewer than two points.
fn distance_between(points: &[Point]) -> Option<f64> {
    let mut distances = Vec::new();
    for (index, one) in points.iter().enumerate() {
        distances.extend(points[index + 1..].iter().map(|other| distance(one, other)));
    }
    mean(&distances)
}

/// The mean distance to the nearest other point; `None` of fewer than two.
fn distance_to_nearest(points: &[Point]) -> Option<f64> {
    if points.len() < 2 {
        return None;
    }
    let nearest = |index: usize| {
        let others = points.iter().enumerate().filter(|(other, _)| *other != index);
        others.map(|(_, other)| distance(&points[index], other)).fold(f64::INFINITY, f64::min)
    };
    Some((0..points.len()).map(nearest).sum::<f64>() / points.len() as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distances_are_those_of_a_3_4_5_triangle() {
        let points = [[0.0, 0.0, 0.0], [3.0, 0.0, 0.0], [0.0, 4.0, 0.0]];
        assert_eq!(distance_between(&points), Some(4.0));
        assert_eq!(distance_to_nearest(&points), Some(10.0 / 3.0));
        assert_eq!(distance_between(&points[..1]), None);
        let (low, high) = range(points.iter());
        assert_eq!(scale(&[1.5, 4.0, 7.0], &low, &high), [0.5, 1.0, 0.0]);
    }
}
