use std::time::Duration;

use super::*;
use crate::defects::oracle::judge::{Judge, RunLog};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::scripted::{Scripted, Simulated};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

const LIMIT: Duration = Duration::from_secs(5);
const SCRIPT: &str = "(declare-const first Bool)(assert first)(check-sat)";

const SAT: Scripted = Scripted::new("sat", |_| Answer::Sat).taking(0.05).ignoring_seeds();
const UNSAT: Scripted = Scripted::new("unsat", |_| Answer::Unsat).taking(0.05);
const HANGS: Scripted = Scripted::new("hangs", |_| Answer::Timeout).ignoring_seeds();
const GIVES_UP: Scripted = Scripted::new("gives up", |_| Answer::Unknown(String::new()));
const CRASHES: Scripted = Scripted::new("crashes", |_| Answer::Crash("signal 11".to_owned()));
const REFUSES: Scripted = Scripted::new("refuses", |_| Answer::Rejected("no".to_owned()));
const KILLED: Scripted = Scripted::new("killed", |_| Answer::Killed);

fn judge_in(log: Option<&RunLog>, text: &str, solvers: Pair<&dyn Prover>) -> Outcome {
    let script = Script::read(text);
    let interrupt = Interrupt::new();
    let judge = Judge::new(&interrupt).with_log(log);
    let comparer = Comparer { solvers, limit: LIMIT, judge, compares_rates: true };

    let mut outcome = Outcome::default();
    for round in Round::list_up_to(LIMIT) {
        if outcome.verdict == Verdict::Unsettled {
            outcome = comparer.compare(&script, round).expect("nothing is started");
        }
    }
    outcome
}

fn judge_text(text: &str, target: Scripted, reference: Scripted) -> Outcome {
    judge_in(
        None,
        text,
        Pair { target: &target.keeping_limits(), reference: &reference.keeping_limits() },
    )
}

fn judge(target: Scripted, reference: Scripted) -> Outcome {
    judge_text(SCRIPT, target, reference)
}

#[test]
fn each_kind_of_difference_has_its_verdict_and_only_the_targets_faults_are_regressions() {
    let cases = [
        (SAT, SAT.taking(0.4), Verdict::Same, false),
        (HANGS, HANGS, Verdict::Same, false),
        (HANGS, GIVES_UP, Verdict::Same, false),
        (HANGS, SAT, Verdict::Lost, true),
        (GIVES_UP, SAT.taking(4.0), Verdict::Lost, true),
        (SAT, HANGS, Verdict::Won, false),
        (SAT.taking(0.5), SAT, Verdict::Slower, true),
        (SAT, SAT.taking(0.5), Verdict::Faster, false),
        (UNSAT, SAT, Verdict::Opposite, true),
        (CRASHES, SAT, Verdict::Crash, true),
        (CRASHES, CRASHES, Verdict::Crash, false),
        (SAT, CRASHES, Verdict::Crash, false),
        (REFUSES, SAT, Verdict::Refused, true),
        (HANGS, REFUSES, Verdict::Refused, false),
        (KILLED, SAT, Verdict::Unsettled, true),
        (SAT, KILLED, Verdict::Unsettled, false),
        (REFUSES, CRASHES, Verdict::Crash, true),
    ];

    for (target, reference, verdict, is_regression) in cases {
        let outcome = judge(target, reference);
        assert_eq!(outcome.verdict, verdict, "{target:?} against {reference:?}");
        assert_eq!(outcome.is_regression(), is_regression, "{target:?} against {reference:?}");
    }
}

#[test]
fn a_difference_that_another_name_removes_or_that_is_near_the_limit_is_unstable() {
    let by_name = |text: &str| if text.contains("first") { Answer::Timeout } else { Answer::Sat };
    let outcome = judge(Scripted::new("new", by_name).ignoring_seeds(), SAT);
    assert_eq!(outcome.verdict, Verdict::Unstable);
    assert_eq!(
        outcome.detail,
        "of 2 renamings and orders, new succeeds on 2 and sat on 2 within 5.00 s (p = 1.000)"
    );

    assert_eq!(judge(HANGS, SAT.taking(4.0)).verdict, Verdict::Unstable);
}

