//! The search learns from the defect store what to avoid.
//!
//! Patterns and the time that learning took decide what is selected, so each goes into
//! `known.jsonl` with its generation, and is taken from there when the run is resumed or replayed.

use std::collections::BTreeSet;

use super::error::FuzzRunError;
use super::running::FuzzRun;
use super::setup::{Examiner, Source};
use crate::defects::store::Origin;
use crate::fuzzing::record::{Lesson, read_lessons};

/// Time without a new reduced script gets a line when it reaches this share of all, so that a night
/// has hundreds of such lines at most.
const WORTH_A_LINE: f64 = 0.02;

impl FuzzRun<'_> {
    /// Takes in what the record says was learned before the next generation.
    pub(super) fn recall(&mut self) -> Result<(), FuzzRunError> {
        if !self.setup.config.learn || self.state.next_generation() == 0 {
            return Ok(());
        }
        if let (Source::Replay(log), None) = (self.setup.source, &self.state.knowledge.replayed) {
            self.state.knowledge.replayed = Some(read_lessons(&log.root())?);
        }
        self.take_in_recorded()
    }

    pub(crate) fn take_in_recorded(&mut self) -> Result<(), FuzzRunError> {
        let next = self.state.next_generation();
        let recorded =
            self.state.knowledge.replayed.as_deref().unwrap_or_else(|| self.recorder.lessons());
        let recorded: Vec<Lesson> =
            recorded.iter().filter(|lesson| lesson.generation == next).cloned().collect();
        recorded.iter().try_for_each(|lesson| self.take_in(lesson))
    }

    /// Takes in what the store has found out since the last generation.
    pub(super) fn learn(&mut self, examiner: Examiner<'_>) -> Result<(), FuzzRunError> {
        if std::mem::take(&mut self.has_news) && examiner.learns {
            self.learn_from_store()?;
        }
        Ok(())
    }

    /// A cause's share of the time changes with each generation.
    pub(super) fn avoid_costly(&mut self, examiner: Examiner<'_>) {
        if examiner.learns {
            let searched = self.searched_seconds();
            self.state.knowledge.avoid_costly(&self.store, searched);
        }
    }

    /// Records the store's new reduced scripts and patterns, and the time that they took.
    fn learn_from_store(&mut self) -> Result<(), FuzzRunError> {
        let store = &self.store;
        self.state.credit(&store.first_script_ids().collect::<Vec<_>>());
        let generation = self.state.next_generation();
        if generation == 0 {
            return Ok(());
        }
        let recorded = self.recorder.lessons().iter().filter(|lesson| lesson.core.is_some());
        let mut recorded: BTreeSet<_> = recorded
            .map(|lesson| (lesson.id, lesson.core.clone(), lesson.pattern.clone()))
            .collect();
        let (mut lessons, mut last) = (Vec::new(), 0);
        for entry in store.entries().iter().filter(|it| it.found.origin != Origin::Template) {
            let Some((id, _)) = entry.found.bred_as else { continue };
            let learned = entry.pattern.as_ref().map(|(learned, _)| learned);
            let pattern = learned.map(|learned| learned.text.clone());
            last = id;
            let text = |script| store.setting().text(script);
            let mut is_new = || recorded.insert((id, Some(text(entry.script())), pattern.clone()));
            if let Some(reduced) = entry.reduced.as_ref().filter(|_| is_new()) {
                let (slow, tried) = learned.map_or((0, 0), |learned| (learned.slow, learned.tried));
                let (core, widened) =
                    (Some(text(entry.script())), reduced.widened.as_ref().map(|it| text(&it.0)));
                let unfinished = reduced.unfinished;
                lessons.push(Lesson {
                    generation,
                    id,
                    core,
                    unfinished,
                    widened,
                    pattern,
                    slow,
                    tried,
                    solver_seconds: 0.0,
                });
            }
        }
        let solver_seconds = (store.learning_seconds() - self.state.knowledge.seconds).max(0.0);
        if let Some(first) = lessons.first_mut() {
            first.solver_seconds = solver_seconds;
        } else if solver_seconds > WORTH_A_LINE * store.learning_seconds() {
            lessons.push(Lesson { generation, id: last, solver_seconds, ..Lesson::default() });
        }
        lessons.iter().try_for_each(|lesson| self.take_in(lesson))
    }

    /// How many defects have a pattern that the run has learned.
    pub(super) fn learned_patterns(&self) -> u64 {
        self.recorder.lessons().iter().filter(|lesson| lesson.pattern.is_some()).count() as u64
    }

    fn take_in(&mut self, lesson: &Lesson) -> Result<(), FuzzRunError> {
        self.recorder.lesson(lesson)?;
        let knowledge = &mut self.state.knowledge;
        knowledge.learn(lesson).map_err(|error| FuzzRunError::Checkpoint(error.to_string()))?;
        self.state.totals.solver_seconds += lesson.solver_seconds;
        // A search pays for what it learns.
        self.state.totals.charged_seconds += lesson.solver_seconds;
        Ok(())
    }
}
