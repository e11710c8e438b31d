use super::*;
use crate::defects::oracle::scripted::Simulated;

const LIMIT: Duration = Duration::from_secs(4);

/// What a solver answers, and in how many CPU seconds.
type Answering = fn(&Question<'_>) -> (Answer, f64);

fn judged(
    target: &Simulated,
    reference: &Simulated,
    settings: SlowSettings,
    rigour: Rigour,
) -> Judgement {
    let meter = Meter::default();
    let slow = Slow::new(target, reference, settings, &meter);
    slow.judge(&Script::new(), rigour, &Interrupt::new()).expect("it is judged")
}

fn hanging() -> Simulated {
    Simulated::new(|question| (Answer::Timeout, question.limit.as_secs_f64()))
}

fn quick() -> Simulated {
    Simulated::new(|_| (Answer::Sat, 0.01))
}

#[test]
fn looks_take_a_part_of_the_limit_and_milestones_more_than_the_whole() {
    let (target, reference) = (hanging(), quick());
    for (rigour, limit) in [
        (Rigour::Look, Duration::from_secs(1)),
        (Rigour::Input, LIMIT),
        (Rigour::Whole, Duration::from_millis(4800)),
    ] {
        assert_eq!(judged(&target, &reference, SlowSettings::new(LIMIT), rigour), Judgement::Holds);
        assert_eq!(target.take_asked(), [(limit, None, false)]);
        assert_eq!(reference.take_asked(), [(LIMIT / 10, None, false)]);
    }
}

#[test]
fn distrust_makes_looks_longer_up_to_the_limit() {
    let (target, reference, meter) = (hanging(), quick(), Meter::default());
    let slow = Slow::new(&target, &reference, SlowSettings::new(LIMIT), &meter);
    let mut limits = Vec::new();
    for _ in 0..4 {
        slow.judge(&Script::new(), Rigour::Look, &Interrupt::new()).expect("it is judged");
        limits.extend(target.take_asked().iter().map(|(limit, ..)| limit.as_secs()));
        slow.distrust();
    }
    assert_eq!(limits, [1, 2, 4, 4]);
    assert_eq!((meter.spent().solver_calls, meter.spent().slow_runs), (8, 4));
}

#[test]
fn the_target_is_not_asked_about_what_the_reference_does_not_answer() {
    let references: [Answering; 3] = [
        |_| (Answer::Sat, 0.41),
        |_| (Answer::Unknown(String::new()), 0.01),
        |_| (Answer::Rejected("(error \"x\")".into()), 0.01),
    ];
    for reference in references {
        let target = hanging();
        let judgement =
            judged(&target, &Simulated::new(reference), SlowSettings::new(LIMIT), Rigour::Look);
        assert_eq!((judgement, target.take_asked()), (Judgement::Fails, vec![]));
    }
}

#[test]
fn status_and_model_are_kept_where_they_must_be() {
    let settings = SlowSettings { status: Some(Answer::Unsat), ..SlowSettings::new(LIMIT) };
    assert_eq!(judged(&hanging(), &quick(), settings, Rigour::Look), Judgement::Fails);
    let checked = SlowSettings { check_models: true, ..SlowSettings::new(LIMIT) };
    let refutes = || {
        Simulated::new(|question| {
            if question.check_model {
                (Answer::InvalidModel("wrong".into()), 0.02)
            } else {
                (Answer::Sat, 0.01)
            }
        })
    };
    assert_eq!(judged(&hanging(), &refutes(), checked.clone(), Rigour::Whole), Judgement::Fails);
    assert_eq!(
        judged(&hanging(), &refutes(), checked.clone(), Rigour::Input),
        Judgement::Holds,
        "it is as it is"
    );
    let cannot = Simulated::new(|question| {
        if question.check_model { (Answer::Crash("no".into()), 0.02) } else { (Answer::Sat, 0.01) }
    });
    assert_eq!(
        judged(&hanging(), &cannot, checked, Rigour::Whole),
        Judgement::Holds,
        "nothing is refuted"
    );
}

#[test]
fn robustness_is_counted_in_seeds_and_no_more_than_needed() {
    let robust = |at_least| SlowSettings {
        robustness: Some(Robustness { seeds: 8, at_least }),
        ..SlowSettings::new(LIMIT)
    };
    // Slow on even seeds, and on its own.
    let target = || {
        Simulated::new(|question| match question.seed {
            Some(seed) if seed % 2 == 1 => (Answer::Sat, 0.5),
            _ => (Answer::Timeout, question.limit.as_secs_f64()),
        })
    };
    let four = target();
    assert_eq!(judged(&four, &quick(), robust(3), Rigour::Whole), Judgement::Holds);
    assert_eq!(four.take_asked().len(), 1 + 5, "the third slow seed is number 4");
    let five = target();
    assert_eq!(judged(&five, &quick(), robust(5), Rigour::Whole), Judgement::Fails);
    assert_eq!(
        judged(&five, &quick(), robust(5), Rigour::Look),
        Judgement::Holds,
        "looks do not ask"
    );
}

#[test]
fn a_target_that_answers_is_told_from_one_that_gives_up() {
    let answers = Simulated::new(|_| (Answer::Unsat, 0.1));
    let settings = || SlowSettings::new(LIMIT);
    assert_eq!(judged(&answers, &quick(), settings(), Rigour::Look), Judgement::TargetAnswers);
    let gives_up = Simulated::new(|_| (Answer::Unknown(String::new()), 0.1));
    assert_eq!(judged(&gives_up, &quick(), settings(), Rigour::Look), Judgement::Fails);
}
