//! What keeps a failure from failing a check: a decision, or an earlier run that has reported it.

use std::path::{Path, PathBuf};

use super::fuzz::earlier::Earlier;
use super::input::read_script;
use crate::defects::builds::Harm;
use crate::defects::cause::Identity;
use crate::defects::decisions::{Decision, Decisions};
use crate::defects::excuse::{Failure, Scripts, Trial};
use crate::defects::hunt::outcome::{Defect, names};
use crate::defects::store::{Store, Suspect};

#[derive(Clone, Copy)]
pub(super) struct Excuses<'a> {
    pub(super) earlier: &'a Earlier,
    pub(super) decisions: &'a Decisions,
    pub(super) trial: Trial<'a>,
}

impl<'a> Excuses<'a> {
    pub(super) fn find_decision(self, failure: &Failure<'_>) -> Option<&'a Decision> {
        let mut standing = self.decisions.all().iter().filter(|it| !self.earlier.has_ended(it));
        standing.find(|it| self.trial.excuses(&it.cause, failure))
    }

    /// Whether an earlier night has reported this defect, and could not verify its answer either.
    pub(super) fn was_unverified(self, failure: &Failure<'_>) -> bool {
        self.earlier.unverified.iter().any(|it| self.trial.excuses(it, failure))
    }

    /// Only a finding is known in this way. A store leaves the known slow causes out by itself.
    pub(super) fn find_known(self, failure: &Failure<'_>) -> Option<&'a Identity> {
        self.earlier.list_unfixed_findings().find(|it| self.trial.excuses(it, failure))
    }
}

/// The findings of one run, triage or comparison, and whom they are about.
#[derive(Clone, Copy)]
pub(super) struct Hearings<'a> {
    /// The folder with `findings/`.
    pub(super) folder: &'a Path,
    /// It has the further scripts that have shown each finding.
    pub(super) store: Option<&'a Store>,
    pub(super) target: &'a String,
    pub(super) build: Option<&'a str>,
}

impl<'a> Hearings<'a> {
    pub(super) fn describe(self, finding: &'a Defect) -> Failure<'a> {
        let is_of_target = finding.solvers.contains(self.target);
        let mut identity =
            Identity::of_finding(finding).in_build(self.build.filter(|_| is_of_target));
        identity.is_of_reference = !is_of_target;

        Failure::new(identity, Harm::Wrong(finding.kind), move || {
            let folder = finding.folder(self.folder);
            let mut scripts =
                read_scripts([names::REDUCED, names::SCRIPT].map(|it| folder.join(it)))?;

            let suspects = self.store.into_iter().flat_map(|it| it.list_suspects_of(finding));
            let further = suspects.filter(|it| it.name != finding.seed);
            for suspect in further {
                scripts.push((self.locate(suspect), suspect.script().ok()?));
            }
            Some(scripts)
        })
    }

    /// The file of a run's suspect.
    fn locate(self, suspect: &Suspect) -> PathBuf {
        self.folder.with_file_name(&suspect.name)
    }
}

pub(super) fn read_scripts(files: impl IntoIterator<Item = PathBuf>) -> Scripts {
    let read = |file: PathBuf| read_script(&file).ok().map(|(script, _)| (file, script));
    files.into_iter().map(read).collect()
}
