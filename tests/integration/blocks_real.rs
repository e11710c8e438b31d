//! Block coverage of unchanged solvers, and the search that it guides.

use std::collections::BTreeMap;
use std::process::Command;

use object::{Object, ObjectSection, ObjectSymbol, SymbolKind};

use crate::support::counted;
use crate::support::folder::{Folder, has};
use crate::support::installed::solver;

const ONLY_SEARCH: &str = "--jobs 1 --seed 1 --no-hunt --no-learn --no-confirm --no-triage";
const Z3: &str = "--target z3@5.5.0 --reference z3@5.4.2 --limit 200ms";

type Row = BTreeMap<String, String>;

fn rows(folder: &Folder, table: &str) -> Vec<Row> {
    csv::Reader::from_path(folder.path(table))
        .expect("a table")
        .deserialize()
        .map(|row| row.expect("a row"))
        .collect()
}

/// A column of `blocks.csv`.
fn counts(folder: &Folder, run: &str, column: &str) -> Vec<u64> {
    rows(folder, &format!("{run}/blocks.csv"))
        .iter()
        .map(|row| row[column].parse().expect("a count"))
        .collect()
}

#[test]
fn a_run_says_what_it_has_reached_and_resumes_and_replays_exactly() {
    let folder = Folder::new("", &["z3@5.5.0", "z3@5.4.2"]);
    let search = format!("fuzz --generator qf-lia --pop 12 {Z3} {ONLY_SEARCH}");
    let said = folder.run(&format!("{search} --generations 1 --out run"));
    has(&said, &["reached in z3: ", "changed functions, see"]);
    folder.run("fuzz --resume run --generations 3");
    let blocks = counts(&folder, "run", "blocks");
    assert!(
        blocks.len() == 4 && blocks.is_sorted() && blocks[0] > 5000 && blocks[3] > blocks[1],
        "{blocks:?}"
    );
    let evaluations = rows(&folder, "run/evaluations.csv");
    // Generation 2 is the first after the resume, and only offspring of the corpus record their
    // parents.
    let is_child_of_first_part = |row: &Row| row["generation"] == "2" && !row["parents"].is_empty();
    assert!(evaluations.iter().any(is_child_of_first_part), "the corpus outlasts a resume");
    let changed = rows(&folder, "run/changed.csv");
    let reached = changed.iter().filter(|row| row["reached"] == "true").count() as u64;
    assert!(reached > 0 && counts(&folder, "run", "changed_functions")[3] == reached);
    assert!(changed.iter().any(|row| row["function"].starts_with("smt::")));

    folder.run("fuzz --replay run --out again");
    for file in ["evaluations.csv", "blocks.csv", "changed.csv", "corpus.json"] {
        assert!(
            folder.read(&format!("run/{file}")) == folder.read(&format!("again/{file}")),
            "{file}"
        );
    }
    folder.run("report run");
    has(
        &folder.read("run/report/report.html"),
        &["Blocks of the target reached so far", "Changed functions reached"],
    );
    let columns = |row: &Row, reward: &str| {
        (row["id"].clone(), row[reward].parse::<f64>().expect("a reward"))
    };
    let plotted = rows(&folder, "run/report/plots/pareto-space.csv");
    let plotted = plotted.iter().filter(|row| row["on_front"] == "true");
    let plotted: BTreeMap<_, _> = plotted.map(|row| columns(row, "coverage_reward")).collect();
    let front = rows(&folder, "run/front.csv");
    assert_eq!(plotted, front.iter().map(|row| columns(row, "coverage_score")).collect());
    let missed = changed.iter().find(|row| {
        row["reached"] == "false" && !row["function"].contains(['<', '>', '&', '"', '\''])
    });
    for (file, part) in [
        ("report/report.html", &*missed.expect("a function")["function"]),
        ("summary.md", "blocks"),
    ] {
        has(&folder.read(&format!("run/{file}")), &["not reached: ", part]);
    }

    let next = search.replace("--no-learn", "--known run");
    has(
        &folder.run(&format!("{next} --generations 0 --out next")),
        &["from the corpus of --known"],
    );
    let seeds = rows(&folder, "next/evaluations.csv")
        .into_iter()
        .filter(|it| it["seed_file"].starts_with("earlier/corpus-"));
    assert!(seeds.count() > 10 && counts(&folder, "next", "blocks")[0] > blocks[0]);
}

#[test]
fn an_instrumented_target_adds_the_lines_of_the_run_and_ranks_no_script() {
    let folder = counted::folder();
    let solvers = format!("{} --generator qf-bv --limit 200ms", counted::SOLVERS);
    folder.run(&format!("fuzz --pop 8 {solvers} {ONLY_SEARCH} --generations 1 --out run"));
    folder.run("fuzz --resume run --generations 3");

    let count_lines = |row: &Row| row["total_lines"].parse().expect("a count");
    let lines: Vec<u64> = rows(&folder, "run/generations.csv").iter().map(count_lines).collect();
    assert!(lines.is_sorted() && lines[0] > 1000 && lines[3] > lines[1], "{lines:?}");
    assert!(rows(&folder, "run/evaluations.csv").iter().all(|it| it["lines_covered"].is_empty()));

    folder.run("fuzz --replay run --out again");
    for file in ["evaluations.csv", "generations.csv", "coverage.csv"] {
        let [run, again] = ["run", "again"].map(|run| folder.read(&format!("{run}/{file}")));
        assert!(run == again, "{file}");
    }

    folder.run("report run");
    assert!(folder.path("run/report/plots/convergence-lines.svg").exists());
    assert!(!folder.path("run/report/plots/convergence-hypervolume.svg").exists());
    assert!(rows(&folder, "run/report/plots/pareto-space.csv")[0].contains_key("coverage_reward"));
}

