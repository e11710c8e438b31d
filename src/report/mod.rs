//! The report: one HTML page about recorded runs that needs nothing else, and its plots as files.

mod causes;
mod defects;
mod document;
mod error;
mod escape;
pub(crate) mod history;
pub(crate) mod junit;
pub(crate) mod figure;
mod page;
mod plots;
mod releases;
pub(crate) mod series;
pub(crate) mod study;
pub(crate) mod triages;

use std::path::{Path, PathBuf};

pub(crate) use error::ReportError;

use crate::defects::compare::Compared;
use crate::defects::decisions::Decisions;
use crate::defects::matrix::{Matrix, Measure};
use crate::defects::reports::growth::GrowthReport;
use crate::defects::results::REPORT_PAGE;
use crate::experiments::tables::Choice;
use figure::Figure;
use figure::size::Size;
use figure::svg::{self, Styles};
use figure::{pdf, png};
use msf_support::parallel;
use msf_support::storage::file::unless_missing;
use msf_support::storage::{RecordError, RunDirectory, write_atomically};
use plots::Plots;
use study::Study;

/// What was written, and about what.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Written {
    pub page: PathBuf,
    /// The LaTeX document, if the report is about an experiment.
    pub document: Option<PathBuf>,
    pub plots: PathBuf,
    /// Names of the plots that were drawn.
    pub drawn: Vec<String>,
    /// Names of the plots for which there are no data, with the reason.
    pub missing: Vec<(String, String)>,
    pub arms: usize,
    /// Runs that the report is about.
    pub runs: usize,
    /// Of these, how many are not finished.
    pub unfinished: usize,
    /// Whether the page waits for a later one.
    pub reloads: bool,
}

/// What a page shows beside the records.
#[derive(Clone, Copy)]
pub(crate) struct View<'a> {
    pub(crate) decisions: &'a Decisions,
    /// Whether it loads itself again while a search is running.
    pub(crate) reloads: bool,
    /// The arms that it shows; all if there is none.
    pub(crate) arms: &'a [String],
    pub(crate) size: Size,
    pub(crate) tables: &'a Choice,
}

/// Reports on run directories and experiments: writes `report.html` and `plots/` in `out`, over
/// those of an earlier report. The same records give the same bytes.
pub(crate) fn write(
    folders: &[PathBuf],
    out: &Path,
    view: View<'_>,
) -> Result<Written, ReportError> {
    if let [folder] = folders
        && let Some(causes) = triages::list_causes(folder)
    {
        return write_triages(&causes, out, view.decisions);
    }

    let study = Study::read(folders, view.arms)?;
    let is_running = study
        .runs()
        .map(|it| &it.root)
        .chain(&study.not_begun)
        .any(|it| RunDirectory::is_in_use(it));
    let view = View { reloads: view.reloads && is_running, ..view };
    let plots = Plots::of(&study, view.size.width());
    let tables = study.make_tables(view.tables)?;

    // The page comes first, because it shows whose the plots are.
    let page = out.join(REPORT_PAGE);
    std::fs::create_dir_all(out).map_err(RecordError::write(out))?;
    write_atomically(&page, page::html(&study, &plots, &tables, out, view)?.as_bytes())?;

    let folder = out.join(PLOTS);
    std::fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;
    let all: Vec<&Figure> = plots.all().collect();
    parallel::try_map(&all, |figure| write_figure(figure, &folder, view.size))?;
    write_atomically(&folder.join("defects.csv"), &defects::data(&study).csv())?;
    let document = document::write(&study, &tables, &all, view.size, out)?;

    let missing = |figure: &&Figure| {
        figure.drawing.as_ref().err().map(|reason| (figure.name.clone(), reason.clone()))
    };
    Ok(Written {
        page,
        document,
        plots: folder,
        drawn: all
            .iter()
            .filter(|figure| figure.drawing.is_ok())
            .map(|figure| figure.name.clone())
            .collect(),
        missing: all.iter().filter_map(missing).collect(),
        arms: study.arms.len(),
        runs: study.runs().count(),
        unfinished: study.runs().filter(|run| !run.is_finished()).count(),
        reloads: view.reloads,
    })
}

