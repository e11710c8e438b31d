//! We replace or delete only what we wrote, and notice a store that has lost records.

use std::fs::{self, File};
use std::os::unix::fs::{FileTypeExt, symlink};
use std::process::Output;

use nix::sys::stat::Mode;
use nix::unistd::mkfifo;

use crate::releases::Left;
use crate::support::folder::{Folder, has};

const SCRIPT: &str =
    "; mine\n(declare-const x Int)\n(assert (> x 1))\n(assert (< x 9))\n(check-sat)\n";
const REDUCE: &str = "reduce a.smt2 --keep 'script:grep -q check-sat'";

#[track_caller]
fn assert_refused(output: &Output, words: &[&str]) {
    let said = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(2), "{said}");
    has(&said, words);
}

#[test]
fn an_input_is_never_its_own_output() {
    let folder = Folder::new(SCRIPT, &[]);
    folder.write("tests/b.smt2", SCRIPT);
    folder.write("outer.smt2", "(include \"a.smt2\")");
    fs::hard_link(folder.path("a.smt2"), folder.path("same.smt2")).expect("a link");

    for line in [
        "convert a.smt2 --dialect smtlib-2.6 -o a.smt2",
        "convert a.smt2 --dialect smtlib-2.6 -o same.smt2",
        "convert outer.smt2 --dialect smtlib-2.6 -o a.smt2",
        "regress a.smt2 --target none --junit ./a.smt2",
        "regress tests --target none --junit tests/b.smt2",
        "reduce a.smt2 --keep result --known tests/b.smt2 -o tests/b.smt2",
    ] {
        has(&folder.ends(2, line), &["is also an input"]);
    }

    let input = File::open(folder.path("a.smt2")).expect("the script");
    let piped = folder.command("convert - --dialect smtlib-2.6 -o a.smt2").stdin(input).output();
    assert_refused(&piped.expect("it starts"), &["is also an input"]);
    assert_eq!([folder.read("a.smt2"), folder.read("tests/b.smt2")], [SCRIPT; 2]);
}

#[test]
fn a_result_for_standard_output_is_added_to_the_shells_log() {
    let folder = Folder::new(SCRIPT, &[]);
    folder.write("log", "earlier\n");

    let log = File::options().append(true).open(folder.path("log")).expect("the log");
    let reduced = folder.command(&format!("{REDUCE} -o /dev/stdout")).stdout(log).output();
    assert!(reduced.expect("it starts").status.success());
    has(&folder.read("log"), &["earlier\n(", "(check-sat)"]);
}

#[test]
fn the_private_names_and_a_compressed_ending_are_no_place_for_a_script() {
    let folder = Folder::new(SCRIPT, &[]);

    has(&folder.ends(2, "convert --anonymise a.smt2 -o b --names ./b"), &["is taken"]);
    has(&folder.read("b"), &["(check-sat)"]);
    has(&folder.ends(2, "convert --anonymise a.smt2 -o b.xz"), &["read as compressed"]);
}

#[test]
fn a_link_stays_and_a_pipe_gets_only_the_last_result() {
    let folder = Folder::new(SCRIPT, &[]);
    symlink("small.smt2", folder.path("link")).expect("a link");
    folder.run(&format!("{REDUCE} -o link"));
    assert!(folder.path("link").is_symlink());

    let pipe = folder.path("pipe");
    mkfifo(&pipe, Mode::S_IRWXU).expect("a pipe");
    let reader = std::thread::spawn(move || fs::read_to_string(pipe).expect("a result"));
    folder.run(&format!("{REDUCE} -o pipe"));

    assert!(folder.path("pipe").metadata().expect("still there").file_type().is_fifo());
    assert_eq!(reader.join().expect("it has read"), folder.read("small.smt2"));
}

#[test]
fn a_report_replaces_that_of_any_release_and_nothing_else() {
    let left = Left::by("7ab8eb1");
    for file in ["mine/report.html", "figures/plots/cdf.png"] {
        let path = left.path(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(&path, "mine").expect("a file");

        let (out, _) = file.split_once('/').expect("a folder");
        assert_refused(&left.run(&format!("report paper -o {out}")), &["does not hold a report"]);
        assert_eq!(fs::read_to_string(path).expect("still there"), "mine");
    }

    fs::write(left.path("report/note"), "mine").expect("a file");
    for whose in ["the release's", "our own"] {
        let output = left.run("report paper -o report");
        assert!(output.status.success(), "{whose}: {output:?}");
    }
    assert!(left.path("report/note").is_file());
}

#[test]
fn an_explanation_replaces_no_file_of_the_user() {
    let folder = Folder::new(SCRIPT, &["z3@5.5.0"]);
    folder.write("notes/explanation.md", "mine");

    let said = folder.ends(2, "explain a.smt2 --target z3@5.5.0 --reference z3@5.5.0 -o notes");
    has(&said, &["does not hold an explanation"]);
    assert_eq!(folder.read("notes/explanation.md"), "mine");
}

#[test]
fn a_triage_whose_store_is_cut_stops_and_says_what_is_lost() {
    let left = Left::by("df47eb4a");
    let store = left.path("triage/defects.jsonl");
    let whole = fs::read_to_string(&store).expect("a store");
    let confirmation = whole.find("{\"judged\"").expect("a defect");

    // An older copy of a store has fewer scripts than the list.
    let list = left.path("triage/triage.json");
    let listed = fs::read_to_string(&list).expect("a list");

    for (length, scripts, lost) in [
        (confirmation, 1, "clusters/001"),
        (confirmation, 2, "clusters/001"),
        (100, 1, "no record left"),
    ] {
        let count = format!("\"instances\": {scripts}");
        fs::write(&list, listed.replacen("\"instances\": 1", &count, 1)).expect("a file");
        fs::write(&store, &whole[..length]).expect("a file");
        assert_refused(&left.run("triage seeds -o triage"), &["defects.jsonl is damaged", lost]);
        assert!(left.path("triage/clusters/001/report.md").is_file());
    }
}

#[test]
fn a_resumed_run_keeps_a_users_files_and_does_without_its_templates() {
    let folder = Folder::new(SCRIPT, &["z3@5.5.0", "z3@5.4.2"]);
    let plain = "--no-triage --no-hunt --quiet";
    folder.run(&format!(
        "fuzz --target z3@5.5.0 --reference z3@5.4.2 --variant no-coverage --limit 100ms --pop 2 \
         --generations 1 --seed 1 {plain} -o run"
    ));
    folder.write("run/templates.json", "{\"generation\":");
    folder.write("run/population/note", "mine");

    let said = folder.run(&format!("fuzz --resume run --generations 2 {plain}"));
    has(&said, &["templates.json is damaged", "begins again"]);
    assert_eq!(folder.read("run/population/note"), "mine");
}
