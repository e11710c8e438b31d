//! A solver that does its worst (`tests/hostile/solver.c`): every limit holds, its answer is read
//! as what it is, and nothing of it is left, neither a process nor a file nor a descriptor nor a
//! thread.
//!
//! Few tests, because each looks at all that this process holds: each has a process of its own.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{
    Command, Exit, Following, Interrupt, Limits, Run, Scratch, Signal, Stopped, find_program, run,
};
use msf_solvers::solver::provision::{find, known_profiles};

use crate::support::fixture::compiled_c;
use crate::support::installed::cache;
use crate::support::own_process::{passed_in_own_process, running, test_name};
use crate::support::shell_solver::solver_that;
use crate::support::timing::{PATIENCE, wait_until};

/// The hostile solver, copied to a folder of its own, so that its processes are known by their
/// executable.
struct Hostile {
    folder: tempfile::TempDir,
}

impl Hostile {
    fn compiled() -> Self {
        let folder = tempfile::tempdir().expect("a scratch folder");
        let compiled = compiled_c("hostile", include_str!("../hostile/solver.c"), &["-pthread"]);
        fs::copy(compiled, folder.path().join("hostile")).expect("a copy");
        Hostile { folder }
    }

    fn program(&self) -> PathBuf {
        self.folder.path().join("hostile")
    }

    fn command(&self, mode: &str) -> Command {
        Command::new(self.program()).arg(mode)
    }

    /// It as a solver with this option, which takes its mode from the script.
    fn solver(&self, option: &str) -> Solver {
        let (file, program) = (self.folder.path().join("profiles.toml"), self.program());
        let source = format!("{{ kind = \"path\", path = \"{}\" }}", program.display());
        let rest = "version = \"1.0\"\nprobe = [\"--version\"]\ndialect = \"smtlib-2.6\"";
        fs::write(&file, format!("[[solver]]\nname = \"hostile\"\nsource = {source}\n{rest}\n"))
            .expect("a file");
        let profiles = known_profiles(Some(&file), &cache()).expect("a profile");
        find(&format!("hostile {option}").parse().expect("a name"), &profiles, &cache())
            .expect("it is there")
    }

    /// It with a fork server that runs, and a child of that which waits for a script.
    fn served(&self) -> Solver {
        let solver = self.solver("").for_screening(&Interrupt::new());
        assert!(solver.is_served());
        for _ in 0..3 {
            solver.solve("(check-sat)", &patient(), &Interrupt::new()).expect("a run");
        }
        assert_eq!(self.alive().len(), 2);
        solver
    }

    /// Its living processes, whoever their parents are.
    fn alive(&self) -> BTreeSet<String> {
        let ours = self.program();
        let entries = fs::read_dir("/proc").expect("the processes").flatten();
        let is_ours =
            |folder: &Path| fs::read_link(folder.join("exe")).is_ok_and(|program| program == ours);
        entries
            .filter(|entry| is_ours(&entry.path()))
            .map(|entry| entry.file_name().to_string_lossy().into_owned())
            .collect()
    }

    /// Runs it in this mode, and checks that nothing is left.
    fn run(&self, mode: &str, limits: &Limits) -> Run {
        self.run_command(self.command(mode), limits)
    }

    fn run_command(&self, command: Command, limits: &Limits) -> Run {
        let said = format!("{command:?}");
        let held = Held::now();
        let scratch = Scratch::new().expect("a scratch folder");
        let folder = scratch.path().to_owned();
        let ended = run(command.in_folder(&folder), limits, &Interrupt::new()).expect("it starts");
        assert_eq!(self.alive(), BTreeSet::new(), "{said}");
        drop(scratch);
        assert!(!folder.exists(), "{said}");
        assert_eq!(cgroups_of(std::process::id()), Vec::<PathBuf>::new(), "{said}");
        let now = Held::now();
        assert_eq!((now.descriptors, now.threads), (held.descriptors, held.threads), "{said}");
        assert_eq!(held.new_children(), BTreeSet::new(), "{said}");
        ended
    }
}

