//! Where a solver crashed, as far as its message says: whether two crashes are one.

/// The message of a crash without what differs from run to run: digits and addresses. A signal and
/// Z3's line keep their numbers.
pub fn place_of_crash(message: &str) -> String {
    if message.starts_with("signal ") {
        return message.to_owned();
    }
    let words =
        message.split_whitespace().filter(|word| !word.trim_start_matches('(').starts_with("0x"));
    let mut place: Vec<String> = Vec::new();
    for word in words {
        // Z3 has the same message in many lines of one file.
        let is_line = place.last().is_some_and(|last| last == "Line:");
        place.push(word.chars().filter(|each| is_line || !each.is_ascii_digit()).collect());
    }
    place.join(" ")
}

/// Whether both are messages of a crash at one place: the same, digits and addresses aside, but for
/// a signal's number.
pub fn is_same_crash(one: &str, other: &str) -> bool {
    place_of_crash(one) == place_of_crash(other)
}

/// The message that begins with the first of these lines. Z3 prints file, line and condition below
/// it.
pub(super) fn whole_message<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let lines: Vec<&str> = lines.take(4).collect();
    let has_place = lines.get(1).is_some_and(|line| line.starts_with("File:"));
    lines[..if has_place { lines.len() } else { lines.len().min(1) }].join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crash_is_the_same_wherever_it_is_reported() {
        assert!(is_same_crash("Fatal failure at line 12", "Fatal failure at line 340"));
        assert!(is_same_crash("free(): 0x7ffa10 is wrong", "free(): 0x55b0c4 is wrong"));
        assert!(!is_same_crash("Fatal failure at line 12", "Fatal failure in line 12"));
        assert!(!is_same_crash("signal 11", "signal 6"));
        assert!(!is_same_crash("signal 11", "signal"));
    }
}
