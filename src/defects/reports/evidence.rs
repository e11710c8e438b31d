//! The sections of a report that show its confirmation: what maintainers ask for, and no more.

use std::collections::BTreeSet;
use std::fmt::Write;

use super::symptom::Words;
use crate::defects::oracle::evidence::{Inputs, PrintedScript};
use crate::defects::oracle::model::Model;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::verification::Verification;
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, cell, code, fenced, plain};

/// A page with a longer script, or with more values of a model, could not be read.
const MOST_BYTES: usize = 64 << 10;
const MOST_VALUES: usize = 200;

/// One line that says which solver fails how on `script`, and which does not.
pub(crate) fn title(confirmed: &Confirmed, script: &str) -> String {
    let Confirmed { target, reference, answer, .. } = confirmed;
    let fails = Words::of(confirmed, script).in_title;
    let time = seconds(confirmed.reference_seconds());
    format!("{target} {fails}; {reference} says {} in {time}", answer.name())
}

/// The sections from the title to the random seeds. `cause` stands between the script and the runs.
pub(crate) fn markdown(confirmed: &Confirmed, inputs: &Inputs, cause: Option<&str>) -> String {
    let mut out = format!("# {}\n\n", plain(&title(confirmed, &inputs.for_target.text)));
    // A string cannot fail to be written to.
    let _ = Sections { confirmed, inputs }.write(&mut out, cause);
    out
}

/// The sections on the commands, their runs and the answer.
pub(super) fn runs(confirmed: &Confirmed, inputs: &Inputs) -> String {
    let mut out = String::new();
    // A string cannot fail to be written to.
    let _ = Sections { confirmed, inputs }.write_evidence(&mut out);
    out
}

struct Sections<'a> {
    confirmed: &'a Confirmed,
    inputs: &'a Inputs,
}

