//! The optima that a solver prints. They are answers, like `sat` and `unsat`.

use std::cmp::Ordering;

use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::{ToPrimitive, Zero};
use serde::{Deserialize, Serialize};

use super::commands::{OPTIMA_QUESTION, list_optimising};
use super::responses::split_output;
use crate::defects::excerpts::MOST_IN_LINE;
use msf_smt::smtlib::expression::children;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

const PRIORITY: &str = "opt.priority";
const INFINITY: &str = "oo";
const EPSILON: &str = "epsilon";
const LONGEST_EXACT: usize = 50;
/// No solver nests a value deeper.
const DEEPEST_VALUE: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Optimum {
    /// Counted from 0.
    pub(crate) query: usize,
    /// Which of that query's objectives it is, counted from 0.
    pub(crate) place: usize,
    pub(crate) objective: String,
    /// Equal values have one spelling: `-1/2`, `7 - epsilon` or `oo`.
    pub(crate) value: String,
}

impl Optimum {
    fn is_attained(&self) -> bool {
        !self.value.ends_with(INFINITY) && !self.value.ends_with(EPSILON)
    }

    /// Its value for a sentence. A solver that approaches a bound prints fractions of many lines.
    pub(crate) fn show_value(&self) -> String {
        let number = self.split().ok().and_then(|(number, _)| number.to_f64());
        match number {
            Some(number) if self.value.len() > LONGEST_EXACT => format!("about {number:.6}"),
            _ => shortened(&self.value, MOST_IN_LINE),
        }
    }

    /// Its finite part, and whether it lies just above or below that. An infinity has none.
    pub(super) fn split(&self) -> Result<(BigRational, Ordering), Ordering> {
        let side = |is_above: bool| if is_above { Ordering::Greater } else { Ordering::Less };
        let (number, rest) = self.value.split_once(' ').unwrap_or((&self.value, ""));

        let number = number.parse().map_err(|_| side(number == INFINITY))?;
        Ok((number, if rest.is_empty() { Ordering::Equal } else { side(rest.starts_with('+')) }))
    }
}

/// How several objectives are combined.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Priority {
    Lexicographic,
    Independent,
    /// Each query gives any one point of the front.
    Pareto,
}

impl Priority {
    /// Of a script that changes it, the one under which least can be compared.
    pub(super) fn of(script: &Script, command_line: &str) -> Self {
        let list_settings = |commands: &[Command]| -> Vec<&str> {
            let of_command = |command: &Command| match command {
                Command::Other(text)
                    if command
                        .option_name()
                        .is_some_and(|it| it.eq_ignore_ascii_case(PRIORITY)) =>
                {
                    Some(text.as_str())
                }
                _ => None,
            };
            let arguments = command_line.split(' ').filter(|it| it.starts_with(PRIORITY));
            arguments.chain(commands.iter().filter_map(of_command)).collect()
        };
        let settings = list_settings(&script.commands);
        let before_queries =
            list_settings(&script.commands[..script.queries().next().unwrap_or(0)]);

        if settings.iter().any(|it| it.contains("pareto")) {
            Priority::Pareto
        } else if !before_queries.is_empty() && settings.iter().all(|it| it.contains("box")) {
            Priority::Independent
        } else {
            Priority::Lexicographic
        }
    }
}

/// Makes each query with an objective print its optima.
pub(crate) fn ask_for_optima(script: &mut Script) {
    let question = Command::Other(Symbol::new(OPTIMA_QUESTION));
    let mut optimising = list_optimising(script).into_iter();
    let mut rest = std::mem::take(&mut script.commands).into_iter().peekable();

    while let Some(command) = rest.next() {
        let is_optimising = command.is_query() && optimising.next() == Some(true);
        script.commands.push(command);
        if is_optimising && rest.peek() != Some(&question) {
            script.commands.push(question.clone());
        }
    }
}

