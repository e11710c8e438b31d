//! The quantifiers that keep Z3 busy on a slow script: how often each is instantiated, which trigger
//! each other, and whether the script is quick without one.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::advice::{Query, Trial};
use super::quantifier_names::{OURS, find_lines, with_names};
use super::triggers::{Usage, trace};
use crate::defects::excerpts::{MOST_IN_LINE, MOST_LISTED};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Declaration, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId, Terms};
use msf_solvers::evaluate::written::text_for;
use msf_support::markdown::{Table, cell, code};
use msf_support::number::grouped;
use msf_support::order::Order;
use msf_support::text::shortened;

/// The script is tried without each of so many, and each names so many that it triggers.
const FEW: usize = 3;
/// A quantifier is listed if the slow script has so many times its instances, and at least the
/// least.
const FACTOR: u64 = 4;
const LEAST: u64 = 20;
/// A proof seldom needs a chain of so many instances.
const LOOP_DEPTH: u32 = 20;

type Result<T> = std::result::Result<T, OracleError>;

/// The quantifiers that the slow script instantiates far more often than the fast one, or most
/// often if there is none. If none stands out, they are those that only the fast script
/// instantiates: a solver that gives up has missed them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Instantiations(Vec<Quantifier>);

#[derive(Clone, Debug, Serialize, Deserialize)]
struct Quantifier {
    /// Its `:qid`, or else the beginning of its text.
    name: String,
    line: Option<usize>,
    slow: u64,
    fast: Option<u64>,
    /// The longest chain of instances that ends in one of its own.
    depth: u32,
    /// Those that it triggers most, in words.
    triggers: Vec<String>,
    /// The target's run without it.
    without: Option<Trial>,
}

impl Quantifier {
    fn is_harmful(&self) -> bool {
        self.without.as_ref().is_some_and(|it| it.helps)
    }
}

impl Instantiations {
    /// `None` if the target is no Z3, or makes no instance.
    pub(super) fn of(query: &Query<'_>, fast: Option<&Script>) -> Result<Option<Self>> {
        let &Query { script, target, limit, meter, judge, .. } = query;
        let (named, terms) = with_names(script, fast.unwrap_or(script));
        if terms.is_empty() || !target.family().starts_with("z3") {
            return Ok(None);
        }

        let measure = |script: &Script| {
            let text = text_for(script, target.solver()).unwrap_or_default();
            trace(target.solver(), &text, limit, meter, judge.interrupt)
        };
        let mut slow = measure(&named)?;
        let fast = fast.map(|fast| measure(&with_names(fast, script).0)).transpose()?;
        // Z3 has quantifiers of its own.
        slow.retain(|name, _| terms.contains_key(name));

        let lines = find_lines(script, query.text);
        let find_line =
            |name: &String| Some(query.start.advance((*lines.get(terms.get(name)?)?, 1)).line);
        let show = |name: &String| match terms.get(name).filter(|_| name.starts_with(OURS)) {
            Some(&term) => {
                let text = print_term(&script.terms, term, Dialect::SmtLib26).unwrap_or_default();
                shortened(&text, MOST_IN_LINE)
            }
            None => name.clone(),
        };

        let mut listed = Vec::new();
        for (place, name) in choose(&slow, fast.as_ref()).into_iter().enumerate() {
            let refer = |other: &String| match find_line(other) {
                _ if other == name => "itself".to_owned(),
                Some(line) => format!("line {line}"),
                None => code(&show(other)),
            };
            let usage = slow.get(name);
            let mut triggered = Vec::from_iter(usage.into_iter().flat_map(|it| &it.triggered));
            triggered.order_by_key(|&(other, count)| (other != name, Reverse(count)));

            let is_open = place < FEW && !listed.iter().any(Quantifier::is_harmful);
            let tried = terms.get(name).filter(|_| is_open && usage.is_some());
            listed.push(Quantifier {
                name: show(name),
                line: find_line(name),
                slow: count(&slow, name),
                fast: fast.as_ref().map(|fast| count(fast, name)),
                depth: usage.map_or(0, |it| it.depth),
                triggers: triggered.into_iter().take(FEW).map(|(other, _)| refer(other)).collect(),
                without: tried.map_or(Ok(None), |&term| query.try_change(&forget(script, term)))?,
            });
        }

        listed.order_by_key(|it| !it.is_harmful());
        Ok((!slow.is_empty() || !listed.is_empty()).then_some(Instantiations(listed)))
    }

