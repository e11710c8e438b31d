//! Text for others has none of the user's names, literals and paths. `growth.rs` checks that for
//! templates.

use crate::support::folder::{Folder, has};
use crate::support::marks::assert_no_mark;
use crate::support::shell_solver::solver_that;
use crate::support::timing::{option, users_limit_for};

const HEAD: &str = "; zqx\n(set-info :source |zqx|)(set-logic ALL)(echo \"zqx\")\
    (declare-sort ZqxSort 0)(declare-datatype ZqxPair ((zqxPair (zqxFirst Int) (zqxRest ZqxSort))))\
    (declare-const |zqx pair| ZqxPair)(declare-const zqxText String)";
/// Z3 5.4.2 answers it at once, and 5.5.0 does not.
const SLOW: &str = "(assert (! (> (zqxFirst |zqx pair|) 0) :named zqxLabel))\
    (assert (distinct zqxText \"zqx-zqx\"))\
    (assert (let ((zqxBound zqxText))\
      (str.in_re (str.++ zqxBound \"a\") (re.* (str.to_re zqxText)))))\
    (check-sat)";

const TAKE_NO_SCRIPT: [&str; 7] =
    ["setup", "solvers", "experiment", "generate", "completions", "manual", "help"];

#[test]
fn no_subcommand_writes_a_marked_word_for_others() {
    let slow = format!("{HEAD}{SLOW}");
    let folder = Folder::new(&slow, &["z3@5.4.2"]);
    folder.write("zqx/in/slow.smt2", &slow);
    folder.write("zqx/in/refused.smt2", "(assert zqxUndeclared)(check-sat)");
    folder.link("zqx/z3", "z3@5.5.0");

    let limit = option(users_limit_for("z3@5.4.2", &slow));
    let pair = format!("--target zqx/z3 --reference z3@5.4.2 --limit {limit}");
    let queries = folder.path("zqx/in");

    folder.run(&format!("compare {} {pair} --out zqx/compared", queries.display()));
    has(&assert_no_mark(&folder, "zqx/compared", false), &["compare.md", "cdf.svg", "issue.md"]);
    has(&folder.read("zqx/compared/compare.md"), &["build/z3@5.5.0", "| query 2 |"]);
    has(&folder.read("zqx/compared/triage/issue.md"), &["`build/z3 ", "str.in_re"]);

    folder.run(&format!("export zqx/in/slow.smt2 --format z3 {pair} --out zqx/tests"));
    has(&assert_no_mark(&folder, "zqx/tests", true), &[".smt2", "expected.out"]);

    folder.run("convert --anonymise zqx/in --out zqx/converted --names zqx/names.tsv");
    has(&assert_no_mark(&folder, "zqx/converted", true), &["slow.smt2", "refused.smt2"]);
    has(&folder.read("zqx/names.tsv"), &["\tZqxSort\n", "\t\"zqx\"\n"]);
    folder.run("check zqx/converted/slow.smt2");

    has(&hunt(&folder, "str.in_re"), &["(declare-sort a 0)", "\nfragile instance.smt2"]);

    let file = "zqx/in/slow.smt2";
    let seed = "(declare-const zqxText String)(assert (distinct zqxText \"zqx\"))(check-sat)";
    folder.write("zqx/zqx-seeds/zqx.smt2", seed);
    let search =
        "--variant no-coverage --pop 2 --generations 0 --observe-limit 50ms --no-hunt --seed 1";
    let others = [
        format!("triage {file} {pair} --budget 1s --out zqx/stopped"),
        format!("fuzz --seeds zqx/zqx-seeds {pair} {search} --no-triage --out zqx/run"),
        "mark zqx/compared/triage 1 --wont-fix meant --decisions zqx/marks.toml".to_owned(),
        "status zqx/run".to_owned(),
        "report zqx/run --out zqx/report".to_owned(),
        format!("explain {file} {pair} --budget 1s --out zqx/explained"),
        format!("matrix {file} --solver zqx/z3 --solver z3@5.4.2 --limit {limit} --out zqx/matrix"),
        format!("reduce {file} --keep 'script:grep -q in_re' --out zqx/reduced.smt2"),
        format!("regress {file} --target z3@5.4.2 --junit zqx/junit.xml"),
        format!("bisect {file} --good z3@5.4.2 --bad z3@5.5.0 --limit {limit}"),
        format!("evaluate {file} {pair} --no-coverage"),
        format!("similarity {file} {file} --target z3@5.4.2"),
        format!("mutate typefuzz {file} --out zqx/mutants"),
        format!("eval {file} --search"),
    ];
    for line in &others {
        folder.run(line);
    }
    has(&assert_no_mark(&folder, "zqx", false), &["flamegraph.svg", "matrix.svg", "scatter.svg"]);

    let first = ["compare", "export", "convert", "check", "hunt"];
    let help = folder.run("--help");
    let names = help.lines().filter_map(|it| it.strip_prefix("  ")?.split_once("  "));
    for (name, _) in names.filter(|it| it.0.starts_with(char::is_alphabetic) && !it.0.contains(' '))
    {
        let has_run = first.contains(&name) || others.iter().any(|it| it.starts_with(name));
        assert!(has_run || TAKE_NO_SCRIPT.contains(&name), "{name} was not run");
    }
}

