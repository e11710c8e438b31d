//! Promise 2: every command that reads a stored folder opens those of the releases whole.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::Value;

use super::{Left, files};
use crate::support::folder::has;
use crate::support::gcov::compiler;
use crate::support::installed::{built, solver};
use crate::support::sweep::Sweep;

/// The runs that a release left.
const RUNS: [&str; 4] =
    ["paper", "default", "searches/runs/no-coverage/001", "searches/runs/stringfuzz/001"];
/// Limits at which the stored defects are slow.
const LIMITS: &str = "--limit 400ms --confirm-limit 400ms --no-explain";

impl Left {
    /// The files below a folder, if it is there, with their bytes.
    fn contents(&self, folder: &str) -> BTreeMap<PathBuf, Vec<u8>> {
        let root = self.path(folder);
        let read = |file: PathBuf| {
            (file.strip_prefix(&root).expect("inside").to_owned(), fs::read(&file).expect("a file"))
        };
        root.is_dir().then(|| files(&root)).into_iter().flatten().map(read).collect()
    }

    /// The numbered folders in a folder.
    fn count(&self, folder: &str) -> usize {
        fs::read_dir(self.path(folder)).map_or(0, Iterator::count)
    }

    /// Leaves a run as if it had been killed: without its results, and without the end of its last
    /// generation.
    pub(super) fn kill(&self, run: &str) {
        for name in ["summary.json", "front.csv", "coverage.csv"] {
            fs::remove_file(self.path(run).join(name)).expect("a result");
        }
        fs::remove_dir_all(self.path(run).join("population")).expect("a population");
        fs::create_dir(self.path(run).join("population")).expect("a folder");
        let generations = self.read(&format!("{run}/generations.csv"));
        let last = generations.trim_end().rfind('\n').expect("rows");
        fs::write(self.path(run).join("generations.csv"), &generations[..=last]).expect("writable");
        let log = fs::read(self.path(run).join("observations/log")).expect("a log");
        let last = log.windows(4).rposition(|mark| mark == b"msf1").expect("frames");
        if !String::from_utf8_lossy(&log[last..]).contains("\"stopped\"") {
            fs::remove_file(self.path(run).join("checkpoint")).expect("a checkpoint");
        }
        fs::write(self.path(run).join("observations/log"), &log[..last]).expect("writable");
    }

    /// Lets today's program breed other scripts for a run than its release did, as another
    /// generator would.
    fn breed_others(&self, run: &str) {
        let config = self.read(&format!("{run}/config.toml"));
        assert!(config.contains("\nseed = "));
        fs::write(self.path(run).join("config.toml"), config.replace("\nseed = ", "\nseed = 1"))
            .expect("writable");
    }

    /// Resumes a run for five further evaluations, and checks that nothing of it is lost.
    pub(super) fn assert_resumes(&self, run: &str) {
        let rows = self.read(&format!("{run}/evaluations.csv"));
        let found = |left: &Left| {
            left.count(&format!("{run}/defects")) + left.count(&format!("{run}/candidates"))
        };
        let (defects, before, wanted) =
            (self.contents(&format!("{run}/defects")), found(self), rows.lines().count() - 1 + 5);
        let summary = self.printed_json(&format!(
            "fuzz --resume {run} --evaluations {wanted} --generations 99 --solver-budget 1h \
             --no-confirm --no-triage --no-hunt"
        ));
        let after = self.read(&format!("{run}/evaluations.csv"));
        assert!(
            measured(&after).starts_with(&measured(&rows)),
            "{run}: the evaluations stay:\n{rows}\n{after}"
        );
        assert_eq!(
            (&summary["evaluations"], after.lines().count() - 1),
            (&wanted.into(), wanted),
            "{run}"
        );
        assert!(
            found(self) >= before && self.contents(&format!("{run}/defects")) == defects,
            "{run}"
        );
        assert_eq!(self.read(&format!("{run}/format")), "mulstringfuzz 9\n");
    }

    /// The same, and the log that two versions wrote replays.
    pub(super) fn assert_resumes_and_replays(&self, run: &str) {
        self.assert_resumes(run);
        self.assert_replays(run, &format!("{}-resumed", run.replace('/', "-")));
    }

    /// Checks that a stored run of this variant replays, and resumes after a kill.
    pub(super) fn assert_opens_whole(&self, run: &str, variant: &str, solvers: [&str; 2]) {
        for name in solvers {
            solver(name);
        }

        assert_eq!(self.printed_json(&format!("status {run}"))["runs"][0]["variant"], variant);
        self.assert_replays(run, "again");

        self.kill(run);
        self.assert_resumes(run);
    }

