//! The law by which a time grows with the size.

use std::fmt;
use std::ops::Range;

use serde::{Deserialize, Serialize};
use statrs::statistics::Statistics;

/// Fewest sizes that show a law.
pub(super) const FEWEST_SIZES: usize = 4;
/// A law explains at least this share of the variance of the times' logarithms.
const LEAST_FIT: f64 = 0.9;
/// A lower power of the script's bytes is a polynomial, and a higher one is an exponential that was
/// measured on a narrow range. Within these, the better fit decides.
const DOUBTFUL_DEGREES: Range<f64> = 4.0..8.0;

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
    /// The time grows too fast, but its sizes are too few or too irregular for a fit.
    Steep,
}

impl Law {
    /// The law of these sizes and seconds; `None` if they are too few or too irregular. The
    /// script's bytes grow with `script_degree`.
    pub(super) fn fit(points: &[(f64, f64)], script_degree: f64) -> Option<Law> {
        let logarithms: Vec<_> =
            points.iter().map(|&(size, time)| (size, libm::log(time))).collect();
        let exponential = line(&logarithms).filter(|_| points.len() >= FEWEST_SIZES)?;
        let power = line(&on_logarithmic_axes(points))?;

        // A quadratic with a large linear part also bends upwards on logarithmic axes.
        let degree = power.slope / script_degree.round().max(1.0);
        let is_steep = degree > DOUBTFUL_DEGREES.end;
        let bends_up = degree > DOUBTFUL_DEGREES.start && exponential.r_squared > power.r_squared;
        let (law, fit) = if is_steep || bends_up {
            (Law::Exponential { base: libm::exp(exponential.slope) }, exponential.r_squared)
        } else {
            (Law::Polynomial { degree: power.slope }, power.r_squared)
        };
        (fit >= LEAST_FIT).then_some(law)
    }

    /// Whether a formula fits the times.
    pub(crate) fn is_fitted(self) -> bool {
        matches!(self, Law::Polynomial { .. } | Law::Exponential { .. })
    }
}

/// The degree of the polynomial that fits these sizes and costs best.
pub(super) fn fit_degree(points: &[(f64, f64)]) -> Option<f64> {
    Some(line(&on_logarithmic_axes(points))?.slope)
}

fn on_logarithmic_axes(points: &[(f64, f64)]) -> Vec<(f64, f64)> {
    points.iter().map(|&(size, cost)| (libm::log(size), libm::log(cost))).collect()
}

/// The least-squares line through some points.
struct Line {
    slope: f64,
    r_squared: f64,
}

/// `None` if there are fewer than three points, or all have the same x.
fn line(points: &[(f64, f64)]) -> Option<Line> {
    let (xs, ys): (Vec<f64>, Vec<f64>) = points.iter().copied().unzip();
    let [of_x, of_y] = [&xs, &ys].map(Statistics::variance);
    if points.len() < 3 || of_x <= 0.0 {
        return None;
    }

    let covariance = xs.iter().covariance(ys.iter());
    let slope = covariance / of_x;
    let r_squared = if of_y > 0.0 { slope * covariance / of_y } else { 1.0 };
    Some(Line { slope, r_squared })
}

/// What a time does, such as "grows as n^2.1".
impl fmt::Display for Law {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Law::Polynomial { degree } => write!(f, "grows as n^{degree:.1}"),
            Law::Exponential { base } if *base < 1.1 => {
                write!(f, "grows as 2^(n/{:.0})", 1.0 / libm::log2(*base))
            }
            Law::Exponential { base } => write!(f, "grows as {base:.1}^n"),
            Law::Jump { size } => write!(f, "jumps at n = {size}"),
            Law::Steep => write!(f, "grows steeply"),
        }
    }
}
