//! Runs and hunts are stopped at random moments after their first report. Each report that they
//! leave must agree with a rerun of the script that it shows.

use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::{Interrupt, Limits};
use msf_support::random::{between, rng_for};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::support::folder::Folder;
use crate::support::installed::solver;
use crate::support::sweep::Sweep;
use crate::support::timing::{has_ended, limit_for, option, runs_after, wait_until};

/// How many reports to check, if more than a few.
const REPORTS: &str = "MULSTRINGFUZZ_TEST_REPORTS";
const HUNT: &str = "hunt --seeds seeds --shuffle --limit 500ms --solver z3str3 --solver cvc4 \
                    --solver z3@5.5.0 --strategy";
const RUN: &str =
    "fuzz --target z3str3 --reference cvc4 --instrumented none --seeds slow --pop 2 --no-hunt";
const SLOW: &str = r#"(declare-const a String)(declare-const b String)(assert (distinct "" (str.replace "" b a)))(check-sat)"#;
/// These solvers get each of them wrong.
const SEEDS: [&str; 4] = [
    "(assert (and (str.< \"b\" \"1\") (= (str.len s) 2)))(assert (str.prefixof t s))(check-sat)",
    "(assert (not (str.< \"c\" \"2\")))(assert (= s (str.++ t \"k\")))(check-sat)(assert (= s t))\
     (check-sat)",
    "(assert (= (str.indexof s t 3) (str.to_int (str.at t 1))))\
     (assert (str.<= s (str.replace t s \"0\")))(check-sat)",
    "(assert (= s t))(assert (>= r 1))(assert (exists ((m Int)) (= r (mod m (- 3)))))\
     (check-sat-using qe)",
];

/// The script that a page shows for a solver.
fn script_for<'a>(page: &'a str, name: &str) -> &'a str {
    let blocks: Vec<&str> = page.split("```smt2\n").collect();
    let is_its = |before: &&str| {
        before
            .trim_end()
            .lines()
            .last()
            .is_some_and(|it| it.starts_with("The same") && it.contains(name))
    };
    blocks[blocks.iter().position(is_its).unwrap_or(0) + 1].split("```").next().expect("a script")
}

fn rerun(page: &str, name: &str, seconds: f64) -> (Answer, String) {
    let (answer, run) = solver(name)
        .solve(script_for(page, name), &Limits::cpu(seconds), &Interrupt::new())
        .expect("it runs");
    (
        answer,
        run.stdout_text()
            .lines()
            .filter(|line| Answer::said(line).is_some())
            .collect::<Vec<_>>()
            .join(" "),
    )
}

fn check(folder: &Folder, file: &Path) {
    let page = std::fs::read_to_string(file).expect("a report");
    let mut rows = 0;
    for cells in page.lines().map(|line| line.split('|').map(str::trim).collect::<Vec<_>>()) {
        let (name, said) = match cells[..] {
            ["", "reference 1" | "target 1", name, _, _, said, _, _, ""] => (name, said),
            ["", name, _, said, _, _, ""] if name.contains('@') && file.ends_with("finding.md") => {
                (name, said)
            }
            _ => continue,
        };
        let (answer, answers) =
            rerun(&page, name, if said.ends_with("timeout") { 0.2 } else { 10.0 });
        assert!(
            said == answers
                || said.starts_with(answer.name())
                || said.ends_with(&format!("then {}", answer.name())),
            "{name}: {answer} ({answers})\n{page}"
        );
        rows += 1;
    }
    assert!(rows >= 2, "{page}");
    if page.contains("This assignment satisfies it") {
        let [script, model] = ["reduced.smt2", "assignment.smt2"]
            .map(|name| file.with_file_name(name).display().to_string());
        assert!(
            !folder
                .run(&format!("eval {script} --model {model} --dialect smtlib-2.6"))
                .contains(": false"),
            "{page}"
        );
    }
}

fn reports(out: &Path) -> Vec<PathBuf> {
    let places =
        [("findings", "finding.md"), ("hunt/findings", "finding.md"), ("defects", "report.md")];
    let files = places.into_iter().flat_map(|(place, name)| {
        out.join(place)
            .read_dir()
            .into_iter()
            .flatten()
            .flatten()
            .map(move |it| it.path().join(name))
    });
    files.filter(|file| file.is_file()).collect()
}

#[test]
fn reports_of_stopped_runs_and_hunts_agree_with_a_rerun() {
    let folder = Folder::new("", &["z3str3", "cvc4", "z3@5.5.0"]);
    for (number, seed) in SEEDS.iter().enumerate() {
        folder.write(
            &format!("seeds/{number}.smt2"),
            format!(
                "(set-logic ALL)(declare-const s String)(declare-const t String)\
                 (declare-const r Int){seed}"
            ),
        );
    }
    folder.write("slow/a.smt2", SLOW);
    let limit =
        option(limit_for("cvc4", &format!("(set-logic QF_S){SLOW}"), Duration::from_millis(500)));
    let mut has_defect = false;
    let usual = Sweep::one_in(3).share_of(10) as u32;
    let wanted = std::env::var(REPORTS).map_or(usual, |it| it.parse().expect("a number"));
    let mut checked = 0;
    for round in 0..10 * wanted {
        let (command, longest) = match round % 5 {
            2 => (format!("{RUN} --limit {limit} --confirm-limit {limit}"), 2000),
            4 => (format!("{HUNT} storm"), 2000),
            _ => (format!("{HUNT} none"), 2000),
        };
        let mut child = folder
            .command(&format!("{command} --jobs 1 --seed {round} --out {round}"))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .expect("it starts");
        let out = folder.path(&round.to_string());
        wait_until("the first report", || !reports(&out).is_empty() || has_ended(&mut child));
        if runs_after(
            &mut child,
            Duration::from_millis(between(&mut rng_for(0, round, 0), 0, longest).into()),
        ) {
            let signal = if round % 4 == 3 { Signal::SIGKILL } else { Signal::SIGINT };
            kill(Pid::from_raw(child.id().cast_signed()), signal).expect("our child");
        }
        child.wait().expect("it ends");
        for report in reports(&out) {
            check(&folder, &report);
            println!("{} agrees", report.display());
            checked += 1;
            has_defect |= report.ends_with("report.md");
        }
        if checked >= wanted && has_defect {
            return;
        }
    }
    panic!("only {checked} reports were written, or none on a slow script");
}
