//! The runs of all solvers on one script, compared query by query.

use std::time::Duration;

use super::{Cell, Measure, Row, Subject, Verdict, list_options};
use crate::defects::oracle::all_commands::AllCommands;
use crate::defects::oracle::optima::{Optimum, list_other_optima};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::queries::{NO_QUERY, has_warm_up, listed};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::is_same_file;
use msf_solvers::solver::profile::Version;
use msf_support::text::add_clause;

/// What the detail of a cell begins with if the script has several queries.
pub(super) const QUERY: &str = "query ";

/// One solver on one script.
#[derive(Default)]
pub(super) struct Run {
    /// One for each query, or one for all. Never empty.
    pub(super) cells: Vec<Cell>,
    /// All its answers in words; `None` unless it has run several queries.
    listed: Option<String>,
    optima: Vec<Optimum>,
    /// How the script was changed for this solver.
    pub(super) notes: Vec<String>,
}

impl From<Cell> for Run {
    fn from(cell: Cell) -> Self {
        Run { cells: vec![cell], ..Run::default() }
    }
}

impl Run {
    pub(super) fn of(timed: &Timed, answers: &[Answer], limit: Duration) -> Self {
        if answers.is_empty() {
            return Cell::failed(format!("the script {NO_QUERY}")).into();
        }
        let cell =
            |answer: &Answer| Cell::of(&Timed { answer: answer.clone(), ..timed.clone() }, limit);
        let mut cells: Vec<Cell> = answers.iter().map(cell).collect();
        let end = cells
            .iter()
            .position(|cell| matches!(cell.verdict, Verdict::Slow | Verdict::Fails))
            .unwrap_or(cells.len());
        for cell in cells.iter_mut().skip(end + 1).filter(|cell| cell.verdict != Verdict::Answers) {
            (cell.verdict, cell.detail) = (Verdict::Unclear, "not reached".to_owned());
        }
        let has_several = answers.len() > 1 && !answers[0].is_refusal();
        Run { cells, listed: has_several.then(|| listed(answers)), ..Run::default() }
    }

    pub(super) fn of_all_commands(
        script: &Script,
        AllCommands { run: all, slow }: &AllCommands,
        limit: Duration,
    ) -> Self {
        let mut run = match slow.as_ref().and_then(|it| it.stopped.as_ref()) {
            Some(stopped) => Cell::of(stopped, limit).into(),
            None if script.queries().next().is_some() => Run::of(&all.timed, &all.answers(), limit),
            None => Cell::of_no_query(&all.timed, limit).into(),
        };
        if let Some(slow) = slow {
            for cell in &mut run.cells {
                cell.detail = match cell.verdict {
                    Verdict::Fails => format!("{} in {}", cell.detail, slow.text),
                    _ => format!("the slow command is {}", slow.text),
                };
            }
        }
        Run { optima: all.optima.clone(), ..run }
    }

    fn cell(&self, query: usize) -> &Cell {
        &self.cells[query.min(self.cells.len() - 1)]
    }

    /// The cell with all that a reader is told of it.
    fn at(&self, query: usize) -> Cell {
        let count = self.cells.len();
        let mut cell = self.cell(query).clone();
        if let Some(listed) = &self.listed {
            let what = if cell.detail.is_empty() { cell.result } else { &cell.detail };
            cell.detail =
                format!("{QUERY}{} of {count}: {what} (all answers: {listed})", query + 1);
        }
        self.notes.iter().for_each(|note| add_clause(&mut cell.detail, note));
        cell
    }

    /// Whether it is bad on a query that one of the `earlier` runs answers.
    fn has_lost_query(&self, earlier: &[&Run], measure: Measure) -> bool {
        let is_answered =
            |query| earlier.iter().any(|it| it.cell(query).verdict == Verdict::Answers);
        let is_bad = |query: usize| self.cells[query].verdict.is_bad(measure) == Some(true);

        (0..self.cells.len()).any(|query| is_bad(query) && is_answered(query))
    }

    /// The first query that it does not answer rightly, else the last.
    pub(super) fn summary(&self) -> Cell {
        self.at(self
            .cells
            .iter()
            .position(|cell| cell.verdict != Verdict::Answers)
            .unwrap_or(self.cells.len() - 1))
    }
}

