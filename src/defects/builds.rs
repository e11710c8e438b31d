//! Earlier builds of the target, and whether they fail on a script too.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use parking_lot::Mutex;

use super::oracle::OracleError;
use super::oracle::correctness::FindingKind;
use super::oracle::judge::Judge;
use super::oracle::judge::thresholds::still_slower_than;
use super::oracle::prover::{InstalledProver, Prover};
use super::oracle::testimony::Testimony;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::provision::{Cache, find_build, name_build};
use msf_support::note;

/// How the target fails on a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Harm {
    /// It is slow, or gives up.
    Slow,
    Wrong(FindingKind),
}

/// A target that has builds: an installed solver, or a test's scripted one.
pub(crate) trait Built: Prover + Send {
    /// `None` of a wrapper script.
    fn name_build(&self) -> Option<String>;

    /// `None` if that build is not kept.
    fn open_build(&self, name: &str) -> Option<Arc<dyn Built>>;
}

impl Built for InstalledProver {
    fn name_build(&self) -> Option<String> {
        name_build(self.solver())
    }

    fn open_build(&self, name: &str) -> Option<Arc<dyn Built>> {
        let cache = Cache::locate().ok()?;
        let Some(build) = find_build(name, self.solver(), &cache) else {
            note::once(&format!(
                "{} lacks the build in which a known cause was judged, so only clues tell it from \
                 new ones: keep its targets/ between nights",
                cache.folder().display()
            ));
            return None;
        };
        Some(Arc::new(InstalledProver::new(build)))
    }
}

/// The target, and those of its earlier builds that the cache has.
pub(crate) struct Builds {
    target: Box<dyn Built>,
    own_name: OnceLock<Option<String>>,
    earlier: Mutex<HashMap<String, Option<Arc<dyn Built>>>>,
    /// Many known causes have one build, and a triage writes its list often.
    results: Mutex<HashMap<(String, u128, Harm), bool>>,
}

impl Builds {
    pub(crate) fn of(target: impl Built + 'static) -> Self {
        Builds {
            target: Box::new(target),
            own_name: OnceLock::new(),
            earlier: Mutex::default(),
            results: Mutex::default(),
        }
    }

    pub(crate) fn target(&self) -> &dyn Prover {
        &*self.target
    }

    /// The name of the target's build; `None` of a wrapper script.
    pub(crate) fn name_own(&self) -> Option<&str> {
        self.own_name.get_or_init(|| self.target.name_build()).as_deref()
    }

    /// The build of this name, unless it is the target's own or the cache lacks it.
    pub(crate) fn find_earlier(&self, name: &str) -> Option<Arc<dyn Built>> {
        let open = || (self.name_own() != Some(name)).then(|| self.target.open_build(name))?;
        self.earlier.lock().entry(name.to_owned()).or_insert_with(open).clone()
    }

    /// Whether the earlier build of this name fails on a script too. A run that is stopped shows
    /// nothing.
    pub(super) fn is_old(
        &self,
        name: &str,
        script: &Script,
        harm: Harm,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> bool {
        let key = (name.to_owned(), canonical_hash(script), harm);
        if let Some(&fails) = self.results.lock().get(&key) {
            return fails;
        }

        let Some(earlier) = self.find_earlier(name) else { return false };
        let fails = self.fails_too(&*earlier, script, harm, limit, interrupt);
        fails.inspect(|&it| _ = self.results.lock().insert(key, it)).unwrap_or(false)
    }

    /// Whether another solver does as badly on a script as the target.
    pub(crate) fn fails_too(
        &self,
        other: &dyn Prover,
        script: &Script,
        harm: Harm,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<bool, OracleError> {
        let hear = |prover: &dyn Prover| Testimony::of(prover, script, limit, interrupt);

        match harm {
            Harm::Wrong(FindingKind::Crash) => Ok(hear(other)?.crash().is_some()),
            Harm::Wrong(kind) => {
                // The target may be right this time, and two right answers are no shared fault.
                let theirs = hear(other)?;
                let says = |answer| theirs.answers.iter().any(|it| it == answer);
                let may_be_wrong = match kind {
                    FindingKind::InvalidModel => theirs.model_is_wrong(),
                    FindingKind::RefutationUnsoundness => says("unsat"),
                    FindingKind::Disagreement | FindingKind::WrongOptimum => true,
                    _ => says("sat") && !theirs.proves_all(),
                };
                Ok(may_be_wrong && theirs.symptom() == hear(self.target())?.symptom())
            }
            Harm::Slow => {
                let judge = Judge::new(interrupt);
                let theirs = judge.run(other, script, limit)?;
                if !theirs.is_solved() {
                    return Ok(!theirs.is_refused());
                }

                // Both may be near the limit, on either side of it.
                let longer = still_slower_than(theirs.seconds());
                Ok(judge.run(self.target(), script, longer)?.is_solved())
            }
        }
    }
}
