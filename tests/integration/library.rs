//! The names at the crate's root, on real solvers.

use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use mulstringfuzz::{Fuzzer, Interrupt, ParseOptions, Reducer, Sample, Script, Triager, parse};

use crate::support::folder::{Folder, has};
use crate::support::regressions::GIVES_UP_ON_STRINGS;
use crate::support::timing::users_limit_for;

/// cvc5 1.4.2 loops on the first assertion.
const SLOW: &str = r#"(declare-const x Int) (declare-const y String)
    (assert (str.in_re (str.from_int x) (re.+ (str.to_re "a")))) (assert (str.prefixof "a" y)) (check-sat)"#;

fn script() -> Script {
    parse(SLOW, "slow", &ParseOptions::default()).expect("a script")
}

#[test]
fn a_reduction_keeps_a_closures_property_and_returns_its_error() {
    let has_prefix = |it: &Script| Ok(it.operator_counts().contains_key("str.prefixof"));
    let reduced = Reducer::new().run(&script(), has_prefix).expect("a reduction");
    assert_eq!(reduced.operator_counts().into_keys().collect::<Vec<_>>(), ["str.prefixof"]);

    let calls = AtomicU32::new(0);
    let fails_later = |_: &Script| {
        anyhow::ensure!(calls.fetch_add(1, Ordering::Relaxed) < 1, "the disk is full");
        Ok(true)
    };
    has(
        &Reducer::new().run(&script(), fails_later).expect_err("an error").to_string(),
        &["the disk is full"],
    );
    has(
        &Reducer::new().run(&script(), |_| Ok(false)).expect_err("an error").to_string(),
        &["not have the property"],
    );
}

#[test]
fn a_triage_returns_each_cause_with_its_script_and_report() {
    let script = format!("(declare-const spare Int)(assert (> spare 7)){GIVES_UP_ON_STRINGS}");
    let folder = Folder::new(&script, &["z3@5.4.2", "z3@5.5.0"]);
    let limit = users_limit_for("z3@5.4.2", &script);
    let triager = Triager::new("z3@5.5.0", "z3@5.4.2").limit(limit).solver_budget(60 * limit);
    let defects = triager.run([folder.path("a.smt2")], folder.path("out")).expect("a triage");
    assert_eq!(defects.iter().map(|it| it.number).collect::<Vec<_>>(), [1]);
    has(&defects[0].cause, &["`str.contains`"]);
    assert!(defects[0].report.is_file());

    let operators = defects[0].script.operator_counts();
    assert!(operators.contains_key("str.contains") && !operators.contains_key(">"));
}

#[test]
#[ignore = "a long check"]
fn an_added_objective_is_asked_and_a_run_goes_on_only_with_it() {
    static ASKED: AtomicU32 = AtomicU32::new(0);
    fn counted(sample: &Sample<'_>) -> f64 {
        ASKED.fetch_add(1, Ordering::Relaxed);
        sample.measured.complexity
    }
    let folder = Folder::new("", &["z3@5.4.2"]);
    folder.link("same", "z3@5.4.2");
    let plain = Fuzzer::new(&folder.path("same").to_string_lossy(), "z3@5.4.2")
        .limit(Duration::from_millis(500))
        .generations(1)
        .jobs(NonZeroUsize::MIN);
    let (fuzzer, run) = (plain.clone().objective("large", counted), folder.path("run"));

    let outcome = fuzzer.run(&run).expect("a run");
    assert_eq!((outcome.summary.variant.as_str(), outcome.summary.generations), ("work", 1));
    assert!(ASKED.load(Ordering::Relaxed) >= 40);

    has(&plain.resume(&run).expect_err("a refusal").to_string(), &["\"large\""]);
    has(&folder.ends(2, "fuzz --resume run"), &["\"large\""]);
    assert_eq!(
        fuzzer.clone().generations(2).resume(&run).expect("it goes on").summary.generations,
        2
    );

    let refused = fuzzer.variant("diverse").interrupt(&Interrupt::new()).run(folder.path("other"));
    has(&refused.expect_err("a refusal").to_string(), &["does not breed by objectives"]);
    assert!(!folder.path("other").exists());
}
