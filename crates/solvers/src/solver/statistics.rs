//! The counters that a solver prints about its own run.

use std::collections::BTreeMap;

use super::installed::Solver;

impl Solver {
    /// The command that prints its counters, if it has one.
    pub fn statistics_question(&self) -> Option<&'static str> {
        ["z3", "cvc"]
            .iter()
            .any(|it| self.profile.family().starts_with(it))
            .then_some("(get-info :all-statistics)")
    }
}

/// The whole numbers in a reply to `(get-info :all-statistics)`: Z3's `:name 7`, cvc5's
/// `("name" 7)` and `("name" { KEY: 7 })`.
pub fn statistics(output: &str) -> BTreeMap<String, u64> {
    let words = output
        .split(|c: char| c.is_whitespace() || "(){},".contains(c))
        .filter(|word| !word.is_empty());
    let (mut found, mut histogram, mut previous) = (BTreeMap::new(), "", "");
    for word in words {
        if word.starts_with('"') {
            histogram = word.trim_matches('"');
        } else if let Ok(value) = word.parse() {
            let name = match previous.strip_suffix(':') {
                Some(key) => Some(format!("{histogram:.200} {key}")),
                None => previous
                    .strip_prefix([':', '"'])
                    .map(|name| name.trim_end_matches('"').to_owned()),
            };
            found.extend(name.map(|name| (name, value)));
        }
        previous = word;
    }
    found
}
