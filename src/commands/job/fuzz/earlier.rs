//! What a run takes from the runs that `--known` names, beside their causes: `earlier.json`.

mod findings;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::Context;
use serde::{Deserialize, Serialize};

use crate::commands::job::patterns::patterns_within;
use crate::commands::job::recorded::{read_standing, read_store, recorded};
use crate::defects::cause::Identity;
use crate::defects::decisions::{Decision, Decisions};
use crate::defects::guard::recheck::{KnownDefect, Retest, recheck};
use crate::defects::results::{Part, PathKind, parts_at, whole_record};
use crate::defects::store::import::{self, Scope, Standing};
use crate::defects::store::{Entry, Store, Suspect};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::blocks::read_corpus;
use crate::fuzzing::record::format::{BlocksRow, Environment};
use crate::fuzzing::record::read_summary;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;
use msf_support::storage::rendered::{self, write_if_changed};
use msf_support::storage::{RunDirectory, names, read_json, read_last_row};

/// A night passes on so many unchecked faults. One frequent crash would else fill the next night.
const MOST_UNCHECKED: usize = 100;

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
    /// The other scripts of the defects that this build has fixed.
    #[serde(skip)]
    pub(super) beside_fixed: Vec<Script>,
    /// Whether the run has begun with what they left unconfirmed.
    takes_over: bool,
    /// Whether any of them had seeds. Their scripts and offspring then have the user's words.
    had_seeds: bool,
    /// Which of their causes are known. With the confirmed ones only, nothing but a regression
    /// fails the job.
    pub(super) scope: Scope,
    /// Their defects, and their targets' wrong answers, invalid models and crashes, by name.
    pub(super) defects: BTreeMap<String, KnownDefect>,
    /// The findings about their references.
    of_references: BTreeSet<Identity>,
    /// Their defects whose answer nobody had verified. Each has withheld a pass once.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(in crate::commands::job) unverified: BTreeSet<Identity>,
    /// The folders of their defects and findings, by name.
    #[serde(skip)]
    folders: BTreeMap<String, PathBuf>,
    /// The build that is the later run's target; `None` of a wrapper script.
    #[serde(skip)]
    build: Option<String>,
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
    has_summary: bool,
    /// The first suspect that its summary has left in doubt.
    unchecked_fault: Option<String>,
}

