//! An experiment on this machine that is interrupted and killed at all sorts of points, and started
//! again each time: in the end it holds what one that was left alone would hold.

use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, ExitStatus};

use msf_support::storage::{RunDirectory, names};
use nix::sys::signal::{Signal, kill, killpg};
use nix::unistd::Pid;

use crate::support::experiment::{Experiment, RUNS, Recorded, logs, text, until};
use crate::support::folder::has;
use crate::support::stored::read_column;
use crate::support::timing::PATIENCE;

/// `experiment run`, under way.
struct Running<'a> {
    experiment: &'a Experiment,
    child: Child,
    said: PathBuf,
}

impl<'a> Running<'a> {
    /// Starts it in a process group of its own.
    fn start(experiment: &'a Experiment, name: &str) -> Self {
        let said = experiment.scratch_file(name);
        let stream = || File::create(&said).expect("a file for what it says");
        let mut command = experiment.command("run", &["--jobs", "2"]);
        let child =
            command.process_group(0).stdout(stream()).stderr(stream()).spawn().expect("it starts");
        Running { experiment, child, said }
    }

    fn signal_group(&self, signal: Signal) {
        let group = Pid::from_raw(i32::try_from(self.child.id()).expect("a process number"));
        killpg(group, signal).expect("it is under way");
    }

    /// Looks until something is there, or it has ended.
    fn until<T>(&mut self, what: &str, mut look: impl FnMut() -> Option<T>) -> Option<T> {
        let said = &self.said;
        let child = &mut self.child;
        let ended = || fs::read_to_string(said).unwrap_or_default();
        until(
            what,
            PATIENCE,
            || look().map(Some).or_else(|| child.try_wait().expect("our child").map(|_| None)),
            ended,
        )
    }

    /// Waits for its end; how it ended and what it said.
    fn wait(mut self) -> (ExitStatus, String) {
        let log = || logs(self.experiment.folder().as_path());
        let status = until("its end", PATIENCE, || self.child.try_wait().expect("our child"), log);
        (status, fs::read_to_string(&self.said).unwrap_or_default())
    }
}

/// Waits until nobody works in any run's folder, and returns what they hold.
fn at_rest(experiment: &Experiment) -> Vec<(&'static str, Recorded)> {
    let busy = || RUNS.iter().any(|run| RunDirectory::is_in_use(&experiment.run_folder(run)));
    until("the end of all workers", PATIENCE, || (!busy()).then_some(()), String::new);
    RUNS.iter().map(|run| (*run, experiment.recorded(run))).collect()
}

fn assert_nothing_lost(before: &[(&str, Recorded)], experiment: &Experiment) {
    for (run, recorded) in before {
        recorded.assert_begins(&experiment.recorded(run));
    }
}

fn evaluations(experiment: &Experiment) -> u64 {
    let last =
        |run: &&str| experiment.read_generations(run, "total_evaluations").pop().unwrap_or(0);
    RUNS.iter().map(last).sum()
}

#[test]
#[ignore = "a long check"]
fn an_experiment_that_is_killed_again_and_again_ends_as_planned() {
    let experiment = Experiment::new();

    // The whole process group, at once.
    let mut first = Running::start(&experiment, "first.out");
    let recorded =
        first.until("two recorded generations", || (evaluations(&experiment) >= 10).then_some(()));
    assert!(recorded.is_some(), "it goes on");
    first.signal_group(Signal::SIGKILL);
    first.wait();
    // Started again while its workers may still be dying: none of their runs is left out.
    let mut second = Running::start(&experiment, "second.out");
    let done = evaluations(&experiment);
    second
        .until("progress", || (evaluations(&experiment) > done).then_some(()))
        .expect("it goes on");

    // Ctrl-C.
    second.signal_group(Signal::SIGINT);
    let (status, said) = second.wait();
    assert_eq!(status.code(), Some(130), "{said}");
    let at_second = at_rest(&experiment);

    // One worker, while it measures if that can be seen.
    let mut third = Running::start(&experiment, "third.out");
    let measuring = |run: &&&str| {
        let ids: Vec<u32> = read_column(&experiment.run_folder(run).join(names::RESULT_SET), "id");
        (1..5).contains(&ids.len())
    };
    let worker = third.until("a worker that measures", || {
        let run = RUNS.iter().find(measuring)?;
        Some((*run, experiment.worker(run)?))
    });
    if let Some((run, worker)) = worker
        && kill(Pid::from_raw(worker), Signal::SIGKILL).is_ok()
    {
        let (status, said) = third.wait();
        assert_eq!(status.code(), Some(0), "{run} is started once more: {said}");
    } else {
        third.wait();
    }
    assert_nothing_lost(&begun(at_second), &experiment);
    experiment.assert_complete();

    nothing_is_left_to_do(&experiment);
    experiment.assert_tables();
    another_experiment_is_refused(&experiment);
}

/// Those that have a generation.
fn begun(runs: Vec<(&'static str, Recorded)>) -> Vec<(&'static str, Recorded)> {
    runs.into_iter().filter(|(_, recorded)| recorded.has_generation()).collect()
}

fn nothing_is_left_to_do(experiment: &Experiment) {
    let files = [names::EVALUATIONS, names::GENERATIONS, names::RESULT_SET, names::SUMMARY];
    let content = || -> Vec<Vec<u8>> {
        let paths =
            RUNS.iter().flat_map(|run| files.map(|file| experiment.run_folder(run).join(file)));
        paths.map(|path| fs::read(path).expect("a finished run's file")).collect()
    };
    let before = content();
    let output = experiment.ask("run", &["--jobs", "2"]);
    assert!(output.status.success(), "{}", text(&output));
    has(&text(&output), &["| default |", "4 of 4 runs are finished"]);
    assert!(content() == before, "no evaluation is made again");
    experiment.assert_complete();
}

fn another_experiment_is_refused(experiment: &Experiment) {
    experiment.write_spec("400ms");
    let output = experiment.ask("run", &[]);
    let said = text(&output);
    assert_eq!(output.status.code(), Some(2), "{said}");
    assert!(
        said.contains("differs in the settings of arm default; choose another folder for --out"),
        "{said}"
    );
    experiment.write_spec("300ms");
    experiment.assert_complete();
}
