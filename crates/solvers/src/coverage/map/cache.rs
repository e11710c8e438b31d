//! The file in which a compiled map waits for the next start: the fingerprint and the arrays of the
//! map. A new version of this program writes another magic word.

use super::{CoverageMap, FunctionIdentity, Unit};
use crate::coverage::cache_file::{DAMAGED, Parts, push_array, push_texts};
use crate::coverage::compiled::Compiled;
use crate::coverage::error::CoverageError;
use crate::coverage::gcno::Identity;

const MAGIC: u64 = u64::from_le_bytes(*b"msfmap02");

pub(super) fn encode(map: &CoverageMap) -> Vec<u8> {
    let mut bytes = Vec::new();
    bytes.extend(MAGIC.to_le_bytes());
    bytes.extend(map.fingerprint.to_le_bytes());
    push_texts(&mut bytes, std::iter::once(map.root.as_str()));
    push_texts(&mut bytes, map.files.iter().map(String::as_str));
    push_texts(&mut bytes, map.units.iter().map(|unit| unit.path.as_str()));
    let compiled = &map.compiled;
    let numbers: Vec<u32> = map
        .units
        .iter()
        .flat_map(|unit| [unit.identity.stamp, unit.identity.checksum, unit.functions.end])
        .collect();
    let identities: Vec<u32> = map
        .functions
        .iter()
        .flat_map(|function| [function.ident, function.line_checksum, function.graph_checksum])
        .collect();
    let arrays = [
        &map.file_of_slot[..],
        &map.line_of_slot,
        &numbers,
        &identities,
        &compiled.counter_start,
        &compiled.row_start,
        &compiled.rows,
        &compiled.loop_start,
        &compiled.loops,
    ];
    for array in arrays {
        push_array(&mut bytes, array);
    }
    bytes
}

/// The content must be whole and have this fingerprint.
pub(super) fn decode(plain: &[u8], fingerprint: u64) -> Result<CoverageMap, CoverageError> {
    let mut parts = Parts(plain);
    if parts.number()? != MAGIC || parts.number()? != fingerprint {
        return Err(DAMAGED);
    }
    let root = parts.texts()?.pop().ok_or(DAMAGED)?;
    let files = parts.texts()?;
    let paths = parts.texts()?;
    let file_of_slot = parts.array()?;
    let line_of_slot = parts.array()?;
    let (numbers, identities) = (parts.array()?, parts.array()?);
    let compiled = Compiled {
        slots: line_of_slot.len() as u32,
        counter_start: parts.array()?,
        row_start: parts.array()?,
        rows: parts.array()?,
        loop_start: parts.array()?,
        loops: parts.array()?,
    };
    let functions: Vec<FunctionIdentity> = identities
        .as_chunks::<3>()
        .0
        .iter()
        .map(|&[ident, line_checksum, graph_checksum]| FunctionIdentity {
            ident,
            line_checksum,
            graph_checksum,
        })
        .collect();
    let mut start = 0;
    let mut units = Vec::with_capacity(paths.len());
    for (path, &[stamp, checksum, end]) in paths.into_iter().zip(numbers.as_chunks::<3>().0) {
        units.push(Unit { identity: Identity { stamp, checksum }, path, functions: start..end });
        start = end;
    }
    compiled.check()?;
    let sound = parts.0.is_empty()
        && file_of_slot.len() == line_of_slot.len()
        && file_of_slot.iter().all(|&file| (file as usize) < files.len())
        && functions.len() == compiled.functions()
        && start as usize == functions.len()
        && units.iter().all(|unit| unit.functions.start <= unit.functions.end);
    if !sound {
        return Err(DAMAGED);
    }
    let file_of_slot = file_of_slot.into();
    let layouts = parking_lot::Mutex::default();
    Ok(CoverageMap {
        fingerprint,
        root,
        files,
        file_of_slot,
        line_of_slot,
        units,
        functions,
        compiled,
        layouts,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::coverage::map::tests::two_units;

    #[test]
    fn a_saved_map_is_loaded_under_its_own_fingerprint_only() {
        let (_notes, map) = two_units();

        let loaded = decode(&encode(&map), map.fingerprint).expect("sound");
        assert_eq!(format!("{loaded:?}"), format!("{map:?}"));
        assert!(decode(&encode(&map), map.fingerprint + 1).is_err());
    }

    #[test]
    fn a_map_whose_parts_do_not_fit_together_is_refused() {
        let (_notes, sound) = two_units();
        let (bytes, fingerprint) = (encode(&sound), sound.fingerprint);
        let is_refused = |damage: fn(&mut CoverageMap)| {
            let mut damaged = decode(&bytes, fingerprint).expect("sound");
            damage(&mut damaged);
            decode(&encode(&damaged), fingerprint).is_err()
        };
        assert!(is_refused(|map| map.line_of_slot.push(13)), "a line without a file");
        assert!(is_refused(|map| map.files.truncate(1)), "a file without a name");
        assert!(is_refused(|map| map.compiled.finish_function(1)), "rows without a function");
        assert!(is_refused(|map| map.units.truncate(1)), "a function without a unit");
        assert!(
            is_refused(|map| map.units[0].functions.end = 3),
            "a unit that ends before it starts"
        );
        assert!(decode(&[&bytes[..], &[0]].concat(), fingerprint).is_err(), "a byte too many");
        assert!(
            decode(&[&[0][..], &bytes[1..]].concat(), fingerprint).is_err(),
            "another magic word"
        );
    }
}
