//! The defects of all runs, each cause once: the reduced script, its releases, and links to its
//! files.

use std::fmt::Write;
use std::path::Path;

use super::defects::copyable;
use super::rerun::link_to;
use super::smt;
use crate::defects::explain::FLAME_GRAPH;
use crate::defects::reports::Fold;
use crate::defects::reports::growth::PROGRAM;
use crate::defects::reports::rank::split_folded;
use crate::defects::reports::severity::Class;
use crate::defects::store::views::{ISSUE, REPORT};
use crate::report::causes::{self, Reported};
use crate::report::escape::{escape, prose};
use crate::report::figure::scale::grouped;
use crate::report::figure::svg::{self, Styles};
use crate::report::plots::growth::figure_of_template;
use crate::report::releases::Releases;
use crate::report::study::{Distinct, Study};
use crate::smt::template::EXAMPLE_SIZE;
use crate::support::number::counted;

/// Defects that a page shows, and names of their scripts.
const SHOWN: usize = 100;
/// The others are folded, so that the plots follow soon.
const UNFOLDED: usize = 3;

const FILES: [(&str, &str); 4] = [
    (REPORT, "report"),
    (FLAME_GRAPH, "flame graph"),
    (ISSUE, "issue text"),
    (PROGRAM, "program for any size"),
];

