//! Which mutation operators a run breeds with.

use crate::fuzzing::config::{Mutators, RunConfig};
use msf_smt::operator::mutation::{MUTATORS, Mutator};
use msf_smt::operator::stringfuzz::{ADD_AND_POP, STRINGBREAK, WITH_TRANSFORMERS};
use msf_smt::operator::type_aware::{TypeAware, Way};

const TYPEFUZZ: [&dyn Mutator; 1] = [&TypeAware::new(Way::Typefuzz)];
const OPFUZZ: [&dyn Mutator; 1] = [&TypeAware::new(Way::Opfuzz)];
const FUZZCHICK: [&dyn Mutator; 1] = [&TypeAware::new(Way::Fuzzchick)];
pub(super) const MIXED: [&dyn Mutator; 1] = [&TypeAware::new(Way::Mixed)];

/// The operators to draw from: those of the variant, or the type-aware ones that the user wants in
/// their place.
pub(super) fn of(config: &RunConfig) -> &'static [&'static dyn Mutator] {
    match config.mutators {
        Mutators::Typefuzz => &TYPEFUZZ,
        Mutators::Opfuzz => &OPFUZZ,
        Mutators::Fuzzchick => &FUZZCHICK,
        Mutators::Mixed => &MIXED,
        Mutators::Variant if config.variant.is_stringfuzz() && config.has_papers_generator() => {
            &ADD_AND_POP
        }
        Mutators::Variant if config.variant.is_stringfuzz() => &STRINGBREAK,
        Mutators::Variant if config.variant.is_ours() => &WITH_TRANSFORMERS,
        Mutators::Variant => &MUTATORS,
    }
}
