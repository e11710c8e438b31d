//! How the budget is divided: which steps may begin now, and in which order.

use super::ProbableMembers;
use super::entry::Entry;
use super::examine::Examine;
use super::state::Store;
use super::steps::{Hearing, Occasion, Step, Uncertainty};
use crate::defects::reports::expenses::Purpose;
use msf_support::order::Order;

/// While a search runs, the steps that mostly repeat what is known, or that lead to a defect that
/// is ranked last, may take this share of its solver time.
const ROUTINE_SHARE: f64 = 0.15;
/// Uncertain probable causes are checked while all attribution has taken less than this share of
/// it.
const CHECK_SHARE: f64 = 0.6;
/// Most suspects turn out to be right, so they and their findings get only this share of the
/// search's time, or of the other steps' if those have taken more. Urgent ones get the larger share.
const ANSWER_SHARE: f64 = 0.1;
const URGENT_ANSWER_SHARE: f64 = 0.3;
/// A reduction pauses after so many limits, or this share of what is left of the budget.
/// It continues once the other causes are confirmed, so that one hard script does not keep them
/// waiting.
const REDUCTION_LIMITS: f64 = 15.0;
const REDUCTION_SHARE: f64 = 0.6;
/// A triage diagnoses for so many CPU seconds before it reduces a script. The more it has seen, the
/// better is the example that it chooses.
const DIAGNOSIS_SECONDS: f64 = 300.0;

/// The steps of a plan, the most useful first.
const PRIORITY: [Step; 22] = [
    Step::Confirm,
    Step::Locate,
    Step::TryEarlierBuild,
    Step::Hear(Hearing::Users),
    Step::Hear(Hearing::Urgent),
    Step::Hear(Hearing::Paused),
    Step::Hear(Hearing::Spare),
    Step::Attribute,
    Step::Reduce(Occasion::New),
    Step::Reduce(Occasion::Vague),
    Step::Reduce(Occasion::Promising),
    Step::Check(Uncertainty::High),
    Step::Reduce(Occasion::RankedLast),
    Step::Reduce(Occasion::Doubtful),
    Step::Reduce(Occasion::Unfinished),
    Step::Generalise,
    Step::Explain,
    Step::Check(Uncertainty::Low),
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
    pub(super) probable: ProbableMembers,
}

/// Where a run stands.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "a run may want each of them by itself")]
pub(crate) struct Searched {
    /// CPU seconds of its evaluations.
    pub(crate) seconds: f64,
    /// Whether it learns from its candidates.
    pub(crate) learns: bool,
    /// Whether its share for confirmations lasts.
    pub(crate) confirms: bool,
    /// Whether it completes the reports of its defects.
    pub(crate) reports: bool,
    /// Whether it checks its suspects.
    pub(crate) hunts: bool,
    /// Its next generation; `None` if the search is over.
    pub(crate) generation: Option<u32>,
}

/// How far a triage goes. Each goal includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Goal {
    /// No step on a slow script.
    Nothing,
    /// The number of defects.
    Counts,
    /// A finished report of each.
    Reports,
    /// Further reduced scripts for the causes that are refuted.
    Retries,
    /// Full confirmations and reduced examples. A run or a second triage has time for these.
    Evidence,
}

