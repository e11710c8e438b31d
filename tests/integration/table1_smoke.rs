//! The paper's Table I at the smallest scale, on the real solvers: run, tables, and that a second
//! run finds nothing to do. The tutorial for researchers then goes on with the same experiment.

use std::path::Path;

use crate::support::folder::{Folder, has};
use crate::support::installed::built;
use crate::support::stored::{number, read_column, read_json_lines};
use crate::support::sweep::Sweep;
use crate::support::tutorial::{INSTALL, follow};

/// The paper's search, which always runs, and the arms that the tutorial compares with it.
const USUAL_ARMS: [&str; 3] = ["default", "stringfuzz", "random"];
const OTHER_ARMS: [&str; 7] = [
    "stringfuzz-runtime-difference",
    "only-time",
    "no-coverage",
    "no-complexity",
    "default-crowding",
    "niches",
    "niches-learn",
];

/// The standard output of a command that succeeds.
fn printed(folder: &Folder, line: &str) -> String {
    let output = folder.command(line).output().expect("the program runs");
    assert!(output.status.success(), "{line}: {output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// What a run was charged when it last learned between two generations.
fn last_learning_seconds(run: &Path) -> f64 {
    let lessons = read_json_lines(&run.join("known.jsonl"));
    let last = lessons.iter().map(|lesson| lesson["generation"].as_u64()).max().flatten();
    let of_last = lessons.iter().filter(|lesson| lesson["generation"].as_u64() == last);
    of_last.map(|lesson| number(&lesson["solver_seconds"])).sum()
}

#[test]
fn table_one_has_a_row_for_each_arm_and_the_papers_columns() {
    let folder = Folder::new("", &["z3str3", "cvc4", "z3str3@4.8.9", "z3str3@4.8.11"]);
    let arms = ["default", "stringfuzz"];
    let small = "--scale smoke --arms default,stringfuzz --repeats 1 --instrumented none";

    check_table(&folder, &format!("experiment run table1 {small} --quiet"), &arms, 0.5);
}

#[test]
#[ignore = "needs the instrumented Z3"]
fn a_researcher_gets_a_row_for_each_arm_with_the_papers_columns_and_its_figures() {
    // Whatever is missing is named here, not by a failed run of each arm.
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    built("z3str3-gcov@4.8.10");
    let all_arms = include_str!("../../experiments/table1.toml").matches("[[arm]]").count();
    assert_eq!((USUAL_ARMS.len() + OTHER_ARMS.len(), all_arms), (10, 10));

    let drawn = Sweep::one_in(OTHER_ARMS.len()).draw(OTHER_ARMS);
    let arms: Vec<&str> = USUAL_ARMS.into_iter().chain(drawn).collect();
    let small = format!("--scale smoke --arms {} --repeats 1", arms.join(","));

    check_table(&folder, &format!("experiment run table1 {small} --quiet"), &arms, 3.0);
    let lines: Vec<f64> =
        read_column(&folder.path("runs/table1-smoke/tables/runs.csv"), "total_lines");
    assert!(lines.iter().all(|&lines| lines > 10_000.0), "{lines:?}");

    check_tutorial(&folder, &format!("{small} --solver-budget 3s"));
}

fn check_tutorial(folder: &Folder, small: &str) {
    let smaller = [
        INSTALL,
        ("--scale smoke --arms stringfuzz,random --repeats 1", small),
        ("--scale afternoon", small),
        ("table1-afternoon", "table1-smoke"),
    ];
    follow("table-one.md", folder, &smaller);

    for figure in ["cdf", "convergence-generations", "pareto-space"] {
        let picture = folder.path(&format!("runs/table1-smoke/report/plots/{figure}.png"));
        assert!(picture.is_file(), "{figure}");
    }
}

fn check_table(folder: &Folder, run: &str, arms: &[&str], budget: f64) {
    let run = &format!("{run} --solver-budget {budget}s");
    let stdout = printed(folder, run);

    // No words: the experiment that was begun last.
    let markdown = printed(folder, "experiment tables");
    assert!(markdown.starts_with(&stdout), "`run` prints the first table");
    let first = markdown.split("###").nth(1).expect("a table");
    has(first, &["Tot_lines", "Avg_lines", "Avg_tScore", "Num_timeout", "Avg_complexity"]);
    assert!(!first.contains("Evaluations"), "{first}");
    let second = markdown.split("###").nth(2).expect("our table");
    has(second, &["Evaluations", "Causes kept", "Timeouts of z3str3@4.8.11"]);
    assert!(!second.contains("parentheses"), "{second}");

    let chosen = printed(folder, "experiment tables --only results --columns generations,timeouts");
    has(&chosen, &["| Generations | Num_timeout |"]);
    has(&folder.ends(2, "experiment tables --columns lines"), &["choose from: total_lines"]);
    printed(folder, "experiment tables");

    let rows: Vec<&str> = first.lines().filter(|line| line.starts_with("| ")).skip(2).collect();
    assert_eq!(rows.len(), arms.len(), "{first}");
    // The paper's numbers stand beside ours.
    has(first, &["(15,332.1)", "(22.88)", "(13)"]);
    assert_eq!(first.contains("(8.98)"), arms.contains(&"no-complexity"), "{first}");
    assert!(markdown.contains("A12") && markdown.contains("95 % interval"));

    let tables = folder.path("runs/table1-smoke/tables");
    let read = |name: &str| {
        std::fs::read_to_string(tables.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let column = |table: &str, name: &str| read_column::<f64>(&tables.join(table), name);
    let runs = read("runs.csv");
    let charged = column("runs.csv", "charged_seconds");
    assert_eq!(charged.len(), arms.len(), "{runs}");
    for (row, seconds) in runs.lines().skip(1).zip(charged) {
        let arm = row.split(',').next().expect("an arm");
        let each = column(&format!("../runs/{arm}/001/evaluations.csv"), "charged_seconds");
        let last = each.last().expect("an evaluation");
        // Learning is charged too, and its last step may begin just before the budget ends.
        let learned = last_learning_seconds(&tables.join(format!("../runs/{arm}/001")));
        assert!(learned == 0.0 || arm == "niches-learn", "{arm} learns nothing");
        // The thousandth is for the rounding of the sum.
        assert!(
            seconds >= budget && seconds - learned - last < budget + 0.001,
            "only the last evaluation passes the budget: {arm}: {seconds}: {each:?}"
        );
    }
    assert!(read("results.tex").contains("\\toprule"));
    assert_eq!(read("tables.md"), markdown);

    assert_eq!(printed(folder, run), stdout, "a second run does nothing and says the same");
    assert_eq!(read("runs.csv"), runs);
}
