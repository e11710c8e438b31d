//! Reduces a script while it has `str.len` and Z3 says `unsat`: `cargo run --example reduce`

use std::time::Duration;

use mulstringfuzz::{
    Answer, Dialect, ParseOptions, PrintOptions, Reducer, find_solver, parse, print, solve,
};

const SCRIPT: &str = r#"
    (declare-const x String)
    (declare-const y String)
    (assert (str.prefixof "ab" (str.++ y x)))
    (assert (or (< (str.len (str.++ x "abc")) 2) (< (str.len y) 0)))
    (check-sat)"#;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let z3 = find_solver("z3@5.4.2")?;
    let script = parse(SCRIPT, "example", &ParseOptions::default())?;

    let reduced = Reducer::new().run(&script, |candidate| {
        let has_length = candidate.operator_counts().contains_key("str.len");
        Ok(has_length && solve(candidate, &z3, Duration::from_secs(1))? == Answer::Unsat)
    })?;

    print!("{}", print(&reduced, Dialect::SmtLib26, &PrintOptions::default())?);
    Ok(())
}
