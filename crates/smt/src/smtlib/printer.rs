//! Prints scripts in each dialect: commands, declarations, sorts and symbols.

mod error;
mod overloads;
mod spelling;
mod term;

use std::borrow::Cow;

use rustc_hash::FxHashSet;

use super::dialect::Dialect;
use super::script::{Command, Declaration, Definition, Script};
use super::signature::table;
use super::sort::Sort;
use super::symbol::Symbol;
use super::term::{TermId, Terms};
use term::Piece;

pub use error::PrintError;
pub(crate) use spelling::spell_symbol;
pub use spelling::write_symbol;

pub(super) use spelling::{is_simple, with_regex_sort};

/// What a printer may replace.
#[derive(Clone, Debug, Default)]
pub struct PrintOptions {
    /// The names that a solver has for logics: `(from, to)`. A logic that is not among them keeps
    /// its name.
    pub logic_names: Vec<(Symbol, Symbol)>,
}

/// Prints a script, one command a line.
///
/// # Errors
/// What the dialect cannot spell.
pub fn print(
    script: &Script,
    dialect: Dialect,
    options: &PrintOptions,
) -> Result<String, PrintError> {
    // Most terms take about a dozen bytes.
    let mut out = String::with_capacity(64 + 16 * script.terms.len());
    print_into(&mut out, script, dialect, options)?;
    Ok(out)
}

impl Script {
    /// As [`print()`] with the default options.
    pub fn to_text(&self, dialect: Dialect) -> Result<String, PrintError> {
        print(self, dialect, &PrintOptions::default())
    }

    /// The same for a user, who may copy it anywhere.
    pub fn to_file_text(&self, dialect: Dialect) -> Result<String, PrintError> {
        Ok(super::parser::name_dialect(self.to_text(dialect)?, dialect))
    }
}

/// The assertions of a printed script on one line: the first, and as many more as fit into 100
/// bytes. `…` stands for the rest, also of a first one that has over 300 characters. A script
/// without any shows its last definition.
pub fn assertions_in_brief(text: &str) -> String {
    const MOST_BYTES: usize = 100;
    const MOST_OF_FIRST: usize = 300;

    // A solver may be slow on definitions that no assertion uses.
    let is_definition =
        |line: &&str| line.starts_with("(define-") || line.starts_with("(declare-d");
    let first = assertion_lines(text).next().or_else(|| text.lines().rfind(is_definition));
    let first = first.unwrap_or_default();
    if let Some((end, _)) = first.char_indices().nth(MOST_OF_FIRST) {
        return format!("{}…", &first[..end]);
    }

    let mut brief = first.to_owned();
    for line in assertion_lines(text).skip(1) {
        brief.push(' ');
        if brief.len() + line.len() > MOST_BYTES {
            brief.push('…');
            break;
        }
        brief.push_str(line);
    }
    brief
}

fn assertion_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().filter(|line| line.starts_with("(assert"))
}

/// Appends a script to `out`, as [`print()`] writes it.
///
/// # Errors
/// What the dialect cannot spell; `out` then holds what came before it.
pub fn print_into(
    out: &mut String,
    script: &Script,
    dialect: Dialect,
    options: &PrintOptions,
) -> Result<(), PrintError> {
    let mut printer = Printer::new(out, &script.terms, dialect);
    printer.declared = clashing_declarations(script);
    printer.overloaded = overloads::find_overloaded(script);
    let has_own_reglan =
        |it: &Command| it.is_other("declare-sort RegLan ") || it.is_other("define-sort RegLan ");
    if script.commands.iter().any(has_own_reglan) {
        printer.sorts = Dialect::SmtLib26;
    }
    script.commands.iter().try_for_each(|command| printer.command(command, options))
}

/// Prints one term.
pub fn print_term(terms: &Terms, term: TermId, dialect: Dialect) -> Result<String, PrintError> {
    let mut out = String::new();
    Printer::new(&mut out, terms, dialect).term(term)?;
    Ok(out)
}

/// Names that the script declares although they are spellings of operators: usually none.
fn clashing_declarations(script: &Script) -> Vec<Symbol> {
    let names = script.commands.iter().flat_map(Command::names);
    names.filter(|&name| !table().readings(name).is_empty()).collect()
}

/// Writes commands and terms behind what `out` holds.
struct Printer<'a> {
    out: &'a mut String,
    terms: &'a Terms,
    dialect: Dialect,
    /// What the script declares although operators are spelled so: such an operator cannot be
    /// printed.
    declared: Vec<Symbol>,
    /// The names that a solver can only read with their sorts.
    overloaded: FxHashSet<Symbol>,
    /// The dialect of the names of sorts. A script's own `RegLan` keeps its name.
    sorts: Dialect,
    /// What of a term is still to be printed, innermost last.
    stack: Vec<Piece>,
}

