//! What a script leaves open. A solver may rightly take long for it, and two solvers may rightly
//! disagree about it.

use std::collections::BTreeSet;
use std::fmt;

use super::needs::Need;
use msf_smt::smtlib::script::{Command, Definition, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, TermId, Terms};
use msf_support::markdown::code;

/// The standard gives these no value for some arguments. For the first three, that is a divisor
/// of 0.
const PARTIAL: [&str; 9] =
    ["div", "mod", "/", "seq.nth", "fp.min", "fp.max", "fp.to_ubv", "fp.to_sbv", "fp.to_real"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Caveat {
    /// A recursive function that does not visibly count down.
    Recursion(Symbol),
    Objective,
    Partial(&'static str),
    /// An operator that no standard defines.
    Extension(&'static str),
}

impl Caveat {
    pub(crate) fn all_of(script: &Script) -> BTreeSet<Caveat> {
        let terms = &script.terms;
        let mut all: BTreeSet<Caveat> = endless_functions(script).map(Caveat::Recursion).collect();
        all.extend(Need::all_of(script).contains(&Need::Objective).then_some(Caveat::Objective));
        for term in terms.subterms(script.commands.iter().flat_map(Command::terms)) {
            let Head::Operator(op) = terms.head(term) else { continue };
            let divides_by_literals = PARTIAL[..3].contains(&op.name())
                && terms.arguments(term)[1..].iter().all(|&it| is_not_zero(terms, it));
            if op.signature().extension {
                all.insert(Caveat::Extension(op.name()));
            } else if PARTIAL.contains(&op.name()) && !divides_by_literals {
                all.insert(Caveat::Partial(op.name()));
            }
        }
        all
    }
}

/// A sentence of Markdown.
impl fmt::Display for Caveat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Caveat::Recursion(name) => {
                write!(
                    f,
                    "The recursion of {} may never end, and then it defines no one function.",
                    code(name.as_str())
                )
            }
            Caveat::Objective => {
                f.write_str("An objective may be unbounded, and then it has no optimum.")
            }
            Caveat::Partial(name) => {
                write!(
                    f,
                    "The standard leaves the value of {} open for some arguments.",
                    code(name)
                )
            }
            Caveat::Extension(name) => write!(f, "No standard defines {}.", code(name)),
        }
    }
}

/// Whether `sat` and `unsat` can both be right. A recursion without end may have no solution, which
/// a solver may notice or not.
pub(crate) fn has_open_answer(script: &Script) -> bool {
    endless_functions(script).next().is_some()
}

/// Whether a search must not hold its answers against a solver, which may rightly read it in its
/// own way. We do not know what each option does.
pub(crate) fn is_beyond_judgement(script: &Script) -> bool {
    Need::all_of(script).iter().any(|need| matches!(need, Need::Option(_)))
        || Caveat::all_of(script)
            .iter()
            .any(|it| !matches!(it, Caveat::Partial(_) | Caveat::Objective))
}

/// Whether it is a literal other than 0, or the negation of one.
fn is_not_zero(terms: &Terms, term: TermId) -> bool {
    match applied(terms, term, "-") {
        Some(&[positive]) => is_not_zero(terms, positive),
        _ => terms.text(term).iter().any(|digit| (u32::from('1')..=u32::from('9')).contains(digit)),
    }
}

fn applied<'a>(terms: &'a Terms, term: TermId, name: &str) -> Option<&'a [TermId]> {
    matches!(terms.head(term), Head::Operator(op) if op.name() == name)
        .then(|| terms.arguments(term))
}

/// The recursive functions that may not end.
fn endless_functions(script: &Script) -> impl Iterator<Item = Symbol> {
    let groups = script
        .commands
        .iter()
        .filter_map(|it| if let Command::DefineRecursive(all) = it { Some(all) } else { None });
    groups.flat_map(|group| {
        group.iter().filter(|it| !ends(&script.terms, it, group)).map(|it| it.name)
    })
}

/// Whether it makes no call into its group, or only calls itself with a lower number in
/// `(ite (<= n 0) base step)`.
fn ends(terms: &Terms, function: &Definition, group: &[Definition]) -> bool {
    let calls = |root: TermId| -> Vec<TermId> {
        let is_call = |&term: &TermId| match terms.head(term) {
            Head::Function(name) | Head::Constant(name) => group.iter().any(|it| it.name == name),
            _ => false,
        };
        terms.subterms([root].into_iter()).filter(is_call).collect()
    };
    let counts_down = || {
        let &[test, base, step] = applied(terms, function.body, "ite")? else { return None };
        let &[counter, bound] = applied(terms, test, "<=").or_else(|| applied(terms, test, "<"))?
        else {
            return None;
        };
        let place = function
            .parameters
            .iter()
            .position(|(name, _)| terms.head(counter) == Head::Bound(*name))?;
        let is_lower = |call: TermId| {
            let argument = terms.arguments(call).get(place).and_then(|&it| applied(terms, it, "-"));
            terms.head(call) == Head::Function(function.name)
                && matches!(
                    argument,
                    Some(&[from, by]) if from == counter && terms.numeral_value(by) > Some(0)
                )
        };
        // A binder in the step could hide the counter.
        let hides = |term| {
            terms.parts(term).binders.iter().any(|(name, _)| *name == function.parameters[place].0)
        };
        (terms.numeral_value(bound).is_some() && calls(base).is_empty()).then_some(())?;
        (!terms.subterms([step].into_iter()).any(hides) && calls(step).into_iter().all(is_lower))
            .then_some(())
    };
    calls(function.body).is_empty() || counts_down().is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn script(commands: &str) -> Script {
        Script::read(&format!("(declare-const a Int){commands}"))
    }

    #[test]
    fn only_a_recursion_that_counts_down_surely_ends() {
        let is_open =
            |body| has_open_answer(&script(&format!("(define-fun-rec f ((n Int)) Int {body})")));
        assert!(!is_open("(ite (<= n 0) 1 (* n (f (- n 1))))") && !is_open("n"));
        for body in [
            "(+ 1 (f n))",
            "(ite (= n 0) 1 (f (- n 1)))",
            "(ite (<= n 0) (f n) (f (- n 1)))",
            "(ite (<= n 0) 1 (f (- n 0)))",
            "(ite (<= n 0) 1 (let ((n 5)) (f (- n 1))))",
        ] {
            assert!(is_open(body), "{body}");
        }
    }

    #[test]
    fn a_division_is_open_only_if_the_divisor_may_be_zero() {
        let of = |commands| Vec::from_iter(Caveat::all_of(&script(commands)));
        assert_eq!(of("(assert (= (div a (- 2)) (mod a 10)))"), []);
        assert_eq!(
            of("(assert (= (div a 0) (mod 1 a)))"),
            [Caveat::Partial("div"), Caveat::Partial("mod")]
        );
        assert_eq!(
            of("(assert (= a (^ a 2)))(maximize a)"),
            [Caveat::Objective, Caveat::Extension("^")]
        );
    }
}
