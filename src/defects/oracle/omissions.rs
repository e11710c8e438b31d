//! What a solver does not get of a user's script, in sentences for every result.

use std::collections::{BTreeSet, HashMap};

use super::model::prints_idly;
use super::prover::Prover;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::text::log::count_unreached;
use msf_solvers::solver::file_options;

/// The commands of a script that no solver gets because they only print.
pub(crate) fn describe_idle_printing(script: &Script) -> Option<String> {
    let before_exit = script.commands.iter().take_while(|it| !it.is_other("exit"));
    let names: BTreeSet<String> = before_exit.filter(|it| prints_idly(it)).map(name).collect();

    (!names.is_empty())
        .then(|| format!("what only prints is left out: {}", Vec::from_iter(names).join(", ")))
}

pub(crate) fn describe_queries_after_exit(text: &str) -> Option<String> {
    match count_unreached(text) {
        0 => None,
        1 => Some("a query after (exit) is not run".to_owned()),
        count => Some(format!("{count} queries after (exit) are not run")),
    }
}

/// The name of a command, or that of the option which it sets.
fn name(command: &Command) -> String {
    match (command.option_name(), command) {
        (Some(option), _) => format!(":{option}"),
        (None, Command::Other(text)) => {
            let words = text.as_str().trim_matches(['(', ')']);
            words.split_whitespace().next().unwrap_or_default().to_owned()
        }
        _ => String::new(),
    }
}

/// How a script is changed so that one solver takes it.
#[derive(Debug)]
pub(crate) struct Adaptation {
    /// The options that the solver does not accept.
    pub(crate) options: BTreeSet<String>,
    /// The options that name a path, which no solver gets.
    file_options: BTreeSet<String>,
    lacks_tactics: bool,
    /// The logic that it gets, unless that is the script's.
    logic: Option<String>,
}

impl Adaptation {
    pub(crate) fn of(script: &Script, prover: &dyn Prover) -> Self {
        let adapted = prover.adapted(script);
        let (confined, file_options) = file_options::remove_from(script).unzip();
        let script = confined.as_ref().unwrap_or(script);
        let adapted = adapted.as_ref().unwrap_or(script);
        let logic = adapted.logic().map(|it| prover.rename_logic(it.as_str()));
        let own_logic = script.logic().map(Symbol::as_str);
        let has_tactic = |script: &Script| script.commands.iter().any(Command::has_tactic);

        // A solver may take an option at the start, and refuse it later.
        let kept = count_options(adapted);
        let mut options = count_options(script);
        options.retain(|option, count| kept.get(option).is_none_or(|kept| kept < count));

        Adaptation {
            options: options.into_keys().collect(),
            file_options: file_options.unwrap_or_default(),
            lacks_tactics: has_tactic(script) && !has_tactic(adapted),
            logic: logic.filter(|_| logic != own_logic).map(str::to_owned),
        }
    }

    pub(crate) fn describe(&self, solver: &str) -> Vec<String> {
        let options = self.options.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        let paths = self.file_options.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        let sentences = [
            (!paths.is_empty())
                .then(|| format!("{solver} runs without the options that name a path: {paths}")),
            (!options.is_empty())
                .then(|| format!("{solver} runs without what it does not accept: {options}")),
            self.lacks_tactics.then(|| format!("{solver} gets check-sat for check-sat-using")),
            self.logic.as_ref().map(|logic| format!("{solver} gets the logic {logic}")),
        ];
        sentences.into_iter().flatten().collect()
    }
}

/// Both spellings of global declarations count as one, because either may replace the other.
fn count_options(script: &Script) -> HashMap<String, usize> {
    let mut counts = HashMap::new();
    for command in script.commands.iter().filter(|it| it.option_name().is_some()) {
        let option = name(command).replace(":global-decls", ":global-declarations");
        *counts.entry(option).or_default() += 1;
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_only_prints_and_what_follows_the_exit_is_named() {
        let text = "(set-option :print-success true)(set-option :produce-models true)(echo \"a\")\
                    (check-sat)(get-model)(get-info :name)(exit)(check-sat)(labels)";

        assert_eq!(
            describe_idle_printing(&Script::read(text)).as_deref(),
            Some("what only prints is left out: :print-success, echo, get-info")
        );
        assert_eq!(describe_idle_printing(&Script::read("(check-sat)(exit)")), None);
        assert!(describe_queries_after_exit(text).is_some_and(|it| it.starts_with("a query")));
    }
}
