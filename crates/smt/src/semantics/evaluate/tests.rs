//! The standard's laws, and what is decided although something is open.

use super::*;
use crate::semantics::interpretation::{Function, Partial};

const DECLARATIONS: &str = "(declare-fun x () Int)(declare-fun y () Int)(declare-fun z () Int)\
                            (declare-fun p () Bool)(declare-fun f (Int) Int)\
                            (declare-fun a () (Array Int Int))";

pub(super) fn evaluate_assertions(
    script: &Script,
    interpretation: &Interpretation,
) -> Vec<Outcome> {
    let mut evaluator = Evaluator::new(script, interpretation);
    script.assertions().map(|term| evaluator.value(term)).collect()
}

/// The values of the assertions of a script in which x is 7, y is -2 and `(f 7)` is 8.
fn outcomes(text: &str) -> Vec<Outcome> {
    let script = Script::read(&format!("{DECLARATIONS}{text}"));
    let mut interpretation = Interpretation::new();
    interpretation.set(Symbol::new("x"), Value::int(7));
    interpretation.set(Symbol::new("y"), Value::int(-2));
    interpretation.set_at(Symbol::new("f"), vec![Value::int(7)], Value::int(8));
    evaluate_assertions(&script, &interpretation)
}

fn outcome(term: &str) -> Outcome {
    outcomes(&format!("(assert {term})")).swap_remove(0)
}

pub(super) fn assert_all(expected: bool, terms: &[&str]) {
    for term in terms {
        assert_eq!(outcome(term), Ok(Value::Bool(expected)), "{term}");
    }
}

#[test]
fn a_term_with_many_variables_sees_the_last_one_bound_anew() {
    let names: Vec<String> = (0..2 * MOST_LOOKED_UP).map(|it| format!("v{it}")).collect();
    let zeros = names.join(" 0)(");
    let sum = format!("(+ {} last)", names.join(" "));
    let body = format!("(and (= {sum} 1) (let ((last 2)) (= {sum} 2)) (= {sum} 1))");

    assert_all(true, &[&format!("(let (({zeros} 0) (last 1)) {body})")]);
}

#[test]
fn core_and_symbols() {
    assert_all(
        true,
        &[
            "true",
            "(not false)",
            "(xor true false false)",
            "(= x 7)",
            "(distinct x y 3)",
            "(= (f x) 8)",
        ],
    );
    assert_all(
        false,
        &["(= x y)", "(distinct x y 7)", "(=> true true false)", "(ite (< x y) true false)"],
    );
    assert_eq!(outcome("(= z 1)"), Err(Open::Silent(Symbol::new("z"))));
    assert_eq!(outcome("(= (f y) 1)"), Err(Open::Silent(Symbol::new("f"))));
}

#[test]
fn what_decides_decides_although_another_is_open() {
    assert_all(
        false,
        &["(and p (< x y))", "(and (< x y) p)", "(distinct p p)", "(distinct x z 7)", "(= x z y)"],
    );
    assert_all(
        true,
        &[
            "(or p true)",
            "(=> p true)",
            "(=> false p)",
            "(= (div z 0) (div z 0))",
            "(ite p true (= x 7))",
        ],
    );
    assert_all(true, &["(= (ite p x 7) 7)", "(let ((q (= z 1))) (or q (= x 7)))"]);
    for open in [
        "(and p true)",
        "(or p false)",
        "(=> p false)",
        "(=> true p)",
        "(not p)",
        "(ite p true false)",
    ] {
        assert_eq!(outcome(open), Err(Open::Silent(Symbol::new("p"))), "{open}");
    }
}

#[test]
fn integer_division_is_that_of_the_standard() {
    assert_all(
        true,
        &[
            "(= (div 7 2) 3)",
            "(= (div (- 7) 2) (- 4))",
            "(= (div 7 (- 2)) (- 3))",
            "(= (div (- 7) (- 2)) 4)",
            "(= (mod (- 7) 2) 1)",
            "(= (mod (- 7) (- 2)) 1)",
            "(= (div 100 7 2) 7)",
            "((_ divisible 3) (- 9))",
            "(= (abs y) 2)",
            "(= (- 1 2 3) (- 4))",
            "(< 1 2 3)",
        ],
    );
    assert_all(false, &["(< 1 3 2)", "(>= 1 2)", "((_ divisible 3) 8)"]);
    for dividend in -9_i64..=9 {
        for divisor in (-4_i64..=4).filter(|&divisor| divisor != 0) {
            let number =
                |value: i64| if value < 0 { format!("(- {})", -value) } else { value.to_string() };
            let (m, n) = (number(dividend), number(divisor));
            assert_all(
                true,
                &[
                    &format!("(= {m} (+ (* {n} (div {m} {n})) (mod {m} {n})))"),
                    &format!("(<= 0 (mod {m} {n}) (- (abs {n}) 1))"),
                ],
            );
        }
    }
}

