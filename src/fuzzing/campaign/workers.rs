//! The threads that evaluate. They outlast a generation: while its last script runs, or a defect is
//! reduced, idle ones evaluate fresh scripts of later generations.

use std::collections::VecDeque;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use rustc_hash::{FxHashMap, FxHashSet};

use super::monitor::{Doing, Monitor};
use crate::solvers::evaluate::individual::{Individual, Screened};
use crate::solvers::evaluate::{Evaluate, EvaluateError};
use crate::solvers::solver::process::{Interrupt, runs_in_flight};
use crate::support::isolate::isolated;

/// How often a worker looks whether a core has become free.
const LOOK_INTERVAL: Duration = Duration::from_millis(10);

/// How long the campaign waits for results at most before it looks at its budget, and takes those
/// that are there.
const RESULT_INTERVAL: Duration = Duration::from_millis(50);

/// A script to evaluate.
#[derive(Clone, Debug)]
pub(super) struct Order {
    pub(super) individual: Arc<Individual>,
    /// Whether a known defect occurs in it.
    pub(super) is_known: bool,
}

/// Orders with the same key have the same result.
pub(super) type Key = (u128, bool);

impl Order {
    pub(super) fn key(&self) -> Key {
        (self.individual.fingerprint, self.is_known)
    }
}

/// The orders of later generations that idle workers are offered.
#[derive(Debug, Default)]
pub(super) struct Ahead {
    /// By generation, without a gap.
    pub(super) generations: VecDeque<(u32, Vec<Order>)>,
    /// How many patterns were known when they were made.
    pub(super) patterns: usize,
}

impl Ahead {
    pub(super) fn orders(&self) -> impl Iterator<Item = &Order> {
        self.generations.iter().flat_map(|(_, orders)| orders)
    }
}

/// What came of an order; the outer `Err` is the message of a failure of this program itself.
pub(super) type Outcome = Result<Result<Screened, EvaluateError>, String>;

/// What the campaign and its workers share.
#[derive(Debug)]
pub(super) struct Workers {
    jobs: usize,
    /// Whether evaluations are so short that waking the campaign for each would count.
    gathers_results: bool,
    /// Stops all evaluations for good.
    pub(super) halt: Interrupt,
    board: Mutex<Board>,
    has_work: Condvar,
    has_results: Condvar,
}

#[derive(Debug, Default)]
struct Board {
    /// Of the current generation.
    urgent: VecDeque<Order>,
    /// All that the current generation waits for.
    wanted: FxHashSet<Key>,
    /// Of later generations.
    ahead: VecDeque<Order>,
    running: FxHashSet<Key>,
    /// Each with the generation that it is for.
    done: FxHashMap<Key, (u32, Outcome)>,
    /// Whether the campaign runs solvers of its own, so that a worker must wait for a free core.
    is_campaign_busy: bool,
    is_closed: bool,
}

impl Workers {
    /// Does `work` beside so many workers. When it returns, no evaluation runs any more.
    pub(super) fn beside<T>(
        evaluate: &dyn Evaluate,
        jobs: usize,
        gathers_results: bool,
        monitor: &dyn Monitor,
        interrupt: &Interrupt,
        work: impl FnOnce(&Workers) -> T,
    ) -> T {
        interrupt.until(None, |halt| {
            let (board, has_work, has_results) = Default::default();
            let workers =
                Workers { jobs, gathers_results, halt: halt.clone(), board, has_work, has_results };
            std::thread::scope(|scope| {
                // Also when `work` panics: the scope waits for the workers.
                let _closing = Closing(&workers);
                for job in 0..jobs {
                    let workers = &workers;
                    scope.spawn(move || workers.work(job, evaluate, monitor));
                }
                work(&workers)
            })
        })
    }