    pub(super) fn assert_replays(&self, run: &str, out: &str) {
        let stored = self.contents(run);
        let summary = self.printed_json(&format!("fuzz --replay {run} --out {out}"));
        assert!(self.contents(run) == stored, "{run}: a replay changes nothing of it");
        for table in
            ["evaluations.csv", "generations.csv", "front.csv", "coverage.csv", "suspects.csv"]
        {
            let [ours, theirs] = [out, run].map(|it| self.read(&format!("{it}/{table}")));
            assert_eq!(
                without_zeros_of_lines(&ours),
                without_zeros_of_lines(&theirs),
                "{run}: {table}"
            );
        }
        for folder in ["population", "defects", "suspects"] {
            // Earlier releases did not name the dialect of a script with old escapes.
            let read = |of: &str| {
                let files = self.contents(&format!("{of}/{folder}")).into_iter();
                let header = b"(set-info :smt-lib-version 2.5)\n";
                Vec::from_iter(
                    files.map(|(name, bytes)| (name, bytes.trim_prefix(header).to_vec())),
                )
            };
            assert!(read(out) == read(run), "{run}: {folder}");
        }
        let recorded = self.json(&format!("{run}/summary.json"));
        for key in [
            "evaluations",
            "generations",
            "population",
            "front_size",
            "mean_t_score",
            "defects",
            "candidates",
        ] {
            assert_eq!(summary[key], recorded[key], "{run}: {key}");
        }
        assert_eq!(summary["stop_reason"], "replayed");
    }
}

fn length(list: &Value) -> usize {
    list.as_array().expect("a list").len()
}

/// The rows of a table, each by the names of its columns.
fn cells(table: &str) -> Vec<BTreeMap<String, String>> {
    csv::Reader::from_reader(table.as_bytes())
        .deserialize()
        .map(|row| row.expect("a row"))
        .collect()
}

/// The rows of `evaluations.csv` without what selection fills in: a generation that is completed is
/// ranked anew.
fn measured(table: &str) -> Vec<BTreeMap<String, String>> {
    let mut rows = cells(table);
    for row in &mut rows {
        row.retain(|column, _| {
            !["rank", "crowding", "survives", "coverage_score"].contains(&column.as_str())
        });
    }
    rows
}

fn get_solvers() {
    for name in ["z3str3", "cvc4", "cvc4@1.8", "z3seq"] {
        solver(name);
    }
}

/// Before format 9, `generations.csv` had 0 for the lines that nothing counted.
fn without_zeros_of_lines(table: &str) -> String {
    let names: Vec<&str> = table.lines().next().unwrap_or_default().split(',').collect();
    let is_of_lines = |place: usize| {
        names.get(place).is_some_and(|it| ["mean_lines", "total_lines", "hypervolume"].contains(it))
    };

    let clear = |row: &str| {
        let cells = row.split(',').enumerate();
        let cleared = cells
            .map(|(place, it)| if is_of_lines(place) && it.parse() == Ok(0.0) { "" } else { it });
        cleared.collect::<Vec<_>>().join(",")
    };
    table.lines().map(clear).collect::<Vec<_>>().join("\n")
}

#[test]
fn status_sees_every_run_and_hunt() {
    for left in Left::by_every_release() {
        let all = &left.printed_json("status .")["runs"];
        let of = |folder: &str| {
            let found = all
                .as_array()
                .expect("a list")
                .iter()
                .find(|each| each["folder"] == format!("./{folder}"));
            found.unwrap_or_else(|| panic!("{folder} is missing: {all:#}"))
        };
        for run in RUNS {
            let summary = left.json(&format!("{run}/summary.json"));
            assert_eq!(
                (&of(run)["evaluations"], &of(run)["confirmed"]),
                (&summary["evaluations"], &summary["defects"])
            );
            assert_eq!(of(run)["phase"], "finished");
        }
        for hunt in ["hunt", "hunts/runs/reduction/cut/001/hunt"] {
            let outcome = left.json(&format!("{hunt}/hunt.json"));
            assert_eq!(
                (&of(hunt)["instances"], &of(hunt)["findings"]),
                (&outcome["instances"], &1.into())
            );
            assert_eq!(of(hunt)["phase"], "finished");
        }
    }
}

