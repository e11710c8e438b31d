//! Wrong answers, wrong models and crashes that runs met on the way, as their hunts judged them.

use std::fmt::Write;

use super::defects::copyable;
use super::smt;
use super::table::{Cell, Table};
use crate::report::escape::escape;
use crate::report::study::{Finding, Run, Study};
use crate::support::number::counted;

/// Findings that a page shows.
const SHOWN: usize = 100;

/// The wrong answers, wrong models and crashes, each once: several runs may have reduced one to the
/// same script.
pub(super) fn distinct_wrong(study: &Study) -> Vec<&crate::defects::hunt::outcome::Defect> {
    let findings =
        study.runs().flat_map(|run| run.findings.iter().flatten()).map(|finding| &finding.defect);
    let wrong = findings.filter(|it| it.like.is_none() && it.kind.is_wrong());
    // Format 1 has no shapes.
    let mut seen = std::collections::BTreeSet::new();
    wrong
        .filter(|it| it.shape.is_empty() || seen.insert((it.kind, &it.solvers, &it.shape)))
        .collect()
}

/// Writes what the hunts of all runs found; nothing if they found nothing.
pub(super) fn write(out: &mut String, study: &Study) {
    let found: Vec<(&Run, &Finding)> = study
        .runs()
        .flat_map(|run| run.findings.iter().flatten().map(move |finding| (run, finding)))
        .collect();
    if found.is_empty() {
        return;
    }
    let _ = writeln!(
        out,
        "<details class=\"fold\"><summary><b>Wrong answers, invalid models and crashes</b>: \
         {}</summary>\n\
         <p>They were checked and reduced after the search. <code>hunt/findings</code> in a run's \
         directory has the evidence.</p>",
        counted(found.len(), "finding")
    );
    let distinct = distinct_wrong(study).len();
    if distinct < found.len() {
        let _ = writeln!(
            out,
            "<p>The top of the page counts {distinct}: the others are duplicates, or prove no \
             particular solver wrong.</p>"
        );
    }
    if found.len() > SHOWN {
        let _ = writeln!(out, "<p>The first {SHOWN} are shown.</p>");
    }
    Table::of(found.into_iter().take(SHOWN))
        .column("kind", |(_, it)| Cell::tight(it.defect.kind.name()))
        .column("run", |(run, it)| Cell::tight(&format!("{} {}", run.name, it.defect.number)))
        .column("like", |(_, it)| Cell::tight(it.defect.like.as_deref().unwrap_or_default()))
        .column("solver at fault", |(_, it)| Cell::text(&it.defect.solvers.join(", ")))
        .column("why", |(_, it)| Cell::text(&it.defect.because))
        .column("times", |(_, it)| Cell::count(it.defect.times))
        .column("size [B]", |(_, it)| Cell::count(it.defect.bytes as u64))
        .below(|(_, it)| below(it))
        .write(out);
    out.push_str("</details>\n");
}

fn below(finding: &Finding) -> String {
    let mut out = String::from("<details><summary>script and evidence</summary>");
    match &finding.instance {
        Some(instance) => copyable(&mut out, "smt", &smt::highlight(instance)),
        None => out.push_str("<p class=\"missing\">Its file no longer exists.</p>"),
    }
    if !finding.defect.evidence.is_empty() {
        copyable(&mut out, "shell", &escape(&finding.defect.evidence.join("\n")));
    }
    out.push_str("</details>");
    out
}
