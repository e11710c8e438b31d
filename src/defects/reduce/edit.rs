//! Edits of a script that can be made together: some of a list, all at once.

use rustc_hash::{FxHashMap, FxHashSet};

use super::graph;
use super::search::{Search, Stop};
use msf_smt::operator::declarations;
use msf_smt::smtlib::script::{Command, Declaration, Script};
use msf_smt::smtlib::signature::Associativity;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId};
use msf_support::order::Order;

/// One simplification of one script. The ids are of that script's arena.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Edit {
    /// Drops a command.
    Drop(usize),
    /// Puts a term in the place of another of its sort, wherever that occurs.
    Replace(TermId, TermId),
    /// Puts a term in the place of one argument of a term.
    ReplaceArgument(TermId, usize, TermId),
    /// Drops an argument of an operator that takes any number.
    DropArgument(TermId, usize),
}

impl Edit {
    /// The place that it changes: of two edits of one place only one can be made.
    pub(crate) fn subject(self) -> (usize, Option<usize>) {
        match self {
            Edit::Drop(command) => (command, Some(usize::MAX)),
            Edit::Replace(term, _) => (term.0 as usize, None),
            Edit::ReplaceArgument(term, place, _) | Edit::DropArgument(term, place) => {
                (term.0 as usize, Some(place))
            }
        }
    }
}

/// A script and what its edits may use: variables that it does not have yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct Draft {
    /// The script.
    pub script: Script,
    fresh: FxHashMap<TermId, (Symbol, Sort)>,
    /// The names that are taken, once a new one was needed, and the number from which names are
    /// tried.
    taken: Option<FxHashSet<Symbol>>,
    number: u32,
    /// Those that may stand for the terms of each sort, once they were needed.
    pub(super) variables: Option<FxHashMap<Sort, Vec<TermId>>>,
    is_graph: bool,
}

impl Draft {
    /// A draft of `script`.
    pub(crate) fn new(script: &Script) -> Self {
        Draft { script: script.clone(), ..Draft::default() }
    }

    /// A draft whose edited scripts are written with definitions.
    pub(super) fn of_graph(script: Script) -> Self {
        Draft { script, is_graph: true, ..Draft::default() }
    }

    /// A new variable, which is declared where an edit uses it.
    pub(crate) fn fresh(&mut self, sort: Sort) -> TermId {
        let taken = self.taken.get_or_insert_with(|| declarations::taken_names(&self.script));
        let name = loop {
            let name = Symbol::new(&format!("var{}", self.number));
            self.number += 1;
            if !taken.contains(&name) {
                break name;
            }
        };
        let term = self.script.terms.constant(name, sort);
        self.fresh.insert(term, (name, sort));
        term
    }

    /// The script with these edits made, without what then nobody needs: assertions of `true`,
    /// unused declarations. An edit inside what another one replaces has no effect.
    pub(crate) fn with(&self, edits: &[Edit]) -> Script {
        let mut script = self.script.clone();
        let changes = Changes::of(edits);
        let results = changes.rebuilt(&mut script);
        let mut index = 0;
        script.commands.retain(|_| {
            index += 1;
            !changes.commands.contains(&(index - 1))
        });
        for term in script.commands.iter_mut().flat_map(Command::terms_mut) {
            *term = results.get(term.0 as usize).copied().unwrap_or(*term);
        }
        let terms = &script.terms;
        script.commands.retain(|command| {
            !matches!(
                command,
                Command::Assert(term) if is_named(terms.parts(*term), "true")
            )
        });

        let point = declarations::declaration_point(&script);
        script.commands.splice(point..point, self.declare_fresh(edits));
        declarations::drop_unused(&mut script);
        declare_before_definitions(&mut script);

        if self.is_graph { graph::write(script) } else { script }
    }

    fn declare_fresh(&self, edits: &[Edit]) -> Vec<Command> {
        let mut seen = FxHashSet::default();
        let declare = |edit: &Edit| {
            let (Edit::Replace(_, by) | Edit::ReplaceArgument(_, _, by)) = edit else {
                return None;
            };
            let &(name, sort) = self.fresh.get(by).filter(|_| seen.insert(*by))?;
            Some(Command::Declare(Declaration { name, parameters: Vec::new(), sort }))
        };
        edits.iter().filter_map(declare).collect()
    }
}

/// An edit may give a definition a variable that is declared after it.
fn declare_before_definitions(script: &mut Script) {
    let mut first_uses = FxHashMap::default();
    for (place, command) in script.commands.iter().enumerate().filter(|it| it.1.is_definition()) {
        for name in
            command.terms().into_iter().flat_map(|it| declarations::list_symbols(script, it))
        {
            first_uses.entry(name).or_insert(place);
        }
    }
    if first_uses.is_empty() {
        return;
    }

    // A name that is declared again in a later scope stays there.
    let mut placed = Vec::new();
    for (place, command) in std::mem::take(&mut script.commands).into_iter().enumerate() {
        let first_use =
            if let Command::Declare(it) = &command { first_uses.remove(&it.name) } else { None };
        placed.push((first_use.unwrap_or(place).min(place), command.is_definition(), command));
    }
    placed.order_by_key(|&(place, is_definition, _)| (place, is_definition));
    script.commands = placed.into_iter().map(|(.., command)| command).collect();
}

/// Whether a term is this operator without arguments.
fn is_named(parts: Parts<'_>, name: &str) -> bool {
    parts.arguments.is_empty() && matches!(parts.head, Head::Operator(op) if op.name() == name)
}

