//! What a run with block coverage has reached, and its corpus. Both follow from the recorded
//! evaluations alone.

use std::collections::BTreeMap;

use crate::fuzzing::record::format::{BlocksRow, ChangedRow, EvaluationRow};
use crate::fuzzing::search::corpus::Corpus;
use crate::fuzzing::search::reach::{CodeMap, Reach};
use msf_solvers::evaluate::runtime::is_solved_as_recorded;
use msf_solvers::solver::process::RARE;
use msf_support::random::FuzzRng;

use super::ledger::{cost, is_candidate};
use super::population::Known;
use super::setup::Setup;
use msf_support::order::Order;

#[derive(Debug)]
pub(super) struct Exploration {
    pub(super) reach: Reach,
    corpus: Corpus,
    pub(super) scripts: BTreeMap<u32, Known>,
    /// One row for each generation.
    pub(super) history: Vec<BlocksRow>,
}

impl Exploration {
    pub(super) fn new() -> Self {
        Exploration {
            reach: Reach::new(RARE),
            corpus: Corpus::default(),
            scripts: BTreeMap::new(),
            history: Vec::new(),
        }
    }

    /// Takes in an evaluation that has reached these blocks. Evaluations must come in the order of
    /// their numbers.
    pub(super) fn note(&mut self, row: &EvaluationRow, blocks: &[u32], setup: &Setup<'_>) {
        let Some(code) = setup.code else { return };
        // A script that ran beside others may have hit breakpoints that were about to go.
        let rare: Vec<u32> =
            blocks.iter().copied().filter(|&block| self.reach.is_rare(block)).collect();
        self.reach.merge(&rare, code);
        if let Some(parent) = row.parents.split(' ').next().and_then(|id| id.parse().ok()) {
            self.corpus.charge(parent, cost(row, setup.config.limit));
        }
        // The offspring of a slow script would show the same defect again.
        if (is_solved_as_recorded(&row.target_result) || row.target_result == "unknown")
            && !is_candidate(row)
        {
            let complexity =
                if setup.config.variant.design().prefers_simple { row.complexity } else { 1 };
            self.corpus.offer(row.id, complexity, cost(row, setup.config.limit), &rare, |block| {
                code.weight(block)
            });
        }
        for &block in rare.iter().filter(|&&block| !self.reach.is_rare(block)) {
            self.corpus.note_common(block, code.weight(block));
        }
        let [blocks, functions, changed] = self.reach.counts();
        self.history.pop_if(|last| last.generation == row.generation);
        self.history.push(BlocksRow {
            generation: row.generation,
            blocks,
            functions,
            changed_functions: code.changed.as_ref().map(|_| changed),
            corpus: self.corpus.size() as u64,
        });
    }

    /// Whether the run has block coverage. That is known from its first evaluation on.
    pub(super) fn has_blocks(&self) -> bool {
        !self.history.is_empty()
    }

    pub(super) fn is_in_corpus(&self, id: u32) -> bool {
        self.corpus.contains(id)
    }

    /// Keeps the script if it is in the corpus.
    pub(super) fn keep(&mut self, script: &Known) {
        if self.is_in_corpus(script.id()) {
            let mut kept = script.clone();
            // The population follows differences in work, and a family that has ended there must
            // not return through the archive.
            kept.behaviour.work = None;
            self.scripts.insert(script.id(), kept);
        }
    }

    /// Drops the scripts that have left the corpus.
    pub(super) fn prune(&mut self) {
        self.scripts.retain(|&id, _| self.corpus.contains(id));
    }

    /// So many scripts of the corpus, or none. One may occur several times.
    pub(super) fn sample(&self, count: usize, rng: &mut FuzzRng) -> Vec<&Known> {
        self.corpus.sample(count, rng).iter().filter_map(|id| self.scripts.get(id)).collect()
    }

    /// The changed functions by name, first those that no script has reached; `None` if there was
    /// no comparison.
    pub(super) fn changed(&self, code: &CodeMap) -> Option<Vec<ChangedRow>> {
        let row = |(&address, name): (&u32, &String)| ChangedRow {
            function: name.clone(),
            address: format!("{address:#x}"),
            reached: self.reach.has_function(address),
        };
        let mut rows: Vec<ChangedRow> = code.changed.as_ref()?.iter().map(row).collect();
        rows.order_by(|one, other| {
            (one.reached, &one.function).cmp(&(other.reached, &other.function))
        });
        Some(rows)
    }
}
