//! What makes a report better: stacks, other forms, other versions and hot lines.

use std::path::Path;

use super::Session;
use crate::defects::explain::explainer::Explainer;
use crate::defects::explain::{
    Advice, LONGEST_SAMPLE, Location, MemoryGrowth, Query, WhereTime, variants,
};
use crate::defects::matrix::{Matrix, Measure, Subject, Verdict};
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::judge::thresholds::{SHORTEST_LIMIT, clearly_within};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::verification::are_independent;
use crate::defects::store::analysis::SolverAccess;
use crate::defects::store::entry::Entry;
use crate::defects::store::event::Explained;
use crate::defects::store::examine::{Error, Work};
use msf_smt::text::log::find_origin;
use msf_solvers::solver::installed::Solver;

impl Session {
    pub(super) fn find_location(&self, entry: &Entry, work: &Work<'_>) -> Result<Location, Error> {
        let Work { meter, interrupt, .. } = work;
        let script = entry.reported();
        let target = self.target.solver();

        let mut location = if entry.symptom().ends_early() {
            Location::of_giving_up(target)
        } else {
            let reference = self.references.first().unwrap_or(target);
            let limit = self.thresholds(work).short_limit().max(SHORTEST_LIMIT);
            Location::of(script, target, reference, &self.sampler, limit, meter, interrupt)?
        };
        location.add_counters(script, target, meter, interrupt)?;
        if let Some(run) = entry.confirmation().and_then(|it| it.target_runs().next()) {
            location.memory = MemoryGrowth::measure(script, &self.target, run, self.judge(work))?;
        }

        if let Some(signature) = entry.signature().filter(|it| !it.rewrites.is_empty()) {
            location.rewrites =
                self.analysis(work).show_rewrites(script, &signature.rewrites.operators)?;
        }

        let found = &entry.found;
        if self.is_users_input(entry) {
            let limit = self.thresholds(work).limit;
            let query = Query {
                script: &found.script.0,
                text: &found.text,
                start: find_origin(Path::new(&found.path)).1,
                target: &self.target,
                limit,
                timing_limit: self.thresholds(work).confirm_limit.max(limit),
                quick_limit: limit.min(LONGEST_SAMPLE.max(clearly_within(limit))),
                meter,
                judge: self.judge(work),
            };
            location.advice = Some(Advice::of(&query, None)?);
        }
        Ok(location)
    }

    /// Adds to a reduced script's explanation what this session can measure.
    pub(super) fn complete_explanation(
        &self,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Explained, Error> {
        let script = entry.reported();
        let mut explained = entry.explained.as_deref().cloned().unwrap_or_default();

        if explained.variants.is_empty() {
            let limit = self.thresholds(work).short_limit();
            explained.limit_seconds = limit.as_secs_f64();
            explained.variants =
                variants::run(script, &self.target, limit, work.threads, self.judge(work))?;
            explained.cures = self.find_cures(entry, work)?;
            explained.agreeing = self.name_cured_target(&explained.cures);
            explained.fails_in_safe_mode = self.fails_in_safe_mode(entry, work)?;
        }

        if !self.also.is_empty() {
            let matrix = self.run_other_versions(entry, work);
            explained.comparison = self.compare_with_last_good(&matrix, entry, work)?;
            explained.versions = Some(matrix).filter(|matrix| !matrix.rows.is_empty());
        }

        if let Some(explainer) = &self.explainer {
            explained.where_time_goes = Some(find_hot_lines(explainer, entry, work)?);
        }
        Ok(explained)
    }

    fn find_cures(&self, entry: &Entry, work: &Work<'_>) -> Result<Vec<String>, Error> {
        let Some(signature) = entry.signature() else { return Ok(Vec::new()) };
        let diagnosis = entry.diagnosis().filter(|_| entry.reports_smallest_form());

        let functions = entry.list_hot_functions();
        let analysis = self.analysis_of(entry, work);
        let cures = analysis.find_cures(entry.reported(), signature, &functions, diagnosis)?;
        Ok(analysis.check_cures_on_query(entry, cures)?)
    }

    /// The target under its first cure, if its answer is evidence for the reference's.
    pub(super) fn name_cured_target(&self, cures: &[String]) -> Option<String> {
        let cure = cures.first()?;
        are_independent(&self.target, self.any_reference())
            .then(|| format!("{} with {cure}", self.target.name()))
    }

    /// `None` if the target has no safe mode, or that refuses the script. Safe mode takes other
    /// procedures, so all other runs are made without it.
    fn fails_in_safe_mode(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<bool>, Error> {
        let Some(safe) = self.target.in_safe_mode() else { return Ok(None) };
        let limit = self.thresholds(work).limit;
        let timed = self.analysis(work).run(safe.as_ref(), entry.reported(), limit)?;
        if timed.answer.is_refusal() {
            return Ok(None);
        }
        Ok(Some(entry.symptom().shows_in(&timed, None, limit)))
    }

    /// Whether a version of `--also` has not run the script yet.
    pub(super) fn lacks_other_versions(&self, entry: &Entry) -> bool {
        let versions = entry.explained.as_ref().and_then(|it| it.versions.as_ref());
        let asked = versions.map_or(&[][..], |matrix| &matrix.solvers);
        self.also.iter().any(|prover| asked.iter().all(|name| name != prover.name()))
    }

    /// A growth defect runs at its last size, with the limit that the target misses there.
    pub(super) fn run_other_versions(&self, entry: &Entry, work: &Work<'_>) -> Matrix {
        let provers: Vec<&dyn Prover> = self.also.iter().map(|it| it as &dyn Prover).collect();
        let script = entry.failing().into_owned();
        let subject = Subject { name: "reduced".to_owned(), script, assignment: None };

        let measure = (Measure::Time, self.test_limit_of(entry).unwrap_or_else(|| self.limit()));
        let matrix =
            Matrix::of(&[subject], &provers, measure, work.threads, &|_, _, _| {}, work.interrupt);
        for cell in matrix.rows.iter().flat_map(|row| &row.cells) {
            work.meter.charge(cell.seconds);
        }
        matrix
    }

    /// Tests for luck against the last version of `--also` that answers, unless the reference has
    /// served for that.
    fn compare_with_last_good(
        &self,
        matrix: &Matrix,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Option<Comparison>, Error> {
        if self.setting.has_versions {
            return Ok(None);
        }

        let target = self.target.solver();
        let is_older = |it: &Solver| it.is_version_of(target) && it.version <= target.version;
        let results = self.also.iter().zip(matrix.rows.iter().flat_map(|row| &row.cells));
        let last_good = results
            .filter(|(it, cell)| cell.verdict == Verdict::Answers && is_older(it.solver()))
            .max_by_key(|(it, _)| &it.solver().version);

        let Some(((version, cell), confirmed)) = last_good.zip(entry.confirmation()) else {
            return Ok(None);
        };
        Ok(self.compare_with(version, cell.seconds, entry.reported(), confirmed, work)?)
    }
}

fn find_hot_lines(
    explainer: &Explainer,
    entry: &Entry,
    work: &Work<'_>,
) -> Result<WhereTime, Error> {
    let nearest = entry.reduced.as_ref().and_then(|reduced| reduced.nearest.as_ref());

    let place =
        explainer.where_time_goes(entry.reported(), nearest.map(|it| &it.0), work.interrupt)?;
    if let WhereTime::Counted(hot) = &place {
        work.meter.charge(hot.slow.cpu_seconds + hot.fast.map_or(0.0, |run| run.cpu_seconds));
    }
    Ok(place)
}
