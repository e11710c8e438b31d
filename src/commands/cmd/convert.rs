//! `convert --dialect D FILE`: prints a script in another dialect.

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

use super::closing::close_scripts;
use crate::commands::job::destination::{for_each_script, write_one};
use crate::commands::job::input::{dialect_in_run, load_theories, read_unchanged, warn_of_escapes};
use msf_smt::anonymous::Renaming;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse_keeping};
use msf_smt::text::parse_file_leniently;
use msf_solvers::evaluate::written::with_old_regexes;
use msf_support::note;

/// What `--help` prints below the options.
const EXAMPLES: &str = "\
Examples:
  mulstringfuzz convert --dialect smtlib-2.5 a.smt2 --out old.smt2
  mulstringfuzz convert --dialect smtlib-2.6 --from smtlib-2.5 - < old.smt2
  mulstringfuzz convert --anonymise a.smt2 --out shared.smt2 --names private.tsv";

/// Print a script in another dialect: operators, regular-expression loops and string escapes are
/// translated; unknown constructs are copied unchanged.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Args {
    /// A script, or a folder of scripts; - is standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The dialect to print: smtlib-2.0, smtlib-2.5 or smtlib-2.6
    #[arg(long, required_unless_present = "anonymise")]
    dialect: Option<Dialect>,
    /// Replace names and the words in literals, and drop set-info and echo. Other literals may
    /// change the answer [default dialect: smtlib-2.6]
    #[arg(long)]
    anonymise: bool,
    /// Write to this new file which word stands for which of yours
    #[arg(long, value_name = "FILE", requires = "anonymise")]
    names: Option<PathBuf>,
    /// How the script's string literals are read [default: detected from the script]
    #[arg(long, value_name = "DIALECT")]
    from: Option<Dialect>,
    /// A file with more operators, in the syntax of the built-in theory files
    #[arg(long, value_name = "FILE")]
    theory: Vec<PathBuf>,
    /// Write to this file instead of standard output; for a folder of scripts, to this new folder
    #[arg(long, short, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Converts the file.
pub(crate) fn run(args: &Args, output: &mut dyn Write) -> anyhow::Result<()> {
    load_theories(&args.theory)?;
    check_names(args)?;

    let mut renaming = Renaming::keeping_numbers();
    for_each_script(&args.file, args.out.as_deref(), |file, out| {
        convert(args, file, &mut renaming, out, output)
    })?;

    if let Some(names) = &args.names {
        // `--out` may have been another name of that file.
        check_names(args)?;
        write_one(names, &renaming.table())?;
    }
    if let Some(values) = renaming.name_kept_values() {
        note::warn_once(&format!("these values stay, because answers depend on them: {values}"));
    }
    if renaming.may_change_answers() {
        note::once("string literals were replaced, so check that the answers are still the same");
    }
    close_scripts(args.out.as_deref());
    Ok(())
}

fn check_names(args: &Args) -> anyhow::Result<()> {
    let Some(names) = &args.names else { return Ok(()) };

    let is_taken = names.exists() || args.out.as_ref().is_some_and(|it| names.starts_with(it));
    ensure!(!is_taken, "{} is taken: choose a new file outside --out for --names", names.display());
    Ok(())
}

fn convert(
    args: &Args,
    file: &Path,
    renaming: &mut Renaming,
    out: Option<&Path>,
    output: &mut dyn Write,
) -> anyhow::Result<()> {
    let name = file.display().to_string();
    let text = read_unchanged(file)?;
    let dialect = args.from.or_else(|| dialect_in_run(file, &text));
    let script = match parse_file_leniently(file, &text, dialect) {
        // Replacing words needs no sorts.
        Err(error) if args.anonymise => {
            parse_keeping(&text, &name, ParseOptions { dialect }).map_err(|_| error)?.0
        }
        script => script?,
    };
    if args.from.is_none() {
        warn_of_escapes(file, &text, "--from");
    }

    let script = if args.anonymise {
        let renamed = renaming.rename_script(&script);
        renamed.with_context(|| format!("cannot replace the words of {name}: run `check` on it"))?
    } else {
        script
    };

    let dialect = args.dialect.unwrap_or(Dialect::SmtLib26);
    let script =
        with_old_regexes(&script, false).filter(|_| dialect != Dialect::SmtLib26).unwrap_or(script);
    let printed = script.to_file_text(dialect).with_context(|| name)?;
    match out {
        Some(out) => Ok(write_one(out, &printed)?),
        None => output.write_all(printed.as_bytes()).context("cannot write the script"),
    }
}
