//! Between generations the run lets the defect store advance within its share of the budget.

use std::time::{Duration, Instant};

use super::error::CampaignError;
use super::run::Campaign;
use super::setup::{Examiner, Source};
use super::stopping::StopReason;
use crate::defects::store::Store;
use crate::defects::store::{
    self, Examine, Plan, Searched, Stage, Step, Told, advance, is_pending,
};
use crate::smt::smtlib::printer::assertions_in_brief;

/// The most that a run goes past its budget of wall time. Users are promised 5 s, which leaves time
/// to start and to write.
const LONGEST_GRACE: Duration = Duration::from_secs(3);

/// How far past its budget of wall time a run may go, with all that comes after the search: half of
/// it, and 3 s at most.
pub fn grace(budget: Duration) -> Duration {
    LONGEST_GRACE.min(budget / 2)
}

impl From<store::Error> for CampaignError {
    fn from(error: store::Error) -> Self {
        match error {
            store::Error::Record(error) => error.into(),
            store::Error::Oracle(error) => error.into(),
            store::Error::Evaluate(error) => error.into(),
        }
    }
}

/// What a run wants of its candidates now.
#[derive(Clone, Copy, Debug)]
struct Examining {
    learns: bool,
    confirms: bool,
    /// Why the search is over, if it is.
    ending: Option<StopReason>,
}

impl Campaign<'_> {
    /// Examines candidates before the next generation, or after the last one if `ending` says why
    /// the search is over.
    pub(super) fn examine(&mut self, ending: Option<StopReason>) -> Result<(), CampaignError> {
        let Source::Solvers { examiner, .. } = self.setup.source else { return Ok(()) };
        let Examiner { solvers: examiner, learns, confirms } = examiner;
        let learns = learns && ending.is_none();
        // A generation that is recorded, if only a part of it, was bred without anything new.
        if !(learns || confirms) || (ending.is_none() && self.is_next_begun()) {
            return Ok(());
        }
        let is_first = !std::mem::replace(&mut self.has_examined, true);
        self.store.set(examiner.setting());
        let has_advanced = self.advance_all(examiner, Examining { learns, confirms, ending })?;
        if (is_first || has_advanced || ending.is_some()) && !self.store.entries().is_empty() {
            self.store.save()?;
            if confirms && (is_first || ending.is_some()) {
                self.folders.update(&mut self.store)?;
            } else {
                self.folders.update_candidates(&mut self.store)?;
            }
            if learns {
                self.learn_from_store()?;
            }
        }
        if learns {
            self.aim(examiner)?;
        }
        Ok(())
    }

    /// Says whether any step was done.
    fn advance_all(
        &mut self,
        examiner: &dyn Examine,
        examining: Examining,
    ) -> Result<bool, CampaignError> {
        let Examining { learns, confirms, .. } = examining;
        let (monitor, mut has_advanced) = (self.setup.monitor, false);
        let tell = |Told { step, entry, stage }: Told<'_>| {
            let number = entry.found.name.parse().unwrap_or(0);
            let result = match stage {
                Stage::Begun => None,
                Stage::Ran(runs) => return monitor.confirmation_run(runs, examiner.usual_runs()),
                Stage::Ended(result) => Some(result),
            };
            match step {
                Step::Confirm => monitor.confirmation(number, result.as_deref()),
                _ => monitor.learning(number, result.as_deref()),
            }
        };
        while let Some((plan, deadline)) = self.plan(examiner, examining) {
            if !is_pending(&self.store, examiner, &plan) {
                break;
            }
            // After a power cut, a fact stands only with the generations before it.
            self.recorder.sync()?;
            // What a run does not learn from counts as confirmation.
            let unlearned = |store: &Store| {
                store.seconds() - if learns { store.learning_seconds() } else { 0.0 }
            };
            let numbers =
                |store: &Store| store.defects().map(|it| (it.number, it.best)).collect::<Vec<_>>();
            let (seconds, earlier) = (unlearned(&self.store), numbers(&self.store));
            let store = &mut self.store;
            let step = self
                .setup
                .interrupt
                .until(deadline, |halt| advance(store, examiner, &plan, &tell, halt))?;
            self.clock.add_confirmation(unlearned(&self.store) - seconds);
            has_advanced = true;
            let now = numbers(&self.store);
            if confirms && (now != earlier || matches!(step, Some(Step::Locate | Step::Generalise)))
            {
                self.folders.update(&mut self.store)?;
                monitor.standing(&self.progress());
            }
            for (_, best) in
                now.into_iter().filter(|(number, _)| earlier.iter().all(|(it, _)| it != number))
            {
                let script = self.store.entries()[best].reported();
                monitor.defect(&assertions_in_brief(&self.store.setting().text(script)));
            }
            if step.is_none() {
                break;
            }
        }
        Ok(has_advanced)
    }

    /// What may be done now, and until when. A run without a defect may go past its budget for one.
    fn plan(
        &self,
        examiner: &dyn Examine,
        examining: Examining,
    ) -> Option<(Plan, Option<Instant>)> {
        let Examining { learns, confirms, ending } = examining;
        let (config, spent, store) = (self.setup.config, self.clock.spent(), &self.store);
        let seconds = self.state.totals.charged_seconds - self.state.knowledge.seconds;
        let is_spent =
            |budget: Duration| learns && seconds + store.learning_seconds() >= budget.as_secs_f64();
        let is_over = ending == Some(StopReason::Budget)
            || self.clock.is_past(self.search_budget())
            || config.stop.solver_budget.is_some_and(is_spent);
        let is_owed = store.entries().iter().all(|entry| entry.judged.is_none());
        let budget = if is_over {
            config.stop.budget.map(|it| it + grace(it) / 2)
        } else {
            self.search_budget()
        };
        let may_exceed =
            ending.is_some() && store.defects().next().is_none() && (is_owed || budget.is_some());
        let has_time = !self.setup.interrupt.is_set()
            && (!is_over || may_exceed)
            && !self.clock.is_past(budget);
        let share = config.confirm.share
            * self.setup.pool.current_num_threads() as f64
            * spent.wall_seconds;
        let confirms = confirms && (is_owed || is_over || spent.confirm_seconds < share);
        let searched = Searched {
            seconds,
            learns,
            confirms,
            generation: ending.is_none().then(|| self.state.next_generation()),
        };
        has_time.then(|| (Plan::of_search(store, examiner, searched), self.clock.deadline(budget)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_budget_is_exceeded_by_the_promised_five_seconds_or_by_more_than_half() {
        for budget in
            [0, 1, 500, 2_000, 9_000, 11_000, 60_000, 8 * 3_600_000].map(Duration::from_millis)
        {
            // Starting and writing the results take time too.
            assert!(grace(budget) + Duration::from_secs(1) < Duration::from_secs(5), "{budget:?}");
            assert!(grace(budget) <= budget / 2, "{budget:?}");
            assert_eq!(
                grace(budget).is_zero(),
                budget.is_zero(),
                "a first confirmation may exceed {budget:?}"
            );
        }
    }
}
