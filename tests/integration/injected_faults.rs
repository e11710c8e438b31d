//! Kills, full disks, lost rights, signals and a calendar that jumps, while the program searches,
//! learns, triages and hunts with solvers that are a few lines of the shell.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader, Read};
use std::os::unix::process::ExitStatusExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};

use msf_solvers::solver::process::{Following, Interrupt};
use msf_support::random::rng_for;
use msf_support::storage::{RunDirectory, names};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use rand::RngExt;
use serde_json::Value;
use tempfile::TempDir;

use crate::support::faults::{Kind, at_change, with_jumping_calendar, with_sleeping_machine};
use crate::support::own_process::test_name;
use crate::support::shell_solver::{EXPERIMENT, program_without_real_solvers, solver_that};
use crate::support::stored::{read_column, read_json};
use crate::support::sweep::Sweep;
use crate::support::timing::{PATIENCE, has_ended, runs_after, wait_until};

/// Answers as a solver does to what it is asked besides.
const READY: &str = "echo sat; if grep -q get-model \"$1\"; then echo '()'; fi";
/// Out of memory on some scripts, and wrong on others. A timeout would need a limit so short that
/// the reference might miss it.
const FAULTY: &str = "if grep -q 'str.replace_re ' \"$1\"; then echo 'out of memory'; exit 1; fi
if grep -q str.prefixof \"$1\"; then echo unsat; exit; fi";
const SEARCH: &str = "fuzz --profiles own.toml --target mine --reference other --variant \
                      no-coverage --limit 5s --confirm-limit 6s --pop 6 --generations 2 --jobs 1 \
                      --seed 3 --quiet";

/// A folder in memory, where nobody waits for thousands of writes, with these solvers.
fn place(mine: &str) -> TempDir {
    let folder = tempfile::tempdir_in("/dev/shm")
        .or_else(|_| tempfile::tempdir())
        .expect("a scratch folder");
    let mine = solver_that(folder.path(), "mine", &format!("{mine}\n{READY}"));
    fs::write(folder.path().join("own.toml"), mine + &solver_that(folder.path(), "other", READY))
        .expect("a file");
    folder
}

/// The program in a folder, with arguments between spaces.
fn program(folder: &Path, arguments: &str) -> Command {
    let mut command = program_without_real_solvers();
    command.current_dir(folder).args(arguments.split_whitespace());
    command
}

fn output(mut command: Command) -> Output {
    command.output().expect("the program starts")
}

fn said(output: &Output) -> String {
    format!(
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    )
}

fn assert_done(output: &Output) {
    assert_eq!(output.status.code(), Some(0), "{}", said(output));
}

/// One that met a fault and told it, or came to its end without it.
fn is_told(output: &Output, what: &str) -> bool {
    let text = said(output);
    assert!(!text.contains("panicked") && !text.contains("internal error"), "{what}: {text}");
    if output.status.success() {
        return false;
    }
    assert_eq!(output.status.code(), Some(4), "{what}: {text}");
    assert!(text.contains("cannot write"), "{what}: {text}");
    true
}

/// Splits the first frame off a log, as `src/fuzzing/record/frame.rs` describes it, and returns
/// its head. A kill may leave an unfinished frame, which counts as none.
fn take_frame<'a>(log: &mut &'a [u8]) -> Option<&'a [u8]> {
    let prefix = log.split_off(..20)?;
    let length_at = |place: usize| {
        u32::from_le_bytes(prefix[place..place + 4].try_into().expect("four bytes")) as usize
    };

    let head = log.split_off(..length_at(4))?;
    log.split_off(..length_at(8))?;
    Some(head)
}

/// The fingerprints of all evaluations in the log of a run without screening. `evaluations.csv`
/// would not do: it lacks those of an unfinished generation.
fn evaluated(root: &Path) -> BTreeSet<String> {
    let log = fs::read(root.join(names::OBSERVATIONS).join("log")).unwrap_or_default();
    let mut rest = log.as_slice();

    std::iter::from_fn(|| take_frame(&mut rest))
        .map(|head| serde_json::from_slice::<Value>(head).expect("a head of JSON"))
        .filter_map(|head| head["observation"]["fingerprint"].as_str().map(str::to_owned))
        .collect()
}

