//! What is learned of defects is kept out of what is bred, and is replayed and resumed like
//! everything else.

use crate::defects::known::{self, Pattern};
use crate::engine_tests::scripted::{
    Options, assert_same_results, config, read, replay, resume, run,
};
use crate::engine_tests::teacher::{CULPRITS, Teacher};
use crate::fuzzing::record::read_lessons;
use msf_support::storage::names;
use std::path::Path;
use std::sync::atomic::Ordering;

const LEARNING: &str = "population = 12\nlearn = true\nseed = 3\n";

fn patterns(root: &Path) -> Vec<Pattern> {
    let lessons = read_lessons(root).expect("lessons");
    lessons
        .iter()
        .filter_map(|lesson| lesson.pattern.as_ref())
        .flat_map(|text| known::read(text, "known").unwrap())
        .collect()
}

#[test]
fn what_is_costly_is_taken_out_of_what_is_bred_and_a_replay_knows_it_too() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    let teacher = Teacher::default();
    let options = || Options { learn: Some(&teacher), ..Options::default() };
    let report =
        run(&path("run"), &config(&format!("{LEARNING}generations = 10")), &options()).unwrap();
    let known = patterns(&path("run"));
    assert!(known.len() >= 2, "{}", read(&path("run"), names::KNOWN));
    assert_eq!(report.summary.learned_patterns, known.len() as u64);
    let evaluations = read(&path("run"), names::EVALUATIONS);
    assert!(evaluations.contains(",neutralise,"), "{evaluations}");
    let lessons = teacher.lessons.load(Ordering::Relaxed);
    for jobs in [1, 2] {
        let out = path(&format!("replay{jobs}"));
        replay(&path("run"), &out, &Options { jobs, ..options() }).unwrap();
        assert_same_results(&path("run"), &out);
    }
    replay(&path("replay1"), &path("again"), &options()).unwrap();
    assert_same_results(&path("run"), &path("again"));
    assert_eq!(teacher.lessons.load(Ordering::Relaxed), lessons, "a replay asks nobody");
}

#[test]
fn a_run_that_is_resumed_goes_on_with_what_it_knows() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    let teacher = Teacher::default();
    let options = || Options { learn: Some(&teacher), ..Options::default() };
    run(&path("whole"), &config(&format!("{LEARNING}generations = 8")), &options()).unwrap();
    for (name, with_checkpoint) in [("with", true), ("without", false)] {
        let root = path(name);
        run(&root, &config(&format!("{LEARNING}generations = 4")), &options()).unwrap();
        let before = teacher.lessons.load(Ordering::Relaxed);
        if !with_checkpoint {
            std::fs::remove_file(root.join(names::CHECKPOINT)).unwrap();
        }
        resume(&root, "generations = 4", &options()).unwrap();
        assert_eq!(teacher.lessons.load(Ordering::Relaxed), before, "nothing is learned twice");
        resume(&root, "generations = 8", &options()).unwrap();
        assert_same_results(&path("whole"), &root);
    }
}

#[test]
fn without_learning_nothing_is_learned_and_what_a_user_knows_is_taken_out_from_the_beginning() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    let teacher = Teacher::default();
    let options = || Options { learn: Some(&teacher), ..Options::default() };
    run(&path("paper"), &config("population = 12\nseed = 3\ngenerations = 3"), &options()).unwrap();
    assert!(
        !path("paper").join(names::KNOWN).exists() && teacher.lessons.load(Ordering::Relaxed) == 0
    );
    let known = CULPRITS[2].replace("NAME", "len");
    let told = format!("population = 800\nseed = 3\ngenerations = 0\nknown = ['{known}']");
    run(&path("known"), &config(&told), &options()).unwrap();
    let evaluations = read(&path("known"), names::EVALUATIONS);
    assert!(evaluations.matches(",neutralise,").count() > 2, "{evaluations}");
    assert!(evaluations.contains(",timeout,5.003,"), "other scripts have the whole limit");
    assert!(!evaluations.contains(",timeout,1.25,"), "no script keeps it, and gets a short one");
}
