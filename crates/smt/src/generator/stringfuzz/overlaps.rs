//! `overlaps`: a string that begins with one constant and ends with another, with the same
//! variables beside them.

use super::sketch::{Shape, Sketch};
use crate::generator::default_from_clap;

/// A·X = X·B, where A and B are constants and X is a concatenation of variables.
#[derive(Clone, Debug, PartialEq, Eq, clap::Args)]
pub struct Overlaps {
    /// Variables
    #[arg(long, visible_alias = "num-vars", default_value_t = 2,
        value_parser = clap::value_parser!(u32).range(1..=100_000))]
    pub variables: u32,
    /// The length of the two constants
    #[arg(
        long,
        visible_alias = "length-of-consts",
        default_value_t = 5,
        value_parser = clap::value_parser!(u32).range(0..=100_000)
    )]
    pub string_length: u32,
}

default_from_clap!(Overlaps);

impl Shape for Overlaps {
    const NAME: &'static str = "stringfuzz-overlaps";

    fn draw(&self, sketch: &mut Sketch<'_>) {
        let [left, right] = [(); 2].map(|()| sketch.random_string(self.string_length));
        let variables = sketch.variables(self.variables as usize);
        let middle = sketch.join("str.++", &variables);
        let (one, other) =
            (sketch.apply("str.++", &[left, middle]), sketch.apply("str.++", &[middle, right]));
        sketch.relate("=", one, other);
    }
}