/// Writes the defects, the worst first. `page` is the folder of the page, to which links are
/// relative.
pub(super) fn write(out: &mut String, study: &Study, found: &[Vec<Reported<'_>>], page: &Path) {
    let articles = |out: &mut String, causes: &[Vec<Reported<'_>>]| {
        out.push_str("<div class=\"defects\">\n");
        for cause in causes {
            write_defect(out, cause, study, page);
        }
        out.push_str("</div>\n");
    };
    let folded = |out: &mut String, summary: &str, causes: &[Vec<Reported<'_>>]| {
        if causes.is_empty() {
            return;
        }
        let _ = writeln!(out, "<details class=\"fold\"><summary>{summary}</summary>");
        if causes.len() > SHOWN {
            let _ = writeln!(out, "<p>The first {SHOWN} are shown.</p>");
        }
        articles(out, &causes[..causes.len().min(SHOWN)]);
        out.push_str("</details>\n");
    };
    let (shown, _) = split_folded(found, |cause| cause[0].fold());
    let (shown, last) = found.split_at(shown.len());
    let (worst, rest) = shown.split_at(shown.len().min(UNFOLDED));
    if found.is_empty() {
        out.push_str(
            "<p>No slow script is confirmed. <a href=\"#candidates\">Candidates</a> lists those \
             that seem slow.</p>\n",
        );
    } else {
        articles(out, worst);
    }
    folded(out, &format!("<b>{}</b>", counted(rest.len(), "more defect")), rest);
    for causes in last.chunk_by(|one, other| one[0].fold() == other[0].fold()) {
        let reason = escape(causes[0][0].fold().map_or("", Fold::reason));
        folded(
            out,
            &format!("{} ranked last, because {reason}", counted(causes.len(), "defect")),
            causes,
        );
    }
    let open: Vec<_> = causes::unconfirmed(study).map(|it| vec![it]).collect();
    folded(
        out,
        &format!("Not confirmed, and not counted: {}", counted(open.len(), "possible cause")),
        &open,
    );
    let stopped = study
        .runs()
        .filter(|run| run.triaged.as_ref().is_some_and(|triaged| triaged.stopped.is_some()));
    let stopped: Vec<&str> = stopped.map(|run| run.name.as_str()).collect();
    if !stopped.is_empty() {
        let _ = writeln!(
            out,
            "<p class=\"quiet\">Runs whose triage was stopped early: {}.</p>",
            escape(&stopped.join(", "))
        );
    }
}

/// One cause, by the first of the defects that have it.
fn write_defect(out: &mut String, cause: &[Reported<'_>], study: &Study, page: &Path) {
    let Some((defect, others)) = cause.split_first() else { return };
    let name = |it: &Reported<'_>| match study.runs().count() {
        1 => format!("{:03}", it.number),
        _ => format!("{:03} of {}", it.number, escape(&it.run.name)),
    };
    let summary = defect.cause.map(|it| format!(": {}", prose(&it.headline()))).unwrap_or_default();
    let _ = write!(out, "<article><h3>{:03}{summary}</h3>", defect.number);
    if study.runs().count() > 1 {
        let _ = write!(out, "<p class=\"quiet\">Defect {}</p>", name(defect));
    }
    write_script(out, defect);
    let _ = write!(out, "<p>{}</p>", facts(cause).join(" "));
    write_growth(out, defect);
    if defect.triaged.is_none_or(Distinct::is_confirmed) {
        write_releases(out, &Releases::of(defect), study);
    }
    write_links(out, defect, page);
    if !others.is_empty() {
        let _ = write!(
            out,
            "<details><summary>{} with this cause</summary>",
            counted(others.len(), "more defect")
        );
        for other in others {
            let _ = write!(out, "<p>Defect {}:</p>", name(other));
            write_script(out, other);
            write_links(out, other, page);
        }
        out.push_str("</details>");
    }
    if let Some(triaged) = defect.triaged {
        write_as_found(out, triaged);
    }
    out.push_str("</article>\n");
}

/// A defect that grows with size shows its small example.
fn write_script(out: &mut String, defect: &Reported<'_>) {
    let growth = defect.cause.and_then(|it| it.growth.as_ref());
    if growth.is_some() {
        let _ = write!(out, "<p>The script for n = {EXAMPLE_SIZE}:</p>");
    }
    copyable(out, "smt", &smt::highlight(growth.map_or(defect.script, |it| &it.example)));
}

fn write_growth(out: &mut String, defect: &Reported<'_>) {
    let Some(growth) = defect.cause.and_then(|it| it.growth.as_ref()) else { return };
    let config = &defect.run.config;
    let figure = figure_of_template(growth, [&config.target, &config.reference]);

    if let Ok(drawing) = &figure.drawing {
        // The ids within a page must differ.
        let name = format!("growth-{}", out.len());
        *out += &svg::write(drawing, &name, figure.title, &figure.caption, Styles::OfThePage);
    }
}

/// Sentences in HTML.
fn facts(cause: &[Reported<'_>]) -> Vec<String> {
    let Reported { triaged, cause: report, .. } = cause[0];
    let members = |it: &Reported<'_>| {
        it.cause.map(|it| it.joined.len()).or(it.triaged.map(|it| it.members.len()))
    };
    let scripts: usize = cause.iter().map(|it| members(it).unwrap_or(1)).sum();
    let stuck = report.and_then(|it| it.function.as_ref());
    let like = triaged.and_then(|it| it.like.as_ref());
    [
        stuck.map(|name| format!("The target is stuck in <code>{}</code>.", escape(name))),
        triaged.map(behaviour),
        cause[0].fold().map(|it| format!("It is ranked last, because {}.", escape(it.reason()))),
        Some(format!("Seen in {}.", counted(scripts, "script"))),
        like.map(|like| {
            format!("Probably the same as {:03}: {}.", like.number, prose(&like.because))
        }),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// A sentence in HTML on how the target fails.
fn behaviour(defect: &Distinct) -> String {
    if !defect.is_confirmed() {
        return format!("Its state is: {}.", defect.label());
    }
    match (defect.class(), defect.severity.ratio) {
        (Some(Class::GivesUp), _) => "The target answers <code>unknown</code>.".to_owned(),
        (Some(Class::SeedSensitive), _) => "Some random seeds avoid it.".to_owned(),
        (_, ratio @ 2.0..) => format!("The reference is over {} times as fast.", grouped(ratio, 0)),
        _ => String::new(),
    }
}

fn write_releases(
    out: &mut String,
    Releases { affected, unaffected, lucky }: &Releases,
    study: &Study,
) {
    let list = |names: &[String]| {
        escape(&names.iter().map(|it| study.short(it)).collect::<Vec<_>>().join(", ")).into_owned()
    };
    let _ = write!(out, "<p><b>Affected:</b> {}.", list(affected));
    if !unaffected.is_empty() {
        let _ = write!(out, " <b>Not affected:</b> {}.", list(unaffected));
    }
    if lucky.is_some() {
        let _ = write!(out, " The difference to {} may be luck.", list(lucky.as_slice()));
    } else if affected.len() + unaffected.len() == 1 {
        out.push_str(" No other release was compared.");
    }
    out.push_str("</p>");
}

/// Only files that exist are linked: a triage may end before it has sampled the stack.
fn write_links(out: &mut String, defect: &Reported<'_>, page: &Path) {
    let links = FILES.iter().filter_map(|(file, text)| link_to(page, &defect.folder, file, text));
    let _ = write!(out, "<p>{}</p>", links.collect::<Vec<_>>().join(" \u{b7} "));
}

fn write_as_found(out: &mut String, defect: &Distinct) {
    let names: Vec<&str> =
        defect.members.iter().take(SHOWN).map(|member| member.name.as_str()).collect();
    let _ = write!(
        out,
        "<details><summary>as it was found</summary><p>Found as {}.</p>",
        escape(&names.join(", "))
    );
    match &defect.found {
        Some(found) => copyable(out, "smt", &smt::highlight(found)),
        None => out.push_str("<p class=\"missing\">Its file no longer exists.</p>"),
    }
    out.push_str("</details>");
}
