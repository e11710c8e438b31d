//! Known defects: where what is known to make a solver slow occurs in a script, and the script
//! without it.
//!
//! A pattern is a term with placeholders. For example, this one says that `str.substr` is slow
//! unless its start is made of literals:
//!
//! ```text
//! (define-fun substr ((s String) (from Int) (n Int)) String
//!   (str.substr s (! from :not-literal) n))
//! ```
//!
//! It occurs in a script that has `(str.substr x (str.len y) 2)`, but not in one that has only
//! `(str.substr x 0 2)`. If the first script is slow without that term too, it has a further cause.

mod asserted;
mod learn;
mod modulo;
mod pattern;
mod sample;
mod text;
mod whole;
mod wider;

pub(crate) use learn::{Lesson, Trial, learn};
pub(crate) use modulo::{Modulo, neutralised};
pub(crate) use pattern::{Numbers, Pattern};
pub(crate) use text::{read, section, write};
pub(crate) use whole::of_whole;
