//! The columns of an experiment with a census.

use super::column::Column;
use crate::experiments::{Census, Searches};

/// None without a census.
pub(super) fn columns(searches: &Searches) -> Vec<Column> {
    let Some(settings) = &searches.census else { return Vec::new() };
    let mut columns = vec![
        Column::of_census("causes_kept", "Causes kept".into(), Census::causes_kept),
        Column::of_census("causes_found", "Causes found".into(), |it| it.causes.len()),
    ];
    if let Some(release) = &settings.before {
        let heading = format!("Timeouts of {release}");
        columns.push(Column::of_census("timeouts_before", heading, |it| it.timeouts_before.len()));
    }
    if let Some(release) = &settings.after {
        let heading = format!("Timeouts of {release}");
        columns.push(Column::of_census("timeouts_after", heading, |it| it.timeouts_after.len()));
    }
    columns
}
