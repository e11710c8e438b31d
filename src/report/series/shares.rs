//! Each cause's share of a population, generation by generation.

use std::collections::BTreeMap;

use crate::defects::store::CountedCause;
use crate::fuzzing::record::format::PopulationRow;

/// For each generation, the per cent of its population by the name of the cause.
pub(in crate::report) type Shares = BTreeMap<u32, BTreeMap<String, f64>>;

/// A member with several causes is divided among them, so that the shares add up to 100 at most.
pub(in crate::report) fn shares(populations: &[PopulationRow], causes: &[CountedCause]) -> Shares {
    let mut all = Shares::new();
    for members in populations.chunk_by(|one, next| one.generation == next.generation) {
        let shares = all.entry(members[0].generation).or_default();
        for member in members {
            let own: Vec<_> =
                causes.iter().filter(|cause| cause.script_ids.contains(&member.id)).collect();
            for cause in &own {
                *shares.entry(cause.name.clone()).or_default() +=
                    100.0 / (members.len() * own.len()) as f64;
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_with_two_causes_counts_half_for_each() {
        let cause = |name: &str, ids: [u32; 2]| CountedCause {
            name: name.into(),
            reduced: String::new(),
            script_ids: ids.into(),
        };
        let rows = [(0, 0), (0, 1), (1, 2), (1, 3)]
            .map(|(generation, id)| PopulationRow { generation, id });
        let all = shares(&rows, &[cause("a", [2, 3]), cause("b", [3, 9])]);
        assert!(all[&0].is_empty());
        assert_eq!(all[&1], [("a".into(), 75.0), ("b".into(), 25.0)].into());
    }
}
