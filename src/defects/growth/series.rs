//! Times both solvers at several sizes of a template, and judges whether the target's time grows
//! too fast.

use serde::{Deserialize, Serialize};

use super::Result;
use super::law::{FEWEST_SIZES, Law, fit_degree};
use super::timer::{Measured, SizedScript, Timer};
use crate::defects::oracle::judge::Thresholds;
use crate::defects::oracle::role::Role;
use msf_smt::template::{EXAMPLE_SIZE, MOST_BYTES, Template};

/// CPU seconds beyond the smallest size's that are more than noise.
const NOISE: f64 = 0.02;
/// The target must pass its limit by this factor, so that a confirmation does too.
const MARGIN: f64 = 1.5;
/// Its degree must be so much higher than that of the script's bytes. Caches alone add less.
const LEAD_OVER_SCRIPT: f64 = 0.4;
/// The same for the reference's degree, which may be that of larger sizes and then is too high.
const LEAD_OVER_REFERENCE: f64 = 0.25;
/// Sizes are neighbours if they differ by one, or by this factor.
const NEIGHBOURS: f64 = 1.03;
/// The time jumps if it grows by this factor between neighbours.
const JUMP: f64 = 16.0;
/// Sizes are added between two whose times differ by more than this factor.
const WIDEST_GAP: f64 = 5.0;
const MOST_ADDED: usize = 14;
/// If a user's script has enough sizes but no law, the target repeats them up to so many times. On
/// a shared machine, one run can take twice the CPU time of the next.
const MOST_REPETITIONS: usize = 3;
/// If it still has none, its first timeout gets so many times its limit. A time that triples with
/// each size has only three or four measurable ones without that.
const LONGER: f64 = 4.0;
/// The law is that of the largest answered sizes, where the terms of lower order count least.
const MOST_FITTED: usize = 5;
/// A reference that is too quick for a degree is timed alone at up to so many further sizes. Each
/// would cost the target so many times the one before.
const MOST_FURTHER: usize = 5;
const FURTHER_COST: f64 = 2.5;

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
    /// `None` if the reference does not answer in time, or the target gives up or crashes.
    pub(super) fn measure(
        sized: SizedScript<'_>,
        demand: Demand,
        timer: &dyn Timer,
    ) -> Result<Option<Point>> {
        let reference = timer.time(Role::Reference, sized, demand.reference_limit())?;
        if !reference.solved {
            return Ok(None);
        }

        let limit = MARGIN * demand.limit(reference.seconds);
        let target = timer.time(Role::Target, sized, limit)?;

        let SizedScript { template, size } = sized;
        let bytes = template.text(size).map_or(0, |it| it.len());
        Ok((target.solved || target.ran_out).then_some(Point { size, bytes, target, reference }))
    }
}

/// The evidence of a defect that grows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Series {
    pub(crate) law: Law,
    /// By size. The target passes its limit at the last one.
    pub(crate) points: Vec<Point>,
}

