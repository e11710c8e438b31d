//! The grouping of the stores in `results/`, which real searches have filled.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs::File;

use super::*;

fn unpack(archive: &str) -> tempfile::TempDir {
    let file = File::open(Path::new(env!("CARGO_MANIFEST_DIR")).join("results").join(archive));
    let packed = std::io::BufReader::new(file.expect("an archive"));

    let folder = tempfile::tempdir().expect("a folder");
    tar::Archive::new(lzma_rust2::XzReader::new(packed, true)).unpack(&folder).expect("a run");
    folder
}

fn read(folder: &Path) -> Store {
    Store::read(folder).expect("a sound store").expect("a store")
}

/// A line for each defect, with the numbers under which its scripts were confirmed.
fn describe(store: &Store) -> String {
    let mut lines = Vec::new();
    for (cause, probable) in store.grouping.with_probable(&store.entries) {
        let numbers: BTreeSet<u32> =
            cause.reduced_ids().filter_map(|id| store.entries[id].number).collect();
        let (reduced, unreduced) = (cause.reduced.len(), cause.attributed.len());

        if !numbers.is_empty() {
            let counts = format!("{reduced} reduced, {unreduced} not, {} probable", probable.len());
            lines.push((numbers, counts));
        }
    }
    lines.sort();

    let mut text = format!("{} causes not reduced\n", store.unreduced().causes.len());
    for (numbers, counts) in lines {
        writeln!(text, "{numbers:?}: {counts}").expect("a string");
    }
    text
}

#[test]
fn the_published_stores_keep_their_groups() {
    for name in ["z3", "cvc5", "cvc5-z3", "z3str3"] {
        let store = read(unpack(&format!("defects/{name}/run.tar.xz")).path());
        insta::assert_snapshot!(name, describe(&store));
    }
}

#[test]
fn z3s_crashes_with_one_tactic_are_one_finding() {
    let store = read(unpack("defects/z3/run.tar.xz").path());
    let of_tactic = store.findings().reports().iter().filter(|it| {
        it.defect.solvers == ["z3@5.5.0"]
            && it.defect.evidence == ["signal 11"]
            && it.files["reduced.smt2"].contains("euf-completion")
    });

    let firsts: Vec<_> = of_tactic.map(|it| it.defect.like.as_deref()).collect();
    assert_eq!(firsts, [[None].as_slice(), &[Some("015"); 12]].concat());
}

#[test]
fn no_two_planted_causes_are_joined() {
    #[derive(serde::Deserialize)]
    struct Labelled {
        label: BTreeSet<String>,
    }
    let folder = unpack("grouping/stores.tar.xz");

    for arm in ["all-strings", "all-qf-bv", "mk_seq_contains"] {
        let store = read(&folder.path().join(arm));
        let labels = fs::read(folder.path().join(arm).join("labels.json")).expect("a file");
        let labels: Vec<Labelled> =
            serde_json::from_slice(&labels).expect("a label of each defect");

        for cause in store.defects() {
            let numbers = cause.reduced_ids().filter_map(|id| store.entries[id].number);
            let plants = numbers.map(|it| labels[it as usize - 1].label.clone());
            let shared = plants.reduce(|all, it| &all & &it);
            assert!(shared.is_some_and(|it| !it.is_empty()), "{arm}: {:?}", cause.number);
        }
        assert_eq!(store.defects().count(), labels.len(), "{arm}");
    }
}
