//! The logic of a script that sets none.

use std::collections::HashSet;

use super::script::{Command, Script};
use super::sort::Sort;
use super::symbol::Symbol;
use super::term::{Head, TermId};

struct Logic {
    name: &'static str,
    /// A script of the logic has the first of these sorts, and no others than these.
    sorts: &'static [&'static str],
    has_functions: bool,
}

/// From smaller ones to larger. Integers are a part of the logic of strings.
const LOGICS: [Logic; 5] = [
    Logic { name: "QF_S", sorts: &["String", "Bool", "Int", "RegLan"], has_functions: false },
    Logic { name: "QF_BV", sorts: &["BitVec", "Bool"], has_functions: false },
    Logic { name: "QF_UFBV", sorts: &["BitVec", "Bool"], has_functions: true },
    Logic { name: "QF_ABV", sorts: &["BitVec", "Bool", "Array"], has_functions: false },
    Logic { name: "QF_AUFBV", sorts: &["BitVec", "Bool", "Array"], has_functions: true },
];

/// The smallest logic of those known here that has a script's sorts and functions.
pub fn likely_logic(script: &Script) -> Option<&'static str> {
    let sorts: HashSet<&str> =
        script.terms.ids().map(|term| script.terms.sort(term).expression().name.as_str()).collect();
    let has_functions = script.declarations().any(|declared| !declared.parameters.is_empty());

    let fits = |logic: &&Logic| {
        sorts.contains(logic.sorts[0])
            && sorts.iter().all(|sort| logic.sorts.contains(sort))
            && (logic.has_functions || !has_functions)
    };
    LOGICS.iter().find(fits).map(|logic| logic.name)
}

/// Also counts terms that no command uses.
pub fn has_quantifier(script: &Script) -> bool {
    script.terms.ids().any(|term| matches!(script.terms.head(term), Head::Forall | Head::Exists))
}

/// The likely logic, if the script is surely of it. Sorts do not tell whether it has quantifiers,
/// or which arithmetic.
pub fn certain_logic(script: &Script) -> Option<&'static str> {
    let script = script.compacted();
    let is_arithmetic = |term| {
        script.terms.sort(term) == Sort::INT && !matches!(script.terms.head(term), Head::Literal(_))
    };
    let has_arithmetic = script.terms.ids().any(is_arithmetic);

    likely_logic(&script).filter(|_| !has_quantifier(&script) && !has_arithmetic)
}

/// The logic of quantifier-free arithmetic with a product of unknowns. Yices leaves that out of
/// `ALL`.
fn nonlinear_logic(script: &Script) -> Option<&'static str> {
    let script = script.compacted();
    let terms = &script.terms;
    let is_number = |term: &TermId| matches!(terms.head(*term), Head::Literal(_));
    let is_unknown = |term: &&TermId| match terms.head(**term) {
        Head::Operator(_) => !terms.arguments(**term).iter().all(is_number),
        _ => !is_number(term),
    };
    let is_nonlinear = |term| {
        matches!(terms.head(term), Head::Operator(op) if op.name() == "*")
            && terms.arguments(term).iter().filter(is_unknown).count() > 1
    };
    if !terms.ids().any(is_nonlinear) || has_quantifier(&script) {
        return None;
    }

    let has_only = |sorts: &[Sort]| terms.ids().all(|term| sorts.contains(&terms.sort(term)));
    if has_only(&[Sort::BOOL, Sort::INT]) {
        return Some("QF_UFNIA");
    }
    has_only(&[Sort::BOOL, Sort::INT, Sort::REAL]).then_some("QF_UFNIRA")
}

/// The script with its certain logic or `ALL`, behind its first options; `None` if it has a logic.
pub fn with_logic(script: &Script) -> Option<Script> {
    if script.logic().is_some() {
        return None;
    }

    // A logic refuses a declaration of another sort, even if no term uses it.
    let mut declared = script.clone();
    for declaration in script.declarations() {
        let term = declared.terms.constant(declaration.name, declaration.sort);
        declared.commands.push(Command::GetValue(vec![term]));
    }
    let logic = certain_logic(&declared).or_else(|| nonlinear_logic(&declared)).unwrap_or("ALL");

    let mut script = script.clone();
    let place = script.commands.iter().take_while(|it| it.is_other("set-")).count();
    script.commands.insert(place, Command::SetLogic(Symbol::new(logic)));
    Some(script)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_gets_the_smallest_logic_that_has_all_its_declarations() {
        let logic = |more: &str| {
            let text = format!("(declare-const b (_ BitVec 4))(assert (= b #x1)){more}");
            let script = Script::read(&text);
            with_logic(&script).and_then(|it| it.logic()).map(Symbol::as_str)
        };

        assert_eq!(logic(""), Some("QF_BV"));
        assert_eq!(logic("(declare-const unused Int)"), Some("ALL"));
        assert_eq!(logic("(assert (forall ((p Bool)) p))"), Some("ALL"));
    }

    #[test]
    fn a_product_of_unknowns_gets_a_nonlinear_logic() {
        let logic = |factor: &str| {
            let text = format!("(declare-const n Int)(assert (= (* n {factor}) 6))");
            let script = Script::read(&text);
            with_logic(&script).and_then(|it| it.logic()).map(Symbol::as_str)
        };

        assert_eq!(logic("(+ n 1)"), Some("QF_UFNIA"));
        assert_eq!(logic("(- 2)"), Some("ALL"));
    }

    #[test]
    fn the_likely_logic_is_that_of_the_sorts() {
        let logic = |text: &str| likely_logic(&Script::read(text));
        assert_eq!(logic("(declare-fun x () String)(assert (< (str.len x) 3))"), Some("QF_S"));
        assert_eq!(
            logic("(declare-fun x () (_ BitVec 8))(assert (= x (bvmul x x)))"),
            Some("QF_BV")
        );
        let array = "(declare-fun a () (Array (_ BitVec 2) (_ BitVec 3)))\
                     (assert (= a (store a #b00 #b000)))";
        assert_eq!(logic(array), Some("QF_ABV"));
        let function = "(declare-fun f ((_ BitVec 8)) (_ BitVec 8))(assert (= #x00 (f #x01)))";
        assert_eq!(logic(function), Some("QF_UFBV"));
        assert_eq!(logic("(declare-fun x () Real)(assert (< x 1.0))"), None);
    }
}