impl Series {
    /// The inner error says why the template shows no such defect.
    pub(crate) fn measure(
        template: &Template,
        demand: Demand,
        timer: &dyn Timer,
    ) -> Result<Result<Series, String>> {
        let mut measuring = Measuring { template, demand, timer, points: Vec::new() };
        if !measuring.climb()? {
            let megabytes = MOST_BYTES / 1_000_000;
            return Ok(Err(format!(
                "up to {megabytes} MB, no size has a quick answer of the reference and a much later \
                 one of the target"
            )));
        }

        measuring.fill_gaps()?;
        if demand.0.is_users() {
            measuring.seek_law()?;
        }

        let Shape { law, degrees } = match judge(&measuring.points) {
            Ok(shape) => shape,
            Err(why) => return Ok(Err(why)),
        };

        // The reference must at least read the script, even if its times are too short to show that.
        if let Some(Degrees { target, script }) = degrees
            && (target < script + LEAD_OVER_SCRIPT
                || target < measuring.find_reference_degree(target)? + LEAD_OVER_REFERENCE)
        {
            return Ok(Err("the target's time grows hardly faster than the reference's".into()));
        }
        Ok(Ok(Series { law, points: measuring.points }))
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
    fn measure(&self, size: u32) -> Result<Option<Point>> {
        Point::measure(SizedScript { template: self.template, size }, self.demand, self.timer)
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
            } else if self.is_hopeless() {
                return Ok(false);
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

    /// Whether the last two sizes show that the reference will reach its limit before the target is
    /// slow. Such sizes are the dearest, and a search has other templates.
    fn is_hopeless(&self) -> bool {
        let [.., before, last] = &self.points[..] else { return false };
        let longest = self.demand.reference_limit();
        if self.demand.0.is_users() || last.reference.seconds < longest / 4.0 {
            return false;
        }

        let of_reference = libm::log(last.reference.seconds / before.reference.seconds);
        if of_reference <= 0.0 {
            return false;
        }

        let degree = libm::log(last.target.seconds / before.target.seconds) / of_reference;
        let reached = last.target.seconds * libm::pow(longest / last.reference.seconds, degree);
        reached < MARGIN * self.demand.limit(longest)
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

            let has_enough = find_clear(&self.points).len() >= FEWEST_SIZES;
            if step <= 1.0 || (has_enough && step <= WIDEST_GAP) {
                break;
            }
            let Some(point) = self.measure(size)? else { break };
            self.points.insert(position, point);
        }
        Ok(())
    }

    /// Makes further runs while the times are only steep.
    fn seek_law(&mut self) -> Result<()> {
        self.repeat_while_steep()?;

        // The prolonged run may give the size that was missing for a repetition.
        if self.is_only_steep() {
            self.prolong_first_timeout()?;
            self.repeat_while_steep()?;
        }
        Ok(())
    }

    fn repeat_while_steep(&mut self) -> Result<()> {
        for _ in 0..MOST_REPETITIONS {
            let has_enough = find_measurable(&self.points, NOISE).len() >= FEWEST_SIZES;
            if has_enough && self.is_only_steep() {
                self.repeat_answered_sizes()?;

                // A size may have been measurable only because its run was disturbed.
                self.fill_gaps()?;
            }
        }
        Ok(())
    }

    fn is_only_steep(&self) -> bool {
        judge(&self.points).is_ok_and(|it| it.law == Law::Steep)
    }

    /// Load on the machine only adds time, so each size keeps the target's shortest run.
    fn repeat_answered_sizes(&mut self) -> Result<()> {
        for point in self.points.iter_mut().filter(|it| it.target.solved) {
            let sized = SizedScript { template: self.template, size: point.size };
            let run = self.timer.time(Role::Target, sized, point.target.seconds)?;

            if run.result == point.target.result && run.seconds < point.target.seconds {
                point.target = run;
            }
        }
        Ok(())
    }

    fn prolong_first_timeout(&mut self) -> Result<()> {
        let Some(point) = self.points.iter_mut().find(|it| it.target.ran_out) else {
            return Ok(());
        };

        let sized = SizedScript { template: self.template, size: point.size };
        let limit = LONGER * MARGIN * self.demand.limit(point.reference.seconds);
        let run = self.timer.time(Role::Target, sized, limit)?;
        if run.solved || run.ran_out {
            point.target = run;
        }
        Ok(())
    }

    /// 0 if the reference takes no measurable time, even beyond the target's last size. Infinite if
    /// it reaches its limit too soon for a slope.
    fn find_reference_degree(&self, target_degree: f64) -> Result<f64> {
        let start = find_start(&self.points, |it| &it.reference);
        let cost = |size: u32, run: &Measured| {
            Some((f64::from(size), run.seconds - start)).filter(|&(_, seconds)| seconds >= NOISE)
        };
        let mut costs: Vec<_> =
            self.points.iter().filter_map(|it| cost(it.size, &it.reference)).collect();

        let factor = libm::pow(FURTHER_COST, 1.0 / target_degree.max(1.0));
        let mut size = self.points.last().map_or(EXAMPLE_SIZE, |it| it.size);
        for _ in 0..MOST_FURTHER {
            // A user's script is slower as it came, and its law helps whatever the reference's is.
            if fit_degree(&costs).is_some() || self.demand.0.is_users() {
                break;
            }

            size = (factor * f64::from(size)).ceil() as u32;
            let sized = SizedScript { template: self.template, size };
            let run = self.timer.time(Role::Reference, sized, self.demand.reference_limit())?;

            if run.ran_out {
                return Ok(f64::INFINITY);
            } else if !run.solved {
                break;
            }
            costs.extend(cost(size, &run));
        }
        Ok(fit_degree(&costs[costs.len().saturating_sub(MOST_FITTED)..]).unwrap_or(0.0))
    }
}

/// The geometric mean of two sizes; `None` of neighbours.
fn find_between(lower: u32, upper: u32) -> Option<u32> {
    let mean = (f64::from(lower) * f64::from(upper)).sqrt().round() as u32;
    let are_apart = upper > lower + 1 && f64::from(upper) > NEIGHBOURS * f64::from(lower);
    are_apart.then(|| mean.clamp(lower + 1, upper - 1))
}

/// A solver's shortest time.
fn find_start(all: &[Point], run_of: fn(&Point) -> &Measured) -> f64 {
    all.iter().map(|it| run_of(it).seconds).fold(f64::INFINITY, f64::min)
}

/// A solver's seconds at this point, without those of its start.
fn beyond_start(point: &Point, all: &[Point], run_of: fn(&Point) -> &Measured) -> f64 {
    run_of(point).seconds - find_start(all, run_of)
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

/// The largest answered sizes that have at least this excess.
fn find_measurable(points: &[Point], least: f64) -> Vec<&Point> {
    let all = points.iter().filter(|it| it.target.solved && excess(it, points) >= least);
    all.rev().take(MOST_FITTED).collect()
}

/// The start has an error in proportion to its time, and the work of a small size. An excess below
/// it would make a polynomial too steep.
fn find_clear(points: &[Point]) -> Vec<&Point> {
    find_measurable(points, NOISE.max(find_start(points, |it| &it.target)))
}

/// How the target's time grows. A jump has no degrees.
struct Shape {
    law: Law,
    degrees: Option<Degrees>,
}

/// The slopes of the target's time and of the script's bytes, on logarithmic axes.
struct Degrees {
    target: f64,
    script: f64,
}

fn judge(points: &[Point]) -> Result<Shape, String> {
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
        return Ok(Shape { law: Law::Jump { size: pair[1].size }, degrees: None });
    }

    let mut fitted = find_clear(points);
    if fitted.len() < FEWEST_SIZES {
        fitted = find_measurable(points, NOISE);
    }

    let script_degree = fit_degree(&list_costs(&fitted, |it| it.bytes as f64)).unwrap_or(0.0);
    let law = Law::fit(&list_costs(&fitted, |it| excess(it, points)), script_degree);
    if fitted.len() < FEWEST_SIZES - 1 {
        // The first timeout gives a lower bound of the slope.
        fitted.extend(points.iter().find(|it| it.target.ran_out && excess(it, points) >= NOISE));
    }

    // The excess leaves the smallest script out, so the bytes that it is compared with do too.
    let further_bytes = |it: &Point| it.bytes.saturating_sub(points[0].bytes).max(1) as f64;
    let script = fit_degree(&list_costs(&fitted, further_bytes)).unwrap_or(0.0);
    let target = fit_degree(&list_costs(&fitted, |it| excess(it, points)))
        .ok_or("the target takes a measurable time at too few sizes")?;

    Ok(Shape { law: law.unwrap_or(Law::Steep), degrees: Some(Degrees { target, script }) })
}

/// Each point's size with its cost.
fn list_costs(points: &[&Point], cost: impl Fn(&Point) -> f64) -> Vec<(f64, f64)> {
    points.iter().map(|it| (f64::from(it.size), cost(it))).collect()
}
