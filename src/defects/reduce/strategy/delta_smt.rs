//! `DeltaSMT` (section 3 of its paper): a new root from the boolean layer, substitution in breadth,
//! a new root.
//!
//! What the paper leaves open is decided here by its words. Its DAG has one root; here that is the
//! conjunction of all assertions, whose boolean children they are. A chain is skipped as a whole:
//! only the node at its end is tried, and only if it has the sort of the node that it stands for. A
//! candidate that is no smaller (one constant for another) is not tried.

mod nodes;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;

use rustc_hash::FxHashSet;

use crate::defects::reduce::edit::{Draft, Edit};
use crate::defects::reduce::search::{Search, Stop};
use crate::defects::reduce::terms::{StandIn, can_stand_for, levels};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, TermId};
use nodes::{Node, Nodes};

impl Search<'_> {
    /// The three phases, one node and one replacement at a time, as published.
    pub(super) fn by_delta_smt(&mut self) -> Result<(), Stop> {
        self.replace_root(list_boolean_layer)?;
        self.substitute_in_breadth()?;
        self.replace_root(list_deeper_nodes)
    }

    /// Replaces the root by one of the listed nodes, while that keeps the property.
    fn replace_root(&mut self, list: fn(&Script) -> Vec<TermId>) -> Result<(), Stop> {
        loop {
            let candidates: Vec<Script> =
                list(self.best()).into_iter().map(|node| asserting(self.best(), node)).collect();
            if self.first(candidates)?.is_none() {
                return Ok(());
            }
        }
    }

    /// Each node in breadth: by zero, by one, by a child of its sort, by the end of a chain. Nodes
    /// that a substitution makes (those above it) go to the end of the queue; a node that was tried
    /// is not tried again.
    fn substitute_in_breadth(&mut self) -> Result<(), Stop> {
        let mut nodes = Nodes::default();
        let mut queue: VecDeque<Node> = VecDeque::new();
        let mut queued: FxHashSet<Node> = FxHashSet::default();
        loop {
            // Accepting compacts the arena, so that the nodes have new ids.
            let numbers = nodes.of(&self.best().terms);
            let reached = levels(self.best()).concat();
            queue.extend(
                reached
                    .iter()
                    .map(|term| numbers[term.0 as usize])
                    .filter(|&node| queued.insert(node)),
            );
            let places = nodes::places(&numbers, &reached);
            loop {
                let Some(node) = queue.pop_front() else { return Ok(()) };
                // One that is gone was substituted, or stood below what was.
                let Some(&term) = places.get(&node) else { continue };
                let mut draft = Draft::new(self.best());
                let edits = substitutes(&mut draft, term);
                if self.first(edits.iter().map(|&edit| draft.with(&[edit])))?.is_some() {
                    break;
                }
            }
        }
    }
}

/// What may stand for a node, in the order in which it is tried: zero and one of its sort (`false`
/// and `true`; of a bit-vector of any width 0 and 1; an array, a function and a declared sort have
/// none), each child of its sort, and the end of each chain that begins at a child.
fn substitutes(draft: &mut Draft, term: TermId) -> Vec<Edit> {
    let mut edits = StandIn::Constant.edits(draft, term);
    if draft.script.terms.sort(term) == Sort::BOOL {
        // Elsewhere `true` is the simpler one: an assertion of it goes.
        edits.reverse();
    }
    edits.extend(StandIn::Argument.edits(draft, term));
    let script = &draft.script;
    let ends = script.terms.arguments(term).iter().filter_map(|&child| end_of_chain(script, child));
    for end in ends.filter(|&end| can_stand_for(script, end, term)) {
        let edit = Edit::Replace(term, end);
        if !edits.contains(&edit) {
            edits.push(edit);
        }
    }
    edits
}

/// The node below all applications of one argument and all writes to an array that stand directly
/// on one another from `first` on; `None` if `first` is neither.
fn end_of_chain(script: &Script, first: TermId) -> Option<TermId> {
    let mut end = first;
    while let Some(next) = skipped(script, end) {
        end = next;
    }
    (end != first).then_some(end)
}

/// What a link of a chain is applied to: the argument of an application of one, the array that is
/// written to.
fn skipped(script: &Script, link: TermId) -> Option<TermId> {
    let parts = script.terms.parts(link);
    match (parts.head, parts.arguments) {
        (Head::Operator(_) | Head::Function(_) | Head::Verbatim(_), &[only]) => Some(only),
        (Head::Operator(op), &[array, _, _]) if op.name() == "store" => Some(array),
        _ => None,
    }
}

/// The boolean children of the root.
fn list_boolean_layer(script: &Script) -> Vec<TermId> {
    let roots: Vec<TermId> = script.assertions().collect();
    let [root] = roots[..] else { return roots };
    script.terms.arguments(root).iter().copied().filter(|&it| can_be_root(script, it)).collect()
}

/// All boolean nodes below the root.
fn list_deeper_nodes(script: &Script) -> Vec<TermId> {
    let roots: Vec<TermId> = script.assertions().collect();
    let nodes = levels(script).into_iter().flatten();
    nodes.filter(|&node| roots[..] != [node] && can_be_root(script, node)).collect()
}

fn can_be_root(script: &Script, node: TermId) -> bool {
    script.terms.sort(node) == Sort::BOOL && script.terms.is_closed(node)
}

/// The script with `root` as its only assertion, in the place of the first.
fn asserting(script: &Script, root: TermId) -> Script {
    let mut script = script.clone();
    let mut first = true;
    script.commands.retain_mut(|command| {
        let Command::Assert(term) = command else { return true };
        *term = root;
        std::mem::replace(&mut first, false)
    });
    msf_smt::operator::declarations::drop_unused(&mut script);
    script
}
