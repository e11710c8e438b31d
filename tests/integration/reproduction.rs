//! The commands that a report prints show what it claims. They run as a reader would run them: in a
//! shell, in a clean folder.

use std::fs;
use std::path::{Path, PathBuf};

use msf_solvers::solver::process::{Command, Interrupt, Limits, Run, Stopped, run};

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::markdown::Page;
use crate::support::sweep::Sweep;
use crate::support::timing::{option, users_limit_for};

const PUBLISHED: Sweep = Sweep::one_in(6);
/// A slow target must have no answer in this part of its reported time, because this machine may be
/// faster.
const SHARE_OF_TIME: f64 = 0.2;
/// CPU seconds for a solver that is said to end by itself.
const AMPLE: f64 = 30.0;
/// Z3 leaves tactics by the clock, so a busy machine can change one run.
const ATTEMPTS: usize = 3;

/// What stands between the first `start` and the next `end`.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

/// Runs shell commands in a folder that has only these files, with this solver and our program on
/// the `PATH`.
fn shell(commands: &str, name: &str, files: &[(&str, &str)], seconds: f64) -> Run {
    let folder = tempfile::tempdir().expect("a folder");
    for (file, text) in files {
        fs::write(folder.path().join(file), text).expect("a file");
    }
    let programs = [solver(name).executable, env!("CARGO_BIN_EXE_mulstringfuzz").into()];
    let path = std::env::join_paths(
        programs.iter().filter_map(|it| it.parent()).chain([Path::new("/usr/bin")]),
    );
    let shell = Command::new("/bin/sh").args(["-c", commands]).env("PATH", path.expect("a PATH"));
    run(shell.in_folder(folder.path()), &Limits::cpu(seconds), &Interrupt::new()).expect("a shell")
}

/// The last answer of a solver's run, `timeout` if it used up its time, or else all that it
/// printed.
fn result(ended: &Run) -> String {
    let printed = ended.stdout_text() + &ended.stderr_text();
    let answer = printed.lines().rfind(|line| ["sat", "unsat", "unknown"].contains(line));
    let result = if ended.stopped == Some(Stopped::Cpu) { Some("timeout") } else { answer };
    result.filter(|_| !printed.contains("(error")).unwrap_or(&printed).to_owned()
}

/// What the command in the issue of a growth defect writes.
fn grow(issue: &str, page: &Page) -> Option<String> {
    let program = *page.blocks_in("python").first()?;
    let command = between(issue, "in an empty folder. `", " > instance.smt2`").expect("a command");
    let command = command.replace("mulstringfuzz", "\"$0\"");

    let folder = tempfile::tempdir().expect("a folder");
    fs::write(folder.path().join("grow.py"), program).expect("a file");
    let printed = std::process::Command::new("/bin/sh")
        .args(["-c", &command, env!("CARGO_BIN_EXE_mulstringfuzz")])
        .current_dir(folder.path())
        .output();
    Some(String::from_utf8(printed.expect("a shell").stdout).expect("UTF-8"))
}

/// The claims in a defect's folder that its commands do not show.
fn false_claims(defect: &Path) -> Vec<String> {
    let issue = fs::read_to_string(defect.join("issue.md")).expect("an issue");
    let title = issue.lines().next().expect("a title");
    let target = title.split(' ').next().expect("a target");
    let command = between(&issue, "- Command: `", "`").expect("a command");

    let (before_answer, _) = title.split_once(" says ").expect("an answer");
    let reference = before_answer.rsplit(' ').next().expect("a reference");
    let answer = between(title, " says ", " in ").expect("an answer");
    let of_reference = between(&issue, &format!("- Command of {reference}: `"), "`");

    let mut claims = vec![(reference.to_owned(), of_reference.expect("a command"), AMPLE, answer)];
    if title.contains(" gives up;") {
        claims.push((target.to_owned(), command, AMPLE, "unknown"));
    } else {
        let time = between(&issue, "- Time: ", " s").or_else(|| between(title, ": over ", " s"));
        let seconds: f64 = time.expect("a time").parse().expect("a number");
        claims.push((target.to_owned(), command, SHARE_OF_TIME * seconds, "timeout"));
    }
    if let Some(rest) = between(&issue, "Last working version: ", ";") {
        let (name, version) =
            (target.split('@').next().expect("a name"), rest.split(' ').next().expect("a version"));
        claims.push((format!("{name}@{version}"), command, AMPLE, answer));
    }

    let page = Page::parse(&issue);
    let script = grow(&issue, &page).unwrap_or_else(|| page.blocks_in("smt2")[0].to_owned());
    let files = [("instance.smt2", script.as_str())];
    let check = |(name, command, seconds, expected): (String, &str, f64, &str)| {
        let mut said = String::new();
        let holds = (0..ATTEMPTS).any(|_| {
            said = result(&shell(&format!("exec {command}"), &name, &files, seconds));
            said == expected
        });
        (!holds).then(|| {
            format!("{}: `{command}` of {name} gives {said:?}, not {expected:?}", defect.display())
        })
    };
    claims.into_iter().filter_map(check).collect()
}

