//! Sets of bound variables: what occurs free in each term of an arena.
//!
//! Each of n nested `let`s may have nearly n free variables, so the sets must share their memory.
//! A set is a Patricia tree over the numbers of its variables, with up to 64 neighbours in a leaf.
//! A set that differs from another in one variable adds only the nodes on the path to it.

use rustc_hash::FxHashMap;

use super::sort::Sort;
use super::symbol::Symbol;

/// A set of one [`VariableSets`]. Only the empty set has a single handle.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct VariableSet(u32);

impl VariableSet {
    pub(super) const EMPTY: VariableSet = VariableSet(0);
}

/// The numbers of a leaf differ in so many bits.
const LEAF_BITS: u8 = 6;

/// A set that is not empty. Its numbers begin at `first`, and differ only in the lowest `bits`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Node {
    Leaf { first: u32, members: u64 },
    Branch { first: u32, bits: u8, halves: [VariableSet; 2] },
}

impl Node {
    fn span(self) -> (u32, u8) {
        match self {
            Node::Leaf { first, .. } => (first, LEAF_BITS),
            Node::Branch { first, bits, .. } => (first, bits),
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Variable {
    name: Symbol,
    sort: Sort,
    alone: VariableSet,
}

#[derive(Clone, Debug, Default)]
pub(super) struct VariableSets {
    variables: Vec<Variable>,
    nodes: Vec<Node>,
    /// The variables that have a name, one for each sort.
    named: FxHashMap<Symbol, VariableSet>,
}

impl VariableSets {
    pub(super) fn clear(&mut self) {
        self.variables.clear();
        self.nodes.clear();
        self.named.clear();
    }

    /// The variables of a set, in no particular order.
    pub(super) fn members(&self, set: VariableSet) -> impl Iterator<Item = (Symbol, Sort)> + '_ {
        self.list(set).map(|variable| (variable.name, variable.sort))
    }

    fn list(&self, set: VariableSet) -> impl Iterator<Item = Variable> + '_ {
        let mut next = Some(set).filter(|&it| it != VariableSet::EMPTY);
        let mut later = Vec::new();
        let mut leaf = (0, 0_u64);

        std::iter::from_fn(move || {
            while leaf.1 == 0 {
                match self.node(next.take().or_else(|| later.pop())?) {
                    Node::Leaf { first, members } => leaf = (first, members),
                    Node::Branch { halves: [low, high], .. } => {
                        next = Some(low);
                        later.push(high);
                    }
                }
            }

            let number = leaf.0 + leaf.1.trailing_zeros();
            leaf.1 &= leaf.1 - 1;
            Some(self.variables[number as usize])
        })
    }

    /// Whether all members pass a test. `known` keeps its results on the parts that sets share.
    pub(super) fn all_pass(
        &self,
        set: VariableSet,
        test: &impl Fn((Symbol, Sort)) -> bool,
        known: &mut FxHashMap<VariableSet, bool>,
    ) -> bool {
        if set == VariableSet::EMPTY {
            return true;
        }
        let Node::Branch { halves, .. } = self.node(set) else {
            return self.members(set).all(test);
        };

        halves.into_iter().all(|half| {
            let passes =
                known.get(&half).copied().unwrap_or_else(|| self.all_pass(half, test, known));
            known.insert(half, passes);
            passes
        })
    }

    pub(super) fn single(&mut self, (name, sort): (Symbol, Sort)) -> VariableSet {
        let namesakes = self.find_named(name);
        if let Some(known) = self.list(namesakes).find(|it| it.sort == sort) {
            return known.alone;
        }

        let number = self.variables.len() as u32;
        let first = clear_lowest(number, LEAF_BITS);
        let alone = self.add(Node::Leaf { first, members: 1 << (number - first) });
        self.variables.push(Variable { name, sort, alone });

        let namesakes = self.union(namesakes, alone);
        self.named.insert(name, namesakes);
        alone
    }

    /// The variables of any sort that have this name.
    pub(super) fn find_named(&self, name: Symbol) -> VariableSet {
        self.named.get(&name).copied().unwrap_or(VariableSet::EMPTY)
    }

    /// The union of the items' sets. It goes by halves, because each step leaves its nodes behind.
    pub(super) fn unite<T>(
        &mut self,
        items: &[T],
        set_of: &impl Fn(&Self, &T) -> VariableSet,
    ) -> VariableSet {
        match items {
            [] => VariableSet::EMPTY,
            [item] => set_of(self, item),
            _ => {
                let (left, right) = items.split_at(items.len() / 2);
                let left = self.unite(left, set_of);
                let right = self.unite(right, set_of);
                self.union(left, right)
            }
        }
    }

    pub(super) fn union(&mut self, a: VariableSet, b: VariableSet) -> VariableSet {
        if a == b || b == VariableSet::EMPTY {
            return a;
        }
        if a == VariableSet::EMPTY {
            return b;
        }
        self.combine(a, b, |a, b| a | b, Self::union)
    }

    /// The variables of `a` that are not in `b`.
    pub(super) fn without(&mut self, a: VariableSet, b: VariableSet) -> VariableSet {
        if a == b || a == VariableSet::EMPTY {
            return VariableSet::EMPTY;
        }
        if b == VariableSet::EMPTY {
            return a;
        }
        self.combine(a, b, |a, b| a & !b, Self::without)
    }

    /// Does one level of an operation on two sets that are not empty.
    fn combine(
        &mut self,
        a: VariableSet,
        b: VariableSet,
        of_leaves: fn(u64, u64) -> u64,
        of_halves: fn(&mut Self, VariableSet, VariableSet) -> VariableSet,
    ) -> VariableSet {
        let (first_of_a, bits_of_a) = self.node(a).span();
        let (first_of_b, bits_of_b) = self.node(b).span();
        let differing = (first_of_a ^ first_of_b).bit_width() as u8;
        let bits = differing.max(bits_of_a).max(bits_of_b);
        let first = clear_lowest(first_of_a, bits);

        let node = match (self.node(a), self.node(b)) {
            (Node::Leaf { members: a, .. }, Node::Leaf { members: b, .. }) if bits == LEAF_BITS => {
                Node::Leaf { first, members: of_leaves(a, b) }
            }
            _ => {
                let [low_of_a, high_of_a] = self.halve(a, bits);
                let [low_of_b, high_of_b] = self.halve(b, bits);
                let low = of_halves(self, low_of_a, low_of_b);
                let high = of_halves(self, high_of_a, high_of_b);
                Node::Branch { first, bits, halves: [low, high] }
            }
        };

        match node {
            Node::Leaf { members: 0, .. } => VariableSet::EMPTY,
            Node::Branch {
                halves: [VariableSet::EMPTY, only] | [only, VariableSet::EMPTY],
                ..
            } => only,
            _ if node == self.node(a) => a,
            _ if node == self.node(b) => b,
            _ => self.add(node),
        }
    }

    /// The members in the lower and in the upper half of a span of so many bits, which holds all.
    fn halve(&self, set: VariableSet, bits: u8) -> [VariableSet; 2] {
        match self.node(set) {
            Node::Branch { bits: own, halves, .. } if own == bits => halves,
            node if (node.span().0 >> (bits - 1)) & 1 == 0 => [set, VariableSet::EMPTY],
            _ => [VariableSet::EMPTY, set],
        }
    }

    fn node(&self, set: VariableSet) -> Node {
        self.nodes[set.0 as usize - 1]
    }

    fn add(&mut self, node: Node) -> VariableSet {
        self.nodes.push(node);
        VariableSet(u32::try_from(self.nodes.len()).expect("an arena holds fewer than 2^32 sets"))
    }
}

fn clear_lowest(number: u32, bits: u8) -> u32 {
    number & u32::MAX.unbounded_shl(bits.into())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::*;

    fn make_singles(sets: &mut VariableSets, count: usize) -> Vec<VariableSet> {
        (0..count).map(|it| sets.single((Symbol::new(&it.to_string()), Sort::INT))).collect()
    }

    #[test]
    fn a_name_stands_for_its_variables_of_all_sorts() {
        let mut sets = VariableSets::default();
        let name = Symbol::new("x");
        let [int, _, again] = [Sort::INT, Sort::BOOL, Sort::INT].map(|it| sets.single((name, it)));

        assert_eq!(int, again);
        assert!(sets.members(sets.find_named(name)).eq([(name, Sort::INT), (name, Sort::BOOL)]));
    }

    #[test]
    fn sets_that_differ_in_one_variable_share_their_memory() {
        let mut sets = VariableSets::default();
        let singles = make_singles(&mut sets, 30_000);

        let mut set = sets.unite(&singles, &|_, &it| it);
        assert!(sets.nodes.len() <= 3 * singles.len());

        for &single in &singles {
            set = sets.without(set, single);
        }
        assert_eq!(set, VariableSet::EMPTY);
        assert!(sets.nodes.len() <= 15 * singles.len());
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn operations_equal_those_of_plain_sets(
            numbers in prop::array::uniform2(prop::collection::vec(0..700_usize, 0..60))
        ) {
            let mut sets = VariableSets::default();
            let singles = make_singles(&mut sets, 700);
            let [a, b] = numbers.each_ref().map(|it| sets.unite(it, &|_, &it| singles[it]));
            let [plain_a, plain_b] = numbers.map(BTreeSet::from_iter);

            let either = sets.union(a, b);
            let only_a = sets.without(either, b);
            let mut known = FxHashMap::default();
            for (set, plain) in [(either, &plain_a | &plain_b), (only_a, &plain_a - &plain_b)] {
                let names = sets.members(set).map(|(name, _)| name.as_str().to_owned());
                prop_assert!(names.eq(plain.iter().map(usize::to_string)));

                let is_of_a =
                    |(name, _): (Symbol, Sort)| plain_a.contains(&name.as_str().parse().unwrap());
                let passes = sets.all_pass(set, &is_of_a, &mut known);
                prop_assert_eq!(passes, plain.is_subset(&plain_a));
            }
            prop_assert_eq!(sets.without(only_a, a), VariableSet::EMPTY);
        }
    }
}
