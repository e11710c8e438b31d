//! A solver writes only to its scratch folder, whatever its script or its wrapper asks for.

use std::fs;
use std::net::TcpListener;

use msf_solvers::solver::process::{Interrupt, Limits, describe_missing_confinement};

use crate::support::folder::{Folder, has};
use crate::support::installed::solver;
use crate::support::shell_solver::write_executable;

const Z3: &str = "z3@5.5.0";
const CVC5: &str = "cvc5@1.5.0";
const QUERY: &str = "(declare-const x (_ BitVec 8))\n(declare-const y (_ BitVec 8))\n\
                     (assert (= (bvmul x y) #x07))\n(assert (bvugt x #x01))\n(check-sat)\n";
const NOTES: &str = "my notes\n";

/// A folder with `notes.txt`, and that file's path.
fn folder_with_notes() -> (Folder, String) {
    let folder = Folder::new(QUERY, &[Z3, CVC5]);
    folder.write("notes.txt", NOTES);
    let notes = folder.path("notes.txt").display().to_string();
    (folder, notes)
}

/// Writes `z3`, which does this before it becomes Z3, and `own.toml`, which calls it `wrapped`.
fn wrap(folder: &Folder, does: &str, writable: &str) {
    let z3 = solver(Z3).executable;
    let wrapper = format!(
        "#!/bin/sh -e\n[ \"$1\" = --version ] || {{ {does}; }}\nexec '{}' \"$@\"\n",
        z3.display()
    );
    write_executable(&folder.path("z3"), &wrapper);

    let profile = format!(
        "[[solver]]\nname = \"wrapped\"\nlike = \"{Z3}\"\nprobe = [\"--version\"]\n\
         source = {{ kind = \"path\", path = \"./z3\" }}\nwritable = [{writable}]\n"
    );
    folder.write("own.toml", profile);
}

#[test]
fn options_that_name_a_path_are_left_out_even_for_an_unconfined_solver() {
    let (folder, notes) = folder_with_notes();
    // As on a kernel without Landlock.
    let unconfine =
        |name| format!("[[solver]]\nname = \"{name}\"\nlike = \"{name}\"\nwritable = [\"/\"]\n");
    folder.write("own.toml", unconfine("z3") + &unconfine("cvc5"));
    let tactic = format!(
        "(check-sat-using (then simplify bit-blast (using-params sat :drat.file \"{notes}\")))"
    );

    for script in [
        format!("(set-option :sat.drat.file \"{notes}\"){QUERY}"),
        format!("(set-option :trace_file_name \"{notes}\")(set-option :trace true){QUERY}"),
        format!(
            "(set-option :solver.proof.log {notes})(set-option :tactic.default_tactic smt){QUERY}"
        ),
        format!("(set-option :out \"{notes}\"){QUERY}"),
        QUERY.replace("(check-sat)", &tactic),
    ] {
        folder.write("a.smt2", format!("(set-info :status sat){script}"));
        for target in [Z3, CVC5] {
            let said = folder.run(&format!("regress a.smt2 --target {target} --profiles own.toml"));
            has(&said, &["passes 1 of 1", "runs without the options that name a path: :"]);
            assert_eq!(folder.read("notes.txt"), NOTES, "{target}: {script}");
        }
    }
}

#[test]
fn neither_a_new_process_nor_a_child_of_a_fork_server_writes_outside() {
    let (folder, notes) = folder_with_notes();
    let interrupt = Interrupt::new();

    for name in [Z3, CVC5] {
        let plain = solver(name);
        let served = plain.for_screening(&interrupt);
        assert!(served.is_served(), "{name}");

        for solver in [plain, served] {
            // As text, the option passes by the rule that would leave it out.
            let can_write = |file: &str| {
                let text = format!("(set-option :regular-output-channel \"{file}\")\n{QUERY}");
                let (_, run) = solver.solve(&text, &Limits::cpu(20.0), &interrupt).expect("a run");
                !run.stdout_text().contains("(error")
            };

            // The third run starts a server, and later ones reuse its child.
            for _ in 0..5 {
                assert!(can_write("inside.txt"), "{name}");
                assert!(!can_write(&notes), "{name}");
                assert_eq!(folder.read("notes.txt"), NOTES, "{name}");
            }
        }
    }
}

#[test]
fn a_wrapper_has_its_temporary_files_and_its_streams_but_changes_no_other_file() {
    let (folder, notes) = folder_with_notes();
    let allowed = "d=$(mktemp -d); mkdir $d/a; echo >$d/a/b; mv $d/a/b $d/c; rm -r $d; \
                   echo >/dev/null; : >/dev/stderr";
    let refused = format!(
        "(echo >>{notes} || true >{notes} || rm -f {notes} || mv {notes} . || ln {notes} . || \
         mkdir {notes}.d || true) 2>/dev/null"
    );
    wrap(&folder, &format!("{allowed}; {refused}"), "");

    has(&folder.run("regress a.smt2 --target ./z3"), &["passes 1 of 1"]);
    assert_eq!(folder.read("notes.txt"), NOTES);
    assert!(!folder.path("notes.txt.d").exists());
}

#[test]
fn a_wrapper_is_told_how_its_profile_allows_a_further_folder() {
    let folder = Folder::new(QUERY, &[Z3]);
    let logs = format!("echo ran >>{}", folder.path("logs/runs").display());
    let regress = "regress a.smt2 --target wrapped --profiles own.toml";

    wrap(&folder, &logs, "\"logs\"");
    let said = folder.command(regress).output().expect("the program starts");
    has(&String::from_utf8_lossy(&said.stderr), &["own.toml:1", "logs in `writable` is no folder"]);

    fs::create_dir(folder.path("logs")).expect("a folder");
    has(&folder.run(regress), &["passes 1 of 1"]);
    has(&folder.read("logs/runs"), &["ran"]);

    wrap(&folder, &logs, "");
    has(&folder.ends(3, regress), &["writable = [\"FOLDER\"]"]);
}

#[test]
fn a_solver_reaches_the_network_only_if_its_profile_allows_that_or_the_user_is_told() {
    let folder = Folder::new(QUERY, &[Z3]);
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    listener.set_nonblocking(true).expect("a socket");
    let port = listener.local_addr().expect("an address").port();
    let regress = "regress a.smt2 --target wrapped --profiles own.toml";

    wrap(&folder, &format!("bash -c ': >/dev/tcp/127.0.0.1/{port}' 2>/dev/null || true"), "");
    let said = folder.run(regress);
    match describe_missing_confinement() {
        None => assert!(listener.accept().is_err() && !said.contains("Landlock"), "{said}"),
        Some(missing) => assert_eq!(said.matches(missing).count(), 1, "{said}"),
    }

    folder.write("own.toml", folder.read("own.toml") + "network = true\n");
    folder.run(regress);
    assert!(listener.accept().is_ok());
}
