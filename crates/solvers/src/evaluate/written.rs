//! A script as one solver reads it: in its dialect, with its names of logics, and with nothing that
//! it cannot decide.

use crate::solver::answer::Answer;
use crate::solver::file_options;
use crate::solver::installed::Solver;
use crate::solver::profile::Version;
use msf_smt::operator::seed::{change_terms, rewrite};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::logic::with_logic;
use msf_smt::smtlib::printer::{self, PrintOptions};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::{Head, Parts, TermId};
use msf_support::note;

/// The families of a profile's rejected operators whose names are operators, whatever their
/// arguments are.
const FAMILIES: [&str; 2] = ["strings", "regexes"];

/// The script's text for `solver`.
///
/// # Errors
/// [`Answer::Unsupported`] if the solver's dialect cannot spell an operator or a character of the
/// script, so that the solver would read something else than what the script says.
pub fn text_for(script: &Script, solver: &Solver) -> Result<String, Answer> {
    let logics = solver.profile.logics.iter();
    let logic_names = logics.map(|(from, to)| (Symbol::new(from), Symbol::new(to))).collect();
    printer::print(
        adapted(script, solver).as_ref().unwrap_or(script),
        solver.profile.dialect,
        &PrintOptions { logic_names },
    )
    .map_err(|error| Answer::Unsupported(error.to_string()))
}

/// The first operator of the script that the solver's profile says it cannot decide. Such a solver
/// may run for long before it notices, and would pass for a slow one.
pub fn undecided_operator(script: &Script, solver: &Solver) -> Option<&'static str> {
    let rejected: Vec<&str> = FAMILIES
        .iter()
        .filter_map(|family| solver.profile.rejects.get(*family))
        .flatten()
        .map(String::as_str)
        .collect();
    let decided = script.commands.iter().filter(|it| !matches!(it, Command::GetValue(_)));
    let mut terms = script.terms.subterms(decided.flat_map(Command::terms));
    terms.find_map(|term| match script.terms.head(term) {
        Head::Operator(op) if rejected.contains(&op.name()) => Some(op.name()),
        _ => None,
    })
}

/// The script as `solver` is given it; `None` if that is the script itself.
pub fn adapted(script: &Script, solver: &Solver) -> Option<Script> {
    let confined = without_file_options(script);
    let known = with_known_commands(confined.as_ref().unwrap_or(script), solver).or(confined);
    let known = with_needed_logic(known.as_ref().unwrap_or(script), solver).or(known);
    if solver.profile.dialect == Dialect::SmtLib26 {
        return with_standard_conversions(known.as_ref().unwrap_or(script), solver).or(known);
    }
    let is_early_z3 = solver.profile.family().starts_with("z3")
        && "4.8.9".parse().is_ok_and(|first: Version| solver.version < first);
    with_old_regexes(known.as_ref().unwrap_or(script), is_early_z3).or(known)
}

/// The script for solvers before SMT-LIB 2.6; `None` if it needs no change. A `re.loop` with
/// reversed bounds is the empty language, but CVC4 1.6 reads it as its lower bound. Z3 before 4.8.9
/// has another name for the complement.
pub fn with_old_regexes(script: &Script, is_early_z3: bool) -> Option<Script> {
    let is = |parts: Parts<'_>, name| matches!(parts.head, Head::Operator(op) if op.name() == name);
    let is_reversed =
        |parts: Parts<'_>| is(parts, "re.loop") && matches!(parts.words, [low, high] if low > high);
    let is_renamed = |parts: Parts<'_>| is_early_z3 && is(parts, "re.comp");
    (0..script.terms.len() as u32)
        .map(|id| script.terms.parts(TermId(id)))
        .find(|&it| is_reversed(it) || is_renamed(it))?;
    let (mut old, none) = (script.clone(), table().canonical("re.none")?);
    change_terms(&mut old, |terms, root| {
        rewrite(terms, root, |terms, parts| match parts {
            _ if is_reversed(parts) => terms.apply(none, &[], parts.sort),
            _ if is_renamed(parts) => {
                terms.intern(Parts { head: Head::Verbatim(Symbol::new("re.complement")), ..parts })
            }
            _ => terms.intern(parts),
        })
    });
    Some(old)
}

