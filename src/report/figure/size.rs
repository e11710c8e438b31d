//! How large plots are on paper. They are drawn in figure units, of which a letter has twelve.

use anyhow::{Context, ensure};

use super::chart::LETTER;

pub(crate) const POINTS_PER_INCH: f64 = 72.0;
/// The width of one of a paper's two columns, in points.
pub(crate) const COLUMN: f64 = 3.5 * POINTS_PER_INCH;
const FONT: f64 = 8.0;
/// A plot's width in letters. The titles of its axes need the least, and its PNG limits the most.
const LETTERS: std::ops::RangeInclusive<f64> = 25.0..=150.0;

#[derive(Clone, Copy, Debug, PartialEq, clap::Args)]
#[command(next_help_heading = "Plots")]
pub(crate) struct Size {
    /// The width of each plot, in in, cm, mm or pt
    #[arg(long = "width", value_name = "LENGTH", default_value = "3.5in", value_parser = parse_length)]
    pub(crate) points: f64,
    /// The size of the smallest letters, in points
    #[arg(long, value_name = "POINTS", default_value = "8", value_parser = parse_points)]
    font_size: f64,
}

impl Default for Size {
    fn default() -> Self {
        Size { points: COLUMN, font_size: FONT }
    }
}

impl Size {
    pub(crate) fn check(self) -> anyhow::Result<()> {
        let Size { points, font_size } = self;
        ensure!(
            LETTERS.contains(&(points / font_size)),
            "letters of {font_size} pt need a --width from {:.0}pt to {:.0}pt, not {points:.0}pt: \
             change that, or --font-size",
            (LETTERS.start() * font_size).ceil(),
            (LETTERS.end() * font_size).floor()
        );
        Ok(())
    }

    pub(crate) fn in_units(self, points: f64) -> f64 {
        points * LETTER / self.font_size
    }

    /// In figure units.
    pub(crate) fn width(self) -> f64 {
        self.in_units(self.points)
    }
}

/// In points.
fn parse_length(text: &str) -> anyhow::Result<f64> {
    let units = [("in", 1.0), ("cm", 2.54), ("mm", 25.4), ("pt", POINTS_PER_INCH)];
    let inches = units.into_iter().find_map(|(unit, per_inch)| {
        Some(text.strip_suffix(unit)?.trim().parse::<f64>().ok()? / per_inch)
    });

    let inches = inches.filter(|it| it.is_normal() && *it > 0.0);
    Ok(POINTS_PER_INCH * inches.context("expected a length such as 3.5in, 8.4cm or 9pt")?)
}

fn parse_points(text: &str) -> anyhow::Result<f64> {
    let points = text.trim_suffix("pt").parse::<f64>().ok();
    points.filter(|it| (1.0..=100.0).contains(it)).context("expected points from 1 to 100")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_width_needs_its_unit_and_room_for_its_letters() {
        assert_eq!(parse_length("3.5in").unwrap(), COLUMN);
        assert!((parse_length("88.9 mm").unwrap() - COLUMN).abs() < 1e-9);
        assert!(["3.5", "-1in", "NaNcm"].iter().all(|it| parse_length(it).is_err()));

        let error = Size { points: 144.0, font_size: 9.0 }.check().unwrap_err().to_string();
        assert!(error.contains("from 225pt to 1350pt, not 144pt"), "{error}");
    }
}
