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

/// The heading of clap's own `help`, and of any subcommand that no task lists.
const OTHER: &str = "Other";
/// Clap adds this subcommand only when it builds the command.
const HELP: (&str, &str) = ("help", "Print this message or the help of a subcommand");

/// The command with a help page that groups its subcommands.
pub(super) fn grouped(command: Command) -> Command {
    let row = |it: &Command| {
        (it.get_name().to_owned(), it.get_about().map_or_default(ToString::to_string))
    };
    let listed = TASKS.map(|(task, names)| {
        (
            task,
            names
                .iter()
                .filter_map(|name| command.find_subcommand(name))
                .map(row)
                .collect::<Vec<_>>(),
        )
    });
    let others =
        ungrouped(&command).map(row).chain([(HELP.0.to_owned(), HELP.1.to_owned())]).collect();
    let width = command.get_subcommands().map(|it| it.get_name().len()).max().unwrap_or_default();
    let (header, literal) = (command.get_styles().get_header(), command.get_styles().get_literal());
    // Scripts read the names from `Commands:` to the next empty line, each after two spaces, as in
    // `tests/releases/scenario.sh`.
    let mut list = format!("{header}Commands:{header:#}\n");
    for (task, rows) in listed.into_iter().chain([(OTHER, others)]) {
        let _ = writeln!(list, " {header}{task}:{header:#}");
        for (name, about) in rows {
            let _ = writeln!(list, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{header}Start here:{header:#}\n\
         {START}\n\n{list}\n{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

fn ungrouped(command: &Command) -> impl Iterator<Item = &Command> {
    let has_task = |name: &str| TASKS.iter().any(|(_, names)| names.contains(&name));
    command.get_subcommands().filter(move |it| !it.is_hide_set() && !has_task(it.get_name()))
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
    fn a_subcommand_without_a_task_is_still_listed() {
        let help = grouped(Command::new("a").subcommand(Command::new("fresh").about("New")))
            .render_help()
            .to_string();
        assert!(help.contains(" Other:\n  fresh  New\n  help "), "{help}");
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
