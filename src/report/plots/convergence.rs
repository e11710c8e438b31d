//! The search's progress (the paper's Fig. 4, and the same against what it cost).

use super::{arm_stroke, line_entry};
use crate::experiments::Discovery;
use crate::fuzzing::record::format::{BlocksRow, GenerationRow};
use crate::report::figure::canvas::Drawing;
use crate::report::figure::chart::{Axis, Chart, Entry};
use crate::report::figure::palette::Ink;
use crate::report::figure::scale::Scale;
use crate::report::figure::{Data, Figure};
use crate::report::series::{Band, Steps, band, band_of_all};
use crate::report::study::{Arm, Run, Study};
use msf_support::order::Order;

/// Places of the common grid.
const GRID: u32 = 240;
/// A curve that fills less than this share of a linear axis cannot be read.
const LEAST_WIDTH: f64 = 0.1;

/// Where the values are.
#[derive(Clone, Copy)]
enum Of {
    /// One at the end of each generation.
    Generation(fn(&GenerationRow) -> f64),
    /// As many as a run has.
    Run(fn(&Run) -> Steps),
}

#[derive(Clone, Copy, PartialEq)]
enum Against {
    SolverTime,
    Generations,
    ElapsedTime,
}

/// A quantity that grows in a search.
struct Quantity {
    name: &'static str,
    title: &'static str,
    axis: &'static str,
    meaning: &'static str,
    of: Of,
    /// A run that has not counted it has 0 in its records.
    is_counted_by: fn(&Run) -> bool,
    against: Against,
    /// Whether its axis begins at zero, because zero means something that is near.
    from_zero: bool,
}

impl Quantity {
    fn is_by_generation(&self) -> bool {
        self.against == Against::Generations
    }
}

const COST: &str = "solver CPU time charged to the search [s]";

const QUANTITIES: [Quantity; 5] = [
    Quantity {
        name: "convergence-t-score",
        title: "Mean t-score of the population",
        axis: "mean t-score [s]",
        meaning: "The t-score grows with the target's time beyond the reference's, up to twice \
                  the limit (Eq. 1).",
        of: Of::Generation(|row| row.mean_t_score),
        is_counted_by: |_| true,
        against: Against::SolverTime,
        from_zero: true,
    },
    Quantity {
        name: "convergence-lines",
        title: "Lines of the target covered so far",
        axis: "lines covered by the run [lines]",
        meaning: "Lines of the target that any script of the run executed.",
        of: Of::Generation(|row| row.total_lines.unwrap_or(0) as f64),
        is_counted_by: |run| run.total_lines().is_some(),
        against: Against::SolverTime,
        from_zero: false,
    },
    Quantity {
        name: "convergence-hypervolume",
        title: "Hypervolume of the population",
        axis: "hypervolume [1000 lines]",
        meaning: "The volume that the population dominates in the three objectives; a larger one \
                  means a better front.",
        of: Of::Generation(|row| row.hypervolume.unwrap_or(0.0)),
        is_counted_by: Run::has_lines_of_scripts,
        against: Against::SolverTime,
        from_zero: false,
    },
    Quantity {
        name: "convergence-timeouts",
        title: "Timeouts in the population",
        axis: "scripts that time out [count]",
        meaning: "Scripts of the population that the target did not answer within the search \
                  limit.",
        of: Of::Generation(|row| row.timeouts as f64),
        is_counted_by: |_| true,
        against: Against::SolverTime,
        from_zero: true,
    },
    Quantity {
        name: "convergence-generations",
        title: "Mean t-score against generations",
        axis: "mean t-score [s]",
        meaning: "The population's mean t-score by generation, as in the paper's Fig. 4; \
                  generations differ in cost.",
        of: Of::Generation(|row| row.mean_t_score),
        is_counted_by: |_| true,
        against: Against::Generations,
        from_zero: true,
    },
];

const RATE: Quantity = Quantity {
    name: "evaluations",
    title: "Evaluations against solver time",
    axis: "evaluations [count]",
    meaning: "The slope is the rate of evaluations, which falls as the search breeds slower \
              scripts.",
    of: Of::Generation(|row| row.total_evaluations as f64),
    is_counted_by: |_| true,
    against: Against::SolverTime,
    from_zero: true,
};

const DISCOVERY: Quantity = Quantity {
    name: "discovery",
    title: "Defects that the triage confirmed",
    axis: "defects [count]",
    meaning: "Each defect that the triage confirmed counts from the evaluation of its first \
              script.",
    of: Of::Run(|run| run.discovery.as_ref().map_or_else(Steps::new, steps_of)),
    is_counted_by: |_| true,
    against: Against::SolverTime,
    from_zero: true,
};