/// The ids of the scripts that have a folder, which must be whole.
fn list_suspicions(root: &Path) -> BTreeSet<u64> {
    let read_id = |folder: PathBuf| {
        for name in ["instance.smt2", "runs.csv"] {
            assert!(folder.join(name).is_file(), "{} lacks {name}", folder.display());
        }
        read_column::<f64>(&folder.join("runs.csv"), "cpu_seconds");

        read_json(&folder.join("defect.json"))["id"].as_u64().expect("an id")
    };

    [names::DEFECTS, names::CANDIDATES]
        .into_iter()
        .flat_map(|home| fs::read_dir(root.join(home)).into_iter().flatten())
        .map(|entry| entry.expect("an entry").path())
        .filter(|folder| folder.join("defect.json").exists())
        .map(read_id)
        .collect()
}

/// How many folders are in one of a run.
fn folders(root: &Path, name: &str) -> usize {
    fs::read_dir(root.join(name)).map_or(0, Iterator::count)
}

fn rows(root: &Path, name: &str) -> Vec<String> {
    let text =
        fs::read_to_string(root.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
    text.lines().skip(1).map(str::to_owned).collect()
}

/// What a run holds does not contradict itself, and is what its replay comes to.
fn assert_sound(folder: &Path, run: &str) {
    let root = folder.join(run);
    let summary = read_json(&root.join(names::SUMMARY));
    assert_eq!(
        read_json(&root.join("environment.json"))["following"],
        serde_json::json!(Following::here())
    );
    let evaluations = rows(&root, names::EVALUATIONS);
    let ids: BTreeSet<&str> = evaluations.iter().filter_map(|row| row.split(',').next()).collect();
    assert_eq!(ids.len(), evaluations.len(), "no evaluation has two rows");
    assert_eq!(summary["evaluations"], evaluations.len(), "{summary}");
    let suspicions = folders(&root, names::CANDIDATES) + folders(&root, names::DEFECTS);
    let triage = read_json(&root.join("triage/triage.json"));
    assert_eq!(
        triage["instances"], suspicions,
        "the triage was told of each suspicion once: {triage}"
    );
    let members: usize = triage["defects"]
        .as_array()
        .expect("defects")
        .iter()
        .map(|it| it["members"].as_array().map_or(0, Vec::len))
        .sum();
    assert_eq!(members + triage["dropped"].as_array().map_or(0, Vec::len), suspicions, "{triage}");
    assert!(suspicions > 0 && root.join(names::KNOWN).exists(), "{summary}");
    let suspects: Vec<u32> = read_column(&root.join(names::SUSPECT_TABLE), "id");
    let judged = read_json(&root.join("hunt/hunt.json"));
    assert_eq!(
        judged["asked"].as_object().map(serde_json::Map::len),
        Some(suspects.len()),
        "{judged}"
    );

    let again = format!("{run}-again");
    assert_done(&output(program(folder, &format!("fuzz --replay {run} --out {again} --quiet"))));
    for name in
        [names::EVALUATIONS, names::GENERATIONS, names::FRONT, names::KNOWN, names::SUSPECT_TABLE]
    {
        let read = |root: &Path| fs::read_to_string(root.join(name)).unwrap_or_default();
        assert_eq!(read(&root), read(&folder.join(&again)), "{name}");
    }
}

/// The arguments that begin the search in `run`, or go on with it.
fn begun_or_resumed(folder: &Path) -> String {
    if folder.join("run").join(names::CONFIG).exists() {
        "fuzz --resume run --profiles own.toml --jobs 1 --quiet".to_owned()
    } else {
        format!("{SEARCH} --out run")
    }
}

/// What a run had recorded at the last look.
#[derive(Default)]
struct Kept {
    evaluated: BTreeSet<String>,
    /// The individuals that have a folder.
    suspicions: BTreeSet<u64>,
    folders: usize,
}

impl Kept {
    fn assert_grows(&mut self, root: &Path) {
        let suspicions = list_suspicions(root);
        let folders = folders(root, names::CANDIDATES) + folders(root, names::DEFECTS);
        let now = Kept { evaluated: evaluated(root), suspicions, folders };
        assert!(now.evaluated.is_superset(&self.evaluated), "an evaluation is lost");
        assert!(now.suspicions.is_superset(&self.suspicions), "a suspicion is lost");
        assert!(now.folders >= self.folders, "a script was in two folders");
        *self = now;
    }
}

#[test]
fn a_run_that_is_killed_at_its_changes_loses_nothing_and_counts_nothing_twice() {
    let folder = place(FAULTY);
    let folder = folder.path();
    let root = folder.join("run");
    let (mut kills, mut kept) = (0, Kept::default());
    let mut moment = 30;
    loop {
        let mut command = program(folder, &begun_or_resumed(folder));
        if kills < Sweep::one_in(3).share_of(25) {
            at_change(&mut command, folder, moment, Kind::Kill);
        }
        let ended = output(command);
        kept.assert_grows(&root);
        if ended.status.signal() != Some(9) {
            assert_done(&ended);
            break;
        }
        kills += 1;
        moment = 25 + (moment * 7 + 13) % 89;
    }
    eprintln!("{kills} kills");
    assert!(kills > 5, "{kills}");
    assert_sound(folder, "run");
    let after = read_json(&root.join(names::SUMMARY));
    assert_done(&output(program(folder, "fuzz --resume run --profiles own.toml --quiet")));
    let once_more = read_json(&root.join(names::SUMMARY));
    for key in
        ["evaluations", "defects", "candidates", "refuted", "wrong_answers", "learned_patterns"]
    {
        assert_eq!(after[key], once_more[key], "{key}");
    }
}

/// Whether to try hundreds of faults, as `scripts/checks/soak.sh --faults` does.
fn is_thorough() -> bool {
    std::env::var_os("MULSTRINGFUZZ_ALL_FAULTS").is_some()
}

#[derive(Clone, Copy, PartialEq, Debug)]
enum Phase {
    Search,
    Triage,
    Hunt,
}

/// Whether the command line of any process names something in this folder, as those of its solvers
/// do.
fn is_any_process_of(folder: &Path) -> bool {
    let processes = fs::read_dir("/proc").expect("a process table").flatten();
    let mut commands =
        processes.filter_map(|process| fs::read_to_string(process.path().join("cmdline")).ok());
    commands.any(|command| command.contains(&*folder.to_string_lossy()))
}

/// Kills the run, `delay` after it has begun `phase`. False if it came to its end before.
fn is_killed_in(folder: &Path, phase: Phase, delay: Duration) -> bool {
    let mut child = spawned(program(folder, &begun_or_resumed(folder)));
    let (locked, number) = (
        folder.join(if phase == Phase::Search { "run" } else { "run/triage" }),
        child.id().to_string(),
    );
    let took_lock =
        || fs::read_to_string(locked.join(names::LOCK)).is_ok_and(|holder| holder.trim() == number);
    // The hunt after a run begins when the triage releases its lock.
    let has_begun = || took_lock() && (phase != Phase::Hunt || !RunDirectory::is_in_use(&locked));
    wait_until(&format!("{phase:?}"), || has_begun() || has_ended(&mut child));
    runs_after(&mut child, delay);
    child.kill().expect("it is ours");
    let ended = child.wait_with_output().expect("it is ours");
    assert!(ended.status.success() || ended.status.signal() == Some(9), "{}", said(&ended));
    !ended.status.success()
}

#[test]
fn a_run_that_is_killed_at_random_moments_of_search_triage_and_hunt_ends_as_its_replay() {
    let (wanted, in_a_row) = if is_thorough() { (200, 25) } else { (3, 3) };
    let mut rng = rng_for(20, 0, 0);
    let mut kills = [0; 3];
    while kills.iter().sum::<u32>() < wanted {
        let folder = place(FAULTY);
        let folder = folder.path();
        let mut kept = Kept::default();
        for (kills, (phase, milliseconds)) in
            kills.iter_mut().zip([(Phase::Search, 600), (Phase::Triage, 600), (Phase::Hunt, 150)])
        {
            for _ in 0..in_a_row {
                if !is_killed_in(
                    folder,
                    phase,
                    Duration::from_millis(rng.random_range(0..milliseconds)),
                ) {
                    break;
                }
                *kills += 1;
                kept.assert_grows(&folder.join("run"));
            }
        }
        assert_done(&output(program(folder, &begun_or_resumed(folder))));
        kept.assert_grows(&folder.join("run"));
        assert_sound(folder, "run");
        wait_until("the end of all solvers", || !is_any_process_of(folder));
    }
    eprintln!("kills after the start of search, triage and hunt: {kills:?}");
    assert!(!is_thorough() || !kills.contains(&0));
}

const KINDS: [Kind; 4] = [Kind::Full, Kind::Kill, Kind::Broken, Kind::Denied];

/// Which of a test's faults are tried.
fn fault_sweep() -> Sweep {
    Sweep::one_in(if is_thorough() { 1 } else { 5 })
}

/// These changes with the kinds of faults in turn, so that each meets changes of each kind.
fn in_turn(changes: impl Iterator<Item = u32>, kinds: &[Kind]) -> Vec<(u32, Kind)> {
    changes.zip(kinds.iter().copied().cycle()).take(10_000).collect()
}

/// A sample, or if there is time a full disk and lost rights at every change.
fn every_change_or(sample: Vec<(u32, Kind)>) -> Vec<(u32, Kind)> {
    if is_thorough() {
        in_turn((1..).flat_map(|at| [at, at]), &[Kind::Full, Kind::Denied])
    } else {
        sample
    }
}

/// Does `work` once for each of these changes, in a folder of its own, with a program in which it
/// is faulty; until several in a row cause no error, because the program makes fewer changes.
/// `begun` runs the faulty program, `goes_on` is to bring it to its end.
fn with_faults(
    changes: Vec<(u32, Kind)>,
    mine: &str,
    begun: impl Fn(&Path) -> String,
    goes_on: impl Fn(&Path, u32),
) -> usize {
    let most_untold = if is_thorough() { 9 } else { fault_sweep().share_of(3).max(1) };
    let (mut faults, mut untold) = (0, 0);
    for (at, kind) in fault_sweep().draw(changes) {
        let folder = place(mine);
        let mut command = program(folder.path(), &begun(folder.path()));
        at_change(&mut command, folder.path(), at, kind);
        let ended = output(command);
        let is_met = ended.status.signal() == Some(9)
            || is_told(&ended, &format!("{kind:?} at change {at}"));
        // That a file was not removed in passing is told by nobody.
        untold = if is_met { 0 } else { untold + 1 };
        if untold > most_untold {
            break;
        }
        faults += usize::from(is_met);
        goes_on(folder.path(), at);
    }
    assert!(untold > most_untold, "the changes ran out before the program's did");
    eprintln!("{}: {faults} faults", std::thread::current().name().unwrap_or_default());
    faults
}

#[test]
fn a_run_ends_with_its_code_at_whatever_change_a_fault_comes_and_goes_on_without_it() {
    // Each fault costs a whole run.
    let search = if is_thorough() {
        SEARCH.to_owned()
    } else {
        SEARCH.replace("6 --generations 2", "2 --generations 1")
    };
    let begin = format!("{search} --out run");
    let goes_on = |folder: &Path, at: u32| {
        if !folder.join("run").join(names::CONFIG).exists() {
            return assert_done(&output(program(folder, &begin)));
        }
        assert_done(&output(program(folder, "status run")));
        let report = output(program(folder, "report run --out page"));
        // Before its first evaluation there is nothing to report.
        assert!(report.status.success() || at < 50, "{}", said(&report));
        assert_done(&output(program(
            folder,
            "fuzz --resume run --profiles own.toml --quiet --jobs 2",
        )));
    };
    let stride = if is_thorough() { 7 } else { 2 };
    let faults = with_faults(
        in_turn((0..).map(|step| 3 + step * (stride * step + 20)), &KINDS),
        FAULTY,
        |_| begin.clone(),
        goes_on,
    );
    assert!(faults > fault_sweep().share_of(5), "{faults}");
}

/// Scripts on which [`CRASHING`] crashes.
fn seeds(folder: &Path) {
    fs::create_dir(folder.join("seeds")).expect("a folder");
    for (number, operator) in ["add", "mul", "and"].iter().enumerate() {
        let text = format!(
            "(set-logic QF_BV)\n(declare-fun x () (_ BitVec 8))\n\
             (assert (= x (bv{operator} x #x03)))\n(check-sat)\n"
        );
        fs::write(folder.join(format!("seeds/{number}.smt2")), text).expect("a file");
    }
}

const CRASHING: &str =
    "if grep -q bvmul \"$1\"; then echo 'Fatal failure within mul' >&2; kill -SEGV $$; fi";

#[test]
fn a_hunt_ends_with_its_code_at_whatever_change_a_fault_comes_and_goes_on_without_it() {
    let begin =
        "hunt --seeds seeds --solver mine --profiles own.toml --strategy none --out out --quiet";
    let begun = |folder: &Path| {
        seeds(folder);
        begin.to_owned()
    };
    let goes_on = |folder: &Path, at: u32| {
        let is_begun = folder.join("out/hunt.toml").exists();
        assert_done(&output(program(
            folder,
            if is_begun { "hunt --resume out --quiet" } else { begin },
        )));
        let hunt = read_json(&folder.join("out/hunt.json"));
        let defects = hunt["defects"].as_array().map(Vec::len);
        assert_eq!(
            (&hunt["instances"], defects),
            (&3.into(), Some(1)),
            "after change {at}: {hunt}"
        );
    };
    let faults = with_faults(every_change_or(in_turn(1.., &KINDS)), CRASHING, begun, goes_on);
    assert!(faults > fault_sweep().share_of(20), "{faults}");
}

#[test]
fn a_triage_ends_with_its_code_at_whatever_change_a_fault_comes_and_is_completed_without_it() {
    // Out of memory is as slow as out of time, and needs no limit so short that the reference might
    // miss a tenth of it.
    let slow = "if grep -q str.replace_re \"$1\"; then echo 'out of memory'; exit 1; fi";
    let verb = "triage a.smt2 --target mine --reference other --profiles own.toml --limit 5s \
                --out out --no-explain";
    let begun = |folder: &Path| {
        let text = "(declare-fun s () String)\n(assert (= s (str.replace_re s re.allchar s)))\n\
                    (check-sat)\n";
        fs::write(folder.join("a.smt2"), text).expect("a file");
        verb.to_owned()
    };
    let goes_on = |folder: &Path, at: u32| {
        assert_done(&output(program(folder, verb)));
        let triage = read_json(&folder.join("out/triage.json"));
        let defects = triage["defects"].as_array().map(Vec::len);
        assert_eq!(
            (&triage["instances"], defects),
            (&1.into(), Some(1)),
            "after change {at}: {triage}"
        );
        assert!(folder.join("out/clusters/001/report.md").is_file());
    };
    let faults = with_faults(
        every_change_or(in_turn((0..).map(|step| 1 + step * (step + 1)), &KINDS)),
        slow,
        begun,
        goes_on,
    );
    assert!(faults > fault_sweep().share_of(5), "{faults}");
}

#[test]
fn an_experiment_ends_with_its_code_at_whatever_change_a_fault_comes_and_is_completed_without_it() {
    let verb = "experiment run tiny.toml --profiles own.toml --out out --quiet";
    let begun = |folder: &Path| {
        fs::write(folder.join("tiny.toml"), EXPERIMENT).expect("a file");
        verb.to_owned()
    };
    let goes_on = |folder: &Path, at: u32| {
        assert_done(&output(program(folder, verb)));
        let tables = fs::read_to_string(folder.join("out/tables/tables.md")).expect("tables");
        assert!(tables.contains("1 of 1 run"), "after change {at}: {tables}");
        assert_eq!(
            rows(&folder.join("out/runs/only/001"), names::EVALUATIONS).len(),
            8,
            "after change {at}"
        );
    };
    let sample = in_turn(
        (0..).map(|step| 1 + step * (step + 1) / 2),
        &[Kind::Full, Kind::Broken, Kind::Denied],
    );
    let faults = with_faults(every_change_or(sample), "", begun, goes_on);
    assert!(faults > fault_sweep().share_of(5), "{faults}");
}

fn spawned(mut command: Command) -> Child {
    command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the program starts")
}

/// A program that is to hear `SIGHUP`. Under `nohup` it would inherit that the tests ignore it, and
/// never end.
fn hearing_hangups(program: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new("env");
    command.arg("--default-signal=HUP").arg(program);
    command
}

/// Runs an experiment of three runs, one after the other, with this program. Returns its exit code
/// and the runs that began.
fn three_runs(folder: &Path, program: &Path) -> (Option<i32>, usize) {
    fs::write(folder.join("tiny.toml"), EXPERIMENT.replace("repeats = 1", "repeats = 3"))
        .expect("a file");
    let mut command = Command::new(program);
    command
        .args("experiment run tiny.toml --profiles own.toml --out out --jobs 1 --quiet".split(' '))
        .current_dir(folder);
    (output(command).status.code(), folders(folder, "out/runs/only"))
}

#[test]
fn one_run_that_cannot_write_spares_the_others_and_a_second_one_ends_the_experiment() {
    for (blocked, begun) in [("001", 3), ("001 002", 2)] {
        let folder = place(&format!(
            "for run in {blocked}; do mkdir \"${{0%/*}}/out/runs/only/$run/front.csv\"; \
             done 2>&-"
        ));
        assert_eq!(
            three_runs(folder.path(), env!("CARGO_BIN_EXE_mulstringfuzz").as_ref()),
            (Some(4), begun),
            "{blocked}"
        );
    }
}

#[test]
fn an_experiment_goes_on_after_its_program_was_removed() {
    let home = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).expect("a folder");
    let program = home.path().join("mulstringfuzz");
    fs::hard_link(env!("CARGO_BIN_EXE_mulstringfuzz"), &program).expect("a link");
    let folder =
        place(&format!("[ -d \"${{0%/*}}/out/runs/only/001\" ] && rm -f '{}'", program.display()));
    let profiles = folder.path().join("own.toml");
    let allowed = format!("writable = [\"{}\", ", home.path().display());
    let text = fs::read_to_string(&profiles).expect("the profiles");
    fs::write(profiles, text.replace("writable = [", &allowed)).expect("a file");

    assert_eq!(three_runs(folder.path(), &program), (Some(0), 3));
    assert!(!program.exists());
}

