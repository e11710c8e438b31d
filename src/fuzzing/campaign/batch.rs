//! Evaluate: from the record what is recorded, by the solvers what is not; what the generation
//! waits for is recorded as it ends.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use super::error::CampaignError;
use super::population::Known;
use super::run::Campaign;
use super::setup::Source;
use super::stopping::StopReason;
use super::workers::{Order, Outcome, Workers};
use crate::defects::oracle::candidate::{Failing, candidate};
use crate::defects::oracle::needs::Need;
use crate::fuzzing::config::CoverageMode;
use crate::fuzzing::record::format::{EvaluationRow, Place};
use crate::fuzzing::record::{Climbed, Recorded};
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::printer::{self, PrintOptions};
use crate::solvers::coverage::reward;
use crate::solvers::evaluate::EvaluateError;
use crate::solvers::evaluate::individual::{Evaluated, Individual, Observation, Screened};
use crate::support::storage::RecordError;

/// The evaluations of a generation.
pub(super) struct Batch {
    /// By slot.
    pub(super) evaluated: BTreeMap<u32, (Known, EvaluationRow)>,
    /// Why some of the generation were not evaluated; none if all were.
    pub(super) cut_short: Option<StopReason>,
}

impl Campaign<'_> {
    /// Evaluates a generation. A replay has no workers.
    pub(super) fn evaluate(
        &mut self,
        individuals: &[Arc<Individual>],
        workers: Option<&Workers>,
    ) -> Result<Batch, CampaignError> {
        self.shown = self.progress();
        self.recorder.begin_generation();
        let mut batch = Batch { evaluated: BTreeMap::new(), cut_short: None };
        let mut unknown = Vec::new();
        for individual in individuals {
            match self.look_up(individual)? {
                Some((recorded, climbed)) => {
                    let limit = self.setup.config.limit;
                    let evaluated =
                        Evaluated::new(Arc::clone(individual), recorded.observation, limit);
                    self.note(&mut batch, evaluated, climbed, recorded.trace_lines)?;
                }
                None => unknown.push(self.order(Arc::clone(individual))),
            }
        }
        match workers {
            _ if unknown.is_empty() => {}
            Some(workers) => self.run_solvers(workers, unknown, &mut batch)?,
            // Only where the recorded run stopped: `look_up` refuses any other gap.
            None => batch.cut_short = Some(StopReason::Replayed),
        }
        Ok(batch)
    }

    /// The recorded evaluation of an individual, with its trace if it is at hand.
    fn look_up(&self, individual: &Individual) -> Result<Option<(Recorded, Climbed)>, RecordError> {
        match self.setup.source {
            Source::Replay(log) => {
                let found = log.find_climbed(individual.fingerprint)?;
                let may_lack = log.stopped_within().is_some_and(|stopped| {
                    stopped.generation == individual.generation
                        && !stopped.evaluated.contains(&individual.id.0)
                });
                if found.is_none() && !may_lack {
                    let (id, generation) = (individual.id.0, individual.generation);
                    return Err(RecordError::NotRecorded { path: log.path(), id, generation });
                }
                Ok(found.filter(|_| !may_lack))
            }
            Source::Solvers { .. } => {
                let mut found = self.recorder.log().find_climbed(individual.fingerprint)?;
                if let Some((recorded, _)) = &mut found
                    && let Some(lines) = recorded.trace_lines
                {
                    recorded.observation.trace =
                        self.recorder.traces().load(individual.id.0, lines).map(Arc::new);
                }
                Ok(found)
            }
        }
    }

    /// Evaluates on all jobs, until all is done, the budget is used up, or the user wants to stop.
    fn run_solvers(
        &mut self,
        workers: &Workers,
        mut wanted: Vec<Order>,
        batch: &mut Batch,
    ) -> Result<(), CampaignError> {
        if self.is_spent(batch) {
            // A run that was killed after it had used up its budget.
            batch.cut_short = Some(StopReason::Budget);
            return Ok(());
        }
        let (all, deadline) =
            (batch.evaluated.len() + wanted.len(), self.clock.deadline(self.search_budget()));
        self.look_ahead();
        workers.begin(self.state.next_generation(), &wanted, self.ahead.orders());
        let mut failure = None;
        while let Some(finished) = workers.finished(&mut wanted) {
            for (order, outcome) in finished {
                match self.take(batch, order, outcome) {
                    Ok(()) | Err(CampaignError::Evaluate(EvaluateError::Interrupted)) => {}
                    // What is under way is finished and recorded.
                    Err(error @ CampaignError::Evaluate(_)) => {
                        workers.cancel();
                        failure.get_or_insert(error);
                    }
                    Err(error) => return Err(error),
                }
            }
            if self.is_spent(batch) || deadline.is_some_and(|deadline| Instant::now() >= deadline) {
                workers.halt.set();
            }
            if workers.halt.is_set() {
                workers.cancel();
            }
        }
        if batch.evaluated.len() < all {
            let interrupted = self.setup.interrupt.is_set();
            batch.cut_short =
                Some(if interrupted { StopReason::Interrupted } else { StopReason::Budget });
        }
        failure.map_or(Ok(()), Err)
    }

    /// Takes in what came of an order. A failure of ours on one individual does not end the run,
    /// and its script is kept.
    fn take(
        &mut self,
        batch: &mut Batch,
        order: Order,
        outcome: Outcome,
    ) -> Result<(), CampaignError> {
        let individual = order.individual;
        let Screened { observation, work, reference, behaviour } = match outcome {
            Ok(screened) => screened?,
            Err(message) => {
                let text =
                    printer::print(&individual.script, Dialect::SmtLib26, &PrintOptions::default());
                tracing::error!(
                    id = %individual.id,
                    message,
                    "this program failed on an individual"
                );
                self.recorder.internal_error(
                    individual.id.0,
                    &message,
                    &text.unwrap_or_default(),
                )?;
                Observation::of_internal_error(&message).into()
            }
        };
        let trace_lines = observation.trace.as_ref().map(|trace| trace.len());
        let evaluated = Evaluated::new(individual, observation, self.setup.config.limit);
        self.note(batch, evaluated, Climbed { work, reference, behaviour }, trace_lines)
    }

    /// Whether the budget of solver time is used up by finished generations and this one.
    fn is_spent(&self, batch: &Batch) -> bool {
        let charged = || batch.evaluated.values().map(|(known, _)| self.charge(known)).sum::<f64>();
        let budget = self.setup.config.stop.solver_budget;
        budget.is_some_and(|budget| {
            self.state.totals.charged_seconds + charged() >= budget.as_secs_f64()
        })
    }

    /// Records an evaluation, and the suspicion if it raises one.
    fn note(
        &mut self,
        batch: &mut Batch,
        evaluated: Evaluated,
        climbed: Climbed,
        trace_lines: Option<u64>,
    ) -> Result<(), CampaignError> {
        if let Some(breakpoints) = self.setup.breakpoints {
            // At once: every further script of this generation would pay for the same blocks.
            breakpoints.count(&climbed.behaviour.blocks);
        }
        let known = Known::new(evaluated, trace_lines, climbed.behaviour.clone());
        let evaluated = &*known.evaluated;
        // What cannot be written in the target's dialect was rejected on that ground.
        let text = printer::print(
            &evaluated.individual.script,
            self.setup.dialect,
            &PrintOptions::default(),
        );
        let (text, charged_seconds) = (text.unwrap_or_default(), Some(self.charge(&known)));
        let place = Place {
            coverage_score: self.score_now(evaluated),
            charged_seconds,
            ..Place::default()
        };
        let row = EvaluationRow::new(evaluated, text.len() as u64, trace_lines, place);
        let (spent, answered_by) = (self.clock.spent(), climbed.reference);
        self.recorder.climbed(evaluated, climbed, &row, spent)?;
        let (config, observed) = (self.setup.config, &evaluated.observation);
        let gives_up = config.has_versions()
            && candidate(
                &observed.target,
                &observed.reference,
                config.limit
            ) == Some(Failing::GivesUp)
            // An option or a tactic may take away the procedure that would decide the script.
            && !Need::all_of(&evaluated.individual.script).iter().any(
                |it| matches!(it, Need::Option(_) | Need::Tactic(_))
            );
        if evaluated.valid && (gives_up || known.is_slow(config)) {
            self.save_candidate(evaluated, text, answered_by)?;
            self.state.totals.candidates += 1;
            self.shown.candidates += 1;
        }
        self.state.totals.count(evaluated);
        self.setup.monitor.evaluated(evaluated, &self.advanced(self.shown, spent));
        batch.evaluated.insert(evaluated.individual.slot, (known, row));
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
