//! Reads any text as a script; what was read can be printed, and reads back as the same.
#![no_main]

use std::collections::HashSet;

use libfuzzer_sys::fuzz_target;
use msf_smt::operator::perturbation::names_in;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse, parse_all, parse_keeping, parse_lenient};
use msf_smt::smtlib::printer::{PrintOptions, print};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::{Head, TermId};

/// How to read a script.
type Reader = fn(&str, &str, &ParseOptions) -> Result<Script, msf_smt::smtlib::parser::ParseError>;

/// Whether another spelling changes what is read. Text that is kept as it is written may have
/// string literals. An operator on a term of unknown sort may be of strings in one spelling
/// (`Substring`), and of strings or sequences in another (`str.substr`).
fn depends_on_spelling(script: &Script) -> bool {
    let is_literal =
        |command: &Command| matches!(command, Command::Other(text) if text.as_str().contains('"'));
    if script.commands.iter().any(is_literal) {
        return true;
    }
    let mut open: Vec<TermId> = script.commands.iter().flat_map(Command::terms).collect();
    let mut seen: HashSet<TermId> = open.iter().copied().collect();
    let is_unsorted = |argument: &TermId| script.terms.sort(*argument) == Sort::UNKNOWN;
    while let Some(term) = open.pop() {
        match script.terms.head(term) {
            Head::Operator(_) if script.terms.arguments(term).iter().any(is_unsorted) => {
                return true;
            }
            Head::Annotation(text) | Head::Verbatim(text) if text.as_str().contains('"') => {
                return true;
            }
            _ => open.extend(
                script.terms.arguments(term).iter().filter(|&&argument| seen.insert(argument)),
            ),
        }
    }
    false
}

/// Whether the printer may have added the sort to an overloaded name. `(as c Int)` is read back as
/// text, so only the printed forms can be compared.
fn qualifies_overload(script: &Script, printed: &str) -> bool {
    let mut names = HashSet::new();
    printed.contains("(as ") && !names_in(script).all(|name| names.insert(name))
}

/// The script in each dialect that can say it is the same script when it is read again, and so
/// well-sorted.
fn reads_back(script: &Script, read: Reader) {
    for dialect in Dialect::ALL {
        let Ok(printed) = print(script, dialect, &PrintOptions::default()) else { continue };
        match read(&printed, "printed", &ParseOptions { dialect: Some(dialect) }) {
            Ok(again) => {
                assert_eq!(
                    print(&again, dialect, &PrintOptions::default()),
                    Ok(printed.clone()),
                    "{dialect}"
                );
                if !depends_on_spelling(script) && !qualifies_overload(script, &printed) {
                    assert!(again == *script, "{dialect}:\n{printed}");
                    assert_eq!(
                        canonical_hash(&again),
                        canonical_hash(script),
                        "{dialect}:\n{printed}"
                    );
                }
            }
            Err(error) => panic!("{dialect}: {error}\n{printed}"),
        }
    }
}

fuzz_target!(|text: &str| {
    assert_eq!(msf_smt::text::log::as_one_script(text).lines().count(), text.lines().count());

    let options = ParseOptions::default();
    let lenient = parse_lenient(text, "fuzz", &options);
    if let Ok(script) = &lenient {
        reads_back(script, parse_lenient);
    }
    let (script, errors) = parse_all(text, "fuzz", &options, 20);
    // Only `check` refuses a `bvxnor` of more than two arguments; the other readers nest it.
    let refuses_bvxnor = errors.first().is_some_and(|error| {
        error.found.starts_with("bvxnor applied to") && error.found.matches("BitVec").count() > 2
    });
    let checked = parse(text, "fuzz", &options);
    match (parse_keeping(text, "fuzz", options), &checked) {
        (Ok((kept, None)), Ok(whole)) => assert!(kept == *whole, "it keeps as text what checks"),
        (Ok((kept, Some(first))), Err(error)) => {
            assert_eq!(first, *error);
            drop(print(&kept, Dialect::SmtLib26, &PrintOptions::default()));
        }
        (Err(first), Err(error)) => assert_eq!(first, *error),
        _ => panic!("only one of two ways to read it finds an error"),
    }
    match checked {
        Ok(whole) => {
            assert!(
                refuses_bvxnor || (errors.is_empty() && script == whole),
                "two ways to read it differ"
            );
            assert!(
                lenient.is_ok_and(|lenient| lenient == whole),
                "the lenient way to read it differs"
            );
            reads_back(&whole, parse);
        }
        Err(error) => {
            assert!(refuses_bvxnor || errors.first() == Some(&error), "{error}: {errors:?}")
        }
    }
});