#[test]
fn two_processes_share_the_runs_of_one_experiment() {
    let folder = place("while [ -e \"${0%/*}/closed\" ]; do sleep 0.1; done");
    let folder = folder.path();
    fs::write(
        folder.join("tiny.toml"),
        EXPERIMENT.replace("repeats = 1", "repeats = 3").replace("1s", "10m"),
    )
    .expect("a file");
    fs::write(folder.join("closed"), "").expect("a file");
    let run = |repeat: usize| folder.join(format!("out/runs/only/00{repeat}"));
    // The first is held up in its run, so the second must leave that alone and take the next.
    let both = [1, 2].map(|repeat| {
        let child = spawned(program(
            folder,
            "experiment run tiny.toml --profiles own.toml --out out --jobs 1 --quiet",
        ));
        wait_until("its run", || run(repeat).join(names::CONFIG).exists());
        child
    });
    fs::remove_file(folder.join("closed")).expect("it is ours");
    for child in both {
        assert_done(&child.wait_with_output().expect("it is ours"));
    }
    for repeat in 1..=3 {
        assert_eq!(rows(&run(repeat), names::EVALUATIONS).len(), 8, "run {repeat}");
    }
}

#[test]
fn a_run_under_nohup_ignores_a_hangup() {
    let folder = place("if grep -qi 'str\\|re\\.' \"$1\"; then sleep 0.2; fi");
    let root = folder.path().join("run");
    let mut command = Command::new("nohup");
    command.arg(env!("CARGO_BIN_EXE_mulstringfuzz")).args(SEARCH.split_whitespace()).args([
        "--no-hunt",
        "--out",
        "run",
    ]);
    command.current_dir(folder.path());
    let child = spawned(command);
    wait_until("its folder", || root.join(names::CONFIG).exists());
    kill(Pid::from_raw(child.id().cast_signed()), Signal::SIGHUP).expect("it is ours");
    assert_done(&child.wait_with_output().expect("it is ours"));
    assert_eq!(read_json(&root.join(names::SUMMARY))["stop_reason"], "generations");
}

