//! How the budget is divided: which steps may begin now.

use super::state::Store;
use super::steps::Step;
use crate::defects::reports::expenses::Purpose;

/// While a search runs, candidates of new causes may take this share of the solver time.
const NEW_CAUSES: f64 = 0.75;
/// A candidate that resembles k causes is reduced while reductions take less than this share,
/// divided by the root of 1 + k. Between two releases, one change shows in many forms, which would
/// otherwise take all the time.
const ALIKE: f64 = 0.5;
/// Doubtful attributions are checked while learning takes less than this share, and all others
/// below the second.
const DOUBTFUL: f64 = 0.6;
const SPARE: f64 = 0.1;
/// A reduction pauses after so many limits, or this share of what is left of the budget.
/// It continues once the other causes are confirmed, so that one hard script does not keep them
/// waiting.
const REDUCTION_LIMITS: f64 = 15.0;
const REDUCTION_SHARE: f64 = 0.6;

/// What may be done now.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub(super) steps: Vec<Step>,
    /// CPU seconds after which a reduction ends.
    pub(super) most_seconds: f64,
    /// CPU seconds that are left of the budget.
    pub(super) left: f64,
    /// CPU seconds of narrowing after which a reduction comes first.
    pub(super) narrowing: f64,
    /// Candidates of this generation and later ones wait. A store has such after a power cut has
    /// shortened the run's log.
    pub(super) generation: u32,
    /// Candidates that resemble more causes than this wait.
    pub(super) most_alike: usize,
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

impl Plan {
    /// Between two generations.
    pub(crate) fn of_search(store: &Store, searched: Searched) -> Self {
        let Searched { seconds, learns, confirms, generation } = searched;
        let all = (store.learning_seconds() + seconds).max(f64::MIN_POSITIVE);
        let (share, of_reductions) =
            (store.learning_seconds() / all, store.seconds_for(Purpose::Reductions) / all);
        let is_first = store.causes().next().is_none();
        let reduces = if learns { is_first || share < NEW_CAUSES } else { confirms };
        let has_spare = if learns {
            share < DOUBTFUL && seconds > longest_reduction(store)
        } else {
            is_first && confirms
        };
        let allowed = [
            (Step::Confirm, confirms),
            (Step::Locate, true),
            (Step::Generalise, learns),
            (Step::Narrow, reduces),
            (Step::Reduce, reduces),
            (
                Step::ReduceVague,
                has_spare || (is_first && reduces && seconds > longest_reduction(store) / 3.0),
            ),
            (Step::Check, learns && has_spare),
            (Step::CheckAny, learns && share < SPARE),
        ];
        let steps = allowed
            .into_iter()
            .filter_map(|(step, is_allowed)| is_allowed.then_some(step))
            .collect();
        Plan {
            steps,
            most_seconds: longest_reduction(store),
            left: f64::INFINITY,
            narrowing: longest_reduction(store) / 5.0,
            generation: generation.unwrap_or(u32::MAX),
            most_alike: if learns {
                ((ALIKE / of_reductions).powi(2) - 1.0) as usize
            } else {
                usize::MAX
            },
        }
    }

    /// The steps beyond counting the defects without which their reports are unfinished.
    pub(crate) const REPORTING: [Step; 4] =
        [Step::Locate, Step::Finish, Step::Generalise, Step::Explain];

    /// All steps that make reports better. A first triage answers quickly, but a run, or a triage
    /// that `goes_on`, has time for more evidence.
    pub(crate) fn improving(goes_on: bool) -> Vec<Step> {
        let repeated = [Step::FinishSmall, Step::Repeat].into_iter().filter(|_| goes_on);
        Plan::REPORTING.into_iter().chain([Step::Retry]).chain(repeated).collect()
    }

    /// In a triage that has `left` CPU seconds, if it has a budget. `further` are the steps beyond
    /// counting the defects.
    pub(crate) fn of_triage(store: &Store, left: Option<f64>, further: &[Step]) -> Self {
        let confirmation = store.setting().conditions.confirm_limit_seconds;
        // A report without any confirmation is of no use, so the first one may exceed the budget.
        let is_first =
            !further.is_empty() && store.entries().iter().all(|entry| entry.judged.is_none());
        let is_affordable = |step: &Step| match (step, left) {
            (_, None) => true,
            (Step::Confirm, Some(left)) => is_first || left >= confirmation,
            (Step::Repeat | Step::FinishSmall, Some(left)) => left >= 5.0 * confirmation,
            (_, Some(left)) => left > 0.0,
        };
        let all = [Step::Confirm, Step::Narrow, Step::Reduce, Step::ReduceVague, Step::Check]
            .into_iter()
            .chain(further.iter().copied());
        let (most_seconds, steps) = (longest_reduction(store), all.filter(is_affordable).collect());
        let left = left.unwrap_or(f64::INFINITY);
        let narrowing = most_seconds.min(left / 4.0);
        Plan { steps, most_seconds, left, narrowing, generation: u32::MAX, most_alike: usize::MAX }
    }

    /// For how many candidates the budget pays a step at once, and the CPU seconds after which the
    /// reduction of each ends.
    pub(super) fn batch(&self, store: &Store, step: Step, wanted: usize) -> (usize, f64) {
        let confirmation = store.setting().conditions.confirm_limit_seconds;
        let cost = if step == Step::Repeat { 5.0 * confirmation } else { confirmation };
        let count = wanted.min((self.left / cost) as usize).max(1);
        let most = match step {
            Step::Finish => f64::INFINITY,
            Step::Check => self.most_seconds / 5.0,
            _ => self.most_seconds,
        };
        (count, most.min(REDUCTION_SHARE * self.left / count as f64))
    }
}

fn longest_reduction(store: &Store) -> f64 {
    REDUCTION_LIMITS * store.setting().conditions.limit_seconds.max(1.0)
}
