//! The laws by which different expressions have one normal form.

use super::*;

#[test]
fn grouping_order_and_duplicates_make_no_difference() {
    let mut bench = Bench::default();
    let [ab, cd, ef, all] = ["ab", "cd", "ef", "abcdef"].map(|text| bench.literal(text));
    let pool = &mut bench.pool;
    assert_eq!(pool.concat(&[ab, cd, ef]), all);
    let two = pool.union(&[ab, cd]);
    assert_eq!(pool.union(&[cd, ab, cd]), two);
    assert_eq!(pool.union(&[two, ef]), pool.union(&[ab, cd, ef]));
}

#[test]
fn a_large_union_is_not_copied_into_another() {
    let mut pool = Regexes::new();
    let words: Vec<Regex> = (0..1000).map(|first| pool.literal(&[first, 7])).collect();
    let large = pool.union(&words[1..]);
    let larger = pool.union(&[words[0], large]);
    std::assert_matches!(pool.node(larger), Node::Union(list) if pool.list(list) == [words[0], large]);
}

#[test]
fn sets_of_characters_are_joined_and_cut_as_sets() {
    let mut bench = Bench::default();
    let (left, right) = (bench.range("a", "m"), bench.range("k", "z"));
    assert_eq!(bench.pool.union(&[left, right]), bench.range("a", "z"));
    assert_eq!(bench.pool.intersection(&[left, right]), bench.range("k", "m"));
}

#[test]
fn complements_cancel() {
    let mut bench = Bench::default();
    let ab = bench.literal("ab");
    let others = bench.pool.complement(ab);
    assert_eq!(bench.pool.complement(others), ab);
    assert_eq!(bench.pool.complement(Regex::ALL), Regex::NONE);
}

#[test]
fn a_repetition_has_its_simplest_form() {
    let mut bench = Bench::default();
    let (ab, cd) = (bench.literal("ab"), bench.literal("cd"));
    let pool = &mut bench.pool;
    let (option, star, either) = (pool.optional(ab), pool.star(ab), pool.union(&[ab, cd]));
    let cases = [
        (ab, 1, 1, ab),
        (ab, 0, 1, option),
        (Regex::NONE, 0, 3, Regex::EPSILON),
        (Regex::EPSILON, 2, 3, Regex::EPSILON),
        (star, 2, 3, star),
        (option, 2, 3, pool.repeat(ab, 0, Some(3))),
        (pool.optional(either), 2, 3, pool.repeat(either, 0, Some(3))),
    ];
    for (body, low, high, expected) in cases {
        assert_eq!(pool.repeat(body, low, Some(high)), expected, "{body:?} from {low} to {high}");
    }
}

#[test]
fn loops_of_one_body_before_one_rest_are_joined_where_their_counts_meet() {
    let mut bench = Bench::default();
    let (ab, cd) = (bench.literal("ab"), bench.literal("cd"));
    let cases = [
        ([(2, Some(3)), (4, Some(5)), (2, Some(5))], true),
        ([(2, Some(3)), (3, None), (2, None)], true),
        ([(0, None), (2, Some(3)), (0, None)], true),
        ([(2, Some(3)), (5, Some(6)), (2, Some(6))], false),
        // The largest count is still a bound.
        ([(2, Some(u32::MAX)), (3, Some(4)), (2, None)], false),
    ];
    for rest in [Regex::EPSILON, cd] {
        for (counts, same) in cases {
            let [one, other, joined] = counts.map(|(low, high)| {
                let repeated = bench.pool.repeat(ab, low, high);
                bench.pool.concat(&[repeated, rest])
            });
            assert_eq!(bench.pool.union(&[one, other]) == joined, same, "{counts:?}");
        }
    }
}
