//! The queries of a script, counted from 0: what each one asks, and what a solver answers to each.

use super::model::without_own_options;
use super::prover::Reply;
use crate::defects::excerpts::MOST_LISTED;
use msf_smt::operator::declarations::is_status;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::Head;
use msf_solvers::solver::answer::Answer;

/// What is said behind the name of a script that asks nothing.
pub(crate) const NO_QUERY: &str = "has no check-sat before its end or (exit), so it asks nothing";
/// Stands before the number of a query. A stored finding names its query only so.
const TO_QUERY: &str = " to query ";

/// The answer to each of `count` queries in a run that printed these `lines`, and whose answer as a
/// whole is `end`.
pub(crate) fn spread<'a>(
    count: usize,
    lines: impl Iterator<Item = &'a str>,
    end: &Answer,
) -> Vec<Answer> {
    // After these nothing counts that was printed.
    let says_nothing =
        end.is_refusal() || end.is_cut() || matches!(end, Answer::Killed | Answer::Ignored(_));
    if count <= 1 || says_nothing {
        return vec![end.clone(); count];
    }
    let mut answers: Vec<Answer> = lines.filter_map(Answer::said).collect();
    match end {
        Answer::Crash(_) | Answer::InvalidModel(_) => answers.truncate(count - 1),
        // A limit of the solver's own ends a query, and the script goes on.
        Answer::Timeout if answers.len() == count => {
            answers.iter_mut().filter(|it| !it.is_solved()).for_each(|it| *it = Answer::Timeout);
        }
        _ => {}
    }
    answers.resize(
        count,
        if end.is_solved() {
            Answer::Rejected("printed too few answers".to_owned())
        } else {
            end.clone()
        },
    );
    answers
}

impl Reply {
    /// The answer to each query of the script.
    pub(crate) fn answers(&self, script: &Script) -> Vec<Answer> {
        spread(script.queries().count(), self.output.lines(), &self.timed.answer)
    }
}

/// The answers of one run in words.
pub(crate) fn listed(mut answers: &[Answer]) -> String {
    // The queries after the end of a run were not reached.
    while let [.., before, last @ (Answer::Timeout | Answer::MemoryOut | Answer::Crash(_))] =
        answers
        && before == last
    {
        answers = &answers[..answers.len() - 1];
    }
    match answers {
        [first, rest @ ..] if rest.is_empty() || first.is_refusal() => first.to_string(),
        _ => answers
            .iter()
            .take(MOST_LISTED)
            .map(Answer::name)
            .chain((answers.len() > MOST_LISTED).then_some("…"))
            .collect::<Vec<_>>()
            .join(" "),
    }
}

/// ` to query 2`; nothing if the script has only one.
pub(crate) fn to_query(query: usize, count: usize) -> String {
    if count > 1 { format!("{TO_QUERY}{}", query + 1) } else { String::new() }
}

/// The query that a sentence names by [`to_query`]; the first if it names none.
pub(crate) fn query_in(sentence: &str) -> usize {
    let (_, rest) = sentence.split_once(TO_QUERY).unwrap_or_default();
    let digits = rest.split(|it: char| !it.is_ascii_digit()).next().unwrap_or_default();
    digits.parse().unwrap_or(1_usize).saturating_sub(1)
}

/// The positions of the settings, declarations and assertions that are in force at the command at
/// `end`.
pub(crate) fn in_force(script: &Script, end: usize) -> Vec<usize> {
    // Each scoped command has the number of levels that were open. The others outlast all levels.
    let mut scoped = Vec::<(u64, usize)>::new();
    let mut lasting = Vec::new();
    let mut level = 1_u64;
    let mut is_global = false;

    for (position, command) in script.commands[..end].iter().enumerate() {
        is_global = command.sets_global_declarations().unwrap_or(is_global);
        match command {
            Command::Push(count) => level += u64::from(*count),
            Command::Pop(count) => {
                level = level.saturating_sub(u64::from(*count)).max(1);
                scoped.truncate(scoped.partition_point(|(of, _)| *of <= level));
            }
            _ if command.is_other("reset") => {
                level = 1;
                scoped.clear();
                if !command.is_other("reset-assertions") {
                    lasting.clear();
                    is_global = false;
                }
            }
            _ if command.is_query() || states_answer(command) => {}
            Command::Assert(_) => scoped.push((level, position)),
            Command::SetLogic(_) => lasting.push(position),
            _ if is_global || command.is_other("set-") => lasting.push(position),
            _ => scoped.push((level, position)),
        }
    }

    lasting.extend(scoped.into_iter().map(|(_, position)| position));
    lasting.sort_unstable();
    lasting
}

