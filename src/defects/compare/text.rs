//! A comparison as Markdown: one screen for a terminal, and the same with lists for a pull request.

use std::fmt::{self, Write};

use super::summary::{Change, Compared, Cure, OptionEffect, Row};
use super::verdict::{Pair, Verdict};
use crate::defects::excerpts::{MOST_IN_LINE, MOST_QUOTED};
use crate::defects::oracle::testimony::ModelCounts;
use crate::defects::oracle::verification::Trust;
use crate::defects::reports::Stopped;
use crate::defects::reports::names::without_paths;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, cell, code, plain, plain_cell};
use msf_support::number::counted;
use msf_support::text::shortened;

/// Who reads a text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reader {
    /// On the screen.
    User,
    /// In `compare.md`. They see no name of a file, and no word of a query.
    Others,
}

impl Reader {
    /// Rows of each list. A comment on GitHub has at most 65,536 characters.
    fn most_rows(self) -> usize {
        if self == Reader::User { 5 } else { 25 }
    }

    fn name(self, row: &Row) -> String {
        if self == Reader::User { code(&cell(&row.name)) } else { row.name_in_public() }
    }
}

fn count_queries(count: usize) -> String {
    format!("{count} {}", if count == 1 { "query" } else { "queries" })
}

fn as_code_cell(text: &str, most: usize) -> String {
    if text.is_empty() { String::new() } else { code(&cell(&shortened(text, most))) }
}

