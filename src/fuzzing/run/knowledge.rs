//! What a search knows of defects, and what it avoids for now.

use std::collections::BTreeSet;

use crate::defects::cause::Operators;
use crate::defects::known::{self, Pattern};
use crate::defects::store::{Avoided, Signature, Store};
use crate::fuzzing::record::Lesson;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;

/// What a run knows of defects.
#[derive(Clone, Debug, Default)]
pub(super) struct Knowledge {
    /// All patterns, those that were known beforehand first.
    patterns: Vec<Pattern>,
    /// How many were known beforehand.
    told: usize,
    /// It decides only what is bred and how long that runs, which is recorded anyway.
    pub(super) avoided: Avoided,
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
        let avoided = Avoided::of_patterns(patterns.clone());
        Knowledge { told: patterns.len(), patterns, avoided, ..Knowledge::default() }
    }

    /// Avoids the patterns that were known beforehand, and the causes that are costly now.
    pub(super) fn avoid_costly(&mut self, store: &Store, searched_seconds: f64) {
        let told = Avoided::of_patterns(self.patterns[..self.told].to_vec());
        self.avoided = told.with_costly(store, searched_seconds);
    }

    /// Takes a lesson in.
    pub(super) fn learn(&mut self, lesson: &Lesson) -> anyhow::Result<()> {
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

    /// Whether a known pattern occurs in a script.
    pub(super) fn occurs_in(&self, script: &Script) -> bool {
        self.patterns.iter().any(|pattern| pattern.occurs(script))
    }

    /// Whether a script has a known pattern, or all operators of a reduced script.
    pub(super) fn explains(&self, script: &Script) -> bool {
        let operators = Signature::of(script).operators;
        self.reduced.iter().any(|it| it.is_subset(&operators)) || self.occurs_in(script)
    }
}
