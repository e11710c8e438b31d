//! An experiment of hunts on the real solvers: killed, interrupted and started again, with another
//! reducer beside ours, and its tables.

use std::fs;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use msf_support::storage::RunDirectory;
use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;
use tempfile::TempDir;

use crate::support::installed::solver;
use crate::support::shell_solver::write_executable;
use crate::support::timing::{has_ended, in_one_attempt, wait_until};

/// A reducer that knows one smaller form, and asks the test that it is given about that and about
/// one that shows nothing.
const REDUCER: &str = "#!/bin/sh\necho '(assert (= \"qqqq\" \"q\"))(check-sat)' >\"$2.tried\"\n\
                       \"$3\" \"$2.tried\" && exit 9\n\
                       echo '(assert (= \"qqqq\" (str.replace_all \"qq\" \"q\" \"qq\")))\
                       (check-sat)' >\"$2.tried\"\n\"$3\" \"$2.tried\" && cp \"$2.tried\" \"$2\"\n";

struct Experiment {
    scratch: TempDir,
}

impl Experiment {
    /// A grid of two arms, and two that minimise.
    fn new() -> Self {
        for name in ["z3seq@4.8.10", "z3@5.4.1"] {
            solver(name);
        }
        let scratch = tempfile::tempdir().expect("a scratch folder");
        let reducer = scratch.path().join("reducer");
        write_executable(&reducer, REDUCER);
        let seeds = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/storm");
        let spec = format!(
            "title = \"Hunts, tiny\"\ncompute = [\"iterations\", \"sizes\"]\n[hunt]\n\
             minimise = \"none\"\nincremental = 0.0\nlimit = \"1s\"\ndepth = 4\nassertions = 4\n\
             [grid]\ndepth = [4]\n\
             assertions = [4, 8]\n[scale.tiny]\nrepeats = 1\nhunt = {{ instances = 20 }}\n\
             [[arm]]\nname = \"reduction\"\nhunt = {{ minimise = \"reduction\" }}\n[[arm]]\n\
             name = \"other\"\nhunt = {{ minimise-with = \"./reducer\" }}\n[[defect]]\n\
             name = \"sought\"\nseeds = [\"{seeds}/sought.smt2\"]\nsolver = \"z3seq@4.8.10\"\n\
             second-solver = \"z3@5.4.1\"\nkind = \"refutation-unsoundness\"\n[[defect]]\n\
             name = \"replaced\"\nseeds = [\"{seeds}/replaced.smt2\"]\nsolver = \"z3seq@4.8.10\"\n\
             second-solver = \"z3@5.4.1\"\nkind = \"refutation-unsoundness\"\n",
            seeds = seeds.display(),
        );
        fs::write(scratch.path().join("tiny.toml"), spec).expect("a specification");
        Experiment { scratch }
    }

    fn run_folder(&self, run: &str) -> PathBuf {
        self.scratch.path().join("out/runs").join(run)
    }

    fn command(&self, verb: &str, further: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
        command.current_dir(self.scratch.path()).args([
            "experiment",
            verb,
            "tiny.toml",
            "--scale",
            "tiny",
        ]);
        command.args(["--out", "out"]).args(further);
        command
    }

    fn ask(&self, verb: &str, further: &[&str]) -> Output {
        self.command(verb, further).output().expect("the program starts")
    }

    /// Starts the runs, and stops them by this signal to the whole group while somebody hunts in
    /// `run`. If that hunt ends before the signal comes, it is made again.
    fn stopped_in(&self, run: &str, signal: Signal) -> Option<i32> {
        let (folder, mut code) = (self.run_folder(run), None);
        let attempt = || {
            fs::remove_dir_all(&folder).ok();
            let mut command = self.command("run", &["--jobs", "1", "--quiet"]);
            let mut child = command
                .process_group(0)
                .stdout(Stdio::null())
                .stderr(Stdio::null())
                .spawn()
                .expect("it starts");
            wait_until("the hunt", || {
                folder.join("hunt/findings").is_dir() || has_ended(&mut child)
            });
            // It may have ended already.
            let _ =
                killpg(Pid::from_raw(i32::try_from(child.id()).expect("a process number")), signal);
            code = child.wait().expect("our child").code();
            wait_until("the end of the run's process", || !RunDirectory::is_in_use(&folder));
            assert!(folder.join("hunt/findings").is_dir(), "it hunts in {run}");
            self.phase(run)
        };
        in_one_attempt(attempt, |phase| phase != "finished");
        code
    }

