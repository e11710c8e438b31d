//! The judgements, on times that follow a formula. `tests/integration/growth.rs` has real solvers.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::time::Duration;

use super::function::{Function, is_surely_sat_search};
use super::timer::{SizedScript, Timer};
use super::*;
use crate::defects::explain::stacks::Stacks;
use crate::defects::oracle::judge::{Source, Thresholds};
use crate::defects::oracle::role::Role;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;

const START: f64 = 0.01;
const DEMAND: Demand = Demand(Thresholds {
    source: Source::Search,
    limit: Duration::from_secs(5),
    confirm_limit: Duration::from_secs(20),
});
const USERS_DEMAND: Demand = Demand(Thresholds { source: Source::User, ..DEMAND.0 });

/// The seconds of the target and of the reference at each size. Without `abs`, the target is as
/// quick as the reference.
struct Formulas([fn(f64) -> f64; 2]);

impl Timer for Formulas {
    fn time(&self, role: Role, sized: SizedScript<'_>, limit: f64) -> Result<Measured> {
        let text = sized.template.text(sized.size);
        let role = if text.iter().any(|it| it.contains("abs")) { role } else { Role::Reference };
        let seconds = START + self.0[role as usize](sized.size.into());

        let ran_out = text.is_some() && seconds > limit;
        let solved = text.is_some() && !ran_out;
        let result = if solved { "sat" } else { "timeout" }.to_owned();
        Ok(Measured { result, seconds: seconds.min(limit), ran_out, solved, megabytes: 0 })
    }

    fn sample(&self, sized: SizedScript<'_>, limit: f64) -> Result<(Measured, Stacks)> {
        Ok((self.time(Role::Target, sized, limit)?, sample(&[("main;lookup", 50)])))
    }
}

/// A timer whose runs follow a rule.
struct Ruled<F>(F);

impl<F: Fn(Role, SizedScript<'_>, f64) -> Result<Measured>> Timer for Ruled<F> {
    fn time(&self, role: Role, sized: SizedScript<'_>, limit: f64) -> Result<Measured> {
        self.0(role, sized, limit)
    }

    fn sample(&self, sized: SizedScript<'_>, limit: f64) -> Result<(Measured, Stacks)> {
        Ok((self.time(Role::Target, sized, limit)?, sample(&[("main;lookup", 50)])))
    }
}