#[test]
fn a_signal_ends_a_run_with_its_results_and_a_second_one_at_once() {
    // The scripts of the search are asked about for ever, and only a signal ends the run.
    let folder = place("if grep -qi 'str\\|re\\.' \"$1\"; then sleep 0.2; fi");
    let folder = folder.path();
    for (signal, code) in [(Signal::SIGINT, 130), (Signal::SIGTERM, 143), (Signal::SIGHUP, 129)] {
        for times in [1, 2] {
            let name = format!("{signal}-{times}");
            let arguments = SEARCH.replace("--generations 2", "--generations 4000");
            let mut command = hearing_hangups(env!("CARGO_BIN_EXE_mulstringfuzz"));
            command.current_dir(folder).args(arguments.split_whitespace()).args(["--out", &name]);
            let child = spawned(command);
            wait_until("an evaluation", || evaluated(&folder.join(&name)).len() > 1);
            let process = Pid::from_raw(i32::try_from(child.id()).expect("a number"));
            for _ in 0..times {
                kill(process, signal).expect("it is ours");
                // Two of one kind that come at once are one to the kernel.
                std::thread::sleep(Duration::from_millis(3));
            }
            let ended = child.wait_with_output().expect("it is ours");
            let expected = if times == 1 { &[130][..] } else { &[code, 130] };
            assert!(
                ended.status.code().is_some_and(|code| expected.contains(&code)),
                "{name}: {} {}",
                ended.status,
                said(&ended)
            );
            if ended.status.code() == Some(130) && times == 1 {
                assert_eq!(
                    read_json(&folder.join(&name).join(names::SUMMARY))["stop_reason"],
                    "interrupted"
                );
            }
            let more = output(program(
                folder,
                &format!(
                    "fuzz --resume {name} --evaluations 3 --profiles own.toml --no-hunt --quiet"
                ),
            ));
            assert_done(&more);
        }
    }
}

