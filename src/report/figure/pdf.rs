//! Drawing → PDF. Text stays text, in the part of the built-in font that it needs.

use std::collections::BTreeMap;
use std::io::Write;

use ab_glyph::{Font, GlyphId};
use flate2::Compression;
use flate2::write::ZlibEncoder;
use pdf_writer::types::{CidFontType, FontFlags, LineJoinStyle, SystemInfo, UnicodeCmap};
use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, Str};
use plotters::style::RGBColor;
use subsetter::GlyphRemapper;
use tiny_skia::{Path, PathSegment, Point, Transform};

use super::ExportError;
use super::canvas::Drawing;
use super::letters::{FONT, PARSED_FONT};
use super::shapes::{self, Glyph, Painted, Shape, units_per_em};
use super::size::Size;

const CATALOG: Ref = Ref::new(1);
const PAGES: Ref = Ref::new(2);
const PAGE: Ref = Ref::new(3);
const CONTENTS: Ref = Ref::new(4);
const TYPE_0_FONT: Ref = Ref::new(5);
const CID_FONT: Ref = Ref::new(6);
const DESCRIPTOR: Ref = Ref::new(7);
const FONT_FILE: Ref = Ref::new(8);
const TO_UNICODE: Ref = Ref::new(9);

const FONT_RESOURCE: Name<'_> = Name(b"F");
const IDENTITY: SystemInfo<'_> =
    SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };

pub(crate) fn write(drawing: &Drawing, size: Size) -> Result<Vec<u8>, ExportError> {
    let scale = 1.0 / size.in_units(1.0);
    let bounds =
        Rect::new(0.0, 0.0, (drawing.width * scale) as f32, (drawing.height * scale) as f32);

    let mut page = Page::new();
    page.content.transform([scale as f32, 0.0, 0.0, -scale as f32, 0.0, bounds.y2]);
    page.content.set_line_join(LineJoinStyle::RoundJoin);
    for painted in shapes::list(drawing) {
        page.paint(&painted);
    }

    let mut pdf = Pdf::new();
    // pdfLaTeX warns about any later version.
    pdf.set_version(1, 5);
    pdf.catalog(CATALOG).pages(PAGES);
    pdf.pages(PAGES).kids([PAGE]).count(1);
    page.describe(&mut pdf, bounds);
    page.embed_font(&mut pdf)?;
    pdf.stream(CONTENTS, &deflate(&page.content.finish())?).filter(Filter::FlateDecode);
    Ok(pdf.finish())
}

/// What is painted so far, and what that needs.
struct Page {
    content: Content,
    /// By the name of its graphics state.
    opacities: BTreeMap<String, f32>,
    glyphs: GlyphRemapper,
    /// By the number of its glyph in the embedded font.
    letters: BTreeMap<u16, char>,
}

impl Page {
    fn new() -> Self {
        Page {
            content: Content::new(),
            opacities: BTreeMap::new(),
            glyphs: GlyphRemapper::new(),
            letters: BTreeMap::new(),
        }
    }

    fn paint(&mut self, Painted { shape, colour, opacity }: &Painted) {
        let state = format!("O{opacity}");
        self.content.set_parameters(Name(state.as_bytes()));
        self.opacities.insert(state, *opacity);

        let RGBColor(red, green, blue) = *colour;
        let [red, green, blue] = [red, green, blue].map(|it| f32::from(it) / 255.0);
        match shape {
            Shape::Filled(path) => {
                self.content.set_fill_rgb(red, green, blue);
                self.trace(path).fill_nonzero();
            }
            Shape::Stroked(path, width) => {
                self.content.set_stroke_rgb(red, green, blue).set_line_width(*width);
                self.trace(path).stroke();
            }
            Shape::Text(glyphs, transform) => {
                self.content.set_fill_rgb(red, green, blue);
                self.show(glyphs, *transform);
            }
        }
    }

    fn trace(&mut self, path: &Path) -> &mut Content {
        let mut last = Point::zero();
        for segment in path.segments() {
            match segment {
                PathSegment::MoveTo(end) => self.content.move_to(end.x, end.y),
                PathSegment::LineTo(end) => self.content.line_to(end.x, end.y),
                // PDF has only cubic curves.
                PathSegment::QuadTo(pull, end) => {
                    let towards = |it: Point| [it.x + 2.0 * pull.x, it.y + 2.0 * pull.y];
                    let [a, b] = [last, end].map(|it| towards(it).map(|sum| sum / 3.0));
                    self.content.cubic_to(a[0], a[1], b[0], b[1], end.x, end.y)
                }
                PathSegment::CubicTo(a, b, end) => {
                    self.content.cubic_to(a.x, a.y, b.x, b.y, end.x, end.y)
                }
                PathSegment::Close => self.content.close_path(),
            };
            if let PathSegment::MoveTo(end)
            | PathSegment::LineTo(end)
            | PathSegment::QuadTo(_, end)
            | PathSegment::CubicTo(.., end) = segment
            {
                last = end;
            }
        }
        &mut self.content
    }