    fn phase(&self, run: &str) -> String {
        let output = self.ask("status", &["--json"]);
        let status: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
        let named = |row: &&serde_json::Value| {
            let word = |key: &str| row[key].as_str().unwrap_or_default().to_owned();
            format!(
                "{}/{}/{:03}",
                word("arm"),
                word("defect"),
                row["repeat"].as_u64().unwrap_or_default()
            ) == run
        };
        let row = status["runs"]
            .as_array()
            .expect("runs")
            .iter()
            .find(named)
            .unwrap_or_else(|| panic!("{run}: {status}"));
        row["phase"].as_str().expect("a phase").to_owned()
    }
}

fn text(output: &Output) -> String {
    let streams =
        [&output.stdout, &output.stderr].map(|stream| String::from_utf8_lossy(stream).into_owned());
    format!("{}\n{}", output.status, streams.join("\n"))
}

#[test]
fn hunts_that_are_killed_and_interrupted_are_begun_again_and_tabulated() {
    let experiment = Experiment::new();
    let (first, third) = ("depth-4-assertions-4/sought/001", "reduction/sought/001");
    assert_eq!(experiment.stopped_in(first, Signal::SIGKILL), None, "a signal ended it");
    assert_ne!(experiment.phase(first), "finished");
    assert_eq!(experiment.stopped_in(third, Signal::SIGINT), Some(130));
    assert_eq!(
        (experiment.phase(first).as_str(), experiment.phase(third).as_str()),
        ("finished", "waiting")
    );

    let output = experiment.ask("run", &["--quiet"]);
    assert!(output.status.success(), "{}", text(&output));
    assert_eq!(experiment.phase(third), "finished");
    let hunt = |run: &str| {
        fs::read_to_string(experiment.run_folder(run).join("hunt/hunt.json")).expect("a hunt")
    };
    let json = |text: &str| serde_json::from_str::<serde_json::Value>(text).expect("JSON");
    // What was begun again is what one that was left alone is.
    let seed = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/storm/sought.smt2");
    let mut alone = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    alone
        .current_dir(experiment.scratch.path())
        .arg("hunt")
        .arg("--seeds")
        .arg(seed)
        .args(["--solver", "z3seq@4.8.10"]);
    alone.args([
        "--out",
        "alone",
        "-n",
        "20",
        "--limit",
        "1s",
        "--seed",
        "1",
        "--incremental",
        "0",
        "--depth",
        "4",
    ]);
    alone.args([
        "--assertions",
        "4",
        "--minimise",
        "none",
        "--until",
        "refutation-unsoundness",
        "--json",
    ]);
    let alone = json(&String::from_utf8_lossy(&alone.output().expect("it starts").stdout));
    assert_eq!(json(&hunt(first))["instances"], alone["instances"]);
    assert_eq!(json(&hunt(first))["complete"], true);

    let csv = |name: &str| {
        fs::read_to_string(experiment.scratch.path().join("out/tables").join(name))
            .unwrap_or_else(|_| panic!("{name}"))
    };
    let (iterations, sizes) = (csv("iterations.csv"), csv("sizes.csv"));
    assert_eq!(iterations.lines().count(), 7, "{iterations}");
    for assertions in [4, 8] {
        assert!(iterations.contains(&format!("\nreplaced,4,{assertions},1,1,")), "{iterations}");
    }
    let other = sizes
        .lines()
        .find(|line| line.starts_with("replaced,other,1,1,"))
        .unwrap_or_else(|| panic!("{sizes}"));
    assert!(other.contains(",1,0,"), "one assertion without connectives: {other}");
    let external = experiment.run_folder("other/replaced/001").join("external.json");
    let external = json(&fs::read_to_string(external).expect("a record"));
    assert_eq!((&external["succeeded"], &external["ended"]), (&true.into(), &"exit code 0".into()));

    let before = (hunt(first), hunt("other/replaced/001"), csv("runs.csv"));
    let output = experiment.ask("run", &["--quiet"]);
    assert!(output.status.success(), "{}", text(&output));
    assert!(
        (hunt(first), hunt("other/replaced/001"), csv("runs.csv")) == before,
        "nothing is left to do"
    );
}

