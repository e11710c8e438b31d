//! NSGA-II on templates. The objectives are the paper's three, in a form that has a slope: how much
//! faster the target's time grows than the reference's, how new the function is in which it grows,
//! and how small the template is.
//!
//! A family that shows nothing new is dropped. Keeping a parent for each slow function yields many
//! more slow templates, but fewer causes.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::nsga2::crowding::distances;
use super::nsga2::survival::survivors;
use msf_smt::template::Template;
use msf_support::random::{FuzzRng, below};

const POPULATION: usize = 40;
/// A template needs one of these. Otherwise it would survive only for being small.
const LEAST_DIFFERENCE: f64 = 0.6;
const LEAST_REWARD: f64 = 0.25;
/// A family has half its worth after so many templates without a new function.
const HALF_WORTH: f64 = 3.0;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Member {
    pub(crate) template: Template,
    /// The number of the fresh template that it descends from.
    pub(crate) family: u64,
    /// How much faster the target's time has grown than the reference's, as a binary logarithm.
    pub(crate) difference: f64,
    /// Where the target is slow; `None` if it is slow at no size.
    pub(crate) function: Option<String>,
    /// The functions of an instrumented target whose counts grow faster than the size.
    pub(crate) counted: Vec<u32>,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Population {
    /// The best comes first.
    members: Vec<Member>,
    /// How many templates have been slow in each function.
    functions: BTreeMap<String, u32>,
    /// The families of those templates.
    #[serde(default)]
    families_by_function: BTreeMap<String, BTreeSet<u64>>,
    /// On how many templates the counts of each function have grown.
    counted: BTreeMap<u32, u32>,
    /// The templates that each family has had since it last showed a new function.
    families: BTreeMap<u64, u32>,
}

impl Population {
    /// Counts a template that is slow in this function. For the first of a family, it returns how
    /// many families have been.
    pub(crate) fn count(&mut self, function: &str, family: u64) -> Option<usize> {
        *self.functions.entry(function.to_owned()).or_default() += 1;

        let families = self.families_by_function.entry(function.to_owned()).or_default();
        families.insert(family).then_some(families.len())
    }

    pub(crate) fn counted_functions(&self) -> BTreeSet<u32> {
        self.counted.keys().copied().collect()
    }

    pub(crate) fn note_counts(&mut self, templates: &[Member]) {
        for &function in templates.iter().flat_map(|it| &it.counted) {
            *self.counted.entry(function).or_default() += 1;
        }
    }

    pub(crate) fn contains(&self, template: &Template) -> bool {
        self.members.iter().any(|it| it.template == *template)
    }

    /// The winner of a binary tournament.
    pub(crate) fn choose_parent(&self, rng: &mut FuzzRng) -> Option<&Member> {
        let count = self.members.len().max(1);
        let position = below(rng, count).min(below(rng, count));
        self.members.get(position)
    }

    /// Keeps the best of the members and these further ones.
    pub(crate) fn select(&mut self, offspring: Vec<Member>) {
        self.note_counts(&offspring);
        for member in &offspring {
            let is_new = member.function.as_ref().and_then(|it| self.functions.get(it)) == Some(&1);
            let tried = self.families.entry(member.family).or_default();
            *tried = if is_new { 0 } else { *tried + 1 };
        }

        let mut all = std::mem::take(&mut self.members);
        all.extend(offspring);
        all.retain(|it| {
            let [difference, reward, _] = self.score(it);
            difference >= LEAST_DIFFERENCE || reward >= LEAST_REWARD
        });

        let scores: Vec<[f64; 3]> = all.iter().map(|it| self.score(it)).collect();
        let mut ranked = survivors(&scores, POPULATION, |front| distances(front, &scores));
        ranked.retain(|it| it.survives);
        ranked.sort_by(|one, other| {
            let crowding = other.crowding.unwrap_or(0.0).total_cmp(&one.crowding.unwrap_or(0.0));
            one.rank.cmp(&other.rank).then(crowding)
        });
        self.members = ranked.iter().map(|it| all[it.index].clone()).collect();
        self.families.retain(|&family, _| self.members.iter().any(|it| it.family == family));
    }

    /// Templates share the worth of their function and of their family, so that the search moves on
    /// from what it knows.
    fn score(&self, member: &Member) -> [f64; 3] {
        let share = |&templates: &u32| 1.0 / f64::from(templates);
        let of_time = member.function.as_ref().and_then(|it| self.functions.get(it)).map(share);
        let of_counts = member.counted.iter().filter_map(|it| self.counted.get(it)).map(share);

        let tried = self.families.get(&member.family).map_or(0.0, |&it| f64::from(it));
        let worth = HALF_WORTH / (HALF_WORTH + tried);

        let difference = member.difference * of_time.unwrap_or(1.0);
        let reward = of_counts.chain(of_time).fold(0.0, f64::max);
        [worth * difference, worth * reward, -(member.template.complexity() as f64)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::smtlib::script::Script;

    fn member(assertions: usize, difference: f64, function: Option<&str>) -> Member {
        let template = Template::of(&Script::read(&"(assert true)".repeat(assertions)));
        let function = function.map(str::to_owned);
        let template = template.expect("a template");
        Member { template, family: assertions as u64, difference, function, counted: Vec::new() }
    }

    fn sizes(population: &Population) -> Vec<usize> {
        population.members.iter().map(|it| it.template.complexity() / 4).collect()
    }

    #[test]
    fn each_family_counts_once_for_a_function() {
        let mut population = Population::default();
        let slow = [("merge", 1), ("merge", 1), ("split", 1), ("merge", 2)];

        let counts = slow.map(|(function, family)| population.count(function, family));
        assert_eq!(counts, [Some(1), None, Some(1), Some(2)]);
    }

    #[test]
    fn a_new_function_leads_until_it_is_known_and_a_flat_template_never_survives() {
        let mut population = Population::default();
        population.count("merge", 2);
        population.select(vec![
            member(1, 0.1, None),
            member(3, 1.5, None),
            member(2, 4.0, Some("merge")),
        ]);
        assert_eq!(sizes(&population), [2, 3]);

        for _ in 0..7 {
            population.count("merge", 2);
        }
        population.select(Vec::new());
        assert_eq!(sizes(&population), [3]);

        population.select(vec![member(3, 0.0, None); 4]);
        assert_eq!(sizes(&population), [0; 0], "its offspring have shown nothing");
    }
}