    fn show(&mut self, glyphs: &[Glyph], Transform { sx, ky, kx, sy, tx, ty }: Transform) {
        self.content.begin_text().set_font(FONT_RESOURCE, units_per_em());
        self.content.set_text_matrix([sx, ky, kx, sy, tx, ty]);

        let mut shown = self.content.show_positioned();
        let mut items = shown.items();
        let mut pen = 0.0;
        for Glyph { id, letter, left } in glyphs {
            if *left != pen {
                items.adjust(in_thousandths(pen - left));
            }
            let number = self.glyphs.remap(id.0);
            items.show(Str(&number.to_be_bytes()));
            self.letters.insert(number, *letter);
            pen = left + PARSED_FONT.h_advance_unscaled(*id);
        }
        items.finish();
        shown.finish();
        self.content.end_text();
    }

    fn describe(&self, pdf: &mut Pdf, bounds: Rect) {
        let mut page = pdf.page(PAGE);
        page.parent(PAGES).media_box(bounds).contents(CONTENTS);

        let mut resources = page.resources();
        resources.fonts().pair(FONT_RESOURCE, TYPE_0_FONT);
        let mut states = resources.ext_g_states();
        for (name, &opacity) in &self.opacities {
            let state = states.insert(Name(name.as_bytes()));
            state.dict().pair(Name(b"CA"), opacity).pair(Name(b"ca"), opacity);
        }
    }

    fn embed_font(&self, pdf: &mut Pdf) -> Result<(), ExportError> {
        let subset = subsetter::subset(FONT, 0, &self.glyphs).map_err(ExportError::new)?;
        pdf.stream(FONT_FILE, &deflate(&subset)?)
            .filter(Filter::FlateDecode)
            .pair(Name(b"Length1"), i32::try_from(subset.len()).map_err(ExportError::new)?);

        let name = name_subset(&subset);
        let name = Name(name.as_bytes());
        pdf.type0_font(TYPE_0_FONT)
            .base_font(name)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(CID_FONT)
            .to_unicode(TO_UNICODE);

        let width = |id| in_thousandths(PARSED_FONT.h_advance_unscaled(GlyphId(id)));
        pdf.cid_font(CID_FONT)
            .subtype(CidFontType::Type2)
            .base_font(name)
            .system_info(IDENTITY)
            .font_descriptor(DESCRIPTOR)
            .cid_to_gid_map_predefined(Name(b"Identity"))
            .widths()
            .consecutive(0, self.glyphs.remapped_gids().map(width));

        let ascent = in_thousandths(PARSED_FONT.ascent_unscaled());
        let descent = in_thousandths(PARSED_FONT.descent_unscaled());
        // A reader needs the box, the capitals and the stems only to replace a missing font.
        pdf.font_descriptor(DESCRIPTOR)
            .name(name)
            .flags(FontFlags::SYMBOLIC)
            .bbox(Rect::new(0.0, 0.0, 0.0, 0.0))
            .italic_angle(0.0)
            .ascent(ascent)
            .descent(descent)
            .cap_height(ascent)
            .stem_v(0.0)
            .font_file2(FONT_FILE);

        let mut letters = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        self.letters.iter().for_each(|(&number, &letter)| letters.pair(number, letter));
        pdf.cmap(TO_UNICODE, &letters.finish());
        Ok(())
    }
}

/// Six capitals tell the subsets of a font apart. A document that has two of one name may show the
/// letters of the one with the glyphs of the other.
fn name_subset(subset: &[u8]) -> String {
    let hash = <sha2::Sha256 as sha2::Digest>::digest(subset);
    let tag: String = hash.iter().take(6).map(|byte| char::from(b'A' + byte % 26)).collect();
    format!("{tag}+Ubuntu-Light")
}

/// A length in the font's units as PDF wants it: in thousandths of the font's size.
fn in_thousandths(length: f32) -> f32 {
    1000.0 * length / units_per_em()
}

fn deflate(bytes: &[u8]) -> Result<Vec<u8>, ExportError> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).map_err(ExportError::new)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::figure::canvas::{Align, Canvas};
    use crate::report::figure::palette::Ink;

    #[test]
    fn a_pdf_is_as_wide_as_a_column_and_has_its_font_and_its_letters() {
        let size = Size::default();
        let canvas = Canvas::new(size.width(), 30.0);
        canvas.text((5.0, 15.0), "τ 5 s", Align::Start, Ink::Text);

        let pdf = write(&canvas.finish(), size).unwrap();
        let pdf = String::from_utf8_lossy(&pdf);
        for part in ["/MediaBox [0 0 252 20]", "/FontFile2", "<0001> <03C4>"] {
            assert!(pdf.contains(part), "{part}: {pdf:.900}");
        }
    }
}
