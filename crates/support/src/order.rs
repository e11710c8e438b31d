//! Stable sorting for lists on which the program spends no time.
//!
//! Each call of `sort_by` compiles the standard library's whole algorithm again, for its closure.
//! These methods share one copy, which sorts places.

use std::cmp::Ordering;

/// `sort_by` and `sort_by_key`, with the same results.
pub trait Order<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let sources = sort_places(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        permute(sources, &mut |one, other| self.swap(one, other));
    }
}

fn sort_places(length: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..length).collect();
    places.sort_by(|&one, &other| compare(one, other));
    places
}

/// Brings the item at `sources[place]` to each `place`, cycle by cycle.
fn permute(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut place = start;
        while sources[place] != start {
            let source = std::mem::replace(&mut sources[place], place);
            swap(place, source);
            place = source;
        }
        sources[place] = place;
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn the_order_is_that_of_a_stable_sort(mut pairs: Vec<(bool, u8)>) {
            let mut expected = pairs.clone();
            expected.sort_by_key(|&(flag, number)| (flag, number % 4));

            pairs.order_by_key(|&(flag, number)| (flag, number % 4));
            prop_assert_eq!(pairs, expected);
        }
    }
}
