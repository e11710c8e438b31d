//! Numbers as people read them, and write them.

use std::str::FromStr;

use num_format::{Locale, ToFormattedString};

/// A decimal number with its whole part in groups of three digits: of `-1234.5`, `-1,234.5`.
/// `num_format` itself takes only integers.
pub fn grouped(decimal: &str) -> String {
    let digits = decimal.trim_start_matches('-').split('.').next().unwrap_or_default();
    let Ok(whole) = digits.parse::<u128>() else { return decimal.to_owned() };
    decimal.replacen(digits, &whole.to_formatted_string(&Locale::en), 1)
}

/// How many there are of a thing with a regular plural: `1 assertion`, `2 assertions`.
pub fn counted(count: usize, thing: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {thing}{plural}")
}

/// The same with large numbers in groups of three digits: `1 line`, `15,332 lines`.
pub fn tallied(count: u64, thing: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{} {thing}{plural}", count.to_formatted_string(&Locale::en))
}

/// Reads a number of the command line, in words that people know: of `NonZeroUsize`, or where 0 is
/// refused later.
pub fn positive<T: FromStr>(text: &str) -> Result<T, String> {
    text.parse().map_err(|_| "expected a whole number from 1".to_owned())
}

/// The same where 0 is a number too.
pub fn whole<T: FromStr>(text: &str) -> Result<T, String> {
    text.parse().map_err(|_| "expected a whole number".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_is_no_plural() {
        assert_eq!(
            [0, 1, 2].map(|count| counted(count, "defect")),
            ["0 defects", "1 defect", "2 defects"]
        );
        assert_eq!([1, 15_332].map(|count| tallied(count, "line")), ["1 line", "15,332 lines"]);
    }

    #[test]
    fn a_bad_number_is_told_in_plain_words() {
        use std::num::NonZeroUsize;
        assert_eq!(positive::<NonZeroUsize>("3"), Ok(NonZeroUsize::MIN.saturating_add(2)));
        assert_eq!(positive::<NonZeroUsize>("0"), Err("expected a whole number from 1".to_owned()));
        assert_eq!(
            (whole::<u32>("0"), whole::<u32>("abc")),
            (Ok(0), Err("expected a whole number".to_owned()))
        );
    }

    #[test]
    fn thousands_are_grouped() {
        let cases = [
            ("0", "0"),
            ("999", "999"),
            ("1000.0", "1,000.0"),
            ("1234567", "1,234,567"),
            ("-123.5", "-123.5"),
            ("-0.5", "-0.5"),
            ("inf", "inf"),
        ];
        for (decimal, text) in cases {
            assert_eq!(grouped(decimal), text);
        }
    }
}
