//! Which source makes the next script, and how hard it is. Theories share the solver time by the causes that they have yielded.
//! This follows from the rows of `evaluations.csv` and the defect store alone, so a resumed run goes on as it was.

use std::collections::BTreeMap;
use std::time::Duration;

use super::setup::Setup;
use crate::fuzzing::record::format::EvaluationRow;
use crate::smt::generator::graded::{self, Family, Grade};
use crate::smt::generator::{Generator, STRINGS, Swarm, logic_of};
use crate::smt::operator::declarations::drop_unused;
use crate::smt::operator::type_aware::{TypeAware, Way};
use crate::smt::operator::{Context, mutation};
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::runtime::is_solved_as_recorded;
use crate::solvers::solver::answer::Answer;
use crate::support::random::{FuzzRng, between, pick};

/// The factor by which a trivial script raises the size. One that gives the target real work takes back three such steps, so
/// that a quarter of the scripts do.
const STEP: f64 = 1.02;
const STEPS_BACK: i32 = 3;
const LARGEST: Grade = Grade { size: 40.0, density: 8.0 };
/// What a candidate or a refused script is charged beside its runs, in limits. Examining a candidate takes about that.
const PENALTY: f64 = 1.0;

#[derive(Debug)]
enum Maker {
    Family(&'static Family),
    Swarm(Box<Swarm>),
    /// The user's seeds, and then type-aware mutants of them.
    Seeds,
}

#[derive(Debug)]
struct Source {
    /// The `operator` of its scripts.
    name: &'static str,
    theory: &'static str,
    maker: Maker,
    grade: Grade,
    scripts: u32,
    seconds: f64,
}

#[derive(Debug)]
pub(super) struct Schedule {
    sources: Vec<Source>,
    /// The number of confirmed causes in each theory.
    pub(super) causes: BTreeMap<String, u32>,
    limit: Duration,
    /// A run below this is trivial.
    trivial: Duration,
}

impl Schedule {
    pub(super) fn new(setup: &Setup<'_>) -> Self {
        let generator = setup.config.generator.as_str();
        let swarm = |logic| Maker::Swarm(Box::new(Swarm::new(&setup.fragment.in_logic(logic), setup.config.seed)));
        let mut all: Vec<_> = graded::families(generator)
            .into_iter()
            .map(|it| (it.name.as_str(), it.theory.as_str(), Maker::Family(it)))
            .collect();
        if generator == graded::ALL {
            all.extend([(STRINGS, STRINGS, swarm("QF_S")), ("qf-bv", "bit-vectors", swarm("QF_BV"))]);
        }
        all.extend(logic_of(generator).map(|logic| ("layered", "layered", swarm(logic))));
        all.extend((!setup.seeds.is_empty()).then_some((graded::SEEDS, graded::SEEDS, Maker::Seeds)));
        let source =
            |(name, theory, maker)| Source { name, theory, maker, grade: Grade::EASY, scripts: 0, seconds: 0.0 };
        Schedule {
            sources: all.into_iter().map(source).collect(),
            causes: BTreeMap::new(),
            limit: setup.config.limit,
            trivial: setup.config.slow_after(),
        }
    }

    pub(super) fn note(&mut self, row: &EvaluationRow) {
        let Some(source) = self.sources.iter_mut().find(|source| source.name == row.operator) else { return };
        source.scripts += 1;
        source.seconds +=
            row.solver_seconds + if is_candidate(row) || !row.valid { PENALTY * self.limit.as_secs_f64() } else { 0.0 };
        let is_trivial = is_solved_as_recorded(&row.target_result) && row.target_seconds < self.trivial.as_secs_f64();
        source.grade = regraded(source.grade, is_trivial, &row.target_result);
    }

