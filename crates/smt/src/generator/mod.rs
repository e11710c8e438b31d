//! Fresh scripts, and fresh terms for mutation operators that need new material.

pub mod general;
#[cfg(feature = "testing")]
pub mod ground;
pub mod layered;
mod literal;
pub mod parameters;
pub mod scope;
pub mod small;
pub mod stringfuzz;
pub mod strings;
pub mod swarm;
mod tables;

#[cfg(feature = "testing")]
pub use ground::GroundTerms;
pub use layered::{Layered, PRESETS, Preset};
pub use literal::{fuzz_character, text_character, text_characters};
pub use parameters::Parameters;
pub use scope::Scope;
pub use strings::StringGenerator;
pub use swarm::Swarm;

use crate::smtlib::fragment::Fragment;
use crate::smtlib::script::Script;
use crate::smtlib::sort::Sort;
use crate::smtlib::term::{TermId, Terms};
use msf_support::random::FuzzRng;

/// Makes the values of an empty command line the `Default` of a type of arguments, so that each
/// default is written once.
macro_rules! default_from_clap {
    ($arguments:ty) => {
        impl Default for $arguments {
            fn default() -> Self {
                static PARSED: std::sync::LazyLock<$arguments> =
                    std::sync::LazyLock::new($crate::generator::parse_no_arguments);
                Clone::clone(&*PARSED)
            }
        }
    };
}
pub(crate) use default_from_clap;

pub(crate) fn parse_no_arguments<A: clap::Args>() -> A {
    let matches = A::augment_args(clap::Command::new("")).get_matches_from([""]);
    A::from_arg_matches(&matches).expect("no argument is required")
}

/// Parameters that do not fit together.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct InvalidParameters(String);

impl InvalidParameters {
    /// `Err` with this message unless `holds`.
    fn unless(holds: bool, message: impl FnOnce() -> String) -> Result<(), InvalidParameters> {
        if holds { Ok(()) } else { Err(InvalidParameters(message())) }
    }
}

/// What makes fresh scripts.
pub trait Generator: Send + Sync + std::fmt::Debug {
    /// Makes `script` a fresh script, reusing its memory.
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng);

    /// A fresh script.
    fn generate(&self, rng: &mut FuzzRng) -> Script {
        let mut script = Script::new();
        self.generate_into(&mut script, rng);
        script
    }
}

/// What makes fresh scripts of a logic, and fresh terms for the mutation of others.
pub trait Grammar: Generator {
    /// A random sort for a new variable of a script with these variables; `None` if the logic has
    /// none.
    fn variable_sort(&self, scope: &Scope, rng: &mut FuzzRng) -> Option<Sort>;

    /// A fresh `Bool` term to assert, with a variable of `scope` in it if there is one.
    fn assertion(&self, terms: &mut Terms, scope: &Scope, rng: &mut FuzzRng) -> TermId;

    /// A fresh `Bool` term to assert that has `variable` in it; `None` if no operator takes its
    /// sort.
    fn assertion_using(
        &self,
        terms: &mut Terms,
        scope: &Scope,
        variable: TermId,
        rng: &mut FuzzRng,
    ) -> Option<TermId>;

    /// A fresh term of a sort that nests at most so many operators, 0 for a literal; `None` for a
    /// sort that is not the logic's.
    fn term(
        &self,
        terms: &mut Terms,
        scope: &Scope,
        sort: Sort,
        depth: u32,
        rng: &mut FuzzRng,
    ) -> Option<TermId>;

    /// The largest numeral that mutation puts for 0.
    fn largest_numeral(&self) -> u32;
}

/// The name of the generator of scripts about strings, which a search has unless it is told another
/// one.
pub const STRINGS: &str = "strings";
/// The name of `StringFuzz`'s generator. A search with it keeps to the operators that the paper
/// had, in its mutations too.
pub const PAPER: &str = "paper";

/// The names of all generators that a search can begin with.
pub fn names() -> impl Iterator<Item = &'static str> {
    std::iter::once(STRINGS).chain(PRESETS.iter().map(|preset| preset.name))
}

/// Whether a generator is the swarm about strings, or one of `StringFuzz`'s generators in it.
pub fn is_of_swarm(name: &str) -> bool {
    name == swarm::SWARM || is_of_stringfuzz(name)
}

pub fn is_of_stringfuzz(name: &str) -> bool {
    swarm::recipe_names().any(|it| it == name)
}

/// The logic of a generator's scripts: `QF_S` of those about strings.
pub fn logic_of(name: &str) -> Option<&'static str> {
    if [STRINGS, PAPER].contains(&name) || is_of_swarm(name) {
        Some("QF_S")
    } else {
        Preset::named(name).map(|preset| preset.logic)
    }
}

/// Whether the scripts of a fragment are about strings, as far as generators go.
pub fn is_about_strings(fragment: &Fragment) -> bool {
    Preset::of_logic(fragment.logic.as_str()).is_none()
}

/// The grammar for the scripts of a fragment, as a search begins with: in layers for the logics of
/// [`PRESETS`], otherwise that of strings.
pub fn grammar(fragment: &Fragment) -> Box<dyn Grammar> {
    let layered =
        |preset| Layered::new(preset, layered::parameters::Parameters::small(), fragment).ok();
    match Preset::of_logic(fragment.logic.as_str()).and_then(layered) {
        Some(layered) => Box::new(layered),
        None => Box::new(StringGenerator::new(Parameters::default(), fragment)),
    }
}
