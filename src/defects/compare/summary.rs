//! The result of a comparison. The fields of these types are the keys of `compare.json`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use serde::Serialize;

use super::check::Check;
use super::run::Run;
use super::verdict::{Outcome, Pair, Verdict};
use crate::defects::matrix::{LeftOut, Score};
use crate::defects::oracle::role::Role;
use crate::defects::oracle::verification::Trust;
use crate::defects::reports::Stopped;
use msf_support::order::Order;
use msf_support::text::add_clause;

#[derive(Debug, Serialize)]
pub(crate) struct Compared {
    /// The version of this program.
    program: &'static str,
    /// They cover the settled queries that both solvers accept.
    #[serde(flatten)]
    pub(crate) scores: Pair<Score>,
    pub(crate) limit_seconds: f64,
    pub(crate) counts: BTreeMap<Verdict, usize>,
    /// Why work is left, if any is.
    pub(crate) stopped: Option<Stopped>,
    /// Whether the rounds have come to their end. A query may be unsettled all the same.
    pub(crate) has_all_verdicts: bool,
    pub(crate) findings: Vec<Finding>,
    pub(crate) changes: Vec<Change>,
    pub(crate) options: Vec<OptionEffect>,
    pub(crate) left_out: Vec<LeftOut>,
    /// By verdict, and within one the largest ratio of times first.
    pub(crate) queries: Vec<Row>,
}

#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Row {
    /// Its place among the inputs, from 1. It stands for the name in texts for others.
    pub(crate) number: usize,
    pub(crate) name: String,
    pub(crate) path: String,
    pub(crate) digest: String,
    #[serde(flatten)]
    pub(crate) outcome: Outcome,
    /// Whether the target is worse or may be wrong. A hunt may clear it.
    pub(crate) regression: bool,
    /// Whether `--known` has the regression.
    pub(crate) known: bool,
    /// The number of the change that explains a loss.
    pub(crate) change: Option<usize>,
    pub(crate) cure: Option<Cure>,
    #[serde(skip)]
    pub(crate) file: PathBuf,
    /// The detail without the query's words, if it may have any.
    #[serde(skip)]
    pub(crate) public_detail: Option<String>,
}

/// An option with which the target does not lose a query.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Cure {
    pub(crate) option: String,
    pub(crate) run: Run,
}

/// A wrong answer or crash that the hunt has examined.
#[derive(Debug, Serialize)]
pub(crate) struct Finding {
    pub(crate) because: String,
    /// The path of its report in the comparison's folder.
    pub(crate) report: String,
}

/// One cause of losses.
#[derive(Debug, Serialize)]
pub(crate) struct Change {
    pub(crate) number: usize,
    /// A line of Markdown.
    pub(crate) cause: String,
    /// The function in which the target is stuck.
    pub(crate) function: Option<String>,
    /// Sentences of Markdown on the quantifiers and `check-sat`s of the first query.
    pub(crate) advice: Option<String>,
    pub(crate) queries: Vec<String>,
    /// The reduced script.
    pub(crate) example: String,
    /// The same without the user's words; empty if it needs them.
    #[serde(skip)]
    pub(crate) public_example: String,
    /// An option with which the target answers that script.
    pub(crate) option: Option<String>,
    /// Why it may be no defect.
    pub(crate) doubt: Option<&'static str>,
    /// The path of its report in the comparison's folder.
    pub(crate) report: String,
}

/// The target with an option, compared with the target as it is.
#[derive(Debug, Serialize)]
pub(crate) struct OptionEffect {
    pub(crate) option: String,
    /// The lost and slower queries on which it is as good as the reference.
    pub(crate) restored: usize,
    /// The verdicts of all other queries.
    pub(crate) others: BTreeMap<Verdict, usize>,
}

impl Row {
    /// A cure gives the reference's answers. That verifies them if the solvers `are_independent`.
    pub(crate) fn add_cure(&mut self, cure: Cure, are_independent: bool) {
        if are_independent
            && let Some(check) = &mut self.outcome.check
            && (check.solver, check.result) == (Role::Reference, Trust::Unverified)
        {
            check.result = Trust::Verified;
            check.reason = format!("the target agrees with the reference under {}", cure.option);
        }
        self.cure = Some(cure);
    }

    /// The runs, if they count for the scores.
    pub(crate) fn scored_runs(&self) -> Option<&Pair<Run>> {
        let counts = !matches!(self.outcome.verdict, Verdict::Refused | Verdict::Unsettled);
        self.outcome.runs.as_ref().filter(|_| counts)
    }

    /// Notes why its regression fails no check.
    pub(crate) fn excuse(&mut self, why: &str) {
        self.known = true;
        add_clause(&mut self.outcome.detail, why);
    }

    /// Notes that a model proves one of two opposite answers wrong.
    pub(crate) fn refute(&mut self, solver: Role, name: &str) {
        if self.outcome.verdict == Verdict::Opposite {
            self.outcome.apply_check(Check::refuting(solver, name));
            self.regression = self.outcome.is_regression();
        }
    }

    /// Each solver's time, if it has solved the query.
    pub(crate) fn solving_seconds(&self) -> Option<Pair<Option<f64>>> {
        let runs = self.scored_runs()?;
        let seconds = |role: Role| {
            let own = runs.get(role);
            let has_solved = own.solves_as_much_as(runs.get(role.other()));
            (has_solved && !self.outcome.distrusts(role)).then(|| own.seconds())
        };
        Some(Pair { target: seconds(Role::Target), reference: seconds(Role::Reference) })
    }

