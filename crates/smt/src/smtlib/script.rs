//! Scripts: the commands of a file, over one arena of terms.

use std::collections::{BTreeMap, BTreeSet};

use super::sort::Sort;
use super::symbol::Symbol;
use super::term::{Head, Parts, TermId, Terms};

/// Operators that occur whatever a script is about.
const CONNECTIVES: [&str; 8] = ["and", "or", "not", "=>", "xor", "=", "distinct", "ite"];

/// How the names begin of the commands that are kept as text and add no constraint.
const WITHOUT_CONSTRAINT: [&str; 20] = [
    "set-",
    "get-",
    "declare-",
    "define-sort",
    "define-fun ",
    "define-const",
    "reset",
    "exit",
    "echo",
    "eval",
    "simplify",
    "apply",
    "display",
    "labels",
    "help",
    "check-sat-using",
    "minimize",
    "maximize",
    "assert-soft",
    "find-synth",
];

/// A script: its commands in order, and the arena that their terms live in.
#[derive(Clone, Debug, Default)]
pub struct Script {
    /// The commands, in the order of the file.
    pub commands: Vec<Command>,
    /// The terms of all commands.
    pub terms: Terms,
}

/// The signature of a declared function: argument sorts and result sort.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Declaration {
    /// The declared name.
    pub name: Symbol,
    /// Argument sorts; empty for what everybody calls a variable.
    pub parameters: Vec<Sort>,
    /// The result sort.
    pub sort: Sort,
}

/// A function definition: `define-fun`, or one of `define-funs-rec`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Definition {
    /// The defined name.
    pub name: Symbol,
    /// Parameter names (bound in the body) and sorts.
    pub parameters: Vec<(Symbol, Sort)>,
    /// The result sort.
    pub sort: Sort,
    /// The body.
    pub body: TermId,
}

/// One command. What the tool does not need to understand survives verbatim in [`Command::Other`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// `(set-logic L)`.
    SetLogic(Symbol),
    /// `(declare-fun f (S…) S)`, and `(declare-const f S)`, which is the same.
    Declare(Declaration),
    /// `(define-fun f ((x S)…) S t)`.
    Define(Definition),
    /// `(define-fun-rec …)` (one definition) or `(define-funs-rec …)`.
    DefineRecursive(Vec<Definition>),
    /// `(assert t)`.
    Assert(TermId),
    /// `(check-sat)`.
    CheckSat,
    /// `(check-sat-assuming (t…))`.
    CheckSatAssuming(Vec<TermId>),
    /// `(push n)`.
    Push(u32),
    /// `(pop n)`.
    Pop(u32),
    /// `(get-value (t…))`.
    GetValue(Vec<TermId>),
    /// Any other command, as it is written: `(set-info …)`, `(declare-datatypes …)`, `(get-model)`,
    /// …
    Other(Symbol),
}

impl Command {
    /// Whether it is kept as text, and its name begins with these letters.
    pub fn is_other(&self, name: &str) -> bool {
        matches!(
            self,
            Command::Other(text)
                if text.as_str().trim_start_matches('(').trim_start().starts_with(name)
        )
    }

