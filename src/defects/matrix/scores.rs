//! Which solver is best on a set of scripts, by solved scripts and PAR-2.

use serde::Serialize;

use super::Matrix;
use msf_support::markdown::{Table, plain, plain_cell};
use msf_support::order::Order;

#[derive(Clone, Debug, Serialize)]
pub(crate) struct Score {
    pub(crate) solver: String,
    pub(crate) solved: usize,
    /// The sum of the times, with twice the limit for each unsolved script.
    pub(crate) par2_seconds: f64,
}

impl Score {
    /// `times` has the solver's seconds on each script, if it has solved it.
    pub(crate) fn of(solver: &str, times: &[Option<f64>], limit_seconds: f64) -> Self {
        Score {
            solver: solver.to_owned(),
            solved: times.iter().flatten().count(),
            par2_seconds: times.iter().fold(0.0, |sum, it| sum + it.unwrap_or(2.0 * limit_seconds)),
        }
    }
}

fn sort(scores: &mut [Score]) {
    scores.order_by(|one, other| {
        other.solved.cmp(&one.solved).then(one.par2_seconds.total_cmp(&other.par2_seconds))
    });
}

impl Matrix {
    /// The seconds of the solver in this column on each script, if it has solved it.
    pub(crate) fn list_times(&self, column: usize) -> Vec<Option<f64>> {
        let times = self
            .rows
            .iter()
            .map(|row| row.solved.get(column)?.then_some(row.cells[column].seconds));
        times.collect()
    }

    /// The best comes first.
    pub(crate) fn rank_solvers(&self) -> Vec<Score> {
        let score = |(it, solver): (_, &String)| {
            Score::of(solver, &self.list_times(it), self.limit_seconds)
        };

        let mut scores: Vec<Score> = self.solvers.iter().enumerate().map(score).collect();
        sort(&mut scores);
        scores
    }

    /// The two solvers that solve most if both run each script, and the quicker one counts.
    pub(crate) fn find_best_pair(&self) -> Option<Score> {
        let score = |[one, other]: [usize; 2]| {
            let both = self.list_times(one).into_iter().zip(self.list_times(other));
            let times: Vec<_> =
                both.map(|(one, other)| one.into_iter().chain(other).reduce(f64::min)).collect();
            let name = format!("{} and {}", self.solvers[one], self.solvers[other]);
            Score::of(&name, &times, self.limit_seconds)
        };

        let pairs =
            (0..self.solvers.len()).flat_map(|late| (0..late).map(move |early| [early, late]));
        let mut scores: Vec<Score> = pairs.map(score).collect();
        sort(&mut scores);
        scores.into_iter().next()
    }

    pub(super) fn describe_ranking(&self) -> String {
        let scores = self.rank_solvers();
        let table = Table::of(&scores)
            .left("solver", |it| plain_cell(&it.solver))
            .right("solved", |it| it.solved)
            .right("PAR-2", |it| format!("{:.1} s", it.par2_seconds));

        let pair = match self.find_best_pair().filter(|it| it.solved > scores[0].solved) {
            Some(Score { solver, solved, .. }) => {
                format!(
                    "The best pair, {}, solves {solved} of {}.",
                    plain(&solver),
                    self.rows.len()
                )
            }
            None => "No pair solves more than the first alone.".to_owned(),
        };
        format!("{table}\nPAR-2 sums the CPU times, with twice the limit if unsolved. {pair}")
    }
}
