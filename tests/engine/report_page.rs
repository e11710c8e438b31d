//! What is on the page and beside it. Each report draws dozens of pictures, which is too slow for
//! the quick tests.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use super::recorded::{
    experiment, make_run, make_run_with, make_sized_run, measure_result_set, report,
    report_on_arms, unfinish,
};
use super::support::sweep::Sweep;
use crate::report::ReportError;
use msf_support::storage::names;

/// Every plot, with the titles of its axes.
const FIGURES: [(&str, &[&str]); 15] = [
    (
        "pareto-space",
        &["t-score [normalised]", "lines covered [normalised]", "simplicity [1 = least complex]"],
    ),
    ("pareto-time-lines", &["t-score [s]", "lines covered [lines]"]),
    ("pareto-time-complexity", &["t-score [s]", "complexity [nodes and assertions]"]),
    ("pareto-lines-complexity", &["lines covered [lines]", "complexity [nodes and assertions]"]),
    ("cdf", &["CPU time of the target [s]", "share of the result set solved", "limit 10 s"]),
    ("cactus", &["scripts solved [count]", "CPU time per script [s]"]),
    ("convergence-t-score", &["mean t-score [s]", "solver CPU time charged to the search [s]"]),
    (
        "convergence-lines",
        &["lines covered by the run [lines]", "solver CPU time charged to the search [s]"],
    ),
    (
        "convergence-hypervolume",
        &["hypervolume [1000 lines]", "solver CPU time charged to the search [s]"],
    ),
    (
        "convergence-timeouts",
        &["scripts that time out [count]", "solver CPU time charged to the search [s]"],
    ),
    ("convergence-generations", &["mean t-score [s]", "generation [count]"]),
    (
        "scatter",
        &["CPU time of the target, z3str3 [s]", "CPU time of the reference, cvc4 [s]", "100\u{d7}"],
    ),
    ("operators", &["of offspring [%]", "survived"]),
    ("solver-time", &["share of solver CPU time [%]"]),
    ("evaluations", &["evaluations [count]", "solver CPU time charged to the search [s]"]),
];

#[track_caller]
fn has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}

fn contents(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            files.extend(contents(&path));
        } else {
            files.insert(path.display().to_string(), fs::read(&path).expect("a file"));
        }
    }
    files
}

#[test]
fn an_experiment_is_reported_with_every_plot_and_nothing_is_loaded() {
    let folder = experiment();
    let (written, page) = report(&[folder.path()], &folder.path().join("report"));
    assert_eq!((written.arms, written.runs, written.unfinished), (2, 4, 0));
    assert_eq!(written.missing, []);
    for (name, titles) in FIGURES {
        assert!(page.contains(&format!("<figure id=\"{name}\"")), "{name} is on the page");
        let svg =
            fs::read_to_string(written.plots.join(format!("{name}.svg"))).expect("the drawing");
        let drawing =
            roxmltree::Document::parse(&svg).unwrap_or_else(|error| panic!("{name}: {error}"));
        let texts: Vec<&str> = drawing.descendants().filter_map(|node| node.text()).collect();
        for title in titles {
            assert!(texts.contains(title), "{name} says {title:?}: {texts:?}");
        }
        let picture = fs::read(written.plots.join(format!("{name}.png"))).expect("the picture");
        assert!(
            picture.starts_with(b"\x89PNG") && picture.len() > 5000,
            "{name}: {} bytes",
            picture.len()
        );
        let pdf = fs::read(written.plots.join(format!("{name}.pdf"))).expect("the PDF");
        has(&String::from_utf8_lossy(&pdf), &["/MediaBox [0 0 252 ", "/FontFile2"]);
        let data = fs::read_to_string(written.plots.join(format!("{name}.csv"))).expect("the data");
        assert!(data.starts_with("arm,") && data.lines().count() > 2, "{name}: {data:.200}");
    }
    assert_eq!(written.drawn.len(), FIGURES.len());
    for load in ["http://", "https://", "src=", "@import", "url(", "<link", "<iframe"] {
        assert!(!page.contains(load), "the page loads nothing: {load}");
    }
    assert!(page.contains("title = '&lt;b&gt;two arms&lt;/b&gt;'"), "text from files is escaped");
    assert!(page.contains("<h1>&lt;b&gt;two arms"), "the plan's title is the page's");
    for table in [
        "<h3>&lt;b&gt;two arms&lt;/b&gt;</h3>",
        "<summary>Num_timeout against paper</summary>",
        "A12",
    ] {
        assert!(page.contains(table), "{table}");
    }
    let place =
        |name: &str| page.find(&format!("<td>{name}</td>")).unwrap_or_else(|| panic!("{name}"));
    assert!(place("StringFuzz") < place("paper"), "arms come in the order of the plan");
    assert!(
        page.contains("href=\"../runs/stringfuzz/002/evaluations.csv\""),
        "raw files are linked"
    );
    assert!(page.len() < 2_000_000, "{} bytes", page.len());
}

