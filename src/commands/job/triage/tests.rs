use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use super::*;
use crate::defects::reports::{DefectReport, Dropped};
use crate::defects::store::views::LIST;

fn triaged(
    args: &TriageRequest,
    user: &Interrupt,
    deadline: Option<Instant>,
) -> anyhow::Result<List> {
    Ok(super::triaged(args, None, user, &Given { deadline, ..Given::default() })?.0)
}

/// A profile of a solver that is this shell script.
fn solver(folder: &Path, name: &str, does: &str) -> String {
    let program = folder.join(name);
    let version = "if [ \"$1\" = --version ]; then echo Mine 1.2.3; exit; fi";
    // What it is asked before a triage.
    let probed = "if grep -q 'distinct x x' \"$1\"; then echo unsat; exit; fi\n\
                  if grep -q '^(assert (= x \"a\"))$' \"$1\"; then echo sat; exit; fi";
    let text = format!("#!/bin/sh\n{version}\n{probed}\n{does}\n");
    fs::write(&program, text).expect("a file");
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).expect("an executable");
    format!(
        "[[solver]]\nname = \"{name}\"\nversion = \"1.2\"\n\
         source = {{ kind = \"path\", path = \"{}\" }}\nprobe = [\"--version\"]\n\
         dialect = \"smtlib-2.6\"\n",
        program.display()
    )
}

/// Arguments for three scripts, of a target that never ends and a reference that answers at once.
fn endless(folder: &Path) -> TriageRequest {
    let input = folder.join("in");
    fs::create_dir(&input).expect("a folder");
    for name in ["a", "b", "c"] {
        let text = format!(
            "(declare-fun x () String)\n(assert (= (str.len x) (str.indexof x \"{name}\" 0)))\n"
        );
        fs::write(input.join(format!("{name}.smt2")), text + "(check-sat)\n").expect("a file");
    }
    let profiles = folder.join("own.toml");
    let solvers =
        [solver(folder, "endless", "while :; do :; done"), solver(folder, "ready", "echo sat")];
    fs::write(&profiles, solvers.concat()).expect("a file");
    TriageRequest {
        inputs: vec![input],
        out: folder.join("out"),
        target: "endless".parse().expect("a solver"),
        reference: "ready".parse().expect("a solver"),
        also: Vec::new(),
        limit: Duration::from_mins(10),
        confirm_limit: None,
        budget: None,
        known: Vec::new(),
        no_explain: true,
        jobs: NonZeroUsize::MIN,
        profiles: Some(profiles),
        extent: Extent::Reports,
    }
}

#[test]
fn the_deadline_stops_solvers_at_once_and_what_there_is_is_written() {
    let folder = tempfile::tempdir().expect("a folder");
    let args = endless(folder.path());
    let user = Interrupt::new();
    let begun = Instant::now();
    let triage = triaged(&args, &user, Some(begun + Duration::from_millis(200))).expect("a result");
    assert!(begun.elapsed() < Duration::from_mins(1), "no run of ten minutes was waited for");
    assert!(!user.is_set() && triage.stopped == Some(Stopped::Budget));
    assert_eq!((triage.defects.len(), triage.dropped.len()), (0, 3));
    let list = fs::read_to_string(args.out.join(LIST)).expect("the list");
    assert!(list.contains("- 3 more without a result: the budget was used up"), "{list}");
    let json = fs::read_to_string(args.out.join("triage.json")).expect("the list for programs");
    assert!(json.contains("\"stopped\": \"budget\""), "{json}");
}

#[test]
fn an_interrupt_of_the_user_is_told_from_a_deadline() {
    let folder = tempfile::tempdir().expect("a folder");
    let args = endless(folder.path());
    let user = Interrupt::new();
    user.set();
    let triage =
        triaged(&args, &user, Some(Instant::now() + Duration::from_mins(10))).expect("a result");
    assert_eq!(triage.stopped, Some(Stopped::Interrupted));
    assert!(triage.markdown().contains("- 3 more without a result: the triage was interrupted"));
}

