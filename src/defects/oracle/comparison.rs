//! Whether a slow script is a regression. One run of each version may be luck, so both get the same
//! forms of it.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use statrs::distribution::{DiscreteCDF, Hypergeometric};

use super::OracleError;
use super::candidate::failing;
use super::forms::{Change, Form};
use super::performance::{Confirmed, Step};
use super::prover::Prover;
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::Timed;
use crate::solvers::solver::process::Interrupt;

/// The counts are tested after so many forms. Most scripts are settled by the first test.
const STAGES: [u32; 2] = [4, 10];
/// The level of each of the two tests, so that together they have 5 %.
const LEVEL: f64 = 0.025;

/// On how many of the same forms each version gives no answer. The script as it is does not count,
/// because it was chosen for its difference.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Comparison {
    /// The other version.
    pub(crate) other: String,
    pub(crate) forms: u32,
    /// Whether they are random seeds, and not renamings and orders.
    pub(crate) are_seeds: bool,
    pub(crate) limit_seconds: f64,
    pub(crate) target_fails: u32,
    pub(crate) other_fails: u32,
    /// By Fisher's exact test, one-sided.
    pub(crate) significant: bool,
}

impl Comparison {
    /// The target's runs in the seed profile of `confirmed` are not made again. Each run gets their
    /// limit, or `limit` if that is more.
    pub(crate) fn of(
        (script, confirmed): (&Script, Option<&Confirmed>),
        [target, other]: [&dyn Prover; 2],
        limit: Duration,
        on_run: &dyn Fn(&Timed),
        interrupt: &Interrupt,
    ) -> Result<Self, OracleError> {
        let are_seeds = target.reacts_to_seed();
        let profiled = confirmed.map_or(0, |it| it.profile.seeds);
        let profile = || {
            confirmed
                .into_iter()
                .flat_map(|it| &it.runs)
                .filter(|row| matches!(row.step, Step::Profile(_)))
        };
        let of_profile =
            profile().next_back().map(|row| Duration::from_secs_f64(row.limit_seconds));
        let limit = limit.max(of_profile.unwrap_or_default());
        let reusable = || profile().filter(|_| of_profile == Some(limit));
        let known =
            |number| reusable().find(|row| row.seed == Some(number)).map(|row| row.timed.clone());
        let run = |form: Form, prover| -> Result<Timed, OracleError> {
            Ok(form.run(script, prover, limit, interrupt)?.timed).inspect(on_run)
        };
        let mut all = Comparison {
            other: other.name().to_owned(),
            forms: 0,
            are_seeds,
            limit_seconds: limit.as_secs_f64(),
            target_fails: 0,
            other_fails: 0,
            significant: false,
        };
        for stage in STAGES.into_iter().filter(|&stage| stage as usize >= profiled.min(10)) {
            for number in all.forms + 1..=stage {
                let change = if are_seeds {
                    Change::Seed
                } else {
                    [Change::Renaming, Change::Order][number as usize % 2]
                };
                let form = Form { change, number };
                let of_target = known(number).map_or_else(|| run(form, target), Ok)?;
                all.target_fails += u32::from(failing(&of_target, limit).is_some());
                all.other_fails += u32::from(!run(form, other)?.answer.is_solved());
            }
            (all.forms, all.significant) =
                (stage, chance(all.target_fails, all.other_fails, stage) < LEVEL);
            if all.significant {
                break;
            }
        }
        Ok(all)
    }

    pub(crate) fn is_unstable_in_both(&self) -> bool {
        !self.significant && self.other_fails > 0
    }
}

/// How likely the target has so many of all failures or more, if the versions do not differ.
fn chance(target_fails: u32, other_fails: u32, forms: u32) -> f64 {
    let [failures, forms] = [target_fails + other_fails, forms].map(u64::from);
    let distribution = Hypergeometric::new(2 * forms, failures, forms).ok();
    distribution.zip(target_fails.checked_sub(1)).map_or(1.0, |(it, fewer)| it.sf(u64::from(fewer)))
}

/// A sentence with the counts.
impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { other, forms, limit_seconds, target_fails, other_fails, .. } = self;
        let changes =
            if self.are_seeds { "random seeds" } else { "renamings and orders of assertions" };
        write!(
            f,
            "With the same {forms} {changes} and {limit_seconds} s each, this version fails on \
             {target_fails} and {other} on {other_fails} (Fisher's exact test: p = {:.3}).",
            chance(*target_fails, *other_fails, *forms)
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_chances_are_those_of_fishers_tea_tasting() {
        for (target, other, expected) in
            [(4, 0, 1.0 / 70.0), (3, 1, 17.0 / 70.0), (0, 0, 1.0), (4, 4, 1.0)]
        {
            assert!((chance(target, other, 4) - expected).abs() < 1e-9, "{target} {other}");
        }
    }
}