#[test]
fn plots_show_an_arms_label_unless_it_would_not_tell_the_arm_apart_and_their_data_keeps_its_name() {
    let folder = experiment();
    let path = folder.path().join("experiment.toml");
    let plan = fs::read_to_string(&path).expect("the plan") + "label = 'Other'\n";
    let (longest, long) = ("x".repeat(80), "x".repeat(81));
    let markup = ("<i>A & B", "<i>A & B");
    let others = [
        ("Défaut", "Défaut"),
        ("rate $p_{m}$", "rate p_m"),
        ("随机", "stringfuzz"),
        ("Other", "stringfuzz"),
        (" ", "stringfuzz"),
        (longest.as_str(), longest.as_str()),
        (long.as_str(), "stringfuzz"),
    ];
    for (label, shown) in [markup].into_iter().chain(Sweep::one_in(3).draw(others)) {
        fs::write(&path, plan.replace("'StringFuzz'", &format!("'{label}'"))).expect("the plan");
        let (written, page) = report(&[folder.path()], &folder.path().join("report"));
        let escaped = shown.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        has(
            &page,
            &[
                &format!("2 runs of {escaped}; 2 runs of"),
                &format!("<td>stringfuzz/001</td><td>{escaped}</td>"),
            ],
        );
        assert!(!page.contains("<i>A"), "a label stays text");
        for (name, _) in FIGURES {
            let read = |kind: &str| {
                fs::read_to_string(written.plots.join(format!("{name}.{kind}"))).expect("a plot")
            };
            let svg = read("svg");
            let drawing = roxmltree::Document::parse(&svg).expect("a drawing");
            let mut texts = drawing
                .descendants()
                .filter(|node| node.has_tag_name("text"))
                .filter_map(|it| it.text());
            assert!(
                texts.any(|text| text.starts_with(shown)),
                "{name} shows {label:?} as {shown:?}"
            );
            assert!(read("csv").contains("\nstringfuzz,"), "{name}");
        }
    }
}

#[test]
fn a_result_set_counts_when_all_of_it_was_measured_and_a_stopped_run_is_not_finished() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    measure_result_set(&root);
    let table = fs::read_to_string(root.join(names::RESULT_SET)).unwrap();
    let some: Vec<&str> = table.lines().take(4).collect();
    fs::write(root.join(names::RESULT_SET), some.join("\n") + "\n").unwrap();
    let summary = fs::read_to_string(root.join(names::SUMMARY)).unwrap();
    fs::write(
        root.join(names::SUMMARY),
        summary.replace("\"generations\",\n", "\"interrupted\",\n"),
    )
    .unwrap();
    let (written, page) = report(&[&root], &root.join("report"));
    assert_eq!((written.runs, written.unfinished), (1, 1));
    assert!(
        page.contains("so the times come from the search: run."),
        "half a result set is no result set"
    );
    assert!(page.contains("/12</b><span>timeouts in result sets"), "all twelve members count");
    assert!(page.contains("Interrupted or failed before their budget was used: run."));
}

