//! The matrix as it is printed: a table, and in words below it what changed where.

use std::fmt::Write as _;

use super::releases::Release;
use super::row::QUERY;
use super::{Cell, LeftOut, Matrix, Measure, Row, Verdict};
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::seed;
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, plain, plain_cell};
use msf_support::number::counted;

fn describe_first_bad(row: &Row) -> String {
    let bad = row.first_bad.as_deref().map_or("-".into(), plain_cell);
    match &row.regressed_on {
        Some(on) if row.first_bad.as_ref() == Some(on) => format!("{bad} (regression)"),
        Some(on) => format!("{bad} (regression: {})", plain_cell(on)),
        None => bad,
    }
}

impl Matrix {
    /// The table, in Markdown, and in words below it what changed where.
    pub(crate) fn markdown(&self) -> String {
        let mut out = String::new();
        // A string cannot fail to be written to.
        let _ = self.write(&mut out);
        out
    }

    /// A solver that is slow on some script, and one that answers it: the last of each.
    pub(crate) fn slow_and_quick(&self) -> Option<(&str, &str)> {
        self.rows.iter().find_map(|row| {
            let last = |verdict| {
                self.solvers.get(row.cells.iter().rposition(|cell| cell.verdict == verdict)?)
            };
            Some((last(Verdict::Slow)?.as_str(), last(Verdict::Answers)?.as_str()))
        })
    }

    fn write(&self, out: &mut String) -> std::fmt::Result {
        let mut table = Table::of(&self.rows).left("script", |row| plain_cell(&row.name));
        for (index, solver) in self.solvers.iter().enumerate() {
            table = table.right(&plain_cell(solver), |row| {
                row.cells.get(index).map_or(String::new(), |cell| self.cell(cell, row))
            });
        }
        let table = table.left("first bad", describe_first_bad).left("first good after", |row| {
            row.first_good.as_deref().map_or("-".into(), plain_cell)
        });
        writeln!(
            out,
            "{table}\nCPU seconds; `>` means no answer within {} s.",
            round_seconds(self.limit_seconds)
        )?;

        for row in &self.rows {
            if let Some(solver) = self.unstable_on(row) {
                let (name, solver) = (plain(&row.name), plain(&solver));
                writeln!(
                    out,
                    "{name} is unstable: {solver} answers it only with some random seeds. \
                     --perturb 10 counts them."
                )?;
            }
            if let Some((one, other)) = &row.contradiction {
                writeln!(
                    out,
                    "{}: {one} and {other} contradict each other, marked with `!`.",
                    plain(&row.name)
                )?;
            }
        }
        self.write_details(out)?;
        if self.measure == Measure::Time && self.rows.len() > 1 && self.solvers.len() > 1 {
            writeln!(out, "\n{}", self.describe_ranking())?;
        }
        self.write_releases(out)?;
        if !self.left_out.is_empty() {
            writeln!(out, "\nLeft out:\n")?;
        }
        for LeftOut { name, reason } in &self.left_out {
            writeln!(out, "- {}: {}", plain(name), plain(reason))?;
        }
        let noun = if self.unfinished == 1 { "script" } else { "scripts" };
        if self.unfinished > 0 {
            writeln!(out, "\nInterrupted: {} more {noun} did not finish.", self.unfinished)?;
        }
        if self.internal_errors > 0 {
            let runs = counted(self.internal_errors, "run");
            writeln!(
                out,
                "\n{runs} failed with an internal error in mulstringfuzz: please report it."
            )?;
        }
        Ok(())
    }

    /// A solver that is good with one random seed and bad with another.
    fn unstable_on(&self, row: &Row) -> Option<String> {
        let unseeded = |name: &str| {
            name.split(' ').filter(|it| seed::named_by(it).is_none()).collect::<Vec<_>>().join(" ")
        };
        let those = |is_bad| -> Vec<String> {
            let cells = row.cells.iter().zip(&self.solvers);
            cells
                .filter(|(cell, _)| cell.verdict.is_bad(self.measure) == Some(is_bad))
                .map(|it| unseeded(it.1))
                .collect()
        };
        let good = those(false);
        those(true).into_iter().find(|it| self.measure == Measure::Time && good.contains(it))
    }

    /// The reason of each error, crash and wrong answer, and which of several queries a row shows.
    fn write_details(&self, out: &mut String) -> std::fmt::Result {
        let mut gap = "\n";
        for row in &self.rows {
            for (Cell { detail, verdict, .. }, solver) in row.cells.iter().zip(&self.solvers) {
                if detail.starts_with(QUERY) || (!detail.is_empty() && *verdict != Verdict::GivesUp)
                {
                    writeln!(
                        out,
                        "{}- {}",
                        std::mem::take(&mut gap),
                        plain(&format!("{}, {solver}: {detail}", row.name))
                    )?;
                }
            }
        }
        Ok(())
    }

    /// How many defects each solver has, where there are several scripts to count.
    fn write_releases(&self, out: &mut String) -> std::fmt::Result {
        let kinds = self.kinds_of_defect();
        // The ranking says all about the times of different solvers.
        let has_columns = match self.measure {
            Measure::Time => self.has_releases(),
            Measure::Answers => self.solvers.len() > 1,
        };
        if self.rows.len() < 2 || !has_columns || kinds.is_empty() {
            return Ok(());
        }

        let releases = self.releases();
        let mut table = Table::of(&releases).left("solver", |it| plain_cell(&it.solver));
        for kind in &kinds {
            table = table.right(kind.heading(), |it| it.defects.get(kind).copied().unwrap_or(0));
        }
        let table = table
            .right("bad on", Release::total)
            .right("new", |it| it.new)
            .right("so far", |it| it.so_far);
        writeln!(
            out,
            "\n{table}\n\
             Bad on: scripts on which the solver fails. New: those on which no earlier version \
             fails. So far: those on which this or an earlier version fails."
        )
    }

