//! Runs all queries in rounds of rising limits, on all jobs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use sha2::{Digest, Sha256};

use super::folder::Folder;
use super::queries::Query;
use super::solvers::Build;
use super::{CompareRequest, queries};
use crate::commands::console::Console;
use crate::commands::job::users_script::Reader;
use crate::defects::compare::{Checker, Compared, Comparer, Outcome, Pair, Round, Row, Verdict};
use crate::defects::matrix::LeftOut;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::results::CheckedResults;
use crate::defects::oracle::role::Role;
use crate::defects::results::ScriptFile;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::digest::half_of;
use msf_support::isolate::isolated;
use msf_support::note;
use msf_support::order::Order;
use msf_support::parallel;

/// The verdicts so far are reported after this time, and then whenever it has grown by the factor.
const FIRST_REPORT: Duration = Duration::from_secs(15);
const REPORT_FACTOR: u32 = 3;
/// Skipped files that are named as they come. The page names all.
const MOST_WARNINGS: usize = 10;

pub(super) struct Rounds<'a> {
    pub(super) request: &'a CompareRequest,
    pub(super) files: &'a [ScriptFile],
    pub(super) folder: &'a Folder,
    /// The other installed solvers, which verify answers.
    pub(super) helpers: &'a [InstalledProver],
    pub(super) pool: &'a rayon::ThreadPool,
    pub(super) console: &'a Console,
    pub(super) compares_rates: bool,
    /// The names of the queries with which each round begins.
    pub(super) urgent: &'a BTreeSet<String>,
}

/// What a round has made of one file.
enum Step {
    Judged(Box<Row>),
    Skipped(String),
    Interrupted,
}

/// Gets the state of a comparison that is not finished.
type OnProgress<'a> = &'a (dyn Fn(&mut Compared) -> anyhow::Result<()> + Sync);

/// The verdicts so far.
struct State<'a> {
    solvers: Pair<&'a str>,
    limit: Duration,
    /// By the place of their files.
    rows: BTreeMap<usize, Row>,
    left_out: BTreeMap<usize, LeftOut>,
    began: Instant,
    report_after: Duration,
}

impl State<'_> {
    fn take_in(&mut self, place: usize, step: Step) {
        match step {
            Step::Judged(row) => drop(self.rows.insert(place, *row)),
            Step::Skipped(reason) => {
                if self.left_out.len() < MOST_WARNINGS {
                    note::warn_once(&format!("skipped {reason}"));
                }
                let name = self.rows.remove(&place).map_or_default(|row| row.name);
                self.left_out.insert(place, LeftOut { name, reason });
            }
            Step::Interrupted => {}
        }
    }

    /// Files that only one solver has finished come first, because they are the likely differences.
    fn list_unsettled(&self) -> Vec<usize> {
        let unsettled = |(_, row): &(&usize, &Row)| row.outcome.verdict == Verdict::Unsettled;
        let mut places: Vec<usize> = self.rows.iter().filter(unsettled).map(|it| *it.0).collect();
        places.order_by_key(|place| !self.rows[place].outcome.is_one_sided());
        places
    }

    fn summarise(&self) -> Compared {
        let rows = self.rows.values().cloned().collect();
        Compared::new(self.solvers, self.limit, rows, self.left_out.values().cloned().collect())
    }

    fn summarise_if_due(&mut self) -> Option<Compared> {
        let elapsed = self.began.elapsed();
        if elapsed < self.report_after {
            return None;
        }
        self.report_after = REPORT_FACTOR * elapsed;
        Some(self.summarise())
    }
}