impl Earlier {
    pub(in crate::commands::job) fn at(paths: &[PathBuf], scope: Scope) -> anyhow::Result<Self> {
        let mut earlier = Earlier { scope, ..Earlier::default() };
        for path in paths {
            parts_at(whole_record(path))?.iter().try_for_each(|part| earlier.add(part))?;
        }
        earlier.runs.order_by_key(|run| run.started_at);
        earlier.defects.retain(|_, it| scope != Scope::StillJudged || !it.was_no_regression);
        earlier.takes_over = scope != Scope::Unrefuted && !earlier.runs.is_empty();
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
        let has_results = !self.defects.is_empty() || !self.of_references.is_empty();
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
            PathKind::Run => self.add_run(&part.path),
            PathKind::Hunt => self.add_findings_of_hunt(&part.path),
            PathKind::Triage => self.add_findings_of_triage(&part.path),
            _ => Ok(()),
        }
    }

    fn add_run(&mut self, path: &Path) -> anyhow::Result<()> {
        let taken = Earlier::read(path)?;
        let standing = read_standing(path, None)?;
        let summary = read_summary(path)?;
        let aftermath = summary.as_ref().map(|it| &it.aftermath);

        // A night without a summary has told nobody that a fixed defect is back.
        let has_summary =
            standing.reported.is_none() || aftermath.is_some_and(|it| it.reported.is_some());
        if has_summary {
            taken.defects.into_iter().for_each(|(name, defect)| self.add_defect(name, defect));
            self.of_references.extend(taken.of_references);
            self.add_findings_of_run(path, &standing)?;

            self.unverified.extend(taken.unverified);
            for number in aftermath.into_iter().flat_map(|it| &it.unverified) {
                let folder = path.join(names::DEFECTS).join(number);
                self.unverified.extend(Identity::read(&folder).map(|(identity, _)| identity));
            }
        }

        let name = |number: &str| format!("defect {number} of {}", path.display());
        let defects = rendered::list(&path.join(names::DEFECTS));
        self.folders.extend(defects.map(|(number, folder)| (name(&number), folder)));

        let (config, Environment { started_at, .. }) = recorded(path)?;
        self.had_seeds |= taken.had_seeds || config.seeds.is_some();
        self.runs.push(Run {
            root: path.to_owned(),
            generator: config.generator,
            started_at,
            blocks: read_last_row::<BlocksRow>(&path.join(names::BLOCKS))?.map(|row| row.blocks),
            has_taken_over: taken.takes_over
                && summary
                    .as_ref()
                    .is_some_and(|it| it.is_final() && it.seeds_left + it.unconfirmed_left == 0),
            has_summary,
            unchecked_fault: aftermath.and_then(|it| it.unchecked_fault.clone()),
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

    /// The record that most runs have tried is the latest.
    fn add_defect(&mut self, name: String, mut defect: KnownDefect) {
        let Some(other) = self.defects.get_mut(&name) else {
            self.defects.insert(name, defect);
            return;
        };

        if other.checks < defect.checks {
            std::mem::swap(other, &mut defect);
        }
        // Format 8 passes on no build, but the finding's own folder may name one.
        if other.identity.as_ref().is_none_or(|it| it.build.is_none()) {
            other.identity = defect.identity.or(other.identity.take());
        }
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
        for run in self.list_unfinished() {
            let (store, standing) = self.read_work(run)?;
            scripts.extend(import::unconfirmed(&store, &standing).iter().map(Script::compacted));
        }
        Ok(scripts)
    }

    /// The crashes and contradictions of those runs on which no summary has a verdict.
    pub(super) fn list_open_faults(&self) -> anyhow::Result<Vec<Script>> {
        let mut scripts = Vec::new();
        for run in
            self.list_unfinished().filter(|it| !it.has_summary || it.unchecked_fault.is_some())
        {
            let store = read_store(&run.root)?;
            let is_excused =
                |it: &&Suspect| run.unchecked_fault.as_ref().is_some_and(|first| it.name != *first);

            let faults = || store.list_faults().map(|(suspect, _)| suspect);
            let unreported = faults().filter(|it| !run.has_summary && store.has_finding(it));
            let unchecked = faults().filter(|it| !store.has_heard(it)).skip_while(is_excused);
            for suspect in unreported.chain(unchecked.take(MOST_UNCHECKED)) {
                let script = suspect.script().with_context(|| run.root.display().to_string())?;
                scripts.push(script.compacted());
            }
        }
        Ok(scripts)
    }

    /// Adds the slow templates that the scope leaves to this run.
    pub(super) fn take_over_templates(&self, store: &mut Store) -> anyhow::Result<()> {
        for run in self.list_unfinished() {
            let (other, standing) = self.read_work(run)?;
            import::unconfirmed_templates(store, &other, &standing);
        }
        Ok(())
    }

    /// The runs whose work this run takes over, the latest first.
    fn list_unfinished(&self) -> impl Iterator<Item = &Run> {
        let first = self.runs.iter().rposition(|run| run.has_taken_over).unwrap_or(0);
        self.runs[first..].iter().rev().filter(|_| self.takes_over)
    }

    fn read_work(&self, run: &Run) -> anyhow::Result<(Store, Standing)> {
        Ok((read_store(&run.root)?, read_standing(&run.root, self.build.as_deref())?))
    }

    /// Tries the known defects and findings on the target.
    pub(super) fn recheck(
        &mut self,
        store: &mut Store,
        solvers: &dyn Retest,
        interrupt: &Interrupt,
    ) -> anyhow::Result<()> {
        self.build = solvers.builds().name_own().map(str::to_owned);
        let before = std::mem::take(&mut self.defects);
        self.defects = recheck(&before, store, solvers, interrupt)?;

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
        self.recheck_findings(&before, solvers, interrupt)?;

        let is_newly_fixed = |name: &String| {
            self.defects.get(name).is_some_and(|it| it.fixed)
                && !before.get(name).is_some_and(|it| it.fixed)
        };
        let fixed: Vec<&Entry> =
            store.entries().iter().filter(|it| is_newly_fixed(&it.found.name)).collect();
        let examples =
            fixed.iter().filter(|it| it.found.is_further_example && it.growing().is_none());
        self.beside_fixed.extend(examples.map(|it| it.script().compacted()));

        let reduced: Vec<&Script> = fixed.into_iter().map(Entry::script).collect();
        if !reduced.is_empty() {
            for run in &self.runs {
                self.beside_fixed
                    .extend(import::unreduced_beside(&read_store(&run.root)?, &reduced));
            }
        }
        Ok(())
    }

    /// The patterns of the runs that must hide nothing. A fixed defect loses its own. If the job
    /// can fail, a pattern holds only in the build in which its defect was a regression.
    /// This follows [`Self::recheck`].
    pub(super) fn outdated_patterns(&self, store: &Store) -> anyhow::Result<BTreeSet<String>> {
        let is_strict = self.scope != Scope::Unrefuted;
        let mut outdated = Vec::new();
        let mut standing = Vec::new();
        for entry in store.entries() {
            let Some(defect) = self.defects.get(&entry.found.name) else { continue };
            let has_build = self.build.is_some() && entry.found.judged_in == self.build;
            let holds = !is_strict || (has_build && defect.doubt.is_none());
            if holds && !defect.fixed { &mut standing } else { &mut outdated }.push(entry);
        }
        if outdated.is_empty() && !is_strict {
            return Ok(BTreeSet::new());
        }

        let roots: Vec<PathBuf> = self.runs.iter().map(|run| run.root.clone()).collect();
        let mut patterns = patterns_within(&roots, self.scope)?;
        patterns.retain(|pattern| {
            let has_it = |entry: &&Entry| pattern.occurs(entry.script());
            (is_strict || outdated.iter().any(has_it)) && !standing.iter().any(has_it)
        });
        Ok(patterns.iter().map(ToString::to_string).collect())
    }

    /// A fix has ended any decision on these.
    pub(super) fn returned(&self) -> impl Iterator<Item = (&String, &KnownDefect)> {
        self.defects.iter().filter(|(_, it)| it.returned)
    }

    /// The defects that have returned, and not by luck: the file of each in the run's folder, and
    /// its name.
    pub(super) fn regressed(&self) -> impl Iterator<Item = (String, &String, &KnownDefect)> {
        let numbered = (1..).zip(self.returned().filter(|(_, it)| it.has_regressed()));
        numbered
            .map(|(number, (name, it))| (format!("{}/{number:03}.smt2", names::RETURNED), name, it))
    }

    /// Whether a night has found the defect of a decision fixed. A decision on its return names
    /// another build, and stands.
    pub(in crate::commands::job) fn has_ended(&self, decision: &Decision) -> bool {
        let fixed = self.defects.values().filter(|it| it.was_ever_fixed);
        fixed
            .filter_map(|it| it.identity.as_ref())
            .any(|it| it.build == decision.cause.build && it.is_same_as(&decision.cause))
    }

    /// What is decided on a defect of an earlier run.
    pub(super) fn find_decision<'a>(
        &self,
        defect: &KnownDefect,
        decisions: &'a Decisions,
    ) -> Option<&'a Decision> {
        decisions.find(defect.identity.as_ref()?).filter(|it| !self.has_ended(it))
    }
}
