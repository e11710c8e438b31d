//! What the search avoids: the patterns and the operators of causes that the defect store has.
//!
//! Patterns and the time that learning took decide what is selected, so each goes into `known.jsonl` with its generation, and is
//! taken from there when the run is resumed or replayed. Operators decide only what is bred, which is recorded anyway.

use std::collections::BTreeSet;

use super::{Campaign, CampaignError, Setup, Source};
use crate::defects::known::{self, Numbers, Pattern, PatternError, neutralised};
use crate::defects::oracle::OracleError;
use crate::defects::store::Signature;
use crate::defects::store::{Examine, Operators, Probing, probes, without_cause};
use crate::fuzzing::record::{Lesson, read_lessons};
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::Script;
use crate::support::random::{chance, rng_for};

/// How likely a known pattern is taken out of a new script: some are left, for defects that need it beside something else.
const TAKEN_OUT: f64 = 0.9;
/// How likely what only resembles a known pattern is taken out, too, where known patterns are: it differs in literals, widths
/// or other indices, and is most often the same defect.
const RESEMBLANCES: f64 = 0.5;
/// Time without a new witness gets a line when it reaches this share of all, so that a night has hundreds of such lines at most.
const WORTH_A_LINE: f64 = 0.02;
/// Makes the choice of what is taken out independent of what else is drawn for a slot.
const STREAM: u64 = 0x6b6e_6f77_6e00;

/// What a run knows of defects.
#[derive(Clone, Debug, Default)]
pub(super) struct Knowledge {
    /// All patterns, those that were known beforehand first.
    pub(super) patterns: Vec<Pattern>,
    pub(super) avoided: Vec<Operators>,
    /// The operators of each reduced script.
    reduced: BTreeSet<Operators>,
    /// Further scripts for the next generation.
    pub(super) probes: Vec<Script>,
    /// CPU seconds of all lessons.
    pub(super) seconds: f64,
    /// All lessons of the run that is replayed; none before they were read.
    replayed: Option<Vec<Lesson>>,
}

impl Knowledge {
    pub(super) fn beforehand(patterns: Vec<Pattern>) -> Self {
        Knowledge { patterns, ..Knowledge::default() }
    }

    /// Takes a lesson in.
    pub(super) fn learn(&mut self, lesson: &Lesson) -> Result<(), PatternError> {
        if let Some(text) = &lesson.pattern {
            self.patterns.extend(known::read(text, "known.jsonl")?);
        }
        let reduced = lesson.core.as_ref().and_then(|text| parse(text, "", &ParseOptions::default()).ok());
        self.reduced.extend(reduced.map(|it| Signature::of(&it).operators).filter(|it| !it.is_empty()));
        self.seconds += lesson.solver_seconds;
        Ok(())
    }

    /// How many patterns and causes are kept out.
    pub(super) fn size(&self) -> usize {
        self.patterns.len() + self.avoided.len() + self.reduced.len()
    }

    /// Whether a known pattern occurs in a script.
    pub(super) fn occurs_in(&self, script: &Script) -> bool {
        self.patterns.iter().any(|pattern| pattern.occurs(script))
    }

    /// Whether a script has a known pattern, or all operators of a reduced script.
    pub(super) fn explains(&self, script: &Script) -> bool {
        let operators = Signature::of(script).operators;
        self.reduced.iter().any(|it| it.is_subset(&operators)) || self.occurs_in(script)
    }

    /// A new script as it is bred: without what is known, nearly always; `None` if it stays as it is.
    pub(super) fn without(&self, setup: &Setup<'_>, generation: u32, slot: u32, script: &Script) -> Option<Script> {
        let mut rng = rng_for(setup.config.seed ^ STREAM, generation, slot);
        if !chance(&mut rng, TAKEN_OUT) {
            return None;
        }
        let numbers = if chance(&mut rng, RESEMBLANCES) { Numbers::Any } else { Numbers::Same };
        let without = neutralised(script, &self.patterns, numbers).map(|(without, _)| without);
        // The user's seeds are run with all their operators.
        let avoided = if generation == 0 { &[] } else { &self.avoided[..] };
        let without = without_cause(without.as_ref().unwrap_or(script), avoided).or(without)?;
        setup.fragment.admits(&without).is_ok().then_some(without)
    }
}

