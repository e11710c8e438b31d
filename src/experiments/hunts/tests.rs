//! What a specification of hunts says, and what is wrong with one.

use super::*;
use crate::defects::reduce::strategy::Strategy;
use crate::experiments::spec::{assert_complaints, plan_beside_a_seed as read};
use crate::experiments::{Compute, Plan};

const SPEC: &str = "title = 'T'\ncompute = ['iterations', 'sizes']\n[hunt]\ndepth = 7\n\
                    instances = 50\n[grid]\ndepth = [4, 8]\nassertions = [16]\n[scale.small]\n\
                    repeats = 2\nhunt = { instances = 5, limit = '1s' }\n[[arm]]\nname = 'both'\n\
                    hunt = { minimise = 'both', limit = '2s' }\n[[defect]]\nname = 'd'\n\
                    seeds = ['seed.smt2']\nsolver = 'z3seq'\nkind = 'refutation-unsoundness'\n\
                    [[defect]]\nname = 'e'\nseeds = ['seed.smt2']\n\
                    solver = 'cvc4@1.8 --strings-exp'\nkind = 'crash'\n";

#[test]
fn a_grid_is_an_arm_for_each_pair_before_the_others() {
    let plan = read(SPEC).unwrap();
    let names: Vec<String> = plan.tasks().map(|task| task.to_string()).collect();
    let first = ["depth-4-assertions-16/d/001", "depth-8-assertions-16/d/001", "both/d/001"];
    assert_eq!(names[..3], first);
    assert_eq!(
        (names[3].as_str(), names[6].as_str()),
        ("depth-4-assertions-16/e/001", "depth-4-assertions-16/d/002")
    );
    assert_eq!(names.len(), 12);
    let named = plan.named("both/e/002").unwrap();
    assert_eq!((named.index, named.defect.unwrap().kind), (11, FindingKind::Crash));
}

#[test]
fn an_arm_wins_over_the_scale_and_the_scale_over_the_experiment() {
    let plan = read(SPEC).unwrap();
    let hunts: &Hunts = plan.kind_as().unwrap();
    let config = |arm: usize| hunts.config_of(&plan.arms[arm]).unwrap();
    let (grid, both) = (config(0), config(2));
    assert_eq!(
        (grid.bounds, both.bounds),
        (Bounds { depth: 4, assertions: 16 }, Bounds { depth: 7, assertions: 64 })
    );
    assert_eq!((grid.limit.as_secs(), both.limit.as_secs(), both.scripts), (1, 2, 5));
    assert!(hunts.defects[0].seeds[0].is_absolute());
}

#[test]
fn a_plan_is_read_as_it_was_written_and_grows() {
    let plan = read(SPEC).unwrap();
    let again: Plan = toml::from_str(&toml::to_string_pretty(&plan).unwrap()).unwrap();
    assert_eq!(again, plan);
    let mut larger = plan.clone();
    larger.repeats = 3;
    larger.arms.insert(0, Arm::named("another".into()));
    let mut hunts = plan.kind_as::<Hunts>().unwrap().clone();
    hunts.defects.insert(0, Defect { name: "f".into(), ..hunts.defects[0].clone() });
    larger.kind = std::sync::Arc::new(hunts);
    assert_eq!(larger.check_continues(&plan), Ok(()));
    assert_eq!(plan.check_continues(&larger), Err("the defect f".into()));
    let mut other = plan.clone();
    other.arms[2].hunt.depth = Some(1);
    assert_eq!(other.check_continues(&plan), Err("the settings of arm both".into()));
    other.seed = 2;
    assert_eq!(other.check_continues(&plan), Err("the seed".into()));
}

