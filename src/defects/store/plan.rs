//! How the budget is divided: which steps may begin now, and in which order.

use super::examine::Examine;
use super::state::Store;
use super::steps::{Occasion, Step};
use crate::defects::reports::expenses::Purpose;

/// While a search runs, candidates of new causes may take this share of the solver time.
const NEW_CAUSES: f64 = 0.75;
/// Diagnoses may take this share. Most of them only add a script to a defect.
const DIAGNOSES: f64 = 0.3;
/// Attributed candidates that are worth a reduction get one while learning takes less than this.
const DOUBTFUL: f64 = 0.6;
/// Any attributed candidate is reduced while learning takes less than this share.
const SPARE: f64 = 0.1;
/// A reduction pauses after so many limits, or this share of what is left of the budget.
/// It continues once the other causes are confirmed, so that one hard script does not keep them
/// waiting.
const REDUCTION_LIMITS: f64 = 15.0;
const REDUCTION_SHARE: f64 = 0.6;
/// A triage diagnoses for so many CPU seconds before it reduces a script. The more it has seen, the
/// better is the example that it chooses.
const DIAGNOSIS_SECONDS: f64 = 300.0;
/// A full confirmation costs about so many first ones.
const REPEAT_COST: f64 = 5.0;

/// The steps of a plan, the most useful first.
const PRIORITY: [Step; 14] = [
    Step::Confirm,
    Step::Locate,
    Step::Attribute,
    Step::Reduce(Occasion::New),
    Step::Reduce(Occasion::Vague),
    Step::Reduce(Occasion::Doubtful),
    Step::Reduce(Occasion::Promising),
    Step::Reduce(Occasion::Unfinished),
    Step::Generalise,
    Step::Explain,
    Step::Reduce(Occasion::Retry),
    Step::Reduce(Occasion::Example),
    Step::Repeat,
    Step::Reduce(Occasion::Spare),
];

/// What may be done now.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    /// The most useful comes first.
    pub(super) steps: Vec<Step>,
    /// CPU seconds that are left of the budget.
    left: f64,
    /// Candidates of this generation and later ones wait. A store has such after a power cut has
    /// shortened the run's log.
    pub(super) generation: u32,
}

/// Where a run stands.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Searched {
    /// CPU seconds of its evaluations.
    pub(crate) seconds: f64,
    /// Whether it learns from its candidates now.
    pub(crate) learns: bool,
    /// Whether its share for confirmations lasts.
    pub(crate) confirms: bool,
    /// Its next generation; `None` if the search is over.
    pub(crate) generation: Option<u32>,
}

/// How far a triage goes. Each goal includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Goal {
    /// The number of defects.
    Counts,
    /// A finished report of each.
    Reports,
    /// Further witnesses for the causes that are refuted.
    Retries,
    /// Full confirmations and reduced examples. A run or a second triage has time for these.
    Evidence,
}

/// How much of a step the budget pays for at once.
pub(super) struct Batch {
    pub(super) candidates: usize,
    /// CPU seconds after which the reduction of each pauses.
    pub(super) seconds_each: f64,
}

impl Plan {
    /// The plan between two generations of a search.
    pub(crate) fn of_search(store: &Store, examiner: &dyn Examine, searched: Searched) -> Self {
        let Searched { seconds, learns, confirms, generation } = searched;
        let all = (store.learning_seconds() + seconds).max(f64::MIN_POSITIVE);
        let share = store.learning_seconds() / all;
        let longest = longest_reduction(store);

        let is_first = store.causes().next().is_none();
        let reduces = if learns { is_first || share < NEW_CAUSES } else { confirms };
        let has_spare =
            if learns { share < DOUBTFUL && seconds > longest } else { is_first && confirms };
        let diagnoses_wait = learns
            && !is_first
            && examiner.diagnoses()
            && store.seconds_for(Purpose::Attribution) / all > DIAGNOSES;

        let is_allowed = |step: &Step| match step {
            Step::Confirm => confirms,
            Step::Locate => true,
            Step::Generalise => learns,
            Step::Attribute => reduces && !diagnoses_wait,
            Step::Reduce(Occasion::New) => reduces,
            Step::Reduce(Occasion::Vague) => {
                has_spare || (is_first && reduces && seconds > longest / 3.0)
            }
            Step::Reduce(Occasion::Doubtful | Occasion::Promising) => learns && has_spare,
            Step::Reduce(Occasion::Spare) => learns && share < SPARE,
            _ => false,
        };
        Plan {
            steps: order_steps(store, longest / 5.0).into_iter().filter(is_allowed).collect(),
            left: f64::INFINITY,
            generation: generation.unwrap_or(u32::MAX),
        }
    }

