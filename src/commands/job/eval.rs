//! What a script's assertions are under a model, without a solver.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::io::Write;
use std::path::{Path, PathBuf};

use serde::Serialize;

use crate::commands::job::input::{load_theories, read, read_without_solver};
use crate::defects::oracle::model_search;
use crate::defects::oracle::queries::{Formula, list_formulas};
use crate::defects::oracle::responses::{Response, is_model, split_output};
use msf_smt::operator::declarations::assertion_indices;
use msf_smt::semantics::evaluate::{Evaluator, Open, Outcome};
use msf_smt::semantics::evidence::{Evidence, evidence};
use msf_smt::semantics::model;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::lexer::{Lexer, TokenKind, line_and_column};
use msf_smt::smtlib::outline::{WrittenCommand, find_commands};
use msf_smt::smtlib::parser::ParseError;
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::term::{TermId, Terms};
use msf_smt::text::log::find_origin;
use msf_smt::text::parse_file;
use msf_solvers::solver::answer::Answer;
use msf_support::text::shortened;

/// Characters of a term or a value that are shown.
const LONGEST_SHOWN: usize = 120;
/// The query of a model that stands for no single one.
const ALL_ASSERTIONS: usize = usize::MAX;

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
    /// unknown for scripts with functions, floating-point or datatype variables, or several queries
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
    let is_incremental = script.is_incremental();
    let places = find_places(&args.file, &text, &script);
    let mut all = Vec::new();
    for (Formula { query, script: formula, positions }, part) in pair_models(&script, &printed) {
        let read = model::read(&part.text, &model.display().to_string(), &formula, dialect);
        let interpretation =
            read.map_err(|it| ParseError { line: it.line + part.lines_before, ..it })?;
        let mut evaluator = Evaluator::new(&formula, &interpretation);

        for (assertion, position) in formula.assertions().zip(positions) {
            let outcome = evaluator.value(assertion);
            let atoms = if args.json || shows_evidence {
                evidence(&mut evaluator, assertion, MOST_ATOMS)
            } else {
                Vec::new()
            };

            let (line, column) = places.get(&position).copied().unwrap_or_default();
            let (value, reason) = verdict(&outcome);
            all.push(Evaluated {
                query: (query != ALL_ASSERTIONS && is_incremental).then(|| query + 1),
                line,
                column,
                term: shown(&formula.terms, assertion),
                value,
                reason,
                evidence: atoms.into_iter().map(|atom| shown_atom(&formula.terms, atom)).collect(),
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

/// Line and column in the script's file of each assertion and query, by the position of its command.
fn find_places(file: &Path, text: &str, script: &Script) -> HashMap<usize, (usize, usize)> {
    let is_query = |name: &str| name.starts_with("check-sat") || name == "query";
    let written = find_commands(text)
        .into_iter()
        .filter(|it| it.is("assert") || it.name.is_some_and(is_query));
    let positions = (0..script.commands.len()).filter(|&it| {
        matches!(script.commands[it], Command::Assert(_)) || script.commands[it].is_query()
    });

    // Each place is counted from the one before, or the time would be quadratic.
    let mut before = 0;
    let (_, mut place) = find_origin(file);
    let advance = |WrittenCommand { bytes, .. }| {
        place = place.advance(line_and_column(&text[before..], bytes.start - before));
        before = bytes.start;
        (place.line, place.column)
    };
    positions.zip(written.map(advance)).collect()
}

/// A part of a solver's output.
struct Part {
    lines_before: usize,
    text: String,
}

/// Each model in a solver's output with the formula of its query. If the output has no answer for
/// each query, it is one model of all assertions.
fn pair_models<'a>(
    script: &'a Script,
    printed: &str,
) -> Box<dyn Iterator<Item = (Formula, Part)> + 'a> {
    let echoes = script.commands.iter().filter_map(|command| match command {
        Command::Other(text) if command.is_other("echo") => text.as_str().split('"').nth(1),
        _ => None,
    });
    let echoes: HashSet<&str> = echoes.filter(|it| Answer::said(it).is_none()).collect();
    let blank = |line| if echoes.contains(str::trim(line).trim_matches('"')) { "\n" } else { line };
    let printed: String = printed.split_inclusive('\n').map(blank).collect();

    let (before, responses) = split_output(&printed);
    let mut line = before.matches('\n').count();
    let mut models = BTreeMap::new();
    for (query, response) in responses.iter().enumerate() {
        line += 1;
        let text = without_remarks(response);
        if response.answer == Answer::Sat && holds_something(&text) {
            models.insert(query, Part { lines_before: line, text });
        }
        line += response.text.matches('\n').count();
    }

    if responses.len() != script.queries().count() || models.is_empty() {
        let positions = assertion_indices(script);
        let all = Formula { query: ALL_ASSERTIONS, script: script.clone(), positions };
        return Box::new(std::iter::once((all, Part { lines_before: 0, text: printed })));
    }

    let queries: HashSet<usize> = models.keys().copied().collect();
    let formulas = list_formulas(script, move |it| queries.contains(&it));
    Box::new(formulas.zip(models.into_values()))
}

/// The text after an answer, with blank lines in place of optima and statistics.
fn without_remarks(response: &Response<'_>) -> String {
    let remarks =
        response.list_expressions().filter(|it| !is_model(it) && !it.starts_with("(error"));
    remarks.fold(response.text.to_owned(), |text, it| {
        text.replacen(it, &"\n".repeat(it.matches('\n').count()), 1)
    })
}
