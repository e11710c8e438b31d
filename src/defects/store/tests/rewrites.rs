//! Missing rewrites, and the probes that aim at them.

use super::*;
use crate::defects::cause::{MissingRewrites, operators};
use msf_smt::smtlib::term::TermId;

fn probes_of(script: &Script, term: TermId, result: TermId) -> Vec<Script> {
    examine::Rewrite { operator: "", script: script.clone(), term, result }.probes()
}

#[test]
fn probes_compare_a_rewritten_term_in_costly_contexts() {
    let mut script = script("(str.prefixof a (str.from_int 7))");
    let (term, _) =
        operators::applications(&script).find(|(_, name)| *name == "str.from_int").expect("there");
    let result = script.terms.string(&[u32::from('7')]);
    let all: String = probes_of(&script, term, result).iter().map(Script::print).collect();
    for context in [
        "(str.< (str.++ var0 _ var1) (str.++ var1 _ var0))",
        "(str.replace (str.++ var0 _ var1) (str.++ _ var0) var2)",
    ] {
        let [one, other] = ["(str.from_int 7)", "\"7\""].map(|term| context.replace('_', term));
        assert!(all.contains(&format!("(distinct {one} {other})")), "{all}");
    }
}

#[test]
fn a_probe_makes_a_string_of_a_term_of_any_other_sort() {
    for (equation, expected) in [
        ("(= (str.len a) 1)", "(str.++ var0 (str.at var2 (str.len a)) var1)"),
        ("(= (str.prefixof a a) true)", "(str.++ var0 (ite (str.prefixof a a) var2 var0) var1)"),
        (
            "(= (re.* re.all) re.all)",
            "(str.++ var0 (ite (str.in_re var2 (re.* re.all)) var2 var0) var1)",
        ),
    ] {
        let script = script(equation);
        let sides = script.terms.arguments(script.assertions().next().expect("one"));
        let probes = probes_of(&script, sides[0], sides[1]);
        let (of_strings, of_bits) = probes.split_at(3);
        assert!(of_strings.iter().all(|it| it.print().contains(expected)), "{equation}");
        assert_eq!(of_bits.len(), if equation.contains("re.") { 0 } else { 2 }, "{equation}");
    }
}

#[test]
fn a_probe_puts_a_term_of_another_theory_into_a_wide_product_if_its_logic_allows_that() {
    let probes = |logic: &str| {
        let text = format!(
            "(set-logic {logic})(declare-const m (Array Int Int))\
             (assert (= (store m 0 (select m 0)) m))(check-sat)"
        );
        let script = Script::read(&text);
        let sides = script.terms.arguments(script.assertions().next().expect("one"));
        let probes = probes_of(&script, sides[0], sides[1]);
        probes.iter().map(Script::print).collect::<String>()
    };
    let [one, other] = ["(store m 0 (select m 0))", "m"]
        .map(|term| format!("(bvmul (bvmul var0 (ite (= {term} var3) var2 var0)) var1)"));
    let wide = probes("ALL");
    assert!(wide.contains(&format!("(distinct {one} {other})")), "{wide}");
    assert!(wide.contains("(_ BitVec 32)"), "{wide}");
    for narrow in ["QF_ALIA", "QF_AUFDTLIA", "HORN"].map(probes) {
        assert!(narrow.contains("(distinct ") && !narrow.contains("BitVec"), "{narrow}");
    }
}

#[test]
fn each_operator_of_regular_expressions_has_its_own_rewrites_except_in_the_store_of_a_release() {
    let grouped = |membership_only: bool| {
        let mut store = empty(Path::new(""));
        for (regex, rewrite) in [
            ("re.all", "str.in_re"),
            ("(re.* re.all)", "re.*"),
            ("(re.diff re.all re.all)", "re.diff"),
        ] {
            add_with_signature(&mut store, &format!("(str.in_re a {regex})"), |signature| {
                signature.rewrites.operators = [rewrite.into()].into();
                signature.rewrites.membership_only = membership_only;
            });
        }
        groups(&store)
    };
    assert_eq!(grouped(true), [[0], [1], [2]]);
    assert_eq!(grouped(false), [[0, 1, 2]]);
}

#[test]
fn a_search_that_avoids_one_rewrite_of_regular_expressions_keeps_the_others() {
    let signature =
        Signature { rewrites: MissingRewrites::of(["re.*".into()].into()), ..Signature::default() };
    let script = script("(str.in_re a (re.comp (re.* re.all)))");
    let without = masking::without_cause(&script, &signature.key().avoided());
    let text = without.expect("it has the operator").print();
    assert!(text.contains(r#"(str.in_re a (re.comp (re.range "0" "9")))"#), "{text}");
}
