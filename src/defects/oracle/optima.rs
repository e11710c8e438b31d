//! The optima that a solver prints. They are answers, like `sat` and `unsat`.

use std::cmp::Ordering;

use num_bigint::BigInt;
use num_rational::BigRational;
use num_traits::{Signed, Zero};
use serde::{Deserialize, Serialize};

use super::all_commands::with_only;
use super::each_query::plain_query;
use super::model::children;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::script::{Command, Script};
use crate::smt::smtlib::symbol::Symbol;
use crate::solvers::solver::answer::Answer;
use crate::support::text::shortened;

const QUESTION: &str = "get-objectives";
const INFINITY: &str = "oo";
const EPSILON: &str = "epsilon";
/// No solver nests a value deeper.
const DEEPEST_VALUE: usize = 16;
/// Characters of an objective that are kept as its name.
const MOST_OF_NAME: usize = 60;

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

    /// Its finite part as a term.
    fn print_number(&self) -> Option<String> {
        let number: BigRational = self.value.split(' ').next()?.parse().ok()?;
        let size = if number.is_integer() {
            number.numer().abs().to_string()
        } else {
            format!("(/ {}.0 {}.0)", number.numer().abs(), number.denom())
        };
        Some(if number.is_negative() { format!("(- {size})") } else { size })
    }
}

/// How several objectives are combined.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Priority {
    Lexicographic,
    Independent,
    /// Each query gives any one point of the front.
    Pareto,
}

impl Priority {
    fn of(script: &Script, command_line: &str) -> Self {
        let in_script = script.commands.iter().filter_map(|command| match command {
            Command::Other(text) if command.option_name() == Some("opt.priority") => {
                Some(text.as_str())
            }
            _ => None,
        });
        let in_arguments = command_line.split(' ').filter(|it| it.starts_with("opt.priority="));

        match in_arguments.chain(in_script).last() {
            Some(setting) if setting.contains("pareto") => Priority::Pareto,
            Some(setting) if setting.contains("box") => Priority::Independent,
            _ => Priority::Lexicographic,
        }
    }
}

/// The first query that has an objective or a soft assertion before it.
pub(crate) fn find_first_optimising(script: &Script) -> Option<usize> {
    let first = script.commands.iter().position(Command::is_optimised)?;
    Some(script.queries().take_while(|&place| place < first).count())
}

/// Makes each query after an objective print its optima.
pub(crate) fn ask_for_optima(script: &mut Script) {
    let Some(first) = script.commands.iter().position(Command::is_optimised) else { return };

    let mut rest = script.commands.split_off(first).into_iter().peekable();
    while let Some(command) = rest.next() {
        let lacks_question =
            command.is_query() && !rest.peek().is_some_and(|it| it.is_other(QUESTION));
        script.commands.push(command);
        if lacks_question {
            script.commands.push(Command::Other(Symbol::new(&format!("({QUESTION})"))));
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

    let mut optima = Vec::new();
    let mut rest = output;
    let mut queries = 0..;
    for line in output.split_inclusive('\n') {
        rest = &rest[line.len()..];
        if let Some(answer) = Answer::said(line)
            && let Some(query) = queries.next()
            && answer == Answer::Sat
        {
            optima.extend(read_list(rest.trim_start(), query, priority).unwrap_or_default());
        }
    }
    optima
}

/// The values of the optima in a solver's output. For the fuzz target of answers.
#[doc(hidden)]
pub fn list_optima(output: &str) -> Vec<String> {
    read_optima(&Script::new(), "", output).into_iter().map(|it| it.value).collect()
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
        let optimum = Optimum { query, place, objective: shortened(&name, MOST_OF_NAME), value };
        // No model has this value, so it fixes nothing for the later objectives.
        let is_last = priority == Priority::Lexicographic && !optimum.is_attained();
        optima.push(optimum);
        if is_last {
            break;
        }
    }
    Some(optima)
}

/// The first objective for which both lists have a value, and not the same.
pub(crate) fn find_other_optimum<'a>(
    one: &'a [Optimum],
    other: &'a [Optimum],
) -> Option<[&'a Optimum; 2]> {
    let key = |it: &Optimum| (it.query, it.place);
    one.iter().find_map(|own| {
        let theirs = &other[other.binary_search_by_key(&key(own), key).ok()?];
        (own.value != theirs.value).then_some([own, theirs])
    })
}

/// The query whose models are better than the `claimed` one of a solver's optima. `None` for soft
/// assertions, bit-vectors, and a value that nothing exceeds.
pub(crate) fn ask_for_better(
    script: &Script,
    optima: &[Optimum],
    claimed: &Optimum,
) -> Option<Script> {
    let mut query = plain_query(&with_only(script, &[]), claimed.query);
    let question = query.commands.pop();
    let objectives: Vec<Command> = query.commands.extract_if(.., |it| it.is_optimised()).collect();
    if !objectives.iter().all(Command::is_objective) {
        return None;
    }

    let compare = |relation: &str, optimum: &Optimum| {
        let Command::Other(text) = objectives.get(optimum.place)? else { return None };
        let term = *children(text.as_str())?.get(1)?;
        let assertion = format!("(assert ({relation} {term} {}))", optimum.print_number()?);
        Some(Command::Other(Symbol::new(&assertion)))
    };
    if Priority::of(script, "") == Priority::Lexicographic {
        for earlier in optima.iter().filter(|it| it.query == claimed.query).take(claimed.place) {
            query.commands.push(compare("=", earlier)?);
        }
    }

    let is_maximum = objectives.get(claimed.place)?.is_other("maximize");
    let relation = match (is_maximum, claimed.is_attained()) {
        (true, true) => ">",
        (true, false) => ">=",
        (false, true) => "<",
        (false, false) => "<=",
    };
    query.commands.push(compare(relation, claimed)?);
    query.commands.extend(question);

    let text = query.to_text(Dialect::SmtLib26).ok()?;
    parse(&text, "", &ParseOptions { dialect: Some(Dialect::SmtLib26) }).ok()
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
        let optima = read_optima(&Script::read(options), "z3", output);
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
        assert!(read_values("(set-option :opt.priority pareto)", two).is_empty());
        assert!(read_values("", "sat\n(objectives (x 1) (y (interval 0 3)))").is_empty());
        assert!(read_values("", "sat\n(objectives (x (/ 1 0)))").is_empty());
    }

    #[test]
    fn each_query_after_an_objective_asks_once_for_its_optima() {
        let asking = "(check-sat)(get-objectives)";
        let mut script = Script::read(&format!("(check-sat){LOAD}(check-sat){asking}"));
        ask_for_optima(&mut script);

        assert_eq!(script, Script::read(&format!("(check-sat){LOAD}{asking}{asking}")));
        assert_eq!(find_first_optimising(&script), Some(1));
    }

    #[test]
    fn a_better_value_keeps_the_earlier_objectives_at_their_optima() {
        let script = Script::read(&format!("{LOAD}(maximize load)(check-sat)(get-objectives)"));
        let optima = read_optima(&script, "z3", "sat\n(objectives (a (- 2.5)) (load 1))");

        let better = ask_for_better(&script, &optima, &optima[1]).expect("arithmetic");
        let bounds = "(assert (= (- load) (- (/ 5.0 2.0))))(assert (> load 1))(check-sat)";
        assert_eq!(better, Script::read(&LOAD.replace("(minimize (- load))", bounds)));
    }
}