    fn cell(&self, cell: &Cell, row: &Row) -> String {
        match cell.verdict {
            _ if cell.is_internal_error() => cell.result.to_owned(),
            Verdict::Slow if cell.result == Answer::MemoryOut.name() => {
                format!("memory, {:.2}", cell.seconds)
            }
            Verdict::Wrong => format!("wrong {} {:.2}", cell.result, cell.seconds),
            Verdict::Slow => format!("> {}", self.limit_seconds),
            Verdict::Answers if row.contradiction.is_some() => {
                format!("{}! {:.2}", cell.result, cell.seconds)
            }
            _ => format!("{} {:.2}", cell.result, cell.seconds),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cell(result: &'static str, seconds: f64, verdict: Verdict) -> Cell {
        Cell { result, detail: String::new(), seconds, verdict }
    }

    #[test]
    fn the_table_says_what_was_measured_and_what_contradicts() {
        let solvers = vec!["z3@1".to_owned(), "z3@2".to_owned(), "z3@3".to_owned()];
        let cells = vec![
            cell("unsat", 0.012, Verdict::Answers),
            cell("timeout", 5.01, Verdict::Slow),
            cell("sat", 0.25, Verdict::Answers),
        ];
        let left_out =
            vec![LeftOut { name: "bad".into(), reason: "bad.smt2:1:1: no command".into() }];
        let matrix = Matrix {
            measure: Measure::Time,
            limit_seconds: 5.0,
            rows: vec![Row::of_cells("007", cells, &solvers, Measure::Time)],
            solvers,
            left_out,
            unfinished: 2,
            internal_errors: 0,
        };
        insta::assert_snapshot!(matrix.markdown(), @r"
        | script | z3@1 | z3@2 | z3@3 | first bad | first good after |
        | --- | ---: | ---: | ---: | --- | --- |
        | 007 | unsat! 0.01 | > 5 | sat! 0.25 | z3@2 (regression) | z3@3 |

        CPU seconds; `>` means no answer within 5 s.
        007: z3@3 and z3@1 contradict each other, marked with `!`.

        Left out:

        - bad: bad.smt2:1:1: no command

        Interrupted: 2 more scripts did not finish.
        ");
    }

    #[test]
    fn solvers_are_ranked_and_options_are_no_releases() {
        let solvers = ["z3@1", "z3@2 flat=false", "cvc5@1"].map(str::to_owned).to_vec();
        let answer = |seconds| cell("sat", seconds, Verdict::Answers);
        let slow = || cell("timeout", 5.0, Verdict::Slow);
        let refusal = || cell("error", 0.0, Verdict::Unclear);

        let rows = [
            vec![answer(1.0), slow(), refusal()],
            vec![answer(1.0), answer(0.5), refusal()],
            vec![slow(), slow(), answer(0.1)],
        ];
        let rows = rows.map(|cells| Row::of_cells("a", cells, &solvers, Measure::Time)).to_vec();
        let matrix = Matrix {
            measure: Measure::Time,
            limit_seconds: 5.0,
            rows,
            solvers,
            left_out: Vec::new(),
            unfinished: 0,
            internal_errors: 0,
        };

        let text = matrix.markdown();
        assert!(!text.contains("regression") && !text.contains("so far"), "{text}");
        insta::assert_snapshot!(matrix.describe_ranking(), @r"
        | solver | solved | PAR-2 |
        | --- | ---: | ---: |
        | z3@1 | 2 | 12.0 s |
        | cvc5@1 | 1 | 20.1 s |
        | z3@2 flat=false | 1 | 20.5 s |

        PAR-2 sums the CPU times, with twice the limit if unsolved. The best pair, z3@1 and cvc5@1, solves 3 of 3.
        ");
    }

    #[test]
    fn several_scripts_are_counted_by_solver() {
        let solvers = vec!["z3@1".to_owned(), "z3@2".to_owned()];
        let wrong = || cell("unsat", 0.012, Verdict::Wrong);
        let rows = [vec![wrong(), wrong()], vec![cell("sat", 0.25, Verdict::Answers), wrong()]];
        let rows = ["001", "002"]
            .iter()
            .zip(rows)
            .map(|(name, cells)| Row::of_cells(name, cells, &solvers, Measure::Answers));
        let matrix = Matrix {
            measure: Measure::Answers,
            limit_seconds: 5.0,
            rows: rows.collect(),
            solvers,
            left_out: Vec::new(),
            unfinished: 0,
            internal_errors: 0,
        };
        insta::assert_snapshot!(matrix.markdown(), @r"
        | script | z3@1 | z3@2 | first bad | first good after |
        | --- | ---: | ---: | --- | --- |
        | 001 | wrong unsat 0.01 | wrong unsat 0.01 | z3@1 | - |
        | 002 | sat 0.25 | wrong unsat 0.01 | z3@2 (regression) | - |

        CPU seconds; `>` means no answer within 5 s.

        | solver | wrong | bad on | new | so far |
        | --- | ---: | ---: | ---: | ---: |
        | z3@1 | 1 | 1 | 1 | 1 |
        | z3@2 | 2 | 2 | 1 | 2 |

        Bad on: scripts on which the solver fails. New: those on which no earlier version fails. So far: those on which this or an earlier version fails.
        ");
    }
}
