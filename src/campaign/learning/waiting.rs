//! A candidate that waits to be learned from. A night has tens of thousands, so each is compared with each pattern only once.

use std::collections::BTreeSet;

use super::Knowledge;
use crate::evaluate::complexity::complexity;
use crate::smtlib::script::Script;

#[derive(Clone, Debug)]
pub(super) struct Waiting {
    pub(super) script: Script,
    pub(super) complexity: u64,
    operators: BTreeSet<&'static str>,
    /// How many of the patterns it was compared with. They are only ever added to.
    compared: usize,
    /// How many of those it has up to literals, widths and indices.
    resembled: usize,
}

impl Waiting {
    pub(super) fn new(script: Script) -> Self {
        let (complexity, operators) = (complexity(&script), script.telling_operators());
        Waiting { script, complexity, operators, compared: 0, resembled: 0 }
    }

    /// How many reasons there are to expect a known defect in it: patterns that it resembles, and cores of which it has all
    /// operators. The latter count for defects without a pattern, too. `None` if a pattern occurs in it.
    pub(super) fn resemblances(&mut self, knowledge: &Knowledge) -> Option<usize> {
        let new = &knowledge.patterns[self.compared..];
        if new.iter().any(|pattern| pattern.occurs(&self.script)) {
            return None;
        }
        self.compared += new.len();
        self.resembled += new.iter().filter(|pattern| pattern.is_resembled_in(&self.script)).count();
        let cores = knowledge.distinct.iter().filter(|each| each.operators.is_subset(&self.operators));
        Some(self.resembled + cores.count())
    }
}
