//! Z3's `(include "file")`. A solver runs in a scratch folder, and we must know all that it reads,
//! so the file's commands take the place of that one. They stand on its line, which keeps the
//! numbers of all lines.

use std::fs::File;
use std::path::{Path, PathBuf};

use super::{MOST_BYTES, Syntax, decode, read_bytes};
use crate::smtlib::dialect::Dialect;
use crate::smtlib::lexer::{Lexer, TokenKind, line_and_column};
use crate::smtlib::outline::find_commands;
use crate::smtlib::parser::{ParseError, detect};

/// Files within each other. More are probably a cycle.
const MOST_NESTED: usize = 16;
/// The least that an included file counts towards [`MOST_BYTES`]. Otherwise files that include each
/// other twice would be opened almost without end.
const PAGE_BYTES: usize = 4096;

/// The text of `file`, which messages call `name`, with what it includes. Z3 resolves all paths in
/// its working folder, for which we take the folder of `file`.
pub fn expand_includes(text: String, file: &Path, name: &str) -> Result<String, ParseError> {
    Includes::of(file).expand(text, name, 0)
}

/// The files that a script includes, as far as it can be read.
pub fn list_included(file: &Path) -> Vec<PathBuf> {
    let mut includes = Includes::of(file);
    let bytes = File::open(file).and_then(|opened| read_bytes(file, opened)).unwrap_or_default();

    // Whoever reads the script reports its errors.
    drop(decode(&bytes, "", Syntax::SmtLib).and_then(|text| includes.expand(text, "", 0)));
    includes.paths
}

struct Includes<'a> {
    folder: &'a Path,
    /// Included so far.
    bytes: usize,
    paths: Vec<PathBuf>,
}

impl<'a> Includes<'a> {
    fn of(file: &'a Path) -> Self {
        Includes { folder: file.parent().unwrap_or(Path::new("")), bytes: 0, paths: Vec::new() }
    }

    fn expand(&mut self, text: String, name: &str, depth: usize) -> Result<String, ParseError> {
        if !text.contains("include") {
            return Ok(text);
        }

        let mut expanded = String::new();
        let mut copied = 0;
        for command in find_commands(&text).into_iter().filter(|it| it.is("include")) {
            let written = &text[command.bytes.clone()];
            let refuse = |why: String| {
                let (line, column) = line_and_column(&text, command.bytes.start);
                ParseError {
                    file: name.to_owned(),
                    line,
                    column,
                    found: format!("an include that fails ({why})"),
                    expected: "the name of a script, relative to the first one's folder".to_owned(),
                    help: Some("mend it, or put the commands in its place".to_owned()),
                }
            };
            let (path, bytes) = self.read(written, depth).map_err(refuse)?;

            let included = decode(&bytes, &path, Syntax::SmtLib)?;
            let included = self.expand(included, &path, depth + 1)?;
            let line = put_on_one_line(&included)
                .ok_or_else(|| refuse(format!("{path} is no sequence of whole commands")))?;

            expanded += &text[copied..command.bytes.start];
            expanded += &line;
            expanded.extend(written.matches('\n'));
            copied = command.bytes.end;
        }
        Ok(expanded + &text[copied..])
    }

    /// The path and the bytes of the file that a command names, or the reason for none.
    fn read(&mut self, command: &str, depth: usize) -> Result<(String, Vec<u8>), String> {
        let quoted = command.split_once('"').and_then(|(_, rest)| rest.rsplit_once('"'));
        let (name, _) = quoted.ok_or("it has no name in quotes")?;
        let path = self.folder.join(name.replace("\"\"", "\""));
        let shown = path.display().to_string();

        if depth == MOST_NESTED {
            return Err(format!("{shown} is within {MOST_NESTED} others, or includes itself"));
        }
        // A pipe or a device may never end.
        if !path.is_file() {
            return Err(format!("there is no file {shown}"));
        }
        let bytes = File::open(&path)
            .and_then(|opened| read_bytes(&path, opened))
            .map_err(|error| format!("{shown}: {error}"))?;

        self.paths.push(path);
        self.bytes += bytes.len().max(PAGE_BYTES);
        if self.bytes as u64 > MOST_BYTES {
            return Err(format!("all includes together have over {} MiB", MOST_BYTES >> 20));
        }
        Ok((shown, bytes))
    }
}

/// The commands without comments and line ends, up to an `(exit)`, which ends only this file.
/// `None` if a token or a command is broken.
fn put_on_one_line(text: &str) -> Option<String> {
    let last = find_commands(text).into_iter().find(|it| it.is("exit") || it.name.is_none());
    let text = match last {
        Some(last) => last.name.map(|_| &text[..last.bytes.start])?,
        None => text,
    };

    let mut lexer = Lexer::new(text, text.contains('\\') && detect(text) == Dialect::SmtLib20);
    let mut line = String::new();
    loop {
        let gap = lexer.position();
        let token = lexer.next_token().ok()?;
        if token.kind == TokenKind::End {
            return Some(line);
        }

        if token.start as usize > gap {
            line.push(' ');
        }
        line += &text[token.start as usize..token.end as usize];
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn expand(text: &str, files: &[(&str, &str)]) -> Result<String, String> {
        let folder = tempfile::tempdir().unwrap();
        for (name, content) in files {
            std::fs::write(folder.path().join(name), content).unwrap();
        }
        expand_includes(text.to_owned(), &folder.path().join("a"), "a").map_err(|it| it.to_string())
    }

    #[test]
    fn included_commands_keep_the_lines_and_do_not_end_the_script() {
        let files =
            [("b", "(assert p) ; why\n(include \"c\")(exit)(assert r)"), ("c", "(assert\nq)")];
        let expanded = expand("(include\n\"b\")(check-sat) ; (include \"d\")", &files);

        assert_eq!(expanded.unwrap(), "(assert p) (assert q)\n(check-sat) ; (include \"d\")");
    }

    #[test]
    fn a_failing_include_is_refused_with_its_place_and_cause() {
        let files = [("cycle", "\n(include \"cycle\")"), ("cut", "(assert")];
        for (name, place, cause) in [
            ("\"missing\"", "a:2:1", "there is no file"),
            ("\".\"", "a:2:1", "there is no file"),
            ("bare", "a:2:1", "no name in quotes"),
            ("\"cut\"", "a:2:1", "whole commands"),
            ("\"cycle\"", "cycle:2:1", "includes itself"),
        ] {
            let refusal = expand(&format!("\n(include {name})"), &files).unwrap_err();
            assert!(refusal.contains(place) && refusal.contains(cause), "{refusal}");
        }
    }
}