#[test]
fn a_report_shows_every_run_and_defect() {
    for left in Left::by_every_release() {
        let written = left.printed_json("report paper default searches --out all");
        assert_eq!((&written["runs"], &written["unfinished"]), (&4.into(), &0.into()));

        let drawn = |report: &Value| report["drawn"].as_array().expect("a list").clone();
        let today = drawn(&written);
        assert!(
            drawn(&left.json("printed/report.json")).iter().all(|plot| today.contains(plot)),
            "{today:?}"
        );
        let page = left.read("all/report.html");
        let mut cards = page.split("<article>").skip(1);
        assert!(
            cards.any(|card| card.contains("str.contains") && card.contains("times as fast")),
            "the defect, as its triage judged it"
        );
    }
}

#[test]
fn a_replay_gives_the_recorded_run_whatever_is_bred_today() {
    for left in Left::by_every_release() {
        left.breed_others("paper");
        left.breed_others("default");

        for (number, run) in RUNS.into_iter().enumerate() {
            left.assert_replays(run, &format!("replay-{number}"));
        }
    }
}

#[test]
fn a_replay_notices_a_changed_result() {
    // The first release did not keep all scripts of a run, and the last one does.
    for left in [super::RELEASES[0], super::LAST_RELEASE].map(Left::by) {
        left.breed_others("paper");
        let rows = left.read("paper/evaluations.csv");
        fs::write(left.path("paper/evaluations.csv"), rows.replacen(",timeout,", ",unsat,", 1))
            .expect("writable");
        let replay = left.run("fuzz --replay paper --out changed");
        // A run that has all its scripts is repeated from its log, and then compared.
        let has_scripts = left.path("paper/format").exists();
        let (said, words) = if has_scripts {
            (&replay.stdout, "NOT those of paper")
        } else {
            (&replay.stderr, "is not as in the log")
        };
        assert!(String::from_utf8_lossy(said).contains(words), "{replay:?}");
    }
}

#[test]
fn a_resumed_run_keeps_all_that_it_had() {
    get_solvers();
    for left in Left::by_drawn_releases(0) {
        left.breed_others("default");

        for run in &RUNS[1..] {
            left.assert_resumes_and_replays(run);
        }
    }
}

#[test]
fn a_run_that_was_killed_resumes_and_replays() {
    get_solvers();
    for (left, seed) in Left::by_every_release().zip(4..) {
        for (number, run) in
            Sweep::one_in(3).with_seed(seed).draw(RUNS.into_iter().enumerate().skip(1))
        {
            left.kill(run);
            left.breed_others(run);
            let replayed = left.printed_json(&format!("fuzz --replay {run} --out replay-{number}"));
            // A run that has all its scripts is repeated up to its last finished generation. Older
            // ones are taken over whole.
            let (is_repeated, finished) = (
                left.path(run).join("format").exists(),
                cells(&left.read(&format!("{run}/generations.csv"))).len(),
            );
            let mut rows = cells(&left.read(&format!("{run}/evaluations.csv")));
            rows.retain(|row| {
                !is_repeated || row["generation"].parse::<usize>().expect("a number") < finished
            });
            assert_eq!(replayed["evaluations"], rows.len(), "{run}");
            // Without its checkpoint, such a run may have kept no script at all.
            let has_scripts = left.path(run).join("checkpoint").exists();
            assert!(!has_scripts || replayed["population"].as_u64() > Some(0), "{run}: {replayed}");
            left.assert_resumes_and_replays(run);
        }
    }
}

#[test]
fn damage_to_an_old_run_costs_no_evaluation() {
    get_solvers();
    let emptied = |file: &PathBuf| fs::write(file, "").expect("writable");
    let damages = ["checkpoint", "member", "population", "row", "checkpoint after a resume"];
    for (release, seed) in super::RELEASES.into_iter().zip(0..) {
        for damage in Sweep::one_in(damages.len()).with_seed(seed).draw(damages) {
            eprintln!("{release}: {damage}");
            let left = Left::by(release);
            left.breed_others("default");
            match damage {
                "member" => {
                    emptied(files(&left.path("default/population")).last().expect("a member"));
                }
                "population" => files(&left.path("default/population")).iter().for_each(emptied),
                "row" => {
                    let rows = left.read("default/generations.csv") + "x,y\n";
                    fs::write(left.path("default/generations.csv"), rows).expect("writable");
                }
                "checkpoint" => emptied(&left.path("default/checkpoint")),
                _ => {
                    left.printed(
                        "fuzz --resume default --solver-budget 1ms --no-confirm --no-triage \
                         --no-hunt",
                    );
                    emptied(&left.path("default/checkpoint"));
                }
            }
            let rows = left.read("default/evaluations.csv");
            let summary = left.printed_json(
                "fuzz --resume default --solver-budget 1ms --no-confirm --no-triage --no-hunt",
            );
            assert_eq!(measured(&left.read("default/evaluations.csv")), measured(&rows));
            assert!(summary["population"].as_u64() > Some(0), "{summary}");
        }
    }
    // What cannot be made again is refused, and nothing is changed.
    let left = Left::by(super::RELEASES[0]);
    let rows = left.read("default/evaluations.csv");
    fs::write(left.path("default/evaluations.csv"), &rows[..rows.len() / 4]).expect("writable");
    let (generations, refused) =
        (left.read("default/generations.csv"), left.run("fuzz --resume default"));
    assert!(
        String::from_utf8_lossy(&refused.stderr).contains("evaluations.csv is damaged"),
        "{refused:?}"
    );
    assert_eq!(left.read("default/generations.csv"), generations);
}

