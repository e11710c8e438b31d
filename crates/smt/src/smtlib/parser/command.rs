//! Reads commands, and keeps the scope that they make.

use super::super::lexer::{Token, TokenKind};
use super::super::script::{Command, Declaration, Definition};
use super::super::signature::SortPattern;
use super::super::sort::Sort;
use super::super::symbol::Symbol;
use super::super::term::TermId;
use super::Parser;
use super::declaration::is_declaration;
use super::error::{Fault, Parsed};
use super::number::{is_of_reals, keeps_to_reals};
use super::scope::{Function, Meaning, NameId};

/// The most levels that one `push` may open: more is a mistake, and would only fill memory.
const MOST_LEVELS: u32 = 10_000;

impl Parser<'_> {
    /// Reads one command; `false` at the end of the text.
    pub(super) fn next_command(&mut self) -> Parsed<bool> {
        let open = self.token()?;
        match open.kind {
            TokenKind::End => return Ok(false),
            TokenKind::LeftParenthesis => {}
            _ => return Err(self.unexpected(open, "'(' and a command")),
        }
        let head = self.token()?;
        if head.kind != TokenKind::Symbol {
            return Err(self.unexpected(head, "the name of a command"));
        }
        let mark = self.scope.mark();
        match self.command(open, self.text(head)) {
            Ok(command) => self.commands.push(command),
            Err(fault) => {
                // Only what this command bound: earlier declarations stay.
                self.scope.undo(mark);
                return Err(fault);
            }
        }
        self.keep_named();
        Ok(true)
    }

    /// A name that `:named` introduced under a binder lives on after it.
    fn keep_named(&mut self) {
        for (name, sort) in std::mem::take(&mut self.named) {
            if self.scope.meaning(name) != Meaning::Constant(sort) {
                self.scope.set(name, Meaning::Constant(sort));
            }
        }
    }

    fn command(&mut self, open: Token, name: &str) -> Parsed<Command> {
        let command = match name {
            "assert" => {
                let token = self.token()?;
                let term = self.term_from(token)?;
                self.check_sort(term, Sort::BOOL, token.start, "an assertion")?;
                Command::Assert(term)
            }
            "declare-fun" | "declare-const" => self.declaration(name == "declare-const")?,
            "define-fun" => Command::Define(self.definition(false, true)?),
            "define-const" => Command::Define(self.definition(false, false)?),
            "define-fun-rec" => Command::DefineRecursive(vec![self.definition(true, true)?]),
            "define-funs-rec" => self.recursive_definitions()?,
            "set-logic" => {
                let logic = self.symbol("the name of a logic")?;
                self.higher_order = logic.starts_with("HO_");
                self.has_only_reals = is_of_reals(logic)
                    && *self.keeps_to_reals.get_or_init(|| keeps_to_reals(self.text));
                Command::SetLogic(Symbol::new(logic))
            }
            "push" | "pop" => self.level(name == "push")?,
            "get-value" | "check-sat-assuming" => {
                self.expect(TokenKind::LeftParenthesis, "'(' and terms")?;
                let terms = self.terms_of_list(name == "check-sat-assuming")?;
                if name == "get-value" {
                    Command::GetValue(terms)
                } else {
                    Command::CheckSatAssuming(terms)
                }
            }
            "check-sat" => {
                let Some(token) = self.next_item()? else { return Ok(Command::CheckSat) };
                self.lexer.seek(token.start as usize);
                // Z3 takes assumptions here too.
                return Ok(Command::CheckSatAssuming(self.terms_of_list(true)?));
            }
            _ => return self.other_command(open, name),
        };
        self.expect(TokenKind::RightParenthesis, "')' after the command")?;
        Ok(command)
    }

    /// A command that is kept verbatim, though the scope may have to know of it.
    fn other_command(&mut self, open: Token, name: &str) -> Parsed<Command> {
        let inside = self.lexer.position();
        let end = self.skip_list()?.end;
        let command = Command::Other(self.verbatim_text(open.start, end));
        let after = self.lexer.position();
        let declares = match name {
            "declare-sort" => Self::declare_sort,
            "declare-type-var" | "declare-sort-parameter" => Self::declare_sort_parameter,
            "define-sort" => Self::define_sort,
            "declare-datatypes" | "declare-codatatypes" => Self::declare_datatypes,
            "declare-datatype" | "declare-codatatype" => Self::declare_datatype,
            "declare-var" => Self::declare_variable,
            "declare-rel" => Self::declare_relation,
            "reset" => {
                self.scope.reset();
                self.levels.clear();
                return Ok(command);
            }
            "reset-assertions" => {
                if !self.global_declarations {
                    self.scope.reset();
                }
                self.levels.clear();
                return Ok(command);
            }
            "set-option" => {
                self.global_declarations =
                    command.sets_global_declarations().unwrap_or(self.global_declarations);
                return Ok(command);
            }
            _ if is_declaration(name) => {
                self.lexer.seek(inside);
                self.declare_unknown()?;
                self.lexer.seek(after);
                return Ok(command);
            }
            _ => return Ok(command),
        };
        self.lexer.seek(inside);
        declares(self)?;
        self.expect(TokenKind::RightParenthesis, "')' after the command")?;
        self.lexer.seek(after);
        Ok(command)
    }

    /// Terms up to the ')' of their list.
    fn terms_of_list(&mut self, boolean: bool) -> Parsed<Vec<TermId>> {
        let mut terms = Vec::new();
        while let Some(token) = self.next_item()? {
            let term = self.term_from(token)?;
            if boolean {
                self.check_sort(term, Sort::BOOL, token.start, "an assumption")?;
            }
            terms.push(term);
        }
        Ok(terms)
    }

    fn level(&mut self, push: bool) -> Parsed<Command> {
        let token = self.token()?;
        // Z3 reads `(push)` as `(push 1)`.
        let count = self.index_or(token, 1)?;
        if push {
            if count > MOST_LEVELS {
                return Err(self.unexpected(token, format!("at most {MOST_LEVELS} levels")));
            }
            let mark = self.scope.mark();
            self.levels.extend(std::iter::repeat_n(mark, count as usize));
            return Ok(Command::Push(count));
        }
        let Some(left) = self.levels.len().checked_sub(count as usize) else {
            let found = format!("(pop {count}) with {} levels open", self.levels.len());
            return Err(Fault::new(token.start, found, "no more than the open levels"));
        };
        if count > 0 && !self.global_declarations {
            self.scope.undo(self.levels[left]);
        }
        self.levels.truncate(left);
        Ok(Command::Pop(count))
    }

    fn declaration(&mut self, constant: bool) -> Parsed<Command> {
        let (name, token) = self.name("the name to declare")?;
        let start = self.lexer.position();
        let parameters = if constant { Vec::new() } else { self.sorts_of_list()? };
        let sort = self.sort()?;

        match self.read_polymorphic(start, constant)? {
            Some(function) => self.declare_function(name, token, function)?,
            None => self.declare(name, token, &parameters, sort)?,
        }
        Ok(Command::Declare(Declaration { name: self.scope.symbol(name), parameters, sort }))
    }

    pub(super) fn sorts_of_list(&mut self) -> Parsed<Vec<Sort>> {
        self.expect(TokenKind::LeftParenthesis, "'(' and the parameters' sorts")?;
        let mut sorts = Vec::new();
        while let Some(token) = self.next_item()? {
            sorts.push(self.sort_from(token)?);
        }
        Ok(sorts)
    }

    pub(super) fn declare(
        &mut self,
        name: NameId,
        token: Token,
        parameters: &[Sort],
        sort: Sort,
    ) -> Parsed<()> {
        let parameters = parameters.iter().map(|&sort| SortPattern::Sort(sort)).collect();
        self.declare_function(name, token, Function::plain(parameters, SortPattern::Sort(sort)))
    }

    pub(super) fn declare_function(
        &mut self,
        name: NameId,
        token: Token,
        function: Function,
    ) -> Parsed<()> {
        if !self.lenient && self.scope.is_declared(name, &function.parameters, &function.result) {
            let found = format!("a second declaration of {}", self.scope.symbol(name));
            return Err(Fault::new(
                token.start,
                found,
                "a name that is not declared with these sorts",
            ));
        }
        self.scope.declare(name, function);
        Ok(())
    }

    /// `f ((x S)…) S t`, or `f S t`.
    fn definition(&mut self, recursive: bool, has_parameters: bool) -> Parsed<Definition> {
        let (name, token) = self.name("the name to define")?;
        let first = self.binders.len();
        let outside = self.scope.mark();
        if has_parameters {
            self.expect(TokenKind::LeftParenthesis, "'(' and the parameters")?;
            self.sorted_variables()?;
        }
        let sort = self.sort()?;
        let parameters = self.binders.split_off(first);
        let sorts: Vec<Sort> = parameters.iter().map(|(_, sort)| *sort).collect();
        let body = if recursive {
            // The name is known inside, but a parameter of the same name hides it.
            self.scope.undo(outside);
            self.declare(name, token, &sorts, sort)?;
            self.recursive_body(&parameters, sort)?
        } else {
            let body = self.body(sort)?;
            self.scope.undo(outside);
            self.declare(name, token, &sorts, sort)?;
            body
        };
        Ok(Definition { name: self.scope.symbol(name), parameters, sort, body })
    }

    fn recursive_body(&mut self, parameters: &[(Symbol, Sort)], sort: Sort) -> Parsed<TermId> {
        let mark = self.scope.mark();
        for &(parameter, sort) in parameters {
            let name = self.scope.name(parameter.as_str());
            self.scope.set(name, Meaning::Bound(sort));
        }
        let body = self.body(sort)?;
        self.scope.undo(mark);
        Ok(body)
    }

    fn body(&mut self, sort: Sort) -> Parsed<TermId> {
        let token = self.token()?;
        let body = self.term_from(token)?;
        if sort == Sort::REAL && self.terms.sort(body) == Sort::INT {
            return Ok(self.real(body));
        }
        let body = self.as_array_where(body, sort);
        self.check_sort(body, sort, token.start, "a body")?;
        Ok(body)
    }

    /// `((f ((x S)…) S)…) (t…)`
    fn recursive_definitions(&mut self) -> Parsed<Command> {
        self.expect(TokenKind::LeftParenthesis, "'(' and the prototypes")?;
        let mut prototypes = Vec::new();
        while self.open_next_item("a prototype such as (f ((x Int)) Int)")? {
            let (name, token) = self.name("the name to define")?;
            let (first, outside) = (self.binders.len(), self.scope.mark());
            self.expect(TokenKind::LeftParenthesis, "'(' and the parameters")?;
            self.sorted_variables()?;
            self.scope.undo(outside);
            let parameters = self.binders.split_off(first);
            let sort = self.sort()?;
            self.expect(TokenKind::RightParenthesis, "')' after the prototype")?;
            prototypes.push((name, token, parameters, sort));
        }
        for (name, token, parameters, sort) in &prototypes {
            let sorts: Vec<Sort> = parameters.iter().map(|(_, sort)| *sort).collect();
            self.declare(*name, *token, &sorts, *sort)?;
        }
        self.expect(TokenKind::LeftParenthesis, "'(' and the bodies")?;
        let mut definitions = Vec::new();
        for (name, _, parameters, sort) in prototypes {
            let body = self.recursive_body(&parameters, sort)?;
            definitions.push(Definition { name: self.scope.symbol(name), parameters, sort, body });
        }
        self.expect(TokenKind::RightParenthesis, "')' after the bodies")?;
        Ok(Command::DefineRecursive(definitions))
    }
}
