//! The defects of all runs, each cause once: the reduced script first, the script as it was found folded.

use std::fmt::Write;

use super::defects::copyable;
use super::smt;
use super::table::{Cell, table};
use crate::report::causes::{self, Reported};
use crate::report::escape::{escape, prose};
use crate::report::figure::scale::grouped;
use crate::report::plots::count;
use crate::report::study::Study;

/// Defects that a page shows, and names of their scripts.
const SHOWN: usize = 100;

const HEADINGS: [&str; 5] = ["defect", "run", "class", "times slower", "instances"];

/// Writes the defects, if any run has grouped its candidates, and says whether one has.
pub(super) fn write(out: &mut String, study: &Study) -> bool {
    if study.runs().all(|run| run.triaged.is_none() && run.causes.is_empty()) {
        return false;
    }
    let found = causes::of(study);
    let _ = writeln!(
        out,
        "<h3>Distinct defects</h3>\n<p>{}, one for each confirmed cause. Each has a report in its run's \
         <code>defects/NNN</code> or <code>triage/clusters/NNN</code>.</p>",
        count(found.len(), "distinct defect")
    );
    if study.runs().any(|run| !run.shares.is_empty()) {
        out.push_str("<p>A census has its reports in <code>census/clusters/NNN</code>. They list only the instances that it had to examine.</p>\n");
    }
    let stopped = study.runs().filter(|run| run.triaged.as_ref().is_some_and(|triaged| triaged.stopped.is_some()));
    let stopped: Vec<&str> = stopped.map(|run| run.label.as_str()).collect();
    if !stopped.is_empty() {
        let _ = writeln!(out, "<p>The triage was stopped early: {}.</p>", escape(&stopped.join(", ")));
    }
    if found.len() > SHOWN {
        let _ = writeln!(out, "<p>The first {SHOWN} are shown.</p>");
    }
    if !found.is_empty() {
        table(out, &HEADINGS, found.iter().take(SHOWN).map(|cause| (cells(cause), Some(below(cause)))));
    }
    let open: Vec<_> = causes::unconfirmed(study).take(SHOWN).map(|it| [it]).collect();
    if !open.is_empty() {
        out.push_str("<h3>Not confirmed, and not counted</h3>\n");
        table(out, &HEADINGS, open.iter().map(|cause| (cells(cause), Some(below(cause)))));
    }
    true
}

fn cells(cause: &[Reported<'_>]) -> Vec<Cell> {
    let Reported { run, number, triaged, .. } = cause[0];
    let ratio = triaged.map_or(0.0, |it| it.severity.ratio);
    let times = if ratio > 0.0 { format!(">\u{202f}{}", grouped(ratio, 0)) } else { "\u{2013}".to_owned() };
    let members = |it: &Reported<'_>| it.cause.map(|it| it.joined.len()).or(it.triaged.map(|it| it.members.len()));
    vec![
        Cell::tight(&format!("{number:03}")),
        Cell::text(&run.label),
        Cell::tight(triaged.map_or("confirmed", |it| it.label())),
        Cell::number(&times, ratio),
        Cell::count(cause.iter().map(|it| members(it).unwrap_or(1) as u64).sum()),
    ]
}

fn below(cause: &[Reported<'_>]) -> String {
    let mut out = String::new();
    if let Some(cause) = cause[0].cause {
        let stuck =
            cause.function.as_ref().map(|name| format!(" The solver is stuck in <code>{}</code>.", escape(name)));
        let _ = write!(out, "<p>Cause: {}.{}</p>", prose(&cause.summary), stuck.unwrap_or_default());
    }
    copyable(&mut out, "smt", &smt::highlight(cause[0].script));
    for Reported { run, number, script, .. } in &cause[1..] {
        let _ = write!(out, "<details><summary>also defect {number:03} of {}</summary>", escape(&run.label));
        copyable(&mut out, "smt", &smt::highlight(script));
        out.push_str("</details>");
    }
    let Some(defect) = cause[0].triaged else { return out };
    if let Some(like) = &defect.like {
        let _ = write!(out, "<p>Probably the same as {:03}: {}.</p>", like.number, prose(&like.because));
    }
    let names: Vec<&str> = defect.members.iter().take(SHOWN).map(|member| member.name.as_str()).collect();
    let _ = write!(out, "<details><summary>as it was found</summary><p>Found as {}.</p>", escape(&names.join(", ")));
    match &defect.found {
        Some(found) => copyable(&mut out, "smt", &smt::highlight(found)),
        None => out.push_str("<p class=\"missing\">Its file no longer exists.</p>"),
    }
    out.push_str("</details>");
    out
}