/// `scripts/test.sh --whole` builds Z3 source by source in the cache `separate`, as the releases
/// did.
#[test]
#[ignore = "needs the instrumented Z3"]
fn a_run_with_coverage_resumes_on_a_new_build_of_the_same_lines_and_on_no_other() {
    get_solvers();
    built("z3str3-gcov");
    // The stored runs counted the lines that GCC 12.2 compiles.
    let gcc = Command::new(compiler().compiler).arg("-dumpfullversion").output().expect("GCC");
    let is_same_compiler = gcc.stdout.starts_with(b"12.2.");

    for mut left in Left::by_drawn_releases(1) {
        let refused = left.run("fuzz --resume paper");
        has(&String::from_utf8_lossy(&refused.stderr), &["its lines differ", "UNITY=0"]);

        if is_same_compiler {
            left.cache.push("separate");
            let lines = left.json("paper/summary.json")["total_lines"].as_u64();
            left.assert_resumes_and_replays("paper");
            assert!(left.json("paper/summary.json")["total_lines"].as_u64() >= lines);
        }
    }
}

#[test]
fn a_hunt_goes_on_or_says_why_it_cannot() {
    get_solvers();
    for left in Left::by_every_release() {
        // A hunt that goes on counts how often it meets a finding again, and adds its commands.
        let read_findings = || {
            let files = left.contents("hunt/findings").into_iter().map(|(name, bytes)| {
                let Ok(mut record) = serde_json::from_slice::<serde_json::Value>(&bytes) else {
                    return (name, String::from_utf8_lossy_owned(bytes));
                };
                let defect = record["defect"].as_object_mut().expect("a finding");
                defect.retain(|key, _| key != "times" && key != "commands");
                (name, record.to_string())
            });
            files.collect::<BTreeMap<_, _>>()
        };
        let findings = read_findings();
        if left.path("hunt/hunt.toml").is_file() {
            assert_eq!(left.printed_json("hunt --resume hunt -n 12")["instances"], 12);
        } else {
            let refused = left.run("hunt --resume hunt");
            assert!(
                String::from_utf8_lossy(&refused.stderr).contains("start a new hunt"),
                "{refused:?}"
            );
        }
        let after = read_findings();
        assert!(findings.iter().all(|(name, text)| after.get(name) == Some(text)));
    }
}

#[test]
fn a_triage_reads_every_candidate_and_defect() {
    get_solvers();
    for left in Left::by_drawn_releases(2) {
        for run in ["paper", "default"] {
            let triage = left
                .printed_json(&format!("triage {run} {LIMITS} --budget 1ms --out {run}-triage"));
            let stored =
                left.count(&format!("{run}/defects")) + left.count(&format!("{run}/candidates"));
            assert_eq!(triage["instances"], stored, "{triage:#}");
        }
        let triage =
            left.printed_json(&format!("triage confirmed {LIMITS} --out confirmed-triage"));
        assert!(triage["defects"][0]["confirmed"].is_object(), "{triage:#}");
        // In its own folder a triage goes on, even without a budget to confirm anything again.
        let again = left.printed_json(&format!("triage seeds {LIMITS} --budget 1ms --out triage"));
        assert!(again["defects"][0]["confirmed"].is_object(), "{again:#}");
    }
}

