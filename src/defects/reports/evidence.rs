//! The sections of a report that show its confirmation: what maintainers ask for, and no more.

use std::collections::BTreeSet;

use super::symptom::Words;
use crate::defects::excerpts::MOST_OF_SCRIPT;
use crate::defects::oracle::evidence::{Inputs, PrintedScript};
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::model::Model;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::profile::SeedProfile;
use crate::defects::oracle::verification::Verification;
use msf_support::duration::round_seconds;
use msf_support::markdown::{Table, cell, code, fenced, plain};

/// A page with more values of a model could not be read.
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
    let title = plain(&title(confirmed, &inputs.for_target.text));
    let scripts = describe_scripts(confirmed, inputs);
    let cause = cause.map_or_default(|cause| format!("{cause}\n"));
    let runs = runs(confirmed, inputs);
    let seeds = describe_seeds(confirmed);
    format!("# {title}\n\n## Script\n\n{scripts}{cause}{runs}## Random seeds\n\n{seeds}\n")
}

/// The sections on the commands, their runs and the answer.
pub(super) fn runs(confirmed: &Confirmed, inputs: &Inputs) -> String {
    describe_commands(confirmed, inputs) + &describe_runs(confirmed) + &describe_answer(confirmed)
}

fn describe_scripts(confirmed: &Confirmed, inputs: &Inputs) -> String {
    let Confirmed { target, reference, .. } = confirmed;
    let Inputs { for_target, for_reference, .. } = inputs;

    let queries = match for_target.text.lines().filter(|it| it.starts_with("(check-sat")).count() {
        ..2 => String::new(),
        queries => format!(
            "The reference decides all {queries} queries. The answers below are those to \
             query {queries}.\n\n"
        ),
    };

    if for_target.text == for_reference.text {
        return queries + &show_script("Both solvers read the same text", for_target);
    }
    let of_target = show_script(&format!("For {target}"), for_target);
    queries + &of_target + &show_script(&format!("The same for {reference}"), for_reference)
}

fn describe_commands(confirmed: &Confirmed, inputs: &Inputs) -> String {
    // A solver's later commands may be for a changed script, such as one that asks for a model.
    let mut seen = BTreeSet::new();
    let unseeded = confirmed.runs.iter().filter(|row| row.seed.is_none());
    let table = Table::of(unseeded.filter(|row| seen.insert(&row.solver)))
        .left("solver", |row| cell(&row.solver))
        .left("version", |row| cell(&row.version))
        .left("command", |row| format!("`{}`", cell(&row.command)));

    format!(
        "## Solvers and how to reproduce\n\n{table}\n\
         Save the script in an empty folder, under the file name in the command. Times and \
         limits are CPU time;\n`ulimit -t SECONDS` sets such a limit. Measured on {}.\n\n",
        inputs.machine
    )
}

fn describe_runs(confirmed: &Confirmed) -> String {
    let table = Table::of(&confirmed.runs)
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

    let remark = match confirmed.reason_unknown() {
        Some(reason) => format!("The target's reason for `unknown` is {}.", code(reason)),
        None => "Neither solver reports an error or an unsupported operator.".to_owned(),
    };
    format!("## Runs\n\n{table}\n{remark}\n\n")
}

fn describe_answer(confirmed: &Confirmed) -> String {
    let answer = confirmed.answer.name();
    let why = match &confirmed.verification {
        Verification::ModelEvaluated { model } if model.values.is_empty() => {
            "Yes: in the reference's model every assertion is true, by the definitions of \
             SMT-LIB.\n"
                .to_owned()
        }
        Verification::ModelEvaluated { model } => format!(
            "Yes: with these values every assertion is true, by the definitions of SMT-LIB.\n\n{}",
            show_model(model)
        ),
        Verification::ModelChecked { by, model } => {
            format!(
                "Yes: with these values asserted, {by} says `sat` too.\n\n{}",
                show_model(model)
            )
        }
        Verification::ModelCheckedItself { by } => {
            format!("Its model passes the solver's own check ({by}); no other solver decided it.\n")
        }
        Verification::AtSmallerSizes => format!(
            "Probably: the target says `{answer}` at smaller sizes. That is weaker evidence than a \
             model or another solver.\n"
        ),
        Verification::Unverified => {
            "The answer is **unverified**: only the reference gave it. The runs above show which \
             other solvers were tried, and `mulstringfuzz setup z3 cvc5` installs more solvers.\n"
                .to_owned()
        }
        Verification::Agreed { by } => format!("{by} says `{answer}` too.\n"),
    };
    format!("## Is `{answer}` right?\n\n{why}\n")
}

fn describe_seeds(confirmed: &Confirmed) -> String {
    let SeedProfile { seeds, slow, gave_up, answered, .. } = confirmed.profile;
    if seeds == 0 || confirmed.symptom().needs_whole_limit() {
        return "The confirmation tried no other seeds.".to_owned();
    }

    let mut paragraphs = vec![format!(
        "Of {seeds} seeds, {slow} ran out of time or memory, {gave_up} gave up (`unknown`), \
         {answered} answered ({} s each).",
        round_seconds(confirmed.seed_limit_seconds()),
    )];

    let what = if confirmed.verification.is_verified() { "Wrong answer" } else { "Contradiction" };
    for each in &confirmed.contradictions {
        let RunRow { solver, timed, step, .. } = &each.counterclaim;
        paragraphs.push(format!("**{what}:** {solver} says `{}` ({step}).", timed.answer.name()));
    }
    paragraphs.join("\n\n")
}

/// The section of a report on a reduced script that shows it as it was found.
pub(crate) fn as_found(found: &PrintedScript) -> String {
    show_script("\n## As it was found\n\nThe script before its reduction", found)
}

fn show_model(model: &Model) -> String {
    let shown = model.values.iter().take(MOST_VALUES);
    let mut lines: Vec<String> = shown.map(|(name, value)| format!("{name} = {value}")).collect();
    if model.values.len() > MOST_VALUES {
        lines.push(format!("… and {} more", model.values.len() - MOST_VALUES));
    }
    fenced("", &lines.join("\n"))
}

fn show_script(heading: &str, PrintedScript { dialect, text }: &PrintedScript) -> String {
    let rest = if text.len() > MOST_OF_SCRIPT {
        ". It is too long for this page: see the `.smt2` files beside it.\n".to_owned()
    } else {
        format!(":\n\n{}", fenced("smt2", text.trim_end()))
    };
    format!("{heading} ({dialect}, {} bytes){rest}\n", text.len())
}

/// Seconds with three significant decimals at least where runs are short.
pub(super) fn seconds(value: f64) -> String {
    if value < 1.0 { format!("{value:.3} s") } else { format!("{value:.1} s") }
}
