//! What earlier releases offered and stored, converted to and from today's types
//! (`docs/reference/releases.md`).
//!
//! Only the command line, the library's root and the readers of old folders may use this folder.

pub(crate) mod defects;
pub(crate) mod experiments;
mod command_line;
pub(crate) mod first_release;
mod methods;
pub(crate) mod paths;
pub(crate) mod run;

/// Builds a struct from the listed fields of a value of another type, and from further fields.
macro_rules! convert {
    ($to:ident, $from:expr, [$($shared:ident),*], $($further:tt)*) => {
        $to { $($shared: $from.$shared,)* $($further)* }
    };
}
use convert;
