//! A chart with two axes, by `plotters`: frame, grid, ticks, axis titles; and a legend above it.

use plotters::chart::{ChartBuilder, LabelAreaPosition};
use plotters::coord::cartesian::Cartesian2d;
use plotters::element::Polygon;
use plotters::prelude::{Color, DrawingArea};
use plotters::style::TextStyle;

use super::canvas::{Align, Canvas, Drawing, Point, Recorder, STEPS, draw, draw_line, steps};
use super::letters::{LINE_SPACING, letters, text_width};
use super::palette::{Ink, Shape, Stroke};
use super::scale::Scale;

/// The height of letters, figure units.
pub(crate) const LETTER: f64 = 12.0;
/// The height of a chart without its legend, over its width.
const ASPECT: f64 = 0.68;
/// The room at the left edge of a plot.
pub(crate) const MARGIN: f64 = 6.0;
const SWATCH: f64 = 26.0;

/// A rectangle of the canvas.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Frame {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

/// An axis: what it shows, with its unit, and its range.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Axis {
    pub title: String,
    pub scale: Scale,
    /// What stands at 0, 1, … in place of these numbers. Only a vertical axis has room for it.
    pub names: Vec<String>,
}

impl Axis {
    pub(crate) fn new(title: impl Into<String>, scale: Scale) -> Self {
        Axis { title: title.into(), scale, names: Vec::new() }
    }

    /// The number of ticks, and what is written at a value.
    fn labels(&self, count: usize) -> (usize, impl Fn(&f64) -> String) {
        let number = self.scale.labels(count);
        let label = move |value: &f64| match self.names.get(*value as usize) {
            Some(name) => name.clone(),
            None => number(value),
        };
        (if self.names.is_empty() { count } else { self.names.len() }, label)
    }
}

/// What stands before a legend's label.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Swatch {
    Line(Stroke),
    Marker(Shape, Ink),
    Dot(Ink),
    /// A bar of this opacity.
    Bar(Ink, f64),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    pub swatch: Swatch,
    pub label: String,
}

/// An area on which `plotters` draws at pairs of values.
type Plot = DrawingArea<Recorder, Cartesian2d<Scale, Scale>>;

/// The place of a pair of values of a plot on its canvas.
fn place(canvas: &Canvas, plot: &Plot, values: (f64, f64)) -> Point {
    let (x, y) = plot.map_coordinate(&values);
    let (left, top) = canvas.area.get_base_pixel();
    (f64::from(x - left) / STEPS, f64::from(y - top) / STEPS)
}

/// A chart that is being drawn.
pub(crate) struct Chart {
    /// Where it stands.
    pub canvas: Canvas,
    /// Where the data are. Changing it does not move the axes.
    pub frame: Frame,
    plot: Plot,
    x: Scale,
    y: Scale,
}

impl Chart {
    /// A chart of a width in figure units, with its axes and grid. The legend adds to its height.
    pub(crate) fn new(width: f64, x: &Axis, y: &Axis, legend: &[Entry]) -> Self {
        let (of_x, x_label) = x.labels(if width > 530.0 { 8 } else { 5 });
        let (of_y, y_label) = y.labels(5);
        let labelled = y.scale.ticks(of_y).into_iter().filter(|it| !it.label.is_empty());
        let widest = labelled.map(|it| text_width(&y_label(&it.value))).fold(0.0, f64::max);
        let left = 32.0 + widest.min(width / 2.0);

        let mut canvas = Canvas::of_width(width);
        let top = draw_legend(&canvas, legend) + 10.0;
        canvas.height = (top + (ASPECT * width).max(text_width(&y.title) + 40.0)).round();
        let canvas = canvas.part((0.0, 0.0), (width, canvas.height));

        let ink = Ink::Text.colour();
        let text = TextStyle::from(letters(LETTER)).color(&ink);
        let mut builder = ChartBuilder::on(&canvas.area);
        builder
            .margin_top(steps(top))
            .margin_right(steps(28.0))
            .margin_bottom(steps(5.0))
            .margin_left(steps(5.0));
        builder.x_label_area_size(steps(36.0)).y_label_area_size(steps(left - 5.0));
        // It fails only where the backend does, and a recorder takes everything.
        let Ok(mut chart) = builder.build_cartesian_2d(x.scale, y.scale) else {
            unreachable!("a recorder never fails")
        };
        chart
            .configure_mesh()
            .x_labels(of_x)
            .y_labels(of_y)
            .x_label_formatter(&x_label)
            .y_label_formatter(&y_label)
            .x_desc(&x.title)
            .y_desc(&y.title)
            .label_style(text)
            .axis_desc_style(TextStyle::from(letters(LETTER)).color(&ink))
            .bold_line_style(Ink::Grid.colour().stroke_width(10))
            .light_line_style(Ink::Grid.colour().mix(0.45).stroke_width(10))
            .axis_style(Ink::Text.colour().stroke_width(12))
            .set_tick_mark_size(LabelAreaPosition::Bottom, steps(5.0))
            .set_tick_mark_size(LabelAreaPosition::Left, steps(5.0))
            .draw()
            .unwrap_or_default();
        let plot = chart.plotting_area().clone();
        let (left, top) = place(&canvas, &plot, (x.scale.low, y.scale.high));
        let (right, bottom) = place(&canvas, &plot, (x.scale.high, y.scale.low));
        Chart { canvas, frame: Frame { left, top, right, bottom }, plot, x: x.scale, y: y.scale }
    }

