//! NSGA-II in which lines of descent end. Without that, one family of costly but solvable scripts fills the population for good.

use super::{Nsga2, Point, Scheduler};
use crate::campaign::population::{Known, State};
use crate::campaign::selection::Contender;
use crate::campaign::{Campaign, CampaignError};
use crate::config::Config;
use crate::random::{FuzzRng, pick};
use crate::search::nsga2::Ranked;

/// A source makes so many scripts for each doubling of the work ratio of a member that may have offspring, and one at least.
const OFFSPRING_PER_DOUBLING: f64 = 2.0;
/// Few mutations make a script costlier, so the best members need most of the offspring.
const TOURNAMENT: usize = 4;

#[derive(Debug)]
pub(in crate::campaign) struct Ageing {
    pub(in crate::campaign) survival: Nsga2,
    /// How long a fresh script and its descendants have offspring.
    pub(in crate::campaign) generations: u32,
    /// A script with a lower work ratio has none.
    pub(in crate::campaign) least_ratio: f64,
}

impl Ageing {
    fn may_breed(&self, known: &Known, age: u32, state: &State) -> bool {
        age <= self.generations
            && known.behaviour.work_ratio() >= self.least_ratio
            && !state.knowledge.explains(&known.evaluated.individual.script)
    }
}

impl Scheduler for Ageing {
    /// Tournaments on the first feedback, or on one that the calling program has added: in three objectives hardly any
    /// member dominates another.
    fn parents(&self, state: &State, config: &Config, count: usize, rng: &mut FuzzRng) -> Vec<usize> {
        let members =
            state.population.iter().enumerate().filter(|(_, it)| self.may_breed(&it.known, it.fruitless, state));
        let active: Vec<(usize, Point)> =
            members.map(|(index, it)| (index, state.objectives(&it.known, it.coverage_score, config))).collect();
        let deciding: Vec<usize> =
            std::iter::once(0).chain((state.preset.feedbacks.len()..).take(state.added.len())).collect();
        let winner = |_| {
            let &by = pick(rng, &deciding)?;
            let drawn = (0..TOURNAMENT).filter_map(|_| pick(rng, &active));
            Some(drawn.max_by(|one, other| one.1[by].total_cmp(&other.1[by]))?.0)
        };
        let ratios = active.iter().map(|&(index, _)| state.population[index].known.behaviour.work_ratio());
        let earned: f64 = ratios.map(|ratio| (OFFSPRING_PER_DOUBLING * ratio.log2()).max(1.0)).sum();
        (0..count.min(earned as usize)).filter_map(winner).collect()
    }

    fn survivors(
        &self,
        campaign: &mut Campaign<'_>,
        (contenders, parents): (&mut [Contender], usize),
        mut points: Vec<Point>,
    ) -> Result<Vec<Ranked>, CampaignError> {
        grow_older(contenders, parents);
        for (point, it) in points.iter_mut().zip(&*contenders) {
            if !self.may_breed(&it.known, it.fruitless, &campaign.state) {
                point.fill(f64::MIN);
            }
        }
        self.survival.survivors(campaign, (contenders, parents), points)
    }
}

/// Offspring inherit the age of their older parent, so that a line of descent ends as a whole.
fn grow_older(contenders: &mut [Contender], parents: usize) {
    let (parents, offspring) = contenders.split_at_mut(parents);
    for parent in parents {
        parent.fruitless = parent.fruitless.saturating_add(1);
        let id = parent.known.evaluated.individual.id;
        for child in offspring.iter_mut().filter(|it| it.known.evaluated.individual.parents.contains(&id)) {
            child.fruitless = child.fruitless.max(parent.fruitless);
        }
    }
}
