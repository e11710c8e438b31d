//! A drawing as filled paths, stroked paths and rows of glyphs: what PNG and PDF both paint.

use ab_glyph::{Font, GlyphId};
use plotters::style::RGBColor;
use plotters_backend::BackendCoord;
use tiny_skia::{Path, PathBuilder, Rect, Transform};

use super::canvas::{Align, Drawing, Mark, STEPS, What};
use super::letters::PARSED_FONT;
use super::palette::Ink;

/// Lengths are in figure units, from the upper left corner.
pub(super) enum Shape {
    Filled(Path),
    /// With round joins, and this width.
    Stroked(Path, f32),
    /// The transform takes the font's units to the figure's.
    Text(Vec<Glyph>, Transform),
}

pub(super) struct Glyph {
    pub(super) id: GlyphId,
    pub(super) letter: char,
    /// From the start of its text, in the font's units.
    pub(super) left: f32,
}

pub(super) struct Painted {
    pub(super) shape: Shape,
    pub(super) colour: RGBColor,
    pub(super) opacity: f32,
}

/// The paper, and then all that is on it.
pub(super) fn list(drawing: &Drawing) -> Vec<Painted> {
    let paper = Rect::from_xywh(0.0, 0.0, drawing.width as f32, drawing.height as f32);
    let paper = paper.map(|it| Painted {
        shape: Shape::Filled(PathBuilder::from_rect(it)),
        colour: Ink::Paper.colour(),
        opacity: 1.0,
    });

    let paint = |group: &[Mark]| {
        let Mark { ink, opacity, .. } = group[0];
        Some(Painted { shape: shape_of(group)?, colour: ink.colour(), opacity: opacity as f32 })
    };
    paper.into_iter().chain(drawing.groups().filter_map(paint)).collect()
}

/// The font's units in its size.
pub(super) fn units_per_em() -> f32 {
    PARSED_FONT.units_per_em().expect("our font has a size")
}

/// Nothing of marks that have no extent.
fn shape_of(group: &[Mark]) -> Option<Shape> {
    match &group[0].what {
        What::Line { width, .. } => Some(Shape::Stroked(trace(group)?, in_units(*width))),
        What::Area { .. } | What::Disc { .. } => trace(group).map(Shape::Filled),
        What::Text { at, text, size, align, upwards } => {
            let (glyphs, width) = lay_out(text);
            let start = match align {
                Align::Start => 0.0,
                Align::Middle => -width / 2.0,
                Align::End => -width,
            };

            let (x, y) = place(*at);
            let scale = *size as f32 / units_per_em();
            let transform = Transform::from_translate(x, y)
                .pre_rotate(if *upwards { -90.0 } else { 0.0 })
                .pre_scale(scale, -scale)
                .pre_translate(start, 0.0);
            Some(Shape::Text(glyphs, transform))
        }
    }
}

fn trace(group: &[Mark]) -> Option<Path> {
    let mut path = PathBuilder::new();
    for mark in group {
        match &mark.what {
            What::Line { points, .. } | What::Area { corners: points } => {
                for (number, (x, y)) in points.iter().copied().map(place).enumerate() {
                    if number == 0 { path.move_to(x, y) } else { path.line_to(x, y) }
                }
            }
            What::Disc { centre, radius } => {
                let (x, y) = place(*centre);
                path.push_circle(x, y, in_units(*radius));
            }
            What::Text { .. } => {}
        }
    }
    path.finish()
}

/// The glyphs of a text, and its width in the font's units. Spaces collapse as they do in SVG.
fn lay_out(text: &str) -> (Vec<Glyph>, f32) {
    let words: Vec<&str> = text.split_ascii_whitespace().collect();
    let mut glyphs: Vec<Glyph> = Vec::new();
    let mut left = 0.0;

    for letter in words.join(" ").chars() {
        let id = PARSED_FONT.glyph_id(letter);
        left += glyphs.last().map_or(0.0, |before| PARSED_FONT.kern_unscaled(before.id, id));
        glyphs.push(Glyph { id, letter, left });
        left += PARSED_FONT.h_advance_unscaled(id);
    }
    (glyphs, left)
}

fn place((x, y): BackendCoord) -> (f32, f32) {
    (in_units(x), in_units(y))
}

fn in_units(steps: impl Into<f64>) -> f32 {
    (steps.into() / STEPS) as f32
}
