//! A run as a CI job shows it: `summary.md` and `junit.xml`.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::Path;

use super::earlier::Earlier;
use super::news::New;
use crate::commands::gate::Gate;
use crate::commands::job::excuses::Excuses;
use crate::commands::job::recorded::JOB_SUMMARY;
use crate::defects::decisions::Decisions;
use crate::defects::guard::recheck::KnownDefect;
use crate::defects::reports::names::with_short_names;
use crate::defects::store::import::Scope;
use crate::defects::store::views::withdrawn_in;
use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::Summary;
use crate::fuzzing::run::{StopReason, Templates};
use crate::report::junit::{Case, Outcome, junit};
use msf_smt::template::EXAMPLE_SIZE;
use msf_support::markdown::{code, fenced, plain};
use msf_support::number::counted;
use msf_support::storage::{RunDirectory, names, read_json};

/// GitHub shows 1 MiB of a job's summary.
const MOST_SHOWN: usize = 4096;
/// So few changed functions tell where a regression lies.
const MOST_NAMED: usize = 10;

/// Writes both. `news` come in the order in which they are shown.
pub(super) fn write(
    run: &RunDirectory,
    summary: &Summary,
    news: &[New<'_>],
    doubts: &[String],
    Excuses { earlier, decisions, .. }: Excuses<'_>,
) -> anyhow::Result<()> {
    let (marked, news): (Vec<&New<'_>>, Vec<&New<'_>>) =
        news.iter().partition(|it| it.decision.is_some());
    let news = &news[..];

    let short = |text: &str| with_short_names(text, &[&summary.target, &summary.reference]);
    let incomplete = sum_up_search(run.root(), summary, doubts).why_incomplete();
    let search = match incomplete.clone() {
        Some(why) => Outcome::Failed { why, text: String::new() },
        None if summary.is_final() => Outcome::Passed,
        None => Outcome::Skipped(summary.stop_reason.clone()),
    };
    let mut page = Page {
        run,
        text: heading(summary, &describe_tried(run.root(), summary), news, earlier),
        cases: Vec::new(),
    };
    page.text.extend(incomplete.map(|why| format!("\n**No pass**, because {}.\n", plain(&why))));
    page.text.extend(unexamined(summary));
    page.case("search", search);
    for new in news.iter().filter(|it| it.no_regression.is_none()) {
        page.failure(&format!("New {}", new.name), new);
    }
    for (file, name, KnownDefect { cause, .. }) in earlier.regressed() {
        let again = New::named(name.clone(), cause.clone(), run.path(&file));
        page.failure(&format!("Fails again, {}", plain(name)), &again);
    }
    page.others(news, earlier.scope);
    page.marked(&marked);
    for (number, why) in withdrawn_in(&run.path(names::TRIAGE)) {
        let _ = writeln!(page.text, "\nDefect {number:03} is withdrawn: {}.", plain(&why));
    }
    page.known(earlier, decisions);
    page.coverage();
    run.write(JOB_SUMMARY, short(&page.text).as_bytes())?;
    Ok(run.write("junit.xml", short(&junit("fuzz", &page.cases)).as_bytes())?)
}

/// A search has no end, so what its budget leaves unexamined is no gap. But any of these `doubts`
/// is one.
pub(super) fn sum_up_search(run: &Path, summary: &Summary, doubts: &[String]) -> Gate {
    let has_checked =
        summary.evaluations > summary.invalid || count_templates(run).is_some_and(|it| it > 0);

    let gap = if summary.stop_reason == StopReason::Crashes.name() {
        Some("a solver crashes on nearly all scripts, which ended the search")
    } else {
        (!has_checked && doubts.is_empty())
            .then_some("the search ended before the target had run any script")
    };
    let gaps = gap.map(str::to_owned).into_iter().chain(doubts.iter().cloned()).collect();
    Gate { has_found: false, has_checked, gaps }
}

fn count_templates(run: &Path) -> Option<u64> {
    Some(read_json::<Templates>(&run.join(names::TEMPLATES)).ok()??.tried)
}

/// Such as "900 scripts and 40 templates".
pub(super) fn describe_tried(run: &Path, summary: &Summary) -> String {
    let scripts = counted(summary.evaluations as usize, "script");

    match count_templates(run).map(|it| counted(it as usize, "template")) {
        None => scripts,
        Some(templates) if summary.evaluations == 0 => templates,
        Some(templates) => format!("{scripts} and {templates}"),
    }
}

fn heading(summary: &Summary, tried: &str, news: &[&New<'_>], earlier: &Earlier) -> String {
    let findings = news.iter().filter(|it| it.is_finding()).count();
    let regressions = news.iter().filter(|it| it.no_regression.is_none()).count();
    let returned = earlier.returned().count();

    let counts = [
        Some(counted(news.len() - findings, "new defect")),
        (findings > 0).then(|| counted(findings, "new finding")),
        (!news.is_empty()).then(|| counted(regressions, "regression")),
        (returned > 0).then(|| format!("{} back", counted(returned, "fixed defect"))),
    ];
    format!(
        "# {}\n\n{} against {}: {tried}, seed {}, stopped by: {}.\n",
        counts.into_iter().flatten().collect::<Vec<_>>().join(", "),
        plain(&summary.target),
        plain(&summary.reference),
        summary.seed,
        summary.stop_reason
    )
}

/// The text of `summary.md`, and the cases of `junit.xml`.
struct Page<'a> {
    run: &'a RunDirectory,
    text: String,
    cases: Vec<Case>,
}

impl Page<'_> {
    fn case(&mut self, name: &str, outcome: Outcome) {
        self.cases.push(Case { name: name.to_owned(), outcome });
    }

    fn place(&self, new: &New<'_>) -> String {
        new.script.strip_prefix(self.run.root()).unwrap_or(&new.script).display().to_string()
    }

    fn script(&self, new: &New<'_>) -> String {
        if let Some(example) = &new.example {
            return format!("; {}, at n = {EXAMPLE_SIZE}\n{example}", self.place(new));
        }

        let script =
            std::fs::read_to_string(&new.script).ok().filter(|text| text.len() <= MOST_SHOWN);
        format!("; {}\n{}", self.place(new), script.as_deref().unwrap_or("; not shown here\n"))
    }

    fn failed(&self, new: &New<'_>) -> Outcome {
        let why = new
            .symptom
            .as_ref()
            .map_or_else(|| new.why.clone(), |symptom| format!("{symptom}: {}", new.why));
        Outcome::Failed { why, text: self.script(new) }
    }

    fn failure(&mut self, title: &str, new: &New<'_>) {
        let symptom = new.symptom.as_ref().map_or_default(|it| format!("{it}.\n\n"));
        let script = fenced("smt2", &self.script(new));
        let _ = write!(self.text, "\n## {title}: {}\n\n{symptom}{script}", new.why);
        self.case(&new.name, self.failed(new));
    }

    fn others(&mut self, news: &[&New<'_>], scope: Scope) {
        for (place, (new, because)) in
            news.iter().filter_map(|it| Some((it, it.no_regression?))).enumerate()
        {
            let (heading, file) =
                (if place == 0 { "\n## Not regressions\n\n" } else { "" }, code(&self.place(new)));
            let _ = writeln!(
                self.text,
                "{heading}- {}, because {because}: {} ({file})",
                new.name, new.why
            );
            let skipped = Outcome::Skipped(format!("no regression: {because}"));
            self.case(
                &new.name,
                if scope == Scope::StillJudged { skipped } else { self.failed(new) },
            );
        }
    }

    fn marked(&mut self, marked: &[&New<'_>]) {
        self.text.extend(marked.first().map(|_| "\n## Marked defects\n\n"));
        for new in marked {
            let decision = new.decision.map_or_default(ToString::to_string);
            let _ = writeln!(self.text, "- {}: {} ({})", new.name, new.why, plain(&decision));
            self.case(&new.name, Outcome::Skipped(decision));
        }
    }

    fn known(&mut self, earlier: &Earlier, decisions: &Decisions) {
        let mut listed: Vec<(&String, &KnownDefect)> = Vec::new();
        for (name, defect) in earlier.defects.iter().filter(|(_, it)| !it.has_regressed()) {
            if !listed.iter().any(|(_, it)| repeats(defect, it)) {
                listed.push((name, defect));
            }
        }

        for (place, (name, defect)) in listed.into_iter().enumerate() {
            let KnownDefect { cause, fixed, returned, .. } = defect;
            let decision = earlier
                .find_decision(defect, decisions)
                .map(|it| format!("; {}", plain(&it.to_string())));
            let heading = if place == 0 { "\n## Known defects\n\n" } else { "" };
            let state = match (fixed, returned) {
                (true, _) => "**fixed**",
                (_, true) => "fails again, but is no proven regression",
                _ => "still fails",
            };
            let _ = writeln!(
                self.text,
                "{heading}- {state}: {cause} ({}{})",
                plain(name),
                decision.unwrap_or_default()
            );
            self.case(
                name,
                if *fixed { Outcome::Passed } else { Outcome::Skipped(format!("known: {cause}")) },
            );
        }
    }

    fn coverage(&mut self) {
        if let Some(Reached { code: reached, missed, changed }) = Reached::read(self.run.root()) {
            let _ = writeln!(self.text, "\n## Coverage\n\n- {}", plain(&reached));
            self.text.extend(missed.map(|it| format!("- {it}, see `{}`\n", names::CHANGED)));
            if (1..=MOST_NAMED).contains(&changed.len()) {
                let distinct: BTreeSet<&String> = changed.iter().collect();
                let names: Vec<String> = distinct.iter().map(|name| code(name)).collect();
                let _ = writeln!(
                    self.text,
                    "- the target's code differs from the reference's in {}",
                    names.join(", ")
                );
            }
        }
    }
}

/// Whether two nights have met one finding, and it has one state now.
fn repeats(one: &KnownDefect, other: &KnownDefect) -> bool {
    let identities = one.identity.as_ref().zip(other.identity.as_ref());
    one.is_finding()
        && (one.fixed, one.returned) == (other.fixed, other.returned)
        && identities.is_some_and(|(ours, theirs)| theirs.covers(ours))
}

/// One line on what the run has not listed.
fn unexamined(summary: &Summary) -> Option<String> {
    let counts = [
        (summary.refuted, "dismissed candidate"),
        (summary.candidates, "further candidate"),
        (summary.aftermath.unjudged_suspects.unwrap_or(0), "unchecked answer"),
    ];
    let some = counts.into_iter().filter(|(count, _)| *count > 0);
    let words: Vec<String> = some.map(|(count, thing)| counted(count as usize, thing)).collect();
    (!words.is_empty()).then(|| format!("Not listed: {}.\n", words.join(", ")))
}
