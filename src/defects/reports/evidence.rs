//! The sections of a report that show its confirmation: what maintainers ask for, and no more.

use std::collections::BTreeSet;
use std::fmt::Write;

use crate::defects::oracle::all_commands::computes;
use crate::defects::oracle::candidate::Failing;
use crate::defects::oracle::evidence::{Inputs, Instance};
use crate::defects::oracle::model::Model;
use crate::defects::oracle::performance::{Confirmed, Step};
use crate::defects::oracle::verification::Verification;
use crate::smt::smtlib::expression::expression_length;
use crate::smt::smtlib::script::Command;
use crate::smt::smtlib::symbol::Symbol;
use crate::support::markdown::{cell, code, fenced, plain};

const QUERY: &str = "(check-sat";

/// The name of the last command of `instance`, if that is no query and the target is stuck. Such a
/// command is only kept if it is the slow one.
pub(super) fn stuck_command<'a>(confirmed: &Confirmed, instance: &'a str) -> Option<&'a str> {
    let mut last = instance.trim();
    while let Some(length) = expression_length(last).filter(|&it| 0 < it && it < last.len()) {
        last = last[length..].trim_start();
    }

    let name = last.split(['(', ')', ' ', '\n']).find(|word| !word.is_empty())?;
    let has_term =
        ["assert", "define-", "minimize", "maximize"].iter().any(|it| name.starts_with(it));
    let is_further =
        computes(&Command::Other(Symbol::new(last))) || (has_term && instance.contains(QUERY));
    (confirmed.kind() == "no-answer" && is_further).then_some(name)
}

/// What a target does that uses up its time on `instance`.
pub(super) fn words_for_stuck(confirmed: &Confirmed, instance: &str) -> String {
    match stuck_command(confirmed, instance).map(code) {
        Some(name) if instance.contains(QUERY) => {
            format!("does not finish the {name} after its answer")
        }
        Some(name) => format!("does not finish the {name}"),
        None => "gives no answer".to_owned(),
    }
}

/// One line that says which solver fails how on `instance`, and which does not.
pub(crate) fn title(confirmed: &Confirmed, instance: &str) -> String {
    let Confirmed { target, reference, answer, settings, runs, .. } = confirmed;
    let what = match confirmed.failing {
        _ if let Some(gigabytes) = confirmed.gigabytes() => {
            format!("{target} takes {gigabytes:.1} GB of memory")
        }
        Failing::Slow if let Some(time) = confirmed.answered_after() => {
            format!("{target} needs {} of CPU time", seconds(time))
        }
        Failing::Slow => {
            let fails = words_for_stuck(confirmed, instance);
            format!("{target} {fails} in {} s of CPU time", settings.confirm_limit.as_secs_f64())
        }
        Failing::GivesUp => format!("{target} gives up"),
    };
    let times = runs
        .iter()
        .filter(|row| matches!(row.step, Step::Reference(_)))
        .map(|row| row.timed.cpu_seconds);
    format!("{what}; {reference} says {} in {}", answer.name(), seconds(times.fold(0.0, f64::max)))
}

/// The sections from the title to the random seeds. `cause` stands between the script and the runs.
pub(crate) fn markdown(confirmed: &Confirmed, inputs: &Inputs, cause: Option<&str>) -> String {
    let mut out = format!("# {}\n\n", plain(&title(confirmed, &inputs.for_target.text)));
    // A string cannot fail to be written to.
    let _ = Sections { confirmed, inputs }.write(&mut out, cause);
    out
}

struct Sections<'a> {
    confirmed: &'a Confirmed,
    inputs: &'a Inputs,
}

