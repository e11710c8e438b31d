//! The binary head of an evaluation by screening. A night has millions of them, and JSON takes six
//! times the bytes.

use postcard::{DeserializerError, SerializerError, UnexpectedEnd};
use serde::{Deserialize, Serialize};

use crate::fuzzing::record::format::{FrameHead, ObservationHead, Spent};
use msf_solvers::evaluate::behaviour::Behaviour;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;

/// The first byte of such a head. A JSON head begins with a brace.
const MARK: u8 = 1;

/// What screening adds to an observation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ScreeningDetails {
    /// The target's count of work.
    pub(crate) work: Option<u64>,
    /// Which reference the observation is of.
    pub(crate) reference: usize,
    /// It follows the head, unless it is empty.
    #[serde(skip)]
    pub(crate) behaviour: Behaviour,
}

/// The order of fields and variants in this file is the format.
#[derive(Serialize, Deserialize)]
struct Head {
    id: u32,
    generation: u32,
    fingerprint: [u8; 16],
    /// Milliseconds, in the order of [`Spent`].
    spent: [u64; 4],
    target: Run,
    reference: Run,
    solver_microseconds: u64,
    has_coverage: bool,
    trace_lines: Option<u64>,
    details: ScreeningDetails,
}

#[derive(Serialize, Deserialize)]
struct Run {
    #[serde(with = "Said")]
    answer: Answer,
    cpu_microseconds: u64,
    wall_microseconds: u64,
    memory_kibibytes: u64,
}

/// [`Answer`] without its tags, which need a format that describes itself.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Answer")]
enum Said {
    Sat,
    Unsat,
    Unknown(String),
    Timeout,
    MemoryOut,
    Rejected(String),
    Unsupported(String),
    InvalidModel(String),
    Crash(String),
    Killed,
    Ignored(String),
    Interrupted,
}

impl From<Timed> for Run {
    fn from(timed: Timed) -> Self {
        Run {
            answer: timed.answer,
            cpu_microseconds: microseconds(timed.cpu_seconds),
            wall_microseconds: microseconds(timed.wall_seconds),
            memory_kibibytes: timed.peak_memory_bytes / 1024,
        }
    }
}

impl From<Run> for Timed {
    fn from(run: Run) -> Self {
        Timed {
            answer: run.answer,
            cpu_seconds: run.cpu_microseconds as f64 / 1e6,
            wall_seconds: run.wall_microseconds as f64 / 1e6,
            peak_memory_bytes: run.memory_kibibytes.saturating_mul(1024),
        }
    }
}

fn microseconds(seconds: f64) -> u64 {
    (seconds * 1e6).round() as u64
}

/// The head of the script with this fingerprint.
pub(super) fn encode(
    observation: ObservationHead,
    fingerprint: u128,
    details: ScreeningDetails,
    spent: Spent,
) -> Result<Vec<u8>, SerializerError<!, !>> {
    let Spent { wall_seconds, core_seconds, solver_seconds, confirm_seconds } = spent;
    let head = Head {
        id: observation.id,
        generation: observation.generation,
        fingerprint: fingerprint.to_le_bytes(),
        spent: [wall_seconds, core_seconds, solver_seconds, confirm_seconds]
            .map(|it| microseconds(it) / 1000),
        target: observation.target.into(),
        reference: observation.reference.into(),
        solver_microseconds: microseconds(observation.solver_seconds),
        has_coverage: observation.has_coverage,
        trace_lines: observation.trace_lines,
        details,
    };
    let behaviour = &head.details.behaviour;
    let mut bytes = vec![MARK];
    postcard::to_extend(&head, &mut bytes)?;
    if *behaviour != Behaviour::default() {
        postcard::to_extend(behaviour, &mut bytes)?;
    }

    // The distance from one block to the next mostly fits into a byte.
    let mut last = 0;
    let steps: Vec<u32> = behaviour
        .blocks
        .iter()
        .map(|&it| it.wrapping_sub(std::mem::replace(&mut last, it)))
        .collect();
    if !steps.is_empty() {
        postcard::to_extend(&steps, &mut bytes)?;
    }
    Ok(bytes)
}

fn behaviour_in(bytes: &[u8]) -> Result<Behaviour, DeserializerError<UnexpectedEnd, !>> {
    let (mut behaviour, rest) = postcard::take_from_bytes::<Behaviour>(bytes)?;
    let mut block = 0_u32;
    for step in if rest.is_empty() { Vec::new() } else { postcard::from_bytes(rest)? } {
        block = block.wrapping_add(step);
        behaviour.blocks.push(block);
    }
    Ok(behaviour)
}

/// Reads a head of either kind.
pub(super) fn decode(bytes: &[u8]) -> Result<(FrameHead, ScreeningDetails), String> {
    let [MARK, bytes @ ..] = bytes else {
        return serde_json::from_slice(bytes)
            .map(|head| (head, ScreeningDetails::default()))
            .map_err(|error| error.to_string());
    };
    let (mut head, rest) =
        postcard::take_from_bytes::<Head>(bytes).map_err(|error| error.to_string())?;
    if !rest.is_empty() {
        head.details.behaviour = behaviour_in(rest).map_err(|error| error.to_string())?;
    }
    let [wall_seconds, core_seconds, solver_seconds, confirm_seconds] =
        head.spent.map(|it| it as f64 / 1e3);
    let observation = Box::new(ObservationHead {
        id: head.id,
        generation: head.generation,
        fingerprint: format!("{:032x}", u128::from_le_bytes(head.fingerprint)),
        target: head.target.into(),
        reference: head.reference.into(),
        solver_seconds: head.solver_microseconds as f64 / 1e6,
        has_coverage: head.has_coverage,
        trace_lines: head.trace_lines,
    });
    let spent = Spent { wall_seconds, core_seconds, solver_seconds, confirm_seconds };
    Ok((FrameHead::Observation { spent, observation }, head.details))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_head_reads_back(
            fingerprint: u128,
            work: Option<u64>,
            time in 0_u32..,
            message in ".{0,9}",
        ) {
            let seconds = f64::from(time) / 1e6;
            let timed = Timed {
                answer: Answer::Crash(message),
                cpu_seconds: seconds,
                wall_seconds: 0.25,
                peak_memory_bytes: 4096,
            };
            let observation = ObservationHead {
                id: time,
                generation: 7,
                fingerprint: format!("{fingerprint:032x}"),
                target: timed,
                reference: Timed::skipped(),
                solver_seconds: seconds,
                has_coverage: false,
                trace_lines: None,
            };
            let behaviour = work.map(|work| Behaviour {
                work: Some([work, 3]),
                features: vec![1, 300],
                blocks: vec![],
            });
            let behaviour = Behaviour {
                blocks: [7, 9, 1 << 30][..time as usize % 4].to_vec(),
                ..behaviour.unwrap_or_default()
            };
            let (details, spent) = (
                ScreeningDetails { work, reference: 2, behaviour },
                Spent { core_seconds: 1.5, ..Spent::default() },
            );
            let bytes =
                encode(observation.clone(), fingerprint, details.clone(), spent).expect("a head");
            prop_assert_eq!(
                decode(&bytes),
                Ok((FrameHead::Observation { spent, observation: Box::new(observation) }, details))
            );
        }

        #[test]
        fn other_bytes_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..80)) {
            prop_assert!(decode(&[&[MARK], &bytes[..]].concat()).is_err() || bytes.len() > 30);
        }
    }
}
