//! The commands of a script that are no queries, but may take a solver long.

use std::borrow::Cow;

use msf_smt::smtlib::script::{Command, Script};

pub(super) const OPTIMA_QUESTION: &str = "(get-objectives)";

/// Whether a command is no query and changes no answer, but may take a solver long.
pub(crate) fn computes(command: &Command) -> bool {
    let is_any = |names: &[&str]| names.iter().any(|name| command.is_other(name));
    matches!(command, Command::GetValue(_))
        || (is_any(&["get-", "eval", "simplify", "apply", "check-synth", "find-synth"])
            && !is_any(&["get-info", "get-option", "get-assertions"]))
}

/// The positions of the commands that change no answer, but may take long: those that compute, and
/// the definitions and assertions after the last query. Some solvers simplify a term as they read
/// it.
pub(crate) fn further_commands(script: &Script) -> Vec<usize> {
    let last_query = script.queries().next_back().unwrap_or(usize::MAX);
    let is_further = |&place: &usize| {
        let command = &script.commands[place];
        computes(command) || (place > last_query && has_term(command))
    };
    (0..script.commands.len()).filter(is_further).collect()
}

fn has_term(command: &Command) -> bool {
    matches!(command, Command::Assert(_))
        || command.is_definition()
        || command.is_objective()
        || ["assert", "define-fun", "define-const"].iter().any(|name| command.is_other(name))
}

/// Whether a solver has anything to do on a script.
pub(crate) fn asks_anything(script: &Script) -> bool {
    script.commands.iter().any(|command| command.is_query() || computes(command))
}

/// Whether a command of the script excludes a model, which cvc5 refuses without `:produce-models`.
pub(super) fn blocks_models(script: &Script) -> bool {
    script.commands.iter().any(|command| command.is_other("block-model"))
}

/// The script with only those further commands that stand at these positions, which are sorted, and
/// with the definitions and assertions before them.
pub(crate) fn with_only<'a>(script: &'a Script, kept: &[usize]) -> Cow<'a, Script> {
    let is_before_kept = |place: usize| kept.last().is_some_and(|&last| place < last);
    let stays = |place: usize| {
        kept.binary_search(&place).is_ok()
            || (has_term(&script.commands[place]) && is_before_kept(place))
    };

    let mut dropped = further_commands(script);
    dropped.retain(|&place| !stays(place));
    if dropped.is_empty() {
        return Cow::Borrowed(script);
    }

    let mut script = script.clone();
    let mut places = 0..;
    script.commands.retain(|_| places.next().is_some_and(|it| dropped.binary_search(&it).is_err()));
    Cow::Owned(script)
}

/// For each query, whether an objective or a soft assertion is in force. A tactic ignores those.
pub(crate) fn list_optimising(script: &Script) -> Vec<bool> {
    let mut level = 0_u64;
    let mut of_oldest = None;
    let mut optimising = Vec::new();

    for command in &script.commands {
        match command {
            Command::Push(count) => level += u64::from(*count),
            Command::Pop(count) => {
                level = level.saturating_sub(u64::from(*count));
                of_oldest = of_oldest.filter(|&it| it <= level);
            }
            _ if command.is_other("reset") => (level, of_oldest) = (0, None),
            _ if command.is_optimised() => of_oldest = of_oldest.or(Some(level)),
            _ if command.is_query() => {
                optimising.push(of_oldest.is_some() && !command.has_tactic());
            }
            _ => {}
        }
    }
    optimising
}
