//! Formulas in layers, shown to the real solvers: all that is made is read, and what an old solver
//! gets wrong is found without seeds.

use msf_smt::generator::layered::parameters::Parameters;
use msf_smt::generator::{Generator, Layered, PRESETS, Preset};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::operator_set::OperatorSet;
use msf_smt::smtlib::script::Command;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Exit, Interrupt, Limits};
use msf_support::random::rng_for;
use serde_json::json;

use crate::support::folder::Folder;
use crate::support::installed::solver;
use crate::support::stored::items;

/// Formulas of each logic.
const FORMULAS: u32 = 15;

/// Three solvers that know the logic, of strings and floating-point numbers two.
fn solvers_of(preset: &Preset) -> &'static [&'static str] {
    match preset.name {
        "qf-bv" | "qf-abv" | "qf-ufbv" | "qf-aufbv" => &["z3", "cvc5", "yices", "bitwuzla"],
        "qf-slia" => &["z3", "cvc5"],
        "qf-fp" => &["z3", "cvc5", "bitwuzla"],
        _ => &["z3", "cvc5", "yices"],
    }
}

/// What all of them read of a logic, by their profiles.
fn read_by(solvers: &[Solver], logic: &str) -> Fragment {
    let unread = solvers.iter().flat_map(|solver| solver.profile.unread());
    let known = unread.filter(|name| OperatorSet::from_names([*name]).is_ok());
    Fragment::for_pair(known, &[Dialect::SmtLib26], logic)
        .expect("only names of the table are left")
}

#[test]
fn every_solver_of_a_logic_reads_all_of_its_formulas() {
    let interrupt = Interrupt::new();
    for preset in PRESETS {
        let solvers: Vec<Solver> = solvers_of(preset).iter().map(|name| solver(name)).collect();
        let fragment = read_by(&solvers, preset.logic);
        let parameters = Parameters {
            max_array_equalities: 2,
            max_functions: Some(1),
            max_predicates: Some(1),
            written_out: 30,
            ..Parameters::default()
        };
        let generator = Layered::new(preset, parameters, &fragment).expect("sound parameters");
        for solver in &solvers {
            // Nothing is asked: reading is what matters here, and takes no time.
            let mut text = String::new();
            for slot in 0..FORMULAS {
                let mut script = generator.generate(&mut rng_for(8, 0, slot));
                script.commands.retain(|command| *command != Command::CheckSat);
                text += &text_for(&script, solver).expect("the dialect spells it");
                text += "(reset)\n";
            }
            let (_, run) =
                solver.solve(&text, &Limits::cpu(60.0), &interrupt).expect("the solver runs");
            let said = run.stdout_text() + &run.stderr_text();
            assert!(!said.contains("error"), "{} on {}: {said}", solver.label(), preset.name);
            std::assert_matches!(
                run.exit,
                Exit::Code(_),
                "{} on {}: {:?}",
                solver.label(),
                preset.name,
                run.exit
            );
        }
    }
}

#[test]
fn answers_of_one_process_are_those_of_a_process_each() {
    let preset = Preset::named("qf-bv").expect("a preset");
    let generator =
        Layered::new(preset, Parameters::small(), &Fragment::standard()).expect("sound parameters");
    let scripts: Vec<_> =
        (0..30).map(|slot| generator.generate(&mut rng_for(9, 0, slot))).collect();

    for name in ["z3", "cvc4", "cvc5", "yices"] {
        let solver = solver(name);
        let solve = |text: &str| {
            solver.solve(text, &Limits::cpu(20.0), &Interrupt::new()).expect("the solver runs")
        };
        let spell = |script| text_for(script, &solver).expect("the dialect spells it");
        let texts: Vec<String> = scripts.iter().map(spell).collect();

        let together = solve(&texts.join("(reset)\n")).1.stdout_text();
        let is_answer = |line: &&str| ["sat", "unsat", "unknown"].contains(line);
        let answers: Vec<&str> = together.lines().take_while(is_answer).collect();
        assert!(answers.len() > 20, "{name} answered {} of 30", answers.len());

        for (text, answer) in texts.iter().zip(answers) {
            assert_eq!(answer, solve(text).0.name(), "{name}");
        }
    }
}

/// Yices takes `(reset)`, and Boolector does not.
#[test]
fn a_hunt_counts_the_same_answers_whether_formulas_share_a_process_or_not() {
    let folder = Folder::new("", &["yices", "boolector"]);
    let count_answers = |together: u32| {
        let mut hunted = folder.json(&format!(
            "hunt --strategy fuzzsmt --generator qf-bv --max-variables 3 --max-assertions 5 \
             --compact --solver yices --solver boolector --limit 20s --seed 9 -n 15 \
             --together {together} --out {together}"
        ));
        assert_eq!(hunted["judged"], 15, "{hunted}");
        hunted["answers"].take()
    };

    assert_eq!(count_answers(15), count_answers(1));
}

/// Z3 4.8.7 replaces terms that its tactic takes for invertible:
/// <https://github.com/Z3Prover/z3/issues/4428>.
#[test]
fn what_an_old_tactic_gets_wrong_is_found_without_seeds() {
    let old = "z3@4.8.7 'tactic.default_tactic=(then simplify reduce-invertible smt)'";
    let folder = Folder::new("", &[old, "yices"]);
    let hunted = folder.json(&format!(
        "hunt --strategy fuzzsmt --generator qf-bv --max-width 8 --max-constants 1 \
         --max-assertions 4 --compact --division guarded --together 40 --seed 11 -n 80 \
         --solver \"{old}\" --solver yices --limit 10s --jobs 2 --minimise none --out out"
    ));

    let found: Vec<_> = items(&hunted["defects"])
        .iter()
        .map(|it| json!([it["kind"], it["seed"], it["times"]]))
        .collect();
    // Both solvers say `sat` to the first, so only the check of a batch's models shows it.
    assert_eq!(
        found,
        [json!(["invalid-model", "qf-bv 45", 1]), json!(["refutation-unsoundness", "qf-bv 46", 1])]
    );
    assert_eq!(hunted["instances"], 80);
}