/// What this process holds.
#[derive(Debug, PartialEq)]
struct Held {
    descriptors: usize,
    threads: usize,
    /// Living or dead.
    children: Vec<String>,
}

impl Held {
    fn now() -> Self {
        let count = |folder: &str| fs::read_dir(folder).expect("our entries").count();
        let threads = fs::read_dir("/proc/self/task").expect("our threads").flatten();
        let children = |thread: fs::DirEntry| {
            fs::read_to_string(thread.path().join("children")).unwrap_or_default()
        };
        let children: String = threads.map(children).collect();
        Held {
            descriptors: count("/proc/self/fd"),
            threads: count("/proc/self/task"),
            children: children.split_whitespace().map(str::to_owned).collect(),
        }
    }

    /// The children that came since. Orphans of an earlier test may have gone meanwhile.
    fn new_children(&self) -> BTreeSet<String> {
        Held::now().children.into_iter().filter(|child| !self.children.contains(child)).collect()
    }
}

/// The control groups that this process, which is in our own group, has made for its runs.
fn cgroups_of(process: u32) -> Vec<PathBuf> {
    let groups = fs::read_to_string("/proc/self/cgroup").unwrap_or_default();
    let ours = groups.lines().find_map(|line| line.strip_prefix("0::")).unwrap_or_default();
    let folders =
        ["", "/unified"].map(|mount| fs::read_dir(format!("/sys/fs/cgroup{mount}{ours}")));
    let paths = folders.into_iter().flatten().flatten().flatten().map(|entry| entry.path());
    paths
        .filter(|path| path.to_string_lossy().contains(&format!("/mulstringfuzz-{process}-")))
        .collect()
}

/// Below the two CPU minutes and the ten minutes of sleep after which the hostile solver ends by
/// itself.
fn patient() -> Limits {
    Limits { wall_seconds: 500.0, ..Limits::cpu(100.0) }
}

fn cpu(seconds: f64) -> Limits {
    Limits { cpu_seconds: seconds, ..patient() }
}

fn wall(seconds: f64) -> Limits {
    Limits { wall_seconds: seconds, ..patient() }
}

#[test]
fn each_limit_holds_and_nothing_is_left() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    each_limit_holds(|mode, limits| hostile.run(mode, limits));
}

#[test]
fn each_limit_holds_for_the_children_of_a_fork_server() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let solver = hostile.served();
    let solve = |text: &str, limits: &Limits| {
        solver.solve(text, limits, &Interrupt::new()).expect("it starts").1
    };
    // A child that is stopped for its elapsed time is never kept.
    let end_waiting_child = |limits: &Limits| {
        solve("mode-sleeps\n", &Limits { wall_seconds: 0.01, ..*limits });
    };
    end_waiting_child(&patient());

    let (servers, cgroups) = (hostile.alive(), cgroups_of(std::process::id()));
    let run = |mode: &str, limits: &Limits| {
        let held = Held::now();
        // The script is not the first of its child.
        solve("(check-sat)", limits);
        let run = solve(&format!("mode-{mode}\n"), limits);

        let may_wait = ["busy", "closes", "prints-binary", "locks-its-folder", "reads"];
        if may_wait.contains(&mode) {
            end_waiting_child(limits);
        }
        assert_eq!(
            (hostile.alive(), cgroups_of(std::process::id())),
            (servers.clone(), cgroups.clone()),
            "{mode}"
        );
        assert_eq!(
            (Held::now().descriptors, held.new_children()),
            (held.descriptors, BTreeSet::new()),
            "{mode}"
        );
        run
    };
    each_limit_holds(run);
    if Following::here() == Following::Cgroup {
        assert_eq!(Answer::of(&run("leaves-without-its-brand", &patient())), Answer::Sat);
        assert_eq!(
            run("works-in-children-that-nobody-waits-for", &cpu(0.5)).stopped,
            Some(Stopped::Cpu)
        );
    }
    drop(solver);
    assert_eq!((hostile.alive(), cgroups_of(std::process::id())), (BTreeSet::new(), Vec::new()));
}

