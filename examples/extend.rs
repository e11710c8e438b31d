//! Adds a generator, a mutator and a stateful objective to the search:
//! `cargo run --example extend -- runs/mine 20`

use std::collections::HashMap;

use mulstringfuzz::{
    Command, FuzzRng, Fuzzer, Generator, MutationContext, MutationResult, Mutator, ParseOptions,
    Sample, Script, below, find_solver, parse, pick,
};

/// Word equations in which a variable commutes with a literal.
#[derive(Debug)]
struct Commuting;

impl Generator for Commuting {
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        let word: String = (0..=below(rng, 8)).map(|_| ['a', 'b'][below(rng, 2)]).collect();
        let text = format!(
            r#"(declare-fun x () String) (assert (= (str.++ x "{word}") (str.++ "{word}" x))) (check-sat)"#
        );
        *script =
            parse(&text, "commuting", &ParseOptions::default()).expect("a well-sorted script");
    }
}

/// Negates one assertion.
#[derive(Debug)]
struct Negate;

impl Mutator for Negate {
    fn name(&self) -> &'static str {
        "negate"
    }

    fn mutate(
        &self,
        script: &mut Script,
        rng: &mut FuzzRng,
        _: &MutationContext<'_>,
    ) -> MutationResult {
        let assertions: Vec<_> = script.assertions().collect();
        let Some(&chosen) = pick(rng, &assertions) else { return MutationResult::Skipped };
        let negated = script.terms.applied("not", &[chosen]).expect("an assertion is a Bool");
        for command in script.commands.iter_mut().filter(|it| **it == Command::Assert(chosen)) {
            *command = Command::Assert(negated);
        }
        MutationResult::Mutated
    }
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let out = arguments.next().ok_or("name a new folder for the run")?;
    let generations = arguments.next().map_or(Ok(20), |text| text.parse())?;

    find_solver("z3@5.4.2")?;
    find_solver("cvc5@1.5.0")?;

    // A script scores the more, the fewer earlier scripts had its operators.
    let mut seen: HashMap<&str, u32> = HashMap::new();
    let novelty = move |sample: &Sample<'_>| {
        let mut score = 0.0;
        for operator in sample.script.operator_counts().into_keys() {
            let count = seen.entry(operator).or_default();
            *count += 1;
            score += 1.0 / f64::from(*count);
        }
        score
    };

    let outcome = Fuzzer::new("z3@5.4.2", "cvc5@1.5.0")
        .add_generator("commuting", Commuting)
        .add_mutator(Negate)
        .stateful_objective("novelty", novelty)
        .generations(generations)
        .run(out)?;
    println!("{} scripts, {} defects", outcome.summary.evaluations, outcome.defects.len());
    Ok(())
}
