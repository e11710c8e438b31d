//! Growth curves of several runs: step functions, resampled on one grid, and what is in the middle
//! of them.

use crate::experiments::statistics::quantile;

/// One run's curve: (place, value), places ascending. It has each value from its place on, up to
/// the last place; before the first and after the last it has none.
pub(crate) type Steps = Vec<(f64, f64)>;

/// The middle of several runs at one place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Band {
    pub place: f64,
    pub low: f64,
    pub median: f64,
    pub high: f64,
    /// Runs that have a value here.
    pub runs: usize,
}

/// From so many runs on, the band is the interquartile range; with fewer it is the whole range.
const QUARTILES_FROM: usize = 4;

/// The median of the curves at each place of the grid, with a band: minimum to maximum of up to
/// three curves, the quartiles of four and more. Only where more than half of the curves have a
/// value.
pub(crate) fn band(curves: &[Steps], grid: &[f64]) -> Vec<Band> {
    band_of_at_least(curves.len() / 2 + 1, curves, grid)
}

/// Like [`band`], but only where all curves have a value.
pub(in crate::report) fn band_of_all(curves: &[Steps], grid: &[f64]) -> Vec<Band> {
    band_of_at_least(curves.len(), curves, grid)
}

fn band_of_at_least(runs: usize, curves: &[Steps], grid: &[f64]) -> Vec<Band> {
    let at = |place: f64| {
        let values: Vec<f64> = curves.iter().filter_map(|curve| value_at(curve, place)).collect();
        let tail = if curves.len() >= QUARTILES_FROM { 0.25 } else { 0.0 };
        let part = |share| quantile(&values, share);
        let band = Band {
            place,
            low: part(tail)?,
            median: part(0.5)?,
            high: part(1.0 - tail)?,
            runs: values.len(),
        };
        (values.len() >= runs).then_some(band)
    };
    grid.iter().filter_map(|place| at(*place)).collect()
}

/// The value of a step function, without going beyond its ends.
fn value_at(curve: &Steps, place: f64) -> Option<f64> {
    if place > curve.last()?.0 {
        return None;
    }
    let after = curve.partition_point(|(start, _)| *start <= place);
    after.checked_sub(1).map(|index| curve[index].1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_function_keeps_its_value_and_has_ends() {
        let curve = vec![(1.0, 10.0), (3.0, 20.0)];
        assert_eq!(
            [0.9, 1.0, 2.9, 3.0, 3.1].map(|place| value_at(&curve, place)),
            [None, Some(10.0), Some(10.0), Some(20.0), None]
        );
        assert_eq!(value_at(&Vec::new(), 1.0), None);
    }

    #[test]
    fn the_band_of_three_runs_is_their_range_where_most_of_them_are() {
        let curves = [
            vec![(0.0, 1.0), (4.0, 3.0)],
            vec![(0.0, 2.0), (2.0, 8.0)],
            vec![(1.0, 5.0), (4.0, 6.0)],
        ];
        let bands = band(&curves, &[0.0, 1.0, 2.0, 3.0, 4.0]);
        let rows: Vec<_> = bands
            .iter()
            .map(|band| (band.place, band.low, band.median, band.high, band.runs))
            .collect();
        assert_eq!(
            rows,
            [
                (0.0, 1.0, 1.5, 2.0, 2),
                (1.0, 1.0, 2.0, 5.0, 3),
                (2.0, 1.0, 5.0, 8.0, 3),
                (3.0, 1.0, 3.0, 5.0, 2),
                (4.0, 3.0, 4.5, 6.0, 2)
            ]
        );
    }

    #[test]
    fn the_band_of_four_runs_is_between_the_quartiles() {
        let curves: Vec<Steps> = [1.0, 2.0, 4.0, 8.0].map(|value| vec![(0.0, value)]).into();
        let bands = band(&curves, &[0.0, 1.0]);
        assert_eq!(bands, [Band { place: 0.0, low: 1.75, median: 3.0, high: 5.0, runs: 4 }]);
    }
}
