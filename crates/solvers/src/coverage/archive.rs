//! The archive of all line counts seen: the paper's *codeInfos* (Algorithm 2).

use std::sync::Arc;

use super::counts::{LineCounts, LineSlot};
use super::error::CoverageError;

/// For each line the most that any run ever executed it, and so which lines and files are known.
///
/// It knows of a [`CoverageMap`](super::CoverageMap) only which file each slot belongs to, so that
/// recorded counts can be scored again without the build.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Archive {
    file_of_slot: Arc<[u32]>,
    /// By slot; 0 for a line that never ran.
    maxima: Vec<u64>,
    /// By file: has a line that ran.
    known_files: Vec<bool>,
    covered: usize,
}

impl Archive {
    /// An empty archive. `file_of_slot` gives each slot's file index, as
    /// [`CoverageMap::file_of_slot`](super::CoverageMap::file_of_slot) does.
    pub fn new(file_of_slot: Arc<[u32]>) -> Self {
        let files = file_of_slot.iter().max().map_or(0, |&last| last as usize + 1);
        Archive {
            maxima: vec![0; file_of_slot.len()],
            known_files: vec![false; files],
            covered: 0,
            file_of_slot,
        }
    }

    /// Raises the maxima to the counts of a run. Merging is commutative and idempotent. Slots
    /// beyond the archive's are ignored.
    pub fn merge(&mut self, counts: &LineCounts) {
        for (slot, count) in counts.iter() {
            let Some(maximum) = self.maxima.get_mut(slot.index()) else { continue };
            if *maximum == 0 {
                self.covered += 1;
                self.known_files[self.file_of_slot[slot.index()] as usize] = true;
            }
            *maximum = count.max(*maximum);
        }
    }

    /// The most that any merged run executed the line; 0 if none did.
    pub fn maximum(&self, slot: LineSlot) -> u64 {
        self.maxima.get(slot.index()).copied().unwrap_or(0)
    }

    /// Whether some line of the file ran.
    pub(crate) fn knows_file(&self, file: u32) -> bool {
        self.known_files.get(file as usize).copied().unwrap_or(false)
    }

    /// The file of a slot; `None` beyond the archive's slots.
    pub(crate) fn file_of(&self, slot: LineSlot) -> Option<u32> {
        self.file_of_slot.get(slot.index()).copied()
    }

    /// Number of lines that ever ran.
    pub fn covered_lines(&self) -> usize {
        self.covered
    }

    /// Number of line slots.
    pub fn slots(&self) -> usize {
        self.maxima.len()
    }

    /// The lines that ever ran, ascending, with their maxima.
    pub fn iter(&self) -> impl Iterator<Item = (LineSlot, u64)> + '_ {
        let lines = (0..).zip(&self.maxima).filter(|(_, maximum)| **maximum > 0);
        lines.map(|(slot, &maximum)| (LineSlot::new(slot), maximum))
    }

    /// The maxima in the compact encoding of [`LineCounts::encode`].
    pub fn encode(&self) -> Vec<u8> {
        self.iter().collect::<LineCounts>().encode()
    }

    /// The inverse of [`Archive::encode`].
    ///
    /// # Errors
    /// [`CoverageError::Damaged`] when the bytes are anything else, or have slots beyond
    /// `file_of_slot`.
    pub fn decode(bytes: &[u8], file_of_slot: Arc<[u32]>) -> Result<Self, CoverageError> {
        let counts = LineCounts::decode(bytes)?;
        let mut archive = Archive::new(file_of_slot);
        if counts.iter().any(|(slot, _)| slot.index() >= archive.slots()) {
            return Err(CoverageError::Damaged("archive"));
        }
        archive.merge(&counts);
        Ok(archive)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(pairs: &[(u32, u64)]) -> LineCounts {
        pairs.iter().map(|&(slot, count)| (LineSlot::new(slot), count)).collect()
    }

    #[test]
    fn maxima_only_rise() {
        let mut archive = Archive::new([0, 0, 1].into());
        archive.merge(&counts(&[(0, 5), (2, 1)]));
        archive.merge(&counts(&[(0, 3), (1, 2)]));
        assert_eq!(archive.iter().map(|(_, maximum)| maximum).collect::<Vec<_>>(), [5, 2, 1]);
        assert_eq!(archive.covered_lines(), 3);
    }

    #[test]
    fn encoding_is_lossless() {
        let mut archive = Archive::new([0, 0, 1, 4].into());
        archive.merge(&counts(&[(0, 5), (3, u64::MAX)]));
        let decoded = Archive::decode(&archive.encode(), [0, 0, 1, 4].into()).expect("own bytes");
        assert_eq!(decoded, archive);
        assert!(Archive::decode(&archive.encode(), [0].into()).is_err());
    }

    #[test]
    fn lines_that_never_ran_are_not_listed() {
        let mut archive = Archive::new([0, 0, 1].into());
        archive.merge(&counts(&[(1, 2)]));
        assert_eq!(archive.iter().collect::<Vec<_>>(), [(LineSlot::new(1), 2)]);
    }
}
