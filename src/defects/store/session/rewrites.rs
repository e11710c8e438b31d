//! Rewrites that the target lacks and another version of it has. Both are asked to `simplify` each subterm. A difference is a
//! cause if the target is quick on the script with the reference's result.

use std::collections::BTreeMap;
use std::fmt::Write;

use rustc_hash::{FxHashMap, FxHashSet};

use super::narrowing::IsSlow;
use super::{SHORTEST_SHORT, Session};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::Caveat;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::store::examine::{Examine, Work};
use crate::defects::store::masking::{declarations, hidden, replaced};
use crate::defects::store::probes::{MOST_TOKENS, of_rewrite};
use crate::defects::store::signature::{Operators, operator_of};
use crate::smt::operator::normal::{Opening, opened};
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::parser::{ParseOptions, parse};
use crate::smt::smtlib::printer::{PrintOptions, print, print_term};
use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::signature::table;
use crate::smt::smtlib::term::{Head, TermId, Terms};
use crate::solvers::evaluate::runtime::ran_out;
use crate::solvers::evaluate::written::text_for;
use crate::solvers::solver::answer::Answer;
use crate::solvers::solver::installed::Solver;
use crate::solvers::solver::process::Limits;

/// Differences that are tested in one script.
const MOST_TESTS: usize = 8;
/// Printed behind each result.
const END: &str = "end-of-term";

/// The innermost terms that are simplified differently, by operator, each with the reference's result.
type Differences = BTreeMap<&'static str, Vec<(TermId, String)>>;
impl Session {
    /// The operators whose rewrite makes the script quick, and the script with the reference's other rewrites applied.
    pub(super) fn missing_rewrites(
        &self,
        mut script: Script,
        is_slow: IsSlow<'_>,
        work: &Work<'_>,
    ) -> Result<(Script, Operators), OracleError> {
        let dialect = self.references.dialect();
        let (mut differences, mut missing) = (self.differences(&script, work)?, Operators::new());
        for _ in 0..MOST_TESTS {
            let Some((operator, terms)) = differences.pop_first() else { break };
            let Some(rewritten) = with_results(&script, &terms, dialect)
                .map(|(it, by)| replaced(it, &by))
                .filter(|it| *it != script.compacted())
            else {
                continue;
            };
            if is_slow(&rewritten)? {
                (differences, missing) = (self.differences(&rewritten, work)?, Operators::new());
                script = rewritten;
            } else {
                missing.insert(operator.to_owned());
            }
        }
        Ok((script, missing))
    }

