//! Finds the values that a defect needs.

use std::collections::VecDeque;

use super::Values;

/// Each try runs solvers. Values that are untried by then stay.
const MOST_TRIES: usize = 12;

/// The fewest of the `values` that were found to be enough. `shows` says whether the defect shows
/// when only the given ones stay. `None` if it does not show with all of them.
pub fn find_needed_values<E>(
    values: &Values,
    mut shows: impl FnMut(&Values) -> Result<bool, E>,
) -> Result<Option<Values>, E> {
    if shows(&Values::new())? {
        return Ok(Some(Values::new()));
    }
    if values.is_empty() || !shows(values)? {
        return Ok(None);
    }

    // The longest values tell most, so they come first.
    let mut all = Vec::from_iter(values);
    all.sort_by_key(|it| std::cmp::Reverse(it.len()));

    let mut kept = values.clone();
    let mut groups = VecDeque::from_iter(halve(&all));
    for _ in 0..MOST_TRIES {
        let Some(group) = groups.pop_front() else { break };
        let mut fewer = kept.clone();
        fewer.retain(|it| !group.contains(&it));

        if !fewer.is_empty() && shows(&fewer)? {
            kept = fewer;
        } else {
            groups.extend(halve(group));
        }
    }
    Ok(Some(kept))
}

/// Nothing of a single one.
fn halve<T>(group: &[T]) -> impl Iterator<Item = &[T]> {
    let halves = (group.len() > 1).then(|| group.split_at(group.len() / 2));
    halves.into_iter().flat_map(<[_; 2]>::from)
}
