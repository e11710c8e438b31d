//! Chains of profiles that follow a formula. `tests/integration/growth.rs` has real solvers.

use super::*;
use crate::defects::growth::tests::sample;

const SIZES: [u32; 2] = [100, 200];

/// A path of calls. Each function has its number of calls, and its own cost for each.
type Path = Vec<(&'static str, u64, u64)>;

fn profile(paths: &[Path]) -> Profile {
    let mut profile = Profile::default();
    for path in paths {
        for (depth, &(name, count, each)) in path.iter().enumerate() {
            let caller = depth.checked_sub(1).map_or("", |it| path[it].0);
            let function = profile.functions.entry(name.to_owned()).or_default();
            function.own_cost += count * each;

            let calls = function.callers.entry(caller.to_owned()).or_default();
            calls.count = count;
            calls.cost += path[depth..].iter().map(|it| it.1 * it.2).sum::<u64>();
        }
    }
    profile
}

fn find(paths: impl Fn(u64) -> Vec<Path>, slow: &[(&str, u32)]) -> Option<Chain> {
    let profiles = SIZES.map(|it| profile(&paths(it.into())));
    Comparison { sizes: SIZES, profiles: profiles.each_ref(), linear: 2.0 }
        .find_chain(&sample(slow))
}

fn name_steps(chain: &Chain) -> Vec<&str> {
    chain.steps.iter().map(|it| it.function.as_str()).collect()
}

fn cleanup(n: u64) -> Path {
    vec![("main", 1, 0), ("a_tactic::run", 1, 0), ("all", 1, 0), ("one", n, 1), ("make", n * n, 9)]
}

#[test]
fn the_loop_is_the_innermost_function_whose_cost_per_call_grows() {
    let slow = [("main;a_tactic::run;all;one;make", 50)];
    let chain = find(|n| vec![cleanup(n)], &slow).expect("a chain");

    assert_eq!((&*chain.repeater, &*chain.function), ("all", "one"));
    assert_eq!(name_steps(&chain), ["a_tactic::run", "all", "one", "make"]);
    assert_eq!(chain.steps[3].calls, [10_000, 40_000]);
    assert_eq!(chain.steps[3].growth(), Some(1.0));
}

#[test]
fn a_linear_parser_is_not_blamed_even_if_it_has_most_samples() {
    let paths = |n| vec![cleanup(n), vec![("main", 1, 0), ("parse", 1, 9_000 * n)]];
    let slow = [("main;parse", 70), ("main;a_tactic::run;all;one;make", 30)];

    assert_eq!(find(paths, &slow).expect("a chain").function, "one");
    assert_eq!(find(paths, &slow[..1]), None);
}

#[test]
fn the_slow_run_decides_between_two_loops_unless_it_has_both() {
    let paths = |n| vec![cleanup(n), vec![("main", 1, 0), ("search", n, n)]];
    let find_function = |in_search| {
        let slow = [("main;search", in_search), ("main;all;one;make", 100 - in_search)];
        find(paths, &slow).expect("a chain").function
    };

    assert_eq!([40, 60, 90].map(find_function), ["one", "one", "search"]);
}

#[test]
fn the_loop_of_a_container_is_named_after_its_caller() {
    let paths = |n| vec![vec![("main", 1, 0), ("merge", 1, n), ("std::find", n, n)]];
    let chain = find(paths, &[("main;merge;std::find", 50)]).expect("a chain");

    assert_eq!((&*chain.repeater, &*chain.function), ("merge", "merge"));
    assert_eq!(name_steps(&chain), ["main", "merge", "std::find"]);
}

#[test]
fn one_loop_with_two_repeaters_is_two_defects() {
    let below = |caller| {
        let paths = |n| vec![vec![("main", 1, 0), (caller, 1, 0), ("replace", n, n)]];
        find(paths, &[("main;replace", 50)]).expect("a chain")
    };

    assert!(below("add").name_counted().is_some());
    assert_ne!(below("add").name_counted(), below("value").name_counted());
}

#[test]
fn a_long_chain_keeps_its_theory_its_repeater_and_its_end() {
    let outer = ["main", "smt_tactic::run", "smt::theory_seq::check", "a", "b", "repeat"];
    let inner = ["c", "d", "e", "f", "g", "h", "i", "j", "k"];
    let paths = |n| {
        let path = outer.map(|it| (it, 1, 0)).into_iter().chain(inner.map(|it| (it, n, 0)));
        vec![path.chain([("walk", n, n)]).collect()]
    };

    let chain = find(paths, &[("main;walk", 50)]).expect("a chain");
    assert_eq!(name_steps(&chain).join(" "), "smt::theory_seq::check repeat e f g h i j k walk");
}

#[test]
fn samples_give_a_chain_without_calls() {
    let runs = [10, 40].map(|it| sample(&[("main;parse", 10 + it / 4), ("main;all;one", it)]));
    let profiles = runs.each_ref().map(Profile::of_samples);

    let both = Comparison { sizes: SIZES, profiles: profiles.each_ref(), linear: 2.0 };
    let chain = both.find_chain(&runs[1]).expect("a chain");
    assert_eq!((&*chain.function, chain.steps[2].cost), ("one", [10, 40]));
}

#[test]
fn the_loop_after_a_jump_is_new_and_not_its_dispatcher() {
    let runs = [0, 700].map(|it| sample(&[("main;check", 10), ("main;check;a;b;hot", it)]));
    let profiles = runs.each_ref().map(Profile::of_samples);

    let both = Comparison { sizes: SIZES, profiles: profiles.each_ref(), linear: 2.0 };
    assert_eq!(both.find_chain(&runs[1]).expect("a chain").function, "hot");
}

#[test]
fn linear_work_beside_a_loop_does_not_change_its_repeater() {
    let find_repeater = |parsing: u64| {
        let paths = |n| vec![vec![("main", 1, 0), ("commands", 1, parsing * n), ("one", n, n)]];
        find(paths, &[("main;commands;one", 50)]).expect("a chain").repeater
    };

    assert_eq!([0, 300].map(find_repeater), ["commands"; 2]);
}

#[test]
fn the_chain_has_the_pass_that_the_slow_run_has_reached() {
    let through = |pass, n, each| vec![("main", 1, 0), (pass, 1, 0), ("factor", 1, each * n * n)];
    let paths = |n| vec![through("first", n, 2), through("later", n, 3)];

    let chain = find(paths, &[("main;first;factor", 50)]).expect("a chain");
    assert_eq!(name_steps(&chain), ["main", "first", "factor"]);
}
