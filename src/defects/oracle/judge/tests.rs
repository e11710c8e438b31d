use proptest::prelude::*;

use super::thresholds::{slower_than, still_slower_than};
use super::*;
use crate::defects::oracle::scripted::Scripted;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;

const SECOND: Duration = Duration::from_secs(1);
const QUICK: Scripted = Scripted::new("quick", |_| Answer::Sat).keeping_limits();
const SLOW: Scripted = Scripted::new("slow", |_| Answer::Sat).taking(3.0).keeping_limits();

/// Lets `steps` ask about a script with so many queries, and counts the runs that are made.
fn count_runs(queries: usize, steps: impl FnOnce(Judge<'_>, &Script) -> Result<()>) -> u64 {
    let script = parse(&"(check-sat)".repeat(queries), "", &ParseOptions::default());
    let interrupt = Interrupt::new();
    let log = RunLog::default();
    let meter = Meter::default();

    let judge = Judge::new(&interrupt).with_log(&log).with_meter(&meter, &SLOW);
    steps(judge, &script.expect("a script")).expect("no interrupt");
    meter.spent().solver_calls
}

#[test]
fn a_run_serves_each_limit_whose_result_follows_from_it() {
    let with_limits = |queries, limits: &[u32]| {
        count_runs(queries, |judge, script| {
            for &limit in limits {
                let run = judge.run(&SLOW, script, limit * SECOND)?;
                assert_eq!([run.is_solved(), run.has_run_out()], [limit > 3, limit < 3]);
            }
            Ok(())
        })
    };

    assert_eq!(with_limits(1, &[5, 9, 4, 2, 1]), 1);
    assert_eq!(with_limits(1, &[1, 1, 2, 1, 5]), 3);
    assert_eq!(with_limits(2, &[2, 2, 1]), 2, "a shorter run may be stuck in an earlier query");
}

#[test]
fn a_killed_run_and_an_intended_repeat_are_made_again() {
    let killed = Scripted::new("killed", |_| Answer::Killed);
    let runs = count_runs(1, |judge, script| {
        for judge in [judge, judge, judge.without_log()] {
            judge.run(&killed, script, SECOND)?;
            judge.run(&QUICK, script, SECOND)?;
        }
        Ok(())
    });
    assert_eq!(runs, 3 + 2);
}

#[test]
fn the_tests_for_luck_share_their_runs() {
    let strengths = [
        (Strength::Strict { better_limit: SECOND }, 3),
        (Strength::Quick, 2),
        (Strength::Statistical { least_forms: 0 }, 4),
        (Strength::Statistical { least_forms: 10 }, 10),
    ];

    let runs = count_runs(1, |judge, script| {
        let difference = Difference::new(script, &SLOW, &QUICK, still_slower_than(0.1));
        for (strength, forms) in strengths {
            let tested = judge.test_for_luck(&difference, strength)?;
            assert_eq!(tested.trials.iter().filter(|it| it.shows_difference).count(), forms);
            assert_eq!(tested.counts.significant, forms >= 4);
        }
        Ok(())
    });
    assert_eq!(runs, 2 * 10);
}

#[test]
fn each_symptom_is_confirmed_by_its_own_runs() {
    let run = |answer, cpu_seconds, megabytes: u64| Timed {
        answer,
        cpu_seconds,
        wall_seconds: cpu_seconds,
        peak_memory_bytes: megabytes * 1_000_000,
    };
    let reference = run(Answer::Sat, 0.1, 200);

    for (target, expected) in [
        (run(Answer::Timeout, 4.0, 3000), Some(Symptom::NoAnswer)),
        (run(Answer::Sat, 1.0, 1999), Some(Symptom::Slower)),
        (run(Answer::Unknown(String::new()), 0.1, 1), Some(Symptom::GivesUp)),
        (run(Answer::Sat, 0.5, 2000), Some(Symptom::Memory)),
        (run(Answer::MemoryOut, 0.5, 2000), Some(Symptom::Memory)),
        (run(Answer::Sat, 0.9, 1), None),
        (run(Answer::Unsat, 3.0, 3000), None),
    ] {
        let symptom = Symptom::confirm(&target, &reference, 4 * SECOND, Some(SECOND));
        assert_eq!(symptom, expected, "{target:?}");
    }
}

#[test]
fn the_thresholds_are_those_of_the_manual() {
    let milliseconds = |source| {
        let it = Thresholds { source, limit: 2 * SECOND, confirm_limit: 3 * SECOND };
        let of_reference = [it.reference_limit(), it.fit_reference_limit(0.25)];
        let of_forms = [it.short_limit(), it.trial_limit(0.25), it.form_limit(0.01)];
        let of_target = [it.slower_limit(1.0), it.reduction_limit(1.0)];
        let all = of_reference.into_iter().chain(of_forms).chain(of_target);
        all.map(|time| time.as_millis()).collect::<Vec<_>>()
    };

    assert_eq!(milliseconds(Source::Search), [200, 200, 500, 1000, 250, 10_000, 2400]);
    assert_eq!(milliseconds(Source::User), [1500, 750, 500, 700, 250, 3300, 3600]);
    assert_eq!(milliseconds(Source::Comparison), [2000, 750, 500, 700, 250, 2200, 3600]);
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: prop::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn what_a_comparison_calls_slower_passes_every_later_threshold(seconds in 0.0..10.0) {
        let limit = still_slower_than(seconds);
        let it = Thresholds { source: Source::Comparison, limit, confirm_limit: 60 * SECOND };

        for asked in [it.trial_limit(seconds), it.form_limit(seconds), it.slower_limit(seconds)] {
            prop_assert!(seconds < asked.as_secs_f64() && asked <= limit);
        }
        prop_assert!(limit < slower_than(seconds));
        prop_assert!(it.reduction_limit(seconds) > slower_than(seconds));
    }
}
