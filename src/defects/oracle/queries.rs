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

/// Follows `push`, `pop` and the resets through a script, and knows which commands are in force.
#[derive(Default)]
struct Scopes {
    /// The position of each command that a `pop` removes, after the number of levels that were open.
    scoped: Vec<(u64, usize)>,
    /// These outlast all levels.
    lasting: Vec<usize>,
    level: u64,
    is_global: bool,
}

impl Scopes {
    /// Only a command that `is_kept` wants comes into force.
    fn follow(&mut self, position: usize, command: &Command, is_kept: fn(&Command) -> bool) {
        self.is_global = command.sets_global_declarations().unwrap_or(self.is_global);
        let is_constraint = || matches!(command, Command::Assert(_)) || command.is_optimised();

        match command {
            Command::Push(count) => self.level += u64::from(*count),
            Command::Pop(count) => {
                self.level = self.level.saturating_sub(u64::from(*count));
                self.scoped.truncate(self.scoped.partition_point(|(of, _)| *of <= self.level));
            }
            _ if command.is_other("reset-assertions") => {
                self.level = 0;
                self.scoped.clear();
            }
            _ if command.is_other("reset") => *self = Scopes::default(),
            _ if command.is_query() || states_answer(command) || !is_kept(command) => {}
            Command::SetLogic(_) => self.lasting.push(position),
            _ if command.is_other("set-") || (self.is_global && !is_constraint()) => {
                self.lasting.push(position);
            }
            _ => self.scoped.push((self.level, position)),
        }
    }

    fn list_positions(&self) -> Vec<usize> {
        let scoped = self.scoped.iter().map(|&(_, position)| position);
        let mut all: Vec<usize> = self.lasting.iter().copied().chain(scoped).collect();
        all.sort_unstable();
        all
    }
}

/// The positions of the settings, declarations and assertions that are in force at the command at
/// `end`.
fn in_force(script: &Script, end: usize) -> Vec<usize> {
    let mut scopes = Scopes::default();
    for (position, command) in script.commands[..end].iter().enumerate() {
        scopes.follow(position, command, |_| true);
    }
    scopes.list_positions()
}

/// What one query asks, without the script's settings.
pub(crate) struct Formula {
    pub(crate) query: usize,
    /// The declarations and assertions in force. The assumptions are its last assertions.
    pub(crate) script: Script,
    /// For each of those assertions, the position of its command in the whole script.
    pub(crate) positions: Vec<usize>,
}

/// The formulas of the wanted queries. Each costs only as much as is in force there, so a long log
/// takes linear time.
pub(crate) fn list_formulas(
    script: &Script,
    is_wanted: impl Fn(usize) -> bool,
) -> impl Iterator<Item = Formula> {
    let is_of_formula = |it: &Command| {
        !matches!(it, Command::GetValue(_))
            && (!matches!(it, Command::Other(_)) || it.is_unknown() || it.is_other("de"))
    };
    let mut scopes = Scopes::default();
    let mut queries = 0..;

    script.commands.iter().enumerate().filter_map(move |(end, command)| {
        scopes.follow(end, command, is_of_formula);
        let query = command.is_query().then(|| queries.next())?.filter(|&it| is_wanted(it))?;

        let in_force =
            scopes.list_positions().into_iter().map(|it| (it, script.commands[it].clone()));
        let assumptions = command.terms().into_iter().map(|it| (end, Command::Assert(it)));

        let mut formula = Formula { query, script: Script::new(), positions: Vec::new() };
        for (position, mut command) in in_force.chain(assumptions) {
            for term in command.terms_mut() {
                *term = formula.script.terms.import(&script.terms, *term);
            }
            formula.positions.extend(matches!(command, Command::Assert(_)).then_some(position));
            formula.script.commands.push(command);
        }
        Some(formula)
    })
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
    fn a_formula_has_only_its_own_declarations_assertions_and_terms() {
        let log = script(
            "(push 1)(declare-const q Int)(assert (> q 0))(check-sat)(get-model)(pop 1)\
             (set-option :rlimit 9)(assert p)(check-sat)(check-sat-assuming ((not p)))\
             (reset-assertions)(check-sat)",
        );
        let formulas: Vec<Formula> = list_formulas(&log, |query| query > 1).collect();

        assert_eq!(formulas[0].script, script("(assert p)(assert (not p))"));
        assert_eq!((formulas[0].script.terms.len(), &formulas[0].positions[..]), (2, &[8, 10][..]));
        assert_eq!((formulas[1].query, formulas[1].script.commands.len()), (3, 0));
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
