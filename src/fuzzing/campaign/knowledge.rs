//! What the search avoids: the patterns and the operators of causes that the defect store has.

use std::collections::BTreeSet;

use super::setup::Setup;
use crate::defects::known::{self, Numbers, Pattern, PatternError, neutralised};
use crate::defects::store::{Operators, Signature, without_cause, would_explain};
use crate::fuzzing::record::Lesson;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::Script;
use crate::support::random::{chance, rng_for};

/// How likely a known pattern is taken out of a new script: some are left, for defects that need it
/// beside something else.
const TAKEN_OUT: f64 = 0.9;
/// How likely what only resembles a known pattern is taken out, too, where known patterns are: it
/// differs in literals, widths or other indices, and is most often the same defect.
const RESEMBLANCES: f64 = 0.5;
/// So many scripts of a cause are run without restraint.
const MET_FREELY: f64 = 3.0;
/// Makes the choice of what is taken out independent of what else is drawn for a slot.
pub(super) const STREAM: u64 = 0x6b6e_6f77_6e00;

/// What a run knows of defects.
#[derive(Clone, Debug, Default)]
pub(super) struct Knowledge {
    /// All patterns, those that were known beforehand first.
    pub(super) patterns: Vec<Pattern>,
    pub(super) avoided: Vec<Operators>,
    /// Each cause, and how often the run has met it. Only a run with a schedule has them.
    pub(super) met: Vec<(Signature, usize)>,
    /// The operators of each reduced script.
    reduced: BTreeSet<Operators>,
    /// Further scripts for the next generation that is bred.
    pub(super) probes: Vec<Script>,
    /// CPU seconds of all lessons.
    pub(super) seconds: f64,
    /// All lessons of the run that is replayed; none before they were read.
    pub(super) replayed: Option<Vec<Lesson>>,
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
        let reduced =
            lesson.core.as_ref().and_then(|text| parse(text, "", &ParseOptions::default()).ok());
        self.reduced
            .extend(reduced.map(|it| Signature::of(&it).operators).filter(|it| !it.is_empty()));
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

    /// How likely a script is run. The more often a cause was met that would explain it, or the
    /// more causes need one of its commands, the less: never would hide the other causes in the
    /// same operators.
    pub(super) fn worth(&self, script: &Script) -> f64 {
        let signature = Signature::of(script);
        let explaining = self.met.iter().filter(|(key, _)| would_explain(key, &signature));
        let needing = signature
            .needs
            .iter()
            .map(|it| self.met.iter().filter(|(key, _)| key.needs.contains(it)).count());
        let most = explaining.map(|(_, count)| *count).chain(needing).max().unwrap_or(0);
        (MET_FREELY / most as f64).min(1.0).powi(2)
    }

    /// A new script as it is bred: without what is known, nearly always; `None` if it stays as it
    /// is.
    pub(super) fn without(
        &self,
        setup: &Setup<'_>,
        generation: u32,
        slot: u32,
        script: &Script,
        keeps_operators: bool,
    ) -> Option<Script> {
        let mut rng = rng_for(setup.config.seed ^ STREAM, generation, slot);
        if !chance(&mut rng, TAKEN_OUT) {
            return None;
        }
        let numbers = if chance(&mut rng, RESEMBLANCES) { Numbers::Any } else { Numbers::Same };
        let without = neutralised(script, &self.patterns, numbers).map(|(without, _)| without);
        let avoided = if keeps_operators { &[] } else { &self.avoided[..] };
        let without = without_cause(without.as_ref().unwrap_or(script), avoided).or(without)?;
        setup.fragment.admits(&without).is_ok().then_some(without)
    }
}
