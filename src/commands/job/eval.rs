//! What a script's assertions are under a model, without a solver.

use std::io::Write;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::commands::job::input::{load_theories, read, read_without_solver};
use crate::defects::oracle::model_search;
use crate::defects::oracle::queries::{alone, in_force};
use msf_smt::operator::declarations::assertion_indices;
use msf_smt::semantics::evaluate::{Evaluator, Open, Outcome};
use msf_smt::semantics::evidence::{Evidence, evidence};
use msf_smt::semantics::model;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::lexer::{Lexer, TokenKind, line_and_column};
use msf_smt::smtlib::outline::{WrittenCommand, find_commands};
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{TermId, Terms};
use msf_smt::text::log::find_origin;
use msf_smt::text::parse_file;
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

/// Characters of a term or a value that are shown.
const LONGEST_SHOWN: usize = 120;

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct EvalRequest {
    /// The script; - is standard input
    #[arg(value_name = "FILE")]
    pub file: PathBuf,
    /// A solver's output for (get-model) or (get-value …); - is standard input
    #[arg(long, value_name = "FILE", required_unless_present = "search")]
    pub model: Option<PathBuf>,
    /// Search small values for a model. Prints sat and the model, or unknown. The result is always
    /// unknown for scripts with functions, floating-point numbers, datatypes or several queries
    #[arg(long, conflicts_with_all = ["model", "json", "dialect"])]
    pub search: bool,
    /// How the model's string literals are read: smtlib-2.5 or smtlib-2.6 [default: detected from
    /// the script and the model]
    #[arg(long)]
    pub dialect: Option<Dialect>,
    /// A file with more operators, in the syntax of the built-in theory files
    #[arg(long, value_name = "FILE")]
    pub theory: Vec<PathBuf>,
    /// Print values and evidence as JSON, on standard output
    #[arg(long)]
    pub json: bool,
}

/// What JSON says of one assertion.
#[derive(Debug, Serialize)]
struct Evaluated {
    /// The query whose model it is, from 1, if the script has several.
    #[serde(skip_serializing_if = "Option::is_none")]
    query: Option<usize>,
    line: usize,
    column: usize,
    term: String,
    value: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    evidence: Vec<Atom>,
}

#[derive(Debug, Serialize)]
struct Atom {
    term: String,
    value: String,
    arguments: Vec<Argument>,
}

#[derive(Debug, Serialize)]
struct Argument {
    term: String,
    value: String,
}

/// The most atoms that are shown for one assertion.
const MOST_ATOMS: usize = 20;

/// Evaluates the assertions of a file under the `model`: what is printed of them.
pub(crate) fn run(
    args: &EvalRequest,
    model: &Path,
    shows_evidence: bool,
) -> anyhow::Result<Vec<u8>> {
    anyhow::ensure!(
        args.file.as_os_str() != "-" || model.as_os_str() != "-",
        "the script and the model cannot both be standard input"
    );
    load_theories(&args.theory)?;
    let text = read_without_solver(&args.file)?;
    let script = parse_file(&args.file, &text, None)?;
    let name = find_origin(&args.file).0.display().to_string();
    let printed = read(model)?;
    let needs_model = script.declarations().next().is_some();
    anyhow::ensure!(
        !needs_model || holds_something(&printed),
        "{} is empty: expected a solver's output for (get-model) or (get-value …)",
        model.display()
    );
    let dialect = args.dialect.unwrap_or_else(|| model::literal_dialect(&printed, &text));
    let mut all = Vec::new();
    for (query, printed) in models(&script, &printed) {
        let single = query.map(|query| alone(&script, query));
        let interpretation = model::read(
            &printed,
            &model.display().to_string(),
            single.as_ref().unwrap_or(&script),
            dialect,
        )?;
        let holding =
            query.and_then(|query| script.queries().nth(query)).map(|end| in_force(&script, end));
        let holds = |position: &usize| {
            holding.as_ref().is_none_or(|all| all.binary_search(position).is_ok())
        };
        let commands = script
            .commands
            .iter()
            .zip(0..)
            .filter(|(_, position)| holds(position))
            .map(|(it, _)| it.clone())
            .collect();
        let part = Script { commands, terms: script.terms.clone() };
        let mut evaluator = Evaluator::new(&part, &interpretation);
        let places = assertion_indices(&script)
            .into_iter()
            .zip(places_of_assertions(&args.file, &text))
            .filter(|(position, _)| holds(position));
        for (assertion, (_, (line, column))) in part.assertions().zip(places) {
            let outcome = evaluator.value(assertion);
            let atoms = if args.json || shows_evidence {
                evidence(&mut evaluator, assertion, MOST_ATOMS)
            } else {
                Vec::new()
            };
            let evidence = atoms.into_iter().map(|atom| shown_atom(&script.terms, atom)).collect();
            let (value, reason) = verdict(&outcome);
            all.push(Evaluated {
                query: query.map(|it| it + 1),
                line,
                column,
                term: shown(&script.terms, assertion),
                value,
                reason,
                evidence,
            });
        }
    }
    let mut report = Vec::new();
    if args.json {
        crate::commands::job::write_json(&mut report, &all)?;
    } else {
        for each in &all {
            each.query.iter().try_for_each(|query| write!(report, "query {query}: "))?;
            write_lines(&mut report, &name, each)?;
        }
    }
    Ok(report)
}