const CONFIRMED: Quantity = Quantity {
    name: "confirmed",
    title: "Defects over time",
    axis: "defects [count]",
    meaning: "The different causes that a run had confirmed by then; while the curve rises, a \
              longer run would find more.",
    of: Of::Run(|run| run.confirmed.as_ref().map_or_else(Steps::new, steps_of)),
    is_counted_by: |_| true,
    against: Against::ElapsedTime,
    from_zero: true,
};

const BLOCKS: Quantity = Quantity {
    name: "convergence-blocks",
    title: "Blocks of the target reached so far",
    axis: "blocks [count]",
    meaning: "Machine code that any script of the run executed; while the curve rises, a longer \
              run would test more.",
    of: Of::Run(|run| reached(run, |row| Some(row.blocks))),
    is_counted_by: |_| true,
    against: Against::SolverTime,
    from_zero: true,
};

/// Those of runs with block coverage.
const REACH: [Quantity; 3] = [
    BLOCKS,
    Quantity {
        name: "convergence-functions",
        title: "Functions of the target reached so far",
        axis: "functions [count]",
        of: Of::Run(|run| reached(run, |row| Some(row.functions))),
        ..BLOCKS
    },
    Quantity {
        name: "convergence-changed",
        title: "Changed functions reached so far",
        axis: "changed functions reached [count]",
        of: Of::Run(|run| reached(run, |row| row.changed_functions)),
        ..BLOCKS
    },
];

fn reached(run: &Run, count: fn(&BlocksRow) -> Option<u64>) -> Steps {
    let step = |row: &BlocksRow| {
        Some((run.generations.get(row.generation as usize)?.charged_seconds, count(row)? as f64))
    };
    run.blocks.iter().filter_map(step).collect()
}

/// One more with each defect, from nothing at the beginning to all at the end.
fn steps_of(discovery: &Discovery) -> Steps {
    let found =
        discovery.found.iter().enumerate().map(|(index, moment)| (*moment, index as f64 + 1.0));
    let end = (discovery.end, discovery.found.len() as f64);
    std::iter::once((0.0, 0.0)).chain(found).chain([end]).collect()
}

/// How many evaluations the solver time paid for.
pub(super) fn rate_figure(study: &Study, width: f64) -> Figure {
    figure(study, &RATE, width)
}

pub(super) fn figures(study: &Study, width: f64) -> Vec<Figure> {
    let is_told = |quantity: &&Quantity| {
        let may_count_later = |run: &Run| run.generations.is_empty() && !run.is_finished();
        study.runs().any(|run| (quantity.is_counted_by)(run) || may_count_later(run))
    };
    let is_measured = |it: &&Quantity| {
        matches!(
            it.of,
            Of::Run(of) if study.runs().any(|run| !of(run).is_empty())
        )
    };
    let reach = REACH.iter().chain([&DISCOVERY, &CONFIRMED]).filter(is_measured);
    QUANTITIES
        .iter()
        .filter(is_told)
        .chain(reach)
        .map(|quantity| figure(study, quantity, width))
        .collect()
}

fn figure(study: &Study, quantity: &Quantity, width: f64) -> Figure {
    let repeats = study.arms.iter().map(|arm| arm.runs.len()).max().unwrap_or(0);
    let several = study.arms.iter().any(|arm| (2..4).contains(&arm.runs.len()));
    let what = match (repeats, several) {
        (..2, _) => "Each line is one run",
        (2..4, _) => "Lines are medians over repeats, bands run from the minimum to the maximum",
        (_, false) => "Lines are medians over repeats, bands are interquartile ranges",
        (_, true) => {
            "Lines are medians over repeats, bands are interquartile ranges (of four and more \
             runs) or whole ranges"
        }
    };
    let curves = curves(study, quantity);
    let empty = curves.iter().all(Vec::is_empty);
    Figure {
        name: quantity.name.into(),
        title: quantity.title.into(),
        caption: format!("{} {what}.", quantity.meaning),
        drawing: if empty {
            Err("No generation is complete yet: the first is recorded when generation 0 ends."
                .into())
        } else {
            Ok(draw(study, quantity, &curves, width))
        },
        data: data(study, &curves),
    }
}