#[test]
fn a_persistent_child_outlives_a_timeout_and_remembers_nothing() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let solver = hostile.served();
    let solve = |mode: &str, limits: &Limits| {
        solver.solve(&format!("mode-{mode}\n"), limits, &Interrupt::new()).expect("a run").1
    };

    let first = solve("remembers", &patient()).stdout_text();
    assert!(first.contains("\n0 0 "), "{first}");
    assert_eq!(solve("remembers", &patient()).stdout_text(), first);

    // Each script has the whole limit, and is charged only its own time.
    for _ in 0..2 {
        let busy = solve("busy", &cpu(0.3));
        assert!(busy.stopped == Some(Stopped::Cpu) && busy.cpu_seconds >= 0.3, "{busy:?}");
    }
    let last = solve("remembers", &cpu(0.3));
    assert_eq!((last.stopped, last.stdout_text()), (None, first));
}

#[test]
fn a_server_that_dies_is_started_again_and_no_run_is_lost() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let solver = hostile.served();
    let before = hostile.alive();
    for server in &before {
        assert!(
            std::process::Command::new("kill")
                .args(["-KILL", server])
                .status()
                .expect("kill")
                .success()
        );
    }
    for _ in 0..3 {
        assert_eq!(
            solver.solve("mode-reads (check-sat)", &patient(), &Interrupt::new()).expect("a run").0,
            Answer::Unsat
        );
    }
    let after = hostile.alive();
    assert!(after.len() == 2 && after.is_disjoint(&before), "{before:?} {after:?}");
}

#[test]
fn a_solver_that_a_fork_would_change_gets_no_server() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    for option in ["early-thread", "prints-its-number"] {
        assert!(!hostile.solver(option).for_screening(&Interrupt::new()).is_served(), "{option}");
        assert_eq!(hostile.alive(), BTreeSet::new(), "{option}");
    }
}

/// Runs each mode under the limit that is to stop it.
fn each_limit_holds(run: impl Fn(&str, &Limits) -> Run) {
    let timeout = Answer::Timeout;
    let unknown = |reason: &str| Answer::Unknown(reason.to_owned());
    let table = [
        ("busy", cpu(0.2), Some(Stopped::Cpu), timeout.clone()),
        ("leaves-busy", cpu(0.3), Some(Stopped::Cpu), timeout.clone()),
        ("closes", cpu(0.2), Some(Stopped::Cpu), timeout.clone()),
        ("sleeps", wall(0.3), Some(Stopped::Wall), timeout.clone()),
        ("ignores-signals", wall(0.3), Some(Stopped::Wall), timeout.clone()),
        ("first-thread-ends", wall(0.3), Some(Stopped::Wall), timeout),
        (
            "allocates",
            Limits { memory_bytes: 200_000_000, ..patient() },
            Some(Stopped::Memory),
            Answer::MemoryOut,
        ),
        (
            "prints",
            Limits { printed_bytes: 10 << 20, ..patient() },
            Some(Stopped::Output),
            unknown("too much output"),
        ),
        (
            "prints-errors",
            Limits { printed_bytes: 1 << 20, ..patient() },
            Some(Stopped::Output),
            unknown("too much output"),
        ),
        (
            "writes-a-file",
            Limits { file_bytes: 1 << 20, ..patient() },
            Some(Stopped::Output),
            unknown("too much output"),
        ),
        (
            "writes-files",
            Limits { file_bytes: 4 << 20, ..patient() },
            Some(Stopped::Output),
            unknown("too much output"),
        ),
        (
            "spreads",
            Limits { threads: 50, ..patient() },
            Some(Stopped::Threads),
            unknown("too many processes"),
        ),
        (
            "spreads-and-leaves",
            Limits { threads: 50, ..patient() },
            Some(Stopped::Threads),
            unknown("too many processes"),
        ),
        (
            "spreads-threads",
            Limits { threads: 50, ..patient() },
            Some(Stopped::Threads),
            unknown("too many processes"),
        ),
        ("leaves", patient(), None, Answer::Sat),
        ("leaves-without-environment", patient(), None, Answer::Sat),
        ("leaves-to-a-parent-of-its-own", patient(), None, Answer::Sat),
        ("leaves-and-prints", patient(), None, Answer::Unsat),
        ("leaves-dead", patient(), None, Answer::Sat),
        ("leaps", patient(), None, Answer::Sat),
        ("prints-binary", patient(), None, Answer::Unsat),
        ("locks-its-folder", patient(), None, Answer::Sat),
        ("reads", patient(), None, Answer::Unsat),
    ];
    for (mode, limits, stopped, answer) in table {
        let run = run(mode, &limits);
        assert_eq!((run.stopped, Answer::of(&run)), (stopped, answer), "{mode}: {run:?}");
        // What a run does between two looks, on a busy machine.
        assert!(run.cpu_seconds < limits.cpu_seconds + 5.0, "{mode}: {} s", run.cpu_seconds);
        assert!(run.wall_seconds < patient().wall_seconds, "{mode}: {} s", run.wall_seconds);
    }
}

