//! Reduces a template while the target stays slow in the same function.

use super::Result;
use super::function::Function;
use super::growing::Growing;
use super::recognition::is_quick_when_small;
use super::series::Demand;
use super::timer::{NOTICEABLE, SizedScript, Timer};
use crate::defects::oracle::role::Role;
use msf_smt::template::Template;

/// On a simpler template, the reference may take so many times its first time, and what is not
/// noticeable. With more, a reduction ends at a template that grows for both solvers.
const REFERENCE_FACTOR: f64 = 1.5;

impl Growing {
    /// A reduction has only short runs, so if its result shows no defect, a template that was timed
    /// before stays as it was. The inner error says why none shows a defect.
    pub(crate) fn reduce_and_measure(
        &self,
        demand: Demand,
        timer: &dyn Timer,
        is_over: &dyn Fn() -> bool,
    ) -> Result<Result<Growing, String>> {
        let reduced = self.reduce(timer, is_over)?;
        if reduced.series.is_some() {
            return Ok(Ok(reduced));
        }

        match reduced.measure(demand, timer)? {
            Err(_) if self.series.is_some() => Ok(Ok(self.clone())),
            Ok(it) if self.is_conclusive() && !it.is_conclusive() => Ok(Ok(self.clone())),
            measured => Ok(measured),
        }
    }

    /// The simplest template that was found before `is_over`, at the same size.
    pub(super) fn reduce(&self, timer: &dyn Timer, is_over: &dyn Fn() -> bool) -> Result<Growing> {
        let first = timer.time(Role::Reference, self.sized(), self.sample_limit() / 2.0)?;
        let reference_limit = REFERENCE_FACTOR * first.seconds + NOTICEABLE;

        let mut best = self.clone();
        // An edit that has failed mostly fails again after other edits, so each is tried once.
        let mut failed = Vec::new();

        'simpler: loop {
            for template in best.template.simpler() {
                let edit = best.template.describe_edit(&template);
                if is_over() {
                    return Ok(best);
                } else if failed.contains(&edit) {
                    continue;
                } else if self.holds_for(&template, reference_limit, timer)? {
                    best = Growing { template, series: None, chain: None, ..best };
                    continue 'simpler;
                }
                failed.push(edit);
            }
            return Ok(best);
        }
    }

    /// The checks that most edits fail come first.
    fn holds_for(
        &self,
        template: &Template,
        reference_limit: f64,
        timer: &dyn Timer,
    ) -> Result<bool> {
        let sized = SizedScript { template, size: self.size };
        let (target, stacks) = timer.sample(sized, self.sample_limit())?;

        Ok(target.ran_out
            && self.function.is_hot_in(&Function::of(&stacks))
            && timer.time(Role::Reference, sized, reference_limit)?.solved
            && is_quick_when_small(template, timer)?)
    }
}
