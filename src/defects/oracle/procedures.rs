//! The documented options that make a solver use another procedure.

use super::theory::Theory;

/// Z3's automatic configuration would turn MBQI on again.
const WITHOUT_MBQI: &str = "smt.mbqi=false smt.auto_config=false";

/// The options with which maintainers often reply to a report in this theory. Blanks separate
/// options that only work together.
pub(crate) fn other_procedures(family: &str, theory: Theory) -> Vec<&'static str> {
    const Z3_ARITHMETIC: &[&str] = &["smt.arith.solver=2", "tactic.default_tactic=smt"];
    const Z3_CORES: &[&str] = &["tactic.default_tactic=smt", "sat.smt=true"];

    if family.starts_with("z3") {
        match theory {
            Theory::Strings | Theory::Sequences => vec!["smt.string_solver=seq"],
            Theory::LinearArithmetic | Theory::Functions => Z3_ARITHMETIC.to_vec(),
            Theory::NonlinearIntegers | Theory::NonlinearReals | Theory::Incremental => {
                [Z3_ARITHMETIC, &["smt.arith.nl.grobner=false", "smt.arith.nl.nra=false"]].concat()
            }
            Theory::Quantifiers => [&["smt.ematching=false", WITHOUT_MBQI], Z3_CORES].concat(),
            Theory::BitVectors | Theory::FloatingPoint | Theory::Arrays | Theory::Datatypes => {
                Z3_CORES.to_vec()
            }
            Theory::Unchecked | Theory::Unrecorded => Vec::new(),
        }
    } else if family == "cvc5" {
        let of_theory: &[&str] = match theory {
            Theory::Strings | Theory::Sequences => &["--strings-fmf", "--no-strings-lazy-pp"],
            Theory::NonlinearIntegers | Theory::NonlinearReals => &["--nl-cov", "--no-nl-cov"],
            Theory::Quantifiers => &["--enum-inst", "--mbqi", "--finite-model-find"],
            Theory::BitVectors | Theory::FloatingPoint => &["--bv-solver=bitblast-internal"],
            _ => &[],
        };
        [of_theory, &["--sat-solver=minisat", "--decision=internal"]].concat()
    } else {
        Vec::new()
    }
}

/// Whether an option of [`other_procedures`] avoids so much code that it cures unrelated faults.
pub(crate) fn replaces_whole_solver(option: &str) -> bool {
    [
        "smt.string_solver=seq",
        "smt.arith.solver=2",
        "tactic.default_tactic=smt",
        "sat.smt=true",
        "--bv-solver=bitblast-internal",
        "--sat-solver=minisat",
        "--decision=internal",
    ]
    .contains(&option)
}
