//! The font: it comes with the program, so that text can be measured and drawn on a machine without
//! fonts.

use std::sync::{LazyLock, OnceLock};

use ab_glyph::{Font, FontRef};
use plotters::style::{FontDesc, FontFamily, FontStyle, register_font};

use super::canvas::STEPS;
use super::chart::LETTER;

pub(super) const FONT: &[u8] = epaint_default_fonts::UBUNTU_LIGHT;
pub(super) static PARSED_FONT: LazyLock<FontRef<'static>> =
    LazyLock::new(|| FontRef::try_from_slice(FONT).expect("our font is sound"));
/// From one base line to the next, in figure units.
pub(crate) const LINE_SPACING: f64 = 14.0;
const NAME: &str = "Ubuntu";
/// Height of the font's line over its em: `plotters` takes the one for the size, style sheets the
/// other.
const LINE: f64 = 1.121;

/// The font at a size in figure units.
pub(super) fn letters(size: f64) -> FontDesc<'static> {
    static REGISTERED: OnceLock<bool> = OnceLock::new();
    // The font is part of the program, and a test draws with it.
    REGISTERED.get_or_init(|| register_font(NAME, FontStyle::Normal, FONT).is_ok());
    FontDesc::new(FontFamily::Name(NAME), size * STEPS, FontStyle::Normal)
}

/// The width of the widest letters that a page may show, those of `DejaVu Sans`, over these.
const WIDER: f64 = 1.15;

/// How wide a text may be, in figure units.
pub(crate) fn text_width(text: &str) -> f64 {
    letters(LETTER * LINE).box_size(text).map_or(0.0, |(width, _)| WIDER * f64::from(width) / STEPS)
}

/// Whether the font has all letters of a text. A picture shows a box for any other.
pub(crate) fn can_draw(text: &str) -> bool {
    text.chars().all(|it| PARSED_FONT.glyph_id(it).0 != 0)
}

/// Breaks a text into lines of at most this width, between words and after slashes.
pub(crate) fn wrap(text: &str, width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive([' ', '/']) {
        match lines.last_mut() {
            Some(line) if text_width(&format!("{line}{word}")) <= width => *line += word,
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}
