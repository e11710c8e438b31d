//! Diagnoses a script that an older release answers: a few short runs show which change in the
//! solver it meets. Most candidates then need neither narrowing nor reduction.

use std::time::Duration;

use super::onset::Scan;
use super::{Analysis, Result};
use crate::defects::cause::{Diagnosis, Onset, Robustness};
use crate::defects::explain::{Component, LONGEST_SAMPLE};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::thresholds::SHORTEST_RUN;
use crate::defects::oracle::judge::{Difference, Source, Strength, Symptom};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::to_query;
use crate::defects::oracle::verification::{Trust, Verifiers};
use crate::defects::reduce::property::not_quick;
use crate::defects::store::examine::Finding;
use crate::defects::store::signature::Pairing;
use crate::defects::store::{Dismissal, Entry, Fact};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;

/// A script with the reference's quick run on it, which all other runs are compared with.
pub(super) struct Baseline<'a> {
    pub(super) script: &'a Script,
    pub(super) reference: &'a dyn Prover,
    pub(super) run: Timed,
    /// CPU time of a trial: a run with another seed, option or release.
    pub(super) trial_limit: Duration,
}

/// How the target ends on a script.
enum Outcome {
    Answers,
    Fails(Failure),
    /// It crashes, refuses the script or takes much memory.
    Other,
}

struct Failure {
    symptom: Symptom,
    component: Option<Component>,
    /// The looping function, or the reason for `unknown`.
    place: Option<String>,
    robustness: Robustness,
}

/// What short runs show of the change between two releases that a script meets.
#[derive(Default)]
pub(super) struct Diagnosed {
    pub(super) onset: Option<Onset>,
    pub(super) diagnosis: Option<Diagnosis>,
}

