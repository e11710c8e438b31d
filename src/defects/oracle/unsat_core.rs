//! The assertions that a solver needs for its `unsat`.

use std::time::Duration;

use super::OracleError;
use super::prover::{Prover, Question};
use msf_smt::smtlib::annotation::name_in;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts};
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;

/// The positions of the assertions in the core of the last query, and the run. A solver that gives
/// no core gives no positions.
pub(crate) fn unsat_core(
    solver: &dyn Prover,
    script: &Script,
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<(Vec<usize>, Timed), OracleError> {
    let (mut named, mut positions) = (script.clone(), rustc_hash::FxHashMap::default());
    named.commands.truncate(script.queries().next_back().map_or(0, |last| last + 1));
    for (position, command) in named.commands.iter_mut().enumerate() {
        if let Command::Assert(term) = command {
            // cvc5 reports only one name of an assertion.
            if let Head::Annotation(text) = named.terms.head(*term)
                && let Some(name) = name_in(text.as_str())
            {
                positions.insert(name.as_str().to_owned(), position);
                continue;
            }
            positions.insert(format!("core!{position}"), position);
            let head = Head::Annotation(Symbol::new(&format!(":named core!{position}")));
            *term = named.terms.intern(Parts::plain(head, Sort::BOOL, &[*term]));
        }
    }
    named.commands.retain(|it| !it.is_other("set-option :produce-unsat-cores"));
    named.commands.insert(0, Command::Other(Symbol::new("(set-option :produce-unsat-cores true)")));
    named.commands.push(Command::Other(Symbol::new("(get-unsat-core)")));
    let reply = solver.ask(&Question::new(&named, limit), interrupt)?;
    let output = if reply.answers(&named).last() == Some(&Answer::Unsat) {
        reply.output.as_str()
    } else {
        ""
    };
    let words = output.split(|c: char| c.is_whitespace() || "()|".contains(c));
    Ok((words.filter_map(|word| positions.get(word).copied()).collect(), reply.timed))
}
