//! The heads of the observation log's frames.

use serde::{Deserialize, Serialize};

use msf_solvers::evaluate::evaluation::{Evaluated, Timed};
use msf_solvers::solver::answer::Answer;

/// What a run has used when a frame is written, over all its processes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[expect(clippy::struct_field_names, reason = "they are stored keys")]
pub(crate) struct Spent {
    pub wall_seconds: f64,
    /// CPU seconds of our process and all its children.
    pub core_seconds: f64,
    /// CPU seconds of the solver runs, also of those that were stopped before they showed anything.
    pub solver_seconds: f64,
    /// CPU seconds of confirmations.
    pub confirm_seconds: f64,
}

/// A timed run under its stored keys.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Timed")]
struct TimedRecord {
    answer: Answer,
    #[serde(rename = "cpu")]
    cpu_seconds: f64,
    #[serde(rename = "wall")]
    wall_seconds: f64,
    #[serde(rename = "memory")]
    peak_memory_bytes: u64,
}

/// An evaluation; the frame's body holds the line counts.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct ObservationHead {
    pub id: u32,
    pub generation: u32,
    /// Hexadecimal: the key under which a replay looks it up.
    pub fingerprint: String,
    #[serde(with = "TimedRecord")]
    pub target: Timed,
    #[serde(with = "TimedRecord")]
    pub reference: Timed,
    pub solver_seconds: f64,
    pub has_coverage: bool,
    pub trace_lines: Option<u64>,
}

impl ObservationHead {
    /// The head of an evaluation's frame.
    pub(crate) fn new(evaluated: &Evaluated, trace_lines: Option<u64>) -> Self {
        let observation = &evaluated.observation;
        ObservationHead {
            id: evaluated.bred.id.0,
            generation: evaluated.bred.generation,
            fingerprint: format!("{:032x}", evaluated.bred.fingerprint),
            target: observation.target.clone(),
            reference: observation.reference.clone(),
            solver_seconds: observation.solver_seconds,
            has_coverage: observation.coverage.is_some(),
            trace_lines,
        }
    }
}

/// What a frame is, and when it was written.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(in crate::fuzzing::record) enum FrameHead {
    Observation {
        spent: Spent,
        observation: Box<ObservationHead>,
    },
    /// A generation is over; the body holds the similarities that it computed.
    Generation {
        spent: Spent,
        generation: u32,
        offspring: u32,
    },
    /// From here on the run bred others than before, because an evaluation that was lost was made
    /// again and showed something else: what was recorded by the numbers of scripts from
    /// `first_id` on is of others.
    Rebred {
        spent: Spent,
        generation: u32,
        first_id: u32,
    },
    /// The run stopped within a generation, of which these scripts were evaluated; the body
    /// holds similarities.
    Stopped {
        spent: Spent,
        generation: u32,
        evaluated: Vec<u32>,
    },
}

impl FrameHead {
    /// What the run had used.
    pub(in crate::fuzzing::record) fn spent(&self) -> Spent {
        match self {
            FrameHead::Observation { spent, .. }
            | FrameHead::Generation { spent, .. }
            | FrameHead::Rebred { spent, .. }
            | FrameHead::Stopped { spent, .. } => *spent,
        }
    }
}