impl Sections<'_> {
    fn write(&self, out: &mut String, cause: Option<&str>) -> std::fmt::Result {
        self.write_instances(out)?;
        cause.iter().try_for_each(|cause| writeln!(out, "{cause}"))?;
        self.write_commands(out)?;
        self.write_runs(out)?;
        self.write_verification(out)?;
        self.write_profile(out)
    }

    fn write_instances(&self, out: &mut String) -> std::fmt::Result {
        let Confirmed { target, reference, .. } = self.confirmed;
        let Inputs { for_target, for_reference, .. } = self.inputs;
        writeln!(out, "## Instance\n")?;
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
            return write_instance(out, "Both solvers read the same text", for_target);
        }
        write_instance(out, &format!("For {target}"), for_target)?;
        write_instance(out, &format!("The same for {reference}"), for_reference)
    }

    fn write_commands(&self, out: &mut String) -> std::fmt::Result {
        writeln!(out, "## Solvers and how to reproduce\n")?;
        writeln!(out, "| solver | version | command |\n| --- | --- | --- |")?;

        // A solver's later commands may be for a changed script, such as one that asks for a model.
        let mut seen = BTreeSet::new();
        for row in self.confirmed.runs.iter().filter(|row| row.seed.is_none()) {
            if seen.insert(&row.solver) {
                writeln!(
                    out,
                    "| {} | {} | `{}` |",
                    cell(&row.solver),
                    cell(&row.version),
                    cell(&row.command)
                )?;
            }
        }
        writeln!(
            out,
            "\n\
             Save the instance in an empty folder, under the file name in the command. Times and \
             limits are CPU time;"
        )?;
        writeln!(
            out,
            "`ulimit -t SECONDS` sets such a limit. Measured on {}.\n",
            self.inputs.machine
        )
    }

    fn write_runs(&self, out: &mut String) -> std::fmt::Result {
        writeln!(out, "## Runs\n")?;
        writeln!(out, "| run | solver | seed | limit | answer | CPU | memory |")?;
        writeln!(out, "| --- | --- | --- | ---: | --- | ---: | ---: |")?;
        for row in &self.confirmed.runs {
            let seed = row.seed.map_or_else(|| "default".to_owned(), |seed| seed.to_string());
            let (answer, time) = (row.timed.answer.name(), seconds(row.timed.cpu_seconds));
            let memory = match row.timed.peak_memory_bytes {
                0 => "-".to_owned(),
                bytes => format!("{} MB", bytes.div_ceil(1_000_000)),
            };
            let (step, solver, limit) = (row.step, cell(&row.solver), row.limit_seconds);
            writeln!(
                out,
                "| {step} | {solver} | {seed} | {limit} s | {answer} | {time} | {memory} |"
            )?;
        }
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
            unverified if !unverified.is_verified() => writeln!(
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
        if self.confirmed.gigabytes().is_some() {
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
            "**{}**: of {} seeds, {} ran out of time or memory, {} gave up (`unknown`), {} \
             answered ({} s each).",
            profile.stability.label(),
            profile.seeds,
            profile.slow,
            profile.gave_up,
            profile.answered,
            self.confirmed.seed_limit_seconds(),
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

/// The section of a report on a reduced instance that shows the script as it was found.
pub fn as_found(found: &Instance) -> String {
    let mut out = String::new();
    // A string cannot fail to be written to.
    let _ =
        write_instance(&mut out, "\n## As it was found\n\nThe script before its reduction", found);
    out
}

fn write_model(out: &mut String, model: &Model) -> std::fmt::Result {
    let lines: Vec<String> =
        model.values.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    writeln!(out, "{}", fenced("", &lines.join("\n")))
}

fn write_instance(out: &mut String, heading: &str, instance: &Instance) -> std::fmt::Result {
    let (dialect, text) = (&instance.dialect, fenced("smt2", instance.text.trim_end()));
    writeln!(out, "{heading} ({dialect}, {} bytes):\n\n{text}", instance.text.len())
}

/// Seconds with three significant decimals at least where runs are short.
fn seconds(value: f64) -> String {
    if value < 1.0 { format!("{value:.3} s") } else { format!("{value:.1} s") }
}
