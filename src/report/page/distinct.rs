//! The defects of all runs, each cause once: the reduced script, its releases, and links to its
//! files.

use std::path::Path;

use maud::{Html, html};

use super::defects::copyable;
use super::findings::render_file;
use super::history::render_decision;
use super::markdown::render_report;
use super::rerun::link_to;
use super::smt;
use crate::defects::decisions::Decisions;
use crate::defects::explain::FLAME_GRAPH;
use crate::defects::reports::Doubt;
use crate::defects::reports::growth::PROGRAM;
use crate::defects::reports::rank::split_ranked_last;
use crate::defects::reports::severity::Class;
use crate::defects::store::views::{ISSUE, REPORT};
use crate::report::causes::{self, Reported};
use crate::report::escape::{join, prose};
use crate::report::figure::scale::grouped;
use crate::report::figure::svg::{self, Styles};
use crate::report::plots::growth::figure;
use crate::report::releases::Releases;
use crate::report::study::{Distinct, Study};
use msf_smt::template::EXAMPLE_SIZE;
use msf_support::number::counted;

/// Defects that a page shows, and names of their scripts.
const SHOWN: usize = 100;
/// The others are folded, so that the plots follow soon.
const UNFOLDED: usize = 3;

const FILES: [(&str, &str); 3] =
    [(FLAME_GRAPH, "flame graph"), (ISSUE, "issue text"), (PROGRAM, "program for any size")];

