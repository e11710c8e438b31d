//! Evaluate: from the record what is recorded, by the jobs what is not. The evaluations of the
//! oldest unfinished generation are recorded as they end, and later ones when it is their turn.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use super::error::FuzzRunError;
use super::jobs::{Evaluation, Jobs, Order};
use super::population::Known;
use super::running::FuzzRun;
use super::setup::Source;
use super::stopping::StopReason;
use crate::defects::oracle::candidate::{Failing, candidate};
use crate::defects::oracle::judge::thresholds::clearly_within;
use crate::defects::oracle::needs::Need;
use crate::fuzzing::config::CoverageMode;
use crate::fuzzing::record::format::{EvaluationRow, FirstRanking};
use crate::fuzzing::record::{Recorded, ScreeningDetails};
use crate::fuzzing::screen::is_users_seed;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::name_dialect;
use msf_solvers::coverage::reward;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::evaluate::evaluation::{BredScript, Evaluated, Observation, Screened};
use msf_solvers::evaluate::runtime::ran_out;
use msf_support::storage::RecordError;

/// The evaluations of a generation.
pub(super) struct Batch {
    /// By slot.
    pub(super) evaluated: BTreeMap<u32, (Known, EvaluationRow)>,
    /// Why some of the generation were not evaluated; none if all were.
    pub(super) cut_short: Option<StopReason>,
}

impl<'a> FuzzRun<'a> {
    /// Evaluates a generation. A replay has no jobs.
    pub(super) fn evaluate(
        &mut self,
        scripts: &[Arc<BredScript>],
        jobs: Option<&Jobs<'_, 'a>>,
    ) -> Result<Batch, FuzzRunError> {
        self.shown = self.progress();
        self.recorder.begin_generation();
        let mut batch = Batch { evaluated: BTreeMap::new(), cut_short: None };
        let mut unknown = Vec::new();
        for bred in scripts {
            match self.look_up(bred)? {
                Some(Recorded { observation, trace_lines, details }) => {
                    let limit = self.setup.config.limit;
                    let evaluated = Evaluated::new(Arc::clone(bred), observation, limit);
                    self.note(&mut batch, evaluated, details, trace_lines, "")?;
                }
                None => unknown.push(Arc::clone(bred)),
            }
        }
        match jobs {
            _ if unknown.is_empty() => {}
            Some(jobs) => self.run_solvers(unknown, &mut batch, jobs)?,
            // Only where the recorded run stopped: `look_up` refuses any other gap.
            None => batch.cut_short = Some(StopReason::Replayed),
        }
        Ok(batch)
    }

    /// The recorded evaluation of a script, with its trace if it is at hand.
    fn look_up(&self, bred: &BredScript) -> Result<Option<Recorded>, RecordError> {
        match self.setup.source {
            Source::Replay(log) => {
                let found = log.find(bred.fingerprint)?;
                let may_lack = log.stopped_within().is_some_and(|stopped| {
                    stopped.generation == bred.generation && !stopped.evaluated.contains(&bred.id.0)
                });
                if found.is_none() && !may_lack {
                    let (id, generation) = (bred.id.0, bred.generation);
                    return Err(RecordError::NotRecorded { path: log.path(), id, generation });
                }
                Ok(found.filter(|_| !may_lack))
            }
            Source::Solvers { .. } => {
                let mut found = self.recorder.log().find(bred.fingerprint)?;
                if let Some(recorded) = &mut found
                    && let Some(lines) = recorded.trace_lines
                {
                    recorded.observation.trace =
                        self.recorder.traces().load(bred.id.0, lines).map(Arc::new);
                }
                Ok(found)
            }
        }
    }

