//! A script's twins: the same question in other words. One on which the target is quick shows a
//! maintainer what the slowness needs.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::theory::is_nonlinear;
use crate::defects::reduce::cosmetics::{renamable, rename};
use msf_smt::operator::declarations::drop_unused;
use msf_smt::operator::perturbation::reorder_assertions;
use msf_smt::smtlib::logic::has_quantifier;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_smt::smtlib::term::TermId;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_support::parallel;

/// How the name of the twin with the script's own logic begins.
pub(crate) const WITH_LOGIC: &str = "with (set-logic ";

/// One form of a script, run once on the target.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Variant {
    /// What is different.
    #[serde(deserialize_with = "msf_smt::smtlib::symbol::interned")]
    pub name: &'static std::primitive::str,
    /// What came of it.
    pub timed: Timed,
}

/// The twins that differ from the script, the smallest change first.
fn forms(script: &Script) -> Vec<(&'static str, Script)> {
    let change = |name, edit: &dyn Fn(&mut Script)| {
        let mut twin = script.clone();
        edit(&mut twin);
        (name, twin)
    };

    let mut forms = Vec::from_iter(with_own_logic(script));
    forms.extend([
        change("without set-logic", &Script::remove_logic),
        change("without proofs and unsat cores", &|it| it.commands.retain(|it| !wants_proof(it))),
        change("without push", &remove_scopes),
        change("without its unused definitions", &remove_unused_definitions),
        ("with its assertions in reverse order", reorder_assertions(script, <[Command]>::reverse)),
    ]);

    forms.retain(|(_, twin)| twin.commands != script.commands);
    forms.push(("with other names", other_names(script)));
    forms
}

/// `None` if the script names a logic other than `ALL`.
fn with_own_logic(script: &Script) -> Option<(&'static str, Script)> {
    if script.logic().is_some_and(|it| it.as_str() != "ALL") {
        return None;
    }

    let logic = name_logic(script);
    let mut twin = script.clone();
    twin.remove_logic();
    let place = twin.commands.iter().take_while(|it| it.is_other("set-")).count();
    twin.commands.insert(place, Command::SetLogic(Symbol::new(&logic)));
    Some((Symbol::new(&format!("{WITH_LOGIC}{logic})")).as_str(), twin))
}

/// The smallest logic by the naming rules of SMT-LIB. A solver that lacks it refuses the twin.
fn name_logic(script: &Script) -> String {
    let script = script.compacted();
    let sorts = (0..script.terms.len() as u32).map(|it| script.terms.sort(TermId(it)));
    let sorts: BTreeSet<&str> = sorts.map(|it| it.expression().name.as_str()).collect();
    let has = |names: &[&str]| names.iter().any(|it| sorts.contains(it));

    let has_functions = script.declarations().any(|it| !it.parameters.is_empty())
        || script.commands.iter().any(|it| it.is_other("declare-sort"));
    let has_numbers = has(&["Int", "Real"]);
    let parts = [
        (has(&["Array"]), "A"),
        (has_functions, "UF"),
        (has(&["BitVec"]), "BV"),
        (has(&["FloatingPoint"]), "FP"),
        (script.declares_datatypes(), "DT"),
        (has(&["String", "RegLan", "Seq"]), "S"),
        (has_numbers, if is_nonlinear(&script) { "N" } else { "L" }),
        (has(&["Int"]), "I"),
        (has(&["Real"]), "R"),
        (has_numbers, "A"),
    ];

    let theories: String =
        parts.into_iter().filter_map(|(is_used, it)| is_used.then_some(it)).collect();
    let prefix = if has_quantifier(&script) { "" } else { "QF_" };
    format!("{prefix}{}", if theories.is_empty() { "UF" } else { &theories })
}

fn wants_proof(command: &Command) -> bool {
    let options = ["produce-proofs", "produce-unsat-cores", "proof"];
    command.option_name().is_some_and(|it| options.contains(&it))
        || ["get-proof", "get-unsat-core"].iter().any(|it| command.is_other(it))
}

