//! Niches, which keep one kind of timeout from filling the population. Crowding cannot: it only breaks ties within a front, and
//! the cause with the smallest scripts dominates all others.

use std::cmp::Reverse;

use super::nsga2::crowding::distances;
use super::nsga2::survival;

/// Divides scripts into at most `most` niches. The simplest comes first, and founds one. The script that lacks most of every
/// founder founds the next, and each other script joins the founder of which it lacks least.
///
/// `lacking(script, founder)` ignores what the script has besides, because most of a large script is not why it is slow.
pub(crate) fn divide(scripts: &[usize], most: usize, lacking: impl Fn(usize, usize) -> u64) -> Vec<Vec<usize>> {
    let (mut niches, mut rest): (Vec<Vec<usize>>, _) = (Vec::new(), scripts.to_vec());
    while niches.len() < most {
        let distance = |&script: &usize| niches.iter().map(|niche| lacking(script, niche[0])).min().unwrap_or(u64::MAX);
        match rest.iter().map(distance).enumerate().min_by_key(|&(_, distance)| Reverse(distance)) {
            Some((farthest, 1..)) => niches.push(vec![rest.remove(farthest)]),
            _ => break,
        }
    }
    for script in rest {
        if let Some(nearest) = niches.iter_mut().min_by_key(|niche| lacking(script, niche[0])) {
            nearest.push(script);
        }
    }
    niches
}

/// The niches take the `size` places in turn, and NSGA-II fills those of each.
pub(crate) fn survivors(niches: &[Vec<usize>], objectives: &[Vec<f64>], size: usize) -> Vec<usize> {
    let turns = (0..size).flat_map(|round| (0..niches.len()).filter(move |&it| round < niches[it].len()));
    let mut places = vec![0; niches.len()];
    turns.take(size).for_each(|niche| places[niche] += 1);
    let mut all = Vec::new();
    for (niche, places) in niches.iter().zip(places) {
        let points: Vec<&Vec<f64>> = niche.iter().map(|&it| &objectives[it]).collect();
        let ranked = survival::survivors(&points, places, |front| distances(front, &points));
        all.extend(ranked.iter().filter(|it| it.survives).map(|it| niche[it.index]));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_with_all_names_of_a_founder_founds_no_niche() {
        let names = ["ab", "ac", "xy", "abpqr", "xyz"];
        let lacking = |script: usize, founder: usize| {
            names[founder].chars().filter(|&it| !names[script].contains(it)).count() as u64
        };
        assert_eq!(divide(&[0, 1, 2, 3, 4], 5, lacking), [vec![0, 3], vec![2, 4], vec![1]]);
        assert_eq!(divide(&[0, 1, 2, 3, 4], 2, lacking), [vec![0, 1, 3], vec![2, 4]]);
        assert!(divide(&[], 2, lacking).is_empty());
    }

    #[test]
    fn a_dominated_niche_keeps_its_share_and_a_small_one_leaves_its_places_to_the_others() {
        let objectives = [6.0, 9.0, 8.0, 7.0, 1.0, 2.0].map(|it| vec![it]);
        let niches = [vec![0, 1, 2, 3], vec![4, 5], vec![]];
        assert_eq!(survivors(&niches, &objectives, 2), [1, 5]);
        assert_eq!(survivors(&niches, &objectives, 5), [1, 2, 3, 4, 5]);
        assert_eq!(survivors(&niches, &objectives, 9).len(), 6);
    }
}
