//! Tables that a reader can sort.

use maud::{Html, Output, ToHtml, html};

use crate::report::escape::join;

/// A cell: what it says, and what it is sorted by.
#[derive(Clone, Debug)]
pub(super) struct Cell {
    html: Html,
    key: Option<f64>,
    tight: bool,
}

impl Cell {
    /// Text, sorted as text.
    pub(super) fn text(text: &str) -> Self {
        Cell::html(text.to_html())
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
        let html = html! { (text) @if !note.is_empty() { small { (note) } } };
        Cell { key: Some(key), ..Cell::html(html) }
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
    pub(super) fn html(html: Html) -> Self {
        Cell { html, key: None, tight: false }
    }
}

impl PartialEq for Cell {
    fn eq(&self, other: &Self) -> bool {
        let text = |cell: &Cell| cell.html.clone().into_string();
        text(self) == text(other) && self.key == other.key && self.tight == other.tight
    }
}

impl ToHtml for Cell {
    fn append_html_to(&self, output: &mut Output) {
        let class = if self.key.is_some() { Some("n") } else { self.tight.then_some("tight") };
        output.push(html! { td class=[class] data-key=[self.key] { (self.html) } });
    }
}

/// A table with one row for each item.
pub(super) struct Table<T> {
    items: Vec<T>,
    columns: Vec<Column>,
    /// HTML below each row, if the table has any.
    below: Vec<Html>,
}

struct Column {
    heading: String,
    cells: Vec<Cell>,
}

impl<T: Copy> Table<T> {
    pub(super) fn of(items: impl IntoIterator<Item = T>) -> Self {
        Table { items: items.into_iter().collect(), columns: Vec::new(), below: Vec::new() }
    }

    pub(super) fn column(mut self, heading: &str, cell: impl Fn(T) -> Cell) -> Self {
        let cells = self.items.iter().copied().map(cell).collect();
        self.columns.push(Column { heading: heading.to_owned(), cells });
        self
    }

    /// Adds HTML below each row.
    pub(super) fn below(self, html: impl Fn(T) -> Html) -> Self {
        Table { below: self.items.iter().copied().map(html).collect(), ..self }
    }
}

impl<T> ToHtml for Table<T> {
    /// Each row is a body of its own, so that what is below it moves with it. A column that is the
    /// same in all rows becomes a note below the table.
    fn append_html_to(&self, output: &mut Output) {
        let (mut same, mut columns): (Vec<&Column>, Vec<&Column>) =
            self.columns.iter().partition(|it| it.is_constant());
        if columns.is_empty() {
            std::mem::swap(&mut same, &mut columns);
        }
        let notes: Vec<Html> = same.into_iter().filter_map(Column::note).collect();

        output.push(html! {
            div.wide {
                table.sortable {
                    thead { tr { @for column in &columns { (column.render_heading()) } } }
                    @for row in 0..self.items.len() {
                        tbody {
                            tr { @for column in &columns { (column.cells[row]) } }
                            @if let Some(below) = self.below.get(row) {
                                tr.below { td colspan=(columns.len()) { (below) } }
                            }
                        }
                    }
                }
            }
            @if !notes.is_empty() {
                p.quiet { "The same in all rows \u{2014} " (join(notes, "; ")) "." }
            }
        });
    }
}

impl Column {
    fn render_heading(&self) -> Html {
        let is_number = self.cells.first().is_some_and(|cell| cell.key.is_some());
        html! { th scope="col" class=[is_number.then_some("n")] { (self.heading) } }
    }

    fn is_constant(&self) -> bool {
        self.cells.len() > 1 && self.cells.iter().all(|cell| *cell == self.cells[0])
    }

    /// What stands for a constant column, unless it is empty.
    fn note(&self) -> Option<Html> {
        let cell = self
            .cells
            .first()
            .filter(|it| !it.html.clone().into_string().is_empty() && **it != Cell::missing())?;
        Some(html! { (self.heading) ": " (cell.html) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn html(rows: &[[&str; 3]]) -> String {
        Table::of(rows)
            .column("a", |row| Cell::text(row[0]))
            .column("b", |row| Cell::text(row[1]))
            .column("c", |row| Cell::text(row[2]))
            .to_html()
            .into_string()
    }

    #[test]
    fn a_column_that_is_the_same_in_all_rows_becomes_a_note() {
        let table = html(&[["<x>", "1", ""], ["<x>", "2", ""]]);
        assert_eq!(
            (table.matches("<th ").count(), table.matches("<td>").count()),
            (1, 2),
            "{table}"
        );
        assert!(table.ends_with("rows \u{2014} a: &lt;x&gt;.</p>"), "{table}");
    }

    #[test]
    fn rows_that_do_not_differ_keep_their_columns() {
        for table in [html(&[["x", "y", "z"]]), html(&[["x", "y", "z"]; 2])] {
            assert!(table.matches("<th ").count() == 3 && !table.contains("The same"), "{table}");
        }
    }
}
