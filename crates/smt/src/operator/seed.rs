//! Seeds: a user's script as searches want it.

use rustc_hash::FxHashMap;

use super::declarations::{
    bound_names, declaration_point, declared_names, pattern_variables, renamed_among, take_name,
    taken_names, tidy, words_of,
};
use crate::smtlib::annotation::name_in;
use crate::smtlib::parser::{NamesInText, is_declaration};
use crate::smtlib::script::{Command, Definition, Script};
use crate::smtlib::symbol::Symbol;
use crate::smtlib::term::{Head, Parts, TermId, Terms};

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SeedError {
    #[error("nothing is asserted before the first check-sat")]
    NoAssertion,
}

/// The script as one question: the logic, sorts, declarations and definitions, what is asserted
/// when the first check runs (`check-sat-assuming`'s assumptions too), and a single `check-sat` at
/// the end. Options, infos, `get-model` and other requests go, and so do annotations; bound
/// variables get names that no declared symbol has, so that terms may move into their scopes.
pub fn normalise_seed(seed: &Script) -> Result<Script, SeedError> {
    let mut script = seed.clone();
    if script.commands.iter().any(|command| command.sets_global_declarations() == Some(true)) {
        // The name of a term may outlast its assertion.
        remove_annotations(&mut script);
    }
    script.commands = first_question(&script.commands);
    if script.assertions().next().is_none() {
        return Err(SeedError::NoAssertion);
    }
    remove_annotations(&mut script);
    separate_bound_names(&mut script);
    tidy(&mut script);
    Ok(script.compacted())
}

/// Whether a solver has the same work with the script's normal form: it asks once, and has no
/// option, objective, tactic, scope or pattern.
pub fn is_plain_query(script: &Script) -> bool {
    let is_plain = |command: &Command| match command {
        Command::Push(_) | Command::Pop(_) | Command::CheckSatAssuming(_) => false,
        Command::Other(text) => declares(*text) || command.is_other("set-info"),
        _ => true,
    };
    script.queries().nth(1).is_none()
        && script.commands.iter().all(is_plain)
        && !has_annotation(script)
}

fn has_annotation(script: &Script) -> bool {
    script.terms.ids().any(|term| matches!(script.terms.head(term), Head::Annotation(_)))
}

/// The commands that decide the first check, declarations before assertions.
fn first_question(commands: &[Command]) -> Vec<Command> {
    let mut question: Vec<Command> = Vec::new();
    // The length of `question` at every `push`, to go back to at its `pop`.
    let mut levels: Vec<usize> = Vec::new();
    let mut are_global = false;
    for command in commands {
        are_global = command.sets_global_declarations().unwrap_or(are_global);
        match command {
            Command::SetLogic(_)
            | Command::Declare(_)
            | Command::Define(_)
            | Command::DefineRecursive(_)
            | Command::Assert(_) => question.push(command.clone()),
            Command::Other(text) if declares(*text) => question.push(command.clone()),
            Command::Other(text) if ends_question(*text) => break,
            Command::Other(_) | Command::GetValue(_) => {}
            Command::Push(count) => levels.extend((0..*count).map(|_| question.len())),
            Command::Pop(count) => {
                for _ in 0..*count {
                    let popped = question.split_off(levels.pop().unwrap_or(question.len()));
                    question.extend(
                        popped
                            .into_iter()
                            .filter(|it| are_global && !matches!(it, Command::Assert(_))),
                    );
                }
            }
            Command::CheckSat => break,
            Command::CheckSatAssuming(assumptions) => {
                question.extend(assumptions.iter().map(|&term| Command::Assert(term)));
                break;
            }
        }
    }
    // A stable sort keeps the order within each kind.
    question.sort_by_key(|command| matches!(command, Command::Assert(_)));
    question.push(Command::CheckSat);
    question
}

/// Whether a command that is kept as text declares or defines something.
pub(super) fn declares(command: Symbol) -> bool {
    is_declaration(command.as_str().trim_start_matches(|c: char| c == '(' || c.is_whitespace()))
}

/// Whether a command that is kept as text is a question (Z3's `check-sat-using`), or forgets what
/// was said.
fn ends_question(command: Symbol) -> bool {
    let text = command.as_str();
    ["(check-sat", "(reset"].iter().any(|beginning| text.starts_with(beginning))
}

/// Applies `change` to every term that a command holds.
pub fn change_terms(script: &mut Script, mut change: impl FnMut(&mut Terms, TermId) -> TermId) {
    let Script { commands, terms } = script;
    for term in commands.iter_mut().flat_map(Command::terms_mut) {
        *term = change(terms, *term);
    }
}