    fn board(&self) -> MutexGuard<'_, Board> {
        self.board.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Begins a generation with these orders, and offers those for later ones in place of earlier
    /// offers.
    pub(super) fn begin<'o>(
        &self,
        generation: u32,
        urgent: &[Order],
        ahead: impl Iterator<Item = &'o Order>,
    ) {
        let mut board = self.board();
        board.done.retain(|_, (wanted_in, _)| *wanted_in >= generation);
        let is_open = |order: &&Order| {
            !board.running.contains(&order.key()) && !board.done.contains_key(&order.key())
        };
        (board.urgent, board.ahead) = (
            urgent.iter().filter(is_open).cloned().collect(),
            ahead.filter(is_open).cloned().collect(),
        );
        board.wanted = urgent.iter().map(Order::key).collect();
        board.is_campaign_busy = false;
        self.has_work.notify_all();
    }

    /// Tells that the campaign may run solvers of its own until the next generation begins.
    pub(super) fn share_cores(&self) {
        self.board().is_campaign_busy = true;
    }

    /// Begins no more evaluations.
    pub(super) fn cancel(&self) {
        let mut board = self.board();
        board.urgent.clear();
        board.ahead.clear();
    }

    /// Takes the finished ones out of `wanted`, after waiting a moment if there are none. `None` if
    /// none of them will finish.
    pub(super) fn finished(&self, wanted: &mut Vec<Order>) -> Option<Vec<(Order, Outcome)>> {
        let mut board = self.board();
        if !wanted.iter().any(|order| board.done.contains_key(&order.key())) {
            if board.urgent.is_empty()
                && !wanted.iter().any(|order| board.running.contains(&order.key()))
            {
                return None;
            }
            board = self
                .has_results
                .wait_timeout(board, RESULT_INTERVAL)
                .unwrap_or_else(PoisonError::into_inner)
                .0;
        }
        let mut finished = Vec::new();
        wanted.retain(|order| {
            let outcome = board.done.remove(&order.key());
            outcome.map(|(_, outcome)| finished.push((order.clone(), outcome))).is_none()
        });
        Some(finished)
    }

    fn work(&self, job: usize, evaluate: &dyn Evaluate, monitor: &dyn Monitor) {
        while let Some(order) = self.next(job) {
            monitor.job(job, Doing::Evaluating(order.individual.id));
            let outcome =
                isolated(|| evaluate.screen(&order.individual, order.is_known, &self.halt));
            monitor.job(job, Doing::Waiting);
            let mut board = self.board();
            if matches!(outcome, Ok(Err(_))) {
                // What comes later in this generation is not begun. If the order is of a later one,
                // its error waits there.
                board.ahead.clear();
                if board.wanted.contains(&order.key()) {
                    board.urgent.clear();
                }
            }
            board.running.remove(&order.key());
            board.done.insert(order.key(), (order.individual.generation, outcome));
            if !self.gathers_results || board.urgent.is_empty() {
                self.has_results.notify_one();
            }
        }
    }

    fn next(&self, job: usize) -> Option<Order> {
        let mut board = self.board();
        while !board.is_closed {
            // One core is the campaign's own.
            let is_free = !board.is_campaign_busy || (job > 0 && runs_in_flight() < self.jobs);
            let may_look_ahead = is_free && !self.halt.is_set();
            let Some(order) =
                board.urgent.pop_front().or_else(|| board.ahead.pop_front_if(|_| may_look_ahead))
            else {
                board = if board.ahead.is_empty() {
                    self.has_work.wait(board).unwrap_or_else(PoisonError::into_inner)
                } else {
                    self.has_work
                        .wait_timeout(board, LOOK_INTERVAL)
                        .unwrap_or_else(PoisonError::into_inner)
                        .0
                };
                continue;
            };
            // A script may be offered for two generations.
            if !board.done.contains_key(&order.key()) && board.running.insert(order.key()) {
                return Some(order);
            }
        }
        None
    }
}

/// Ends the workers when it is dropped.
struct Closing<'a>(&'a Workers);

impl Drop for Closing<'_> {
    fn drop(&mut self) {
        self.0.halt.set();
        self.0.board().is_closed = true;
        self.0.has_work.notify_all();
    }
}
