//! A comparison as Markdown: one screen for a terminal, and the same with lists for a pull request.

use std::fmt::{self, Write};

use super::summary::{Change, Compared, Cure, OptionEffect, Row};
use super::verdict::{Pair, Verdict};
use crate::defects::oracle::verification::Trust;
use crate::defects::reports::Stopped;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_support::markdown::{Table, cell, code, plain, plain_cell};
use msf_support::number::counted;
use msf_support::text::shortened;

/// Rows of each list on the screen.
const MOST_ON_SCREEN: usize = 5;
/// Rows of each list in `compare.md`. A comment on GitHub has at most 65,536 characters.
const MOST_IN_FILE: usize = 25;
/// Characters of an example in a table.
const MOST_OF_EXAMPLE: usize = 90;
/// Characters of a message in a table.
const MOST_OF_MESSAGE: usize = 240;

fn count_queries(count: usize) -> String {
    format!("{count} {}", if count == 1 { "query" } else { "queries" })
}

fn as_code_cell(text: &str, most: usize) -> String {
    if text.is_empty() { String::new() } else { code(&cell(&shortened(text, most))) }
}

impl Compared {
    pub(crate) fn title(&self) -> String {
        let [target, reference] = self.scores.both().map(|it| &it.solver);
        format!("{target} against {reference} on {}", count_queries(self.queries.len()))
    }

    /// The verdicts of the table of counts. The rare ones are there only if they occur.
    pub(crate) fn shown_verdicts(&self) -> impl Iterator<Item = Verdict> {
        let is_rare = |it: Verdict| it.is_suspect() || it == Verdict::Unsettled;
        Verdict::ALL.into_iter().filter(move |&it| !is_rare(it) || self.count(it) > 0)
    }

    /// Sentences of Markdown on what the counts and scores cover.
    pub(crate) fn remarks(&self) -> Vec<String> {
        let scored = self.queries.iter().filter_map(Row::scored_runs).count();
        let mut remarks = vec![format!(
            "The scores cover {}, without the refused and unsettled ones. PAR-2 sums their CPU \
             times, with twice the limit of {} s if unsolved.",
            count_queries(scored),
            self.limit_seconds
        )];

        if self.count(Verdict::Unsettled) > 0 {
            remarks.push(self.describe_unsettled());
        }
        remarks.extend(self.describe_unsolved());
        remarks.extend(self.describe_unverified_wins());
        if let Some(first) = self.left_out.first() {
            let files = counted(self.left_out.len(), "script");
            let reason = first.reason.lines().next().unwrap_or_default();
            remarks.push(format!("Skipped: {files}. The first reason: {}.", code(reason)));
        }
        remarks
    }

    fn describe_unsolved(&self) -> Option<String> {
        let same = self.queries.iter().filter(|row| row.outcome.verdict == Verdict::Same);
        let is_unsolved = |it: &Pair<Option<f64>>| it.target.or(it.reference).is_none();
        let unsolved = same.filter_map(Row::solving_seconds).filter(is_unsolved).count();

        (unsolved > 0).then(|| {
            format!("The same only because neither solver answers: {}.", count_queries(unsolved))
        })
    }

    fn describe_unverified_wins(&self) -> Option<String> {
        let wins = self.queries.iter().filter(|row| row.outcome.verdict == Verdict::Won);
        let checks = wins.filter_map(|row| row.outcome.check.as_ref());
        let unverified = checks.filter(|it| it.result != Trust::Verified).count();

        (unverified > 0).then(|| {
            let wins = self.count(Verdict::Won);
            format!("Wins that no check confirms: {unverified} of {wins}. They may be wrong.")
        })
    }

    fn describe_unsettled(&self) -> String {
        let unsettled = || {
            let outcomes = self.queries.iter().map(|row| &row.outcome);
            outcomes.filter(|it| it.verdict == Verdict::Unsettled)
        };
        let one_sided = || unsettled().filter(|it| it.is_one_sided()).flat_map(|it| &it.runs);
        let by_target = one_sided().filter(|runs| runs.target.has_ended()).count();
        let by_reference = one_sided().count() - by_target;

        let all = format!("Unsettled: {}.", count_queries(unsettled().count()));
        if by_target + by_reference == 0 {
            return all;
        }
        format!(
            "{all} So far, only the reference finishes {by_reference} of them, and only the \
             target {by_target}."
        )
    }

