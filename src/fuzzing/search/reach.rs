//! The blocks and functions that a run has reached, and the coverage reward of Algorithm 2 on them.

use std::collections::BTreeMap;
use std::ops::Range;

use rustc_hash::{FxHashMap, FxHashSet};
use serde::{Deserialize, Serialize};

/// The paper's rewards for a new file, a new line and a known line.
const NEW_FUNCTION: u64 = 1000;
const NEW_BLOCK: u64 = 100;
const RARE_BLOCK: u64 = 1;
/// Code that differs from the reference's counts so many times: a regression lies there.
const CHANGED: u64 = 10;

/// What a search knows of its target's machine code. It is recorded, so that a replay needs no
/// solver.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CodeMap {
    /// The name of the program or library.
    pub(crate) file: String,
    /// How many blocks it has.
    pub(crate) blocks: u64,
    /// The addresses of its functions, sorted.
    pub(crate) functions: Vec<Range<u32>>,
    /// The names of those that the reference lacks, by address; `None` if the two were not
    /// compared.
    pub(crate) changed: Option<BTreeMap<u32, String>>,
}

impl CodeMap {
    /// Where the function of a block begins.
    fn function_of(&self, block: u32) -> Option<u32> {
        let function = self.functions.get(self.functions.partition_point(|it| it.end <= block))?;
        function.contains(&block).then_some(function.start)
    }

    fn is_changed(&self, function: u32) -> bool {
        self.changed.as_ref().is_some_and(|changed| changed.contains_key(&function))
    }

    /// How many times a block counts.
    pub(crate) fn weight(&self, block: u32) -> u64 {
        if self.function_of(block).is_some_and(|it| self.is_changed(it)) { CHANGED } else { 1 }
    }
}

#[derive(Debug)]
pub(crate) struct Reach {
    /// A block is rare until so many scripts have reached it.
    rare: u8,
    /// How many scripts have reached each block.
    scripts: FxHashMap<u32, u8>,
    functions: FxHashSet<u32>,
    changed_functions: u64,
}

impl Reach {
    pub(crate) fn new(rare: u8) -> Self {
        Reach {
            rare,
            scripts: FxHashMap::default(),
            functions: FxHashSet::default(),
            changed_functions: 0,
        }
    }

    /// The reward of a script that reaches these sorted blocks.
    pub(crate) fn reward(&self, blocks: &[u32], code: &CodeMap) -> f64 {
        let (mut sum, mut last_function) = (0, None);
        for &block in blocks {
            let reward = match self.scripts.get(&block) {
                Some(&scripts) if scripts >= self.rare => continue,
                Some(_) => RARE_BLOCK,
                None => {
                    let function =
                        code.function_of(block).filter(|it| !self.functions.contains(it));
                    let is_first = function.is_some()
                        && std::mem::replace(&mut last_function, function) != function;
                    NEW_BLOCK + if is_first { NEW_FUNCTION } else { 0 }
                }
            };
            sum += reward * code.weight(block);
        }
        sum as f64
    }

    pub(crate) fn is_rare(&self, block: u32) -> bool {
        self.scripts.get(&block).is_none_or(|&scripts| scripts < self.rare)
    }

    /// Counts a script that has reached these blocks.
    pub(crate) fn merge(&mut self, blocks: &[u32], code: &CodeMap) {
        for &block in blocks {
            let scripts = self.scripts.entry(block).or_default();
            *scripts = scripts.saturating_add(1);
            if *scripts == 1
                && let Some(function) =
                    code.function_of(block).filter(|&it| self.functions.insert(it))
            {
                self.changed_functions += u64::from(code.is_changed(function));
            }
        }
    }

    pub(crate) fn has_function(&self, address: u32) -> bool {
        self.functions.contains(&address)
    }

    /// How many blocks, functions and changed functions were reached.
    pub(crate) fn counts(&self) -> [u64; 3] {
        [self.scripts.len() as u64, self.functions.len() as u64, self.changed_functions]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_code_earns_most_changed_code_more_and_common_code_nothing() {
        let changed = Some(BTreeMap::from([(20, String::new())]));
        let code = CodeMap { functions: vec![10..20, 20..30], changed, ..CodeMap::default() };
        let mut reach = Reach::new(2);
        // Block 40 is in no function.
        assert_eq!(reach.reward(&[10, 12, 20, 40], &code), f64::from(1200 + 10 * 1100 + 100));
        reach.merge(&[10, 20], &code);
        assert_eq!(reach.reward(&[10, 12, 20], &code), f64::from(1 + 100 + 10));
        reach.merge(&[10, 20], &code);
        assert_eq!((reach.reward(&[10, 20], &code), reach.counts()), (0.0, [2, 2, 1]));
    }

    #[test]
    fn a_block_is_rare_until_enough_scripts_have_reached_it() {
        let code = CodeMap { functions: vec![10..20, 20..30], ..CodeMap::default() };
        let mut reach = Reach::new(2);
        reach.merge(&[11, 12], &code);
        reach.merge(&[12], &code);
        assert_eq!([10, 11, 12].map(|block| reach.is_rare(block)), [true, true, false]);
        assert_eq!([10, 20].map(|function| reach.has_function(function)), [true, false]);
    }
}
