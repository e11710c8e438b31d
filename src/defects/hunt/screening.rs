//! How a hunt asks about a script first: by fork servers, and under limits that adapt.

use std::collections::HashMap;
use std::time::Duration;

use parking_lot::Mutex;

use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;

/// The shortest limit, unless the solver is slow to start.
const SHORTEST: Duration = Duration::from_millis(25);
/// The first step is at least so many times the solver's quickest answer.
const STARTS: u32 = 3;
/// A limit after an answer, in times of that answer.
const AFTER_ANSWER: f64 = 1.5;

/// How scripts are screened. A finding always comes from new processes under the whole limit.
#[derive(Debug)]
pub(crate) enum Screening {
    /// Not at all: for scripts that somebody chose, of which none may be overlooked.
    Off,
    /// By fork servers, under the whole limit.
    Servers,
    /// By fork servers, under limits that adapt to each seed.
    Adaptive(AdaptiveLimits),
}

/// Limits that follow what a solver needs for the scripts of each seed. A few hard scripts
/// would take most of the time otherwise, and one short limit for all would leave hard seeds
/// untested.
#[derive(Debug, Default)]
pub(crate) struct AdaptiveLimits(Mutex<HashMap<String, OfSolver>>);

#[derive(Debug, Default)]
struct OfSolver {
    quickest: Option<Duration>,
    /// The next limit by seed, where it is above the shortest.
    next: HashMap<String, Duration>,
}

impl AdaptiveLimits {
    /// The limit of a solver's next script of a seed. A solver has the `whole` one until its
    /// first answer.
    pub(super) fn limit(&self, solver: &str, seed: &str, whole: Duration) -> Duration {
        match self.0.lock().get(solver) {
            Some(OfSolver { quickest: Some(quickest), next }) => {
                next.get(seed).copied().unwrap_or(SHORTEST).max(STARTS * *quickest).min(whole)
            }
            _ => whole,
        }
    }

    /// Takes in a run that had this `limit`.
    pub(super) fn note(
        &self,
        solver: &str,
        seed: &str,
        run: &Timed,
        limit: Duration,
        whole: Duration,
    ) {
        let mut solvers = self.0.lock();
        let OfSolver { quickest, next } = solvers.entry(solver.to_owned()).or_default();
        let limit = match run.answer {
            // Scripts that ran side by side had the same limit, and each of them counts.
            Answer::Timeout if limit < whole => {
                whole.min(2 * limit.max(next.get(seed).copied().unwrap_or_default()))
            }
            // More time did not help.
            Answer::Timeout => SHORTEST,
            Answer::Sat | Answer::Unsat | Answer::Unknown(_) => {
                let time = Duration::from_secs_f64(run.cpu_seconds);
                *quickest = Some(quickest.map_or(time, |quickest| quickest.min(time)));
                time.mul_f64(AFTER_ANSWER)
            }
            _ => return,
        };
        if limit > SHORTEST {
            next.insert(seed.to_owned(), limit);
        } else {
            next.remove(seed);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEVER: u64 = 9999;

    /// The limits of scripts that need so many milliseconds.
    fn limits(adaptive: &AdaptiveLimits, solver: &str, seed: &str, needed: &[u64]) -> Vec<u128> {
        let whole = Duration::from_millis(500);
        let ask = |needed: Duration| {
            let limit = adaptive.limit(solver, seed, whole);
            let answer = if needed <= limit { Answer::Sat } else { Answer::Timeout };
            let run =
                Timed { answer, cpu_seconds: needed.min(limit).as_secs_f64(), ..Timed::skipped() };
            adaptive.note(solver, seed, &run, limit, whole);
            limit.as_millis()
        };
        needed.iter().copied().map(Duration::from_millis).map(ask).collect()
    }

    #[test]
    fn a_hard_seed_gets_what_it_needs_and_a_hard_script_does_not() {
        let adaptive = AdaptiveLimits::default();
        assert_eq!(limits(&adaptive, "z3", "easy", &[4, NEVER, 4, 4]), [500, 25, 50, 25]);
        assert_eq!(limits(&adaptive, "z3", "hard", &[120; 6]), [25, 50, 100, 200, 180, 180]);
        assert_eq!(
            limits(&adaptive, "z3", "hopeless", &[NEVER; 7]),
            [25, 50, 100, 200, 400, 500, 25]
        );
        assert_eq!(limits(&adaptive, "z3", "easy", &[4]), [25]);
    }

    #[test]
    fn a_solver_that_starts_slowly_loses_no_script_for_that() {
        let adaptive = AdaptiveLimits::default();
        limits(&adaptive, "z3", "one", &[4]);
        assert_eq!(limits(&adaptive, "debug", "one", &[100]), [500]);
        assert_eq!(limits(&adaptive, "debug", "other", &[100, 100]), [300, 300]);
    }
}
