//! A finding as a page to paste into an issue.

use std::fmt::Write;

use super::Shown;
use crate::defects::excerpts::MOST_OF_SCRIPT;
use crate::defects::hunt::found::Found;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::oracle::testimony::{CrashOn, Testimony};
use crate::defects::oracle::worth::ModelVerdict;
use crate::defects::reports::growth::PROGRAM;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::template::EXAMPLE_SIZE;
use msf_solvers::solver::answer::Answer;
use msf_support::markdown::{Table, fenced, plain, plain_cell};

/// What the examination of a finding adds to its page.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Remarks<'a> {
    /// The template of the script, if the finding needs its size.
    pub grown: Option<&'a Grown>,
    /// Clauses on its first bad release and its cure.
    pub origin: &'a [String],
    /// Why the script is no smaller, where that is not for want of a smaller one.
    pub size_note: Option<&'a str>,
    /// Whether its seed is one of our generators. The name of a user's file is private.
    pub is_generated: bool,
}

/// The page. `script` is the text that the guilty solver reads, and `dialect` is also that of the
/// model that it prints.
pub(in crate::defects::hunt) fn markdown(
    found: &Found,
    shown: &Shown<'_>,
    script: &str,
    dialect: Dialect,
    remarks: Remarks<'_>,
) -> String {
    let finding = shown.finding();
    let assignment = shown.assignment();
    let mut case = found.case.clone();
    if !remarks.is_generated {
        "a seed".clone_into(&mut case.seed);
    }

    let mut page = format!("# {}\n\n", plain(&finding.because));
    let _ = writeln!(
        page,
        "{}: {}. Generated from {} (script {}).\n",
        finding.kind,
        finding.solvers.join(", "),
        plain(&case.seed),
        case.number
    );
    if found.finding.kind != finding.kind {
        let _ = writeln!(page, "Before reduction, the finding was {}.\n", found.finding.kind);
    }
    // Whoever wrote it may be wrong, or right: a reader wants to know.
    for line in case.against_status(&found.testimonies) {
        let _ = writeln!(page, "{}.\n", plain(&line));
    }
    for clause in remarks.origin {
        let _ = writeln!(page, "- {}", plain(clause));
    }
    page.extend(remarks.origin.first().map(|_| '\n'));
    if let Some(note) = remarks.size_note {
        let _ = writeln!(page, "The script is {note}.\n");
    }
    let _ = writeln!(page, "## Script\n\n{}", show_script(script, remarks.grown));
    if !assignment.is_empty() {
        let _ = writeln!(page, "This assignment satisfies it:\n\n{}", fenced("smt2", &assignment));
    }
    if !finding.evidence.is_empty() {
        let _ = writeln!(page, "## Evidence\n\n{}", fenced("", &finding.evidence.join("\n")));
    }
    if shown.is_once() {
        page.push_str("## Solver results\n\n");
        push_answers(&mut page, shown.testimonies());
        page.push_str("\n## Solver results of the second run\n\n");
    } else {
        page.push_str("## Answers\n\n");
    }
    push_answers(&mut page, shown.last_answers());
    let beside =
        if assignment.is_empty() { "" } else { ", and the assignment as `assignment.smt2`" };
    // The finding's own folder has the unreduced script under that name.
    let _ = writeln!(
        page,
        "\n## How to reproduce\n\nIn an empty folder, save the script as `instance.smt2`{beside}."
    );
    if shown.is_once() {
        page.push_str("The finding did not reproduce. These are the original commands.\n");
    }
    for testimony in
        shown.testimonies().iter().filter(|each| finding.solvers.contains(&each.solver))
    {
        let (solver, version) = (plain(&testimony.solver), plain(&testimony.version));
        let lines = commands(finding.kind, testimony, dialect).join("\n");
        let _ = write!(page, "\nWith {solver}, version {version}:\n\n{}", fenced("sh", &lines));
    }
    if !assignment.is_empty() {
        page.push_str("\nThe assignment satisfies it:\n\n```sh\n");
        // An assignment is always written as the newest standard has it.
        let dialect = Dialect::SmtLib26.name();
        let _ = writeln!(
            page,
            "mulstringfuzz eval instance.smt2 --model assignment.smt2 --dialect {dialect}\n```"
        );
    }
    page
}