#[test]
fn population_sizes_are_compared_where_they_differ() {
    let folder = tempfile::tempdir().unwrap();
    for (population, repeat) in [(6, 1), (6, 2), (12, 1), (12, 2)] {
        let arm = folder.path().join(format!("runs/population-{population}"));
        fs::create_dir_all(&arm).unwrap();
        make_sized_run(&arm.join(format!("{repeat:03}")), population, repeat);
    }
    let (written, page) = report(&[folder.path()], &folder.path().join("report"));
    for (name, axis) in [
        ("population-timeouts", "timeouts, relative"),
        ("population-convergence", "convergence time, relative"),
    ] {
        assert!(written.drawn.iter().any(|it| it == name), "{name}: {:?}", written.missing);
        let svg = fs::read_to_string(written.plots.join(format!("{name}.svg"))).unwrap();
        assert!(svg.contains(axis) && svg.contains(">population<"), "{name}");
        let data = fs::read_to_string(written.plots.join(format!("{name}.csv"))).unwrap();
        assert_eq!(data.lines().count(), 5, "{data}");
    }
    assert!(
        page.contains("relative to population-12"),
        "no plan: the first arm by name is the baseline"
    );
}

#[test]
fn runs_with_different_settings_are_never_pooled() {
    let folder = tempfile::tempdir().unwrap();
    for (seed, mutation) in [(1, 0.25), (2, 0.25), (3, 0.75)] {
        let settings =
            format!("population = 6\ngenerations = 2\nseed = {seed}\nmutation = {mutation}");
        make_run_with(&folder.path().join(seed.to_string()), &settings);
    }
    let runs = ["1", "2", "3"].map(|it| folder.path().join(it));

    let (_, page) =
        report(&runs.each_ref().map(std::path::PathBuf::as_path), &folder.path().join("out"));
    has(&page, &["2 runs of paper (mutation 0.25); 1 run of paper (mutation 0.75)"]);

    let runs = runs.each_ref().map(std::path::PathBuf::as_path);
    let count_arms = |name: &str| {
        report_on_arms(&runs, &[name.to_owned()], &folder.path().join("out")).unwrap().arms
    };
    assert_eq!(["default", "paper", "paper (mutation 0.75)"].map(count_arms), [2, 2, 1]);
}

#[test]
fn chosen_arms_are_alone_in_plots_tables_and_the_document() {
    let folder = experiment();
    let out = folder.path().join("report");
    let choose = |arm: &str| report_on_arms(&[folder.path()], &[arm.to_owned()], &out);

    let document = choose("stringfuzz").unwrap().document.expect("a document");
    let text = fs::read_to_string(&document).unwrap();
    has(&text, &["\nStringFuzz & ", "{plots/cdf.pdf}"]);
    assert!(!text.contains("paper & ") && !text.contains("in parentheses"), "{text}");
    assert!(!fs::read_to_string(out.join("plots/cdf.csv")).unwrap().contains("\ndefault,"));
    has(&choose("other").unwrap_err().to_string(), &["choose from: stringfuzz, default"]);

    fs::write(&document, "mine").unwrap();
    std::assert_matches!(choose("paper"), Err(ReportError::Foreign { .. }));
    assert_eq!(fs::read_to_string(&document).unwrap(), "mine");
}

#[test]
fn different_budgets_are_comparable_if_the_runs_got_the_same_solver_time() {
    let folder = tempfile::tempdir().unwrap();
    let stops = ["generations = 5", "generations = 5\nevaluations = 1000", "generations = 1"];
    let [first, alike, shorter] = [0, 1, 2].map(|number| {
        let root = folder.path().join(number.to_string());
        make_run_with(&root, &format!("population = 12\n{}", stops[number]));
        root
    });
    let warns = |other| {
        report(&[&first, other], &folder.path().join("report")).1.contains("differ in the budget")
    };
    assert_eq!((warns(&alike), warns(&shorter)), (false, true));
}

