//! Which releases and builds of the target have a defect, as far as they were tried.

use serde::Deserialize;

use super::causes::Reported;
use crate::defects::matrix::Matrix;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::reports::CauseReport;
use crate::defects::store::views::REPORT_JSON;
use msf_support::storage::read_json;

/// Versions, or the names of builds that have none.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Releases {
    pub(super) affected: Vec<String>,
    pub(super) unaffected: Vec<String>,
    /// It answers the script, but not significantly more of its forms than the target does.
    pub(super) lucky: Option<String>,
}

impl Releases {
    /// From the run's two solvers, the search for the first bad version, and `triage --also`.
    pub(super) fn of(defect: &Reported<'_>) -> Self {
        #[derive(Default, Deserialize)]
        struct Report {
            versions: Option<Matrix>,
            comparison: Option<Comparison>,
            answer_verified: Option<bool>,
        }
        let report = read_json::<Report>(&defect.folder.join(REPORT_JSON)).ok().flatten();
        let Report { versions, comparison, answer_verified } = report.unwrap_or_default();
        let lucky = comparison.filter(Comparison::may_be_luck).map(|it| it.other);
        let (run, mut releases) = (defect.run, Releases { lucky, ..Releases::default() });
        let label = |role: &str, named: &str| {
            let recorded = run.environment.as_ref().and_then(|it| it.label(named, role).ok());
            recorded.unwrap_or_else(|| named.to_owned())
        };
        releases.note(&label("target", &run.config.target), true);
        // With further references, it is open which of them has answered.
        if run.config.has_versions() && run.config.further_references.is_empty() {
            releases.note(&label("reference", &run.config.reference), false);
        }
        defect.cause.into_iter().for_each(|cause| releases.note_beginning(cause));
        if let Some(matrix) = &versions {
            releases.note_matrix(matrix);
        }

        // A release whose answer nobody has verified may be wrong, and not unaffected.
        if answer_verified == Some(false) {
            releases.unaffected.clear();
        }
        releases
    }

    fn note_beginning(&mut self, cause: &CauseReport) {
        if let Some(culprit) = &cause.culprit {
            self.note(&culprit.first_bad, true);
            self.note(&culprit.last_good, false);
        }
        if let Some(onset) = &cause.onset {
            for version in onset.also_bad.iter().chain([&onset.bad]) {
                self.note(version.as_str(), true);
            }
            for version in onset.also_good.iter().chain([&onset.good]) {
                self.note(version.as_str(), false);
            }
        }
    }

    fn note_matrix(&mut self, matrix: &Matrix) {
        for (solver, cell) in
            matrix.rows.iter().take(1).flat_map(|row| matrix.solvers.iter().zip(&row.cells))
        {
            if let Some(is_affected) = cell.verdict.is_bad(matrix.measure) {
                self.note(solver, is_affected);
            }
        }
    }

    /// The first word on a release counts. A bare version is the same as a name with that version.
    fn note(&mut self, release: &str, is_affected: bool) {
        let is_same = |known: &String| {
            known == release
                || known.ends_with(&format!("@{release}"))
                || release.ends_with(&format!("@{known}"))
        };
        if !self.affected.iter().chain(&self.unaffected).chain(&self.lucky).any(is_same) {
            if is_affected { &mut self.affected } else { &mut self.unaffected }
                .push(release.to_owned());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_release_is_listed_once() {
        let onset = r#"{"onset":{"good":"5.4.2","bad":"5.5.0","also_good":["4.16.0"],"also_bad":["4.8.10"]}}"#;
        let mut releases = Releases::default();
        releases.note("z3@5.5.0", true);
        releases.note_beginning(&serde_json::from_str(onset).expect("a cause"));
        releases.note("z3@5.4.2", false);
        assert_eq!(releases.affected, ["z3@5.5.0", "4.8.10"]);
        assert_eq!(releases.unaffected, ["4.16.0", "5.4.2"]);
    }
}
