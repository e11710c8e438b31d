//! Confirmation of a performance defect: the target is slow in every run at the confirm limit, the
//! reference is quick in every run, the reference's answer is verified, and the seed profile is
//! taken.
//!
//! For example, with a limit of 2 s and a confirm limit of 60 s, these solver runs confirm a
//! script:
//!
//! ```text
//! target, 3 runs of 60 s            no answer in any
//! reference, 3 runs                 `sat` after 0.1 s in each
//! verification                      the reference's model satisfies the script
//! target, 10 random seeds of 2 s    no answer on 9
//! ```
//!
//! An answer on five of the random seeds would make the defect `seed-sensitive`.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::candidate::{Failing, REFERENCE_SHARE, is_quick};
use super::caveats::is_beyond_judgement;
use super::judge::thresholds::{clearly_within, still_slower_than};
use super::judge::{Judge, Source, Symptom, Thresholds};
use super::ledger::{Ledger, RunRow, Step};
use super::profile::{PROFILE_SEEDS, SeedProfile};
use super::prover::{Prover, Question};
use super::verification::{Contradiction, Verification, Verified, Verifiers};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_support::parallel;

/// How much is asked of a confirmation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct ConfirmSettings {
    /// CPU time in which the target must fail to answer. The paper takes 2,400 s.
    pub confirm_limit: Duration,
    /// CPU time of each run of the seed profile: the limit of the search.
    pub search_limit: Duration,
    /// CPU time of each solver that verifies the reference's answer.
    pub verify_limit: Duration,
    /// Runs of target and reference, all of which must agree.
    pub runs: u32,
    /// Random seeds of the profile.
    pub seeds: u32,
}

impl ConfirmSettings {
    /// Three runs at `confirm_limit`, ten seeds at `search_limit`; verifiers get as much as the
    /// reference, and at least the search limit.
    pub(crate) fn new(confirm_limit: Duration, search_limit: Duration) -> Self {
        let verify_limit = search_limit.max(confirm_limit / REFERENCE_SHARE);
        ConfirmSettings { confirm_limit, search_limit, verify_limit, runs: 3, seeds: PROFILE_SEEDS }
    }

    pub(crate) fn thresholds(&self, source: Source) -> Thresholds {
        Thresholds { source, limit: self.search_limit, confirm_limit: self.confirm_limit }
    }

    /// The runs of a confirmation that succeeds with the first verifier.
    pub(crate) fn usual_runs(&self) -> u32 {
        2 * self.runs + 1 + self.seeds
    }
}

/// A confirmed performance defect and its evidence.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Confirmed {
    /// The solver under test, as the user names it.
    pub target: String,
    /// The solver that is quick.
    pub reference: String,
    /// Whether the target is slow, or gives up in some run.
    pub failing: Failing,
    /// The reference's answer: `sat` or `unsat`.
    pub answer: Answer,
    /// Why the answer is trusted.
    pub verification: Verification,
    /// How robust the defect is against the target's random seed.
    pub profile: SeedProfile,
    /// What was asked of the confirmation.
    pub settings: ConfirmSettings,
    /// All runs, in the order of [`Step`].
    pub runs: Vec<RunRow>,
    /// Seeds on which the target answers, and wrongly: suspicions of their own.
    pub contradictions: Vec<Contradiction>,
}

impl Confirmed {
    /// The target's runs at the confirm limit.
    pub(crate) fn target_runs(&self) -> impl Iterator<Item = &Timed> {
        self.runs.iter().filter(|row| matches!(row.step, Step::Confirm(_))).map(|row| &row.timed)
    }

    fn reference_runs(&self) -> impl Iterator<Item = &Timed> {
        self.runs.iter().filter(|row| matches!(row.step, Step::Reference(_))).map(|row| &row.timed)
    }

    /// The CPU seconds of the reference's slowest run.
    pub(crate) fn reference_seconds(&self) -> f64 {
        self.reference_runs().map(|run| run.cpu_seconds).fold(0.0, f64::max)
    }

    /// Why the target gives up, in its own words.
    pub(crate) fn reason_unknown(&self) -> Option<&str> {
        let unknown = self.target_runs().find(|run| matches!(run.answer, Answer::Unknown(_)))?;
        Some(unknown.answer.detail()).filter(|it| !it.is_empty())
    }

    /// The symptom is derived from the runs, so that no report can name one that they do not show.
    pub(crate) fn symptom(&self) -> Symptom {
        let limit = self.settings.confirm_limit;
        let of_run = |run| Symptom::confirm(run, self.reference_runs().next()?, limit, None);
        let least = self.target_runs().map(of_run).min().flatten();

        match least {
            // A release took seeds of a defect of memory, and called it slow.
            Some(symptom) if symptom.needs_whole_limit() && self.profile.seeds == 0 => symptom,
            _ if self.failing == Failing::GivesUp => Symptom::GivesUp,
            _ if self.target_runs().any(|run| run.answer.is_solved()) => Symptom::Slower,
            _ => Symptom::NoAnswer,
        }
    }

