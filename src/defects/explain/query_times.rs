//! The time of each query of an incremental script, by the moments at which its answers arrive.

use std::sync::mpsc::channel;
use std::time::Instant;

use serde::{Deserialize, Serialize};

use super::advice::{Query, Trial};
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::thresholds::STAYS_SLOWER_FACTOR;
use crate::defects::oracle::queries::alone;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::RunOptions;
use msf_solvers::solver::process::Limits;
use msf_support::markdown::Table;
use msf_support::order::Order;

/// Shorter times are noise.
const LEAST_SECONDS: f64 = 0.005;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct QueryTimes {
    /// The script's number of queries.
    count: usize,
    /// Each that was begun has its share of the run's CPU seconds, with the commands before it.
    seconds: Vec<f64>,
    /// Whether the run ended before the answer to the last of those.
    is_cut: bool,
    /// The target's run on the slowest query by itself.
    alone: Option<Trial>,
}

impl QueryTimes {
    /// `None` unless the script has several queries, and they take time.
    pub(super) fn of(query: &Query<'_>) -> Result<Option<Self>, OracleError> {
        let &Query { script, target, timing_limit, meter, judge, .. } = query;
        let count = script.queries().count();
        if count < 2 || !query.takes_time()? {
            return Ok(None);
        }

        let text = text_for(script, target.solver()).unwrap_or_default();
        let (sender, arrivals) = channel();
        let options =
            RunOptions { incremental: true, arrivals: Some(sender), ..RunOptions::default() };
        let limits = Limits::cpu(timing_limit.as_secs_f64());

        let began = Instant::now();
        let (answer, run) = target.solver().solve_with(&text, &limits, judge.interrupt, options)?;
        let ended = Instant::now();
        meter.charge(run.cpu_seconds);
        if answer == Answer::Interrupted {
            return Err(OracleError::Interrupted);
        } else if answer.is_refusal() {
            return Ok(None);
        }

        let mut moments = vec![began];
        moments.extend(list_answers(arrivals.try_iter()).into_iter().take(count));
        let is_cut = moments.len() <= count;
        moments.extend(is_cut.then_some(ended));

        let share = |[from, to]: &[Instant; 2]| (*to - *from).div_duration_f64(ended - began);
        let seconds = moments.array_windows().map(|it| run.cpu_seconds * share(it)).collect();
        let mut times = QueryTimes { count, seconds, is_cut, alone: None };
        if let Some(slowest) = times.find_dominant() {
            times.alone = query.try_change(&alone(script, slowest))?;
        }
        Ok(Some(times))
    }

    fn list_slowest(&self) -> Vec<usize> {
        let mut queries = Vec::from_iter(0..self.seconds.len());
        queries.order_by(|&one, &other| self.seconds[other].total_cmp(&self.seconds[one]));
        queries
    }

    /// The query that takes half of the time or more.
    fn find_dominant(&self) -> Option<usize> {
        let slowest = *self.list_slowest().first()?;
        (2.0 * self.seconds[slowest] >= self.seconds.iter().sum()).then_some(slowest)
    }

    /// The first query also has the solver's start, which the medians leave out.
    fn describe_trend(&self) -> Option<String> {
        let answered = &self.seconds[..self.seconds.len() - usize::from(self.is_cut)];
        let third = Some(answered.len() / 3).filter(|&it| it >= 3)?;

        let [first, last] = [&answered[..third], &answered[answered.len() - third..]].map(|part| {
            let mut sorted = part.to_vec();
            sorted.order_by(f64::total_cmp);
            sorted[third / 2]
        });
        Some(if last >= STAYS_SLOWER_FACTOR * first.max(LEAST_SECONDS) {
            format!(" Later queries get slower, from {first:.3} s to {last:.3} s each.")
        } else {
            " Later queries do not get slower.".to_owned()
        })
    }

    /// Sentences of Markdown.
    pub(super) fn describe(&self) -> String {
        let QueryTimes { count, seconds, is_cut, alone } = self;
        let sum: f64 = seconds.iter().sum();
        let trend = self.describe_trend().unwrap_or_default();

        let Some(slowest) = self.find_dominant() else {
            let most = seconds.iter().copied().fold(0.0, f64::max);
            let which = if *is_cut {
                format!("The first {} of {count}", seconds.len())
            } else {
                format!("The {count}")
            };
            let rest = if *is_cut { " The limit ended the run there." } else { "" };
            return format!(
                "{which} queries are slow only together: they take {sum:.2} s, and none over \
                 {most:.2} s.{rest}{trend}"
            );
        };
        let alone = alone.as_ref().map_or_default(|it| {
            format!(" It is {} alone: {it}.", if it.helps { "quick" } else { "no better" })
        });
        format!("Query {} of {count} takes {} s.{alone}{trend}", slowest + 1, self.show(slowest))
    }

    fn show(&self, query: usize) -> String {
        let is_open = self.is_cut && query + 1 == self.seconds.len();
        format!("{}{:.2}", if is_open { "over " } else { "" }, self.seconds[query])
    }

    pub(super) fn markdown(&self) -> String {
        let mut listed = self.list_slowest();
        listed.truncate(MOST_LISTED);
        listed.sort_unstable();

        let table =
            Table::of(listed).right("query", |it| it + 1).right("CPU seconds", |it| self.show(it));
        format!("## Queries\n\n{}\n\n{table}", self.describe())
    }
}

/// The moments at which the lines with answers were complete.
fn list_answers(pieces: impl Iterator<Item = (Instant, Vec<u8>)>) -> Vec<Instant> {
    let mut moments = Vec::new();
    let mut line = String::new();

    for (moment, bytes) in pieces {
        for part in String::from_utf8_lossy(&bytes).split_inclusive('\n') {
            line += part;
            if part.ends_with('\n') {
                moments.extend(Answer::said(line.trim()).map(|_| moment));
                line.clear();
            }
        }
    }
    moments
}

#[cfg(test)]
mod tests {
    use super::*;

    fn describe(seconds: impl IntoIterator<Item = f64>, is_cut: bool) -> String {
        QueryTimes { count: 12, seconds: Vec::from_iter(seconds), is_cut, alone: None }.describe()
    }

    #[test]
    fn the_time_is_in_one_query_or_in_their_sum() {
        insta::assert_snapshot!(describe([0.1, 0.9], true), @"Query 2 of 12 takes over 0.90 s.");
        insta::assert_snapshot!(describe([0.1; 12], false), @"The 12 queries are slow only together: they take 1.20 s, and none over 0.10 s. Later queries do not get slower.");
        insta::assert_snapshot!(describe([0.1; 3], true), @"The first 3 of 12 queries are slow only together: they take 0.30 s, and none over 0.10 s. The limit ended the run there.");

        let rising = describe((1..=12).map(f64::from), false);
        assert!(rising.ends_with("get slower, from 3.000 s to 11.000 s each."), "{rising}");
    }
}
