//! Rewrites that the target lacks and another version of it has. Both are asked to `simplify` each
//! subterm. A difference is a cause if the target is quick on the script with the reference's
//! result.

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};

use super::narrowing::IsSlow;
use super::simplification::{read_result, words};
use super::{SHORTEST_SHORT, Session};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{Prover, Question};
use crate::defects::store::examine::{Examine, Work};
use crate::defects::store::masking::{hidden, replaced};
use crate::defects::store::operators::rewrite_of;
use crate::defects::store::probes::{MOST_TOKENS, Rewrite};
use crate::defects::store::signature::Operators;
use crate::smt::smtlib::printer::print_term;
use crate::smt::smtlib::script::Script;
use crate::smt::smtlib::term::{TermId, Terms};
use crate::solvers::evaluate::runtime::ran_out;

/// Differences that are tested in one script.
const MOST_TESTS: usize = 8;

/// A term that target and reference simplify differently, although they agree on its arguments.
#[derive(Debug)]
struct Difference {
    term: TermId,
    of_target: String,
    of_reference: String,
}

/// By operator.
type Differences = BTreeMap<&'static str, Vec<Difference>>;

impl Session {
    /// The operators whose rewrite makes the script quick, and the script with the reference's
    /// other rewrites applied.
    pub(super) fn missing_rewrites(
        &self,
        mut script: Script,
        is_slow: IsSlow<'_>,
        work: &Work<'_>,
    ) -> Result<(Script, Operators), OracleError> {
        let dialect = self.references.dialect();
        let (mut differences, mut missing) = (self.differences(&script, work)?, Operators::new());
        if let Some(unfolded) = self.unfolded(&script, &differences, work)?
            && is_slow(&unfolded)?
        {
            (differences, script) = (self.differences(&unfolded, work)?, unfolded);
        }
        for _ in 0..MOST_TESTS {
            let Some((operator, terms)) = differences.pop_first() else { break };
            let mut both = script.clone();
            let read = |it: &Difference| {
                Some((it.term, read_result(&mut both, it.term, &it.of_reference, dialect)?))
            };
            let results: Option<FxHashMap<_, _>> = terms.iter().map(read).collect();
            let Some(rewritten) =
                results.map(|by| replaced(both, &by)).filter(|it| *it != script.compacted())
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

    /// Whether the reference is slow too if it cannot apply this one rewrite. If it stays quick,
    /// the script also needs something else that the target lacks.
    pub(super) fn is_sufficient(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<bool, OracleError> {
        let only = missing.first().filter(|_| missing.len() == 1);
        let Some(script) = only.and_then(|operator| hidden(script, operator)) else {
            return Ok(false);
        };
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

    /// The reference's rewrites in a script that the target does not make, as far as their
    /// operators are wanted.
    pub(super) fn lost_rewrites(
        &self,
        script: &Script,
        is_wanted: &dyn Fn(&str) -> bool,
        work: &Work<'_>,
    ) -> Result<Vec<Rewrite>, OracleError> {
        let mut differences = self.differences(script, work)?;
        differences.retain(|operator, _| is_wanted(operator));
        let unfolded = self.unfolded(script, &differences, work)?;
        if let Some(unfolded) = &unfolded {
            differences = self.differences_in(unfolded, unfolded.assertions(), work)?;
        }
        let mut rewrites = Vec::new();
        for (operator, terms) in differences.into_iter().filter(|(operator, _)| is_wanted(operator))
        {
            for Difference { term, of_reference, .. } in terms {
                let mut script = unfolded.as_ref().unwrap_or(script).clone();
                let result =
                    read_result(&mut script, term, &of_reference, self.references.dialect());
                rewrites.extend(result.map(|result| Rewrite { operator, script, term, result }));
            }
        }
        Ok(rewrites)
    }

    /// The script with the target's own result for each term whose difference is that of another
    /// operator; `None` if it has no such term. A solver rewrites some operators into others, and
    /// one lost rewrite must not become a cause for each of them.
    fn unfolded(
        &self,
        script: &Script,
        outer: &Differences,
        work: &Work<'_>,
    ) -> Result<Option<Script>, OracleError> {
        let (mut script, mut results) = (script.clone(), FxHashMap::default());
        for Difference { term, of_target, .. } in outer.values().flatten() {
            if words(of_target).len() as u64 <= MOST_TOKENS
                && let Some(result) =
                    read_result(&mut script, *term, of_target, self.setting.dialect)
                && result != *term
            {
                results.insert(*term, result);
            }
        }
        let inner = self.differences_in(&script, results.values().copied(), work)?;
        results.retain(|&term, &mut result| differs_elsewhere(&script.terms, term, result, &inner));
        Ok((!results.is_empty()).then(|| replaced(script, &results)))
    }

    /// One term for each of these missing rewrites, with what the target and the reference simplify
    /// it to.
    pub(super) fn examples(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<Vec<[String; 3]>, OracleError> {
        let mut examples = Vec::new();
        for (_, mut terms) in
            self.differences(script, work)?.into_iter().filter(|(it, _)| missing.contains(*it))
        {
            let Difference { term, of_target, of_reference } = terms.swap_remove(0);
            let text = print_term(&script.terms, term, self.setting.dialect).ok();
            examples.extend(text.map(|text| [text, of_target, of_reference]));
        }
        Ok(examples)
    }

    /// The terms at which these rewrites are missing.
    pub(super) fn differing_terms(
        &self,
        script: &Script,
        missing: &Operators,
        work: &Work<'_>,
    ) -> Result<Vec<TermId>, OracleError> {
        let differences =
            self.differences(script, work)?.into_iter().filter(|(it, _)| missing.contains(*it));
        Ok(differences.flat_map(|(_, terms)| terms).map(|it| it.term).collect())
    }

    pub(super) fn differing_operators(
        &self,
        script: &Script,
        work: &Work<'_>,
    ) -> Result<Operators, OracleError> {
        Ok(self.differences(script, work)?.into_keys().map(str::to_owned).collect())
    }

    fn differences(&self, script: &Script, work: &Work<'_>) -> Result<Differences, OracleError> {
        if script.tokens() > MOST_TOKENS {
            return Ok(Differences::new());
        }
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
        let reference =
            self.references.screening(work.interrupt).first().filter(|_| self.compares_rewrites());
        let Some(reference) = reference else { return Ok(differences) };
        let terms = &script.terms;
        let is_application =
            |&term: &TermId| terms.is_closed(term) && !terms.arguments(term).is_empty();
        let asked: Vec<TermId> = terms.subterms(roots).filter(is_application).collect();
        let [ours, theirs] =
            [target, reference].map(|solver| self.simplified(solver, script, &asked, work));
        let mut differing = FxHashSet::default();
        for ((&term, ours), theirs) in asked.iter().zip(ours?).zip(theirs?) {
            let has_equal_arguments =
                !terms.arguments(term).iter().any(|argument| differing.contains(argument));
            let Some((of_target, of_reference)) = ours.zip(theirs).filter(|_| has_equal_arguments)
            else {
                differing.insert(term);
                continue;
            };
            if let Some(operator) =
                rewrite_of(terms, term).filter(|_| words(&of_target) != words(&of_reference))
            {
                differing.insert(term);
                differences.entry(operator).or_default().push(Difference {
                    term,
                    of_target,
                    of_reference,
                });
            }
        }
        Ok(differences)
    }
}

/// Whether the target's `result` for a term has some of the `inner` differences, and none at the
/// term's own operator.
fn differs_elsewhere(terms: &Terms, term: TermId, result: TermId, inner: &Differences) -> bool {
    let within: FxHashSet<TermId> = terms.subterms([result].into_iter()).collect();
    let found = inner
        .iter()
        .filter(|(_, differences)| differences.iter().any(|it| within.contains(&it.term)));
    let operators: Vec<&str> = found.map(|(&operator, _)| operator).collect();
    !operators.is_empty() && rewrite_of(terms, term).is_some_and(|own| !operators.contains(&own))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::smt::smtlib::parser::{ParseOptions, parse};

    #[test]
    fn a_difference_in_the_targets_result_replaces_that_of_the_operator_around_it() {
        let text = "(declare-const a (_ BitVec 4))\
                    (assert (= (bvnand a #x3) (bvor (bvnot a) (bvnot #x3)) (bvnot #x3) (bvadd a \
                    a)))";
        let script = parse(text, "", &ParseOptions::default()).expect("a script");
        let sides = script.terms.arguments(script.assertions().next().expect("an assertion"));
        let &[nand, expanded, not, sum] = sides else { panic!("four terms") };
        let difference =
            Difference { term: not, of_target: String::new(), of_reference: String::new() };
        let inner = [("bvnot", vec![difference])].into();
        let is_unfolded = |(term, result)| differs_elsewhere(&script.terms, term, result, &inner);
        assert_eq!(
            [(nand, expanded), (sum, sum), (not, expanded)].map(is_unfolded),
            [true, false, false]
        );
    }
}
