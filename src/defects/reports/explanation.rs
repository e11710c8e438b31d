//! The sections of a report that say where the time goes and how it grows.

use std::fmt::Write;

use crate::defects::explain::growth::NOISE_SECONDS;
use crate::defects::explain::{
    Along, Explanation, Fit, Form, Growth, Hot, HotFunction, Law, Measured, Ranking, RunTotals,
    WhereTime,
};
use crate::support::markdown::cell;

impl Explanation {
    /// The two sections.
    pub fn markdown(&self) -> String {
        format!("{}\n{}", where_time_goes(&self.where_time_goes), how_it_grows(&self.growth))
    }
}

/// The section "Where the time goes".
pub fn where_time_goes(place: &WhereTime) -> String {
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
        hot.limit_seconds,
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
    write_functions(out, "Function", functions)?;
    writeln!(
        out,
        "\n| Line | in | slow | fast | ratio | of growth |\n\
         | --- | --- | ---: | ---: | ---: | ---: |"
    )?;
    for line in lines {
        let place = format!("{}:{}", line.file, line.line);
        write!(out, "| {} | `{}` ", cell(&place), cell(&line.function))?;
        write_counts(out, line.slow, line.fast, line.ratio, line.share)?;
    }
    writeln!(out)?;
    write_functions(out, "Generic function", generic)
}

fn write_functions(out: &mut String, title: &str, functions: &[HotFunction]) -> std::fmt::Result {
    writeln!(out, "| {title} | defined at | slow | fast | ratio | of growth |")?;
    writeln!(out, "| --- | --- | ---: | ---: | ---: | ---: |")?;
    for each in functions {
        write!(out, "| `{}` | {}:{} ", cell(&each.name), cell(&each.file), each.line)?;
        write_counts(out, each.slow, each.fast, each.ratio, each.share)?;
    }
    Ok(())
}

fn write_counts(
    out: &mut String,
    slow: u64,
    fast: u64,
    ratio: Option<f64>,
    share: f64,
) -> std::fmt::Result {
    let ratio = ratio.map_or_else(|| "new".to_owned(), |ratio| format!("{ratio:.1}"));
    writeln!(out, "| {} | {} | {ratio} | {:.1} % |", count(slow), count(fast), 100.0 * share)
}

/// The section "How it grows".
pub fn how_it_grows(growth: &Growth) -> String {
    let mut out = String::from("## How it grows\n\n");
    let Growth { target, reference, limit_seconds, trivial_seconds, dimensions } = growth;
    let _ = writeln!(
        out,
        "{target} and {reference} on scaled copies of the instance, {limit_seconds} s of CPU time \
         each; > marks lower bounds. Without assertions, {target} takes {trivial_seconds:.3} s, \
         which is subtracted before fitting."
    );
    if dimensions.is_empty() {
        out.push_str("\nThe instance has nothing that can be scaled.\n");
    }
    for along in dimensions {
        let _ = write_along(&mut out, along, growth);
    }
    out
}

fn write_along(out: &mut String, along: &Along, growth: &Growth) -> std::fmt::Result {
    let title = along.dimension.title();
    writeln!(
        out,
        "\n### By {title}\n\n{}\n",
        law_in_words(&along.law, title, growth.limit_seconds)
    )?;
    writeln!(out, "| {title} | factor | target | seconds | reference | seconds |")?;
    writeln!(out, "| ---: | ---: | --- | ---: | --- | ---: |")?;
    for point in &along.points {
        let (target, reference) = (&point.target, &point.reference);
        // A float has no more exact digits.
        let size =
            if point.size < 1e15 { point.size.to_string() } else { format!("{:.3e}", point.size) };
        write!(out, "| {size} | {} ", point.factor)?;
        writeln!(
            out,
            "| {} | {} | {} | {} |",
            target.result,
            seconds(target),
            reference.result,
            seconds(reference)
        )?;
    }
    if along.budget_ended {
        writeln!(out, "\nThe budget ended before larger sizes could be measured.")?;
    }
    Ok(())
}

/// A sentence or two about a law.
fn law_in_words(law: &Law, title: &str, limit: f64) -> String {
    match law {
        Law::SlowAtEverySize => {
            format!("**Slow at every size**: nothing is answered within {limit} s.")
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
