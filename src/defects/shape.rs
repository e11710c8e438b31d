//! Which scripts are equal up to names and literals.

use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{Head, LiteralKind, Parts, TermId, Terms};

/// The structural class of a script: how many assertions, and which operators how often. Candidates
/// of one class are likely one defect.
pub(crate) fn class_of(script: &Script) -> String {
    let counts = script.operator_counts();
    let operators: Vec<String> =
        counts.iter().map(|(name, count)| format!("{name}*{count}")).collect();
    format!("{} assertions: {}", script.assertions().count(), operators.join(" "))
}

/// The shape of a script: equal for scripts that are the same up to names, literals, widths of
/// bit-vectors and other indices, the logic, and on which side of an equation its literal stands.
pub(crate) fn shape(script: &Script) -> u128 {
    let mut script = without_numbers(script);
    for index in 0..script.commands.len() {
        if let Command::Assert(root) = script.commands[index] {
            script.commands[index] = Command::Assert(turned(&mut script.terms, root));
        }
    }
    canonical_hash(&script.compacted())
}

/// A script with one literal for each kind of sort and without indices: a form to be compared,
/// which is no sound script.
fn without_numbers(script: &Script) -> Script {
    let mut blank = Script::new();
    // Arguments precede their terms in an arena.
    let mut blanked: Vec<TermId> = Vec::with_capacity(script.terms.len());
    for term in (0..script.terms.len() as u32).map(TermId) {
        let parts = script.terms.parts(term);
        let arguments: Vec<TermId> =
            parts.arguments.iter().map(|argument| blanked[argument.0 as usize]).collect();
        let binders: Vec<_> =
            parts.binders.iter().map(|&(name, sort)| (name, sort.without_indices())).collect();
        let head = match parts.head {
            Head::Literal(_) => Head::Literal(LiteralKind::Numeral),
            head => head,
        };
        let sort = parts.sort.without_indices();
        blanked.push(blank.terms.intern(Parts {
            head,
            sort,
            arguments: &arguments,
            words: &[],
            binders: &binders,
        }));
    }
    blank.commands.clone_from(&script.commands);
    blank.remove_logic();
    for command in &mut blank.commands {
        if let Command::Declare(declaration) = command {
            declaration.sort = declaration.sort.without_indices();
            declaration.parameters.iter_mut().for_each(|sort| *sort = sort.without_indices());
        }
        command.terms_mut().into_iter().for_each(|term| *term = blanked[term.0 as usize]);
    }
    blank
}

/// A term with the literals of its equations on the right, if it is one or the negation of one.
fn turned(terms: &mut Terms, term: TermId) -> TermId {
    let Head::Operator(op) = terms.head(term) else { return term };
    match (op.name(), terms.arguments(term)) {
        ("not", &[inner]) => {
            let inner = turned(terms, inner);
            terms.with_arguments(term, &[inner])
        }
        ("=" | "distinct", &[one, other]) if matches!(terms.head(one), Head::Literal(_)) => {
            terms.with_arguments(term, &[other, one])
        }
        _ => term,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn widths_do_not_tell_defects_apart() {
        let at = |width: u32, assertion: &str| {
            let text =
                format!("(declare-const v (_ BitVec {width}))(assert {assertion})(check-sat)");
            shape(&Script::read(&text))
        };
        let narrow = at(8, "(= (bvmul ((_ sign_extend 4) v) ((_ sign_extend 4) v)) #x004)");
        assert_eq!(
            narrow,
            at(10, "(= (bvmul ((_ sign_extend 1) v) ((_ sign_extend 1) v)) #b00000000100)")
        );
        assert_ne!(narrow, at(8, "(= (bvmul ((_ zero_extend 4) v) ((_ sign_extend 4) v)) #x004)"));
    }
}
