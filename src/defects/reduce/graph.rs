//! A script with `let`s and definitions as a graph of terms, and back.
//!
//! In the graph an edit reaches through all names, and what it cuts off is gone with its bindings.
//! A solver would need a tree, which may be exponentially large, so each term that the graph shares
//! is written as a definition:
//!
//! ```text
//! (assert (let ((a (+ x y 1))) (let ((b (* a a a a))) (> b 0))))    as it was found
//! (define-fun t0 () Int (+ x y 1)) (assert (> (* t0 t0 t0 t0) 0))    as it is written
//! ```
//!
//! A binder may capture a name that is moved below it. That only makes another candidate, which the
//! property judges as any other.

use rustc_hash::FxHashMap;

use msf_smt::operator::declarations::{drop_unused, taken_names};
use msf_smt::smtlib::script::{Command, Definition, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, TermId, Terms};

/// A definition takes about as many bytes as so many symbols, so it must save them.
const LEAST_SAVED: u64 = 8;
/// Steps of inlining for each symbol of the script. Functions that call each other can take more.
const MOST_STEPS: u64 = 16;

/// The definitions whose calls are replaced by their bodies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Inline {
    Functions,
    /// Only those without parameters, which never makes the graph larger than the script.
    Constants,
}

/// The graph of a script. Names for terms with bound variables stay. `None` if there is nothing to
/// inline, if that takes too long, or if definitions would end with their scope.
pub(super) fn inline(script: &Script, which: Inline) -> Option<Script> {
    let ends_scope = |it: &Command| matches!(it, Command::Pop(_)) || it.is_other("reset");
    if script.commands.iter().any(ends_scope) {
        return None;
    }

    let definitions = script.commands.iter().filter_map(|command| match command {
        Command::Define(it) if which == Inline::Functions || it.parameters.is_empty() => Some(it),
        _ => None,
    });
    let mut graph = script.clone();
    let mut inlining = Inlining {
        terms: &mut graph.terms,
        definitions: definitions.map(|it| (it.name, it)).collect(),
        calls: FxHashMap::default(),
        values: FxHashMap::default(),
        steps: Vec::new(),
        results: Vec::new(),
        steps_left: script.tokens().saturating_mul(MOST_STEPS),
    };

    let questions = graph.commands.iter_mut().filter(|it| !it.is_definition());
    for root in questions.flat_map(Command::terms_mut) {
        *root = inlining.rebuild(*root)?;
    }
    if graph.commands == script.commands {
        return None;
    }

    drop_unused(&mut graph);
    Some(graph)
}

/// `let`s nest deeper than a thread's stack allows, so the walk keeps its own.
enum Step {
    Visit(TermId),
    /// The results of the term's arguments are there.
    Build(TermId),
    /// The results of a `let`'s values are there.
    Enter(TermId),
    Unbind(Symbol),
    /// The last result is the value of this call.
    Return(TermId),
}

struct Inlining<'a> {
    terms: &'a mut Terms,
    definitions: FxHashMap<Symbol, &'a Definition>,
    calls: FxHashMap<TermId, TermId>,
    /// What each bound name stands for, the innermost last; `None` if it stays a variable.
    values: FxHashMap<Symbol, Vec<Option<TermId>>>,
    steps: Vec<Step>,
    results: Vec<TermId>,
    steps_left: u64,
}

impl Inlining<'_> {
    fn rebuild(&mut self, root: TermId) -> Option<TermId> {
        self.steps.push(Step::Visit(root));

        while let Some(step) = self.steps.pop() {
            self.steps_left = self.steps_left.checked_sub(1)?;
            match step {
                Step::Visit(term) => self.visit(term),
                Step::Build(term) => self.build(term),
                Step::Enter(term) => self.enter(term),
                Step::Unbind(name) => _ = self.values.get_mut(&name)?.pop(),
                Step::Return(call) => _ = self.calls.insert(call, *self.results.last()?),
            }
        }
        self.results.pop()
    }

    fn visit(&mut self, term: TermId) {
        let mut arguments = self.terms.arguments(term).to_vec();

        match self.terms.head(term) {
            Head::Bound(name) => {
                let value = self.values.get(&name).and_then(|it| *it.last()?);
                self.results.push(value.unwrap_or(term));
            }
            Head::Let => {
                arguments.pop();
                self.steps.push(Step::Enter(term));
            }
            _ => {
                self.steps.push(Step::Build(term));
                self.bind(self.list_names(term), &[]);
            }
        }
        self.steps.extend(arguments.into_iter().rev().map(Step::Visit));
    }

    fn enter(&mut self, term: TermId) {
        let names = self.list_names(term);
        let body = self.terms.arguments(term)[names.len()];
        let start = self.results.len() - names.len();

        if self.are_closed(&self.results[start..]) {
            let values = self.results.split_off(start);
            self.bind(names, &values);
        } else {
            self.steps.push(Step::Build(term));
            self.bind(names, &[]);
        }
        self.steps.push(Step::Visit(body));
    }

    fn build(&mut self, term: TermId) {
        let start = self.results.len() - self.terms.arguments(term).len();
        let arguments = self.results.split_off(start);
        let call = self.terms.with_arguments(term, &arguments);

        let called = match self.terms.head(term) {
            Head::Constant(name) | Head::Function(name) => self.definitions.get(&name).copied(),
            _ => None,
        };
        let called = called.filter(|it| it.parameters.len() == arguments.len());

        match (self.calls.get(&call), called) {
            (None, Some(definition)) if self.are_closed(&arguments) => {
                self.steps.push(Step::Return(call));
                self.bind(definition.parameters.iter().map(|it| it.0).collect(), &arguments);
                self.steps.push(Step::Visit(definition.body));
            }
            (value, _) => self.results.push(value.copied().unwrap_or(call)),
        }
    }

    /// Binds the names for the steps that are pushed next. Those without a value stay variables.
    fn bind(&mut self, names: Vec<Symbol>, values: &[TermId]) {
        for (place, name) in names.into_iter().enumerate() {
            self.values.entry(name).or_default().push(values.get(place).copied());
            self.steps.push(Step::Unbind(name));
        }
    }

    fn list_names(&self, binder: TermId) -> Vec<Symbol> {
        self.terms.parts(binder).binders.iter().map(|it| it.0).collect()
    }

    fn are_closed(&self, values: &[TermId]) -> bool {
        values.iter().all(|&it| self.terms.is_closed(it))
    }
}