    /// The source of each of the next scripts, and how many that source has made before it.
    pub(super) fn turns(&self, count: u32) -> Vec<(usize, u32)> {
        let share = |source: &Source| {
            let siblings = self.sources.iter().filter(|other| other.theory == source.theory).count();
            let share = match source.maker {
                // The user's own benchmarks are what they care for.
                Maker::Seeds => self.sources.len() as f64 / 2.0,
                Maker::Swarm(_) if source.name == "layered" => 0.1,
                _ => 1.0 + f64::from(self.causes.get(source.theory).copied().unwrap_or(0)).sqrt(),
            };
            share / siblings as f64
        };
        let mut made: Vec<u32> = self.sources.iter().map(|source| source.scripts).collect();
        let shares: Vec<f64> = self.sources.iter().map(share).collect();
        let next = |_| {
            let due = |&index: &usize| {
                let Source { seconds, scripts, .. } = self.sources[index];
                (seconds + self.trivial.as_secs_f64()) / f64::from(scripts + 1) * f64::from(made[index]) / shares[index]
            };
            let index = (0..made.len()).min_by(|one, other| due(one).total_cmp(&due(other)))?;
            made[index] += 1;
            Some((index, made[index] - 1))
        };
        (0..count).map_while(next).collect()
    }

    /// The script of this number from the source of this index, and the name of that source.
    pub(super) fn script(
        &self,
        index: usize,
        number: u32,
        setup: &Setup<'_>,
        rng: &mut FuzzRng,
    ) -> (Script, &'static str) {
        let Source { name, maker, grade, .. } = &self.sources[index];
        let script = match maker {
            // Smaller ones are still made: what they find is easier to reduce and to fix.
            Maker::Family(family) => {
                let mut script = family.script(
                    Grade { size: (grade.size * f64::from(between(rng, 2, 10)) / 10.0).max(1.0), ..*grade },
                    rng,
                );
                drop_unused(&mut script);
                script
            }
            Maker::Swarm(swarm) => swarm.generate(rng),
            Maker::Seeds => {
                setup.seeds.get(number as usize).map_or_else(|| mutant(setup, *grade, rng), |(_, seed)| seed.clone())
            }
        };
        (script, name)
    }
}

/// Scripts are hardest where half of them are satisfiable, so the density moves towards that.
fn regraded(Grade { size, density }: Grade, is_trivial: bool, result: &str) -> Grade {
    let denser = i32::from(result == Answer::Sat.name()) - i32::from(result == Answer::Unsat.name());
    Grade {
        size: (size * STEP.powi(if is_trivial { 1 } else { -STEPS_BACK })).clamp(1.0, LARGEST.size),
        density: (density * STEP.powi(denser)).clamp(0.3, LARGEST.density),
    }
}

fn mutant(setup: &Setup<'_>, grade: Grade, rng: &mut FuzzRng) -> Script {
    let mut script = pick(rng, setup.seeds).map(|(_, seed)| seed.clone()).unwrap_or_default();
    let fragment = setup.fragment.in_logic(script.logic().unwrap_or(setup.fragment.logic).as_str()).admitting(&script);
    for _ in 0..between(rng, 1, 2 + grade.size as u32) {
        mutation::mutate_once(
            &mut script,
            &[&TypeAware::new(Way::Mixed)],
            rng,
            &Context { fragment: &fragment, grammar: setup.grammar },
        );
    }
    script
}

/// Whether only the reference has answered.
pub(super) fn is_candidate(row: &EvaluationRow) -> bool {
    !is_solved_as_recorded(&row.target_result) && is_solved_as_recorded(&row.reference_result)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_grade_settles_where_the_solver_begins_to_work() {
        let step = |it: Grade, _| regraded(it, it.size < 10.0, if it.density < 3.0 { "sat" } else { "unsat" });
        let Grade { size, density } = (0..300).fold(Grade { size: 1.0, density: 1.0 }, step);
        assert!((9.0..11.0).contains(&size) && (2.9..3.1).contains(&density), "{size} {density}");
    }

    #[test]
    fn a_theory_with_causes_gets_more_time_and_a_costly_one_fewer_scripts() {
        let source = |(name, seconds)| Source {
            name,
            theory: name,
            maker: Maker::Family(graded::families("qf-lia")[0]),
            grade: LARGEST,
            scripts: 0,
            seconds,
        };
        let sources = [("a", 1.0), ("b", 1.0), ("c", 2.0)].map(source).into();
        let turns =
            Schedule { sources, causes: [("b".to_owned(), 4)].into(), limit: Duration::ZERO, trivial: Duration::ZERO }
                .turns(90);
        assert_eq!([0, 1, 2].map(|index| turns.iter().filter(|turn| turn.0 == index).count()), [20, 60, 10]);
    }
}
