//! The numbers of a generation and of the result set.

use std::time::Duration;

use super::population::{Known, Member};
use super::setup::Setup;
use super::state::State;
use crate::defects::oracle::candidate::{Failing, failing};
use crate::fuzzing::record::format::{EvaluationRow, GenerationRow};
use crate::fuzzing::search::hypervolume::hypervolume;
use crate::fuzzing::search::nsga2::Ranked;
use crate::fuzzing::search::nsga2::sort::fronts;

/// The complexity at which the third axis of the hypervolume is zero.
const REFERENCE_COMPLEXITY: f64 = 1000.0;
/// The second axis of the hypervolume is in thousands of lines.
const LINES_UNIT: f64 = 1000.0;

/// The hypervolume of a set, the same for all variants and limits. Axes, all maximised, with the
/// reference point at 0: t-score over its maximum (twice the limit); lines covered, in thousands
/// (the coverage *score* depends on the rest of the run and would not compare); 1 − complexity
/// ⁄ 1000. So one member that scores half of the maximum, covers 14,000 lines and has complexity 20
/// gives 0.5 × 14 × 0.98.
pub(crate) fn hypervolume_of(
    members: impl Iterator<Item = (f64, u64, u64)>,
    limit: Duration,
) -> f64 {
    let points: Vec<[f64; 3]> = members
        .map(|(t_score, lines, complexity)| {
            let time = t_score / (2.0 * limit.as_secs_f64());
            [time, lines as f64 / LINES_UNIT, 1.0 - complexity as f64 / REFERENCE_COMPLEXITY]
        })
        .collect();
    hypervolume(&points)
}

/// Positions of the members that nobody in the population dominates in the paper's three
/// objectives, whatever the variant searched for.
pub(super) fn pareto_front(population: &[Member]) -> Vec<usize> {
    let point = |Member { known, coverage_score, .. }: &Member| {
        [known.evaluated.t_score, *coverage_score, -(known.evaluated.complexity as f64)]
    };
    let objectives: Vec<[f64; 3]> = population.iter().map(point).collect();
    fronts(&objectives).into_iter().next().unwrap_or_default()
}

/// The mean of a quantity over the population; 0 of nobody.
pub(super) fn mean(population: &[Member], of: impl Fn(&Known) -> f64) -> f64 {
    if population.is_empty() {
        return 0.0;
    }
    population.iter().map(|member| of(&member.known)).sum::<f64>() / population.len() as f64
}

/// Members that the target did not answer within the limit.
pub(super) fn timeouts(population: &[Member], limit: Duration) -> u64 {
    let timed_out = |member: &&Member| {
        failing(&member.known.evaluated.observation.target, limit) == Some(Failing::Slow)
    };
    population.iter().filter(timed_out).count() as u64
}

pub(super) fn hypervolume_of_population(population: &[Member], limit: Duration) -> f64 {
    let of = |member: &Member| {
        (member.known.evaluated.t_score, member.known.lines(), member.known.evaluated.complexity)
    };
    hypervolume_of(population.iter().map(of), limit)
}

/// The row of the generation that has just ended.
pub(crate) fn generation_row(
    state: &State,
    setup: &Setup<'_>,
    rows: &[EvaluationRow],
    ranked: &[Ranked],
) -> GenerationRow {
    let config = setup.config;
    let population = &state.population;
    let crowding: Vec<f64> = population
        .iter()
        .filter_map(|member| member.crowding)
        .filter(|crowding| crowding.is_finite())
        .collect();
    let evaluations = || population.iter().map(|member| &member.known.evaluated);
    GenerationRow {
        generation: state.generation.unwrap_or(0),
        evaluations: rows.len() as u64,
        invalid: rows.iter().filter(|row| !row.valid).count() as u64,
        total_evaluations: state.totals.evaluations,
        population: population.len() as u64,
        fronts: ranked.iter().map(|each| each.rank as u64 + 1).max().unwrap_or(0),
        front_size: population.iter().filter(|member| member.rank == 0).count() as u64,
        newcomers: rows.iter().filter(|row| row.survives == Some(true)).count() as u64,
        mean_t_score: mean(population, |known| known.evaluated.t_score),
        max_t_score: evaluations().map(|it| it.t_score).fold(0.0, f64::max),
        mean_target_seconds: mean(population, |known| known.target_seconds(config.limit)),
        mean_complexity: mean(population, |known| known.evaluated.complexity as f64),
        min_complexity: evaluations().map(|it| it.complexity).min().unwrap_or(0),
        mean_lines: setup
            .counts_each_script()
            .then(|| mean(population, |known| known.lines() as f64)),
        total_lines: setup.counts_lines().then(|| state.archive.covered_lines() as u64),
        mean_crowding: (!crowding.is_empty())
            .then(|| crowding.iter().sum::<f64>() / crowding.len() as f64),
        hypervolume: setup
            .counts_each_script()
            .then(|| hypervolume_of_population(population, config.limit)),
        timeouts: timeouts(population, config.slow_after()),
        candidates: state.totals.candidates,
        solver_seconds: state.totals.solver_seconds,
        charged_seconds: state.totals.charged_seconds,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hypervolume_has_the_documented_axes() {
        let limit = Duration::from_secs(5);
        let one = hypervolume_of([(5.0, 14_000, 20)].into_iter(), limit);
        assert!((one - 0.5 * 14.0 * 0.98).abs() < 1e-12, "{one}");
        assert_eq!(hypervolume_of([(5.0, 14_000, 2000), (0.0, 1, 1)].into_iter(), limit), 0.0);
    }
}