impl Sections<'_> {
    fn write(&self, out: &mut String, cause: Option<&str>) -> std::fmt::Result {
        self.write_scripts(out)?;
        cause.iter().try_for_each(|cause| writeln!(out, "{cause}"))?;
        self.write_evidence(out)?;
        self.write_profile(out)
    }

    fn write_evidence(&self, out: &mut String) -> std::fmt::Result {
        self.write_commands(out)?;
        self.write_runs(out)?;
        self.write_verification(out)
    }

    fn write_scripts(&self, out: &mut String) -> std::fmt::Result {
        let Confirmed { target, reference, .. } = self.confirmed;
        let Inputs { for_target, for_reference, .. } = self.inputs;
        writeln!(out, "## Script\n")?;
        if let queries @ 2.. =
            for_target.text.lines().filter(|line| line.starts_with("(check-sat")).count()
        {
            writeln!(
                out,
                "The reference decides all {queries} queries. The answers below are those to \
                 query {queries}.\n"
            )?;
        }
        if for_target.text == for_reference.text {
            return write_printed(out, "Both solvers read the same text", for_target);
        }
        write_printed(out, &format!("For {target}"), for_target)?;
        write_printed(out, &format!("The same for {reference}"), for_reference)
    }

    fn write_commands(&self, out: &mut String) -> std::fmt::Result {
        // A solver's later commands may be for a changed script, such as one that asks for a model.
        let mut seen = BTreeSet::new();
        let unseeded = self.confirmed.runs.iter().filter(|row| row.seed.is_none());
        let table = Table::of(unseeded.filter(|row| seen.insert(&row.solver)))
            .left("solver", |row| cell(&row.solver))
            .left("version", |row| cell(&row.version))
            .left("command", |row| format!("`{}`", cell(&row.command)));

        writeln!(
            out,
            "## Solvers and how to reproduce\n\n{table}\n\
             Save the script in an empty folder, under the file name in the command. Times and \
             limits are CPU time;"
        )?;
        writeln!(
            out,
            "`ulimit -t SECONDS` sets such a limit. Measured on {}.\n",
            self.inputs.machine
        )
    }

    fn write_runs(&self, out: &mut String) -> std::fmt::Result {
        let table = Table::of(&self.confirmed.runs)
            .left("run", |row| row.step)
            .left("solver", |row| cell(&row.solver))
            .left("seed", |row| row.seed.map_or("default".to_owned(), |seed| seed.to_string()))
            .right("limit", |row| format!("{} s", round_seconds(row.limit_seconds)))
            .left("answer", |row| row.timed.answer.name())
            .right("CPU", |row| seconds(row.timed.cpu_seconds))
            .right("memory", |row| match row.timed.peak_memory_bytes {
                0 => "-".to_owned(),
                bytes => format!("{} MB", bytes.div_ceil(1_000_000)),
            });
        write!(out, "## Runs\n\n{table}")?;

        match self.confirmed.reason_unknown() {
            Some(reason) => {
                writeln!(out, "\nThe target's reason for `unknown` is {}.\n", code(reason))
            }
            None => {
                writeln!(out, "\nNeither solver reports an error or an unsupported operator.\n")
            }
        }
    }

    fn write_verification(&self, out: &mut String) -> std::fmt::Result {
        let answer = self.confirmed.answer.name();
        writeln!(out, "## Is `{answer}` right?\n")?;
        match &self.confirmed.verification {
            Verification::ModelEvaluated { model } if model.values.is_empty() => {
                writeln!(out, "Yes: every assertion is true, by the definitions of SMT-LIB.\n")
            }
            Verification::ModelEvaluated { model } => {
                writeln!(
                    out,
                    "Yes: with these values every assertion is true, by the definitions of \
                     SMT-LIB.\n"
                )?;
                write_model(out, model)
            }
            Verification::ModelChecked { by, model } => {
                writeln!(out, "Yes: with these values asserted, {by} says `sat` too.\n")?;
                write_model(out, model)
            }
            Verification::ModelCheckedItself { by } => {
                writeln!(
                    out,
                    "Its model passes the solver's own check ({by}); no other solver decided it.\n"
                )
            }
            Verification::Unverified => writeln!(
                out,
                "The answer is **unverified**: only the reference gave it. The runs above show \
                 which other solvers were tried, and `mulstringfuzz setup z3 cvc5` installs more \
                 solvers.\n"
            ),
            Verification::Agreed { by } => writeln!(out, "{by} says `{answer}` too.\n"),
        }
    }

    fn write_profile(&self, out: &mut String) -> std::fmt::Result {
        let profile = &self.confirmed.profile;
        writeln!(out, "## Random seeds\n")?;
        if self.confirmed.symptom().needs_whole_limit() {
            return writeln!(out, "None were tried.");
        }
        if profile.seeds == 0 {
            return writeln!(
                out,
                "None were tried, because this solver's search hardly depends on one."
            );
        }
        writeln!(
            out,
            "Of {} seeds, {} ran out of time or memory, {} gave up (`unknown`), {} \
             answered ({} s each).",
            profile.seeds,
            profile.slow,
            profile.gave_up,
            profile.answered,
            round_seconds(self.confirmed.seed_limit_seconds()),
        )?;
        for each in &self.confirmed.contradictions {
            let row = &each.counterclaim;
            let (solver, answer, step) = (&row.solver, row.timed.answer.name(), row.step);
            let what = if self.confirmed.verification.is_verified() {
                "Wrong answer"
            } else {
                "Contradiction"
            };
            writeln!(out, "\n**{what}:** {solver} says `{answer}` ({step}).")?;
        }
        Ok(())
    }
}

/// The section of a report on a reduced script that shows it as it was found.
pub(crate) fn as_found(found: &PrintedScript) -> String {
    let mut out = String::new();
    // A string cannot fail to be written to.
    let _ =
        write_printed(&mut out, "\n## As it was found\n\nThe script before its reduction", found);
    out
}

fn write_model(out: &mut String, model: &Model) -> std::fmt::Result {
    let shown = model.values.iter().take(MOST_VALUES);
    let mut lines: Vec<String> = shown.map(|(name, value)| format!("{name} = {value}")).collect();
    if model.values.len() > MOST_VALUES {
        lines.push(format!("… and {} more", model.values.len() - MOST_VALUES));
    }
    writeln!(out, "{}", fenced("", &lines.join("\n")))
}

fn write_printed(out: &mut String, heading: &str, printed: &PrintedScript) -> std::fmt::Result {
    let PrintedScript { dialect, text } = printed;
    write!(out, "{heading} ({dialect}, {} bytes)", text.len())?;

    if text.len() > MOST_BYTES {
        return writeln!(out, ". It is too long for this page: see the `.smt2` files beside it.\n");
    }
    writeln!(out, ":\n\n{}", fenced("smt2", text.trim_end()))
}

/// Seconds with three significant decimals at least where runs are short.
pub(super) fn seconds(value: f64) -> String {
    if value < 1.0 { format!("{value:.3} s") } else { format!("{value:.1} s") }
}
