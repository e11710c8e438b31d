//! The page: one HTML file that loads nothing.

pub(super) mod compared;
mod comparison;
mod defects;
mod distinct;
mod findings;
mod reach;
mod rerun;
mod smt;
mod table;
mod verdict;

use std::fmt::Write;
use std::path::Path;

use super::causes::{self, Reported};
use super::error::ReportError;
use super::escape::escape;
use super::figure::Figure;
use super::figure::palette::Ink;
use super::figure::scale::grouped;
use super::figure::svg::{self, Styles};
use super::plots::operators::{SHARES, percent};
use super::plots::scatter::contradictions;
use super::plots::{self, Plots};
use super::series::operator_yields;
use super::study::{Run, Study};
use crate::fuzzing::record::format::Summary;
use crate::support::number::counted;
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
///
/// # Errors
/// [`ReportError`] if an experiment's finished runs or a run's changed functions cannot be read.
pub(super) fn html(study: &Study, plots: &Plots, folder: &Path) -> Result<String, ReportError> {
    let mut sections = SECTIONS.to_vec();
    let has_scripts = study.runs().any(|run| !run.config.searches_only_templates());
    if !has_scripts && study.runs().next().is_some() {
        sections.retain(|(name, _)| SECTIONS_OF_TEMPLATES.contains(name));
    }

    let mut out = open_page(&title(study), &sections);
    let causes = causes::of(study);
    for (name, title) in sections {
        let _ = writeln!(out, "<section id=\"{name}\"><h2>{title}</h2>");
        write_section(&mut out, name, study, &causes, plots, folder)?;
        out.push_str("</section>\n");
    }
    Ok(close_page(&out))
}

/// A page up to its first section. `sections` has their names in links, and their titles.
fn open_page(title: &str, sections: &[(&str, &str)]) -> String {
    let mut out = String::new();
    // A string cannot fail to be written to; so below.
    let _ = write!(
        out,
        "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{}</title>\n<style>\n{}{}{STYLE}</style>\n<script>{WATCH}</script></head>\n<body>\n\
         <header><h1>{}</h1><button type=\"button\" id=\"theme\">theme: system</button></header>\n",
        escape(title),
        themes(),
        svg::style_sheet(Styles::OfThePage),
        escape(title),
    );
    out.push_str("<nav aria-label=\"Contents\"><ol>");
    for (name, title) in sections {
        let _ = write!(out, "<li><a href=\"#{name}\">{title}</a></li>");
    }
    out.push_str("</ol></nav>\n<main>\n");
    out
}

