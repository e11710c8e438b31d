//! Tests of peeling, on a target that is slow wherever one of three patterns occurs.

use super::*;
use crate::defects::known::read;

thread_local!(static MEASURED: std::cell::Cell<usize> = const { std::cell::Cell::new(0) });

/// A target that is slow where one of these patterns occurs; the earlier ones are the simpler ones.
struct Target(Vec<Pattern>);

fn script(assertions: &str) -> Script {
    let text = format!("(declare-const a String)(declare-const b Int){assertions}(check-sat)");
    Script::read(&text)
}

const SLOW: [(&str, &str); 3] = [
    ("(define-fun at ((s String) (n Int)) String (str.at s n))", "(assert (= a (str.at a b)))"),
    ("(define-fun from ((n Int)) String (str.from_int n))", "(assert (= a (str.from_int b)))"),
    ("(define-fun to ((s String)) Int (str.to_int s))", "(assert (= b (str.to_int a)))"),
];

impl Target {
    fn new() -> Self {
        Target(read(&SLOW.map(|(pattern, _)| pattern).concat(), "test").expect("patterns"))
    }

    fn defects(&self, script: &Script) -> Vec<usize> {
        (0..self.0.len()).filter(|&index| self.0[index].occurs(script)).collect()
    }
}

impl Ask for Target {
    type Core = Script;
    type Reason = String;
    type Error = ();

    fn core(
        &self,
        candidate: &Candidate,
        known: &[Pattern],
        _: &[&Script],
    ) -> Result<Reduced<Script, String>, ()> {
        let Some(&simplest) = self.defects(&candidate.script).first() else {
            return Ok(Reduced::Not("the target answers".into()));
        };
        if candidate.script.telling_operators().contains("str.<") {
            return Ok(Reduced::Untried("no time".into()));
        }
        let core = script(SLOW[simplest].1);
        assert!(
            known.iter().all(|pattern| !pattern.occurs(&core)),
            "what is known is out of the way"
        );
        // Nothing is learned of the last.
        let pattern = self.0.get(simplest).filter(|_| simplest < 2).cloned();
        Ok(Reduced::Core(core, pattern.map(Box::new)))
    }

    fn script<'c>(&self, core: &'c Script) -> &'c Script {
        core
    }

    fn left(&self, scripts: &[Script]) -> Result<Vec<Left>, ()> {
        let slow = |script: &Script| !self.defects(script).is_empty();
        Ok(scripts
            .iter()
            .map(|script| if slow(script) { Left::Slow } else { Left::Quick })
            .collect())
    }

    fn explained_by(&self, known: &Pattern) -> String {
        format!("explained by {}", known.name)
    }

    fn size(&self, script: &Script) -> u64 {
        MEASURED.set(MEASURED.get() + 1);
        script.tokens()
    }
}

fn candidates(assertions: &[&str]) -> Vec<Candidate> {
    let candidate = |(index, text): (usize, &&str)| Candidate {
        index,
        script: script(text),
        without: Vec::new(),
    };
    assertions.iter().enumerate().map(candidate).collect()
}

#[test]
fn a_script_with_two_defects_is_both_and_one_that_is_explained_is_not_reduced() {
    let scripts = candidates(&[
        "(assert (= (str.at a b) (str.from_int b)))",
        "(assert (= \"x\" (str.at a b)))",
        "(assert (= \"y\" (str.at (str.++ a \"z\") 1)))",
        "(assert (= a \"quick\"))",
    ]);
    let mut seen = Vec::new();
    let harvest = peel(scripts, &[], Vec::new(), &Target::new(), &mut |defect| {
        seen.push(defect.members.clone());
    })
    .expect("no solver");
    let members: Vec<&[usize]> = harvest.defects.iter().map(|defect| &defect.members[..]).collect();
    assert_eq!(
        members,
        [&[1, 2][..], &[0]],
        "the script with both is left in the queue without the first"
    );
    assert_eq!(seen, [vec![1, 2], vec![0]]);
    assert_eq!(harvest.others, [(3, "the target answers".to_owned())]);
}

#[test]
fn cores_of_one_shape_are_one_defect_where_no_pattern_was_learned() {
    let scripts = candidates(&["(assert (= 1 (str.to_int a)))", "(assert (< b (str.to_int a)))"]);
    let harvest = peel(scripts, &[], Vec::new(), &Target::new(), &mut |_| {}).expect("no solver");
    assert_eq!(harvest.defects.len(), 1);
    assert_eq!((&harvest.defects[0].members[..], harvest.defects[0].twins.len()), (&[0, 1][..], 1));
}

