//! How a generation's slots are divided between fresh scripts and offspring. Both begin with half
//! of their time, and then get it by the causes that they show.

use super::ledger::Ledger;
use crate::defects::store::PROBE;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::EvaluationRow;
use msf_solvers::evaluate::evaluation::{BredScript, Origin};

/// The operator under which a run records an enumerated script.
pub(super) const SMALL: &str = "small";
/// Each kind keeps one in so many slots, so that it can show its worth again.
const LEAST_ONE_IN: u32 = 8;

/// The scripts whose slots are divided. Seeds, probes and small scripts have their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SourceKind {
    Fresh,
    Offspring,
}

impl SourceKind {
    /// `origin` is as `evaluations.csv` has it.
    fn of(origin: &str, operator: &str) -> Option<SourceKind> {
        if origin == Origin::Generated.label() {
            (operator != SMALL && operator != PROBE).then_some(SourceKind::Fresh)
        } else {
            (origin != Origin::Seed(String::new()).label()).then_some(SourceKind::Offspring)
        }
    }
}

#[derive(Debug)]
pub(super) struct Balance {
    pub(super) ledger: Ledger,
}

impl Balance {
    pub(super) fn new(config: &RunConfig) -> Self {
        Balance { ledger: Ledger::new([1.0; 2], config) }
    }

    pub(super) fn note(&mut self, row: &EvaluationRow) {
        if let Some(kind) = SourceKind::of(&row.origin, &row.operator) {
            self.ledger.note(kind as usize, row);
        }
    }

    /// The slots of each source in the next generation, from its kind and its usual slots.
    /// `unfinished` are the scripts that are bred, but not noted yet.
    pub(super) fn divide<'a>(
        &self,
        sources: &[(Option<SourceKind>, u32)],
        unfinished: impl Iterator<Item = &'a BredScript>,
    ) -> Vec<u32> {
        let usual = |kind| -> u32 {
            sources.iter().filter(|&&(own, _)| own == Some(kind)).map(|(_, slots)| slots).sum()
        };
        let all = usual(SourceKind::Fresh) + usual(SourceKind::Offspring);

        let kinds = unfinished.filter_map(|it| SourceKind::of(it.origin.label(), &it.operator));
        let turns = self.ledger.turns(all, kinds.map(|kind| kind as usize));
        let least = all / LEAST_ONE_IN;
        let due = |kind: SourceKind| {
            let count = turns.iter().filter(|&&turn| turn == kind as usize).count() as u32;
            count.clamp(least, all - least)
        };

        let divide = |&(kind, slots): &(Option<SourceKind>, u32)| match kind {
            Some(kind) => {
                let share = f64::from(slots) / f64::from(usual(kind));
                (share * f64::from(due(kind))).round() as u32
            }
            None => slots,
        };
        sources.iter().map(divide).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fuzzing::config::RunOptions;
    use msf_smt::smtlib::script::Script;

    #[test]
    fn the_kind_that_is_behind_gets_most_slots_and_other_sources_keep_theirs() {
        let config = RunConfig::resolve(RunOptions::default()).expect("the defaults");
        let sources = [
            (None, 7),
            (Some(SourceKind::Fresh), 20),
            (Some(SourceKind::Fresh), 20),
            (Some(SourceKind::Offspring), 40),
        ];
        let divide = |children: usize| {
            let child =
                BredScript { origin: Origin::Mutation, ..BredScript::new(0, Script::new()) };
            Balance::new(&config).divide(&sources, std::iter::repeat_n(&child, children))
        };

        assert_eq!([0, 40, 400].map(divide), [[7, 20, 20, 40], [7, 30, 30, 20], [7, 35, 35, 10]]);
    }
}
