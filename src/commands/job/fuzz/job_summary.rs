//! A run as a CI job shows it: `summary.md` and `junit.xml`.

use std::fmt::Write;

use super::earlier::Earlier;
use super::news::New;
use crate::defects::reports::names::with_short_names;
use crate::defects::store::import::Scope;
use crate::defects::store::views::withdrawn_in;
use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::Summary;
use crate::report::junit::{Case, Outcome, junit};
use crate::support::markdown::{code, fenced, plain};
use crate::support::number::counted;
use crate::support::storage::{RunDirectory, names};

/// GitHub shows 1 MiB of a job's summary.
const MOST_SHOWN: usize = 4096;

/// Writes both. `news` come in the order in which they are shown, and leave out so many `unreduced` wrong results.
pub(super) fn write(
    run: &RunDirectory,
    summary: &Summary,
    news: &[New],
    unreduced: usize,
    earlier: &Earlier,
) -> anyhow::Result<()> {
    let root = run.root();
    let short = |text: &str| with_short_names(text, &[&summary.target, &summary.reference]);
    let (regressions, others): (Vec<&New>, Vec<&New>) = news.iter().partition(|it| it.no_regression.is_none());
    let (target, reference, scripts) =
        (plain(&summary.target), plain(&summary.reference), counted(summary.evaluations as usize, "script"));
    let again = match earlier.returned().count() {
        0 => String::new(),
        count => format!(", {} back", counted(count, "fixed defect")),
    };
    let mut page = format!(
        "# {}{}{again}\n\n{target} against {reference}: {scripts}, seed {}, stopped by: {}.\n",
        counted(news.len(), "new defect"),
        if news.is_empty() { String::new() } else { format!(", {}", counted(regressions.len(), "regression")) },
        summary.seed,
        summary.stop_reason
    );
    page.extend(unexamined(summary, unreduced));
    if let Some(Reached { code, missed }) = Reached::read(root) {
        let _ = writeln!(page, "\n- {}", plain(&code));
        page.extend(missed.map(|it| format!("- {it}, see `{}`\n", names::CHANGED)));
    }
    let search = if summary.is_final() { Outcome::Passed } else { Outcome::Skipped(summary.stop_reason.clone()) };
    let mut cases = vec![Case { name: "search".to_owned(), outcome: search }];
    let place = |new: &New| new.script.strip_prefix(root).unwrap_or(&new.script).display().to_string();
    let text = |new: &New| {
        let script = std::fs::read_to_string(&new.script).ok().filter(|text| text.len() <= MOST_SHOWN);
        format!("; {}\n{}", place(new), script.unwrap_or_default())
    };
    for new in &regressions {
        let _ = write!(page, "\n## New {}: {}\n\n{}", new.name, new.why, fenced("smt2", &text(new)));
    }
    page += if others.is_empty() { "" } else { "\n## Not regressions\n\n" };
    for new @ New { name, why, no_regression, .. } in others {
        let _ =
            writeln!(page, "- {name}, because {}: {why} ({})", no_regression.unwrap_or_default(), code(&place(new)));
    }
    cases.extend(news.iter().map(|new| {
        let outcome = match new.no_regression.filter(|_| earlier.scope == Scope::Confirmed) {
            Some(why) => Outcome::Skipped(format!("no regression: {why}")),
            None => Outcome::Failed { why: short(&new.why), text: text(new) },
        };
        Case { name: new.name.clone(), outcome }
    }));
    for (number, why) in withdrawn_in(&run.path(names::TRIAGE)) {
        let _ = writeln!(page, "\nDefect {number:03} is withdrawn: {}.", plain(&why));
    }
    page += if earlier.defects.is_empty() { "" } else { "\n## Known defects\n\n" };
    for (name, known) in &earlier.defects {
        let (state, outcome) = match (known.fixed, known.returned) {
            (true, _) => ("**fixed**", Outcome::Passed),
            (_, true) if known.by_luck => {
                ("fails again, perhaps by luck", Outcome::Skipped(format!("known: {}", known.cause)))
            }
            (_, true) => ("**fails again**", Outcome::Failed { why: known.cause.clone(), text: String::new() }),
            _ => ("still fails", Outcome::Skipped(format!("known: {}", known.cause))),
        };
        let _ = writeln!(page, "- {state}: {} ({})", known.cause, plain(name));
        cases.push(Case { name: name.clone(), outcome });
    }
    run.write("summary.md", short(&page).as_bytes())?;
    Ok(run.write("junit.xml", junit("fuzz", &cases).as_bytes())?)
}

/// One line on what the run has not listed.
fn unexamined(summary: &Summary, unreduced: usize) -> Option<String> {
    let counts = [
        (unreduced as u64, "unreduced wrong result"),
        (summary.refuted, "dismissed candidate"),
        (summary.candidates, "further candidate"),
        (summary.aftermath.unjudged_suspects.unwrap_or(0), "unchecked answer"),
    ];
    let some = counts.into_iter().filter(|(count, _)| *count > 0);
    let words: Vec<String> = some.map(|(count, thing)| counted(count as usize, thing)).collect();
    (!words.is_empty()).then(|| format!("Not listed: {}.\n", words.join(", ")))
}
