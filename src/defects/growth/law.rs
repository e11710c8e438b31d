//! The law by which a time grows with the size.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::defects::explain::fit::line;

/// Fewest sizes that show a law.
pub(super) const FEWEST_SIZES: usize = 4;
/// A law explains at least this share of the variance of the times' logarithms.
const LEAST_FIT: f64 = 0.9;
/// A power above this is an exponential that was measured on a narrow range.
const HIGHEST_DEGREE: f64 = 5.0;

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(crate) enum Law {
    Polynomial {
        degree: f64,
    },
    Exponential {
        base: f64,
    },
    /// The time is short just below this size, and long at it.
    Jump {
        size: u32,
    },
}

impl Law {
    /// The law of these sizes and seconds; `None` if they are too few or too irregular.
    pub(super) fn fit(points: &[(f64, f64)]) -> Option<Law> {
        let logarithms: Vec<_> =
            points.iter().map(|&(size, time)| (size, libm::log(time))).collect();
        let exponential = line(&logarithms).filter(|_| points.len() >= FEWEST_SIZES)?;
        let power = line(&on_logarithmic_axes(points))?;

        // A quadratic with a large linear part also bends upwards on logarithmic axes.
        let is_steep = power.slope > HIGHEST_DEGREE;
        let bends_up =
            power.slope > HIGHEST_DEGREE - 1.0 && exponential.r_squared > power.r_squared;
        let (law, fit) = if is_steep || bends_up {
            (Law::Exponential { base: libm::exp(exponential.slope) }, exponential.r_squared)
        } else {
            (Law::Polynomial { degree: power.slope }, power.r_squared)
        };
        (fit >= LEAST_FIT).then_some(law)
    }

    pub(crate) fn is_jump(self) -> bool {
        matches!(self, Law::Jump { .. })
    }
}

/// The degree of the polynomial that fits these sizes and costs best.
pub(super) fn fit_degree(points: &[(f64, f64)]) -> Option<f64> {
    Some(line(&on_logarithmic_axes(points))?.slope)
}

fn on_logarithmic_axes(points: &[(f64, f64)]) -> Vec<(f64, f64)> {
    points.iter().map(|&(size, cost)| (libm::log(size), libm::log(cost))).collect()
}

/// What a time does, such as "grows as n^2.1".
impl fmt::Display for Law {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Law::Polynomial { degree } => write!(f, "grows as n^{degree:.1}"),
            Law::Exponential { base } if *base < 1.1 => write!(f, "grows as {base:.4}^n"),
            Law::Exponential { base } => write!(f, "grows as {base:.1}^n"),
            Law::Jump { size } => write!(f, "jumps at n = {size}"),
        }
    }
}
