//! Scatters of many points, thinned so that nobody sees a difference: points that would be drawn at
//! one place are drawn once.

use std::collections::BTreeSet;

/// Keeps the first point in each square of a grid, the finest of squares half a unit wide and its
/// doubles that leaves at most `most` points.
pub(crate) fn thin(points: &[(f64, f64)], most: usize) -> Vec<(f64, f64)> {
    let mut width = 0.5;
    loop {
        let mut taken = BTreeSet::new();
        let square = |(x, y): &(f64, f64)| ((x / width).floor() as i64, (y / width).floor() as i64);
        let points: Vec<(f64, f64)> =
            points.iter().filter(|point| taken.insert(square(point))).copied().collect();
        if points.len() <= most.max(1) {
            return points;
        }
        width *= 2.0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_at_one_place_are_drawn_once() {
        let points = [(0.0, 0.0), (0.4, 0.1), (0.6, 0.0), (5.0, 5.0), (0.0, 0.0)];
        assert_eq!(thin(&points, 10), [(0.0, 0.0), (0.6, 0.0), (5.0, 5.0)]);
        assert_eq!(thin(&points, 2), [(0.0, 0.0), (5.0, 5.0)]);
        assert_eq!(thin(&points, 0).len(), 1);
    }
}
