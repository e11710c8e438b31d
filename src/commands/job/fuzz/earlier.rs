//! What a run takes from the runs that `--known` names, beside their causes: `earlier.json`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Deserializer, Serialize};

use crate::commands::job::decisions::in_force;
use crate::commands::job::guard::suite::test_of_finding;
use crate::commands::job::patterns::patterns_within;
use crate::commands::job::recorded::{read_store, recorded};
use crate::defects::decisions::Decision;
use crate::defects::guard::recheck::{KnownDefect, recheck};
use crate::defects::guard::test::Outcome as Tested;
use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::hunt::unchecked::read_outcome;
use crate::defects::identity::Identity;
use crate::defects::results::{Part, PathKind, parts_at, whole_record};
use crate::defects::store::import::{self, Scope};
use crate::defects::store::{Entry, Session, Store};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::blocks::read_corpus;
use crate::fuzzing::record::format::{BlocksRow, Environment, Summary};
use crate::fuzzing::record::read_summary;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;
use msf_support::storage::rendered::{self, write_if_changed};
use msf_support::storage::{RunDirectory, names, read_json, read_last_row};

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::commands::job) struct Earlier {
    /// A seed that none of them had.
    #[serde(skip)]
    pub(super) next_seed: Option<u64>,
    /// How far they came among the smallest scripts.
    #[serde(skip)]
    pub(super) small_scripts: u16,
    #[serde(skip)]
    runs: Vec<Run>,
    /// The unreduced scripts of the defects that this build has fixed.
    #[serde(skip)]
    pub(super) beside_fixed: Vec<Script>,
    /// Whether the run has begun with what they left unconfirmed.
    takes_over: bool,
    /// Whether any of them had seeds. Their scripts and offspring then have the user's words.
    had_seeds: bool,
    /// Which of their causes are known. With the confirmed ones only, nothing but a regression
    /// fails the job.
    pub(super) scope: Scope,
    /// Their defects by name.
    pub(super) defects: BTreeMap<String, KnownDefect>,
    /// Their wrong answers, wrong models and crashes.
    #[serde(deserialize_with = "read_identities")]
    findings: Vec<Identity>,
    /// Those of them that were reduced and showed twice. Only they hide a regression.
    #[serde(deserialize_with = "read_identities")]
    pub(super) settled: Vec<Identity>,
    /// The folders of their defects, and of their targets' settled findings, by name.
    #[serde(skip)]
    folders: BTreeMap<String, PathBuf>,
}

/// Before format 8, a finding was stored as its shape and its likeness.
fn read_identities<'de, D: Deserializer<'de>>(stored: D) -> Result<Vec<Identity>, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Stored {
        Pair(String, Option<Likeness>),
        Whole(Identity),
    }

    let convert = |it| match it {
        Stored::Pair(shape, likeness) => Identity::of_likeness(&shape, likeness.as_ref()),
        Stored::Whole(identity) => identity,
    };
    Ok(Vec::deserialize(stored)?.into_iter().map(convert).collect())
}

#[derive(Debug)]
struct Run {
    root: PathBuf,
    generator: String,
    started_at: u64,
    /// `None` if it has no corpus.
    blocks: Option<u64>,
    /// Whether it has tried what the runs before it left unconfirmed.
    has_taken_over: bool,
}

impl Earlier {
    pub(in crate::commands::job) fn at(paths: &[PathBuf], scope: Scope) -> anyhow::Result<Self> {
        let mut earlier = Earlier { scope, ..Earlier::default() };
        for path in paths {
            parts_at(whole_record(path))?.iter().try_for_each(|part| earlier.add(part))?;
        }
        earlier.runs.order_by_key(|run| run.started_at);
        earlier.takes_over = scope == Scope::Confirmed && !earlier.runs.is_empty();
        Ok(earlier)
    }

    /// What the run in `root` has taken.
    pub(super) fn read(root: &Path) -> anyhow::Result<Self> {
        Ok(read_json(&root.join(names::EARLIER))?.unwrap_or_default())
    }

    /// Whether all scripts of the run in `root` stem from our generators.
    pub(super) fn is_generated(root: &Path, config: &RunConfig) -> bool {
        config.seeds.is_none() && Earlier::read(root).is_ok_and(|it| !it.had_seeds)
    }

    pub(super) fn write(&self, run: &RunDirectory) -> anyhow::Result<()> {
        let has_results = !self.defects.is_empty() || !self.findings.is_empty();
        if has_results || self.had_seeds || self.scope != Scope::default() {
            run.write(names::EARLIER, &serde_json::to_vec_pretty(self)?)?;
        }
        for (file, _, defect) in self.regressed() {
            write_if_changed(&run.path(&file), defect.script.as_bytes())?;
        }
        Ok(())
    }

    fn add(&mut self, part: &Part) -> anyhow::Result<()> {
        match part.kind {
            PathKind::Hunt => return self.add_hunt(&part.path),
            PathKind::Run => self.add_run(&part.path)?,
            PathKind::Triage => {}
            _ => return Ok(()),
        }
        part.hunt()?.iter().try_for_each(|hunt| self.add(hunt))
    }

