//! The folders of a run follow its store.

use msf_support::storage::read_json;
use std::collections::BTreeMap;
use std::path::PathBuf;

use super::*;
use crate::defects::growth::Growing;
use crate::defects::reports::candidate::{DefectRecord, DefectState, SearchResult, SearchRun};
use crate::defects::store::views::{RunFolders, Tally};
use msf_smt::template::Template;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;

/// A search's candidate, on which each solver has taken a second.
pub(super) fn candidate(id: u32, atom: &str) -> Candidate {
    let timed = Timed::new(Answer::Timeout, 1.0);
    let [target, reference] = ["slow", "quick"].map(|name| SearchRun::of(name, &timed));
    let search =
        SearchResult { generation: 0, limit_seconds: 1.0, target, reference, imported: None };
    Candidate {
        is_generated: true,
        bred_as: (id, String::new()),
        script: Stored(script(atom)),
        text: script(atom).print(),
        search,
        origin: Origin::Input,
        place: None,
    }
}

/// A run whose evaluations of these scripts ended in this order.
fn run(root: &Path, found: &[(u32, &str)]) -> (Store, RunFolders) {
    let (mut store, mut folders) = (empty(root), RunFolders::new(root));
    for &(id, atom) in found {
        folders.add(&mut store, candidate(id, atom), None).expect("writable");
    }
    (store, folders)
}

#[test]
fn an_unconfirmed_template_becomes_a_candidate_of_the_next_night_and_no_seed() {
    let root = tempfile::tempdir().expect("a folder");
    let (template, size) = Template::find_in(&script("(> n 5000)")).remove(0);
    let growing = Growing { template, size, ..Growing::default() };

    let mut first = empty(root.path());
    let candidate = Candidate { origin: Origin::Template, ..candidate(1, "(> n 5000)") };
    let form = Form::of_template(growing.clone());
    RunFolders::new(root.path()).add(&mut first, candidate, Some(form)).expect("writable");
    first.group();
    assert_eq!(import::unconfirmed(&first, &import::Standing::default()), []);

    let mut second = of(&[]);
    import::unconfirmed_templates(&mut second, &first, &import::Standing::default());
    assert_eq!(second.entries.iter().map(Entry::growing).collect::<Vec<_>>(), [Some(&growing)]);
}

/// A run whose third candidate has two causes.
fn with_two_defects(root: &Path) -> (Store, RunFolders) {
    let (mut store, mut folders) = run(root, &[(10, PRODUCT), (11, ATOMS[5]), (12, BOTH)]);
    let part = store.add(Found { part_of: Some(2), ..store.entries[2].found.clone() });
    for (id, atom) in [(2, AT), (part, NUMBER)] {
        reduce_to(&mut store, id, atom);
        confirm(&mut store, id);
    }
    folders.update(&mut store).expect("writable");
    (store, folders)
}

/// The numbered folders of a run.
fn numbered(root: &Path) -> impl Iterator<Item = PathBuf> {
    let folders = ["defects", "candidates"].map(|name| fs::read_dir(root.join(name)));
    folders.into_iter().flatten().flatten().map(|entry| entry.expect("an entry").path())
}

/// The number and the script's number of each folder, and whether it is a defect's.
fn listed(root: &Path) -> Vec<(u32, u32, bool)> {
    let records = numbered(root)
        .filter_map(|it| read_json::<DefectRecord>(&it.join("defect.json")).expect("readable"));
    let mut listed: Vec<_> =
        records.map(|it| (it.number, it.id, it.state == DefectState::Confirmed)).collect();
    listed.sort_unstable();
    listed
}

/// The text of each file in those folders.
fn contents(root: &Path) -> BTreeMap<PathBuf, String> {
    let files = numbered(root)
        .flat_map(|it| fs::read_dir(it).expect("a folder"))
        .map(|it| it.expect("an entry").path());
    files
        .filter(|it| it.is_file())
        .map(|it| (it.clone(), fs::read_to_string(it).expect("a text")))
        .collect()
}

fn reopened(root: &Path) -> Store {
    crate::migrations::read_store(root, empty(root).setting()).expect("readable")
}

const TWO_DEFECTS: [(u32, u32, bool); 4] =
    [(1, 12, true), (2, 12, true), (4, 10, false), (5, 11, false)];

#[test]
fn defects_get_the_lowest_numbers_of_a_run_and_no_candidate_is_lost() {
    let root = tempfile::tempdir().expect("a folder");
    let (store, folders) = with_two_defects(root.path());
    assert_eq!(listed(root.path()), TWO_DEFECTS);
    assert_eq!(folders.tally(), Some(Tally { defects: 2, candidates: 2, ..Tally::default() }));
    let reduced = fs::read_to_string(root.path().join("defects/002/reduced.smt2"));
    assert!(reduced.expect("a script").contains(NUMBER));
    assert_eq!(List::of(&reopened(root.path()), None).json(), List::of(&store, None).json());
}

#[test]
fn the_entries_do_not_depend_on_the_order_in_which_evaluations_end() {
    let root = tempfile::tempdir().expect("a folder");
    let (store, _) = run(root.path(), &[(7, AT), (3, NUMBER), (7, AT), (5, PRODUCT)]);
    assert_eq!(listed(root.path()), [(1, 7, false), (2, 3, false), (3, 5, false)]);
    for store in [store, reopened(root.path())] {
        let names: Vec<&str> = store.entries().iter().map(|it| it.found.name.as_str()).collect();
        assert_eq!(names, ["002", "003", "001"]);
    }
}

