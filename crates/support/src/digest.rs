//! Names for contents.

use sha2::{Digest, Sha256};

/// The first half of a digest, in hexadecimal.
pub fn half_of(hash: Sha256) -> String {
    format!("{:032x}", hash.finalize().first_chunk().map_or(0, |half| u128::from_be_bytes(*half)))
}