/// Sends one `SIGINT` and returns the exit code.
fn code_after_ctrl_c(child: Child) -> Option<i32> {
    kill(Pid::from_raw(child.id().cast_signed()), Signal::SIGINT).expect("it is ours");
    child.wait_with_output().expect("it is ours").status.code()
}

#[test]
fn one_signal_ends_a_verb_that_runs_no_solver() {
    let folder = place("");
    // More than a pipe holds, so it cannot finish before the signal.
    let mut child = spawned(program(folder.path(), "generate strings -n 20000"));
    child.stdout.as_mut().expect("a pipe").read_exact(&mut [0]).expect("a script");
    assert_eq!(code_after_ctrl_c(child), Some(130));
}

#[test]
fn one_signal_ends_a_comparison_that_says_it_takes_long() {
    let folder = place("");
    for (slot, name) in [(0, "a"), (1, "b")] {
        let mut rng = rng_for(1, 0, slot);
        let lines: Vec<u8> =
            (0..3_000_000).flat_map(|_| [rng.random_range(b'a'..=b'g'), b'\n']).collect();
        fs::write(folder.path().join(name), lines).expect("a file");
    }
    let mut child = spawned(program(folder.path(), "similarity a b"));
    let mut warning = String::new();
    BufReader::new(child.stderr.as_mut().expect("a pipe")).read_line(&mut warning).expect("a line");
    assert!(warning.contains("--max-lines"), "{warning}");
    assert_eq!(code_after_ctrl_c(child), Some(130));
}

