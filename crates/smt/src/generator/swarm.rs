//! Swarm generation: each fresh script is drawn by a configuration that leaves out operators at
//! random.
//!
//! After Groce, Zhang, Eide, Chen and Regehr: *Swarm Testing*, ISSTA 2012. A script that may hold
//! every operator mostly holds the one that the solver is slowest on, and that hides all else: of
//! 41 slow scripts that [`StringGenerator`] made of all operators for Z3str3 4.8.10, 33 held
//! `str.substr`. A configuration without it shows what it hid.

mod recipe;
mod topic;

use super::layered::parameters::{Division, Parameters as LayeredParameters};
use super::parameters::Parameters;
use super::{Generator, Layered, Preset, StringGenerator};
use crate::smtlib::fragment::Fragment;
use crate::smtlib::operator_set::OperatorSet;
use crate::smtlib::script::Script;
use crate::smtlib::signature::Op;
use msf_support::random::{FuzzRng, below, between, chance, pick, rng_for};

/// How many configurations a swarm has. Their tables are laid out once, because that costs more
/// than many scripts.
const CONFIGURATIONS: u32 = 64;
/// The generation whose slots' generators draw the configurations: no run comes that far.
const CONFIGURING: u32 = u32::MAX;
/// The theories whose operators are left out.
const SWARMED: [&str; 3] = ["Strings", "BitVectors", "FloatingPoint"];
/// The largest widths of bit-vectors of its configurations.
const WIDTHS: [u32; 7] = [4, 8, 16, 32, 64, 128, 256];
/// How likely a configuration keeps an operator of these.
const KEPT: f64 = 0.5;
/// One configuration about strings of so many has no [`topic`].
const GENERAL_ONE_IN: u32 = 4;
/// One script of so many is one of `StringFuzz`'s.
const RECIPE_ONE_IN: usize = 6;

/// Parameters that are drawn for a script of a chosen generator of `StringFuzz`, until both solvers
/// read it.
const RECIPE_ATTEMPTS: usize = 32;

/// The name of the generator that gives every variant a swarm about strings.
pub(crate) const SWARM: &str = "swarm";

/// The names of `StringFuzz`'s generators.
pub(crate) fn recipe_names() -> impl Iterator<Item = &'static str> {
    recipe::KINDS.iter().map(|(name, _)| *name)
}

/// Draws scripts by configurations that are a function of the run's seed.
#[derive(Debug)]
pub struct Swarm {
    fragment: Fragment,
    configurations: Vec<Box<dyn Generator>>,
    /// Whether `StringFuzz`'s generators are in the logic.
    has_recipes: bool,
    /// The generator of `StringFuzz` that makes all scripts, if one is chosen.
    only: Option<recipe::Draw>,
}

impl Swarm {
    /// The swarm of a run with this master seed, for the scripts of a fragment.
    pub fn new(fragment: &Fragment, seed: u64) -> Self {
        let preset = Preset::of_logic(fragment.logic.as_str());
        let configured = |slot| {
            let rng = &mut rng_for(seed, CONFIGURING, slot);
            match preset.and_then(|preset| layered(preset, fragment, rng)) {
                Some(layered) => Box::new(layered) as Box<dyn Generator>,
                None if slot % GENERAL_ONE_IN == 0 => Box::new(of_strings(fragment, rng)),
                None => Box::new(topic::configuration(fragment, rng)),
            }
        };
        let configurations = (0..CONFIGURATIONS).map(configured).collect();
        Swarm {
            fragment: fragment.clone(),
            configurations,
            has_recipes: preset.is_none(),
            only: None,
        }
    }

    /// The same, narrowed to the generator of `StringFuzz` with this name, if there is one.
    #[must_use]
    pub fn narrowed_to(self, generator: &str) -> Self {
        Swarm {
            only: recipe::KINDS.iter().find(|(name, _)| *name == generator).map(|(_, draw)| *draw),
            ..self
        }
    }

    /// Makes `script` one of a recipe, and says whether the fragment admits it. Recipes may use
    /// operators that a solver lacks.
    fn try_recipe(&self, draw: recipe::Draw, script: &mut Script, rng: &mut FuzzRng) -> bool {
        let Ok(generator) = draw(rng).prepare(&self.fragment) else { return false };
        generator.generate_into(script, rng);
        self.fragment.admits(script).is_ok()
    }
}

impl Generator for Swarm {
    fn generate_into(&self, script: &mut Script, rng: &mut FuzzRng) {
        let configuration = &self.configurations[below(rng, self.configurations.len())];
        let has_script = match self.only {
            Some(draw) => (0..RECIPE_ATTEMPTS).any(|_| self.try_recipe(draw, script, rng)),
            None => {
                self.has_recipes
                    && below(rng, RECIPE_ONE_IN) == 0
                    && self.try_recipe(recipe::drawn, script, rng)
            }
        };
        if !has_script {
            configuration.generate_into(script, rng);
        }
    }
}

fn layered(preset: &Preset, fragment: &Fragment, rng: &mut FuzzRng) -> Option<Layered> {
    let max_variables = between(rng, 1, 4);
    let parameters = LayeredParameters {
        max_variables,
        max_width: *pick(rng, &WIDTHS)?,
        max_arrays: between(rng, 1, 2),
        max_reads: between(rng, 1, 3),
        max_writes: between(rng, 0, 3),
        max_array_equalities: between(rng, 0, 1),
        // Only logics with functions use these.
        max_functions: Some(1),
        max_predicates: Some(1),
        division: Division::Free,
        compact: true,
        max_assertions: between(rng, 1, 5),
        ..LayeredParameters::default()
    };
    Layered::new(preset, parameters, &fragment.restricted_to(&kept(fragment, rng))).ok()
}

fn of_strings(fragment: &Fragment, rng: &mut FuzzRng) -> StringGenerator {
    let fragment = fragment.restricted_to(&kept(fragment, rng));
    let parameters = Parameters {
        variables: between(rng, 1, 4),
        assertions: between(rng, 1, 6),
        depth: between(rng, 2, 4),
        literal_probability: hundredths(rng, 10, 50),
        short_string_probability: hundredths(rng, 0, 50),
        related_string_probability: hundredths(rng, 0, 50),
        ..Parameters::default()
    };
    StringGenerator::new(parameters, &fragment)
}

/// What one configuration keeps of a fragment's operators. Those of other theories all stay:
/// connectives and sums carry what a solver of strings, or of bit-vectors, is tested on.
fn kept(fragment: &Fragment, rng: &mut FuzzRng) -> OperatorSet {
    fragment.operators.iter().filter(|&op| !is_swarmed(op) || chance(rng, KEPT)).collect()
}

/// Whether a configuration may leave this operator out: it belongs to strings, bit-vectors or
/// floating-point numbers.
pub fn is_swarmed(op: Op) -> bool {
    SWARMED.contains(&op.signature().theory.as_str())
}

/// A random probability, in whole hundredths.
fn hundredths(rng: &mut FuzzRng, low: u32, high: u32) -> f64 {
    f64::from(between(rng, low, high)) / 100.0
}

#[cfg(test)]
mod tests;