/// Scopes stay if a `pop` changes what a query asks.
fn remove_scopes(script: &mut Script) {
    let first_pop = script.commands.iter().position(|it| matches!(it, Command::Pop(_)));
    if first_pop.is_none_or(|pop| script.queries().all(|query| query < pop)) {
        script.commands.truncate(first_pop.unwrap_or(usize::MAX));
        script.commands.retain(|it| !matches!(it, Command::Push(_)));
    }
}

fn remove_unused_definitions(script: &mut Script) {
    let count = |script: &Script| script.commands.iter().filter(|it| it.is_definition()).count();

    let mut tidied = script.clone();
    drop_unused(&mut tidied);
    if count(&tidied) < count(script) {
        *script = tidied;
    }
}

/// Declared symbols get names that sort the other way round than theirs.
fn other_names(script: &Script) -> Script {
    let declared = renamable(script);
    let count = declared.len();
    let map = declared
        .into_iter()
        .enumerate()
        .map(|(number, name)| (name, Symbol::new(&format!("name_{:03}", count - number))));

    let mut script = script.clone();
    rename(&mut script, &map.collect());
    script
}

/// Runs the target on each form.
pub(crate) fn run(
    script: &Script,
    target: &dyn Prover,
    limit: Duration,
    pool: &rayon::ThreadPool,
    judge: Judge<'_>,
) -> Result<Vec<Variant>, OracleError> {
    let run = |(name, form)| Ok(Variant { name, timed: judge.run(target, &form, limit)?.timed });

    let mut forms = forms(script);
    forms.retain(|(_, form)| form.logic().is_some() || !target.needs_logic());
    pool.install(|| parallel::try_map(forms, run))
}

/// The name of the first twin on which the target gives this answer.
pub(crate) fn find_quick(variants: &[Variant], answer: &Answer) -> Option<&'static str> {
    variants.iter().find(|it| answer.is_solved() && it.timed.answer == *answer).map(|it| it.name)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list_twins(text: &str) -> Vec<(&'static str, String)> {
        let twins = forms(&Script::read(text)).into_iter();
        twins.map(|(name, twin)| (name, twin.print().replace('\n', ""))).collect()
    }

    #[test]
    fn each_twin_has_one_change() {
        let proofs = "(set-option :produce-proofs true)";
        let declared = "(declare-fun x () Real)";
        let defined = "(define-fun y () Real x)";
        let [one, other] = ["(assert (> (* x x) 2.0))", "(assert (< x 9.0))"];
        let text = format!("{proofs}{declared}{defined}(push 1){one}{other}(check-sat)");

        let twins = list_twins(&text);
        let replace = |old: &str, new: &str| text.replace(old, new);
        assert_eq!(
            twins[..5],
            [
                (
                    "with (set-logic QF_NRA)",
                    replace(proofs, &format!("{proofs}(set-logic QF_NRA)"))
                ),
                ("without proofs and unsat cores", replace(proofs, "")),
                ("without push", replace("(push 1)", "")),
                ("without its unused definitions", replace(defined, "")),
                (
                    "with its assertions in reverse order",
                    replace(&format!("{one}{other}"), &format!("{other}{one}"))
                ),
            ]
        );
        assert!(twins[5].1.contains("(declare-fun name_00"), "{twins:?}");
    }

    #[test]
    fn a_pop_before_a_query_keeps_its_scope() {
        let twins = list_twins("(set-logic QF_UF)(push 1)(assert false)(pop 1)(check-sat)");
        let names: Vec<_> = twins.into_iter().map(|(name, _)| name).collect();

        assert_eq!(names, ["without set-logic", "with other names"]);
    }

    #[test]
    fn the_own_logic_has_the_theories_of_the_script() {
        for (logic, declared, asserted) in [
            ("QF_UF", "Bool", "x"),
            ("QF_SLIA", "String", "(= (str.len x) 2)"),
            ("QF_ABV", "(Array (_ BitVec 1) Bool)", "(select x #b0)"),
            ("LIA", "Int", "(forall ((y Int)) (< x y))"),
        ] {
            let text = format!("(declare-const x {declared})(assert {asserted})");
            assert_eq!(name_logic(&Script::read(&text)), logic);
        }
    }
}
