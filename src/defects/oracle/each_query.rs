//! Who is wrong, query by query. An incremental script or a tactic yields no model, so a doubtful
//! query is asked again by itself, without the script's options and tactics.

use std::time::Duration;

use super::OracleError;
use super::caveats::Caveat;
use super::correctness::{Finding, FindingKind, Truth, judge};
use super::model::{asking_for_model, lists_optima, negate_under, without_own_options};
use super::prover::{Prover, Question};
use super::queries::{plain_query, to_query};
use super::testimony::Testimony;
use super::verification::are_independent;
use super::worth::ModelVerdict;
use msf_smt::smtlib::script::{Command, Script};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// Queries of one script that are asked again. Contradictions come first.
pub(crate) const MOST_ASKED_AGAIN: usize = 8;

/// A finding, and what it is about.
pub(crate) struct Accusation {
    pub(crate) finding: Finding,
    /// The query, where it was asked again.
    pub(crate) query: Option<usize>,
    /// The query by itself and what all say of it, if the finding's evidence is about that script.
    pub(crate) alone: Option<(Script, Vec<Testimony>)>,
}

/// Who is asked, and with how much CPU time for each run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AnswerCheck<'a> {
    pub(crate) provers: &'a [&'a dyn Prover],
    pub(crate) limit: Duration,
    pub(crate) interrupt: &'a Interrupt,
}

impl AnswerCheck<'_> {
    pub(crate) fn testimonies(self, script: &Script) -> Result<Vec<Testimony>, OracleError> {
        self.provers
            .iter()
            .map(|prover| Testimony::of(*prover, script, self.limit, self.interrupt))
            .collect()
    }

    /// Who is wrong in these testimonies, and the CPU seconds of the further runs.
    pub(crate) fn accusations(
        self,
        script: &Script,
        truth: Truth,
        said: &[Testimony],
    ) -> Result<(Vec<Accusation>, f64), OracleError> {
        let findings = judge(truth, script.logic().as_ref().map(|logic| logic.as_str()), said);
        let mixes_families = self.provers.iter().any(|it| it.family() != self.provers[0].family());
        let excuses = |caveat: &Caveat| match caveat {
            Caveat::Recursion(_) | Caveat::Objective => true,
            // Solvers by other authors may define it otherwise.
            Caveat::Extension(_) => {
                mixes_families
                    && findings
                        .iter()
                        .all(|it| matches!(it.kind, FindingKind::Crash | FindingKind::Disagreement))
            }
            Caveat::Partial(_) => false,
        };
        let of_script = |finding| Accusation { finding, query: None, alone: None };
        if Caveat::all_of(script).iter().any(excuses) {
            let crashes = findings.into_iter().filter(|finding| finding.kind == FindingKind::Crash);
            return Ok((crashes.map(of_script).collect(), 0.0));
        }
        let is_proved = truth == Truth::Satisfied
            || said.iter().any(|it| it.verdict == ModelVerdict::Satisfies);
        let (mut all, mut seconds) = (Vec::<Accusation>::new(), 0.0);
        // A query by itself has no earlier optima, so it would ask something else.
        let is_listing = self.provers.iter().any(|it| lists_optima(script, it.name()));
        for query in if is_proved || is_listing { Vec::new() } else { doubtful(script, said) } {
            let single = plain_query(script, query);
            let again = self.testimonies(&single)?;
            seconds += again.iter().map(Testimony::seconds).sum::<f64>();
            let saying = |answer| said.iter().filter(move |it| it.says(query, answer));
            if let Some(proof) = again.iter().find(|it| it.verdict == ModelVerdict::Satisfies) {
                let place = to_query(query, script.queries().count());
                let why = format!(
                    "a model satisfies every assertion in force; {} finds that model when it is \
                     asked this query alone",
                    proof.solver
                );
                let accuse = |it: &Testimony| wrong_unsat(&it.solver, query, &place, &why, proof);
                all.extend(saying("unsat").map(accuse));
            } else if asking_for_model(script).is_none() {
                let is_wrong_sat = |it: &Finding| {
                    it.kind == FindingKind::SolutionUnsoundness
                        && saying("sat").any(|sat| it.solvers.contains(&sat.solver))
                };
                for finding in judge(Truth::Unknown, None, &again).into_iter().filter(is_wrong_sat)
                {
                    all.push(Accusation {
                        finding,
                        query: Some(query),
                        alone: Some((single.clone(), again.clone())),
                    });
                }
            }
        }
        if !is_proved && all.is_empty() && is_disputed(said, 0) {
            all.extend(self.accuse_by_checked_model(script, said, &mut seconds)?);
        }
        let first_disputed = (0..script.queries().count()).find(|&query| is_disputed(said, query));
        let is_settled = all.iter().any(|it| it.query == first_disputed);
        let open = findings
            .into_iter()
            .filter(|finding| !(is_settled && finding.kind == FindingKind::Disagreement));
        all.extend(open.map(of_script));
        Ok((all, seconds))
    }

    /// Our evaluator decides few quantifiers, so the other solvers check such a model. It holds if
    /// one refutes the negated script under it, and none finds a counterexample.
    fn accuse_by_checked_model(
        self,
        script: &Script,
        said: &[Testimony],
        seconds: &mut f64,
    ) -> Result<Vec<Accusation>, OracleError> {
        let is_open = |it: &Testimony| !it.model.is_empty() && !it.model_is_wrong();
        let holder = self.provers.iter().zip(said).find(|(_, it)| is_open(it));
        let Some((prover, holder)) = holder else { return Ok(Vec::new()) };
        let Some(negated) = negate_under(&holder.model, script, prover.dialect()) else {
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
                |it: &&&dyn Prover| are_independent(**it, *prover) || it.name() == wrong.solver;
            let proof = format!(
                "{}'s model satisfies every assertion, as {} confirms",
                holder.solver,
                checkers.iter().find(counts)?.name()
            );
            Some(wrong_unsat(&wrong.solver, 0, "", &proof, holder))
        };
        Ok(said.iter().filter(|it| it.says(0, "unsat")).filter_map(accuse).collect())
    }
}

/// `place` names the query, and `holder` has the model.
fn wrong_unsat(
    solver: &str,
    query: usize,
    place: &str,
    why: &str,
    holder: &Testimony,
) -> Accusation {
    let does = format!("answers unsat{place}, but {why}");
    let evidence = holder.model.lines().map(str::to_owned).collect();
    let finding = Finding::new(FindingKind::RefutationUnsoundness, solver, &does, evidence);
    Accusation { finding, query: Some(query), alone: None }
}

fn is_disputed(said: &[Testimony], query: usize) -> bool {
    ["sat", "unsat"].iter().all(|answer| said.iter().any(|it| it.says(query, answer)))
}

/// The queries with an `unsat` that another answer contradicts, or that the script's own options or
/// tactics may have caused.
fn doubtful(script: &Script, said: &[Testimony]) -> Vec<usize> {
    let anybody = |query, answer| said.iter().any(|it| it.says(query, answer));
    let places: Vec<usize> = script.queries().collect();
    let mut queries: Vec<usize> =
        (0..places.len()).filter(|&query| anybody(query, "unsat")).collect();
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
    queries.retain(|&query| {
        has_options || (is_contradicted(query) && asking_for_model(script).is_none())
    });
    queries.order_by_key(|&query| {
        (!is_contradicted(query), !script.commands[places[query]].has_tactic())
    });
    queries.truncate(MOST_ASKED_AGAIN);
    queries
}
