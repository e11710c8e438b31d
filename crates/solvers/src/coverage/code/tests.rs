//! Tests on machine code and ELF files that are spelled out here.

use super::*;

/// The hash and the blocks of one function at this address.
fn disassembled(bytes: &[u8], address: u64) -> (u64, Vec<u32>) {
    let is_instruction = vec![false; bytes.len()];
    let mut text =
        Text { bytes, address, absolute: 0x40_0000..0x50_0000, is_instruction, blocks: Vec::new() };
    (text.disassemble(&(address..address + bytes.len() as u64)), text.into_blocks())
}

#[test]
fn a_function_that_now_equals_another_one_is_changed_and_a_renamed_one_is_not() {
    let code = |functions: [(&str, u64); 2]| {
        let function =
            |(name, hash): (&str, u64)| Function { addresses: 0..1, hash, symbol: name.into() };
        Code { blocks: Vec::new(), functions: functions.map(function).into() }
    };
    let (old, new) = (code([("f", 1), ("g", 2)]), code([("f", 2), ("renamed", 2)]));
    assert_eq!(new.changed_from(&old).iter().map(|it| &it.symbol).collect::<Vec<_>>(), ["f"]);
}

#[test]
fn builds_that_differ_in_most_functions_are_not_compared() {
    let code = |hashes: [u64; 3]| {
        let function = |hash| Function { addresses: 0..1, hash, symbol: String::new() };
        Code { blocks: Vec::new(), functions: hashes.map(function).into() }
    };
    let changed = |hashes| code(hashes).compare_with(&code([1, 2, 3])).map(|it| it.len());

    assert_eq!([changed([1, 2, 4]), changed([1, 4, 5])], [Some(1), None]);
}

#[test]
fn a_hash_tells_the_far_fields_of_a_structure_apart() {
    // mov eax, [rdi + offset]; ret
    let hash = |offset| disassembled(&[0x8b, 0x87, offset, 1, 0, 0, 0xc3], 100).0;
    assert_ne!(hash(0), hash(8));
}

#[test]
fn blocks_begin_only_where_instructions_do() {
    // je +5; call; jmp into the call; ret
    let bytes = [0x74, 5, 0xe8, 0, 0, 0, 0, 0xeb, 0xfa, 0xc3];
    assert_eq!(disassembled(&bytes, 100).1, [100, 102, 107]);
}

#[test]
fn a_hash_ignores_addresses_but_not_other_constants() {
    // mov eax, constant; mov edi, address; lea rsi, [rip + place]; call place; ret
    let function = |constant, place| {
        [
            0xb8, constant, 0, 0, 0, 0xbf, place, 0, 0x40, 0, 0x48, 0x8d, 0x35, place, 0, 0, 0,
            0xe8, place, 0, 0, 0, 0xc3,
        ]
    };
    let [hash, moved, changed] =
        [(5, 1), (5, 2), (6, 1)].map(|(c, p)| disassembled(&function(c, p), p.into()).0);
    assert!(hash == moved && hash != changed);
}

#[test]
fn a_file_without_code_is_refused_with_the_reason() {
    assert_eq!(
        Code::read(b"#!/bin/sh").expect_err("a script").to_string(),
        "it is not x86-64 code"
    );
}

#[test]
fn a_call_ends_no_block() {
    // nop; call the ret; nop; ret
    assert_eq!(disassembled(&[0x90, 0xe8, 1, 0, 0, 0, 0x90, 0xc3], 100).1, [100]);
}

/// Where the code of [`elf`] begins.
const TEXT: u64 = 0x40_1000;

/// A file of this ELF type whose unwind table has entries of these addresses and lengths.
fn elf(kind: u8, text: &[u8], entries: &[[u64; 2]]) -> Vec<u8> {
    // The common entry: its length, id 0, version 1, no augmentation, two alignments and the return
    // register.
    let mut table = vec![12, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 0x78, 16, 0, 0, 0];
    for entry in entries {
        let (length, back_to_common) = (20, table.len() as u32 + 4);
        table.extend([length, back_to_common].map(u32::to_le_bytes).concat());
        table.extend(entry.map(u64::to_le_bytes).concat());
    }
    let names = b"\0.text\0.eh_frame\0";
    let sections: [(u32, u64, &[u8]); 4] =
        [(0, 0, &[]), (1, TEXT, text), (7, 0, &table), (0, 0, names)];
    let mut file = b"\x7fELF\x02\x01\x01".to_vec();
    file.resize(64, 0);
    // Type, machine, and of the section headers: offset, size, number, and which has the names.
    for (place, value) in [(16, kind), (18, 62), (40, 64), (58, 64), (60, 4), (62, 3)] {
        file[place] = value;
    }
    let mut offset = 64 + 64 * sections.len() as u64;
    for (name, address, bytes) in sections {
        file.extend([name, 1].map(u32::to_le_bytes).concat());
        file.extend(
            [0, address, offset, bytes.len() as u64, 0, 0, 0].map(u64::to_le_bytes).concat(),
        );
        offset += bytes.len() as u64;
    }
    file.extend(sections.iter().flat_map(|(_, _, bytes)| *bytes));
    file
}

const PROGRAM: u8 = 2;
const LIBRARY: u8 = 3;

#[test]
fn an_entry_that_is_empty_overlaps_another_or_leaves_the_code_is_no_function() {
    let entries =
        [[TEXT - 1, 1], [TEXT, 2], [TEXT + 1, 2], [TEXT + 2, 0], [TEXT + 2, 3], [TEXT + 3, 1]];
    let file = elf(PROGRAM, &[0xc3; 4], &entries);
    let functions = Code::read(&file).expect("code").functions;
    assert_eq!(
        functions.iter().map(|it| u64::from(it.addresses.start)).collect::<Vec<_>>(),
        [TEXT, TEXT + 3]
    );
    assert_eq!(blocks_of_code(&file), 2);
}

#[test]
fn a_constant_is_an_address_only_within_a_program_at_a_fixed_place() {
    let hash = |kind, constant: u32| {
        let move_to_eax = [&[0xb8][..], &constant.to_le_bytes()].concat();
        Code::read(&elf(kind, &move_to_eax, &[[TEXT, 5]])).expect("code").functions[0].hash
    };
    assert_eq!(hash(PROGRAM, 0x40_0010), hash(PROGRAM, 0x40_0020));
    assert_ne!(hash(PROGRAM, 0x30_0010), hash(PROGRAM, 0x30_0020));
    assert_ne!(hash(LIBRARY, 0x40_0010), hash(LIBRARY, 0x40_0020));
}

#[test]
#[cfg(target_arch = "x86_64")]
fn the_functions_of_a_compiled_library_have_their_names() {
    let library =
        std::fs::read(concat!(env!("OUT_DIR"), "/fork_server.so")).expect("built with the crate");
    let functions = Code::read(&library).expect("code").functions;
    assert!(functions.iter().any(|it| it.symbol == "read"), "{functions:?}");
}
