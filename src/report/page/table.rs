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

/// A table with one row for each item.
pub(super) struct Table<T> {
    items: Vec<T>,
    columns: Vec<Column>,
    /// HTML below each row, if the table has any.
    below: Vec<String>,
}

struct Column {
    /// As HTML.
    heading: String,
    cells: Vec<Cell>,
}

impl<T: Copy> Table<T> {
    pub(super) fn of(items: impl IntoIterator<Item = T>) -> Self {
        Table { items: items.into_iter().collect(), columns: Vec::new(), below: Vec::new() }
    }

    pub(super) fn column(mut self, heading: &str, cell: impl Fn(T) -> Cell) -> Self {
        let cells = self.items.iter().copied().map(cell).collect();
        self.columns.push(Column { heading: escape(heading).into_owned(), cells });
        self
    }

    /// Adds HTML below each row.
    pub(super) fn below(self, html: impl Fn(T) -> String) -> Self {
        Table { below: self.items.iter().copied().map(html).collect(), ..self }
    }

    /// Each row is a body of its own, so that what is below it moves with it. A column that is the
    /// same in all rows becomes a note below the table.
    pub(super) fn write(&self, out: &mut String) {
        let (mut same, mut columns): (Vec<&Column>, Vec<&Column>) =
            self.columns.iter().partition(|it| it.is_constant());
        if columns.is_empty() {
            std::mem::swap(&mut same, &mut columns);
        }

        out.push_str("<div class=\"wide\"><table class=\"sortable\"><thead><tr>");
        for Column { heading, cells } in &columns {
            let is_number = cells.first().is_some_and(|cell| cell.key.is_some());
            let class = if is_number { " class=\"n\"" } else { "" };
            // A string cannot fail to be written to; so below.
            let _ = write!(out, "<th scope=\"col\"{class}>{heading}</th>");
        }
        out.push_str("</tr></thead>");

        for row in 0..self.items.len() {
            out.push_str("<tbody><tr>");
            for Cell { html, key, tight } in columns.iter().map(|it| &it.cells[row]) {
                let _ = match key {
                    Some(key) => write!(out, "<td class=\"n\" data-key=\"{key}\">{html}</td>"),
                    None if *tight => write!(out, "<td class=\"tight\">{html}</td>"),
                    None => write!(out, "<td>{html}</td>"),
                };
            }
            out.push_str("</tr>");
            if let Some(below) = self.below.get(row) {
                let span = columns.len();
                let _ = write!(out, "<tr class=\"below\"><td colspan=\"{span}\">{below}</td></tr>");
            }
            out.push_str("</tbody>\n");
        }
        out.push_str("</table></div>\n");

        let notes = same.into_iter().filter_map(Column::note).collect::<Vec<_>>().join("; ");
        if !notes.is_empty() {
            let _ = writeln!(out, "<p class=\"quiet\">The same in all rows \u{2014} {notes}.</p>");
        }
    }
}

impl Column {
    fn is_constant(&self) -> bool {
        self.cells.len() > 1 && self.cells.iter().all(|cell| *cell == self.cells[0])
    }

    /// What stands for a constant column, unless it is empty.
    fn note(&self) -> Option<String> {
        let cell =
            self.cells.first().filter(|it| !it.html.is_empty() && **it != Cell::missing())?;
        Some(format!("{}: {}", self.heading, cell.html))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn html(rows: &[[&str; 3]]) -> String {
        let mut out = String::new();
        Table::of(rows)
            .column("a", |row| Cell::text(row[0]))
            .column("b", |row| Cell::text(row[1]))
            .column("c", |row| Cell::text(row[2]))
            .write(&mut out);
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
