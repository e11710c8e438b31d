//! Statistics of repeated runs: what is typical, how sure that is, and whether two arms differ.

mod bootstrap;
mod convergence;
mod effect;
mod quantile;
mod rank_sum;

pub(crate) use bootstrap::median_interval;
pub(crate) use convergence::convergence;
pub(crate) use effect::{a12, magnitude};
pub(crate) use quantile::{mean, median, quantile};
pub(crate) use rank_sum::{holm, rank_sum};

#[cfg(test)]
mod tests;