const DEAF: &str = "MULSTRINGFUZZ_TEST_DEAF";

/// Stands for a run that does not get to its end after a signal.
fn ignore_a_signal(folder: &Path) {
    let interrupt = Interrupt::on_signals().expect("handlers");
    fs::write(folder.join("ready"), "").expect("a file");
    wait_until("a signal", || interrupt.is_set());
    fs::write(folder.join("told"), "").expect("a file");
    std::thread::sleep(PATIENCE);
}

#[test]
fn a_second_signal_ends_a_process_that_the_first_did_not() {
    if let Some(folder) = std::env::var_os(DEAF) {
        return ignore_a_signal(Path::new(&folder));
    }
    let this = test_name(module_path!(), "a_second_signal_ends_a_process_that_the_first_did_not");
    for (signal, code) in [(Signal::SIGINT, 130), (Signal::SIGTERM, 143), (Signal::SIGHUP, 129)] {
        let folder = place("");
        let mut command = hearing_hangups(std::env::current_exe().expect("our own path"));
        command.args([&this, "--exact"]).env(DEAF, folder.path());
        let mut child = spawned(command);
        for sign in ["ready", "told"] {
            wait_until(sign, || folder.path().join(sign).exists());
            kill(Pid::from_raw(child.id().cast_signed()), signal).expect("it is ours");
        }
        assert_eq!(child.wait().expect("it is ours").code(), Some(code));
    }
}