#[test]
fn the_same_records_give_the_same_bytes() {
    let folder = experiment();
    let out = folder.path().join("report");
    report(&[folder.path()], &out);
    let before = contents(&out);
    // Several jobs measure a result set in any order.
    let results = folder.path().join("runs/default/001").join(names::RESULT_SET);
    let table = fs::read_to_string(&results).expect("a result set");
    let mut lines: Vec<&str> = table.split_inclusive('\n').collect();
    lines[1..].reverse();
    fs::write(&results, lines.concat()).expect("a result set");
    report(&[folder.path()], &out);
    assert!(contents(&out) == before, "an earlier report is replaced by the same");
}

#[test]
fn a_run_that_is_not_finished_is_reported_as_far_as_it_came() {
    let folder = tempfile::tempdir().unwrap();
    let (one, other) = (folder.path().join("one"), folder.path().join("other"));
    make_run(&one, "default", 1);
    make_run(&other, "random", 2);
    measure_result_set(&one);
    unfinish(&other);
    let (written, page) = report(&[&one, &other], &folder.path().join("out"));
    assert_eq!((written.arms, written.runs, written.unfinished), (2, 2, 1));
    assert!(
        page.contains("Not finished; shown as far as recorded: other."),
        "the warning names it"
    );
    assert_eq!(written.missing, [], "the last checkpoint's population stands in for the final one");
    let times = fs::read_to_string(written.plots.join("cdf.csv")).unwrap();
    assert!(
        times.lines().any(|line| line.starts_with("default,") && line.contains(",10,timeout,10,")),
        "{times}"
    );
    assert!(
        times.lines().any(|line| line.starts_with("random,") && line.contains(",5,")),
        "{times}"
    );
}

#[test]
fn plots_without_data_say_why() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    unfinish(&root);
    let header = fs::read_to_string(root.join(names::EVALUATIONS))
        .unwrap()
        .lines()
        .next()
        .unwrap()
        .to_owned()
        + "\n";
    fs::write(root.join(names::EVALUATIONS), header).unwrap();
    fs::remove_file(root.join(names::GENERATIONS)).unwrap();
    fs::remove_file(root.join(names::CHECKPOINT)).unwrap();
    let (written, page) = report(&[&root], &root.join("report"));
    assert_eq!((written.drawn.len(), written.missing.len()), (0, FIGURES.len()));
    for (_, reason) in &written.missing {
        assert!(page.contains(reason), "{reason}");
    }
    assert!(!page.contains("plots/cdf.svg"), "what is not there is not linked");
}

#[test]
fn hostile_text_in_a_record_stays_text() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    let hostile = "</pre><script>alert(1)</script>";
    for entry in fs::read_dir(root.join(names::CANDIDATES)).unwrap() {
        fs::write(entry.unwrap().path().join("instance.smt2"), hostile).unwrap();
    }
    let environment = fs::read_to_string(root.join(names::ENVIRONMENT)).unwrap();
    let environment = environment.replacen("\"test\"", "\"<img src=x onerror=alert(2)>\"", 1);
    fs::write(root.join(names::ENVIRONMENT), environment).unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(page.contains("&lt;/pre&gt;&lt;script&gt;alert"), "a candidate is shown");
    assert!(page.contains("&lt;img src=x"), "the version is shown");
    assert!(!page.contains("<script>alert") && !page.contains("<img"));
}