/// Edits by what they change.
#[derive(Default)]
struct Changes {
    commands: FxHashSet<usize>,
    terms: FxHashMap<TermId, TermId>,
    arguments: FxHashMap<(TermId, usize), Option<TermId>>,
}

impl Changes {
    fn of(edits: &[Edit]) -> Self {
        let mut changes = Changes::default();
        for &edit in edits {
            match edit {
                Edit::Drop(command) => {
                    changes.commands.insert(command);
                }
                // Of two edits of one place the first holds: it was accepted before.
                Edit::Replace(term, by) => {
                    changes.terms.entry(term).or_insert(by);
                }
                Edit::ReplaceArgument(parent, place, by) => {
                    changes.arguments.entry((parent, place)).or_insert(Some(by));
                }
                Edit::DropArgument(parent, place) => {
                    changes.arguments.entry((parent, place)).or_insert(None);
                }
            }
        }
        changes
    }

    /// What becomes of each term of the arena as it was. Arguments precede their terms, so one pass
    /// in order does.
    fn rebuilt(&self, script: &mut Script) -> Vec<TermId> {
        let before = script.terms.len() as u32;
        let mut results: Vec<TermId> = Vec::with_capacity(before as usize);
        if self.terms.is_empty() && self.arguments.is_empty() {
            return (0..before).map(TermId).collect();
        }
        let mut arguments = Vec::new();
        for term in (0..before).map(TermId) {
            // A replacement from inside the term was edited itself; a new one comes after all and
            // is as it is.
            let resolve =
                |by: TermId, results: &[TermId]| results.get(by.0 as usize).copied().unwrap_or(by);
            if let Some(&by) = self.terms.get(&term) {
                results.push(resolve(by, &results));
                continue;
            }
            arguments.clear();
            for (place, &argument) in script.terms.arguments(term).iter().enumerate() {
                match self.arguments.get(&(term, place)) {
                    Some(None) => {}
                    Some(Some(by)) => arguments.push(resolve(*by, &results)),
                    None => arguments.push(results[argument.0 as usize]),
                }
            }
            results.push(rebuilt_with(script, term, &arguments));
        }
        results
    }
}

/// `term` with these arguments; one that is left alone of an associative operator stands for the
/// whole. If the operator cannot have so few, the term stays as it is.
fn rebuilt_with(script: &mut Script, term: TermId, arguments: &[TermId]) -> TermId {
    let terms = &mut script.terms;
    let parts = terms.parts(term);
    if arguments == parts.arguments {
        return term;
    }
    if arguments.len() == parts.arguments.len() {
        return terms.with_arguments(term, arguments);
    }
    match *arguments {
        [] => term,
        [only] if terms.sort(only) == parts.sort => only,
        _ => {
            let Head::Operator(op) = parts.head else { return term };
            let (sort, indices) = (parts.sort, parts.words.to_vec());
            let sorts: Vec<Sort> = arguments.iter().map(|&argument| terms.sort(argument)).collect();
            let enough = arguments.len() >= op.signature().minimum_arguments;
            if !enough || op.signature().apply(&indices, &sorts) != Some(sort) {
                return term;
            }
            terms.apply_indexed(op, &indices, arguments, sort)
        }
    }
}

/// Whether the arguments of this operator can be dropped one by one.
pub(crate) fn takes_any_number(parts: Parts<'_>) -> bool {
    let Head::Operator(op) = parts.head else { return false };
    let signature = op.signature();
    let any = matches!(
        signature.associativity,
        Some(
            Associativity::LeftAssoc
                | Associativity::RightAssoc
                | Associativity::Chainable
                | Associativity::Pairwise
        )
    );
    any && parts.arguments.len() > 2
}

impl Search<'_> {
    /// Makes as many of these edits as keep the property: all at once if that does, else of the
    /// first half what can be made, then of the second, on top. A step that is accepted may cost a
    /// whole time limit, and one that is not costs next to nothing: so few, large steps.
    pub(crate) fn make(&mut self, draft: &Draft, edits: &[Edit]) -> Result<bool, Stop> {
        let mut made = Vec::new();
        self.make_on_top(draft, &mut made, edits)?;
        Ok(!made.is_empty())
    }

    /// The same on top of what was made of the same draft already, to which it adds.
    pub(crate) fn make_on_top(
        &mut self,
        draft: &Draft,
        made: &mut Vec<Edit>,
        edits: &[Edit],
    ) -> Result<(), Stop> {
        self.make_by(&|edits| Some(draft.with(edits)), made, edits)
    }

    /// The same for any kind of edit. `with` makes the script, or nothing if the edits do not go
    /// together.
    pub(super) fn make_by<E: Copy>(
        &mut self,
        with: &dyn Fn(&[E]) -> Option<Script>,
        made: &mut Vec<E>,
        edits: &[E],
    ) -> Result<(), Stop> {
        if edits.is_empty() {
            return Ok(());
        }
        let on_top = |made: &[E], edits: &[E]| with(&[made, edits].concat());
        if let Some(candidate) = on_top(made, edits) {
            // These edits lie in what earlier ones have cut off. Halving would try each in vain.
            if self.is_best(&candidate) {
                return Ok(());
            }
            if self.attempt(candidate)? {
                made.extend_from_slice(edits);
                return Ok(());
            }
        }
        if edits.len() == 1 {
            return Ok(());
        }
        let (left, right) = edits.split_at(edits.len() / 2);
        if self.is_parallel() {
            self.prefetch([on_top(made, left), on_top(made, right)].iter().flatten().collect())?;
        }
        self.make_by(with, made, left)?;
        self.make_by(with, made, right)
    }
}