/// Runs its arguments on a terminal, and closes that once the run has a checkpoint.
const CLOSES_THE_TERMINAL: &str = "
import os, pty, select, sys
child, terminal = pty.fork()
if child == 0:
    os.execv(sys.argv[1], sys.argv[1:])
while not os.path.exists('run/checkpoint'):
    if select.select([terminal], [], [], 0.01)[0]:
        os.read(terminal, 1 << 16)
os.close(terminal)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
";

#[test]
fn a_run_whose_terminal_is_closed_ends_with_its_results() {
    let folder = place("");
    let folder = folder.path();
    let arguments =
        SEARCH.replace("--generations 2", "--generations 4000").replace("--quiet", "--out run");
    let mut command = hearing_hangups("python3");
    command
        .args(["-c", CLOSES_THE_TERMINAL, env!("CARGO_BIN_EXE_mulstringfuzz")])
        .args(arguments.split_whitespace());
    command.current_dir(folder).env("TERM", "xterm");
    let ended = output(command);
    assert_eq!(read_json(&folder.join("run").join(names::SUMMARY))["stop_reason"], "interrupted");
    assert_eq!(ended.status.code(), Some(130), "{}", said(&ended));
    assert_done(&output(program(
        folder,
        "fuzz --resume run --generations 2 --profiles own.toml --no-hunt --quiet",
    )));
}

