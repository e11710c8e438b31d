//! Niches, which keep one kind of timeout from filling the population. Crowding cannot: it only
//! breaks ties within a front, and the cause with the smallest scripts dominates all others.

use super::nsga2::crowding::distances;
use super::nsga2::survival;

/// The first script, and then always the one that is farthest from all before it, with that
/// distance. Ties keep their order.
fn farthest_first(
    scripts: &[usize],
    distance: impl Fn(usize, usize) -> f64,
) -> impl Iterator<Item = (usize, f64)> {
    let mut rest: Vec<(usize, f64)> = scripts.iter().map(|&it| (it, f64::INFINITY)).collect();
    std::iter::from_fn(move || {
        let farthest =
            (0..rest.len()).min_by(|&one, &other| rest[other].1.total_cmp(&rest[one].1))?;
        let next = rest.remove(farthest);
        for (script, nearest) in &mut rest {
            *nearest = nearest.min(distance(*script, next.0));
        }
        Some(next)
    })
}

/// Divides scripts into at most `most` niches. The simplest comes first, and founds one. The script
/// that lacks most of every founder founds the next, and each other script joins the founder of
/// which it lacks least.
///
/// `lacking(script, founder)` ignores what the script has besides, because most of a large script
/// is not why it is slow.
pub(crate) fn divide(
    scripts: &[usize],
    most: usize,
    lacking: impl Fn(usize, usize) -> u64,
) -> Vec<Vec<usize>> {
    let apart =
        farthest_first(scripts, |script, founder| lacking(script, founder) as f64).take(most);
    let founders: Vec<usize> =
        apart.take_while(|(_, distance)| *distance > 0.0).map(|(script, _)| script).collect();
    let mut niches: Vec<Vec<usize>> = founders.iter().map(|&it| vec![it]).collect();
    for &script in scripts.iter().filter(|it| !founders.contains(it)) {
        if let Some(nearest) = niches.iter_mut().min_by_key(|niche| lacking(script, niche[0])) {
            nearest.push(script);
        }
    }
    niches
}

/// The niches and the `others` take the `size` places in turn. NSGA-II chooses among the others. A
/// niche keeps its founder and then the scripts that differ most, because a rare cause mostly
/// occurs in a large script beside a common one.
pub(crate) fn survivors(
    niches: &[Vec<usize>],
    similarity: impl Fn(usize, usize) -> f64,
    others: &[usize],
    objectives: &[Vec<f64>],
    size: usize,
) -> Vec<usize> {
    let sizes: &Vec<usize> = &niches.iter().map(Vec::len).chain([others.len()]).collect();
    let turns = (0..size).flat_map(|round| (0..sizes.len()).filter(move |&it| round < sizes[it]));
    let mut places = vec![0; sizes.len()];
    turns.take(size).for_each(|group| places[group] += 1);
    let mut all = Vec::new();
    for (niche, &places) in niches.iter().zip(&places) {
        all.extend(
            farthest_first(niche, |one, other| 1.0 - similarity(one, other))
                .take(places)
                .map(|(it, _)| it),
        );
    }
    let points: Vec<&Vec<f64>> = others.iter().map(|&it| &objectives[it]).collect();
    let ranked =
        survival::survivors(&points, places[niches.len()], |front| distances(front, &points));
    all.extend(ranked.iter().filter(|it| it.survives).map(|it| others[it.index]));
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
    fn a_dominated_niche_keeps_its_share_and_a_large_one_its_most_different_scripts() {
        let objectives = [6.0, 9.0, 8.0, 7.0, 1.0, 2.0, 3.0].map(|it| vec![it]);
        let similarity = |one: usize, other: usize| 1.0 - one.abs_diff(other) as f64 / 10.0;
        let kept =
            |size| survivors(&[vec![0, 1, 2, 3], vec![4]], similarity, &[5, 6], &objectives, size);
        assert_eq!(kept(2), [0, 4]);
        assert_eq!(kept(4), [0, 3, 4, 6]);
        assert_eq!(
            kept(5).len(),
            5,
            "a niche that has no more scripts leaves its turn to the next"
        );
        assert_eq!(kept(9).len(), 7);
    }
}
