//! Sampled call stacks: the share of each function, the hot path, and the flame graph.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

/// With fewer samples, shares are mostly chance.
pub(crate) const LEAST_SAMPLES: u64 = 30;
/// The hot path ends where no callee has this share of all samples.
pub(crate) const HOT: f64 = 0.1;
/// The looping function has this share, unless no function below the search loop has.
const LOOPING: f64 = 0.25;
/// A function with this share is on nearly every stack.
const NEARLY_ALWAYS: f64 = 0.9;
/// Parts of the names of a solver's general search loop, which is on the stack whatever is slow.
const SEARCH_LOOP: [&str; 8] = [
    "smt::context::",
    "TheoryEngine::",
    "::Theory::",
    "::theory::eq::",
    "::prop::",
    "Minisat::",
    "CaDiCaL::",
    "::sub_solver::",
];
/// Z3's instantiation of quantifiers. Like a theory, it causes the work of the rewriter below it.
const INSTANTIATION: &str = "smt::qi_queue";
/// Functions below this share are left out of a comparison: a few hundred samples do not measure
/// them.
pub(super) const LEAST_SHARE: f64 = 0.03;

/// The share of all samples in which each function is on the stack, in per cent.
pub(crate) type Shares = BTreeMap<String, u8>;

/// How often each stack was seen.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Stacks {
    functions: Vec<String>,
    /// Positions in `functions`, the outermost first.
    counts: Vec<(Vec<usize>, u32)>,
    /// The positions of those that were seen to call themselves.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    recursive: BTreeSet<usize>,
}

impl Stacks {
    /// Counts one stack, the outermost function first. Recursion is folded, so that its depth does
    /// not split the hot path.
    pub(crate) fn add(&mut self, names: &[String]) {
        let mut stack = Vec::new();
        for name in names {
            let function =
                self.functions.iter().position(|known| known == name).unwrap_or_else(|| {
                    self.functions.push(name.clone());
                    self.functions.len() - 1
                });
            let is_theory = |&it: &usize| theory_of(&self.functions[it]).is_some();
            match stack.iter().position(|&outer| outer == function) {
                None => stack.push(function),
                // A theory that starts a solver of its own must stay on the stack.
                Some(outer) if !is_theory(&function) && stack[outer..].iter().any(is_theory) => {}
                Some(outer) => {
                    self.recursive.insert(function);
                    stack.truncate(outer + 1);
                }
            }
        }
        match self.counts.iter_mut().find(|(known, _)| *known == stack) {
            Some((_, count)) => *count += 1,
            None => self.counts.push((stack, 1)),
        }
    }

    pub(crate) fn samples(&self) -> u64 {
        self.counts.iter().map(|(_, count)| u64::from(*count)).sum()
    }

    /// Each stack by the names of its functions, with its share of the samples.
    pub(crate) fn named(&self) -> impl Iterator<Item = (Vec<&str>, f64)> {
        let (all, name) = (self.samples().max(1) as f64, |&index: &usize| {
            self.functions.get(index).map(String::as_str)
        });
        self.counts.iter().map(move |(stack, count)| {
            (stack.iter().filter_map(name).collect(), f64::from(*count) / all)
        })
    }

    /// The share of the samples in which a function is on the stack.
    pub(crate) fn share(&self, function: &str) -> f64 {
        self.named()
            .filter(|(stack, _)| stack.contains(&function))
            .fold(0.0, |sum, (_, share)| sum + share)
    }

    /// The samples in which a function is on the stack, which are about its milliseconds.
    pub(super) fn samples_in(&self, function: &str) -> f64 {
        self.share(function) * self.samples() as f64
    }

    pub(crate) fn shares(&self) -> Shares {
        let mut shares: BTreeMap<&str, f64> = BTreeMap::new();
        for (stack, share) in self.named() {
            for name in stack {
                *shares.entry(name).or_default() += share;
            }
        }
        let measured =
            shares.into_iter().filter(|(name, share)| *share >= LEAST_SHARE && !is_generic(name));
        measured.map(|(name, share)| (name.to_owned(), (100.0 * share).round() as u8)).collect()
    }

    /// The chain of the heaviest callees with their shares, the outermost first, without generic
    /// functions.
    pub(crate) fn hot_path(&self) -> Vec<(&str, f64)> {
        let (mut path, mut below) = (Vec::new(), self.named().collect::<Vec<_>>());
        for depth in 0.. {
            let mut callees: BTreeMap<&str, f64> = BTreeMap::new();
            for (name, share) in
                below.iter().filter_map(|(stack, share)| Some((*stack.get(depth)?, share)))
            {
                *callees.entry(name).or_default() += share;
            }
            let heaviest = callees.into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
            let Some((name, share)) = heaviest.filter(|(_, share)| *share >= HOT) else { break };
            below.retain(|(stack, _)| stack.get(depth) == Some(&name));
            path.extend((!is_generic(name)).then_some((name, share)));
        }
        path
    }