    /// The upper half of the screen, which needs no triage.
    pub(crate) fn counts_text(&self) -> String {
        let mut out = format!("# {}\n\n", plain(&self.title()));
        let row = |cell: &dyn Fn(Verdict) -> String| {
            format!("| {} |\n", self.shown_verdicts().map(cell).collect::<Vec<_>>().join(" | "))
        };
        let width = |verdict: Verdict| verdict.to_string().len();

        out += &row(&|it| it.to_string());
        out += &row(&|it| format!("{:->1$}", ':', width(it)));
        out += &row(&|it| format!("{:>1$}", self.count(it), width(it)));

        let scores = Table::of(["target", "reference"].into_iter().zip(self.scores.both()))
            .left("solver", |(role, score)| format!("{} ({role})", plain_cell(&score.solver)))
            .right("solved", |(_, score)| score.solved)
            .right("PAR-2", |(_, score)| format!("{:.1} s", score.par2_seconds));
        format!("{out}\n{scores}\n{}\n", self.remarks().join("\n"))
    }

    /// The lower half of the screen: wrong results, changes, regressions without a cause, and
    /// notes.
    pub(crate) fn causes_text(&self) -> String {
        let mut out = String::new();
        // A string cannot fail to be written to.
        let _ = self.write_causes(&mut out, MOST_ON_SCREEN);
        out
    }

    /// The text of `compare.md`.
    pub(crate) fn markdown(&self) -> String {
        let mut out = self.counts_text();
        let _ = self.write_causes(&mut out, MOST_IN_FILE);

        let is_listed = |it: &Verdict| *it != Verdict::Same && !it.is_suspect();
        for verdict in Verdict::ALL.into_iter().filter(is_listed) {
            let rows: Vec<&Row> =
                self.queries.iter().filter(|row| row.outcome.verdict == verdict).collect();
            if !rows.is_empty() {
                let _ = writeln!(out, "\n<details><summary>{} {verdict}</summary>", rows.len());
                let _ = write_rows(&mut out, &rows, MOST_IN_FILE);
                out += "\n</details>\n";
            }
        }

        if !self.left_out.is_empty() {
            let _ =
                writeln!(out, "\n<details><summary>{} skipped</summary>\n", self.left_out.len());
            for file in self.left_out.iter().take(MOST_IN_FILE) {
                let _ = writeln!(out, "- {}", code(file.reason.lines().next().unwrap_or_default()));
            }
            let _ = write_rest(&mut out, self.left_out.len(), MOST_IN_FILE);
            out += "\n</details>\n";
        }
        out
    }

    fn write_causes(&self, out: &mut String, most: usize) -> fmt::Result {
        let suspects: Vec<&Row> =
            self.queries.iter().filter(|row| row.outcome.verdict.is_suspect()).collect();
        if !suspects.is_empty() {
            writeln!(out, "\n## Wrong or opposite answers, and crashes")?;
            write_rows(out, &suspects, most)?;
        }
        for finding in self.findings.iter().take(most) {
            writeln!(out, "\n{}: see {}", plain(&finding.because), code(&finding.report))?;
        }

        if !self.changes.is_empty() {
            write_changes(out, &self.changes, most)?;
        }
        self.write_cures(out, most)?;
        for effect in &self.options {
            writeln!(out, "\n{}", self.describe_option(effect))?;
        }

        let is_open = |row: &&Row| row.change.is_none() && !row.outcome.verdict.is_suspect();
        let open: Vec<&Row> = self.new_regressions().filter(is_open).collect();
        if !open.is_empty() {
            let is_first = self.changes.is_empty() && suspects.is_empty();
            let noun = if is_first { "regression" } else { "other regression" };
            writeln!(out, "\n## {}", counted(open.len(), noun))?;
            write_rows(out, &open, most)?;
        }

        self.write_notes(out, most)?;

        let known = self.queries.iter().filter(|row| row.known).count();
        if known > 0 {
            writeln!(out, "\nKnown already: {}.", counted(known, "regression"))?;
        }
        if let Some(stopped) = self.stopped {
            writeln!(
                out,
                "\nNot finished: {}. The same command continues.",
                describe_stop(stopped)
            )?;
        }
        Ok(())
    }

