//! From a suspicious script to a bug report and a regression test. A module uses only those above
//! it.

pub(crate) mod excerpts; // how much of a long text or list is shown
pub(crate) mod oracle; // what is slow or wrong, and its confirmation
pub(crate) mod reduce; // a large script → a small one that keeps a property
pub(crate) mod known; // patterns of known defects
pub(crate) mod matrix; // the same scripts on many solvers
pub(crate) mod stability; // one script in many forms on one solver
pub(crate) mod explain; // where a slow run's time goes
pub(crate) mod growth; // templates on which the target's time grows too fast
pub(crate) mod shape; // which scripts are equal up to names and literals
pub(crate) mod cause; // the clues to a cause, and whether two failures have one
pub(crate) mod reports; // the texts of reports, lists and issues
pub(crate) mod hunt; // the search for wrong answers and crashes
pub(crate) mod builds; // earlier builds of the target, and whether they fail too
pub(crate) mod store; // slow scripts → one defect per cause
pub(crate) mod results; // what a path that a user names is, and what it holds
pub(crate) mod identity; // the causes of the defects and findings in a folder
pub(crate) mod excuse; // whether a known cause excuses a failure
pub(crate) mod decisions; // what maintainers have decided on causes
pub(crate) mod compare; // what another version does to a user's queries
pub(crate) mod guard; // defects as regression tests: pass or fail, bisection, export
