//! How many of the defects each release has, and how many have shown themselves up to it
//! (TypeFuzz's Fig. 6).

use crate::defects::matrix::releases::Release;
use crate::defects::matrix::{Matrix, Measure, Verdict, family};
use crate::defects::reports::names::split_label;
use crate::report::figure::canvas::{Align, Canvas, Drawing};
use crate::report::figure::chart::{Entry, LETTER, Swatch, draw_legend};
use crate::report::figure::letters::text_width;
use crate::report::figure::palette::{Ink, Shape, Stroke};
use crate::report::figure::scale::Scale;
use crate::report::figure::{Data, Figure};

/// Width of a release's column and height of the plot without its legend and its names, figure
/// units.
const COLUMN: f64 = 78.0;
const HEIGHT: f64 = 220.0;
/// The share of a column that its bar takes.
const BAR: f64 = 0.56;
/// Where the columns begin.
const LEFT: f64 = 58.0;
const OPACITY: f64 = 0.85;

/// The figure: a bar for each solver, and a line through neighbours of one name.
pub(in crate::report) fn figure(matrix: &Matrix) -> Figure {
    let releases = matrix.releases();
    let bad = match matrix.measure {
        Measure::Time => "it gives no answer",
        Measure::Answers => "it answers wrongly, gives an invalid model, or crashes",
    };
    Figure {
        name: "releases".into(),
        title: "Defects by release".into(),
        caption: format!(
            "A bar counts the scripts, of {}, on which a solver is bad: {bad} within {} s of CPU \
             time. The line counts those on which it or an earlier version is bad, as in Fig. 6 \
             of the TypeFuzz paper.",
            matrix.rows.len(),
            matrix.limit_seconds
        ),
        drawing: if matrix.rows.is_empty() {
            Err("There are no scripts.".into())
        } else {
            Ok(draw(matrix, &releases))
        },
        data: data(&releases),
    }
}

fn ink(verdict: Verdict) -> Ink {
    match verdict {
        Verdict::Wrong => Ink::Alarm,
        Verdict::Fails => Ink::Series(3),
        Verdict::Slow => Ink::Series(1),
        Verdict::GivesUp => Ink::Series(2),
        Verdict::Answers | Verdict::Unclear => Ink::Grid,
    }
}

fn draw(matrix: &Matrix, releases: &[Release]) -> Drawing {
    let kinds = matrix.kinds_of_defect();
    let so_far = Stroke::solid(Ink::Text, 1.6);
    let bars = kinds.iter().map(|kind| Entry {
        swatch: Swatch::Bar(ink(*kind), OPACITY),
        label: kind.heading().to_owned(),
    });
    let legend: Vec<Entry> = bars
        .chain([Entry { swatch: Swatch::Line(so_far), label: "up to this release".into() }])
        .collect();
    let widest = legend.iter().map(|entry| text_width(&entry.label) + 48.0).sum::<f64>();
    let width = (LEFT + COLUMN * releases.len() as f64 + 20.0).max(LEFT + widest);
    let mut canvas = Canvas::of_width(width);
    let top = draw_legend(&canvas, &legend) + 14.0;
    let bottom = top + HEIGHT;
    canvas.height = bottom + 42.0;
    let scale =
        Scale::linear_from_zero(
            [releases.iter().map(|each| each.so_far).max().unwrap_or(0) as f64],
        );
    let height = |count: f64| bottom - scale.share(count) * HEIGHT;
    let right = LEFT + COLUMN * releases.len() as f64;
    for tick in scale.ticks(5).into_iter().filter(|tick| tick.value.fract() == 0.0) {
        let y = height(tick.value);
        canvas.path(vec![(LEFT, y), (right, y)], Stroke::solid(Ink::Grid, 1.0));
        canvas.text((LEFT - 8.0, y + 4.0), tick.label, Align::End, Ink::Text);
    }
    let middle = |column: usize| LEFT + COLUMN * (column as f64 + 0.5);
    for (column, release) in releases.iter().enumerate() {
        let mut below = 0;
        for kind in &kinds {
            let count = release.defects.get(kind).copied().unwrap_or(0);
            let (low, high) = (height(f64::from(below)), height(f64::from(below + count as u32)));
            below += count as u32;
            let (from, to) =
                (middle(column) - COLUMN * BAR / 2.0, middle(column) + COLUMN * BAR / 2.0);
            canvas.bar((from, high), (to, low), ink(*kind), OPACITY);
        }
        let (name, version) = split_label(&release.solver, &matrix.solvers);
        canvas.text((middle(column), bottom + 18.0), name, Align::Middle, Ink::Text);
        canvas.text((middle(column), bottom + 34.0), version, Align::Middle, Ink::Text);
    }
    let mut column = 0;
    for of_one_name in releases.chunk_by(|one, other| family(&one.solver) == family(&other.solver))
    {
        let places: Vec<(f64, f64)> = of_one_name
            .iter()
            .enumerate()
            .map(|(at, each)| (middle(column + at), height(each.so_far as f64)))
            .collect();
        for place in &places {
            canvas.marker(*place, Shape::Circle, 3.2, Ink::Text, "");
        }
        canvas.path(places, so_far);
        column += of_one_name.len();
    }
    canvas.path(vec![(LEFT, top), (LEFT, bottom), (right, bottom)], Stroke::solid(Ink::Text, 1.2));
    canvas.text_upwards((15.0, f64::midpoint(top, bottom)), "defects [count]", LETTER + 1.0);
    canvas.finish()
}

fn data(releases: &[Release]) -> Data {
    let count = |release: &Release, kind| release.defects.get(&kind).copied().unwrap_or(0);
    Data::default()
        .fill(releases)
        .store("solver", |it| &it.solver)
        .store("wrong", |it| count(it, Verdict::Wrong))
        .store("crashes", |it| count(it, Verdict::Fails))
        .store("slow", |it| count(it, Verdict::Slow))
        .store("gives_up", |it| count(it, Verdict::GivesUp))
        .store("defects", Release::total)
        .store("new", |it| it.new)
        .store("so_far", |it| it.so_far)
        .finish()
}
