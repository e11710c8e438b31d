use super::*;
use crate::defects::known::text::read_one as pattern;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Command;
use msf_smt::smtlib::sort::Sort;
use msf_support::random::rng_for;

fn script(assertions: &str) -> Script {
    let text = format!("(declare-const a String)(declare-const b Int){assertions}(check-sat)");
    Script::read(&text)
}

/// What comes of asking a target that is slow where `is_slow` says so.
fn ask<T>(
    fragment: &Fragment,
    mut is_slow: impl FnMut(&Script) -> bool,
    question: impl FnOnce(&mut Learner<'_>) -> Result<T, OracleError>,
) -> T {
    let mut is_slow = |script: &Script| Ok(is_slow(script));
    question(&mut Learner::new(fragment, &mut rng_for(1, 0, 0), &mut is_slow)).expect("no solver")
}

fn learned_from(core: &Script, is_slow: impl Fn(&Script) -> bool) -> Lesson {
    let mut is_slow = |script: &Script| Ok(is_slow(script));
    learn(core, "known", &Fragment::standard(), &mut rng_for(1, 0, 0), &mut is_slow)
        .expect("no solver")
}

/// What is learned of a core for a target that is slow wherever one of these occurs.
fn learned(core: &str, slow: &[&str]) -> Lesson {
    let slow: Vec<Pattern> = slow.iter().map(|text| pattern(text)).collect();
    learned_from(&script(core), |script| slow.iter().any(|each| each.occurs(script)))
}

/// The core and its root after the study of its first assertion.
fn studied(core: &Script, is_slow: impl Fn(&Script) -> bool) -> (Script, TermId) {
    let root = core.assertions().next().expect("an assertion");
    ask(&Fragment::standard(), is_slow, |learner| {
        let mut study = Study { core: core.clone(), root, learner };
        study.generalised(Symbol::new("known"))?;
        Ok((study.core, study.root))
    })
}

#[track_caller]
fn assert_has(lesson: &Lesson, part: &str) {
    assert!(text(lesson).contains(part), "{}", text(lesson));
}

fn text(lesson: &Lesson) -> String {
    lesson.pattern.as_ref().map_or_else(|| "none".to_owned(), |trial| trial.pattern.to_string())
}

#[test]
fn what_does_not_matter_in_the_application_becomes_a_place() {
    let substr = "(define-fun slow ((s String) (from Int) (n Int)) String (str.substr s (! from \
                  :not-literal) n))";
    let lesson = learned("(assert (= \"a\" (str.substr a b 1)))", &[substr]);
    assert_eq!(
        text(&lesson),
        "(define-fun known ((p0 String) (p1 Int) (p2 Int)) String (str.substr p0 (! p1 \
         :not-literal) p2))"
    );
    assert!(lesson.refused.is_empty());
}

#[test]
fn of_two_arguments_of_which_one_is_no_literal_each_may_be_one() {
    let slow = [
        "(define-fun one ((s String) (t String)) Bool (str.prefixof \"a\" (str.++ (! s \
         :not-literal) t)))",
        "(define-fun two ((s String) (t String)) Bool (str.prefixof \"a\" (str.++ s (! t \
         :not-literal))))",
    ];
    let lesson = learned("(assert (str.prefixof \"a\" (str.++ a \"b\")))", &slow);
    assert!(text(&lesson).ends_with("(str.prefixof \"a\" (str.++ p0 p1)))"), "{}", text(&lesson));
}

#[test]
fn an_argument_that_matters_stays_and_its_own_arguments_are_asked_about() {
    let nested = "(define-fun slow ((n Int) (s String)) Bool (str.prefixof (str.from_int n) \
                  (str.++ \"x\" s)))";
    let lesson = learned("(assert (str.prefixof (str.from_int b) (str.++ \"x\" a)))", &[nested]);
    assert_eq!(
        text(&lesson),
        "(define-fun known ((p0 Int) (p1 String)) Bool (str.prefixof (str.from_int p0) (str.++ \
         \"x\" p1)))"
    );
    // Neither is slow by itself.
    let refused: Vec<String> =
        lesson.refused.iter().map(|trial| trial.pattern.to_string()).collect();
    assert_eq!(refused.len(), 2, "{refused:?}");
}

#[test]
fn a_variable_that_stands_twice_is_one_place_only_where_that_matters() {
    let twice = "(define-fun slow ((s String)) Bool (str.< s s))";
    let lesson = learned("(assert (str.< a a))", &[twice]);
    assert_eq!(text(&lesson), "(define-fun known ((p0 String)) Bool (str.< p0 p0))");
    let any = "(define-fun slow ((s String) (t String)) Bool (str.< (! s :not-literal) (! t \
               :not-literal)))";
    let lesson = learned("(assert (str.< a a))", &[any]);
    assert_has(&lesson, "(str.< (! p0 :not-literal) (! p1 :not-literal))");
}

#[test]
fn a_pattern_that_is_slow_on_few_scripts_that_contain_it_is_refused_and_the_next_larger_one_tried()
{
    let at = "(define-fun slow ((s String) (n Int)) Bool (= \"a\" (str.at s n)))";
    let lesson = learned("(assert (= \"a\" (str.at a b)))", &[at]);
    let first = lesson.refused[0].pattern.to_string();
    assert!(first.ends_with("(str.at p0 p1))"), "{first}");
    assert!(2 * lesson.refused[0].slow < lesson.refused[0].tried);
    assert!(text(&lesson).ends_with("(= \"a\" (str.at p0 p1)))"), "{}", text(&lesson));
}

#[test]
fn the_pattern_occurs_in_its_own_core() {
    // Slow with a variable, and with this literal, but with few others.
    let slow = [
        "(define-fun slow ((s String) (t String)) Bool (str.< (str.replace (! s :not-literal) t \
         s) \"\"))",
        "(define-fun also ((t String) (s String)) Bool (str.< (str.replace \"a\" t s) \"\"))",
        "(define-fun more ((s String) (t String) (u String)) Bool (str.< (str.replace (! s \
         :not-literal) t u) \"\"))",
    ];
    let core = "(assert (str.< (str.replace \"a\" a a) \"\"))";
    let lesson = learned(core, &slow);
    let trial = lesson.pattern.as_ref().expect("a pattern");
    assert!(trial.pattern.occurs(&script(core)), "{}", trial.pattern);
}

#[test]
fn an_over_general_pattern_of_a_user_is_found_out() {
    let general = pattern("(define-fun all ((s String) (n Int)) String (str.at s n))");
    let slow = pattern("(define-fun slow ((s String)) String (str.at s (! 0 :named zero)))");
    let trial = ask(&Fragment::standard(), |it| slow.occurs(it), |it| it.try_out(&general));
    assert!(!trial.is_passed() && trial.tried > SAMPLES / 2, "{trial:?}");
}

#[test]
fn patterns_are_printed_as_they_are_read() {
    let text = "(define-fun one ((s String) (n Int)) Bool (= \"a\" (str.at (! s :not-literal) (! n \
                :literal))))\n\
                (define-fun two ((s String)) Bool (str.in_re s (re.* (str.to_re \"b\"))))\n";
    let read = crate::defects::known::read(text, "test").expect("patterns");
    assert_eq!(crate::defects::known::write(&read.iter().collect::<Vec<_>>()), text);
}

#[test]
fn a_pattern_that_is_slow_when_it_is_wider_says_so() {
    let core = Script::read(
        "(set-logic QF_BV)(declare-const a (_ BitVec 9))(assert (= a (bvmul a a)))(check-sat)",
    );
    let learned = |slow: &str| {
        let slow = pattern(slow);
        text(&learned_from(&core, |script| slow.occurs(script)))
    };
    let from_8 = "(define-fun slow ((x (_ BitVec 8)) (y (_ BitVec 8))) (_ BitVec 8) (! (bvmul x \
                  y) :or-wider))";
    assert!(learned(from_8).ends_with("(! (bvmul p0 p1) :or-wider))"), "{}", learned(from_8));
    let at_9 = "(define-fun slow ((x (_ BitVec 9)) (y (_ BitVec 9))) (_ BitVec 9) (bvmul x y))";
    assert!(learned(at_9).ends_with("(bvmul p0 p1))"), "{}", learned(at_9));
}

const BOTH: &str = "(define-fun slow ((s String) (n Int)) Bool (! (and (> (str.to_int s) n) \
                    (str.contains s \"a\")) :assertions))";

#[test]
fn what_is_slow_together_is_learned_where_nothing_is_slow_alone() {
    let core = "(assert (> (str.to_int a) 0))(assert (< b 7))(assert (str.contains a \"a\"))";
    let lesson = learned(core, &[BOTH]);
    assert_eq!(
        text(&lesson),
        "(define-fun known ((p0 String) (p1 Int)) Bool (! (and (> (str.to_int p0) p1) \
         (str.contains p0 \"a\")) :assertions))"
    );
    assert!(!lesson.refused.is_empty(), "each alone was tried");
}

#[test]
fn assertions_between_declarations_are_learned_together() {
    let core = "(assert (> (str.to_int a) 0))(declare-const c String)(assert (str.contains a c))";
    let slow = "(define-fun slow ((s String) (t String)) Bool (! (and (> (str.to_int s) 0) \
                (str.contains s t)) :assertions))";
    // A target that refuses what is not declared is quick.
    let pattern = pattern(slow);
    let lesson = learned_from(&script(core), |script| {
        let text = script.to_text(Dialect::SmtLib26).expect("it prints");
        let read = parse(&text, "test", &ParseOptions { dialect: Some(Dialect::SmtLib26) });
        read.is_ok_and(|script| pattern.occurs(&script))
    });
    assert_has(&lesson, "(and (> (str.to_int p0) 0) (str.contains p0 p1))");
}

#[test]
fn a_core_with_several_questions_is_not_learned_as_a_whole() {
    let core = "(assert (> (str.to_int a) 0))(push 1)(assert (str.contains a \"a\"))";
    assert!(learned(core, &[BOTH]).pattern.is_none());
}

#[test]
fn a_core_without_a_logic_is_tried_in_one_that_has_its_sorts() {
    for (sort, term, logic) in
        [("(_ BitVec 8)", "(bvurem a a)", "QF_BV"), ("String", "(str.at a 1)", "QF_SLIA")]
    {
        let text = format!("(declare-fun a () {sort})(assert (= a {term}))(check-sat)");
        let core = Script::read(&text);
        assert_eq!(in_logic_of(&core, &Fragment::standard()).logic.as_str(), logic);
    }
}

#[test]
fn a_trial_ends_as_soon_as_it_is_decided() {
    let at = pattern("(define-fun at ((s String) (n Int)) String (str.at s n))");
    // The target is slow (`s`) or quick (`q`) in this order, over and over.
    for (answers, expected) in [
        ("s", (6, 6, true)),
        ("q", (0, 11, false)),
        ("sssssq", (10, 11, true)),
        ("qs", (10, 20, true)),
        ("qqs", (5, 16, false)),
    ] {
        let mut next = answers.chars().cycle();
        let trial = ask(&Fragment::standard(), |_| next.next() == Some('s'), |it| it.try_out(&at));
        assert_eq!((trial.slow, trial.tried, trial.is_passed()), expected, "{answers}");
    }
    assert!(!Trial { pattern: at, slow: 0, tried: 0 }.is_passed(), "nothing was tried");
}

#[test]
fn three_of_five_wider_scripts_decide() {
    let product =
        pattern("(define-fun f ((x (_ BitVec 8)) (y (_ BitVec 8))) (_ BitVec 8) (bvmul x y))");
    let fragment = Fragment::standard().in_logic("QF_BV");
    for (answers, expected) in [("sss", true), ("qqq", false), ("qqsss", true), ("ssqqq", false)] {
        let mut left = answers.chars();
        let is_slow = |_: &Script| left.next().expect("it is not decided yet") == 's';
        let found = ask(&fragment, is_slow, |it| it.is_slow_when_wider(&product));
        assert_eq!((found, left.as_str()), (expected, ""), "{answers}");
    }
}

#[test]
fn applications_are_tried_the_smallest_first_without_connectives_values_and_what_is_bound() {
    let core = script(
        "(assert (not (= (str.replace a a a) (str.at a b))))\
         (assert (forall ((i Int)) (< i (+ 1 2))))(assert (str.is_digit a))",
    );
    let name = |term: TermId| match core.terms.head(term) {
        Head::Operator(op) => op.name(),
        _ => "no operator",
    };
    let names: Vec<&str> = applications(&core).into_iter().map(name).collect();
    assert_eq!(names, ["str.is_digit", "str.at", "str.replace", "="]);
}

#[test]
fn three_assertions_are_learned_together_and_one_is_not() {
    let core =
        script("(assert (> (str.to_int a) 0))(assert (< b 7))(assert (str.contains a \"a\"))");
    let together = |slow: &str| {
        let slow = pattern(slow);
        let is_slow = |script: &Script| slow.occurs(script);
        ask(&Fragment::standard(), is_slow, |learner| {
            assertions::learn(&core, Symbol::new("known"), learner)?;
            Ok(learner.lesson.clone())
        })
    };
    let three = together(
        "(define-fun slow ((s String) (n Int)) Bool (! (and (> (str.to_int s) 0) (< n 7) \
         (str.contains s \"a\")) :assertions))",
    );
    assert_has(&three, "(and (> (str.to_int p0) 0) (< p1 7) (str.contains p0 \"a\"))");
    let one = together("(define-fun slow ((n Int)) Bool (< n 7))");
    assert!(one.pattern.is_none() && one.refused.is_empty());
}

#[test]
fn every_place_gets_a_variable_but_one_for_a_regular_expression() {
    let core = script("(assert (str.in_re (str.++ a \"x\") (re.* (str.to_re \"b\"))))");
    let root = core.assertions().next().expect("an assertion");
    let regex = core.terms.arguments(root)[1];
    let (core, root) = studied(&core, |script| {
        let is_of_regex =
            |command: &Command| matches!(command, Command::Declare(it) if it.sort == Sort::REGLAN);
        assert!(!script.commands.iter().any(is_of_regex), "no solver reads such a declaration");
        true
    });
    let arguments = core.terms.arguments(root);
    std::assert_matches!(core.terms.head(arguments[0]), Head::Constant(_));
    assert_eq!(arguments[1], regex);
}

#[test]
fn places_that_take_a_variable_one_at_a_time_but_not_together_keep_their_terms() {
    let core = script("(assert (= (str.at a b) (str.at a 1)))");
    let root = core.assertions().next().expect("an assertion");
    let at = pattern("(define-fun at ((s String) (n Int)) String (str.at s n))");
    assert_eq!(studied(&core, |script| at.occurs(script)).1, root);
}