#[test]
fn a_drop_in_the_rate_of_success_is_a_regression_although_the_reference_fails_too() {
    // The script's own `:timeout` ends these runs long before our limit.
    let target = Simulated::new(|_| (Answer::Timeout, 0.5));
    let reference = Simulated::new(|question| match question.seed {
        Some(1) => (Answer::Timeout, 0.5),
        _ => (Answer::Unsat, 0.05),
    });

    let outcome = judge_in(None, SCRIPT, Pair { target: &target, reference: &reference });

    assert_eq!(outcome.verdict, Verdict::Lost);
    assert!(outcome.detail.starts_with("of 10 random seeds"), "{}", outcome.detail);
    assert!(outcome.detail.contains("succeeds on 0 and"), "{}", outcome.detail);
}

#[test]
fn a_log_that_loses_one_query_is_lost_although_nobody_decides_its_warm_up() {
    let unknown = |_: &str| Answer::Unknown(String::new());
    let old = Scripted::new("old", unknown).printing("unknown\nunsat\nunsat\n");
    let new = Scripted::new("new", unknown).printing("unknown\nunknown\nunsat\n");
    let log = "(check-sat)(check-sat)(check-sat)";

    let outcome = judge_text(log, new, old);
    assert_eq!((outcome.verdict, &*outcome.detail), (Verdict::Lost, "check-sat 2 of 3"));

    let runs = judge_text(log, old, old).runs.expect("runs");
    assert!(runs.target.solves_as_much_as(&runs.reference));
}

#[test]
fn queries_that_neither_solver_reaches_are_not_the_same() {
    let stuck = HANGS.printing("sat\n");

    let outcome = judge_text(&"(check-sat)".repeat(4), stuck, stuck);
    assert_eq!(outcome.verdict, Verdict::Unsettled);
    assert_eq!(outcome.detail, "time or memory runs out before the last 2 check-sats of 4");
    assert_eq!(judge_text(&"(check-sat)".repeat(2), stuck, stuck).verdict, Verdict::Same);
}

#[test]
fn optima_are_answers() {
    let script = "(declare-const n Int)(maximize n)(check-sat)(get-objectives)";
    let seven = SAT.printing("sat\n(objectives (n 7))");
    let compare = |output| judge_text(script, SAT.printing(output), seven);

    let other = compare("sat\n(objectives (n (- 1)))");
    assert_eq!(other.verdict, Verdict::Opposite);
    assert_eq!(other.detail, "the optimum of n is -1 against 7");

    let equal = compare("sat\n(objectives (n 7.0))");
    assert_eq!((equal.verdict, equal.notes.len()), (Verdict::Same, 0));
    assert_eq!(
        compare("sat\n").notes,
        ["the optima are not compared: one is missing, inexact, or of a Pareto front"]
    );
}

#[test]
fn a_command_that_only_the_new_version_refuses_is_a_regression() {
    let refuses_model = |text: &str| {
        if text.contains("get-model") { Answer::Rejected("no".to_owned()) } else { Answer::Sat }
    };
    let script = format!("{SCRIPT}(get-model)");
    let compare = |name| judge_text(&script, Scripted::new(name, refuses_model), SAT);

    let upgrade = compare("sat@2");
    assert_eq!(upgrade.detail, "sat@2 refuses a command: no; without that: same");
    assert!(upgrade.verdict == Verdict::Refused && upgrade.is_regression());

    let other_solver = compare("other");
    assert_eq!((other_solver.verdict, other_solver.notes.len()), (Verdict::Same, 1));
}

