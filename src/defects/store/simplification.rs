//! Asks a solver to `simplify` terms, and reads its results.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::time::Duration;

use rustc_hash::FxHashMap;

use super::examine::Work;
use super::masking::declarations;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::Caveat;
use msf_smt::operator::declarations::{declare, declared_names, used_symbols};
use msf_smt::operator::normal::{Opening, opened};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::printer::print_term;
use msf_smt::smtlib::script::Script;
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, TermId, Terms};
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Limits;

/// Printed behind each result.
const END: &str = "end-of-term";

/// What a solver makes of each term; `None` of one that it refuses. The list ends where the
/// solver has stopped.
pub(super) fn simplify(
    solver: &Solver,
    script: &Script,
    terms: &[TermId],
    limit: Duration,
    work: &Work<'_>,
) -> Result<Vec<Option<String>>, OracleError> {
    let Some(text) = question(solver, script, terms) else { return Ok(Vec::new()) };
    let (answer, run) = solver.solve(&text, &Limits::cpu(limit.as_secs_f64()), work.interrupt)?;
    work.meter.charge(run.cpu_seconds);
    if answer == Answer::Interrupted {
        return Err(OracleError::Interrupted);
    }

    // cvc5 echoes the quotes too.
    let output = run.stdout_text().replace(&format!("\"{END}\""), END);
    let results = output.split_inclusive(END).filter_map(|it| it.strip_suffix(END));
    Ok(results.map(|it| (!it.contains("(error ")).then(|| it.trim().to_owned())).collect())
}

/// The applications among these terms that one question can have. A solver gets their bound
/// variables as constants, so each name must be free, and stand for one sort.
pub(super) fn choose_askable(script: &Script, terms: impl Iterator<Item = TermId>) -> Vec<TermId> {
    let mut taken = used_symbols(script);
    taken.extend(declared_names(script));
    let is_free = |name: Symbol| !taken.contains(&name) && table().named(name.as_str()).is_empty();

    let mut sorts = FxHashMap::default();
    let mut can_declare =
        |(name, sort)| is_free(name) && *sorts.entry(name).or_insert(sort) == sort;

    let applications = terms.filter(|&term| !script.terms.arguments(term).is_empty());
    applications
        .filter(|&it| script.terms.free_variables(it).into_iter().all(&mut can_declare))
        .collect()
}

/// The script's declarations, and a constant for each variable that is bound outside these terms.
fn declare_for(script: &Script, terms: &[TermId]) -> Script {
    let variables: BTreeSet<_> = terms.iter().flat_map(|&term| script.terms.free(term)).collect();

    let mut declared = declarations(script);
    for (name, sort) in variables {
        declare(&mut declared, name, sort);
    }
    declared
}

/// The commands that ask a solver to simplify these terms; `None` if there are none, or its dialect
/// cannot spell them.
pub(super) fn question(solver: &Solver, script: &Script, terms: &[TermId]) -> Option<String> {
    terms.first()?;
    let mut text = text_for(&declare_for(script, terms), solver).ok()?;
    for &term in terms {
        let term = print_term(&script.terms, term, solver.profile.dialect).ok()?;
        let _ = writeln!(text, "(simplify {term})\n(echo \"{END}\")");
    }
    Some(text)
}

/// The words of a term in any order: solvers order arguments by internal numbers, which differ
/// between versions.
pub(super) fn words(term: &str) -> Vec<&str> {
    let mut words: Vec<&str> = term
        .split(|c: char| c.is_whitespace() || "()".contains(c))
        .filter(|it| !it.is_empty())
        .collect();
    words.sort_unstable();
    words
}

/// Whether a result is a truth value or a literal.
pub(super) fn is_value(result: &str) -> bool {
    ["true", "false"].contains(&result)
        || result.starts_with(|first: char| first.is_ascii_digit() || "#\"".contains(first))
}

