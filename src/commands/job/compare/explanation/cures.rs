//! Tries the target's other procedures on each lost or slower query.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;

use super::Progress;
use crate::commands::job::compare::queries;
use crate::commands::job::compare::rounds::Rounds;
use crate::commands::job::compare::solvers::Build;
use crate::commands::job::users_script::Reader;
use crate::defects::compare::{Compared, Cure, Pair, Row, Run, Verdict};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::judge::thresholds::slower_than;
use crate::defects::oracle::judge::whole::run_whole;
use crate::defects::oracle::procedures::other_procedures;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::alone;
use crate::defects::oracle::theory::Theory;
use crate::defects::oracle::verification::are_independent;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;
use msf_support::parallel;

/// How quick a cure must be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Speed {
    /// The target is not slower than the reference. These runs are short.
    OfReference,
    /// It answers a lost query within the limit.
    WithinLimit,
}

pub(super) fn find(
    compared: &mut Compared,
    rounds: &Rounds<'_>,
    builds: &Pair<Build>,
    speed: Speed,
    halt: &Interrupt,
) -> anyhow::Result<Progress> {
    let specs = rounds.request.solvers.both().map(Clone::clone);
    let search = Search {
        rounds,
        target: &builds.target,
        speed,
        are_independent: are_independent(&builds.target.prover, &builds.reference.prover),
        reader: Reader::new(&specs, rounds.request.profiles.as_deref(), halt),
        judge: Judge::new(halt).with_log(&*rounds.folder.log.runs),
        builds: Mutex::default(),
    };

    let mut rows: Vec<&mut Row> = compared.queries.iter_mut().collect();
    rows.retain(|row| search.needs_cure(row));
    // Only a few logs stay in memory, so the scripts of one must follow each other.
    rows.order_by(|one, other| one.file.cmp(&other.file));

    let result =
        rounds.pool.install(|| parallel::try_map(rows, |row| search.try_all(row)).map(drop));
    rounds.folder.log.save()?;

    match result {
        Ok(()) => Ok(Progress::Finished),
        Err(OracleError::Interrupted) => Ok(Progress::Cut),
        Err(error) => Err(error.into()),
    }
}

struct Search<'a> {
    rounds: &'a Rounds<'a>,
    target: &'a Build,
    speed: Speed,
    /// Whether the target's answer is evidence for the reference's.
    are_independent: bool,
    reader: Reader<'a>,
    judge: Judge<'a>,
    /// The target with each option that was tried.
    builds: Mutex<HashMap<&'static str, Arc<Build>>>,
}

impl Search<'_> {
    fn needs_cure(&self, row: &Row) -> bool {
        let verdict = row.outcome.verdict;
        let is_loss = match self.speed {
            Speed::OfReference => verdict.is_loss(),
            Speed::WithinLimit => verdict == Verdict::Lost,
        };
        is_loss && !row.known && row.cure.is_none()
    }

    fn try_all(&self, row: &mut Row) -> Result<(), OracleError> {
        let Some(Pair { target, reference }) = &row.outcome.runs else { return Ok(()) };
        // The triage reports a file that has changed since its verdict.
        let Ok(query) = queries::load(&row.file, &self.reader) else { return Ok(()) };

        let last = query.script.queries().count().saturating_sub(1);
        let lost = target.list_missing(reference).next().unwrap_or(last);
        let theory = Theory::of(&alone(&query.script, lost));
        let limit = self.choose_limit(reference);

        for option in other_procedures(self.target.prover.family(), theory) {
            let build = self.build_with(option);
            let run = run_whole(self.judge, &build.prover, &query.script, Form::ORIGINAL, limit)?;
            let run = Run::from(&run);

            if run.solves_as_much_as(reference) && !run.contradicts(reference) {
                let cure = Cure { option: option.to_owned(), run };
                row.add_cure(cure, self.are_independent);
                break;
            }
        }
        Ok(())
    }

    fn choose_limit(&self, reference: &Run) -> Duration {
        let limit = self.rounds.request.limit;
        match self.speed {
            Speed::OfReference => slower_than(reference.seconds()).min(limit),
            Speed::WithinLimit => limit,
        }
    }

    fn build_with(&self, option: &'static str) -> Arc<Build> {
        let add = || {
            let build = self.target.with_option(option, self.judge.interrupt);
            self.rounds.folder.log.add_build(&build.prover, &build.identity);
            Arc::new(build)
        };
        Arc::clone(self.builds.lock().entry(option).or_insert_with(add))
    }
}
