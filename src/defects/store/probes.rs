//! Scripts that aim at lost rewrites. Where another version of the target simplifies a term
//! differently, a probe asserts that the term and the reference's result differ in some context.
//! The reference refutes that by rewriting; the target has to search.

mod contexts;

use std::collections::{BTreeMap, VecDeque};

use super::examine::{Examine, Rewrite, Work, start_threads};
use super::masking::{declarations, without_cause};
use super::signature::Signature;
use super::state::Store;
use crate::defects::cause::operators::{MEMBERSHIP, Operators, is_specific};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Spent;
use crate::defects::reports::expenses::{Expense, Purpose};
use msf_smt::operator::crossover::conjoined;
use msf_smt::operator::declarations::tidy;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::TermId;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;
use msf_support::random::{FuzzRng, choose_front};

/// The operator under which a run records a probe.
pub(crate) const PROBE: &str = "probe";
/// Questions before one generation. Between these numbers, their time decides.
const LEAST_QUESTIONS: usize = 6;
const MOST_QUESTIONS: usize = 400;
/// Much of a question's time is the solver's start, so it has the terms of up to so many scripts.
const SCRIPTS_PER_QUESTION: usize = 16;
/// Each subterm is written out, so a question grows with the square of the script.
pub(super) const MOST_TOKENS: u64 = 400;
/// Probes of one operator in one generation, and of all.
const PER_OPERATOR: usize = 3;
pub(crate) const MOST_PROBES: u32 = 18;
/// Probes of one operator that wait for later generations.
const MOST_WAITING: usize = 48;
/// Comparing fresh scripts may take so many CPU seconds, and then this share of the search.
/// The time for the listed scripts counts towards both.
const FIRST_SECONDS: f64 = 20.0;
const SHARE: f64 = 0.03;
/// CPU seconds for comparing before any share applies.
const AT_ONCE_SECONDS: f64 = 1.0;
/// A search without overlapping generations waits for the questions.
const MOST_SECONDS_AT_A_TIME: f64 = 2.0;
/// Listed scripts get [`MOST_SECONDS_AT_A_TIME`], or this share of the search if that is more.
const LISTED_SHARE: f64 = 0.5;

/// The search that asks for probes.
pub(crate) struct Probing<'a> {
    /// CPU seconds of its evaluations.
    pub(crate) searched: f64,
    /// The share of those that paces the first seconds of comparing.
    pub(crate) first_share: f64,
    /// So many scripts are compared whatever the share.
    pub(crate) listed: usize,
    /// Gives each of those by its number, and a fresh script for any higher number.
    pub(crate) script: &'a dyn Fn(usize, &mut FuzzRng) -> Script,
    pub(crate) rng: &'a mut FuzzRng,
}

/// What probing needs of the store. It is a copy, so that probing can run beside other work.
#[derive(Debug)]
pub(crate) struct Settled {
    causes: Vec<Signature>,
    /// CPU seconds that probing has taken.
    seconds: f64,
}

impl Settled {
    pub(crate) fn in_store(store: &Store) -> Self {
        let causes = store.settled().cloned().collect();
        Settled { causes, seconds: store.seconds_for(Purpose::FirstLooks) }
    }

    /// Whether further probes of an operator would only show a cause again. Many functions rewrite
    /// an operator such as `=`, so it stays open where they can be told apart.
    fn has(&self, operator: &str) -> bool {
        self.causes.iter().any(|key| {
            key.rewrites.operators.len() == 1
                && key.rewrites.includes(operator)
                && (is_specific(operator) || key.only_change().is_none())
        })
    }
}

/// How far a process has got in its search for lost rewrites.
#[derive(Clone, Debug, Default)]
pub(crate) struct Prober {
    compared: usize,
    waiting: BTreeMap<&'static str, Vec<Script>>,
}

impl Prober {
    /// Probes for a search, and what they have cost even if that ended in an error.
    pub(crate) fn find_probes(
        &mut self,
        settled: &Settled,
        examiner: &dyn Examine,
        mut probing: Probing<'_>,
        interrupt: &Interrupt,
    ) -> (Result<Vec<Script>, OracleError>, Expense) {
        let mut expense = Expense { purpose: Purpose::FirstLooks, spent: Spent::default() };
        self.waiting.retain(|operator, probes| !probes.is_empty() && !settled.has(operator));

        let probes = start_threads(1).and_then(|threads| {
            let work = Work::new(&threads, interrupt);
            let compared = self.compare(settled, examiner, &mut probing, &work);
            let probes = compared.and_then(|()| self.take(examiner, probing.rng, &work));
            expense.spent = work.meter.spent();
            probes
        });
        (probes, expense)
    }

