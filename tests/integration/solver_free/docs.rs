//! The manual: every command parses, every script is well-sorted, and every link leads somewhere.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use mulstringfuzz::program;
use mulstringfuzz::{ParseOptions, parse};

use crate::support::markdown::Page;

const PROGRAM: &str = "mulstringfuzz";
const DOCS: [&str; 3] = ["docs/tutorials", "docs/guides", "docs/reference"];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn entries(folder: &str) -> impl Iterator<Item = PathBuf> {
    fs::read_dir(root().join(folder))
        .expect("a folder")
        .map(|entry| entry.expect("an entry").path())
}

fn pages() -> Vec<Page> {
    let results = entries("results").map(|folder| folder.join("README.md"));
    let all = ["", "docs", "results", "gcov-tools"]
        .into_iter()
        .chain(DOCS)
        .flat_map(entries)
        .chain(results);
    all.filter(|path| path.is_file() && path.extension().is_some_and(|it| it == "md"))
        .map(|path| Page::read(&path))
        .collect()
}

/// The blocks in a language, each with its page's path.
fn blocks(language: &str) -> Vec<(PathBuf, String)> {
    let of = |page: Page| {
        page.blocks.into_iter().map(move |(name, text)| (page.path.clone(), name, text))
    };
    pages()
        .into_iter()
        .flat_map(of)
        .filter(|it| it.1 == language)
        .map(|(path, _, text)| (path, text))
        .collect()
}

/// The arguments of each call of our program in a block. A substitution stands as one word.
fn calls(block: &str) -> Vec<Vec<String>> {
    let mut calls = Vec::new();
    for line in block.replace("\\\n", " ").lines() {
        let words = shlex::split(line).unwrap_or_else(|| panic!("unbalanced quotes: {line}"));
        let ends = |word: &String| {
            ["|", "||", "&&", ";", ">", ">>", "<", "2>", "&"].contains(&word.as_str())
        };
        for command in words.split(ends) {
            calls.extend(
                command
                    .iter()
                    .position(|word| word == PROGRAM)
                    .map(|first| command[first..].to_vec()),
            );
        }
    }
    calls
}

/// The calls of our program in the nightly workflow.
fn workflow_calls() -> (PathBuf, String) {
    let path = root().join("docs/guides/nightly.yml");
    let text = fs::read_to_string(&path).expect("the workflow").replace("\\\n", " ");
    let lines: Vec<&str> =
        text.lines().filter(|line| line.trim_start().starts_with(PROGRAM)).collect();
    assert!(!lines.is_empty());
    (path, lines.join("\n"))
}

/// Running text has parts of commands, with placeholders for values, so only the names can be
/// checked.
#[test]
fn every_command_in_running_text_has_only_options_that_exist() {
    let mut program = program::command();
    program.build();
    let (mut wrong, mut count) = (Vec::new(), 0);
    for page in pages() {
        for span in &page.spans {
            let mut words = span.split_whitespace().skip_while(|word| *word == PROGRAM);
            let Some(mut command) = words.next().and_then(|name| program.find_subcommand(name))
            else {
                continue;
            };
            for word in words {
                command = command.find_subcommand(word).unwrap_or(command);
                let Some(option) = word.trim_matches(['[', ']']).strip_prefix("--") else {
                    continue;
                };
                let mut known = command
                    .get_subcommands()
                    .chain([command])
                    .flat_map(clap::Command::get_arguments);
                count += 1;
                if !known.any(|it| it.get_long() == option.split('=').next()) {
                    wrong.push(format!("{}: {span}", page.path.display()));
                }
            }
        }
    }
    assert!(wrong.is_empty() && count > 30, "{count} options: {wrong:#?}");
}

#[test]
fn every_command_of_the_manual_parses() {
    let (mut wrong, mut count) = (Vec::new(), 0);
    for (page, block) in blocks("sh").into_iter().chain([workflow_calls()]) {
        let checked = Command::new("bash").args(["-n", "-c", &block]).output().expect("bash");
        if !checked.status.success() {
            wrong.push(format!("{}: {}", page.display(), String::from_utf8_lossy(&checked.stderr)));
        }
        for call in calls(&block) {
            count += 1;
            let error = program::command()
                .try_get_matches_from(&call)
                .err()
                .filter(clap::Error::use_stderr);
            wrong.extend(
                error.map(|error| format!("{}: {}: {error}", page.display(), call.join(" "))),
            );
        }
        let scripts = block
            .split_whitespace()
            .filter(|word| word.starts_with("scripts/") || word.starts_with(".ci/"));
        wrong.extend(
            scripts
                .filter(|it| !root().join(it).exists())
                .map(|it| format!("{}: no {it}", page.display())),
        );
    }
    assert!(wrong.is_empty() && count > 50, "{count} commands: {wrong:#?}");
}

