//! The functions and basic blocks of an x86-64 program or library.
//!
//! The functions are the entries of the unwind table, which a stripped file has too. Only their
//! bytes are disassembled, so no block begins within data.

use std::hash::Hasher;
use std::ops::Range;
use std::path::PathBuf;

use anyhow::{Context, ensure};
use gimli::{BaseAddresses, CieOrFde, EhFrame, LittleEndian, UnwindSection};
use iced_x86::{ConstantOffsets, Decoder, DecoderOptions, Instruction, Mnemonic, OpKind};
use object::{Architecture, Object, ObjectKind, ObjectSection, ObjectSymbol, SymbolKind};
use rustc_hash::{FxHashMap, FxHashSet, FxHasher};

use crate::solver::installed::Solver;
use crate::solver::process::Interrupt;
use msf_support::note;

/// A file's machine code. Addresses are those of the file, as `addr2line` takes them.
#[derive(Debug)]
pub struct Code {
    /// Where functions begin, jumps lead, and code goes on after a conditional jump; sorted.
    pub blocks: Vec<u32>,
    /// By address.
    pub(crate) functions: Vec<Function>,
}

#[derive(Debug)]
pub struct Function {
    pub addresses: Range<u32>,
    /// Equal in two builds if the instructions are, wherever they and their data lie.
    pub hash: u64,
    /// The linker's name; empty in a stripped file.
    pub symbol: String,
}

/// The section of code while it is disassembled.
struct Text<'a> {
    bytes: &'a [u8],
    address: u64,
    /// Constants that are addresses. Only a program with a fixed place in memory has any.
    absolute: Range<u64>,
    /// For each byte, whether an instruction begins there that may get a breakpoint.
    is_instruction: Vec<bool>,
    blocks: Vec<u64>,
}

impl Code {
    /// The file that has most of a solver, and its code. It is not cached, because reading it takes
    /// only seconds.
    pub fn of(solver: &Solver, interrupt: &Interrupt) -> anyhow::Result<(PathBuf, Code)> {
        let file = solver.code_file(interrupt);
        let code =
            std::fs::read(&file).map_err(anyhow::Error::from).and_then(|bytes| Code::read(&bytes));
        code.with_context(|| format!("cannot find the blocks of {}", file.display()))
            .map(|code| (file, code))
    }

    /// The compiler moves the paths that it expects never to run into functions of their own. These
    /// are the others.
    pub fn main_functions(&self) -> impl Iterator<Item = &Function> {
        self.functions.iter().filter(|it| !it.symbol.contains(".cold"))
    }

    /// The functions that a change of the source may explain. `None` if most functions differ,
    /// which the user is told.
    pub fn compare_with(&self, reference: &Code) -> Option<Vec<&Function>> {
        let changed = self.changed_from(reference);
        let all = self.main_functions().count();
        if 2 * changed.len() <= all {
            return Some(changed);
        }

        note::once(&format!(
            "target and reference differ in {} of {all} functions, which is too many to name \
             changed ones; build a recent reference with the target's compiler and flags",
            changed.len()
        ));
        None
    }

    /// The functions whose instructions `other` does not have under the same name. If it lacks that
    /// name, as a stripped file does, any function with these instructions will do.
    fn changed_from(&self, other: &Code) -> Vec<&Function> {
        let all: FxHashSet<u64> = other.functions.iter().map(|it| it.hash).collect();
        let mut by_name: FxHashMap<&str, Vec<u64>> = FxHashMap::default();
        for function in other.functions.iter().filter(|it| !it.symbol.is_empty()) {
            by_name.entry(&function.symbol).or_default().push(function.hash);
        }
        let is_known = |it: &Function| {
            by_name
                .get(it.symbol.as_str())
                .map_or_else(|| all.contains(&it.hash), |hashes| hashes.contains(&it.hash))
        };
        self.main_functions().filter(|it| !is_known(it)).collect()
    }

    pub(crate) fn read(bytes: &[u8]) -> anyhow::Result<Self> {
        let file = object::File::parse(bytes)
            .ok()
            .filter(|file| file.architecture() == Architecture::X86_64);
        let file = file.context("it is not x86-64 code")?;
        let section = file.section_by_name(".text").context("it has no section of code")?;
        let (bytes, address) = (section.data()?, section.address());
        let end = address.saturating_add(bytes.len() as u64);
        ensure!(u32::try_from(end).is_ok(), "its code lies above 4 GB");
        let last =
            file.sections().map(|it| it.address().saturating_add(it.size())).max().unwrap_or(end);
        let absolute =
            if file.kind() == ObjectKind::Executable { address & !0xf_ffff..last } else { 0..0 };
        let mut text = Text {
            bytes,
            address,
            absolute,
            is_instruction: vec![false; bytes.len()],
            blocks: Vec::new(),
        };
        let symbols =
            file.symbols().chain(file.dynamic_symbols()).filter(|it| it.kind() == SymbolKind::Text);
        let symbols: FxHashMap<u64, &str> =
            symbols.filter_map(|it| Some((it.address(), it.name().ok()?))).collect();
        let (mut functions, mut done) = (Vec::new(), address);
        for range in unwind_table(&file)? {
            if done <= range.start && range.start < range.end && range.end <= end {
                done = range.end;
                let symbol = symbols.get(&range.start).copied().unwrap_or_default().to_owned();
                let addresses = range.start as u32..range.end as u32;
                functions.push(Function { addresses, hash: text.disassemble(&range), symbol });
            }
        }
        ensure!(!functions.is_empty(), "its unwind table lists no function");
        Ok(Code { blocks: text.into_blocks(), functions })
    }
}

