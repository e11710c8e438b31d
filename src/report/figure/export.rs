//! SVG → PNG and PDF, with the built-in font.

use std::sync::{Arc, LazyLock};

use krilla::configure::{ConfigurationBuilder, PdfVersion};
use krilla::page::PageSettings;
use krilla::{Document, SerializeSettings};
use krilla_svg::{SurfaceExt, SvgSettings};
use resvg::tiny_skia::{Pixmap, Transform};
use resvg::usvg::fontdb::Database;
use resvg::usvg::{Options, Tree};

use super::letters::FONT;
use super::size::Size;

/// Pixels per figure unit. The default size then has over 300 in an inch.
const SCALE: f32 = 3.0;

static FONTS: LazyLock<Arc<Database>> = LazyLock::new(|| {
    let mut fonts = Database::new();
    fonts.load_font_data(FONT.to_vec());
    Arc::new(fonts)
});

#[derive(Debug, thiserror::Error)]
#[error("the plot cannot be drawn: {0}")]
pub(crate) struct ExportError(String);

fn refuse(error: impl std::fmt::Display) -> ExportError {
    ExportError(error.to_string())
}

/// A plot whose text is laid out.
pub(crate) struct Picture(Tree);

impl Picture {
    pub(crate) fn of(svg: &str) -> Result<Self, ExportError> {
        let options = Options { fontdb: Arc::clone(&FONTS), ..Options::default() };
        Tree::from_str(svg, &options).map(Picture).map_err(refuse)
    }

    pub(crate) fn png(&self) -> Result<Vec<u8>, ExportError> {
        let size = self.0.size().to_int_size().scale_by(SCALE);
        let pixels = size.and_then(|it| Pixmap::new(it.width(), it.height()));
        let mut pixels = pixels.ok_or_else(|| refuse("it is too large"))?;

        resvg::render(&self.0, Transform::from_scale(SCALE, SCALE), &mut pixels.as_mut());
        pixels.encode_png().map_err(refuse)
    }

    pub(crate) fn pdf(&self, size: Size) -> Result<Vec<u8>, ExportError> {
        let in_points = |units: f32| units / size.in_units(1.0) as f32;
        let units = self.0.size();
        let points =
            krilla::geom::Size::from_wh(in_points(units.width()), in_points(units.height()));
        let points = points.ok_or_else(|| refuse("it is empty"))?;

        // pdfLaTeX warns about any later version.
        let configuration = ConfigurationBuilder::new().with_version(PdfVersion::Pdf15).finish();
        let configuration = configuration.map_err(|error| refuse(format!("{error:?}")))?;
        let mut document = Document::new_with(SerializeSettings {
            configuration,
            enable_tagging: false,
            ..SerializeSettings::default()
        });

        let mut page = document.start_page_with(PageSettings::new(points));
        page.surface().draw_svg(&self.0, points, SvgSettings::default());
        page.finish();
        document.finish().map_err(refuse)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::figure::canvas::{Align, Canvas};
    use crate::report::figure::palette::Ink;
    use crate::report::figure::svg::{Styles, write};

    #[test]
    fn letters_appear_without_any_installed_font_and_a_pdf_is_as_wide_as_a_column() {
        let size = Size::default();
        let picture = |text: &str| {
            let canvas = Canvas::new(size.width(), 30.0);
            canvas.text((5.0, 15.0), text, Align::Start, Ink::Text);
            Picture::of(&write(&canvas.finish(), "a", "", "", Styles::Own)).unwrap()
        };
        assert_ne!(picture("τ 5 s").png().unwrap(), picture("").png().unwrap());

        let pdf = picture("τ 5 s").pdf(size).unwrap();
        let pdf = String::from_utf8_lossy(&pdf);
        assert!(pdf.contains("/MediaBox[0 0 252 20]") && pdf.contains("/FontFile2"), "{pdf:.900}");
    }
}
