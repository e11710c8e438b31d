//! What makes a report better: other forms, other versions, hot lines and growth.

use super::Session;
use crate::defects::explain::{WhereTime, variants};
use crate::defects::matrix::{Matrix, Measure, Subject, Verdict};
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::store::entry::Entry;
use crate::defects::store::event::Explained;
use crate::defects::store::examine::{Error, Work};
use crate::solvers::solver::installed::Solver;

impl Session {
    /// Safe mode takes other procedures, so all other runs are made without it.
    fn fails_in_safe_mode(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<bool>, Error> {
        let Some(safe) = self.target.in_safe_mode() else { return Ok(None) };
        let (limit, script) = (self.limits.search_limit, entry.reported());
        let timed = safe
            .ask(&Question { script, seed: None, limit, check_model: false }, work.interrupt)?
            .timed;
        work.meter.add(&timed, false);
        Ok(Some(work.symptom.shows_in(&timed, None, limit)))
    }

    pub(super) fn explain(&self, entry: &Entry, work: &Work<'_>) -> Result<Explained, Error> {
        let (Session { target, pool, .. }, Work { meter, interrupt, .. }) = (self, work);
        let (script, limit) = (entry.reported(), self.limits.search_limit);
        let mut explained = entry.explained.as_deref().cloned().unwrap_or_default();
        if explained.variants.is_empty() {
            explained.variants =
                variants::run(script, target, self.short_limit(), pool, interrupt)?;
            explained.cures = self.cures(entry, work)?;
            explained.fails_in_safe_mode = self.fails_in_safe_mode(entry, work)?;
            explained.limit_seconds = self.short_limit().as_secs_f64();
            explained.variants.iter().for_each(|variant| meter.add(&variant.timed, false));
        }
        if !self.also.is_empty() {
            let provers: Vec<&dyn Prover> =
                self.also.iter().map(|prover| prover as &dyn Prover).collect();
            let subject =
                Subject { name: "reduced".to_owned(), script: script.clone(), assignment: None };
            let matrix = Matrix::of(
                &[subject],
                &provers,
                (Measure::Time, limit),
                pool,
                &|_, _, _| {},
                interrupt,
            );
            matrix
                .rows
                .iter()
                .flat_map(|row| &row.cells)
                .for_each(|cell| meter.charge(cell.seconds));
            let cells = matrix.rows.iter().flat_map(|row| &row.cells);
            let is_older = |it: &Solver| {
                it.is_version_of(target.solver()) && it.version <= target.solver().version
            };
            let good = self
                .also
                .iter()
                .zip(cells)
                .filter(|(it, cell)| cell.verdict == Verdict::Answers && is_older(it.solver()));
            let last =
                good.max_by_key(|(it, _)| &it.solver().version).filter(|_| !self.has_versions());
            if let Some(((last, cell), confirmed)) =
                last.zip(entry.judged.as_ref().and_then(|it| it.evidence()))
            {
                explained.comparison =
                    self.compared(script, confirmed, (last, cell.seconds), work)?;
            }
            explained.versions = Some(matrix).filter(|matrix| !matrix.rows.is_empty());
        }
        if let Some(explainer) = &self.explainer {
            let nearest = entry.reduced.as_ref().and_then(|reduced| reduced.nearest.as_ref());
            let place =
                explainer.where_time_goes(script, nearest.map(|nearest| &nearest.0), interrupt)?;
            if let WhereTime::Counted(hot) = &place {
                meter.charge(hot.slow.cpu_seconds + hot.fast.map_or(0.0, |run| run.cpu_seconds));
            }
            let reference = self.references.answering(script, limit, interrupt)?.prover();
            let growth = explainer.growth(script, target, reference, pool, interrupt)?;
            let points = growth.dimensions.iter().flat_map(|along| &along.points);
            points.for_each(|point| meter.charge(point.target.seconds + point.reference.seconds));
            (explained.where_time_goes, explained.growth) = (Some(place), Some(growth));
        }
        Ok(explained)
    }
}
