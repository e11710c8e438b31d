//! A candidate is saved in the run's `candidates/` as soon as its evaluation ends.

use super::{Campaign, CampaignError};
use crate::fuzzing::record::SearchRuns;
use crate::fuzzing::record::format::{DefectRecord, DefectState};
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::individual::{Evaluated, Timed};

/// A candidate, as it is saved.
#[derive(Clone, Debug)]
pub struct Confirmable {
    id: u32,
    generation: u32,
    class: String,
    target: Timed,
    reference: Timed,
    /// The script in the target's dialect.
    text: String,
}

impl Confirmable {
    /// A candidate from its evaluation.
    pub(super) fn of(evaluated: &Evaluated, text: String) -> Self {
        Confirmable {
            id: evaluated.individual.id.0,
            generation: evaluated.individual.generation,
            class: class_of(&evaluated.individual.script),
            target: evaluated.observation.target.clone(),
            reference: evaluated.observation.reference.clone(),
            text,
        }
    }
}

/// The structural class of a script: how many assertions, and which operators how often. Candidates of one class are
/// likely one defect.
pub(super) fn class_of(script: &Script) -> String {
    let counts = script.operator_counts();
    let operators: Vec<String> = counts.iter().map(|(name, count)| format!("{name}*{count}")).collect();
    format!("{} assertions: {}", script.assertions().count(), operators.join(" "))
}

impl Campaign<'_> {
    /// Saves a candidate, on which the run's reference of this number, from 0, was quick.
    pub(super) fn save_candidate(&mut self, candidate: &Confirmable, reference: usize) -> Result<(), CampaignError> {
        let config = self.setup.config;
        let further =
            reference.checked_sub(1).and_then(|index| self.recorder.screening().further_references.get(index));
        let record = DefectRecord {
            number: 0,
            id: candidate.id,
            generation: candidate.generation,
            state: DefectState::Candidate,
            reason: String::new(),
            class: candidate.class.clone(),
            target_seconds: candidate.target.cpu_seconds,
            reference_seconds: candidate.reference.cpu_seconds,
            target: config.target.clone(),
            reference: further.unwrap_or(&config.reference).clone(),
        };
        let runs = SearchRuns {
            target: &candidate.target,
            reference: &candidate.reference,
            limit_seconds: match self.recorder.screening().ladder {
                // Its limit of work may have ended the run earlier.
                Some(rungs) => rungs.last.as_secs_f64().min((candidate.target.cpu_seconds * 1e3).floor() / 1e3),
                None => config.limit.as_secs_f64(),
            },
        };
        self.recorder.candidate(record, &candidate.text, &runs)?;
        Ok(())
    }
}
