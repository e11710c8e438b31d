//! The normal form in which a reduction and STORM begin: no `let`, no definitions, no annotations,
//! no conjunction on top.
//!
//! All of it together costs one look at the property, and opens what it hides to every later step.

use rustc_hash::{FxHashMap, FxHashSet};

use super::declarations;
use super::seed::remove_annotations;
use crate::smtlib::script::{Command, Definition, Script};
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, Parts, TermId, Terms};

/// A part of the normal form.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Opening {
    /// `let` and `!` are expanded.
    Lets,
    /// Functions that are defined without recursion are expanded.
    Definitions,
    /// An asserted conjunction becomes assertions.
    Conjunctions,
    /// What says something about the file and not to the solver is dropped: `set-info`, `exit`,
    /// `get-info`.
    Remarks,
}

pub const OPENINGS: [Opening; 4] =
    [Opening::Lets, Opening::Definitions, Opening::Conjunctions, Opening::Remarks];

/// An expansion may not make the script larger than this many times its size, and this many
/// symbols: what is shared in a `let` can be exponentially large without it.
const MOST_GROWTH: u64 = 8;
const SOME_TOKENS: u64 = 1000;
/// Deeper `let`s in `let`s than this stay: each level keeps the names of all that are around it.
const MOST_NESTING: usize = 100;
/// Visits for each term that an expansion may make. A chain of calls visits the same terms again at
/// each level, which would take quadratic time.
const MOST_VISITS: usize = 16;

/// What an expansion may still cost.
struct Allowance {
    terms: usize,
    visits: usize,
}

impl Allowance {
    fn of(terms: usize) -> Self {
        Allowance { terms, visits: terms.saturating_mul(MOST_VISITS) }
    }

    /// `None` if it is used up.
    fn visit(&mut self, terms: &Terms) -> Option<()> {
        self.visits = self.visits.checked_sub(1)?;
        (terms.len() <= self.terms).then_some(())
    }
}

/// `script` with these openings; `None` if an expansion would be too large.
pub fn opened(script: &Script, openings: &[Opening]) -> Option<Script> {
    let mut script = script.clone();
    let largest = script.tokens().saturating_mul(MOST_GROWTH).saturating_add(SOME_TOKENS);
    let most = usize::try_from(largest).unwrap_or(usize::MAX);
    for opening in openings {
        match opening {
            Opening::Lets => {
                remove_annotations(&mut script);
                expand_lets(&mut script, most)?;
            }
            Opening::Definitions => expand_definitions(&mut script, most)?,
            Opening::Conjunctions => split_conjunctions(&mut script, most)?,
            Opening::Remarks => drop_remarks(&mut script),
        }
        // Solvers read trees: what is shared here is written out each time.
        if script.tokens() > largest {
            return None;
        }
    }
    declarations::drop_unused(&mut script);
    Some(script.compacted())
}

fn expand_lets(script: &mut Script, most: usize) -> Option<()> {
    let allowance = &mut Allowance::of(most);
    for root in script.commands.iter_mut().flat_map(Command::terms_mut) {
        *root = expanded(&mut script.terms, *root, &FxHashMap::default(), allowance, MOST_NESTING)?;
    }
    Some(())
}

/// `term` with the variables of `scope` replaced and every `let` in it expanded; `None` if that
/// makes too many terms, or a quantifier would capture a variable.
fn expanded(
    terms: &mut Terms,
    term: TermId,
    scope: &FxHashMap<Symbol, TermId>,
    allowance: &mut Allowance,
    nesting: usize,
) -> Option<TermId> {
    let nesting = nesting.checked_sub(1)?;
    let mut done: FxHashMap<TermId, TermId> = FxHashMap::default();
    // An explicit stack: a `let` in a body in a body may nest deeper than the thread's stack.
    // Scopes differ only from one `let` body to the next, so a body is a call of its own.
    let mut stack = vec![(term, false)];
    while let Some((next, ready)) = stack.pop() {
        allowance.visit(terms)?;
        if done.contains_key(&next) {
            continue;
        }
        let parts = terms.parts(next);
        if let Head::Bound(name) = parts.head {
            done.insert(next, scope.get(&name).copied().unwrap_or(next));
            continue;
        }
        let arguments = parts.arguments.to_vec();
        let inside = match parts.head {
            // The body has a scope of its own.
            Head::Let => &arguments[..arguments.len().saturating_sub(1)],
            _ => &arguments[..],
        };
        if !ready {
            stack.push((next, true));
            stack.extend(inside.iter().map(|&argument| (argument, false)));
            continue;
        }
        let result = match parts.head {
            Head::Let => {
                let mut scope = scope.clone();
                for ((name, _), value) in parts.binders.iter().zip(inside) {
                    scope.insert(*name, done[value]);
                }
                expanded(terms, *arguments.last()?, &scope, allowance, nesting)?
            }
            Head::Annotation(_) => done[arguments.first()?],
            // Capture: a value that stands for a name must not hold a variable of the same name as
            // a binder's.
            Head::Forall | Head::Exists | Head::Binder(_) | Head::Match
                if scope.values().any(|&value| !terms.is_closed(value))
                    || parts.binders.iter().any(|(name, _)| scope.contains_key(name)) =>
            {
                return None;
            }
            _ => {
                let changed: Vec<TermId> =
                    arguments.iter().map(|argument| done[argument]).collect();
                terms.with_arguments(next, &changed)
            }
        };
        done.insert(next, result);
    }
    done.get(&term).copied()
}

