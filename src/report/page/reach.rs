//! What a run has reached of its target's code. A run without defects says nothing about the rest.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write;

use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::ChangedRow;
use crate::report::error::ReportError;
use crate::report::escape::escape;
use crate::report::study::Run;
use crate::support::storage::{names, read_rows};

const MOST_LISTED: usize = 200;
const MOST_SCOPES: usize = 20;

/// Writes nothing for a run without block coverage.
pub(super) fn write(out: &mut String, run: &Run) -> Result<(), ReportError> {
    let Some(Reached { code, missed, .. }) = Reached::read(&run.root) else { return Ok(()) };
    let _ = writeln!(out, "<p>{}: {}</p>", escape(&run.name), escape(&code));
    let Some(missed) = missed else { return Ok(()) };
    let _ = write!(out, "<details class=\"fold\"><summary>{}</summary>", escape(&missed));

    let changed: Vec<ChangedRow> = read_rows(&run.root.join(names::CHANGED))?;
    let unreached = changed.iter().filter(|it| !it.reached);
    let scopes = largest_scopes(unreached.clone().map(|it| it.function.as_str()));
    if !scopes.is_empty() {
        let _ =
            write!(out, "<p>The namespaces and classes with the most: {}.</p>", scopes.join(", "));
    }
    out.push_str("<ul>");
    for row in unreached.take(MOST_LISTED) {
        let name = if row.function.is_empty() { &row.address } else { &row.function };
        let _ = write!(out, "<li><code>{}</code></li>", escape(name));
    }
    let _ = writeln!(
        out,
        "</ul><p>At most {MOST_LISTED} are shown. <code>{}</code> has all.</p></details>",
        names::CHANGED
    );
    Ok(())
}

/// The outermost namespaces and classes of these functions as HTML, each with its count, the
/// largest first.
fn largest_scopes<'a>(functions: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for scope in functions.filter_map(scope) {
        *counts.entry(scope).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_by_key(|&(_, count)| Reverse(count));
    counts
        .iter()
        .take(MOST_SCOPES)
        .map(|(scope, count)| format!("<code>{}</code> {count}", escape(scope)))
        .collect()
}

fn scope(function: &str) -> Option<&str> {
    let (outer, _) = function.split('(').next()?.split_once("::")?;
    // A template has its result type before its name.
    outer.split('<').next()?.split_whitespace().next_back()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn functions_are_counted_by_their_outermost_scope() {
        let functions = [
            "smt::context::pop",
            "void smt::visit<int>",
            "hashtable<bv::node>::grow",
            "Z3_mk_add",
            "f(smt::enode)",
            "",
        ];
        assert_eq!(
            largest_scopes(functions.into_iter()),
            ["<code>smt</code> 2", "<code>hashtable</code> 1"]
        );
    }
}
