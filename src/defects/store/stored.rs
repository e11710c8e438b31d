//! A script in the store.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseError, ParseOptions, parse, parse_keeping, parse_lenient};
use msf_smt::smtlib::printer::PrintError;
use msf_smt::smtlib::script::Script;

/// A script, stored as SMT-LIB 2.6, which spells every operator.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Stored(pub(crate) Script);

impl Stored {
    pub(super) fn read(text: &str, dialect: Dialect) -> Result<Self, ParseError> {
        let options = ParseOptions { dialect: Some(dialect) };
        let script = parse(text, "its script", &options)
            .or_else(|_| parse_lenient(text, "its script", &options))
            .or_else(|_| parse_keeping(text, "its script", options).map(|(script, _)| script));
        script.map(Stored)
    }

    /// Fails if the script declares the name of an operator that it also uses.
    pub(super) fn print(&self) -> Result<String, PrintError> {
        self.0.to_text(Dialect::SmtLib26)
    }
}

/// The store dismisses a candidate that cannot be printed, and keeps the text of its file.
impl Serialize for Stored {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.print().unwrap_or_default().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Stored {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        Stored::read(&text, Dialect::SmtLib26).map_err(serde::de::Error::custom)
    }
}