impl Rounds<'_> {
    /// After an interrupt, the result has what is settled.
    pub(super) fn compare(
        &self,
        builds: Pair<&Build>,
        on_progress: OnProgress<'_>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Compared> {
        let limit = self.request.limit;
        let log = &self.folder.log;
        for build in builds.both() {
            log.add_build(&build.prover, &build.identity);
        }

        let solvers = builds.map(|build| &build.prover as &dyn Prover);
        let judge = Judge::new(interrupt).with_log(&*log.runs);
        let comparer = Comparer { solvers, limit, judge, compares_rates: self.compares_rates };
        let specs = self.request.solvers.both().map(Clone::clone);
        let reader = Reader::new(&specs, self.request.profiles.as_deref(), interrupt);

        let state = Mutex::new(State {
            solvers: builds.map(|build| build.prover.name()),
            limit,
            rows: (0..self.files.len()).map(|place| (place, self.make_blank_row(place))).collect(),
            left_out: BTreeMap::new(),
            began: Instant::now(),
            report_after: FIRST_REPORT,
        });
        let lock = || state.lock();

        for round in Round::list_up_to(limit) {
            let mut places = lock().list_unsettled();
            places.order_by_key(|&place| !self.urgent.contains(&self.files[place].name));

            let done = AtomicUsize::new(0);
            let run = |&place: &usize| {
                let step = self.judge_file(place, round, &comparer, builds, &reader)?;
                lock().take_in(place, step);
                log.save_if_due()?;

                let done = done.fetch_add(1, Ordering::Relaxed) + 1;
                self.console.status(&format!("{round}: {done} of {} done", places.len()));
                let so_far = lock().summarise_if_due();
                so_far.map_or(Ok(()), |mut it| on_progress(&mut it))
            };

            let result = self.pool.install(|| parallel::try_map(places.iter(), run));
            log.save()?;
            result?;
        }
        Ok(lock().summarise())
    }

    fn judge_file(
        &self,
        place: usize,
        round: Round,
        comparer: &Comparer<'_>,
        builds: Pair<&Build>,
        reader: &Reader<'_>,
    ) -> anyhow::Result<Step> {
        if comparer.judge.interrupt.is_set() {
            return Ok(Step::Interrupted);
        }

        let file = &self.files[place];
        let is_last_round = round == Round::Timing(comparer.limit);
        let work = || {
            let query = match queries::load(&file.best(), reader) {
                Ok(query) => query,
                Err(_) if comparer.judge.interrupt.is_set() => return Ok(Step::Interrupted),
                Err(error) => return Ok(Step::Skipped(format!("{error:#}"))),
            };
            let compared = comparer.compare(&query.script, round);
            let check = |outcome: Outcome| match outcome.verdict {
                Verdict::Unsettled if !is_last_round => Ok(outcome),
                _ => self.check(outcome, &query, comparer, builds),
            };
            let mut outcome = match compared.and_then(check) {
                Err(OracleError::Interrupted) => return Ok(Step::Interrupted),
                outcome => outcome?,
            };
            let names = comparer.solvers.both().map(|it| it.name());
            let public_detail =
                outcome.may_quote().then(|| query.blank_words(&outcome.detail, names));
            query.complete(&mut outcome, &file.best());

            let regression = outcome.is_regression();
            let known = regression && self.folder.known.has(&query.digest, outcome.verdict);
            let row = Row {
                digest: query.digest,
                outcome,
                regression,
                known,
                public_detail,
                ..self.make_blank_row(place)
            };
            Ok(Step::Judged(Box::new(row)))
        };

        isolated(work).unwrap_or_else(|message| {
            let path = file.path.display();
            Ok(Step::Skipped(format!("{path}: internal error, please report it: {message}")))
        })
    }

    /// Checks the models, the optima and an answer that only one solver gives, unless the folder has
    /// those checks.
    fn check(
        &self,
        mut outcome: Outcome,
        query: &Query,
        comparer: &Comparer<'_>,
        builds: Pair<&Build>,
    ) -> Result<Outcome, OracleError> {
        let Some(runs) = outcome.runs.clone() else { return Ok(outcome) };
        let Comparer { solvers, limit, judge, .. } = *comparer;
        let helpers: Vec<&dyn Prover> = self.helpers.iter().map(|it| it as &dyn Prover).collect();
        let names: Vec<&str> = helpers.iter().map(|it| it.name()).collect();
        let identities = builds.both().map(|it| &it.identity);
        let of = format!("{} {identities:?} {names:?} {limit:?}", query.digest);

        let log = &self.folder.log;
        let checker = Checker { solvers, helpers: &helpers, limit, interrupt: judge.interrupt };
        if outcome.needs_check() {
            if let Some(check) = log.find_check(&of) {
                outcome.apply_check(check);
            } else if let Some(check) = checker.check(&query.script, &outcome)? {
                log.add_check(of.clone(), check.clone());
                outcome.apply_check(check);
            }
        }

        let check_results = |role: Role| {
            let answers = runs.get(role).list_answers();
            if !answers.contains(&Answer::Sat) {
                return Ok(CheckedResults::default());
            }

            let answers = half_of(Sha256::new_with_prefix(format!("{answers:?}")));
            let of = format!(
                "{} {} {names:?} {limit:?} {answers}",
                query.digest,
                builds.get(role).identity
            );
            let check = || checker.check_results(&query.script, role, runs.get(role));
            log.find_results(&of)
                .map_or_else(|| check().inspect(|it| log.add_results(of, it.clone())), Ok)
        };
        let (target, reference) =
            rayon::join(|| check_results(Role::Target), || check_results(Role::Reference));

        outcome.apply_results(
            &Pair { target: target?, reference: reference? },
            solvers.map(|it| it.name()),
        );
        Ok(outcome)
    }

    fn make_blank_row(&self, place: usize) -> Row {
        let name = self.files[place].name.clone();
        let file = self.files[place].best();
        Row { number: place + 1, name, path: file.display().to_string(), file, ..Row::default() }
    }
}
