//! Runs an experiment with plants: one `fuzz` for each arm, and then the true cause of each script that it reports.

pub(crate) mod comparison;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use rayon::prelude::*;

use crate::commands::job::input::read_script;
use crate::commands::job::instances::{instances_in, scripts_at};
use crate::commands::job::place::remove_folder;
use crate::commands::job::solvers::provided;
use crate::defects::oracle::OracleError;
use crate::defects::store::views::WITNESSES;
use crate::experiments::planted::{Arm, Binary, Label, Labelled, Plant, Planted, Scale, Score, table};
use crate::fuzzing::config::absolute;
use crate::smt::generator::{Generator, PRESETS, Swarm};
use crate::smt::smtlib::script::Script;
use crate::solvers::evaluate::runtime::ran_out;
use crate::solvers::evaluate::time;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::fragments::{LOGIC, shared_fragment};
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::{self, Command, Interrupt, Limits};
use crate::solvers::solver::provision::{Cache, known_profiles};
use crate::support::duration::format_duration;
use crate::support::failure::NotWritten;
use crate::support::random::rng_for;
use crate::support::shell::quote;
use crate::support::stderr::progress;
use crate::support::storage::{RunDirectory, names, read_json, write_atomically};
use crate::support::threads::thread_pool;

/// In an arm's folder: the planted copy, the run, the mark that it has ended, and its labels.
const COPY: &str = "z3";
const RUN: &str = "run";
const ENDED: &str = "printed.txt";
const LABELS: &str = "labels.json";
/// The seconds after which each folder of `defects/` was first seen.
const TIMES: &str = "times.json";
const POLL: Duration = Duration::from_millis(250);
/// What the folder was begun with.
const BEGUN: &str = "planted.json";
/// A script is slow for a set of plants without an answer in this CPU time.
const SLOW: Duration = Duration::from_secs(1);
/// Scripts on which a planted copy must not contradict the original, and the limit of each.
const CHECKS: u32 = 40;
const CHECK_LIMIT: Duration = Duration::from_millis(100);

/// Runs the arms of `scale` that have not ended, and returns the scores of all that have. A run that was stopped begins again.
pub(crate) fn run(
    spec: &Planted,
    scale: &Scale,
    (root, jobs): (&Path, usize),
    interrupt: &Interrupt,
) -> anyhow::Result<Vec<Score>> {
    let mut arms = spec.arms(&scale.arms)?;
    let (original, directory) = begin(scale, root, interrupt)?;
    let experiment = Experiment { scale, original: &original, root: directory.root(), interrupt };
    arms.retain(|arm| !experiment.root.join(&arm.name).join(ENDED).is_file());
    // All copies come first: the kernel does not start a file that a child of ours has inherited open for writing.
    arms.iter().try_for_each(|arm| experiment.plant(arm))?;
    let pool = thread_pool(jobs)?;
    pool.install(|| {
        arms.iter().par_bridge().try_for_each(|arm| experiment.check(arm).and_then(|()| experiment.fuzz(arm)))
    })?;
    let mut scores = Vec::new();
    for arm in spec.arms(&[])?.iter().filter(|arm| experiment.root.join(&arm.name).join(ENDED).is_file()) {
        let file = experiment.root.join(&arm.name).join(LABELS);
        let labels = read_json(&file)?.map_or_else(|| experiment.labels(arm), Ok)?;
        write_atomically(&file, &serde_json::to_vec_pretty(&labels)?)?;
        scores.push(Score::of(&arm.name, &labels));
    }
    directory.write("planted.md", format!("### {}\n\n{}", spec.title, table(&scores)).as_bytes())?;
    Ok(scores)
}

