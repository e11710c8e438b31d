//! Binary tournaments: who may have offspring.

use rand::Rng;
use rand::seq::SliceRandom;

use super::Ranked;
use crate::fuzzing::search::objectives::dominates;

/// Chooses `count` parents for generation 0 by binary tournament on rank (Algorithm 1, line 6:
/// crowding is not known yet). `ranks` holds the front of each script, 0 the best; a tie goes
/// to the lower position.
pub(crate) fn rank_tournament(ranks: &[usize], count: usize, rng: &mut impl Rng) -> Vec<usize> {
    tournament(ranks.len(), count, rng, |one, other| ranks[other] < ranks[one])
}

/// Chooses `count` parents by binary tournament on dominance, then on crowding, the larger the
/// better (Algorithm 1, line 18: DEAP's `selTournamentDCD`); a tie goes to the lower position.
///
/// As in DEAP, everybody fights once in each of a series of random pairings, so nobody can win more
/// often than there are pairings; unlike DEAP's, it takes populations and counts of any size.
pub(crate) fn by_dominance(
    objectives: &[impl AsRef<[f64]>],
    crowding: &[f64],
    count: usize,
    rng: &mut impl Rng,
) -> Vec<usize> {
    tournament(objectives.len(), count, rng, |one, other| {
        if dominates(&objectives[one], &objectives[other]) {
            false
        } else if dominates(&objectives[other], &objectives[one]) {
            true
        } else {
            crowding[other] > crowding[one]
        }
    })
}

/// Chooses `count` parents by NSGA-II's crowded comparison: the better front wins, and within a
/// front the less crowded. `ranked` is in the order of positions.
pub(crate) fn crowded_tournament(
    ranked: &[Ranked],
    count: usize,
    rng: &mut impl Rng,
) -> Vec<usize> {
    tournament(ranked.len(), count, rng, |one, other| {
        let [one, other] = [&ranked[one], &ranked[other]];
        other.rank < one.rank || (other.rank == one.rank && other.crowding > one.crowding)
    })
}

/// Plays pairings until `count` have won. `beats(one, other)` tells whether `other`, the higher
/// position, wins.
fn tournament(
    size: usize,
    count: usize,
    rng: &mut impl Rng,
    second_wins: impl Fn(usize, usize) -> bool,
) -> Vec<usize> {
    // Alone in the population, a script wins without a fight.
    if size <= 1 {
        return vec![0; size * count];
    }

    let mut winners = Vec::with_capacity(count);
    let mut order: Vec<usize> = (0..size).collect();
    while winners.len() < count {
        order.shuffle(rng);
        // The odd one out of a pairing has nobody to fight.
        for &[first, second] in order.as_chunks::<2>().0 {
            let (one, other) = (first.min(second), first.max(second));
            winners.push(if second_wins(one, other) { other } else { one });
        }
    }
    winners.truncate(count);
    winners
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use rand::SeedableRng;
    use rand_xoshiro::Xoshiro256PlusPlus;

    fn rng() -> Xoshiro256PlusPlus {
        Xoshiro256PlusPlus::seed_from_u64(7)
    }

    #[test]
    fn the_better_rank_always_beats_the_worse() {
        // Of two, every pairing is the same fight.
        assert_eq!(rank_tournament(&[1, 0], 5, &mut rng()), [1; 5]);
        assert_eq!(rank_tournament(&[0, 0], 3, &mut rng()), [0; 3], "a tie goes to the lower slot");
    }

    #[test]
    fn dominance_comes_before_crowding() {
        let points = [[2.0, 2.0, 2.0], [1.0, 1.0, 1.0]];
        assert_eq!(by_dominance(&points, &[0.0, 1.0], 4, &mut rng()), [0; 4]);
        let equal = [[2.0, 1.0, 0.0], [1.0, 2.0, 0.0]];
        assert_eq!(by_dominance(&equal, &[0.2, 0.3], 4, &mut rng()), [1; 4]);
        assert_eq!(by_dominance(&equal, &[0.3, 0.3], 4, &mut rng()), [0; 4]);
    }

    #[test]
    fn in_a_crowded_comparison_the_front_comes_before_crowding() {
        let winners = |both: [(usize, f64); 2]| {
            let ranked = [0, 1].map(|index| {
                let (rank, crowding) = both[index];
                Ranked { index, rank, crowding: Some(crowding), survives: true }
            });
            crowded_tournament(&ranked, 3, &mut rng())
        };

        assert_eq!(winners([(1, 1.0), (0, 0.0)]), [1; 3]);
        assert_eq!(winners([(0, 0.0), (1, 1.0)]), [0; 3]);
        assert_eq!(winners([(2, 0.2), (2, 0.3)]), [1; 3]);
        assert_eq!(winners([(2, 0.3), (2, 0.2)]), [0; 3]);
    }

    #[test]
    fn one_script_is_its_own_tournament_and_none_has_none() {
        assert_eq!(rank_tournament(&[0], 3, &mut rng()), [0; 3]);
        assert!(rank_tournament(&[], 3, &mut rng()).is_empty());
    }

    #[test]
    fn no_pairing_is_drawn_once_enough_have_won() {
        let (mut used, mut one_pairing) = (rng(), rng());
        assert_eq!(rank_tournament(&[0; 8], 4, &mut used).len(), 4);
        let mut order: Vec<usize> = (0..8).collect();
        order.shuffle(&mut one_pairing);
        assert_eq!(used, one_pairing, "what is drawn afterwards depends on it");
    }

    proptest! {
        #[test]
        fn any_size_gives_exactly_the_count_and_nobody_wins_twice_in_a_pairing(
            size in 1_usize..70,
            count in 0_usize..80,
        ) {
            let ranks: Vec<usize> = (0..size).map(|each| each % 5).collect();
            let winners = rank_tournament(&ranks, count, &mut rng());
            prop_assert_eq!(winners.len(), count);
            let pairings = if size == 1 { count } else { count.div_ceil((size / 2).max(1)) };
            for each in 0..size {
                prop_assert!(winners.iter().filter(|winner| **winner == each).count() <= pairings);
            }
        }
    }
}
