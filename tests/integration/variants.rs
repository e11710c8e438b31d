//! The variants that came after the release, and their comparison, on real solvers.

use crate::support::folder::{Folder, has};
use crate::support::sweep::Sweep;

const ALONE: &str =
    "--limit 200ms --no-learn --no-confirm --no-triage --no-hunt --instrumented none";
/// Without a fork server a search sets no breakpoints, which would take seconds.
const UNFORKED: &str = "--target z3@5.4.2 --reference cvc5@1.4.2 --executor process";

#[test]
#[ignore = "a long check"]
fn the_search_by_work_uses_every_source_and_can_be_resumed_replayed_and_drawn() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    folder.run(&format!(
        "fuzz --variant work --target z3@5.4.2 --reference cvc5@1.4.2 {ALONE} --generations 2 \
         --out run"
    ));
    assert_eq!(
        folder.json("fuzz --resume run --generations 8 --no-triage --no-hunt")["variant"],
        "work"
    );
    let wanted = [
        "target_work,work_ratio,counters",
        ",crossover",
        ",mixed,",
        ",small,",
        ",extended,",
        ",extend-lea",
    ];
    let mut rows = folder.read("run/evaluations.csv");
    // Times decide which scripts become parents, so a rare source may need more generations.
    for generations in [16, 32, 64] {
        if !wanted.iter().all(|it| rows.contains(it)) {
            folder.run(&format!(
                "fuzz --resume run --generations {generations} --no-triage --no-hunt"
            ));
            rows = folder.read("run/evaluations.csv");
        }
    }
    has(&rows, &wanted);
    folder.run("fuzz --replay run --out again");
    assert_eq!(folder.read("again/evaluations.csv"), rows);
    folder.ends(2, "fuzz --resume run --variant fresh");
    folder.run("report run --out page");
    has(&folder.read("page/plots/pareto-space.svg"), &["t-score", "coverage reward"]);
}

#[test]
fn a_search_takes_the_kinds_of_generate() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    let fuzz = format!("fuzz {UNFORKED} {ALONE} --pop 4 --generations 2");
    folder.run(&format!("{fuzz} --generator stringfuzz-regex --out regex"));
    let rows = folder.read("regex/evaluations.csv");
    assert!(
        rows.lines().count() > 8 && !rows.contains(",small,") && !rows.contains(",extended,"),
        "{rows}"
    );
    folder.run("fuzz --replay regex --out again");
    assert_eq!(folder.read("again/evaluations.csv"), rows);
    assert_eq!(
        folder.json(&format!("{fuzz} --generator small --out small"))["variant"],
        "smallest"
    );
    has(
        &folder.ends(2, &format!("{fuzz} --generator small --variant paper --out no")),
        &["leave out --variant"],
    );
}

#[test]
fn options_that_steered_the_released_search_keep_it() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    let fuzz = format!("fuzz {UNFORKED} {ALONE} --pop 2 --generations 0");
    folder.write("fresh.toml", "\u{feff}# A control\r\nvariant = 'fresh'\r\n");
    let cases = [
        ("", "work"),
        ("--config 0/config.toml", "work"),
        ("--config 0/config.toml --no-ladder", "diverse"),
        ("--config fresh.toml", "fresh"),
        ("--config fresh.toml --variant diverse", "diverse"),
        ("--mutation 0.5", "diverse"),
        ("--seeds 0/population --mutators typefuzz", "work"),
        ("--variant corpus", "corpus"),
    ];
    // The others read the first run.
    let mut cases = cases.into_iter().enumerate();
    for (out, (options, variant)) in cases.next().into_iter().chain(Sweep::one_in(3).draw(cases)) {
        assert_eq!(
            folder.json(&format!("{fuzz} {options} --out {out}"))["variant"],
            variant,
            "{options}"
        );
    }
    let steered = folder.run(&format!("{fuzz} --crossover 0.5 --out steered"));
    has(&steered, &["warning: --crossover does not fit the default search", "variant diverse"]);
    has(
        &folder.ends(2, "fuzz --resume 0 --variant corpus --no-triage --no-hunt"),
        &["`variant` affects the search"],
    );
    folder.write("typo.toml", "seed = 1\nvariant = 'wrok'\n");
    has(&folder.ends(2, "fuzz --config typo.toml"), &["typo.toml", "at line 2", "wrok", "work, "]);
}