impl Plan {
    /// The plan beside a search. What leads to the report of a new defect is always allowed.
    pub(crate) fn of_search(store: &Store, searched: Searched) -> Self {
        let Searched { seconds, confirms, generation, .. } = searched;

        // After the search, only the patterns for a later run are still of use.
        let learns = searched.learns && generation.is_some();
        let reports = searched.reports && generation.is_some();
        let generalises = searched.learns || reports;

        let longest = longest_reduction(store);
        let is_first = store.causes().next().is_none();
        let reduces = learns || confirms;
        let completes = reports && confirms;
        let analyses = learns || completes;

        let routine = ROUTINE_SHARE * seconds;
        // After the search, nothing else wants the time.
        let has_time = |purpose: Purpose, share: f64| {
            generation.is_none() || store.seconds_for(purpose) <= share * seconds
        };
        // A search that has had the time of one reduction may have found a simpler script.
        let has_searched = if analyses { seconds > longest } else { is_first && confirms };
        // Further scripts of a cause are not reduced while one without a probable cause waits.
        let has_no_queue = !store.entries().iter().any(Entry::lacks_probable_cause);
        let has_spare = has_no_queue && store.seconds() < routine;

        let is_allowed = |step: &Step| match step {
            Step::Confirm => confirms,
            Step::Locate => true,
            Step::Hear(_) => {
                searched.hunts && generation.is_some() && unused_share(store, *step, seconds) > 0.0
            }
            Step::Generalise => generalises,
            Step::Attribute
            | Step::TryEarlierBuild
            | Step::Narrow
            | Step::Reduce(Occasion::New | Occasion::Promising) => reduces,
            Step::Reduce(Occasion::RankedLast) => {
                reduces
                    && (!store.has_sure_defect() || has_time(Purpose::Reductions, ROUTINE_SHARE))
            }
            Step::Check(Uncertainty::High) => {
                reduces && has_time(Purpose::Attribution, CHECK_SHARE)
            }
            Step::Check(Uncertainty::Low) => {
                reduces && has_time(Purpose::Attribution, ROUTINE_SHARE)
            }
            Step::Reduce(Occasion::Vague) => {
                has_searched || (is_first && reduces && seconds > longest / 3.0)
            }
            Step::Reduce(Occasion::Doubtful) => {
                analyses && has_searched && has_no_queue && store.seconds() <= seconds
            }
            Step::Reduce(Occasion::Unfinished) | Step::Explain => completes,
            Step::Reduce(Occasion::Retry | Occasion::Example) | Step::Repeat => {
                completes && has_spare
            }
            Step::Reduce(Occasion::Spare) => learns && has_spare,
        };

        // A run's first report waits least for the candidates without a probable cause.
        let most_attribution = if is_first { longest / 5.0 } else { longest };
        let mut steps = order_steps(store, most_attribution);
        steps.retain(is_allowed);

        // Answers come first only when the other steps have kept them from their share.
        let limit = store.setting().conditions.limit_seconds;
        steps.order_by_key(|&step| unused_share(store, step, seconds) <= limit);
        Plan {
            steps,
            left: f64::INFINITY,
            generation: generation.unwrap_or(u32::MAX),
            probable: ProbableMembers::Checked,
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
        let attribution =
            if examiner.diagnoses() { DIAGNOSIS_SECONDS } else { longest_reduction(store) };
        let mut steps = order_steps(store, attribution.min(left / 4.0));
        steps.retain(|step| goal.needs(*step) && left > 0.0);
        steps.order_by_key(|&step| unused_share(store, step, 0.0) <= 0.0);

        // A confirmation that the budget will likely stop must not take the time of other steps.
        if left < store.setting().conditions.confirm_limit_seconds {
            steps.order_by_key(|step| step.purpose() == Purpose::Confirmation);
        }
        Plan { steps, left, generation: u32::MAX, probable: ProbableMembers::Checked }
    }

    /// Adds the suspects of a run's search, on which the store may spend up to so many CPU seconds.
    pub(crate) fn with_suspects(mut self, store: &Store, most_seconds: f64) -> Self {
        if store.answer_seconds() < most_seconds && self.left > 0.0 {
            let urgent = Step::Hear(Hearing::Urgent);
            let place = if unused_share(store, urgent, 0.0) > 0.0 { 0 } else { self.steps.len() };

            self.steps.insert(place, urgent);
            self.steps.extend([Hearing::Paused, Hearing::Spare].map(Step::Hear));
        }
        self
    }

    /// A merge leaves to its runs what has a place in the list already: the probable members, the
    /// causes that would be ranked last, and the paused reductions, whose time has no bound.
    pub(crate) fn for_inputs(mut self, probable: ProbableMembers, store: &Store) -> Self {
        self.steps.retain(|step| match (probable, step) {
            (ProbableMembers::Counted, Step::Check(_)) => false,
            (ProbableMembers::Counted, Step::Reduce(Occasion::RankedLast)) => {
                !store.has_sure_defect()
            }
            _ => true,
        });
        Plan { probable, ..self }
    }

    /// Each report is completed before the next reduction begins, for a search whose queue of new
    /// causes never ends.
    pub(crate) fn explaining_first(mut self) -> Self {
        self.steps.order_by_key(|it| !matches!(it, Step::Confirm | Step::Locate | Step::Explain));
        self
    }

    /// Only the steps that give a candidate a probable cause, or lead to a new defect.
    pub(crate) fn only_urgent(mut self) -> Self {
        self.steps.retain(|&step| {
            step.makes_defect() || matches!(step, Step::Attribute | Step::TryEarlierBuild)
        });
        self
    }

    pub(super) fn reduces_ranked_last(&self) -> bool {
        self.steps.contains(&Step::Reduce(Occasion::RankedLast))
    }

    /// CPU seconds after which a step pauses, if it can. It leaves enough for a confirmation,
    /// because a confirmed script is worth more than a small one.
    pub(super) fn most_seconds(&self, store: &Store, step: Step) -> f64 {
        let longest = match step {
            Step::Reduce(Occasion::Unfinished) | Step::Hear(Hearing::Paused) => f64::INFINITY,
            Step::Reduce(Occasion::Doubtful) => longest_reduction(store) / 5.0,
            _ => longest_reduction(store),
        };

        let left = self.left / store.busy_jobs() as f64;
        let share = longest.min(REDUCTION_SHARE * left);
        let conditions = &store.setting().conditions;
        let reserve = estimate_confirmation(store);

        let least = if step == Step::Reduce(Occasion::Unfinished) {
            reserve
        } else {
            conditions.confirm_limit_seconds
        };
        let can_confirm = step.shrinks() && conditions.has_reference() && left > least;
        if can_confirm { share.min(left - reserve) } else { share }
    }
}

/// CPU seconds from the end of a reduction to its confirmation. The reduced script's diagnosis and
/// its test for luck each cost about what a candidate's attribution has cost.
fn estimate_confirmation(store: &Store) -> f64 {
    let conditions = &store.setting().conditions;
    let attributed = store.entries().iter().filter(|it| !it.is_new()).count();
    let attribution = store.seconds_for(Purpose::Attribution) / attributed.max(1) as f64;

    conditions.confirm_limit_seconds + 2.0 * (conditions.limit_seconds + attribution)
}

impl Goal {
    fn needs(self, step: Step) -> bool {
        match step {
            Step::Attribute
            | Step::Check(_)
            | Step::TryEarlierBuild
            | Step::Narrow
            | Step::Confirm
            | Step::Reduce(
                Occasion::New | Occasion::Vague | Occasion::RankedLast | Occasion::Doubtful,
            ) => self >= Goal::Counts,
            Step::Locate
            | Step::Hear(Hearing::Users | Hearing::Paused)
            | Step::Generalise
            | Step::Explain
            | Step::Reduce(Occasion::Promising | Occasion::Unfinished) => self >= Goal::Reports,
            Step::Reduce(Occasion::Retry) => self >= Goal::Retries,
            Step::Repeat | Step::Reduce(Occasion::Example) => self >= Goal::Evidence,
            Step::Reduce(Occasion::Spare) | Step::Hear(Hearing::Urgent | Hearing::Spare) => false,
        }
    }
}

/// A long queue of scripts with one cause must not keep a new cause waiting. So after so many CPU
/// seconds of attribution, the reductions of new causes come first.
fn order_steps(store: &Store, most_attribution: f64) -> Vec<Step> {
    let mut steps = PRIORITY.to_vec();
    if store.attribution_seconds > most_attribution {
        steps.order_by_key(|step| !step.makes_defect());
    }
    steps
}

/// The CPU seconds that are left of a step's share, after so many of search. Only the steps on
/// answers have one.
fn unused_share(store: &Store, step: Step, searched: f64) -> f64 {
    let share = match step {
        Step::Hear(Hearing::Urgent) => URGENT_ANSWER_SHARE,
        Step::Hear(Hearing::Spare | Hearing::Paused) => ANSWER_SHARE,
        _ => return f64::INFINITY,
    };
    share * searched.max(store.seconds()) - store.answer_seconds()
}

fn longest_reduction(store: &Store) -> f64 {
    REDUCTION_LIMITS * store.setting().conditions.limit_seconds.max(1.0)
}