/// A triage has no evaluations, so its page has no plots.
fn write_triages(
    causes: &[Vec<triages::Listed>],
    out: &Path,
    decisions: &Decisions,
) -> Result<Written, ReportError> {
    let (page, plots) = (out.join(REPORT_PAGE), out.join(PLOTS));
    std::fs::create_dir_all(&plots).map_err(RecordError::write(&plots))?;
    write_atomically(&page, page::triages::html(causes, decisions).as_bytes())?;
    Ok(Written { page, plots, ..Written::default() })
}

/// Writes the heat map of a matrix in `out`, which is made if it does not exist, how many
/// defects each solver has, and their times: `matrix`, `releases` and `cdf`, each as `.svg`, `.png`, `.pdf` and `.csv`.
pub(crate) fn write_matrix(matrix: &Matrix, out: &Path) -> Result<(), ReportError> {
    std::fs::create_dir_all(out).map_err(RecordError::write(out))?;
    write_figure(&plots::heat_map::heat_map(matrix), out, Size::default())?;
    if matrix.measure == Measure::Time {
        write_figure(&plots::compared::distribution(matrix), out, Size::default())?;
    }
    write_figure(&plots::releases::figure(matrix), out, Size::default())
}

pub(crate) const PLOTS: &str = "plots";
pub(crate) const COMPARISON_PAGE: &str = "compare.html";

/// Writes the page of a comparison in `out`, and its plots in `plots/`.
pub(crate) fn write_comparison(compared: &Compared, out: &Path) -> Result<(), ReportError> {
    let folder = out.join(PLOTS);
    std::fs::create_dir_all(&folder).map_err(RecordError::write(&folder))?;

    let figures = plots::compared::figures(compared);
    figures.iter().try_for_each(|figure| write_figure(figure, &folder, Size::default()))?;
    let page = page::compared::html(compared, &figures, out);
    Ok(write_atomically(&out.join(COMPARISON_PAGE), page.as_bytes())?)
}

/// Writes `growth.svg` and `growth.csv` in `out`. `solvers` are the target and the reference.
pub(crate) fn write_growth(
    growth: &GrowthReport,
    solvers: [&str; 2],
    out: &Path,
) -> Result<(), ReportError> {
    let figure = plots::growth::figure(growth, solvers);

    std::fs::create_dir_all(out).map_err(RecordError::write(out))?;
    write_atomically(&out.join("growth.csv"), &figure.data.csv())?;
    if let Ok(drawing) = &figure.drawing {
        let svg = svg::write(drawing, &figure.name, &figure.title, &figure.caption, Styles::Own);
        write_atomically(&out.join("growth.svg"), svg.as_bytes())?;
    }
    Ok(())
}

/// A plot as SVG, PNG and PDF, with what was plotted as CSV. A plot that cannot be drawn leaves no
/// drawing of an earlier report behind.
fn write_figure(figure: &Figure, folder: &Path, size: Size) -> Result<(), ReportError> {
    let path = |kind: &str| folder.join(format!("{}.{kind}", figure.name));
    write_atomically(&path("csv"), &figure.data.csv())?;
    let Ok(drawing) = &figure.drawing else {
        for path in ["svg", "png", "pdf"].map(path) {
            unless_missing(std::fs::remove_file(&path)).map_err(RecordError::write(&path))?;
        }
        return Ok(());
    };
    let svg = svg::write(drawing, &figure.name, &figure.title, &figure.caption, Styles::Own);
    write_atomically(&path("svg"), svg.as_bytes())?;
    write_atomically(&path("png"), &png::write(drawing)?)?;
    Ok(write_atomically(&path("pdf"), &pdf::write(drawing, size)?)?)
}