impl Analysis<'_> {
    /// The first step on a candidate: a diagnosis where one is possible, and otherwise narrowing.
    pub(in crate::defects::store) fn attribute(&self, entry: &Entry) -> Result<Finding> {
        if let Some(why) = self.find_slow_reference(&entry.found.script.0)? {
            return Ok(why.into());
        }

        match self.diagnose_candidate(&entry.found.script.0)? {
            Some(fact) => Ok(fact.into()),
            None => self.narrow(entry),
        }
    }

    /// Dismisses a user's script that is slow for the reference, after one run of each solver. Of
    /// several queries, the reference may still answer the one that matters.
    fn find_slow_reference(&self, script: &Script) -> Result<Option<Dismissal>> {
        if !(self.thresholds.is_users() && self.setting.conditions.has_reference()) {
            return Ok(None);
        }

        let reference = self.solvers.any_reference();
        let run = self.judge().run(reference, script, self.reference_limit())?;
        let Some(query) = run.find_stuck_query().filter(|_| run.has_run_out()) else {
            return Ok(None);
        };

        let target = self.solvers.target();
        let name = target.name();
        let of_target = match self.judge().run(target, script, self.thresholds.limit) {
            Ok(run) => match run.find_stuck_query() {
                Some(earlier) if earlier < query => return Ok(None),
                Some(stuck) if stuck == query => {
                    let place = to_query(query, script.queries().count());
                    let seconds = run.seconds();
                    format!(" Both are slow: {name} has no answer{place} after {seconds:.2} s.")
                }
                _ => format!(" {name} ends in {} after {:.2} s.", run.timed.answer, run.seconds()),
            },
            // The budget may have paid for only one run.
            Err(OracleError::Interrupted) if query == 0 => String::new(),
            Err(error) => return Err(error),
        };

        let lack = not_quick(reference.name(), &run.timed, run.limit.as_secs_f64());
        Ok(Some(Dismissal::Unfit(format!(
            "{lack}.{of_target} Choose another --reference or a longer --limit, or triage it \
             alone without a reference"
        ))))
    }

    fn diagnose_candidate(&self, script: &Script) -> Result<Option<Fact>> {
        // Narrowing takes the known patterns out.
        if self.pairing != Pairing::Releases || self.known.iter().any(|it| it.occurs(script)) {
            return Ok(None);
        }
        let Some(baseline) = self.measure_baseline(script, self.solvers.reference())? else {
            return Ok(None);
        };

        let failure = match self.observe_target(&baseline)? {
            Outcome::Fails(failure) => failure,
            // A sampled run must not overrule the runs of a comparison.
            Outcome::Answers if self.thresholds.source != Source::Comparison => {
                return Ok(Some(Fact::Dismissed(Dismissal::Answered)));
            }
            Outcome::Answers | Outcome::Other => return Ok(None),
        };

        // A search finds many unlucky seeds, but a user's script deserves a report.
        if failure.robustness == Robustness::Luck && !self.thresholds.is_users() {
            return Ok(Some(Fact::Dismissed(Dismissal::Luck)));
        }
        let trust = self.check_reference(&baseline)?;
        if trust == Trust::Refuted {
            return Ok(Some(Fact::Dismissed(Dismissal::WrongReference)));
        }

        let analysis = self.with_symptom(failure.symptom, script)?;
        let slow = analysis.quick_property()?;
        let is_slow = |script: &Script| analysis.looks_slow(&slow, script);
        let (rewritten, missing) = analysis.find_missing_rewrites(script.clone(), &is_slow)?;
        let mut signature = analysis.measure_signature(&rewritten, missing)?;

        signature.onset = analysis.find_onset(&baseline, Scan::ToLastGood)?;
        let diagnosis = self.diagnose(&baseline, failure, trust, signature.onset.as_ref())?;
        signature.set_diagnosis(diagnosis);
        Ok(Some(Fact::Diagnosed(Box::new(signature))))
    }

    /// Diagnoses a script that is known to be slow, so nothing dismisses it. Without `trust`, the
    /// reference's answer is checked here.
    pub(super) fn diagnose_slow_script(
        &self,
        script: &Script,
        scan: Scan,
        trust: Option<Trust>,
    ) -> Result<Diagnosed> {
        let Some(baseline) = self.measure_baseline(script, self.solvers.reference())? else {
            return Ok(Diagnosed::default());
        };

        let onset = self.find_onset(&baseline, scan)?;
        let Outcome::Fails(failure) = self.observe_target(&baseline)? else {
            return Ok(Diagnosed { onset, diagnosis: None });
        };

        let trust = trust.map_or_else(|| self.check_reference(&baseline), Ok)?;
        let diagnosis = self.diagnose(&baseline, failure, trust, onset.as_ref())?;
        Ok(Diagnosed { onset, diagnosis: Some(diagnosis) })
    }

    fn diagnose(
        &self,
        baseline: &Baseline<'_>,
        failure: Failure,
        trust: Trust,
        onset: Option<&Onset>,
    ) -> Result<Diagnosis> {
        let newest = self.solvers.target().version();
        let last_good = onset.map_or(baseline.reference.version(), |it| it.good.as_str());
        let first_bad = onset.map_or(newest, |it| it.bad.as_str());
        let first_bad_build = if first_bad == newest {
            self.solvers.target_build(self.work)?
        } else {
            Some(first_bad.to_owned())
        };

        // Any option may cure a script that any seed cures.
        let cure = match failure.robustness {
            Robustness::Luck => None,
            _ => self.find_curing_change(baseline)?,
        };

        Ok(Diagnosis {
            last_good: last_good.to_owned(),
            first_bad: first_bad.to_owned(),
            first_bad_build,
            component: failure.component,
            place: failure.place,
            cure,
            robustness: failure.robustness,
            answer: trust,
        })
    }

    /// `None` if this reference is not quick on the script.
    pub(super) fn measure_baseline<'b>(
        &self,
        script: &'b Script,
        reference: &'b dyn Prover,
    ) -> Result<Option<Baseline<'b>>> {
        // The reference's limit may have been fitted to a fork server, which saves the start.
        let run = self.run(reference, script, self.reference_limit() + SHORTEST_RUN)?;
        if !run.answer.is_solved() {
            return Ok(None);
        }
        let trial_limit = self.thresholds.trial_limit(run.cpu_seconds).max(self.fit.least_trial);
        Ok(Some(Baseline { script, reference, run, trial_limit }))
    }

    pub(super) fn measure_robustness(&self, baseline: &Baseline<'_>) -> Result<Robustness> {
        let &Baseline { script, reference, trial_limit, .. } = baseline;
        let difference = Difference::new(script, self.solvers.target(), reference, trial_limit);
        let trials = self.judge().test_for_luck(&difference, Strength::Quick)?.trials;

        Ok(match trials.iter().filter(|it| it.shows_difference).count() {
            0 => Robustness::Luck,
            all if all == trials.len() => Robustness::Stable,
            _ => Robustness::Sensitive,
        })
    }

    fn observe_target(&self, baseline: &Baseline<'_>) -> Result<Outcome> {
        let wanted = self.fit.sample_limit.unwrap_or(LONGEST_SAMPLE);
        let limit = wanted.max(baseline.trial_limit).min(self.thresholds.limit);

        let sampled = self.solvers.sample_target(baseline.script, limit, self.work)?;
        let run = match sampled.run {
            Some(run) => run,
            None => self.run(self.solvers.target(), baseline.script, limit)?,
        };

        let symptom = match Symptom::find(&run, &baseline.run, limit) {
            Some(symptom) if !symptom.needs_whole_limit() => symptom,
            None if run.answer.is_solved() => return Ok(Outcome::Answers),
            _ => return Ok(Outcome::Other),
        };

        let stacks = sampled.stacks.unwrap_or_default();
        let (component, place) = if symptom.ends_early() {
            let reason = run.answer.detail();
            (Component::giving_up(reason), Some(reason).filter(|it| !it.is_empty()))
        } else {
            (Component::stuck_in(&stacks), stacks.looping_function())
        };

        let place = place.map(str::to_owned);
        let robustness = self.measure_robustness(baseline)?;
        Ok(Outcome::Fails(Failure { symptom, component, place, robustness }))
    }

    fn check_reference(&self, baseline: &Baseline<'_>) -> Result<Trust> {
        let verifiers = Verifiers {
            reference: baseline.reference,
            others: &self.solvers.verifiers(),
            limit: baseline.trial_limit,
        };
        verifiers.check_answer(baseline.script, self.judge())
    }
}