/// Whether `late` is the same or a newer version of `early`. Only then is a failure a regression.
fn is_followed_by(early: &dyn Prover, late: &dyn Prover) -> bool {
    early.family() == late.family()
        && list_options(early.name()) == list_options(late.name())
        && Version::number_in(early.version()) <= Version::number_in(late.version())
}

impl Row {
    /// The row of the first query with a regression, else with a contradiction, a bad solver or no
    /// answer; else of the last. A warm-up that nobody decides does not count.
    pub(super) fn of(
        Subject { name, script, .. }: &Subject,
        runs: &[Run],
        provers: &[&dyn Prover],
        measure: Measure,
    ) -> Row {
        let has_loss = |late: usize| {
            let versions = (0..late).filter(|&early| is_followed_by(provers[early], provers[late]));
            let earlier: Vec<&Run> = versions.map(|early| &runs[early]).collect();
            runs[late].has_lost_query(&earlier, measure)
        };
        let losses: Vec<bool> = (0..runs.len()).map(has_loss).collect();
        let at = |query| {
            let cells = runs.iter().map(|run| run.at(query)).collect();
            Row::of_query(name, cells, provers, measure, &losses)
        };
        let count = runs.iter().map(|run| run.cells.len()).max().unwrap_or(1);
        let mut rows: Vec<Row> = (0..count).map(at).collect();
        let is_open = |cell: &Cell| matches!(cell.verdict, Verdict::GivesUp | Verdict::Unclear);
        if rows.len() > 1 && rows[0].cells.iter().all(is_open) && has_warm_up(script) {
            rows.remove(0);
        }

        // A solver that refuses the whole script points at no query.
        let is_unanswered =
            |(cell, run): (&Cell, &Run)| run.listed.is_some() && cell.verdict != Verdict::Answers;
        let signs: [&dyn Fn(&Row) -> bool; 5] = [
            &|row| row.regressed,
            &|row| row.contradiction.is_some(),
            &|row| {
                row.first_bad.is_some()
                    && row.cells.iter().any(|cell| cell.verdict == Verdict::Answers)
            },
            &|row| row.first_bad.is_some(),
            &|row| row.cells.iter().zip(runs).any(is_unanswered),
        ];
        let contradiction = rows.iter().find_map(|row| row.contradiction.clone());
        let telling =
            signs.iter().find_map(|sign| rows.iter().position(sign)).unwrap_or(rows.len() - 1);
        let mut row = Row { contradiction, ..rows.swap_remove(telling) };
        row.compare_optima(runs, provers);

        let answers = |run: &Run, query| run.cell(query).verdict == Verdict::Answers;
        let decided =
            Vec::from_iter((0..count).filter(|&it| runs.iter().any(|run| answers(run, it))));
        let is_ended = |cell: &Cell| !matches!(cell.verdict, Verdict::Slow | Verdict::Fails);
        let solves = |run: &Run| {
            !decided.is_empty()
                && decided.iter().all(|&it| answers(run, it))
                && run.cells.iter().all(is_ended)
        };
        row.solved = runs.iter().map(|run| row.contradiction.is_none() && solves(run)).collect();
        row
    }

    /// Two optima of one objective are a contradiction too.
    fn compare_optima(&mut self, runs: &[Run], provers: &[&dyn Prover]) {
        let mut pairs = (0..runs.len()).flat_map(|late| (0..late).map(move |early| [early, late]));
        let differing = pairs.find_map(|pair| {
            Some((pair, list_other_optima(&runs[pair[0]].optima, &runs[pair[1]].optima).next()?))
        });
        let Some((pair, optima)) = differing else { return };

        for (solver, optimum) in pair.into_iter().zip(optima) {
            let clause =
                format!("the optimum of {} is {}", optimum.objective, optimum.show_value());
            add_clause(&mut self.cells[solver].detail, &clause);
        }
        self.contradiction
            .get_or_insert_with(|| pair.map(|it| provers[it].name().to_owned()).into());
    }

    #[cfg(test)]
    pub(super) fn of_cells(
        name: &str,
        cells: Vec<Cell>,
        solvers: &[String],
        measure: Measure,
    ) -> Row {
        let named: Vec<_> = solvers
            .iter()
            .map(|solver| {
                crate::defects::oracle::scripted::Scripted::new(solver.clone().leak(), |_| {
                    Answer::Sat
                })
            })
            .collect();
        Row::of_query(
            name,
            cells,
            &named.iter().map(|it| it as &dyn Prover).collect::<Vec<_>>(),
            measure,
            &vec![false; solvers.len()],
        )
    }

