//! Between generations the run hands its candidates to the defect store, and lets that advance within its share of the budget.

use std::time::{Duration, Instant};

use super::released::Released;
use super::{Campaign, CampaignError, Source, StopReason};
use crate::defects::store::{
    self, Examine, Plan, Searched, Stage, Step, Store, Told, advance, import, is_pending, views,
};
use crate::smt::smtlib::printer::assertions_in_brief;

/// The most that a run goes past its budget of wall time. Users are promised 5 s, which leaves time to start and to write.
const LONGEST_GRACE: Duration = Duration::from_secs(3);

/// How far past its budget of wall time a run may go, with all that comes after the search: half of it, and 3 s at most.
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

impl<'a> Campaign<'a> {
    /// Lets these solvers examine the candidates, in place of the `learn` and `confirm` of its source.
    pub(crate) fn examined_by(self, examiner: &'a dyn Examine) -> Self {
        Campaign { examiner: Some(examiner), ..self }
    }

    /// Examines candidates before the next generation, or after the last one if `ending` says why the search is over.
    pub(super) fn examine(&mut self, ending: Option<StopReason>) -> Result<(), CampaignError> {
        let Source::Solvers { learn, confirm, .. } = self.setup.source else { return Ok(()) };
        let config = self.setup.config;
        let released = Released { learn: learn.filter(|_| config.learn), confirm, config, dialect: self.setup.dialect };
        let (examiner, learns, confirms) = match self.examiner {
            Some(examiner) => (examiner, config.learn, config.confirm.enabled),
            None => (&released as &dyn Examine, released.learn.is_some(), confirm.is_some()),
        };
        let learns = learns && ending.is_none();
        // A generation that is recorded, if only a part of it, was bred without anything new.
        if !(learns || confirms) || (ending.is_none() && self.is_next_begun()) {
            return Ok(());
        }
        let is_first = self.store.is_none();
        let mut store = self.store.take().map_or_else(|| self.opened_store(examiner), Ok)?;
        let before = if ending.is_some() { u32::MAX } else { self.state.next_generation() };
        import::from_folders(&mut store, self.recorder.defects(), before)?;
        let has_advanced = self.advance_all(&mut store, examiner, (learns, confirms), ending)?;
        if (is_first || has_advanced || ending.is_some()) && !store.entries().is_empty() {
            store.save()?;
            views::write_run(&mut store, self.recorder.folders(), confirms && (is_first || ending.is_some()))?;
            if learns {
                self.learn_from(&store)?;
            }
        }
        if learns {
            self.aim(&mut store, examiner)?;
        }
        self.store = Some(store);
        Ok(())
    }

    fn opened_store(&self, examiner: &dyn Examine) -> Result<Store, CampaignError> {
        let mut store = import::begun(self.recorder.directory().root(), &examiner.setting())?;
        store.set(examiner.setting());
        Ok(store)
    }

    /// Says whether any step was done.
    fn advance_all(
        &mut self,
        store: &mut Store,
        examiner: &dyn Examine,
        (learns, confirms): (bool, bool),
        ending: Option<StopReason>,
    ) -> Result<bool, CampaignError> {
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
        while let Some((plan, deadline)) = self.plan(store, (learns, confirms), ending) {
            if !is_pending(store, examiner, &plan) {
                break;
            }
            // After a power cut, a fact stands only with the generations before it.
            self.recorder.sync()?;
            // What a run does not learn from counts as confirmation.
            let unlearned = |store: &Store| store.seconds() - if learns { store.learning_seconds() } else { 0.0 };
            let numbers = |store: &Store| store.defects().map(|it| (it.number, it.best)).collect::<Vec<_>>();
            let (seconds, earlier) = (unlearned(store), numbers(store));
            let step = self.setup.interrupt.until(deadline, |halt| advance(store, examiner, &plan, &tell, halt))?;
            self.clock.add_confirmation(unlearned(store) - seconds);
            has_advanced = true;
            let now = numbers(store);
            if confirms && (now != earlier || matches!(step, Some(Step::Locate | Step::Generalise))) {
                views::write_run(store, self.recorder.folders(), true)?;
                monitor.standing(&self.progress());
            }
            for (_, best) in now.into_iter().filter(|(number, _)| earlier.iter().all(|(it, _)| it != number)) {
                monitor.defect(&assertions_in_brief(&store.setting().text(store.entries()[best].reported())));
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
        store: &Store,
        (learns, confirms): (bool, bool),
        ending: Option<StopReason>,
    ) -> Option<(Plan, Option<Instant>)> {
        let (config, spent) = (self.setup.config, self.clock.spent());
        let seconds = self.state.totals.charged_seconds - self.state.knowledge.seconds;
        let is_spent = |budget: Duration| learns && seconds + store.learning_seconds() >= budget.as_secs_f64();
        let is_over = ending == Some(StopReason::Budget)
            || self.clock.is_past(self.search_budget())
            || config.stop.solver_budget.is_some_and(is_spent);
        let is_owed = store.entries().iter().all(|entry| entry.judged.is_none());
        let budget = if is_over { config.stop.budget.map(|it| it + grace(it) / 2) } else { self.search_budget() };
        let may_exceed = ending.is_some() && store.defects().next().is_none() && (is_owed || budget.is_some());
        let has_time = !self.setup.interrupt.is_set() && (!is_over || may_exceed) && !self.clock.is_past(budget);
        let share = config.confirm.share * self.setup.pool.current_num_threads() as f64 * spent.wall_seconds;
        let confirms = confirms && (is_owed || is_over || spent.confirm_seconds < share);
        has_time.then(|| (Plan::of_search(store, Searched { seconds, learns, confirms }), self.clock.deadline(budget)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_ends_within_a_minute_of_its_budget() {
        assert_eq!(grace(Duration::from_secs(2)), Duration::from_secs(1));
        assert_eq!(grace(Duration::from_hours(8)), LONGEST_GRACE);
        assert!(LONGEST_GRACE < Duration::from_mins(1));
    }
}
