//! One small type for every plot: what it shows, in words, in a drawing and in numbers.

pub(crate) mod canvas;
pub(crate) mod chart;
mod columns;
pub(crate) mod export;
pub(crate) mod letters;
pub(crate) mod palette;
pub(crate) mod scale;
pub(crate) mod size;
pub(crate) mod space;
pub(crate) mod svg;

use canvas::Drawing;
pub(crate) use columns::Columns;
use msf_support::spreadsheet;

/// A plot.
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

/// A table of what was plotted.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Data {
    /// Names of the columns, with units.
    pub columns: Vec<String>,
    /// The rows.
    pub rows: Vec<Vec<String>>,
}

impl Data {
    /// A table without rows.
    pub(crate) fn new(columns: &[&str]) -> Self {
        Data { columns: columns.iter().map(|&it| it.to_owned()).collect(), rows: Vec::new() }
    }

    /// Adds a row.
    pub(crate) fn push<const N: usize>(&mut self, row: [String; N]) {
        self.rows.push(row.into());
    }

    /// The table as CSV.
    pub(crate) fn csv(&self) -> Vec<u8> {
        spreadsheet::csv(&self.columns, &self.rows)
    }
}
