//! Options by which a script would make a solver write outside its scratch folder, such as
//! `(set-option :sat.drat.file "/home/me/notes")`.
//!
//! Each release of a solver adds such options, so they are known by their value: a name without a
//! slash lies in the folder in which the solver runs. Landlock would refuse the write too, but old
//! kernels lack it, and a solver that cannot open a file may fail on a sound script.

use std::collections::BTreeSet;
use std::ops::Range;

use msf_smt::smtlib::lexer::{Lexer, TokenKind};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;

/// The beginnings of commands whose keywords are no options, but attributes such as
/// `:qid |src/list.dfy:12|`. Any other command may take options, as `check-sat-using` does.
const WITHOUT_OPTIONS: [&str; 8] = [
    "set-info",
    "assert",
    "define-fun",
    "define-const",
    "check-sat-assuming",
    "rule",
    "minimize",
    "maximize",
];

/// The script without the options that name a path, and their keywords; `None` if it has none.
pub fn remove_from(script: &Script) -> Option<(Script, BTreeSet<String>)> {
    let has_any = |it: &Command| matches!(it, Command::Other(text) if names_path(text.as_str()));
    if !script.commands.iter().any(has_any) {
        return None;
    }

    let mut kept = script.clone();
    let mut keywords = BTreeSet::new();
    kept.commands.retain_mut(|command| {
        let Command::Other(symbol) = command else { return true };
        let text = symbol.as_str();
        let options = find(text);
        if options.is_empty() {
            return true;
        }

        let mut rest = String::new();
        let mut position = 0;
        for option in options {
            keywords.insert(option.keyword.to_owned());
            rest += &text[position..option.place.start];
            position = option.place.end;
        }
        *symbol = Symbol::new(&(rest + &text[position..]));
        !command.is_other("set-option")
    });
    Some((kept, keywords))
}

/// Whether an option in these commands names a path.
pub(super) fn names_path(commands: &str) -> bool {
    !find(commands).is_empty()
}

/// A keyword, and where it stands with its value.
struct FileOption<'a> {
    keyword: &'a str,
    place: Range<usize>,
}

fn find(commands: &str) -> Vec<FileOption<'_>> {
    let mut found = Vec::new();
    if !may_be_path(commands) {
        return found;
    }

    let mut lexer = Lexer::new(commands, false);
    let mut depth = 0_usize;
    let mut command = None;
    let mut keyword: Option<Range<usize>> = None;
    loop {
        // A solver may read what we cannot, so that counts as a part of the value.
        let (kind, start) = match lexer.next_token() {
            Ok(token) => (token.kind, token.start as usize),
            Err(error) => (TokenKind::Symbol, error.start),
        };
        let place = start..lexer.position();
        let word = &commands[place.clone()];

        match kind {
            TokenKind::End => return found,
            TokenKind::LeftParenthesis => {
                command = command.filter(|_| depth > 0);
                keyword = None;
                depth += 1;
            }
            TokenKind::RightParenthesis => {
                keyword = None;
                depth = depth.saturating_sub(1);
            }
            TokenKind::Keyword => keyword = takes_options(command).then_some(place),
            TokenKind::Rational => {}
            _ if command.is_none() => command = Some(word),
            _ => {
                let Some(name) = keyword.clone().filter(|_| may_be_path(word)) else { continue };
                // A value that we read as several tokens is still one option.
                found.pop_if(|last| last.place.start == name.start);
                found.push(FileOption { place: name.start..place.end, keyword: &commands[name] });
            }
        }
    }
}

fn takes_options(command: Option<&str>) -> bool {
    !command.is_some_and(|name| WITHOUT_OPTIONS.iter().any(|it| name.starts_with(it)))
}

/// Whether a text has a slash, or an escape that may stand for one. A division, as in Z3's
/// `:qi.cost "(/ weight 2)"`, leads out of no folder.
fn may_be_path(text: &str) -> bool {
    text.split("(/ ").any(|part| part.contains(['/', '\\']))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text of the commands that stay, and the keywords that go.
    fn remove(text: &str) -> Option<(String, String)> {
        let (script, keywords) = remove_from(&Script::read(text))?;
        let text = script.to_text(msf_smt::smtlib::dialect::Dialect::SmtLib26).expect("it prints");
        Some((text, keywords.into_iter().collect::<Vec<_>>().join(" ")))
    }

    #[test]
    fn an_option_of_any_name_goes_if_its_value_is_a_path() {
        let values = r#""/a/b" /a/b |/a/b| "../b" ../b "a/b" "\u{2f}a" "(/ /../../b" "a""/b""#;
        let mut lexer = Lexer::new(values, false);
        while let Some(token) = lexer.next_token().ok().filter(|it| it.kind != TokenKind::End) {
            let value = &values[token.start as usize..token.end as usize];
            let text = format!("( set-option ; why\n :new.option {value})(check-sat)");
            let expected = ("(check-sat)\n".to_owned(), ":new.option".to_owned());
            assert_eq!(remove(&text), Some(expected), "{value}");
        }
    }

    #[test]
    fn a_tactic_loses_only_the_parameters_that_are_paths() {
        let text = r#"(check-sat-using (! sat :drat.file "/a" :gc glue :inprocess.out ../b))"#;
        let (rest, keywords) = remove(text).expect("two paths");
        assert_eq!(rest, "(check-sat-using (! sat  :gc glue ))\n");
        assert_eq!(keywords, ":drat.file :inprocess.out");

        assert!(names_path(r#"(set-option :tactic.default_tactic "(! sat :drat.file /a)")"#));
    }

    #[test]
    fn a_path_is_found_behind_other_commands_and_in_what_we_cannot_read() {
        assert!(names_path("(set-info :a b)(assert true)(set-option :out \"/a\")"));
        assert!(names_path("(set-option :out \u{e4}/../../a)"));
        assert!(names_path("(set-option :out 1a/../../a)"));
        assert!(names_path("(set-option :out \"/a"));
    }

    #[test]
    fn what_leads_out_of_no_folder_stays() {
        for text in [
            "(set-option :sat.drat.file \"proof.drat\")",
            "(set-option :smt.qi.cost \"(+ (/ weight 2) generation)\")",
            "(set-option :ratio 1/2)",
            "(set-option :smt.mbqi false ; see a/b\n)",
            "(set-info :source |https://example.org/a|)",
            "(assert-soft (! true :qid |src/a.dfy|) :id a/b)",
            "(echo \"a/b\")",
            "(simplify (/ 1 2) :som true)",
        ] {
            assert!(!names_path(text), "{text}");
        }
    }
}