    /// The name of the option that it sets, without the colon.
    pub fn option_name(&self) -> Option<&'static str> {
        let Command::Other(text) = self else { return None };
        let mut words = text.as_str().trim_matches(['(', ')']).split_ascii_whitespace();
        words.next().filter(|&name| name == "set-option").and(words.next()?.strip_prefix(':'))
    }

    /// The functions that it defines.
    pub(crate) fn definitions(&self) -> &[Definition] {
        match self {
            Command::Define(definition) => std::slice::from_ref(definition),
            Command::DefineRecursive(list) => list,
            _ => &[],
        }
    }

    /// The names that it declares or defines, unless it is kept as text.
    pub(crate) fn names(&self) -> impl Iterator<Item = Symbol> {
        let declared = if let Command::Declare(it) = self { Some(it.name) } else { None };
        declared.into_iter().chain(self.definitions().iter().map(|it| it.name))
    }

    /// The same, each with the sorts of its parameters and of its result.
    pub(crate) fn signatures(&self) -> impl Iterator<Item = (Symbol, Vec<Sort>, Sort)> {
        let declared = match self {
            Command::Declare(it) => Some((it.name, it.parameters.clone(), it.sort)),
            _ => None,
        };
        let defined = self.definitions().iter().map(|it| {
            let parameters: Vec<Sort> = it.parameters.iter().map(|&(_, sort)| sort).collect();
            (it.name, parameters, it.sort)
        });
        declared.into_iter().chain(defined)
    }

    pub fn is_definition(&self) -> bool {
        matches!(self, Command::Define(_) | Command::DefineRecursive(_))
    }

    /// Whether it is Z3's `check-sat` with a tactic.
    pub fn has_tactic(&self) -> bool {
        self.is_other("check-sat-using")
    }

    /// Whether it is Z3's `minimize` or `maximize`.
    pub fn is_objective(&self) -> bool {
        self.is_other("minimize") || self.is_other("maximize")
    }

    /// Whether it is an objective or a soft assertion.
    pub fn is_optimised(&self) -> bool {
        self.is_objective() || self.is_other("assert-soft")
    }

    /// Whether it asks for an answer.
    pub fn is_query(&self) -> bool {
        matches!(self, Command::CheckSat | Command::CheckSatAssuming(_))
            || self.has_tactic()
            || self.is_unread_query()
    }

    /// Whether it is a query of which we do not know what it asks: Z3's of rules, or one whose
    /// assumptions do not check.
    pub fn is_unread_query(&self) -> bool {
        self.is_other("query") || (self.is_other("check-sat") && !self.has_tactic())
    }

    /// Whether we cannot tell what it does to the answers, as of Z3's `assert-not`.
    pub fn is_unknown(&self) -> bool {
        matches!(self, Command::Other(_)) && !WITHOUT_CONSTRAINT.iter().any(|it| self.is_other(it))
    }

    /// What the command sets `:global-declarations` to, if it sets that option: whether
    /// declarations outlast `pop`.
    pub fn sets_global_declarations(&self) -> Option<bool> {
        let Command::Other(text) = self else { return None };
        let mut words = text.as_str().trim_matches(['(', ')']).split_ascii_whitespace();
        (words.next()? == "set-option"
            && [":global-declarations", ":global-decls"].contains(&words.next()?))
        .then(|| words.next() == Some("true"))
    }

    /// The terms that the command holds, in order.
    pub fn terms(&self) -> Vec<TermId> {
        match self {
            Command::Assert(term) => vec![*term],
            Command::CheckSatAssuming(terms) | Command::GetValue(terms) => terms.clone(),
            _ => self.definitions().iter().map(|each| each.body).collect(),
        }
    }

    /// The same, to be changed.
    pub fn terms_mut(&mut self) -> Vec<&mut TermId> {
        match self {
            Command::Assert(term) => vec![term],
            Command::CheckSatAssuming(terms) | Command::GetValue(terms) => {
                terms.iter_mut().collect()
            }
            Command::Define(definition) => vec![&mut definition.body],
            Command::DefineRecursive(list) => list.iter_mut().map(|each| &mut each.body).collect(),
            _ => Vec::new(),
        }
    }
}

impl Script {
    /// An empty script.
    pub fn new() -> Self {
        Self::default()
    }

