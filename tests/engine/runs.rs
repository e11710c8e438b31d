//! Whole runs on a scripted evaluator: what an evaluation shows follows from the script's
//! fingerprint alone.

mod damage;
mod determinism;
mod disk;
mod faults;
mod learning;
mod replay;
mod resume;
mod stopping;
