//! Canvases as values, colours as bytes, and the exact width of a text.

use ab_glyph::Font;
use plotters::style::RGBColor;

use crate::report::figure::canvas::{Canvas, Point, What, steps};
use crate::report::figure::palette::Ink;
use crate::report::figure::png::Letters;

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Canvas {
    /// Draws what is on another canvas, its upper left corner at `at`.
    #[expect(clippy::needless_pass_by_value, reason = "the released signature")]
    pub fn place(&mut self, other: Canvas, at: Point) {
        let (ours, theirs) = (self.area.get_base_pixel(), other.area.get_base_pixel());
        let (right, down) = (ours.0 - theirs.0 + steps(at.0), ours.1 - theirs.1 + steps(at.1));
        // A copy, because clones of the other canvas share its marks.
        let mut marks = other.marks.borrow().clone();
        for mark in &mut marks {
            let places = match &mut mark.what {
                What::Line { points, .. } | What::Area { corners: points } => points.as_mut_slice(),
                What::Disc { centre: at, .. } | What::Text { at, .. } => std::slice::from_mut(at),
            };
            for place in places {
                *place = (place.0 + right, place.1 + down);
            }
        }
        self.marks.borrow_mut().append(&mut marks);
    }
}

impl PartialEq for Canvas {
    fn eq(&self, other: &Self) -> bool {
        (self.width, self.height) == (other.width, other.height) && self.marks == other.marks
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Ink {
    /// Red, green and blue in the light theme.
    pub fn light(self) -> [u8; 3] {
        let RGBColor(red, green, blue) = self.colour();
        [red, green, blue]
    }
}

#[cfg_attr(test, deprecated = "only for users of a release")]
impl Letters {
    /// How wide a text is, in the unit of `size`.
    pub fn width(&self, text: &str, size: f64) -> f64 {
        let advance = |letter| f64::from(self.font.h_advance_unscaled(self.font.glyph_id(letter)));
        text.chars().map(advance).sum::<f64>() * size
            / f64::from(self.font.units_per_em().unwrap_or(1000.0))
    }
}