    /// The asserted terms, in order.
    pub fn assertions(&self) -> impl Iterator<Item = TermId> + '_ {
        self.commands.iter().filter_map(|command| match command {
            Command::Assert(term) => Some(*term),
            _ => None,
        })
    }

    /// Replaces each term of the assertions for which `by` has another.
    pub fn substitute_in_assertions(&mut self, by: impl Fn(TermId) -> Option<TermId>) {
        for command in &mut self.commands {
            if let Command::Assert(root) = command {
                *root = self.terms.substitute(*root, |_, term| by(term));
            }
        }
    }

    /// The declared functions, in order.
    pub fn declarations(&self) -> impl Iterator<Item = &Declaration> + '_ {
        self.commands.iter().filter_map(|command| match command {
            Command::Declare(declaration) => Some(declaration),
            _ => None,
        })
    }

    /// The logic that the script sets, if it sets one.
    pub fn logic(&self) -> Option<Symbol> {
        self.commands.iter().find_map(|command| match command {
            Command::SetLogic(logic) => Some(*logic),
            _ => None,
        })
    }

    /// The names of the operators of all assertions, each with how many different terms it heads.
    pub fn operator_counts(&self) -> BTreeMap<&'static str, u32> {
        let mut counts = BTreeMap::new();
        for term in self.terms.subterms(self.assertions()) {
            if let Head::Operator(op) = self.terms.head(term) {
                *counts.entry(op.name()).or_default() += 1;
            }
        }
        counts
    }

    /// The names of the operators of all assertions, but for connectives and equality: what the
    /// script is about.
    pub fn telling_operators(&self) -> BTreeSet<&'static str> {
        self.operator_counts().into_keys().filter(|name| !CONNECTIVES.contains(name)).collect()
    }

    /// Whether the script declares datatypes, whose sorts look like uninterpreted ones.
    pub fn declares_datatypes(&self) -> bool {
        self.commands.iter().any(|command| {
            matches!(
                command,
                Command::Other(text) if text.as_str().starts_with("(declare-datatype")
            )
        })
    }

    /// The positions of the commands that ask for an answer.
    pub fn queries(&self) -> impl DoubleEndedIterator<Item = usize> + '_ {
        (0..self.commands.len()).filter(|&position| self.commands[position].is_query())
    }

    /// Whether the script asks more than one question, or pushes and pops.
    pub fn is_incremental(&self) -> bool {
        self.commands.iter().any(|command| matches!(command, Command::Push(_) | Command::Pop(_)))
            || self.queries().nth(1).is_some()
    }

    pub fn remove_logic(&mut self) {
        self.commands.retain(|command| !matches!(command, Command::SetLogic(_)));
    }

    /// Symbols and literals of all terms, a shared subterm counted each time that it occurs;
    /// saturates.
    pub fn tokens(&self) -> u64 {
        self.written_sum(|_| 1)
    }

    /// The tokens, and the characters of literals.
    pub fn written_size(&self) -> u64 {
        self.written_sum(|parts| 1 + parts.words.len())
    }

    fn written_sum(&self, weight: fn(Parts<'_>) -> usize) -> u64 {
        let sums = self.terms.written_sums(weight);
        let roots = self.commands.iter().flat_map(Command::terms);
        roots.map(|root| sums[root.0 as usize]).fold(0, u64::saturating_add)
    }

    /// Copies the script into a fresh arena that holds only the terms in use.
    #[must_use]
    pub fn compacted(&self) -> Script {
        let mut terms = Terms::new();
        let mut commands = self.commands.clone();
        for root in commands.iter_mut().flat_map(Command::terms_mut) {
            *root = terms.import(&self.terms, *root);
        }
        Script { commands, terms }
    }
}

/// Scripts are equal when they have the same commands over structurally equal terms, whatever their
/// arenas' order.
impl PartialEq for Script {
    fn eq(&self, other: &Self) -> bool {
        let (mine, theirs) = (self.compacted(), other.compacted());
        // Compaction interns in the order of the commands, so equal scripts get equal ids.
        mine.commands == theirs.commands
            && mine.terms.len() == theirs.terms.len()
            && mine.terms.ids().all(|id| mine.terms.parts(id) == theirs.terms.parts(id))
    }
}
