//! How often Z3 instantiates each quantifier of a slow script, and of a fast form of it.

use std::collections::BTreeMap;
use std::hash::BuildHasher;
use std::time::Duration;

use rustc_hash::{FxBuildHasher, FxHashMap, FxHashSet};
use serde::Serialize;

use super::contrast::MOST_SHOWN;
use crate::defects::oracle::OracleError;
use msf_smt::operator::declarations::renamed_words;
use msf_smt::operator::perturbation::{names_in, new_name};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId};
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Interrupt, Limits};
use msf_support::markdown::{Table, cell, code};
use msf_support::text::shortened;

const MOST_LISTED: usize = 10;
/// A quantifier is listed if the slow script has so many times its instances, and at least the
/// least.
const FACTOR: u64 = 4;
const LEAST: u64 = 20;
/// A verifier's log has a line for each quantifier and query.
const PROFILE_BYTES: usize = 32 << 20;
/// Our renamings up to this number are recognised.
const MOST_RENAMINGS: u32 = 1000;

/// The quantifiers that the slow script instantiates far more often than the fast one, or most
/// often if there is none. If none stands out, they are those that only the fast script
/// instantiates: a solver that gives up has missed them.
#[derive(Debug, Serialize)]
pub(crate) struct Instantiations(Vec<Quantifier>);

#[derive(Debug, Serialize)]
struct Quantifier {
    /// Its `:qid`, or else the beginning of its text.
    name: String,
    slow: u64,
    fast: Option<u64>,
}

impl Instantiations {
    /// `None` if the target is no Z3, or counts no instance.
    pub(crate) fn of(
        slow: &Script,
        fast: Option<&Script>,
        target: &Solver,
        limit: Duration,
        interrupt: &Interrupt,
    ) -> Result<Option<Self>, OracleError> {
        let is_quantifier = |id| matches!(slow.terms.head(TermId(id)), Head::Forall | Head::Exists);
        if !target.profile.family().starts_with("z3")
            || !(0..slow.terms.len() as u32).any(is_quantifier)
        {
            return Ok(None);
        }
        let (named, terms) = with_names(slow, fast.unwrap_or(slow));
        let Some(of_slow) = counted(&named, target, limit, interrupt)? else { return Ok(None) };
        let of_fast = fast
            .map(|fast| counted(&with_names(fast, slow).0, target, limit, interrupt))
            .transpose()?
            .flatten();
        let quantifier = |(name, &slow): (&String, &u64)| Quantifier {
            fast: of_fast.as_ref().map(|counts| counts.get(name).copied().unwrap_or(0)),
            name: name.clone(),
            slow,
        };
        let mut all: Vec<Quantifier> = of_slow.iter().map(quantifier).collect();
        all.retain(|it| it.slow >= LEAST.max(FACTOR * it.fast.unwrap_or(0)));
        if all.is_empty() {
            let missed = of_fast.iter().flatten().filter(|(name, count)| {
                **count > 0 && of_slow.get(*name).is_none_or(|it| *it == 0)
            });
            all.extend(missed.map(|(name, &fast)| Quantifier {
                name: name.clone(),
                slow: 0,
                fast: Some(fast),
            }));
        }
        all.sort_by_key(|it| std::cmp::Reverse(it.slow.abs_diff(it.fast.unwrap_or(0))));
        all.truncate(MOST_LISTED);
        for it in &mut all {
            if let Some(&term) = terms.get(&it.name) {
                it.name = shortened(
                    &print_term(&slow.terms, term, Dialect::SmtLib26).unwrap_or_default(),
                    MOST_SHOWN,
                );
            }
        }
        Ok((!of_slow.is_empty() || !all.is_empty()).then_some(Instantiations(all)))
    }

    pub(crate) fn markdown(&self) -> String {
        let Some(first) = self.0.first() else {
            return "## Quantifiers\n\nNo quantifier stands out by its number of instances.\n"
                .into();
        };
        let sentence = match (first.slow, first.fast) {
            (0, _) => "Only the fast script instantiates these.",
            (_, None) => "These are instantiated most often.",
            (_, Some(_)) => "The slow script instantiates these far more often.",
        };

        let table = Table::of(&self.0).left("quantifier", |it| code(&cell(&it.name)));
        let table = match first.fast {
            Some(_) => table.right("slow", |it| it.slow).right("fast", |it| it.fast.unwrap_or(0)),
            None => table.right("instances", |it| it.slow),
        };
        format!("## Quantifiers\n\n{sentence}\n\n{table}")
    }
}

