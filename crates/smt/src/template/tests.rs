use proptest::prelude::*;

use super::rules::Sharing;
use super::*;
use msf_support::random::rng_for;

const SMALL: &str = r#"(declare-datatypes ((D 0)) (((c) (d (e Int)))))
    (declare-const x Int)(declare-const s String)(declare-const v (_ BitVec 8))
    (assert (or (< (+ x (* 2 x)) 5) (= (str.++ s "ab") s)))
    (assert (forall ((y Int)) (=> (= v #x01) (> y x))))(check-sat)"#;

fn each(count: u32, line: impl Fn(u32) -> String) -> String {
    (0..count).map(line).collect()
}

fn chain(size: u32) -> String {
    let levels = each(size, |i| format!("(let ((t{} (ite (> x {i}) t{i} (- t{i})))) ", i + 1));
    let ends = ")".repeat(size as usize);
    format!("(declare-const x Int)(assert (let ((t0 x)) {levels}(= t{size} 0){ends}))(check-sat)")
}

fn equations(size: u32) -> String {
    let declarations = each(size + 1, |i| format!("(declare-const x{i} Int)"));
    let assertions = each(size, |i| format!("(assert (= x{i} (+ x{} {})))", i + 1, i % 7));
    format!("{declarations}{assertions}(assert (< x0 x{size}))(check-sat)")
}

fn stores(size: u32) -> String {
    let ends = each(size, |i| format!(" #x{i:04x} {i})"));
    format!(
        "(declare-const a (Array (_ BitVec 16) Int))(assert (= a {}a{ends}))(check-sat)",
        "(store ".repeat(size as usize)
    )
}

fn countdown(size: u32) -> String {
    let levels = each(size, |i| format!("(ite (= x {}) 1 (- ", size - i));
    let ends = "))".repeat(size as usize);
    format!("(declare-const x Int)(assert (= 0 {levels}x{ends}))(check-sat)")
}

fn by_turns(size: u32) -> String {
    let pair = |i| format!("(assert (= (f {i}) 0))(assert (= (f {}) 1))", 1000 + 3 * i);
    format!("(declare-fun f (Int) Int)(push 1){}(check-sat)", each(size, pair))
}

fn pairs(rows: u32, columns: u32) -> String {
    let declarations = each(rows, |i| format!("(declare-const p{i} Bool)"));
    let clause = |i| format!("(assert (or p{} (not p{})))", i / columns, i % columns);
    format!("{declarations}{}(check-sat)", each(rows * columns, clause))
}

fn long_literal(size: u32) -> String {
    format!(
        "(declare-const s String)(assert (= s \"x{}c\"))(check-sat)",
        "ab".repeat(size as usize)
    )
}

fn wide(size: u32) -> String {
    format!("(declare-const v (_ BitVec {size}))(assert (= v (_ bv1 {size})))(check-sat)")
}

fn infer(text: &str) -> (Template, u32) {
    Template::find_in(&Script::read(text)).into_iter().next().expect("a template")
}

/// The words of a script, whichever way it spells its literals.
fn spell(script: &Script) -> Option<Template> {
    Template::of(script)
}

#[test]
fn the_template_of_a_large_script_gives_its_other_sizes() {
    type Family = fn(u32) -> String;
    let families: [(Family, u32); 8] = [
        (|size| pairs(size, size), 30),
        (chain, 17),
        (equations, 300),
        (stores, 40),
        (countdown, 30),
        (by_turns, 100),
        (long_literal, 50),
        (wide, 4000),
    ];

    for (family, size) in families {
        let (template, found) = infer(&family(size));
        assert_eq!(found, size, "{}", template.python());
        for size in [3, 21] {
            let script = template.script(size).expect("a script");
            assert_eq!(spell(&script), spell(&Script::read(&family(size))), "{}", script.print());
        }
    }
}

#[test]
fn a_script_in_which_nothing_repeats_has_no_template() {
    assert_eq!(Template::find_in(&Script::read(SMALL)), []);
    assert_eq!(Template::find_in(&Script::read(&equations(5))), []);
}

#[test]
fn two_indices_of_one_range_get_two_loops() {
    let program = infer(&pairs(20, 20)).0.python();

    let loops =
        "for i in range(n):\n    for j in range(n):\n        w(f'(assert (or p{i} (not p{j})))";
    assert!(program.contains(loops), "{program}");
}

#[test]
fn two_indices_of_different_ranges_become_one() {
    let (template, size) = infer(&pairs(30, 20));

    assert_eq!(size, 600);
    assert!(template.python().contains("(assert (or p{i} (not p{i%20})))"));
    assert!(template.script(1000).is_some());
}

#[test]
fn the_program_has_a_line_for_each_command_or_level() {
    insta::assert_snapshot!(infer(&chain(17)).0.python(), @r"
    import sys
    n = int(sys.argv[1])
    w = sys.stdout.write
    w('(declare-fun x () Int)\n')
    w('(assert (let ((t0 x))')
    for i in range(n): w(f'\n(let ((t{i+1} (ite (> x {i}) t{i} (- t{i}))))')
    w(f' (= t{n} 0)')
    for i in range(n): w(')')
    w('))\n')
    w('(check-sat)\n')
    ");
    assert!(infer(&long_literal(50)).0.python().contains(r#"s "x' + 'ab' * n + 'c"))\n')"#));
}

#[test]
fn a_size_is_named_by_what_grows() {
    let texts = [chain(17), equations(30), long_literal(50), wide(4000)];

    assert_eq!(
        texts.map(|it| infer(&it).0.measure().to_string()),
        [
            "the depth of a term",
            "the number of assertions",
            "the length of a literal",
            "the width of a bit-vector"
        ]
    );
}

#[test]
fn no_script_has_more_than_the_most_bytes() {
    for text in [equations(30), long_literal(50)] {
        assert_eq!(infer(&text).0.text(u32::MAX), None);
    }
}

#[test]
fn a_depth_of_100_000_is_read_printed_and_inferred() {
    let (template, size) = infer(&countdown(50));
    assert_eq!(size, 50);

    let deep = template.script(100_000).expect("a script");
    assert_eq!(Template::find_in(&deep)[0], (template, 100_000));
}

#[test]
fn every_rule_applies_and_a_named_level_may_be_used_twice() {
    let small = Template::of(&Script::read(SMALL)).expect("a template");
    let grown = |rule| -> Vec<String> {
        let all = (0..60).filter_map(|slot| small.with_rule(rule, &mut rng_for(1, 0, slot)));
        all.map(|it| it.python()).collect()
    };
    let has = |rule, text: &str| grown(rule).iter().any(|it| it.contains(text));

    assert!(has(Rule::Repeat, "x_{i+1}") && has(Rule::Repeat, "(pop 1)"));
    assert!(has(Rule::Nest(Sharing::None), "for i in range(n): w(')')"));
    assert!(has(Rule::Nest(Sharing::Let), "(let ((t{i+1} (+ t{i} t{i})))"));
    assert!(has(Rule::Nest(Sharing::Definitions), "(define-fun t{i+1} () Int"));
    assert!(has(Rule::Nest(Sharing::Calls), "(define-fun t{i+1} ((x Int)) Int"));
    assert!(has(Rule::Nest(Sharing::Equations), "(assert (= t{i+1} "));
    assert!(has(Rule::Widen, "(d_{i} (e_{i} Int))") && has(Rule::Widen, "(y_{i} Int)"));
    assert!(has(Rule::Lengthen, "(_ BitVec {n})") && has(Rule::Lengthen, "'ab' * n"));
}

#[test]
fn a_reduction_ends_at_what_it_must_keep() {
    let mut template = infer(&equations(30)).0;
    let keeps = |it: &Template| it.python().contains("(= x{i} ");
    while let Some(simpler) = template.simpler().into_iter().find(keeps) {
        template = simpler;
    }

    let text = template.text(2).expect("a text");
    assert!(text.ends_with("(assert (= x0 x0))\n(assert (= x1 x0))\n(check-sat)\n"), "{text}");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn offspring_are_balanced_at_any_size_and_survive_storage(seed: u64, size in 3..40_u32) {
        let rng = &mut rng_for(seed, 0, 0);
        let small = Template::of(&Script::read(SMALL)).expect("a template");
        let rule = Rule::ALL[seed as usize % Rule::ALL.len()];
        let Some(mut template) = small.with_rule(rule, rng) else { return Ok(()) };

        for _ in 0..4 {
            template = template.offspring(&small, rng).unwrap_or(template);
        }
        // A width or an index may become too large for a script.
        let words = template.text(size).and_then(|text| split_words(&text)).expect("tokens");
        prop_assert!(Template { words }.is_balanced(), "{}", template.python());

        let json = serde_json::to_string(&template).expect("JSON");
        prop_assert_eq!(serde_json::from_str::<Template>(&json).expect("a template"), template);
    }
}

#[test]
fn no_step_of_a_reduction_gives_what_only_z3_reads() {
    let reads = each(30, |i| format!("(assert (= u (select a {i})))"));
    let text = format!(
        "(declare-sort U 0)(declare-const u U)(declare-const a (Array Int U))(push 1){reads}\
         (check-sat)"
    );
    let (template, _) = Template::find_in(&Script::read(&text)).swap_remove(0);

    let simpler = template.simpler();
    assert!(!simpler.is_empty());
    for text in simpler.iter().filter_map(|it| it.text(3)) {
        assert!(
            !["(declare-sort U)", "(push)", "(a "].iter().any(|it| text.contains(it)),
            "{text}"
        );
    }
}
