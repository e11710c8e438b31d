//! The section of a report that says where the time goes.

use std::fmt::Write;

use crate::defects::explain::{Hot, HotFunction, Ranking, RunTotals, WhereTime};
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, cell};
use msf_support::number::grouped;

/// The section "Where the time goes".
pub(crate) fn where_time_goes(place: &WhereTime) -> String {
    let mut out = String::from("## Where the time goes\n\n");
    // A string cannot fail to be written to.
    let _ = match place {
        WhereTime::Counted(hot) => write_hot(&mut out, hot),
        WhereTime::NotCounted { reason } => writeln!(out, "{reason}"),
    };
    out
}

fn write_hot(out: &mut String, hot: &Hot) -> std::fmt::Result {
    let totals = |run: &RunTotals| {
        format!("{} line executions in {:.2} s", count(run.executions), run.cpu_seconds)
    };
    write!(
        out,
        "{}, {} s of CPU time each: {}",
        hot.instrumented,
        round_seconds(hot.limit_seconds),
        totals(&hot.slow)
    )?;
    match &hot.fast {
        Some(fast) => writeln!(out, "; the fast script, {}.", totals(fast))?,
        None => writeln!(out, "; there is no fast script to compare with.")?,
    }
    writeln!(
        out,
        "Counts are exact and exclude callees. They are ranked by growth: the count minus that of \
         the fast script. {:.0} % of all growth is in generic code, listed last: code in a `util` \
         folder, or code that also runs without assertions.\n",
        100.0 * hot.ranking.generic_share
    )?;
    let Ranking { functions, lines, generic, .. } = &hot.ranking;
    if functions.is_empty() && lines.is_empty() && generic.is_empty() {
        return writeln!(
            out,
            "Nothing grew: no line ran more often on the slow script than on the fast one."
        );
    }

    let lines = Table::of(lines)
        .left("Line", |it| cell(&format!("{}:{}", it.file, it.line)))
        .left("in", |it| format!("`{}`", cell(&it.function)));
    let lines = add_counts(lines, |it| (it.slow, it.fast, it.ratio, it.share));
    let functions = list_functions("Function", functions);
    write!(out, "{functions}\n{lines}\n{}", list_functions("Generic function", generic))
}

fn list_functions<'a>(title: &str, functions: &'a [HotFunction]) -> Table<&'a HotFunction> {
    let table = Table::of(functions)
        .left(title, |it| format!("`{}`", cell(&it.name)))
        .left("defined at", |it| format!("{}:{}", cell(&it.file), it.line));
    add_counts(table, |it| (it.slow, it.fast, it.ratio, it.share))
}

/// `counts` gives the executions on the slow and the fast script, their ratio, and the share of all
/// growth.
fn add_counts<T: Copy>(table: Table<T>, counts: fn(T) -> (u64, u64, Option<f64>, f64)) -> Table<T> {
    table
        .right("slow", |it| count(counts(it).0))
        .right("fast", |it| count(counts(it).1))
        .right("ratio", |it| counts(it).2.map_or("new".to_owned(), |ratio| format!("{ratio:.1}")))
        .right("of growth", |it| format!("{:.1} %", 100.0 * counts(it).3))
}

/// A count with its digits in groups of three.
fn count(value: u64) -> String {
    grouped(&value.to_string())
}

#[cfg(test)]
mod tests;
