//! Whether a known cause excuses a failure. Resemblance is not enough: the build in which that
//! cause was judged must fail on the same scripts.

use std::cell::{Cell, LazyCell};
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::builds::{Builds, Harm};
use super::oracle::correctness::FindingKind;
use super::oracle::prover::Prover;
use super::oracle::testimony::Testimony;
use crate::defects::cause::Identity;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

/// Scripts with their files; `None` if one cannot be read, and nothing can show that it is old.
pub(crate) type Scripts = Option<Vec<(PathBuf, Script)>>;

/// A defect, a finding or an unchecked suspect, with all scripts on which it has shown.
pub(crate) struct Failure<'a> {
    pub(crate) identity: Identity,
    harm: Harm,
    /// Most failures resemble nothing, and their scripts are never read.
    scripts: LazyCell<Scripts, Box<dyn FnOnce() -> Scripts + 'a>>,
    /// The position of the last script that has told the target from another solver.
    telling: Cell<Option<usize>>,
}

impl<'a> Failure<'a> {
    pub(crate) fn new(identity: Identity, harm: Harm, read: impl FnOnce() -> Scripts + 'a) -> Self {
        Failure { identity, harm, scripts: LazyCell::new(Box::new(read)), telling: Cell::new(None) }
    }

    fn holds_for_all(&self, is_shared: impl Fn(&Script) -> bool) -> bool {
        let Some(scripts) = &*self.scripts else { return false };

        let telling = scripts.iter().position(|(_, script)| !is_shared(script));
        self.telling.update(|last| last.max(telling));
        telling.is_none()
    }

    /// The script on which only the target has failed. A reduction can slip from a new fault to an
    /// old one, so that need not be the reduced script.
    pub(crate) fn find_telling_script(&self) -> Option<&Path> {
        let position = self.telling.get()?;
        Some(&self.scripts.as_ref()?[position].0)
    }
}

/// The runs that decide on an excuse.
#[derive(Clone, Copy)]
pub(crate) struct Trial<'a> {
    /// `None` if the target that has failed is no longer there.
    pub(crate) builds: Option<&'a Builds>,
    pub(crate) limit: Duration,
    pub(crate) interrupt: &'a Interrupt,
}

impl Trial<'_> {
    pub(crate) fn excuses(self, known: &Identity, failure: &Failure<'_>) -> bool {
        if !known.may_cover(&failure.identity) {
            return false;
        }

        let builds = self.builds.filter(|_| !failure.identity.is_of_reference);
        match builds.zip(known.build.as_ref()) {
            Some((builds, name)) if builds.find_earlier(name).is_some() => {
                failure.holds_for_all(|it| {
                    builds.is_old(name, it, failure.harm, self.limit, self.interrupt)
                })
            }
            _ => known.covers(&failure.identity),
        }
    }

    /// Whether a model settles a contradiction for the target: its own holds, or the reference's
    /// does not.
    pub(crate) fn clears_target(
        self,
        reference: &dyn Prover,
        script: &Script,
        kind: FindingKind,
    ) -> bool {
        let Some(builds) = self.builds else { return false };
        let hear = |prover: &dyn Prover| Testimony::of(prover, script, self.limit, self.interrupt);

        match kind {
            FindingKind::SolutionUnsoundness => {
                hear(builds.target()).is_ok_and(|it| it.proves_all())
            }
            FindingKind::RefutationUnsoundness => {
                // Of several queries, the wrong model may belong to another one.
                hear(reference).is_ok_and(|it| it.answers.len() <= 1 && it.model_is_wrong())
            }
            _ => false,
        }
    }

    /// Whether another solver fails on all its scripts too. A run that is stopped shows nothing.
    pub(crate) fn is_shared_by(self, other: &dyn Prover, failure: &Failure<'_>) -> bool {
        let Some(builds) = self.builds else { return false };
        failure.holds_for_all(|script| {
            let fails = builds.fails_too(other, script, failure.harm, self.limit, self.interrupt);
            fails.is_ok_and(|it| it)
        })
    }
}