    /// What the verdict and the runs do not say, but for the notes. The check of a loss is only
    /// news if it fails.
    pub(crate) fn describe(&self) -> String {
        self.add_checks(&self.outcome.detail)
    }

    /// The same for others.
    pub(super) fn describe_in_public(&self) -> String {
        self.add_checks(self.public_detail.as_ref().unwrap_or(&self.outcome.detail))
    }

    fn add_checks(&self, detail: &str) -> String {
        let Outcome { verdict, check, wrong, .. } = &self.outcome;
        let is_news = |it: &&Check| match it.result {
            Trust::Refuted => wrong.get(it.solver).is_none(),
            Trust::Verified => verdict.is_gain(),
            _ => true,
        };

        let of_check = check.as_ref().filter(is_news).map(|it| &it.reason);
        let reasons = of_check.into_iter().chain(wrong.both().into_iter().flatten());
        let parts = [detail].into_iter().chain(reasons.map(String::as_str));
        parts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join("; ")
    }

    /// How texts for others call it.
    pub(crate) fn name_in_public(&self) -> String {
        format!("query {}", self.number)
    }

    /// How far the two times are apart. The clock does not resolve less than 10 ms.
    fn spread(&self) -> f64 {
        let ratio = |it: &Pair<Run>| (it.target.seconds() + 0.01) / (it.reference.seconds() + 0.01);
        self.outcome.runs.as_ref().map_or(0.0, |runs| ratio(runs).ln().abs())
    }
}

fn score(solvers: Pair<&str>, queries: &[Row], limit_seconds: f64) -> Pair<Score> {
    let times: Vec<_> = queries.iter().filter_map(Row::solving_seconds).collect();
    let of = |role| {
        let own: Vec<Option<f64>> = times.iter().map(|it| *it.get(role)).collect();
        Score::of(solvers.get(role), &own, limit_seconds)
    };
    Pair { target: of(Role::Target), reference: of(Role::Reference) }
}

impl Compared {
    /// Call this when an answer has been refuted.
    pub(crate) fn score_again(&mut self) {
        self.scores = score(self.scores.map(|it| &*it.solver), &self.queries, self.limit_seconds);
    }

    pub(crate) fn new(
        solvers: Pair<&str>,
        limit: Duration,
        mut queries: Vec<Row>,
        left_out: Vec<LeftOut>,
    ) -> Self {
        queries.order_by(|one, other| {
            let by_verdict = one.outcome.verdict.cmp(&other.outcome.verdict);
            by_verdict.then(other.spread().total_cmp(&one.spread()))
        });

        let limit_seconds = limit.as_secs_f64();
        Compared {
            program: env!("CARGO_PKG_VERSION"),
            scores: score(solvers, &queries, limit_seconds),
            limit_seconds,
            counts: count_verdicts(queries.iter()),
            stopped: None,
            has_all_verdicts: false,
            findings: Vec::new(),
            changes: Vec::new(),
            options: Vec::new(),
            left_out,
            queries,
        }
    }

    pub(crate) fn count(&self, verdict: Verdict) -> usize {
        self.counts.get(&verdict).copied().unwrap_or_default()
    }

    /// Each note with the queries that have it, the most common first.
    pub(crate) fn group_notes(&self) -> Vec<(&str, Vec<&Row>)> {
        let mut groups = BTreeMap::<&str, Vec<&Row>>::new();
        for row in &self.queries {
            row.outcome.notes.iter().for_each(|note| groups.entry(note).or_default().push(row));
        }

        let mut groups = Vec::from_iter(groups);
        groups.order_by_key(|(_, rows)| Reverse(rows.len()));
        groups
    }

    pub(crate) fn new_regressions(&self) -> impl Iterator<Item = &Row> {
        self.queries.iter().filter(|row| row.regression && !row.known)
    }

    /// `with_option` has the target with that option in the place of the target, and the target in
    /// the place of the reference.
    pub(crate) fn set_effect(&mut self, option: &str, with_option: &Compared) {
        let losses = self.queries.iter().filter(|row| row.outcome.verdict.is_loss());
        let references: BTreeMap<&str, &Run> =
            losses.filter_map(|row| Some((&*row.name, &row.scored_runs()?.reference))).collect();
        let is_restored = |row: &&Row| {
            let runs = row.scored_runs().zip(references.get(&*row.name));
            row.outcome.verdict.is_gain()
                && runs.is_some_and(|(Pair { target, .. }, reference)| {
                    target.solves_as_much_as(reference) && !target.is_slower_than(reference)
                })
        };
        let (restored, others): (Vec<&Row>, Vec<&Row>) =
            with_option.queries.iter().partition(is_restored);

        self.options.retain(|it| it.option != option);
        self.options.push(OptionEffect {
            option: option.to_owned(),
            restored: restored.len(),
            others: count_verdicts(others.into_iter()),
        });
    }

    pub(crate) fn name_losses(&self) -> BTreeSet<String> {
        let losses = self.queries.iter().filter(|it| it.outcome.verdict.is_loss());
        losses.map(|it| it.name.clone()).collect()
    }

    /// Whether each of these queries has a verdict.
    pub(crate) fn has_settled(&self, names: &BTreeSet<String>) -> bool {
        let mut named = self.queries.iter().filter(|it| names.contains(&it.name));
        named.all(|it| it.outcome.verdict != Verdict::Unsettled)
    }
}

fn count_verdicts<'a>(rows: impl Iterator<Item = &'a Row>) -> BTreeMap<Verdict, usize> {
    let mut counts = BTreeMap::from(Verdict::ALL.map(|verdict| (verdict, 0)));
    for row in rows {
        *counts.entry(row.outcome.verdict).or_default() += 1;
    }
    counts
}