/// The instances by the name of their quantifier. Z3 prints them when it ends, so its own timeout
/// must end it. `None` if it fails or is stopped.
fn counted(
    script: &Script,
    z3: &Solver,
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<Option<BTreeMap<String, u64>>, OracleError> {
    let mut script = script.clone();
    script.commands.retain(|it| !it.is_other("set-option :timeout "));
    let text = text_for(&script, z3).unwrap_or_default();
    let text = format!(
        "(set-option :smt.qi.profile true)\n(set-option :timeout {})\n{text}",
        limit.as_millis()
    );
    let limits =
        Limits { output_bytes: PROFILE_BYTES, ..Limits::cpu(2.0 * limit.as_secs_f64() + 1.0) };
    let (answer, run) = z3.solve(&text, &limits, interrupt)?;
    if answer == Answer::Interrupted {
        Err(OracleError::Interrupted)
    } else {
        let output = run.whole_output().filter(|_| run.succeeded());
        Ok(output.map(|[_, errors]| quantifier_instances(&errors)))
    }
}

/// Reads lines such as `[quantifier_instances] name : 12 : 1 : 2`.
pub(crate) fn quantifier_instances(printed: &str) -> BTreeMap<String, u64> {
    let mut counts = BTreeMap::<String, u64>::new();
    for line in printed.lines().filter_map(|line| line.strip_prefix("[quantifier_instances]")) {
        let mut fields = line.split(" : ").map(str::trim);
        if let (Some(name), Some(Ok(count))) = (fields.next(), fields.next().map(str::parse::<u64>))
        {
            let sum = counts.entry(name.to_owned()).or_default();
            *sum = sum.saturating_add(count);
        }
    }
    counts
}

/// Numbers the declared and defined names that the `other` script lacks, so that a name and its
/// counterpart get the same number. Both are taken to have one order, unless `other` is one of our
/// renamings.
fn places_of_renamed(script: &Script, other: &Script) -> FxHashMap<Symbol, usize> {
    let only_in = |one: &Script, other: &Script| -> Vec<Symbol> {
        let shared: FxHashSet<Symbol> = names_in(other).collect();
        names_in(one).filter(|it| !shared.contains(it)).collect()
    };
    let ours = only_in(script, other);
    let theirs: FxHashMap<&str, usize> =
        only_in(other, script).into_iter().map(Symbol::as_str).zip(0..).collect();

    let by_renaming = |number| {
        let place = |name: &Symbol| theirs.get(new_name(name.as_str(), number).as_str());
        ours.iter().map(|name| Some((*name, *place(name)?))).collect()
    };
    (1..=MOST_RENAMINGS)
        .find_map(by_renaming)
        .unwrap_or_else(|| ours.into_iter().zip(0..).collect())
}

/// The script with a `:qid` for each quantifier that has none, and those quantifiers by it. Z3
/// would name them by their lines, but these names are the same in the `other` script after a
/// renaming or in another order.
fn with_names(script: &Script, other: &Script) -> (Script, BTreeMap<String, TermId>) {
    let numbered = |(name, place)| (name, Symbol::new(&format!("@{place}")));
    let common_names: FxHashMap<Symbol, Symbol> =
        places_of_renamed(script, other).into_iter().map(numbered).collect();
    let common = |name: Symbol| common_names.get(&name).copied().unwrap_or(name);

    let (mut named, mut unnamed) = (script.clone(), BTreeMap::new());
    let (mut hashes, mut results) = (Vec::<u64>::new(), Vec::<TermId>::new());
    for term in (0..script.terms.len() as u32).map(TermId) {
        let parts = script.terms.parts(term);
        let head = match parts.head {
            Head::Constant(name) | Head::Function(name) | Head::Bound(name) => {
                common(name).as_str().to_owned()
            }
            Head::Verbatim(text) => renamed_words(text, &common_names).as_str().to_owned(),
            Head::Annotation(_) => String::new(),
            head => format!("{head:?}"),
        };
        let below: Vec<u64> = parts.arguments.iter().map(|it| hashes[it.0 as usize]).collect();
        let hash = FxBuildHasher.hash_one((head, parts.words, below));
        let mut arguments: Vec<TermId> =
            parts.arguments.iter().map(|it| results[it.0 as usize]).collect();
        if let (Head::Forall | Head::Exists, [body]) = (parts.head, &mut arguments[..]) {
            let (attributes, inner) = match named.terms.head(*body) {
                Head::Annotation(text) => (text.as_str(), named.terms.arguments(*body)[0]),
                _ => ("", *body),
            };
            if !attributes.contains(":qid") {
                let head = Head::Annotation(Symbol::new(&format!(":qid q{hash:x} {attributes}")));
                *body = named.terms.intern(Parts {
                    head,
                    sort: parts.sort,
                    arguments: &[inner],
                    words: &[],
                    binders: &[],
                });
                unnamed.insert(format!("q{hash:x}"), term);
            }
        }
        hashes.push(hash);
        results.push(named.terms.with_arguments(term, &arguments));
    }
    named
        .commands
        .iter_mut()
        .flat_map(Command::terms_mut)
        .for_each(|term| *term = results[term.0 as usize]);
    (named, unnamed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::operator::perturbation::{renamed, shuffled};

    #[test]
    fn a_quantifier_has_one_name_in_all_forms() {
        let text = "(declare-fun f (Int) Int)(declare-const x Int)\
                    (define-fun g ((y Int)) Int (f y))\
                    (assert (forall ((x Int)) (> (f x) 0)))\
                    (assert (forall ((x Int)) (! (> (g x) 0) :pattern ((g x)))))\
                    (assert (forall ((x Int)) (! (< x x) :qid own)))";
        let script = Script::read(text);
        let other = shuffled(&renamed(&script, 1), 1);
        let names = |one, other| with_names(one, other).1.into_keys().collect::<Vec<_>>();
        assert_eq!(
            (names(&script, &other), 2),
            (names(&other, &script), names(&script, &script).len())
        );
    }

    #[test]
    fn the_lines_of_one_name_add_up() {
        let printed = "[quantifier_instances]  a : 12 : 1\nWARNING\n\
             [quantifier_instances] a :      3 :   0 : 1\n";
        assert_eq!(quantifier_instances(printed), BTreeMap::from([("a".to_owned(), 15)]));
    }
}
