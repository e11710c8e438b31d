//! A specification's file, parsed once, before it is known which keys it should have.

use std::path::Path;

use serde::de::DeserializeOwned;
use toml::Spanned;
use toml::de::{DeTable, Deserializer};

use crate::experiments::ExperimentError;
use msf_support::storage::RecordError;

pub(in crate::experiments) struct Document<'a> {
    pub(in crate::experiments) path: &'a Path,
    /// For the lines and columns of errors.
    text: &'a str,
    table: Spanned<DeTable<'a>>,
}

impl Document<'_> {
    /// What `use_it` makes of the file.
    pub(in crate::experiments) fn read<T>(
        path: &Path,
        use_it: impl FnOnce(Document<'_>) -> Result<T, ExperimentError>,
    ) -> Result<T, ExperimentError> {
        let text = msf_smt::text::read_settings(path).map_err(RecordError::read(path))?;
        let table = DeTable::parse(&text).map_err(|error| unparsed(path, error))?;
        use_it(Document { path, text: &text, table })
    }

    pub(in crate::experiments) fn has(&self, key: &str) -> bool {
        self.table.get_ref().keys().any(|own| own.get_ref() == key)
    }

    pub(in crate::experiments) fn into_keys<T: DeserializeOwned>(
        self,
    ) -> Result<T, ExperimentError> {
        T::deserialize(Deserializer::from(self.table)).map_err(|mut error| {
            error.set_input(Some(self.text));
            unparsed(self.path, error)
        })
    }
}

fn unparsed(path: &Path, error: toml::de::Error) -> ExperimentError {
    ExperimentError::Parse { path: path.to_owned(), source: Box::new(error) }
}