/// We print the older names of the conversions between bit-vectors and integers, which more solvers
/// know. In most logics, Z3 5 knows only those of SMT-LIB 2.7. `None` if the script needs no
/// change.
fn with_standard_conversions(script: &Script, solver: &Solver) -> Option<Script> {
    let spell = |parts: Parts<'_>| match (parts.head, parts.words) {
        (Head::Operator(op), []) if op.name() == "bv2nat" => Some("ubv_to_int".to_owned()),
        (Head::Operator(op), [width]) if op.name() == "int2bv" => {
            Some(format!("(_ int_to_bv {width})"))
        }
        _ => None,
    };
    let logic = solver.logic(script.logic()?.as_str());
    (0..script.terms.len() as u32).find_map(|id| spell(script.terms.parts(TermId(id))))?;

    let knows = |name| solver.knows(&format!("(set-logic {logic})(assert (= ({name} #b1) 1))"));
    if knows("bv2nat") || !knows("ubv_to_int") {
        return None;
    }

    let mut standard = script.clone();
    change_terms(&mut standard, |terms, root| {
        rewrite(terms, root, |terms, parts| match spell(parts) {
            Some(name) => terms.intern(Parts {
                head: Head::Verbatim(Symbol::new(&name)),
                words: &[],
                ..parts
            }),
            None => terms.intern(parts),
        })
    });
    Some(standard)
}

/// `None` if the script has a logic, or the solver needs none.
pub fn with_needed_logic(script: &Script, solver: &Solver) -> Option<Script> {
    let script = solver.needs_logic().then(|| with_logic(script))??;
    note_change(solver, &format!("needs a logic, so it gets {}", script.logic()?.as_str()));
    Some(script)
}

/// `None` if no option of the script names a path.
fn without_file_options(script: &Script) -> Option<Script> {
    let (script, keywords) = file_options::remove_from(script)?;
    for keyword in keywords {
        note::on_script(&format!("{keyword} names a path, so solvers run without it"));
    }
    Some(script)
}

/// The script with only the options and tactics that `solver` knows; `None` if it knows all.
fn with_known_commands(script: &Script, solver: &Solver) -> Option<Script> {
    let mut changed: Option<Vec<Command>> = None;
    let mut stage = Stage::Start;

    for (place, command) in script.commands.iter().enumerate() {
        match (replace_unknown(command, stage, solver), &mut changed) {
            (None, None) => {}
            (None, Some(commands)) => commands.push(command.clone()),
            (Some(replacement), commands) => {
                commands
                    .get_or_insert_with(|| script.commands[..place].to_vec())
                    .extend(replacement);
            }
        }

        if command.is_query() || matches!(command, Command::Assert(_) | Command::Push(_)) {
            stage = Stage::Begun;
        } else if command.is_other("reset") && !command.is_other("reset-assertions") {
            stage = Stage::Start;
        }
    }
    changed.map(|commands| Script { commands, terms: script.terms.clone() })
}

/// Some options are only refused once the solver has begun.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Start,
    Begun,
}

/// The commands that the solver gets in place of one that it does not know; `None` if it knows it.
fn replace_unknown(command: &Command, stage: Stage, solver: &Solver) -> Option<Vec<Command>> {
    let Command::Other(text) = command else { return None };
    let text = text.as_str();

    if command.has_tactic() && !solver.knows("(check-sat-using smt)") {
        note_change(solver, "does not support check-sat-using, so it gets check-sat");
        return Some(vec![Command::CheckSat]);
    }

    let knows = |text: &str| match stage {
        Stage::Start => solver.knows(text),
        Stage::Begun => solver.knows(&(solver.profile.self_test.satisfiable() + text)),
    };
    let option = command.option_name()?;
    // We set this option ourselves, and ask again if it is refused.
    if (option == "produce-models" && solver.profile.model.can_be_asked()) || knows(text) {
        return None;
    }

    let standard = text.replace(":global-decls", ":global-declarations");
    if standard != text && knows(&standard) {
        return Some(vec![Command::Other(Symbol::new(&standard))]);
    }

    note_change(solver, &format!("does not accept {text}, so it runs without it"));
    Some(Vec::new())
}

/// A verifier's query has a dozen options, and a triage tries it on a dozen helpers.
fn note_change(solver: &Solver, change: &str) {
    if !solver.is_helper {
        note::on_script(&format!("{} {change}", solver.label()));
    }
}
