//! The texts that a user names: theories, scripts, standard input.

mod logs;

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::os::unix::fs::FileTypeExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::Context as _;
use parking_lot::Mutex;

use crate::defects::oracle::model::remove_printing;
use crate::defects::oracle::omissions::describe_queries_after_exit;
use crate::defects::oracle::queries::NO_QUERY;
pub(crate) use crate::defects::results::is_standard_input;
use crate::fuzzing::config::{RunOptions, absolute};
pub(crate) use logs::{split_file, split_script_file};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, detect, parse_lenient};
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::signature::load_theory;
use msf_smt::text::spelling::check_spelling;
use msf_smt::text::{self, Syntax, log};
use msf_support::note;
use msf_support::number::counted;
use msf_support::storage::names;

/// Loads the user's theory files, before any script is read.
pub(crate) fn load_theories(files: &[PathBuf]) -> anyhow::Result<()> {
    for file in files {
        load_theory(&read(file)?, &file.display().to_string())?;
    }
    Ok(())
}

/// What was read from standard input and from pipes, so that they can be opened again as files can.
static PIPES: Mutex<BTreeMap<PathBuf, Arc<[u8]>>> = Mutex::new(BTreeMap::new());

/// Makes `-` mean this text from now on, unless it was read already: what is resumed has the input
/// that it began with.
pub(crate) fn restore_standard_input(text: &str) {
    PIPES.lock().entry("-".into()).or_insert_with(|| text.as_bytes().into());
}

/// Opens a file, a pipe or standard input.
pub(crate) fn open(file: &Path) -> io::Result<Box<dyn Read + Send>> {
    open_up_to(file, u64::MAX)
}

/// The same, but a pipe ends after `most` bytes, because it is kept in memory.
fn open_up_to(file: &Path, most: u64) -> io::Result<Box<dyn Read + Send>> {
    if is_standard_input(file) || file.metadata().is_ok_and(|it| it.file_type().is_fifo()) {
        return Ok(Box::new(io::Cursor::new(read_pipe(file, most)?)));
    }
    if file.is_dir() {
        return Err(io::Error::new(io::ErrorKind::IsADirectory, "expected one file, not a folder"));
    }
    Ok(Box::new(File::open(file)?))
}

fn read_pipe(pipe: &Path, most: u64) -> io::Result<Arc<[u8]>> {
    let mut pipes = PIPES.lock();
    if !pipes.contains_key(pipe) {
        let reader: Box<dyn Read> = if is_standard_input(pipe) {
            Box::new(io::stdin())
        } else {
            Box::new(File::open(pipe)?)
        };
        let mut bytes = Vec::new();
        reader.take(most).read_to_end(&mut bytes)?;
        pipes.insert(pipe.to_owned(), bytes.into());
    }
    Ok(Arc::clone(&pipes[pipe]))
}

/// The text of a file, of standard input, or of one script of a log. A whole log becomes one
/// script, so that no query is left out. Commands that take many scripts split logs first.
pub(crate) fn read(file: &Path) -> anyhow::Result<String> {
    join_log(read_unchanged(file)?, &file.display().to_string())
}

/// The same for a command that runs no solver, so that options do not matter.
pub(crate) fn read_without_solver(file: &Path) -> anyhow::Result<String> {
    let text = read_unchanged(file)?;
    let entries = log::split(&text);
    Ok(join_entries(text, &entries, &file.display().to_string()))
}

/// Refuses a log whose scripts would not mean together what they mean alone.
pub(crate) fn join_log(text: String, name: &str) -> anyhow::Result<String> {
    let entries = log::split(&text);
    if let Some((start, option)) = log::find_inherited_option(&text, &entries) {
        anyhow::bail!(
            "{name} is a log, and as one script it would pass the option {option} on to the script \
             at {name}:{start}. Name one script, such as {name}:{start}"
        );
    }
    Ok(join_entries(text, &entries, name))
}

