//! What the fragments of the paper's pair and of the standard admit.

use super::*;

fn asserting(term: &str) -> Script {
    Script::read(&format!("(declare-const x Int)(assert {term})"))
}

fn paper(term: &str) -> Result<(), Violation> {
    Fragment::paper().admits(&asserting(term))
}

#[test]
fn the_paper_pair_has_its_safe_set() {
    let operators = Fragment::paper().operators;
    for name in [
        "=",
        "ite",
        "+",
        "*",
        "str.++",
        "str.indexof",
        "str.to_int",
        "str.from_int",
        "re.range",
        "re.loop",
    ] {
        assert!(table().named(name).iter().any(|&op| operators.contains(op)), "{name}");
    }
    for name in
        ["str.replace_all", "re.all", "re.^", "div", "bvadd", "select", "to_real", "str.rev"]
    {
        assert!(table().named(name).iter().all(|&op| !operators.contains(op)), "{name}");
    }
}

#[test]
fn the_standard_has_what_the_paper_pair_lacks() {
    let operators = Fragment::standard().operators;
    for name in ["str.replace_all", "re.all", "re.^", "div", "re.comp"] {
        assert!(table().named(name).iter().any(|&op| operators.contains(op)), "{name}");
    }
    for name in [
        "str.rev",
        "str.to_lower",
        "str.to_upper",
        "str.update",
        "str.indexof_re",
        "str.last_indexof",
    ] {
        assert!(table().named(name).iter().all(|&op| !operators.contains(op)), "{name}");
    }
}

#[test]
fn products_need_a_literal() {
    assert_eq!(paper("(= x (* (- 5) x))"), Ok(()));
    assert_eq!(paper("(= x (* x x))"), Err(Violation::NonLinear("*")));
    let all = Fragment::paper().in_logic("ALL");
    assert_eq!(all.admits(&asserting("(= x (* x x))")), Ok(()));
}

#[test]
fn ranges_need_single_characters_in_order() {
    let range =
        |low: &str, high: &str| paper(&format!(r#"(str.in_re "" (re.range "{low}" "{high}"))"#));
    assert_eq!(range("a", "c"), Ok(()));
    for (low, high) in [("c", "a"), ("ab", "c"), ("", "c")] {
        assert_eq!(range(low, high), Err(Violation::LiteralArgument("re.range")));
    }
}

#[test]
fn regular_expressions_are_no_values() {
    assert_eq!(paper("(= re.allchar re.allchar)"), Err(Violation::RegexValue("=")));
    let looped = paper(r#"(str.in_re "" ((_ re.loop 3 1) re.allchar))"#);
    assert_eq!(looped, Err(Violation::LoopBounds("re.loop")));
}

#[test]
fn orders_of_strings_are_not_chained() {
    assert_eq!(paper(r#"(str.<= "" "")"#), Ok(()));
    assert_eq!(paper(r#"(str.<= "" "" "")"#), Err(Violation::Chained("str.<=")));
}

#[test]
fn characters_are_bytes_but_in_the_standard() {
    let term = r#"(= "" "\u{100}")"#;
    assert_eq!(paper(term), Err(Violation::CodePoint(0x100, 0xFF)));
    assert_eq!(Fragment::standard().admits(&asserting(term)), Ok(()));
}

#[test]
fn variables_have_the_logic_s_sorts() {
    let name = Symbol::new("r");
    let script = Script::read("(declare-const r RegLan)");
    assert_eq!(Fragment::paper().admits(&script), Err(Violation::VariableSort(name, Sort::REGLAN)));
    let script = Script::read("(declare-fun r (Int) Int)");
    assert_eq!(Fragment::paper().admits(&script), Err(Violation::Function(name)));
    assert_eq!(Fragment::paper().in_logic("QF_UFSLIA").admits(&script), Ok(()));
}

#[test]
fn a_fragment_widens_to_what_a_script_needs() {
    let script = asserting(r#"(< (div x x) (str.to_code "\u{20ac}"))"#);
    assert!(Fragment::paper().admits(&script).is_err());
    assert_eq!(Fragment::paper().admitting(&script).admits(&script), Ok(()));
}

#[test]
fn logics_are_read_letter_by_letter() {
    assert_eq!(theories_of("QF_SLIA"), Some(vec!["Core", "Strings", "Ints", "Ints"]));
    assert_eq!(theories_of("QF_AUFBV"), Some(vec!["Core", "ArraysEx", "BitVectors"]));
    assert_eq!(theories_of("ALL"), None);
    assert_eq!(theories_of("QF_DT"), None);
}
