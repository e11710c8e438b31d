//! A log: several scripts in one file, separated by `(exit)`. `FILE:LINE` names the script that
//! begins in that line, wherever a path names a script.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fmt;
use std::ops::Range;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use memchr::memmem;

use crate::smtlib::lexer::line_and_column;
use crate::smtlib::outline::{WrittenCommand, find_commands};
use crate::smtlib::parser::{ParseError, ParseOptions, parse};

/// The most scripts of a log. Each gets a row in the results, which stay in memory.
pub(super) const MOST_SCRIPTS: usize = 100_000;

/// How the names of the commands begin that give a solver something to do.
const QUESTIONS: [&str; 11] = [
    "check-s",
    "query",
    "simplify",
    "apply",
    "eval",
    "find-synth",
    "get-qe",
    "get-interpol",
    "get-abduct",
    "get-consequences",
    "get-implied",
];

/// Options that only decide what is printed. KLEE sets the first in only some scripts of a log.
const OPTIONS_OF_PRINTING: [&str; 2] = [":produce-models", ":print-success"];

/// A place in a file, counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

impl Position {
    pub(crate) const START: Position = Position { line: 1, column: 1 };

    /// Where a place is in the file, if its text begins here.
    #[must_use]
    pub fn advance(self, (line, column): (usize, usize)) -> Position {
        match line {
            1 => Position { line: self.line, column: self.column + column - 1 },
            _ => Position { line: self.line + line - 1, column },
        }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.column {
            1 => write!(f, "{}", self.line),
            column => write!(f, "{}:{column}", self.line),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub start: Position,
    pub bytes: Range<usize>,
}

impl Entry {
    pub fn path_in(&self, log: &Path) -> PathBuf {
        let mut path = log.as_os_str().to_owned();
        path.push(format!(":{}", self.start));
        path.into()
    }
}

/// Refuses a log of more than [`MOST_SCRIPTS`]. To be quick, it takes the text as it stands, so an
/// `(exit)` in a comment counts too.
pub(super) fn check_length(text: &str, file: &str) -> Result<(), ParseError> {
    let is_command = |&at: &usize| {
        text[..at].trim_end().ends_with('(')
            && text[at + "exit".len()..].trim_start().starts_with(')')
    };
    let mut exits = memmem::find_iter(text.as_bytes(), "exit").filter(is_command);
    let Some(surplus) = exits.nth(MOST_SCRIPTS) else { return Ok(()) };

    let (line, column) = line_and_column(text, surplus);
    Err(ParseError {
        file: file.to_owned(),
        line,
        column,
        found: "the end of one script too many".to_owned(),
        expected: format!("a log of at most {MOST_SCRIPTS} scripts"),
        help: Some("split the file after an (exit) above this line".to_owned()),
    })
}

/// The scripts of a log that ask anything. There are none if the text is one script.
pub fn split(text: &str) -> Vec<Entry> {
    if !may_ask_after_exit(text) {
        return Vec::new();
    }

    let commands = find_commands_of_log(text);
    let mut entries: Vec<Entry> = Vec::new();
    let mut end = 0;
    for script in commands.split_inclusive(|it| it.is("exit")) {
        let (Some(first), Some(last)) = (script.first(), script.last()) else { continue };
        let start = if end == 0 { 0 } else { find_start(text, end..first.bytes.start) };
        end = if last.is("exit") { last.bytes.end } else { text.len() };

        if script.iter().any(may_ask) {
            // Each place is counted from the one before, or the time would be quadratic.
            let before = entries.last();
            let offset = before.map_or(0, |it| it.bytes.start);
            let step = line_and_column(&text[offset..], start - offset);
            let position = before.map_or(Position::START, |it| it.start).advance(step);
            entries.push(Entry { start: position, bytes: start..end });
        }
    }

    let later = &entries[entries.partition_point(|it| it.bytes.start == 0)..];
    if later.is_empty() || continue_script(text, later) { Vec::new() } else { entries }
}

/// A command that does not end would hide all later scripts. So from there on, a line that begins
/// with `(exit)` ends a script.
fn find_commands_of_log(text: &str) -> Vec<WrittenCommand<'_>> {
    const EXIT: &str = "(exit)";

    let mut commands = find_commands(text);
    let Some(unclosed) = commands.pop_if(|it| it.name.is_none()) else { return commands };

    let mut start = unclosed.bytes.start;
    for part in text[start..].split(&format!("\n{EXIT}")) {
        let shift = |bytes: Range<usize>| start + bytes.start..start + bytes.end;
        let own = find_commands(part).into_iter();
        commands.extend(own.map(|it| WrittenCommand { bytes: shift(it.bytes), ..it }));

        let exit = start + part.len() + "\n".len();
        start = exit + EXIT.len();
        if start <= text.len() {
            commands.push(WrittenCommand { name: Some("exit"), bytes: exit..start });
        }
    }
    commands
}

/// The questions after the `(exit)` of a text that is no log.
pub fn count_unreached(text: &str) -> usize {
    if !may_ask_after_exit(text) {
        return 0;
    }
    find_commands(text).iter().skip_while(|it| !it.is("exit")).filter(|it| may_ask(it)).count()
}

/// Most scripts end at their `(exit)`, and this saves lexing those.
fn may_ask_after_exit(text: &str) -> bool {
    let rest = memmem::find(text.as_bytes(), b"exit").map_or("", |at| &text[at..]);
    QUESTIONS.iter().any(|it| rest.contains(it))
}

/// A command that does not end may hide a question.
fn may_ask(command: &WrittenCommand<'_>) -> bool {
    command.name.is_none_or(|name| QUESTIONS.iter().any(|it| name.starts_with(it)))
}

/// Where a script begins in the gap after an `(exit)`. The comments right above its first command
/// belong to it.
fn find_start(text: &str, gap: Range<usize>) -> usize {
    let mut lines = text[gap.clone()].split_inclusive('\n');
    let Some(of_exit) = lines.next().filter(|it| it.ends_with('\n')) else { return gap.end };

    let mut start = gap.start + of_exit.len();
    let mut end = start;
    for line in lines.filter(|it| it.ends_with('\n')) {
        end += line.len();
        if !line.trim_start().starts_with(';') {
            start = end;
        }
    }
    start
}

/// Whether what follows the first `(exit)` is only the rest of one script. People cut a script
/// short so.
fn continue_script(text: &str, later: &[Entry]) -> bool {
    let checks = |text| parse(text, "", &ParseOptions::default()).is_ok();
    let says_nothing =
        |it: &WrittenCommand<'_>| matches!(it.name, Some("exit" | "check-sat" | "check-sat-using"));
    let is_empty =
        |entry: &Entry| find_commands(&text[entry.bytes.clone()]).iter().all(says_nothing);
    let stands_alone = |entry: &Entry| !is_empty(entry) && checks(&text[entry.bytes.clone()]);

    let fits_before = |entry: &Entry| is_empty(entry) || checks(&text[..entry.bytes.end]);
    !later.iter().any(stands_alone) && later.first().is_some_and(fits_before)
}

/// The log as one script, in which `(reset)` stands for `(exit)`.
pub fn join(text: &str, entries: &[Entry]) -> String {
    let Some(last) = entries.last() else { return text.to_owned() };

    let mut joined = String::with_capacity(text.len() + entries.len());
    let mut end = 0;
    for exit in find_commands_of_log(&text[..last.bytes.start]).iter().filter(|it| it.is("exit")) {
        joined += &text[end..exit.bytes.start];
        joined += &text[exit.bytes.clone()].replacen("exit", "reset", 1);
        end = exit.bytes.end;
    }
    joined + &text[end..]
}

/// The first script that would inherit an option in the joined log, and that option. Z3's `(reset)`
/// keeps options, so a script is only safe if it sets each earlier one anew before it asks.
pub fn find_inherited_option<'a>(text: &'a str, entries: &[Entry]) -> Option<(Position, &'a str)> {
    let commands = find_commands_of_log(&text[..entries.last()?.bytes.end]);
    let name_option = |command: &WrittenCommand<'_>| {
        let mut words = text[command.bytes.clone()].split_whitespace();
        let option = words.find(|it| command.is("set-option") && it.starts_with(':'));
        option.filter(|it| !OPTIONS_OF_PRINTING.contains(it))
    };

    let mut earlier = BTreeSet::new();
    let mut seen = 0;
    for entry in entries {
        let first = commands.partition_point(|it| it.bytes.start < entry.bytes.start);
        earlier.extend(commands[seen..first].iter().filter_map(name_option));
        seen = first;

        let opening = commands[first..].iter().take_while(|it| !may_ask(it));
        let own: BTreeSet<&str> = opening.filter_map(name_option).collect();
        if let Some(option) = earlier.difference(&own).next() {
            return Some((entry.start, option));
        }
    }
    None
}