#[test]
fn a_command_is_a_text_or_words_and_a_path_starts_at_the_specification() {
    let external = |command: &str| {
        let spec = SPEC.replacen("kind = 'crash'", "kind = 'refutation-unsoundness'", 1);
        let spec = spec.replace("seeds =", "second-solver = 'z3'\nseeds =");
        let plan =
            read(&spec.replacen("minimise = 'both'", &format!("minimise-with = {command}"), 1))
                .unwrap();
        let again: Plan = toml::from_str(&toml::to_string_pretty(&plan).unwrap()).unwrap();
        assert_eq!(again, plan);
        let hunts: &Hunts = plan.kind_as().unwrap();
        let reducer = hunts.config_of(&plan.arms[2]).unwrap().reducer;
        let Some(ReducerChoice::Command(words)) = reducer else { panic!("{reducer:?}") };
        words
    };
    assert_eq!(external("' ddsmt  -j 1'"), ["ddsmt", "-j", "1"]);
    assert_eq!(external("['a tool', '--by = x y']"), ["a tool", "--by = x y"]);
    assert_eq!(external("'/opt/reducer x/y'"), ["/opt/reducer", "x/y"]);
    let beside = external("['./my tools/reducer', 'x/y']");
    assert!(beside[0].starts_with('/') && beside[0].ends_with("/my tools/reducer"), "{beside:?}");
    assert!(!beside[0].contains("/./") && beside[1] == "x/y", "{beside:?}");
}

const FRESH: &str = "title = 'T'\ncompute = ['deltas']\n[hunt]\nstrategy = 'fuzzsmt'\n\
                     generator = 'qf-abv'\nminimise = 'none'\n\
                     formulas = { references = 2, max-width = 8 }\n[scale.small]\nrepeats = 1\n\
                     [[arm]]\nname = 'ours'\nhunt = { reduce-by = 'delta-smt' }\n[[arm]]\n\
                     name = 'theirs'\nhunt = { minimise-with = 'ddsmt' }\n[[defect]]\nname = 'w'\n\
                     solver = 'z3@4.8.7'\nkind = 'solution-unsoundness'\n\
                     trusted = ['yices', 'z3', 'cvc5']\n";

#[test]
fn fresh_formulas_need_no_seeds_and_are_shaped_by_the_plan() {
    let plan = read(FRESH).unwrap();
    let again: Plan = toml::from_str(&toml::to_string_pretty(&plan).unwrap()).unwrap();
    assert_eq!(again, plan);
    let hunts: &Hunts = plan.kind_as().unwrap();
    let config = hunts.config_of(&plan.arms[0]).unwrap();
    assert_eq!(
        (config.preset.name, config.formulas.references, config.formulas.max_width),
        ("qf-abv", 2, 8)
    );
    assert_eq!(config.reducer, Some(ReducerChoice::Strategy(Strategy::DeltaSmt)));
    assert_eq!(hunts.defects[0].trusted.len(), 3);
    assert_complaints(
        FRESH,
        &[
            ("'fuzzsmt'", "'storm'", "the defect `w` has no `seeds`"),
            ("'qf-abv'", "'qf-xyz'", "`generator` must be one of the logics"),
            ("references", "reference", "`reference`"),
            ("'ddsmt'", "'ddsmt', reduce-by = 'ddmin'", "give only one of them"),
            ("trusted = ['yices', 'z3', 'cvc5']\n", "", "`reduce-by` needs `trusted` solvers"),
        ],
    );
}

