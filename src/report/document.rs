//! A LaTeX document in two columns with an experiment's tables and figures, to copy from.

use std::path::{Path, PathBuf};

use super::figure::Figure;
use super::figure::size::{COLUMN, POINTS_PER_INCH, Size};
use super::study::Study;
use super::{PLOTS, ReportError};
use crate::experiments::tables::Table;
use crate::experiments::tables::label::escape;
use crate::experiments::tables::latex;
use msf_support::storage::write_atomically;

const FILE: &str = "report.tex";
const FIRST_LINE: &str = "% `mulstringfuzz report` writes this file again: copy from it.\n";
const PREAMBLE: &str = r"\documentclass[twocolumn]{article}
\usepackage[letterpaper,textwidth=7.25in,textheight=9.5in,columnsep=0.25in]{geometry}
\usepackage{booktabs}
\usepackage{graphicx}
\extrafloats{200}
\sloppy
\begin{document}
";
/// The room for a plot over both columns, and above its caption, in points.
const WIDEST: f64 = 7.25 * POINTS_PER_INCH;
const HIGHEST: f64 = 8.2 * POINTS_PER_INCH;

/// Returns the file; `None` if the study has no experiment.
pub(super) fn write(
    study: &Study,
    tables: &[Vec<Table>],
    figures: &[&Figure],
    size: Size,
    out: &Path,
) -> Result<Option<PathBuf>, ReportError> {
    if study.experiments.is_empty() {
        return Ok(None);
    }
    let path = out.join(FILE);
    if std::fs::read(&path).is_ok_and(|text| !text.starts_with(FIRST_LINE.as_bytes())) {
        return Err(ReportError::Foreign { path });
    }

    let mut parts = vec![FIRST_LINE.to_owned() + PREAMBLE];
    parts.extend(tables.iter().flatten().map(latex::floats));
    parts.push("\\clearpage\n".to_owned());
    parts.extend(figures.iter().filter_map(|figure| render_figure(figure, size)));
    parts.push("\\end{document}\n".to_owned());

    write_atomically(&path, parts.join("\n").as_bytes())?;
    Ok(Some(path))
}

/// A plot is never scaled, because its letters would be. One that is too large stays a comment.
fn render_figure(figure: &Figure, size: Size) -> Option<String> {
    let drawing = figure.drawing.as_ref().ok()?;
    let Figure { name, title, caption, .. } = figure;
    if size.points > WIDEST || drawing.height > size.in_units(HIGHEST) {
        let cure = "choose fewer --arms, or another --width";
        return Some(format!("% {PLOTS}/{name}.pdf is larger than this page: {cure}.\n"));
    }

    let kind = if size.points > COLUMN { "figure*" } else { "figure" };
    let caption = escape(&format!("{title}. {caption}"));
    Some(format!(
        "\\begin{{{kind}}}[!tp]\n\\centering\n\\includegraphics{{{PLOTS}/{name}.pdf}}\n\
         \\caption{{{caption}}}\n\\label{{fig:{name}}}\n\\end{{{kind}}}\n"
    ))
}
