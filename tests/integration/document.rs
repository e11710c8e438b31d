//! An experiment's LaTeX document fits its pages, and its plots are legible there.

use std::path::Path;
use std::process::Command;

use crate::support::folder::{Folder, has};
use crate::support::stored::read_column;

const SMALLEST_POINTS: f64 = 7.0;
/// `pdftohtml` rounds the sizes of fonts to whole pixels, so the pages are enlarged.
const ZOOM: f64 = 3.0;

const SWEEP: &str = r#"
title = "Mutation $p_m$ & population"
compute = ["results", "comparison", "relative"]
settings = { target = "z3str3", reference = "cvc4", instrumented = "none", limit = "200ms" }
scale.small = { repeats = 2, measure-limit = "200ms", settings = { generations = 2 } }
grid = { mutation = [0.1, 0.5], population = [4, 6] }
"#;

fn run_in(folder: &Path, program: &str, arguments: &[&str]) -> String {
    let output = Command::new(program).args(arguments).current_dir(folder).output();
    let output = output.unwrap_or_else(|error| panic!("{program}: {error}"));
    let printed = String::from_utf8_lossy(&output.stdout).into_owned();

    assert!(output.status.success(), "{program}: {printed}");
    printed
}

/// Reports on an experiment, and returns the text of its PDF.
fn typeset(folder: &Folder, experiment: &str) -> String {
    folder.run(&format!("report {experiment} --spread --out out"));
    let out = folder.path("out");
    let log = run_in(&out, "pdflatex", &["-halt-on-error", "-interaction=nonstopmode", "report"]);
    assert!(!log.contains("Overfull") && !log.contains("too large"), "{log}");

    let zoom = ZOOM.to_string();
    let pages = run_in(&out, "pdftohtml", &["-xml", "-stdout", "-i", "-zoom", &zoom, "report.pdf"]);
    let fonts = pages.lines().filter(|line| line.contains("<fontspec") && line.contains("Ubuntu"));
    let size = |line: &str| line.split("size=\"").nth(1)?.split('"').next()?.parse::<f64>().ok();
    let smallest = fonts.filter_map(size).reduce(f64::min).expect("the font of the plots");
    assert!(smallest >= ZOOM * SMALLEST_POINTS, "a label has {} pt", smallest / ZOOM);

    run_in(&out, "pdftotext", &["-layout", "report.pdf", "-"])
}

#[test]
#[ignore = "a long check"]
fn our_runs_of_table_one_fit_a_paper() {
    let folder = Folder::new("", &[]);
    let stored = Path::new(env!("CARGO_MANIFEST_DIR")).join("results/table1");
    for name in ["format", "experiment.toml"] {
        folder.write(&format!("table1/{name}"), std::fs::read(stored.join(name)).expect("a file"));
    }

    for archive in walkdir::WalkDir::new(stored.join("runs")).min_depth(2) {
        let archive = archive.expect("a stored run").into_path();
        let run = archive.strip_prefix(&stored).expect("a stored run").with_extension("");
        let run = folder.path("table1").join(run.with_extension(""));
        std::fs::create_dir_all(&run).expect("a folder");
        run_in(&run, "tar", &["-xzf", &archive.to_string_lossy()]);
    }

    has(&typeset(&folder, "table1"), &["(21,188.5)", "share of the result set solved"]);
}

#[test]
#[ignore = "a long check"]
fn a_sweep_of_two_settings_fits_a_paper() {
    let folder = Folder::new("", &["z3str3", "cvc4"]);
    folder.write("sweep.toml", SWEEP);
    folder.run("experiment run sweep.toml --scale small --out sweep");

    let mut mutations = read_column::<f64>(&folder.path("sweep/tables/runs.csv"), "mutation");
    mutations.sort_by(f64::total_cmp);
    assert_eq!(mutations, [0.1, 0.1, 0.1, 0.1, 0.5, 0.5, 0.5, 0.5]);

    has(&typeset(&folder, "sweep"), &["mutation 0.5, population 6", "Timeouts against mutation"]);
}