    /// Waits for these scripts until all are evaluated, the budget is used up, or the user wants
    /// to stop.
    fn run_solvers(
        &mut self,
        mut missing: Vec<Arc<BredScript>>,
        batch: &mut Batch,
        jobs: &Jobs<'_, 'a>,
    ) -> Result<(), FuzzRunError> {
        if self.is_spent(batch) {
            // A run that was killed after it had used up its budget.
            batch.cut_short = Some(StopReason::Budget);
            return Ok(());
        }
        let all = batch.evaluated.len() + missing.len();
        self.submit(&missing, jobs);
        self.submit_later_generations(jobs)?;

        let mut failure = None;
        loop {
            for (bred, evaluation) in self.take_finished(&mut missing) {
                // A later generation may have run ahead of the budget.
                if self.is_spent(batch) {
                    break;
                }
                match self.take(batch, bred, *evaluation) {
                    Ok(()) | Err(FuzzRunError::Evaluate(EvaluateError::Interrupted)) => {}
                    Err(error @ FuzzRunError::Evaluate(_)) => drop(failure.get_or_insert(error)),
                    Err(error) => return Err(error),
                }
            }
            if missing.is_empty() {
                break;
            }
            if failure.is_some() || self.is_spent(batch) {
                jobs.search_halt.set();
            }
            self.take_result(jobs)?;
        }

        if batch.evaluated.len() < all {
            let interrupted = self.setup.interrupt.is_set();
            batch.cut_short =
                Some(if interrupted { StopReason::Interrupted } else { StopReason::Budget });
        }
        failure.map_or(Ok(()), Err)
    }

    /// Gives the jobs those of these scripts that they do not have yet.
    fn submit(&mut self, scripts: &[Arc<BredScript>], jobs: &Jobs<'_, 'a>) {
        let mut orders = Vec::new();
        for bred in scripts {
            if let Entry::Vacant(entry) = self.submitted.entry(bred.id.0) {
                entry.insert(None);
                let is_known = self.state.knowledge.avoided.has_pattern_in(&bred.script);
                orders.push(Order { bred: Arc::clone(bred), is_known });
            }
        }
        jobs.submit_scripts(orders);
    }

    /// Breeds the generations that overlap this one. Scripts past the run's limits are recorded
    /// but not evaluated, so that a run that is resumed goes on as a longer one would have.
    fn submit_later_generations(&mut self, jobs: &Jobs<'_, 'a>) -> Result<(), FuzzRunError> {
        let last = self.setup.config.stop.generations.unwrap_or(u32::MAX);

        while self.state.unfinished.len() <= self.overlap() {
            let earlier = (self.state.first_free_id() - self.state.next_id) as usize;
            if !self.breed()? {
                break;
            }

            let mut wanted = self.state.unfinished.back().cloned().unwrap_or_default();
            wanted.truncate(self.evaluations_left().saturating_sub(earlier));
            wanted.retain(|it| it.generation <= last && !self.log().contains(it.fingerprint));
            self.submit(&wanted, jobs);
        }
        Ok(())
    }

    /// Takes the scripts whose evaluation has ended out of `missing`.
    fn take_finished(
        &mut self,
        missing: &mut Vec<Arc<BredScript>>,
    ) -> Vec<(Arc<BredScript>, Box<Evaluation>)> {
        let mut finished = Vec::new();
        missing.retain(|bred| {
            let id = bred.id.0;
            let Some(evaluation) = self.submitted.get_mut(&id).and_then(Option::take) else {
                return true;
            };
            self.submitted.remove(&id);
            finished.push((Arc::clone(bred), evaluation));
            false
        });
        finished
    }

    /// Takes in what came of a script. A failure of ours on one script does not end the run,
    /// and its script is kept.
    fn take(
        &mut self,
        batch: &mut Batch,
        bred: Arc<BredScript>,
        evaluation: Evaluation,
    ) -> Result<(), FuzzRunError> {
        let Screened { observation, work, reference, behaviour, samples } = match evaluation {
            Ok(screened) => screened?,
            Err(message) => {
                let text = bred.script.to_text(Dialect::SmtLib26);
                tracing::error!(
                    id = %bred.id,
                    message,
                    "this program failed on a script"
                );
                self.recorder.internal_error(bred.id.0, &message, &text.unwrap_or_default())?;
                Observation::of_internal_error(&message).into()
            }
        };
        let trace_lines = observation.trace.as_ref().map(|trace| trace.len());
        let evaluated = Evaluated::new(bred, observation, self.setup.config.limit);
        self.note(
            batch,
            evaluated,
            ScreeningDetails { work, reference, behaviour },
            trace_lines,
            &samples,
        )
    }

