//! The generators of a search in all theories, and which of them makes the next fresh script.

use super::ledger::Ledger;
use super::setup::Setup;
use super::triviality::{has_idle_formula, is_easy_to_guess};
use crate::fuzzing::record::format::EvaluationRow;
use msf_smt::generator::general::parts::{ALL, GROWTH, MIXED};
use msf_smt::generator::{Generator, STRINGS, Swarm, logic_of};
use msf_smt::operator::declarations::drop_unused;
use msf_smt::operator::objectives::with_defined_objectives;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::signature::table;
use msf_support::random::{FuzzRng, below, chance};

/// Most reported regressions are in these theories, where a tiny script can be hard. They begin
/// with so many times the share.
const OFTEN_REPORTED: [&str; 4] =
    [STRINGS, "string-functions", "nonlinear-integers", "nonlinear-reals"];
const REPORTED_FACTOR: f64 = 3.0;
/// How likely a generated script may have a formula like `(< x x)`, and how likely it is one whose
/// model is hard to guess. Solvers fail on some of the easiest scripts too.
const IDLE: f64 = 0.1;
const HARD: f64 = 0.6;
/// The name of the source of layered formulas.
const LAYERED: &str = "layered";

#[derive(Debug)]
enum Maker {
    /// The general generator's family at this place.
    Family(usize),
    Swarm(Box<Swarm>),
}

#[derive(Debug)]
struct Source {
    /// The `operator` of its scripts.
    name: &'static str,
    theory: &'static str,
    maker: Maker,
}

#[derive(Debug)]
pub(super) struct Schedule {
    sources: Vec<Source>,
    pub(super) ledger: Ledger,
}

impl Schedule {
    pub(super) fn new(setup: &Setup<'_>) -> Self {
        let generator = setup.config.generator.as_str();
        let swarm = |logic| {
            Maker::Swarm(Box::new(Swarm::new(&setup.fragment.in_logic(logic), setup.config.seed)))
        };
        let families = setup.general.families.iter().enumerate();
        let mut all: Vec<_> =
            families.map(|(place, it)| (it.name, it.theory, Maker::Family(place))).collect();
        if [ALL, GROWTH].contains(&generator) {
            let has = |name| {
                table().canonical(name).is_some_and(|op| setup.fragment.operators.contains(op))
            };
            all.extend(has("str.len").then(|| (STRINGS, STRINGS, swarm("QF_S"))));
            all.extend(has("bvadd").then(|| ("qf-bv", "bit-vectors", swarm("QF_BV"))));
        }
        all.extend(logic_of(generator).map(|logic| (LAYERED, LAYERED, swarm(logic))));

        let sources: Vec<Source> =
            all.into_iter().map(|(name, theory, maker)| Source { name, theory, maker }).collect();
        let theories: Vec<&str> = sources.iter().map(|it| it.theory).collect();
        Schedule { ledger: Ledger::new(first_shares(&theories), setup.config), sources }
    }

    pub(super) fn note(&mut self, row: &EvaluationRow) {
        if let Some(source) = self.source_of(&row.operator) {
            self.ledger.note(source, row);
        }
    }

    fn source_of(&self, operator: &str) -> Option<usize> {
        self.sources.iter().position(|source| source.name == operator)
    }

    /// The source of each of the next scripts. `unfinished` has the operators of the scripts that
    /// are bred, but not noted yet.
    pub(super) fn turns<'s>(
        &self,
        count: u32,
        unfinished: impl Iterator<Item = &'s str>,
    ) -> Vec<usize> {
        self.ledger.turns(count, unfinished.filter_map(|operator| self.source_of(operator)))
    }

    /// A script of any source; `None` if there is no source.
    pub(super) fn any_script(&self, setup: &Setup<'_>, rng: &mut FuzzRng) -> Option<Script> {
        (!self.sources.is_empty())
            .then(|| self.script(below(rng, self.sources.len()), setup, rng).0)
    }

    /// A script from the source of this index, and the name of that source.
    pub(super) fn script(
        &self,
        index: usize,
        setup: &Setup<'_>,
        rng: &mut FuzzRng,
    ) -> (Script, &'static str) {
        let Source { name, maker, .. } = &self.sources[index];
        let script = match maker {
            Maker::Family(place) => {
                let (may_idle, is_hard, guesses) =
                    (chance(rng, IDLE), chance(rng, HARD), &mut rng.clone());
                let is_wanted = |it: &Script| {
                    (may_idle || !has_idle_formula(it))
                        && !(is_hard && is_easy_to_guess(it, guesses))
                };
                let script = setup.general.families[*place].script(is_wanted, rng);
                let mut script = with_defined_objectives(&script).unwrap_or(script);
                drop_unused(&mut script);
                script
            }
            Maker::Swarm(swarm) => swarm.generate(rng),
        };
        (script, name)
    }
}

/// The first share of each source, by its theory. A theory has 1, and its sources divide that.
fn first_shares(theories: &[&str]) -> Vec<f64> {
    let of_theory = |theory: &str| 1.0 / theories.iter().filter(|&&it| it == theory).count() as f64;
    let all: f64 = theories.iter().copied().map(of_theory).sum();

    let share = |&theory: &&str| match theory {
        // The mixed scripts have all sorts and features.
        MIXED => all * of_theory(theory),
        LAYERED => 0.1,
        _ if OFTEN_REPORTED.contains(&theory) => REPORTED_FACTOR * of_theory(theory),
        _ => of_theory(theory),
    };
    theories.iter().map(share).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mixed_scripts_begin_with_as_much_time_as_all_theories() {
        assert_eq!(first_shares(&["a", "b", "b", MIXED]), [1.0, 0.5, 0.5, 3.0]);
    }
}
