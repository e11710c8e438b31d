//! `experiment tables`: the tables of what is finished, printed and written.

use std::io::Write;
use std::path::Path;

use anyhow::Context;
use walkdir::WalkDir;

use super::Which;
use crate::experiments::tables::{Choice, Format, Table, Tables};
use crate::experiments::{ExperimentError, names};

/// Print the tables for the finished runs.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct TablesArgs {
    #[command(flatten)]
    which: Which,
    /// The output format; tables/ in the experiment's folder has all formats
    #[arg(long, value_name = "FORMAT", default_value = "markdown")]
    format: Format,
    /// Print only the tables with these names, as in tables/: results, compare-timeouts, …
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    only: Vec<String>,
    /// Print the tables as JSON
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    choice: Choice,
}

/// Writes all tables, and prints those that were asked for to `output`.
pub(super) fn run(args: &TablesArgs, output: &mut dyn Write) -> anyhow::Result<()> {
    let folder = args.which.folder()?;
    let tables = match Tables::chosen(&folder, &args.choice) {
        Err(ExperimentError::NothingFinished { path }) if has_archives(&path) => {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let experiment = format!("{name}-{}", folder.plan.scale);
            anyhow::bail!(
                "the runs in {} are archives: unpack them with `EXPERIMENT={experiment} \
                 scripts/measurements/stored-runs.sh restore`, then name runs/{experiment}",
                path.display()
            )
        }
        tables => tables?,
    };
    let all = &tables.all;
    let names = || all.iter().map(|table| table.name.as_str()).collect::<Vec<_>>().join(", ");
    if let Some(unknown) =
        args.only.iter().find(|name| all.iter().all(|table| table.name != **name))
    {
        anyhow::bail!("there is no table `{unknown}`; there are {}", names());
    }
    let wanted = |name: &str| args.only.is_empty() || args.only.iter().any(|only| only == name);
    let chosen: Vec<_> = all.iter().filter(|table| wanted(&table.name)).cloned().collect();
    tables.write(&folder)?;
    let text = if args.json {
        serde_json::to_string_pretty(&chosen.iter().map(Table::json).collect::<Vec<_>>())? + "\n"
    } else {
        args.format.document(&chosen)
    };
    output.write_all(text.as_bytes()).context("cannot write the tables")
}

/// Whether an arm has its runs packed, as those in the project's `results/` are.
fn has_archives(root: &Path) -> bool {
    let mut runs = WalkDir::new(root.join(names::RUNS))
        .follow_links(true)
        .min_depth(2)
        .max_depth(2)
        .into_iter()
        .flatten();
    runs.any(|run| run.path().extension().is_some_and(|extension| extension == "gz"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packed_runs_are_told_from_unfinished_ones() {
        let root = tempfile::tempdir().unwrap();
        std::fs::create_dir_all(root.path().join("runs/default/001")).unwrap();
        assert!(!has_archives(root.path()));

        std::fs::write(root.path().join("runs/default/002.tar.gz"), "").unwrap();
        assert!(has_archives(root.path()));
    }
}
