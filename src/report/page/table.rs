//! Tables that a reader can sort.

use std::fmt::Write;

use crate::report::escape::escape;

/// A cell: what it says, and what it is sorted by.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Cell {
    html: String,
    key: Option<f64>,
    tight: bool,
}

impl Cell {
    /// Text, sorted as text.
    pub(super) fn text(text: &str) -> Self {
        Cell::html(escape(text).into_owned())
    }

    /// Text that stays on one line.
    pub(super) fn tight(text: &str) -> Self {
        Cell { tight: true, ..Cell::text(text) }
    }

    /// Text, sorted by a number.
    pub(super) fn number(text: &str, key: f64) -> Self {
        Cell { key: Some(key), ..Cell::text(text) }
    }

    /// A number with what is said of it on the line below; nothing if that is empty.
    pub(super) fn noted(text: &str, note: &str, key: f64) -> Self {
        let note = if note.is_empty() {
            String::new()
        } else {
            format!("<small>{}</small>", escape(note))
        };
        Cell { key: Some(key), ..Cell::html(format!("{}{note}", escape(text))) }
    }

    /// A whole number.
    pub(super) fn count(count: u64) -> Self {
        Cell::number(&crate::report::figure::scale::grouped(count as f64, 0), count as f64)
    }

    /// No number, in a column of numbers: sorted below all that are not negative.
    pub(super) fn missing() -> Self {
        Cell::number("\u{2013}", -1.0)
    }

    /// What is HTML already.
    pub(super) fn html(html: String) -> Self {
        Cell { html, key: None, tight: false }
    }
}

type Row = (Vec<Cell>, Option<String>);

/// A table. Each row is a body of its own, so that what `below` says of it moves with it. A column
/// that is the same in all rows becomes a note below the table.
pub(super) fn table(out: &mut String, headings: &[&str], rows: impl Iterator<Item = Row>) {
    let rows: Vec<Row> = rows.collect();
    let first = |column: usize| rows.first().and_then(|(cells, _)| cells.get(column));
    let (mut same, mut columns): (Vec<usize>, Vec<usize>) =
        (0..headings.len()).partition(|&column| {
            rows.len() > 1 && rows.iter().all(|(cells, _)| cells.get(column) == first(column))
        });
    if columns.is_empty() {
        std::mem::swap(&mut same, &mut columns);
    }
    out.push_str("<div class=\"wide\"><table class=\"sortable\"><thead><tr>");
    for &column in &columns {
        let class =
            if first(column).is_some_and(|cell| cell.key.is_some()) { " class=\"n\"" } else { "" };
        // A string cannot fail to be written to; so below.
        let _ = write!(out, "<th scope=\"col\"{class}>{}</th>", escape(headings[column]));
    }
    out.push_str("</tr></thead>");
    for (cells, below) in &rows {
        out.push_str("<tbody><tr>");
        for cell in columns.iter().filter_map(|&column| cells.get(column)) {
            let _ = match cell.key {
                Some(key) => write!(out, "<td class=\"n\" data-key=\"{key}\">{}</td>", cell.html),
                None if cell.tight => write!(out, "<td class=\"tight\">{}</td>", cell.html),
                None => write!(out, "<td>{}</td>", cell.html),
            };
        }
        out.push_str("</tr>");
        if let Some(below) = below {
            let _ = write!(
                out,
                "<tr class=\"below\"><td colspan=\"{}\">{below}</td></tr>",
                columns.len()
            );
        }
        out.push_str("</tbody>\n");
    }
    out.push_str("</table></div>\n");
    let note = |column: usize| {
        let cell =
            first(column).filter(|cell| !cell.html.is_empty() && **cell != Cell::missing())?;
        Some(format!("{}: {}", escape(headings[column]), cell.html))
    };
    let notes: Vec<String> = same.into_iter().filter_map(note).collect();
    if !notes.is_empty() {
        let _ = writeln!(
            out,
            "<p class=\"quiet\">The same in all rows \u{2014} {}.</p>",
            notes.join("; ")
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn html(rows: &[[&str; 3]]) -> String {
        let mut out = String::new();
        table(
            &mut out,
            &["a", "b", "c"],
            rows.iter().map(|row| (row.map(Cell::text).into(), None)),
        );
        out
    }

    #[test]
    fn a_column_that_is_the_same_in_all_rows_becomes_a_note() {
        let table = html(&[["<x>", "1", ""], ["<x>", "2", ""]]);
        assert_eq!(
            (table.matches("<th ").count(), table.matches("<td>").count()),
            (1, 2),
            "{table}"
        );
        assert!(table.ends_with("rows \u{2014} a: &lt;x&gt;.</p>\n"), "{table}");
    }

    #[test]
    fn rows_that_do_not_differ_keep_their_columns() {
        for table in [html(&[["x", "y", "z"]]), html(&[["x", "y", "z"]; 2])] {
            assert!(table.matches("<th ").count() == 3 && !table.contains("The same"), "{table}");
        }
    }
}
