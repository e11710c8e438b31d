//! The same script in other words: what a maintainer tries first, so that nobody need ask.

use std::time::Duration;

use rayon::prelude::*;
use serde::{Deserialize, Serialize};

use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::Prover;
use crate::defects::reduce::cosmetics::{renamable, rename};
use msf_smt::smtlib::logic::{has_quantifier, likely_logic};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::evaluate::evaluation::Timed;

/// One form of a script, run once on the target.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Variant {
    /// What is different.
    #[serde(deserialize_with = "msf_smt::smtlib::symbol::interned")]
    pub name: &'static std::primitive::str,
    /// What came of it.
    pub timed: Timed,
}

/// The forms: as it is, with and without `set-logic`, and with other names, of other lengths and in
/// another order of the alphabet.
pub(crate) fn forms(script: &Script) -> Vec<(&'static str, Script)> {
    let mut without = script.clone();
    without.remove_logic();
    // All these logics are free of quantifiers.
    let logic = likely_logic(script).filter(|_| !has_quantifier(&script.compacted()));
    let with = match (script.logic(), logic) {
        (Some(_), _) => Some(("as it is, with its logic", script.clone())),
        (None, Some(logic)) => {
            let mut with = script.clone();
            with.commands.insert(0, Command::SetLogic(Symbol::new(logic)));
            Some((Symbol::new(&format!("with (set-logic {logic})")).as_str(), with))
        }
        (None, None) => None,
    };
    with.into_iter()
        .chain([("without set-logic", without), ("with other names", other_names(script))])
        .collect()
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
    pool.install(|| forms.into_par_iter().map(run).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_forms_differ_in_logic_and_names_alone() {
        let text =
            "(declare-fun x () String)\n(declare-fun y () String)\n(assert (= x y))\n(check-sat)\n";
        let script = Script::read(text);
        let texts: Vec<String> = forms(&script).iter().map(|(_, form)| form.print()).collect();
        assert_eq!(texts[0], format!("(set-logic QF_S)\n{text}"));
        assert_eq!(texts[1], text);
        assert_eq!(texts[2], text.replace('x', "name_002").replace('y', "name_001"));
    }
}
