//! The paper's searches on the paper's operators, the variant `niches`, and the census of causes.

use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;

use crate::support::folder::{Folder, has};
use crate::support::timing::{limit_for, option};

const FUZZ: &str =
    "fuzz --generator paper --instrumented none --no-learn --no-confirm --no-triage --no-hunt";
const SLOW: &str = r#"(set-logic QF_S)(declare-const a String)(declare-const b Int)(declare-const c String)
    (assert (> (str.len a) (str.indexof "a" c b)))(check-sat)"#;

fn folder() -> Folder {
    Folder::new(SLOW, &["z3str3", "cvc4"])
}

/// One column of a run's evaluations.
fn column(folder: &Folder, run: &str, name: &str) -> Vec<String> {
    let mut reader =
        csv::Reader::from_path(folder.path(run).join("evaluations.csv")).expect("a table");
    let place = reader.headers().expect("a head").iter().position(|it| it == name).expect(name);
    reader.records().map(|row| row.expect("a row")[place].to_owned()).collect()
}

#[test]
fn every_search_keeps_to_the_papers_operators_and_stringbreak_only_adds_and_pops() {
    let allowed = "set-logic declare-fun assert check-sat - not < <= > >= str.contains \
                   str.prefixof str.suffixof str.at str.len str.to.int str.indexof str.replace \
                   str.substr str.in.re re.* re.+";
    let folder = folder();
    for variant in ["paper", "random", "stringfuzz"] {
        let size = "--limit 50ms --observe-limit 25ms --timings 1 --pop 8 --generations 3";
        folder.run(&format!("{FUZZ} --variant {variant} {size} --out {variant}"));
        let mut heads = BTreeSet::new();
        for file in fs::read_dir(folder.path(variant).join("population")).expect("a result set") {
            let text = fs::read_to_string(file.expect("a file").path()).expect("a script");
            let without_literals: String = text.split('"').step_by(2).collect();
            heads.extend(
                without_literals
                    .split('(')
                    .skip(1)
                    .filter_map(|it| it.split([' ', ')']).next())
                    .map(str::to_owned),
            );
        }
        let is_allowed =
            |head: &String| head.is_empty() || allowed.split_whitespace().any(|it| it == head);
        assert!(heads.len() > 6 && heads.iter().all(is_allowed), "{variant}: {heads:?}");
    }
    let operators: BTreeSet<String> =
        column(&folder, "stringfuzz", "operator").into_iter().collect();
    assert!(
        operators.contains("add")
            && operators.iter().all(|it| ["", "add", "pop"].contains(&it.as_str())),
        "{operators:?}"
    );
    has(&folder.ends(2, &format!("{FUZZ} --out ours")), &["choose a --variant"]);
}

#[test]
fn niches_keeps_only_the_names_of_timeouts_and_can_be_resumed_and_replayed() {
    let (folder, limit) = (folder(), option(limit_for("cvc4", SLOW, Duration::from_millis(500))));
    folder.run(&format!(
        "{FUZZ} --variant niches --seeds a.smt2 --limit {limit} --pop 3 --generations 1 --out run"
    ));
    folder.run("fuzz --resume run --generations 2 --no-triage --no-hunt");
    folder.run("fuzz --replay run --out again");
    assert_eq!(folder.read("run/evaluations.csv"), folder.read("again/evaluations.csv"));
    let rows = column(&folder, "run", "target_result").into_iter().zip(column(
        &folder,
        "run",
        "trace_lines",
    ));
    let traced: Vec<(String, u32)> =
        rows.filter_map(|(result, names)| Some((result, names.parse().ok()?))).collect();
    assert!(
        !traced.is_empty()
            && traced
                .iter()
                .all(|(result, names)| result == "timeout" && (10..200).contains(names)),
        "{traced:?}"
    );
}

#[test]
fn traces_that_differ_in_numbers_and_order_have_the_same_names() {
    let folder = Folder::new("", &[]);
    folder.write("one", "[mk-app] #7 x!tmp3\n[assign] #7\n");
    folder.write("other", "[assign] #90\n[mk-app] #91 x!tmp44\n");
    assert_eq!(folder.run("similarity one other"), "0.000000\n");
    assert_eq!(folder.run("similarity one other --names"), "1.000000\n");
}

#[test]
#[ignore = "a long check"]
fn a_census_gives_each_script_its_causes_and_examines_no_copy() {
    let folder = Folder::new("", &["z3str3", "cvc4", "z3str3@4.8.9"]);
    let (substr, indexof) =
        (r#"(assert (= "a" (str.substr a 0 b)))"#, r#"(assert (< 0 (str.indexof c "a" 0)))"#);
    let copy = format!("{substr}(assert (< b 90))");
    for (id, assertions) in
        [substr, indexof, &copy, &format!("{substr}{indexof}"), "(assert (< b 0))"]
            .iter()
            .enumerate()
    {
        let declarations = "(declare-const a String)(declare-const b Int)(declare-const c String)";
        folder.write(
            &format!("seeds/{id}.smt2"),
            format!("(set-logic QF_S){declarations}{assertions}(check-sat)"),
        );
    }
    let limit = option(limit_for("cvc4", SLOW, Duration::from_secs(1)));
    let spec = format!(
        "title = 'T'\nbaseline = 'a'\ncompute = ['results', 'comparison']\n\
         arm = [{{ name = 'a' }}]\nscale.workstation = {{ repeats = 1, measure-limit = '200ms' }}\n\
         [settings]\ninstrumented = 'none'\nvariant = 'default-crowding'\nseeds = 'seeds'\n\
         population = 5\ngenerations = 0\nlimit = '{limit}'\n"
    );
    folder.write("without.toml", &spec);
    folder.write("typo.toml", format!("{spec}[census]\nbefore = 'z3str'\n"));
    folder.write("with.toml", spec + "[census]\nbefore = 'z3str3@4.8.9'\n");
    folder.run("experiment run without.toml --out e");
    assert!(!folder.read("e/tables/tables.md").contains("Causes"));
    assert!(
        !folder
            .command("experiment run typo.toml --out e")
            .output()
            .expect("a program")
            .status
            .success()
    );
    folder.run("experiment run with.toml --out e");
    has(
        &folder.read("e/tables/tables.md"),
        &["Causes kept | Causes found | Timeouts of z3str3@4.8.9"],
    );
    has(
        &folder.read("e/tables/runs.csv"),
        &[",causes_kept,causes_found,timeouts_before\n", ",2,2,4\n"],
    );
    assert_eq!(folder.read("e/runs/a/001/census/defects.jsonl").matches(r#"{"found":"#).count(), 2);
    folder.run("report e");
    has(
        &folder.read("e/report/plots/causes.csv"),
        &["a,a/001,0,str.indexof,30\n", "a,a/001,0,str.substr,50\n"],
    );
    has(&folder.read("e/report/report.html"), &["2 confirmed performance defects"]);
}

#[test]
fn a_table_that_a_release_has_begun_goes_on_with_its_settings() {
    let folder = folder();
    let options = "--scale smoke --instrumented none --limit 100ms --solver-budget 1ms --out e";
    let released = include_str!("../releases/table1-cec9afd.toml");
    folder.write("released.toml", released);
    folder.run(&format!("experiment run released.toml {options} --repeats 1 --arms default"));
    has(
        &folder.run(&format!("experiment run table1 {options} --repeats 1")),
        &["begun with all operators", "8 of 8 runs"],
    );
    let plan = folder.read("e/experiment.toml");
    assert!(!plan.contains("generator") && !plan.contains("census"), "{plan}");
}
