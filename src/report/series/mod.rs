//! Statistics behind the plots: pure functions on numbers.

mod distribution;
mod interval;
mod operators;
pub(super) mod shares;
mod steps;
mod thinning;

pub(crate) use distribution::{cactus, cdf, cdf_line};
pub(crate) use interval::wilson;
pub(crate) use operators::{OperatorYield, operator_yields};
pub(super) use steps::band_of_all;
pub(crate) use steps::{Band, Steps, band};
pub(crate) use thinning::thin;