#[test]
fn an_answer_that_only_one_solver_gives_is_checked() {
    const HOLDS: Scripted =
        Scripted::new("holds", |_| Answer::Sat).printing("sat\n((define-fun n () Int 123456))");
    const FAILS: Scripted = SAT.printing("sat\n((define-fun n () Int 0))");
    const AGREES: Scripted = Scripted::new("agrees", |_| Answer::Unsat);
    const HARD: &str = "(declare-const n Int)(assert (= (* 2 n) 246912))(check-sat)";

    let cases: [(_, _, _, &[&dyn Prover], _, _); 10] = [
        (HARD, HOLDS, HANGS, &[], Verdict::Won, "its model holds"),
        (HARD, FAILS, HANGS, &[], Verdict::Wrong, "its model is wrong"),
        (HARD, UNSAT, HANGS, &[&UNSAT], Verdict::Won, "no check confirms"),
        (HARD, UNSAT, HANGS, &[&GIVES_UP, &AGREES], Verdict::Won, "agrees agrees"),
        (HARD, UNSAT, HANGS, &[&HOLDS], Verdict::Wrong, "a model of holds"),
        (HARD, UNSAT, HANGS, &[&SAT], Verdict::Opposite, "but sat says sat"),
        (HARD, UNSAT, HANGS, &[&FAILS], Verdict::Won, "no check confirms"),
        (HARD, HANGS, FAILS, &[], Verdict::Lost, "its model is wrong"),
        (SCRIPT, UNSAT, HANGS, &[], Verdict::Wrong, "small values"),
        (SCRIPT, HANGS, UNSAT, &[], Verdict::Wrong, "small values"),
    ];

    for (text, target, reference, helpers, verdict, reason) in cases {
        let solvers = Pair::<&dyn Prover> { target: &target, reference: &reference };
        let checker = Checker { solvers, helpers, limit: LIMIT, interrupt: &Interrupt::new() };
        let mut outcome = judge_text(text, target, reference);
        let is_win = outcome.verdict == Verdict::Won;

        let check = checker.check(&Script::read(text), &outcome).expect("nothing is started");
        outcome.apply_check(check.expect("an answer"));
        assert_eq!(outcome.verdict, verdict, "{reason}");
        let is_excused = if is_win { Verdict::Won } else { Verdict::Wrong };
        assert_eq!(outcome.is_regression(), verdict != is_excused, "{reason}");

        let row = Row { outcome, ..Row::default() };
        assert!(row.describe().contains(reason), "{}", row.describe());
        let seconds = row.solving_seconds().expect("runs");
        assert_eq!(seconds.target.or(seconds.reference).is_some(), !verdict.is_suspect());
    }
}

#[test]
fn a_wrong_answer_of_the_reference_excuses_no_later_one_of_the_target() {
    let text = "(declare-const n Int)(assert (= n 7))(check-sat)(check-sat)";
    let mut outcome = judge_text(text, SAT.printing("sat\nunsat"), SAT.printing("unsat\nsat"));

    // Each query by itself gets a model from both.
    let alone = SAT.printing("sat\n((define-fun n () Int 7))");
    let solvers = Pair::<&dyn Prover> { target: &alone, reference: &alone };
    let checker = Checker { solvers, helpers: &[], limit: LIMIT, interrupt: &Interrupt::new() };
    let check = checker.check(&Script::read(text), &outcome).expect("nothing is started");

    outcome.apply_check(check.expect("a model"));
    assert!(outcome.is_regression(), "{outcome:?}");
}

#[test]
fn a_form_whose_run_is_killed_confirms_nothing() {
    let by_name =
        |text: &str| if text.contains("first") { Answer::Timeout } else { Answer::Killed };
    let outcome = judge(Scripted::new("new", by_name).ignoring_seeds(), SAT);
    assert_eq!(outcome.verdict, Verdict::Unsettled);
    assert!(!outcome.is_regression());
}

