//! Multi-objective and single-objective search, and the archive of elites: pure functions on slices
//! of objectives.
//!
//! Nothing here knows a script's text, a path, a clock or a process. Whoever calls numbers the
//! scripts of one generation by position (*slot*); everything here answers with positions, and
//! breaks every tie by the lower position, so that a run with the same evaluations is the same run.

pub(crate) mod corpus;
pub(crate) mod design;
pub(crate) mod elites;
pub(crate) mod hypervolume;
pub(crate) mod nsga2;
mod objectives;
pub(crate) mod reach;
pub(crate) mod niches;
pub(crate) mod single_objective;
pub(crate) mod templates;
mod variant;

pub use objectives::Measured;
pub(crate) use objectives::dominates;
pub(crate) use variant::Variant;