    /// Whether the reference is slow too if it cannot apply this one rewrite. If it stays quick, the script also needs something
    /// else that the target lacks.
    pub(super) fn is_sufficient(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<bool, OracleError> {
        let only = missing.first().filter(|_| missing.len() == 1);
        let Some(script) = only.and_then(|operator| hidden(script, operator)) else { return Ok(false) };
        let question = Question {
            script: &script,
            seed: None,
            limit: (self.short_limit() / 2).max(SHORTEST_SHORT),
            check_model: false,
        };
        let timed = self
            .references
            .screening(work.interrupt)
            .named(self.references.name())
            .prover()
            .ask(&question, work.interrupt)?
            .timed;
        work.meter.add(&timed, false);
        Ok(ran_out(&timed, question.limit))
    }

    /// The probes of each difference in a script, with its operator.
    pub(super) fn probes_of(
        &self,
        script: &Script,
        work: &Work<'_>,
    ) -> Result<Vec<(&'static str, Script)>, OracleError> {
        let dialect = self.references.dialect();
        let outer = self.differences(script, work)?;
        let terms: Vec<TermId> = outer.values().flatten().map(|&(term, _)| term).collect();
        let texts = self.simplified(self.target.screening(work.interrupt).solver(), script, &terms, work)?;
        let (mut script, mut ours) = (script.clone(), FxHashMap::default());
        for result in terms.into_iter().zip(texts).filter(|(_, text)| words(text).len() as u64 <= MOST_TOKENS) {
            if let Some((both, by)) = with_results(&script, &[result], dialect) {
                script = both;
                ours.extend(by);
            }
        }
        let inner = self.differences_in(&script, ours.values().copied(), work)?;
        let mut probes = Vec::new();
        for (operator, result) in deepest(&script.terms, &outer, &ours, &inner) {
            if let Some((both, by)) = with_results(&script, std::slice::from_ref(result), dialect) {
                probes.extend(of_rewrite(&both, &by).into_iter().map(|probe| (operator, probe)));
            }
        }
        Ok(probes)
    }

    /// One term for each of these missing rewrites, with what the target and the reference simplify it to.
    pub(super) fn examples(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<Vec<[String; 3]>, OracleError> {
        let mut examples = Vec::new();
        for (_, mut terms) in self.differences(script, work)?.into_iter().filter(|(it, _)| missing.contains(*it)) {
            let (term, theirs) = terms.swap_remove(0);
            let ours = self.simplified(self.target.solver(), script, &[term], work)?.pop();
            let text = print_term(&script.terms, term, self.setting.dialect).ok();
            examples.extend(text.zip(ours).map(|(text, ours)| [text, ours, theirs]));
        }
        Ok(examples)
    }

    pub(super) fn differing_operators(&self, script: &Script, work: &Work<'_>) -> Result<Operators, OracleError> {
        Ok(self.differences(script, work)?.into_keys().map(str::to_owned).collect())
    }

    fn differences(&self, script: &Script, work: &Work<'_>) -> Result<Differences, OracleError> {
        self.differences_in(script, script.assertions(), work)
    }

    fn differences_in(
        &self,
        script: &Script,
        roots: impl Iterator<Item = TermId>,
        work: &Work<'_>,
    ) -> Result<Differences, OracleError> {
        let mut differences = Differences::new();
        let target = self.target.screening(work.interrupt).solver();
        let reference = self.references.screening(work.interrupt).first().filter(|_| self.compares_rewrites());
        let Some(reference) = reference.filter(|_| script.tokens() <= MOST_TOKENS) else { return Ok(differences) };
        let terms = &script.terms;
        let is_application = |&term: &TermId| terms.is_closed(term) && !terms.arguments(term).is_empty();
        let asked: Vec<TermId> = terms.subterms(roots).filter(is_application).collect();
        let [ours, theirs] = [target, reference].map(|solver| self.simplified(solver, script, &asked, work));
        let mut differing = FxHashSet::default();
        for ((&term, ours), theirs) in asked.iter().zip(ours?).zip(theirs?) {
            if terms.arguments(term).iter().any(|argument| differing.contains(argument)) {
                differing.insert(term);
            } else if let Some(operator) = operator_of(terms, term).filter(|_| words(&ours) != words(&theirs)) {
                differing.insert(term);
                differences.entry(operator).or_default().push((term, theirs));
            }
        }
        Ok(differences)
    }

    /// What a solver makes of each term; nothing if it refuses any.
    fn simplified(
        &self,
        solver: &Solver,
        script: &Script,
        terms: &[TermId],
        work: &Work<'_>,
    ) -> Result<Vec<String>, OracleError> {
        if terms.is_empty() {
            return Ok(Vec::new());
        }
        let Ok(mut text) = text_for(&declarations(script), solver) else { return Ok(Vec::new()) };
        for &term in terms {
            let Ok(term) = print_term(&script.terms, term, solver.profile.dialect) else { return Ok(Vec::new()) };
            let _ = writeln!(text, "(simplify {term})\n(echo \"{END}\")");
        }
        let (answer, run) = solver.solve(&text, &Limits::cpu(self.short_limit().as_secs_f64()), work.interrupt)?;
        work.meter.charge(run.cpu_seconds);
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        }
        // cvc5 echoes the quotes too.
        let output = run.stdout_text().replace(&format!("\"{END}\""), END);
        let mut results: Vec<String> = output.split(END).map(|result| result.trim().to_owned()).collect();
        results.pop();
        let is_whole = results.len() == terms.len() && !results.iter().any(|result| result.contains("(error "));
        Ok(if is_whole { results } else { Vec::new() })
    }
}

/// The `outer` differences, or in place of one the `inner` ones of other operators in the target's result for it. A solver
/// rewrites some operators into others, and one lost rewrite must not become a cause for each of them.
fn deepest<'a>(
    terms: &Terms,
    outer: &'a Differences,
    ours: &FxHashMap<TermId, TermId>,
    inner: &'a Differences,
) -> Vec<(&'static str, &'a (TermId, String))> {
    let each = |all: &'a Differences| all.iter().flat_map(|(&name, results)| results.iter().map(move |it| (name, it)));
    let mut deepest = Vec::new();
    for (operator, result) in each(outer) {
        let within: FxHashSet<TermId> = terms.subterms(ours.get(&result.0).copied().into_iter()).collect();
        let deeper: Vec<_> = each(inner).filter(|(_, (term, _))| within.contains(term)).collect();
        if deeper.is_empty() || deeper.iter().any(|&(name, _)| name == operator) {
            deepest.push((operator, result));
        } else {
            deepest.extend(deeper);
        }
    }
    deepest
}

