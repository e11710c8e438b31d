//! The ways in which the target can be worse. Other code asks for a symptom's properties, so that
//! a new one changes few files.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::thresholds::MUCH_MEMORY;
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::answer::Answer;

/// The first makes the best example of a defect. The names are the `kind` in `report.json`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Symptom {
    /// It uses up the limit.
    #[default]
    NoAnswer,
    /// It answers after the limit. Only the longer runs of a confirmation show that.
    Slower,
    /// It says `unknown` within the limit.
    GivesUp,
    /// It takes much more memory than the reference.
    Memory,
    /// Its time grows faster with the script's size. Only a series of sizes shows that.
    Growth,
}

impl Symptom {
    /// The symptom of a run at this limit, if it has one.
    pub(crate) fn find(target: &Timed, reference: &Timed, limit: Duration) -> Option<Symptom> {
        let mut all = [Symptom::NoAnswer, Symptom::Memory, Symptom::GivesUp].into_iter();
        all.find(|symptom| symptom.shows_in(target, Some(reference), limit))
    }

    /// The symptom of a confirmation's run. The right answer is slower after `slower_limit`.
    pub(crate) fn confirm(
        target: &Timed,
        reference: &Timed,
        limit: Duration,
        slower_limit: Option<Duration>,
    ) -> Option<Symptom> {
        let shows = |symptom: &Symptom| symptom.shows_in(target, Some(reference), limit);
        let is_right = target.answer == reference.answer;

        if shows(&Symptom::Memory) && (is_right || target.answer == Answer::MemoryOut) {
            Some(Symptom::Memory)
        } else if is_right {
            (target.cpu_seconds >= slower_limit?.as_secs_f64()).then_some(Symptom::Slower)
        } else {
            [Symptom::NoAnswer, Symptom::GivesUp].into_iter().find(shows)
        }
    }

    /// Whether the target's run fails in this way. Without a run of the reference, memory is judged
    /// by its amount alone.
    pub(crate) fn shows_in(
        self,
        target: &Timed,
        reference: Option<&Timed>,
        limit: Duration,
    ) -> bool {
        match self {
            Symptom::NoAnswer | Symptom::Slower | Symptom::Growth => ran_out(target, limit),
            Symptom::GivesUp => target.answer.gives_up(),
            Symptom::Memory => {
                let usual = reference.map_or(0, |run| run.peak_memory_bytes);
                let least = MUCH_MEMORY.max(u64::from(REFERENCE_SHARE) * usual);
                !target.answer.is_refusal() && target.peak_memory_bytes >= least
            }
        }
    }

    /// Whether any short run that times out hints at it, so that it can have a pattern.
    pub(crate) fn is_of_time(self) -> bool {
        match self {
            Symptom::NoAnswer | Symptom::Slower => true,
            Symptom::GivesUp | Symptom::Memory | Symptom::Growth => false,
        }
    }

    /// Whether the target stops by itself, and so has a reason in place of a loop to sample.
    pub(crate) fn ends_early(self) -> bool {
        match self {
            Symptom::GivesUp => true,
            Symptom::NoAnswer | Symptom::Slower | Symptom::Memory | Symptom::Growth => false,
        }
    }

    /// Whether short runs miss it. It then gets no diagnosis, no seeds and no test for luck.
    pub(crate) fn needs_whole_limit(self) -> bool {
        match self {
            Symptom::Memory | Symptom::Growth => true,
            Symptom::NoAnswer | Symptom::Slower | Symptom::GivesUp => false,
        }
    }
}