#[test]
fn the_runs_of_a_build_are_used_again_unless_it_is_stale() {
    let folder = tempfile::tempdir().expect("a folder");
    let judge_with = |stale: &[&str], target: Scripted| {
        let log = SavedLog::open(folder.path(), stale).expect("a log");
        let reference = Scripted::new("old", |_| Answer::Sat).taking(0.05);
        log.add_build(&target, "new");
        log.add_build(&reference, "old");

        let outcome =
            judge_in(Some(&log.runs), SCRIPT, Pair { target: &target, reference: &reference });
        log.save().expect("a file");
        outcome.verdict
    };

    assert_eq!(judge_with(&[], HANGS), Verdict::Lost);
    assert_eq!(judge_with(&[], SAT), Verdict::Lost);
    assert_eq!(judge_with(&["new"], SAT), Verdict::Same);
    assert_eq!(judge_with(&[], HANGS), Verdict::Same);
}

#[test]
fn limits_rise_in_rounds() {
    let timing = |seconds| Round::Timing(Duration::from_secs(seconds));
    assert_eq!(Round::list_up_to(LIMIT), [Round::Screening, timing(5)]);
    assert_eq!(Round::list_up_to(20 * LIMIT), [Round::Screening, timing(2), timing(100)]);
}

#[test]
fn a_cut_trial_of_an_option_counts_only_with_a_verdict_on_each_loss() {
    let compare = |verdicts: [Verdict; 2]| {
        let row = |(name, verdict): (&str, Verdict)| Row {
            name: name.to_owned(),
            outcome: Outcome { verdict, ..Outcome::default() },
            ..Row::default()
        };
        let rows = ["lost", "hard"].into_iter().zip(verdicts).map(row).collect();
        Compared::new(Pair { target: "new", reference: "old" }, LIMIT, rows, Vec::new())
    };
    let losses = compare([Verdict::Lost, Verdict::Same]).name_losses();

    assert!(compare([Verdict::Won, Verdict::Unsettled]).has_settled(&losses));
    assert!(!compare([Verdict::Unsettled, Verdict::Same]).has_settled(&losses));
}

#[test]
fn the_screen_has_counts_scores_and_what_is_worse() {
    let row = |name: &str, target, reference| {
        let outcome = judge(target, reference);
        Row {
            name: name.to_owned(),
            regression: outcome.is_regression(),
            outcome,
            ..Row::default()
        }
    };
    let rows = vec![
        row("easy", SAT, SAT),
        row("<b>|lost", HANGS, SAT),
        row("foreign", SAT, REFUSES),
        row("wrong", UNSAT, SAT),
        row("won", SAT.taking(1.02), HANGS),
        row("quick", SAT, SAT),
    ];

    let solvers = Pair { target: "new", reference: "old" };
    let compared = Compared::new(solvers, LIMIT, rows, Vec::new());
    insta::assert_snapshot!(compared.counts_text() + &compared.causes_text(), @r"
    # new against old on 6 queries

    | opposite | lost | slower | same | faster | won | unstable | refused |
    | -------: | ---: | -----: | ---: | -----: | --: | -------: | ------: |
    |        1 |    1 |      0 |    2 |      0 |   1 |        0 |       1 |

    | solver | solved | PAR-2 |
    | --- | ---: | ---: |
    | new (target) | 4 | 11.2 s |
    | old (reference) | 4 | 10.2 s |

    The scores cover 5 queries, without the refused and unsettled ones. PAR-2 sums their CPU times, with twice the limit of 5 s if unsolved.

    ## Wrong or opposite answers, and crashes

    | query | verdict | target | reference | |
    | --- | --- | ---: | ---: | --- |
    | `wrong` | opposite | unsat 0.05 s | sat 0.05 s |  |

    ## 1 other regression

    | query | verdict | target | reference | |
    | --- | --- | ---: | ---: | --- |
    | `<b>\|lost` | lost | timeout 5.00 s | sat 0.05 s |  |
    ");
}
