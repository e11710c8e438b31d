//! The plots of a report, one file each: numbers of a [`Study`] → [`Figure`].

mod causes;
pub(super) mod compared;
mod convergence;
mod cost;
pub(super) mod growth;
pub(super) mod heat_map;
pub(super) mod operators;
pub(super) mod pareto;
pub(super) mod releases;
pub(super) mod scatter;
pub(super) mod solved;
mod sweep;

use super::figure::Figure;
use super::figure::chart::{Entry, Swatch};
use super::figure::palette::{Ink, Shape, Stroke, dash};
use super::figure::scale::short;
use super::study::Study;
use msf_support::number::counted;
use msf_support::order::Order;

/// Times below this are drawn at it, CPU seconds: the clock does not tell them apart.
const LEAST: f64 = 0.001;

/// All plots, in the order of the page.
#[derive(Debug)]
pub(super) struct Plots {
    /// The Pareto front in space, and the distribution of solving times.
    pub(super) leading: Vec<Figure>,
    /// The projections of the front.
    pub(super) projections: Vec<Figure>,
    /// The search's progress.
    pub(super) convergence: Vec<Figure>,
    /// Which causes fill the population.
    pub(super) causes: Vec<Figure>,
    /// What each swept setting changes.
    pub(super) sweeps: Vec<Figure>,
    /// Target against reference: the scatter plot and the cactus plot.
    pub(super) scatter: Vec<Figure>,
    /// What operators came to.
    pub(super) operators: Vec<Figure>,
    /// Where solver time went.
    pub(super) cost: Vec<Figure>,
}

impl Plots {
    /// Draws them, at a width in figure units.
    pub(super) fn of(study: &Study, width: f64) -> Self {
        let [in_space, projections @ ..] = pareto::figures(study, width);
        Plots {
            leading: vec![in_space, solved::cdf_figure(study, width)],
            projections: projections.into(),
            convergence: convergence::figures(study, width),
            causes: causes::figure(study, width).into_iter().collect(),
            sweeps: sweep::figures(study, width),
            scatter: vec![scatter::figure(study, width), solved::cactus_figure(study, width)],
            operators: vec![operators::figure(study, width)],
            cost: vec![cost::time_figure(study, width), convergence::rate_figure(study, width)],
        }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Figure> {
        let Plots { leading, projections, convergence, causes, sweeps, scatter, operators, cost } =
            self;
        [leading, projections, convergence, causes, sweeps, scatter, operators, cost]
            .into_iter()
            .flatten()
    }
}

fn line_entry(arm: usize, name: &str) -> Entry {
    Entry { swatch: Swatch::Line(arm_stroke(arm)), label: name.to_owned() }
}

fn marker_entry(arm: usize, name: &str) -> Entry {
    Entry {
        swatch: Swatch::Marker(Shape::of_series(arm), Ink::Series(arm)),
        label: name.to_owned(),
    }
}

fn arm_stroke(arm: usize) -> Stroke {
    Stroke::solid(Ink::Series(arm), 2.0).dashed(dash(arm))
}

/// `3 runs of A; 3 runs of B`. Labels may contain commas.
fn pooled(study: &Study) -> String {
    let arms: Vec<String> = study
        .arms
        .iter()
        .map(|arm| format!("{} of {}", counted(arm.runs.len(), "run"), arm.label))
        .collect();
    arms.join("; ")
}

/// The different limits, in ascending order.
fn distinct_limits(limits: impl Iterator<Item = f64>) -> Vec<f64> {
    let mut limits: Vec<f64> = limits.collect();
    limits.order_by(f64::total_cmp);
    limits.dedup();
    limits
}

/// `1 s and 5 s`.
fn seconds_list(seconds: &[f64]) -> String {
    seconds.iter().map(|seconds| format!("{} s", short(*seconds))).collect::<Vec<_>>().join(" and ")
}