#[test]
fn what_a_run_has_learned_is_not_found_out_again() {
    let scripts = candidates(&[
        "(assert (= \"x\" (str.at a b)))",
        "(assert (= (str.at a b) (str.from_int b)))",
    ]);
    let learned = read(SLOW[0].0, "learned").expect("a pattern").remove(0);
    let found = vec![Found { index: 0, core: script(SLOW[0].1), pattern: Some(learned) }];
    let harvest = peel(scripts, &[], found, &Target::new(), &mut |_| {}).expect("no solver");
    let members: Vec<&[usize]> = harvest.defects.iter().map(|defect| &defect.members[..]).collect();
    assert_eq!(members, [&[0][..], &[1]]);
}

#[test]
fn a_defect_that_a_later_pattern_explains_is_that_one() {
    // Nothing is learned of the first core, and what is learned of the second occurs in it.
    let general = read(SLOW[0].0, "general").expect("a pattern").remove(0);
    let first = Found { index: 1, core: script(SLOW[0].1), pattern: None };
    let mut defects = Vec::new();
    let mut queue: VecDeque<Candidate> =
        candidates(&["(assert (= 1 (str.to_int (str.++ a \"z\"))))"]).into();
    queue[0].without = vec![0];
    let target = Target::new();
    add(first, &mut Vec::new(), &mut defects, &mut queue, &target, &mut |_| {}).expect("no solver");
    let core = script("(assert (= 0 (str.len (str.at a b))))");
    let second = Found { index: 2, core, pattern: Some(general) };
    add(second, &mut Vec::new(), &mut defects, &mut queue, &target, &mut |_| {})
        .expect("no solver");
    assert_eq!(defects.len(), 1);
    assert_eq!((&defects[0].members[..], defects[0].twins[0].0), (&[2, 1][..], 1));
    assert_eq!(queue[0].without, [0], "the place of what the first is now");
}

#[test]
fn what_a_user_knows_is_no_defect() {
    let known = read(SLOW[0].0, "known").expect("a pattern");
    let scripts = candidates(&[
        "(assert (= \"x\" (str.at a b)))",
        "(assert (= (str.at a b) (str.from_int b)))",
    ]);
    let harvest =
        peel(scripts, &known, Vec::new(), &Target::new(), &mut |_| {}).expect("no solver");
    assert_eq!(harvest.others, [(0, "explained by at".to_owned())]);
    assert_eq!(harvest.defects.len(), 1);
    assert!(
        harvest.defects[0].pattern.as_ref().is_some_and(|pattern| pattern.name.as_str() == "from")
    );
}

#[test]
fn a_script_that_there_is_no_time_for_is_not_counted_under_what_was_taken_out_of_it() {
    let scripts = candidates(&[
        "(assert (= a (str.at a b)))",
        "(assert (str.< (str.at a b) (str.from_int b)))",
    ]);
    let harvest = peel(scripts, &[], Vec::new(), &Target::new(), &mut |_| {}).expect("no solver");
    assert_eq!(harvest.defects[0].members, [0]);
    assert_eq!(harvest.others, [(1, "no time".to_owned())]);
}

#[test]
fn a_pattern_that_occurs_only_once_a_later_one_is_taken_out_is_taken_out_too() {
    let symbolic = "(define-fun at ((s String) (n Int)) String (str.at s (! n :not-literal)))";
    let known = read(&[symbolic, SLOW[2].0].concat(), "known").expect("patterns");
    let scripts = candidates(&["(assert (= (str.at a (str.to_int \"1\")) (str.from_int b)))"]);
    assert!(!known[0].occurs(&scripts[0].script));
    let harvest =
        peel(scripts, &known, Vec::new(), &Target::new(), &mut |_| {}).expect("no solver");
    let cores: Vec<&Script> = harvest.defects.iter().map(|defect| &defect.core).collect();
    assert_eq!(cores, [&script(SLOW[1].1)]);
}

#[test]
fn scripts_that_give_no_core_are_measured_once() {
    let all = candidates(&["(assert (str.< a (str.at a b)))"; 200]);
    let harvest = peel(all, &[], Vec::new(), &Target::new(), &mut |_| {}).expect("a harvest");
    assert_eq!((harvest.others.len(), MEASURED.get()), (200, 200));
}
