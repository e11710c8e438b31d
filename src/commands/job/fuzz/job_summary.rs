//! A run as a CI job shows it: `summary.md` and `junit.xml`.

use std::fmt::Write;

use super::earlier::Earlier;
use crate::commands::job::instances::instances_in;
use crate::defects::hunt::outcome::Defect;
use crate::defects::store::views::causes_in;
use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::Summary;
use crate::report::junit::{Case, Outcome, junit};
use crate::support::markdown::{code, fenced, plain};
use crate::support::number::counted;
use crate::support::storage::{RunDirectory, names};

/// GitHub shows 1 MiB of a job's summary.
const MOST_SHOWN: usize = 4096;

/// Writes both. `wrong` are the findings that fail the job.
pub(super) fn write(run: &RunDirectory, summary: &Summary, wrong: &[Defect], earlier: &Earlier) -> anyhow::Result<()> {
    let (root, mut failures) = (run.root(), Vec::new());
    let causes = causes_in(&run.path(names::DEFECTS));
    for defect in if summary.defects > 0 { instances_in(root, false)? } else { Vec::new() } {
        let cause = defect.name.parse().ok().and_then(|number| causes.get(&number));
        let stuck = cause
            .and_then(|it| it.function.as_ref())
            .map(|name| format!("; stuck in {}", code(name)))
            .unwrap_or_default();
        failures.push((
            format!("defect {}", defect.name),
            cause.map_or("slow", |it| &it.summary).to_owned() + &stuck,
            defect.best(),
        ));
    }
    failures.extend(wrong.iter().map(|it| {
        (format!("finding {}", it.number), plain(&it.because), it.folder(&run.path(names::HUNT)).join(names::REDUCED))
    }));
    let (target, reference, scripts) =
        (plain(&summary.target), plain(&summary.reference), counted(summary.evaluations as usize, "script"));
    let again = match earlier.returned().count() {
        0 => String::new(),
        count => format!(", {} back", counted(count, "fixed defect")),
    };
    let mut page = format!(
        "# {}{again}\n\n{target} against {reference}: {scripts}, seed {}, stopped by: {}.\n",
        counted(failures.len(), "new defect"),
        summary.seed,
        summary.stop_reason
    );
    if let Some(Reached { code, missed }) = Reached::read(root) {
        let _ = writeln!(page, "\n- {}", plain(&code));
        page.extend(missed.map(|it| format!("- {it}, see `{}`\n", names::CHANGED)));
    }
    let search = if summary.is_final() { Outcome::Passed } else { Outcome::Skipped(summary.stop_reason.clone()) };
    let mut cases = vec![Case { name: "search".to_owned(), outcome: search }];
    for (name, why, file) in failures {
        let script = std::fs::read_to_string(&file).ok().filter(|text| text.len() <= MOST_SHOWN).unwrap_or_default();
        let script = format!("; {}\n{script}", file.strip_prefix(root).unwrap_or(&file).display());
        let _ = write!(page, "\n## New {name}: {why}\n\n{}", fenced("smt2", &script));
        cases.push(Case { name, outcome: Outcome::Failed { why, text: script } });
    }
    page += if earlier.defects.is_empty() { "" } else { "\n## Known defects\n\n" };
    for (name, known) in &earlier.defects {
        let (state, outcome) = match (known.fixed, known.returned) {
            (true, _) => ("**fixed**", Outcome::Passed),
            (_, true) => ("**fails again**", Outcome::Failed { why: known.cause.clone(), text: String::new() }),
            _ => ("still fails", Outcome::Skipped(format!("known: {}", known.cause))),
        };
        let _ = writeln!(page, "- {state}: {} ({})", known.cause, plain(name));
        cases.push(Case { name: name.clone(), outcome });
    }
    run.write("summary.md", page.as_bytes())?;
    Ok(run.write("junit.xml", junit("fuzz", &cases).as_bytes())?)
}