fn ruled(rule: impl Fn(Role, SizedScript<'_>, f64) -> Result<Measured>) -> impl Timer {
    Ruled(rule)
}

pub(super) fn sample(folded: &[(&str, u32)]) -> Stacks {
    let mut stacks = Stacks::default();
    for &(stack, count) in folded {
        let names: Vec<String> = stack.split(';').map(str::to_owned).collect();
        (0..count).for_each(|_| stacks.add(&names));
    }
    stacks
}

/// A quadratic target. A theory's function has so many of 100 stacks on a script, and the SAT
/// search has the others.
struct BelowSearch<'a>(&'a dyn Fn(SizedScript<'_>) -> u32);

impl Timer for BelowSearch<'_> {
    fn time(&self, role: Role, sized: SizedScript<'_>, limit: f64) -> Result<Measured> {
        Formulas([quadratic, linear]).time(role, sized, limit)
    }

    fn sample(&self, sized: SizedScript<'_>, limit: f64) -> Result<(Measured, Stacks)> {
        let share = self.0(sized);
        let folded = [("main;sat::check;find_cycle", share), ("main;sat::check", 100 - share)];
        Ok((self.time(Role::Target, sized, limit)?, sample(&folded)))
    }
}

fn script(size: u32) -> Script {
    let line = |index| format!("(assert (or (= (abs x) (+ y {index})) (< y 0)))");
    let assertions: String = (0..size).map(line).collect();
    Script::read(&format!("(declare-const x Int)(declare-const y Int){assertions}(check-sat)"))
}

fn template() -> Template {
    Template::find_in(&script(20)).remove(0).0
}

fn linear(size: f64) -> f64 {
    1e-5 * size
}

fn quadratic(size: f64) -> f64 {
    linear(size) + 1e-6 * size * size
}

fn irregular(size: f64) -> f64 {
    quadratic(size) / if (size as u32).is_power_of_two() { 1.0 } else { 6.0 }
}

/// The law of the template, or why it has none.
fn find_law(demand: Demand, timer: &dyn Timer) -> String {
    let series = Series::measure(&template(), demand, timer);
    series.expect("no error").map_or_else(|why| why, |it| it.law.to_string())
}

fn judge(target: fn(f64) -> f64, reference: fn(f64) -> f64) -> String {
    find_law(DEMAND, &Formulas([target, reference]))
}

#[test]
fn a_series_tells_polynomials_exponentials_and_jumps_apart() {
    assert_eq!(judge(quadratic, linear), "grows as n^2.0");
    assert_eq!(judge(|n| 1e-7 * n.powi(3), linear), "grows as n^3.0");
    assert_eq!(judge(|n| 2e-8 * n.powi(6), linear), "grows as n^6.0");
    assert_eq!(judge(|n| 1e-6 * (n / 500.0).exp2(), |_| 0.0), "grows as 2^(n/500)");
    assert_eq!(judge(|n| 1e-6 * n.exp2(), linear), "grows as 2.0^n");
    assert_eq!(judge(|n| 0.18 + 1e-6 * n.exp2(), |_| 0.0), "grows as 2.0^n");
    assert_eq!(judge(|n| 1e-7 * 3_f64.powf(n), linear), "grows as 3.0^n");
    assert_eq!(judge(|n| if n < 23.0 { 0.0 } else { 9.0 }, linear), "jumps at n = 23");
}

#[test]
fn times_that_are_too_few_or_too_irregular_for_a_law_are_steep() {
    assert_eq!(judge(|n| 1e-11 * 8_f64.powf(n), linear), "grows steeply");
    assert_eq!(judge(irregular, linear), "grows steeply");
}

#[test]
fn a_users_steep_exponential_gets_its_law_on_a_machine_of_any_speed() {
    let formulas = Formulas([|n| 1e-7 * 3_f64.powf(n), linear]);
    for percent in 50..200 {
        let slowness = f64::from(percent) / 100.0;
        let machine = ruled(|role, sized, limit| {
            let run = formulas.time(role, sized, limit / slowness)?;
            Ok(Measured { seconds: slowness * run.seconds, ..run })
        });
        assert_eq!(find_law(USERS_DEMAND, &machine), "grows as 3.0^n", "at {percent} %");
    }
}

#[test]
fn a_users_steep_exponential_gets_its_law_if_every_second_size_is_disturbed_once() {
    let formulas = Formulas([|n| 1e-7 * 3_f64.powf(n), linear]);

    for percent in 50..450 {
        let sizes = RefCell::new(BTreeSet::new());
        let machine = ruled(|role, sized, limit| {
            let is_first = role == Role::Target && sizes.borrow_mut().insert(sized.size);
            let load = if is_first && sized.size % 2 == 0 { 2.5 } else { 1.0 };
            let slowness = load * f64::from(percent) / 100.0;

            let run = formulas.time(role, sized, limit / slowness)?;
            Ok(Measured { seconds: slowness * run.seconds, ..run })
        });

        let law = find_law(USERS_DEMAND, &machine);
        assert!(law.ends_with("^n"), "{law} at {percent} %");
    }
}

#[test]
fn a_users_script_gets_its_law_despite_disturbed_runs_but_none_if_it_is_irregular() {
    // The target's first run at some sizes takes six times as long.
    let sizes = RefCell::new(BTreeSet::new());
    let disturbed = ruled(|role, sized, limit| {
        let is_first = role == Role::Target && sizes.borrow_mut().insert(sized.size);
        let target = if is_first { |n| 6.0 * irregular(n) } else { quadratic };
        Formulas([target, linear]).time(role, sized, limit)
    });

    assert_eq!(find_law(USERS_DEMAND, &disturbed), "grows as n^2.0");
    assert_eq!(find_law(USERS_DEMAND, &Formulas([irregular, linear])), "grows steeply");
}

#[test]
fn a_template_is_enlarged_only_if_the_target_alone_is_slow_at_twice_the_size() {
    let growing = Growing { template: template(), size: 900, ..Growing::default() };
    let enlarge = |target, reference| {
        let larger = growing.enlarge(DEMAND, &Formulas([target, reference])).expect("no error");
        larger.map(|it| it.size)
    };

    assert_eq!(enlarge(quadratic, linear), Some(1800));
    assert_eq!(enlarge(linear, linear), None);
    assert_eq!(enlarge(quadratic, quadratic), None);
}

#[test]
fn a_constant_factor_a_shared_law_and_a_small_difference_are_no_defects() {
    assert!(judge(|n| 500.0 * linear(n), linear).contains("hardly faster"));
    assert!(judge(|n| 18.0 * quadratic(n), quadratic).contains("hardly faster"));
    assert!(judge(|n| 300.0 * quadratic(n), quadratic).contains("hardly faster"));
    assert!(judge(|n| 1e-5 * n.exp2(), |n| 1e-7 * n.exp2()).contains("hardly faster"));
    assert!(judge(|n| 1e-7 * 3_f64.powf(n), |n| 1e-9 * 3_f64.powf(n)).contains("hardly faster"));
    assert!(judge(|n| 1e-7 * 8_f64.powf(n), |n| 1e-9 * 8_f64.powf(n)).contains("hardly faster"));
    assert!(judge(|n| 4.0 * quadratic(n), quadratic).contains("no size has"));
    assert!(judge(|_| 9.0, linear).contains("smallest sizes"));
}

#[test]
fn a_long_fixed_part_of_the_script_makes_no_linear_time_a_defect() {
    let name: String = (0..2000).map(|it: u32| it.pow(2).to_string()).collect();
    let text = script(20).to_text(Dialect::SmtLib26).expect("a text");
    let padded = Script::read(&format!("(declare-const z{name} Bool)(assert z{name}){text}"));
    let template = Template::find_in(&padded).remove(0).0;

    let series = Series::measure(&template, DEMAND, &Formulas([|n| 0.02 * n, |_| 0.0]));
    assert!(series.expect("no error").is_err_and(|why| why.contains("hardly faster")));
}

#[test]
fn a_search_gives_up_early_on_a_template_that_grows_for_both_solvers() {
    let seconds = RefCell::new(0.0);
    let timer = ruled(|role, sized, limit| {
        let run = Formulas([|n| 7.0 * quadratic(n), quadratic]).time(role, sized, limit)?;
        *seconds.borrow_mut() += run.seconds;
        Ok(run)
    });

    assert!(Series::measure(&template(), DEMAND, &timer).expect("no error").is_err());
    assert!(seconds.take() < 3.5);
}

#[test]
fn a_reduction_keeps_what_makes_the_reference_quick() {
    // The reference needs `or` to be quick.
    let timer = ruled(|role, sized, limit| {
        let is_quick = sized.template.text(1).is_some_and(|it| it.contains("(or"));
        let reference = if is_quick { linear } else { |n| quadratic(n) / 20.0 };
        Formulas([quadratic, reference]).time(role, sized, limit)
    });

    let function = Function::of(&sample(&[("main;lookup", 50)]));
    let growing = Growing { template: template(), size: 1000, function, ..Growing::default() };
    let reduced = growing.reduce(&timer, &|| false).expect("no error");

    let text = reduced.template.text(1).expect("a text");
    assert!(text.contains("(or") && !text.contains('+'), "{text}");
}

#[test]
fn screening_follows_a_target_only_while_it_falls_behind() {
    let look = |target| {
        let timer = Formulas([target, linear]);
        screen(&template(), Patience::WhileFallingBehind, &timer).expect("no error")
    };

    let slow = look(quadratic).slow.expect("a slow size").growing;
    assert_eq!((slow.size, slow.function.name.as_deref()), (768, Some("lookup")));

    assert!(look(|n| 1e-6 * n.exp2()).slow.is_some_and(|it| it.growing.size == 24));

    let slower = look(|n| 20.0 * linear(n));
    assert!(slower.slow.is_none() && slower.difference > 1.0, "{slower:?}");
    assert_eq!(look(linear).difference, 0.0);
}

#[test]
fn screening_passes_over_a_template_on_which_the_reference_is_soon_slow_too() {
    let is_slow = |reference| {
        let timer = Formulas([|n| 1e-8 * n.powi(3), reference]);
        screen(&template(), Patience::WhileFallingBehind, &timer).expect("no error").slow.is_some()
    };

    assert!(is_slow(linear));
    assert!(!is_slow(|n| 0.4 * quadratic(n)));
}

#[test]
fn patience_finds_growth_with_a_small_constant() {
    let timer = Formulas([|n| linear(n) + 1e-13 * n.powi(3), linear]);
    let is_slow =
        |patience| screen(&template(), patience, &timer).expect("no error").slow.is_some();

    let both = [Patience::WhileFallingBehind, Patience::WhileReferenceIsQuick];
    assert_eq!(both.map(is_slow), [false, true]);
}

#[test]
fn a_users_script_is_recognised_and_reduced_to_what_is_slow() {
    let timer = Formulas([quadratic, linear]);
    let recognised = |size| recognise(&script(size), DEMAND, &timer).expect("no error");
    assert_eq!(recognised(100), None, "the target is not slower at that size");

    let growing = recognised(1000).expect("growth");
    assert_eq!(growing.describe(), "time that grows as n^2.0 with the number of assertions");

    let reduced = growing.reduce(&timer, &|| false).expect("no error");
    let text = reduced.template.text(1).expect("a text");
    assert!(text.contains("(abs x)") && !text.contains("or") && !text.contains('+'), "{text}");
}

#[test]
fn the_measured_size_decides_a_script_that_is_not_surely_in_the_sat_search() {
    const SIZE: u32 = 1000;

    let find_function = |at_users_size, at_others| {
        let timer = BelowSearch(&|it| if it.size == SIZE { at_users_size } else { at_others });
        recognise(&script(SIZE), DEMAND, &timer).expect("no error")?.function.name
    };

    assert_eq!(find_function(53, 63).as_deref(), Some("find_cycle"));
    assert_eq!(find_function(47, 63).as_deref(), Some("find_cycle"));
    assert_eq!(find_function(47, 47), None);
    assert_eq!(find_function(10, 63), None, "a hard problem is not worth a series");
}

#[test]
fn a_run_is_not_surely_in_the_sat_search_if_any_other_function_below_that_has_much_of_it() {
    let is_sure = |in_theory| {
        is_surely_sat_search(&sample(&[
            ("main;sat::check;find_cycle;std::sort", in_theory),
            ("main;sat::check;sat::propagate", 40),
            ("main;sat::check", 60 - in_theory),
        ]))
    };

    assert_eq!([30, 47, 53].map(is_sure), [true, false, false]);
}

#[test]
fn a_reduction_that_ends_in_the_sat_search_keeps_the_recognised_template() {
    // Without `or`, the function has much of the time, but not most.
    let timer = BelowSearch(&|sized| {
        let has_or = sized.template.text(1).is_some_and(|it| it.contains("(or"));
        if has_or { 60 } else { 45 }
    });

    let recognised =
        recognise(&script(1000), USERS_DEMAND, &timer).expect("no error").expect("growth");
    let reduced = recognised.reduce_and_measure(USERS_DEMAND, &timer, &|| false).expect("no error");

    assert_eq!(reduced, Ok(recognised));
}

#[test]
fn the_function_is_the_innermost_with_most_of_the_time_that_is_no_container() {
    let of = |folded: &[(&str, u32)]| Function::of(&sample(folded));

    let below = of(&[("main;merge;insert;std::sort", 56), ("main;merge", 44)]);
    let above = of(&[("main;merge;insert", 44), ("main;merge", 56)]);
    assert_eq!([&below, &above].map(|it| it.name.as_deref()), [Some("insert"), Some("merge")]);
    assert!(below.is_same_as(&above));
    assert!(!below.is_same_as(&of(&[("main;split;insert", 20), ("main;split", 80)])));

    let searching = of(&[("main;sat::solver::propagate", 50)]);
    assert!(searching.is_sat_search() && !below.is_sat_search());
    assert!(searching.is_same_as(&of(&[("main;sat::solver::resolve_conflict", 50)])));
    assert!(!searching.is_same_as(&below));
}