fn below(folder: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> =
        fs::read_dir(folder).into_iter().flatten().map(|it| it.expect("an entry").path()).collect();
    paths.sort();
    paths
}

fn results() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("results")
}

#[test]
fn the_commands_of_published_defects_show_their_claims() {
    let lists = below(&results()).into_iter().flat_map(|result| below(&result));
    let of_list = |list: PathBuf| {
        PUBLISHED.draw(below(&list).into_iter().filter(|it| it.join("issue.md").is_file()))
    };
    let defects: Vec<PathBuf> = lists.flat_map(of_list).collect();
    assert!(defects.len() > PUBLISHED.share_of(20), "{defects:?}");

    let wrong: Vec<String> = defects.iter().flat_map(|defect| false_claims(defect)).collect();
    assert!(
        wrong.is_empty(),
        "{} claims of {} defects:\n{}",
        wrong.len(),
        defects.len(),
        wrong.join("\n")
    );
}

#[test]
fn the_commands_of_published_wrong_answers_show_them() {
    let files = below(&results().join("defects")).into_iter().flat_map(|list| below(&list));
    let pages = files.filter_map(|it| fs::read_to_string(it).ok());
    let is_wrong_answer = |page: &String| {
        page.lines()
            .next()
            .is_some_and(|title| title.starts_with("# ") && title.contains(" answers "))
    };
    let pages: Vec<String> = pages.filter(is_wrong_answer).collect();
    assert!(!pages.is_empty());

    for page in &pages {
        let parsed = Page::parse(page);
        let files: Vec<_> = ["instance.smt2", "assignment.smt2"]
            .into_iter()
            .zip(parsed.blocks_in("smt2"))
            .collect();
        let ended = shell(
            &parsed.blocks_in("sh").concat(),
            between(page, "# ", " ").expect("a solver"),
            &files,
            AMPLE,
        );
        let said = ended.stdout_text() + &ended.stderr_text();
        if page.contains("with a model that does not hold") {
            let own_check = "an invalid model was generated";
            has(&said, &[": false"]);
            assert!(said.contains(own_check) || !page.contains(own_check), "{said}");
        } else {
            assert!(said.starts_with("unsat\n") && !said.contains(": false"), "{said}");
            has(&said, &[": true"]);
        }
    }
}

#[test]
fn the_commands_of_a_new_report_on_cvc5_show_its_claims() {
    // In safe mode the older release has no answer either.
    let script = "(set-logic QF_NIA)(declare-const a Int)(assert (not ((_ divisible 2) (div a 0))))\
                  (assert ((_ divisible 2) (div 0 0)))(check-sat)";
    let folder = Folder::new(script, &["cvc5@1.3.2", "cvc5@1.4.2", "z3@5.4.2"]);
    let limit = option(users_limit_for("cvc5@1.3.2", script));
    folder.run(&format!(
        "triage a.smt2 --target cvc5@1.4.2 --reference cvc5@1.3.2 --limit {limit} --confirm-limit \
         {limit} --no-explain --out out"
    ));
    has(&folder.read("out/clusters/001/issue.md"), &["Last working version"]);
    has(&folder.read("out/clusters/001/report.md"), &["| cvc5@1.3.2 |"]);
    assert_eq!(false_claims(&folder.path("out/clusters/001")), [""; 0]);
}
