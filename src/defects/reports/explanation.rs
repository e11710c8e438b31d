//! The sections of a report that say where the time goes and how it grows.

use std::fmt::Write;

use crate::defects::explain::growth::NOISE_SECONDS;
use crate::defects::explain::{
    Along, Fit, Form, Growth, Hot, HotFunction, Law, Measured, Ranking, RunTotals, WhereTime,
};
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, cell};

/// The section "Where the time goes".
pub(crate) fn where_time_goes(place: &WhereTime) -> String {
    let mut out = String::from("## Where the time goes\n\n");
    // A string cannot fail to be written to; so below.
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

/// The section "How it grows".
pub(crate) fn how_it_grows(growth: &Growth) -> String {
    let mut out = String::from("## How it grows\n\n");
    let Growth { target, reference, limit_seconds, trivial_seconds, dimensions } = growth;
    let limit_seconds = round_seconds(*limit_seconds);
    let _ = writeln!(
        out,
        "{target} and {reference} on scaled copies of the script, {limit_seconds} s of CPU time \
         each; > marks lower bounds. Without assertions, {target} takes {trivial_seconds:.3} s, \
         which is subtracted before fitting."
    );
    if dimensions.is_empty() {
        out.push_str("\nThe script has nothing that can be scaled.\n");
    }
    for along in dimensions {
        let _ = write_along(&mut out, along, growth);
    }
    out
}

fn write_along(out: &mut String, along: &Along, growth: &Growth) -> std::fmt::Result {
    let title = along.dimension.title();
    let law = law_in_words(&along.law, title, growth.limit_seconds);
    let table = Table::of(&along.points)
        // A float has no more exact digits.
        .right(
            title,
            |it| if it.size < 1e15 { it.size.to_string() } else { format!("{:.3e}", it.size) },
        )
        .right("factor", |it| it.factor)
        .left("target", |it| &it.target.result)
        .right("seconds", |it| seconds(&it.target))
        .left("reference", |it| &it.reference.result)
        .right("seconds", |it| seconds(&it.reference));

    write!(out, "\n### By {title}\n\n{law}\n\n{table}")?;
    if along.budget_ended {
        writeln!(out, "\nThe budget ended before larger sizes could be measured.")?;
    }
    Ok(())
}

/// A sentence or two about a law.
fn law_in_words(law: &Law, title: &str, limit: f64) -> String {
    match law {
        Law::SlowAtEverySize => {
            format!(
                "**Slow at every size**: nothing is answered within {} s.",
                round_seconds(limit)
            )
        }
        Law::FastAtEverySize => {
            "**Fast at every size**: never measurably slower than the trivial script.".to_owned()
        }
        Law::TooFewPoints { usable } => format!(
            "**Too few points** for a law: a fit needs four sizes that are answered after at \
             least {NOISE_SECONDS} s of work; found {usable}."
        ),
        Law::Fitted(fit) if !fit.shows_growth() => {
            format!(
                "**No clear law**: the times of {} sizes do not show growth with 95 % confidence.",
                fit.points
            )
        }
        Law::Fitted(fit) => fitted_in_words(fit, title),
    }
}

fn fitted_in_words(fit: &Fit, title: &str) -> String {
    let Fit { rate, low, high, r_squared, r_squared_of_other, points, .. } = fit;
    let (form, other) = match fit.form {
        Form::Polynomial => ("Polynomial", "exponential"),
        Form::Exponential => ("Exponential", "polynomial"),
    };
    let of = if fit.form == Form::Polynomial { "degree" } else { "base per unit" };
    let mut words = format!(
        "**{form}** in the number of units ({title}): {of} {rate:.2} (95 % confidence: {low:.2} \
         to {high:.2}), R² {r_squared:.3} over {points} points; R² of the {other} law \
         {r_squared_of_other:.3}."
    );
    if !fit.exceeded_at.is_empty() {
        let sizes: Vec<String> = fit.exceeded_at.iter().map(ToString::to_string).collect();
        let _ = write!(
            words,
            " Time ran out at {}, where this law predicts less: it grows faster there.",
            sizes.join(", ")
        );
    }
    words
}

fn seconds(measured: &Measured) -> String {
    format!("{}{:.3}", if measured.ran_out { "> " } else { "" }, measured.seconds)
}

/// A count with its digits in groups of three.
fn count(value: u64) -> String {
    let digits = value.to_string();
    let mut out = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

#[cfg(test)]
mod tests;
