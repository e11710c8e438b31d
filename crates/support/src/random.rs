//! Randomness: one portable generator for every place of a run, and cheap draws from it.

use rand::{Rng, SeedableRng};
use rand_distr::{Distribution, Geometric};

/// The generator that every random decision draws from: portable across machines and versions, and
/// serialisable.
pub type FuzzRng = rand_xoshiro::Xoshiro256PlusPlus;

/// The generator of one place of a run. Equal arguments give the same stream and different ones
/// unrelated streams, so that no draw depends on how work is spread over threads.
pub fn rng_for(seed: u64, generation: u32, slot: u32) -> FuzzRng {
    let place = (u64::from(generation) << 32) | u64::from(slot);
    FuzzRng::seed_from_u64(mix(mix(seed).wrapping_add(mix(place ^ PLACE))))
}

/// Keeps `rng_for(0, 0, 0)` away from the fixed point 0 of [`mix`].
const PLACE: u64 = 0x9e37_79b9_7f4a_7c15;

/// The finaliser of `SplitMix64`: a bijection in which every input bit reaches every output bit.
pub const fn mix(value: u64) -> u64 {
    let value = (value ^ (value >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let value = (value ^ (value >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    value ^ (value >> 31)
}

/// A uniform index below `bound`, which must not be 0. The bias is below `bound` / 2⁶⁴.
#[inline]
pub fn below(rng: &mut FuzzRng, bound: usize) -> usize {
    debug_assert!(bound > 0, "an index below 0 does not exist");
    ((u128::from(rng.next_u64()) * bound as u128) >> 64) as usize
}

/// A uniform number in `low..=high`.
#[inline]
pub fn between(rng: &mut FuzzRng, low: u32, high: u32) -> u32 {
    low + below(rng, (high - low) as usize + 1) as u32
}

/// `true` with this probability (0 never, 1 always).
#[inline]
pub fn chance(rng: &mut FuzzRng, probability: f64) -> bool {
    // The top 53 bits make a uniform number in [0, 1) that every platform computes alike.
    ((rng.next_u64() >> 11) as f64) < probability * 9_007_199_254_740_992.0
}

/// How many times in a row something happens that has this probability (0 to 1) each time, but at
/// most `most`: a geometric distribution, cut off. The numbers of further arguments are drawn from
/// it.
#[inline]
pub fn repeats(rng: &mut FuzzRng, probability: f64, most: usize) -> usize {
    let times =
        Geometric::new(1.0 - probability).map_or(0, |distribution| distribution.sample(rng));
    usize::try_from(times).unwrap_or(most).min(most)
}

/// A uniform element; `None` of an empty slice.
#[inline]
pub fn pick<'a, T>(rng: &mut FuzzRng, items: &'a [T]) -> Option<&'a T> {
    if items.is_empty() { None } else { items.get(below(rng, items.len())) }
}

/// Moves `count` uniformly chosen elements to the front of `items`, in random order.
pub fn choose_front<T>(rng: &mut FuzzRng, items: &mut [T], count: usize) {
    for place in 0..count.min(items.len()) {
        let other = place + below(rng, items.len() - place);
        items.swap(place, other);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_has_one_stream_and_neighbours_have_others() {
        assert_eq!(rng_for(7, 3, 5).next_u64(), rng_for(7, 3, 5).next_u64());
        let firsts: std::collections::BTreeSet<u64> = (0..10)
            .flat_map(|seed| {
                (0..10).flat_map(move |g| (0..10).map(move |s| rng_for(seed, g, s).next_u64()))
            })
            .collect();
        assert_eq!(firsts.len(), 1000);
    }

    #[test]
    fn the_stream_is_the_same_on_every_machine() {
        let mut rng = rng_for(1, 2, 3);
        let drawn: Vec<usize> = (0..6).map(|_| below(&mut rng, 1000)).collect();
        assert_eq!(drawn, PORTABLE);
    }

    /// Written down once; a change would change every recorded run.
    const PORTABLE: [usize; 6] = [596, 692, 227, 735, 714, 460];

    #[test]
    fn draws_stay_in_their_range() {
        let mut rng = rng_for(1, 0, 0);
        for _ in 0..1000 {
            assert!(below(&mut rng, 3) < 3);
            assert!((4..=6).contains(&between(&mut rng, 4, 6)));
            assert!(!chance(&mut rng, 0.0));
            assert!(chance(&mut rng, 1.0));
        }
        assert_eq!(pick::<u8>(&mut rng, &[]), None);
    }

    /// Of 10,000 draws with a probability of 0.3, 7,000 are 0 and 2,100 are 1 on average (σ 46 and
    /// 41).
    #[test]
    fn repeats_are_geometric_and_bounded() {
        let mut rng = rng_for(3, 0, 0);
        let drawn: Vec<usize> = (0..10_000).map(|_| repeats(&mut rng, 0.3, 5)).collect();
        let count = |times: usize| drawn.iter().filter(|each| **each == times).count();
        assert!(
            (6800..7200).contains(&count(0)) && (1950..2250).contains(&count(1)),
            "{} {}",
            count(0),
            count(1)
        );
        assert!(drawn.iter().all(|times| *times <= 5) && count(5) > 0);
        assert_eq!([repeats(&mut rng, 0.0, 9), repeats(&mut rng, 1.0, 9)], [0, 9]);
    }

    #[test]
    fn choose_front_keeps_all_elements() {
        let mut items: Vec<u32> = (0..10).collect();
        choose_front(&mut rng_for(2, 0, 0), &mut items, 4);
        items.sort_unstable();
        assert_eq!(items, (0..10).collect::<Vec<u32>>());
    }
}
