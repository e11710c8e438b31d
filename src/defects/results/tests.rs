use tempfile::TempDir;

use super::*;

fn folder_with(files: &[&str]) -> TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    for name in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a folder");
        fs::write(path, "(check-sat)\n").expect("a file");
    }
    folder
}

/// Each part as its kind and its path below `root`.
fn shown(parts: anyhow::Result<Vec<Part>>, root: &Path) -> Vec<String> {
    let show = |it: Part| {
        format!("{:?} {}", it.kind, it.path.strip_prefix(root).expect("below it").display())
    };
    parts.expect("readable").into_iter().map(show).collect()
}

fn names_of(script_files: anyhow::Result<Vec<ScriptFile>>) -> Vec<String> {
    script_files.expect("readable").into_iter().map(|script_file| script_file.name).collect()
}

#[test]
fn a_walk_passes_through_other_folders_and_stops_at_results() {
    let folder = folder_with(&[
        "a.smt2",
        "notes.txt",
        "compared/triage/defects.jsonl",
        "experiment/experiment.toml",
        "experiment/runs/arm/001/config.toml",
        "experiment/runs/arm/001/population/1.smt2",
        "hunt/hunt.json",
        "old/triage.json",
        "one/instance.smt2",
        "one/report.json",
    ]);
    let root = folder.path();
    let expected = [
        "File a.smt2",
        "Triage compared/triage",
        "Run experiment/runs/arm/001",
        "Hunt hunt",
        "Triage old",
        "Defect one",
    ];
    assert_eq!(shown(parts_at(root), root), expected);

    fs::write(root.join("old/format"), "mulstringfuzz 99").expect("a file");
    assert!(parts_at(root).expect_err("too new").to_string().contains("format 99"));
}

#[test]
fn a_run_has_defects_a_hunt_and_triages_that_are_views_of_its_store() {
    let folder = folder_with(&[
        "config.toml",
        "defects.jsonl",
        "candidates/002/instance.smt2",
        "defects/001/defect.json",
        "defects/001/instance.smt2",
        "hunt/hunt.json",
        "returned/001.smt2",
        "triage/triage.json",
    ]);
    let root = folder.path();
    let run = &parts_at(root).expect("a run")[0];
    assert_eq!(shown(run.contents(), root), ["Defect defects/001", "File returned/001.smt2"]);
    assert_eq!(shown(run.hunt(), root), ["Hunt hunt"]);
    assert_eq!(run.triages().expect("readable"), [root.join("triage")]);

    for record in ["defects.jsonl", "triage", "triage/triage.json"] {
        assert_eq!(whole_record(&root.join(record)), root);
    }
    assert_eq!(store_above(&root.join("triage/clusters/001/witnesses/a.smt2")), Some(root));
}

#[test]
fn a_run_has_defects_and_candidates_and_a_folder_has_scripts() {
    let folder = folder_with(&[
        "seeds/b.smt2",
        "seeds/a.smt2",
        "seeds/notes.txt",
        "seeds/c/instance.smt2",
        "reduced/z3/f00.smt2",
        "reduced/z3/f00.nearest.smt2",
        "reduced/z3/deep/f01.unfinished.smt2",
        "run/candidates/002/instance.smt2",
        "run/defects/001/instance.smt2",
        "run/defects/001/reduced.smt2",
    ]);
    let at = |name: &str| [folder.path().join(name)];
    assert_eq!(names_of(script_files_of(&at("seeds"))), ["a", "b", "c"]);
    assert_eq!(names_of(script_files_of(&at("reduced"))), ["f01.unfinished", "f00"]);
    assert_eq!(names_of(script_files_of(&at("seeds/a.smt2"))), ["a"]);
    assert!(script_files_of(&at("nothing")).is_err());

    assert_eq!(names_of(script_files_of(&at("run"))), ["001"]);
    assert_eq!(names_of(script_files_with_candidates(&at("run"))), ["001", "002"]);
    let defects = script_files_of(&at("run")).expect("a run");
    assert!(defects[0].best().ends_with("defects/001/reduced.smt2"));
    assert!(holds_defects(&at("run")[0]) && !holds_defects(&at("seeds")[0]));
}

#[test]
fn a_finding_comes_with_its_assignment() {
    let folder = folder_with(&[
        "hunt/findings/003/instance.smt2",
        "hunt/findings/003/reduced.smt2",
        "hunt/findings/003/assignment.smt2",
        "hunt/internal-errors/001.smt2",
    ]);
    for hunt in ["hunt", "hunt/findings"] {
        let found = script_files_of(&[folder.path().join(hunt)]).expect("a hunt");
        assert_eq!(found.len(), 1, "{found:?}");
        assert!(found[0].best().ends_with("003/reduced.smt2") && found[0].assignment.is_some());
    }

    for (name, has_assignment) in [("reduced.smt2", true), ("assignment.smt2", false)] {
        let path = folder.path().join("hunt/findings/003").join(name);
        let found = script_files_of(&[path]).expect("a file");
        assert_eq!(found[0].assignment.is_some(), has_assignment, "{found:?}");
    }
}

#[test]
fn two_of_one_name_are_called_by_their_paths() {
    let folder = folder_with(&["one/a.smt2", "two/a.smt2", "two/b.smt2"]);
    let names = names_of(script_files_of(&["one", "two"].map(|name| folder.path().join(name))));
    assert!(names[0].ends_with("one/a.smt2") && names[1].ends_with("two/a.smt2"), "{names:?}");
    assert_eq!(names[2], "b");
}
