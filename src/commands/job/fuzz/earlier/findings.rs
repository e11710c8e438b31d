//! The wrong answers, invalid models and crashes of the runs that `--known` names.

use std::collections::BTreeMap;
use std::path::Path;

use super::Earlier;
use crate::commands::job::guard::suite::test_of_finding;
use crate::commands::job::recorded::read_labels;
use crate::defects::cause::Identity;
use crate::defects::guard::recheck::{FindingTest, KnownDefect, Retest};
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::store::Store;
use crate::defects::store::import::Standing;
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::{names, read_json};

/// Where findings come from.
struct Source<'a> {
    /// The run, triage or hunt.
    path: &'a Path,
    /// The folder with `findings/`.
    hunt: &'a Path,
    /// A hunt has no target, so all its solvers count as one.
    target: Option<&'a String>,
    standing: &'a Standing,
}

impl Earlier {
    pub(super) fn add_findings_of_run(
        &mut self,
        path: &Path,
        standing: &Standing,
    ) -> anyhow::Result<()> {
        let [target, _] = read_labels(path)?;
        self.add_findings(&Source {
            path,
            hunt: &path.join(names::HUNT),
            target: Some(&target),
            standing,
        })
    }

    pub(super) fn add_findings_of_triage(&mut self, path: &Path) -> anyhow::Result<()> {
        let hunt = &path.join(names::HUNT);
        let store = hunt.is_dir().then(|| Store::read(path)).transpose()?.flatten();
        let target = store.as_ref().map(|it| &it.setting().conditions.target);
        self.add_findings(&Source { path, hunt, target, standing: &Standing::default() })
    }

    pub(super) fn add_findings_of_hunt(&mut self, path: &Path) -> anyhow::Result<()> {
        self.add_findings(&Source {
            path,
            hunt: path,
            target: None,
            standing: &Standing::default(),
        })
    }

    fn add_findings(&mut self, source: &Source<'_>) -> anyhow::Result<()> {
        let outcome =
            read_json::<Outcome>(&source.hunt.join(hunt_names::HUNT))?.unwrap_or_default();
        for finding in outcome.defects.iter().filter(|it| it.kind.is_wrong()) {
            self.add_finding(finding, source);
        }
        Ok(())
    }

    fn add_finding(&mut self, finding: &Defect, source: &Source<'_>) {
        if source.target.is_some_and(|it| !finding.solvers.contains(it)) {
            let mut identity = Identity::of_finding(finding);
            identity.is_of_reference = true;
            self.of_references.insert(identity);
            return;
        }

        let folder = finding.folder(source.hunt);
        let Some((mut identity, cause)) = Identity::read_titled(&folder) else { return };
        identity.is_of_reference = false;

        let number = format!("finding {}", finding.number);
        let name = format!("{number} of {}", source.path.display());
        let known = KnownDefect {
            cause,
            identity: Some(identity),
            was_no_regression: finding.once || !source.standing.has_reported(&number),
            ..KnownDefect::default()
        };

        // A second run may not show it, which must not count as its fix.
        if !finding.once {
            self.folders.insert(name.clone(), folder);
        }
        self.add_defect(name, known);
    }

    /// Tries the findings about the target's program.
    pub(super) fn recheck_findings(
        &mut self,
        before: &BTreeMap<String, KnownDefect>,
        solvers: &dyn Retest,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let target = solvers.builds().target().name().to_owned();
        let is_about_target = |it: &KnownDefect| {
            it.is_finding() && it.identity.as_ref().is_some_and(|it| it.is_about(&target))
        };

        for (name, finding) in before.iter().filter(|(_, it)| is_about_target(it)) {
            let read = || test_of_finding(self.folders.get(name)?, interrupt).ok()?;
            let test = finding.test.clone().or_else(|| read().map(FindingTest::from));

            // Without its script, nobody would notice its fix and its return.
            if test.is_some() || finding.was_no_regression {
                let mut finding = KnownDefect { test, ..finding.clone() };
                finding.recheck_finding(solvers, interrupt)?;
                self.defects.insert(name.clone(), finding);
            }
        }
        Ok(())
    }

    /// A finding that is fixed hides no new one.
    pub(in crate::commands::job) fn list_unfixed_findings(
        &self,
    ) -> impl Iterator<Item = &Identity> {
        let unfixed = self.defects.values().filter(|it| it.is_finding() && !it.fixed);
        unfixed.filter_map(|it| it.identity.as_ref()).chain(&self.of_references)
    }
}
