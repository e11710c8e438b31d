//! Patterns, binders, parameters, sorts and datatypes.

use super::*;

/// As a solver does, it refuses a script that lacks a declaration.
struct WellFormed(Words);

impl Property for WellFormed {
    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        if parse(&text_of(script), "", &ParseOptions::default()).is_err() {
            return Ok(Judgement::Fails);
        }
        self.0.judge(script, rigour, interrupt)
    }
}

fn keeping(words: &[&'static str], text: &str) -> String {
    text_of(
        &reduced(&script_of(text), &WellFormed(Words::new(words)), Strategy::Levels, 1)
            .expect("the input has them")
            .script,
    )
}

#[test]
fn a_pattern_keeps_its_functions_and_gets_their_new_names() {
    let text = "(declare-sort |T@U| 0)(declare-fun trigger (T@U Int) Int)\
                (declare-fun holds (T@U) Bool)\
                (assert (forall ((first T@U) (unused Int)) (! (holds first) :qid axiom :pattern \
                ((trigger first 1)))))(check-sat)";
    insta::assert_snapshot!(keeping(&["forall", ":pattern ((", " 1))"], text), @r"
        (declare-fun a (Int) Int)
        (assert (forall ((b Int)) (! true :pattern ((a 1)))))
        ");
}

#[test]
fn unused_datatypes_constructors_and_fields_go() {
    let text = "(declare-datatypes ((List 0) (Pair 0)) (((nil) (cons (head Int) (tail List))) \
                ((pair (left List) (right Int)))))(declare-fun list () List)\
                (assert ((_ is cons) list))(check-sat)";
    insta::assert_snapshot!(keeping(&["(_ is"], text), @r"
        (declare-datatypes ((a 0)) (((b))))
        (declare-fun c () a)
        (assert ((_ is b) c))
        ");
}

#[test]
fn text_that_only_looks_like_a_term_stays() {
    let text = "(declare-sort S 0)(set-info :x ((!) (let (a) b) (forall)))";
    assert!(keeping(&["declare-sort", "(!)"], text).contains("(!)"));
}
