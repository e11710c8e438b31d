//! A Markdown table without padding, written column by column.

use std::fmt::{self, Display};

/// A table with one row for each item. Headings and cells are Markdown: the caller escapes them.
/// It prints as whole lines.
pub struct Table<T> {
    head: String,
    rule: String,
    rows: Vec<(T, String)>,
}

impl<T: Copy> Table<T> {
    pub fn of(items: impl IntoIterator<Item = T>) -> Self {
        let rows = items.into_iter().map(|item| (item, String::new())).collect();
        Table { head: String::new(), rule: String::new(), rows }
    }

    /// Adds a column that is aligned to the left.
    #[must_use]
    pub fn left<V: Display>(self, heading: &str, cell: impl Fn(T) -> V) -> Self {
        self.add(heading, "---", cell)
    }

    /// Adds a column that is aligned to the right.
    #[must_use]
    pub fn right<V: Display>(self, heading: &str, cell: impl Fn(T) -> V) -> Self {
        self.add(heading, "---:", cell)
    }

    fn add<V: Display>(mut self, heading: &str, rule: &str, cell: impl Fn(T) -> V) -> Self {
        self.head = format!("{} {heading} |", self.head);
        self.rule = format!("{} {rule} |", self.rule);
        for (item, row) in &mut self.rows {
            *row = format!("{row} {} |", cell(*item));
        }
        self
    }
}

impl<T> Display for Table<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "|{}\n|{}", self.head, self.rule)?;
        self.rows.iter().try_for_each(|(_, row)| writeln!(f, "|{row}"))
    }
}
