//! Rewrites that the target lacks and another version of it has. Both are asked to `simplify` each
//! subterm, also below quantifiers. A difference is a cause if the target is quick on the script
//! with the reference's result.

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};

use super::{Analysis, IsSlow, Result};
use crate::defects::cause::operators::{Operators, rewrite_of};
use crate::defects::oracle::judge::thresholds::SHORTEST_RUN;
use crate::defects::oracle::prover::screening;
use crate::defects::store::examine::Rewrite;
use crate::defects::store::masking::{hidden, replaced};
use crate::defects::store::probes::MOST_TOKENS;
use crate::defects::store::simplification::{choose_askable, is_value, read_result, words};
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{Head, TermId, Terms};
use msf_solvers::evaluate::runtime::ran_out;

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

impl Analysis<'_> {
    /// The operators whose rewrite makes the script quick, and the script with the reference's
    /// other rewrites applied.
    pub(super) fn find_missing_rewrites(
        &self,
        mut script: Script,
        is_slow: IsSlow<'_>,
    ) -> Result<(Script, Operators)> {
        let dialect = self.solvers.reference().dialect();
        let mut differences = self.find_differences(&script)?;
        if let Some(unfolded) = self.unfold(&script, &differences)?
            && is_slow(&unfolded)?
        {
            differences = self.find_differences(&unfolded)?;
            script = unfolded;
        }

        let mut missing = Operators::new();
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
                differences = self.find_differences(&rewritten)?;
                missing.clear();
                script = rewritten;
            } else {
                missing.insert(operator.to_owned());
            }
        }
        Ok((script, missing))
    }

    /// Whether the reference is slow too if it cannot apply this one rewrite. If it stays quick,
    /// the script also needs something else that the target lacks.
    pub(super) fn is_rewrite_sufficient(
        &self,
        script: &Script,
        missing: &Operators,
    ) -> Result<bool> {
        if missing.len() != 1 {
            return Ok(false);
        }
        let Some(script) = missing.first().and_then(|operator| hidden(script, operator)) else {
            return Ok(false);
        };

        let reference = screening(self.solvers.reference(), self.work.interrupt);
        let limit = (self.thresholds.short_limit() / 2).max(SHORTEST_RUN);
        Ok(ran_out(&self.run(reference, &script, limit)?, limit))
    }

    /// The reference's rewrites in a script that the target does not make, as far as their
    /// operators are wanted.
    pub(in crate::defects::store) fn find_lost_rewrites(
        &self,
        script: &Script,
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Result<Vec<Rewrite>> {
        let mut differences = self.find_differences(script)?;
        differences.retain(|operator, _| is_wanted(operator));
        let unfolded = self.unfold(script, &differences)?;
        if let Some(unfolded) = &unfolded {
            differences = self.find_differences_in(unfolded, unfolded.assertions())?;
        }

        let script = unfolded.as_ref().unwrap_or(script);
        let mut rewrites = Vec::new();
        for (operator, terms) in differences.into_iter().filter(|(operator, _)| is_wanted(operator))
        {
            for Difference { term, of_reference, .. } in terms {
                // A probe puts the term where no variable is bound.
                if !script.terms.is_closed(term) {
                    continue;
                }

                let mut script = script.clone();
                let result = read_result(
                    &mut script,
                    term,
                    &of_reference,
                    self.solvers.reference().dialect(),
                );
                rewrites.extend(result.map(|result| Rewrite { operator, script, term, result }));
            }
        }
        Ok(rewrites)
    }

    /// The script with the target's own result for each term whose difference is that of another
    /// operator; `None` if it has no such term. A solver rewrites some operators into others, and
    /// one lost rewrite must not become a cause for each of them.
    fn unfold(&self, script: &Script, outer: &Differences) -> Result<Option<Script>> {
        let mut script = script.clone();
        let mut results = FxHashMap::default();
        for Difference { term, of_target, .. } in outer.values().flatten() {
            if words(of_target).len() as u64 <= MOST_TOKENS
                && let Some(result) =
                    read_result(&mut script, *term, of_target, self.setting.dialect)
                && result != *term
            {
                results.insert(*term, result);
            }
        }

        let inner = self.find_differences_in(&script, results.values().copied())?;
        results.retain(|&term, &mut result| differs_elsewhere(&script.terms, term, result, &inner));
        Ok((!results.is_empty()).then(|| replaced(script, &results)))
    }

    /// One term for each of these missing rewrites, with what the target and the reference simplify
    /// it to.
    pub(in crate::defects::store) fn show_rewrites(
        &self,
        script: &Script,
        missing: &Operators,
    ) -> Result<Vec<[String; 3]>> {
        let mut examples = Vec::new();
        for (_, mut terms) in
            self.find_differences(script)?.into_iter().filter(|(it, _)| missing.contains(*it))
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
    ) -> Result<Vec<TermId>> {
        let differences =
            self.find_differences(script)?.into_iter().filter(|(it, _)| missing.contains(*it));
        Ok(differences.flat_map(|(_, terms)| terms).map(|it| it.term).collect())
    }

    pub(super) fn differing_operators(&self, script: &Script) -> Result<Operators> {
        Ok(self.find_differences(script)?.into_keys().map(str::to_owned).collect())
    }

    fn find_differences(&self, script: &Script) -> Result<Differences> {
        if script.tokens() > MOST_TOKENS {
            return Ok(Differences::new());
        }
        self.find_differences_in(script, script.assertions())
    }

    fn find_differences_in(
        &self,
        script: &Script,
        roots: impl Iterator<Item = TermId>,
    ) -> Result<Differences> {
        let mut differences = Differences::new();
        if !self.setting.compares_rewrites() {
            return Ok(differences);
        }

        let terms = &script.terms;
        let asked = choose_askable(script, terms.subterms(roots));
        let results = self.solvers.simplify(script, &asked, self.work)?;

        let mut differing = FxHashSet::default();
        for (&term, result) in asked.iter().zip(results) {
            let has_equal_arguments =
                !terms.arguments(term).iter().any(|argument| differing.contains(argument));
            let (Some([of_target, of_reference]), true) = (result, has_equal_arguments) else {
                differing.insert(term);
                continue;
            };

            if words(&of_target) == words(&of_reference) {
                continue;
            }

            // Two different values lack no rewrite: one of the solvers is wrong.
            if (is_value(&of_target) && is_value(&of_reference)) || is_opaque(script, term) {
                differing.insert(term);
            } else if let Some(operator) = rewrite_of(terms, term) {
                differing.insert(term);
                let difference = Difference { term, of_target, of_reference };
                differences.entry(operator).or_default().push(difference);
            }
        }
        Ok(differences)
    }
}

/// Whether a term is a binder or calls a recursive definition. Its difference is not that of the
/// operator around it, and cannot be unfolded like that of a `let` or another definition.
fn is_opaque(script: &Script, term: TermId) -> bool {
    match script.terms.head(term) {
        Head::Forall | Head::Exists | Head::Binder(_) => true,
        Head::Function(name) => script.commands.iter().any(|command| {
            matches!(command, Command::DefineRecursive(all) if all.iter().any(|it| it.name == name))
        }),
        _ => false,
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

    #[test]
    fn a_difference_in_the_targets_result_replaces_that_of_the_operator_around_it() {
        let text = "(declare-const a (_ BitVec 4))\
                    (assert (= (bvnand a #x3) (bvor (bvnot a) (bvnot #x3)) (bvnot #x3) (bvadd a \
                    a)))";
        let script = Script::read(text);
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
