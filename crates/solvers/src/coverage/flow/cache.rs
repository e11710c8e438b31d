//! The file in which a compiled table of functions and branches waits for the next start. A new
//! version of this program writes another magic word.

use super::{ELSEWHERE, FlowMap};
use crate::coverage::cache_file::{DAMAGED, Parts, push_array};
use crate::coverage::compiled::Compiled;
use crate::coverage::error::CoverageError;
use crate::coverage::map::CoverageMap;

/// Changes with the form of the file, and with what the table means.
const MAGIC: u64 = u64::from_le_bytes(*b"msfflw01");

pub(super) fn encode(flow: &FlowMap) -> Vec<u8> {
    let mut bytes = Vec::new();
    bytes.extend(MAGIC.to_le_bytes());
    bytes.extend(flow.fingerprint.to_le_bytes());
    bytes.extend(u64::from(flow.functions).to_le_bytes());
    let compiled = &flow.compiled;
    for array in [
        &flow.branch_start,
        &flow.number_of_function,
        &compiled.counter_start,
        &compiled.row_start,
        &compiled.rows,
        &compiled.loop_start,
    ] {
        push_array(&mut bytes, array);
    }
    bytes
}

/// The content must be whole and belong to the map.
pub(super) fn decode(plain: &[u8], map: &CoverageMap) -> Result<FlowMap, CoverageError> {
    let mut parts = Parts(plain);
    if parts.number()? != MAGIC || parts.number()? != map.fingerprint() {
        return Err(DAMAGED);
    }
    let functions = u32::try_from(parts.number()?).map_err(|_| DAMAGED)?;
    let branch_start = parts.array()?;
    let number_of_function = parts.array()?;
    let branches = branch_start.last().copied().ok_or(DAMAGED)?;
    let compiled = Compiled {
        slots: branches.checked_add(functions).ok_or(DAMAGED)?,
        counter_start: parts.array()?,
        row_start: parts.array()?,
        rows: parts.array()?,
        loop_start: parts.array()?,
        loops: Vec::new(),
    };
    compiled.check()?;
    let sound = parts.0.is_empty()
        && branch_start.len() == map.slots() + 1
        && branch_start.is_sorted()
        && number_of_function.len() == map.function_count()
        && number_of_function.iter().all(|&number| number < functions || number == ELSEWHERE)
        && compiled.functions() == map.function_count()
        && (0..)
            .zip(0..compiled.functions())
            .all(|(index, of)| map.counters_of(index) == compiled.counters_of(of));
    if !sound {
        return Err(DAMAGED);
    }
    Ok(FlowMap {
        fingerprint: map.fingerprint(),
        branch_start,
        number_of_function,
        functions,
        compiled,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::coverage::map::tests::two_units;

    #[test]
    fn a_saved_table_is_loaded_if_it_fits_the_map() {
        let (folder, map) = two_units();
        let sound =
            FlowMap::load_or_build(folder.path(), folder.path(), &map).expect("sound notes");
        let changed = |change: fn(&mut FlowMap)| {
            let mut flow = sound.clone();
            change(&mut flow);
            flow
        };
        let read_back = |flow: &FlowMap| decode(&encode(flow), &map).ok();
        let survives =
            |change: fn(&mut FlowMap)| read_back(&changed(change)) == Some(changed(change));
        let is_refused = |damage: fn(&mut FlowMap)| read_back(&changed(damage)).is_none();
        assert!(survives(|_| {}));
        assert!(survives(|flow| flow.number_of_function[0] = ELSEWHERE));
        assert!(is_refused(|flow| flow.fingerprint += 1), "of another map");
        assert!(is_refused(|flow| flow.branch_start.push(4)), "a line too many");
        assert!(is_refused(|flow| flow.branch_start[1] = 3), "starts that do not ascend");
        assert!(is_refused(|flow| flow.number_of_function.push(0)), "a function too many");
        assert!(is_refused(|flow| flow.number_of_function[0] = 2), "a number beyond the last");
        assert!(is_refused(|flow| flow.compiled.finish_function(1)), "rows without a function");
        assert!(is_refused(|flow| flow.compiled.counter_start[1] = 1), "other numbers of counters");
    }
}