#[test]
fn a_control_group_holds_what_sheds_its_brand_and_counts_what_nobody_waits_for() {
    if passed_in_own_process() {
        return;
    }
    if Following::here() != Following::Cgroup {
        eprintln!("skipped: this user may make no control groups");
        return;
    }
    let hostile = Hostile::compiled();
    assert_eq!(Answer::of(&hostile.run("leaves-without-its-brand", &patient())), Answer::Sat);
    let run = hostile.run("works-in-children-that-nobody-waits-for", &cpu(0.5));
    assert_eq!(run.stopped, Some(Stopped::Cpu), "{run:?}");
}

#[test]
fn all_of_this_holds_without_control_groups() {
    const NO_CGROUPS: &str = "MULSTRINGFUZZ_NO_CGROUPS";
    if std::env::var_os(NO_CGROUPS).is_some() {
        return assert_ne!(Following::here(), Following::Cgroup);
    }
    if Following::here() == Following::Cgroup {
        let mut again = std::process::Command::new(std::env::current_exe().expect("our own path"));
        again.args([&test_name(module_path!(), ""), "--test-threads=1"]);
        // Its modes are those of `each_limit_holds`, and its wrapper has a test of its own.
        again.args(["--skip", "a_matrix_of_a_hostile_solver"]);
        let ended = again.env(NO_CGROUPS, "1").output().expect("we start");
        assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stdout));
    }
}

#[test]
fn death_by_each_signal_is_the_right_verdict() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    for signal in 1..=31 {
        let answer = match signal {
            libc::SIGCHLD | libc::SIGCONT | libc::SIGURG | libc::SIGWINCH => Answer::Sat,
            libc::SIGSTOP | libc::SIGTSTP | libc::SIGTTIN | libc::SIGTTOU => Answer::Timeout,
            libc::SIGXFSZ => Answer::Unknown("too much output".to_owned()),
            // Somebody else's: the kernel's limits of CPU time lie above ours.
            libc::SIGHUP | libc::SIGINT | libc::SIGKILL | libc::SIGTERM | libc::SIGXCPU => {
                Answer::Killed
            }
            _ => Answer::Crash(format!("signal {signal}")),
        };
        let limits = if answer == Answer::Timeout { wall(0.5) } else { patient() };
        let run = hostile.run_command(hostile.command("dies").arg(signal.to_string()), &limits);
        assert_eq!(Answer::of(&run), answer, "{signal}: {run:?}");
    }
}

#[test]
fn answers_that_differ_each_time_are_each_read_as_they_are() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    for answer in [Answer::Sat, Answer::Unsat, Answer::Sat] {
        let command = hostile.command("answers-otherwise").arg(hostile.folder.path().join("asked"));
        assert_eq!(Answer::of(&hostile.run_command(command, &patient())), answer);
    }
}

