//! The paper's Table I at the smallest scale, on the real solvers: run, tables, and that a second
//! run finds nothing to do.

use std::path::Path;
use std::process::Command;

use crate::support::installed::{built, solver};

fn mulstringfuzz(folder: &Path, arguments: &[&str]) -> (i32, String, String) {
    let spec = Path::new(env!("CARGO_MANIFEST_DIR")).join("experiments/table1.toml");
    let arguments =
        arguments.iter().map(|argument| argument.replace("SPEC", &spec.display().to_string()));
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    let output = command.current_dir(folder).args(arguments).output().expect("the program runs");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code().unwrap_or(-1), text(&output.stdout), text(&output.stderr))
}

/// The numbers of a column of a CSV text.
fn column(text: &str, name: &str) -> Vec<f64> {
    let mut reader = csv::Reader::from_reader(text.as_bytes());
    let place =
        reader.headers().expect("headers").iter().position(|header| header == name).expect(name);
    reader
        .records()
        .map(|record| record.expect("a row")[place].parse().expect("a number"))
        .collect()
}

#[test]
fn ten_rows_with_the_papers_columns() {
    // Whatever is missing is named here, not by ten failed runs.
    solver("z3str3");
    solver("cvc4");
    built("z3str3-gcov@4.8.10");
    let folder = tempfile::tempdir().expect("a folder");
    let run = [
        "experiment",
        "run",
        "SPEC",
        "--scale",
        "smoke",
        "--repeats",
        "1",
        "--solver-budget",
        "3s",
        "--quiet",
    ];
    let (code, stdout, stderr) = mulstringfuzz(folder.path(), &run);
    assert_eq!(code, 0, "{stdout}{stderr}");

    // No words: the experiment that was begun last.
    let (code, markdown, stderr) = mulstringfuzz(folder.path(), &["experiment", "tables"]);
    assert_eq!(code, 0, "{stderr}");
    assert!(markdown.starts_with(&stdout), "`run` prints the first table");
    let first = markdown.split("###").nth(1).expect("a table");
    for title in [
        "Tot_lines",
        "Avg_lines",
        "Avg_tScore",
        "Num_timeout",
        "Avg_complexity",
        "Evaluations",
        "Causes kept",
        "Timeouts of z3str3@4.8.11",
    ] {
        assert!(first.contains(title), "{title}: {first}");
    }
    let rows: Vec<&str> = first.lines().filter(|line| line.starts_with("| ")).skip(2).collect();
    assert_eq!(rows.len(), 10, "{first}");
    for paper in ["(15,332.1)", "(22.88)", "(8.98)", "(13)"] {
        assert!(first.contains(paper), "the paper's {paper} stands beside ours: {first}");
    }
    assert!(markdown.contains("A12") && markdown.contains("95 % interval"));

    let tables = folder.path().join("runs/table1-smoke/tables");
    let read = |name: &str| {
        std::fs::read_to_string(tables.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let runs = read("runs.csv");
    assert!(column(&runs, "total_lines").iter().all(|&lines| lines > 10_000.0), "{runs}");
    let charged = column(&runs, "charged_seconds");
    assert_eq!(charged.len(), 10, "{runs}");
    for (row, seconds) in runs.lines().skip(1).zip(charged) {
        let arm = row.split(',').next().expect("an arm");
        let each = column(&read(&format!("../runs/{arm}/001/evaluations.csv")), "charged_seconds");
        let last = each.last().expect("an evaluation");
        // The thousandth is for the rounding of the sum.
        assert!(
            seconds >= 3.0 && each.iter().sum::<f64>() - last < 3.001,
            "only the last evaluation passes the budget: {arm}: {each:?}"
        );
    }
    assert!(read("results.tex").contains("\\toprule"));
    assert_eq!(read("tables.md"), markdown);

    let (code, again, _) = mulstringfuzz(folder.path(), &run);
    assert_eq!((code, again), (0, stdout), "a second run does nothing and says the same");
    assert_eq!(read("runs.csv"), runs);
}