#[test]
fn what_a_hunt_found_is_shown_with_its_script_and_a_run_without_a_hunt_says_nothing_of_it() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    assert!(!report(&[&root], &root.join("report")).1.contains("Wrong answers"));
    let defect = serde_json::json!({
        "number": "001", "kind": "refutation-unsoundness", "solvers": ["slow"],
        "because": "slow answers <unsat>", "evidence": ["(= a b) is true"],
        "seed": "suspects/000001.smt2", "instance": 1, "times": 3, "bytes": 42, "lines": 3,
        "bytes_before": 99,
    });
    let hunt = serde_json::json!({ "complete": true, "instances": 4, "defects": [defect] });
    let finding = root.join(names::HUNT).join("findings/001");
    fs::create_dir_all(&finding).unwrap();
    fs::write(root.join(names::HUNT).join("hunt.json"), hunt.to_string()).unwrap();
    fs::write(finding.join("reduced.smt2"), "(assert (str.< \"needle\" \"\"))\n").unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(page.contains("Wrong answers, invalid models and crashes"));
    assert!(
        page.contains("slow answers &lt;unsat&gt;")
            && page.contains("needle")
            && page.contains("(= a b) is true")
    );
    fs::remove_file(finding.join("reduced.smt2")).unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(
        !page.contains("needle")
            && page.contains("Its file no longer exists.")
            && page.contains("(= a b)")
    );
}

/// A triage of one run: a confirmed defect of two scripts, and one that is probably the same.
fn add_triage(root: &Path) {
    let defect = |number: u32, confirmed: bool, like: serde_json::Value, members: &[&str]| {
        let members: Vec<_> =
            members.iter().map(|name| serde_json::json!({ "name": name })).collect();
        let severity = serde_json::json!({
            "class": if confirmed { 3 } else { 0 },
            "ratio": if confirmed { 412.0 } else { 0.0 },
            "complexity": 5
        });
        serde_json::json!({
            "number": number, "severity": severity,
            "instance": format!("(assert (= \"small{number}\" (str.substr a 0 b)))\n"),
            "members": members, "like": like,
            "confirmed": confirmed.then_some(serde_json::json!({ "answer": "sat" })),
        })
    };
    let like = serde_json::json!({ "number": 1, "because": "the same operators: `str.substr`" });
    let defects = [
        defect(1, true, serde_json::Value::Null, &["001", "004"]),
        defect(2, false, like, &["007"]),
    ];
    let triage = serde_json::json!({
        "instances": 3, "defects": defects, "dropped": [], "stopped": "budget"
    });
    for number in ["001", "002"] {
        let folder = root.join("triage/clusters").join(number);
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("instance.smt2"), format!("(assert (= \"large{number}\" a))\n"))
            .unwrap();
    }
    fs::write(root.join("triage/triage.json"), triage.to_string()).unwrap();
}

#[test]
fn distinct_defects_come_first_reduced_and_what_was_found_is_folded() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    let before = report(&[&root], &root.join("report")).1;
    assert!(!before.contains("<article>") && before.contains("No slow script is confirmed."));
    add_triage(&root);
    let (_, page) = report(&[&root], &root.join("report"));
    let place = |text: &str| page.find(text).unwrap_or_else(|| panic!("{text}"));
    assert!(
        page.contains("has 1 confirmed performance defect;")
            && page.contains("<b>1</b><span>confirmed defect<")
    );
    assert!(
        page.contains("<article><h3>001</h3>")
            && page.contains("whose triage was stopped early: run.")
    );
    let order = [
        "small1",
        "large001",
        "Not confirmed, and",
        "small2",
        "<figure id=\"pareto-space",
        "<figure id=\"cdf",
        "<table",
    ];
    assert!(
        order.array_windows().all(|[one, next]| place(one) < place(next)),
        "the reduced instance comes first"
    );
    assert!(
        page.contains("Found as 001, 004.")
            && page.contains("Probably the same as 001: the same operators")
    );
    assert!(before.contains("0 confirmed, ") && !page.contains("0 confirmed, "));
    assert!(page.contains("over 412 times as fast") && page.contains("not tried"));
    let triage = fs::read_to_string(root.join("triage/triage.json")).unwrap();
    let list: serde_json::Value = serde_json::from_str(&triage).unwrap();
    fs::write(root.join("triage/triage.json"), list["defects"].to_string()).unwrap();
    assert!(
        report(&[&root], &root.join("report")).1.contains("<article><h3>001</h3>"),
        "as it once was written"
    );
}