#[test]
fn an_answer_after_the_limit_is_none() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let mut command = hostile.command("answers-late");
    command.graceful = Some((Signal::SIGTERM, PATIENCE));
    let run = hostile.run_command(command, &wall(1.0));
    assert_eq!(
        (run.stopped, run.exit, run.stdout_text().as_str()),
        (Some(Stopped::Wall), Exit::Code(0), "sat\n")
    );
    assert_eq!(Answer::of(&run), Answer::Timeout);
}

#[test]
fn a_wrapper_is_stopped_with_what_it_wraps() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    for (mode, limits, answer) in [
        ("busy", cpu(0.2), Answer::Timeout),
        ("sleeps", wall(0.3), Answer::Timeout),
        ("leaves", patient(), Answer::Sat),
        ("dies 11", patient(), Answer::Crash("Segmentation fault".to_owned())),
    ] {
        let script = format!("{} {mode}; exit $?", hostile.program().display());
        let run = hostile.run_command(Command::new("/bin/sh").arg("-c").arg(script), &limits);
        assert_eq!(Answer::of(&run), answer, "{mode}: {run:?}");
    }
}

#[test]
fn a_pipe_that_an_escaped_process_holds_open_ends_with_the_run() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let (mut reader, writer) = std::io::pipe().expect("a pipe");
    let run = run(
        hostile.command("leaves").inherit(9, OwnedFd::from(writer)),
        &patient(),
        &Interrupt::new(),
    );
    assert_eq!(Answer::of(&run.expect("it starts")), Answer::Sat);
    // Would wait for ten minutes otherwise.
    assert_eq!(reader.read(&mut [0]).expect("the end"), 0);
}

#[test]
fn runs_beside_each_other_end_their_own_processes_only() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let held = Held::now();
    std::thread::scope(|scope| {
        for _ in 0..4 {
            scope.spawn(|| {
                let stopped = || {
                    run(hostile.command("leaves-busy"), &cpu(0.1), &Interrupt::new())
                        .expect("it starts")
                };
                // While others begin and end.
                let quick = || {
                    run(hostile.command("leaves"), &patient(), &Interrupt::new())
                        .expect("it starts")
                };
                for _ in 0..3 {
                    assert_eq!(quick().stopped, None);
                    // It only sleeps once what it started is killed, and would end by itself after
                    // ten minutes.
                    assert_eq!(stopped().stopped, Some(Stopped::Cpu));
                }
            });
        }
    });
    assert_eq!((hostile.alive(), held.new_children()), (BTreeSet::new(), BTreeSet::new()));
}

/// Runs the test of a killed process again, in the part that `variable` names.
fn ourselves(variable: &str, program: &Path) -> std::process::Command {
    let mut command =
        running(module_path!(), "what_a_killed_process_of_ours_left_is_ended_by_the_next_one");
    command.env(variable, program).stdout(Stdio::null());
    command
}

const VICTIM: &str = "MULSTRINGFUZZ_TEST_VICTIM";
const NEXT: &str = "MULSTRINGFUZZ_TEST_NEXT";
const TERMINAL: &str = "MULSTRINGFUZZ_TEST_TERMINAL";

#[test]
fn what_a_killed_process_of_ours_left_is_ended_by_the_next_one() {
    // The victim runs what leaves its parents, until it is killed. The next one only starts a run.
    for (variable, mode) in [(VICTIM, "leaves-busy"), (NEXT, "reads")] {
        if let Some(program) = std::env::var_os(variable) {
            let run = run(Command::new(program).arg(mode), &patient(), &Interrupt::new());
            return assert_eq!(run.expect("it starts").stopped, None);
        }
    }
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let mut victim = ourselves(VICTIM, &hostile.program()).spawn().expect("we start");
    // The solver, and the process that has left it: not while its parents still live.
    wait_until("the solver", || {
        let before = hostile.alive();
        std::thread::sleep(Duration::from_millis(200));
        before.len() == 2 && hostile.alive() == before
    });
    victim.kill().expect("kill");
    victim.wait().expect("reap");
    let status = ourselves(NEXT, &hostile.program()).status().expect("we start");
    assert!(status.success());
    wait_until("the end of its processes", || hostile.alive().is_empty());
    assert_eq!(cgroups_of(victim.id()), Vec::<PathBuf>::new());
}

