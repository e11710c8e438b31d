//! One pool of jobs: a fixed number of threads take work by priority, and send each result to the
//! thread that owns the pool. That thread alone changes state, so the work needs no locks.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use crossbeam_channel::{Receiver, Sender, select_biased, unbounded};

use super::threads::STACK_BYTES;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// The next free thread takes it.
    Urgent,
    /// It waits for all urgent work and for earlier work of its own priority.
    Ordinary,
}

/// It is given the number of its thread.
type Work<'a, T> = Box<dyn FnOnce(usize) -> T + Send + 'a>;

/// The owner's side of the pool. Dropping it discards the work that has not begun.
pub struct Pool<'a, T> {
    urgent: Sender<Work<'a, T>>,
    ordinary: Sender<Work<'a, T>>,
    queues: Queues<'a, T>,
    results: Receiver<std::thread::Result<T>>,
}

struct Queues<'a, T> {
    urgent: Receiver<Work<'a, T>>,
    ordinary: Receiver<Work<'a, T>>,
}

impl<'a, T: Send> Pool<'a, T> {
    /// Lends `owner` a pool of so many threads. When this returns, no work runs any more.
    ///
    /// # Errors
    /// A thread cannot be started.
    pub fn with<R>(threads: usize, owner: impl FnOnce(&Self) -> R) -> std::io::Result<R> {
        std::thread::scope(|scope| {
            let (urgent, urgent_queue) = unbounded();
            let (ordinary, ordinary_queue) = unbounded();
            let (finished, results) = unbounded();
            let queues = Queues { urgent: urgent_queue, ordinary: ordinary_queue };
            let pool = Pool { urgent, ordinary, queues, results };

            for number in 0..threads {
                let queues = pool.queues.share();
                let finished = finished.clone();
                let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
                thread.spawn_scoped(scope, move || queues.serve(number, &finished))?;
            }
            Ok(owner(&pool))
        })
    }

    pub fn submit(&self, priority: Priority, work: impl FnOnce(usize) -> T + Send + 'a) {
        let queue = match priority {
            Priority::Urgent => &self.urgent,
            Priority::Ordinary => &self.ordinary,
        };
        // The pool holds a receiver itself, so sending cannot fail.
        queue.send(Box::new(work)).ok();
    }

    /// Waits for the next result. Some work must be unfinished. A panic in it continues here.
    pub fn wait(&self) -> T {
        let result = self.results.recv().expect("the threads live as long as the pool");
        result.unwrap_or_else(|panic| resume_unwind(panic))
    }

    /// The same, but `None` if no result comes within this time.
    pub fn wait_at_most(&self, time: std::time::Duration) -> Option<T> {
        let result = self.results.recv_timeout(time).ok()?;
        Some(result.unwrap_or_else(|panic| resume_unwind(panic)))
    }
}

impl<T> Drop for Pool<'_, T> {
    fn drop(&mut self) {
        self.queues.ordinary.try_iter().for_each(drop);
        self.queues.urgent.try_iter().for_each(drop);
    }
}

impl<T> Queues<'_, T> {
    fn share(&self) -> Self {
        Queues { urgent: self.urgent.clone(), ordinary: self.ordinary.clone() }
    }

    /// Works until the pool is dropped.
    fn serve(&self, number: usize, finished: &Sender<std::thread::Result<T>>) {
        loop {
            let next = select_biased! {
                recv(self.urgent) -> work => work,
                recv(self.ordinary) -> work => work,
            };
            let Ok(work) = next else { return };

            let result = catch_unwind(AssertUnwindSafe(|| work(number)));
            finished.send(result).ok();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;
    use std::sync::atomic::{AtomicU32, Ordering};

    use super::*;
    use crate::isolate::isolated;

    #[test]
    fn urgent_work_overtakes_what_waits() {
        let barrier = Barrier::new(2);
        let order = Pool::with(1, |pool| {
            pool.submit(Priority::Urgent, |_| {
                barrier.wait();
                "running"
            });
            pool.submit(Priority::Ordinary, |_| "first");
            pool.submit(Priority::Ordinary, |_| "second");
            pool.submit(Priority::Urgent, |_| "urgent");

            barrier.wait();
            [(); 4].map(|()| pool.wait())
        });

        assert_eq!(order.expect("a thread"), ["running", "urgent", "first", "second"]);
    }

    #[test]
    fn all_threads_work_at_once_and_each_has_its_own_number() {
        let barrier = Barrier::new(3);
        let numbers = Pool::with(3, |pool| {
            for _ in 0..3 {
                pool.submit(Priority::Ordinary, |number| {
                    barrier.wait();
                    number
                });
            }
            [(); 3].map(|()| pool.wait())
        });

        let mut numbers = numbers.expect("threads");
        numbers.sort_unstable();
        assert_eq!(numbers, [0, 1, 2]);
    }

    #[test]
    fn work_that_has_not_begun_is_discarded() {
        // The first work ends only when the second, which holds the sender, is dropped.
        let (sender, receiver) = unbounded::<()>();
        let begun = &AtomicU32::new(0);
        let done = Pool::with(1, |pool| {
            pool.submit(Priority::Urgent, move |_| receiver.iter().for_each(drop));
            pool.submit(Priority::Ordinary, move |_| {
                begun.fetch_add(1, Ordering::Relaxed);
                drop(sender);
            });
        });

        done.expect("a thread");
        assert_eq!(begun.load(Ordering::Relaxed), 0);
    }

    #[test]
    fn a_panic_reaches_the_owner() {
        let owner = |pool: &Pool<'_, ()>| {
            pool.submit(Priority::Ordinary, |_| panic!("at work"));
            pool.wait();
        };

        assert!(isolated(|| Pool::with(2, owner)).is_err());
    }
}
