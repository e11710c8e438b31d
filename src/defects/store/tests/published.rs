//! The grouping of the stores in `results/`, which real searches have filled.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs::File;

use super::*;

fn open(archive: &str) -> (Store, tempfile::TempDir) {
    let file = File::open(Path::new(env!("CARGO_MANIFEST_DIR")).join("results").join(archive));
    let packed = std::io::BufReader::new(file.expect("an archive"));
    let folder = tempfile::tempdir().expect("a folder");
    tar::Archive::new(lzma_rust2::XzReader::new(packed, true)).unpack(&folder).expect("a run");

    (Store::read(folder.path()).expect("a sound store").expect("a store"), folder)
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
        let (store, _folder) = open(&format!("defects/{name}/run.tar.xz"));
        insta::assert_snapshot!(name, describe(&store));
    }
}
