//! What earlier releases offered and stored, converted to and from today's types (`docs/releases.md`).
//!
//! Only the command line, the library's root and the readers of old folders may use this folder.

pub(crate) mod defects;
pub(crate) mod experiments;
pub(crate) mod paths;