#[test]
#[ignore = "a long check"]
fn only_a_search_that_follows_work_compares_it() {
    let folder = Folder::new("", &["z3@5.4.2"]);
    folder.link("same", "z3@5.4.2");
    for variant in ["corpus", "work-no-difference"] {
        let solvers = "--target ./same --reference z3@5.4.2";
        folder.run(&format!(
            "fuzz --variant {variant} {solvers} {ALONE} --generations 1 --out {variant}"
        ));
        let rows = folder.read(&format!("{variant}/evaluations.csv"));
        let ratios: Vec<&str> = rows.lines().filter_map(|row| row.rsplit(',').nth(1)).collect();
        assert!(ratios.len() > 40 && ratios.concat() == "work_ratio", "{variant}: {ratios:?}");
        folder.run(&format!("report {variant}"));
        has(
            &folder.read(&format!("{variant}/report/plots/pareto-space.svg")),
            &["t-score", "coverage reward"],
        );
    }
    folder.ends(2, "fuzz --resume work-no-difference --variant work");
    folder.ends(2, "fuzz --resume corpus --variant work");
}

#[test]
fn a_solver_does_the_same_work_as_itself() {
    let folder = Folder::new("", &["z3@5.4.2"]);
    folder.link("same", "z3@5.4.2");
    folder.run(&format!(
        "fuzz --variant work --target ./same --reference z3@5.4.2 {ALONE} --generations 1 --out \
         run"
    ));
    let rows = folder.read("run/evaluations.csv");
    let mut ratios: Vec<f64> =
        rows.lines().filter_map(|row| row.rsplit(',').nth(1)?.parse().ok()).collect();
    ratios.sort_by(f64::total_cmp);
    assert_eq!(ratios.get(ratios.len() / 2), Some(&1.0), "{ratios:?}");
}

#[test]
fn a_run_without_coverage_has_a_front_of_two_objectives() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    let fuzz = format!(
        "fuzz --variant paper --target cvc5@1.4.2 --reference z3@5.4.2 {ALONE} --pop 8 \
         --generations 1 --out run"
    );
    assert_eq!(folder.json(&fuzz)["variant"], "default");
    folder.run("report run --out page");
    has(&folder.read("page/plots/pareto-time-complexity.svg"), &["t-score [s]"]);
}

#[test]
fn a_comparison_runs_each_search_once_and_takes_further_repeats() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    let scale = "solver = 'cvc5@1.4.2', reference = 'z3@5.4.2', budget = '300ms', searches = \
                 ['smallest', 'stringfuzz --ladder']";
    folder.write(
        "searches.toml",
        format!("title = 'Searches'\nplants = []\nscale.tiny = {{ {scale} }}"),
    );
    let run = "experiment run searches.toml --scale tiny --out out";
    has(&folder.run(run), &["`stringfuzz --ladder`", " of 1 |"]);
    let log = |repeat: &str| folder.read(&format!("out/unplanted/smallest-{repeat}/run/log.jsonl"));
    let first = log("001");
    has(&folder.run(&format!("{run} --repeats 2")), &["2 of 4 runs finished", " of 2 |"]);
    assert!(log("001") == first && log("002") != first, "only the second repeat is run");
}

#[test]
fn a_copy_of_a_runs_configuration_selects_the_same_search() {
    let folder = Folder::new("", &["z3@5.4.2", "cvc5@1.4.2"]);
    let fuzz = format!("fuzz {UNFORKED} {ALONE} --pop 3 --generations 0");
    let searches = [
        "",
        "--reference small-models --variant smallest",
        "--no-ladder",
        "--variant paper --ladder",
        "--generator all",
    ];
    for (run, options) in Sweep::one_in(3).draw(searches.into_iter().enumerate()) {
        folder.run(&format!("{fuzz} {options} --out {run}"));
        folder.write("elsewhere/mine.toml", folder.read(&format!("{run}/config.toml")));
        folder.run(&format!(
            "fuzz --config elsewhere/mine.toml --no-triage --no-hunt --executor process \
             --out copy-{run}"
        ));
        let [first, copy] = [format!("{run}"), format!("copy-{run}")].map(|run| {
            let config = folder.read(&format!("{run}/config.toml"));
            // Each run calibrates these limits for itself.
            let decided = config.split("[screening.ladder]").next().map(str::to_owned);
            (
                decided,
                folder.read(&format!("{run}/evaluations.csv")).lines().next().map(str::to_owned),
            )
        });
        assert_eq!(first, copy, "{options}");
    }
}
