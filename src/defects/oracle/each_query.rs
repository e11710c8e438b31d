//! Who is wrong, query by query. The models of the testimonies decide most. A doubtful `unsat` is
//! asked again by itself, without the script's options and tactics, and each optimum is tested.

use std::collections::BTreeSet;
use std::time::Duration;

use super::OracleError;
use super::caveats::Caveat;
use super::correctness::{Finding, FindingKind, Truth, judge};
use super::model::{is_one_plain_query, lists_optima, negate_under, without_own_options};
use super::prover::{Prover, Question};
use super::queries::{plain_query, to_query};
use super::testimony::Testimony;
use super::verification::are_independent;
use super::wrong_optima::OptimumCheck;
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// Queries of one script that are asked again. Contradictions come first.
pub(crate) const MOST_ASKED_AGAIN: usize = 8;

/// Who is asked, and with how much CPU time for each run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AnswerCheck<'a> {
    pub(crate) provers: &'a [&'a dyn Prover],
    pub(crate) limit: Duration,
    pub(crate) interrupt: &'a Interrupt,
}

impl<'a> AnswerCheck<'a> {
    pub(crate) fn testimonies(self, script: &Script) -> Result<Vec<Testimony>, OracleError> {
        self.provers
            .iter()
            .map(|prover| Testimony::of(*prover, script, self.limit, self.interrupt))
            .collect()
    }

    /// The check of one solver's optima, in which all others look for models too.
    pub(crate) fn of_optima(self, solver: &'a dyn Prover) -> OptimumCheck<'a> {
        OptimumCheck { solver, others: self.provers, limit: self.limit, interrupt: self.interrupt }
    }

    /// Who is wrong in these testimonies. The CPU seconds of further runs are added to `seconds`.
    pub(crate) fn accuse(
        self,
        script: &Script,
        truth: Truth,
        said: &[Testimony],
        seconds: &mut f64,
    ) -> Result<Vec<Finding>, OracleError> {
        let mut findings = judge(truth, script.logic().as_ref().map(|logic| logic.as_str()), said);
        let caveats = Caveat::all_of(script);
        let has_recursion = caveats.iter().any(|it| matches!(it, Caveat::Recursion(_)));

        if has_recursion || self.may_differ(script, &caveats, &findings) {
            findings.retain(|it| it.kind == FindingKind::Crash || it.kind.is_about_model());
        } else if truth == Truth::Unknown {
            let proven = self.seek_further_proofs(script, said, seconds)?;
            let is_settled = |it: &Finding| proven.iter().any(|proof| proof.query() == it.query());
            findings.retain(|it| it.kind != FindingKind::Disagreement || !is_settled(it));
            findings.splice(0..0, proven);
        }

        for testimony in said {
            let Some(prover) = self.find_prover(testimony) else { continue };
            let wrong = self.of_optima(prover).find_wrong(script, testimony, seconds)?;
            findings.extend(wrong.map(|(_, finding)| finding));
        }
        Ok(findings)
    }

    fn find_prover(self, testimony: &Testimony) -> Option<&'a dyn Prover> {
        self.provers.iter().copied().find(|it| it.name() == testimony.solver)
    }

    /// Whether `sat` and `unsat` may both be right. Solvers that list optima end at different
    /// queries, and those of other authors may define an extension otherwise.
    fn may_differ(self, script: &Script, caveats: &BTreeSet<Caveat>, findings: &[Finding]) -> bool {
        let mixes_families = self.provers.iter().any(|it| it.family() != self.provers[0].family());
        let has_extension = caveats.iter().any(|it| matches!(it, Caveat::Extension(_)));
        let has_proof = findings
            .iter()
            .any(|it| !matches!(it.kind, FindingKind::Crash | FindingKind::Disagreement));

        (has_extension && mixes_families && !has_proof)
            || self.provers.iter().any(|it| lists_optima(script, it.name()))
    }