fn begin(scale: &Scale, root: &Path, interrupt: &Interrupt) -> anyhow::Result<(Solver, RunDirectory)> {
    let original = provided(&scale.solver.parse()?, &known_profiles(None, &Cache::locate()?)?, interrupt)?;
    let directory = RunDirectory::claim(&absolute(root))?;
    let is_same = read_json::<Scale>(&directory.path(BEGUN))?.is_none_or(|it| {
        Scale { arms: scale.arms.clone(), searches: scale.searches.clone(), repeats: scale.repeats, ..it } == *scale
    });
    ensure!(is_same, "{} was begun with another solver, budget, seed or program: choose a new --out", root.display());
    directory.write(BEGUN, &serde_json::to_vec_pretty(scale)?)?;
    Ok((original, directory))
}

struct Experiment<'a> {
    scale: &'a Scale,
    original: &'a Solver,
    root: &'a Path,
    interrupt: &'a Interrupt,
}

impl Experiment<'_> {
    fn copy(&self, arm: &Arm, name: &str) -> Solver {
        let mut copy = self.original.clone();
        copy.executable = self.root.join(&arm.name).join(name);
        copy
    }

    fn plant(&self, arm: &Arm) -> anyhow::Result<()> {
        let (binary, path) = (Binary::read(&self.original.executable, &arm.plants)?, self.root.join(&arm.name));
        remove_folder(&path.join(RUN))?;
        let written = fs::create_dir_all(&path).and_then(|()| binary.write(&path.join(COPY), &arm.plants));
        Ok(written.map_err(|source| NotWritten { path, source })?)
    }

    /// Some functions return false for a conflict, so that their plant makes the solver wrong instead of slow.
    fn check(&self, arm: &Arm) -> anyhow::Result<()> {
        let logic =
            PRESETS.iter().find(|preset| preset.name == arm.plants[0].generator).map_or(LOGIC, |preset| preset.logic);
        let (swarm, planted) =
            (Swarm::new(&shared_fragment(self.original, self.original, logic)?, 0), self.copy(arm, COPY));
        for slot in 0..CHECKS {
            let script = swarm.generate(&mut rng_for(0, 0, slot));
            let answer = |solver| time(&script, solver, CHECK_LIMIT, self.interrupt).map(|timed| timed.answer);
            let (right, given) = (answer(self.original)?, answer(&planted)?);
            let is_wrong =
                right.is_solved() && given != right && (given.is_solved() || matches!(given, Answer::Crash(_)));
            ensure!(!is_wrong, "{} makes the solver wrong ({given} for {right}): remove that plant", arm.name);
        }
        Ok(())
    }

    fn fuzz(&self, arm: &Arm) -> anyhow::Result<()> {
        let (folder, budget) = (self.root.join(&arm.name), format_duration(self.scale.budget));
        progress!("{}: fuzzing for {budget}", arm.name);
        let (run, times) = self.run_fuzz(arm, (self.scale.seed, &["--budget", &budget]), &folder.join(RUN), false)?;
        write_atomically(&folder.join(TIMES), &serde_json::to_vec_pretty(&times)?)?;
        Ok(write_atomically(&folder.join(ENDED), (run.stderr_text() + &run.stdout_text()).as_bytes())?)
    }

    /// Runs `fuzz` with this seed and these options; only until its first defect if `wants_one`.
    fn run_fuzz(
        &self,
        arm: &Arm,
        (seed, options): (u64, &[&str]),
        out: &Path,
        wants_one: bool,
    ) -> anyhow::Result<(process::Run, Times)> {
        let Scale { solver, reference, program, .. } = self.scale;
        let copy = quote(&self.root.join(&arm.name).join(COPY).to_string_lossy());
        let (target, reference) = reference.as_ref().map_or((&copy, solver), |reference| (solver, reference));
        let command = Command::new(program.clone().map_or_else(std::env::current_exe, Ok)?)
            .args(["fuzz", "--target", target, "--reference", reference, "--jobs", "1", "--seed", &seed.to_string()])
            .args(arm.plants.iter().take(1).flat_map(|plant| ["--generator", &plant.generator]))
            .args(options.iter().copied())
            .arg("--out")
            .arg(out);
        let (run, times) = self.interrupt.until(None, |halt| {
            watched(&out.join(names::DEFECTS), wants_one.then_some(halt), || {
                process::run(command, &Limits::wall(f64::INFINITY), halt)
            })
        });
        let run = run?;
        if self.interrupt.is_set() {
            return Err(OracleError::Interrupted.into());
        }
        ensure!(
            run.succeeded() || (wants_one && !times.is_empty()),
            "{}: {}",
            arm.name,
            run.stderr_text().lines().rfind(|line| line.starts_with("error")).unwrap_or("fuzz was killed")
        );
        Ok((run, times))
    }

    fn labels(&self, arm: &Arm) -> anyhow::Result<Vec<Labelled>> {
        let run = self.root.join(&arm.name).join(RUN);
        let (binary, solver) = (Binary::read(&self.original.executable, &arm.plants)?, self.copy(arm, "labelling"));
        let is_slow = |script: &Script, plants: &[Plant]| {
            binary.write(&solver.executable, plants)?;
            Ok(ran_out(&time(script, &solver, SLOW, self.interrupt)?, SLOW))
        };
        let times: Times = read_json(&run.with_file_name(TIMES))?.unwrap_or_default();
        let mut labels = Vec::new();
        for defect in instances_in(&run, false)? {
            let script = read_script(&defect.best())?.0;
            let mut label = alone(&script, &arm.plants, &is_slow)?;
            if label.is_empty() {
                label.extend(together(&script, &arm.plants, &is_slow)?);
            }
            let mut witnesses = Vec::new();
            for file in
                scripts_at(&defect.path.with_file_name(WITNESSES)).iter().flatten().filter(|_| arm.plants.len() > 1)
            {
                witnesses.push(alone(&read_script(file)?.0, &arm.plants, &is_slow)?);
            }
            let seen = times.iter().find(|(name, _)| defect.path.parent().is_some_and(|folder| folder.ends_with(name)));
            let (_, &seconds) = seen.with_context(|| format!("{} has no {TIMES}: choose a new --out", arm.name))?;
            labels.push(Labelled { label, witnesses, seconds });
        }
        // It is not there if nothing was labelled.
        drop(fs::remove_file(&solver.executable));
        Ok(labels)
    }
}

