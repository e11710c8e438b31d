//! What a hunt came to, in numbers.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::seeds::Unusable;
use super::source::Case;
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::correctness::{Finding, FindingKind};
use crate::defects::oracle::testimony::{ModelCounts, Testimony};
use msf_smt::smtlib::dialect::Dialect;
use msf_support::number::counted;

/// How tables call the logic of a script that sets none.
pub(super) const NO_LOGIC: &str = "none given";

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Tally {
    /// Scripts that were made and asked about.
    #[serde(rename = "instances")]
    pub scripts: u64,
    /// The suspects among them, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub asked: BTreeMap<String, u64>,
    /// Of these, scripts whose assignment does not satisfy them: a fault of ours. Always 0.
    pub unsatisfied: u64,
    /// Seeds that gave no script, such as those without a fragment whose truth is known.
    pub barren_seeds: u64,
    /// Files among the seeds that are no scripts.
    pub unreadable_seeds: u64,
    /// Seeds of which the strategy makes nothing.
    pub unfit_seeds: u64,
    /// Why the first of these give nothing, a line each.
    pub left_out: Vec<String>,
    /// The solvers' last answers, by solver and answer.
    pub answers: BTreeMap<String, BTreeMap<String, u64>>,
    /// The models of each solver's `sat` answers, by who has checked them.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub models: BTreeMap<String, ModelCounts>,
    #[serde(default, skip_serializing_if = "num_traits::Zero::is_zero")]
    pub unchecked_optima: usize,
    /// Why the first unchecked models and optima are so, a line each.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unchecked_models: Vec<String>,
    /// Seeds by logic and by who takes their first script, options aside.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub logics: BTreeMap<String, BTreeMap<String, u64>>,
    /// What each solver refused last, in its own words, and how many scripts it refused.
    pub refusals: BTreeMap<String, Refusals>,
    /// Scripts on which enough solvers answered to judge: two, or one where the truth is known or
    /// nobody else is asked.
    pub judged: u64,
    /// Scripts that too few solvers took for that.
    pub refused: u64,
    /// CPU seconds of all solvers that were asked about scripts.
    pub solver_seconds: f64,
    /// CPU seconds of solvers that minimising took.
    pub minimising_seconds: f64,
    /// Findings by kind, repetitions among them.
    pub findings: BTreeMap<FindingKind, u64>,
    /// The same by who has them, and the kind: on how many scripts.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub accused: BTreeMap<String, BTreeMap<FindingKind, u64>>,
    /// Findings that the user's lists name as known, by the text that they are known by. They are
    /// no findings.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub known: BTreeMap<String, u64>,
    /// What seemed to be a defect under options of a script's own, and is none without them.
    pub excused: u64,
    /// Answers that contradict what a seed says of itself, a line each. They accuse nobody.
    pub against_status: Vec<String>,
    /// Scripts on which this program itself failed.
    pub internal_errors: Vec<InternalError>,
}

/// A script on which this program itself failed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct InternalError {
    pub seed: String,
    /// The script of that seed; 0 if it failed to make one.
    #[serde(rename = "instance")]
    pub script_number: u32,
    /// What the failure said, and where it was.
    pub message: String,
    pub script: String,
}

impl InternalError {
    /// A failure on a seed, before there was a script of it.
    pub(crate) fn on_seed(seed: String, message: String) -> Self {
        InternalError { seed, script_number: 0, message, script: String::new() }
    }

    pub(crate) fn on(case: &Case, message: String) -> Self {
        // This dialect spells everything.
        let script = case.script.to_text(Dialect::SmtLib26).unwrap_or_default();
        InternalError { seed: case.seed.clone(), script_number: case.number, message, script }
    }
}

impl Case {
    /// The answers that contradict what the seed says of itself, a line each.
    pub(crate) fn against_status(&self, testimonies: &[Testimony]) -> Vec<String> {
        let Some(status) = &self.status else { return Vec::new() };
        let differs =
            |each: &&Testimony| each.timed.answer.is_solved() && each.timed.answer.name() != status;
        let line = |each: &Testimony| {
            let answer = each.timed.answer.name();
            format!(
                "{} answers {answer} to {}, which says :status {status}",
                each.solver, self.seed
            )
        };
        testimonies.iter().filter(differs).map(line).collect()
    }
}