#[test]
fn reals_are_exact() {
    assert_all(
        true,
        &[
            "(= (* 3.0 (/ 1.0 3.0)) 1.0)",
            "(= (to_int (- 0.5)) (- 1))",
            "(is_int (/ 4.0 2.0))",
            "(= (to_real x) 7.0)",
        ],
    );
    assert_all(true, &["(< 0.1 (/ 1 9) 0.12)", "(= 0.50 0.5)"]);
    assert_all(false, &["(is_int 0.5)"]);
}

#[test]
fn division_by_zero_is_free_unless_the_interpretation_says_what_it_is() {
    for free in ["(= (div x 0) 1)", "(= (mod x 0) 1)", "(= (/ 1.0 0.0) 1.0)"] {
        assert_eq!(outcome(free), Err(Open::Free), "{free}");
    }
    let script = Script::read("(assert (= (div 5 0) 3))(assert (= (div 6 0) 3))");
    let mut interpretation = Interpretation::new();
    let entries = [(vec![Value::int(5), Value::int(0)], Value::int(3))].into();
    interpretation.set_free(Partial::Div, Function::Table { entries, default: None });
    let values = evaluate_assertions(&script, &interpretation);
    assert_eq!(values, [Ok(Value::Bool(true)), Err(Open::Free)]);
}

#[test]
fn arrays_are_functions() {
    assert_all(
        true,
        &[
            "(= (select (store ((as const (Array Int Int)) 1) x 5) 7) 5)",
            "(= (select (store ((as const (Array Int Int)) 1) x 5) 8) 1)",
            "(= (store ((as const (Array Int Int)) 1) x 1) ((as const (Array Int Int)) 1))",
            "(= (store (store ((as const (Array Bool Int)) 1) true 2) false 2) ((as const (Array \
             Bool Int)) 2))",
            "(= (select ((as const (Array Int Real)) 1) 3) 1.0)",
            "(= a a)",
        ],
    );
    assert_all(false, &["(= ((as const (Array Int Int)) 1) ((as const (Array Int Int)) 2))"]);
    let unknown = "(declare-sort A 0)\
                   (assert (= ((as const (Array A Int)) 1) ((as const (Array A Int)) 1)))\
                   (declare-fun e () A)\
                   (assert (= ((as const (Array A Int)) 1) (store ((as const (Array A Int)) 2) e \
                   1)))";
    assert_eq!(outcomes(unknown)[0], Ok(Value::Bool(true)));
    assert!(outcomes(unknown)[1].is_err(), "nobody knows whether A has another element");
}

#[test]
fn definitions_lets_and_named_terms() {
    assert_all(
        true,
        &["(let ((x 1) (q x)) (= (+ x q) 8))", "(let ((q 1)) (let ((q (+ q q))) (= q 2)))"],
    );
    let text = "(define-fun twice ((q Int)) Int (+ q q))(define-fun four () Int (twice 2))\
                (assert (= (twice four) 8))\
                (define-fun-rec sum ((n Int)) Int (ite (<= n 0) 0 (+ n (sum (- n 1)))))\
                (assert (= (sum 1000) 500500))\
                (define-fun-rec endless ((n Int)) Bool (endless (+ n 1)))(assert (endless 0))\
                (define-fun-rec stops ((n Int)) Bool (or (= n 5) (stops (+ n 1))))\
                (assert (stops 0))(assert (! (= x 7) :named seven))\
                (assert (and seven (= y (- 2))))";
    let found = outcomes(text);
    let yes = Ok(Value::Bool(true));
    assert_eq!(found[..2], [yes.clone(), yes.clone()]);
    assert_eq!(found[2], Err(Open::GaveUp("calls that nest deeply")));
    assert_eq!(found[3..], [yes.clone(), yes.clone(), yes]);
}

#[test]
fn a_chain_of_growing_values_is_given_up_before_the_memory_is() {
    // The values of the terms inside would take 2 * 20,000² bytes.
    let chain = |length: usize| {
        let (before, after) = ("(str.++ \"a\" ".repeat(length), ")".repeat(length));
        outcomes(&format!("(assert (= (str.len {before}\"a\"{after}) {}))", length + 1))
    };
    assert_eq!(chain(20_000)[0], Err(Open::GaveUp("values of 256 MB in all")));
    assert_eq!(chain(1_000)[0], Ok(Value::Bool(true)));
}

#[test]
fn a_shared_let_is_evaluated_once_a_scope() {
    let mut text = String::from("(= q 1)");
    for level in 0..60 {
        text = format!("(let ((w{level} (and {text} {text}))) (or w{level} w{level}))");
        if text.len() > 5000 {
            break;
        }
    }
    // Sixty times over by names: each level means the one before twice.
    let mut chain = String::from("(= x v59)");
    for level in (1..60).rev() {
        chain = format!("(let ((v{level} (+ v{} v{}))) {chain})", level - 1, level - 1);
    }
    assert_eq!(outcome(&format!("(let ((v0 1)) {chain})")), Ok(Value::Bool(false)));
    assert_all(true, &[&format!("(let ((q 1)) {text})")]);
}

