//! Loops on the threads of the current rayon pool.
//!
//! Each use of a parallel iterator compiles rayon's scheduler again, for its closure. These loops
//! share one copy.

use std::convert::Infallible;

use parking_lot::Mutex;
use rayon::prelude::*;

/// The result of `work` for each item, in their order. The items also begin in that order.
pub fn map<T, U: Send>(
    items: impl IntoIterator<Item = T, IntoIter: Send>,
    work: impl Fn(T) -> U + Sync,
) -> Vec<U> {
    let Ok(all) = try_map(items, |item| Ok::<U, Infallible>(work(item)));
    all
}

/// The same for work that may fail. No item begins after a failure, and the error is that of the
/// first item that has one.
pub fn try_map<T, U: Send, E: Send>(
    items: impl IntoIterator<Item = T, IntoIter: Send>,
    work: impl Fn(T) -> Result<U, E> + Sync,
) -> Result<Vec<U>, E> {
    let waiting = Mutex::new(Some(items.into_iter()));
    let results = Mutex::new(Vec::new());
    let begin_next = || {
        let mut waiting = waiting.lock();
        let item = waiting.as_mut()?.next()?;

        let mut results = results.lock();
        results.push(None);
        Some((results.len() - 1, item))
    };

    run_on_each_thread(&|| {
        while let Some((place, item)) = begin_next() {
            let result = work(item);
            if result.is_err() {
                *waiting.lock() = None;
            }
            results.lock()[place] = Some(result);
        }
    });
    results.into_inner().into_iter().map(|it| it.expect("what has begun has ended")).collect()
}

fn run_on_each_thread(work: &(dyn Fn() + Sync)) {
    (0..rayon::current_num_threads()).into_par_iter().with_max_len(1).for_each(|_| work());
}

#[cfg(test)]
mod tests {
    use std::sync::Barrier;

    use super::*;
    use crate::threads::thread_pool;

    #[test]
    fn items_run_side_by_side_and_their_results_keep_their_order() {
        let meeting = Barrier::new(3);
        let double = |number: u32| {
            meeting.wait();
            2 * number
        };
        let doubled = thread_pool(3).unwrap().install(|| map(0..9, double));
        assert_eq!(doubled, [0, 2, 4, 6, 8, 10, 12, 14, 16]);
    }

    #[test]
    fn the_first_error_ends_an_endless_loop() {
        let check = |number: u64| if number < 5 { Ok(()) } else { Err(number) };
        assert_eq!(thread_pool(3).unwrap().install(|| try_map(0.., check)), Err(5));
    }
}
