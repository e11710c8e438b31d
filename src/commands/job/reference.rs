//! Finds a reference for a user who has named none: the first installed solver that is quick.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::stuck_query;
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use crate::defects::oracle::judge::thresholds::SHORTEST_RUN;
use crate::defects::oracle::judge::{Judge, RunLog};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::provision::{
    Cache, find, find_working, installed_releases, known_profiles,
};
use msf_support::note;
use msf_support::number::counted;
use msf_support::order::Order;

/// The paper's reference, which is tried first.
const DEFAULT: &str = "cvc4";
/// The solvers whose installed releases are tried, beside those of the target.
const OTHERS: [&str; 6] = ["z3", "cvc5", "bitwuzla", "yices", "boolector", "cvc4"];
/// Slow scripts of a folder by which a reference is chosen.
const SAMPLED_SCRIPTS: usize = 4;

/// A search gets this much CPU time whatever the budget, so that it tries some solver.
const LEAST_BUDGET: Duration = Duration::from_secs(1);

pub(crate) fn default_reference() -> SolverSpec {
    SolverSpec { name: DEFAULT.to_owned(), version: None, options: Vec::new() }
}

pub(crate) struct ReferenceSearch<'a> {
    pub(crate) target: &'a SolverSpec,
    /// CPU time in which the target fails to answer.
    pub(crate) limit: Duration,
    /// CPU time in which a reference must answer.
    pub(crate) reference_limit: Duration,
    /// CPU time of all runs.
    pub(crate) budget: Option<Duration>,
    pub(crate) profiles: Option<&'a Path>,
    pub(crate) interrupt: &'a Interrupt,
}

impl ReferenceSearch<'_> {
    /// The first solver that answers half of the slow ones among these scripts, or else most. If
    /// none answers any, it is the target, because a solver in both roles stands for no reference.
    /// It comes with the CPU time of the search.
    pub(crate) fn choose(
        &self,
        scripts: impl IntoIterator<Item = Script>,
    ) -> anyhow::Result<(SolverSpec, Duration)> {
        let cache = Cache::locate()?;
        let profiles = known_profiles(self.profiles, &cache)?;
        let target =
            InstalledProver::new(find_working(self.target, &profiles, &cache, self.interrupt)?);

        let budget = self.budget.map(|budget| budget.max(LEAST_BUDGET));
        let halt = self.interrupt.with_budget(budget);
        let log = RunLog::default();
        let judge = Judge::new(&halt).with_log(&log);

        // The target's runs leave half of the budget to the other solvers.
        let share = budget.map_or(self.limit, |budget| budget / (2 * SAMPLED_SCRIPTS as u32));
        let scripts = self.sample(scripts, &target, self.limit.min(share), judge)?;

        let mut tried = BTreeSet::new();
        let mut best = None;
        let mut most = 0;
        for (solver, limit) in self.list_attempts(target.solver(), &profiles, &cache) {
            let solver = InstalledProver::new(solver);
            let answered = count_answered(&solver, &scripts, limit, judge)?;

            tried.insert(solver.name().to_owned());
            if answered > most {
                most = answered;
                best = Some(solver);
            }
            if 2 * most >= scripts.len() || halt.is_set() {
                break;
            }
        }
        if self.interrupt.is_set() {
            return Err(OracleError::Interrupted.into());
        }

        let Some(best) = best else {
            let tried = counted(tried.len(), "installed solver");
            note::once(&if halt.is_set() {
                "there is no reference: --budget ended the search for one".to_owned()
            } else {
                format!("there is no reference: of {tried} that were tried, none is quick")
            });
            return Ok((self.target.clone(), halt.spent()));
        };
        note::once(&format!("{} is the reference, because it is quick", best.name()));
        Ok((best.solver().spec.clone(), halt.spent()))
    }

    /// The first few scripts that the target does not answer at once; else the last script. Each
    /// ends with the query in which the target is stuck.
    fn sample(
        &self,
        scripts: impl IntoIterator<Item = Script>,
        target: &InstalledProver,
        limit: Duration,
        judge: Judge<'_>,
    ) -> Result<Vec<Script>, OracleError> {
        let mut scripts = scripts.into_iter().peekable();
        let mut sample = Vec::new();

        while sample.len() < SAMPLED_SCRIPTS
            && let Some(script) = scripts.next()
        {
            let is_last = scripts.peek().is_none()
                || judge.interrupt.spent() >= limit * SAMPLED_SCRIPTS as u32;
            let one = std::slice::from_ref(&script);
            if (is_last && sample.is_empty())
                || count_answered(target, one, self.short_limit().min(limit), judge)? == 0
            {
                let stuck = stuck_query(&script, target, target, limit, judge)?;
                sample.push(stuck.map_or(script, |(_, cut)| cut));
            }
            if is_last {
                break;
            }
        }
        Ok(sample)
    }

    fn short_limit(&self) -> Duration {
        self.limit / REFERENCE_SHARE
    }

    /// A user may have dozens of releases. So all get a short run, and only the first of each
    /// solver gets the whole time. The target's newer releases count as another solver.
    fn list_attempts(
        &self,
        target: &Solver,
        profiles: &Profiles,
        cache: &Cache,
    ) -> Vec<(Solver, Duration)> {
        let releases = list_releases(target, profiles, cache);
        let mut seen = BTreeSet::new();
        let is_first = |it: &&Solver| seen.insert((it.spec.name.clone(), is_newer(it, target)));
        let firsts: Vec<Solver> = releases.iter().filter(is_first).cloned().collect();
        // A solver needs some time to start.
        let short_limit = self.short_limit().max(SHORTEST_RUN.min(self.reference_limit));

        let default = find(&default_reference(), profiles, cache).ok();
        let mut attempts = Vec::from_iter(default.map(|it| (it, self.reference_limit)));
        attempts.extend(releases.into_iter().map(|it| (it, short_limit)));
        attempts.extend(firsts.into_iter().map(|it| (it, self.reference_limit)));

        attempts.retain(|(solver, _)| !solver.is_same_as(target));
        attempts
    }
}

/// Only the last query of a script counts, and only the scripts before an interrupt.
fn count_answered(
    solver: &InstalledProver,
    scripts: &[Script],
    limit: Duration,
    judge: Judge<'_>,
) -> Result<usize, OracleError> {
    let mut answered = 0;
    for script in scripts {
        let last = match judge.run(solver, script, limit) {
            Err(OracleError::Interrupted) => break,
            run => run?.answers().pop(),
        };
        answered += usize::from(last.is_some_and(|it| it.is_solved()));
    }
    Ok(answered)
}

/// The target's older releases come first, because they show a regression. Then come its newer
/// ones, and then other solvers. Within each group, the newest is first.
fn list_releases(target: &Solver, profiles: &Profiles, cache: &Cache) -> Vec<Solver> {
    let own_name = Some(target.spec.name.as_str()).filter(|it| !OTHERS.contains(it));
    let names = own_name.filter(|_| !target.spec.is_path()).into_iter().chain(OTHERS);

    let mut releases: Vec<Solver> =
        names.flat_map(|name| installed_releases(name, profiles, cache)).collect();
    for release in releases.iter_mut().filter(|it| it.is_version_of(target)) {
        release.spec.options = target.spec.arguments().cloned().collect();
    }
    releases.retain(|it| !it.is_same_as(target));

    releases.order_by_key(|it| (Reverse(it.is_version_of(target)), is_newer(it, target)));
    releases
}

fn is_newer(solver: &Solver, target: &Solver) -> bool {
    solver.is_version_of(target) && solver.version > target.version
}