/// Arguments for two scripts that are slow for different reasons, and for one that is not slow.
fn two_defects(folder: &Path) -> TriageRequest {
    let args = endless(folder);
    let input = &args.inputs[0];
    for name in ["a", "b", "c"] {
        fs::remove_file(input.join(format!("{name}.smt2"))).expect("a file");
    }
    let script =
        |formula: &str| format!("(declare-fun x () String)\n(assert {formula})\n(check-sat)\n");
    fs::write(input.join("length.smt2"), script("(= (str.len x) 5)")).expect("a file");
    fs::write(input.join("suffix.smt2"), script("(str.suffixof x \"b\")")).expect("a file");
    fs::write(input.join("quick.smt2"), script("(str.prefixof x \"b\")")).expect("a file");
    let slow = "if grep -q 'str.len\\|str.suffixof' \"$1\"; then echo 'out of memory'; exit 1; \
                fi; echo sat";
    let profiles = args.profiles.as_ref().expect("profiles");
    let solvers = [solver(folder, "endless", slow), solver(folder, "ready", "echo sat")];
    fs::write(profiles, solvers.concat()).expect("a file");
    TriageRequest {
        limit: Duration::from_secs(5),
        confirm_limit: Some(Duration::from_secs(5)),
        ..args
    }
}

#[test]
fn what_an_earlier_triage_found_out_stands_where_the_next_is_stopped() {
    let folder = tempfile::tempdir().expect("a folder");
    let args = two_defects(folder.path());
    let user = Interrupt::new();
    let whole = triaged(&args, &user, None).expect("a result");
    let labels = |triage: &List| -> Vec<(String, bool, bool)> {
        let of = |defect: &DefectReport| {
            (defect.script.clone(), defect.confirmed.is_some(), defect.not_confirmed.is_some())
        };
        triage.defects.iter().map(of).collect()
    };
    assert!(whole.stopped.is_none() && whole.defects.len() == 2, "{}", whole.markdown());
    assert!(
        labels(&whole).iter().all(|(_, confirmed, refused)| confirmed | refused),
        "{:?}",
        labels(&whole)
    );
    let report = |number: usize| {
        fs::read_to_string(args.out.join(format!("clusters/{number:03}/report.md")))
    };
    let before = [1, 2].map(|number| report(number).expect("a report"));
    let again = triaged(&args, &user, Some(Instant::now())).expect("a result");
    assert_eq!((labels(&again), again.solver_seconds), (labels(&whole), whole.solver_seconds));
    assert_eq!([1, 2].map(|number| report(number).expect("a report")), before);
    assert_eq!((again.dropped.len(), &again.dropped), (1, &whole.dropped));
    // Under another limit something else is slow.
    let other = TriageRequest { limit: Duration::from_secs(6), confirm_limit: None, ..args };
    let stopped = triaged(&other, &user, Some(Instant::now())).expect("a result");
    assert_eq!((stopped.taken_over, stopped.dropped.len()), (0, 3), "{}", stopped.markdown());
}

#[test]
fn a_cause_is_known_by_its_triage_its_folder_its_reduced_script_or_any_script() {
    let folder = tempfile::tempdir().expect("a folder");
    let args = two_defects(folder.path());
    let first = triaged(&args, &Interrupt::new(), None).expect("a result");
    let number =
        first.defects.iter().find(|it| it.members[0].name == "suffix").expect("a defect").number;
    let (cluster, other) =
        (args.out.join(format!("clusters/{number:03}")), folder.path().join("other.smt2"));
    fs::write(&other, "(declare-fun y () String)(assert (not (str.suffixof \"cd\" y)))(check-sat)")
        .expect("a file");
    let named =
        [(args.out.clone(), 0), (cluster.join("reduced.smt2"), 1), (cluster, 1), (other, 1)];
    for (known, left) in named {
        let args =
            TriageRequest { known: vec![known], out: folder.path().join("again"), ..args.clone() };
        let again = triaged(&args, &Interrupt::new(), None).expect("a result");
        let is_known =
            |it: &Dropped| it.name == "suffix" && it.reason.to_string().contains("known");
        assert!(
            again.defects.len() == left && again.dropped.iter().any(is_known),
            "{:?}: {}",
            args.known,
            again.markdown()
        );
    }
}

#[test]
fn nothing_is_taken_over_from_another_build_of_the_target() {
    let folder = tempfile::tempdir().expect("a folder");
    let args = two_defects(folder.path());
    assert_eq!(triaged(&args, &Interrupt::new(), None).expect("a result").defects.len(), 2);
    solver(folder.path(), "endless", "echo sat");
    assert!(triaged(&args, &Interrupt::new(), None).expect("a result").defects.is_empty());
    assert!(!args.out.join("clusters/001").exists());
}