/// The defects, the worst first. `page` is the folder of the page, to which links are relative.
pub(super) fn render(
    study: &Study,
    found: &[Vec<Reported<'_>>],
    page: &Path,
    decisions: &Decisions,
) -> Html {
    let articles = |causes: &[Vec<Reported<'_>>]| {
        html! {
            div.defects {
                @for cause in causes.iter().take(SHOWN) { (render_defect(cause, study, page, decisions)) }
            }
        }
    };
    let fold = |summary: Html, causes: &[Vec<Reported<'_>>]| {
        html! {
            @if !causes.is_empty() {
                details.fold {
                    summary { (summary) }
                    @if causes.len() > SHOWN { p { "The first " (SHOWN) " are shown." } }
                    (articles(causes))
                }
            }
        }
    };

    let (shown, _) = split_ranked_last(found, |cause| cause[0].doubt());
    let (shown, last) = found.split_at(shown.len());
    let (worst, rest) = shown.split_at(shown.len().min(UNFOLDED));
    let open: Vec<_> = causes::unconfirmed(study).map(|it| vec![it]).collect();
    let stopped = study
        .runs()
        .filter(|run| run.triaged.as_ref().is_some_and(|triaged| triaged.stopped.is_some()));
    let stopped: Vec<&str> = stopped.map(|run| run.name.as_str()).collect();

    html! {
        @if found.is_empty() {
            p {
                "No slow script is confirmed. " a href="#candidates" { "Candidates" }
                " lists those that seem slow."
            }
        } @else {
            (articles(worst))
        }
        (fold(html! { b { (counted(rest.len(), "more defect")) } }, rest))
        @for causes in last.chunk_by(|one, other| one[0].doubt() == other[0].doubt()) {
            @let count = counted(causes.len(), "defect");
            @let reason = causes[0][0].doubt().map_or("", Doubt::reason);
            (fold(html! { (count) " ranked last, because " (reason) }, causes))
        }
        @let count = counted(open.len(), "possible cause");
        (fold(html! { "Not confirmed, and not counted: " (count) }, &open))
        @if !stopped.is_empty() {
            p.quiet { "Runs whose triage was stopped early: " (stopped.join(", ")) "." }
        }
    }
}

/// One cause, by the first of the defects that have it.
fn render_defect(
    cause: &[Reported<'_>],
    study: &Study,
    page: &Path,
    decisions: &Decisions,
) -> Html {
    let Some((defect, others)) = cause.split_first() else { return html! {} };
    let name = |it: &Reported<'_>| match study.runs().count() {
        1 => format!("{:03}", it.number),
        _ => format!("{:03} of run {}", it.number, it.run.name),
    };

    html! {
        article {
            h3 {
                (format!("{:03}", defect.shown_as))
                @if let Some(report) = defect.cause { ": " (prose(&report.headline())) }
            }
            @if study.runs().count() > 1 { p.quiet { "Found as defect " (name(defect)) } }
            @if let Some(it) = decisions.find_in(&defect.folder) { p { b { "Marked:" } " " (render_decision(it)) } }
            (render_script(defect))
            (render_facts(cause))
            (render_growth(defect, study))
            @if defect.triaged.is_none_or(Distinct::is_confirmed) {
                (render_releases(&Releases::of(defect), study))
            }
            (render_links(defect, page))
            (render_report(&defect.folder.join(REPORT)))
            @if !others.is_empty() {
                details {
                    summary { (counted(others.len(), "more defect")) " with this cause" }
                    @for other in others {
                        p { "Defect " (name(other)) ":" }
                        (render_script(other))
                        (render_links(other, page))
                    }
                }
            }
            @if let Some(triaged) = defect.triaged { (render_as_found(triaged)) }
        }
    }
}

/// A defect that grows with size shows its small example.
fn render_script(defect: &Reported<'_>) -> Html {
    let growth = defect.cause.and_then(|it| it.growth.as_ref());
    html! {
        @if growth.is_some() { p { "The script for n = " (EXAMPLE_SIZE) ":" } }
        (copyable("smt", smt::highlight(growth.map_or(defect.script, |it| &it.example))))
    }
}

fn render_growth(defect: &Reported<'_>, study: &Study) -> Html {
    let Some(growth) = defect.cause.and_then(|it| it.growth.as_ref()) else { return html! {} };
    let config = &defect.run.config;
    let figure = figure(growth, [&config.target, &config.reference]);
    let Ok(drawing) = &figure.drawing else { return html! {} };

    // The ids within a page must differ, and each run numbers its defects from 1.
    let run = study.runs().position(|run| std::ptr::eq(run, defect.run)).unwrap_or_default();
    let name = format!("growth-{run}-{}", defect.number);
    svg::render(drawing, &name, &figure.title, &figure.caption, Styles::OfThePage)
}

fn render_facts(cause: &[Reported<'_>]) -> Html {
    let Reported { triaged, cause: report, .. } = cause[0];
    let members = |it: &Reported<'_>| {
        it.cause.map(|it| it.joined.len()).or(it.triaged.map(|it| it.members.len()))
    };
    let scripts: usize = cause.iter().map(|it| members(it).unwrap_or(1)).sum();

    html! {
        p {
            @if let Some(function) = report.and_then(|it| it.function.as_ref()) {
                "The target is stuck in " code { (function) } ". "
            }
            @if let Some(triaged) = triaged { (behaviour(triaged)) " " }
            @if let Some(doubt) = cause[0].doubt() {
                "It is ranked last, because " (doubt.reason()) ". "
            }
            "Seen in " (counted(scripts, "script")) "."
            @if let Some(like) = triaged.and_then(|it| it.like.as_ref()) {
                (format!(" Probably the same as {:03}: ", like.number)) (prose(&like.because)) "."
            }
        }
    }
}

/// A sentence on how the target fails.
fn behaviour(defect: &Distinct) -> Html {
    match (defect.class(), defect.severity.ratio) {
        _ if !defect.is_confirmed() => html! { "Its state is: " (defect.label()) "." },
        (Some(Class::GivesUp), _) => html! { "The target answers " code { "unknown" } "." },
        (Some(Class::SeedSensitive), _) => html! { "Some random seeds avoid it." },
        (_, ratio @ 2.0..) => {
            html! { "The reference is over " (grouped(ratio, 0)) " times as fast." }
        }
        _ => html! {},
    }
}

fn render_releases(Releases { affected, unaffected, lucky }: &Releases, study: &Study) -> Html {
    let list = |names: &[String]| join(names.iter().map(|it| study.short(it)), ", ");
    html! {
        p {
            b { "Affected:" } " " (list(affected)) "."
            @if !unaffected.is_empty() { " " b { "Not affected:" } " " (list(unaffected)) "." }
            @if let Some(lucky) = lucky {
                " The difference to " (study.short(lucky)) " may be luck."
            } @else if affected.len() + unaffected.len() == 1 {
                " No other release was compared."
            }
        }
    }
}

/// Only files that exist are linked: a triage may end before it has sampled the stack.
fn render_links(defect: &Reported<'_>, page: &Path) -> Html {
    let links = FILES.iter().filter_map(|(file, text)| link_to(page, &defect.folder, file, text));
    html! { p { (join(links, " \u{b7} ")) } }
}

fn render_as_found(defect: &Distinct) -> Html {
    let names = defect.members.iter().take(SHOWN).map(|member| &member.name);
    html! {
        details {
            summary { "as it was found" }
            p { "Found as " (join(names, ", ")) "." }
            (render_file(defect.found.as_deref()))
        }
    }
}
