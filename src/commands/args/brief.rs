//! The two help pages of a subcommand. Both begin with examples. `-h` has one example and the usual
//! options, and `--help` has all.

use clap::builder::PossibleValue;
use clap::{Arg, Command};

/// The subcommands that have too many options for one screen, each with those that `-h` shows.
const USUAL: &[(&str, &[&str])] = &[
    (
        "fuzz",
        &[
            "target",
            "reference",
            "budget",
            "generator",
            "seeds",
            "known",
            "limit",
            "jobs",
            "out",
            "resume",
        ],
    ),
    (
        "hunt",
        &[
            "solver",
            "seeds",
            "strategy",
            "limit",
            "jobs",
            "instances",
            "time",
            "out",
            "resume",
            "fail-on-defect",
        ],
    ),
    (
        "compare",
        &["target", "reference", "limit", "budget", "jobs", "known", "out", "fail-on-regression"],
    ),
    (
        "triage",
        &[
            "target",
            "reference",
            "also",
            "limit",
            "confirm-limit",
            "budget",
            "jobs",
            "known",
            "out",
        ],
    ),
    ("reduce", &["keep", "target", "reference", "limit", "good", "keep-status", "jobs", "out"]),
    (
        "explain",
        &[
            "against",
            "target",
            "reference",
            "instrumented",
            "limit",
            "budget",
            "jobs",
            "out",
            "json",
        ],
    ),
    (
        "evaluate",
        &["no-coverage", "target", "reference", "instrumented", "limit", "jobs", "totals", "json"],
    ),
    (
        "run",
        &[
            "scale",
            "out",
            "engine",
            "jobs",
            "arms",
            "repeats",
            "target",
            "reference",
            "solver-budget",
        ],
    ),
];

/// `-h` leaves out a longer list of the values of an option.
const MOST_VALUES: usize = 10;

const TEMPLATE: &str = "{about-with-newline}\n{usage-heading} {usage}{after-help}\n\n{all-args}";
/// Clap would wrap a longer command without a backslash, so that it could not be copied.
const COLUMNS: usize = 78;

/// The subcommand, and those below it, with these pages.
pub(super) fn with_brief_help(mut command: Command) -> Command {
    if let Some(examples) = command.get_after_help().map(ToString::to_string) {
        let examples = examples.lines().map(continued).collect::<Vec<_>>().join("\n");
        command = command
            .after_help(first_example(&examples))
            .after_long_help(examples)
            .help_template(TEMPLATE);
    }
    if let Some((_, usual)) = USUAL.iter().find(|(name, _)| *name == command.get_name()) {
        command = command.mut_args(|argument| match argument.get_long() {
            Some(name) if !usual.contains(&name) => argument.hide_short_help(true),
            _ => with_brief_text(argument),
        });
    }
    command.mut_subcommands(with_brief_help)
}

/// A long command, broken before options into lines that a shell joins again.
fn continued(line: &str) -> String {
    let is_outside_quotes = |&at: &usize| shlex::split(&line[..at]).is_some();
    let options = line.match_indices(" --").map(|(at, _)| at).filter(is_outside_quotes);
    match options
        .take_while(|&at| at < COLUMNS - 2)
        .filter(|&at| !line[..at].trim().is_empty())
        .last()
    {
        Some(at) if line.len() > COLUMNS && !line.contains('#') => {
            format!("{} \\\n{}", &line[..at], continued(&format!("   {}", &line[at..])))
        }
        _ => line.to_owned(),
    }
}

/// The first command of `examples`, with the comment before it and the lines that continue it.
fn first_example(examples: &str) -> String {
    let mut shown = vec!["Example:"];
    for line in examples.lines().skip_while(|line| *line != "Examples:").skip(1) {
        shown.push(line);
        if !line.trim_start().starts_with('#') && !line.ends_with('\\') {
            break;
        }
    }
    shown.join("\n")
}

/// `-h` gets the first sentence of the option's text, and its default.
fn with_brief_text(argument: Arg) -> Arg {
    let Some(whole) = argument.get_help().map(ToString::to_string) else { return argument };
    let (text, default) = whole.split_at(whole.find(" [default: ").unwrap_or(whole.len()));
    let brief = format!("{}{default}", text.split_once(". ").map_or(text, |(first, _)| first));
    let whole = argument.get_long_help().map_or_else(|| whole.clone(), ToString::to_string);
    let values = argument.get_possible_values();
    let values: Vec<&str> =
        values.iter().filter(|it| !it.is_hide_set()).map(PossibleValue::get_name).collect();
    if values.len() <= MOST_VALUES {
        return argument.help(brief).long_help(whole);
    }
    argument
        .help(brief)
        .long_help(format!("{whole}\n\n[possible values: {}]", values.join(", ")))
        .hide_possible_values(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::args::CommandLine;

    fn options(help: &str) -> usize {
        help.lines().filter(|line| line.starts_with("  -") || line.starts_with("      --")).count()
    }

    #[test]
    fn the_brief_help_has_an_example_and_then_few_options_and_the_long_one_has_all() {
        let mut program = CommandLine::command();
        program.build();
        for verb in program.get_subcommands_mut().filter(|verb| verb.get_name() != "help") {
            let (brief, long) =
                (verb.render_help().to_string(), verb.render_long_help().to_string());
            let (before, _) =
                brief.split_once("\nExample:\n  ").unwrap_or_else(|| panic!("{brief}"));
            // Three of them are --quiet, --help and --version.
            assert!(options(before) == 0 && options(&brief) <= 14, "{brief}");
            let all =
                verb.get_arguments().filter(|it| !it.is_positional() && !it.is_hide_set()).count();
            assert_eq!(options(&long), all, "{long}");
        }
    }

    #[test]
    fn a_long_example_is_broken_before_an_option_and_outside_quotes() {
        let (long, quoted) = ("x".repeat(50), "--build 'cmake --build build --parallel'");
        assert_eq!(
            continued(&format!("  {long} {quoted} --json")),
            format!("  {long} \\\n    {quoted} --json")
        );
        assert_eq!(continued("  short --json"), "  short --json");
    }

    #[test]
    fn every_usual_option_exists() {
        let program = CommandLine::command();
        for (name, usual) in USUAL {
            let verb = program
                .find_subcommand(name)
                .or_else(|| program.find_subcommand("experiment")?.find_subcommand(name));
            let verb = verb.expect("a subcommand");
            for option in *usual {
                assert!(
                    verb.get_arguments().any(|it| it.get_long() == Some(option)),
                    "{name} --{option}"
                );
            }
        }
    }
}