fn join_entries(text: String, entries: &[log::Entry], name: &str) -> String {
    let Some(last) = entries.last() else {
        if let Some(omission) = describe_queries_after_exit(&text) {
            note::on_script(&format!("{name}: {omission}"));
        }
        return text;
    };

    note::on_script(&format!(
        "{name} is a log of {}. It is taken as one script, with (reset) for (exit); {name}:{} \
         names the last one alone",
        counted(entries.len(), "script"),
        last.start
    ));
    log::join(&text, entries)
}

/// As [`read`], but a log stays as it is written.
pub(crate) fn read_unchanged(file: &Path) -> anyhow::Result<String> {
    read_under_name(file, &file.display().to_string())
}

/// The same, for a file that messages call by another name than its path.
pub(crate) fn read_under_name(file: &Path, name: &str) -> anyhow::Result<String> {
    if let Some((log, start)) = log::split_path(file) {
        return logs::read_entry(log, start);
    }

    let bytes = open_up_to(file, text::MOST_BYTES + 1)
        .and_then(|opened| text::read_bytes(file, opened))
        .with_context(|| format!("cannot read {name}"))?;
    let text = text::decode(&bytes, name, Syntax::SmtLib)?;
    Ok(text::expand_includes(text, file, name)?)
}

/// Reads and sort-checks a script; also says how many bytes it has.
pub(crate) fn read_script(file: &Path) -> anyhow::Result<(Script, u64)> {
    let text = read(file)?;
    Ok((parsed(file, &text)?, text.len() as u64))
}

/// The script that a file's text is, without the commands that only print.
pub(crate) fn parsed(file: &Path, text: &str) -> anyhow::Result<Script> {
    let mut script = text::parse_file(file, text, dialect_in_run(file, text))?;
    check_spelling(file, text, &script)?;

    // A solver that has no model to print would seem to refuse the script.
    remove_printing(&mut script);
    Ok(script)
}

/// The dialect of a file's script.
pub(crate) fn dialect_of(file: &Path, text: &str) -> Dialect {
    dialect_in_run(file, text).unwrap_or_else(|| detect(text))
}

/// The target's dialect, for a script of a run that has escapes from before SMT-LIB 2.6. Such a
/// script names no version, and its operators may be the same in all dialects.
pub(crate) fn dialect_in_run(file: &Path, text: &str) -> Option<Dialect> {
    if !text.contains('\\')
        || text.contains("\\u")
        || text.contains(":smt-lib-version")
        || is_standard_input(file)
    {
        return None;
    }
    let holds_scripts = |it: &&Path| {
        [names::POPULATION, names::CANDIDATES, names::DEFECTS, names::TRIAGE]
            .iter()
            .any(|name| it.ends_with(name))
    };
    let config = absolute(file).ancestors().find(holds_scripts)?.with_file_name(names::CONFIG);
    Some(RunOptions::read(&config).ok()?.resolved?.target_dialect)
}

/// Whether solvers of SMT-LIB 2.5 and 2.6 read the string literals of a script differently.
pub(crate) fn depends_on_dialect(text: &str) -> bool {
    let read = |dialect| parse_lenient(text, "", &ParseOptions { dialect: Some(dialect) }).ok();
    text.contains('\\')
        && read(Dialect::SmtLib25).zip(read(Dialect::SmtLib26)).is_some_and(|(old, new)| old != new)
}

/// The script of a file, if it asks anything.
pub(crate) fn with_query(file: &Path, script: Script) -> anyhow::Result<Script> {
    anyhow::ensure!(script.queries().next().is_some(), "{}: it {NO_QUERY}", file.display());
    Ok(script)
}

/// Warns if the dialect is a guess, and decides what the script means. `remedy` names a dialect.
pub(crate) fn warn_of_escapes(file: &Path, text: &str, remedy: &str) {
    // Only solvers of SMT-LIB 2.6 have the option for a larger alphabet.
    if !text.contains(":smt-lib-version")
        && !text.contains(":strings-alpha-card")
        && dialect_in_run(file, text).is_none()
        && depends_on_dialect(text)
    {
        let (file, dialect) = (file.display(), detect(text));
        note::warn_once(&format!(
            "{file}: its string escapes mean different things in different dialects. They are \
             read as {dialect}; {remedy} names another"
        ));
    }
}
