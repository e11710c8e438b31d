//! Each cause's share of the population over the generations. Runs converge on different causes,
//! which a mean would hide, so each has its own panel.

use std::collections::BTreeMap;

use crate::report::figure::canvas::{Align, Canvas, Drawing};
use crate::report::figure::chart::{Entry, Frame, LETTER, Swatch, draw_legend};
use crate::report::figure::palette::{Ink, Stroke};
use crate::report::figure::{Data, Figure};
use crate::report::series::shares::Shares;
use crate::report::study::{Arm, Run, Study};
use msf_support::order::Order;

/// The runs of an arm that are drawn.
const MOST_PANELS: usize = 5;
/// Generations that a panel shows at most.
const MOST_STEPS: usize = 100;
/// The rarer causes share the next colour, which is grey.
const MOST_NAMED: usize = 7;
/// Figure units: the height of a panel, that of its row, the room left of the first panel, and that
/// between two.
const PANEL: f64 = 36.0;
const ROW: f64 = 70.0;
const LEFT: f64 = 46.0;
const GAP: f64 = 8.0;
const OPACITY: f64 = 0.9;

/// `None` unless a run has a census.
pub(super) fn figure(study: &Study, width: f64) -> Option<Figure> {
    let arms: Vec<&Arm> = study.arms.iter().filter(|arm| counted(arm).next().is_some()).collect();
    (!arms.is_empty()).then(|| Figure {
        name: "causes".into(),
        title: "Causes in the population".into(),
        caption: format!(
            "Each panel is a run, up to {MOST_PANELS} for each search, and a script with several \
             causes is divided among them. The blank part is answered, is slow for the reference \
             too, or has no confirmed cause."
        ),
        drawing: Ok(draw(study, &arms, width)),
        data: data(&arms),
    })
}

fn counted(arm: &Arm) -> impl Iterator<Item = &Run> {
    arm.runs.iter().filter(|run| !run.shares.is_empty())
}

/// The names of all causes, the most common first.
fn ranked(study: &Study) -> Vec<&str> {
    let mut totals: BTreeMap<&str, f64> = BTreeMap::new();
    for run in study.runs() {
        for (name, share) in run.shares.values().flatten() {
            *totals.entry(name).or_default() += share / run.shares.len() as f64;
        }
    }
    let mut names: Vec<&str> = totals.keys().copied().collect();
    names.order_by(|one, other| totals[other].total_cmp(&totals[one]));
    names
}

fn draw(study: &Study, arms: &[&Arm], whole: f64) -> Drawing {
    let (names, mut canvas) = (ranked(study), Canvas::of_width(whole));
    let entry = |(rank, name): (usize, &&str)| Entry {
        swatch: Swatch::Bar(Ink::Series(rank), OPACITY),
        label: if rank < MOST_NAMED { name } else { "other causes" }.to_owned(),
    };
    let legend: Vec<Entry> = names.iter().take(MOST_NAMED + 1).enumerate().map(entry).collect();
    let start = draw_legend(&canvas, &legend) + 22.0;
    canvas.height = start + ROW * arms.len() as f64 + 4.0;
    let columns = arms.iter().map(|arm| counted(arm).count()).max().unwrap_or(1).min(MOST_PANELS);
    let width = (whole - LEFT) / columns as f64;
    for (row, arm) in arms.iter().enumerate() {
        let top = start + ROW * row as f64;
        canvas.text((LEFT, top - 6.0), &arm.label, Align::Start, Ink::Text);
        canvas.text((LEFT - 5.0, top + 8.0), "100", Align::End, Ink::Muted);
        canvas.text((LEFT - 5.0, top + PANEL), "0", Align::End, Ink::Muted);
        for (column, run) in counted(arm).take(columns).enumerate() {
            let left = LEFT + width * column as f64;
            panel(
                &canvas,
                Frame { left, top, right: left + width - GAP, bottom: top + PANEL },
                &run.shares,
                &names,
            );
        }
    }
    let below = (f64::midpoint(LEFT, whole), start + ROW * arms.len() as f64 - 2.0);
    canvas.text(below, "generation", Align::Middle, Ink::Text);
    canvas.text_upwards(
        (14.0, f64::midpoint(start, canvas.height - 40.0)),
        "population [%]",
        LETTER,
    );
    canvas.finish()
}

/// Stacks the causes of one run.
fn panel(
    canvas: &Canvas,
    Frame { left, top, right, bottom }: Frame,
    shares: &Shares,
    names: &[&str],
) {
    // From the end, so that the result set is among them.
    let shown: Vec<_> =
        shares.values().rev().step_by(shares.len().div_ceil(MOST_STEPS)).rev().collect();
    let x = |step: usize| left + (right - left) * step as f64 / shown.len() as f64;
    let outline = |levels: &[f64]| -> Vec<_> {
        levels.iter().enumerate().flat_map(|(step, &y)| [(x(step), y), (x(step + 1), y)]).collect()
    };
    let mut levels = vec![bottom; shown.len()];
    for (rank, &name) in
        names.iter().enumerate().filter(|(_, name)| shown.iter().any(|it| it.contains_key(**name)))
    {
        let mut corners = outline(&levels);
        for (level, generation) in levels.iter_mut().zip(&shown) {
            *level -= PANEL * generation.get(name).unwrap_or(&0.0) / 100.0;
        }
        corners.extend(outline(&levels).into_iter().rev());
        canvas.fill(corners, Ink::Series(rank.min(MOST_NAMED)), OPACITY);
    }
    let border = vec![(left, top), (left, bottom), (right, bottom), (right, top), (left, top)];
    canvas.path(border, Stroke::solid(Ink::Muted, 1.0));
    for (generation, x, align) in
        [(shares.keys().next(), left, Align::Start), (shares.keys().next_back(), right, Align::End)]
    {
        canvas.text((x, bottom + 14.0), generation.unwrap_or(&0).to_string(), align, Ink::Muted);
    }
}

fn data(arms: &[&Arm]) -> Data {
    let mut all = Vec::new();
    for (arm, run) in arms.iter().flat_map(|arm| counted(arm).map(move |run| (arm, run))) {
        for (generation, shares) in &run.shares {
            all.extend(shares.iter().map(|share| (arm, run, generation, share)));
        }
    }

    Data::default()
        .fill(all)
        .store("arm", |(arm, ..)| &arm.name)
        .store("run", |(_, run, ..)| &run.label)
        .store("generation", |(.., generation, _)| generation)
        .store("cause", |(.., (cause, _))| cause)
        .store("percent", |(.., (_, share))| share)
        .finish()
}