    fn add_hunt(&mut self, path: &Path) -> anyhow::Result<()> {
        let found = read_json::<Outcome>(&path.join(hunt_names::HUNT))?.unwrap_or_default().defects;
        let settled = found.iter().filter(|it| it.is_settled());
        add_new(&mut self.findings, found.iter().map(Identity::of_finding));
        add_new(&mut self.settled, settled.map(Identity::of_finding));
        Ok(())
    }

    fn add_run(&mut self, path: &Path) -> anyhow::Result<()> {
        let taken = Earlier::read(path)?;
        for (name, defect) in taken.defects {
            if self.defects.get(&name).is_none_or(|it| it.checks < defect.checks) {
                self.defects.insert(name, defect);
            }
        }
        add_new(&mut self.findings, taken.findings);
        add_new(&mut self.settled, taken.settled);

        let (config, Environment { started_at, .. }) = recorded(path)?;
        self.had_seeds |= taken.had_seeds || config.seeds.is_some();
        self.add_folders(path, &config.target)?;

        let summary = read_summary(path)?;
        self.runs.push(Run {
            root: path.to_owned(),
            generator: config.generator,
            started_at,
            blocks: read_last_row::<BlocksRow>(&path.join(names::BLOCKS))?.map(|row| row.blocks),
            has_taken_over: taken.takes_over && summary.as_ref().is_some_and(Summary::is_final),
        });
        // TOML has no larger numbers.
        self.next_seed = self.next_seed.max(Some(config.seed.wrapping_add(1) % (1 << 63)));
        let generations = summary.map_or(0, |summary| summary.generations);
        // After some nights the smallest scripts are worth another try.
        let reached = config.screening.map(|it| {
            it.small_skipped.wrapping_add(generations.wrapping_mul(it.small_slots) as u16)
        });
        self.small_scripts = self.small_scripts.max(reached.unwrap_or(0));
        Ok(())
    }

    fn add_folders(&mut self, run: &Path, target: &str) -> anyhow::Result<()> {
        let name = |what, number: &str| format!("{what} {number} of {}", run.display());
        let defects = rendered::list(&run.join(names::DEFECTS));
        self.folders.extend(defects.map(|(number, folder)| (name("defect", &number), folder)));

        for finding in read_outcome(run)?.defects {
            if finding.is_settled() && finding.accuses_one_of(&[target.to_owned()]) {
                let folder = finding.folder(&run.join(names::HUNT));
                self.folders.insert(name("finding", &finding.number), folder);
            }
        }
        Ok(())
    }

    /// The names and texts of the scripts that a run with this generator begins with. The latest
    /// corpus has taken in the earlier ones, unless its run was cut short, so the one with the most
    /// blocks comes too.
    pub(super) fn corpus(&self, generator: &str) -> anyhow::Result<Vec<(String, String)>> {
        let fitting =
            || self.runs.iter().filter(|it| it.generator == generator && it.blocks.is_some());
        let chosen =
            [fitting().max_by_key(|it| it.started_at), fitting().max_by_key(|it| it.blocks)];
        let roots: BTreeSet<&PathBuf> = chosen.into_iter().flatten().map(|it| &it.root).collect();
        let corpora: Result<Vec<_>, _> = roots.into_iter().map(|root| read_corpus(root)).collect();
        Ok(corpora?.into_iter().flatten().collect())
    }

    /// The slow scripts that the scope leaves to this run, those of the latest run first.
    pub(super) fn unconfirmed(&self) -> anyhow::Result<Vec<Script>> {
        let mut scripts = Vec::new();
        for store in self.read_unfinished() {
            scripts.extend(import::unconfirmed(&store?).iter().map(Script::compacted));
        }
        Ok(scripts)
    }

    /// Adds the slow templates that the scope leaves to this run.
    pub(super) fn take_over_templates(&self, store: &mut Store) -> anyhow::Result<()> {
        for other in self.read_unfinished() {
            import::unconfirmed_templates(store, &other?);
        }
        Ok(())
    }

    /// The stores whose work this run takes over, the latest first.
    fn read_unfinished(&self) -> impl Iterator<Item = anyhow::Result<Store>> {
        let first = self.runs.iter().rposition(|run| run.has_taken_over).unwrap_or(0);
        let runs = self.runs[first..].iter().rev().filter(|_| self.takes_over);
        runs.map(|run| read_store(&run.root))
    }