/// A result with the standard's names for the operators that solvers use inside. cvc5's `_total`
/// ones give 0 for a divisor of 0.
fn with_public_names(result: &str) -> String {
    let public = |piece: &str| {
        let (name, rest) = piece.split_at(piece.find(char::is_whitespace).unwrap_or(0));
        let stem = ["_i", "_u", "_total"].iter().find_map(|ending| name.strip_suffix(ending));
        stem.filter(|stem| !table().named(stem).is_empty())
            .map_or_else(|| piece.to_owned(), |stem| stem.to_owned() + rest)
    };
    result.split('(').map(public).collect::<Vec<_>>().join("(")
}

/// Adds a solver's result for `term` to the script's terms; `None` if it has a symbol that is
/// internal to the solver.
pub(super) fn read_result(
    script: &mut Script,
    term: TermId,
    result: &str,
    dialect: Dialect,
) -> Option<TermId> {
    let declared = declare_for(script, &[term]).to_text(dialect).ok()?;
    let is_total = result.contains("_total ");
    let result = with_public_names(result);
    let text = format!("{declared}(assert (= {result} {result}))");
    let read = opened(
        &parse(&text, "simplify", &ParseOptions { dialect: Some(dialect) }).ok()?,
        &[Opening::Lets],
    )?;
    let result = *read.terms.arguments(read.assertions().next()?).first()?;

    let is_plain = |term| {
        matches!(read.terms.head(term), Head::Literal(_) | Head::Operator(_) | Head::Constant(_))
    };
    let may_divide_by_zero =
        || Caveat::all_of(&read).iter().any(|it| matches!(it, Caveat::Partial(_)));
    if read.terms.sort(result) != script.terms.sort(term)
        || (is_total && may_divide_by_zero())
        || !read.terms.subterms([result].into_iter()).all(is_plain)
    {
        return None;
    }

    let variables = script.terms.free_variables(term);
    let mut bind_again = |terms: &mut Terms, part| {
        let is_this = |it: &&(Symbol, _)| read.terms.head(part) == Head::Constant(it.0);
        variables.iter().find(is_this).map(|&(name, sort)| terms.bound(name, sort))
    };
    Some(script.terms.rebuild(&read.terms, result, &mut bind_again))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_below_a_quantifier_is_asked_about_and_its_result_is_bound_there() {
        let mut script = Script::read(
            "(declare-const a Int)(assert (forall ((x Int)) (> (+ x 0) a)))\
             (assert (exists ((x Real)) (> x 1.0)))(assert (exists ((a Bool)) (not a)))",
        );
        let print = |script: &Script, term| {
            print_term(&script.terms, term, Dialect::SmtLib26).expect("a term")
        };

        let mut asked = choose_askable(&script, script.terms.subterms(script.assertions()));
        asked.retain(|&it| !script.terms.is_closed(it));
        let texts: Vec<String> = asked.iter().map(|&it| print(&script, it)).collect();
        assert_eq!(texts, ["(+ x 0)", "(> (+ x 0) a)"]);

        let result =
            read_result(&mut script, asked[1], "(< a x)", Dialect::SmtLib26).expect("read");
        assert_eq!(print(&script, result), "(< a x)");
        assert_eq!(script.terms.free_variables(result), script.terms.free_variables(asked[1]));
    }

    #[test]
    fn internal_operators_are_read_by_their_public_names_where_they_mean_the_same() {
        let text = "(declare-const a Int)(declare-const s (Seq Int))(assert (= (abs a) 1))";
        let script = Script::read(text);
        let term = script.terms.arguments(script.assertions().next().expect("an assertion"))[0];
        let read = |result: &str| {
            let mut both = script.clone();
            let result = read_result(&mut both, term, result, Dialect::SmtLib26)?;
            print_term(&both.terms, result, Dialect::SmtLib26).ok()
        };
        assert_eq!(
            read("(+ (seq.nth_i s a) (seq.nth_u\n s 0))").as_deref(),
            Some("(+ (seq.nth s a) (seq.nth s 0))")
        );
        assert_eq!(read("(mod_total a 3)").as_deref(), Some("(mod a 3)"));
        assert_eq!([read("(div_total a 0)"), read("(mod_total 3 a)")], [None, None]);
        assert_eq!(with_public_names("(bvudiv_i x (f_i y))"), "(bvudiv x (f_i y))");
    }
}