fn expand_definitions(script: &mut Script, most: usize) -> Option<()> {
    if may_capture(script) {
        return Some(());
    }

    // A function that is given as an argument keeps its definition. So do an objective, and a name
    // with two meanings.
    let alone = declarations::standing_alone(script);
    let mut kept: FxHashSet<Symbol> =
        declarations::named_by_commands(script).map(|definition| definition.name).collect();
    let mut seen = FxHashSet::default();
    kept.extend(declarations::declared_names(script).filter(|&name| !seen.insert(name)));
    let stays = |it: &Definition| {
        (!it.parameters.is_empty() && alone.contains(&it.name)) || kept.contains(&it.name)
    };

    let mut inlining = Inlining {
        definitions: FxHashMap::default(),
        done: FxHashMap::default(),
        allowance: Allowance::of(most),
    };
    let Script { commands, terms } = script;
    for command in commands.iter_mut() {
        match command {
            Command::Define(definition) if !stays(definition) => inlining.add(terms, definition)?,
            _ => {
                for root in command.terms_mut() {
                    *root = inlining.inline(terms, *root)?;
                }
            }
        }
    }

    commands.retain(|command| !matches!(command, Command::Define(it) if !stays(it)));
    Some(())
}

/// Whether a binder has the name of a symbol that some definition uses.
fn may_capture(script: &Script) -> bool {
    let bodies = script.commands.iter().flat_map(Command::definitions).map(|it| it.body);
    let used = declarations::symbols_under(script, bodies);

    let mut terms = script.terms.subterms(script.commands.iter().flat_map(Command::terms));
    terms.any(|term| script.terms.parts(term).binders.iter().any(|(name, _)| used.contains(name)))
}

/// Replaces calls by the bodies of their functions.
struct Inlining {
    /// The definitions so far. Their bodies have no calls left.
    definitions: FxHashMap<Symbol, Definition>,
    done: FxHashMap<TermId, TermId>,
    allowance: Allowance,
}

impl Inlining {
    fn add(&mut self, terms: &mut Terms, definition: &Definition) -> Option<()> {
        let scope = FxHashMap::default();
        let body = expanded(terms, definition.body, &scope, &mut self.allowance, MOST_NESTING)?;
        let inlined = Definition { body: self.inline(terms, body)?, ..definition.clone() };

        self.definitions.insert(definition.name, inlined);
        Some(())
    }

    fn inline(&mut self, terms: &mut Terms, root: TermId) -> Option<TermId> {
        let mut stack = vec![root];
        while let Some(&term) = stack.last() {
            self.allowance.visit(terms)?;

            let waiting = stack.len();
            if !self.done.contains_key(&term) {
                stack.extend(terms.arguments(term).iter().filter(|it| !self.done.contains_key(it)));
                if stack.len() > waiting {
                    continue;
                }
                let result = self.rebuild(terms, term)?;
                self.done.insert(term, result);
            }
            stack.pop();
        }
        self.done.get(&root).copied()
    }

    /// A term whose arguments are done.
    fn rebuild(&mut self, terms: &mut Terms, term: TermId) -> Option<TermId> {
        let Parts { head, arguments: old, .. } = terms.parts(term);
        let arguments: Vec<TermId> = old.iter().map(|it| self.done[it]).collect();
        let called = match head {
            Head::Constant(name) | Head::Function(name) => self.definitions.get(&name),
            _ => None,
        };
        let Some(Definition { parameters, body, .. }) = called else {
            return Some(terms.with_arguments(term, &arguments));
        };

        let scope: FxHashMap<Symbol, TermId> =
            parameters.iter().map(|&(name, _)| name).zip(arguments).collect();
        let keeps_names = scope.iter().all(|(&name, &it)| terms.head(it) == Head::Bound(name));
        if keeps_names {
            return Some(*body);
        }
        expanded(terms, *body, &scope, &mut self.allowance, MOST_NESTING)
    }
}

fn split_conjunctions(script: &mut Script, most: usize) -> Option<()> {
    let mut commands = Vec::with_capacity(script.commands.len());
    for command in std::mem::take(&mut script.commands) {
        let Command::Assert(root) = command else {
            commands.push(command);
            continue;
        };
        let mut stack = vec![root];
        while let Some(term) = stack.pop() {
            if commands.len() + stack.len() > most {
                return None;
            }
            match script.terms.head(term) {
                Head::Operator(op) if op.name() == "and" => {
                    stack.extend(script.terms.arguments(term).iter().rev());
                }
                _ => commands.push(Command::Assert(term)),
            }
        }
    }
    script.commands = commands;
    Some(())
}

fn drop_remarks(script: &mut Script) {
    let is_remark = |text: &str| {
        ["(set-info", "(exit", "(get-info", "(echo"].iter().any(|it| text.starts_with(it))
    };
    script
        .commands
        .retain(|command| !matches!(command, Command::Other(text) if is_remark(text.as_str())));
}
