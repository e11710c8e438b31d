//! Tests of the map, and a small build for those of its users, whose notes are spelled out here.

use super::*;

/// The stamp of both units of [`two_units`].
pub(crate) const STAMP: u32 = 7;
/// Ident, checksums and number of counters of the function of each.
pub(crate) const IDENTITY: [u32; 4] = [1, 5, 6, 2];

/// The notes of `fun` in the source file `name`: line 10 branches to line 11 (counter 0), or past
/// it to 12 (counter 1).
fn notes(name: [u8; 4]) -> Vec<u8> {
    const FUNCTION: u32 = 0x0100_0000;
    const BLOCKS: u32 = 0x0141_0000;
    const ARCS: u32 = 0x0143_0000;
    const LINES: u32 = 0x0145_0000;
    let [file, folder, function] = [name, *b"/me\0", *b"fun\0"].map(u32::from_le_bytes);
    let mut words =
        vec![u32::from_be_bytes(*b"gcno"), u32::from_be_bytes(*b"B22*"), STAMP, 0, 4, folder, 1];
    let mut record = |tag: u32, body: &[u32]| {
        words.extend([tag, 4 * body.len() as u32]);
        words.extend_from_slice(body);
    };
    record(
        FUNCTION,
        &[IDENTITY[0], IDENTITY[1], IDENTITY[2], 4, function, 0, 4, file, 10, 1, 12, 1],
    );
    record(BLOCKS, &[6]);
    // A block, and for each of its arcs the destination and whether it is on the spanning tree.
    record(ARCS, &[0, 2, 1]);
    record(ARCS, &[2, 3, 0, 4, 0]);
    record(ARCS, &[3, 4, 1]);
    record(ARCS, &[4, 1, 1]);
    for (block, line) in [(2, 10), (3, 11), (4, 12)] {
        record(LINES, &[block, 0, 4, file, line, 0, 0]);
    }
    words.into_iter().flat_map(u32::to_le_bytes).collect()
}

/// The folder of notes and the map of two units: `one`, with function 0 in `a.c`, and `two`, with
/// function 1 in `b.c`.
pub(crate) fn two_units() -> (tempfile::TempDir, CoverageMap) {
    let folder = tempfile::tempdir().expect("a scratch folder");
    for (unit, source) in [("one.gcno", *b"a.c\0"), ("two.gcno", *b"b.c\0")] {
        std::fs::write(folder.path().join(unit), notes(source)).expect("writable");
    }
    let listed = build::list(folder.path()).expect("notes");
    let map = build::build(&listed, 99, SourceFilter::Own).expect("sound notes");
    (folder, map)
}

/// A run in which these functions had these counters.
pub(crate) fn run(map: &CoverageMap, functions: &[u32], values: &[u64]) -> Counters {
    Counters {
        fingerprint: map.fingerprint(),
        functions: functions.to_vec(),
        values: values.to_vec(),
    }
}

#[test]
fn a_line_has_a_slot_and_the_slot_a_file() {
    let (_notes, map) = two_units();
    for (file, line, slot, name) in [(0, 10, 0, "a.c"), (0, 12, 2, "a.c"), (1, 11, 4, "b.c")] {
        let slot = LineSlot::new(slot);
        assert_eq!((map.slot_in(file, line), map.location(slot)), (Some(slot), (name, line)));
    }
    assert_eq!((map.slot_in(0, 13), map.slot_in(2, 10)), (None, None));
}

#[test]
fn each_function_has_the_counts_of_its_lines_that_ran() {
    let (_notes, map) = two_units();
    let counters = run(&map, &[0, 1], &[2, 3, 0, 4]);
    let pairs = |counts: &LineCounts| {
        counts.iter().map(|(slot, count)| (slot.index(), count)).collect::<Vec<_>>()
    };
    let found: Vec<_> = map
        .function_counts(&counters)
        .map(|(function, counts)| (function, pairs(&counts)))
        .collect();
    assert_eq!(found, [(0, vec![(0, 5), (1, 2), (2, 5)]), (1, vec![(3, 4), (5, 4)])]);
}

#[test]
fn a_layout_is_named_once_it_is_learnt() {
    let (_notes, map) = two_units();
    assert_eq!(map.any_layout(), 0);
    map.learn_layout(42, Layout { places: Vec::new() });
    assert_eq!(map.any_layout(), 42);
}
