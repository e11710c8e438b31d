//! The parts that a program adds to the search through the crate's root, on real solvers.

use std::num::NonZeroUsize;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use mulstringfuzz::{
    Command, FuzzRng, Fuzzer, Generator, MutationContext, MutationResult, Mutator, ParseOptions,
    Sample, Script, below, parse,
};

use crate::support::folder::{Folder, has};

/// Scripts that neither solver answers would otherwise take most of the time.
const LIMIT: Duration = Duration::from_millis(100);

/// Scripts that assert this, with a random number in place of `N`.
#[derive(Debug)]
struct Asserting(&'static str);

impl Generator for Asserting {
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        let assertion = self.0.replace('N', &below(rng, 50).to_string());
        let text = format!("(declare-fun x () String) (assert {assertion}) (check-sat)");
        *script = parse(&text, "mine", &ParseOptions::default()).expect("a script");
    }
}

#[derive(Debug)]
struct Negate;

impl Mutator for Negate {
    fn name(&self) -> &'static str {
        "negate"
    }

    fn mutate(
        &self,
        script: &mut Script,
        _: &mut FuzzRng,
        _: &MutationContext<'_>,
    ) -> MutationResult {
        for command in &mut script.commands {
            if let Command::Assert(term) = command {
                *term = script.terms.applied("not", &[*term]).expect("a Bool");
            }
        }
        MutationResult::Mutated
    }
}

/// Z3 against itself, so that no script is a candidate. A profile of the caller's names the target.
fn plain(folder: &Folder) -> Fuzzer {
    let profile = "[[solver]]\nname = 'mine'\nlike = 'z3@5.4.2'\nsummary = 'Z3 by another name'\n";
    folder.write("mine.toml", profile);

    Fuzzer::new("mine", "z3@5.4.2")
        .profiles(folder.path("mine.toml"))
        .limit(LIMIT)
        .generations(0)
        .jobs(NonZeroUsize::MIN)
}

#[test]
fn added_parts_make_and_rank_scripts_and_a_stateful_objective_comes_to_the_same_state_again() {
    // What is bred from this seed is answered at once, unlike many fresh scripts.
    let seed = "(declare-const x String)(assert (= (str.len x) 1))(check-sat)";
    let folder = Folder::new(seed, &["z3@5.4.2"]);
    let (told, mut count) = (Arc::new(Mutex::new(Vec::new())), 0);
    let newest = {
        let told = Arc::clone(&told);
        move |sample: &Sample<'_>| {
            count += 1;
            told.lock().expect("no panic").push((count, sample.script.tokens()));
            f64::from(count)
        }
    };
    let seen = || std::mem::take(&mut *told.lock().expect("no panic"));
    let without_mutator = plain(&folder)
        // Breakpoints would take seconds at each start.
        .variant("work-no-coverage")
        .generator("seeds")
        .seeds(folder.path("a.smt2"))
        .add_generator("lengths", Asserting("(= (str.len x) N)"))
        .stateful_objective("newest", newest);
    let (fuzzer, run) = (without_mutator.clone().add_mutator(Negate), folder.path("run"));

    let summary = fuzzer.run(&run).expect("a run").summary;
    assert!(summary.target.starts_with("mine"), "{}", summary.target);
    let first = seen();
    assert_eq!(first.len() as u64, summary.evaluations - summary.invalid, "each valid script once");

    has(&without_mutator.resume(&run).expect_err("a refusal").to_string(), &["mutators", "negate"]);
    fuzzer.generations(1).resume(&run).expect("it goes on");
    let resumed = seen();
    assert!(resumed.len() > first.len() && resumed.starts_with(&first));
    has(&folder.read("run/evaluations.csv"), &[",lengths,", ",negate,"]);

    // The scripts are recorded, so a replay needs only the objective.
    without_mutator.replay(&run, folder.path("again")).expect("a replay");
    assert_eq!(seen(), resumed);
    assert_eq!(folder.read("again/evaluations.csv"), folder.read("run/evaluations.csv"));
    has(&folder.ends(2, "fuzz --replay run --out refused"), &["newest"]);
}

#[test]
fn a_generator_or_a_solver_that_the_run_cannot_use_is_refused_before_it_begins() {
    let folder = Folder::new("", &["z3@5.4.2"]);
    let fuzzer = plain(&folder).add_generator("bits", Asserting("(= (bvnot (_ bvN 8)) #x00)"));
    has(
        &format!("{:#}", fuzzer.run(folder.path("run")).expect_err("a refusal")),
        &["generator `bits`"],
    );
    has(
        &fuzzer.variant("stringfuzz").run(folder.path("run")).expect_err("a refusal").to_string(),
        &["no further"],
    );
    let without_profiles = Fuzzer::new("mine", "z3@5.4.2").generations(0);
    assert!(without_profiles.run(folder.path("run")).is_err());
    assert!(!folder.path("run").exists());
}