impl Tally {
    /// CPU time of solvers that was spent, minimising included.
    pub(crate) fn spent(&self) -> Duration {
        Duration::try_from_secs_f64(self.solver_seconds + self.minimising_seconds)
            .unwrap_or(Duration::MAX)
    }

    /// Adds what a check of one suspect has counted.
    pub(crate) fn add(&mut self, other: Tally) {
        fn sum<K: Ord>(counts: &mut BTreeMap<K, u64>, others: BTreeMap<K, u64>) {
            for (key, count) in others {
                *counts.entry(key).or_default() += count;
            }
        }
        fn sum_each<K: Ord>(counts: &mut BySolver<K>, others: BySolver<K>) {
            for (key, it) in others {
                sum(counts.entry(key).or_default(), it);
            }
        }
        type BySolver<K> = BTreeMap<String, BTreeMap<K, u64>>;

        self.scripts += other.scripts;
        self.judged += other.judged;
        self.refused += other.refused;
        self.excused += other.excused;
        self.solver_seconds += other.solver_seconds;
        self.minimising_seconds += other.minimising_seconds;

        sum(&mut self.asked, other.asked);
        sum(&mut self.findings, other.findings);
        sum_each(&mut self.answers, other.answers);
        sum_each(&mut self.logics, other.logics);
        sum_each(&mut self.accused, other.accused);

        for (solver, Refusals { count, words }) in other.refusals {
            let refusals = self.refusals.entry(solver).or_default();
            *refusals = Refusals { count: refusals.count + count, words };
        }
        for (solver, counts) in other.models {
            *self.models.entry(solver).or_default() += counts;
        }
        self.unchecked_optima += other.unchecked_optima;
        self.unchecked_models.extend(other.unchecked_models);
        self.unchecked_models.truncate(MOST_LISTED);

        self.against_status.extend(other.against_status);
        self.internal_errors.extend(other.internal_errors);
    }

    /// Why the first seeds that give nothing do not, a line each, and how many more there are.
    pub(crate) fn reasons(&self) -> String {
        let mut lines: Vec<String> =
            self.left_out.iter().map(|line| format!("  {line}\n")).collect();
        let all = self.unreadable_seeds + self.unfit_seeds;
        if let more @ 1.. = all.saturating_sub(self.left_out.len() as u64) {
            lines.push(format!("  and {more} more\n"));
        }
        lines.concat()
    }

    /// Such as "2 models could not be checked"; `None` if all were.
    pub(crate) fn describe_unchecked(&self) -> Option<String> {
        let models: usize = self.models.values().map(|it| it.unchecked).sum();
        let noun = if self.unchecked_optima > 0 { "result" } else { "model" };

        let count = models + self.unchecked_optima;
        (count > 0).then(|| format!("{} could not be checked", counted(count, noun)))
    }

    /// What is left of a budget.
    pub(crate) fn left_of(&self, budget: Option<Duration>) -> Option<Duration> {
        budget.map(|budget| budget.saturating_sub(self.spent()))
    }

    /// Counts a seed that gives nothing, and remembers why, if it is one of the first.
    pub(super) fn leave_out(&mut self, seed: &Unusable) {
        match seed {
            Unusable::Unreadable(_) => self.unreadable_seeds += 1,
            Unusable::Unfit(_) | Unusable::Oracle(_) => self.unfit_seeds += 1,
        }
        if self.left_out.len() < MOST_LISTED {
            self.left_out.push(seed.to_string());
        }
    }

    /// Counts a script that was asked about, whatever came of it.
    pub(super) fn note(&mut self, case: &Case) {
        self.scripts += 1;
        self.solver_seconds += case.seconds;
        self.unsatisfied += u64::from(!case.is_satisfied());
    }

    /// Counts a finding, of everybody who has it.
    pub(super) fn accuse(&mut self, finding: &Finding) {
        *self.findings.entry(finding.kind).or_default() += 1;
        for solver in &finding.solvers {
            *self.accused.entry(solver.clone()).or_default().entry(finding.kind).or_default() += 1;
        }
    }
}

/// What one solver refused.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Refusals {
    /// How many scripts.
    pub count: u64,
    /// What it said of the last of them.
    pub words: String,
}
