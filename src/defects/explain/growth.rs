//! How the time grows: target and reference on scaled copies of a script, and the law that the
//! target's times follow.
//!
//! Sizes are asked in ascending order, and no larger ones after the target ran out of time twice in
//! a row. If that leaves too few for a law, sizes between follow. What ran out is censored, a lower
//! bound; it is shown, but no law is fitted to it, nor to what takes no longer than the script with
//! nothing asserted (within [`NOISE_SECONDS`]), nor to what the target gave up on. The trivial
//! script's time is taken off the others, so that a law is of the work, not of the start.

use std::time::Duration;

use rayon::prelude::*;
use serde::{Deserialize, Serialize};

use super::fit::{Law, fit};
use super::scaling::{
    Dimension, Scaled, scale_between, scaled, without_assertions, without_status,
};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_support::allowance::Allowance;

/// CPU seconds beyond the trivial script's below which a time says nothing of growth.
pub(crate) const NOISE_SECONDS: f64 = 0.05;
/// Runs of the trivial script, of which the quickest counts.
const TRIVIAL_RUNS: usize = 3;
/// Larger sizes are not asked for after so many that ran out in a row.
const PATIENCE: usize = 2;
/// A size between two others is worth its runs if the target's time rises so many times there.
const LEAST_RISE: f64 = 1.3;
/// Such sizes in one dimension. A jump has a rise between any two.
const MOST_BETWEEN: usize = 5;

/// Who is asked, and for how long.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scaling<'a> {
    /// The slow solver.
    pub target: &'a dyn Prover,
    /// The fast one.
    pub reference: &'a dyn Prover,
    /// CPU time of each run.
    pub limit: Duration,
    /// CPU time of all runs together; the dimensions have equal parts of it. A run that has begun
    /// is finished, and the script itself is always measured.
    pub budget: Duration,
    /// The threads on which the dimensions are measured.
    pub pool: &'a rayon::ThreadPool,
}

/// How long one solver took on one size.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Measured {
    /// What it answered, as in tables: `sat`, `timeout`, …
    pub result: String,
    /// CPU seconds.
    pub seconds: f64,
    /// Whether time or memory ran out: the seconds are a lower bound then.
    pub ran_out: bool,
    /// Whether it answered `sat` or `unsat`.
    pub solved: bool,
}

/// One size.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Point {
    /// By what the script was scaled; 1 is the original.
    pub factor: f64,
    /// The size, in the dimension's unit.
    pub size: f64,
    /// The target.
    pub target: Measured,
    /// The reference.
    pub reference: Measured,
}

/// Growth along one dimension.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Along {
    /// What was scaled.
    pub dimension: Dimension,
    /// The sizes that were measured, ascending.
    pub points: Vec<Point>,
    /// Whether the budget ended before the last size was measured.
    pub budget_ended: bool,
    /// What the target's times follow.
    pub law: Law,
}

impl Along {
    /// The sizes of a template, of which the first shows how long the target takes to start.
    pub(crate) fn of_template(dimension: Dimension, points: Vec<Point>) -> Self {
        let seconds = |point: Option<&Point>| point.map_or(0.0, |it| it.target.seconds);
        let law = law_of(&points, seconds(points.first()), seconds(points.last()));
        Along { dimension, points, budget_ended: false, law }
    }
}

/// Growth along every dimension that the script has.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Growth {
    /// The slow solver's name and version.
    pub target: String,
    /// The fast one's.
    pub reference: String,
    /// CPU seconds of each run.
    pub limit_seconds: f64,
    /// CPU seconds that the target takes with nothing asserted.
    pub trivial_seconds: f64,
    /// The dimensions.
    pub dimensions: Vec<Along>,
}

/// CPU seconds for the scaled copies.
struct Budget {
    /// Of each dimension. Its last size may exceed that, at the cost of the others.
    share: f64,
    all: Allowance,
}

