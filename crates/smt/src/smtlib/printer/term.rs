//! Prints terms: those that are shallow by recursion, all others with an explicit stack.

use std::fmt::Write;

use super::super::bit_vector;
use super::super::dialect::Dialect;
use super::super::literal::{self, Unwritable};
use super::super::signature::{Form, Op, Spelling};
use super::super::symbol::Symbol;
use super::super::term::{Head, LiteralKind, TermId};
use super::spelling::with_regex_sort;
use super::{PrintError, Printer};

/// How deep terms are printed by recursion: what people and generators write.
const SHALLOW: u32 = 32;

/// What is still to be printed, innermost last: an explicit stack, because terms nest deeper than
/// threads' stacks.
#[derive(Clone, Copy)]
pub(super) enum Piece {
    Term(TermId),
    /// A term behind a blank.
    Argument(TermId),
    Text(&'static str),
    Symbol(Symbol),
    Verbatim(Symbol),
    /// Text that the parser kept, with string literals that the dialect may spell otherwise.
    Attributes(Symbol),
    /// A numeral behind a blank.
    Index(u32),
}

impl Printer<'_> {
    /// Prints a term.
    pub(super) fn term(&mut self, root: TermId) -> Result<(), PrintError> {
        self.shallow(root, SHALLOW)
    }

    /// Prints a term by recursion as long as it is made of operators and leaves, and does not nest
    /// deeper than `levels`: the explicit stack costs more than the printing.
    fn shallow(&mut self, term: TermId, levels: u32) -> Result<(), PrintError> {
        let terms = self.terms;
        let op = match terms.head(term) {
            Head::Literal(kind) => return self.literal(kind, terms.text(term)),
            Head::Constant(name) => {
                self.write_declared(name, term);
                return Ok(());
            }
            Head::Bound(name) => {
                self.symbol(name);
                return Ok(());
            }
            Head::Operator(op) if levels > 0 && terms.indices(term).is_empty() => op,
            _ => return self.deep(term),
        };
        let spelling = self.spelling(op)?;
        let arguments = terms.arguments(term);
        if spelling.form != Form::Plain || arguments.is_empty() {
            return self.deep(term);
        }
        self.out.push('(');
        self.out.push_str(&spelling.name);
        for &argument in arguments {
            self.out.push(' ');
            self.shallow(argument, levels - 1)?;
        }
        self.out.push(')');
        Ok(())
    }

    /// Prints a term with an explicit stack, above what is stacked already.
    fn deep(&mut self, root: TermId) -> Result<(), PrintError> {
        let base = self.stack.len();
        self.stack.push(Piece::Term(root));
        while self.stack.len() > base
            && let Some(piece) = self.stack.pop()
        {
            match piece {
                Piece::Term(term) => self.open(term)?,
                Piece::Argument(term) => {
                    self.out.push(' ');
                    self.open(term)?;
                }
                Piece::Text(text) => self.out.push_str(text),
                Piece::Symbol(name) => self.symbol(name),
                Piece::Verbatim(text) => self.out.push_str(text.as_str()),
                Piece::Attributes(text) => self.kept(text)?,
                Piece::Index(index) => {
                    self.out.push(' ');
                    self.numeral(index);
                }
            }
        }
        Ok(())
    }

    /// Prints a term up to its first argument, and stacks the rest.
    fn open(&mut self, term: TermId) -> Result<(), PrintError> {
        let arguments = self.terms.arguments(term);
        match self.terms.head(term) {
            Head::Literal(kind) => return self.literal(kind, self.terms.text(term)),
            Head::Constant(name) => self.write_declared(name, term),
            Head::Bound(name) => self.symbol(name),
            Head::Operator(op) => return self.operator(op, self.terms.indices(term), arguments),
            Head::Function(name) => {
                self.out.push('(');
                self.write_declared(name, term);
                self.stack_arguments(arguments);
            }
            Head::Verbatim(text) if arguments.is_empty() => self.out.push_str(text.as_str()),
            Head::Verbatim(text) => {
                self.out.push('(');
                self.out.push_str(text.as_str());
                self.stack_arguments(arguments);
            }
            Head::Let => self.stack_let(term, arguments),
            Head::Forall => self.quantifier("(forall (", term, arguments),
            Head::Exists => self.quantifier("(exists (", term, arguments),
            Head::Binder(name) => {
                self.out.push('(');
                self.symbol(name);
                self.quantifier(" (", term, arguments);
            }
            Head::Application => {
                self.out.push('(');
                let (first, rest) = arguments.split_at(arguments.len().min(1));
                self.stack_arguments(rest);
                self.stack.extend(first.iter().map(|&function| Piece::Term(function)));
            }
            Head::Annotation(attributes) => {
                self.out.push_str("(!");
                self.stack.extend([
                    Piece::Text(")"),
                    Piece::Attributes(attributes),
                    Piece::Text(" "),
                ]);
                self.stack.extend(arguments.iter().map(|&argument| Piece::Argument(argument)));
            }
            Head::Match => self.stack_match(term, arguments),
        }
        Ok(())
    }

