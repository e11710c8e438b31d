//! Adds an objective that prefers scripts with few variables: `cargo run --example objective -- runs/few 60`

use std::time::Duration;

use mulstringfuzz::{Fuzzer, Sample, find_solver};

/// The search maximises its objectives.
fn few_variables(sample: &Sample<'_>) -> f64 {
    -(sample.script.declarations().count() as f64)
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let out = arguments.next().ok_or("name a new folder for the run")?;
    let seconds = arguments.next().map_or(Ok(60), |text| text.parse())?;

    find_solver("z3@5.4.2")?;
    find_solver("cvc5@1.4.2")?;

    let outcome = Fuzzer::new("z3@5.4.2", "cvc5@1.4.2")
        .objective("few variables", few_variables)
        .budget(Duration::from_secs(seconds))
        .run(out)?;
    println!("{} scripts, {} defects", outcome.summary.evaluations, outcome.defects.len());
    Ok(())
}
