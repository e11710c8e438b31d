//! One small type for every plot: what it shows, in words, in a drawing and in numbers.

pub(crate) mod canvas;
pub(crate) mod chart;
pub(crate) mod letters;
pub(crate) mod palette;
pub(crate) mod pdf;
pub(crate) mod png;
pub(crate) mod scale;
mod shapes;
pub(crate) mod size;
pub(crate) mod space;
pub(crate) mod svg;

pub(crate) use crate::experiments::tables::Table as Data;
use canvas::Drawing;

#[derive(Debug, thiserror::Error)]
#[error("the plot cannot be drawn: {0}")]
pub(crate) struct ExportError(String);

impl ExportError {
    fn new(cause: impl std::fmt::Display) -> Self {
        ExportError(cause.to_string())
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Figure {
    /// Its name in file names and links: letters, digits and hyphens.
    pub name: String,
    /// What it shows, in a few words.
    pub title: String,
    /// What it shows, how that was computed, and how to read it.
    pub caption: String,
    /// The drawing, or a sentence that says why there is nothing to draw.
    pub drawing: Result<Drawing, String>,
    /// The numbers that were plotted.
    pub data: Data,
}