fn close_page(page: &str) -> String {
    format!("{page}</main>\n<script>\n{SCRIPT}</script>\n</body></html>\n")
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

fn write_section(
    out: &mut String,
    name: &str,
    study: &Study,
    causes: &[Vec<Reported<'_>>],
    plots: &Plots,
    folder: &Path,
) -> Result<(), ReportError> {
    match name {
        "defects" => {
            verdict::write(out, study, causes.len());
            distinct::write(out, study, causes, folder);
            findings::write(out, study);
        }
        "pareto" => {
            write_figures(out, &plots.leading);
            write_note(out, &plots::solved::source(study));
            write_figures(out, &plots.projections);
            write_note(out, &plots::pareto::source(study));
        }
        "runs" => {
            comparison::write(out, study)?;
            verdict::write_totals(out, study, causes.len())?;
            write_runs(out, study);
            write_figures(out, &plots.cost);
        }
        "convergence" => {
            write_figures(out, &plots.convergence);
            for figures in
                [&plots.causes, &plots.population].into_iter().filter(|it| !it.is_empty())
            {
                write_figures(out, figures);
            }
        }
        "scatter" => {
            write_figures(out, &plots.scatter);
            write_note(out, plots::solved::given_up(study));
            write_contradictions(out, study);
        }
        "operators" => {
            write_figures(out, &plots.operators);
            write_operators(out, study);
        }
        "candidates" => defects::write(out, study),
        _ => rerun::write(out, study, folder),
    }
    Ok(())
}

/// What holds for several plots, and would make each caption long.
fn write_note(out: &mut String, note: &str) {
    if !note.is_empty() {
        let _ = writeln!(out, "<p class=\"quiet\">{}</p>", escape(note));
    }
}

fn write_figures(out: &mut String, figures: &[Figure]) {
    out.push_str("<div class=\"figures\">\n");
    for figure in figures {
        let name = figure.name;
        let Ok(canvas) = &figure.drawing else { continue };
        let class = match canvas.width {
            600.0.. => "wide-figure",
            500.0..600.0 => "half-figure",
            _ => "third-figure",
        };
        let _ = writeln!(out, "<figure id=\"{name}\" class=\"{class}\"><h3>{}</h3>", figure.title);

        out.push_str(&svg::write(canvas, name, figure.title, &figure.caption, Styles::OfThePage));
        let _ = writeln!(
            out,
            "<figcaption>{} <span class=\"files\"><a href=\"plots/{name}.svg\">SVG</a> <a \
             href=\"plots/{name}.png\">PNG</a> <a \
             href=\"plots/{name}.csv\">CSV</a></span></figcaption>",
            escape(&figure.caption)
        );
        out.push_str("</figure>\n");
    }
    out.push_str("</div>\n");
    for reason in figures
        .iter()
        .filter_map(|it| it.drawing.as_ref().err())
        .collect::<std::collections::BTreeSet<_>>()
    {
        write_note(out, reason);
    }
}

fn write_contradictions(out: &mut String, study: &Study) {
    let found = contradictions(study);
    if found.is_empty() {
        out.push_str("<p>No two answers contradict each other.</p>\n");
        return;
    }
    let open = if found.len() <= CONTRADICTIONS_OPEN { " open" } else { "" };
    let _ = write!(
        out,
        "<details class=\"fold\"{open}><summary><b class=\"alarm\">{} have contradicting \
         answers</b>: at least one solver is wrong about each</summary><ul>",
        counted(found.len(), "script")
    );
    for one in found.iter().take(CONTRADICTIONS) {
        let _ = write!(out, "<li>{}</li>", escape(&one.words()));
    }
    out.push_str("</ul></details>\n");
    if found.len() > CONTRADICTIONS {
        let _ = writeln!(out, "<p>The first {CONTRADICTIONS} are listed; scatter.csv has all.</p>");
    }
}

fn write_operators(out: &mut String, study: &Study) {
    let mut yields = Vec::new();
    for arm in &study.arms {
        yields.extend(operator_yields(arm.runs.iter()).into_iter().map(|row| (arm, row)));
    }
    let mut table = Table::of(&yields)
        .column("arm", |(arm, _)| Cell::text(study.label(arm)))
        .column("origin and operator", |(_, row)| Cell::text(&row.name))
        .column("offspring", |(_, row)| Cell::count(row.offspring as u64));
    for share in &SHARES {
        table = table.column(share.title, |(_, row)| {
            percent(share, row).map_or(Cell::missing(), |(key, text)| Cell::number(&text, key))
        });
    }

    out.push_str(
        "<p>Each cell gives the count, and in parentheses the share of the offspring and its 95 % \
         interval (Wilson) in percent.</p>",
    );
    let folded = study.compares();
    out.push_str(if folded {
        "<details class=\"fold\"><summary>All operators of all arms</summary>"
    } else {
        ""
    });
    table.write(out);
    out.push_str(if folded { "</details>\n" } else { "" });
}

fn write_runs(out: &mut String, study: &Study) {
    let number = |value: f64, places: usize| Cell::number(&grouped(value, places), value);
    let of_summary = |run: &Run, value: fn(&Summary) -> f64| {
        run.summary.as_ref().map_or(Cell::missing(), |summary| number(value(summary), 1))
    };
    Table::of(study.arms.iter().flat_map(|arm| arm.runs.iter().map(move |run| (arm, run))))
        .column("run", |(_, run)| Cell::text(&run.name))
        .column("arm", |(arm, _)| Cell::text(study.label(arm)))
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
            number(60.0 * run.sums.count as f64 / run.solver_seconds().max(f64::MIN_POSITIVE), 1)
        })
        .column("solver CPU [s]", |(_, run)| number(run.solver_seconds(), 0))
        .column("solver share [%]", |(_, run)| of_summary(run, |it| 100.0 * it.solver_share))
        .write(out);
}
