//! The subcommands that use defects as regression tests: `regress`, `bisect` and `export`.

pub(crate) mod bisect;
pub(crate) mod export;
pub(crate) mod regress;
pub(super) mod suite;
