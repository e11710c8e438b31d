//! Times both solvers at several sizes of a template, and judges whether the target's time grows
//! too fast.

use serde::{Deserialize, Serialize};

use super::Result;
use super::law::{FEWEST_SIZES, Law, fit_degree};
use super::timer::{Instance, Role, Timer};
use crate::defects::explain::{self, Measured};
use crate::defects::oracle::judge::Thresholds;
use crate::smt::template::{EXAMPLE_SIZE, MOST_BYTES, Template};

/// CPU seconds beyond the smallest size's that are more than noise.
const NOISE: f64 = 0.02;
/// The target must pass its limit by this factor, so that a confirmation does too.
const MARGIN: f64 = 1.5;
/// Its degree must be so much higher than the reference's.
const LEAST_LEAD: f64 = 0.4;
/// Sizes are neighbours if they differ by one, or by this factor.
const NEIGHBOURS: f64 = 1.03;
/// The time jumps if it grows by this factor between neighbours.
const JUMP: f64 = 16.0;
/// Sizes are added between two whose times differ by more than this factor.
const WIDEST_GAP: f64 = 5.0;
const MOST_ADDED: usize = 14;
/// The law is that of the largest answered sizes, where the terms of lower order count least.
const MOST_FITTED: usize = 5;

/// What a series asks of the target, and how long a run may take for that.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Demand(pub(crate) Thresholds);

impl Demand {
    /// The CPU seconds that the target must need where the reference needs so many.
    pub(crate) fn limit(self, reference_seconds: f64) -> f64 {
        self.0.growth_limit(reference_seconds).as_secs_f64()
    }

    pub(crate) fn reference_limit(self) -> f64 {
        self.0.growth_reference_limit().as_secs_f64()
    }
}

/// Both solvers' runs at one size.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Point {
    pub(crate) size: u32,
    pub(crate) bytes: usize,
    pub(crate) target: Measured,
    pub(crate) reference: Measured,
}

impl Point {
    /// The released form of a point, as a scaled copy of the script of this size.
    pub(crate) fn relative_to(&self, size: u32) -> explain::Point {
        explain::Point {
            factor: f64::from(self.size) / f64::from(size),
            size: self.size.into(),
            target: self.target.clone(),
            reference: self.reference.clone(),
        }
    }
}

/// The evidence of a defect that grows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Series {
    pub(crate) law: Law,
    /// By size. The target has no answer at the last one.
    pub(crate) points: Vec<Point>,
}

impl Series {
    /// The inner error says why the template shows no such defect.
    pub(crate) fn measure(
        template: &Template,
        demand: Demand,
        timer: &dyn Timer,
    ) -> Result<std::result::Result<Series, String>> {
        let mut measuring = Measuring { template, demand, timer, points: Vec::new() };
        if !measuring.climb()? {
            let megabytes = MOST_BYTES / 1_000_000;
            return Ok(Err(format!(
                "up to {megabytes} MB, no size has a quick answer of the reference and a much later \
                 one of the target"
            )));
        }

        measuring.fill_gaps()?;
        Ok(judge(&measuring.points).map(|law| Series { law, points: measuring.points }))
    }

    /// The size at which the target is slowest.
    pub(crate) fn last(&self) -> Option<&Point> {
        self.points.last()
    }

    /// Whether the target has given this answer at each size that it has answered.
    pub(crate) fn has_target_said(&self, answer: &str) -> bool {
        self.points.iter().filter(|it| it.target.solved).all(|it| it.target.result == answer)
    }
}

struct Measuring<'a> {
    template: &'a Template,
    demand: Demand,
    timer: &'a dyn Timer,
    points: Vec<Point>,
}

