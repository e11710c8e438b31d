//! What commands that are kept as text declare: sorts, and what only some solvers' commands
//! declare.

use rustc_hash::FxHashSet;

use super::super::dialect::Dialect;
use super::super::lexer::{Token, TokenKind};
use super::super::script::{Command, Script};
use super::super::signature::MAX_VARIABLES;
use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::error::{Fault, Parsed};
use super::scope::{Function, Meaning, SortMeaning};
use super::{ParseOptions, Parser};

/// Whether a command of this name, which we do not know, declares something.
pub(crate) fn is_declaration(name: &str) -> bool {
    ["declare-", "define-", "synth-"].iter().any(|prefix| name.starts_with(prefix))
}

/// The functions and constants that a script declares in commands that are kept as text.
#[derive(Debug, Default)]
pub struct NamesInText {
    /// Constructors, selectors, testers, and what a solver's own commands declare.
    pub(crate) all: FxHashSet<Symbol>,
    pub(crate) constructors: FxHashSet<Symbol>,
}

impl NamesInText {
    pub fn of(script: &Script) -> Self {
        let mut text = String::new();
        for command in &script.commands {
            if let Command::Other(own) = command
                && is_declaration(own.as_str().trim_start_matches('(').trim_start())
            {
                text.push_str(own.as_str());
            }
        }
        let mut names = NamesInText::default();
        if text.is_empty() {
            return names;
        }

        // Lenient, because a name may be declared again after a `pop`.
        let mut parser =
            Parser::new(&text, ParseOptions { dialect: Some(Dialect::SmtLib26) }, true);
        while parser.read_to_fault().is_some() {}
        let declared: Vec<&str> = parser.scope.declared().collect();
        for word in declared {
            let name = parser.scope.name(word);
            names.all.insert(parser.scope.symbol(name));
            if parser.is_constructor(name) {
                names.constructors.insert(parser.scope.symbol(name));
            }
        }
        names
    }
}

impl Parser<'_> {
    pub(super) fn declare_sort(&mut self) -> Parsed<()> {
        let name = Symbol::new(self.symbol("the name of the sort")?);
        let token = self.token()?;
        // Z3 reads `(declare-sort S)` as arity 0.
        let arity = self.index_or(token, 0)?;
        self.has_sorts = true;
        self.scope.set_sort(name, SortMeaning::Declared(arity as usize));
        Ok(())
    }

    pub(super) fn declare_sort_parameter(&mut self) -> Parsed<()> {
        let name = Symbol::new(self.symbol("the name of the sort parameter")?);
        self.has_sorts = true;
        self.has_sort_parameters = true;
        self.scope.set_sort(name, SortMeaning::Parameter);
        Ok(())
    }

    /// Reads the sorts of a declaration again from `start`, if sort parameters are among them.
    pub(super) fn read_polymorphic(
        &mut self,
        start: usize,
        is_constant: bool,
    ) -> Parsed<Option<Function>> {
        if !self.has_sort_parameters || is_constant {
            return Ok(None);
        }

        let end = self.lexer.position();
        let mut variables = Vec::new();
        self.lexer.seek(start);
        while self.lexer.position() < end {
            let token = self.token()?;
            let name = Symbol::new(self.text(token).trim_matches('|'));
            let is_parameter = matches!(self.scope.sort(name), Some(SortMeaning::Parameter));
            if is_parameter && !variables.contains(&name) && variables.len() < MAX_VARIABLES {
                variables.push(name);
            }
        }
        if variables.is_empty() {
            return Ok(None);
        }

        self.lexer.seek(start);
        self.token()?;
        let mut parameters = Vec::new();
        while let Some(token) = self.next_item()? {
            parameters.push(self.sort_pattern(token, &variables, 0)?);
        }

        let token = self.token()?;
        let result = self.sort_pattern(token, &variables, 0)?;
        Ok(Some(Function { variables: variables.len(), ..Function::plain(parameters, result) }))
    }

    pub(super) fn define_sort(&mut self) -> Parsed<()> {
        let name = Symbol::new(self.symbol("the name of the sort")?);
        self.expect(TokenKind::LeftParenthesis, "'(' and the sort's parameters")?;
        let variables = self.symbols_of_list()?;
        let token = self.token()?;
        let pattern = self.sort_pattern(token, &variables, 0)?;
        self.has_sorts = true;
        self.scope.set_sort(name, SortMeaning::Defined(variables.len(), pattern));
        Ok(())
    }

    /// Symbols up to the ')' of their list; at most as many as a signature has variables.
    pub(super) fn symbols_of_list(&mut self) -> Parsed<Vec<Symbol>> {
        let mut symbols = Vec::new();
        while let Some(token) = self.next_item()? {
            if symbols.len() == MAX_VARIABLES {
                return Err(Fault::new(
                    token.start,
                    "another parameter",
                    "at most 8 parameters of a sort",
                ));
            }
            symbols.push(Symbol::new(self.symbol_text(token, "a sort parameter")?));
        }
        Ok(symbols)
    }

    /// `x S`: a variable of Z3's fixed points, or of a synthesis problem.
    pub(super) fn declare_variable(&mut self) -> Parsed<()> {
        let (name, _) = self.name("the name of the variable")?;
        let sort = self.sort()?;
        self.scope.set(name, Meaning::Constant(sort));
        Ok(())
    }

    /// `p (S…) …`: a relation of Z3's fixed points.
    pub(super) fn declare_relation(&mut self) -> Parsed<()> {
        let (name, token) = self.name("the name of the relation")?;
        let parameters = self.sorts_of_list()?;
        self.declare(name, token, &parameters, Sort::BOOL)?;
        // The names of its tables may follow.
        self.skip_list()?;
        self.lexer.seek(self.lexer.position() - 1);
        Ok(())
    }

    /// After a solver's own command that declares something: its first name, or those of the lists
    /// in its first list (`(declare-funs ((f Int Int) (c Int)))`), mean what only the solver knows.
    pub(super) fn declare_unknown(&mut self) -> Parsed<()> {
        let mut token = self.token()?;
        if token.kind != TokenKind::LeftParenthesis {
            self.bind_unknown(token);
            return Ok(());
        }
        loop {
            token = self.token()?;
            match token.kind {
                TokenKind::LeftParenthesis => {
                    let name = self.token()?;
                    self.bind_unknown(name);
                    self.lexer.seek(name.start as usize);
                    self.skip_list()?;
                }
                TokenKind::RightParenthesis | TokenKind::End => return Ok(()),
                _ => {}
            }
        }
    }

    fn bind_unknown(&mut self, token: Token) {
        let Ok(text) = self.symbol_text(token, "a name") else { return };
        let name = self.scope.name(text);
        // The command may only mention a constant of the standard, such as `true`.
        let is_standard = self.scope.readings(name).iter().any(|reading| {
            let signature = reading.op.signature();
            signature.parameters.is_empty() && signature.indices.is_empty() && !signature.extension
        });
        if self.scope.is_free(name) && !is_standard {
            self.scope.set(name, Meaning::Constant(Sort::UNKNOWN));
        }
    }
}
