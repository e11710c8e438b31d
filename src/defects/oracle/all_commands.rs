//! Times all commands of a user's script. A solver may be quick on the queries, and slow on a
//! `get-value` after them.

use std::time::Duration;

use super::OracleError;
use super::commands::{further_commands, with_only};
use super::judge::thresholds::{clearly_within, still_slower_than};
use super::judge::whole::stopped;
use super::judge::{Judge, Run};
use super::prover::Prover;
use super::queries::up_to;
use crate::defects::excerpts::MOST_IN_LINE;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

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
                || run.cpu_seconds > still_slower_than(queries_seconds).as_secs_f64()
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

fn last_command(script: &Script) -> String {
    let alone = Script {
        commands: script.commands.last().cloned().into_iter().collect(),
        terms: script.terms.clone(),
    };
    let text = alone.to_text(Dialect::SmtLib26).unwrap_or_default();
    shortened(&text.split_whitespace().collect::<Vec<_>>().join(" "), MOST_IN_LINE)
}

/// Of a script with several queries: the one in which the target is stuck, and the script up to it.
/// Earlier queries that the reference leaves open are dropped, because they say nothing about that
/// one. `None` if that script is not clearly slow.
pub(crate) fn stuck_query(
    script: &Script,
    target: &dyn Prover,
    reference: &dyn Prover,
    limit: Duration,
    judge: Judge<'_>,
) -> Result<Option<(usize, Script)>, OracleError> {
    if script.queries().nth(1).is_none() {
        return Ok(None);
    }

    let Some(query) = judge.run(target, script, limit)?.find_stuck_query() else { return Ok(None) };
    let decided = judge.run(reference, &up_to(script, query, |_| true), limit)?.answers();
    let cut = up_to(script, query, |earlier| decided[earlier].is_solved());

    // If the queries are only slow together, the limit ends in any of them.
    let is_whole = cut.queries().count() == script.queries().count();
    let is_slow = is_whole || judge.run(target, &cut, 2 * limit)?.has_run_out();
    Ok(is_slow.then_some((query, cut)))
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
