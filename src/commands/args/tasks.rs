//! The list of subcommands in `--help`, grouped by task. Clap has headings for options only.

use std::fmt::Write;

use clap::Command;

/// The groups in order, with their subcommands. The descriptions come from the subcommands'
/// definitions.
const TASKS: [(&str, &[&str]); 5] = [
    ("Find defects", &["fuzz", "hunt", "compare", "status"]),
    (
        "Understand defects",
        &["triage", "reduce", "explain", "matrix", "report", "evaluate", "similarity"],
    ),
    ("Guard a repository", &["regress", "bisect", "export", "mark"]),
    ("Make and check scripts", &["generate", "mutate", "check", "convert", "eval"]),
    ("Papers and setup", &["experiment", "setup", "solvers", "completions", "manual"]),
];

/// The commands that a new user needs first.
const START: &str = "  mulstringfuzz setup z3 cvc5 z3seq cvc4
  mulstringfuzz fuzz --target z3 --reference cvc5 --budget 10m
The first command downloads solvers. The second searches for scripts on which
Z3 is slow and cvc5 is not. For your own queries, see `compare -h`.";

/// Clap adds this subcommand only when it builds the command.
const OTHER: (&str, &[&str]) = ("Other", &["help"]);
const ABOUT_HELP: &str = "Print this message or the help of a subcommand";

/// The command with a help page that groups its subcommands.
pub(super) fn grouped(command: Command) -> Command {
    let width = command.get_subcommands().map(|it| it.get_name().len()).max().unwrap_or_default();
    let (header, literal) = (command.get_styles().get_header(), command.get_styles().get_literal());
    // Scripts read the names from `Commands:` to the next empty line, each after two spaces, as in
    // `tests/releases/scenario.sh`.
    let mut list = format!("{header}Commands:{header:#}\n");
    for (task, names) in TASKS.into_iter().chain([OTHER]) {
        let _ = writeln!(list, " {header}{task}:{header:#}");
        for name in names {
            let about = command.find_subcommand(name).and_then(Command::get_about);
            let about = about.map_or_else(|| ABOUT_HELP.to_owned(), ToString::to_string);
            let _ = writeln!(list, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{header}Start here:{header:#}\n\
         {START}\n\n{list}\n{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::args::CommandLine;

    #[test]
    fn every_subcommand_has_exactly_one_task() {
        let command = CommandLine::command();
        let mut defined: Vec<&str> = command.get_subcommands().map(Command::get_name).collect();
        let mut listed: Vec<&str> =
            TASKS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        defined.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, defined, "add each new subcommand to TASKS");
    }

    #[test]
    fn the_list_is_one_block_that_fits_80_columns() {
        let mut command = CommandLine::command();
        let help = command.render_help().to_string();
        let list: Vec<&str> = help
            .lines()
            .skip_while(|it| *it != "Commands:")
            .take_while(|it| !it.is_empty())
            .collect();
        assert!(list.iter().all(|line| line.len() <= 80), "{help}");
        let rows = list.iter().filter(|line| line.starts_with("  "));
        assert_eq!(rows.count(), command.get_subcommands().count(), "{help}");
    }
}