/// The text as one script, whether it is a log or not. It is public for its fuzz target.
#[doc(hidden)]
pub fn as_one_script(text: &str) -> String {
    join(text, &split(text))
}

/// The log and the position, if the path names one script of a log.
pub fn split_path(path: &Path) -> Option<(&Path, Position)> {
    fn split_number(path: &Path) -> Option<(&Path, usize)> {
        let bytes = path.as_os_str().as_bytes();
        let colon = memchr::memrchr(b':', bytes)?;
        let number = str::from_utf8(&bytes[colon + 1..]).ok()?.parse().ok()?;
        Some((Path::new(OsStr::from_bytes(&bytes[..colon])), number))
    }
    let is_log = |path: &Path| path.as_os_str() == "-" || (path.exists() && !path.is_dir());

    let (rest, last) = split_number(path).filter(|_| !path.exists())?;
    if is_log(rest) {
        return Some((rest, Position { line: last, column: 1 }));
    }
    let (log, line) = split_number(rest).filter(|(log, _)| is_log(log))?;
    Some((log, Position { line, column: last }))
}

/// The file that holds a script, and where the script begins in it.
pub fn find_origin(script: &Path) -> (&Path, Position) {
    split_path(script).unwrap_or((script, Position::START))
}

/// The error with the user's file and line, if it is about one script of a log.
pub fn place_in_file(error: ParseError) -> ParseError {
    let Some((log, start)) = split_path(Path::new(&error.file)) else { return error };
    let Position { line, column } = start.advance((error.line, error.column));
    ParseError { file: log.display().to_string(), line, column, ..error }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const SCRIPT: &str = "(declare-const n Int)(assert (> n 0))(check-sat)";

    fn list_starts(text: &str) -> Vec<String> {
        split(text).iter().map(|it| it.start.to_string()).collect()
    }

    #[test]
    fn a_script_begins_at_the_comments_above_it() {
        let log = format!("{SCRIPT}\n(exit) ; 1\n; took 2 s\n\n; next\n{SCRIPT}(exit){SCRIPT}");

        assert_eq!(list_starts(&log), ["1", "5", "6:55"]);
        assert_eq!(&log[split(&log)[1].bytes.clone()], format!("; next\n{SCRIPT}(exit)"));
    }

    #[test]
    fn a_script_that_is_cut_short_is_no_log() {
        let more = "(assert (< n 0))(check-sat)(exit)";
        for rest in ["", "(get-model)", "(check-sat)", more, &more.repeat(2), ";check-sat"] {
            assert_eq!(split(&format!("{SCRIPT}(exit){rest}")), [], "{rest}");
        }
    }

    #[test]
    fn each_script_that_asks_anything_counts() {
        assert_eq!(list_starts(&format!("(get-info :name)(exit)\n{SCRIPT}")), ["2"]);
        assert_eq!(list_starts(&format!("{SCRIPT}(exit)\n(get-qe true)")), ["1", "2"]);
    }

    #[test]
    fn an_error_in_one_script_hides_no_other() {
        for broken in ["(assert (not true)", "(assert (= \"a))", "(assert (< n 0))"] {
            let log = format!("{SCRIPT}(exit)\n{broken}(check-sat)\n(exit)\n{SCRIPT}");
            assert_eq!(list_starts(&log), ["1", "2", "4"], "{broken}");
        }
    }

    #[test]
    fn a_joined_log_forgets_each_script_and_keeps_its_lines() {
        let log = format!("{SCRIPT}\n(exit)\n{SCRIPT}\n(exit)\n");
        assert_eq!(join(&log, &split(&log)), format!("{SCRIPT}\n(reset)\n{SCRIPT}\n(exit)\n"));
    }

    #[test]
    fn a_script_inherits_the_options_that_it_does_not_set_anew() {
        let limited = format!("(set-option :rlimit 1){SCRIPT}");
        let printing = format!("(set-option :produce-models true){SCRIPT}");
        let inherited = |scripts: [&str; 2]| {
            let log = scripts.join("(exit)\n");
            find_inherited_option(&log, &split(&log)).map(|(at, it)| format!("{at} {it}"))
        };

        assert_eq!(inherited([&limited, SCRIPT]).as_deref(), Some("2 :rlimit"));
        assert_eq!(inherited([&limited, &limited]), None);
        assert_eq!(inherited([SCRIPT, &limited]), None);
        assert_eq!(inherited([&printing, SCRIPT]), None);
    }

    #[test]
    fn a_file_is_preferred_to_a_script_of_a_log() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = |name: &str| folder.path().join(name);
        for name in ["log", "log:3"] {
            std::fs::write(path(name), "").expect("a file");
        }
        let of = |name| split_path(&path(name)).map(|(_, start)| start.to_string());

        assert_eq!([of("log:7"), of("log:7:2")], [Some("7".into()), Some("7:2".into())]);
        assert_eq!([of("log:3"), of("other:7"), of("log:x")], [None, None, None]);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn the_scripts_of_any_text_follow_each_other_at_their_positions(
            text in r#"(\(exit\)|\(check-sat\)|\(assert p\)|[()\n;"|é ]){0,30}"#
        ) {
            let entries = split(&text);
            for Entry { start, bytes } in &entries {
                prop_assert_eq!((start.line, start.column), line_and_column(&text, bytes.start));
            }
            prop_assert!(entries.is_sorted_by(|one, next| one.bytes.end <= next.bytes.start));
            prop_assert_eq!(join(&text, &entries).lines().count(), text.lines().count());
        }
    }
}