type Times = BTreeMap<String, f64>;

/// Does the work, and notes when each entry of the folder appears. Dates of files would not do: a run writes its reports again.
/// `halt` is set after the first entry.
fn watched<T: Send>(folder: &Path, halt: Option<&Interrupt>, work: impl FnOnce() -> T + Send) -> (T, Times) {
    std::thread::scope(|scope| {
        let (worker, begun, mut times) = (scope.spawn(work), Instant::now(), Times::new());
        loop {
            let has_ended = worker.is_finished();
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                times.entry(entry.file_name().to_string_lossy().into_owned()).or_insert(begun.elapsed().as_secs_f64());
            }
            if has_ended {
                return (worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)), times);
            }
            std::thread::sleep(POLL);
            halt.filter(|_| !times.is_empty()).inspect(|halt| halt.set());
        }
    })
}

type IsSlow<'a> = &'a dyn Fn(&Script, &[Plant]) -> anyhow::Result<bool>;

/// The plants of which each alone makes the script slow.
fn alone(script: &Script, plants: &[Plant], is_slow: IsSlow<'_>) -> anyhow::Result<Label> {
    let mut label = Label::new();
    if !is_slow(script, &[])? {
        for plant in plants {
            label.extend(is_slow(script, std::slice::from_ref(plant))?.then(|| plant.name().to_owned()));
        }
    }
    Ok(label)
}

/// A set of several plants that keeps the script slow, and from which none can be dropped.
fn together(script: &Script, plants: &[Plant], is_slow: IsSlow<'_>) -> anyhow::Result<Option<String>> {
    let mut kept = plants.to_vec();
    for plant in plants {
        let fewer: Vec<Plant> = kept.iter().filter(|it| *it != plant).cloned().collect();
        if is_slow(script, &fewer)? {
            kept = fewer;
        }
    }
    Ok((kept.len() > 1).then(|| kept.iter().map(Plant::name).collect::<Vec<_>>().join("+")))
}