/// The words of a term in any order: solvers order arguments by internal numbers, which differ between versions.
fn words(term: &str) -> Vec<&str> {
    let mut words: Vec<&str> =
        term.split(|c: char| c.is_whitespace() || "()".contains(c)).filter(|it| !it.is_empty()).collect();
    words.sort_unstable();
    words
}

/// A result with the standard's names for the operators that solvers use inside. cvc5's `_total` ones give 0 for a divisor of 0.
fn with_public_names(result: &str) -> String {
    let public = |piece: &str| {
        let (name, rest) = piece.split_at(piece.find(char::is_whitespace).unwrap_or(0));
        let stem = ["_i", "_u", "_total"].iter().find_map(|ending| name.strip_suffix(ending));
        stem.filter(|stem| !table().named(stem).is_empty())
            .map_or_else(|| piece.to_owned(), |stem| stem.to_owned() + rest)
    };
    result.split('(').map(public).collect::<Vec<_>>().join("(")
}

/// The script with the results among its terms, and which replaces which; `None` if one has a symbol that is internal to the solver.
fn with_results(
    script: &Script,
    results: &[(TermId, String)],
    dialect: Dialect,
) -> Option<(Script, FxHashMap<TermId, TermId>)> {
    let declared = print(&declarations(script), dialect, &PrintOptions::default()).ok()?;
    let (mut script, mut by) = (script.clone(), FxHashMap::default());
    for (term, result) in results {
        let (result, is_total) = (with_public_names(result), result.contains("_total "));
        let text = format!("{declared}(assert (= {result} {result}))");
        let read = opened(&parse(&text, "simplify", &ParseOptions { dialect: Some(dialect) }).ok()?, &[Opening::Lets])?;
        let result = *read.terms.arguments(read.assertions().next()?).first()?;
        let is_plain = |term| matches!(read.terms.head(term), Head::Literal(_) | Head::Operator(_) | Head::Constant(_));
        let may_divide_by_zero = || Caveat::all_of(&read).iter().any(|it| matches!(it, Caveat::Partial(_)));
        if read.terms.sort(result) != script.terms.sort(*term)
            || (is_total && may_divide_by_zero())
            || !read.terms.subterms([result].into_iter()).all(is_plain)
        {
            return None;
        }
        by.insert(*term, script.terms.import(&read.terms, result));
    }
    Some((script, by))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_in_the_targets_result_replaces_that_of_the_operator_around_it() {
        let text = "(declare-const a (_ BitVec 4))\
            (assert (= (bvnand a #x3) (bvor (bvnot a) (bvnot #x3)) (bvnot #x3) (bvadd a a)))";
        let script = parse(text, "", &ParseOptions::default()).expect("a script");
        let sides = script.terms.arguments(script.assertions().next().expect("an assertion"));
        let &[nand, expanded, not, sum] = sides else { panic!("four terms") };
        let one = |operator, term| (operator, vec![(term, String::new())]);
        let (outer, inner) = ([one("bvnand", nand), one("bvadd", sum)].into(), [one("bvnot", not)].into());
        let ours = [(nand, expanded), (sum, sum)].into_iter().collect();
        let found = deepest(&script.terms, &outer, &ours, &inner).into_iter().map(|(name, it)| (name, it.0));
        assert_eq!(found.collect::<Vec<_>>(), [("bvadd", sum), ("bvnot", not)]);
    }

    #[test]
    fn internal_operators_are_read_by_their_public_names_where_they_mean_the_same() {
        let text = "(declare-const a Int)(declare-const s (Seq Int))(assert (= (abs a) 1))";
        let script = parse(text, "", &ParseOptions::default()).expect("a script");
        let term = script.terms.arguments(script.assertions().next().expect("an assertion"))[0];
        let read = |result: &str| {
            let (both, by) = with_results(&script, &[(term, result.to_owned())], Dialect::SmtLib26)?;
            print_term(&both.terms, by[&term], Dialect::SmtLib26).ok()
        };
        assert_eq!(read("(+ (seq.nth_i s a) (seq.nth_u\n s 0))").as_deref(), Some("(+ (seq.nth s a) (seq.nth s 0))"));
        assert_eq!(read("(mod_total a 3)").as_deref(), Some("(mod a 3)"));
        assert_eq!([read("(div_total a 0)"), read("(mod_total 3 a)")], [None, None]);
        assert_eq!(with_public_names("(bvudiv_i x (f_i y))"), "(bvudiv x (f_i y))");
    }
}
