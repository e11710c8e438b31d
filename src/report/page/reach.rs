//! What a run has reached of its target's code. A run without defects says nothing about the rest.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use maud::{Html, html};

use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::ChangedRow;
use crate::report::error::ReportError;
use crate::report::escape::join;
use crate::report::study::Run;
use msf_support::order::Order;
use msf_support::storage::{names, read_rows};

const MOST_LISTED: usize = 200;
const MOST_SCOPES: usize = 20;

/// Nothing for a run without block coverage.
pub(super) fn render(run: &Run) -> Result<Html, ReportError> {
    let Some(Reached { code, missed, .. }) = Reached::read(&run.root) else { return Ok(html! {}) };
    Ok(html! {
        p { (run.name) ": " (code) }
        @if let Some(missed) = missed {
            @let changed: Vec<ChangedRow> = read_rows(&run.root.join(names::CHANGED))?;
            details.fold { summary { (missed) } (render_unreached(&changed)) }
        }
    })
}

fn render_unreached(changed: &[ChangedRow]) -> Html {
    let unreached = changed.iter().filter(|it| !it.reached);
    let scopes = largest_scopes(unreached.clone().map(|it| it.function.as_str()));

    html! {
        @if !scopes.is_empty() {
            p { "The namespaces and classes with the most: " (join(scopes, ", ")) "." }
        }
        ul {
            @for row in unreached.take(MOST_LISTED) {
                @let name = if row.function.is_empty() { &row.address } else { &row.function };
                li { code { (name) } }
            }
        }
        p { "At most " (MOST_LISTED) " are shown. " code { (names::CHANGED) } " has all." }
    }
}

/// The outermost namespaces and classes of these functions, each with its count, the largest first.
fn largest_scopes<'a>(functions: impl Iterator<Item = &'a str>) -> Vec<Html> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for scope in functions.filter_map(scope) {
        *counts.entry(scope).or_default() += 1;
    }
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.order_by_key(|&(_, count)| Reverse(count));
    counts
        .iter()
        .take(MOST_SCOPES)
        .map(|(scope, count)| html! { code { (scope) } " " (count) })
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
            join(largest_scopes(functions.into_iter()), ", ").into_string(),
            "<code>smt</code> 2, <code>hashtable</code> 1"
        );
    }
}
