//! A damaged observation log, checkpoint, line table, defect store or archive is an error, never a
//! panic or a huge allocation; what can be read of them is written and read as the same. The frames
//! here have right checksums: the fuzzer would not find one. An input is a JSON head and a body,
//! which is tried as it is and compressed.
#![no_main]

use std::fs;

use libfuzzer_sys::fuzz_target;
use msf_solvers::coverage::{Archive, Covered, LineCounts};
use msf_support::storage::names;
use mulstringfuzz::fuzz_entries::{
    check_checkpoint, check_checkpoint_head, check_log, check_results, check_status,
};
use mulstringfuzz_fuzz::{byte_parts, file, folder};
use sha2::{Digest, Sha256};

/// A frame, as `src/fuzzing/record/frame.rs` describes it.
fn frame(head: &[u8], body: &[u8]) -> Vec<u8> {
    let checksum = Sha256::new().chain_update(head).chain_update(body).finalize();
    let lengths = [head.len() as u32, body.len() as u32].map(u32::to_le_bytes).concat();
    [b"msf1", lengths.as_slice(), &checksum[..8], head, body].concat()
}

fn compressed(bytes: &[u8]) -> Vec<u8> {
    zstd::bulk::compress(bytes, 1).expect("compressible")
}

fn log(bytes: &[u8]) {
    check_log(&file("log", bytes));
}

fn counts(bytes: &[u8]) {
    let slots: std::sync::Arc<[u32]> = [0, 0, 1, 2, 4].into();
    if let Ok(counts) = LineCounts::decode(bytes) {
        assert_eq!(LineCounts::decode(&counts.encode()).expect("own bytes"), counts);
    }
    if let Ok(covered) = Covered::decode(bytes) {
        assert_eq!(Covered::decode(&covered.encode()).expect("own bytes"), covered);
    }
    if let Ok(archive) = Archive::decode(bytes, slots.clone()) {
        assert_eq!(Archive::decode(&archive.encode(), slots).expect("own bytes"), archive);
    }
}

fuzz_target!(|bytes: &[u8]| {
    let root = folder();
    let (head, body) = byte_parts(bytes);
    let packed = compressed(body);
    log(bytes);
    for body in [body, &packed] {
        counts(body);
        let frame = frame(head, body);
        // A second frame that a kill left unfinished.
        log(&[frame.as_slice(), &frame[..frame.len() / 2]].concat());
        file(names::CHECKPOINT, &frame);
        check_checkpoint(root);
    }
    check_checkpoint_head(head);

    fs::create_dir_all(root.join(names::OBSERVATIONS)).expect("a folder");
    fs::write(root.join(names::OBSERVATIONS).join("lines"), compressed(head)).expect("a file");
    file(names::SUMMARY, head);
    file("defects.jsonl", head);
    check_results(root);

    file("format", head);
    check_status(root);
});
