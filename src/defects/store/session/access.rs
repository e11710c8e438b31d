//! Gives an analysis access to the installed solvers.

use std::collections::BTreeSet;
use std::sync::OnceLock;
use std::time::Duration;

use parking_lot::Mutex;

use super::{Session, checksum};
use crate::defects::explain::{Change, Changes, Sampled};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::references::as_read;
use crate::defects::store::analysis::SolverAccess;
use crate::defects::store::examine::Work;
use crate::defects::store::simplification::{question, simplify};
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::TermId;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::settings::OptionChange;

/// A quick check gets the longest of: the limit divided by `QUICK_SHARE`, `TRIVIAL_FACTOR` times
/// what a trivial script takes, and `SHORTEST_QUICK`.
const QUICK_SHARE: u32 = 16;
const TRIVIAL_FACTOR: f64 = 5.0;
const SHORTEST_QUICK: Duration = Duration::from_millis(60);
/// The trivial script is run so often, because the first runs of a fork server are new processes.
const TRIVIAL_RUNS: u32 = 6;

/// What is measured once for a pair of solvers, when a step first needs it.
#[derive(Default)]
pub(super) struct Measured {
    changes: OnceLock<Option<Changes>>,
    options: OnceLock<Vec<OptionChange>>,
    quick_limit: OnceLock<Duration>,
    build: OnceLock<Option<String>>,
    /// Held by the job that measures, so that the others wait for its result.
    turn: Mutex<()>,
}

impl Measured {
    /// A measurement that was interrupted is not kept.
    fn get_or_measure<'a, T>(
        &self,
        cell: &'a OnceLock<T>,
        work: &Work<'_>,
        measure: impl FnOnce() -> Result<T, OracleError>,
    ) -> Result<&'a T, OracleError> {
        let _turn = self.turn.lock();
        if let Some(value) = cell.get() {
            return Ok(value);
        }

        let value = measure()?;
        if work.interrupt.is_set() {
            return Err(OracleError::Interrupted);
        }
        Ok(cell.get_or_init(|| value))
    }
}

fn as_provers(solvers: &[InstalledProver]) -> Vec<&dyn Prover> {
    solvers.iter().map(|it| it as &dyn Prover).collect()
}

impl SolverAccess for Session {
    fn target(&self) -> &dyn Prover {
        &self.target
    }

    fn reference(&self) -> &dyn Prover {
        self.references.named(self.references.name()).prover()
    }

    fn any_reference(&self) -> &dyn Prover {
        self.references.as_prover()
    }

    fn releases(&self) -> Vec<&dyn Prover> {
        as_provers(&self.between)
    }

    fn verifiers(&self) -> Vec<&dyn Prover> {
        as_provers(&self.verifiers)
    }

    fn target_build(&self, work: &Work<'_>) -> Result<Option<String>, OracleError> {
        if !self.target.solver().is_own_build() {
            return Ok(Some(self.target.version().to_owned()));
        }

        let measure = || {
            let file = self.target.screening(work.interrupt).solver().code_file(work.interrupt);
            let bytes = std::fs::read(file).unwrap_or_default();
            Ok(bytes.starts_with(b"\x7fELF").then(|| checksum(&bytes)))
        };
        self.measured.get_or_measure(&self.measured.build, work, measure).cloned()
    }

    fn option_changes(&self, work: &Work<'_>) -> Result<&[OptionChange], OracleError> {
        let target = self.target.solver();
        let Some(reference) = self.references.first().filter(|it| it.is_version_of(target)) else {
            return Ok(&[]);
        };

        let measure = || Ok(target.option_changes_since(reference, work.interrupt)?);
        Ok(self.measured.get_or_measure(&self.measured.options, work, measure)?)
    }

    fn quick_limit(&self, work: &Work<'_>) -> Result<Duration, OracleError> {
        let measure = || {
            let text = self.target.solver().profile.self_test.satisfiable();
            let trivial = parse(&text, "", &ParseOptions::default()).unwrap_or_default();
            let judge = self.judge(work).with_fork_servers().without_log();

            let mut least = f64::INFINITY;
            for _ in 0..TRIVIAL_RUNS {
                least = least.min(judge.run(&self.target, &trivial, self.limit())?.seconds());
            }
            let limit = Duration::from_secs_f64(TRIVIAL_FACTOR * least);
            Ok(limit.max(self.limit() / QUICK_SHARE).max(SHORTEST_QUICK))
        };
        self.measured.get_or_measure(&self.measured.quick_limit, work, measure).copied()
    }

    fn sample_target(
        &self,
        script: &Script,
        limit: Duration,
        work: &Work<'_>,
    ) -> Result<Sampled, OracleError> {
        let text = as_read(script, &self.target).text;
        self.sampler.sample(self.target.solver(), &text, limit, &work.meter, work.interrupt)
    }

    fn simplify(
        &self,
        script: &Script,
        terms: &[TermId],
        work: &Work<'_>,
    ) -> Result<Vec<Option<[String; 2]>>, OracleError> {
        let target = self.target.screening(work.interrupt).solver();
        let Some(reference) = self.references.screening(work.interrupt).first() else {
            return Ok(Vec::new());
        };

        let ours = simplify(target, script, terms, self.short_limit(), work)?;
        let theirs = simplify(reference, script, terms, self.short_limit(), work)?;
        Ok(ours.into_iter().zip(theirs).map(|(ours, theirs)| Some([ours?, theirs?])).collect())
    }

    fn changes_run(
        &self,
        script: &Script,
        terms: Option<&[TermId]>,
        limit: Duration,
        work: &Work<'_>,
    ) -> Result<BTreeSet<Change>, OracleError> {
        let target = self.target.solver();
        // With other options, the cause need not be in the code.
        let reference = self.references.first().filter(|it| it.spec.options == target.spec.options);
        let compare = || Ok(reference.and_then(|it| Changes::between(target, it, work.interrupt)));
        let changes = self.measured.get_or_measure(&self.measured.changes, work, compare)?;

        let text = match terms {
            Some(terms) => question(target, script, terms),
            None => text_for(script, target).ok(),
        };
        let Some((changes, text)) = changes.as_ref().zip(text) else { return Ok(BTreeSet::new()) };

        let (run, seconds) = changes.run_by(&text, limit, work.interrupt)?;
        work.meter.charge(seconds);
        Ok(run)
    }
}