    /// Whether the budget of solver time is used up by finished generations and this one.
    fn is_spent(&self, batch: &Batch) -> bool {
        let charged = || batch.evaluated.values().map(|(known, _)| self.charge(known)).sum::<f64>();
        let budget = self.setup.config.stop.solver_budget;
        budget.is_some_and(|budget| self.charged_seconds() + charged() >= budget.as_secs_f64())
    }

    /// Records an evaluation, and saves its script if that is a candidate. `samples` is the stack
    /// sampler's text.
    fn note(
        &mut self,
        batch: &mut Batch,
        evaluated: Evaluated,
        details: ScreeningDetails,
        trace_lines: Option<u64>,
        samples: &str,
    ) -> Result<(), FuzzRunError> {
        if let Some(breakpoints) = self.setup.breakpoints {
            // At once: every further script of this generation would pay for the same blocks.
            breakpoints.count(&details.behaviour.blocks);
        }
        if self.setup.has_partial_counts()
            && let Some(counts) = &evaluated.observation.coverage
        {
            self.state.archive.merge(counts);
        }

        let known = Known::new(evaluated, trace_lines, details.behaviour.clone());
        let with_counts = Arc::clone(&known.evaluated);
        let known = known.without_partial_counts(&self.setup);
        let evaluated = &*known.evaluated;
        // What cannot be written in the target's dialect was rejected on that ground.
        let text = evaluated.bred.script.to_text(self.setup.dialect);
        let (text, charged_seconds) = (text.unwrap_or_default(), Some(self.charge(&known)));
        let ranking = FirstRanking {
            coverage_score: self.score_now(evaluated),
            charged_seconds,
            ..FirstRanking::default()
        };
        let row = EvaluationRow::new(evaluated, text.len() as u64, trace_lines, ranking);
        let (spent, answered_by) = (self.clock.spent(), details.reference);
        self.recorder.evaluation(&with_counts, details, &row, spent)?;
        let (config, observed) = (self.setup.config, &evaluated.observation);
        let gives_up = config.has_versions()
            && candidate(
                &observed.target,
                &observed.reference,
                config.limit
            ) == Some(Failing::GivesUp)
            // An option or a tactic may take away the procedure that would decide the script.
            && !Need::all_of(&evaluated.bred.script).iter().any(
                |it| matches!(it, Need::Option(_) | Need::Tactic(_))
            );
        // A user's test that the target has lost counts although the reference needs a while.
        let is_lost = config.screens
            && is_users_seed(&evaluated.bred)
            && ran_out(&observed.target, config.limit)
            && observed.reference.answer.is_solved()
            && observed.reference.cpu_seconds <= clearly_within(config.limit).as_secs_f64();
        if evaluated.valid && (gives_up || is_lost || known.is_slow(config)) {
            self.save_candidate(
                &known,
                name_dialect(text, self.setup.dialect),
                answered_by,
                samples,
            )?;
            self.state.totals.candidates += 1;
            self.shown.candidates += 1;
        }
        self.state.totals.count(evaluated);
        self.setup.monitor.evaluated(evaluated, &self.advanced(self.shown, spent));
        batch.evaluated.insert(evaluated.bred.slot, (known, row));
        Ok(())
    }

    /// The coverage score, if it is known before the generation is over.
    fn score_now(&self, evaluated: &Evaluated) -> Option<f64> {
        let counts = evaluated.observation.coverage.as_ref().filter(|_| evaluated.valid)?;
        let config = self.setup.config;
        (config.coverage_mode == CoverageMode::Snapshot && !config.variant.scores_rarity())
            .then(|| reward(counts, &self.state.archive, config.coverage_mode.reward()))
    }
}
