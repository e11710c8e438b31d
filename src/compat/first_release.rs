//! The library items of release 7ab8eb1 that the program no longer needs.
//! `docs/reference/releases.md` lists those that conflict with a later release.

mod figure;
mod generator;
mod storm;

use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::Path;
use std::sync::OnceLock;

use crate::defects::hunt::source::{Storm, Themselves};
use crate::experiment::HuntConfig;
use crate::report::figure::canvas::Canvas;
use crate::report::figure::chart::Chart;
use crate::report::study::Run;
use crate::smt::operator::Context;
use crate::solvers::solver::profile::SelfTest;
use crate::support::storage::RunDirectory;

/// The operators beyond the standard, which no two current solvers spell alike. The signature table
/// decides, by `:beyond-standard`.
pub const BEYOND_THE_STANDARD: [&str; 6] =
    ["str.rev", "str.to_lower", "str.to_upper", "str.update", "str.indexof_re", "str.last_indexof"];

#[cfg_attr(test, deprecated = "only for users of a release")]
impl SelfTest {
    /// The text of [`SelfTest::satisfiable`].
    pub fn script(self) -> &'static str {
        static SCRIPTS: [OnceLock<String>; 4] = [const { OnceLock::new() }; 4];
        SCRIPTS[self as usize].get_or_init(|| self.satisfiable())
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Run {
    /// Whether a folder is a run directory in which something was evaluated.
    pub fn is_at(root: &Path) -> bool {
        RunDirectory::has_run(root)
    }
}

impl PartialEq for HuntConfig {
    fn eq(&self, other: &Self) -> bool {
        let HuntConfig {
            strategy,
            solvers,
            preset,
            formulas,
            bounds,
            incremental,
            chain,
            check_sat_using,
            limit,
            instances,
            minimise,
            reducer,
        } = self;
        *strategy == other.strategy
            && *solvers == other.solvers
            && preset.name == other.preset.name
            && *formulas == other.formulas
            && *bounds == other.bounds
            && *incremental == other.incremental
            && *chain == other.chain
            && *check_sat_using == other.check_sat_using
            && *limit == other.limit
            && *instances == other.instances
            && *minimise == other.minimise
            && *reducer == other.reducer
    }
}

// These types could cross `catch_unwind` before they held a trait object or a shared list. A panic
// leaves none of them half changed: they only read through their references, and add whole entries
// to their caches and lists.
impl UnwindSafe for Context<'_> {}
impl RefUnwindSafe for Context<'_> {}
impl UnwindSafe for Storm<'_> {}
impl RefUnwindSafe for Storm<'_> {}
impl UnwindSafe for Themselves<'_> {}
impl RefUnwindSafe for Themselves<'_> {}
impl UnwindSafe for Canvas {}
impl RefUnwindSafe for Canvas {}
impl UnwindSafe for Chart {}
impl RefUnwindSafe for Chart {}
