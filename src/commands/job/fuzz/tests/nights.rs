//! A folder of nights, each a `fuzz --known nights --fail-on-regression` that only runs its seeds.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use super::solvers::{Build, Examiner, LIMIT, REFERENCE, TARGET};
use crate::commands::job::fuzz::aftermath::{Unchanged, recount};
use crate::commands::job::fuzz::earlier::Earlier;
use crate::commands::job::known::add_known;
use crate::defects::builds::{Builds, Built};
use crate::defects::cause::Identity;
use crate::defects::decisions::{Decision, Decisions};
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::oracle::suspicion::{Incident, Subject, Suspicion};
use crate::defects::reports::candidate::{SearchResult, SearchRun};
use crate::defects::shape::class_of;
use crate::defects::store::import::Scope;
use crate::defects::store::views::RunFolders;
use crate::defects::store::{Candidate, Examine, Goal, Origin, Owner, Place, Plan, Store, Stored};
use crate::fuzzing::record::format::Summary;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::{RunDirectory, names, rendered};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    Whole,
    /// The budget ends after so many steps of the store.
    OutOfTime(usize),
    /// It dies after so many, and writes no summary.
    Killed(usize),
}

pub(super) struct Verdict {
    /// `None` if it was killed.
    pub(super) code: Option<i32>,
    /// Its seeds, and what it has taken over.
    pub(super) ran: Vec<Script>,
    pub(super) summary: String,
}

pub(super) struct Nights {
    folder: tempfile::TempDir,
    count: u64,
    /// The number of the last night with a summary.
    last: u64,
    decisions: Decisions,
}

impl Nights {
    pub(super) fn begin() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let decisions = Decisions::parse(&folder.path().join("decisions.toml"), String::new());
        Nights { folder, count: 0, last: 0, decisions: decisions.expect("no decisions") }
    }

    fn locate(&self, night: u64) -> PathBuf {
        self.folder.path().join(format!("nights/{night}"))
    }

    pub(super) fn run(&mut self, build: &Build, seeds: Vec<Script>, ending: Ending) -> Verdict {
        self.try_to_run(build, seeds, ending).expect("a night")
    }

    fn try_to_run(
        &mut self,
        build: &Build,
        seeds: Vec<Script>,
        ending: Ending,
    ) -> anyhow::Result<Verdict> {
        let known = self.folder.path().join("nights");
        fs::create_dir_all(&known)?;
        self.count += 1;
        let root = &self.locate(self.count);
        let examiner = &Examiner::of(build);
        let interrupt = &Interrupt::new();

        let mut earlier = Earlier::at(std::slice::from_ref(&known), Scope::StillJudged)?;
        let mut store = Store::new(root, examiner.setting());
        add_known(&mut store, &known, Scope::StillJudged, build.name_build().as_deref())?;
        earlier.recheck(&mut store, examiner, interrupt)?;
        let inherited =
            [earlier.list_open_faults()?, earlier.beside_fixed.clone(), earlier.unconfirmed()?];
        let ran = [inherited.concat(), seeds].concat();

        let directory = RunDirectory::create(root)?;
        earlier.write(&directory)?;
        store.save()?;
        self.write_beginning(&directory, build)?;

        let mut folders = RunFolders::new(root);
        for (script, id) in ran.iter().zip(0..) {
            evaluate(script, id, build, &mut store, &mut folders)?;
        }
        examine(&mut store, examiner, ending)?;
        folders.update(&mut store)?;
        folders.hunt.update(&store)?;
        if let Ending::Killed(_) = ending {
            return Ok(Verdict { code: None, ran, summary: String::new() });
        }

        let reference = Box::new(Build::reference());
        let solvers = Ok(Unchanged { builds: Builds::of(build.clone()), reference });
        let summary = &mut make_summary()?;
        let failures =
            recount(&directory, summary, folders.tally(), solvers, &self.decisions, interrupt)?;
        self.last = self.count;

        let code =
            if failures.regressions > 0 { 1 } else { 5 * i32::from(!failures.doubts.is_empty()) };
        Ok(Verdict { code: Some(code), ran, summary: fs::read_to_string(root.join("summary.md"))? })
    }

    fn write_beginning(&self, directory: &RunDirectory, build: &Build) -> anyhow::Result<()> {
        let record = |it: &Build| {
            let build = it.name_build();
            json!({"name": "z3", "version": it.version(), "executable": "", "arguments": [], "build": build})
        };
        let environment = json!({
            "version": env!("CARGO_PKG_VERSION"), "command": [], "jobs": 1, "machine": Machine::this(),
            "started_at": self.count,
            "solvers": {"target": record(build), "reference": record(&Build::reference())},
        });
        directory.write_json(names::ENVIRONMENT, &environment)?;

        let config = format!(
            "target = '{TARGET}'\nreference = '{REFERENCE}'\nseed = 0\nlimit = '1s'\ngenerations = 1\n"
        );
        Ok(directory.write(names::CONFIG, config.as_bytes())?)
    }

    pub(super) fn mark_last(&mut self) {
        let root = self.locate(self.last);
        let path = self.folder.path().join("decisions.toml");
        let lists = [names::DEFECTS, "hunt/findings"].map(|it| rendered::list(&root.join(it)));

        for (_, folder) in lists.into_iter().flatten() {
            let (cause, title) = Identity::read_titled(&folder).expect("a cause");
            let wont_fix = Some("no".to_owned());
            self.decisions
                .add(&Decision { title, wont_fix, cause, ..Decision::default() })
                .expect("a file");

            let text = fs::read_to_string(&path).expect("a file");
            self.decisions = Decisions::parse(&path, text).expect("decisions");
        }
    }

    pub(super) fn prune(&self) {
        (1..self.last).for_each(|night| remove(&self.locate(night)));
    }

    pub(super) fn forget(&self) {
        (1..=self.count).for_each(|night| remove(&self.locate(night)));
    }
}

