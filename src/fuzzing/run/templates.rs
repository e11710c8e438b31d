//! Where the search of templates stands, and how it breeds a generation. `templates.json` holds the
//! state after each generation.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::setup::Setup;
use super::state::State;
use crate::fuzzing::search::templates::Population;
use msf_smt::smtlib::script::Command;
use msf_smt::template::{Rule, Template};
use msf_support::random::{FuzzRng, chance, pick, rng_for};

/// Makes the templates independent of the scripts that are bred.
const STREAM: u64 = 0x6772_6f77_7468;
/// The templates of a generation. It has more if there are many jobs.
const OFFSPRING: usize = 16;
const OFFSPRING_PER_JOB: usize = 4;
/// Scripts or parents that a slot tries before it stays empty.
const ATTEMPTS: usize = 32;
/// How likely a template is fresh while offspring are due, and how likely an offspring has a second
/// parent.
const FRESH: f64 = 0.5;
const CROSSOVER: f64 = 0.3;
/// How likely a rule is applied to a seed or a member of the population, not to a fresh script.
const KNOWN_SCRIPT: f64 = 0.2;
/// How likely a script keeps only one of its assertions. Others make it harder for both solvers.
const ONE_ASSERTION: f64 = 0.5;
/// Fresh templates have dried up after so many CPU seconds without a new cause.
const DRY_SECONDS: f64 = 300.0;
/// A script with more tokens becomes no template.
const MOST_TOKENS: u64 = 150;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Templates {
    /// The number of the next generation.
    pub(crate) generation: u32,
    pub(crate) tried: u64,
    /// Those that were slow at some size.
    pub(crate) slow: u64,
    pub(crate) solver_seconds: f64,
    pub(super) population: Population,
    fresh: Yield,
    offspring: Yield,
}

/// What one source of templates has cost and shown.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Yield {
    pub(super) solver_seconds: f64,
    /// The numbers of its templates that the store has got.
    pub(super) saved: BTreeSet<u32>,
    /// The most causes that those were the first to show.
    causes: usize,
    /// Its seconds when it reached that number.
    seconds_at_last_cause: f64,
}

impl Yield {
    fn credit(&mut self, firsts: &[u32]) {
        let causes = firsts.iter().filter(|id| self.saved.contains(id)).count();

        if causes > self.causes {
            self.causes = causes;
            self.seconds_at_last_cause = self.solver_seconds;
        }
    }

    fn dry_seconds(&self) -> f64 {
        self.solver_seconds - self.seconds_at_last_cause
    }
}

impl Templates {
    /// The source of this generation's templates of a family.
    pub(super) fn source_of(&mut self, family: u64) -> &mut Yield {
        if family >= number_family(self.generation, 0) {
            &mut self.fresh
        } else {
            &mut self.offspring
        }
    }

    /// Takes in the scripts and templates that showed the run's causes first. Functions would be a
    /// poor measure: relatives are often slow for one cause, but sampled in different functions.
    pub(super) fn credit(&mut self, firsts: &[u32]) {
        self.fresh.credit(firsts);
        self.offspring.credit(firsts);
    }

    /// Whether the lines of an instrumented target are counted. Counts lead further than times, but
    /// they cost more than they save while fresh templates still show new causes.
    pub(super) fn are_counts_due(&self) -> bool {
        self.fresh.dry_seconds() >= DRY_SECONDS
    }

    /// Fresh templates keep the time while they show new causes, and share it as they dry up.
    fn are_offspring_due(&self) -> bool {
        self.offspring.dry_seconds() < self.fresh.dry_seconds()
    }

    /// The next generation, as a function of the seed and the populations. Each template comes with
    /// its family.
    pub(super) fn breed(&self, setup: &Setup<'_>, state: &State) -> Vec<(Template, u64)> {
        let count = OFFSPRING.max(OFFSPRING_PER_JOB * setup.pool.current_num_threads());

        let mut bred: Vec<(Template, u64)> = Vec::new();
        for slot in 0..count as u32 {
            let rng = &mut rng_for(setup.config.seed ^ STREAM, self.generation, slot);
            let is_new = |it: &Template| {
                bred.iter().all(|(other, _)| other != it) && !self.population.contains(it)
            };

            let parent = self.population.choose_parent(rng);
            let parent = parent.filter(|_| self.are_offspring_due() && !chance(rng, FRESH));
            let rule = pick(rng, &Rule::ALL).copied().unwrap_or(Rule::Repeat);
            let draw = |_| match parent {
                Some(parent) => parent.template.offspring(&self.draw_mate(setup, state, rng)?, rng),
                None => draw_script(setup, state, rng)?.with_rule(rule, rng),
            };
            let template = (0..ATTEMPTS).filter_map(draw).find(is_new);
            let own = number_family(self.generation, slot);
            bred.extend(template.map(|it| (it, parent.map_or(own, |it| it.family))));
        }
        bred
    }

    fn draw_mate(&self, setup: &Setup<'_>, state: &State, rng: &mut FuzzRng) -> Option<Template> {
        if chance(rng, CROSSOVER) {
            self.population.choose_parent(rng).map(|it| it.template.clone())
        } else {
            draw_script(setup, state, rng)
        }
    }
}

/// The family of a fresh template. Later ones have higher numbers.
fn number_family(generation: u32, slot: u32) -> u64 {
    u64::from(generation) << 32 | u64::from(slot)
}

/// A small script of the run, as a template that does not grow yet.
fn draw_script(setup: &Setup<'_>, state: &State, rng: &mut FuzzRng) -> Option<Template> {
    let known = match chance(rng, KNOWN_SCRIPT) {
        true if chance(rng, 0.5) => pick(rng, setup.seeds).map(|(_, script)| script),
        true => pick(rng, &state.population).map(|it| &it.bred().script),
        false => None,
    };
    let mut script = match (known, &state.schedule) {
        (Some(script), _) if script.tokens() <= MOST_TOKENS => script.clone(),
        (_, Some(schedule)) => schedule.any_script(setup, rng)?,
        (_, None) => setup.fresh.generate(rng),
    };

    if chance(rng, ONE_ASSERTION) {
        let kept = pick(rng, &script.assertions().collect::<Vec<_>>()).copied();
        script.commands.retain(|it| !matches!(it, Command::Assert(term) if Some(*term) != kept));
    }
    let template = Template::of(&script).filter(|_| script.tokens() <= MOST_TOKENS)?;
    Some(template.without_unused_declarations())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offspring_and_then_counts_are_due_as_fresh_templates_dry_up() {
        let mut templates = Templates { generation: 1, ..Templates::default() };
        let mut spend = |generation, seconds, saved: &[u32], firsts: &[u32]| {
            let source = templates.source_of(number_family(generation, 3));
            source.solver_seconds += seconds;
            source.saved.extend(saved);

            templates.credit(firsts);
            [templates.are_offspring_due(), templates.are_counts_due()]
        };
        let [old, fresh] = [0, 1];

        assert_eq!(spend(fresh, 20.0, &[7], &[7]), [false, false]);
        assert_eq!(spend(fresh, 20.0, &[8], &[7]), [true, false], "8 has a known cause");
        assert_eq!(spend(old, 30.0, &[], &[7]), [false, false]);
        assert_eq!(spend(old, 10.0, &[9], &[7, 9]), [true, false]);
        assert_eq!(spend(fresh, DRY_SECONDS, &[], &[7, 9]), [true, true]);
        assert_eq!(spend(fresh, 1.0, &[10], &[7, 9, 10]), [false, false]);
    }
}
