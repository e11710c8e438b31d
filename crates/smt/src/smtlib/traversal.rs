//! Passes over terms: which are used, which contain which, and rewriting within one arena.
//!
//! Arguments precede their terms in an arena, so every pass is a loop over ids, however deep a term
//! nests.

use std::collections::BinaryHeap;

use super::term::{Parts, TermId, Terms};

impl Terms {
    /// The term like `term` but with these arguments, as many and of the same sorts.
    pub fn with_arguments(&mut self, term: TermId, arguments: &[TermId]) -> TermId {
        if arguments == self.arguments(term) {
            return term;
        }
        // Interning may move the pools that the slices point into.
        let (words, binders) = (self.parts(term).words.to_vec(), self.parts(term).binders.to_vec());
        let Parts { head, sort, .. } = self.parts(term);
        self.intern(Parts { head, sort, arguments, words: &words, binders: &binders })
    }

    /// Whether `inner` is `term` or one of its subterms.
    pub fn contains(&self, term: TermId, inner: TermId) -> bool {
        let mut seen = vec![false; term.0 as usize + 1];
        let mut stack = vec![term];
        while let Some(next) = stack.pop() {
            if next == inner {
                return true;
            }
            // What precedes `inner` cannot contain it.
            if next > inner && !std::mem::replace(&mut seen[next.0 as usize], true) {
                stack.extend_from_slice(self.arguments(next));
            }
        }
        false
    }

    /// Marks in `used` every subterm of `roots`; `used` has one flag per term of the arena, in the
    /// order of ids.
    pub fn mark_used(&self, roots: impl Iterator<Item = TermId>, used: &mut [bool]) {
        for root in roots {
            used[root.0 as usize] = true;
        }
        for index in (0..used.len()).rev() {
            if used[index] {
                for argument in self.arguments(TermId(index as u32)) {
                    used[argument.0 as usize] = true;
                }
            }
        }
    }

    /// Every distinct subterm of `roots`, these included, in the order of ids: arguments precede
    /// their terms.
    pub fn subterms(&self, roots: impl Iterator<Item = TermId>) -> impl Iterator<Item = TermId> {
        let mut used = vec![false; self.len()];
        self.mark_used(roots, &mut used);
        (0..).zip(used).filter_map(|(index, used)| used.then_some(TermId(index)))
    }

    /// The same for one term, in a time that does not depend on the rest of the arena. So it may
    /// be called for each command.
    pub fn list_subterms(&self, root: TermId) -> Vec<TermId> {
        let mut found = Vec::new();
        let mut waiting = BinaryHeap::from([root]);
        while let Some(term) = waiting.pop() {
            if found.last() != Some(&term) {
                found.push(term);
                waiting.extend(self.arguments(term));
            }
        }

        found.reverse();
        found
    }

    /// What `build` makes of `root`. It gets each distinct subterm, from the leaves up, with what
    /// it has made of the arguments.
    pub fn map_upwards(
        &mut self,
        root: TermId,
        mut build: impl FnMut(&mut Terms, TermId, &[TermId]) -> TermId,
    ) -> TermId {
        let subterms = self.list_subterms(root);
        let mut results: Vec<TermId> = Vec::with_capacity(subterms.len());
        let mut arguments = Vec::new();

        for &term in &subterms {
            let result_of =
                |argument: &TermId| results[subterms.partition_point(|it| it < argument)];
            arguments.clear();
            arguments.extend(self.arguments(term).iter().map(result_of));
            results.push(build(self, term, &arguments));
        }
        results[subterms.len() - 1]
    }

    /// For each term of the arena, the sum of `weight` over its subterms as it is written out: a
    /// shared one counts each time. Saturates.
    pub fn written_sums(&self, weight: impl Fn(Parts<'_>) -> usize) -> Vec<u64> {
        let mut sums: Vec<u64> = Vec::with_capacity(self.len());
        for index in 0..self.len() as u32 {
            let parts = self.parts(TermId(index));
            let inside = parts.arguments.iter().map(|argument| sums[argument.0 as usize]);
            sums.push(inside.fold(weight(parts) as u64, u64::saturating_add));
        }
        sums
    }

    /// `root` with every distinct subterm that `replace` gives another term for replaced by it; a
    /// replaced term's own subterms are replaced only where they occur elsewhere. Replacements must
    /// have the sorts of what they replace.
    pub fn substitute(
        &mut self,
        root: TermId,
        mut replace: impl FnMut(&mut Terms, TermId) -> Option<TermId>,
    ) -> TermId {
        self.map_upwards(root, |terms, term, arguments| {
            replace(terms, term).unwrap_or_else(|| terms.with_arguments(term, arguments))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::sort::Sort;
    use super::super::symbol::Symbol;
    use super::super::term::Head;
    use super::*;

    fn pair(terms: &mut Terms, left: TermId, right: TermId) -> TermId {
        let head = Head::Function(Symbol::new("pair"));
        terms.intern(Parts::plain(head, Sort::INT, &[left, right]))
    }

    #[test]
    fn substitution_rebuilds_only_what_changes() {
        let mut terms = Terms::new();
        let (one, two, three) = (terms.numeral(1), terms.numeral(2), terms.numeral(3));
        let kept = pair(&mut terms, two, two);
        let changed = pair(&mut terms, one, kept);
        let result = terms.substitute(changed, |_, term| (term == one).then_some(three));
        assert_eq!(terms.arguments(result), &[three, kept]);
        assert_eq!(terms.substitute(kept, |_, term| (term == one).then_some(three)), kept);
    }

    #[test]
    fn a_shared_subterm_is_listed_once_and_before_its_terms() {
        let mut terms = Terms::new();
        let [one, _, three] = [1, 2, 3].map(|it| terms.numeral(it));
        let inner = pair(&mut terms, three, one);
        let root = pair(&mut terms, one, inner);

        assert_eq!(terms.list_subterms(root), [one, three, inner, root]);
    }

    #[test]
    fn containment_follows_arguments() {
        let mut terms = Terms::new();
        let (one, two) = (terms.numeral(1), terms.numeral(2));
        let root = pair(&mut terms, one, one);
        let other = pair(&mut terms, root, two);
        assert!(terms.contains(other, one) && terms.contains(root, root));
        assert!(!terms.contains(root, two) && !terms.contains(one, other));
    }
}
