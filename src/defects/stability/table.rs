//! The stability of scripts as it is printed.

use std::fmt::Write;

use super::{Run, Stabilities, Stability, Verdict};
use crate::defects::matrix::LeftOut;
use crate::defects::oracle::forms::Change;
use msf_solvers::solver::answer::Answer;
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, plain, plain_cell};

impl Stabilities {
    pub(crate) fn markdown(&self) -> String {
        let mut table = Table::of(&self.rows)
            .left("script", |row| plain_cell(&row.name))
            .left("solver", |row| plain_cell(&row.solver))
            .right("as it is", |row| row.runs[0].cell());
        for (heading, change) in ["seeds", "renamings", "orders"].into_iter().zip(Change::ALL) {
            table = table.right(heading, |row| match row.count(change) {
                (_, 0) => "-".to_owned(),
                (answered, all) => format!("{answered} of {all}"),
            });
        }
        let table = table
            .right("quickest", |row| row.extremes().map_or("-".to_owned(), |[run, _]| run.cell()))
            .right("slowest", |row| row.extremes().map_or("-".to_owned(), |[_, run]| run.cell()))
            .left("verdict", |row| row.verdict.words());

        let mut out = format!(
            "{table}\nThe counts are of forms that are answered within {} s. Times are CPU \
             seconds.\n",
            round_seconds(self.limit_seconds)
        );
        let remarks = self.rows.iter().flat_map(|row| {
            row.remarks()
                .into_iter()
                .map(|remark| format!("{}, {}: {remark}", row.name, row.solver))
        });
        let left_out = self
            .left_out
            .iter()
            .map(|LeftOut { name, reason }| format!("{name} is left out: {reason}"));
        for (number, line) in remarks.chain(left_out).enumerate() {
            let _ = writeln!(out, "{}- {}", if number == 0 { "\n" } else { "" }, plain(&line));
        }
        if self.interrupted {
            out.push_str("\nInterrupted: the table has only the rows that were finished.\n");
        }
        out
    }
}

impl Stability {
    fn remarks(&self) -> Vec<String> {
        let first = |is_it: fn(&Run) -> bool| self.runs.iter().find(|run| is_it(run));
        let mut remarks = Vec::new();
        if self.verdict == Verdict::NearTheLimit {
            remarks.push("no answer comes within half of the limit, so raise --limit".to_owned());
        }
        remarks.extend(self.contradiction.clone());
        if let Some(run) = first(|run| matches!(run.answer, Answer::Crash(_))) {
            remarks.push(format!("{} ends in a {}", run.form, run.answer));
        }
        if let Some(run) = first(|run| run.answered.is_none()) {
            remarks.push(format!("{} is not counted: {}", run.form, run.answer));
        }
        let most = self.runs.iter().map(|run| run.decided_queries).max().unwrap_or(0);
        if (1..self.queries).contains(&most) {
            remarks
                .push(format!("no form decides more than {most} of the {} queries", self.queries));
        }
        remarks
    }
}

impl Run {
    fn cell(&self) -> String {
        format!("{} {:.2}", self.answer.name(), self.seconds)
    }
}

impl Verdict {
    fn words(self) -> &'static str {
        match self {
            Verdict::Wrong => "wrong",
            Verdict::Stable => "stable",
            Verdict::Unstable => "unstable",
            Verdict::NearTheLimit => "near the limit",
            Verdict::AlwaysSlow => "always slow",
            Verdict::NeverAnswers => "never answers",
            Verdict::Unclear => "unclear",
        }
    }
}