    /// The function to look at first: the innermost on the hot path that has a large share and is
    /// not the general search loop.
    pub(crate) fn looping_function(&self) -> Option<&str> {
        let path = self.hot_path();
        let below = &path[path.iter().position(|(name, _)| is_general(name)).unwrap_or(0)..];
        // A theory solver may start a solver of its own, but the loop is in the theory.
        let find_driver = |&(name, _): &(_, f64)| {
            theory_of(name).or(name.starts_with(INSTANTIATION).then_some(INSTANTIATION))
        };
        let theory = below.iter().find_map(find_driver).unwrap_or_default();
        // Z3's sequence solvers keep their parts in a namespace of their own.
        let is_part = |name: &str| {
            name.starts_with(theory) || (theory.ends_with("seq") && name.starts_with("seq::"))
        };
        let specific = || below.iter().filter(|(name, _)| !is_general(name) && is_part(name));
        // C has no classes that would show a solver's parts. There, a recursion that is always on
        // the stack drives its callees.
        let always = specific().rfind(|(_, share)| *share >= NEARLY_ALWAYS).map(|(name, _)| *name);
        if always.is_some_and(|name| !name.contains("::") && self.is_recursive(name)) {
            return always;
        }

        let on_path = specific()
            .rfind(|(_, share)| *share >= LOOPING)
            .or(specific().next())
            .map(|(name, _)| *name);
        let of_theory = || self.hottest_of_a_theory(|_| true);
        on_path.or_else(of_theory).or(path.last().map(|(name, _)| *name))
    }

    fn is_recursive(&self, function: &str) -> bool {
        self.recursive.iter().any(|&it| self.functions.get(it).is_some_and(|it| it == function))
    }

    /// The search loop calls a theory in many places, so the theory may be hot and yet not on the
    /// hot path.
    pub(crate) fn hottest_of_a_theory(&self, is_wanted: impl Fn(&str) -> bool) -> Option<&str> {
        let of_theories =
            self.functions.iter().filter(|name| theory_of(name).is_some() && !is_generic(name));
        let hot = of_theories
            .filter(|name| is_wanted(name))
            .map(|name| (name.as_str(), self.share(name)))
            .filter(|(_, share)| *share >= HOT);
        hot.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(name, _)| name)
    }

    /// The flame graph as SVG; `None` without samples.
    pub(crate) fn flame_graph(&self, title: &str) -> Option<String> {
        let folded = self.named().zip(&self.counts).filter(|((stack, _), _)| !stack.is_empty());
        let lines: Vec<String> =
            folded.map(|((stack, _), (_, count))| format!("{} {count}", stack.join(";"))).collect();
        let mut options = inferno::flamegraph::Options::default();
        title.clone_into(&mut options.title);
        options.deterministic = true;
        let mut svg = Vec::new();
        inferno::flamegraph::from_lines(&mut options, lines.iter().map(String::as_str), &mut svg)
            .ok()?;
        String::from_utf8(svg).ok()
    }
}

fn is_general(function: &str) -> bool {
    SEARCH_LOOP.iter().any(|part| function.contains(part))
}

/// The class or namespace of the theory solver that a function belongs to: `smt::theory_str`,
/// `cvc5::internal::theory::strings`.
pub(crate) fn theory_of(function: &str) -> Option<&str> {
    let (_, rest) =
        function.split_once("::theory_").or_else(|| function.split_once("::theory::"))?;
    let name = rest
        .split_once("::")
        .map(|(name, _)| name)
        .filter(|name| name.starts_with(char::is_lowercase))?;
    (!is_general(function)).then(|| &function[..function.len() - rest.len() + name.len()])
}

/// Containers, allocation and the bookkeeping of terms, which are hot whatever is slow.
pub(crate) fn is_generic(function: &str) -> bool {
    let words = [
        "std::",
        "vector<",
        "hashtable<",
        "_tpl<",
        "memory::",
        "alloc",
        "_manager",
        "NodeManager",
        "NodeBuilder",
    ];
    words.iter().any(|word| function.contains(word))
        || function.starts_with("operator")
        || function.starts_with('_')
}