/// The optima in a solver's output that another solver must also find. A query has none if one of
/// its values cannot be read, such as an interval.
pub(crate) fn read_optima(script: &Script, command_line: &str, output: &str) -> Vec<Optimum> {
    if !output.contains("(objectives") {
        return Vec::new();
    }
    let priority = Priority::of(script, command_line);

    let responses = split_output(output).1.into_iter().enumerate();
    // After a tactic, Z3 prints the optima of an earlier query.
    let queries: Vec<usize> = script.queries().collect();
    let has_tactic =
        |query: usize| queries.get(query).is_some_and(|&it| script.commands[it].has_tactic());
    let satisfied = responses.filter(|(query, it)| it.answer == Answer::Sat && !has_tactic(*query));
    satisfied
        .filter_map(|(query, it)| read_list(it.text.trim_start(), query, priority))
        .flatten()
        .collect()
}

fn read_list(text: &str, query: usize, priority: Priority) -> Option<Vec<Optimum>> {
    let list = children(text)?;
    let (&"objectives", pairs) = list.split_first()? else { return None };
    if priority == Priority::Pareto && pairs.len() > 1 {
        return None;
    }

    let mut optima = Vec::new();
    for (place, pair) in pairs.iter().enumerate() {
        let pair = children(pair)?;
        let (value, name) = pair.split_last()?;
        let name = name.first().unwrap_or(&"the soft assertions");
        let name = name.split_whitespace().collect::<Vec<_>>().join(" ");

        let value = Value::read(value, DEEPEST_VALUE)?.spell();
        let optimum = Optimum { query, place, objective: shortened(&name, MOST_IN_LINE), value };
        // No model has this value, so it fixes nothing for the later objectives.
        let is_last = priority == Priority::Lexicographic && !optimum.is_attained();
        optima.push(optimum);
        if is_last {
            break;
        }
    }
    Some(optima)
}

/// The queries with objectives for which none of these `optima` stands.
pub(crate) fn list_unread_optima(
    script: &Script,
    optima: &[Optimum],
) -> impl Iterator<Item = usize> {
    let is_read = move |query: usize| optima.binary_search_by_key(&query, |it| it.query).is_ok();
    let queries = list_optimising(script).into_iter().enumerate();
    queries.filter_map(move |(query, is_optimising)| {
        (is_optimising && !is_read(query)).then_some(query)
    })
}

/// The objectives for which both lists have a value, and not the same.
pub(crate) fn list_other_optima<'a>(
    one: &'a [Optimum],
    other: &'a [Optimum],
) -> impl Iterator<Item = [&'a Optimum; 2]> {
    let key = |it: &Optimum| (it.query, it.place);
    one.iter().filter_map(move |own| {
        let theirs = &other[other.binary_search_by_key(&key(own), key).ok()?];
        (own.value != theirs.value).then_some([own, theirs])
    })
}

/// A sum of multiples of infinity, of 1, and of an infinitesimal.
#[derive(Clone, Default)]
struct Value([BigRational; 3]);

impl Value {
    fn read(text: &str, depth: usize) -> Option<Value> {
        let Some(list) = children(text) else { return Value::read_word(text) };
        let (operator, arguments) = list.split_first()?;
        let depth = depth.checked_sub(1)?;
        let arguments: Option<Vec<Value>> =
            arguments.iter().map(|it| Value::read(it, depth)).collect();

        let minus_one = BigRational::from(BigInt::from(-1));
        match (*operator, &arguments?[..]) {
            ("to_real", [only]) => Some(only.clone()),
            ("-", [only]) => Some(only.scale(&minus_one)),
            ("-", [left, right]) => Some(left.add(&right.scale(&minus_one))),
            ("+", all) => Some(all.iter().fold(Value::default(), |sum, it| sum.add(it))),
            ("*", [left, right]) => {
                let by_left = left.as_number().map(|it| right.scale(it));
                by_left.or_else(|| Some(left.scale(right.as_number()?)))
            }
            ("/", [left, right]) => {
                Some(left.scale(&right.as_number().filter(|it| !it.is_zero())?.recip()))
            }
            _ => None,
        }
    }

