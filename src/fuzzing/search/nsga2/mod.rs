//! NSGA-II: non-dominated sort, crowding, tournament, survival.
//!
//! For example, two of four scripts may survive. On two objectives, b beats d in both, and no
//! script beats a, b or c. The similarities of their traces are 0.8 (a, b), 0.2 (a, c) and 0.4 (b,
//! c).
//!
//! ```text
//! script  runtime difference  complexity  front  crowding                   survives
//! a       9                   40          0      1 - (0.8 + 0.2) / 2 = 0.5  yes
//! b       5                   20          0      1 - (0.8 + 0.4) / 2 = 0.4  no
//! c       1                   10          0      1 - (0.2 + 0.4) / 2 = 0.7  yes
//! d       4                   30          1                                 no
//! ```

pub(crate) mod crowding;
pub(crate) mod sort;
pub(crate) mod survival;
pub(crate) mod tournament;

pub(crate) use crowding::trace_crowding;
pub(crate) use survival::Ranked;
pub(crate) use tournament::rank_tournament;
