//! Options with which the target answers a defect. Maintainers often reply with one, and it tells
//! which part is at fault.

use super::Session;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::store::entry::Entry;
use crate::defects::store::examine::Work;

/// The family, the beginnings of the theories' names, and options that choose another procedure.
const OPTIONS: [(&str, &[&str], &[&str]); 10] = [
    ("z3", &["strings", "sequences"], &["smt.string_solver=seq"]),
    (
        "z3",
        &["linear", "nonlinear", "functions", "incremental"],
        &["smt.arith.solver=2", "tactic.default_tactic=smt"],
    ),
    (
        "z3",
        &["nonlinear", "incremental"],
        &["smt.arith.nl.grobner=false", "smt.arith.nl.nra=false"],
    ),
    ("z3", &["quantifiers"], &["smt.ematching=false", "smt.mbqi=false"]),
    (
        "z3",
        &["quantifiers", "bit", "floating", "arrays", "datatypes"],
        &["tactic.default_tactic=smt", "sat.smt=true"],
    ),
    ("cvc5", &["strings", "sequences"], &["--strings-fmf", "--no-strings-lazy-pp"]),
    ("cvc5", &["nonlinear"], &["--nl-cov", "--no-nl-cov"]),
    ("cvc5", &["quantifiers"], &["--mbqi", "--enum-inst"]),
    ("cvc5", &["bit", "floating"], &["--bv-solver=bitblast-internal"]),
    ("cvc5", &[""], &["--sat-solver=minisat", "--decision=internal"]),
];

impl Session {
    /// Those with which it gives the reference's answer in a short run. A missing rewrite needs no
    /// further hint.
    pub(super) fn cures(&self, entry: &Entry, work: &Work<'_>) -> Result<Vec<String>, OracleError> {
        let signature = entry.signature().filter(|it| !it.sufficient);
        let Some((signature, confirmed)) =
            signature.zip(entry.judged.as_ref().and_then(|it| it.evidence()))
        else {
            return Ok(Vec::new());
        };
        let fitting = OPTIONS.iter().filter(|(family, theories, _)| {
            self.setting.family.starts_with(family)
                && theories.iter().any(|it| signature.theory.starts_with(it))
        });
        let question = Question {
            script: entry.reported(),
            seed: None,
            limit: self.short_limit(),
            check_model: false,
        };
        let mut cures = Vec::new();
        for &option in fitting.flat_map(|(.., options)| *options) {
            let mut solver = self.target.solver().clone();
            solver.spec.options.push(option.to_owned());
            let timed = InstalledProver::new(solver).ask(&question, work.interrupt)?.timed;
            work.meter.add(&timed, false);
            cures.extend((timed.answer == confirmed.answer).then(|| option.to_owned()));
        }
        Ok(cures)
    }
}