impl<'a> Printer<'a> {
    fn new(out: &'a mut String, terms: &'a Terms, dialect: Dialect) -> Self {
        Printer {
            out,
            terms,
            dialect,
            declared: Vec::new(),
            overloaded: FxHashSet::default(),
            sorts: dialect,
            stack: Vec::with_capacity(32),
        }
    }

    fn command(&mut self, command: &Command, options: &PrintOptions) -> Result<(), PrintError> {
        match command {
            Command::SetLogic(logic) => {
                let renamed = options.logic_names.iter().find(|(from, _)| from == logic);
                self.out.push_str("(set-logic ");
                self.symbol(renamed.map_or(*logic, |(_, to)| *to));
            }
            Command::Declare(declaration) => self.declaration(declaration),
            Command::Define(definition) => {
                self.out.push_str("(define-fun ");
                self.prototype(definition);
                self.out.push(' ');
                self.term(definition.body)?;
            }
            Command::DefineRecursive(definitions) => self.recursive(definitions)?,
            Command::Assert(term) => {
                self.out.push_str("(assert ");
                self.term(*term)?;
            }
            Command::CheckSat => self.out.push_str("(check-sat"),
            Command::CheckSatAssuming(terms) => {
                self.out.push_str("(check-sat-assuming (");
                self.list(terms)?;
            }
            Command::GetValue(terms) => {
                self.out.push_str("(get-value (");
                self.list(terms)?;
            }
            Command::Push(count) => {
                self.out.push_str("(push ");
                self.numeral(*count);
            }
            Command::Pop(count) => {
                self.out.push_str("(pop ");
                self.numeral(*count);
            }
            Command::Other(text) => {
                self.kept(*text)?;
                self.out.push('\n');
                return Ok(());
            }
        }
        self.out.push_str(")\n");
        Ok(())
    }

    fn declaration(&mut self, declaration: &Declaration) {
        self.out.push_str("(declare-fun ");
        self.symbol(declaration.name);
        self.out.push_str(" (");
        for (position, &sort) in declaration.parameters.iter().enumerate() {
            if position > 0 {
                self.out.push(' ');
            }
            self.sort(sort);
        }
        self.out.push_str(") ");
        self.sort(declaration.sort);
    }

    /// `f ((x S)…) S`
    fn prototype(&mut self, definition: &Definition) {
        self.symbol(definition.name);
        self.out.push_str(" (");
        self.sorted_variables(&definition.parameters);
        self.out.push_str(") ");
        self.sort(definition.sort);
    }

    fn recursive(&mut self, definitions: &[Definition]) -> Result<(), PrintError> {
        if let [definition] = definitions {
            self.out.push_str("(define-fun-rec ");
            self.prototype(definition);
            self.out.push(' ');
            return self.term(definition.body);
        }
        self.out.push_str("(define-funs-rec (");
        for definition in definitions {
            self.out.push('(');
            self.prototype(definition);
            self.out.push(')');
        }
        self.out.push_str(") (");
        let bodies: Vec<TermId> = definitions.iter().map(|definition| definition.body).collect();
        self.list(&bodies)
    }

    /// The terms with blanks between them, and the parenthesis that closes the list.
    fn list(&mut self, terms: &[TermId]) -> Result<(), PrintError> {
        for (position, &term) in terms.iter().enumerate() {
            if position > 0 {
                self.out.push(' ');
            }
            self.term(term)?;
        }
        self.out.push(')');
        Ok(())
    }

    fn sorted_variables(&mut self, variables: &[(Symbol, Sort)]) {
        for (position, &(name, sort)) in variables.iter().enumerate() {
            self.out.push_str(if position > 0 { " (" } else { "(" });
            self.symbol(name);
            self.out.push(' ');
            self.sort(sort);
            self.out.push(')');
        }
    }

    fn symbol(&mut self, name: Symbol) {
        let text = name.as_str();
        if name.is_simple() {
            self.out.push_str(text);
        } else {
            self.out.push('|');
            self.out.push_str(text);
            self.out.push('|');
        }
    }

    fn sort(&mut self, sort: Sort) {
        let text = sort.built_in_name().map_or_else(|| Cow::Owned(sort.to_string()), Cow::Borrowed);
        self.out.push_str(&with_regex_sort(&text, self.sorts));
    }

    fn numeral(&mut self, value: u32) {
        self.out.push_str(value.format_into(&mut std::fmt::NumBuffer::new()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_brief_has_few_assertions_and_cuts_a_long_one() {
        let of_length = |count| format!("(assert (= s \"{}\"))\n", "ä".repeat(count));

        assert_eq!(assertions_in_brief("(assert a)\n(assert b)\n"), "(assert a) (assert b)");
        assert!(assertions_in_brief(&of_length(100).repeat(2)).ends_with("\")) …"));
        assert_eq!(assertions_in_brief(&of_length(1000)).chars().count(), 301);
    }
}