/// What follows a colon is quoted from a solver or a query, unless it is a list of options.
fn as_message_cell(message: &str, reader: Reader) -> String {
    let is_quote = |at: &usize| reader == Reader::Others && !message[*at..].starts_with(": :");
    let quoted = message.find(": ").filter(is_quote);
    as_code_cell(&message[..quoted.unwrap_or(message.len())], MOST_QUOTED)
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
        self.list_remarks(Reader::User)
    }

    fn list_remarks(&self, reader: Reader) -> Vec<String> {
        let scored = self.queries.iter().filter_map(Row::scored_runs).count();
        let mut remarks = vec![format!(
            "The scores cover {}, without the refused and unsettled ones. PAR-2 sums their CPU \
             times, with twice the limit of {} s if unsolved.",
            count_queries(scored),
            round_seconds(self.limit_seconds)
        )];

        if self.count(Verdict::Unsettled) > 0 {
            remarks.push(self.describe_unsettled());
        }
        remarks.extend(self.describe_unsolved());
        remarks.extend(self.describe_unverified_wins());
        remarks.extend(self.describe_models());
        if let Some(first) = self.left_out.first() {
            let files = counted(self.left_out.len(), "script");
            let reason = first.reason.lines().next().unwrap_or_default();
            remarks.push(match reader {
                Reader::User => format!("Skipped: {files}. The first reason: {}.", code(reason)),
                Reader::Others => format!("Skipped: {files}."),
            });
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

    /// Nothing if our evaluator has decided every model.
    fn describe_models(&self) -> Option<String> {
        let mut sum = ModelCounts::default();
        for counts in self.queries.iter().flat_map(|row| row.outcome.models.both()) {
            sum += *counts;
        }

        let ModelCounts { evaluated, by_solver, unchecked } = sum;
        (by_solver + unchecked > 0).then(|| {
            format!("Models: {evaluated} evaluated, {by_solver} checked only by their own solver, {unchecked} unchecked.")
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
        self.describe_counts(Reader::User)
    }

    fn describe_counts(&self, reader: Reader) -> String {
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
        format!("{out}\n{scores}\n{}\n", self.list_remarks(reader).join("\n"))
    }

    /// The lower half of the screen: wrong results, changes, regressions without a cause, and
    /// notes.
    pub(crate) fn causes_text(&self) -> String {
        let mut out = String::new();
        // A string cannot fail to be written to.
        let _ = self.write_causes(&mut out, Reader::User);
        out
    }

    /// The text of `compare.md`.
    pub(crate) fn markdown(&self) -> String {
        let mut out = self.describe_counts(Reader::Others);
        let _ = self.write_causes(&mut out, Reader::Others);

        let is_listed = |it: &Verdict| *it != Verdict::Same && !it.is_suspect();
        for verdict in Verdict::ALL.into_iter().filter(is_listed) {
            let is_further =
                |row: &&Row| row.outcome.verdict == verdict && !row.is_open_regression();
            let rows: Vec<&Row> = self.queries.iter().filter(is_further).collect();
            if !rows.is_empty() {
                let _ = writeln!(out, "\n<details><summary>{} {verdict}</summary>", rows.len());
                let _ = write_rows(&mut out, &rows, Reader::Others);
                out += "\n</details>\n";
            }
        }

        out += "\nQueries are numbered as in `compare.html`, which has their names.\n";
        self.remove_paths(&out)
    }

    /// Takes the paths of the solvers out of a text for others.
    pub(crate) fn remove_paths(&self, text: &str) -> String {
        without_paths(text, &self.scores.both().map(|it| it.solver.as_str()))
    }

    fn write_causes(&self, out: &mut String, reader: Reader) -> fmt::Result {
        let most = reader.most_rows();
        let suspects: Vec<&Row> =
            self.queries.iter().filter(|row| row.outcome.has_wrong_result()).collect();
        if !suspects.is_empty() {
            writeln!(out, "\n## Wrong or opposite answers, and crashes")?;
            write_rows(out, &suspects, reader)?;
        }
        for finding in self.findings.iter().take(most) {
            writeln!(out, "\n{}: see {}", plain(&finding.because), code(&finding.report))?;
        }

        if !self.changes.is_empty() {
            write_changes(out, &self.changes, reader)?;
        }
        self.write_cures(out, reader)?;
        for effect in &self.options {
            writeln!(out, "\n{}", self.describe_option(effect))?;
        }

        let open: Vec<&Row> = self.queries.iter().filter(|it| it.is_open_regression()).collect();
        if !open.is_empty() {
            let is_first = self.changes.is_empty() && suspects.is_empty();
            let noun = if is_first { "regression" } else { "other regression" };
            writeln!(out, "\n## {}", counted(open.len(), noun))?;
            write_rows(out, &open, reader)?;
        }

        self.write_notes(out, reader)?;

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

    fn write_cures(&self, out: &mut String, reader: Reader) -> fmt::Result {
        let most = reader.most_rows();
        let cures: Vec<(&Row, &Cure)> =
            self.queries.iter().filter_map(|row| Some((row, row.cure.as_ref()?))).collect();
        if cures.is_empty() {
            return Ok(());
        }

        let table = Table::of(cures.iter().take(most))
            .left("query", |(row, _)| reader.name(row))
            .left("option", |(_, cure)| code(&cure.option))
            .right("target with it", |(_, cure)| cure.run.to_string());
        write!(out, "\n## Cures\n\n{table}")?;
        write_rest(out, cures.len(), most)
    }

    fn write_notes(&self, out: &mut String, reader: Reader) -> fmt::Result {
        let most = reader.most_rows();
        let notes = self.group_notes();
        if notes.is_empty() {
            return Ok(());
        }

        let table = Table::of(notes.iter().take(most))
            .right("queries", |(_, rows)| rows.len())
            .left("first", |(_, rows)| reader.name(rows[0]))
            .left("note", |(note, _)| as_message_cell(note, reader));
        write!(out, "\n## Notes\n\n{table}")?;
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

impl Row {
    /// Whether it is new, and neither has a cause nor stands among the wrong results.
    fn is_open_regression(&self) -> bool {
        self.regression
            && !self.known
            && self.change.is_none()
            && !self.outcome.verdict.is_suspect()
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

fn write_changes(out: &mut String, changes: &[Change], reader: Reader) -> fmt::Result {
    let most = reader.most_rows();
    let table = Table::of(changes.iter().take(most))
        .right("defect", |it| format!("{:03}", it.number))
        .right("queries", |it| it.queries.len())
        .left("cause", |it| cell(&it.describe()))
        .left("reduced example", |it| {
            let example = if reader == Reader::User { &it.example } else { &it.public_example };
            as_code_cell(&assertions_in_brief(example), MOST_IN_LINE)
        });
    writeln!(out, "\n## {}\n", counted(changes.len(), "cause"))?;

    // The advice has the user's words.
    let for_user = changes.iter().take(most).filter(|_| reader == Reader::User);
    for advice in for_user.flat_map(|it| &it.advice) {
        writeln!(out, "{advice}\n")?;
    }
    write!(out, "{table}")?;
    write_rest(out, changes.len(), most)
}

fn write_rows(out: &mut String, rows: &[&Row], reader: Reader) -> fmt::Result {
    let most = reader.most_rows();
    writeln!(
        out,
        "\n| query | verdict | target | reference | |\n| --- | --- | ---: | ---: | --- |"
    )?;

    for row @ Row { outcome, .. } in rows.iter().take(most) {
        let runs = outcome.runs.as_ref().map(|runs| runs.both().map(ToString::to_string));
        let runs = runs.unwrap_or_default().join(" | ");
        let detail = if reader == Reader::User { row.describe() } else { row.describe_in_public() };
        let detail = as_code_cell(&detail, 2 * MOST_QUOTED);
        writeln!(out, "| {} | {} | {runs} | {detail} |", reader.name(row), outcome.verdict)?;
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