/// The number of blocks in a file, for the fuzz target.
#[doc(hidden)]
pub fn blocks_of_code(bytes: &[u8]) -> usize {
    Code::read(bytes).map_or(0, |code| code.blocks.len())
}

/// The addresses of each entry, sorted.
fn unwind_table(file: &object::File<'_>) -> anyhow::Result<Vec<Range<u64>>> {
    let section = file.section_by_name(".eh_frame").context("it has no unwind table")?;
    let bases = BaseAddresses::default().set_eh_frame(section.address());
    let table = EhFrame::new(section.data()?, LittleEndian);
    let (mut entries, mut ranges) = (table.entries(&bases), Vec::new());
    while let Ok(Some(entry)) = entries.next() {
        if let CieOrFde::Fde(entry) = entry
            && let Ok(entry) = entry.parse(EhFrame::cie_from_offset)
        {
            ranges
                .push(entry.initial_address()..entry.initial_address().saturating_add(entry.len()));
        }
    }
    ranges.sort_unstable_by_key(|range| (range.start, range.end));
    Ok(ranges)
}

impl Text<'_> {
    fn offset(&self, address: u64) -> usize {
        address.wrapping_sub(self.address) as usize
    }

    /// Notes the blocks of a function, and returns its hash.
    fn disassemble(&mut self, function: &Range<u64>) -> u64 {
        let mut bytes = self.bytes[self.offset(function.start)..self.offset(function.end)].to_vec();
        let original = &self.bytes[self.offset(function.start)..][..bytes.len()];
        let mut decoder = Decoder::with_ip(64, original, function.start, DecoderOptions::NONE);
        let mut instruction = Instruction::default();
        self.blocks.push(function.start);
        while decoder.can_decode() {
            let position = decoder.position();
            decoder.decode_out(&mut instruction);
            if instruction.is_invalid() {
                break;
            }
            let offset = self.offset(instruction.ip());
            self.is_instruction[offset] = instruction.mnemonic() != Mnemonic::Int3;
            if instruction.op0_kind() == OpKind::NearBranch64
                && instruction.mnemonic() != Mnemonic::Call
            {
                self.blocks.push(instruction.near_branch64());
                self.blocks.extend(
                    (instruction.mnemonic() != Mnemonic::Jmp).then_some(instruction.next_ip()),
                );
            }
            self.erase_addresses(
                &instruction,
                decoder.get_constant_offsets(&instruction),
                &mut bytes[position..],
            );
        }
        let mut hasher = FxHasher::default();
        hasher.write(&bytes);
        hasher.finish()
    }

    /// Zeroes the constants of an instruction that depend on where something lies. `bytes` begin
    /// with it.
    fn erase_addresses(
        &self,
        instruction: &Instruction,
        constants: ConstantOffsets,
        bytes: &mut [u8],
    ) {
        // Any other displacement is the offset of a field or a local variable.
        let is_address = instruction.is_ip_rel_memory_operand()
            || self.absolute.contains(&instruction.memory_displacement64());
        if is_address {
            bytes[constants.displacement_offset()..][..constants.displacement_size()].fill(0);
        }
        let immediate = &mut bytes[constants.immediate_offset()..][..constants.immediate_size()];
        if let Some(&low) = immediate.first_chunk() {
            let is_absolute = self.absolute.contains(&u32::from_le_bytes(low).into());
            if is_absolute || instruction.op0_kind() == OpKind::NearBranch64 {
                immediate.fill(0);
            }
        }
    }

    fn into_blocks(self) -> Vec<u32> {
        let is_instruction =
            |&address: &u64| self.is_instruction.get(self.offset(address)) == Some(&true);
        let mut blocks: Vec<u32> =
            self.blocks.iter().copied().filter(is_instruction).map(|it| it as u32).collect();
        blocks.sort_unstable();
        blocks.dedup();
        blocks
    }
}

#[cfg(test)]
mod tests;
