//! Configurations with one topic: two or three constraints of related operators, on short words
//! over two letters.
//!
//! Today's solvers decide most scripts with long random literals by rewriting, because no literal
//! fits into another. Here everything nearly fits and the constraints share their variables, so a
//! solver has to search.

use crate::generator::{Parameters, StringGenerator};
use crate::smtlib::fragment::Fragment;
use crate::smtlib::signature::Op;
use msf_support::random::{FuzzRng, below, between, chance};

/// Operators that a solver reasons about together: word equations, regular expressions,
/// conversions, and positions.
const TOPICS: [&str; 4] = [
    "str.< str.<= str.prefixof str.suffixof str.contains str.len",
    "str.in_re re.* re.+ re.opt re.comp re.++ re.union re.inter re.diff re.allchar",
    "str.from_int str.to_int str.len < str.prefixof str.suffixof str.contains str.in_re re.* re.+",
    "str.at str.substr str.indexof str.replace str.len < str.prefixof str.contains",
];
/// What every topic has.
const ALWAYS: &str = "not = str.++ str.to_re";
/// How likely a configuration keeps an operator of its topic, and any other.
const ON_TOPIC: f64 = 0.8;
const OFF_TOPIC: f64 = 0.08;
/// Digits are for the conversions between strings and integers.
const ALPHABETS: [[char; 2]; 3] = [['a', 'b'], ['a', '0'], ['0', '1']];

pub(super) fn configuration(fragment: &Fragment, rng: &mut FuzzRng) -> StringGenerator {
    let topic = TOPICS[below(rng, TOPICS.len())];
    let is_kept = |op: &Op| {
        let is_in = |names: &str| names.split(' ').any(|name| name == op.name());
        is_in(ALWAYS) || chance(rng, if is_in(topic) { ON_TOPIC } else { OFF_TOPIC })
    };
    let kept = fragment.operators.iter().filter(is_kept).collect();
    let parameters = Parameters {
        variables: between(rng, 1, 2),
        assertions: between(rng, 2, 3),
        depth: between(rng, 3, 5),
        alphabet: ALPHABETS[below(rng, ALPHABETS.len())].to_vec(),
        string_length: 3,
        maximum_integer: 3,
        more_arguments_probability: 0.4,
        string_weight: 12,
        equation_weight: between(rng, 6, 24),
        negation_probability: 0.3,
        literal_regexes: true,
        ..Parameters::default()
    };
    StringGenerator::new(parameters, &fragment.restricted_to(&kept))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::smtlib::signature::table;

    #[test]
    fn topics_name_operators_of_the_signature_table() {
        for name in TOPICS.into_iter().chain([ALWAYS]).flat_map(str::split_whitespace) {
            assert!(table().operators().any(|op| op.name() == name), "{name}");
        }
    }
}