    /// The limit of a regression test, which the target fails and the reference passes.
    pub(crate) fn test_limit(&self) -> Duration {
        let ConfirmSettings { search_limit, confirm_limit, .. } = self.settings;
        match self.symptom() {
            Symptom::Slower => {
                clearly_within(search_limit).max(still_slower_than(self.reference_seconds()))
            }
            symptom if symptom.needs_whole_limit() => confirm_limit,
            _ => search_limit,
        }
    }

    /// The CPU seconds that each run of the seed profile had.
    pub(crate) fn seed_limit_seconds(&self) -> f64 {
        let run = self.runs.iter().find(|row| matches!(row.step, Step::Profile(_)));
        run.map_or(self.settings.search_limit.as_secs_f64(), |row| row.limit_seconds)
    }
}

/// Why a candidate is not a confirmed performance defect.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Reason {
    /// The reference did not solve the script within its limit, which is usually a tenth of the
    /// search limit.
    #[error("the reference is not quick: {0}")]
    ReferenceNotQuick(Answer),
    /// Nobody could verify the reference's answer.
    #[error("the reference's answer could not be verified")]
    Unverified,
    /// Another run contradicts the reference's answer: a suspicion of unsoundness.
    #[error("the reference's answer is contradicted")]
    Contradicted,
    /// In some run the target answered, crashed or rejected the script.
    #[error("the target does not fail in every run: {0}")]
    TargetEnds(Answer),
}

/// A candidate that was not confirmed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct NotConfirmed {
    /// Why not.
    pub reason: Reason,
    /// All runs up to there.
    pub runs: Vec<RunRow>,
    /// Solvers that contradict each other, with the evidence.
    pub contradictions: Vec<Contradiction>,
}

/// What a confirmation came to.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verdict {
    /// A performance defect.
    Confirmed(Box<Confirmed>),
    /// Not one.
    NotConfirmed(Box<NotConfirmed>),
}

/// The solvers of a confirmation, and how much is asked of it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Confirmation<'a> {
    /// The solver under test.
    pub target: &'a dyn Prover,
    /// The solver that is quick.
    pub reference: &'a dyn Prover,
    /// Solvers that may verify the reference's answer, in the order in which they are asked. One of
    /// the reference's own program counts only for `sat`, and only if its options make it check its
    /// models.
    pub verifiers: &'a [&'a dyn Prover],
    /// How much is asked.
    pub settings: ConfirmSettings,
    pub source: Source,
    /// CPU time of each run of the seed profile.
    pub seed_limit: Duration,
    /// A search would collect the reference's wrong answers, so its scripts need proof of a `sat`.
    pub is_fuzzed: bool,
    /// Where runs go that need not wait for each other.
    pub pool: &'a rayon::ThreadPool,
}

