//! The rows of a status on a terminal: a label, then as many of its parts as the line has room for.

use std::time::Duration;

use msf_support::duration::format_duration;

/// Columns before the first part of a row, and before the sign that turns in the first one.
const INDENT: usize = 12;

/// The time before which a rate would say nothing.
const LEAST_RATED: Duration = Duration::from_secs(1);

/// A row: its label, and its parts, the most important first.
#[derive(Debug)]
pub(super) struct Row(pub(super) &'static str, pub(super) Vec<String>);

impl Row {
    /// The row in at most `width` columns. Parts that do not fit are left out, and the first one is
    /// cut.
    pub(super) fn within(&self, width: usize) -> String {
        let Row(label, parts) = self;
        let room = width.saturating_sub(INDENT);
        let text = match parts.split_first() {
            Some((first, _)) if first.chars().count() > room => cut(first, room),
            _ => fitting(room, parts),
        };
        cut(&format!("{label:INDENT$}{text}"), width)
    }
}

/// As many of the parts, from the first on, as fit into a line of this width.
fn fitting(width: usize, parts: &[String]) -> String {
    let mut line = String::new();
    for part in parts {
        let comma = if line.is_empty() { "" } else { ", " };
        if line.chars().count() + comma.len() + part.chars().count() > width {
            break;
        }
        line.push_str(comma);
        line.push_str(part);
    }
    line
}

/// The text in at most `width` columns, with `…` where something was cut.
pub(crate) fn cut(text: &str, width: usize) -> String {
    if text.chars().count() <= width {
        return text.to_owned();
    }
    text.chars().take(width.saturating_sub(1)).chain((width > 0).then_some('…')).collect()
}

/// How many of something there were in a second, behind their number; nothing while that would say
/// nothing.
pub(super) fn per_second(number: u64, elapsed: Duration) -> String {
    let rate = number as f64 / elapsed.as_secs_f64();
    if elapsed < LEAST_RATED { String::new() } else { format!(" ({rate:.1}/s)") }
}

/// A duration in whole seconds: `1m1s`.
pub(super) fn seconds(duration: Duration) -> String {
    format_duration(Duration::from_secs(duration.as_secs()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_keeps_within_any_width() {
        let row = Row("defects", vec!["7 distinct".to_owned(), "5 confirmed".to_owned()]);
        assert_eq!(row.within(78), "defects     7 distinct, 5 confirmed");
        assert_eq!(row.within(34), "defects     7 distinct");
        assert_eq!(row.within(18), "defects     7 dis…");
        assert_eq!(row.within(5), "defe…");
        assert!((0..40).all(|width| row.within(width).chars().count() <= width));
    }

    #[test]
    fn a_rate_needs_a_second() {
        assert_eq!(per_second(5, Duration::from_millis(900)), "");
        assert_eq!(per_second(5, Duration::from_secs(2)), " (2.5/s)");
    }
}
