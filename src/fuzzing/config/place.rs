//! Where a configuration file has a value that is refused.

use std::path::Path;

use toml::de::{DeTable, DeValue};

use super::{ConfigError, RunConfig};
use msf_smt::text::read_settings;

impl ConfigError {
    /// The line of `file` that has the refused value; `None` if that came from elsewhere.
    pub(crate) fn line_in(&self, file: &Path) -> Option<usize> {
        // A pipe cannot be read again.
        if !file.is_file() {
            return None;
        }
        self.line_of(&read_settings(file).ok()?)
    }

    fn line_of(&self, text: &str) -> Option<usize> {
        let key = match self {
            ConfigError::Range { key, .. } => *key,
            ConfigError::Generator { .. } => "generator",
            _ => return None,
        };

        // The command line may have replaced the file's value.
        let of_file = RunConfig::resolve(toml::from_str(text).ok()?).err()?;
        if of_file.to_string() != self.to_string() {
            return None;
        }

        let root = DeValue::Table(DeTable::parse(text).ok()?.into_inner());
        let value = match key.split_once('.') {
            Some((table, key)) => root.get(table)?.get_ref().get(key)?,
            None => root.get(key)?,
        };
        Some(text.get(..value.span().start)?.matches('\n').count() + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(text: &str) -> ConfigError {
        RunConfig::resolve(toml::from_str(text).unwrap()).unwrap_err()
    }

    #[test]
    fn a_value_out_of_range_has_its_line() {
        for (text, line) in [
            ("seed = 1\ncrossover = 1.5", 2),
            ("limit = '1s'\n\n[confirm]\nlimit = '0s'", 4),
            ("trace = { max-lines = 0 }", 1),
            ("# mine\ngenerator = 'none'", 2),
        ] {
            assert_eq!(refusal(text).line_of(text), Some(line), "{text}");
        }
    }

    #[test]
    fn a_value_from_the_command_line_has_none() {
        assert_eq!(refusal("crossover = 1.5").line_of("crossover = 0.5"), None);
    }
}
