//! `report`: one HTML page about runs or an experiment, with its plots.

use std::io::Write;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use serde::Serialize;

use crate::commands::job::decisions::{DecisionsFile, in_force};
use crate::commands::job::place::check_folder_of_page;
use crate::defects::results::{REPORT_MARK, REPORT_PAGE};
use crate::experiments::tables::Choice;
use crate::report::figure::size::Size;
use crate::report::{self, View, Written};

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz report runs/z3                           # runs/z3/report/report.html
  mulstringfuzz report nights --watch                    # each defect once, kept up to date
  mulstringfuzz report runs/a runs/b --out comparison    # two search variants, side by side
  mulstringfuzz report runs/table1-afternoon --arms default,random --width 8.4cm";

/// `--watch` pauses at least so long, and so many times as long as it has worked.
const LEAST_PAUSE: Duration = Duration::from_secs(10);
const PAUSE_FACTOR: u32 = 20;

/// Write one self-contained HTML report on runs, with all plots as PDF, SVG, PNG and CSV.
///
/// An experiment also gets report.tex, a LaTeX document with its tables and figures.
#[derive(Clone, Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ReportArgs {
    /// Run directories, a folder of nights, or experiments; several are compared
    #[arg(value_name = "DIR", required = true)]
    pub folders: Vec<PathBuf>,
    /// Where report.html and plots/ go; an earlier report there is replaced [default: DIR/report
    /// for a single DIR]
    #[arg(long, short, value_name = "FOLDER")]
    pub out: Option<PathBuf>,
    /// Print the paths of the page and the plots as JSON
    #[arg(long)]
    pub json: bool,
    /// Keep the page up to date until no search is running
    #[arg(long)]
    pub watch: bool,
    #[command(flatten)]
    decisions: DecisionsFile,
    /// Show only these arms
    #[arg(long, value_name = "ARM", value_delimiter = ',')]
    arms: Vec<String>,
    #[command(flatten)]
    size: Size,
    #[command(flatten)]
    tables: Choice,
}

/// The result.
#[derive(Debug, Serialize)]
struct Row<'a> {
    report: String,
    document: Option<String>,
    plots: String,
    drawn: &'a [String],
    missing: Vec<Missing<'a>>,
    arms: usize,
    runs: usize,
    unfinished: usize,
}

/// A plot without data.
#[derive(Debug, Serialize)]
struct Missing<'a> {
    name: &'a str,
    reason: &'a str,
}

/// Writes the report, and to `output` where it is.
pub(crate) fn run(args: &ReportArgs, output: &mut dyn Write) -> anyhow::Result<()> {
    let out = match (&args.out, args.folders.as_slice()) {
        (Some(out), _) => out.clone(),
        (None, [one]) => one.join("report"),
        (None, _) => bail!("several DIRs need --out FOLDER for their common report"),
    };
    check_folder_of_page(&out, "a report", REPORT_PAGE, REPORT_MARK)?;
    args.decisions.put_in_force()?;
    args.size.check()?;
    let ReportArgs { arms, tables, .. } = args;
    let view = View { decisions: in_force(), reloads: args.watch, arms, size: args.size, tables };

    let mut began = Instant::now();
    let mut written = report::write(&args.folders, &out, view)?;
    print(&written, args.json, output).context("cannot print the report's path")?;
    output.flush()?;

    while written.reloads {
        std::thread::sleep(LEAST_PAUSE.max(PAUSE_FACTOR * began.elapsed()));
        began = Instant::now();
        written = report::write(&args.folders, &out, view)?;
    }
    Ok(())
}

fn print(written: &Written, json: bool, output: &mut dyn Write) -> anyhow::Result<()> {
    if !json {
        return Ok(writeln!(output, "{}", written.page.display())?);
    }
    let missing = written.missing.iter().map(|(name, reason)| Missing { name, reason }).collect();
    let row = Row {
        report: written.page.display().to_string(),
        document: written.document.as_ref().map(|it| it.display().to_string()),
        plots: written.plots.display().to_string(),
        drawn: &written.drawn,
        missing,
        arms: written.arms,
        runs: written.runs,
        unfinished: written.unfinished,
    };
    crate::commands::job::write_json(output, &row)
}
