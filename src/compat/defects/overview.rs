//! The released list of defects, which has no causes.

use std::fmt::{self, Write};

use serde::Serialize;

pub use super::dropped::{Dropped, Reason};
use super::report::{Defect, Like};
use crate::defects::reports::List;
use crate::defects::reports::expenses::Expense;
use crate::defects::reports::list::write_ending;
pub use crate::defects::reports::{Conditions, Stopped};
use crate::smt::smtlib::printer::assertions_in_brief;
use crate::support::markdown::{Table, cell, code};

/// The result of a triage: `triage.json`.
#[derive(Debug, Default, Serialize)]
pub struct Triage {
    /// How many instances there were.
    pub instances: usize,
    /// The distinct defects, the worst first.
    pub defects: Vec<Defect>,
    /// The instances that are in none of them.
    pub dropped: Vec<Dropped>,
    /// Why it was stopped before its end, if it was.
    pub stopped: Option<Stopped>,
    /// What all of it was found out with.
    pub conditions: Option<Conditions>,
    /// CPU seconds of solvers that it took.
    pub solver_seconds: f64,
    /// How many of the defects are as an earlier triage left them.
    pub taken_over: usize,
    /// What solvers took, and what for.
    pub spent: Vec<Expense>,
}

impl From<List> for Triage {
    fn from(list: List) -> Self {
        let List {
            instances,
            defects,
            dropped,
            stopped,
            conditions,
            solver_seconds,
            taken_over,
            spent,
            ..
        } = list;
        let (defects, conditions) =
            (defects.into_iter().map(Defect::from).collect(), Some(conditions));
        Triage {
            instances,
            defects,
            dropped: dropped.into_iter().map(Dropped::from_engine).collect(),
            stopped,
            conditions,
            solver_seconds,
            taken_over,
            spent,
        }
    }
}

impl Triage {
    /// How many distinct defects are confirmed, by this triage or by the runs that found them.
    pub fn confirmed(&self) -> usize {
        self.defects.iter().filter(|defect| defect.is_confirmed()).count()
    }

    /// How many of those are not probably the same as another of them.
    pub fn unlike(&self) -> usize {
        let is_confirmed = |number: usize| {
            self.defects.iter().any(|other| other.number == number && other.is_confirmed())
        };
        let is_like = |like: &Like| is_confirmed(like.number);
        self.defects
            .iter()
            .filter(|defect| defect.is_confirmed() && !defect.like.as_ref().is_some_and(is_like))
            .count()
    }

    /// How many instances are confirmed by the runs that found them, but were not tried here: which
    /// defects they are is not known.
    pub fn confirmed_untried(&self) -> usize {
        let is_one = |dropped: &&Dropped| {
            dropped.confirmed_by_run && matches!(dropped.reason, Reason::NotTried(_))
        };
        self.dropped.iter().filter(is_one).count()
    }

    /// The list: `triage.md`.
    pub fn markdown(&self) -> String {
        let mut out = String::new();
        // A string cannot fail to be written to.
        let _ = self.write(&mut out);
        out
    }

    fn write(&self, out: &mut String) -> fmt::Result {
        writeln!(out, "# {}\n", self.heading())?;
        if !self.defects.is_empty() {
            write!(out, "{}", table(&self.defects))?;
        }
        if self.defects.iter().any(|defect| defect.severity.members > 1) {
            writeln!(
                out,
                "\n\
                 The instances of one defect are equal up to names and literals when reduced, or \
                 its pattern explains them."
            )?;
        }
        for Defect { number, like, .. } in &self.defects {
            if let Some(Like { number: other, because }) = like {
                writeln!(out, "\n{number:03} is probably the same as {other:03} ({because}).")?;
            }
        }
        let dropped: Vec<_> = self.dropped.iter().map(Dropped::to_engine).collect();
        write_ending(out, self.taken_over, &dropped, &self.spent, self.stopped)
    }

