//! Which source makes the next script. Sources share the solver time by the causes that they have
//! yielded. This follows from the rows of `evaluations.csv` and the defect store alone, so a
//! resumed run goes on as it was.

use std::collections::BTreeMap;
use std::time::Duration;

use rustc_hash::FxHashMap;

use super::setup::Setup;
use super::triviality::{has_idle_formula, is_easy_to_guess};
use crate::fuzzing::record::format::EvaluationRow;
use crate::smt::generator::general::parts::{ALL, MIXED};
use crate::smt::generator::{Generator, STRINGS, Swarm, logic_of};
use crate::smt::operator::declarations::drop_unused;
use crate::smt::operator::objectives::with_defined_objectives;
use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::signature::table;
use crate::solvers::evaluate::runtime::is_solved_as_recorded;
use crate::solvers::solver::answer::Answer;
use crate::support::random::{FuzzRng, below, chance};

/// What a candidate is charged beside its runs, in limits. Finding its cause takes about that. A
/// script that is refused, or that neither solver answers in time, shows nothing and costs the same.
const PENALTY: f64 = 0.25;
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
    scripts: u32,
    seconds: f64,
    /// The causes that one of its scripts showed first.
    causes: u32,
}

#[derive(Debug)]
pub(super) struct Schedule {
    sources: Vec<Source>,
    /// The source of each candidate, by its number.
    candidates: BTreeMap<u32, usize>,
    limit: Duration,
    /// What a source's first script is expected to take.
    first: Duration,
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
        if generator == ALL {
            let has = |name| {
                table().canonical(name).is_some_and(|op| setup.fragment.operators.contains(op))
            };
            all.extend(has("str.len").then(|| (STRINGS, STRINGS, swarm("QF_S"))));
            all.extend(has("bvadd").then(|| ("qf-bv", "bit-vectors", swarm("QF_BV"))));
        }
        all.extend(logic_of(generator).map(|logic| (LAYERED, LAYERED, swarm(logic))));
        let source = |(name, theory, maker)| Source {
            name,
            theory,
            maker,
            scripts: 0,
            seconds: 0.0,
            causes: 0,
        };
        Schedule {
            sources: all.into_iter().map(source).collect(),
            candidates: BTreeMap::new(),
            limit: setup.config.limit,
            first: setup.config.slow_after(),
        }
    }

    pub(super) fn note(&mut self, row: &EvaluationRow) {
        let Some(place) = self.sources.iter().position(|source| source.name == row.operator) else {
            return;
        };
        self.candidates.extend(is_candidate(row).then_some((row.id, place)));
        let source = &mut self.sources[place];
        source.scripts += 1;
        source.seconds += cost(row, self.limit);
    }

    /// Takes in the scripts that showed the run's causes first.
    pub(super) fn credit(&mut self, firsts: impl Iterator<Item = u32>) {
        let places: Vec<usize> =
            firsts.filter_map(|id| self.candidates.get(&id).copied()).collect();
        for (place, source) in self.sources.iter_mut().enumerate() {
            source.causes = places.iter().filter(|&&it| it == place).count() as u32;
        }
    }

    /// Each source's share of the solver time. A theory begins with 1, and its sources divide that.
    fn shares(&self) -> Vec<f64> {
        let of_theory = |source: &Source| {
            1.0 / self.sources.iter().filter(|other| other.theory == source.theory).count() as f64
        };
        let theories: f64 = self.sources.iter().map(of_theory).sum();
        let share = |source: &Source| {
            let at_first = match source.theory {
                // The mixed scripts have all sorts and features.
                MIXED => theories * of_theory(source),
                LAYERED => 0.1,
                theory if OFTEN_REPORTED.contains(&theory) => REPORTED_FACTOR * of_theory(source),
                _ => of_theory(source),
            };
            at_first * (1.0 + f64::from(source.causes).sqrt())
        };
        self.sources.iter().map(share).collect()
    }

    /// The source of each of the next scripts. `unfinished` has the operators of the scripts that
    /// are bred, but not noted yet.
    pub(super) fn turns<'s>(
        &self,
        count: u32,
        unfinished: impl Iterator<Item = &'s str>,
    ) -> Vec<usize> {
        let mut waiting = FxHashMap::<&str, u32>::default();
        for operator in unfinished {
            *waiting.entry(operator).or_default() += 1;
        }
        let made_by = |source: &Source| source.scripts + waiting.get(source.name).unwrap_or(&0);
        let mut made: Vec<u32> = self.sources.iter().map(made_by).collect();

        let shares = self.shares();
        let next = |_| {
            let due = |&index: &usize| {
                let Source { seconds, scripts, .. } = self.sources[index];
                (seconds + self.first.as_secs_f64()) / f64::from(scripts + 1)
                    * f64::from(made[index])
                    / shares[index]
            };
            let index = (0..made.len()).min_by(|one, other| due(one).total_cmp(&due(other)))?;
            made[index] += 1;
            Some(index)
        };
        (0..count).map_while(next).collect()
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

/// The CPU seconds that an evaluation is charged, in a run with this limit.
pub(super) fn cost(row: &EvaluationRow, limit: Duration) -> f64 {
    let is_penalised =
        is_candidate(row) || !row.valid || row.target_result == Answer::Timeout.name();
    row.solver_seconds + if is_penalised { PENALTY * limit.as_secs_f64() } else { 0.0 }
}

/// Whether only the reference has answered.
pub(super) fn is_candidate(row: &EvaluationRow) -> bool {
    !is_solved_as_recorded(&row.target_result) && is_solved_as_recorded(&row.reference_result)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn turns<const N: usize>(sources: [(&'static str, f64); N], count: u32) -> [usize; N] {
        let source = |(name, seconds)| Source {
            name,
            theory: name,
            maker: Maker::Family(0),
            scripts: 0,
            seconds,
            causes: 0,
        };
        let (sources, candidates) =
            (sources.map(source).into(), (0..4).map(|id| (id, 1)).collect());
        let mut schedule =
            Schedule { sources, candidates, limit: Duration::ZERO, first: Duration::ZERO };
        schedule.credit(0..9);
        let turns = schedule.turns(count, std::iter::empty());
        std::array::from_fn(|index| turns.iter().filter(|&&turn| turn == index).count())
    }

    #[test]
    fn a_source_with_causes_gets_more_time_and_a_costly_one_fewer_scripts() {
        assert_eq!(turns([("a", 1.0), ("b", 1.0), ("c", 2.0)], 90), [20, 60, 10]);
    }

    #[test]
    fn mixed_scripts_begin_with_as_much_time_as_all_theories() {
        assert_eq!(turns([("a", 1.0), ("b", 1.0), (MIXED, 1.0)], 70), [10, 30, 30]);
    }
}