#[test]
fn a_defect_links_to_the_files_that_it_has_and_shows_its_releases() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("a run");
    make_run(&root, "default", 1);
    add_triage(&root);
    let page = || report(&[&root], &root.join("report")).1;
    let plain = page();
    assert!(!plain.contains("flame graph") && plain.contains("No other release was compared."));
    let cell = |verdict| {
        serde_json::json!({
            "result": "sat", "detail": "", "seconds": 1.0, "verdict": verdict
        })
    };
    let row = serde_json::json!({
        "instance": "", "cells": (["answers", "unclear", "slow"].map(cell)), "regressed": true
    });
    let versions = serde_json::json!({
        "measure": "time", "solvers": ["z3@1", "z3@2", "z3@3"], "limit_seconds": 1.0, "rows": [row]
    });
    let json = serde_json::json!({ "versions": versions }).to_string();
    for (name, text) in [("report.md", "# Cause"), ("flamegraph.svg", ""), ("report.json", &json)] {
        fs::write(root.join("triage/clusters/001").join(name), text).unwrap();
    }
    has(
        &page(),
        &[
            "<summary>report</summary><h4>Cause</h4>",
            "<a href=\"../triage/clusters/001/flamegraph.svg\">flame graph</a>",
            ", z3@3. <b>Not affected:</b> z3@1.",
        ],
    );
    let comparison = serde_json::json!({
        "other": "z3@1", "forms": 10, "are_seeds": true, "limit_seconds": 1.0, "target_fails": 6,
        "other_fails": 4,
        "significant": false,
    });
    let json = serde_json::json!({ "versions": versions, "comparison": comparison }).to_string();
    fs::write(root.join("triage/clusters/001/report.json"), json).unwrap();
    let compared = page();
    assert!(
        compared.contains("The difference to z3@1 may be luck.")
            && !compared.contains("Not affected")
    );

    let json = serde_json::json!({ "versions": versions, "answer_verified": false }).to_string();
    fs::write(root.join("triage/clusters/001/report.json"), json).unwrap();
    let unverified = page();
    assert!(unverified.contains(", z3@3.") && !unverified.contains("Not affected"));
}

#[test]
fn a_caption_has_at_most_two_sentences_and_the_papers_search_is_called_paper() {
    let folder = tempfile::tempdir().unwrap();
    let (one, other) = (folder.path().join("one"), folder.path().join("other"));
    make_run(&one, "default", 1);
    make_run(&other, "default", 2);
    let third = folder.path().join("third");
    make_run(&third, "random", 1);
    let (written, page) = report(&[&one, &other, &third], &folder.path().join("out"));
    let captions: Vec<&str> =
        page.split("<figcaption>").skip(1).filter_map(|it| it.split(" <span").next()).collect();
    assert_eq!(captions.len(), written.drawn.len());
    for caption in captions {
        assert!(
            caption.replace("Fig. ", "").replace("Eq. ", "").split(". ").count() <= 2,
            "{caption}"
        );
    }
    let cdf = fs::read_to_string(written.plots.join("cdf.svg")).unwrap();
    assert!(cdf.contains(">paper") && !cdf.contains("default") && page.contains("<td>paper</td>"));
    assert!(
        fs::read_to_string(written.plots.join("cdf.csv")).unwrap().contains("\ndefault,"),
        "programs read this"
    );
}

