//! The page: one HTML file that loads nothing.

pub(super) mod compared;
mod comparison;
mod defects;
mod distinct;
mod findings;
mod history;
mod markdown;
mod reach;
mod rerun;
mod smt;
mod table;
pub(super) mod triages;
mod verdict;

use std::collections::BTreeSet;
use std::path::Path;

use maud::{DOCTYPE, Html, ToHtml, html};

use super::View;
use super::causes::{self, Reported};
use super::error::ReportError;
use super::escape::finish;
use super::figure::Figure;
use super::figure::palette::Ink;
use super::figure::scale::grouped;
use super::figure::svg::{self, Styles};
use super::history::History;
use super::plots::operators::{SHARES, percent};
use super::plots::scatter::contradictions;
use super::plots::{self, Plots};
use super::series::operator_yields;
use super::study::{Run, Study};
use crate::defects::decisions::Decisions;
use crate::experiments::tables;
use crate::fuzzing::record::format::Summary;
use msf_support::number::counted;
use table::{Cell, Table};

const STYLE: &str = include_str!("report.css");
const SCRIPT: &str = include_str!("report.js");
/// Runs first, so that it sees every error of what follows.
const WATCH: &str =
    "window.reportErrors=[];addEventListener('error',e=>reportErrors.push(String(e.message)));";
/// Nothing is loaded from anywhere.
const POLICY: &str =
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:";

/// Contradictions that are listed.
const CONTRADICTIONS: usize = 100;
/// So many are listed without being asked for.
const CONTRADICTIONS_OPEN: usize = 8;

/// The sections: their names in links, and their titles.
const SECTIONS: [(&str, &str); 8] = [
    ("defects", "Defects"),
    ("pareto", "Pareto front and solving times"),
    ("runs", "Runs"),
    ("convergence", "Convergence"),
    ("scatter", "Target against reference"),
    ("operators", "Operators"),
    ("candidates", "Candidates"),
    ("rerun", "Rerun"),
];
/// The other sections are about a population of scripts, which a search of templates does not have.
const SECTIONS_OF_TEMPLATES: [&str; 3] = ["defects", "candidates", "rerun"];

/// The page as HTML. `folder` is where it will lie, to which links are relative.
pub(super) fn html(
    study: &Study,
    plots: &Plots,
    tables: &[Vec<tables::Table>],
    folder: &Path,
    view: View<'_>,
) -> Result<String, ReportError> {
    let mut sections = SECTIONS.to_vec();
    let has_scripts = study.runs().any(|run| !run.config.searches_only_templates());
    if !has_scripts && study.runs().next().is_some() {
        sections.retain(|(name, _)| SECTIONS_OF_TEMPLATES.contains(name));
    }

    let history = study.has_nights.then(|| History::of(study, view.decisions));
    let causes = history.as_ref().map_or_else(|| causes::of(study), causes::of_history);

    let mut rendered = Vec::new();
    rendered.extend(history.map(|it| ("history", "History", history::render(&it))));
    for (name, title) in sections {
        let content = render_section(name, study, &causes, plots, tables, folder, view.decisions)?;
        rendered.push((name, title, content));
    }
    Ok(render_page(&title(study), &rendered, view.reloads))
}

/// A whole page. Each section has its name in links, its title and its content.
fn render_page(title: &str, sections: &[(&str, &str, Html)], reloads: bool) -> String {
    let style_sheet = themes() + &svg::style_sheet(Styles::OfThePage) + STYLE;
    finish(html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (title) }
                style { (Html::from_already_escaped(style_sheet)) }
                script { (Html::from_already_escaped_const(WATCH)) }
            }
            body data-reloads[reloads] {
                header {
                    h1 { (title) }
                    button type="button" id="theme" { "theme: system" }
                }
                nav aria-label="Contents" {
                    ol {
                        @for (name, title, _) in sections {
                            li { a href={ "#" (name) } { (title) } }
                        }
                    }
                }
                main {
                    @for (name, title, content) in sections {
                        section id=(name) { h2 { (title) } (content) }
                    }
                }
                script { (Html::from_already_escaped_const(SCRIPT)) }
            }
        }
    })
}

fn title(study: &Study) -> String {
    if let [only] = study.experiments.as_slice() {
        return only.folder.plan.title.clone();
    }
    let (target, reference) = study.short_solvers();
    let (arms, runs) = (study.arms.len(), study.runs().count());
    let what = match (arms, runs) {
        (1, 1) => format!("run {}", study.runs().next().map_or("", |run| run.name.as_str())),
        (1, _) => format!("{runs} runs"),
        _ => format!("{arms} arms, {runs} runs"),
    };
    format!("What makes {target} slow, compared with {reference}: {what}")
}

/// The colours of both themes, as variables.
fn themes() -> String {
    let theme = |dark: bool| {
        let pick = |ink: Ink| if dark { ink.hex().1 } else { ink.hex().0 };
        let variables = Ink::all()
            .fold(String::new(), |all, ink| all + "--" + &ink.name() + ":" + &pick(ink) + ";");
        format!("color-scheme:{};{variables}", if dark { "dark" } else { "light" })
    };
    format!(
        ":root{{{0}}}\n@media screen and (prefers-color-scheme:dark){{:root{{{1}}}}}\n\
         @media screen{{:root[data-theme=light]{{{0}}}:root[data-theme=dark]{{{1}}}}}\n",
        theme(false),
        theme(true)
    )
}

