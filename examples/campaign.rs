//! Fuzzes Z3's strings against cvc5 and prints the defects:
//! `cargo run --example campaign -- runs/first 60`

use std::time::Duration;

use mulstringfuzz::{Fuzzer, find_solver};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let out = arguments.next().ok_or("name a new folder for the run")?;
    let seconds = arguments.next().map_or(Ok(60), |text| text.parse())?;

    // The first call downloads them.
    find_solver("z3@5.4.2")?;
    find_solver("cvc5@1.5.0")?;

    let outcome =
        Fuzzer::new("z3@5.4.2", "cvc5@1.5.0").budget(Duration::from_secs(seconds)).run(out)?;
    println!("{} scripts, {} defects", outcome.summary.evaluations, outcome.defects.len());
    for defect in outcome.defects {
        println!("{}: {}", defect.report.display(), defect.cause);
    }
    Ok(())
}
