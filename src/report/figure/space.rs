//! A box in three dimensions, by `plotters`, seen from the front, above and a little from the side,
//! with points in it.

use plotters::chart::ChartBuilder;
use plotters::prelude::Color;
use plotters::style::TextStyle;

use super::canvas::{Align, Canvas, Drawing, Point, STEPS, draw_line, steps};
use super::chart::{Entry, LETTER, MARGIN, draw_legend};
use super::letters::{LINE_SPACING, letters};
use super::palette::{Ink, Shape, Stroke};
use super::scale::{Layout, Scale};
use msf_support::order::Order;

/// The angle by which the box is turned about its vertical axis, and the one from which it is seen,
/// radians.
const YAW: f64 = 0.6;
const PITCH: f64 = 0.35;
/// All axes run from 0 to 1.
const UNIT: Scale = Scale { layout: Layout::Linear, low: 0.0, high: 1.0 };

/// A point in the box: each coordinate is in 0 to 1; the third is the height.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SpacePoint {
    pub at: [f64; 3],
    pub shape: Shape,
    pub ink: Ink,
    pub title: String,
}

/// Draws the box with the titles of its axes and the points, the far ones first, each on a stem
/// from the floor.
pub(crate) fn draw(
    width: f64,
    titles: [&str; 3],
    mut points: Vec<SpacePoint>,
    legend: &[Entry],
) -> Drawing {
    let mut canvas = Canvas::of_width(width);
    let top = draw_legend(&canvas, legend);
    canvas.height = (top + 0.8 * width).round();
    let canvas = canvas.part((0.0, 0.0), (width, canvas.height));

    let mut builder = ChartBuilder::on(&canvas.area);
    builder.margin_top(steps(top)).margin_bottom(steps(26.0));
    // It fails only where the backend does, and a recorder takes everything.
    let Ok(mut chart) = builder.build_cartesian_3d(UNIT, UNIT, UNIT) else {
        unreachable!("a recorder never fails")
    };
    chart.with_projection(|mut view| {
        (view.yaw, view.pitch, view.scale) = (YAW, PITCH, 0.84);
        view.into_matrix()
    });
    let label = UNIT.labels(2);
    // Two axes meet in the nearest corner: its two labels are one text.
    chart
        .configure_axes()
        .axis_panel_style(Ink::Paper.colour().mix(0.0))
        .bold_grid_style(Ink::Grid.colour().stroke_width(10))
        .light_grid_style(Ink::Grid.colour().mix(0.0))
        .max_light_lines(1)
        .tick_size(steps(5.0))
        .x_labels(2)
        .y_labels(2)
        .z_labels(2)
        .x_formatter(&|value| {
            if *value == 1.0 { "1.0\u{a0}\u{a0}\u{a0}0.0".into() } else { label(value) }
        })
        .y_formatter(&label)
        .z_formatter(&|value| if *value == 1.0 { String::new() } else { label(&(1.0 - value)) })
        .label_style(TextStyle::from(letters(LETTER)).color(&Ink::Text.colour()))
        .draw()
        .unwrap_or_default();
    let plot = chart.plotting_area();
    // The second coordinate of `plotters` is the height, and the third one comes towards the
    // reader.
    let place = |[x, y, z]: [f64; 3]| (x, z, 1.0 - y);
    let seen = |at: [f64; 3]| -> Point {
        let (right, down) = plot.map_coordinate(&place(at));
        (f64::from(right) / STEPS, f64::from(down) / STEPS)
    };
    let corners = [[0.0, 0.0, 1.0], [0.0; 3], [1.0, 0.0, 0.0], [1.0, 1.0, 0.0]];
    draw_line(plot, corners.map(place).into(), Stroke::solid(Ink::Text, 1.0));

    let below = canvas.height - 8.0;
    canvas.text((MARGIN, below - LINE_SPACING), titles[0], Align::Start, Ink::Text);
    canvas.text((width - MARGIN, below), titles[1], Align::End, Ink::Text);
    let (x, y) = seen([0.0, 0.0, 0.5]);
    canvas.text_upwards(((x - 40.0).max(LETTER), y), titles[2], LETTER);

    let distance = |[x, y, _]: [f64; 3]| y * YAW.cos() - x * YAW.sin();
    points.order_by(|one, other| distance(other.at).total_cmp(&distance(one.at)));
    for SpacePoint { at: [x, y, z], .. } in &points {
        let stem = Stroke { opacity: 0.55, ..Stroke::solid(Ink::Muted, 0.8) };
        draw_line(plot, vec![place([*x, *y, *z]), place([*x, *y, 0.0])], stem);
    }
    for SpacePoint { at, shape, ink, title } in &points {
        canvas.marker(seen(*at), *shape, 3.8, *ink, title);
    }
    canvas.finish()
}
