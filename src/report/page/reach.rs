//! What a run has reached of its target's code. A run without defects says nothing about the rest.

use std::fmt::Write;

use crate::fuzzing::record::blocks::Reached;
use crate::report::escape::escape;
use crate::report::study::Run;
use crate::support::storage::names;

const MOST_LISTED: usize = 200;

/// Writes nothing for a run without block coverage.
pub(super) fn write(out: &mut String, run: &Run) {
    let Some(Reached { code, missed }) = &run.reached else { return };
    let _ = writeln!(out, "<p>{}: {}</p>", escape(&run.label), escape(code));
    let Some(missed) = missed else { return };
    let _ = write!(out, "<details class=\"fold\"><summary>{}</summary><ul>", escape(missed));
    for row in run.changed.iter().filter(|it| !it.reached).take(MOST_LISTED) {
        let name = if row.function.is_empty() { &row.address } else { &row.function };
        let _ = write!(out, "<li><code>{}</code></li>", escape(name));
    }
    let _ = writeln!(
        out,
        "</ul><p>At most {MOST_LISTED} are shown. <code>{}</code> has all.</p></details>",
        names::CHANGED
    );
}