#[test]
fn a_solver_has_no_terminal_even_if_we_have_one() {
    if let Some(program) = std::env::var_os(TERMINAL) {
        fs::File::open("/dev/tty").expect("this process has a terminal");
        let reader = Command::new(program).arg("reads-the-terminal");
        let run = run(reader, &patient(), &Interrupt::new()).expect("it starts");
        return assert_eq!((run.stopped, run.stdout_text().as_str()), (None, "unsat\n"));
    }
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let script =
        "import os, pty, sys\nsys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";
    let status = std::process::Command::new(find_program("python3").expect("python3"))
        .args(["-c", script])
        .arg(std::env::current_exe().expect("our own path"))
        .arg(test_name(module_path!(), "a_solver_has_no_terminal_even_if_we_have_one"))
        .env(TERMINAL, hostile.program())
        .stdin(Stdio::null())
        .output()
        .expect("Python starts");
    assert!(status.status.success(), "{}", String::from_utf8_lossy(&status.stdout));
}

/// The program itself, on scripts of which each says what the solver does to it, through a wrapper.
#[test]
fn a_matrix_of_a_hostile_solver_has_the_right_verdicts_and_leaves_nothing() {
    if passed_in_own_process() {
        return;
    }
    let hostile = Hostile::compiled();
    let folder = tempfile::tempdir().expect("a scratch folder");
    let scratch = folder.path().join("tmp");
    fs::create_dir(&scratch).expect("a folder");
    let endless = [("busy", "timeout"), ("closes", "timeout"), ("leaves-busy", "timeout")];
    let others = [
        ("prints", "unknown"),
        ("spreads-and-leaves", "unknown"),
        // The wrapper says that what it wraps was killed.
        ("writes-a-file", "error"),
        ("leaves", "sat"),
        ("leaves-and-prints", "unsat"),
        ("prints-binary", "unsat"),
        ("locks-its-folder", "sat"),
    ];
    // Without `exec`: a wrapper.
    let mode = r#"mode=$(sed -n 's/.*"mode-\([a-z-]*\)".*/\1/p' "$1")"#;
    // Writing the gigabyte that a run may write would take long.
    let does = format!("{mode}\nulimit -f 2048\n{} $mode", hostile.program().display());
    fs::write(folder.path().join("own.toml"), solver_that(folder.path(), "mine", &does))
        .expect("a file");
    // Starting more processes than a run may have takes many seconds on a loaded machine.
    for (limit, modes) in [("200ms", &endless[..]), ("100s", &others)] {
        fs::create_dir(folder.path().join(limit)).expect("a folder");
        for (mode, _) in modes {
            let text =
                format!("(declare-const x String)\n(assert (= x \"mode-{mode}\"))\n(check-sat)\n");
            fs::write(folder.path().join(format!("{limit}/{mode}.smt2")), text).expect("a script");
        }
        let out = folder.path().join(format!("matrix-{limit}"));
        let output = std::process::Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"))
            .current_dir(folder.path())
            .args([
                "matrix",
                limit,
                "--profiles",
                "own.toml",
                "--solver",
                "mine",
                "--limit",
                limit,
                "--jobs",
                "2",
            ])
            .arg("--out")
            .arg(&out)
            .env("TMPDIR", &scratch)
            .output()
            .expect("the program starts");
        let said = String::from_utf8_lossy(&output.stderr).into_owned()
            + &String::from_utf8_lossy(&output.stdout);
        assert_eq!(output.status.code(), Some(0), "{said}");
        let table = fs::read_to_string(out.join("matrix.csv")).expect("a table");
        for (mode, verdict) in modes {
            let is_it = |row: &str| row.starts_with(&format!("{mode},mine@1.2.3,{verdict},"));
            assert!(table.lines().any(is_it), "{mode}: {verdict} is not what is in {table}");
        }
        assert_eq!(hostile.alive(), BTreeSet::new(), "{said}");
        assert_eq!(fs::read_dir(&scratch).expect("the folder").count(), 0, "{said}");
    }
}