#[test]
fn terms_may_nest_very_deep() {
    let depth = 100_000;
    let deep = format!("{}p{}", "(not ".repeat(depth), ")".repeat(depth));
    assert_eq!(outcome(&deep), Err(Open::Silent(Symbol::new("p"))));
    let lets = format!("{}(= q 1){}", "(let ((q 1)) ".repeat(20_000), ")".repeat(20_000));
    assert_all(true, &[&lets]);
}

#[test]
fn small_domains_are_expanded() {
    assert_all(
        true,
        &[
            "(forall ((b Bool)) (or b (not b)))",
            "(exists ((v (_ BitVec 8))) (= (bvmul v #x03) #x01))",
            "(forall ((v (_ BitVec 6)) (w (_ BitVec 6))) (= (bvadd v w) (bvadd w v)))",
            "(forall ((i Int)) (=> (and (<= 0 i) (< i x)) (< (* i i) 49)))",
            "(forall ((i Int) (j Int)) (=> (and (<= 0 i) (< i x) (< i j) (<= j x)) (< i 7)))",
            "(forall ((i Int)) (or (< i 0) (> i 3) (= (div i 4) 0)))",
            "(forall ((i Int)) (=> (= i (+ x 1)) (= i 8)))",
            "(forall ((i Int)) (=> (< 5 i 4) false))",
        ],
    );
    assert_all(
        false,
        &[
            "(forall ((i Int)) (=> (and (<= 0 i) (<= i x)) (< i 7)))",
            "(exists ((i Int)) (and (< x i) (< i 8)))",
        ],
    );
}

#[test]
fn large_domains_are_decided_by_what_is_found() {
    assert_all(
        true,
        &[
            "(exists ((i Int)) (> i x))",
            "(forall ((i Int)) (= x 7))",
            "(exists ((s String)) (= s \"ab\"))",
        ],
    );
    assert_all(false, &["(forall ((i Int)) (<= i x))", "(forall ((r Real)) (not (= r 2.5)))"]);
    for open in ["(forall ((i Int)) (= (+ i 0) i))", "(exists ((i Int)) (= (* i i) 1000000))"] {
        assert_eq!(outcome(open), Err(Open::Quantifier), "{open}");
    }
    // The bound j is that of the quantifier, not the one outside, so that a large j refutes.
    let captured =
        "(let ((j 3)) (forall ((i Int) (j Int)) (=> (and (<= 0 i) (<= i j)) (< i 900))))";
    assert_ne!(outcome(captured), Ok(Value::Bool(true)));
}

#[test]
fn what_has_no_semantics_is_said_by_name() {
    std::assert_matches!(outcome("(< (sin 1.0) 0.5)"), Err(Open::Unsupported(_)));
}

#[test]
fn all_closed_terms_get_their_values() {
    let script = Script::read("(assert (let ((q 2)) (< 1 q 3)))");
    let interpretation = Interpretation::new();
    let values = Evaluator::new(&script, &interpretation).values();
    assert_eq!(values.len(), script.terms.len());
    let open = values.iter().filter(|value| value.is_none()).count();
    assert_eq!(open, 2, "q, and the comparison in which it occurs");
    assert!(values.iter().flatten().all(Result::is_ok));
}

#[test]
fn an_overloaded_name_has_no_value_and_a_named_term_keeps_its_own() {
    let text = "(declare-fun f (Int) Bool)(declare-fun f (String) Int)(declare-fun x () Int)\
                (assert (= (f 3) true))(assert (or (! (> x 0) :named n) true))(assert n)\
                (check-sat)";
    let script = Script::read(text);
    let mut interpretation = Interpretation::new();
    interpretation.set(Symbol::new("x"), Value::int(-1));
    interpretation.set(Symbol::new("n"), Value::Bool(true));
    interpretation.set_at(Symbol::new("f"), vec![Value::int(3)], Value::int(7));
    let outcomes = evaluate_assertions(&script, &interpretation);
    let silent = Err(Open::Silent(Symbol::new("f")));
    assert_eq!(outcomes, [silent, Ok(Value::Bool(true)), Ok(Value::Bool(false))]);
}

/// The value of a ground formula within these limits.
pub(super) fn limited(term: &str, limits: Limits) -> Outcome {
    let script = Script::read(&format!("(assert {term})"));
    let root = script.assertions().next().unwrap();
    Evaluator::with_limits(&script, &Interpretation::new(), limits).value(root)
}

