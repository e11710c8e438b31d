//! `StringFuzz`'s transformers (Blotsky, Mora, Berzish, Zheng, Kabir, Ganesh: *StringFuzz: A Fuzzer
//! for String Solvers*, CAV 2018), one file each.
//!
//! Unlike the paper's seven mutations they change a script everywhere at once. Every result is
//! well-sorted; whether it is satisfiable may be another matter than before.

mod add;
mod fuzz;
mod graft;
mod multiply;
mod pop;
mod reverse;
mod rotate;
mod translate;
mod unprintable;
mod walk;

pub use add::ADD;
pub use fuzz::Fuzz;
pub use graft::Graft;
pub use multiply::Multiply;
pub use pop::POP;
pub use reverse::REVERSE;
pub use rotate::ROTATE;
pub use translate::Translate;
pub use unprintable::UNPRINTABLE;

use super::mutation::{MUTATORS, Mutator};
use crate::generator::default_from_clap;

/// What users may ask of the transformers.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub struct Options {
    /// multiply: the factor
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u32).range(0..=10_000))]
    pub factor: u32,
    /// translate: exchange digits too
    #[arg(long)]
    pub integers: bool,
    /// fuzz and translate: change the bounds of re.range too; each stays one character
    #[arg(long)]
    pub re_range: bool,
    /// graft: also move strings that are used as regular expressions
    #[arg(long)]
    pub str_to_re: bool,
}

default_from_clap!(Options);

/// The most characters of a string, and repetitions of a loop, that multiplication leaves in
/// offspring: without a bound each lineage doubles them without end, and a solver that is slow on a
/// string of a million characters is no news.
const MOST: u32 = 64;

/// The paper's seven mutations, and the transformers as `StringFuzz` has them: what the offspring
/// of our own variants are mutated by. Not `unprintable`: what it does to characters `fuzz` does
/// too.
pub const WITH_TRANSFORMERS: [&dyn Mutator; 13] = {
    let [a, b, c, d, e, f, g] = MUTATORS;
    [
        a,
        b,
        c,
        d,
        e,
        f,
        g,
        &Fuzz { re_range: false },
        &Graft { str_to_re: false },
        &DOUBLE,
        &REVERSE,
        &ROTATE,
        &Translate { integers: false, re_range: false },
    ]
};

/// What `StringFuzz`'s genetic search, `stringbreak`, mutates by. As it was published its `fuzz`
/// and `graft` leave a script as it is, and only `add` and `pop` do anything; here they are the
/// transformers of these names.
pub const STRINGBREAK: [&dyn Mutator; 4] =
    [&Fuzz { re_range: false }, &Graft { str_to_re: false }, &ADD, &POP];

/// The two of those that do anything in the published `stringbreak`.
pub const ADD_AND_POP: [&dyn Mutator; 2] = [&ADD, &POP];

/// The names of the transformers, in the order of [`transformers`].
pub const NAMES: [&str; 7] =
    ["fuzz", "graft", "multiply", "reverse", "rotate", "translate", "unprintable"];

/// All transformers.
pub fn transformers(options: &Options) -> [Box<dyn Mutator>; NAMES.len()] {
    let Options { factor, integers, re_range, str_to_re } = *options;
    [
        Box::new(Fuzz { re_range }),
        Box::new(Graft { str_to_re }),
        Box::new(Multiply { factor, most: u32::MAX }),
        Box::new(REVERSE),
        Box::new(ROTATE),
        Box::new(Translate { integers, re_range }),
        Box::new(UNPRINTABLE),
    ]
}

pub(crate) const DOUBLE: Multiply = Multiply { factor: 2, most: MOST };

#[cfg(test)]
mod tests;