fn remove(night: &Path) {
    if night.exists() {
        fs::remove_dir_all(night).expect("a night");
    }
}

/// Gives the store a seed on which the target has failed, as a search does.
fn evaluate(
    script: &Script,
    id: u32,
    target: &Build,
    store: &mut Store,
    folders: &mut RunFolders,
) -> anyhow::Result<()> {
    let ask = |it: &Build| it.ask(&Question::new(script, LIMIT), &Interrupt::new());
    let (ours, theirs) = (ask(target)?.timed, ask(&Build::reference())?.timed);

    if ours.answer == Answer::Timeout {
        let search = SearchResult {
            generation: 0,
            limit_seconds: LIMIT.as_secs_f64(),
            target: SearchRun::of(TARGET, &ours),
            reference: SearchRun::of(REFERENCE, &theirs),
            imported: None,
        };
        let candidate = Candidate {
            bred_as: (id, class_of(script)),
            script: Stored(script.clone()),
            text: script.print(),
            search,
            origin: Origin::Seed,
            is_generated: true,
            place: Some(Place::default()),
        };
        folders.add(store, candidate, None)?;
    } else if let Some(suspicion) = Suspicion::of(&ours.answer, &theirs.answer)
        && suspicion != Suspicion::UnseenModel
    {
        let results = [ours, theirs].map(|it| it.answer.name().to_owned());
        let incident = Incident { subject: Subject::Script(script.clone()), suspicion, results };
        store.add_incident(incident, (id, 0), Owner::Seed);
    }
    Ok(())
}

fn examine(store: &mut Store, examiner: &Examiner, ending: Ending) -> anyhow::Result<()> {
    let steps = match ending {
        Ending::Whole => usize::MAX,
        Ending::OutOfTime(steps) | Ending::Killed(steps) => steps,
    };

    for _ in 0..steps {
        let plan = Plan::of_triage(store, examiner, None, Goal::Reports);
        let plan = plan.with_suspects(store, f64::INFINITY);
        let Some(task) = store.begin_tasks(examiner, &plan, 1).pop() else { break };
        store.finish_task(task.run(examiner, None, &Interrupt::new()))?;
    }
    Ok(())
}

fn make_summary() -> serde_json::Result<Summary> {
    serde_json::from_value(json!({
        "variant": "work", "seed": 0, "target": TARGET, "reference": REFERENCE, "evaluations": 1,
        "evaluations_per_minute": 0, "generations": 0, "stop_reason": "evaluations",
        "population": 0, "front_size": 0, "mean_t_score": 0, "timeouts": 0, "defects": 0,
        "candidates": 0, "refuted": 0, "mean_complexity": 0, "invalid": 0, "wall_seconds": 0,
        "solver_core_seconds": 0, "total_core_seconds": 0, "solver_share": 0,
    }))
}
