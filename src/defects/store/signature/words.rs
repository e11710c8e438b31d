//! A signature in a few words of Markdown.

use std::collections::BTreeSet;
use std::fmt;

use super::Signature;
use crate::defects::cause::operators::{MEMBERSHIP, OPEN_RANGE, Operators, applications};
use crate::defects::oracle::needs::Need;
use crate::defects::oracle::support::unusual_features;
use crate::defects::oracle::theory::Theory;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::term::Head;
use msf_support::markdown::code;

impl Signature {
    /// Describes a cause by its reduced `script`: operators are spelled as there, and its rare
    /// sorts are named.
    pub(in crate::defects::store) fn summarise(
        &self,
        reduced: Option<&Signature>,
        script: &Script,
    ) -> String {
        if let Some(growing) = reduced.and_then(|it| it.growing.as_ref()) {
            return growing.describe();
        } else if self.is_rough {
            return self.to_string();
        }

        let mut details: Vec<String> = unusual_features(script).into_iter().map(code).collect();
        // A missing rewrite is named by the outer term, which hides an open range inside it.
        let has_open_range = |it: &Signature| it.operators.contains(OPEN_RANGE);
        if reduced.is_some_and(has_open_range) && !has_open_range(self) {
            details.push(describe_operator(OPEN_RANGE, None));
        }
        if self.rewrites.is_empty() && self.operators.contains(MEMBERSHIP) {
            details.extend(regex_operators(script).into_iter().map(code));
        }

        let words = self.describe(Some(script));
        if details.is_empty() { words } else { format!("{words}, on {}", details.join(" and ")) }
    }

    fn describe(&self, script: Option<&Script>) -> String {
        if let Some(growing) = &self.growing {
            return growing.describe();
        } else if self.is_rough {
            return format!("{}, not fully reduced", self.theory);
        }

        let names_theory = !self.known_limit && self.rewrites.is_empty();
        let needs = self.needs.iter().filter(|it| !(names_theory && self.theory_implies(it)));
        let needs = needs.map(Need::to_string).collect::<Vec<_>>().join(" and ");

        let terms = self.describe_terms(script);
        if needs.is_empty() {
            terms
        } else if self.operators.is_empty() && !self.theory.names_cause() {
            needs
        } else if self.rewrites.is_empty() {
            format!("{terms} and {needs}")
        } else {
            format!("{terms}, with {needs}")
        }
    }

    fn describe_terms(&self, script: Option<&Script>) -> String {
        let operators = list_operators(self.naming_operators(), script);
        match self.theory {
            _ if self.known_limit => {
                "wide multiplication or division (known to be hard)".to_owned()
            }
            _ if !self.rewrites.is_empty() => format!("a missing rewrite of {operators}"),
            Theory::Unrecorded if operators.is_empty() => "no particular operator".to_owned(),
            theory if operators.is_empty() => theory.to_string(),
            Theory::Functions => format!("functions with {operators}"),
            // Its operators may be such as `sin`.
            Theory::LinearArithmetic => format!("arithmetic with {operators}"),
            theory if theory.names_cause() => format!("{theory} with {operators}"),
            _ => operators,
        }
    }
}

impl fmt::Display for Signature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe(None))
    }
}

pub(in crate::defects::store) fn list_operators(
    operators: &Operators,
    script: Option<&Script>,
) -> String {
    let each: Vec<String> = operators.iter().map(|it| describe_operator(it, script)).collect();
    each.join(" and ")
}

/// One name stands for several operators, such as `<` for `>=`. A script shows which are meant.
fn describe_operator(name: &str, script: Option<&Script>) -> String {
    if name == OPEN_RANGE {
        return format!("{} with an argument that is not a literal", code(name));
    }

    let spellings = script.map_or_default(|script| spellings(name, script));
    if spellings.is_empty() || spellings.contains(name) {
        return code(name);
    }
    spellings.into_iter().map(code).collect::<Vec<_>>().join(" or ")
}

/// The operators that build a script's regular expressions from words and letters.
fn regex_operators(script: &Script) -> BTreeSet<&'static str> {
    let is_leaf = |name: &&str| [MEMBERSHIP, OPEN_RANGE, "str.to_re", "re.allchar"].contains(name);
    spellings(MEMBERSHIP, script).into_iter().filter(|name| !is_leaf(name)).collect()
}

/// The operators of a script that have this common name.
fn spellings(name: &str, script: &Script) -> BTreeSet<&'static str> {
    let own = |(term, common)| match script.terms.head(term) {
        Head::Operator(operator) if common == name => Some(operator.name()),
        _ => None,
    };
    applications(script).filter_map(own).collect()
}