    pub(super) fn recheck(
        &mut self,
        store: &mut Store,
        session: &Session,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let before = std::mem::take(&mut self.defects);
        self.defects = recheck(&before, store, session, interrupt)?;

        // A defect keeps the cause of its report, although its other scripts have other operators.
        for (name, defect) in &mut self.defects {
            let reported = self.folders.get(name).and_then(|it| Identity::read(it));
            let recall = || {
                let known = before.get(name)?;
                Some((known.identity.clone()?, Some(known.cause.clone())))
            };

            let Some((identity, cause)) = reported.or_else(recall) else { continue };
            defect.identity = Some(identity);
            if let Some(cause) = cause {
                defect.cause = cause;
            }
        }
        self.recheck_findings(&before, session, interrupt)?;

        let is_newly_fixed = |name: &String| {
            self.defects.get(name).is_some_and(|it| it.fixed)
                && !before.get(name).is_some_and(|it| it.fixed)
        };
        let fixed = store.entries().iter().filter(|it| is_newly_fixed(&it.found.name));
        let reduced: Vec<&Script> = fixed.map(Entry::script).collect();
        if !reduced.is_empty() {
            for run in &self.runs {
                self.beside_fixed
                    .extend(import::unreduced_beside(&read_store(&run.root)?, &reduced));
            }
        }
        Ok(())
    }

    /// Tries the earlier findings on the target. One that is fixed hides no new one, and one that
    /// cannot be tried keeps its state.
    fn recheck_findings(
        &mut self,
        before: &BTreeMap<String, KnownDefect>,
        session: &Session,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        for (name, folder) in self.folders.iter().filter(|(it, _)| it.starts_with("finding")) {
            let test = test_of_finding(folder, interrupt).ok().flatten();
            let Some((test, (identity, cause))) = test.zip(Identity::read_titled(folder)) else {
                continue;
            };

            let was_fixed = before.get(name).is_some_and(|it| it.fixed);
            let fixed = match test.run(&session.target, interrupt)?.outcome {
                Tested::Error => was_fixed,
                outcome => outcome == Tested::Pass,
            };
            if fixed {
                self.findings.retain(|it| !it.is_same_as(&identity));
                self.settled.retain(|it| !it.is_same_as(&identity));
            }

            let returned = was_fixed && !fixed;
            let script =
                if returned { std::fs::read_to_string(&test.file)? } else { String::new() };
            let checks = before.get(name).map_or(0, |it| it.checks) + 1;
            let known = KnownDefect {
                cause,
                fixed,
                returned,
                script,
                checks,
                identity: Some(identity),
                ..KnownDefect::default()
            };
            self.defects.insert(name.clone(), known);
        }
        Ok(())
    }

    /// The patterns that the runs have learned only from defects which must hide nothing: fixed
    /// ones, and those ranked last if only a regression fails the job. It follows
    /// [`Self::recheck`].
    pub(super) fn outdated_patterns(&self, store: &Store) -> anyhow::Result<BTreeSet<String>> {
        let mut outdated = Vec::new();
        let mut standing = Vec::new();
        for entry in store.entries() {
            let Some(defect) = self.defects.get(&entry.found.name) else { continue };
            let is_ranked_last = defect.doubt.is_some() && self.scope == Scope::Confirmed;
            if defect.fixed || is_ranked_last { &mut outdated } else { &mut standing }.push(entry);
        }
        if outdated.is_empty() {
            return Ok(BTreeSet::new());
        }

        let roots: Vec<PathBuf> = self.runs.iter().map(|run| run.root.clone()).collect();
        let mut patterns = patterns_within(&roots, self.scope)?;
        patterns.retain(|pattern| {
            let has_it = |entry: &&Entry| pattern.occurs(entry.script());
            outdated.iter().any(has_it) && !standing.iter().any(has_it)
        });
        Ok(patterns.iter().map(ToString::to_string).collect())
    }

    pub(super) fn returned(&self) -> impl Iterator<Item = (&String, &KnownDefect)> {
        self.defects.iter().filter(|(_, it)| it.returned && find_decision(it).is_none())
    }

    /// The defects that have returned, and not by luck: the file of each in the run's folder, and
    /// its name.
    pub(super) fn regressed(&self) -> impl Iterator<Item = (String, &String, &KnownDefect)> {
        let numbered = (1..).zip(self.returned().filter(|(_, it)| it.has_regressed()));
        numbered
            .map(|(number, (name, it))| (format!("{}/{number:03}.smt2", names::RETURNED), name, it))
    }

    pub(super) fn has_finding(&self, finding: &Defect) -> bool {
        has(&self.findings, finding)
    }

    pub(in crate::commands::job) fn has_settled(&self, finding: &Defect) -> bool {
        has(&self.settled, finding)
    }
}

fn has(known: &[Identity], finding: &Defect) -> bool {
    let identity = Identity::of_finding(finding);
    known.iter().any(|it| it.is_same_as(&identity))
}

fn add_new(all: &mut Vec<Identity>, further: impl IntoIterator<Item = Identity>) {
    for identity in further {
        if !all.contains(&identity) {
            all.push(identity);
        }
    }
}

/// What is decided on a defect of an earlier run.
pub(super) fn find_decision(defect: &KnownDefect) -> Option<&'static Decision> {
    in_force().find(defect.identity.as_ref()?)
}
