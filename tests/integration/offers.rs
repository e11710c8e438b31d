//! Every command that a subcommand offers is run as it is printed. The solvers come from a file of
//! profiles and the script's name has a blank, so an offer that is not whole fails.

use crate::support::folder::{Folder, has};
use crate::support::regressions::{GIVES_UP_ON_SEQUENCES, SLOW};
use crate::support::timing::{option, users_limit_for};

/// The order of the axioms decides whether Z3's one instance finds the contradiction.
const UNSTABLE: &str = "(set-option :auto_config false)(set-option :smt.mbqi false)\
                        (set-option :smt.qi.max_instances 0)(declare-fun f (Int) Int)\
                        (declare-fun g (Int) Int)\
                        (assert (forall ((x Int)) (! (> (f x) 0) :pattern ((f x)))))\
                        (assert (forall ((x Int)) (! (> (g x) 0) :pattern ((g x)))))\
                        (assert (< (f 1) 0))(assert (> (g 1) 5))(check-sat)";

const PAIR: &str = "--target new --reference old";

/// A folder with this script as `my query.smt2`, and the options that every command needs.
fn folder_with(script: &str) -> (Folder, String) {
    let folder = Folder::new("", &["z3@5.4.2", "z3@5.5.0"]);
    folder.write("my query.smt2", script);

    let profile = |(name, version)| {
        format!("[[solver]]\nname = '{name}'\nlike = 'z3@{version}'\nversion = '{version}'\n")
    };
    folder.write("own.toml", [("old", "5.4.2"), ("new", "5.5.0")].map(profile).concat());

    let limit = users_limit_for("z3@5.4.2", SLOW);
    (folder, format!("--profiles own.toml --limit {}", option(limit)))
}

/// The commands in this output.
fn offers(said: &str) -> Vec<&str> {
    let offers = said.lines().filter(|line| !line.starts_with("note:")).filter_map(|line| {
        let (_, offer) =
            line.split_once(": mulstringfuzz ").or(line.split_once("`mulstringfuzz "))?;
        offer.split('`').next()
    });
    offers.collect()
}

/// Runs the commands in this output, and returns what they print.
#[track_caller]
fn run_offers(folder: &Folder, said: &str) -> String {
    let printed: Vec<String> = offers(said).into_iter().map(|offer| folder.run(offer)).collect();
    assert!(!printed.is_empty(), "nothing is offered:\n{said}");
    printed.concat()
}

#[test]
fn a_stopped_triage_continues_with_its_solvers_and_limits_whether_they_are_named_or_not() {
    let (folder, common) = folder_with(SLOW);
    let triage = "triage 'my query.smt2' --out out";
    let conditions = || folder.json(&format!("{triage} --profiles own.toml --budget 1ms"));

    let said = folder.run(&format!("{triage} {PAIR} {common} --no-explain --budget 1ms"));
    has(&said, &["The budget is used up", "--no-explain"]);
    run_offers(&folder, &said);

    let list = conditions();
    assert_eq!(list["conditions"]["target"], "new@5.5.0");
    assert_eq!(list["conditions"]["reference"], "old@5.4.2");
    assert!(list["conditions"]["limit_seconds"].as_f64() < Some(5.0), "{list}");
    assert!(!folder.path("out-1").exists());
}

#[test]
fn matrix_and_explain_offer_a_triage_that_confirms_their_slow_script() {
    let (folder, common) = folder_with(SLOW);
    let matrix = format!("matrix 'my query.smt2' --solver old --solver new {common} -o m");
    let explain = format!("explain 'my query.smt2' {PAIR} {common} --budget 1ms -o e");

    // Longer confirmations and an explanation would double the time. The second triage resumes the
    // first one.
    let limit = common.rsplit(' ').next().expect("a limit");
    let brief = format!("--no-explain --confirm-limit {limit} --out t");
    for line in [matrix, explain] {
        let said = folder.run(&line);
        let [triage] = offers(&said)[..] else { panic!("not one offer:\n{said}") };
        has(&folder.run(&format!("{triage} {brief}")), &["1 confirmed"]);
    }
}

#[test]
fn triage_and_reduce_offer_a_matrix_that_shows_what_they_found() {
    let (folder, common) = folder_with(GIVES_UP_ON_SEQUENCES);
    let said = folder.run(&format!("triage 'my query.smt2' {PAIR} {common} --no-explain"));
    has(&run_offers(&folder, &said), &["new@5.5.0 (regression)"]);

    folder.write("slow.smt2", SLOW);
    let reduce = format!("reduce slow.smt2 {PAIR} {common} --max-tests 2 -o small.smt2");
    let said = folder.run(&format!("{reduce} --keep slow --confirm-limit 0s"));
    has(&run_offers(&folder, &said), &["new@5.5.0 (regression)"]);
}

#[test]
fn a_script_that_is_not_slow_leads_to_its_forms_and_from_there_to_its_quantifiers() {
    let (folder, common) = folder_with("(declare-const p Bool)(assert p)(check-sat)");
    let said = folder.run(&format!("triage 'my query.smt2' {PAIR} {common}"));
    has(&run_offers(&folder, &said), &["| stable |"]);

    let said = folder.ends(2, &format!("reduce 'my query.smt2' --keep unstable {PAIR} {common}"));
    has(&run_offers(&folder, &said), &["| stable |"]);

    folder.write("b.smt2", UNSTABLE);
    let said = folder.run(&format!("matrix b.smt2 --solver new --perturb 4 {common} -o forms"));
    has(&run_offers(&folder, &said), &["## Quantifiers"]);
}

#[test]
fn a_search_a_hunt_and_a_generator_offer_commands_on_their_results() {
    let (folder, common) = folder_with("(declare-const p Bool)(assert p)(check-sat)");

    let fuzz = format!("fuzz {PAIR} {common} --variant no-coverage --pop 2 --budget 1s -j 1");
    has(&run_offers(&folder, &folder.run(&format!("{fuzz} -o 'my run'"))), &["report.html"]);

    let hunt = "hunt --strategy none --seeds 'my query.smt2' --solver old --solver new";
    has(&run_offers(&folder, &folder.run(&format!("{hunt} {common} -o 'my hunt'"))), &["my hunt"]);

    let said = folder.run("generate qf-bv -n 1 --seed 1 -o generated");
    has(&run_offers(&folder, &said), &["| script | z3@"]);
}
