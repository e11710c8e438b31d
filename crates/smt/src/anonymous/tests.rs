use super::*;
use crate::smtlib::parser::parse;
use crate::template::Template;

fn rename(text: &str) -> String {
    Renaming::default().rename_text(text).expect("tokens").trim_end().to_owned()
}

#[test]
fn every_kind_of_name_is_replaced_and_the_script_still_checks() {
    let renamed = rename(
        "; mark\n(set-info :source |mark|)(set-info :status sat)(set-logic ALL)(echo \"mark\")\
         (set-option :sat.drat.file mark.drat)(set-option :smt.string_solver seq)\
         (declare-sort MarkSort 0)(define-sort MarkAlias () MarkSort)\
         (declare-datatype MarkList ((markNil) (markCons (markHead Int) (markTail MarkList))))\
         (declare-const |mark list| MarkList)(declare-fun set.mark (MarkAlias) String)\
         (define-fun markTwice ((seq.mark Int)) Int (* 2 seq.mark))\
         (assert (! (is-markCons |mark list|) :named markLabel :mark markValue))\
         (assert (forall ((str.mark MarkSort)) ; mark\n\
           (! (= (set.mark str.mark) \"a mark\") :qid markId :pattern ((set.mark str.mark)))))\
         (assert (let ((markLet (markTwice -5))) (and ((_ is markNil) markNil) (> 1 markLet))))",
    );

    assert!(!renamed.to_lowercase().contains("mark"), "{renamed}");
    for kept in [":status sat", "string_solver seq", "ALL", ":qid", "-5"] {
        assert!(renamed.contains(kept), "{kept}: {renamed}");
    }
    parse(&renamed, "renamed", &ParseOptions::default()).expect("a script");
}

#[test]
fn undeclared_names_go_and_operators_of_solvers_stay() {
    assert_eq!(
        rename("(assert (owes (set.newest jane) ((_ pbeq 1 1) (_ bv7 3) #f3m7)))"),
        "(assert (a (set.newest b) ((_ pbeq 1 1) (_ bv7 3) #f3m7)))"
    );
}

#[test]
fn an_argument_is_no_solvers_word_for_its_namespace_alone() {
    assert_eq!(
        rename("(assert (match x ((rel.mine (= rel.mine real.pi (as set.newest x))))))"),
        "(assert (match a ((b (= b real.pi (as set.newest a))))))"
    );
}

#[test]
fn literals_keep_their_lengths_and_their_equal_words() {
    assert_eq!(
        rename(r#"(assert (= "Jane-4711" "Jane" "John" "abba" "Zo\u{eb}"))"#),
        r#"(assert (= "aabc-0012" "aabc" "aabd" "abba" "abc"))"#
    );
    assert_eq!(rename(r#"(assert (= "jo@x.cc 10.0.22"))"#), r#"(assert (= "ab@b.ac 01.1.02"))"#);
    assert_eq!(rename(r#"(assert "\u{5c}12 34\u{5c}")"#), r#"(assert "\u{5c}01 02\u{5c}")"#);
}

#[test]
fn a_word_that_was_read_as_bytes_is_replaced() {
    assert_eq!(
        rename(r#"(assert (= a "\u{e3}\u{81}\u{82}\u{e3}\u{81}\u{84}"))"#),
        r#"(assert (= a "aaaabc"))"#
    );
}

#[test]
fn what_a_reducer_or_generator_writes_has_no_words() {
    let has_words = |text| {
        let mut renaming = Renaming::default();
        renaming.rename_text(text);
        renaming.has_met_words()
    };

    assert!(!has_words("(set-info :status sat)(assert (= var12 t_3 ab \"aab\"))"));
    for text in ["(assert tax)", "(assert id4711)", "(assert (= a \"tax\"))", "(echo \"a\")"] {
        assert!(has_words(text), "{text}");
    }
}

#[test]
fn a_renamed_template_is_a_script_at_every_size() {
    let mut text = "(declare-fun mark (Int String) Int)(declare-const mark_0 Int)".to_owned();
    for index in 0..40 {
        let next = index + 1;
        let _ = write!(text, "(declare-const mark_{next} Int)");
        let _ = write!(text, "(assert (= mark_{next} (mark mark_{index} \"mark-4711\")))");
    }
    let script = parse(&(text + "(check-sat)"), "", &ParseOptions::default()).expect("a script");
    let (template, _) = Template::find_in(&script).into_iter().next().expect("a template");

    let renamed = template.rename(&mut Renaming::default());
    let program = renamed.python();
    assert!(!program.contains("mark") && !program.contains("4711"), "{program}");
    for size in [1, 12] {
        let tokens = |template: &Template| template.script(size).expect("a script").tokens();
        assert_eq!(tokens(&renamed), tokens(&template));
    }
}

#[test]
fn the_table_has_words_as_they_were_typed_and_messages_are_searched_for_them() {
    let mut renaming = Renaming::default();
    renaming.rename_text("(assert (= owner x1 \"Zoë\"))");

    assert_eq!(renaming.table(), "a\towner\nb\tx1\n\"aabc\"\t\"Zoë\"\n");
    assert!(renaming.finds_word_in("(incomplete (owner 1))"));
    assert!(!renaming.finds_word_in("(incomplete x1)"));
}

#[test]
fn numbers_keep_their_lengths_and_their_order_and_widths_stay() {
    assert_eq!(
        rename("(assert (< 7 20270109 19990101 (- 12.75) 1000 (mod x 4111111111111111)))"),
        "(assert (< 7 10000002 10000001 (- 10.01) 1000 (mod a 1000000000000001)))"
    );
    assert_eq!(
        rename("(assert (= ((_ extract 47 16) #x0000c0a80001) (_ bv4711 32) #xffffffff))"),
        "(assert (= ((_ extract 47 16) #x000010000001) (_ bv1001 32) #xffffffff))"
    );
}

#[test]
fn only_the_values_that_a_defect_needs_stay_and_they_are_named() {
    let text = r#"(assert (= "10.0.0.1" "CA" "ab" 4711 20270109 42))"#;
    let mut all = Renaming::default();
    all.rename_text(text);

    let shows = |kept: &Values| {
        let renamed = Renaming::keeping(kept).rename_text(text).expect("tokens");
        Ok::<_, ()>(renamed.contains("10.0.0.1") && renamed.contains("42"))
    };
    let needed = find_needed_values(all.values(), shows).expect("no error").expect("it shows");

    let mut renaming = Renaming::keeping(&needed);
    let renamed = renaming.rename_text(text).expect("tokens");
    assert_eq!(renamed.trim_end(), r#"(assert (= "10.0.0.1" "ab" "ab" 1001 10000001 42))"#);
    assert_eq!(renaming.name_kept_values().as_deref(), Some(r#""10.0.0.1", 42"#));

    assert_eq!(find_needed_values(all.values(), |_| Ok::<_, ()>(false)), Ok(None));
}
