//! Reads what the program stored, by the columns and keys that the manual gives.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::str::FromStr;

use serde_json::Value;

/// The finished lines of a file that a run may still be writing. A missing file has none.
fn read_whole_lines(path: &Path) -> Vec<u8> {
    let mut bytes = match fs::read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        bytes => bytes.unwrap_or_else(|error| panic!("{}: {error}", path.display())),
    };

    let last_break = bytes.iter().rposition(|&byte| byte == b'\n');
    bytes.truncate(last_break.map_or(0, |place| place + 1));
    bytes
}

/// The values in one column of a CSV file.
pub(crate) fn read_column<T: FromStr<Err: Debug>>(path: &Path, name: &str) -> Vec<T> {
    let parse = |row: csv::Result<BTreeMap<String, String>>| {
        let row = row.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let field = row.get(name).unwrap_or_else(|| panic!("{} lacks {name}", path.display()));
        field.parse().unwrap_or_else(|error| panic!("{name} in {}: {error:?}", path.display()))
    };

    let table = read_whole_lines(path);
    csv::Reader::from_reader(table.as_slice()).deserialize().map(parse).collect()
}

pub(crate) fn read_json(path: &Path) -> Value {
    let bytes = fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_slice(&bytes).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The objects of a `.jsonl` file.
pub(crate) fn read_json_lines(path: &Path) -> Vec<Value> {
    let lines = read_whole_lines(path);
    let objects = serde_json::Deserializer::from_slice(&lines).into_iter();
    objects.collect::<Result<_, _>>().unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The scripts of a run's final population, by their ids.
pub(crate) fn list_population(run: &Path) -> BTreeMap<u32, PathBuf> {
    let with_id = |path: PathBuf| Some((path.file_stem()?.to_str()?.parse().ok()?, path));

    let entries = fs::read_dir(run.join("population")).expect("a population");
    entries.filter_map(|entry| with_id(entry.expect("an entry").path())).collect()
}

/// The value of a key that must be a number.
#[track_caller]
pub(crate) fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or_else(|| panic!("{value} is no number"))
}

/// The items of a key that must be a list.
#[track_caller]
pub(crate) fn items(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("{value} is no list"))
}