impl Scaling<'_> {
    /// Measures the growth of `script`.
    pub(super) fn measure(&self, script: &Script, judge: Judge<'_>) -> Result<Growth, OracleError> {
        let trivial_script = without_assertions(script);
        let mut trivial = f64::INFINITY;
        for _ in 0..TRIVIAL_RUNS {
            trivial =
                trivial.min(self.ask(self.target, &trivial_script, judge.without_log())?.seconds);
        }
        let copies: Vec<(Dimension, Vec<Scaled>)> = Dimension::ALL
            .into_iter()
            .map(|dimension| (dimension, scaled(script, dimension)))
            .filter(|(_, copies)| !copies.is_empty())
            .collect();

        // The script itself is a size of every dimension. Its runs are free if the log has them.
        let is_free = judge.find_run(self.target, script, Form::ORIGINAL, self.limit).is_some();
        let script = if is_free { script } else { &without_status(script) };
        let of_reference = self.ask_reference(script, judge)?;
        let of_target = self.ask(self.target, script, judge)?;
        let all = Allowance::new(Some(self.budget));
        if !is_free {
            all.charge(of_target.seconds + seconds_of(of_reference.as_ref()));
        }
        let itself = (of_target.clone(), of_reference.unwrap_or(of_target));

        let share = all.left().unwrap_or_default().as_secs_f64() / copies.len().max(1) as f64;
        let budget = Budget { share, all };
        let along = |(dimension, copies): (Dimension, Vec<Scaled>)| {
            let along = self.along(dimension, &copies, &itself, &budget, trivial, judge)?;
            self.add_sizes_between(along, script, &budget.all, trivial, judge)
        };
        let dimensions = self
            .pool
            .install(|| copies.into_par_iter().map(along).collect::<Result<Vec<_>, _>>())?;
        Ok(Growth {
            target: self.target.name().to_owned(),
            reference: self.reference.name().to_owned(),
            limit_seconds: self.limit.as_secs_f64(),
            trivial_seconds: trivial,
            dimensions,
        })
    }

    fn along(
        &self,
        dimension: Dimension,
        copies: &[Scaled],
        itself: &(Measured, Measured),
        budget: &Budget,
        trivial: f64,
        judge: Judge<'_>,
    ) -> Result<Along, OracleError> {
        let mut points = Vec::with_capacity(copies.len());
        let mut spent = 0.0;
        let mut out_in_a_row = 0;
        let mut budget_ended = false;

        for copy in copies {
            let (target, reference) = if copy.factor == 1.0 {
                itself.clone()
            } else if out_in_a_row >= PATIENCE {
                continue;
            } else if spent < budget.share
                && let Some(both) = self.ask_both(&copy.script, &budget.all, &mut spent, judge)?
            {
                both
            } else {
                budget_ended = true;
                continue;
            };
            out_in_a_row = if target.ran_out { out_in_a_row + 1 } else { 0 };
            points.push(Point { factor: copy.factor, size: copy.size, target, reference });
        }
        let law = law_of(&points, trivial, self.limit.as_secs_f64());
        Ok(Along { dimension, points, budget_ended, law })
    }

    /// Halves the steps in which the time rises most, until there are enough sizes for a law.
    fn add_sizes_between(
        &self,
        mut along: Along,
        script: &Script,
        budget: &Allowance,
        trivial: f64,
        judge: Judge<'_>,
    ) -> Result<Along, OracleError> {
        for _ in 0..MOST_BETWEEN {
            if along.budget_ended || !matches!(along.law, Law::TooFewPoints { .. }) {
                break;
            }
            let Some(copy) = choose_size_between(&along, script, trivial) else { break };
            let Some((target, reference)) = self.ask_both(&copy.script, budget, &mut 0.0, judge)?
            else {
                along.budget_ended = true;
                break;
            };

            let Scaled { factor, size, .. } = copy;
            let place = along.points.partition_point(|it| it.size < size);
            along.points.insert(place, Point { factor, size, target, reference });
            along.law = law_of(&along.points, trivial, self.limit.as_secs_f64());
        }
        Ok(along)
    }

    /// The runs of target and reference, whose CPU seconds are added to `spent`. `None` if the
    /// budget has ended before either.
    fn ask_both(
        &self,
        script: &Script,
        budget: &Allowance,
        spent: &mut f64,
        judge: Judge<'_>,
    ) -> Result<Option<(Measured, Measured)>, OracleError> {
        if budget.is_used_up() {
            return Ok(None);
        }
        let reference = self.ask_reference(script, judge)?;
        budget.charge(seconds_of(reference.as_ref()));
        if budget.is_used_up() {
            return Ok(None);
        }

        let target = self.ask(self.target, script, judge)?;
        budget.charge(target.seconds);
        *spent += target.seconds + seconds_of(reference.as_ref());
        Ok(Some((target.clone(), reference.unwrap_or(target))))
    }

    /// `None` if one solver has both roles: it runs once.
    fn ask_reference(
        &self,
        script: &Script,
        judge: Judge<'_>,
    ) -> Result<Option<Measured>, OracleError> {
        let is_other = self.reference.name() != self.target.name();
        is_other.then(|| self.ask(self.reference, script, judge)).transpose()
    }

    fn ask(
        &self,
        prover: &dyn Prover,
        script: &Script,
        judge: Judge<'_>,
    ) -> Result<Measured, OracleError> {
        let timed = judge.run(prover, script, self.limit)?.timed;
        Ok(Measured {
            result: timed.answer.name().to_owned(),
            seconds: timed.cpu_seconds,
            ran_out: ran_out(&timed, self.limit),
            solved: timed.answer.is_solved(),
        })
    }
}

fn choose_size_between(along: &Along, script: &Script, trivial: f64) -> Option<Scaled> {
    let rise = |[low, high]: &[Point; 2]| {
        high.target.seconds / low.target.seconds.max(trivial + NOISE_SECONDS)
    };
    let steps = along.points.array_windows().filter(|[low, _]| low.target.solved);
    let mut steps: Vec<&[Point; 2]> = steps.filter(|it| rise(it) > LEAST_RISE).collect();
    steps.sort_by(|one, other| rise(other).total_cmp(&rise(one)));

    steps.into_iter().find_map(|[low, high]| {
        let copy = scale_between(script, along.dimension, [low.factor, high.factor])?;
        (low.size < copy.size && copy.size < high.size).then_some(copy)
    })
}

fn seconds_of(run: Option<&Measured>) -> f64 {
    run.map_or(0.0, |run| run.seconds)
}

/// What the target's points say, with the trivial script's seconds and the limit.
fn law_of(points: &[Point], trivial: f64, limit: f64) -> Law {
    let ran_out: Vec<f64> =
        points.iter().filter(|point| point.target.ran_out).map(|point| point.size).collect();
    if ran_out.len() == points.len() {
        return Law::SlowAtEverySize;
    }
    let is_measurable = |point: &&Point| point.target.seconds - trivial >= NOISE_SECONDS;
    let solved = || points.iter().filter(|point| point.target.solved);
    if solved().count() == points.len() && !solved().any(|point| is_measurable(&point)) {
        return Law::FastAtEverySize;
    }
    let usable = solved().filter(is_measurable).filter(|point| point.size > 0.0);
    let usable: Vec<(f64, f64)> =
        usable.map(|point| (point.size, point.target.seconds - trivial)).collect();
    fit(&usable, &ran_out, limit).map_or(Law::TooFewPoints { usable: usable.len() }, Law::Fitted)
}

#[cfg(test)]
mod tests;
