//! What is known of a template on which the target is slow.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Result;
use super::chain::Chain;
use super::function::Function;
use super::law::Law;
use super::series::{Demand, Point, Series};
use super::timer::{SizedScript, Timer};
use crate::defects::oracle::judge::thresholds::allow_for_noise;
use crate::defects::oracle::role::Role;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::name_dialect;
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;

/// A sampled run gets this many CPU seconds, or more than the reference may take. The part that grows
/// then has most of it.
const SHORTEST_SAMPLE: f64 = 0.15;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Growing {
    pub(crate) template: Template,
    /// A size at which the target is slow.
    pub(crate) size: u32,
    /// The reference's CPU seconds at that size.
    pub(crate) reference_seconds: f64,
    pub(crate) function: Function,
    /// `None` until new processes have timed this template.
    pub(crate) series: Option<Series>,
    /// `None` until it is reduced, and if no loop was found.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) chain: Option<Chain>,
}

impl Growing {
    /// The function that reports name.
    pub(crate) fn looping_function(&self) -> Option<&str> {
        self.chain.as_ref().map(|it| it.function.as_str()).or(self.function.name.as_deref())
    }

    pub(super) fn sized(&self) -> SizedScript<'_> {
        SizedScript { template: &self.template, size: self.size }
    }

    /// The script on which the target is slow.
    pub(crate) fn script(&self) -> Script {
        self.template.script(self.size).unwrap_or_default()
    }

    /// The same as a solver of this dialect reads it.
    pub(crate) fn text(&self, dialect: Dialect) -> String {
        let text = if self.is_spelled_alike_in(dialect) {
            self.template.text(self.size).unwrap_or_default()
        } else {
            self.script().to_text(dialect).unwrap_or_default()
        };
        name_dialect(text, dialect)
    }

    pub(crate) fn is_spelled_alike_in(&self, dialect: Dialect) -> bool {
        let example = self.template.example();
        example.to_text(dialect).ok() == example.to_text(Dialect::SmtLib26).ok()
    }

    /// CPU seconds that the target uses up on the script, mostly in its function.
    pub(super) fn sample_limit(&self) -> f64 {
        SHORTEST_SAMPLE.max(allow_for_noise(self.reference_seconds).as_secs_f64())
    }

    /// The same for a report, in which the solver's start must not count.
    pub(crate) fn long_sample_limit(&self) -> f64 {
        self.sample_limit() + 3.0 * SHORTEST_SAMPLE
    }

    /// The limit of a regression test, which the target fails and the reference passes.
    pub(crate) fn test_limit(&self, demand: Demand) -> Duration {
        let limit = match self.series {
            Some(_) => demand.limit(self.reference_seconds),
            None => self.sample_limit(),
        };
        Duration::from_secs_f64(limit)
    }

    /// Times the template, and moves on to the size at which the target is slowest. The inner error
    /// says why it shows no defect.
    pub(crate) fn measure(
        mut self,
        demand: Demand,
        timer: &dyn Timer,
    ) -> Result<Result<Growing, String>> {
        let series = match Series::measure(&self.template, demand, timer)? {
            Ok(series) => series,
            Err(why) => return Ok(Err(why)),
        };
        if let Some(last) = series.last() {
            self.size = last.size;
            self.reference_seconds = last.reference.seconds;
        }

        // A reduction keeps the function that screening has found.
        if self.function.name.is_none() || demand.0.is_users() {
            self.function = Function::of(&timer.sample(self.sized(), self.long_sample_limit())?.1);
        }
        Ok(Ok(Growing { series: Some(series), chain: None, ..self }))
    }

    /// The same defect at twice the size; `None` unless the reference is quick and the target slow
    /// there.
    pub(crate) fn enlarge(&self, demand: Demand, timer: &dyn Timer) -> Result<Option<Growing>> {
        let sized = SizedScript { size: 2 * self.size, ..self.sized() };
        let Some(point) = Point::measure(sized, demand, timer)? else { return Ok(None) };
        if !point.target.ran_out {
            return Ok(None);
        }

        let reference_seconds = point.reference.seconds;
        let mut larger = Growing { size: point.size, reference_seconds, ..self.clone() };
        if let Some(series) = &mut larger.series {
            series.points.push(point);
        }
        Ok(Some(larger))
    }

    /// Whether the reference is quick and the target slow on another template of the same size. The
    /// size may be only just too slow, so half the limit is enough.
    pub(crate) fn is_shown_by(
        &self,
        template: &Template,
        demand: Demand,
        timer: &dyn Timer,
    ) -> Result<bool> {
        let sized = SizedScript { template, size: self.size };
        let limit = demand.limit(self.reference_seconds) / 2.0;

        Ok(timer.time(Role::Reference, sized, 2.0 * demand.reference_limit())?.solved
            && timer.time(Role::Target, sized, limit)?.ran_out)
    }

    /// A law over several sizes is no luck, but other times may be.
    pub(crate) fn has_law(&self) -> bool {
        self.series.as_ref().is_some_and(|it| it.law.is_fitted())
    }

    /// Whether it has a law or a jump outside the SAT search. Otherwise the script may only be hard
    /// or unlucky.
    pub(super) fn is_conclusive(&self) -> bool {
        self.series.as_ref().is_some_and(|it| it.law != Law::Steep)
            && !self.function.is_sat_search()
    }

    /// What a list says of it, such as "time that grows as n^2.1 with the number of assertions".
    pub(crate) fn describe(&self) -> String {
        let size = self.template.measure();
        match self.series.as_ref().map(|it| it.law) {
            Some(law @ Law::Jump { .. }) => format!("time that {law}, where n is {size}"),
            Some(law) => format!("time that {law} with {size}"),
            None => format!("time that grows with {size}"),
        }
    }
}
