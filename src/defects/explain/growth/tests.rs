//! Tests of growth on scripted solvers: which sizes are asked, when it stops, and which law is
//! found.

use super::*;
use crate::defects::explain::fit::Form;
use crate::defects::oracle::prover::Question;
use crate::defects::oracle::scripted::Simulated;
use msf_smt::smtlib::term::TermId;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

const LIMIT: Duration = Duration::from_secs(5);
/// What every run costs beyond its work.
const START: f64 = 0.02;

/// A solver whose work is a function of the characters of the script's string literals.
fn solver(name: &'static str, work: fn(f64) -> f64) -> Simulated {
    let rule = move |question: &Question<'_>| {
        let script = question.script.compacted();
        let characters: usize = (0..script.terms.len() as u32)
            .map(TermId)
            .filter(|&term| script.terms.sort(term) == msf_smt::smtlib::sort::Sort::STRING)
            .map(|term| script.terms.text(term).len())
            .sum();

        let is_trivial = script.assertions().next().is_none();
        (Answer::Sat, START + if is_trivial { 0.0 } else { work(characters as f64) })
    };
    Simulated::new(rule).with_name(name)
}

fn growth(target: &Simulated, reference: &Simulated, budget: u64) -> Growth {
    let text = "(declare-fun s () String)\n(assert (= s \"abcdefgh\"))\n(check-sat)\n";
    let script = Script::read(text);
    let pool = rayon::ThreadPoolBuilder::new().num_threads(2).build().expect("threads");
    let scaling = Scaling {
        target,
        reference,
        limit: LIMIT,
        budget: Duration::from_secs(budget),
        pool: &pool,
    };
    scaling.measure(&script, Judge::new(&Interrupt::new())).expect("no interrupt")
}

fn along(growth: &Growth, dimension: Dimension) -> &Along {
    growth
        .dimensions
        .iter()
        .find(|along| along.dimension == dimension)
        .expect("the instance has it")
}

#[test]
fn a_quadratic_is_found_and_nothing_is_asked_beyond_two_timeouts() {
    let target = solver("target", |size| {
        assert_ne!(size, 64.0);
        0.01 * size * size
    });
    let reference = solver("reference", |_| 0.001);
    let growth = growth(&target, &reference, 1000);
    assert!((growth.trivial_seconds - START).abs() < 1e-12);
    assert_eq!(growth.dimensions.len(), 2, "lengths and assertions: {growth:?}");
    let lengths = along(&growth, Dimension::StringLengths);
    let sizes: Vec<f64> = lengths.points.iter().map(|point| point.size).collect();
    assert_eq!(
        sizes,
        [0.0, 2.0, 4.0, 6.0, 8.0, 12.0, 16.0, 24.0, 32.0],
        "5 s are used up at 24 and 32"
    );
    let Law::Fitted(fit) = &lengths.law else { panic!("{:?}", lengths.law) };
    // At 0 and 2 characters the work is within the noise.
    assert_eq!((fit.form, fit.points), (Form::Polynomial, 5));
    assert!(
        (fit.rate - 2.0).abs() < 1e-6 && fit.low <= fit.rate && fit.rate <= fit.high,
        "{fit:?}"
    );
    assert!(fit.exceeded_at.is_empty());
}

#[test]
fn a_steep_rise_gets_sizes_between_the_usual_ones() {
    let target = solver("target", |size| 0.02 * size.powi(3));
    let growth = growth(&target, &solver("reference", |_| 0.0), 1000);

    let lengths = along(&growth, Dimension::StringLengths);
    assert!(lengths.points.iter().map(|it| it.size).eq([0.0, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0]));
    assert!(matches!(&lengths.law, Law::Fitted(fit) if (fit.rate - 3.0).abs() < 1e-6));
}

#[test]
fn slow_everywhere_stops_at_once() {
    let target = solver("target", |_| 100.0);
    let growth = growth(&target, &solver("reference", |_| 0.0), 1000);
    let lengths = along(&growth, Dimension::StringLengths);
    let factors: Vec<f64> = lengths.points.iter().map(|point| point.factor).collect();
    assert_eq!(factors, [0.0, 0.25, 1.0], "two timeouts, and the instance itself, which is known");
    assert_eq!((&lengths.law, lengths.budget_ended), (&Law::SlowAtEverySize, false));
    let point = &lengths.points[0];
    assert!(point.target.ran_out && point.target.result == "timeout" && !point.reference.ran_out);
}

#[test]
fn fast_everywhere_and_a_single_step_are_no_law() {
    let fast = growth(&solver("target", |_| 0.001), &solver("reference", |_| 0.0), 1000);
    assert!(fast.dimensions.iter().all(|along| along.law == Law::FastAtEverySize), "{fast:?}");
    let step = solver("target", |size| if size > 4.0 { 100.0 } else { 0.5 });
    let step = growth(&step, &solver("reference", |_| 0.0), 1000);
    assert_eq!(along(&step, Dimension::StringLengths).law, Law::TooFewPoints { usable: 2 });
}

#[test]
fn the_budget_ends_the_measurement() {
    let target = solver("target", |_| 2.0);
    // Of 10 s the script takes 2.06 s; each dimension has 3.97 s, and a run that has begun is
    // finished.
    let growth = growth(&target, &solver("reference", |_| 0.02), 10);
    for along in &growth.dimensions {
        assert!(along.budget_ended);
        let run = along.points.iter().filter(|point| point.factor != 1.0).count();
        assert_eq!(run, 2, "{along:?}");
    }
}

#[test]
fn all_dimensions_together_exceed_the_budget_by_one_run_at_most() {
    // Of 9 s the script takes 8 s. The reference's run on the first copy uses up the rest.
    let growth = growth(&solver("target", |_| 4.0), &solver("reference", |_| 4.0), 9);

    assert!(growth.dimensions.len() > 1);
    for along in &growth.dimensions {
        assert!(along.budget_ended && along.points.iter().all(|point| point.factor == 1.0));
    }
}

#[test]
fn a_target_that_is_its_own_reference_runs_once_on_each_size() {
    let reference = solver("solver", |_| 0.001);
    let growth = growth(&solver("solver", |_| 0.001), &reference, 1000);
    assert!(reference.take_asked().is_empty());
    let points = &along(&growth, Dimension::StringLengths).points;
    assert!(points.len() > 1 && points.iter().all(|point| point.target == point.reference));
}
