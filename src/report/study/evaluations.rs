//! A run's evaluations as far as a report needs them. A night has millions, so a long run gives
//! sums and a sample.

use std::collections::BTreeSet;
use std::path::Path;

use super::disagree;
use crate::fuzzing::record::format::EvaluationRow;
use msf_support::storage::{RecordError, each_row};

/// Rows that the sample of a run, or of all nights together, has at most.
pub(super) const MOST_SAMPLED: usize = 100_000;

/// Sums over all evaluations, sampled or not. Times are CPU seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(in crate::report) struct Sums {
    pub(in crate::report) count: usize,
    pub(in crate::report) invalid: usize,
    pub(in crate::report) target_seconds: f64,
    pub(in crate::report) reference_seconds: f64,
    pub(in crate::report) solver_seconds: f64,
    pub(in crate::report) charged_seconds: f64,
}

/// What is read of `evaluations.csv`.
#[derive(Debug, Default)]
pub(super) struct Evaluations {
    pub(super) sums: Sums,
    /// One row of so many is in the sample; 1 if all are.
    pub(super) stride: u32,
    /// The sample, the wanted rows and those whose answers contradict each other, in the order of
    /// the table.
    pub(super) rows: Vec<EvaluationRow>,
}

impl Evaluations {
    /// Reads the table once, for a sample of at `most` so many rows. The rows of the `wanted`
    /// scripts are kept too.
    pub(super) fn read(
        path: &Path,
        wanted: &BTreeSet<u32>,
        most: usize,
    ) -> Result<Self, RecordError> {
        if most == 0 {
            return Ok(Evaluations { stride: 1, ..Evaluations::default() });
        }
        Self::of(each_row(path)?, wanted, most)
    }

    fn of<E>(
        rows: impl Iterator<Item = Result<EvaluationRow, E>>,
        wanted: &BTreeSet<u32>,
        most: usize,
    ) -> Result<Self, E> {
        let mut read = Evaluations { stride: 1, ..Evaluations::default() };
        let is_kept = |row: &EvaluationRow, stride| {
            is_sampled(row, stride)
                || wanted.contains(&row.id)
                || disagree(&row.target_result, &row.reference_result)
        };
        for row in rows {
            let (row, sums) = (row?, &mut read.sums);
            sums.count += 1;
            sums.invalid += usize::from(!row.valid);
            sums.target_seconds += row.target_seconds;
            sums.reference_seconds += row.reference_seconds;
            sums.solver_seconds += row.solver_seconds;
            sums.charged_seconds += row.charged_seconds.unwrap_or(row.solver_seconds);
            if sums.count > most.saturating_mul(read.stride as usize) {
                read.stride *= 2;
                read.rows.retain(|row| is_kept(row, read.stride));
            }
            if is_kept(&row, read.stride) {
                read.rows.push(row);
            }
        }
        Ok(read)
    }
}

/// Whether a row is in the sample of this stride. Whole generations are, because a slot decides
/// where a script comes from.
pub(super) fn is_sampled(row: &EvaluationRow, stride: u32) -> bool {
    row.generation.is_multiple_of(stride)
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_support::storage::table::columns;

    #[test]
    fn a_long_table_gives_exact_sums_a_bounded_sample_and_every_row_that_matters() {
        let line = |id: u32| {
            let reference = if id == 77 { "unsat" } else { "skipped" };
            format!("{id},{},0,generated,,,sat,0.5,{reference},0,0,,,1,1,,,,true,,2,0,,1\n", id / 2)
        };
        let table =
            columns::<EvaluationRow>().join(",") + "\n" + &(0..1000).map(line).collect::<String>();
        let rows = csv::Reader::from_reader(table.as_bytes()).into_deserialize();
        let read = Evaluations::of(rows, &BTreeSet::from([999]), 100).expect("rows");
        let Sums { count, target_seconds, solver_seconds, charged_seconds, .. } = read.sums;
        assert_eq!(
            (count, target_seconds, solver_seconds, charged_seconds),
            (1000, 500.0, 2000.0, 1000.0)
        );
        let others: Vec<u32> = read
            .rows
            .iter()
            .filter(|row| !is_sampled(row, read.stride))
            .map(|row| row.id)
            .collect();
        assert_eq!((read.stride, read.rows.len(), others), (16, 66, vec![77, 999]));
    }
}