/// The value of a script's first assertion under a model with these definitions.
pub(super) fn under(script: &str, definitions: &str) -> Outcome {
    let script = Script::read(script);
    let dialect = crate::smtlib::dialect::Dialect::SmtLib26;
    let interpretation =
        crate::semantics::model::read(&format!("({definitions})"), "model", &script, dialect)
            .unwrap();
    evaluate_assertions(&script, &interpretation).swap_remove(0)
}

#[test]
fn a_reason_is_told_in_words() {
    assert_eq!(Open::Silent(Symbol::new("x")).to_string(), "the model gives no value for x");
    assert_eq!(Open::GaveUp("too much").to_string(), "gave up: too much");
}

#[test]
fn a_part_that_is_shared_takes_its_steps_once() {
    for leaf in ["1", "q"] {
        let sum = (0..8).fold(leaf.to_owned(), |half, _| format!("(+ {half} {half})"));
        let found =
            limited(&format!("(let ((q 1)) (= {sum} 256))"), Limits { steps: 20, ..Limits::SMALL });
        assert_eq!(found, Ok(Value::Bool(true)), "{leaf}");
    }
}

#[test]
fn long_fractions_use_up_the_steps() {
    let is_positive_after = |divisions: u32| {
        let text = format!(
            "(define-fun-rec r ((n Int)) Real (ite (= n 0) 1.0 (/ (r (- n 1)) 4294967295.0)))\
             (assert (> (r {divisions}) 0.0))"
        );
        let script = Script::read(&text);
        let root = script.assertions().next().unwrap();
        Evaluator::with_limits(&script, &Interpretation::new(), Limits::SMALL).value(root)
    };

    assert_eq!(is_positive_after(50), Ok(Value::Bool(true)));
    assert_eq!(is_positive_after(500), Err(Open::GaveUp("more steps than allowed")));
}

#[test]
fn work_on_large_values_uses_up_the_steps() {
    let power = "(bv2nat (bvnot (_ bv0 N)))";
    let ones = "(bvnot (_ bv0 N))";
    let digits = "(str.from_int (bv2nat (bvnot (_ bv0 N))))";
    // Each formula is cheap for a small N, and visits the same terms for the large one.
    for (value, formula, large) in [
        (power, "(> (* v (+ v i)) 0)", 20_000),
        (power, "(> (+ v i v v v) i)", 400_000),
        (power, "(> (ite (< i 0) 1 v) 0)", 1_000_000),
        (power, "(> (str.len (str.from_int (+ v i))) 0)", 100_000),
        (power, "(> (/ (to_real (+ v i)) 3.0) 0.0)", 10_000),
        (ones, "(= (bvurem v ((_ int2bv N) (+ i 1))) (bvurem v ((_ int2bv N) (+ 1 i))))", 100_000),
        (digits, "(not (str.contains v (str.from_code (+ i 200))))", 100_000),
        (digits, "(>= (str.to_int (str.++ v (str.from_int i))) 0)", 20_000),
        (digits, "(distinct (str.replace_all v (str.from_int i) v) \"x\")", 1_000),
        (digits, "(str.in_re (str.++ v (str.from_int i)) (re.* (re.range \"0\" \"9\")))", 20_000),
    ] {
        let term = format!("(let ((v {value})) (forall ((i Int)) (=> (<= 0 i 199) {formula})))");
        let with = |size: u32| limited(&term.replace('N', &size.to_string()), Limits::SMALL);

        assert_eq!(with(64), Ok(Value::Bool(true)), "{formula}");
        assert_eq!(with(large), Err(Open::GaveUp("more steps than allowed")), "{formula}");
    }
}

#[test]
fn a_shared_part_of_a_value_is_paid_for_each_time() {
    let is_positive_at = |depth: usize| {
        let level = "(let ((s (seq.++ (seq.unit s) (seq.unit s)))) ";
        let term =
            format!("(let ((s 1)) {}(> (seq.len s) 0){})", level.repeat(depth), ")".repeat(depth));
        limited(&term, Limits::SMALL)
    };

    assert_eq!(is_positive_at(5), Ok(Value::Bool(true)));
    assert_eq!(is_positive_at(60), Err(Open::GaveUp("more steps than allowed")));
}

#[test]
fn a_name_is_bound_until_its_let_ends() {
    assert_all(true, &["(let ((q 1)) (and (let ((q 2)) (= q 2)) (= q 1)))"]);
}

#[test]
fn a_reason_names_what_the_value_depends_on() {
    assert_eq!(outcome("(= (ite p z z) 1)"), Err(Open::Silent(Symbol::new("z"))));
    assert_eq!(outcome("(= (f y) z z)"), Err(Open::Silent(Symbol::new("f"))));
    assert_eq!(outcome("(< (sin 1.0) 0.5)"), Err(Open::Unsupported(Symbol::new("sin"))));
}
