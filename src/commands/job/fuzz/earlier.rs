//! What a run takes from the runs that `--known` names, beside their causes: `earlier.json`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::commands::job::folders::{Results, entries};
use crate::commands::job::known::whole_record;
use crate::commands::job::recorded::recorded;
use crate::defects::guard::test::{self, Test};
use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::store::{Dismissal, Fact, Session, Store};
use crate::fuzzing::record::{read_screening, read_summary};
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;
use crate::support::storage::{RunDirectory, names, read_json};

const FILE: &str = "earlier.json";

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Earlier {
    /// A seed that none of them had.
    #[serde(skip)]
    pub(super) next_seed: Option<u64>,
    /// How far they came among the smallest scripts.
    #[serde(skip)]
    pub(super) small_scripts: u16,
    /// Their defects by name.
    pub(super) defects: BTreeMap<String, KnownDefect>,
    /// Their wrong answers, wrong models and crashes: the shape of each, and what similar ones share.
    findings: Vec<(String, Option<Likeness>)>,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct KnownDefect {
    pub(super) cause: String,
    /// Whether the target answers all its witnesses now, and does not contradict the reference.
    pub(super) fixed: bool,
    /// Whether it was fixed in the run before, and fails again.
    #[serde(default)]
    pub(super) returned: bool,
    /// How many runs have tried it. The record with the most is the latest.
    #[serde(default)]
    checks: u32,
}

impl Earlier {
    pub(super) fn at(paths: &[PathBuf]) -> anyhow::Result<Self> {
        let mut earlier = Earlier::default();
        paths.iter().try_for_each(|path| earlier.add(whole_record(path)))?;
        Ok(earlier)
    }

    /// What the run in `root` has taken.
    pub(super) fn read(root: &Path) -> anyhow::Result<Self> {
        Ok(read_json(&root.join(FILE))?.unwrap_or_default())
    }

    pub(super) fn write(&self, run: &RunDirectory) -> anyhow::Result<()> {
        if !self.defects.is_empty() || !self.findings.is_empty() {
            run.write(FILE, &serde_json::to_vec_pretty(self)?)?;
        }
        Ok(())
    }

    fn add(&mut self, path: &Path) -> anyhow::Result<()> {
        if !path.is_dir() {
            return Ok(());
        }
        let own = read_json::<Outcome>(&path.join(hunt_names::HUNT))?.unwrap_or_default().defects;
        let taken = Earlier::read(path)?;
        for (name, defect) in taken.defects {
            if self.defects.get(&name).is_none_or(|it| it.checks < defect.checks) {
                self.defects.insert(name, defect);
            }
        }
        for finding in own.into_iter().map(|it| (it.shape, it.likeness)).chain(taken.findings) {
            if !self.findings.contains(&finding) {
                self.findings.push(finding);
            }
        }
        if !Results::Run.are_in(path) {
            return entries(path, None)?.iter().try_for_each(|below| self.add(below));
        }
        // TOML has no larger numbers.
        self.next_seed = self.next_seed.max(Some(recorded(path)?.0.seed.wrapping_add(1) % (1 << 63)));
        let (screening, generations) =
            (read_screening(path)?, read_summary(path)?.map_or(0, |summary| summary.generations));
        // After some nights the smallest scripts are worth another try.
        let reached = screening.small_skipped.wrapping_add(generations.wrapping_mul(screening.small_slots) as u16);
        self.small_scripts = self.small_scripts.max(reached);
        self.add(&path.join(names::HUNT))
    }

    /// Tries the known defects on the target. This run does not pass a fixed one on to later runs.
    pub(super) fn recheck(
        &mut self,
        store: &mut Store,
        session: &Session,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        let mut witnesses = BTreeMap::<String, Vec<usize>>::new();
        for (id, entry) in store.entries().iter().enumerate().filter(|(_, it)| it.found.name.starts_with("defect ")) {
            witnesses.entry(entry.found.name.clone()).or_default().push(id);
        }
        let before = std::mem::take(&mut self.defects);
        for (name, ids) in witnesses {
            let mut entries = ids.iter().map(|&id| &store.entries()[id]);
            let cause = entries
                .clone()
                .filter_map(|it| it.signature())
                .min_by_key(|it| it.vagueness())
                .map(|it| it.key().to_string())
                .unwrap_or_default();
            let (was_fixed, checks) = before.get(&name).map_or((false, 0), |it| (it.fixed, it.checks));
            let fixed = entries.try_fold(true, |fixed, entry| {
                anyhow::Ok(fixed && passes(entry.script(), was_fixed, session, interrupt)?)
            })?;
            for id in ids.into_iter().filter(|_| fixed) {
                store.note(id, Fact::Dismissed(Dismissal::Answered));
            }
            self.defects.insert(name, KnownDefect { cause, fixed, returned: was_fixed && !fixed, checks: checks + 1 });
        }
        Ok(())
    }

    pub(super) fn returned(&self) -> impl Iterator<Item = (&String, &KnownDefect)> {
        self.defects.iter().filter(|(_, it)| it.returned)
    }

    pub(super) fn has_finding(&self, finding: &Defect) -> bool {
        self.findings.iter().any(|(shape, likeness)| match likeness.as_ref().zip(finding.likeness.as_ref()) {
            Some((known, new)) => known.is_like_in_any_version(new),
            None => *shape == finding.shape,
        })
    }
}

/// Whether the target passes a witness. In doubt a defect keeps its state, so that noise or a wrong reference fails no run.
fn passes(script: &Script, was_fixed: bool, session: &Session, interrupt: &Interrupt) -> anyhow::Result<bool> {
    let limit = if was_fixed { session.limit() } else { session.short_limit() };
    let mut test =
        Test { script: script.clone(), expected: vec![None; script.queries().count()], limit, ..Test::default() };
    if !was_fixed {
        let reply = session.references.ask(&Question { script, seed: None, limit, check_model: false }, interrupt)?;
        test.expected = reply.answers(script).into_iter().map(|it| it.is_solved().then_some(it)).collect();
    }
    Ok(match test.run(&session.target, interrupt)?.outcome {
        test::Outcome::Error => was_fixed,
        outcome => outcome == test::Outcome::Pass,
    })
}