/// The page of a finding that is not reduced, on a solver that crashes at this word.
fn hunt(folder: &Folder, word: &str) -> String {
    folder.write("zqx/zqx-seed.smt2", format!("{HEAD}{SLOW}"));
    let does = format!("if grep -q {word} \"$1\"; then kill -SEGV $$; fi\necho unknown");
    folder.write("profiles.toml", solver_that(&folder.path("zqx"), "fragile", &does));

    folder.run(
        "hunt --strategy none --seeds zqx/zqx-seed.smt2 --profiles profiles.toml --solver fragile \
         --minimise none --out zqx/hunted",
    );
    has(&assert_no_mark(folder, "zqx/hunted", false), &["finding.md"]);
    folder.read("zqx/hunted/findings/001/finding.md")
}

#[test]
fn a_night_knows_that_an_earlier_one_had_seeds() {
    let folder = Folder::new("(declare-const zqx Int)(assert (> zqx 0))(check-sat)", &["z3@5.4.2"]);
    let fuzz = "fuzz --target z3@5.4.2 --reference z3@5.4.2 --variant no-coverage \
                --limit 100ms --observe-limit 50ms --evaluations 1 --no-confirm --no-hunt";

    folder.run(&format!("{fuzz} --seeds a.smt2 --out first"));
    for (known, out) in [("first", "second"), ("second", "third")] {
        folder.run(&format!("{fuzz} --known {known} --out {out}"));
        has(&folder.read(&format!("{out}/earlier.json")), &["\"had_seeds\": true"]);
    }
}

#[test]
fn a_finding_that_needs_the_users_words_has_no_script_and_says_so() {
    let page = hunt(&Folder::new("", &[]), "zqxText");
    assert!(page.contains("The script is left out") && !page.contains("```"), "{page}");
}

#[test]
fn the_issue_of_a_defect_that_needs_the_users_words_has_no_script_and_says_so() {
    let folder =
        Folder::new("(declare-const p Bool)(assert (! p :named zqxLabel))(check-sat)", &[]);
    let does = "if grep -q zqxLabel \"$1\"; then echo unknown; else echo sat; fi";
    let solvers = [("picky", does), ("sure", "echo sat")];
    let profiles = solvers.map(|(name, does)| solver_that(&folder.path(""), name, does));
    folder.write("profiles.toml", profiles.concat());

    folder
        .run("triage a.smt2 --profiles profiles.toml --target picky --reference sure --no-explain");
    has(&assert_no_mark(&folder, "triaged", false), &["issue.md"]);
    has(&folder.read("triaged/clusters/001/issue.md"), &["did not show with others"]);
}

#[test]
fn a_finding_keeps_only_the_values_that_it_needs_and_names_them() {
    let script = "(declare-const x Int)(declare-const s String)\
        (assert (or (= (mod x 5105105105105100) 19840229) (= s \"10.1.0.1\")))(check-sat)";
    let folder = Folder::new(script, &["z3@5.4.2"]);
    let does = "grep -q '(mod .*10.1.0.1' \"$1\" && kill -SEGV $$; echo sat";
    folder.write("own.toml", solver_that(&folder.path(""), "fragile", does));

    let said = folder.run(
        "hunt --seeds a.smt2 --strategy none --solver fragile --profiles own.toml \
         --minimise none --out hunt",
    );
    has(&said, &["keeps these values, which its defect may need: \"10.1.0.1\"\n"]);
    let page = folder.read("hunt/findings/001/finding.md");
    assert!(
        page.contains("10.1.0.1") && !page.contains("5105") && !page.contains("1984"),
        "{page}"
    );

    let said = folder.run("convert --anonymise a.smt2");
    has(&said, &["these values stay, because answers depend on them: 5105105105105100, 19840229"]);
    assert!(!said.contains("10.1.0.1"), "{said}");
}