impl Campaign<'_> {
    /// Takes in what the record says was learned before the next generation.
    pub(super) fn recall(&mut self) -> Result<(), CampaignError> {
        let next = self.state.next_generation();
        if !self.setup.config.learn || next == 0 {
            return Ok(());
        }
        if let (Source::Replay(log), None) = (self.setup.source, &self.state.knowledge.replayed) {
            self.state.knowledge.replayed = Some(read_lessons(&log.root())?);
        }
        let recorded = self.state.knowledge.replayed.as_deref().unwrap_or_else(|| self.recorder.lessons());
        let recorded: Vec<Lesson> = recorded.iter().filter(|lesson| lesson.generation == next).cloned().collect();
        recorded.iter().try_for_each(|lesson| self.take_in(lesson))
    }

    /// Lets the next generation aim at the rewrites in which target and reference differ. The paper's variants do not.
    pub(super) fn aim(&mut self, examiner: &dyn Examine) -> Result<(), CampaignError> {
        let (setup, generation) = (self.setup, self.state.next_generation());
        let share = self.state.preset.sources.iter().find_map(|(source, _)| source.probing_share());
        if let Some(share) = share.filter(|_| generation > 0) {
            let searched = self.state.totals.charged_seconds - self.state.knowledge.seconds;
            let rng = &mut rng_for(setup.config.seed ^ STREAM, generation, u32::MAX);
            let before = self.store.learning_seconds();
            let probing = Probing { searched, first_share: share, fresh: &|rng| setup.fresh.generate(rng), rng };
            match probes(&mut self.store, examiner, probing, setup.interrupt) {
                Err(OracleError::Interrupted) => {}
                probes => self.state.knowledge.probes = probes?,
            }
            // The search pays for the comparison now, whether or not a defect follows.
            if self.store.learning_seconds() > before {
                self.store.save()?;
                self.learn_from_store()?;
            }
        }
        Ok(())
    }

    /// Records the store's new witnesses and patterns, and the time that they took.
    pub(super) fn learn_from_store(&mut self) -> Result<(), CampaignError> {
        let store = &self.store;
        self.state.knowledge.avoided = store.avoided();
        self.state.shares.credit(store.first_individuals());
        if let Some(schedule) = &mut self.state.schedule {
            schedule.causes = store.defects_by_theory();
        }
        let generation = self.state.next_generation();
        if generation == 0 {
            return Ok(());
        }
        let recorded = self.recorder.lessons().iter().filter(|lesson| lesson.core.is_some());
        let mut recorded: BTreeSet<_> =
            recorded.map(|lesson| (lesson.id, lesson.core.clone(), lesson.pattern.clone())).collect();
        let (mut lessons, mut last) = (Vec::new(), 0);
        for entry in store.entries() {
            let Some((id, _)) = entry.found.individual else { continue };
            let learned = entry.pattern.as_ref().map(|(learned, _)| learned);
            let pattern = learned.map(|learned| learned.text.clone());
            last = id;
            let text = |script| store.setting().text(script);
            let mut is_new = || recorded.insert((id, Some(text(entry.script())), pattern.clone()));
            if let Some(reduced) = entry.reduced.as_ref().filter(|_| is_new()) {
                let (slow, tried) = learned.map_or((0, 0), |learned| (learned.slow, learned.tried));
                let (core, widened) = (Some(text(entry.script())), reduced.widened.as_ref().map(|it| text(&it.0)));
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

    pub(super) fn take_in(&mut self, lesson: &Lesson) -> Result<(), CampaignError> {
        self.recorder.lesson(lesson)?;
        let knowledge = &mut self.state.knowledge;
        knowledge.learn(lesson).map_err(|error| CampaignError::Checkpoint(error.to_string()))?;
        self.state.totals.solver_seconds += lesson.solver_seconds;
        // A search pays for what it learns.
        self.state.totals.charged_seconds += lesson.solver_seconds;
        Ok(())
    }
}
