//! The first steps on a verifier's query: one question, and only the axioms that it needs.

use rustc_hash::FxHashSet;

use super::edit::{Draft, Edit};
use super::search::{Search, Stop};
use super::terms::StandIn;
use crate::defects::oracle::queries::alone;
use msf_smt::operator::declarations::{assertion_indices, drop_unused};
use msf_smt::operator::normal::{Opening, opened};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;

/// With more assertions than this, most are taken for axioms that the query does not need.
const MANY_ASSERTIONS: usize = 64;
/// Queries that are tried by themselves, the last first.
const MOST_QUERIES: usize = 64;

pub(super) fn has_many_assertions(script: &Script) -> bool {
    script.assertions().nth(MANY_ASSERTIONS).is_some()
}

impl Search<'_> {
    /// Reduces a large query while that goes quickly. Its options and patterns stay, because
    /// solvers are slow without them.
    pub(super) fn slice(&mut self) -> Result<(), Stop> {
        // A solver fails on a `:status` that the first dropped assertion has made wrong.
        self.first(opened(self.best(), &[Opening::Remarks]))?;
        self.keep_one_query()?;
        self.try_graph()?;
        loop {
            let before = self.size().bytes;
            self.keep_core()?;
            self.drop_unused_signatures()?;
            self.simplify_formulas()?;
            if self.size().bytes >= before - before / 10 {
                return Ok(());
            }
        }
    }

    /// Simplifies Boolean terms from the roots down. A simpler goal needs fewer axioms, so the core
    /// is taken again.
    fn simplify_formulas(&mut self) -> Result<(), Stop> {
        let kinds = [StandIn::Constant, StandIn::Argument];
        let (mut level, mut sliced_at) = (0, self.size().tokens);
        while self.simplify_level(level, Some(Sort::BOOL), &kinds)? {
            self.shorten_spine_below(level)?;
            level += 1;
            if self.size().tokens < sliced_at - sliced_at / 4 {
                self.keep_core()?;
                self.drop_unused_signatures()?;
                sliced_at = self.size().tokens;
            }
        }
        Ok(())
    }

    fn keep_core(&mut self) -> Result<(), Stop> {
        let mut core: FxHashSet<usize> = self.unsat_core()?.into_iter().collect();
        let draft = Draft::new(self.best());
        if core.is_empty() {
            // Verifiers assert the goal last.
            core.extend(assertion_indices(&draft.script).pop());
        }
        // An axiom outside of the core may still be needed, for a term that triggers another one.
        let others = assertion_indices(&draft.script).into_iter().filter(|it| !core.contains(it));
        self.make(&draft, &others.map(Edit::Drop).collect::<Vec<_>>())?;
        // A stop keeps only what a milestone has verified.
        self.settle().map(drop)
    }

    fn keep_one_query(&mut self) -> Result<(), Stop> {
        let script = self.best().clone();
        let count = if script.is_incremental() { script.queries().count() } else { 0 };
        // Z3 has another solver for scripts that push.
        for pushes in [false, true] {
            let each = (0..count).rev().take(MOST_QUERIES).map(|query| {
                let mut one = alone(&script, query);
                drop_unused(&mut one);
                if pushes {
                    one.commands.insert(one.commands.len() - 1, Command::Push(1));
                }
                one
            });
            if self.first(each)?.is_some() {
                break;
            }
        }
        Ok(())
    }
}