/// Searches for a small model of a file: what is printed of it.
pub(crate) fn search(file: &Path, theories: &[PathBuf]) -> anyhow::Result<Vec<u8>> {
    load_theories(theories)?;
    let script = parse_file(file, &read_without_solver(file)?, None)?;
    Ok(model_search::answer(&script, &|| false).1.into_bytes())
}

/// Whether there is anything in a text but white space and comments.
fn holds_something(text: &str) -> bool {
    !matches!(Lexer::new(text, false).next_token(), Ok(token) if token.kind == TokenKind::End)
}

fn write_lines(report: &mut Vec<u8>, name: &str, each: &Evaluated) -> std::io::Result<()> {
    let Evaluated { line, column, value, reason, evidence, .. } = each;
    write!(report, "{name}:{line}:{column}: {value}")?;
    if let Some(reason) = reason {
        write!(report, ": {reason}")?;
    }
    writeln!(report)?;
    for Atom { term, value, arguments } in evidence {
        write!(report, "    {term} is {value}")?;
        // A literal shows its value already.
        let told: Vec<String> = arguments
            .iter()
            .filter(|argument| argument.term != argument.value)
            .map(|Argument { term, value }| format!("{term} is {value}"))
            .collect();
        if !told.is_empty() {
            write!(report, ", where {}", told.join(", "))?;
        }
        writeln!(report)?;
    }
    Ok(())
}

/// The word for an outcome, and the reason if there is more to say.
fn verdict(outcome: &Outcome) -> (&'static str, Option<String>) {
    match outcome {
        Ok(value) if value.is_bool(true) => ("true", None),
        Ok(_) => ("false", None),
        Err(Open::Free) => ("free", None),
        Err(why) => ("unknown", Some(why.to_string())),
    }
}

fn shown_atom(terms: &Terms, atom: Evidence) -> Atom {
    let value = |outcome: Outcome| match outcome {
        Ok(value) => shortened(&value.to_string(), LONGEST_SHOWN),
        Err(Open::Free) => "free".to_owned(),
        Err(why) => format!("unknown ({why})"),
    };
    let arguments = atom.arguments.into_iter();
    let arguments = arguments
        .map(|(term, outcome)| Argument { term: shown(terms, term), value: value(outcome) });
    Atom {
        term: shown(terms, atom.term),
        arguments: arguments.collect(),
        value: value(atom.outcome),
    }
}

fn shown(terms: &Terms, term: TermId) -> String {
    shortened(
        &print_term(terms, term, Dialect::SmtLib26).unwrap_or_else(|error| error.to_string()),
        LONGEST_SHOWN,
    )
}

/// Line and column of each `(assert …)` in the script's file, in order.
fn places_of_assertions(script: &Path, text: &str) -> Vec<(usize, usize)> {
    let places = find_commands(text).into_iter().filter(|it| it.is("assert"));

    // Each place is counted from the one before, or the time would be quadratic.
    let mut before = 0;
    let (_, mut place) = find_origin(script);
    let advance = |WrittenCommand { bytes, .. }| {
        place = place.advance(line_and_column(&text[before..], bytes.start - before));
        before = bytes.start;
        (place.line, place.column)
    };
    places.map(advance).collect()
}

/// The models in a solver's output, each with its query if the script is incremental. Their lines
/// keep their numbers.
fn models(script: &Script, printed: &str) -> Vec<(Option<usize>, String)> {
    let echoes = script.commands.iter().filter_map(|command| match command {
        Command::Other(text) if command.is_other("echo") => text.as_str().split('"').nth(1),
        _ => None,
    });
    let echoes: Vec<&str> = echoes.filter(|it| Answer::said(it).is_none()).collect();
    let lines: Vec<&str> = printed
        .lines()
        .map(|line| if echoes.contains(&line.trim().trim_matches('"')) { "" } else { line })
        .collect();
    let starts: Vec<usize> = (0..lines.len())
        .filter(|&line| Answer::said(lines[line]).is_some())
        .chain([lines.len()])
        .collect();
    let model = |(query, span): (usize, &[usize])| {
        let text = "\n".repeat(span[0] + 1) + &lines[span[0] + 1..span[1]].join("\n");
        (lines[span[0]].trim() == "sat" && holds_something(&text)).then_some((Some(query), text))
    };
    let each: Vec<_> = starts.windows(2).enumerate().filter_map(model).collect();
    let is_paired =
        script.is_incremental() && starts.len() == script.queries().count() + 1 && !each.is_empty();
    if is_paired {
        each
    } else {
        vec![(None, if echoes.is_empty() { printed.to_owned() } else { lines.join("\n") })]
    }
}
