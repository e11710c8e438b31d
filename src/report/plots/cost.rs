//! Where solver time went.

use crate::report::figure::canvas::{Align, Canvas, Drawing};
use crate::report::figure::chart::{Entry, MARGIN, Swatch, draw_legend};
use crate::report::figure::palette::Ink;
use crate::report::figure::scale::{grouped, short};
use crate::report::figure::{Data, Figure};
use crate::report::study::{Arm, Study};

const PARTS: [&str; 3] = ["target, timed", "reference, timed", "target, observed"];
/// The height of a bar, in figure units.
const BAR: f64 = 15.0;
/// The room for an arm's total.
const TOTAL: f64 = 70.0;
/// Each is paler than the one before, so that they differ in grey.
const INKS: [(Ink, f64); 3] =
    [(Ink::Series(0), 0.6), (Ink::Series(1), 0.6), (Ink::Series(2), 0.15)];

/// CPU seconds of an arm's solver runs: target, reference, observed.
fn parts(arm: &Arm) -> [f64; 3] {
    let of_run = |run: &crate::report::study::Run| {
        let (sums, screens) = (run.sums, run.config.screens);
        let rest = (sums.solver_seconds - sums.target_seconds - sums.reference_seconds).max(0.0);
        // A row has the run of one reference. Without an instrumented target, the rest is that of
        // the others.
        let others = if screens && run.total_lines().is_none() { rest } else { 0.0 };
        [sums.target_seconds, sums.reference_seconds + others, rest - others]
    };
    arm.runs
        .iter()
        .map(of_run)
        .fold([0.0; 3], |all, one| std::array::from_fn(|part| all[part] + one[part]))
}

pub(super) fn time_figure(study: &Study, width: f64) -> Figure {
    let arms: Vec<[f64; 3]> = study.arms.iter().map(parts).collect();
    let empty = arms.iter().flatten().all(|seconds| *seconds == 0.0);
    Figure {
        name: "solver-time".into(),
        title: "Where solver time went".into(),
        caption: "The bars show the CPU time for timing the target and the reference and for \
                  observing the target's coverage and trace, but not for examining slow scripts \
                  or learning their causes. A large part for the reference means that many \
                  scripts are hard for both."
            .to_owned(),
        drawing: if empty {
            Err("No solver time is recorded yet.".into())
        } else {
            Ok(draw(study, &arms, width))
        },
        data: data(study, &arms),
    }
}

fn draw(study: &Study, arms: &[[f64; 3]], width: f64) -> Drawing {
    let mut canvas = Canvas::of_width(width);
    let entry = |(part, (ink, opacity)): (&str, _)| Entry {
        swatch: Swatch::Bar(ink, opacity),
        label: part.to_owned(),
    };
    let legend: Vec<Entry> = PARTS.into_iter().zip(INKS).map(entry).collect();
    let mut y = draw_legend(&canvas, &legend);
    let right = width - TOTAL;

    for (arm, parts) in study.arms.iter().zip(arms) {
        let top = canvas.paragraph((MARGIN, y + 16.0), &arm.label) + 4.0;
        y = top + BAR;
        let total: f64 = parts.iter().sum();
        let seconds = format!("{} s", short(total));
        canvas.text((width - MARGIN, y - 3.0), seconds, Align::End, Ink::Text);

        let mut from = MARGIN;
        for (part, (ink, opacity)) in parts.iter().zip(INKS) {
            let share = part / total.max(f64::MIN_POSITIVE);
            let to = from + share * (right - MARGIN);
            canvas.bar((from, top), (to, y), ink, opacity);
            if to - from > 34.0 {
                let label = format!("{} %", grouped(100.0 * share, 0));
                let middle = (f64::midpoint(from, to), y - 3.0);
                canvas.text(middle, label, Align::Middle, Ink::Text);
            }
            from = to;
        }
    }

    let below = (f64::midpoint(MARGIN, right), y + 18.0);
    canvas.text(below, "share of solver CPU time [%]", Align::Middle, Ink::Text);
    canvas.height = y + 24.0;
    canvas.finish()
}

fn data(study: &Study, arms: &[[f64; 3]]) -> Data {
    Data::default()
        .fill(study.arms.iter().zip(arms))
        .store("arm", |(arm, _)| &arm.name)
        .store("target_seconds", |(_, parts)| parts[0])
        .store("reference_seconds", |(_, parts)| parts[1])
        .store("observed_seconds", |(_, parts)| parts[2])
        .finish()
}
