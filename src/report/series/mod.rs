//! Statistics behind the plots: pure functions on numbers.

mod distribution;
mod interval;
mod operators;
pub(super) mod shares;
mod steps;
mod thinning;

pub(crate) use distribution::cdf_line;
pub use distribution::{cactus, cdf};
pub use interval::wilson;
pub use operators::{OperatorYield, operator_yields};
pub(super) use steps::band_of_all;
pub use steps::{Band, Steps, Steps as Trace, band};
pub use thinning::{Thinned, thin};
