//! The results of a run: the population, the front, the archive, the summary.

use std::collections::{BTreeMap, HashSet};

use super::error::FuzzRunError;
use super::population::{Known, Member};
use super::running::FuzzRun;
use super::statistics::{hypervolume_of_population, mean, pareto_front, timeouts};
use super::stopping::StopReason;
use crate::fuzzing::record::blocks::write_reach;
use crate::fuzzing::record::format::{CoverageRow, FrontRow, Summary, tracefile};
use crate::fuzzing::screen::{INHERITED, UNCONFIRMED};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_support::storage::{RecordError, names};

/// How a run ended.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Report {
    pub reason: StopReason,
    /// The run in numbers.
    pub summary: Summary,
}

impl FuzzRun<'_> {
    pub(super) fn finish(&self, reason: StopReason) -> Result<Report, FuzzRunError> {
        let population = &self.state.population;
        let scripts: BTreeMap<String, String> = population
            .iter()
            .map(|member| {
                let script = &member.bred().script;
                // Members are valid, so the target read them, so they can be printed in its
                // dialect.
                let text = script.to_file_text(self.setup.dialect).unwrap_or_default();
                (file_name(member), text)
            })
            .collect();
        let front: Vec<FrontRow> = pareto_front(population)
            .into_iter()
            .map(|index| front_row(&population[index]))
            .collect();
        let coverage: Vec<CoverageRow> = self
            .state
            .archive
            .iter()
            .filter_map(|(slot, count)| {
                let (file, line) = self.setup.lines.location(slot)?;
                Some(CoverageRow { file: file.to_owned(), line, count })
            })
            .collect();
        self.setup.monitor.usage(&self.usage());
        self.write_reach()?;
        let summary = self.summary(reason, front.len());
        let tracefile = tracefile(self.setup.lines, &self.state.archive);
        self.recorder.result(&scripts, &front, &coverage, &tracefile, &summary)?;
        Ok(Report { reason, summary })
    }

    fn write_reach(&self) -> Result<(), RecordError> {
        let (Some(code), exploration) = (self.setup.code, &self.state.exploration) else {
            return Ok(());
        };
        let text = |archived: &Known| {
            let bred = archived.bred();
            let text = bred.script.to_text(Dialect::SmtLib26).ok()?;
            Some((format!("corpus-{:06}.smt2", bred.id.0), text))
        };
        let corpus = exploration.scripts.values().filter_map(text).collect();
        write_reach(
            self.recorder.directory(),
            &exploration.history,
            exploration.changed(code).as_deref(),
            &corpus,
        )
    }

    fn summary(&self, reason: StopReason, front_size: usize) -> Summary {
        let config = self.setup.config;
        let population = &self.state.population;
        let totals = &self.state.totals;
        let spent = self.clock.spent();
        let tally = self.folders.tally().unwrap_or_default();
        // What came after the search of a run that is resumed stands until something else comes
        // after it.
        let (aftermath, afterwards_seconds) = self.recorder.afterwards();
        let counts_lines = self.setup.counts_lines();
        let members_have_lines = self.setup.counts_each_script();
        // A replay runs nothing whose speed could be told.
        let rate = if reason == StopReason::Replayed {
            0.0
        } else {
            per(totals.evaluations as f64 * 60.0, spent.wall_seconds)
        };
        Summary {
            variant: config.variant.name().to_owned(),
            seed: config.seed,
            target: config.target.clone(),
            reference: config.reference.clone(),
            evaluations: totals.evaluations,
            evaluations_per_minute: rate,
            generations: self.state.generation.unwrap_or(0),
            stop_reason: reason.name().to_owned(),
            population: population.len() as u64,
            front_size: front_size as u64,
            total_lines: counts_lines.then(|| self.state.archive.covered_lines() as u64),
            mean_lines: members_have_lines.then(|| mean(population, |known| known.lines() as f64)),
            mean_t_score: mean(population, |known| known.evaluated.t_score),
            timeouts: timeouts(population, config.slow_after()),
            defects: tally.defects,
            candidates: tally.candidates,
            refuted: tally.refuted,
            mean_complexity: mean(population, |known| known.evaluated.complexity as f64),
            hypervolume: members_have_lines
                .then(|| hypervolume_of_population(population, config.limit)),
            invalid: totals.invalid,
            killed: totals.killed,
            crashed: totals.crashed,
            wall_seconds: spent.wall_seconds,
            solver_core_seconds: spent.solver_seconds,
            total_core_seconds: spent.core_seconds,
            solver_share: per(spent.solver_seconds, spent.core_seconds),
            charged_seconds: self.charged_seconds(),
            learned_patterns: self.learned_patterns(),
            internal_errors: self.recorder.internal_errors(),
            seeds_left: self.count_seeds_left(|name| !name.starts_with(INHERITED)),
            unconfirmed_left: self.count_seeds_left(|name| name.starts_with(UNCONFIRMED)),
            afterwards_seconds,
            aftermath,
        }
    }

    /// A seed that repeats an earlier one needs no run.
    fn count_seeds_left(&self, is_counted: fn(&str) -> bool) -> u64 {
        let (run, left) =
            self.setup.seeds.split_at(self.state.next_seed.min(self.setup.seeds.len()));
        let mut seen: HashSet<u128> = run.iter().map(|(_, it)| canonical_hash(it)).collect();

        let counted = left.iter().filter(|(name, _)| is_counted(name));
        counted.filter(|(_, it)| seen.insert(canonical_hash(it))).count() as u64
    }
}

fn per(amount: f64, unit: f64) -> f64 {
    if unit > 0.0 { amount / unit } else { 0.0 }
}

fn file_name(member: &Member) -> String {
    format!("{:06}.smt2", member.bred().id.0)
}

fn front_row(member: &Member) -> FrontRow {
    let evaluated = &member.known.evaluated;
    let observation = &evaluated.observation;
    FrontRow {
        id: evaluated.bred.id.0,
        generation: evaluated.bred.generation,
        slot: evaluated.bred.slot,
        file: format!("{}/{}", names::POPULATION, file_name(member)),
        target_result: observation.target.answer.name().to_owned(),
        target_seconds: observation.target.cpu_seconds,
        reference_result: observation.reference.result().to_owned(),
        reference_seconds: observation.reference.cpu_seconds,
        t_score: evaluated.t_score,
        coverage_score: member.coverage_score,
        lines_covered: observation.coverage.as_ref().map(|counts| counts.len() as u64),
        complexity: evaluated.complexity,
        crowding: member.crowding,
    }
}
