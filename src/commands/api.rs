//! The small API at the crate's root: builders that fill in the defaults of the command line and
//! call a job.

mod defect;
mod fuzzer;
mod reducer;
mod solving;
mod triager;

pub use defect::Defect;
pub use fuzzer::{Fuzzer, Outcome};
pub use reducer::Reducer;
pub use solving::{find_solver, solve};
pub use triager::Triager;
