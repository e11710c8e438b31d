//! What each operator's offspring came to.

use super::marker_entry;
use crate::report::figure::canvas::{Align, Canvas, Drawing, Point};
use crate::report::figure::chart::{Entry, MARGIN, draw_legend};
use crate::report::figure::letters::{LINE_SPACING, wrap};
use crate::report::figure::palette::{Ink, Shape, Stroke};
use crate::report::figure::scale::{Scale, grouped};
use crate::report::figure::{Data, Figure};
use crate::report::series::{OperatorYield, operator_yields, wilson};
use crate::report::study::Study;
use msf_support::number::counted;

/// Between two panels, figure units.
const GAP: f64 = 24.0;
/// The room for an operator's name above its marks, and for the mark of each arm.
const NAME: f64 = 18.0;
const MARK: f64 = 8.0;

/// What is counted: its title, how many did it, and of how many.
pub(in crate::report) struct Share {
    pub(in crate::report) title: &'static str,
    /// How many did.
    pub(in crate::report) successes: fn(&OperatorYield) -> usize,
    /// Of how many.
    pub(in crate::report) trials: fn(&OperatorYield) -> usize,
}

/// The shares that are shown.
pub(in crate::report) const SHARES: [Share; 4] = [
    Share { title: "valid", successes: |row| row.valid, trials: |row| row.offspring },
    Share { title: "survived", successes: |row| row.survived, trials: |row| row.offspring },
    Share {
        title: "beat its parents",
        successes: |row| row.better,
        trials: |row| row.with_parents,
    },
    Share {
        title: "became candidate",
        successes: |row| row.candidates,
        trials: |row| row.offspring,
    },
];

fn by_arm(study: &Study) -> Vec<Vec<OperatorYield>> {
    study.arms.iter().map(|arm| operator_yields(arm.runs.iter())).collect()
}

pub(super) fn figure(study: &Study, width: f64) -> Figure {
    let yields = by_arm(study);
    let rows = operator_yields(study.runs());
    let evaluations: usize = rows.iter().map(|row| row.offspring).sum();
    Figure {
        name: "operators".into(),
        title: "Outcomes of each operator's offspring".into(),
        caption: format!(
            "The shares of each operator's offspring that the target accepts, that enter the next \
             population, that have a higher t-score than their parents, and that become \
             candidates. The lines are Wilson's 95 % intervals, over {}.",
            counted(evaluations, "script")
        ),
        drawing: if rows.is_empty() {
            Err("Nothing was evaluated yet.".into())
        } else {
            Ok(draw(study, &rows, &yields, width))
        },
        data: data(study, &yields),
    }
}

fn draw(
    study: &Study,
    rows: &[OperatorYield],
    yields: &[Vec<OperatorYield>],
    width: f64,
) -> Drawing {
    let mut canvas = Canvas::of_width(width);
    let arms = study.arms.iter().enumerate().filter(|_| study.compares());
    let legend: Vec<Entry> = arms.map(|(at, arm)| marker_entry(at, &arm.label)).collect();
    let top = draw_legend(&canvas, &legend) + 2.0 * LINE_SPACING + 6.0;
    let height = NAME + MARK * study.arms.len() as f64 + 2.0;
    let bottom = top + height * rows.len() as f64;
    canvas.height = bottom + 38.0;

    let step = (width - MARGIN + GAP / 2.0) / SHARES.len() as f64;
    for (number, share) in SHARES.iter().enumerate() {
        let left = MARGIN + step * number as f64;
        draw_panel(&canvas, (left, top), (left + step - GAP, bottom), share, rows, yields);
    }

    for (number, row) in rows.iter().enumerate() {
        let y = top + height * number as f64;
        canvas.bar((0.0, y), (width, y + NAME - 2.0), Ink::Paper, 1.0);
        canvas.path(vec![(MARGIN, y), (width - MARGIN, y)], Stroke::solid(Ink::Grid, 1.0));
        canvas.text((MARGIN, y + 13.0), &row.name, Align::Start, Ink::Text);
    }
    canvas.text((width / 2.0, bottom + 32.0), "of offspring [%]", Align::Middle, Ink::Text);
    canvas.finish()
}