    pub(crate) fn finish(self) -> Drawing {
        self.canvas.finish()
    }

    /// The place of a pair of values on the chart's canvas.
    pub(crate) fn at(&self, values: (f64, f64)) -> Point {
        place(&self.canvas, &self.plot, values)
    }

    /// Draws a line through pairs of values.
    pub(crate) fn line(&self, values: &[(f64, f64)], stroke: Stroke) {
        draw_line(&self.plot, values.to_vec(), stroke);
    }

    /// Fills the area between pairs of values.
    pub(crate) fn area(&self, values: &[(f64, f64)], ink: Ink, opacity: f64) {
        draw(&self.plot, &Polygon::new(values.to_vec(), ink.colour().mix(opacity)));
    }

    /// Draws a marker at a pair of values.
    pub(crate) fn marker(&self, at: (f64, f64), shape: Shape, radius: f64, ink: Ink, title: &str) {
        self.canvas.marker(self.at(at), shape, radius, ink, title);
    }

    /// Draws a vertical line through the whole frame, with a label at its upper end.
    pub(crate) fn vertical(&self, x: f64, label: &str) {
        let stroke = Stroke::solid(Ink::Text, 1.2).dashed(Some((5.0, 3.0)));
        self.line(&[(x, self.y.high), (x, self.y.low)], stroke);
        let (place, top) = self.at((x, self.y.high));
        let (shift, align) =
            if self.x.share(x) > 0.5 { (-5.0, Align::End) } else { (5.0, Align::Start) };
        self.canvas.text((place + shift, top + 12.0), label, align, Ink::Muted);
    }

    /// Draws a horizontal line through the whole frame, with a label at its left end.
    pub(crate) fn horizontal(&self, y: f64, label: &str) {
        let stroke = Stroke::solid(Ink::Text, 1.2).dashed(Some((5.0, 3.0)));
        self.line(&[(self.x.low, y), (self.x.high, y)], stroke);
        let (left, place) = self.at((self.x.low, y));
        let is_near_the_top = place - self.frame.top < 16.0;
        let shift = if is_near_the_top { 13.0 } else { -5.0 };
        self.canvas.text((left + 6.0, place + shift), label, Align::Start, Ink::Muted);
    }
}

/// Draws a legend in as many lines as it needs, and answers where it ends.
pub(crate) fn draw_legend(canvas: &Canvas, entries: &[Entry]) -> f64 {
    let mut x = MARGIN;
    let mut y = 10.0;
    for entry in entries {
        let width = SWATCH + 6.0 + text_width(&entry.label);
        if x > MARGIN && x + width > canvas.width {
            x = MARGIN;
            y += LINE_SPACING;
        }

        let middle = (x + SWATCH / 2.0, y);
        match &entry.swatch {
            Swatch::Line(stroke) => canvas.path(vec![(x, y), (x + SWATCH, y)], *stroke),
            Swatch::Marker(shape, ink) => canvas.marker(middle, *shape, 4.2, *ink, ""),
            Swatch::Dot(ink) => canvas.dot(middle, 2.5, *ink, 0.8),
            Swatch::Bar(ink, opacity) => {
                canvas.bar((x + 6.0, y - 5.0), (x + SWATCH, y + 5.0), *ink, *opacity);
            }
        }

        y = canvas.paragraph((x + SWATCH + 6.0, y + 4.0), &entry.label) - 4.0;
        x += width + 8.0;
    }
    if entries.is_empty() { 0.0 } else { y + 8.0 }
}
