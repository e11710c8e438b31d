//! Times all commands of a user's script. A solver may be quick on the queries, and slow on a
//! `get-value` after them.

use std::borrow::Cow;
use std::time::Duration;

use super::OracleError;
use super::forms::Form;
use super::judge::thresholds::clearly_within;
use super::judge::{Judge, Run};
use super::prover::Prover;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::runtime::ran_out_as_recorded;
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

/// A command that ends is called slow if it adds the time of the queries, and so many seconds more.
const NOTICEABLE_SECONDS: f64 = 0.25;
/// Characters of a command that a message shows.
const MOST_SHOWN: usize = 60;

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

/// A solver's work on all commands of a script.
#[derive(Debug)]
pub(crate) struct AllCommands {
    /// The answers to the queries, with the time of all commands.
    pub(crate) run: Run,
    pub(crate) slow: Option<SlowCommand>,
}

/// The first command beside the queries that takes long, or crashes.
#[derive(Debug)]
pub(crate) struct SlowCommand {
    /// Its beginning.
    pub(crate) text: String,
    /// The script that ends with it, and has no other such command.
    pub(crate) script: Script,
    /// The run, if the command did not end.
    pub(crate) stopped: Option<Timed>,
}

impl AllCommands {
    /// The answers come from a run of the queries alone, because a solver with no model to print
    /// would seem to refuse the script.
    pub(crate) fn of(
        script: &Script,
        prover: &dyn Prover,
        limit: Duration,
        judge: Judge<'_>,
    ) -> Result<Self, OracleError> {
        let further = further_commands(script);
        let ask = |kept: &[usize]| judge.run(prover, &with_only(script, kept), limit);
        let mut run = ask(&[])?;
        if further.is_empty()
            || !(run.timed.answer.is_solved() || matches!(run.timed.answer, Answer::Unknown(_)))
        {
            return Ok(AllCommands { run, slow: None });
        }

        let Run { timed: whole, optima, .. } = ask(&further)?;
        let queries_seconds = run.timed.cpu_seconds;
        run.optima = optima;

        // Noise alone may stop a run whose queries take most of the limit.
        let is_noise = |run: &Timed| {
            run.answer == Answer::Timeout && queries_seconds > clearly_within(limit).as_secs_f64()
        };
        let is_slow = |run: &Timed| {
            stopped(run, limit).is_some_and(|it| !is_noise(&it))
                || run.cpu_seconds > 2.0 * queries_seconds + NOTICEABLE_SECONDS
        };
        run.timed.cpu_seconds = whole.cpu_seconds.max(queries_seconds);
        if !is_slow(&whole) {
            let is_refused = whole.answer.is_refusal() && script.queries().next().is_none();
            run.timed = if is_refused { whole } else { run.timed };
            return Ok(AllCommands { run, slow: None });
        }
        let (mut quick, mut slow) = (0, further.len());
        while quick + 1 < slow {
            let middle = usize::midpoint(quick, slow);
            if is_slow(&ask(&further[..middle])?.timed) { slow = middle } else { quick = middle }
        }
        let mut cut = script.clone();
        cut.commands.truncate(further[quick] + 1);
        let script = with_only(&cut, &further[quick..slow]).into_owned();
        let slow =
            SlowCommand { text: last_command(&script), script, stopped: stopped(&whole, limit) };
        Ok(AllCommands { run, slow: Some(slow) })
    }
}

/// Runs all commands once. If the solver refuses one, such as a `get-model` after `unsat`, the
/// answers come from a second run of the queries alone.
pub(crate) fn run_whole(
    judge: Judge<'_>,
    prover: &dyn Prover,
    script: &Script,
    form: Form,
    limit: Duration,
) -> Result<Run, OracleError> {
    let whole = judge.run_form(prover, script, form, limit)?;
    if !whole.is_refused()
        || script.queries().next().is_none()
        || further_commands(script).is_empty()
    {
        return Ok(whole);
    }

    let mut run = judge.run_form(prover, &with_only(script, &[]), form, limit)?;
    match stopped(&whole.timed, limit) {
        Some(stopped) if !run.timed.answer.is_refusal() => run.timed = stopped,
        _ => run.timed.cpu_seconds = run.timed.cpu_seconds.max(whole.timed.cpu_seconds),
    }
    run.refusal = (!run.is_refused()).then(|| whole.timed.answer.detail().to_owned());
    run.optima = whole.optima;
    Ok(run)
}

/// The run, if it did not end. An error about an earlier command hides a timeout in the answer, so
/// the time decides.
fn stopped(run: &Timed, limit: Duration) -> Option<Timed> {
    match run.answer {
        Answer::Crash(_) | Answer::MemoryOut => Some(run.clone()),
        _ if run.answer != Answer::Timeout && !run.answer.is_refusal() => None,
        _ => ran_out_as_recorded(Answer::Timeout.name(), run.cpu_seconds, limit.as_secs_f64())
            .then(|| Timed { answer: Answer::Timeout, ..run.clone() }),
    }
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

fn last_command(script: &Script) -> String {
    let alone = Script {
        commands: script.commands.last().cloned().into_iter().collect(),
        terms: script.terms.clone(),
    };
    let text = alone.to_text(Dialect::SmtLib26).unwrap_or_default();
    shortened(&text.split_whitespace().collect::<Vec<_>>().join(" "), MOST_SHOWN)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;
    use msf_solvers::solver::process::Interrupt;

    #[test]
    fn the_command_that_does_not_end_is_named_and_a_refused_one_changes_no_answer() {
        let solver = Scripted::new("solver", |text| match text {
            _ if text.contains("(get-value (q))") => Answer::Crash(String::new()),
            _ if text.contains("(get-model)") => Answer::Rejected("no model".to_owned()),
            _ => Answer::Unsat,
        });
        let of = |commands: &str| {
            let text = format!("(declare-const q Bool)(check-sat){commands}");
            let script = Script::read(&text);
            AllCommands::of(&script, &solver, Duration::from_secs(5), Judge::new(&Interrupt::new()))
                .expect("nothing is run")
        };
        let refused = of("(get-model)");
        assert!(refused.slow.is_none() && refused.run.timed.answer == Answer::Unsat);
        let slow = of("(get-model)(get-value (q))(get-proof)").slow.expect("a command");
        assert_eq!((slow.text.as_str(), slow.script.commands.len()), ("(get-value (q))", 3));
    }

    #[test]
    fn a_definition_after_the_query_keeps_those_that_it_may_use() {
        let script = |commands: &str| Script::read(&format!("(check-sat){commands}"));
        let definitions = "(define-fun a () Int 1)(define-fun b () Int a)";
        let whole = script(&format!("(get-model){definitions}(assert (= b 2))"));

        assert_eq!(further_commands(&whole), [1, 2, 3, 4]);
        assert_eq!(*with_only(&whole, &[3]), script(definitions));
        assert_eq!(*with_only(&whole, &[]), script(""));
    }
}