    /// The wrong `unsat` answers that no model of the testimonies proves by our evaluator.
    fn seek_further_proofs(
        self,
        script: &Script,
        said: &[Testimony],
        seconds: &mut f64,
    ) -> Result<Vec<Finding>, OracleError> {
        let mut findings = Vec::<Finding>::new();
        for query in doubtful(script, said) {
            let again = self.testimonies(&plain_query(script, query))?;
            *seconds += again.iter().map(Testimony::seconds).sum::<f64>();
            let Some(holder) = again.iter().find(|it| it.holds(0)) else { continue };

            let why = format!(
                "a model satisfies every assertion in force; {} finds that model when it is \
                 asked this query alone",
                holder.solver
            );
            let wrong = said.iter().filter(|it| it.says(query, "unsat"));
            findings.extend(wrong.map(|it| wrong_unsat(script, it, query, &why, holder.model(0))));
        }

        let is_open = |&query: &usize| is_disputed(said, query) && !is_decided(said, query);
        match (0..script.queries().count()).find(is_open) {
            Some(query) if findings.is_empty() => {
                self.accuse_by_checked_model(script, said, query, seconds)
            }
            _ => Ok(findings),
        }
    }

    /// Our evaluator decides few quantifiers, so the other solvers check such a model. It holds if
    /// one refutes the negated script under it, and none finds a counterexample.
    fn accuse_by_checked_model(
        self,
        script: &Script,
        said: &[Testimony],
        query: usize,
        seconds: &mut f64,
    ) -> Result<Vec<Finding>, OracleError> {
        let holder = said.iter().find(|it| !it.model(query).is_empty());
        let Some((holder, prover)) = holder.and_then(|it| Some((it, self.find_prover(it)?))) else {
            return Ok(Vec::new());
        };
        let model = holder.model(query);
        let Some(negated) = negate_under(model, &plain_query(script, query), prover.dialect())
        else {
            return Ok(Vec::new());
        };

        let mut checkers = Vec::new();
        for other in self.provers.iter().filter(|it| it.name() != holder.solver) {
            let timed = other.ask(&Question::new(&negated, self.limit), self.interrupt)?.timed;
            *seconds += timed.cpu_seconds;
            match timed.answer {
                Answer::Sat => return Ok(Vec::new()),
                Answer::Unsat => checkers.push(*other),
                _ => {}
            }
        }

        // A release of the holder may share its mistake, so that counts only against itself.
        let accuse = |wrong: &Testimony| {
            let counts =
                |it: &&&dyn Prover| are_independent(**it, prover) || it.name() == wrong.solver;
            let proof = format!(
                "{}'s model satisfies every assertion, as {} confirms",
                holder.solver,
                checkers.iter().find(counts)?.name()
            );
            Some(wrong_unsat(script, wrong, query, &proof, model))
        };
        Ok(said.iter().filter(|it| it.says(query, "unsat")).filter_map(accuse).collect())
    }
}

fn wrong_unsat(
    script: &Script,
    wrong: &Testimony,
    query: usize,
    why: &str,
    model: &str,
) -> Finding {
    let place = to_query(query, script.queries().count());
    Finding::wrong_unsat(&wrong.solver, &place, why, model)
}

/// Whether a model of the query holds, or shows that its solver is wrong.
fn is_decided(said: &[Testimony], query: usize) -> bool {
    said.iter().any(|it| it.holds(query) || it.has_wrong_model(query))
}

fn is_disputed(said: &[Testimony], query: usize) -> bool {
    ["sat", "unsat"].iter().all(|answer| said.iter().any(|it| it.says(query, answer)))
}

/// The queries with an `unsat` that another answer contradicts, or that the script's own options or
/// tactics may have caused.
fn doubtful(script: &Script, said: &[Testimony]) -> Vec<usize> {
    let anybody = |query, answer| said.iter().any(|it| it.says(query, answer));
    let places: Vec<usize> = script.queries().collect();
    let mut queries: Vec<usize> = (0..places.len())
        .filter(|&query| anybody(query, "unsat") && !is_decided(said, query))
        .collect();
    if queries.is_empty() {
        return queries;
    }
    let forgets = |it: &Command| {
        matches!(it, Command::Pop(_) | Command::CheckSatAssuming(_)) || it.is_other("reset")
    };
    let is_contradicted = |query: usize| {
        let next = places.get(query + 1).filter(|_| anybody(query + 1, "sat"));
        is_disputed(said, query)
            || next.is_some_and(|&next| !script.commands[places[query]..next].iter().any(forgets))
    };
    let has_options = without_own_options(script).is_some();
    let is_alone = is_one_plain_query(script);
    queries.retain(|&query| has_options || (is_contradicted(query) && !is_alone));
    queries.order_by_key(|&query| {
        (!is_contradicted(query), !script.commands[places[query]].has_tactic())
    });
    queries.truncate(MOST_ASKED_AGAIN);
    queries
}