#[test]
#[ignore = "a long check"]
fn the_default_search_takes_parents_by_work_ratio_and_from_the_corpus_and_compares_few_scripts() {
    let folder = Folder::new("", &["z3@5.5.0", "z3@5.4.2"]);
    folder.run(&format!("fuzz --generator all {Z3} {ONLY_SEARCH} --generations 5 --out run"));
    let evaluations = rows(&folder, "run/evaluations.csv");

    let ratio = |row: &Row| row["work_ratio"].parse::<f64>().ok();
    let first_parent = |row: &Row| row["parents"].split(' ').next()?.parse::<usize>().ok();
    let parents: Vec<Option<f64>> =
        evaluations.iter().filter_map(first_parent).map(|id| ratio(&evaluations[id])).collect();
    let with_difference = parents.iter().flatten().filter(|&&ratio| ratio >= 2.0).count();
    let compared = evaluations.iter().filter_map(ratio).count();

    assert!(with_difference > 0 && parents.contains(&None), "{parents:?}");
    assert!(compared < evaluations.len() / 4, "{compared} of {}", evaluations.len());
}

#[test]
fn breakpoints_make_no_script_slow_and_find_the_library_of_a_launcher() {
    let script =
        "(set-logic ALL)(declare-const a String)(assert (= (str.len (str.++ a a)) 4))(check-sat)";
    let folder = Folder::new(script, &["cvc5@1.4.2", "z3@5.5.0"]);
    let solvers = "--target cvc5@1.4.2 --reference z3@5.5.0";
    let search = format!("fuzz --generator seeds --seeds a.smt2 {solvers} {ONLY_SEARCH}");
    let said = folder.run(&format!("{search} --evaluations 1 --out run"));
    has(&said, &["reached in libcvc5", "corpus of 1 script"]);
    assert!(counts(&folder, "run", "blocks")[0] > 5000 && !folder.path("run/changed.csv").exists());
    assert_eq!(rows(&folder, "run/evaluations.csv")[0]["target_result"], "sat");
}

#[test]
fn a_stripped_build_differs_from_the_release_in_its_one_changed_function() {
    let folder = Folder::new("(declare-const a Int)(assert (> a 0))(check-sat)", &[]);
    let mut bytes = std::fs::read(solver("z3@5.5.0").executable).expect("the solver");
    let file = object::File::parse(&*bytes).expect("an executable");
    let is_unused = |name: &str| name.contains("mk_magic_sets") && !name.contains('.');
    let mut functions =
        file.symbols().filter(|it| it.kind() == SymbolKind::Text && it.size() > 500);
    let address = functions
        .find(|it| it.name().is_ok_and(is_unused))
        .expect("a function of Datalog")
        .address();
    let text = file.section_by_name(".text").expect("code");
    let offset = text.file_range().expect("its place").0 + address - text.address();
    // The function returns at once.
    bytes[offset as usize] = 0xc3;
    folder.write("patched", bytes);
    let build = Command::new("sh")
        .args(["-c", "strip -o mine patched && chmod +x mine"])
        .current_dir(folder.path(""))
        .status();
    assert!(build.expect("binutils").success());
    let search = "fuzz --generator seeds --seeds a.smt2 --target ./mine --reference z3@5.5.0";
    has(
        &folder.run(&format!("{search} {ONLY_SEARCH} --evaluations 1 --out run")),
        &["1 of 1 changed function"],
    );
    assert_eq!(
        folder.read("run/changed.csv"),
        format!("function,address,reached\n,{address:#x},false\n")
    );
    assert!(counts(&folder, "run", "functions")[0] > 500);
}

#[test]
fn a_search_without_a_fork_server_says_so_runs_each_seed_once_and_skips_others_in_one_line() {
    let folder = Folder::new("", &["z3@5.5.0", "z3@5.4.2"]);
    (0..5).for_each(|number| folder.write(&format!("seeds/{number}.smt2"), "(check-sat)"));
    // These are more than the first two generations can hold.
    for number in 0..20 {
        let script = format!("(declare-const a Int)(assert (> a {number}))(check-sat)");
        folder.write(&format!("seeds/good-{number}.smt2"), script);
    }

    let search = format!("fuzz --executor process --generator seeds --seeds seeds --pop 1 {Z3}");
    let said = folder.run(&format!("{search} {ONLY_SEARCH} --generations 1 --out run"));
    let no_blocks = "z3@5.5.0 gets no block coverage: it has no fork server";
    assert_eq!(said.matches(no_blocks).count(), 1, "{said}");
    assert!(!folder.path("run/blocks.csv").exists());
    has(&said, &["5 of 25 files are skipped", "0.smt2 is not used as a seed: nothing is asserted"]);
    assert!(!said.contains("1.smt2"), "{said}");

    folder.run("fuzz --resume run --generations 4");
    let evaluations = rows(&folder, "run/evaluations.csv");
    assert_eq!(evaluations.iter().filter(|row| !row["seed_file"].is_empty()).count(), 20);

    folder.run("report run");
    has(&folder.read("run/report/plots/pareto-space.svg"), &["t-score", "coverage reward"]);
}
