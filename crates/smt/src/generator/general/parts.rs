//! The names of `--generator`. Each selects a part of the signature by a logic.

use super::construct::Construct;
use crate::generator::swarm::{SWARM, recipe_names};
use crate::generator::{PAPER, names};
use crate::smtlib::fragment::Fragment;

/// The generator of all parts, and that which only mutates the user's seeds.
pub const ALL: &str = "all";
pub const SEEDS: &str = "seeds";
/// The generator with which a search has only templates, of the scripts of all parts.
pub const GROWTH: &str = "growth";
/// The part that has everything.
pub const MIXED: &str = "mixed";
/// The logic without limits.
pub const LOGIC: &str = "ALL";

/// A kind of script. `--generator` chooses by `name` or `theory`.
#[derive(Debug)]
pub struct Part {
    pub(crate) name: &'static str,
    pub(crate) theory: &'static str,
    pub logic: &'static str,
    /// The sort that its scripts are mainly about, if that is not the logic's last one in the
    /// table.
    pub(super) topic: Option<&'static str>,
    /// What each of its scripts has, beyond what the logic says.
    pub(super) always: &'static [Construct],
}

const fn part(name: &'static str, theory: &'static str, logic: &'static str) -> Part {
    Part { name, theory, logic, topic: None, always: &[] }
}

static PARTS: [Part; 21] = [
    part(MIXED, MIXED, LOGIC),
    part("qf-lia", "linear-arithmetic", "QF_LIA"),
    part("qf-lra", "linear-arithmetic", "QF_LRA"),
    part("qf-lira", "linear-arithmetic", "QF_LIRA"),
    part("qf-nia", "nonlinear-integers", "QF_NIA"),
    part("qf-nra", "nonlinear-reals", "QF_NRA"),
    Part { topic: Some("String"), ..part("string-functions", "string-functions", "QF_SLIA") },
    part("qf-fp", "floating-point", "QF_FP"),
    part("qf-alia", "arrays", "QF_ALIA"),
    part("qf-ax", "arrays", "QF_AX"),
    part("qf-uf", "functions", "QF_UF"),
    part("qf-uflia", "functions", "QF_UFLIA"),
    Part { always: &[Construct::Datatype], ..part("datatypes", "datatypes", "QF_DTLIA") },
    part("sequences", "sequences", "QF_SEQLIA"),
    part("lia", "quantifiers", "LIA"),
    part("nra", "quantifiers", "NRA"),
    part("bv", "quantifiers", "BV"),
    part("uflia", "quantifiers", "UFLIA"),
    part("alia", "quantifiers", "ALIA"),
    Part { always: &[Construct::Horn, Construct::Logic], ..part("horn", "quantifiers", "HORN") },
    Part { always: &[Construct::Scopes], ..part("incremental", "incremental", LOGIC) },
];

impl Part {
    pub fn limits(&self, fragment: &Fragment) -> Option<Fragment> {
        limits_of(self.logic, fragment)
    }
}

/// What a logic allows of a fragment; `None` if it has no limits.
pub fn limits_of(logic: &str, fragment: &Fragment) -> Option<Fragment> {
    // The table has no operators for these letters.
    (logic != LOGIC).then(|| fragment.in_logic(&logic.replace("DT", "").replace("HORN", "QF_LIA")))
}

/// The names of all generators that a search can have.
pub fn generator_names() -> Vec<&'static str> {
    let mut all: Vec<&str> = names().chain([PAPER, ALL, SEEDS, GROWTH]).collect();
    for name in PARTS.iter().flat_map(|part| [part.theory, part.name]) {
        if !all.contains(&name) {
            all.push(name);
        }
    }
    all.push(SWARM);
    all.extend(recipe_names());
    all
}

/// The parts that a generator's name selects.
pub fn of(generator: &str) -> Vec<&'static Part> {
    PARTS.iter().filter(|part| [ALL, GROWTH, part.name, part.theory].contains(&generator)).collect()
}

/// Whether a schedule makes the fresh scripts of this generator.
pub fn is_scheduled(generator: &str) -> bool {
    generator == SEEDS || !of(generator).is_empty()
}
