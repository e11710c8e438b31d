//! Boolector is the instrumented solver of most tests, because it is built in half a minute.

use std::time::Duration;

use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::{Fusion, Instrumented, Observe};
use msf_solvers::solver::process::Interrupt;
use msf_solvers::trace::TraceLines;

use super::folder::Folder;
use super::installed::{built, map_folder};

pub(crate) const NAME: &str = "boolector-gcov";
/// The roles of a subcommand that counts Boolector's lines.
pub(crate) const SOLVERS: &str =
    "--target boolector --reference yices --instrumented boolector-gcov";
/// A prime that no solver proves prime at 64 bits.
pub(crate) const ENDLESS: u64 = (1 << 61) - 1;

pub(crate) fn open() -> Instrumented {
    Instrumented::open(built(NAME), &map_folder(), &Interrupt::new()).expect("a sound build")
}

/// Runs of an instrumented solver that only `limit` ends.
pub(crate) fn observe(
    instrumented: Instrumented,
    trace: Option<TraceLines>,
    limit: Duration,
) -> Observe {
    Observe {
        instrumented: Some(instrumented),
        trace,
        fusion: Fusion::Fused,
        limit,
        soft_limit: None,
        max_trace_lines: None,
    }
}

/// A folder with `quick.smt2`, `hard.smt2`, which takes a moment, and `endless.smt2`.
pub(crate) fn folder() -> Folder {
    built(NAME);
    let folder = Folder::new("", &["boolector", "yices"]);
    folder.write("quick.smt2", factor(8, 35));
    folder.write("hard.smt2", factor(24, 8_388_593));
    folder.write("endless.smt2", factor(64, ENDLESS));
    folder
}

/// Asks for two factors of `product`, each of half the width.
pub(crate) fn factor(width: u32, product: u64) -> String {
    let variable = |name| {
        format!(
            "(declare-fun {name} () (_ BitVec {width}))\n\
             (assert (bvult (_ bv1 {width}) {name}))\n\
             (assert (bvult {name} (_ bv{} {width})))\n",
            1_u64 << (width / 2)
        )
    };

    let (x, y) = (variable("x"), variable("y"));
    format!(
        "(set-logic QF_BV)\n{x}{y}(assert (= (bvmul x y) (_ bv{product} {width})))\n(check-sat)\n"
    )
}

pub(crate) fn script(width: u32, product: u64) -> Script {
    parse(&factor(width, product), "test", &ParseOptions::default()).expect("the script is sound")
}