/// How alike two profiles are, from 0 to 1; `None` if one is missing.
pub(crate) fn likeness(one: &Shares, other: &Shares) -> Option<f64> {
    let mut jaccard = Jaccard::default();
    for name in one.keys().chain(other.keys()).collect::<BTreeSet<_>>() {
        let share_in = |shares: &Shares| shares.get(name).copied().unwrap_or(0);
        jaccard.add(share_in(one), share_in(other));
    }
    (!one.is_empty() && !other.is_empty()).then(|| jaccard.index())
}

/// The sums for the weighted Jaccard index of two profiles.
#[derive(Default)]
pub(crate) struct Jaccard {
    shared: u32,
    all: u32,
}

impl Jaccard {
    /// A function with this share in both, such as `main`, says nothing about their likeness.
    const NEARLY_ALWAYS: u8 = 80;

    /// Counts the weights that one name has in the two.
    pub(crate) fn add(&mut self, one: u8, other: u8) {
        if one.min(other) < Self::NEARLY_ALWAYS {
            self.shared += u32::from(one.min(other));
            self.all += u32::from(one.max(other));
        }
    }

    pub(crate) fn index(&self) -> f64 {
        if self.all == 0 { 1.0 } else { f64::from(self.shared) / f64::from(self.all) }
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub(in crate::defects::explain) fn stacks(folded: &[(&str, u32)]) -> Stacks {
        let mut stacks = Stacks::default();
        for (stack, count) in folded {
            (0..*count)
                .for_each(|_| stacks.add(&stack.split(';').map(str::to_owned).collect::<Vec<_>>()));
        }
        stacks
    }

    #[test]
    fn the_hot_path_folds_recursion_and_leaves_out_generic_code() {
        let sampled = stacks(&[
            ("main;solve;solve;split;std::sort", 2),
            ("main;solve;split", 4),
            ("main;parse", 2),
        ]);
        assert_eq!(sampled.hot_path(), [("main", 1.0), ("solve", 0.75), ("split", 0.75)]);
        assert_eq!((sampled.samples(), sampled.share("parse")), (8, 0.25));
    }

    #[test]
    fn the_looping_function_is_the_innermost_of_the_first_theory() {
        let stack = "main;smt::context::check;smt::theory_str::check;smt::theory_str::model;\
                     smt::context::check;smt::theory_bv::init";
        assert_eq!(stacks(&[(stack, 9)]).looping_function(), Some("smt::theory_str::model"));
        let parts = stacks(&[(
            "smt::context::check;smt::theory_nseq::check;seq::mem::propagate;\
             seq::sub_solver::check",
            9,
        )]);
        assert_eq!(parts.looping_function(), Some("seq::mem::propagate"));
        let spread = stacks(&[
            ("c::TheoryEngine::check;c::theory::eq::merge", 7),
            ("c::theory::strings::check", 3),
        ]);
        assert_eq!(spread.looping_function(), Some("c::theory::strings::check"));
    }

    #[test]
    fn instantiation_is_named_before_the_rewriter_that_it_calls() {
        let stack = "smt::context::propagate;smt::qi_queue::instantiate;th_rewriter::operator()";
        assert_eq!(stacks(&[(stack, 9)]).looping_function(), Some("smt::qi_queue::instantiate"));

        let stack = stack.replace("th_rewriter::operator()", "smt::theory_lra::internalize_term");
        assert_eq!(stacks(&[(&stack, 9)]).looping_function(), Some("smt::qi_queue::instantiate"));
    }

    #[test]
    fn a_recursion_on_every_stack_is_named_before_its_callees() {
        let of = |outer: &str| {
            let sampled = stacks(&[(&format!("{outer};slice"), 3), (outer, 7)]);
            sampled.looping_function().map(str::to_owned)
        };

        assert_eq!(of("main;equal;split;equal").as_deref(), Some("equal"));
        assert_eq!(of("main;equal").as_deref(), Some("slice"));
        assert_eq!(of("main;then::run;then::run").as_deref(), Some("slice"));
    }

    #[test]
    fn shared_outer_functions_do_not_make_two_profiles_alike() {
        let [one, other] =
            ["main;solve;split", "main;solve;pivot"].map(|stack| stacks(&[(stack, 5)]).shares());
        assert_eq!(
            [&one, &other, &Shares::new()].map(|it| likeness(&one, it)),
            [Some(1.0), Some(0.0), None]
        );
    }

    #[test]
    fn names_stay_text_in_the_flame_graph() {
        let svg = stacks(&[("main;f<a&b>", 3)]).flame_graph("<b>").expect("a graph");
        assert!(svg.contains("f&lt;a&amp;b&gt; (3 samples") && !svg.contains("<b>"), "{svg}");
    }
}
