//! Defects that grow with size: the target's time on a [`Template`] grows faster than the
//! reference's.
//!
//! A search [screens](screen) templates in fork servers, and a user's script is
//! [recognised](recognise) as one size of a template. Both give a [`Growing`], which is then
//! reduced and measured as a [`Series`] of new processes. Profiles of two sizes then give the
//! [`Chain`] of calls that carries its growth.

// A module uses only those above it.
mod timer;
mod law;
mod series;
mod function;
mod chain;
mod growing;
mod profiling;
mod counts;
mod screening;
mod recognition;
mod reduction;

pub(crate) use chain::{Chain, Step};
pub(crate) use counts::CountedGrowth;
pub(crate) use function::Function;
pub(crate) use growing::Growing;
pub(crate) use law::Law;
pub(crate) use recognition::recognise;
pub(crate) use screening::{Patience, Screening, Slow, screen};
pub(crate) use series::{Demand, Point, Series};
pub(crate) use timer::{Measured, SolverTimer};

#[cfg(doc)]
use msf_smt::template::Template;

type Result<T, E = crate::defects::oracle::OracleError> = std::result::Result<T, E>;

#[cfg(test)]
mod tests;
