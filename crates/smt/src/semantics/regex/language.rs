//! Whether two languages have the same words.
//!
//! Two languages are equal if no pair of derivatives by the same word disagrees about the empty word
//! (Hopcroft and Karp 1971). One character stands for all those that no class in the expression
//! tells from it.

use rustc_hash::{FxHashMap, FxHashSet};

use super::{Budget, GaveUp, Node, Regex, Regexes};

impl Regexes {
    /// Whether two languages have the same words: `=` on the sort `RegLan`.
    pub(crate) fn equivalent(
        &mut self,
        left: Regex,
        right: Regex,
        budget: &mut Budget,
    ) -> Result<bool, GaveUp> {
        // Languages that must be equal if `left` and `right` are, as a forest: each points towards
        // its root.
        let mut parents: FxHashMap<Regex, Regex> = FxHashMap::default();
        let mut pending = vec![(left, right)];
        while let Some((left, right)) = pending.pop() {
            let (left, right) = (root(&mut parents, left), root(&mut parents, right));
            if left == right {
                continue;
            }
            if self.differ(left, right) {
                return Ok(false);
            }
            parents.insert(left, right);
            for character in self.representatives(&[left, right], budget)? {
                let derivative = self.derivative(left, character, budget)?;
                pending.push((derivative, self.derivative(right, character, budget)?));
            }
        }
        Ok(true)
    }

    /// Whether two languages differ by what is known of them already.
    fn differ(&self, left: Regex, right: Regex) -> bool {
        let (left_facts, right_facts) = (self.facts(left), self.facts(right));
        let bounds_differ = (left_facts.shortest, left_facts.longest)
            != (right_facts.shortest, right_facts.longest);
        left_facts.nullable != right_facts.nullable
            || left_facts.positive && right_facts.positive && bounds_differ
    }

    /// Characters such that every other one has the same derivatives as one of them, for each of
    /// these expressions.
    fn representatives(&self, regexes: &[Regex], budget: &mut Budget) -> Result<Vec<u32>, GaveUp> {
        let mut boundaries = vec![0];
        let mut pending = regexes.to_vec();
        let mut seen = FxHashSet::default();
        while let Some(regex) = pending.pop() {
            if !seen.insert(regex) {
                continue;
            }
            budget.read()?;
            if let Node::Class(number) = self.node(regex) {
                boundaries.extend(self.classes[number as usize].boundaries());
            }
            self.visit_leading(regex, |operand| pending.push(operand));
        }
        boundaries.sort_unstable();
        boundaries.dedup();
        Ok(boundaries)
    }
}

/// The root of a language in a forest. Every other one on the way there is made to point two steps
/// further.
fn root(parents: &mut FxHashMap<Regex, Regex>, mut regex: Regex) -> Regex {
    while let Some(&parent) = parents.get(&regex) {
        if let Some(&grandparent) = parents.get(&parent) {
            parents.insert(regex, grandparent);
        }
        regex = parent;
    }
    regex
}