#[test]
fn what_a_run_or_triage_found_is_known() {
    get_solvers();
    for left in Left::by_drawn_releases(3) {
        for known in ["triage", "default"] {
            let triage = left.printed_json(&format!(
                "triage seeds --known {known} {LIMITS} --out after-{known}"
            ));
            assert_eq!(
                (length(&triage["defects"]), length(&triage["dropped"])),
                (0, 1),
                "{known}: {triage:#}"
            );
            let out = format!("without-{known}");
            // The default search would begin with the known run's corpus, and not with the seed.
            let run = left.printed_json(&format!(
                "fuzz --known {known} --variant diverse --instrumented none --seeds seeds --pop 1 \
                 --generations 0 --limit 400ms --confirm-limit 400ms --no-hunt --out {out}"
            ));
            let summary = left.read(&format!("{out}/summary.md"));
            assert!(run["defects"] == 0 && !summary.contains("No pass"), "{known}: {summary}");
        }
        let both = left.path("both");
        fs::create_dir(&both).expect("a folder");
        fs::rename(left.path("triage"), both.join("old")).expect("a move");
        fs::create_dir_all(both.join("new/clusters/001")).expect("a folder");
        let pattern = "(define-fun other ((s String)) String (str.at s 1))";
        fs::write(both.join("new/clusters/001/pattern.smt2"), pattern).expect("writable");
        left.printed(
            "fuzz --known both --instrumented none --pop 1 --generations 0 --limit 400ms \
             --no-hunt --no-confirm --out mixed",
        );
        assert_eq!(
            left.read("mixed/config.toml").matches("define-fun").count(),
            2,
            "a pattern hides no other folder's defect"
        );
        // A run that confirmed nothing is accepted, too.
        left.printed(
            "fuzz --known paper --instrumented none --pop 1 --generations 0 --limit 400ms \
             --no-hunt --no-confirm --out fresh",
        );
    }
}

#[test]
fn a_matrix_has_every_defect_and_finding() {
    get_solvers();
    for left in Left::by_every_release() {
        for (folder, below) in
            [("default", "defects"), ("triage", "clusters"), ("hunt", "findings")]
        {
            // The rows count here, and not what the solver says.
            let matrix =
                left.printed_json(&format!("matrix {folder} --solver cvc4@1.8 --limit 50ms"));
            assert_eq!(
                length(&matrix["rows"]),
                left.count(&format!("{folder}/{below}")),
                "{folder}: {matrix:#}"
            );
        }
    }
}

#[test]
fn an_experiment_has_the_tables_that_it_had() {
    for left in Left::by_every_release() {
        for experiment in ["searches", "hunts"] {
            let before = left.contents(&format!("{experiment}/tables"));
            let status = left.printed_json(&format!("experiment status {experiment}"));
            assert!(
                status["runs"]
                    .as_array()
                    .expect("runs")
                    .iter()
                    .all(|run| run["phase"] == "finished"),
                "{status:#}"
            );
            left.printed(&format!(
                "experiment run {experiment}.toml --scale tiny --out {experiment}"
            ));
            left.printed(&format!("experiment tables {experiment}"));
            for (name, bytes) in
                before.iter().filter(|(name, _)| name.extension().is_some_and(|it| it == "csv"))
            {
                let after = left.read(&format!("{experiment}/tables/{}", name.display()));
                let before = String::from_utf8_lossy(bytes);
                let (old, new) = (cells(&before), cells(&after));
                assert_eq!(old.len(), new.len(), "{}", name.display());
                let kept = old.iter().zip(&new).all(|(old, new)| {
                    old.iter().all(|(column, cell)| new.get(column) == Some(cell))
                });
                assert!(kept, "{}:\n{before}\n{after}", name.display());
            }
        }
    }
}

#[test]
fn a_newer_format_is_refused_and_left_as_it_is() {
    let left = Left::by(super::RELEASES[1]);
    for folder in ["default", "hunt", "triage", "searches"] {
        fs::write(left.path(folder).join("format"), "mulstringfuzz 10\n").expect("writable");
    }
    let before = left.contents("");
    for words in [
        "status default",
        "status hunt",
        "status .",
        "report default",
        "report searches",
        "fuzz --resume default",
        "fuzz --replay default --out new",
        "fuzz --known triage --out new",
        "hunt --resume hunt",
        "triage default --out new",
        "triage seeds --out triage",
        "reduce seeds/slow.smt2 --keep slow --known triage",
        "matrix hunt --solver z3seq",
        "experiment status searches",
        "experiment tables searches",
        "experiment run searches.toml --scale tiny --out searches",
    ] {
        let refused = left.run(words);
        let said = String::from_utf8_lossy(&refused.stderr);
        assert!(
            refused.status.code() == Some(2) && said.contains("it has format 10"),
            "{words}: {said}"
        );
    }
    assert_eq!(left.contents(""), before);
}