fn show_script(script: &str, grown: Option<&Grown>) -> String {
    match grown {
        Some(Grown { template, size }) => format!(
            "The finding needs a large script. This is that script at n = {EXAMPLE_SIZE}, where n \
             is {}:\n\n{}\n`python3 {PROGRAM} {size}` prints the one that shows it:\n\n{}",
            template.measure(),
            fenced("smt2", &template.text(EXAMPLE_SIZE).unwrap_or_default()),
            fenced("python", &template.python())
        ),
        None if script.len() > MOST_OF_SCRIPT => {
            format!("It has {} bytes, which are too many for an issue.\n", script.len())
        }
        None => fenced("smt2", script),
    }
}

/// A table of what the solvers say.
fn push_answers(page: &mut String, testimonies: &[Testimony]) {
    let table = Table::of(testimonies)
        .left("solver", |it| plain_cell(&it.solver))
        .left("version", |it| plain_cell(&it.version))
        .left("answers", |it| plain_cell(&describe_answers(it)))
        .left("model", |it| plain_cell(&worth(it)))
        .right("CPU", |it| format!("{:.2} s", it.timed.cpu_seconds));
    page.push_str(&table.to_string());
}

fn describe_answers(testimony: &Testimony) -> String {
    let end = &testimony.timed.answer;
    let mut answers = if testimony.answers.len() > 1 {
        let all = testimony.answers.join(" ");
        let is_cut = !end.is_solved() && !matches!(end, Answer::Unknown(_));
        if is_cut { format!("{all}, then {}", end.name()) } else { all }
    } else if end.is_refusal() {
        format!("{}: {}", end.name(), end.detail())
    } else {
        end.name().to_owned()
    };

    if testimony.form.plain {
        answers += " (without the script's own options, which it refuses)";
    }
    if testimony.crashed_once.is_some() {
        answers += " (once; not reproduced)";
    }
    answers
}

/// The commands that show what is wrong with a testimony, a line each.
fn commands(kind: FindingKind, testimony: &Testimony, dialect: Dialect) -> Vec<String> {
    let command = &testimony.command;
    // The answer of the solver's own check, and how it was asked for.
    let checked = testimony.own_check.as_ref().zip(testimony.check_command.as_ref());
    match kind {
        FindingKind::Crash if matches!(testimony.crash(), Some((_, CrashOn::OwnCheck))) => {
            vec![checked.map_or(command, |(_, check)| check).clone()]
        }
        _ if kind.is_about_model() => {
            let mut lines = vec![command.clone()];
            if testimony.models.iter().any(|it| matches!(it.verdict, ModelVerdict::Refuted(_))) {
                lines = vec![
                    format!("{command} > model.txt"),
                    format!(
                        "mulstringfuzz eval instance.smt2 --model model.txt --dialect {} -v",
                        dialect.name()
                    ),
                ];
            }
            let fails = checked.filter(|(answer, _)| matches!(answer, Answer::InvalidModel(_)));
            lines.extend(fails.map(|(_, check)| format!("{check} # the solver's own model check")));
            lines
        }
        _ => vec![command.clone()],
    }
}

fn worth(testimony: &Testimony) -> String {
    let fails = testimony.own_check.as_ref().is_some_and(|it| it.name() == "invalid-model");
    let checked = if fails { "; its own check fails" } else { "" };
    let describe = |verdict: &ModelVerdict| match verdict {
        ModelVerdict::None => "-",
        ModelVerdict::Satisfies => "holds",
        ModelVerdict::Refuted(_) => "does not hold",
        ModelVerdict::Open(_) => "undecided",
        ModelVerdict::Unreadable(_) => "unreadable",
    };

    // Of several, the first one that does not hold tells most.
    let models = &testimony.models;
    let wrong = models.iter().find(|it| testimony.has_wrong_model(it.query));
    let open = || models.iter().find(|it| it.verdict != ModelVerdict::Satisfies);
    match wrong.or_else(open) {
        Some(it) if testimony.answers.len() > 1 => {
            format!("query {}: {}{checked}", it.query + 1, describe(&it.verdict))
        }
        model => {
            format!("{}{checked}", model.or(models.first()).map_or("-", |it| describe(&it.verdict)))
        }
    }
}