#[test]
fn a_known_defect_is_found_again_if_the_version_without_it_says_sat() {
    for name in ["z3seq@4.8.10", "z3seq@4.8.12"] {
        solver(name);
    }
    let scratch = tempfile::tempdir().expect("a scratch folder");
    let seed = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/storm/replaced.smt2");
    // The second is mended in no version that is asked: it is found, and not counted.
    let defect = |name: &str, fixed: &str| {
        format!(
            "[[defect]]\nname = \"{name}\"\nseeds = [\"{}\"]\nsolver = \"z3seq@4.8.10\"\n\
             fixed = \"{fixed}\"\nkind = \"refutation-unsoundness\"\n",
            seed.display()
        )
    };
    let spec = format!(
        "title = \"Known\"\ncompute = [\"rediscovered\"]\n[hunt]\nminimise = \"none\"\n\
         limit = \"1s\"\ndepth = 4\nassertions = 4\n[scale.tiny]\nrepeats = 1\n\
         hunt = {{ instances = 10 }}\n[[arm]]\nname = \"storm\"\n{}{}",
        defect("mended", "z3seq@4.8.12"),
        defect("not-mended", "z3seq@4.8.10")
    );
    fs::write(scratch.path().join("known.toml"), spec).expect("a specification");
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.current_dir(scratch.path()).args([
        "experiment",
        "run",
        "known.toml",
        "--scale",
        "tiny",
        "--out",
        "out",
    ]);
    let output = command.arg("--quiet").output().expect("the program starts");
    let said = text(&output);
    assert!(
        output.status.success()
            && said.contains("Found again: 1 of 2 defects; in the paper 6 of 21"),
        "{said}"
    );
    let table =
        fs::read_to_string(scratch.path().join("out/tables/rediscovered.csv")).expect("a table");
    // Runs, instances, runs with a wrong unsat, findings, of which the fixed version says sat, runs
    // that count.
    assert!(table.contains("\nmended,z3seq@4.8.10,z3seq@4.8.12,1,10,1,1,1,1\n"), "{table}");
    assert!(table.contains("\nnot-mended,z3seq@4.8.10,z3seq@4.8.10,1,10,1,1,0,0\n"), "{table}");
}

#[test]
fn a_reducer_that_is_not_there_is_named_and_stops_no_other_arm() {
    let experiment = Experiment::new();
    let spec = experiment.scratch.path().join("tiny.toml");
    let text_of_spec = fs::read_to_string(&spec).expect("the specification");
    let without_sought =
        text_of_spec.split("[[defect]]").filter(|part| !part.contains("sought.smt2"));
    let spec_text =
        without_sought.collect::<Vec<_>>().join("[[defect]]").replace("./reducer", "ddsmt -j 1");
    fs::write(&spec, spec_text).expect("the specification");
    let output =
        experiment.command("run", &["--quiet", "--jobs", "1"]).env("PATH", "/nonexistent").output();
    let output = output.expect("the program starts");
    let said = text(&output);
    assert_eq!(output.status.code(), Some(2), "{said}");
    assert!(said.contains("1 of 4 runs failed, other/replaced/001 first"), "{said}");
    assert!(
        said.contains(
            "no program named ddsmt on the PATH, which `minimise-with` needs: install it with \
             `pip install ddsmt`"
        ),
        "{said}"
    );
    assert_eq!(experiment.phase("reduction/replaced/001"), "finished");
}

#[test]
fn the_script_of_results_asks_for_ddsmt_before_it_builds_anything() {
    let scratch = tempfile::tempdir().expect("a scratch folder");
    for name in ["dirname", "grep"] {
        let program = ["/usr/bin", "/bin"].map(|folder| Path::new(folder).join(name));
        let program =
            program.iter().find(|program| program.exists()).expect("a program of every system");
        std::os::unix::fs::symlink(program, scratch.path().join(name)).expect("a link");
    }
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts/measurements/results.sh");
    let mut command = Command::new("/bin/bash");
    let output = command
        .arg(script)
        .args(["storm", "smoke"])
        .env("PATH", scratch.path())
        .output()
        .expect("it starts");
    let said = text(&output);
    assert_eq!(output.status.code(), Some(1), "{said}");
    assert!(
        said.contains("experiments/storm.toml needs ddsmt on the PATH: `pip install ddsmt`"),
        "{said}"
    );
}