    /// `losses` says which solvers have lost any query of the script. They are not good again.
    fn of_query(
        name: &str,
        cells: Vec<Cell>,
        provers: &[&dyn Prover],
        measure: Measure,
        losses: &[bool],
    ) -> Row {
        // Where it is decided who is wrong, nobody else contradicts anybody.
        let solved = |word: &str| {
            cells.iter().position(|cell| cell.result == word && cell.verdict == Verdict::Answers)
        };
        let contradiction = solved(Answer::Sat.name()).zip(solved(Answer::Unsat.name()));
        // Of two that contradict each other, one is wrong.
        let is_doubtful = |cell: &Cell| {
            measure == Measure::Answers
                && contradiction.is_some()
                && cell.verdict == Verdict::Answers
        };
        let is = |index: usize, bad: bool| {
            cells[index].verdict.is_bad(measure) == Some(bad) && !is_doubtful(&cells[index])
        };
        let follows = |early: usize, late: usize| is_followed_by(provers[early], provers[late]);
        let bad = (0..cells.len()).find(|&index| is(index, true));
        let good_after = |bad: usize| {
            (bad..cells.len())
                .find(|&index| is(index, false) && !losses[index] && follows(bad, index))
        };
        // A program cannot regress from itself, whatever its seed and options are.
        let precedes = |early: usize, late: usize| {
            let files = provers[early].executable().zip(provers[late].executable());
            follows(early, late) && !files.is_some_and(|(one, other)| is_same_file(one, other))
        };
        let regression = (0..cells.len()).find(|&late| {
            is(late, true) && (0..late).any(|early| is(early, false) && precedes(early, late))
        });
        let named = |index: usize| provers[index].name().to_owned();
        Row {
            name: name.to_owned(),
            solved: (0..cells.len()).map(|index| is(index, false)).collect(),
            first_bad: bad.map(named),
            first_good: bad.and_then(good_after).map(named),
            regressed: regression.is_some(),
            regressed_on: regression.map(named),
            contradiction: contradiction.map(|(one, other)| (named(one), named(other))),
            cells,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::oracle::scripted::Scripted;

    /// The first good version after the second, which is stuck on the first of two queries. Each
    /// of the others answers that one, and has this verdict on the second.
    fn find_first_good(
        first_solver: &'static str,
        [oldest, third, newest]: [Verdict; 3],
    ) -> Option<String> {
        let run = |verdicts: [Verdict; 2]| {
            let cell = |verdict| Cell { verdict, ..Cell::failed(String::new()) };
            Run { cells: verdicts.map(cell).into(), ..Run::default() }
        };
        let runs = [
            run([Verdict::Answers, oldest]),
            run([Verdict::Slow, Verdict::Unclear]),
            run([Verdict::Answers, third]),
            run([Verdict::Answers, newest]),
        ];

        let names = [first_solver, "z3@2", "z3@3", "z3@4"];
        let solvers = names.map(|it| Scripted::new(it, |_| Answer::Sat));
        let provers: Vec<&dyn Prover> = solvers.iter().map(|it| it as &dyn Prover).collect();
        let script = Script::read("(check-sat)(check-sat)");
        let subject = Subject { name: "a".to_owned(), script, assignment: None };

        Row::of(&subject, &runs, &provers, Measure::Time).first_good
    }

    #[test]
    fn a_version_that_has_lost_another_query_is_not_good_again() {
        for loss in [Verdict::Slow, Verdict::Fails] {
            let first_good = find_first_good("z3@1", [Verdict::Answers, loss, Verdict::Answers]);
            assert_eq!(first_good.as_deref(), Some("z3@4"));
        }
        assert_eq!(find_first_good("z3@1", [Verdict::Slow; 3]).as_deref(), Some("z3@3"));
    }

    #[test]
    fn a_query_that_only_another_solver_answers_is_not_lost() {
        let second_query = [Verdict::Answers, Verdict::Slow, Verdict::Slow];
        assert_eq!(find_first_good("cvc5@1", second_query).as_deref(), Some("z3@3"));
    }
}
