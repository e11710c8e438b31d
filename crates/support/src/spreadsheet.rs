//! Names and messages of others in the CSV that we write, which a spreadsheet must not take for
//! formulas.

/// A table as CSV, without formulas.
pub fn csv(columns: &[impl AsRef<[u8]>], rows: &[Vec<String>]) -> Vec<u8> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    // Writing into memory cannot fail, and all rows are as long as the header.
    drop(writer.write_record(columns));
    for row in rows {
        drop(writer.write_record(row));
    }
    without_formulas(&writer.into_inner().unwrap_or_default())
}

/// The same table with an apostrophe before each cell that a spreadsheet would compute.
pub fn without_formulas(csv: &[u8]) -> Vec<u8> {
    let (mut table, mut is_quoted) = (Vec::with_capacity(csv.len()), false);
    let cells = csv.split_inclusive(|&byte| {
        is_quoted ^= byte == b'"';
        !is_quoted && matches!(byte, b',' | b'\n')
    });
    for cell in cells {
        let (quote, rest) = cell.split_at(usize::from(cell.starts_with(b"\"")));
        table.extend(quote);
        table.extend(is_formula(rest).then_some(b'\''));
        table.extend(rest);
    }
    table
}

fn is_formula(cell: &[u8]) -> bool {
    let is_plain = |text: &str| text.len() == 1 || text.parse::<f64>().is_ok();
    matches!(cell.trim_ascii_start().first(), Some(b'=' | b'+' | b'-' | b'@'))
        && !is_plain(String::from_utf8_lossy(cell).trim_end_matches([',', '\n']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_become_text_and_numbers_stay() {
        let table = without_formulas(b"=1+1,-0.5,-,\"@a,=b\"\"\n=c\",\t+x\n-1+1,,a=b\n");
        assert_eq!(table, b"'=1+1,-0.5,-,\"'@a,=b\"\"\n=c\",'\t+x\n'-1+1,,a=b\n");
        assert_eq!(without_formulas(&table), table);
    }
}
