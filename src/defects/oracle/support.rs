//! How far a solver's maintainers support what a script uses. They fix standard features first.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::OracleError;
use super::caveats::Caveat;
use super::judge::Judge;
use super::judge::thresholds::SHORTEST_RUN;
use super::needs::Need;
use super::prover::Prover;
use msf_smt::operator::declarations::words_of;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::signature::table;
use msf_smt::smtlib::sort::Sort;
use msf_smt::smtlib::term::Head;
use msf_solvers::solver::settings::UNSUPPORTED_TACTICS;

/// A script's theory already implies these sorts.
const USUAL_SORTS: [&str; 10] = [
    "->",
    "Bool",
    "Int",
    "Real",
    "String",
    "Seq",
    "Array",
    "BitVec",
    "FloatingPoint",
    "RoundingMode",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Support {
    /// Standard features under default options.
    #[default]
    Standard,
    /// Options, tactics, a solver's own operators, or variables for regular expressions.
    Extended,
    /// The maintainers take no reports on it, or the solver's safe mode refuses it.
    Experimental,
}

impl Support {
    /// Also asks the solver's safe mode, if it has one.
    pub(crate) fn measure(
        script: &Script,
        solver: &dyn Prover,
        judge: Judge<'_>,
    ) -> Result<Support, OracleError> {
        if let Some(safe) = solver.in_default_safe_mode()
            && judge.run(safe.as_ref(), script, SHORTEST_RUN)?.is_refused()
        {
            return Ok(Support::Experimental);
        }
        Ok(Support::of(script))
    }

    /// What the script alone shows. Only a run shows what a safe mode refuses.
    pub(crate) fn of(script: &Script) -> Support {
        let is_unsupported = |command: &Command| match command {
            Command::Other(text) if command.has_tactic() => {
                words_of(*text).any(|(_, word)| UNSUPPORTED_TACTICS.contains(&word.as_str()))
            }
            _ => false,
        };
        if script.commands.iter().any(is_unsupported) {
            return Support::Experimental;
        }

        let is_setting = |need: &Need| matches!(need, Need::Option(_) | Need::Tactic(_));
        let is_extended = Need::all_of(script).iter().any(is_setting)
            || Caveat::all_of(script).iter().any(|it| !matches!(it, Caveat::Partial(_)))
            || !unusual_features(script).is_empty();
        if is_extended { Support::Extended } else { Support::Standard }
    }
}

/// The rare sorts of a script's variables, such as `Set`, and binders such as `lambda`.
pub(crate) fn unusual_features(script: &Script) -> BTreeSet<&'static str> {
    let mut features = BTreeSet::new();
    let mut sorts: Vec<Sort> = Vec::new();
    for term in script.terms.subterms(script.commands.iter().flat_map(Command::terms)) {
        match script.terms.head(term) {
            Head::Constant(_) | Head::Function(_) | Head::Bound(_) => {
                sorts.push(script.terms.sort(term));
            }
            Head::Binder(name) => features.extend([name.as_str()]),
            _ => {}
        }
    }

    while let Some(sort) = sorts.pop() {
        let sort = sort.expression();
        if table().sort_names().contains(&sort.name) && !USUAL_SORTS.contains(&sort.name.as_str()) {
            features.insert(sort.name.as_str());
        }
        sorts.extend(&sort.arguments);
    }
    features
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_and_extensions_rank_below_standard_features() {
        for (text, expected) in [
            ("(declare-const smtfd Int)(assert (= 1 (div 1 smtfd)))", Support::Standard),
            ("(declare-const s String)(assert (str.in_re s re.all))", Support::Standard),
            ("(declare-const r RegLan)(assert (= r re.all))", Support::Extended),
            ("(set-option :smt.relevancy 0)(check-sat)", Support::Extended),
            ("(check-sat-using qe)", Support::Extended),
            ("(check-sat-using (or-else smtfd smt))", Support::Experimental),
        ] {
            assert_eq!(Support::of(&Script::read(text)), expected, "{text}");
        }
    }

    #[test]
    fn a_rare_sort_is_found_inside_a_container() {
        let text = "(declare-const a (Array Int (Seq (Set Int))))(assert (= a a))";
        assert_eq!(unusual_features(&Script::read(text)), ["Set"].into());
    }
}
