//! A triage widens a bit-vector formula that the target answers soon after the limit.
//!
//! The target is a shell script that watches its own CPU time, so the test does not depend on the
//! machine's speed.

use std::fs;

use assert_cmd::Command;

use crate::support::installed;
use crate::support::shell_solver;

/// Answers one remainder after 0.8 s of CPU time at 4 bits and never at more, and anything else at
/// once.
const TARGET: &str = r#"grep -qF '(assert (= (bvurem a b) a))' "$1" || { echo sat; exit; }
grep -qF '(_ BitVec 4)' "$1" || while :; do :; done
while read -r stat </proc/$$/stat && set -- $stat && [ $((${14} + ${15})) -lt 80 ]; do :; done
echo sat"#;

const SCRIPT: &str = "(set-logic QF_BV)(declare-fun a () (_ BitVec 4))\
                      (declare-fun b () (_ BitVec 4))(assert (= (bvurem a b) a))(check-sat)";

#[test]
fn the_wider_formula_is_confirmed_and_reported() {
    installed::solver("yices");
    let folder = tempfile::tempdir().expect("a folder");
    let at = folder.path();
    fs::write(at.join("own.toml"), shell_solver::solver_that(at, "slow", TARGET)).expect("a file");
    let line = "triage - --profiles own.toml --target slow --reference yices --limit 500ms \
                --confirm-limit 1s --no-explain -o out";
    let mut program = Command::cargo_bin("mulstringfuzz").expect("the program");
    program.args(line.split(' ')).current_dir(at).write_stdin(SCRIPT).assert().success();
    let read = |name: &str| fs::read_to_string(at.join("out").join(name)).expect(name);
    assert!(read("triage.md").contains(": 1 confirmed"), "{}", read("triage.md"));
    for file in ["clusters/001/reduced.smt2", "clusters/001/issue.md"] {
        assert!(read(file).contains("(declare-fun a () (_ BitVec 8))"), "{}", read(file));
    }
}