/// Draws what is counted between two corners.
fn draw_panel(
    canvas: &Canvas,
    (left, top): Point,
    (right, bottom): Point,
    share: &Share,
    rows: &[OperatorYield],
    yields: &[Vec<OperatorYield>],
) {
    let part = |row: &OperatorYield| {
        let (successes, trials) = ((share.successes)(row), (share.trials)(row));
        (trials > 0).then(|| {
            let (low, high) = wilson(successes, trials);
            [successes as f64 / trials as f64, low, high].map(|share| 100.0 * share)
        })
    };
    let most =
        yields.iter().flatten().filter_map(part).map(|[share, ..]| share).fold(1.0, f64::max);
    let scale = Scale::linear([0.0, (1.6 * most).min(100.0)]);
    let place = |percent: f64| left + scale.share(percent.min(scale.high)) * (right - left);

    let mut y = top - 6.0;
    for line in wrap(share.title, right - left + GAP).into_iter().rev() {
        canvas.text((left, y), line, Align::Start, Ink::Text);
        y -= LINE_SPACING;
    }
    for tick in scale.ticks(2) {
        let x = place(tick.value);
        canvas.path(vec![(x, top), (x, bottom)], Stroke::solid(Ink::Grid, 1.0));
        canvas.text((x, bottom + 16.0), tick.label, Align::Middle, Ink::Text);
    }
    canvas.path(vec![(left, top), (left, bottom), (right, bottom)], Stroke::solid(Ink::Text, 1.2));

    let height = (bottom - top) / rows.len() as f64;
    for (number, row) in rows.iter().enumerate() {
        let first = top + height * number as f64 + NAME + MARK / 2.0;
        for (arm, yields) in yields.iter().enumerate() {
            let Some(own) = yields.iter().find(|own| own.name == row.name) else { continue };
            let Some([percent, low, high]) = part(own) else { continue };
            let y = first + MARK * arm as f64;
            let title =
                format!("{}: {} of {}", own.name, (share.successes)(own), (share.trials)(own));

            let ink = Ink::Series(arm);
            canvas.path(vec![(place(low), y), (place(high), y)], Stroke::solid(ink, 1.4));
            canvas.marker((place(percent), y), Shape::of_series(arm), 3.2, ink, &title);
        }
    }
}

fn data(study: &Study, yields: &[Vec<OperatorYield>]) -> Data {
    let arms = study.arms.iter().zip(yields);
    Data::default()
        .fill(arms.flat_map(|(arm, yields)| yields.iter().map(move |it| (arm, it))))
        .store("arm", |(arm, _)| &arm.name)
        .store("operator", |(_, it)| &it.name)
        .store("offspring", |(_, it)| it.offspring)
        .store("valid", |(_, it)| it.valid)
        .store("survived", |(_, it)| it.survived)
        .store("with_parents", |(_, it)| it.with_parents)
        .store("beat_parents", |(_, it)| it.better)
        .store("candidates", |(_, it)| it.candidates)
        .finish()
}

/// A share in percent with its interval, and the counts: `12 (41; 36–47)`.
pub(in crate::report) fn percent(share: &Share, row: &OperatorYield) -> Option<(f64, String)> {
    let (successes, trials) = ((share.successes)(row), (share.trials)(row));
    (trials > 0).then(|| {
        let (low, high) = wilson(successes, trials);
        let share = 100.0 * successes as f64 / trials as f64;
        let text = format!(
            "{successes} ({}; {}\u{2013}{})",
            grouped(share, 0),
            grouped(100.0 * low, 0),
            grouped(100.0 * high, 0)
        );
        (share, text)
    })
}
