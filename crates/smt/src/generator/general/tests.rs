use std::collections::BTreeSet;

use super::*;
use crate::smtlib::signature::{Op, table};
use crate::smtlib::term::Head;
use msf_support::random::rng_for;

fn fragment() -> Fragment {
    Fragment::for_pair([], &[Dialect::SmtLib26], parts::LOGIC).expect("no names")
}

/// Scripts of a generator, for solvers that accept what `accepts` says.
fn scripts(name: &str, count: u32, accepts: &(dyn Fn(&Script) -> bool + Sync)) -> Vec<Script> {
    let settings =
        Settings { options: vec!["(set-option :a.b true)".into()], tactics: vec!["qe".into()] };
    let parts = parts::of(name);
    let general = General::new(
        &Vocabulary::accepted(&fragment(), &parts, settings, accepts),
        &parts,
        &fragment(),
    );
    (0..count)
        .zip(general.families.iter().cycle())
        .map(|(slot, family)| family.script(|_| true, &mut rng_for(1, 0, slot)))
        .collect()
}

#[test]
fn nearly_every_text_is_well_sorted_and_stays_within_its_logic() {
    let whole =
        Vocabulary::accepted(&fragment(), &parts::of(parts::ALL), Settings::default(), &|_| true);
    for part in parts::of(parts::ALL) {
        let vocabulary = whole.within(part, &fragment()).expect(part.name);
        let texts = (0..150).flat_map(|slot| {
            let rng = &mut rng_for(1, 0, slot);
            let mut draft = Draft::new(&vocabulary, rng);
            draft.draw_rules();
            [draft.script(), draft.script()]
        });
        let (good, bad): (Vec<String>, Vec<String>) = texts.partition(|text| read(text).is_some());
        assert!(bad.len() <= 3, "{}: {bad:#?}", part.name);
        let Some(mut limits) = part.limits(&fragment()) else { continue };
        limits.strict = false;
        limits.variable_sorts = None;
        for text in good.iter().filter(|_| !["horn", "datatypes"].contains(&part.name)) {
            assert_eq!(limits.admits(&read(text).expect("it was read")), Ok(()), "{text}");
        }
    }
}

#[test]
fn mixed_scripts_are_small_and_have_every_operator_and_construct() {
    let all = scripts(parts::MIXED, 30_000, &|_| true);
    let mut sizes: Vec<u64> = all.iter().map(Script::tokens).collect();
    sizes.sort_unstable();
    assert!(
        sizes[sizes.len() / 2] <= 25 && sizes[sizes.len() - 1] > 200,
        "{}",
        sizes[sizes.len() / 2]
    );
    let texts: String = all.iter().map(Script::print).collect();
    let words: BTreeSet<&str> = texts.split(['(', ')', ' ', '\n']).collect();
    let constructs = "forall exists :pattern lambda define-fun define-fun-rec declare-datatypes \
                      declare-sort push pop check-sat-assuming minimize maximize assert-soft \
                      check-sat-using :named :produce-proofs :produce-models :a.b const";
    let operators = table().operators().map(Op::name);
    let missing: Vec<&str> =
        operators.chain(constructs.split_whitespace()).filter(|it| !words.contains(it)).collect();
    assert_eq!(missing, [""; 0]);
    for nested in ["(Seq (Array ", "(Array (Seq ", "(Array Int (Array ", "(Seq U)"] {
        assert!(texts.contains(nested), "{nested}");
    }
    let compares_regexes = |script: &Script| {
        script.terms.ids().map(|term| script.terms.parts(term)).any(|it| {
            matches!(it.head, Head::Operator(op) if op.name() == "=")
                && script.terms.sort(it.arguments[0]) == crate::smtlib::sort::Sort::REGLAN
        })
    };
    assert!(all.iter().any(compares_regexes));
}

#[test]
fn what_a_solver_refuses_in_a_trial_is_never_written() {
    let refused = ["Float", "fp.", "str.at", "(mod ", "minimize", "forall", ":produce-proofs"];
    let accepts = |script: &Script| !refused.iter().any(|word| script.print().contains(word));
    let all = scripts(parts::MIXED, 3000, &accepts);
    assert_eq!(all.iter().find(|script| !accepts(script)).map(Script::print), None);
    assert!(all.iter().any(|script| script.print().contains("(div ")));
    assert!(scripts("qf-fp", 1, &accepts).is_empty() && scripts("lia", 1, &accepts).is_empty());
}

#[test]
fn an_argument_is_a_literal_if_a_solver_refuses_other_terms() {
    let exponents = |script: &Script| -> Vec<bool> {
        let powers = script.terms.ids().map(|term| script.terms.parts(term));
        let powers = powers.filter(|it| matches!(it.head, Head::Operator(op) if op.name() == "^"));
        powers.map(|it| matches!(script.terms.head(it.arguments[1]), Head::Literal(_))).collect()
    };
    let all = scripts(parts::MIXED, 5000, &|script| !exponents(script).contains(&false));
    let are_literals: Vec<bool> = all.iter().flat_map(exponents).collect();
    assert!(!are_literals.is_empty() && !are_literals.contains(&false));
}

#[test]
fn the_same_seed_gives_the_same_scripts() {
    assert_eq!(scripts("quantifiers", 50, &|_| true), scripts("quantifiers", 50, &|_| true));
}

#[test]
fn the_examples_apply_every_operator_that_takes_arguments() {
    let general = General::unasked(parts::ALL, &fragment());
    let rng = &mut rng_for(1, 0, 0);
    let applied: BTreeSet<&str> = (0..general.examples())
        .flat_map(|number| general.example(number, rng).operator_counts().into_keys())
        .collect();
    let operators =
        table().operators().filter(|op| !op.signature().parameters.is_empty()).map(Op::name);
    assert_eq!(operators.filter(|it| !applied.contains(it)).collect::<Vec<_>>(), [""; 0]);
}