#[test]
fn hours_in_which_the_machine_sleeps_are_no_timeouts_and_cost_no_budget() {
    // The machine sleeps for an hour in each run of the target.
    let folder = place("echo >>\"${0%/*}/hours\"; sleep 0.03");
    let folder = folder.path();
    let mut command = program(folder, &format!("{SEARCH} --budget 30m --no-hunt --out run"));
    with_sleeping_machine(&mut command, &folder.join("hours"));
    assert_done(&output(command));
    assert!(fs::read(folder.join("hours")).expect("it slept").len() >= 18);
    let summary = read_json(&folder.join("run").join(names::SUMMARY));
    assert_eq!(
        (&summary["stop_reason"], &summary["candidates"]),
        (&"generations".into(), &0.into()),
        "{summary}"
    );
    assert!(
        rows(&folder.join("run"), names::EVALUATIONS).iter().all(|row| !row.contains("timeout"))
    );
}

#[test]
fn a_resumed_run_says_that_its_solver_was_built_again() {
    let folder = place("");
    let folder = folder.path();
    let run = || said(&output(program(folder, &format!("{} --no-hunt", begun_or_resumed(folder)))));
    run();
    assert!(!run().contains("has changed"));
    fs::File::open(folder.join("mine"))
        .and_then(|file| file.set_modified(std::time::UNIX_EPOCH))
        .expect("a new date");
    assert!(run().contains("mine, has changed since the run began"));
}

#[test]
fn a_budget_is_of_time_that_passes_whatever_the_calendar_says() {
    // A solver that sleeps lets the time pass without work.
    let folder = place("sleep 0.1");
    let folder = folder.path();
    let ten_years = 10 * 365 * 24 * 3600;
    let mut command = program(
        folder,
        &format!("{} --budget 4s --out run", SEARCH.replace("--generations 2", "")),
    );
    with_jumping_calendar(&mut command, ten_years);
    let begun = Instant::now();
    assert_done(&output(command));
    assert!(begun.elapsed() > Duration::from_secs(2), "{:?}", begun.elapsed());
    let summary = read_json(&folder.join("run").join(names::SUMMARY));
    assert_eq!(summary["stop_reason"], "budget", "{summary}");
    assert!(
        summary["wall_seconds"]
            .as_f64()
            .is_some_and(|seconds| seconds > 1.0 && seconds < PATIENCE.as_secs_f64()),
        "{summary}"
    );
    let mut command = program(folder, "status run");
    with_jumping_calendar(&mut command, ten_years);
    assert_done(&output(command));
}

#[test]
fn a_folder_in_which_somebody_searches_is_refused_to_all_who_would_change_it() {
    let folder = place(
        "if grep -qi 'str\\|re\\.' \"$1\"; then touch \"${0%/*}/asked\"; while :; do sleep 0.1; \
         done; fi",
    );
    let folder = folder.path();
    let mut child = spawned(program(
        folder,
        &format!("{} --out run", SEARCH.replace("5s", "1h").replace("6s", "1h")),
    ));
    wait_until("its solver", || folder.join("asked").exists());
    for (arguments, words) in [
        ("fuzz --resume run --profiles own.toml".to_owned(), "is in use by process"),
        (format!("{SEARCH} --out run"), "already exists"),
    ] {
        let refused = output(program(folder, &arguments));
        assert_eq!(refused.status.code(), Some(2), "{}", said(&refused));
        assert!(said(&refused).contains(words), "{}", said(&refused));
    }
    assert_done(&output(program(folder, "status run")));
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
    wait_until("the end of its endless solver", || !is_any_process_of(folder));
}

#[test]
fn a_folder_in_which_somebody_triages_is_refused_to_a_second_triage() {
    let folder =
        place("if grep -q bvadd \"$1\"; then touch \"${0%/*}/asked\"; exec sleep 3600; fi");
    let folder = folder.path();
    seeds(folder);
    let verb = "triage seeds --target mine --reference other --profiles own.toml --limit 1h --out \
                out --no-explain";
    let mut child = spawned(program(folder, verb));
    wait_until("its solver", || folder.join("asked").exists());
    let refused = output(program(folder, verb));
    child.kill().expect("it is ours");
    child.wait().expect("it is ours");
    assert_eq!(refused.status.code(), Some(2), "{}", said(&refused));
    assert!(said(&refused).contains("is in use by process"), "{}", said(&refused));
}
