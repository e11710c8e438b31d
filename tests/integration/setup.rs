//! `setup` and built-in experiments on a machine that has nothing else of ours.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use crate::support::shell_solver::write_executable;

/// The program in `folder`, with an empty cache there, and with `folder/bin` as its whole `PATH`.
fn run(folder: &Path, words: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
    command.args(words.split_whitespace()).current_dir(folder).env_remove("CXX");
    command.env("MULSTRINGFUZZ_CACHE", folder.join("cache")).env("PATH", folder.join("bin"));
    command.output().expect("the program starts")
}

fn program(folder: &Path, name: &str, script: &str) {
    let path = folder.join("bin").join(name);
    fs::create_dir_all(folder.join("bin")).expect("a folder");
    write_executable(&path, &format!("#!/bin/sh\n{script}\n"));
}

#[test]
fn one_command_installs_all_that_is_missing_and_nothing_is_downloaded_before() {
    let folder = tempfile::tempdir().expect("a folder");
    let refusal = || {
        let ended = run(folder.path(), "setup");
        assert_eq!(ended.status.code(), Some(3));
        assert!(!folder.path().join("cache/unfinished").exists(), "a download began");
        String::from_utf8(ended.stderr).expect("text")
    };
    insta::assert_snapshot!(
        refusal(),
        @"error: missing software (g++ of GCC 12 to 16; python3 with pip; ar; make) is needed to set up z3str3, cvc4, z3@5.5.0, z3str3-gcov; on Debian or Ubuntu, run as root: apt-get install g++ python3 python3-pip binutils make"
    );
    for name in ["python3", "ar", "make"] {
        program(folder.path(), name, "");
    }
    program(folder.path(), "g++", "echo '#define __GNUC__ 11'");
    let said = refusal();
    assert!(said.contains("yours is 11") && said.ends_with("apt-get install g++-12\n"), "{said}");
}

#[test]
fn a_built_in_experiment_needs_no_clone() {
    let folder = tempfile::tempdir().expect("a folder");
    // A folder of the user's does not hide it. Its runs fail here, for want of solvers.
    fs::create_dir(folder.path().join("storm")).expect("a folder");
    for name in ["table1", "storm"] {
        run(folder.path(), &format!("experiment run {name} --scale smoke"));
        assert!(folder.path().join(format!("runs/{name}-smoke/experiment.toml")).is_file());
        assert!(run(folder.path(), &format!("experiment status {name}")).status.success());
    }
    let plan =
        fs::read_to_string(folder.path().join("runs/storm-smoke/experiment.toml")).expect("a plan");
    let seed = folder.path().join("cache/experiments/storm/cut.smt2");
    assert!(seed.is_file() && plan.contains(&seed.display().to_string()), "{plan}");
    let without = run(folder.path(), "experiment run table1 --scale smoke");
    let said = String::from_utf8_lossy(&without.stderr);
    assert!(
        without.status.code() == Some(3)
            && said.contains("setup \"cvc4")
            && said.contains("z3str3"),
        "{said}"
    );
    let unknown = run(folder.path(), "experiment run table2");
    assert!(
        unknown.status.code() == Some(2)
            && String::from_utf8_lossy(&unknown.stderr).contains("table1, ")
    );
}