    /// The plan of a triage that has `left` CPU seconds, if it has a budget.
    pub(crate) fn of_triage(
        store: &Store,
        examiner: &dyn Examine,
        left: Option<f64>,
        goal: Goal,
    ) -> Self {
        let left = left.unwrap_or(f64::INFINITY);
        let confirmation = store.setting().conditions.confirm_limit_seconds;
        // A report without any confirmation is of no use, so the first one may exceed the budget.
        let is_first =
            goal > Goal::Counts && store.entries().iter().all(|entry| entry.judged.is_none());
        let is_affordable = |step: &Step| match step {
            Step::Confirm => is_first || left >= confirmation,
            Step::Repeat => left >= REPEAT_COST * confirmation,
            _ => left > 0.0,
        };

        let attribution =
            if examiner.diagnoses() { DIAGNOSIS_SECONDS } else { longest_reduction(store) };
        let mut steps = order_steps(store, attribution.min(left / 4.0));
        steps.retain(|step| goal.needs(*step) && is_affordable(step));
        Plan { steps, left, generation: u32::MAX }
    }

    pub(super) fn batch(&self, store: &Store, step: Step, wanted: usize) -> Batch {
        let confirmation = store.setting().conditions.confirm_limit_seconds;
        let cost = if step == Step::Repeat { REPEAT_COST * confirmation } else { confirmation };
        let candidates = wanted.min((self.left / cost) as usize).max(1);

        let longest = match step {
            Step::Reduce(Occasion::Unfinished) => f64::INFINITY,
            Step::Reduce(Occasion::Doubtful) => longest_reduction(store) / 5.0,
            _ => longest_reduction(store),
        };
        Batch {
            candidates,
            seconds_each: longest.min(REDUCTION_SHARE * self.left / candidates as f64),
        }
    }
}

impl Goal {
    fn needs(self, step: Step) -> bool {
        match step {
            Step::Attribute
            | Step::Narrow
            | Step::Confirm
            | Step::Reduce(Occasion::New | Occasion::Vague | Occasion::Doubtful) => true,
            Step::Locate
            | Step::Generalise
            | Step::Explain
            | Step::Reduce(Occasion::Promising | Occasion::Unfinished) => self >= Goal::Reports,
            Step::Reduce(Occasion::Retry) => self >= Goal::Retries,
            Step::Repeat | Step::Reduce(Occasion::Example) => self >= Goal::Evidence,
            Step::Reduce(Occasion::Spare) => false,
        }
    }
}

/// A long queue of scripts with one cause must not keep a new cause waiting. So after so many CPU
/// seconds of attribution, the reductions of new causes come first.
fn order_steps(store: &Store, most_attribution: f64) -> Vec<Step> {
    let mut steps = PRIORITY.to_vec();
    if store.attribution_seconds > most_attribution {
        steps.sort_by_key(|step| {
            !matches!(
                step,
                Step::Confirm | Step::Locate | Step::Reduce(Occasion::New | Occasion::Vague)
            )
        });
    }
    steps
}

fn longest_reduction(store: &Store) -> f64 {
    REDUCTION_LIMITS * store.setting().conditions.limit_seconds.max(1.0)
}