#[test]
fn every_script_of_the_manual_is_read() {
    let scripts = blocks("smt2");
    let error = |(page, text): &(PathBuf, String)| {
        parse(text, &page.display().to_string(), &ParseOptions::default())
            .err()
            .map(|error| error.to_string())
    };
    let wrong: Vec<String> = scripts.iter().filter_map(error).collect();
    assert!(wrong.is_empty() && !scripts.is_empty(), "{wrong:#?}");
}

#[test]
fn every_block_names_its_language_and_rust_is_from_an_example() {
    assert_eq!(blocks(""), []);
    for (page, block) in blocks("toml") {
        assert!(block.parse::<toml::Table>().is_ok(), "{}: {block}", page.display());
    }
    let examples: Vec<String> =
        entries("examples").map(|path| fs::read_to_string(path).expect("an example")).collect();
    let squeezed = |text: &str| text.split_whitespace().collect::<String>();
    for (page, block) in blocks("rust") {
        assert!(
            examples.iter().any(|it| squeezed(it).contains(&squeezed(&block))),
            "{}: {block}",
            page.display()
        );
    }
}

#[test]
fn every_link_of_the_manual_leads_somewhere() {
    let mut wrong = Vec::new();
    for page in pages() {
        for link in page.links.iter().filter(|link| !link.contains("://")) {
            let (file, heading) =
                link.split_once('#').map_or((link.as_str(), None), |(file, it)| (file, Some(it)));
            let target =
                if file.is_empty() { page.path.clone() } else { page.path.with_file_name(file) };
            if !target.exists()
                || heading.is_some_and(|it| !Page::read(&target).anchors.contains(it))
            {
                wrong.push(format!("{}: {link}", page.path.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_glossary_is_short_and_no_page_or_help_has_a_second_word_for_its_terms() {
    const MOST_TERMS: usize = 50;
    const SECOND_WORDS: [&str; 9] = [
        "campaign",
        "census",
        "folded",
        "individual",
        "instance",
        "ladder",
        "provisional",
        "remed",
        "witness",
    ];

    fn list_help(command: &clap::Command) -> Vec<String> {
        let own = command.get_arguments().filter_map(|it| it.get_long_help().or(it.get_help()));
        let own = own.chain(command.get_about()).map(ToString::to_string);
        own.chain(command.get_subcommands().flat_map(list_help)).collect()
    }

    let glossary = fs::read_to_string(root().join("docs/glossary.md")).expect("the glossary");
    let rows = glossary.lines().filter(|it| it.starts_with("| ") && !it.starts_with("| term |"));
    assert!(rows.filter(|it| !it.starts_with("| ---")).count() <= MOST_TERMS);

    let manual = DOCS.into_iter().flat_map(entries).chain([root().join("README.md")]);
    let manual = manual.filter(|it| it.extension().is_some_and(|it| it == "md"));
    let texts = manual.map(|it| fs::read_to_string(it).expect("a page"));

    for text in texts.chain(list_help(&program::command())) {
        // Code, flags and paths keep their released names.
        let prose = text.split('`').step_by(2).flat_map(str::split_whitespace);
        let words = prose.filter(|it| !it.contains("--") && !it.contains('/'));

        for word in words.filter(|it| !it.contains(".smt2")).map(str::to_lowercase) {
            assert!(!SECOND_WORDS.iter().any(|it| word.contains(it)), "{word} in {text:.200}");
        }
    }
}

#[test]
fn the_table_of_subcommands_has_each() {
    let spans = Page::read(&root().join("docs/reference/commands.md")).spans;
    for subcommand in program::command().get_subcommands().filter(|it| !it.is_hide_set()) {
        let name = subcommand.get_name();
        assert!(name == "help" || spans.iter().any(|it| it == name), "{name}");
    }
}

#[test]
fn the_indexes_list_every_page_and_every_result() {
    let pages = DOCS
        .into_iter()
        .flat_map(entries)
        .filter(|path| path.extension().is_some_and(|it| it == "md"));
    let results = entries("results").filter(|path| path.is_dir());
    for (folder, listed) in [("docs", pages.collect::<Vec<_>>()), ("results", results.collect())] {
        let folder = root().join(folder);
        let links = Page::read(&folder.join("README.md")).links;
        for path in listed {
            let name = path.strip_prefix(&folder).expect("inside").display().to_string();
            assert!(
                links.iter().any(|link| link.starts_with(&name)),
                "{} does not link to {name}",
                folder.display()
            );
        }
    }
}
