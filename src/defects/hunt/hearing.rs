//! What all solvers say of one script, and who is wrong about it.
//!
//! A finding on a script with options or tactics of its own is reported without them if it does not
//! need them. If it does, a crash always counts, a wrong answer only on the user's unchanged
//! script, and an `unknown` never.

use clap::ValueEnum;

use super::Screening;
use super::findings::Sighting;
use super::found::Found;
use super::source::Case;
use super::tally::{NO_LOGIC, Tally};
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::{Finding, FindingKind, judge, programs};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::model::without_own_options;
use crate::defects::oracle::optima::list_unread_optima;
use crate::defects::oracle::queries::to_query;
use crate::defects::oracle::testimony::Testimony;
use msf_solvers::solver::answer::Answer;
use msf_support::order::Order;

/// One of so many scripts is screened by new processes: only they show a crash while a solver
/// frees its memory.
const PROCESS_ONE_IN: u32 = 32;

/// What was heard of a case.
#[derive(Debug, Default)]
pub(super) struct Heard {
    /// What all said of the case itself.
    pub(super) testimonies: Vec<Testimony>,
    /// Who is wrong, each with the script that shows it.
    pub(super) found: Vec<Found>,
    /// How many seemed to be wrong, but are not without the options of the script's own.
    pub(super) excused: u64,
    /// CPU seconds of all runs.
    pub(super) seconds: f64,
}

impl AnswerCheck<'_> {
    /// What all say of a case. If anybody seems wrong in the screening, only new processes under
    /// the whole limit count.
    pub(super) fn hear(self, case: &Case, screening: &Screening) -> Result<Heard, OracleError> {
        let adaptive = match screening {
            Screening::Off => return self.judged(case, self.testimonies(&case.script)?),
            Screening::Servers => None,
            Screening::Adaptive(adaptive) => Some(adaptive),
        };
        let (mut testimonies, mut is_evidence) = (Vec::new(), true);
        // Each seed counts its scripts from 1, and a short hunt sees only the first few.
        let turn = case.seed.bytes().map(u32::from).fold(case.number, u32::wrapping_add);
        for &prover in self.provers {
            let served = prover
                .for_screening(self.interrupt)
                .filter(|_| !turn.is_multiple_of(PROCESS_ONE_IN));
            let limit = adaptive.map_or(self.limit, |adaptive| {
                adaptive.limit(prover.name(), &case.seed, self.limit)
            });
            let ask = |limit| {
                Testimony::of(served.unwrap_or(prover), &case.script, limit, self.interrupt)
            };
            let mut testimony = ask(limit)?;
            // A model that nobody has checked yet is worth the whole limit.
            if limit < self.limit && testimony.own_check == Some(Answer::Timeout) {
                let earlier = std::mem::replace(&mut testimony, ask(self.limit)?);
                testimony.check_seconds += earlier.seconds();
            }
            if let Some(adaptive) = adaptive {
                adaptive.note(prover.name(), &case.seed, &testimony.timed, limit, self.limit);
            }
            is_evidence &= served.is_none()
                && (limit == self.limit || testimony.seconds() < limit.as_secs_f64());
            testimonies.push(testimony);
        }
        if is_evidence {
            return self.judged(case, testimonies);
        }
        let seconds: f64 = testimonies.iter().map(Testimony::seconds).sum();
        let has_optima = testimonies.iter().any(|it| !it.optima.is_empty());
        if findings(case, &testimonies).is_empty() && !has_optima {
            return Ok(Heard { testimonies, seconds, ..Heard::default() });
        }
        let heard = self.judged(case, self.testimonies(&case.script)?)?;
        Ok(Heard { seconds: heard.seconds + seconds, ..heard })
    }

    fn judged(self, case: &Case, testimonies: Vec<Testimony>) -> Result<Heard, OracleError> {
        let mut heard = Heard::default();
        let found = self.found(case, &testimonies, &mut heard.seconds)?;
        heard.testimonies = testimonies;
        let Some(plain) = found.first().and_then(|_| without_own_options(&case.script)) else {
            return Ok(Heard { found, ..heard });
        };
        let plain = case.with_script(plain);
        let persisting =
            self.found(&plain, &self.testimonies(&plain.script)?, &mut heard.seconds)?;
        for found in found {
            let Finding { kind, solvers, .. } = &found.finding;
            let is_crash = *kind == FindingKind::Crash;
            let is_same = |it: &Found| match kind {
                FindingKind::Crash => Sighting::of(it) == Sighting::of(&found),
                _ => {
                    it.finding.solvers == *solvers && it.finding.kind.is_wrong() >= kind.is_wrong()
                }
            };
            if persisting.iter().any(is_same) {
                continue;
            }
            if is_crash || (case.tests_options && *kind != FindingKind::Incompleteness) {
                heard.found.push(found);
            } else {
                heard.excused += 1;
            }
        }
        heard.found.extend(persisting);
        Ok(heard)
    }

    /// Who is wrong in these testimonies, crashes first. Their CPU seconds and those of further
    /// runs are added to `seconds`.
    fn found(
        self,
        case: &Case,
        said: &[Testimony],
        seconds: &mut f64,
    ) -> Result<Vec<Found>, OracleError> {
        *seconds += said.iter().map(Testimony::seconds).sum::<f64>();
        let mut findings = if case.is_satisfied() {
            self.accuse(&case.script, case.truth(), said, seconds)?
        } else {
            Vec::new()
        };
        findings.order_by_key(|it| it.kind != FindingKind::Crash);

        let finders = FindingKind::value_variants().iter().filter_map(|it| it.finder());
        for find in finders.filter(|_| case.seeks_all_kinds) {
            findings.extend(find(self, &case.script, said, seconds)?);
        }

        let found = |finding| Found { case: case.clone(), testimonies: said.to_vec(), finding };
        Ok(findings.into_iter().map(found).collect())
    }
}