/// Whether the first query only checks quantified axioms that the last one has too. Verifiers begin
/// so, and expect `unknown`.
pub(crate) fn has_warm_up(script: &Script) -> bool {
    let mut queries = script.queries();
    let Some((first, last)) = queries.next().zip(queries.next_back()) else { return false };

    let mut axioms = in_force(script, first);
    axioms.retain(|&it| matches!(script.commands[it], Command::Assert(_)));
    let later = in_force(script, last);

    let roots = axioms.iter().flat_map(|&it| script.commands[it].terms());
    let is_quantifier = |term| matches!(script.terms.head(term), Head::Forall | Head::Exists);
    script.commands[first] == Command::CheckSat
        && axioms.iter().all(|it| later.binary_search(it).is_ok())
        && script.terms.subterms(roots).any(is_quantifier)
}

/// The script that asks only this query, with what is in force there and without `push` and `pop`.
/// Assumptions are asserted.
pub(crate) fn alone(script: &Script, query: usize) -> Script {
    let Some(end) = script.queries().nth(query) else { return script.clone() };
    let mut commands: Vec<Command> =
        in_force(script, end).into_iter().map(|it| script.commands[it].clone()).collect();
    match &script.commands[end] {
        Command::CheckSatAssuming(terms) => {
            commands.extend(terms.iter().copied().map(Command::Assert).chain([Command::CheckSat]));
        }
        last => commands.push(last.clone()),
    }
    Script { commands, terms: script.terms.clone() }.compacted()
}

/// The script up to this query, with only those earlier queries that `is_kept` wants.
pub(crate) fn up_to(script: &Script, query: usize, is_kept: impl Fn(usize) -> bool) -> Script {
    let (mut cut, mut next) = (script.clone(), 0);
    cut.commands.retain(|command| {
        let stays = next == query || (next < query && (!command.is_query() || is_kept(next)));
        next += usize::from(command.is_query());
        stays && !states_answer(command)
    });
    cut.compacted()
}

fn states_answer(command: &Command) -> bool {
    matches!(command, Command::Other(text) if is_status(*text))
}

/// One query by itself, without the script's options and tactics.
pub(crate) fn plain_query(script: &Script, query: usize) -> Script {
    let single = alone(script, query);
    without_own_options(&single).unwrap_or(single)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn script(commands: &str) -> Script {
        Script::read(&format!("(declare-const p Bool){commands}"))
    }

    #[test]
    fn a_query_alone_has_what_is_in_force() {
        let log = script(
            "(push 2)(declare-const q Bool)(assert q)(check-sat)(pop 1)(assert p)\
             (check-sat-assuming ((not p)))(reset)(declare-const p Bool)(check-sat-using qe)",
        );
        let each = [
            "(declare-const q Bool)(assert q)(check-sat)",
            "(assert p)(assert (not p))(check-sat)",
            "(check-sat-using qe)",
        ];
        assert_eq!([0, 1, 2].map(|query| alone(&log, query)), each.map(script));
        assert_eq!(
            up_to(&script("(check-sat)(assert p)(check-sat)(assert false)"), 1, |_| false),
            script("(assert p)(check-sat)")
        );
    }

    #[test]
    fn only_a_check_of_lasting_axioms_is_a_warm_up() {
        let axiom = "(assert (forall ((q Bool)) (or p q)))";
        let of = |first: String| has_warm_up(&script(&format!("{first}(assert p)(check-sat)")));

        assert!(of(format!("{axiom}(push 1)(check-sat)(pop 1)")));
        assert!(!of(format!("{axiom}(push 1)(assert (not p))(check-sat)(pop 1)")));
        assert!(!of("(assert p)(check-sat)".to_owned()));
        assert!(!of(axiom.to_owned()));
    }

    #[test]
    fn the_end_of_a_run_stands_for_the_queries_that_it_did_not_answer() {
        let of = |output: &str, end| listed(&spread(3, output.lines(), &end));
        assert_eq!(of("unknown\nsat", Answer::Timeout), "unknown sat timeout");
        assert_eq!(of("sat\nsat\nsat", Answer::Crash(String::new())), "sat sat crash");
        assert_eq!(of("sat\nsat\nsat", Answer::Rejected("why".to_owned())), "error (why)");
    }
}
