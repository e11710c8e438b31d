//! Chooses the two sizes at which a template is profiled. Callgrind is slow, so it counts at small
//! sizes, and samples of a whole slow run say which of their loops matter at a large one.
//!
//! They are neighbours on a fixed ladder, and counts decide which. So the load on the machine
//! changes only where the choice begins, and not the chain.

use super::Result;
use super::chain::{Chain, Comparison};
use super::growing::Growing;
use super::law::Law;
use super::series::{Point, Series};
use super::timer::{SizedScript, SolverTimer, Timer};
use crate::defects::explain::LONGEST_SAMPLE;
use crate::defects::explain::explainer::Explainer;
use crate::defects::explain::profile::Profile;
use crate::defects::explain::stacks::Stacks;
use crate::defects::oracle::judge::thresholds::NOISE_SECONDS;
use msf_smt::template::Template;

/// The larger size is the first with so many instructions, which take about so many seconds beyond
/// the solver's start.
const LEAST_COST: u64 = 100_000_000;
const SECONDS_OF_LEAST_COST: f64 = 0.02;
/// If that size does not show the loop, larger ones follow up to so many instructions.
const MOST_COST: u64 = 500_000_000;
/// The start of an unoptimised build alone can have the least cost.
const MOST_DESCENTS: usize = 3;
const MOST_ASCENTS: usize = 8;

impl Growing {
    /// Finds the chain of a timed template. A hard problem has no loop to fix, so it gets none.
    pub(crate) fn add_chain(&mut self, timer: &SolverTimer<'_>) -> Result<()> {
        if self.chain.is_none()
            && self.function.name.is_some()
            && !self.function.is_sat_search()
            && let Some(series) = &self.series
        {
            self.chain = Profiling { template: &self.template, series, timer }.find_chain()?;
        }
        Ok(())
    }

    /// Takes the places that the target's debug information lacks from its instrumented build.
    pub(crate) fn add_places(&mut self, explainer: &Explainer) {
        let steps = self.chain.iter_mut().flat_map(|it| &mut it.steps);
        for step in steps.filter(|it| it.place.is_none()) {
            step.place = explainer.find_definition(&step.function);
        }
    }
}

struct Profiling<'a> {
    template: &'a Template,
    series: &'a Series,
    timer: &'a SolverTimer<'a>,
}