#[test]
fn folders_move_with_their_scripts_when_a_better_one_is_confirmed() {
    let root = tempfile::tempdir().expect("a folder");
    let root = root.path();
    let (mut store, mut folders) = run(root, &[(1, BOTH), (2, AT)]);
    for number in [1, 2] {
        fs::write(root.join(format!("candidates/00{number}/note")), number.to_string())
            .expect("writable");
    }
    for (id, atom) in [(0, BOTH), (1, AT)] {
        reduce_to(&mut store, id, atom);
        confirm(&mut store, id);
        folders.update(&mut store).expect("writable");
    }
    assert_eq!(listed(root), [(1, 2, true), (3, 1, false)]);
    let notes = ["candidates/003", "defects/001"]
        .map(|it| fs::read_to_string(root.join(it).join("note")).expect(it));
    assert_eq!(notes, ["1", "2"]);
    assert!(!root.join("candidates/003/report.json").exists());
}

#[test]
fn folders_are_only_output() {
    let root = tempfile::tempdir().expect("a folder");
    let root = root.path();
    with_two_defects(root);
    let whole = contents(root);
    fs::remove_dir_all(root.join("defects")).expect("removable");
    fs::rename(root.join("candidates/004"), root.join("candidates/003")).expect("movable");
    fs::write(root.join("candidates/005/defect.json"), "{").expect("writable");
    fs::create_dir(root.join("candidates/900")).expect("writable");
    RunFolders::new(root).update_candidates(&mut reopened(root)).expect("writable");
    assert_eq!(contents(root), whole);
    assert!(root.join("candidates/900").is_dir(), "a user's folder stays");
}

#[test]
fn a_run_that_has_lost_its_store_keeps_its_folders() {
    let root = tempfile::tempdir().expect("a folder");
    with_two_defects(root.path());
    fs::remove_file(root.path().join("defects.jsonl")).expect("removable");
    RunFolders::new(root.path()).update(&mut reopened(root.path())).expect("writable");
    assert_eq!(listed(root.path()), TWO_DEFECTS);
}

#[test]
fn a_store_that_lacks_what_its_folders_show_is_refused_but_a_torn_line_is_not() {
    let root = tempfile::tempdir().expect("a folder");
    with_two_defects(root.path());
    let file = root.path().join("defects.jsonl");
    let whole = fs::read_to_string(&file).expect("the store");

    for length in (0..whole.len()).step_by(101) {
        fs::write(&file, &whole.as_bytes()[..length]).expect("writable");
        let told = Store::read(root.path()).expect_err("a loss").to_string();
        assert!(told.contains("no record left") || told.contains("with defects/001"), "{told}");
    }

    fs::write(&file, whole + "{\"fact\":[0,").expect("writable");
    assert_eq!(reopened(root.path()).defects().count(), 2);
}

#[test]
fn a_store_that_lacks_a_candidate_is_refused_but_a_users_copy_is_none() {
    let root = tempfile::tempdir().expect("a folder");
    let root = root.path();
    let (mut store, mut folders) = run(root, &[(1, AT)]);
    let earlier = fs::read(root.join("defects.jsonl")).expect("the store");
    folders.add(&mut store, candidate(2, NUMBER), None).expect("writable");

    fs::write(root.join("defects.jsonl"), earlier).expect("writable");
    let told = Store::read(root).expect_err("a loss").to_string();
    assert!(told.contains("1 folder, beginning with candidates/002"), "{told}");

    fs::rename(root.join("candidates/002"), root.join("candidates/900")).expect("movable");
    assert!(Store::read(root).is_ok());
}

#[test]
fn a_users_files_outlast_the_folder_that_they_are_in() {
    let root = tempfile::tempdir().expect("a folder");
    let root = root.path();
    with_two_defects(root);
    for folder in ["candidates/003", "defects/001/witnesses"] {
        fs::create_dir_all(root.join(folder)).expect("writable");
        fs::write(root.join(folder).join("note"), "mine").expect("writable");
    }

    RunFolders::new(root).update(&mut reopened(root)).expect("writable");
    assert_eq!(listed(root), TWO_DEFECTS);
    assert!(root.join("set-aside/candidates-1/003/note").is_file());
    assert!(root.join("defects/001/witnesses/note").is_file());
}

#[test]
fn a_candidate_says_what_became_of_it() {
    let root = tempfile::tempdir().expect("a folder");
    let (mut store, mut folders) = run(root.path(), &[(1, AT)]);
    let report =
        || fs::read_to_string(root.path().join("candidates/001/report.md")).expect("a report");
    assert!(report().contains("Not confirmed yet."), "{}", report());
    store.note(0, Fact::Dismissed(Dismissal::Answered));
    folders.update_candidates(&mut store).expect("writable");
    assert!(report().contains("Not confirmed: not slow at the whole limit."), "{}", report());
    assert_eq!(folders.tally(), Some(Tally { refuted: 1, ..Tally::default() }));
}