    fn read_word(word: &str) -> Option<Value> {
        let (part, number) = match word {
            INFINITY => (0, "1"),
            EPSILON => (2, "1"),
            _ => (1, word),
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let denominator = BigInt::from(10).pow(u32::try_from(fraction.len()).ok()?);

        let mut value = Value::default();
        value.0[part] = BigRational::new(format!("{whole}{fraction}").parse().ok()?, denominator);
        Some(value)
    }

    fn as_number(&self) -> Option<&BigRational> {
        let [infinite, number, infinitesimal] = &self.0;
        (infinite.is_zero() && infinitesimal.is_zero()).then_some(number)
    }

    fn scale(&self, factor: &BigRational) -> Value {
        Value(self.0.each_ref().map(|it| it * factor))
    }

    fn add(&self, other: &Value) -> Value {
        Value(std::array::from_fn(|part| &self.0[part] + &other.0[part]))
    }

    /// Only the signs of the infinite and the infinitesimal part mean anything.
    fn spell(&self) -> String {
        let [infinite, number, infinitesimal] = &self.0;
        let sign = |part: &BigRational| part.cmp(&BigRational::zero());

        match (sign(infinite), sign(infinitesimal)) {
            (Ordering::Greater, _) => INFINITY.to_owned(),
            (Ordering::Less, _) => format!("-{INFINITY}"),
            (_, Ordering::Greater) => format!("{number} + {EPSILON}"),
            (_, Ordering::Less) => format!("{number} - {EPSILON}"),
            _ => number.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOAD: &str = "(declare-const load Real)(assert (< load 7))(minimize (- load))";

    fn read_values(options: &str, output: &str) -> Vec<String> {
        let optima = read_optima(&Script::read(&format!("{options}(check-sat)")), "z3", output);
        optima.into_iter().map(|it| format!("{}: {}", it.query, it.value)).collect()
    }

    #[test]
    fn equal_values_get_one_spelling() {
        for (printed, spelled) in [
            ("(+ 7.0 (* (- 2.0) epsilon))", "7 - epsilon"),
            ("(+ 7 (* (to_real (- 1)) epsilon))", "7 - epsilon"),
            ("(* (- 1) oo)", "-oo"),
            ("(- (/ 2.0 4.0))", "-1/2"),
            ("2.50", "5/2"),
            ("epsilon", "0 + epsilon"),
        ] {
            let output = format!("sat\n(objectives\n (x {printed})\n)\n");
            assert_eq!(read_values("", &output), [format!("0: {spelled}")]);
        }
    }

    #[test]
    fn only_values_that_every_solver_must_find_are_read() {
        let two = "unsat\n(objectives (x 1))\nsat\n(objectives (x oo) ( 3))\n";

        assert_eq!(read_values("", two), ["1: oo"]);
        assert_eq!(read_values("(set-option :opt.priority box)", two), ["1: oo", "1: 3"]);
        let later_order = "(set-option :opt.priority pareto)(set-option :opt.priority lex)";
        assert!(read_values(later_order, two).is_empty());
        assert!(read_values("", "sat\n(objectives (x 1) (y (interval 0 3)))").is_empty());
        assert!(read_values("", "sat\n(objectives (x (/ 1 0)))").is_empty());
    }

    #[test]
    fn each_query_with_an_objective_asks_once_for_its_optima() {
        let around = |queries: &str| {
            Script::read(&format!("(check-sat)(push 1){LOAD}{queries}(pop 1)(check-sat)"))
        };
        let asking = "(check-sat)(get-objectives)";
        let mut script = around(&format!("(check-sat)(push 1)(pop 1){asking}"));
        ask_for_optima(&mut script);

        assert_eq!(script, around(&format!("{asking}(push 1)(pop 1){asking}")));
        assert_eq!(list_optimising(&script), [false, true, true, false]);
    }
}
