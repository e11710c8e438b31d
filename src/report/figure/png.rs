//! Drawing → PNG, with the built-in font.

use ab_glyph::{Font, OutlineCurve};
use plotters::style::RGBColor;
use tiny_skia::{FillRule, LineJoin, Paint, Path, PathBuilder, Pixmap, Stroke, Transform};

use super::ExportError;
use super::canvas::Drawing;
use super::letters::PARSED_FONT;
use super::shapes::{self, Glyph, Painted, Shape};

/// Pixels per figure unit. The default size then has over 300 in an inch.
const SCALE: f32 = 3.0;

pub(crate) fn write(drawing: &Drawing) -> Result<Vec<u8>, ExportError> {
    let in_pixels = |units: f64| (units.round() as f32 * SCALE) as u32;
    let pixels = Pixmap::new(in_pixels(drawing.width), in_pixels(drawing.height));
    let mut pixels = pixels.ok_or_else(|| ExportError::new("it is too large"))?;

    let to_pixels = Transform::from_scale(SCALE, SCALE);
    for Painted { shape, colour: RGBColor(red, green, blue), opacity } in shapes::list(drawing) {
        let mut paint = Paint::default();
        paint.set_color_rgba8(red, green, blue, (opacity * 255.0).round() as u8);

        match shape {
            Shape::Filled(path) => {
                pixels.fill_path(&path, &paint, FillRule::Winding, to_pixels, None);
            }
            Shape::Stroked(path, width) => {
                let stroke = Stroke { width, line_join: LineJoin::Round, ..Stroke::default() };
                pixels.stroke_path(&path, &paint, &stroke, to_pixels, None);
            }
            Shape::Text(glyphs, to_figure) => {
                let Some(path) = outline(&glyphs) else { continue };
                let transform = to_pixels.pre_concat(to_figure);
                pixels.fill_path(&path, &paint, FillRule::Winding, transform, None);
            }
        }
    }
    pixels.encode_png().map_err(ExportError::new)
}

/// The outlines of a text, in the font's units; none of a blank one.
fn outline(glyphs: &[Glyph]) -> Option<Path> {
    let mut path = PathBuilder::new();
    for Glyph { id, left, .. } in glyphs {
        for curve in PARSED_FONT.outline(*id).into_iter().flat_map(|it| it.curves) {
            let (OutlineCurve::Line(start, _)
            | OutlineCurve::Quad(start, ..)
            | OutlineCurve::Cubic(start, ..)) = curve;
            if path.last_point() != Some((left + start.x, start.y).into()) {
                path.move_to(left + start.x, start.y);
            }

            match curve {
                OutlineCurve::Line(_, end) => path.line_to(left + end.x, end.y),
                OutlineCurve::Quad(_, a, end) => path.quad_to(left + a.x, a.y, left + end.x, end.y),
                OutlineCurve::Cubic(_, a, b, end) => {
                    path.cubic_to(left + a.x, a.y, left + b.x, b.y, left + end.x, end.y);
                }
            }
        }
    }
    path.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::figure::canvas::{Align, Canvas};
    use crate::report::figure::palette::Ink;

    #[test]
    fn letters_appear_on_their_side_of_their_place_without_any_installed_font() {
        let inked_columns = |align: Align| {
            let canvas = Canvas::new(100.0, 30.0);
            canvas.text((50.0, 15.0), "τ 5 s", align, Ink::Text);
            let picture = Pixmap::decode_png(&write(&canvas.finish()).unwrap()).unwrap();
            assert_eq!((picture.width(), picture.height()), (300, 90));

            let inked = picture.pixels().iter().enumerate().filter(|(_, it)| it.red() < 128);
            inked.map(|(number, _)| number % 300).collect::<Vec<_>>()
        };

        let (right, left) = (inked_columns(Align::Start), inked_columns(Align::End));
        assert!(right.len() > 100 && right.iter().all(|it| (150..240).contains(it)), "{right:?}");
        assert!(left.len() > 100 && left.iter().all(|it| (60..150).contains(it)), "{left:?}");
    }
}