    /// Sentences of Markdown on the first quantifier, if that is the likely cause.
    pub(super) fn describe_cause(&self) -> Option<String> {
        let first = self.0.first().filter(|it| it.is_harmful() || it.depth >= LOOP_DEPTH)?;
        let Quantifier { name, line, slow, depth, triggers, without, .. } = first;

        let line = line.map_or_default(|line| format!(" in line {line}"));
        let instances = grouped(&slow.to_string());
        let chain = match &triggers[..] {
            [] => String::new(),
            _ => format!(" It triggers {}, {depth} generations deep.", triggers.join(" and ")),
        };
        let without = without.as_ref().map_or_default(|it| format!(" Without it, {it}."));
        Some(format!(
            "The quantifier {}{line} has {instances} instantiations.{chain}{without}",
            code(name)
        ))
    }

    pub(super) fn markdown(&self) -> String {
        let Some(first) = self.0.first() else {
            return "## Quantifiers\n\nNo quantifier stands out by its number of instantiations.\n"
                .into();
        };
        let cause = self.describe_cause().map_or_default(|it| it + "\n\n");
        let sentence = match (first.slow, first.fast) {
            (0, _) => "Only the fast script instantiates these.",
            (_, None) => "These have and trigger most instantiations.",
            (_, Some(_)) => "The slow script instantiates these far more often.",
        };

        let table = Table::of(&self.0)
            .left("quantifier", |it| code(&cell(&it.name)))
            .right("line", |it| it.line.map_or("-".to_owned(), |it| it.to_string()));
        let table = match first.fast {
            Some(_) => table.right("slow", |it| it.slow).right("fast", |it| it.fast.unwrap_or(0)),
            None => table.right("instantiations", |it| it.slow),
        };
        let table = table
            .right("depth", |it| it.depth)
            .left("triggers", |it| cell(&it.triggers.join(", ")));
        format!("## Quantifiers\n\n{cause}{sentence}\n\n{table}")
    }
}

type Usages = BTreeMap<String, Usage>;

fn count(usages: &Usages, name: &str) -> u64 {
    usages.get(name).map_or(0, |it| it.instances)
}

/// A harmless quantifier has as many instances as the loop that feeds it, so those that a
/// quantifier triggers count for it too.
fn choose<'a>(slow: &'a Usages, fast: Option<&'a Usages>) -> Vec<&'a String> {
    let count_fast = |name: &str| fast.map_or(0, |fast| count(fast, name));

    let mut names: Vec<&String> = slow.keys().collect();
    names.retain(|name| count(slow, name) >= LEAST.max(FACTOR * count_fast(name)));
    if names.is_empty() {
        names.extend(fast.into_iter().flat_map(Usages::keys).filter(|it| !slow.contains_key(*it)));
    }

    let count_triggered = |name: &str| slow.get(name).map_or(0, |it| it.triggered.values().sum());
    names
        .order_by_key(|it| Reverse(count(slow, it).abs_diff(count_fast(it)) + count_triggered(it)));
    names.truncate(MOST_LISTED);
    names
}

/// The script with a new predicate in the place of a quantifier. That only weakens it, whether the
/// quantifier is assumed or denied, so its `unsat` holds for the original too.
fn forget(script: &Script, quantifier: TermId) -> Script {
    let Script { commands: original, mut terms } = script.clone();
    let variables = terms.free_variables(quantifier);
    let parameters: Vec<Sort> = variables.iter().map(|it| it.1).collect();
    let arguments: Vec<TermId> = variables.iter().map(|it| terms.bound(it.0, it.1)).collect();

    let mut commands = Vec::new();
    for mut command in original {
        // Each command gets its own, because a declaration ends with its scope.
        let name = Symbol::new(&format!("{OURS}{}", commands.len()));
        let head = if arguments.is_empty() { Head::Constant(name) } else { Head::Function(name) };
        let predicate =
            |terms: &mut Terms| terms.intern(Parts::plain(head, Sort::BOOL, &arguments));

        let before = command.terms();
        for root in command.terms_mut() {
            *root =
                terms.substitute(*root, |terms, it| (it == quantifier).then(|| predicate(terms)));
        }
        if command.terms() != before {
            let parameters = parameters.clone();
            commands.push(Command::Declare(Declaration { name, parameters, sort: Sort::BOOL }));
        }
        commands.push(command);
    }
    Script { commands, terms }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_forgotten_quantifier_proves_nothing_where_it_is_denied() {
        let script = Script::read(
            "(define-fun least ((y Int)) Bool (forall ((x Int)) (<= y x)))(assert (not (least 1)))",
        );
        let quantifier = with_names(&script, &script).1.into_values().next().expect("one");

        insta::assert_snapshot!(forget(&script, quantifier).print(), @r"
        (declare-fun unnamed!0 (Int) Bool)
        (define-fun least ((y Int)) Bool (unnamed!0 y))
        (assert (not (least 1)))
        ");
    }
}