/// `(! t :named n)` becomes `t`, and so does `n`, wherever it is used afterwards.
pub(super) fn remove_annotations(script: &mut Script) {
    if has_annotation(script) {
        let mut named: FxHashMap<Symbol, TermId> = FxHashMap::default();
        change_terms(script, |terms, root| {
            rewrite(terms, root, |terms, parts| match (parts.head, parts.arguments) {
                (Head::Annotation(text), &[inner]) => {
                    named.extend(name_in(text.as_str()).map(|name| (name, inner)));
                    inner
                }
                (Head::Constant(name), []) if named.contains_key(&name) => named[&name],
                _ => terms.intern(parts),
            })
        });
    }
}

/// Gives bound variables that share their name with a declared or defined symbol another name,
/// everywhere.
pub(super) fn separate_bound_names(script: &mut Script) {
    let in_text = NamesInText::of(script);
    let names = clashing_names(script, &in_text);
    if names.is_empty() {
        return;
    }
    let mut taken = taken_names(script);
    let fresh: FxHashMap<Symbol, Symbol> =
        names.into_iter().map(|name| (name, take_name(&mut taken))).collect();
    let rename = |name: Symbol| fresh.get(&name).copied().unwrap_or(name);
    change_terms(script, |terms, root| {
        rewrite(terms, root, |terms, parts| {
            let mut binders = parts.binders.to_vec();
            if parts.head == Head::Match {
                for ((pattern, _), &body) in binders.iter_mut().zip(&parts.arguments[1..]) {
                    // The body has the new names already.
                    let is_used = |name| terms.free(body).any(|(free, _)| free == rename(name));
                    let variables = pattern_variables(*pattern, &in_text, is_used);
                    *pattern = renamed_among(*pattern, variables.into_iter(), &fresh);
                }
            } else {
                for (name, _) in &mut binders {
                    *name = rename(*name);
                }
            }
            let head = match parts.head {
                Head::Bound(name) => Head::Bound(rename(name)),
                head => head,
            };
            terms.intern(Parts { head, binders: &binders, ..parts })
        })
    });
    let rename_parameters = |definition: &mut Definition| {
        definition.parameters.iter_mut().for_each(|(name, _)| *name = rename(*name));
    };
    for command in &mut script.commands {
        match command {
            Command::Define(definition) => rename_parameters(definition),
            Command::DefineRecursive(list) => list.iter_mut().for_each(rename_parameters),
            _ => {}
        }
    }
}

/// The names of bound variables that a declared or defined symbol has too, sorted.
fn clashing_names(script: &Script, in_text: &NamesInText) -> Vec<Symbol> {
    let bound = bound_names(script, in_text);
    if bound.is_empty() {
        return Vec::new();
    }

    let mut own: Vec<Symbol> = declared_names(script).collect();
    own.extend(&in_text.constructors);
    // Of the other names in text, a mutation moves only those that a term has.
    for term in script.terms.subterms(script.commands.iter().flat_map(Command::terms)) {
        match script.terms.head(term) {
            Head::Constant(name) | Head::Function(name) => own.push(name),
            Head::Verbatim(text) => {
                let words = words_of(text).map(|(_, word)| word);
                own.extend(words.filter(|word| in_text.all.contains(word)));
            }
            _ => {}
        }
    }

    own.retain(|name| bound.contains(name));
    own.sort_unstable();
    own.dedup();
    own
}