impl Measuring<'_> {
    /// `None` if the reference does not answer in time, or the target gives up or crashes.
    fn measure(&self, size: u32) -> Result<Option<Point>> {
        let instance = Instance { template: self.template, size };
        let reference =
            self.timer.time(Role::Reference, instance, self.demand.reference_limit())?;
        if !reference.solved {
            return Ok(None);
        }

        let limit = MARGIN * self.demand.limit(reference.seconds);
        let target = self.timer.time(Role::Target, instance, limit)?;
        let bytes = self.template.text(size).map_or(0, |it| it.len());
        Ok((target.solved || target.ran_out).then_some(Point { size, bytes, target, reference }))
    }

    /// Raises the size until the target is slow, and says whether it became so.
    fn climb(&mut self) -> Result<bool> {
        let mut size = EXAMPLE_SIZE;
        let mut too_large = None;

        loop {
            match self.measure(size)? {
                Some(point) => self.points.push(point),
                None => too_large = Some(size),
            }

            let Some(last) = self.points.last() else { return Ok(false) };
            if last.target.ran_out {
                return Ok(true);
            }

            let work = beyond_start(last, &self.points, |it| &it.target);
            let factor = if work < NOISE / 2.0 { 4 } else { 2 };
            let next = match too_large {
                Some(upper) if f64::from(upper) < 1.25 * f64::from(last.size) => None,
                Some(upper) => find_between(last.size, upper),
                None => last.size.next_power_of_two().checked_mul(factor),
            };
            let Some(next) = next.filter(|&it| it as usize <= MOST_BYTES) else { return Ok(false) };
            size = next;
        }
    }

    /// Halves the widest gap between two times, until enough sizes are measurable.
    fn fill_gaps(&mut self) -> Result<()> {
        for _ in 0..MOST_ADDED {
            let gaps = self.points.windows(2).zip(1..).filter_map(|(pair, position)| {
                let size = find_between(pair[0].size, pair[1].size)?;
                Some((measure_step(pair, &self.points), position, size))
            });
            let Some((step, position, size)) = gaps.max_by(|one, other| one.0.total_cmp(&other.0))
            else {
                break;
            };

            let has_enough = measurable(&self.points).count() >= FEWEST_SIZES;
            if step <= 1.0 || (has_enough && step <= WIDEST_GAP) {
                break;
            }
            let Some(point) = self.measure(size)? else { break };
            self.points.insert(position, point);
        }
        Ok(())
    }
}

/// The geometric mean of two sizes; `None` of neighbours.
fn find_between(lower: u32, upper: u32) -> Option<u32> {
    let mean = (f64::from(lower) * f64::from(upper)).sqrt().round() as u32;
    let are_apart = upper > lower + 1 && f64::from(upper) > NEIGHBOURS * f64::from(lower);
    are_apart.then(|| mean.clamp(lower + 1, upper - 1))
}

/// A solver's seconds at this point, without those of its start.
fn beyond_start(point: &Point, all: &[Point], run_of: fn(&Point) -> &Measured) -> f64 {
    run_of(point).seconds - all.iter().map(|it| run_of(it).seconds).fold(f64::INFINITY, f64::min)
}

/// The seconds that the target needs beyond the reference. The rest mostly goes to reading the
/// script, and would hide the degree.
fn excess(point: &Point, all: &[Point]) -> f64 {
    beyond_start(point, all, |it| &it.target) - beyond_start(point, all, |it| &it.reference)
}

/// The factor by which the excess grows from one point to the next, at least.
fn measure_step(pair: &[Point], all: &[Point]) -> f64 {
    if pair[0].target.ran_out {
        1.0
    } else {
        excess(&pair[1], all) / excess(&pair[0], all).max(NOISE)
    }
}

fn measurable(points: &[Point]) -> impl DoubleEndedIterator<Item = &Point> {
    points.iter().filter(|it| it.target.solved && excess(it, points) >= NOISE)
}

fn judge(points: &[Point]) -> std::result::Result<Law, String> {
    let disagrees = |it: &&Point| it.target.solved && it.target.result != it.reference.result;
    if let Some(point) = points.iter().find(disagrees) {
        return Err(format!("the solvers contradict each other at size {}", point.size));
    }
    if points.len() < FEWEST_SIZES {
        return Err("it is slow at the smallest sizes already".to_owned());
    }

    let is_jump = |pair: &&[Point]| {
        find_between(pair[0].size, pair[1].size).is_none() && measure_step(pair, points) >= JUMP
    };
    if let Some(pair) = points.windows(2).find(is_jump) {
        return Ok(Law::Jump { size: pair[1].size });
    }

    let fitted: Vec<&Point> = measurable(points).rev().take(MOST_FITTED).collect();
    let costs = |cost: &dyn Fn(&Point) -> f64| -> Vec<(f64, f64)> {
        fitted.iter().map(|it| (f64::from(it.size), cost(it))).collect()
    };
    let of_target = costs(&|it| excess(it, points));
    let Some(law) = Law::fit(&of_target) else {
        tracing::info!(?of_target, "these sizes and seconds follow no law");
        return Err("the target's times follow no law".to_owned());
    };

    // The reference must at least read the script, even if its times are too short to show that.
    let mut of_reference = costs(&|it| beyond_start(it, points, |it| &it.reference));
    of_reference.retain(|&(_, seconds)| seconds >= NOISE);
    let usual = [of_reference, costs(&|it| it.bytes as f64)].map(|it| fit_degree(&it));
    let usual = usual.into_iter().flatten().fold(0.0, f64::max);

    match fit_degree(&of_target) {
        Some(degree) if degree >= usual + LEAST_LEAD => Ok(law),
        _ => Err("the target's time grows hardly faster than the reference's".to_owned()),
    }
}