    /// `2 distinct defects in 3 instances: 1 confirmed, 1 probably the same as an earlier one`.
    fn heading(&self) -> String {
        let plural = |count: usize, noun: &str| match count {
            0 => format!("no {noun}"),
            1 => format!("1 {noun}"),
            _ => format!("{count} {noun}s"),
        };
        let confirmed = self.defects.iter().filter(|defect| defect.confirmed.is_some()).count();
        let by_runs = self.confirmed() - confirmed;
        let like = self.defects.iter().filter(|defect| defect.like.is_some()).count();
        let mut told = format!(
            "{} in {}",
            plural(self.defects.len(), "distinct defect"),
            plural(self.instances, "instance")
        );
        if !self.defects.is_empty() {
            let confirmed = if confirmed == 0 { "none".to_owned() } else { confirmed.to_string() };
            let _ = write!(told, ": {confirmed} confirmed");
        }
        if by_runs > 0 {
            let _ = write!(told, ", {by_runs} confirmed only by the run");
        }
        if like > 0 {
            let _ = write!(told, ", {like} probably the same as an earlier one");
        }
        if self.stopped.is_some() {
            told += " (not finished)";
        }
        told[..1].to_uppercase() + &told[1..]
    }
}

fn table(defects: &[Defect]) -> Table<&Defect> {
    Table::of(defects)
        .right("defect", |it| format!("{:03}", it.number))
        .left("class", Defect::label)
        .right("times slower", |it| match it.severity.ratio {
            ratio if ratio > 0.0 => format!("> {ratio:.0}"),
            _ => "-".to_owned(),
        })
        .right("complexity", |it| it.severity.complexity)
        .right("bytes", |it| it.instance.len())
        .right("instances", |it| it.severity.members)
        .left("probably", |it| {
            it.like.as_ref().map_or("-".into(), |it| format!("{:03}", it.number))
        })
        .left("assertions", |it| code(&cell(&assertions_in_brief(&it.instance))))
}

#[cfg(test)]
mod tests {
    use super::super::report::tests::untried;
    use super::*;

    #[test]
    fn a_triage_that_was_stopped_says_so_and_how_to_go_on() {
        let not_tried = |name: &str| Dropped {
            instance: name.into(),
            reason: Reason::NotTried(Stopped::Budget),
            confirmed_by_run: false,
        };
        let unfit = Dropped {
            instance: "c".into(),
            reason: Reason::SameAs("b".into()),
            confirmed_by_run: false,
        };
        let like = Like { number: 1, because: "the same operators: `str.substr`".into() };
        let triage = Triage {
            instances: 6,
            defects: vec![
                Defect { confirmed_by_run: true, ..untried(1, "a") },
                Defect { like: Some(like), ..untried(2, "b") },
            ],
            dropped: vec![
                not_tried("d"),
                unfit,
                not_tried("e"),
                Dropped { confirmed_by_run: true, ..not_tried("f") },
            ],
            stopped: Some(Stopped::Budget),
            taken_over: 1,
            ..Triage::default()
        };
        assert_eq!((triage.confirmed(), triage.unlike()), (1, 1));
        insta::assert_snapshot!(triage.markdown(), @r"
        # 2 distinct defects in 6 instances: none confirmed, 1 confirmed only by the run, 1 probably the same as an earlier one (not finished)

        | defect | class | times slower | complexity | bytes | instances | probably | assertions |
        | ---: | --- | ---: | ---: | ---: | ---: | --- | --- |
        | 001 | by the run | - | 3 | 14 | 1 | - | `(assert true)` |
        | 002 | not tried | - | 3 | 14 | 1 | 001 | `(assert true)` |

        002 is probably the same as 001 (the same operators: `str.substr`).

        1 defect is unchanged from an earlier triage.

        Not listed above:

        - c: the same as b
        - f: confirmed by the run, but here not tried: the budget was used up
        - 2 more without a result: the budget was used up

        The budget is used up. A triage of the same inputs into this folder continues, and partial reductions are saved.
        ");
        let json = serde_json::to_value(&triage).expect("JSON");
        assert_eq!(json["dropped"][0]["reason"], "not tried: the budget was used up");
        assert_eq!(
            (json["stopped"].as_str(), json["defects"][1]["like"]["number"].as_u64()),
            (Some("budget"), Some(1))
        );
    }

    #[test]
    fn counts_and_nouns_agree() {
        let one = |name: &str| Dropped {
            instance: name.into(),
            reason: Reason::NotTried(Stopped::Interrupted),
            confirmed_by_run: false,
        };
        let triage = Triage { instances: 2, dropped: vec![one("a")], ..Triage::default() };
        assert!(
            triage.markdown().contains("\n- 1 more without a result: the triage was interrupted\n")
        );
        assert_eq!(triage.heading(), "No distinct defect in 2 instances");
        let triage = Triage { instances: 1, defects: vec![untried(1, "a")], ..Triage::default() };
        assert_eq!(triage.heading(), "1 distinct defect in 1 instance: none confirmed");
    }
}
