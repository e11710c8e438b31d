//! The documented options that make a solver use another procedure.

use super::theory::Theory::{
    self, Arrays, BitVectors, Datatypes, FloatingPoint, Functions, Incremental, LinearArithmetic,
    NonlinearIntegers, NonlinearReals, Quantifiers, Sequences, Strings, Unchecked, Unrecorded,
};
use Replaces::{Technique, WholeSolver};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Replaces {
    Technique,
    /// The option avoids so much code that it cures unrelated faults.
    WholeSolver,
}

/// An option, and the groups of theories in which it is tried.
struct Procedure(&'static str, Replaces, &'static [&'static [Theory]]);

const STRINGS: &[Theory] = &[Strings, Sequences];
const LINEAR: &[Theory] = &[LinearArithmetic, Functions];
const NONLINEAR: &[Theory] = &[NonlinearIntegers, NonlinearReals];
const INCREMENTAL: &[Theory] = &[Incremental];
const QUANTIFIERS: &[Theory] = &[Quantifiers];
const BITS: &[Theory] = &[BitVectors, FloatingPoint];
const STRUCTURES: &[Theory] = &[Arrays, Datatypes];
const UNKNOWN: &[Theory] = &[Unchecked, Unrecorded];
const ALL: &[&[Theory]] =
    &[STRINGS, LINEAR, NONLINEAR, INCREMENTAL, QUANTIFIERS, BITS, STRUCTURES, UNKNOWN];

const Z3: &[Procedure] = &[
    Procedure("smt.string_solver=seq", WholeSolver, &[STRINGS]),
    Procedure("smt.arith.solver=2", WholeSolver, &[LINEAR, NONLINEAR, INCREMENTAL]),
    Procedure("smt.ematching=false", Technique, &[QUANTIFIERS]),
    // The automatic configuration would turn MBQI on again.
    Procedure("smt.mbqi=false smt.auto_config=false", Technique, &[QUANTIFIERS]),
    Procedure(
        "tactic.default_tactic=smt",
        WholeSolver,
        &[LINEAR, NONLINEAR, INCREMENTAL, QUANTIFIERS, BITS, STRUCTURES],
    ),
    Procedure("sat.smt=true", WholeSolver, &[QUANTIFIERS, BITS, STRUCTURES]),
    Procedure("smt.arith.nl.grobner=false", Technique, &[NONLINEAR, INCREMENTAL]),
    Procedure("smt.arith.nl.nra=false", Technique, &[NONLINEAR, INCREMENTAL]),
];

const CVC5: &[Procedure] = &[
    Procedure("--strings-fmf", Technique, &[STRINGS]),
    Procedure("--no-strings-lazy-pp", Technique, &[STRINGS]),
    Procedure("--nl-cov", Technique, &[NONLINEAR]),
    Procedure("--no-nl-cov", Technique, &[NONLINEAR]),
    Procedure("--enum-inst", Technique, &[QUANTIFIERS]),
    Procedure("--mbqi", Technique, &[QUANTIFIERS]),
    Procedure("--finite-model-find", Technique, &[QUANTIFIERS]),
    Procedure("--bv-solver=bitblast-internal", WholeSolver, &[BITS]),
    Procedure("--sat-solver=minisat", WholeSolver, ALL),
    Procedure("--decision=internal", WholeSolver, ALL),
];

/// The transformations that Z3 applies to Horn clauses before it solves them.
pub(crate) const Z3_HORN: [&str; 3] =
    ["fp.xform.slice=false", "fp.xform.inline_linear=false", "fp.xform.inline_eager=false"];

/// A part of the names of a pass's functions, and the option that turns it off.
const Z3_PASSES: &[(&str, &str)] = &[
    ("solve_eqs", "smt.solve_eqs=false"),
    ("solve_eqs", "tactic.solve_eqs.context_solve=false"),
    ("elim_unconstrained::", "smt.elim_unconstrained=false"),
    ("propagate_values::", "smt.propagate_values=false"),
    ("bound_simplifier::", "smt.bound_simplifier=false"),
    ("relevancy_propagator", "smt.relevancy=0"),
    ("model::compress", "model.compact=false"),
    ("model::add_rec_funs", "model.user_functions=false"),
];

const CVC5_PASSES: &[(&str, &str)] = &[
    ("NonClausalSimp::", "--simplification=none"),
    ("StaticLearning::", "--no-static-learning"),
    ("SymmetryBreaker::", "--no-symmetry-breaker"),
    ("computePrenex", "--prenex-quant=none"),
    ("InstStrategyCegqi::", "--no-cegqi"),
    ("outputUnate", "--unate-lemmas=none"),
];

/// The options that turn off a pass to which one of these functions belongs.
pub(crate) fn turn_off_passes(
    family: &str,
    functions: &[String],
) -> impl Iterator<Item = &'static str> {
    let passes = match family {
        "cvc5" => CVC5_PASSES,
        _ if family.starts_with("z3") => Z3_PASSES,
        _ => &[],
    };

    let hot = passes.iter().filter(|(part, _)| functions.iter().any(|it| it.contains(part)));
    hot.map(|(_, option)| *option)
}

/// The options with which maintainers often reply to a report in this theory. Blanks separate
/// options that only work together.
pub(crate) fn other_procedures(family: &str, theory: Theory) -> Vec<&'static str> {
    let procedures = match family {
        "cvc5" => CVC5,
        _ if family.starts_with("z3") => Z3,
        _ => &[],
    };

    let mut options = Vec::new();
    for &Procedure(option, _, groups) in procedures {
        if groups.iter().any(|it| it.contains(&theory)) {
            options.push(option);
        }
    }
    options
}

pub(crate) fn replaces_whole_solver(option: &str) -> bool {
    let mut procedures = Z3.iter().chain(CVC5);
    procedures.any(|&Procedure(name, replaces, _)| name == option && replaces == WholeSolver)
}
