//! What the reports on defects say, and which defects matter most. The defect store decides which scripts are one defect.

pub mod benchexec;
pub(crate) mod cause;
pub mod cluster;
pub mod core;
pub mod expenses;
pub mod issue;
pub mod known;
pub mod overview;
pub mod peel;
pub mod report;
pub mod severity;
pub mod variants;
pub mod widening;