impl Confirmation<'_> {
    /// Confirms one candidate, the cheap questions first. Each finished run goes to `on_run` at
    /// once; what `known` holds of an interrupted confirmation of the same script is not run again.
    pub(crate) fn confirm(
        &self,
        script: &Script,
        known: &[RunRow],
        on_run: &(dyn Fn(&RunRow) + Sync),
        judge: Judge<'_>,
    ) -> Result<Verdict, OracleError> {
        let ledger = Ledger::new(judge, known, on_run);
        let mut verdict = self.decide(script, &ledger)?;

        let (runs, contradictions) = match &mut verdict {
            Verdict::Confirmed(it) => (&mut it.runs, &mut it.contradictions),
            Verdict::NotConfirmed(it) => (&mut it.runs, &mut it.contradictions),
        };
        *runs = ledger.into_runs();
        if is_beyond_judgement(script) {
            contradictions.clear();
        }
        Ok(verdict)
    }

    /// The runs of the verdict are still in the ledger.
    fn decide(&self, script: &Script, ledger: &Ledger<'_>) -> Result<Verdict, OracleError> {
        let thresholds = self.settings.thresholds(self.source);
        let claim = match self.reference_runs(script, thresholds.reference_limit(), ledger)? {
            Ok(claim) => claim,
            Err(refusal) => return Ok(refusal),
        };

        let verifiers = Verifiers {
            reference: self.reference,
            others: self.verifiers,
            limit: self.settings.verify_limit,
        };
        let may_stay_unverified = claim.timed.answer == Answer::Unsat
            || !self.is_fuzzed
            || self.target.family() == self.reference.family();
        let verification = match verifiers.verify(script, &claim, ledger)? {
            Verified::Yes(verification) => verification,
            Verified::Contradicted(found) => return Ok(refuse(Reason::Contradicted, vec![*found])),
            Verified::Undecided
                if may_stay_unverified
                    && !verifiers.is_refuted(script, &claim, ledger.judge.interrupt)? =>
            {
                Verification::Unverified
            }
            Verified::Undecided => return Ok(refuse(Reason::Unverified, vec![])),
        };

        let symptom = |row: &RunRow| self.find_symptom(row, &claim, thresholds);
        let slow = self.target_runs(script, &|row| symptom(row).is_some(), ledger)?;
        if let Some(row) = slow.iter().find(|row| symptom(row).is_none()) {
            let reason = Reason::TargetEnds(row.timed.answer.clone());
            return Ok(refuse(reason, contradictions(&claim, &slow)));
        }

        let gives_up = slow.iter().any(|row| symptom(row) == Some(Symptom::GivesUp));
        // Seeds show nothing under a limit that the reference nearly needs itself.
        let is_too_short = thresholds.is_users()
            && self.seed_limit < thresholds.trial_limit(claim.timed.cpu_seconds);
        let needs_whole_limit = slow.iter().filter_map(symptom).all(Symptom::needs_whole_limit);
        let seeds = if is_too_short || needs_whole_limit {
            Vec::new()
        } else {
            self.profile_runs(script, ledger)?
        };
        Ok(Verdict::Confirmed(Box::new(Confirmed {
            target: self.target.name().to_owned(),
            reference: self.reference.name().to_owned(),
            failing: if gives_up { Failing::GivesUp } else { Failing::Slow },
            answer: claim.timed.answer.clone(),
            verification,
            profile: SeedProfile::of(seeds.iter().map(|row| &row.timed), self.seed_limit),
            settings: self.settings,
            runs: Vec::new(),
            contradictions: contradictions(&claim, &seeds),
        })))
    }

    /// One solver is often slower than another, so a late answer counts only between versions, or
    /// for a user who compares the two.
    fn find_symptom(
        &self,
        row: &RunRow,
        claim: &RunRow,
        thresholds: Thresholds,
    ) -> Option<Symptom> {
        let are_versions = self.target.family() == self.reference.family()
            && self.target.executable() != self.reference.executable();
        let slower_limit = (are_versions || thresholds.source == Source::Comparison)
            .then(|| thresholds.slower_limit(claim.timed.cpu_seconds));

        Symptom::confirm(&row.timed, &claim.timed, thresholds.confirm_limit, slower_limit)
    }

    /// The reference's runs, up to the first that is not quick; the first of them if all are and
    /// agree.
    fn reference_runs(
        &self,
        script: &Script,
        quick: Duration,
        ledger: &Ledger<'_>,
    ) -> Result<Result<RunRow, Verdict>, OracleError> {
        let limit = quick.max(self.settings.confirm_limit / REFERENCE_SHARE);
        let question = Question::new(script, limit);
        let mut claim: Option<RunRow> = None;
        for number in 0..self.settings.runs.max(1) {
            let row = ledger.run(Step::Reference(number), self.reference, &question)?;
            if !is_quick(&row.timed, quick * REFERENCE_SHARE) {
                return Ok(Err(refuse(Reason::ReferenceNotQuick(row.timed.answer), vec![])));
            }
            let first = claim.get_or_insert_with(|| row.clone());
            if first.timed.answer != row.timed.answer {
                let found = Contradiction { claim: first.clone(), counterclaim: row, model: None };
                return Ok(Err(refuse(Reason::Contradicted, vec![found])));
            }
        }
        claim.map(Ok).ok_or(OracleError::Interrupted)
    }

    /// The target's runs at the confirm limit. Once one ends, none is begun any more.
    fn target_runs(
        &self,
        script: &Script,
        fails: &(dyn Fn(&RunRow) -> bool + Sync),
        ledger: &Ledger<'_>,
    ) -> Result<Vec<RunRow>, OracleError> {
        let question = Question::new(script, self.settings.confirm_limit);
        let ended = AtomicBool::new(false);
        let run = |number| -> Result<Option<RunRow>, OracleError> {
            if ended.load(Ordering::Relaxed) {
                return Ok(None);
            }
            let row = ledger.run(Step::Confirm(number), self.target, &question)?;
            if !fails(&row) {
                ended.store(true, Ordering::Relaxed);
            }
            Ok(Some(row))
        };
        let rows: Result<Vec<_>, _> =
            self.pool.install(|| parallel::try_map(0..self.settings.runs.max(1), run));
        Ok(rows?.into_iter().flatten().collect())
    }

    fn profile_runs(
        &self,
        script: &Script,
        ledger: &Ledger<'_>,
    ) -> Result<Vec<RunRow>, OracleError> {
        let limit = self.seed_limit;
        let run = |seed| {
            let question = Question { script, seed: Some(seed), limit, check_model: false };
            ledger.run(Step::Profile(seed), self.target, &question)
        };
        let seeds = if self.target.reacts_to_seed() { self.settings.seeds } else { 0 };
        self.pool.install(|| parallel::try_map(1..=seeds, run))
    }
}

fn refuse(reason: Reason, contradictions: Vec<Contradiction>) -> Verdict {
    Verdict::NotConfirmed(Box::new(NotConfirmed { reason, runs: Vec::new(), contradictions }))
}

/// The target's answers that contradict the verified one.
fn contradictions(claim: &RunRow, target: &[RunRow]) -> Vec<Contradiction> {
    let contrary = target
        .iter()
        .filter(|row| row.timed.answer.is_solved() && row.timed.answer != claim.timed.answer);
    contrary
        .map(|row| Contradiction { claim: claim.clone(), counterclaim: row.clone(), model: None })
        .collect()
}

#[cfg(test)]
mod tests;