fn of_each_run(arm: &Arm, quantity: &Quantity) -> Vec<Steps> {
    let place = |row: &GenerationRow| {
        if quantity.is_by_generation() { f64::from(row.generation) } else { row.charged_seconds }
    };
    let curve = |run: &Run| match quantity.of {
        Of::Generation(of) => run.generations.iter().map(|row| (place(row), of(row))).collect(),
        Of::Run(of) => of(run),
    };

    let runs = arm.runs.iter().filter(|run| (quantity.is_counted_by)(run));
    let curves = runs.map(|run| (curve(run), run.is_finished())).collect();
    if quantity.is_by_generation() { comparable(curves) } else { prolong_finished(curves) }
}

/// A finished run keeps its last value until the longest run ends. Otherwise the median of a sum
/// would fall where a good run ends.
fn prolong_finished(curves: Vec<(Steps, bool)>) -> Vec<Steps> {
    let ends = curves.iter().filter_map(|(curve, _)| curve.last());
    let end = ends.map(|(place, _)| *place).fold(0.0, f64::max);

    let prolong = |(mut curve, is_finished): (Steps, bool)| {
        let early = curve.last().filter(|(place, _)| is_finished && *place < end);
        curve.extend(early.map(|&(_, value)| (end, value)));
        curve
    };
    curves.into_iter().map(prolong).collect()
}

/// The curves of the finished runs, or all if no run is finished. A line over the generations ends
/// with its shortest curve, which must not be that of a run that has just begun.
fn comparable(mut curves: Vec<(Steps, bool)>) -> Vec<Steps> {
    curves.retain(|(curve, _)| !curve.is_empty());
    if curves.iter().any(|(_, is_finished)| *is_finished) {
        curves.retain(|(_, is_finished)| *is_finished);
    }
    curves.into_iter().map(|(curve, _)| curve).collect()
}

fn curves(study: &Study, quantity: &Quantity) -> Vec<Vec<Band>> {
    let curves: Vec<Vec<Steps>> = study.arms.iter().map(|arm| of_each_run(arm, quantity)).collect();
    let end = curves
        .iter()
        .flatten()
        .filter_map(|curve| curve.last())
        .map(|last| last.0)
        .fold(0.0, f64::max);
    let steps = if quantity.is_by_generation() { end as u32 } else { GRID };
    let mut grid: Vec<f64> =
        (0..=steps).map(|step| end * f64::from(step) / f64::from(steps.max(1))).collect();
    // A single run's own steps are exact.
    if !quantity.is_by_generation() && curves.iter().all(|arm| arm.len() == 1) {
        grid.extend(curves.iter().flatten().flatten().map(|(place, _)| *place));
        grid.order_by(f64::total_cmp);
        grid.dedup();
    }

    // The runs with the slowest scripts have the fewest generations, so the median of the remaining
    // runs would show a false decline.
    let middle = if quantity.is_by_generation() { band_of_all } else { band };
    curves.iter().map(|arm| middle(arm, &grid)).collect()
}

/// The title and scale of the horizontal axis, and what it adds to each place. StringFuzz can have
/// a hundred times the generations of other searches. The axis is then logarithmic, and counts from
/// 1 because it has no 0.
fn horizontal(against: Against, ends: &[f64]) -> (&'static str, Scale, f64) {
    let last = ends.iter().copied().fold(0.0, f64::max);
    if against != Against::Generations {
        (
            if against == Against::SolverTime { COST } else { "elapsed time [s]" },
            Scale::linear_up_to([last]),
            0.0,
        )
    } else if ends.iter().any(|end| end + 1.0 < LEAST_WIDTH * last) {
        ("generation + 1 [count, logarithmic]", Scale::logarithmic([1.0, last + 1.0]), 1.0)
    } else {
        ("generation [count]", Scale::linear_up_to([last]), 0.0)
    }
}