impl Profiling<'_> {
    fn find_chain(&self) -> Result<Option<Chain>> {
        // The whole run counts, because the beginning of a large script is all parsing.
        let points = &self.series.points;
        let is_slow = |it: &Point| it.target.solved && it.target.seconds >= NOISE_SECONDS;
        let fitting = points
            .iter()
            .rposition(|it| is_slow(it) && it.target.seconds <= LONGEST_SAMPLE.as_secs_f64());
        let slowest = fitting.or(points.iter().position(is_slow)).filter(|_| !self.jumps());
        let slowest = slowest.or_else(|| points.iter().position(|it| it.target.ran_out));
        let Some([.., smaller, larger]) = slowest.map(|it| &points[..=it]) else { return Ok(None) };

        // An exponential often multiplies the input of all later passes, so the first one counts.
        // A far larger size never gets beyond it.
        let is_exponential = matches!(self.series.law, Law::Exponential { .. });
        let slow = if is_exponential {
            self.timer.sample(self.at(2 * larger.size), 3.0 * NOISE_SECONDS)?.1
        } else {
            self.sample(larger)?
        };

        let why = match self.count(larger.size, &slow)? {
            Ok(chain) => return Ok(Some(chain)),
            Err(why) => why,
        };

        let whole = if is_exponential { self.sample(larger)? } else { slow.clone() };
        let profiles = [&self.sample(smaller)?, &whole].map(Profile::of_samples);
        let chain =
            self.compare([smaller.size, larger.size], profiles.each_ref()).find_chain(&slow);
        Ok(chain.map(|it| Chain { not_counted: Some(why), ..it }))
    }

    fn jumps(&self) -> bool {
        matches!(self.series.law, Law::Jump { .. })
    }

    fn at(&self, size: u32) -> SizedScript<'_> {
        SizedScript { template: self.template, size }
    }

    fn sample(&self, point: &Point) -> Result<Stacks> {
        let room = if point.target.solved { 2.0 } else { 0.5 };
        let limit = NOISE_SECONDS.max(room * point.target.seconds);
        Ok(self.timer.sample(self.at(point.size), limit)?.1)
    }

    /// The inner error says why counts give no chain up to the `largest` size.
    fn count(&self, largest: u32, slow: &Stacks) -> Result<Result<Chain, String>> {
        if self.jumps() {
            return Ok(Err("the run after the jump is too long for Valgrind".to_owned()));
        }

        let ladder = Ladder::of(self.series);
        let first = ladder.below(self.estimate_size().min(largest));
        // The larger sizes wait here, the next one last.
        let mut counted = Vec::new();
        for size in std::iter::successors(Some(first), |&it| Some(ladder.below(it))) {
            let profile = match self.timer.count(self.at(size))? {
                Ok(profile) => profile,
                Err(why) => return Ok(Err(why)),
            };

            let is_small = profile.cost() < LEAST_COST || size == 1;
            counted.push((size, profile));
            if is_small || counted.len() > MOST_DESCENTS {
                break;
            }
        }

        let mut lower = counted.pop().unwrap_or_default();
        let mut weak = None;
        for _ in 0..MOST_ASCENTS {
            let size = ladder.above(lower.0);
            let upper = match counted.pop() {
                Some((_, profile)) => profile,
                None if size > largest || lower.1.cost() > MOST_COST => break,
                None => match self.timer.count(self.at(size))? {
                    Ok(profile) => profile,
                    Err(why) => return Ok(weak.ok_or(why)),
                },
            };

            if (upper.cost() >= LEAST_COST || ladder.above(size) > largest)
                && let comparison = self.compare([lower.0, size], [&lower.1, &upper])
                && let Some(chain) = comparison.find_chain(slow)
            {
                // Where the growth only begins, a dispatcher's calls grow and its callees' not yet.
                if weak.is_some() || comparison.outgrows_script(&chain) {
                    return Ok(Ok(chain));
                }
                weak = Some(chain);
            }
            lower = (size, upper);
        }
        Ok(weak.ok_or_else(|| "the sizes that Valgrind can run do not show this growth".to_owned()))
    }

    /// The size that will have about the least cost.
    fn estimate_size(&self) -> u32 {
        let points = &self.series.points;
        let start = points.iter().map(|it| it.target.seconds).fold(f64::INFINITY, f64::min);
        let share = |it: &Point| SECONDS_OF_LEAST_COST / (it.target.seconds - start);

        // A small size may have been slow by chance, so the search begins at the large ones.
        let costly = points.iter().rev().take_while(|it| share(it) <= 1.0);
        let Some(point) = costly.last() else { return u32::MAX };

        let size = f64::from(point.size);
        let estimate = match self.series.law {
            Law::Polynomial { degree } => size * libm::pow(share(point), 1.0 / degree),
            Law::Exponential { base } => size + libm::log(share(point)) / libm::log(base),
            Law::Jump { .. } | Law::Steep => size,
        };
        estimate.ceil() as u32
    }

    fn compare<'p>(&self, sizes: [u32; 2], profiles: [&'p Profile; 2]) -> Comparison<'p> {
        let [small, large] = sizes.map(|it| self.template.text(it).map_or(1, |it| it.len()) as f64);

        // The value of a numeral hardly adds bytes, so even a time that is linear in it is a defect.
        let harmless = match self.series.law {
            Law::Polynomial { degree } => (degree / 2.0).min(1.0),
            _ => 1.0,
        };
        let ratio = f64::from(sizes[1]) / f64::from(sizes[0]);
        let linear = (large / small).max(libm::pow(ratio, harmless));
        Comparison { sizes, profiles, linear }
    }
}

/// The sizes that have so many significant bits at most. A steeper law gets a finer ladder, so that
/// one rung multiplies the cost by a few times.
#[derive(Clone, Copy)]
struct Ladder(u32);

impl Ladder {
    fn of(series: &Series) -> Ladder {
        Ladder(match series.law {
            Law::Polynomial { degree: ..3.5 } => 1,
            Law::Exponential { .. } => 4,
            Law::Steep if series.last().is_some_and(|it| it.size <= 32) => 4,
            _ => 2,
        })
    }

    fn distance_at(self, size: u32) -> u32 {
        1 << size.max(1).bit_width().saturating_sub(self.0)
    }

    fn below(self, size: u32) -> u32 {
        let size = size.max(2) - 1;
        size - size % self.distance_at(size)
    }

    fn above(self, rung: u32) -> u32 {
        rung + self.distance_at(rung)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ladder_has_the_same_rungs_upwards_and_downwards() {
        let climb = |ladder: Ladder, size| {
            let rungs =
                std::iter::successors(Some(ladder.below(size)), |&it| Some(ladder.above(it)));
            let rungs: Vec<u32> = rungs.take(4).collect();

            assert!(
                rungs.array_windows().all(|[one, next]| ladder.below(*next) == *one),
                "{rungs:?}"
            );
            rungs
        };

        assert_eq!(climb(Ladder(1), 300), [256, 512, 1024, 2048]);
        assert_eq!(climb(Ladder(2), 64), [48, 64, 96, 128]);
        assert_eq!(climb(Ladder(4), 16), [15, 16, 18, 20]);
    }
}
