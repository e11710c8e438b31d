//! Shares the solver time among sources of scripts, by the causes that each has shown first. That
//! follows from the rows of `evaluations.csv` and the defect store alone, so a resumed run goes on
//! as it was.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::EvaluationRow;
use msf_solvers::evaluate::runtime::is_solved_as_recorded;
use msf_solvers::solver::answer::Answer;

/// What a candidate is charged beside its runs, in limits. Finding its cause takes about that. A
/// script that is refused, or that neither solver answers in time, shows nothing and costs the same.
const PENALTY: f64 = 0.25;

#[derive(Clone, Copy, Debug, Default)]
struct Account {
    /// Its share of the time while it has shown no cause.
    first_share: f64,
    scripts: u32,
    seconds: f64,
    /// The causes that one of its scripts showed first.
    causes: u32,
}

/// What each source has cost and yielded. A source is its position.
#[derive(Debug)]
pub(super) struct Ledger {
    accounts: Vec<Account>,
    /// The source of each candidate, by its number.
    candidates: BTreeMap<u32, usize>,
    limit: Duration,
    /// What a source's first script is expected to take.
    first: Duration,
}

impl Ledger {
    pub(super) fn new(first_shares: impl IntoIterator<Item = f64>, config: &RunConfig) -> Self {
        let open = |first_share| Account { first_share, ..Account::default() };
        Ledger {
            accounts: first_shares.into_iter().map(open).collect(),
            candidates: BTreeMap::new(),
            limit: config.limit,
            first: config.slow_after(),
        }
    }

    pub(super) fn note(&mut self, source: usize, row: &EvaluationRow) {
        self.candidates.extend(is_candidate(row).then_some((row.id, source)));

        let account = &mut self.accounts[source];
        account.scripts += 1;
        account.seconds += cost(row, self.limit);
    }

    /// Takes in the scripts that showed the run's causes first.
    pub(super) fn credit(&mut self, firsts: &[u32]) {
        let sources: Vec<usize> =
            firsts.iter().filter_map(|id| self.candidates.get(id).copied()).collect();
        for (source, account) in self.accounts.iter_mut().enumerate() {
            account.causes = sources.iter().filter(|&&it| it == source).count() as u32;
        }
    }

    /// The source of each of the next scripts. `unfinished` has those of the scripts that are bred,
    /// but not noted yet.
    pub(super) fn turns(&self, count: u32, unfinished: impl Iterator<Item = usize>) -> Vec<usize> {
        let mut made: Vec<u32> = self.accounts.iter().map(|it| it.scripts).collect();
        for source in unfinished {
            made[source] += 1;
        }

        let next = |_| {
            let due = |&source: &usize| {
                let Account { first_share, seconds, scripts, causes } = self.accounts[source];
                let share = first_share * weigh_causes(causes);
                let each = (seconds + self.first.as_secs_f64()) / f64::from(scripts + 1);
                each * f64::from(made[source]) / share
            };
            let source = (0..made.len()).min_by(|one, other| due(one).total_cmp(&due(other)))?;
            made[source] += 1;
            Some(source)
        };
        (0..count).map_while(next).collect()
    }
}

/// The CPU seconds that an evaluation is charged, in a run with this limit.
pub(super) fn cost(row: &EvaluationRow, limit: Duration) -> f64 {
    let is_penalised =
        is_candidate(row) || !row.valid || row.target_result == Answer::Timeout.name();
    row.solver_seconds + if is_penalised { PENALTY * limit.as_secs_f64() } else { 0.0 }
}

/// Whether only the reference has answered.
pub(super) fn is_candidate(row: &EvaluationRow) -> bool {
    !is_solved_as_recorded(&row.target_result) && is_solved_as_recorded(&row.reference_result)
}

/// The factor on the time of a source that has been the first to show so many causes. With the
/// root, its time ends up in proportion to its causes in a second.
pub(super) fn weigh_causes(causes: u32) -> f64 {
    1.0 + f64::from(causes).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_source_with_causes_gets_more_time_and_a_costly_one_fewer_scripts() {
        let account = |seconds| Account { first_share: 1.0, seconds, ..Account::default() };
        let mut ledger = Ledger {
            accounts: [1.0, 1.0, 2.0].map(account).into(),
            candidates: (0..4).map(|id| (id, 1)).collect(),
            limit: Duration::ZERO,
            first: Duration::ZERO,
        };
        ledger.credit(&[0, 1, 2, 3, 9]);

        let turns = ledger.turns(90, std::iter::empty());
        let counts = [0, 1, 2].map(|source| turns.iter().filter(|&&it| it == source).count());
        assert_eq!(counts, [20, 60, 10]);
    }
}
