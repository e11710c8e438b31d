//! The breakpoints that a solver's fork servers share. `launchers/breakpoints.h` is the other side.

use std::cell::Cell;
use std::fs::File;
use std::io::{self, Write};
use std::os::fd::OwnedFd;
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::Path;

use nix::sys::memfd::{MFdFlags, memfd_create};
use parking_lot::Mutex;

/// A block is rare, and has a breakpoint, until so many scripts have reached it. A simpler script
/// can take it over until then, and afterwards it costs no more time.
pub const RARE: u8 = 4;
/// The file in a child's folder with the addresses that it has hit.
const HITS: &str = "blocks.hit";
/// Device, inode and the number of blocks.
const HEAD_BYTES: u64 = 24;

/// A breakpoint on each rare block of one file of code.
#[derive(Debug)]
pub struct Breakpoints {
    /// What the servers map: the head, the addresses, and the positions of those that are to be
    /// removed.
    shared: File,
    addresses: Vec<u32>,
    tally: Mutex<Tally>,
}

#[derive(Debug)]
struct Tally {
    /// How many scripts have reached each block.
    scripts: Vec<u8>,
    removed: u64,
}

/// Asks for a run with breakpoints, and receives the addresses that it hits. A new process hits
/// none.
#[derive(Clone, Copy)]
pub struct Covering<'a> {
    pub breakpoints: &'a Breakpoints,
    pub hit: &'a Cell<Vec<u32>>,
}

impl Breakpoints {
    /// On these sorted addresses of the file `code`.
    pub fn new(code: &Path, addresses: Vec<u32>) -> io::Result<Self> {
        let (code, count) = (code.metadata()?, addresses.len() as u64);
        let mut shared = File::from(memfd_create("breakpoints", MFdFlags::MFD_CLOEXEC)?);
        shared.write_all([code.dev(), code.ino(), count].map(u64::to_ne_bytes).as_flattened())?;
        shared.write_all(&bytes_of(&addresses))?;
        shared.set_len(HEAD_BYTES + 8 * count)?;
        let tally = Mutex::new(Tally { scripts: vec![0; addresses.len()], removed: 0 });
        Ok(Breakpoints { shared, addresses, tally })
    }

    /// Counts a script that has reached these blocks. Later runs have no breakpoints on those that
    /// are no longer rare.
    pub fn count(&self, blocks: &[u32]) {
        let mut tally = self.tally.lock();
        let mut common = Vec::new();
        for place in blocks.iter().filter_map(|block| self.addresses.binary_search(block).ok()) {
            tally.scripts[place] = tally.scripts[place].saturating_add(1);
            common.extend((tally.scripts[place] == RARE).then_some(place as u32));
        }
        let end = HEAD_BYTES + 4 * (self.addresses.len() as u64 + tally.removed);
        // A breakpoint that stays only costs time.
        if self.shared.write_all_at(&bytes_of(&common), end).is_ok() {
            tally.removed += common.len() as u64;
        }
    }

    pub(super) fn removed(&self) -> u64 {
        self.tally.lock().removed
    }

    pub(super) fn descriptor(&self) -> io::Result<OwnedFd> {
        Ok(self.shared.try_clone()?.into())
    }
}

impl Covering<'_> {
    /// Takes the hits of a child that has ended in this folder.
    pub(super) fn collect(self, folder: &Path) {
        // Most children hit nothing, and write no file.
        let bytes = std::fs::read(folder.join(HITS)).unwrap_or_default();
        let mut hit: Vec<u32> =
            bytes.as_chunks().0.iter().map(|word| u32::from_ne_bytes(*word)).collect();
        hit.sort_unstable();
        hit.dedup();
        self.hit.set(hit);
    }
}

fn bytes_of(words: &[u32]) -> Vec<u8> {
    words.iter().flat_map(|word| word.to_ne_bytes()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_is_listed_for_removal_once() {
        let breakpoints = Breakpoints::new(Path::new("/bin/sh"), vec![16, 32, 48]).expect("memory");
        (1..RARE).for_each(|_| breakpoints.count(&[16, 48]));
        assert_eq!(breakpoints.removed(), 0);
        (0..300).for_each(|_| breakpoints.count(&[17, 48]));
        let mut listed = [0; 4];
        breakpoints.shared.read_exact_at(&mut listed, HEAD_BYTES + 12).expect("the list");
        assert_eq!((breakpoints.removed(), u32::from_ne_bytes(listed)), (1, 2));
    }
}