    /// Adds the probes of further scripts to the waiting ones, as far as the time allows.
    fn compare(
        &mut self,
        settled: &Settled,
        examiner: &dyn Examine,
        probing: &mut Probing<'_>,
        work: &Work<'_>,
    ) -> Result<(), OracleError> {
        let Probing { searched, first_share, listed, .. } = *probing;
        let spent = settled.seconds;
        let allowed =
            (AT_ONCE_SECONDS + first_share * searched).min(FIRST_SECONDS + SHARE * searched);
        if spent > allowed && self.compared >= listed {
            return Ok(());
        }
        let available = (allowed - spent).min(MOST_SECONDS_AT_A_TIME);
        let mut avoided: Vec<Operators> =
            settled.causes.iter().flat_map(Signature::avoided).collect();
        // A script without memberships would have no regular expressions left to compare.
        avoided.retain(|operators| !operators.contains(MEMBERSHIP));
        for asked in 0..MOST_QUESTIONS {
            let enough = match () {
                () if self.compared < listed => {
                    (LISTED_SHARE * searched - spent).max(MOST_SECONDS_AT_A_TIME)
                }
                () if self.waiting.is_empty() => available,
                // The first difference may be harmless, so it ends only the second half of the
                // time.
                () => available / 2.0,
            };
            if asked >= LEAST_QUESTIONS && work.meter.spent().solver_seconds > enough {
                break;
            }
            let script = self.next_question(probing);
            let script = without_cause(&script, &avoided).unwrap_or(script);
            for rewrite in
                examiner.find_lost_rewrites(&script, &|operator| !settled.has(operator), work)?
            {
                self.waiting.entry(rewrite.operator).or_default().extend(rewrite.probes());
            }
        }
        Ok(())
    }

    /// One script with the terms of as many of the next ones as fit.
    fn next_question(&mut self, probing: &mut Probing<'_>) -> Script {
        let mut all = (probing.script)(self.compared, probing.rng);
        self.compared += 1;
        for _ in 1..SCRIPTS_PER_QUESTION {
            let next = (probing.script)(self.compared, probing.rng);
            if all.tokens().saturating_add(next.tokens()) > MOST_TOKENS {
                break;
            }
            all = conjoined(&all, &next);
            if all.logic() != next.logic() {
                all.remove_logic();
            }
            self.compared += 1;
        }
        all
    }

    /// Takes random probes that the target does not answer soon, from each operator in turn. A
    /// solver makes up for most of the rewrites that it lacks.
    fn take(
        &mut self,
        examiner: &dyn Examine,
        rng: &mut FuzzRng,
        work: &Work<'_>,
    ) -> Result<Vec<Script>, OracleError> {
        let mut queues: Vec<(&mut Vec<Script>, usize)> =
            self.waiting.values_mut().map(|it| (it, 0)).collect();
        for (queue, _) in &mut queues {
            choose_front(rng, queue, MOST_WAITING);
            queue.truncate(MOST_WAITING);
        }
        choose_front(rng, &mut queues, usize::MAX);

        let mut turns = VecDeque::from(queues);
        let mut probes = Vec::new();
        let end = work.meter.spent().solver_seconds + MOST_SECONDS_AT_A_TIME;
        while probes.len() < MOST_PROBES as usize
            && work.meter.spent().solver_seconds < end
            && let Some((queue, mut taken)) = turns.pop_front()
        {
            let Some(probe) = queue.pop() else { continue };
            if !examiner.answers_soon(&probe, work)? {
                probes.push(probe);
                taken += 1;
            }
            if taken < PER_OPERATOR {
                turns.push_back((queue, taken));
            }
        }
        probes.order_by_key(Script::tokens);
        Ok(probes)
    }
}

impl Rewrite {
    pub(super) fn probes(&self) -> Vec<Script> {
        let &Rewrite { ref script, term, result, .. } = self;
        let mut base = declarations(script);
        let mut pairs = contexts::around(&mut base, term, result);
        // Where no context is costly for sure, the terms around it in the script serve too.
        if !contexts::are_costly(script, term) {
            let can_compare =
                |&it: &TermId| script.terms.is_closed(it) && script.terms.sort(it) != Sort::REGLAN;
            for outer in script.terms.subterms(script.assertions()).filter(can_compare) {
                let rewritten =
                    base.terms.substitute(outer, |_, it| (it == term).then_some(result));
                pairs.push((outer, rewritten));
            }
        }
        let probe = |(one, other)| {
            let mut probe = base.clone();
            let root = probe.terms.applied("distinct", &[one, other])?;
            probe.commands.extend([Command::Assert(root), Command::CheckSat]);
            tidy(&mut probe);
            // A larger one could not be compared again, so its cause would stay unknown.
            (probe.tokens() <= MOST_TOKENS).then(|| probe.compacted())
        };
        pairs.into_iter().filter(|(one, other)| one != other).filter_map(probe).collect()
    }
}