    fn write_cures(&self, out: &mut String, most: usize) -> fmt::Result {
        let cures: Vec<(&Row, &Cure)> =
            self.queries.iter().filter_map(|row| Some((row, row.cure.as_ref()?))).collect();
        if cures.is_empty() {
            return Ok(());
        }

        let table = Table::of(cures.iter().take(most))
            .left("query", |(row, _)| code(&cell(&row.name)))
            .left("option", |(_, cure)| code(&cure.option))
            .right("target with it", |(_, cure)| cure.run.to_string());
        write!(out, "\n## Cures\n\n{table}")?;
        write_rest(out, cures.len(), most)
    }

    fn write_notes(&self, out: &mut String, most: usize) -> fmt::Result {
        let notes = self.group_notes();
        if notes.is_empty() {
            return Ok(());
        }

        let table = Table::of(notes.iter().take(most))
            .right("queries", |(_, rows)| rows.len())
            .left("first", |(_, rows)| code(&cell(&rows[0].name)))
            .left("note", |(note, _)| as_code_cell(note, MOST_OF_MESSAGE));
        write!(out, "\n## Left out or changed\n\n{table}")?;
        write_rest(out, notes.len(), most)
    }

    /// Two sentences of Markdown.
    pub(crate) fn describe_option(&self, effect: &OptionEffect) -> String {
        let changed =
            effect.others.iter().filter(|(it, count)| **it != Verdict::Same && **count > 0);
        let changed: Vec<String> = changed.map(|(it, count)| format!("{count} {it}")).collect();
        let changed = if changed.is_empty() { "no change".to_owned() } else { changed.join(", ") };

        format!(
            "The option {} restores {} of the {} lost and slower queries. On all others, compared \
             with the target as it is: {changed}.",
            code(&effect.option),
            effect.restored,
            self.count(Verdict::Lost) + self.count(Verdict::Slower),
        )
    }
}

impl Change {
    /// The cause with what is doubtful about it, as Markdown.
    pub(crate) fn describe(&self) -> String {
        match self.doubt {
            Some(doubt) => format!("{} (doubtful, because {doubt})", self.cause),
            None => self.cause.clone(),
        }
    }
}

fn write_changes(out: &mut String, changes: &[Change], most: usize) -> fmt::Result {
    let table = Table::of(changes.iter().take(most))
        .right("defect", |it| format!("{:03}", it.number))
        .right("queries", |it| it.queries.len())
        .left("cause", |it| cell(&it.describe()))
        .left("reduced example", |it| {
            as_code_cell(&assertions_in_brief(&it.example), MOST_OF_EXAMPLE)
        });
    write!(out, "\n## {}\n\n{table}", counted(changes.len(), "cause"))?;
    write_rest(out, changes.len(), most)
}

fn write_rows(out: &mut String, rows: &[&Row], most: usize) -> fmt::Result {
    writeln!(
        out,
        "\n| query | verdict | target | reference | |\n| --- | --- | ---: | ---: | --- |"
    )?;

    for row @ Row { name, outcome, .. } in rows.iter().take(most) {
        let runs = outcome.runs.as_ref().map(|runs| runs.both().map(ToString::to_string));
        let runs = runs.unwrap_or_default().join(" | ");
        let detail = as_code_cell(&row.describe(), MOST_OF_MESSAGE);
        writeln!(out, "| {} | {} | {runs} | {detail} |", code(&cell(name)), outcome.verdict)?;
    }
    write_rest(out, rows.len(), most)
}

fn write_rest(out: &mut String, all: usize, most: usize) -> fmt::Result {
    if all > most {
        writeln!(out, "\n`compare.html` has the other {}.", all - most)?;
    }
    Ok(())
}

fn describe_stop(stopped: Stopped) -> &'static str {
    match stopped {
        Stopped::Interrupted => "it was interrupted",
        Stopped::Budget => "its time was used up",
    }
}