/// Who is wrong about a case.
pub(super) fn findings(case: &Case, testimonies: &[Testimony]) -> Vec<Finding> {
    if !case.is_satisfied() {
        return Vec::new();
    }

    let logic = case.script.logic();
    judge(case.truth(), logic.as_ref().map(|logic| logic.as_str()), testimonies)
}

impl Tally {
    /// Counts a script, and what was said of it.
    pub(super) fn count(&mut self, case: &Case, heard: &Heard) {
        self.note(case);
        self.excused += heard.excused;
        self.solver_seconds += heard.seconds;
        for testimony in &heard.testimonies {
            let answer = &testimony.timed.answer;
            let answers = self.answers.entry(testimony.solver.clone()).or_default();
            *answers.entry(answer.name().to_owned()).or_default() += 1;
            if answer.is_refusal() {
                let refusals = self.refusals.entry(testimony.solver.clone()).or_default();
                refusals.count += 1;
                refusals.words = answer.to_string();
            }
            self.count_models(case, testimony);
        }
        if case.number == 1 {
            self.count_logic(case, heard);
        }
        self.against_status.extend(case.against_status(&heard.testimonies));
        let is_known =
            case.assignment.is_some() || heard.testimonies.iter().any(Testimony::proves_all);
        let enough = if is_known || heard.testimonies.len() == 1 { 1 } else { 2 };
        let that = |is: fn(&Answer) -> bool| {
            heard.testimonies.iter().filter(|each| is(&each.timed.answer)).count()
        };
        self.judged += u64::from(that(Answer::is_solved) >= enough);
        self.refused += u64::from(that(|answer| !answer.is_refusal()) < enough);
    }

    fn count_models(&mut self, case: &Case, testimony: &Testimony) {
        let Testimony { solver, answers, models, .. } = testimony;
        if !models.is_empty() {
            *self.models.entry(solver.clone()).or_default() += testimony.count_models();
        }

        let unread = list_unread_optima(&case.script, &testimony.optima)
            .filter(|&query| testimony.says(query, "sat"))
            .map(|query| (query, "its optimum is missing, inexact, or of a Pareto front"));
        let unread = Vec::from_iter(unread);
        self.unchecked_optima += unread.len();

        if let Some((query, why)) = testimony.list_unchecked_models().chain(unread).next()
            && self.unchecked_models.len() < MOST_LISTED
        {
            let place = to_query(query, answers.len());
            self.unchecked_models
                .push(format!("{}: {solver} answers sat{place}: {why}", case.seed));
        }
    }

    /// Counts a seed, by its first script, for all who take it.
    fn count_logic(&mut self, case: &Case, heard: &Heard) {
        let taking = heard.testimonies.iter().filter(|each| !each.timed.answer.is_refusal());
        let names: Vec<String> = taking.map(|each| each.solver.clone()).collect();
        let logic = case.script.logic().map_or(NO_LOGIC, |logic| logic.as_str());
        let by_solver = self.logics.entry(logic.to_owned()).or_default();
        for program in programs(&names) {
            *by_solver.entry(program).or_default() += 1;
        }
    }
}