/// `root` with `build` applied to every subterm from the leaves up; its parts have rewritten
/// arguments.
pub fn rewrite(
    terms: &mut Terms,
    root: TermId,
    mut build: impl FnMut(&mut Terms, Parts<'_>) -> TermId,
) -> TermId {
    terms.map_upwards(root, |terms, term, arguments| {
        let parts = terms.parts(term);
        let (words, binders) = (parts.words.to_vec(), parts.binders.to_vec());
        let Parts { head, sort, .. } = parts;
        build(terms, Parts { head, sort, arguments, words: &words, binders: &binders })
    })
}

pub(super) fn insert_declarations(
    script: &mut Script,
    commands: impl IntoIterator<Item = Command>,
) {
    let at = declaration_point(script);
    script.commands.splice(at..at, commands);
}

#[cfg(test)]
mod tests {
    use super::*;

    fn normalised(text: &str) -> Result<String, SeedError> {
        let script = normalise_seed(&Script::read(text))?;
        Ok(script.print())
    }

    #[test]
    fn the_first_question_is_kept() {
        let text = "(set-logic QF_S)(set-info :status sat)(declare-const a Int)\
                    (declare-const b Int)(push 1)(assert (= b 1))(pop 1)\
                    (assert (! (= a 1) :named first))(check-sat-assuming ((= a 2)))(get-model)\
                    (assert (= a 3))(check-sat)(exit)";
        let expected = "(set-logic QF_S)\n(declare-fun a () Int)\n(assert (= a 1))\n\
                        (assert (= a 2))\n(check-sat)\n";
        assert_eq!(normalised(text).as_deref(), Ok(expected));
    }

    #[test]
    fn global_declarations_and_names_outlast_their_level() {
        let text = "(set-option :global-declarations true)(push 1)(declare-const x Int)\
                    (assert (! (= x 1) :named n))(pop 1)(assert (not n))(check-sat)";
        assert_eq!(
            normalised(text).as_deref(),
            Ok("(declare-fun x () Int)\n(assert (not (= x 1)))\n(check-sat)\n")
        );
    }

    #[test]
    fn bound_variables_get_names_of_their_own() {
        let text = "(declare-const x Int)(assert (let ((x (+ x 1))) (= x 2)))(check-sat)";
        let expected =
            "(declare-fun x () Int)\n(assert (let ((var0 (+ x 1))) (= var0 2)))\n(check-sat)\n";
        assert_eq!(normalised(text).as_deref(), Ok(expected));
    }

    #[test]
    fn a_named_term_stands_for_its_name() {
        let text =
            "(declare-const x Int)(assert (< 0 (! (+ x 1) :named n) n))(assert (= n 3))(check-sat)";
        let expected = "(declare-fun x () Int)\n(assert (< 0 (+ x 1) (+ x 1)))\n\
                        (assert (= (+ x 1) 3))\n(check-sat)\n";
        assert_eq!(normalised(text).as_deref(), Ok(expected));
    }

    #[test]
    fn a_tactic_s_question_and_a_reset_end_the_question() {
        let text = "(declare-const x Int)(assert (= x 1))(check-sat-using smt)(reset)\
                    (declare-const x Bool)(assert x)(check-sat)";
        let expected = "(declare-fun x () Int)\n(assert (= x 1))\n(check-sat)\n";
        assert_eq!(normalised(text).as_deref(), Ok(expected));
    }

    #[test]
    fn variables_of_patterns_get_names_of_their_own() {
        let text = "(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))\
                    (declare-const l L)(declare-const x Int)\
                    (assert (= x (match l (((cons x t) (+ x 1)) (l x)))))(check-sat)";
        let text = normalised(text).expect("a seed");
        assert!(text.contains("(match l (((cons var1 t) (+ var1 1)) (var0 x)))"), "{text}");
        assert!(normalised(&text).is_ok());
    }

    #[test]
    fn a_variable_hides_no_selector_and_constructors_keep_their_names() {
        let list =
            "(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))(declare-const l L)";
        for (term, expected) in [
            ("(let ((head (head l))) head)", "(let ((var0 (head l))) var0)"),
            (
                "(match l (((cons head t) head) (nil 0)))",
                "(match l (((cons var0 t) var0) (nil 0)))",
            ),
            (
                "(match l (((cons head var0) head) (nil 0)))",
                "(match l (((cons var1 var0) var1) (nil 0)))",
            ),
            ("(match l ((nil 0) (head 1)))", "(match l ((nil 0) (var0 1)))"),
        ] {
            let text = normalised(&format!("{list}(assert (= (head (cons 1 nil)) {term}))"))
                .expect("a seed");
            assert!(text.contains(expected), "{text}");
        }
    }

    #[test]
    fn a_variable_hides_no_constructor() {
        let list =
            "(declare-datatypes ((L 0)) (((nil) (cons (head Int) (tail L)))))(declare-const l L)";
        let cases = "(match l ((nil 0) ((cons h t) h)))";
        for (term, expected) in [
            ("(let ((nil 1)) nil)", "(let ((var0 1)) var0)"),
            ("(let ((cons 1)) cons)", "(let ((var0 1)) var0)"),
            ("(match l ((nil 0) ((cons nil t) nil)))", "(match l ((nil 0) ((cons var0 t) var0)))"),
            ("(match l (((cons cons t) cons) (x 0)))", "(match l (((cons var0 t) var0) (x 0)))"),
            (
                "(let ((nil 1)) (match l ((nil (head nil)))))",
                "(let ((var0 1)) (match l ((var0 (head var0)))))",
            ),
        ] {
            let text = normalised(&format!("{list}(assert (= {cases} {term}))")).expect("a seed");
            assert!(text.contains(&format!("(= {cases} {expected})")), "{text}");
        }
    }

    #[test]
    fn a_variable_hides_no_symbol_of_an_unknown_command() {
        let text = normalised("(declare-thing x Int)(assert (let ((x 1) (y x)) (= x y)))")
            .expect("a seed");
        assert!(text.contains("(let ((var0 1) (y x)) (= var0 y))"), "{text}");
    }

    #[test]
    fn a_renamed_parameter_differs_from_the_others() {
        let text =
            "(declare-const x Int)(define-fun f ((x Int) (var0 Int)) Int x)(assert (= x (f 1 2)))";
        assert!(normalised(text).expect("a seed").contains("((var1 Int) (var0 Int)) Int var1)"));
    }

    #[test]
    fn a_seed_asserts_something() {
        assert_eq!(
            normalised("(declare-const x Int)(check-sat)(assert (= x 1))"),
            Err(SeedError::NoAssertion)
        );
    }
}
