//! Where the search of templates stands, and how it breeds a generation. `templates.json` holds the
//! state after each generation.

use serde::{Deserialize, Serialize};

use super::ledger::weigh_causes;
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
/// Fresh templates have dried up after so many CPU seconds without a new function. At first they
/// show one every 15 to 30 s.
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
pub(super) struct Yield {
    pub(super) solver_seconds: f64,
    /// The functions in which its templates were the first to be slow.
    functions: u32,
    /// Its seconds when it showed the last of those.
    #[serde(default)]
    seconds_at_last_function: f64,
}

impl Yield {
    pub(super) fn add_function(&mut self) {
        self.functions += 1;
        self.seconds_at_last_function = self.solver_seconds;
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

    /// Whether the lines of an instrumented target are counted. Counts lead further than times, but
    /// they cost more than they save while fresh templates still show new functions.
    pub(super) fn are_counts_due(&self) -> bool {
        self.fresh.solver_seconds - self.fresh.seconds_at_last_function >= DRY_SECONDS
    }

    /// An offspring is often slow as its parent is, and then costs many fresh templates.
    fn are_offspring_due(&self) -> bool {
        let weighted = |it: &Yield| it.solver_seconds / weigh_causes(it.functions);
        weighted(&self.offspring) <= weighted(&self.fresh)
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
    fn offspring_get_the_time_of_fresh_templates_and_more_for_their_functions() {
        let mut templates = Templates { generation: 2, ..Templates::default() };
        templates.source_of(number_family(2, 0)).solver_seconds += 10.0;
        assert!(templates.are_offspring_due());

        templates.source_of(number_family(1, 15)).solver_seconds += 15.0;
        assert!(!templates.are_offspring_due());

        templates.source_of(number_family(0, 3)).add_function();
        assert!(templates.are_offspring_due());
    }

    #[test]
    fn lines_are_counted_only_while_fresh_templates_show_nothing_new() {
        let mut templates = Templates::default();
        assert!(!templates.are_counts_due());

        templates.fresh.solver_seconds = DRY_SECONDS;
        assert!(templates.are_counts_due());

        templates.fresh.add_function();
        assert!(!templates.are_counts_due());
    }
}