/// The script of a graph. Each definition stands before the first command that needs it.
pub(super) fn write(mut graph: Script) -> Script {
    let taken = taken_names(&graph);
    let mut names = (0..).map(|it| Symbol::new(&format!("t{it}"))).filter(|it| !taken.contains(it));
    let (reached, uses) = count_uses(&graph);

    // For each term, what stands in its place and how many symbols that has.
    let mut written = vec![(TermId(0), 0_u64); graph.terms.len()];
    let mut definitions = vec![Vec::new(); graph.commands.len()];
    for term in reached {
        let parts = graph.terms.arguments(term).iter().map(|it| written[it.0 as usize]);
        let (arguments, sizes): (Vec<TermId>, Vec<u64>) = parts.unzip();
        let inside = sizes.into_iter().fold(0, u64::saturating_add);
        let body = graph.terms.with_arguments(term, &arguments);

        let Uses { count, first_command } = uses[term.0 as usize];
        let sort = graph.terms.sort(term);
        let saves = (count - 1).saturating_mul(inside) >= LEAST_SAVED;
        let is_defined = saves && graph.terms.is_closed(term) && sort != Sort::UNKNOWN;

        written[term.0 as usize] = match is_defined.then(|| names.next()).flatten() {
            Some(name) => {
                let definition = Definition { name, parameters: Vec::new(), sort, body };
                definitions[first_command].push(Command::Define(definition));
                (graph.terms.constant(name, sort), 1)
            }
            None => (body, inside.saturating_add(1)),
        };
    }

    let questions = graph.commands.iter_mut().filter(|it| !it.is_definition());
    for root in questions.flat_map(Command::terms_mut) {
        *root = written[root.0 as usize].0;
    }

    let each = definitions.into_iter().zip(graph.commands);
    let commands = each.flat_map(|(before, command)| before.into_iter().chain([command])).collect();
    Script { commands, terms: graph.terms }.compacted()
}

#[derive(Clone, Copy)]
struct Uses {
    count: u64,
    first_command: usize,
}

impl Uses {
    fn add(&mut self, command: usize) {
        self.count += 1;
        self.first_command = self.first_command.min(command);
    }
}

/// The terms outside definitions, arguments first, and the uses of each term of the arena.
fn count_uses(graph: &Script) -> (Vec<TermId>, Vec<Uses>) {
    let questions = || graph.commands.iter().enumerate().filter(|(_, it)| !it.is_definition());
    let reached: Vec<TermId> =
        graph.terms.subterms(questions().flat_map(|(_, it)| it.terms())).collect();

    let mut uses = vec![Uses { count: 0, first_command: usize::MAX }; graph.terms.len()];
    for (place, command) in questions() {
        command.terms().into_iter().for_each(|root| uses[root.0 as usize].add(place));
    }
    for &term in reached.iter().rev() {
        let command = uses[term.0 as usize].first_command;
        graph.terms.arguments(term).iter().for_each(|it| uses[it.0 as usize].add(command));
    }
    (reached, uses)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rewrite(text: &str, which: Inline) -> Option<String> {
        let script = Script::read(&format!("(declare-const x Int){text}"));
        let printed = write(inline(&script, which)?).print();
        let lines = printed.lines().filter(|it| !it.starts_with("(declare"));
        Some(lines.collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn only_a_term_that_is_worth_it_keeps_a_name() {
        let lets = "(assert (let ((a (+ x x 1)) (unused x)) (let ((a (* a a a a))) (> a 0))))";
        assert_eq!(
            rewrite(lets, Inline::Constants).as_deref(),
            Some("(define-fun t0 () Int (+ x x 1)) (assert (> (* t0 t0 t0 t0) 0))")
        );
    }

    #[test]
    fn a_name_for_a_bound_term_stays_and_a_quantifier_hides_an_outer_one() {
        let text = "(assert (let ((a x) (b 2)) (forall ((a Int)) (let ((c (- a))) (> c b)))))";
        assert_eq!(
            rewrite(text, Inline::Constants).as_deref(),
            Some("(assert (forall ((a Int)) (let ((c (- a))) (> c 2))))")
        );
    }

    #[test]
    fn functions_are_inlined_unless_that_takes_exponential_time() {
        let chain = |body: &str| {
            let level = |it: usize| {
                let body = body.replace('f', &format!("f{it}"));
                format!("(define-fun f{} ((y Int)) Int {body})", it + 1)
            };
            let levels: String = (0..40).map(level).collect();
            format!("(define-fun f0 ((y Int)) Int y){levels}(assert (> (f40 x) 0))")
        };

        assert_eq!(
            rewrite(&chain("(f y)"), Inline::Functions).as_deref(),
            Some("(assert (> x 0))")
        );
        assert_eq!(rewrite(&chain("(f y)"), Inline::Constants), None);
        assert_eq!(rewrite(&chain("(+ (f (- y)) (f (abs y)))"), Inline::Functions), None);
    }
}