#[test]
fn solvers_are_compared_on_fresh_formulas_or_hunt_for_defects() {
    let spec = "title = 'T'\ncompute = ['answers']\n[hunt]\nstrategy = 'fuzzsmt'\n\
                solvers = ['z3', 'yices']\n[scale.small]\nrepeats = 2\nhunt = { instances = 5 }\n\
                [[arm]]\nname = 'a'\n\
                hunt = { generator = 'qf-abv', formulas = { max-width = 9 } }\n[[arm]]\n\
                name = 'b'\n";
    let plan = read(spec).unwrap();
    let names: Vec<String> = plan.tasks().map(|task| task.to_string()).collect();
    assert_eq!(names, ["a/001", "b/001", "a/002", "b/002"]);
    let hunts: &Hunts = plan.kind_as().unwrap();
    let config = |arm: usize| hunts.config_of(&plan.arms[arm]).unwrap();
    assert_eq!((config(0).preset.name, config(1).preset.name), ("qf-abv", "qf-bv"));
    assert_eq!((config(0).formulas.max_width, config(1).formulas.max_width), (9, 16));
    assert_eq!(config(1).solvers.len(), 2);

    let only_fresh = "`solvers` are compared on fresh formulas";
    assert_complaints(
        spec,
        &[
            ("qf-abv", "qf-what", "arm `a`: `generator` must be one of the logics"),
            ("max-width = 9", "max-width = 9, min-width = 10", "--min-width is 10"),
            ("'fuzzsmt'", "'typefuzz'", only_fresh),
            (
                "'answers'",
                "'sizes'",
                "the table `sizes` does not apply to these hunts, which compare",
            ),
            ("instances = 5", "minimise-with = 'ddsmt'", "`minimise-with` needs a [[defect]]"),
        ],
    );
    let both = SPEC.replacen("depth = 7", "solvers = ['z3']", 1);
    assert_complaints(&both, &[("'iterations', 'sizes'", "'answers'", only_fresh)]);
}

#[test]
fn what_is_wrong_is_named() {
    let no_command = "arm `both`: `minimise-with` needs a command";
    let alone = "arm `both`: `minimise-with` needs a `second-solver` of the defect `d`";
    assert_complaints(
        SPEC,
        &[
            ("minimise = 'both'", "minimize = 'both'", "line 14, column 10"),
            ("minimise = 'both'", "minimize = 'both'", "`minimize`"),
            ("'refutation-unsoundness'", "'wrong'", "line 19, column 8"),
            ("name = 'e'", "name = 'd'", "two defects are called `d`"),
            ("name = 'e'", "name = 'e/f'", "`e/f` is not a valid name for a defect"),
            ("'seed.smt2'", "'none.smt2'", "the defect `d` has no seed"),
            (
                "'sizes'",
                "'results'",
                "the table `results` is for searches, but this experiment runs hunts",
            ),
            ("repeats = 2", "repeats = 2\nmeasure-limit = '1s'", "are for searches"),
            (
                "name = 'both'",
                "name = 'both'\npart = 1",
                "`part` of the arm `both` is for coverage",
            ),
            ("name = 'both'", "name = 'depth-4-assertions-16'", "two arms are called"),
            ("[16]", "[0]", "arm `depth-4-assertions-0`: `assertions` must be 1 or more"),
            ("depth = 7", "incremental = 1.5", "`incremental` must be from 0 to 1"),
            ("limit = '2s'", "minimise-with = ' '", no_command),
            ("limit = '2s'", "minimise-with = []", no_command),
            ("limit = '2s'", "minimise-with = ['', 'x']", no_command),
            ("limit = '2s'", "minimise-with = 7", "a command is a string or a list of words"),
            ("limit = '2s'", "minimise-with = 'ddsmt'", alone),
        ],
    );

    let first_only = SPEC.replacen("limit = '2s'", "minimise-with = 'ddsmt'", 1);
    let first_only = first_only.replacen("seeds =", "second-solver = 'z3'\nseeds =", 1);
    assert!(read(&first_only).is_ok(), "a crash needs no other solver");
    let no_model =
        "`minimise-with` keeps wrong answers and crashes, but `e` is of the kind invalid-model";
    assert_complaints(
        &first_only,
        &[
            ("'crash'", "'invalid-model'", no_model),
            ("'crash'", "'solution-unsoundness'", "needs `trusted` solvers of the defect `e`"),
        ],
    );

    let none = SPEC.split("[[defect]]").next().unwrap();
    assert!(read(none).unwrap_err().to_string().contains("hunts need a [[defect]]"));
    assert_eq!(read(SPEC).unwrap().compute, [Compute::Iterations, Compute::Sizes]);
}
