//! Builds the numbers of a plot column by column, so that a key stands beside its values.

use std::fmt::Display;

use super::Data;

/// Data with one row for each item.
pub(crate) struct Columns<T> {
    items: Vec<T>,
    data: Data,
}

impl<T: Copy> Columns<T> {
    pub(crate) fn of(items: impl IntoIterator<Item = T>) -> Self {
        let items: Vec<T> = items.into_iter().collect();
        let data = Data { columns: Vec::new(), rows: vec![Vec::new(); items.len()] };
        Columns { items, data }
    }

    pub(crate) fn store<V: Display>(mut self, key: &str, cell: impl Fn(T) -> V) -> Self {
        self.data.columns.push(key.to_owned());
        for (row, &item) in self.data.rows.iter_mut().zip(&self.items) {
            row.push(cell(item).to_string());
        }
        self
    }

    /// Adds a column that is empty where there is no value.
    pub(crate) fn store_some<V: Display>(self, key: &str, cell: impl Fn(T) -> Option<V>) -> Self {
        self.store(key, |item| cell(item).map_or_default(|it| it.to_string()))
    }

    pub(crate) fn finish(self) -> Data {
        self.data
    }
}