fn draw(study: &Study, quantity: &Quantity, curves: &[Vec<Band>], width: f64) -> Drawing {
    let ends: Vec<f64> =
        curves.iter().filter_map(|curve| curve.last()).map(|band| band.place).collect();
    let (x_title, x_scale, offset) = horizontal(quantity.against, &ends);
    let x = Axis::new(x_title, x_scale);
    let points = |curve: &[Band], of: fn(&Band) -> f64| -> Vec<(f64, f64)> {
        steps(curve, of, quantity.is_by_generation())
            .into_iter()
            .map(|(place, value)| (place + offset, value))
            .collect()
    };
    let values = curves.iter().flatten().flat_map(|band| [band.low, band.high]);
    let y = Axis::new(
        quantity.axis,
        if quantity.from_zero { Scale::linear_from_zero(values) } else { Scale::linear(values) },
    );
    let drawn = || curves.iter().enumerate().filter(|(_, curve)| !curve.is_empty());
    let legend: Vec<Entry> =
        drawn().map(|(arm, _)| line_entry(arm, &study.arms[arm].label)).collect();
    let chart = Chart::new(width, &x, &y, &legend);
    for (arm, curve) in drawn().filter(|(arm, _)| study.arms[*arm].runs.len() > 1) {
        let upper = points(curve, |band| band.high);
        let lower = points(curve, |band| band.low).into_iter().rev();
        chart.area(&upper.into_iter().chain(lower).collect::<Vec<_>>(), Ink::Series(arm), 0.16);
    }
    for (arm, curve) in drawn() {
        chart.line(&points(curve, |band| band.median), arm_stroke(arm));
    }
    chart.finish()
}

/// A curve of steps, or of straight lines between generations.
fn steps(curve: &[Band], of: impl Fn(&Band) -> f64, straight: bool) -> Vec<(f64, f64)> {
    let mut points: Vec<(f64, f64)> = Vec::new();
    for band in curve {
        let value = of(band);
        if let Some(before) =
            points.last().map(|last| last.1).filter(|before| !straight && *before != value)
        {
            points.push((band.place, before));
        }
        points.push((band.place, value));
    }
    points
}

fn data(study: &Study, curves: &[Vec<Band>]) -> Data {
    let arms = study.arms.iter().zip(curves);
    Data::default()
        .fill(arms.flat_map(|(arm, curve)| curve.iter().map(move |band| (arm, band))))
        .store("arm", |(arm, _)| &arm.name)
        .store("place", |(_, band)| band.place)
        .store("runs", |(_, band)| band.runs)
        .store("low", |(_, band)| band.low)
        .store("median", |(_, band)| band.median)
        .store("high", |(_, band)| band.high)
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_median_does_not_fall_where_a_finished_run_ends() {
        let run = |end, value, is_finished| (vec![(0.0, 0.0), (end, value)], is_finished);
        let medians = |is_finished| {
            let all = vec![run(1.0, 9.0, is_finished), run(2.0, 5.0, true), run(2.0, 1.0, true)];
            band(&prolong_finished(all), &[2.0])[0].median
        };

        assert_eq!([true, false].map(medians), [5.0, 3.0]);
    }

    #[test]
    fn a_short_search_stays_readable_beside_one_with_many_generations() {
        let (_, scale, offset) = horizontal(Against::Generations, &[12.0, 1600.0]);
        let [first, short, long] = [0.0, 12.0, 1600.0].map(|place| scale.share(place + offset));
        assert!(first >= 0.0 && short - first > 0.3 && long <= 1.0, "{first} {short} {long}");
        assert_eq!(
            horizontal(Against::Generations, &[12.0, 60.0]),
            ("generation [count]", Scale::linear_up_to([60.0]), 0.0)
        );
        assert_eq!(
            horizontal(Against::SolverTime, &[12.0, 1600.0]),
            (COST, Scale::linear_up_to([1600.0]), 0.0)
        );
    }

    #[test]
    fn the_median_does_not_fall_when_the_best_run_ends() {
        let runs = [(1.0, 2.0), (3.0, 1.0), (3.0, 0.0)]
            .map(|(end, score)| vec![(0.0, score), (end, score)]);
        let bands = band_of_all(&runs, &[0.0, 1.0, 2.0, 3.0]);
        let line: Vec<_> = bands.iter().map(|band| (band.place, band.median)).collect();
        assert_eq!(line, [(0.0, 1.0), (1.0, 1.0)]);
    }

    #[test]
    fn a_run_that_has_just_begun_does_not_shorten_the_line() {
        let finished = vec![(0.0, 1.0), (3.0, 2.0)];
        let begun = vec![(0.0, 1.0)];
        assert_eq!(comparable(vec![(finished.clone(), true), (begun.clone(), false)]), [finished]);
        assert_eq!(comparable(vec![(begun.clone(), false), (Steps::new(), false)]), [begun]);
    }

    #[test]
    fn each_defect_is_one_step() {
        let discovery = Discovery { found: vec![2.0, 2.0, 5.0], end: 9.0 };
        assert_eq!(
            steps_of(&discovery),
            [(0.0, 0.0), (2.0, 1.0), (2.0, 2.0), (5.0, 3.0), (9.0, 3.0)]
        );
    }
}
