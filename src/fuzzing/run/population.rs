//! The evaluated scripts of a search.

use std::sync::Arc;
use std::time::Duration;

use super::setup::Setup;
use crate::defects::oracle::candidate::is_quick;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::search::Measured;
use msf_solvers::coverage::LineCounts;
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated, Observation};
use msf_solvers::evaluate::{GLANCE, runtime};

/// A script whose evaluation is known.
#[derive(Clone, Debug)]
pub(crate) struct Known {
    pub(crate) evaluated: Arc<Evaluated>,
    /// How long its trace was, even if the trace itself is not at hand.
    pub(crate) trace_lines: Option<u64>,
    pub(crate) behaviour: Behaviour,
    /// Its value in each stateful objective. Those are asked once, when its generation ends.
    pub(crate) scores: Vec<f64>,
}

impl Known {
    pub(crate) fn new(
        evaluated: Evaluated,
        trace_lines: Option<u64>,
        behaviour: Behaviour,
    ) -> Self {
        Known { evaluated: Arc::new(evaluated), trace_lines, behaviour, scores: Vec::new() }
    }

    pub(super) fn without_partial_counts(mut self, setup: &Setup<'_>) -> Self {
        if setup.has_partial_counts() && self.coverage().is_some() {
            Arc::make_mut(&mut self.evaluated).observation.coverage = None;
        }
        self
    }

    pub(crate) fn id(&self) -> u32 {
        self.evaluated.bred.id.0
    }

    pub(crate) fn bred(&self) -> &BredScript {
        &self.evaluated.bred
    }

    /// How often it ran which lines, if that is known.
    pub(crate) fn coverage(&self) -> Option<&LineCounts> {
        self.evaluated.observation.coverage.as_deref()
    }

    /// Lines that it ran; 0 without coverage.
    pub(crate) fn lines(&self) -> u64 {
        self.coverage().map_or(0, |counts| counts.len() as u64)
    }

    /// What Eq. 1 charges the target, seconds.
    pub(crate) fn target_seconds(&self, limit: Duration) -> f64 {
        runtime::target_seconds(&self.evaluated.observation.target, limit)
    }

    /// Whether it is a candidate for a performance defect.
    pub(crate) fn is_slow(&self, config: &RunConfig) -> bool {
        let Observation { target, reference, .. } = &self.evaluated.observation;
        runtime::ran_out(target, config.slow_after()) && is_quick(reference, config.limit)
    }

    /// What the feedbacks see of it. One whose slowness is known counts as if it had been given up
    /// after a glance.
    pub(crate) fn measured(
        &self,
        coverage_score: f64,
        config: &RunConfig,
        is_known: bool,
    ) -> Measured {
        let (limit, is_saturated) =
            (config.limit, config.variant.ties_timeouts() && self.is_slow(config));
        let t_score =
            if is_saturated { runtime::saturated_t_score(limit) } else { self.evaluated.t_score };
        let most = if is_known { limit.as_secs_f64() * GLANCE } else { f64::INFINITY };
        Measured {
            target_seconds: self.target_seconds(limit).min(most),
            t_score: t_score.min(2.0 * most),
            coverage_score,
            complexity: self.evaluated.complexity as f64,
        }
    }
}

/// A member of the population, or one of the parents and offspring that contend for a place in it
/// (Algorithm 1, line 9). Those are ranked when they survive.
#[derive(Clone, Debug)]
pub(crate) struct Member {
    pub(crate) known: Known,
    /// As scored in the generation that is over.
    pub(crate) coverage_score: f64,
    /// The front among parents and offspring.
    pub(crate) rank: usize,
    /// Crowding in that front; none in generation 0 and for searches that do without.
    pub(crate) crowding: Option<f64>,
    /// How many offspring of its cell or its line of descent led nowhere; 0 in searches with
    /// neither.
    pub(crate) fruitless: u32,
    /// Whether it has offspring in the next generation. Not all have in the `StringFuzz` baseline,
    /// whose population is its result so far.
    pub(crate) breeds: bool,
}

impl Member {
    pub(super) fn newborn(known: Known, coverage_score: f64) -> Self {
        Member { known, coverage_score, rank: 0, crowding: None, fruitless: 0, breeds: true }
    }

    pub(crate) fn bred(&self) -> &BredScript {
        self.known.bred()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fuzzing::config::RunOptions;
    use crate::fuzzing::search::Variant;
    use msf_smt::smtlib::script::Script;
    use msf_solvers::evaluate::evaluation::Timed;
    use msf_solvers::solver::answer::Answer;

    const LIMIT: Duration = Duration::from_secs(5);

    fn time(target: (Answer, f64), reference: (Answer, f64), variant: Variant) -> f64 {
        time_of(target, reference, variant, false)
    }

    fn time_of(
        target: (Answer, f64),
        reference: (Answer, f64),
        variant: Variant,
        is_known: bool,
    ) -> f64 {
        let run = |(answer, cpu_seconds)| Timed::new(answer, cpu_seconds);
        let observation = Observation::of_runs(run(target), run(reference));
        let bred = BredScript::new(0, Script::new());
        let evaluated = Evaluated::new(Arc::new(bred), observation, LIMIT);
        let options =
            RunOptions { variant: Some(variant), limit: Some(LIMIT), ..RunOptions::default() };
        let config = RunConfig::resolve(options).expect("sound options");
        Known::new(evaluated, None, Behaviour::default()).measured(0.0, &config, is_known).t_score
    }

    #[test]
    fn what_is_known_to_be_slow_counts_as_if_it_had_been_given_up() {
        for variant in [Variant::Paper, Variant::Swarm] {
            assert_eq!(time_of((Answer::Timeout, 5.01), (Answer::Sat, 0.25), variant, true), 2.5);
            assert_eq!(time_of((Answer::Sat, 0.5), (Answer::Sat, 0.25), variant, true), 0.75);
        }
    }

    #[test]
    fn where_the_reference_is_quick_timeouts_are_equal_in_our_own_variants_alone() {
        let timeout =
            |seconds| time((Answer::Timeout, 5.01), (Answer::Sat, seconds), Variant::Swarm);
        assert_eq!([timeout(0.01), timeout(0.0173), timeout(0.5)], [10.0; 3]);
        // A reference that takes longer is no jitter, and one that does not answer no comparison.
        assert_eq!(timeout(2.0), 8.0);
        assert_eq!(
            time((Answer::Timeout, 5.01), (Answer::Unknown(String::new()), 0.01), Variant::Swarm),
            5.0
        );
        assert_eq!(time((Answer::MemoryOut, 1.0), (Answer::Sat, 0.25), Variant::Diverse), 10.0);
        assert_eq!(time((Answer::Sat, 4.0), (Answer::Sat, 0.25), Variant::Swarm), 7.75);
        assert_eq!(time((Answer::Timeout, 5.01), (Answer::Sat, 0.25), Variant::Paper), 9.75);
    }
}
