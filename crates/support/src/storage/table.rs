//! CSV tables that grow by rows, flushed one by one.

use std::marker::PhantomData;
use std::path::Path;

use serde::Serialize;
use serde::de::{self, DeserializeOwned, Deserializer, Visitor};

use super::error::RecordError;
use super::file::AppendFile;

/// The columns of a table with rows of this struct: the names of its fields, in their order. The
/// `csv` crate can only name them once it has a row.
pub fn columns<R: DeserializeOwned>() -> &'static [&'static str] {
    let mut fields: &[&str] = &[];
    R::deserialize(FieldNames(&mut fields)).ok();

    fields
}

/// Notes the fields that a struct asks for, and gives it no values.
struct FieldNames<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for FieldNames<'_> {
    type Error = de::value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
        Err(de::Error::custom("there are no values"))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        *self.0 = fields;
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit
        unit_struct newtype_struct seq tuple tuple_struct map enum identifier ignored_any
    }
}

/// A growing CSV file with rows of one type.
#[derive(Debug)]
pub struct Table<R> {
    file: AppendFile,
    rows: PhantomData<fn(R)>,
}

impl<R: Serialize + DeserializeOwned> Table<R> {
    /// Opens the table, or makes one with a header. A last line without its newline is what a
    /// killed process left of a row, and is cut off.
    pub fn open(path: &Path) -> Result<Self, RecordError> {
        Self::with_columns(path, &[])
    }

    /// The same, where a new table has these columns behind those of its rows.
    pub fn with_columns(path: &Path, further: &[&str]) -> Result<Self, RecordError> {
        let mut file = AppendFile::open(path)?;
        let whole = whole_lines(file.length(), |offset, length| file.read_at(offset, length))?;
        if whole < file.length() {
            file.truncate(whole)?;
        }
        if whole == 0 {
            file.append(([columns::<R>(), further].concat().join(",") + "\n").as_bytes())?;
        }
        Ok(Table { file, rows: PhantomData })
    }

    /// Where the next row goes.
    pub fn position(&self) -> u64 {
        self.file.length()
    }

    /// Appends one row: one write, no buffer.
    pub fn append(&mut self, row: &R) -> Result<(), RecordError> {
        let line = lines(std::slice::from_ref(row), self.file.path())?;
        self.file.append(&line)
    }

    /// Replaces all rows from a position on. A row is an `R`, or an `R` and its further columns.
    pub fn replace_from(
        &mut self,
        position: u64,
        rows: &[impl Serialize],
    ) -> Result<(), RecordError> {
        let lines = lines(rows, self.file.path())?;
        self.file.overwrite_from(position, &lines)
    }

    /// Keeps the rows for which `keep` says so, up to the first for which it does not; answers how
    /// many are left.
    pub fn keep_while(&mut self, keep: impl Fn(&R) -> bool) -> Result<u64, RecordError> {
        let content =
            std::fs::File::open(self.file.path()).map_err(RecordError::read(self.file.path()))?;
        let mut reader = csv::Reader::from_reader(content);
        let mut kept = 0;
        let mut record = csv::StringRecord::new();
        let headers = reader
            .headers()
            .map_err(|error| RecordError::damaged(self.file.path(), error))?
            .clone();
        let mut end = reader.position().byte();
        // A row that cannot be read was torn by a kill while its generation's end was written; the
        // rest goes with it.
        while let Ok(true) = reader.read_record(&mut record) {
            let Ok(row) = record.deserialize::<R>(Some(&headers)) else { break };
            if !keep(&row) {
                break;
            }
            kept += 1;
            end = reader.position().byte();
        }
        self.file.truncate(end)?;
        Ok(kept)
    }
}

/// How many bytes of a file of this length are whole lines. `read` gives a part of it; only its end
/// is read.
pub(crate) fn whole_lines<E>(
    length: u64,
    read: impl Fn(u64, usize) -> Result<Vec<u8>, E>,
) -> Result<u64, E> {
    const STRETCH: u64 = 1 << 16;
    let mut end = length;
    while end > 0 {
        let start = end.saturating_sub(STRETCH);
        if let Some(newline) = memchr::memrchr(b'\n', &read(start, (end - start) as usize)?) {
            return Ok(start + newline as u64 + 1);
        }
        end = start;
    }
    Ok(0)
}

/// Writes a whole table.
pub fn whole<R: Serialize + DeserializeOwned>(
    rows: &[R],
    path: &Path,
) -> Result<Vec<u8>, RecordError> {
    let mut bytes = (columns::<R>().join(",") + "\n").into_bytes();
    bytes.extend(lines(rows, path)?);
    Ok(bytes)
}

fn lines<R: Serialize>(rows: &[R], path: &Path) -> Result<Vec<u8>, RecordError> {
    let mut writer = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
    let serialised = rows.iter().try_for_each(|row| writer.serialize(row));
    serialised.map_err(|error| RecordError::damaged(path, error))?;
    let table = writer.into_inner().map_err(|error| RecordError::damaged(path, error.error()))?;
    Ok(crate::spreadsheet::without_formulas(&table))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;

    #[derive(Serialize, Deserialize)]
    struct Pair {
        id: u32,
        text: String,
    }

    fn pair(id: u32, text: &str) -> Pair {
        Pair { id, text: text.into() }
    }

    #[test]
    fn a_torn_last_line_is_cut_off_and_the_rest_kept() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("t.csv");
        std::fs::write(&path, "id,text\n1,a\n2,\"b\nc\"\n3,").unwrap();
        let mut table: Table<Pair> = Table::open(&path).unwrap();
        table.append(&pair(3, "d, e")).unwrap();
        assert_eq!(
            std::fs::read_to_string(&path).unwrap(),
            "id,text\n1,a\n2,\"b\nc\"\n3,\"d, e\"\n"
        );
    }

    #[test]
    fn rows_after_the_checkpoint_are_taken_back() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("t.csv");
        let mut table: Table<Pair> = Table::open(&path).unwrap();
        for id in 0..5 {
            table.append(&pair(id, "x")).unwrap();
        }
        assert_eq!(table.keep_while(|row| row.id < 3).unwrap(), 3);
        let position = table.position();
        table.append(&pair(3, "y")).unwrap();
        table.replace_from(position, &[pair(3, "longer"), pair(4, "z")]).unwrap();
        assert_eq!(
            std::fs::read_to_string(&path).unwrap(),
            "id,text\n0,x\n1,x\n2,x\n3,longer\n4,z\n"
        );
    }

    #[test]
    fn an_empty_file_gets_a_header() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("t.csv");
        std::fs::write(&path, "id,te").unwrap();
        let _table: Table<Pair> = Table::open(&path).unwrap();
        assert_eq!(std::fs::read_to_string(&path).unwrap(), "id,text\n");
    }
}