#[test]
fn a_run_with_coverage_has_its_front_in_three_objectives_beside_a_run_without() {
    let folder = tempfile::tempdir().unwrap();
    let (with, without) = (folder.path().join("with"), folder.path().join("without"));
    make_run(&with, "default", 1);
    make_run(&without, "random", 2);
    let mut table = csv::Reader::from_path(without.join(names::EVALUATIONS)).unwrap();
    let headings = table.headers().unwrap().clone();
    let mut changed = csv::Writer::from_writer(Vec::new());
    changed.write_record(&headings).unwrap();
    for row in table.records().map(Result::unwrap) {
        let cells = headings
            .iter()
            .zip(&row)
            .map(|(name, cell)| if name == "lines_covered" { "" } else { cell });
        changed.write_record(cells).unwrap();
    }
    fs::write(without.join(names::EVALUATIONS), changed.into_inner().unwrap()).unwrap();
    let (written, page) = report(&[&without, &with], &folder.path().join("out"));
    let plot = |name: &str| fs::read_to_string(written.plots.join(format!("{name}.svg"))).unwrap();
    assert!(
        plot("pareto-space").contains("lines covered") && !plot("pareto-space").contains("random")
    );
    has(&plot("pareto-time-complexity"), &[">with, script", ">without, script"]);
    has(&page, &["leave out the runs that did not measure it this way: without."]);
}

#[test]
fn a_cluster_whose_folder_was_cleared_away_is_reported_on_with_the_others() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    add_triage(&root);
    fs::remove_dir_all(root.join("triage/clusters/001")).unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(
        page.contains("small1")
            && page.contains("large002")
            && page.contains("Its file no longer exists.")
    );
}

#[test]
fn solver_time_is_that_of_the_whole_run_and_lines_are_told_where_they_are_counted() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    make_run(&root, "default", 1);
    let path = root.join(names::SUMMARY);
    let mut summary: serde_json::Value =
        serde_json::from_str(&fs::read_to_string(&path).unwrap()).unwrap();
    summary["solver_core_seconds"] = 359_700.0.into();
    fs::write(&path, summary.to_string()).unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(
        page.contains("<b>99.9 h</b><span>solver CPU time</span><small>of which "),
        "all of it"
    );
    assert!(
        page.contains("lines of the target covered")
            && page.contains("plots/convergence-lines.svg")
    );
    let mut rows: Vec<String> = fs::read_to_string(root.join(names::GENERATIONS))
        .unwrap()
        .lines()
        .map(str::to_owned)
        .collect();
    let column = rows[0].split(',').position(|name| name == "total_lines").expect("the column");
    for row in &mut rows[1..] {
        let mut cells: Vec<&str> = row.split(',').collect();
        cells[column] = "0";
        *row = cells.join(",");
    }
    fs::write(root.join(names::GENERATIONS), rows.join("\n") + "\n").unwrap();
    summary["total_lines"] = 0.into();
    fs::write(&path, summary.to_string()).unwrap();
    let (_, page) = report(&[&root], &root.join("report"));
    assert!(
        !page.contains("lines of the target covered") && !page.contains("convergence-lines"),
        "nothing counted them"
    );

    let counted = folder.path().join("counted");
    make_run(&counted, "only-time", 1);
    let both = folder.path().join("both");
    report(&[&root, &counted], &both);
    let lines = fs::read_to_string(both.join("plots/convergence-lines.csv")).unwrap();
    assert!(
        lines.contains("only-time") && !lines.contains("default"),
        "no curve at 0 beside a real one: {lines}"
    );
}

#[test]
fn damage_is_named_and_other_folders_are_refused() {
    let folder = tempfile::tempdir().unwrap();
    let root = folder.path().join("run");
    let refused =
        |path: &Path| report_on_arms(&[path], &[], &folder.path().join("out")).unwrap_err();
    std::assert_matches!(refused(folder.path()), ReportError::NotResults { .. });
    make_run(&root, "default", 1);
    let rows = fs::read_to_string(root.join(names::GENERATIONS)).unwrap();
    fs::write(root.join(names::GENERATIONS), rows.replacen("\n0,", "\nzero,", 1)).unwrap();
    let message = refused(&root).to_string();
    assert!(message.contains("generations.csv is damaged"), "{message}");
    fs::write(root.join(names::CONFIG), "population = \"many\"\n").unwrap();
    assert!(refused(&root).to_string().contains("config.toml"));
}