    fn stack_arguments(&mut self, arguments: &[TermId]) {
        self.stack.push(Piece::Text(")"));
        self.stack.extend(arguments.iter().rev().map(|&argument| Piece::Argument(argument)));
    }

    fn stack_let(&mut self, term: TermId, arguments: &[TermId]) {
        let Some((&body, values)) = arguments.split_last() else { return };
        self.out.push_str("(let (");
        self.stack.extend([Piece::Text(")"), Piece::Argument(body), Piece::Text(")")]);
        self.stack_pairs(term, values, Piece::Symbol);
    }

    fn stack_match(&mut self, term: TermId, arguments: &[TermId]) {
        let Some((&scrutinee, bodies)) = arguments.split_first() else { return };
        self.out.push_str("(match");
        self.stack.push(Piece::Text("))"));
        self.stack_pairs(term, bodies, Piece::Verbatim);
        self.stack.extend([Piece::Text(" ("), Piece::Argument(scrutinee)]);
    }

    /// Stacks `(b t) (b t)…` of the binders of `term` and these arguments.
    fn stack_pairs(&mut self, term: TermId, arguments: &[TermId], binder: fn(Symbol) -> Piece) {
        let pairs = arguments.iter().zip(self.terms.parts(term).binders);
        for (position, (&argument, &(name, _))) in pairs.enumerate().rev() {
            let open = Piece::Text(if position > 0 { " (" } else { "(" });
            self.stack.extend([Piece::Text(")"), Piece::Argument(argument), binder(name), open]);
        }
    }

    fn quantifier(&mut self, open: &str, term: TermId, arguments: &[TermId]) {
        self.out.push_str(open);
        self.sorted_variables(self.terms.parts(term).binders);
        self.out.push(')');
        self.stack_arguments(arguments);
    }

    /// The operator's spelling in this dialect, which no declared symbol may have.
    fn spelling(&self, op: Op) -> Result<&'static Spelling, PrintError> {
        let signature = op.signature();
        let operator = signature.name.as_str();
        let Some(spelling) = signature.spelling(self.dialect) else {
            return Err(PrintError::Operator { operator, dialect: self.dialect });
        };
        match self.declared.iter().find(|name| name.as_str() == spelling.name) {
            Some(&name) => Err(PrintError::Clash { name, operator, dialect: self.dialect }),
            None => Ok(spelling),
        }
    }

    fn operator(
        &mut self,
        op: Op,
        indices: &[u32],
        arguments: &[TermId],
    ) -> Result<(), PrintError> {
        let spelling = self.spelling(op)?;
        let trailing = spelling.form == Form::TrailingIndices;
        if arguments.is_empty() && indices.is_empty() {
            self.out.push_str(&spelling.name);
            return Ok(());
        }
        if !arguments.is_empty() {
            self.out.push('(');
            self.stack.push(Piece::Text(")"));
        }
        if trailing {
            self.stack.extend(indices.iter().rev().map(|&index| Piece::Index(index)));
        }
        if spelling.form == Form::Swapped {
            self.stack.extend(arguments.iter().map(|&argument| Piece::Argument(argument)));
        } else {
            self.stack.extend(arguments.iter().rev().map(|&argument| Piece::Argument(argument)));
        }
        if indices.is_empty() || trailing {
            self.out.push_str(&spelling.name);
            return Ok(());
        }
        self.out.push_str("(_ ");
        self.out.push_str(&spelling.name);
        for &index in indices {
            self.out.push(' ');
            self.numeral(index);
        }
        self.out.push(')');
        Ok(())
    }

    /// Text that the parser kept, with the dialect's string literals.
    pub(super) fn kept(&mut self, text: Symbol) -> Result<(), PrintError> {
        let translated = literal::translate(text.as_str(), Dialect::SmtLib26, self.dialect);
        let translated = translated.map_err(|error| self.code_point(error))?;
        self.out.push_str(&with_regex_sort(&translated, self.sorts));
        Ok(())
    }

    fn code_point(&self, error: Unwritable) -> PrintError {
        PrintError::CodePoint { code_point: error.0, dialect: self.dialect }
    }

    fn literal(&mut self, kind: LiteralKind, text: &[u32]) -> Result<(), PrintError> {
        match kind {
            LiteralKind::String => {
                return literal::write(text, self.dialect, self.out)
                    .map_err(|error| self.code_point(error));
            }
            LiteralKind::Hexadecimal => self.out.push_str("#x"),
            LiteralKind::Binary => {
                if let Some(value) = bit_vector::small_of_wide(text) {
                    let _ = write!(self.out, "(_ bv{value} {})", text.len());
                    return Ok(());
                }
                self.out.push_str("#b");
            }
            LiteralKind::Numeral | LiteralKind::Decimal => {}
        }
        self.out.extend(text.iter().filter_map(|&digit| char::from_u32(digit)));
        Ok(())
    }
}