fn render_section(
    name: &str,
    study: &Study,
    causes: &[Vec<Reported<'_>>],
    plots: &Plots,
    tables: &[Vec<tables::Table>],
    folder: &Path,
    decisions: &Decisions,
) -> Result<Html, ReportError> {
    Ok(match name {
        "defects" => html! {
            (verdict::render(study, causes.len()))
            (distinct::render(study, causes, folder, decisions))
            (findings::render(study, decisions))
        },
        "pareto" => html! {
            (render_figures(&plots.leading))
            (render_note(&plots::solved::source(study)))
            (render_figures(&plots.projections))
            (render_note(&plots::pareto::source(study)))
        },
        "runs" => html! {
            (comparison::render(study, tables))
            (verdict::render_totals(study, causes.len())?)
            (render_runs(study))
            (render_figures(&plots.cost))
        },
        "convergence" => html! {
            (render_figures(&plots.convergence))
            @if !plots.causes.is_empty() { (render_figures(&plots.causes)) }
            @if !plots.sweeps.is_empty() { (render_figures(&plots.sweeps)) }
        },
        "scatter" => html! {
            (render_figures(&plots.scatter))
            (render_note(plots::solved::given_up(study)))
            (render_contradictions(study))
        },
        "operators" => html! {
            (render_figures(&plots.operators))
            (render_operators(study))
        },
        "candidates" => defects::render(study),
        _ => rerun::render(study, folder),
    })
}

/// What holds for several plots, and would make each caption long.
fn render_note(note: &str) -> Html {
    html! { @if !note.is_empty() { p.quiet { (note) } } }
}

fn render_figures(figures: &[Figure]) -> Html {
    let reasons: BTreeSet<_> = figures.iter().filter_map(|it| it.drawing.as_ref().err()).collect();
    html! {
        div.figures { @for figure in figures { (render_figure(figure)) } }
        @for reason in reasons { (render_note(reason)) }
    }
}

fn render_figure(Figure { name, title, caption, drawing, .. }: &Figure) -> Html {
    let Ok(drawing) = drawing else { return html! {} };
    let style = format!("--width:{:.0}px", drawing.width);

    html! {
        figure id=(name) style=(style) {
            h3 { (title) }
            (svg::render(drawing, name, title, caption, Styles::OfThePage))
            figcaption {
                (caption) " "
                span.files {
                    @for kind in ["svg", "png", "pdf", "csv"] {
                        " " a href={ "plots/" (name) "." (kind) } { (kind.to_uppercase()) }
                    }
                }
            }
        }
    }
}

fn render_contradictions(study: &Study) -> Html {
    let found = contradictions(study);
    if found.is_empty() {
        return html! { p { "No two answers in these plots contradict each other." } };
    }

    html! {
        details.fold open[found.len() <= CONTRADICTIONS_OPEN] {
            summary {
                b.alarm { (counted(found.len(), "script")) " have contradicting answers" }
                ": at least one solver is wrong about each"
            }
            ul { @for one in found.iter().take(CONTRADICTIONS) { li { (one.words) } } }
        }
        @if found.len() > CONTRADICTIONS {
            p { "The first " (CONTRADICTIONS) " are listed; scatter.csv has all." }
        }
    }
}

fn render_operators(study: &Study) -> Html {
    let mut yields = Vec::new();
    for arm in &study.arms {
        yields.extend(operator_yields(arm.runs.iter()).into_iter().map(|row| (arm, row)));
    }
    let mut table = Table::of(&yields)
        .column("arm", |(arm, _)| Cell::text(&arm.label))
        .column("origin and operator", |(_, row)| Cell::text(&row.name))
        .column("offspring", |(_, row)| Cell::count(row.offspring as u64));
    for share in &SHARES {
        table = table.column(share.title, |(_, row)| {
            percent(share, row).map_or(Cell::missing(), |(key, text)| Cell::number(&text, key))
        });
    }

    html! {
        p {
            "Each cell gives the count, and in parentheses the share of the offspring and its 95 % \
             interval (Wilson) in percent."
        }
        @if study.compares() { details.fold { summary { "All operators of all arms" } (table) } }
        @else { (table) }
    }
}

fn render_runs(study: &Study) -> Html {
    let number = |value: f64, places: usize| Cell::number(&grouped(value, places), value);
    let of_summary = |run: &Run, value: fn(&Summary) -> f64| {
        run.summary.as_ref().map_or(Cell::missing(), |summary| number(value(summary), 1))
    };
    Table::of(study.arms.iter().flat_map(|arm| arm.runs.iter().map(move |run| (arm, run))))
        .column("run", |(_, run)| Cell::text(&run.name))
        .column("arm", |(arm, _)| Cell::text(&arm.label))
        .column("variant", |(_, run)| Cell::text(run.variant()))
        .column("seed", |(_, run)| {
            Cell::number(&run.config.seed.to_string(), run.config.seed as f64)
        })
        .column("state", |(_, run)| {
            Cell::text(run.summary.as_ref().map_or("not finished", |it| it.stop_reason.as_str()))
        })
        .column("evaluations", |(_, run)| Cell::count(run.sums.count as u64))
        .column("invalid", |(_, run)| Cell::count(run.sums.invalid as u64))
        .column("generations", |(_, run)| Cell::count(run.generations.len() as u64))
        .column("per minute (clock)", |(_, run)| of_summary(run, |it| it.evaluations_per_minute))
        .column("per CPU minute", |(_, run)| {
            number(60.0 * run.sums.count as f64 / run.sums.solver_seconds.max(f64::MIN_POSITIVE), 1)
        })
        .column("solver CPU [s]", |(_, run)| number(run.all_solver_seconds(), 0))
        .column("solver share [%]", |(_, run)| of_summary(run, |it| 100.0 * it.solver_share))
        .to_html()
}
