//! Fills a table column by column, so that a heading or key stands beside its values.

use std::fmt::Display;

use super::layout::{Table, grouped};

/// Adds columns to a table, with one cell for each item.
pub(crate) struct Filling<'t, T> {
    table: &'t mut Table,
    items: Vec<T>,
}

impl Table {
    /// What people read and the CSV file may each be filled from other items.
    pub(crate) fn fill<T: Copy>(&mut self, items: impl IntoIterator<Item = T>) -> Filling<'_, T> {
        Filling { table: self, items: items.into_iter().collect() }
    }
}

impl<T: Copy> Filling<'_, T> {
    /// Adds a column that people read.
    pub(crate) fn show<V: Display>(&mut self, heading: &str, cell: impl Fn(T) -> V) -> &mut Self {
        self.table.headings.push(heading.to_owned());
        append(&mut self.table.rows, &self.items, cell);
        self
    }

    /// Adds a column to the CSV file.
    pub(crate) fn store<V: Display>(&mut self, key: &str, cell: impl Fn(T) -> V) -> &mut Self {
        self.table.columns.push(key.to_owned());
        append(&mut self.table.records, &self.items, cell);
        self
    }

    /// Adds a column to the CSV file that is empty where there is no value.
    pub(crate) fn store_some<V: Display>(
        &mut self,
        key: &str,
        cell: impl Fn(T) -> Option<V>,
    ) -> &mut Self {
        self.store(key, |item| cell(item).map_or_default(|it| it.to_string()))
    }

    /// Adds the same column to both.
    pub(crate) fn add<V: Display>(
        &mut self,
        heading: &str,
        key: &str,
        cell: impl Fn(T) -> V,
    ) -> &mut Self {
        self.show(heading, &cell).store(key, &cell)
    }

    /// Adds a count to both. People see its thousands grouped.
    pub(crate) fn add_count(
        &mut self,
        heading: &str,
        key: &str,
        count: impl Fn(T) -> u64,
    ) -> &mut Self {
        self.show(heading, |item| grouped(count(item) as f64, 0)).store(key, &count)
    }

    /// Takes the table, so that one expression can make and fill it.
    pub(crate) fn finish(&mut self) -> Table {
        std::mem::take(self.table)
    }
}

fn append<T: Copy, V: Display>(rows: &mut Vec<Vec<String>>, items: &[T], cell: impl Fn(T) -> V) {
    rows.resize(items.len(), Vec::new());
    for (row, &item) in rows.iter_mut().zip(items) {
        row.push(cell(item).to_string());
    }
}
