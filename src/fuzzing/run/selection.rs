//! Tell: score parents and offspring, sort them, let the best survive, and record the generation.

use super::batch::Batch;
use super::error::FuzzRunError;
use super::population::{Known, Member};
use super::running::FuzzRun;
use super::scheduler::Contest;
use super::{restore, statistics};
use crate::fuzzing::config::{CoverageMode, Rescore};
use crate::fuzzing::record::format::{EvaluationRow, GenerationRow};
use msf_solvers::coverage::{Archive, Rarity, reward};
use msf_solvers::evaluate::behaviour::rarities;

impl FuzzRun<'_> {
    /// Ends a generation.
    pub(super) fn tell(&mut self, batch: Batch) -> Result<(), FuzzRunError> {
        let generation = self.state.next_generation();
        let (offspring, mut rows): (Vec<Known>, Vec<EvaluationRow>) =
            batch.evaluated.into_values().unzip();
        self.pay_for(&offspring);
        for row in &rows {
            self.state.note_row(row, &self.setup);
        }
        self.save_suspects(offspring.iter())?;
        let parents = self.state.population.len();
        let blocks: Vec<Vec<u32>> =
            offspring.iter().map(|it| it.behaviour.blocks.clone()).collect();
        let mut contenders = self.score(offspring);
        for new in &mut contenders[parents..] {
            self.state.ask_stateful(new, self.setup.config);
        }

        // The scores above are against the blocks as the generation found them.
        for (row, blocks) in rows.iter().zip(&blocks) {
            self.state.exploration.note(row, blocks, &self.setup);
        }
        for new in &contenders[parents..] {
            self.state.exploration.keep(&new.known);
        }
        self.state.exploration.prune();

        let points = self.state.points(&contenders, self.setup.config);
        let ranked = self.preset.scheduler.survivors(Contest {
            setup: &self.setup,
            state: &mut self.state,
            recorder: &self.recorder,
            contenders: &mut contenders,
            parents,
            points,
        })?;
        for row in &mut rows {
            let found = contenders
                .iter()
                .zip(&ranked)
                .find(|(contender, _)| contender.known.id() == row.id);
            if let Some((contender, ranked)) = found {
                let is_measured = contender.known.coverage().is_some() || self.setup.code.is_some();
                row.coverage_score = is_measured.then_some(contender.coverage_score);
                row.rank = Some(ranked.rank);
                row.crowding = ranked.crowding;
            }
            row.survives = Some(found.is_some_and(|(_, ranked)| ranked.survives));
        }
        self.state.keep_survivors(contenders, &ranked);
        self.state.end_generation();
        let row = statistics::generation_row(&self.state, &self.setup, &rows, &ranked);
        self.state.note_mean_t_score(row.mean_t_score, generation);
        self.record_generation(&rows, &row, batch.cut_short.is_some())?;
        tracing::info!(
            generation,
            evaluations = row.total_evaluations,
            mean_t_score = row.mean_t_score,
            total_lines = row.total_lines,
            candidates = row.candidates,
            wall_seconds = self.clock.spent().wall_seconds,
            "generation ended"
        );
        self.setup.monitor.usage(&self.usage());
        self.setup.monitor.generation(&row, &self.progress());
        Ok(())
    }

    /// Adds the solver time of a generation to the totals: in slot order, so that the sum does not
    /// depend on who was ready first.
    pub(crate) fn pay_for(&mut self, offspring: &[Known]) {
        let solver_seconds = |known: &Known| known.evaluated.observation.solver_seconds;
        self.state.totals.solver_seconds += offspring.iter().map(solver_seconds).sum::<f64>();
        self.state.totals.charged_seconds +=
            offspring.iter().map(|known| self.charge(known)).sum::<f64>();
    }

    fn record_generation(
        &mut self,
        rows: &[EvaluationRow],
        row: &GenerationRow,
        cut_short: bool,
    ) -> Result<(), FuzzRunError> {
        let spent = self.clock.spent();
        let ids = || self.state.population.iter().map(|member| member.known.id());
        self.recorder.population(row.generation, ids())?;
        if cut_short {
            // No checkpoint: a resumed run goes back to before this generation, and completes it.
            self.recorder.stopped(rows, row, self.state.similarities.used(), spent)?;
            return Ok(());
        }
        let alive: rustc_hash::FxHashSet<u32> = ids().collect();
        let similarities = self.state.similarities.end_generation(|id| alive.contains(&id));
        self.recorder.generation(rows, row, &similarities, spent)?;
        if self.recorder.is_checkpoint_due() || self.reason_to_stop().is_some() {
            self.recorder.checkpoint(&restore::checkpoint(&self.state))?;
        }
        Ok(())
    }

    /// Parents and valid offspring with their coverage scores; raises the archive to the
    /// offspring's counts.
    pub(crate) fn score(&mut self, offspring: Vec<Known>) -> Vec<Member> {
        let config = self.setup.config;
        let mode = config.coverage_mode.reward();
        let score = |known: &Known, archive: &Archive| {
            known.coverage().map_or(0.0, |counts| reward(counts, archive, mode))
        };
        let archive = &mut self.state.archive;

        let mut contenders = std::mem::take(&mut self.state.population);
        if config.rescore == Rescore::EachGeneration {
            for parent in &mut contenders {
                parent.coverage_score = score(&parent.known, archive);
            }
        }

        let one_by_one = config.coverage_mode == CoverageMode::Paper;
        for known in offspring.into_iter().filter(|known| known.evaluated.valid) {
            let coverage_score = score(&known, archive);
            if one_by_one && let Some(counts) = known.coverage() {
                archive.merge(counts);
            }
            contenders.push(Member::newborn(known, coverage_score));
        }
        if !one_by_one {
            for counts in contenders.iter().filter_map(|it| it.known.coverage()) {
                archive.merge(counts);
            }
        }

        if config.variant.scores_rarity() {
            let rarity =
                Rarity::among(contenders.iter().filter_map(|contender| contender.known.coverage()));
            for contender in &mut contenders {
                contender.coverage_score =
                    contender.known.coverage().map_or(0.0, |counts| rarity.score(counts));
            }
        }
        if contenders.iter().any(|it| it.known.coverage().is_some()) {
            return contenders;
        }
        if let Some(code) = self.setup.code {
            for contender in &mut contenders {
                contender.coverage_score =
                    self.state.exploration.reach.reward(&contender.known.behaviour.blocks, code);
            }
        } else {
            let scores =
                rarities(&contenders.iter().map(|it| &it.known.behaviour).collect::<Vec<_>>());
            contenders.iter_mut().zip(scores).for_each(|(it, score)| it.coverage_score = score);
        }
        contenders
    }
}
