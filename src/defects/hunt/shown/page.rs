//! The files of a finding.

use std::fmt::Write;

use super::Shown;
use crate::defects::excerpts::MOST_OF_FURTHER_SCRIPT;
use crate::defects::hunt::findings::Details;
use crate::defects::hunt::shown::report::{Remarks, markdown};
use crate::defects::hunt::witness::Witness;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::model::without_own_options;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::testimony::{CrashOn, Testimony};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::name_dialect;
use msf_smt::smtlib::printer::PrintError;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::tactic;
use msf_support::markdown::{fenced, plain};

impl Shown<'_> {
    pub(in crate::defects::hunt) fn guilty<'p>(
        &self,
        provers: &[&'p dyn Prover],
    ) -> Option<(&'p dyn Prover, &Testimony)> {
        let name = self.finding.solvers.first()?;
        let prover = provers.iter().copied().find(|it| it.name() == name)?;
        Some((prover, self.testimonies.iter().find(|it| it.solver == *name)?))
    }

    /// The script as the solver that is wrong was given it, so that the file shows the defect by
    /// itself.
    pub(crate) fn text(&self, provers: &[&dyn Prover]) -> Result<String, PrintError> {
        let Some((prover, testimony)) = self.guilty(provers) else {
            return written(&self.script, Dialect::SmtLib26, None);
        };
        let is_about_model = match (self.finding.kind, testimony.crash()) {
            (FindingKind::Crash, Some((_, CrashOn::Model | CrashOn::Once))) => testimony.form.model,
            (kind, _) => kind.is_about_model() || kind == FindingKind::WrongOptimum,
        };
        // A crash may have come before the answer to a single query was printed.
        let is_asked = |query| testimony.says(query, "sat") || testimony.answers.len() <= 1;
        let asking =
            is_about_model.then(|| prover.add_model_questions(&self.script, &is_asked)).flatten();
        as_given(asking.as_ref().unwrap_or(&self.script), prover, testimony)
    }

    /// The assignment that satisfies the script; empty if none is known.
    pub(crate) fn assignment(&self) -> String {
        self.witness.as_ref().map_or_default(Witness::model)
    }

    pub(in crate::defects::hunt) fn last_answers(&self) -> &[Testimony] {
        self.denied.as_ref().unwrap_or(&self.testimonies)
    }

    /// What `finding.json` has beside the defect.
    pub(crate) fn list_details(&self, check: AnswerCheck<'_>, is_generated: bool) -> Details {
        Details {
            seen: self.is_once().then(|| self.testimonies.clone()),
            testimonies: self.last_answers().to_vec(),
            support: self.measure_support(check),
            generated: is_generated,
        }
    }

    pub(super) fn page(
        &self,
        provers: &[&dyn Prover],
        remarks: Remarks<'_>,
    ) -> Result<String, PrintError> {
        let guilty = self.guilty(provers);
        let dialect = guilty.map_or(Dialect::SmtLib26, |(prover, _)| prover.dialect());
        let mut page = markdown(self.found, self, &self.text(provers)?, dialect, remarks);
        let own = guilty.and_then(|(prover, said)| as_given(&self.script, prover, said).ok());

        if without_own_options(&self.script).is_some() {
            page += "\n\
                     The script has options or tactics of its own. Before you report it, check \
                     that none of them permits this result.\n";
        }
        let mut others = std::collections::BTreeMap::<String, Vec<&str>>::new();
        for testimony in &self.testimonies {
            let prover = provers.iter().find(|it| it.name() == testimony.solver);
            let text = prover.and_then(|prover| as_given(&self.script, *prover, testimony).ok());
            if let Some(text) = text
                .filter(|text| Some(text) != own.as_ref() && text.len() <= MOST_OF_FURTHER_SCRIPT)
            {
                others.entry(text).or_default().push(&testimony.solver);
            }
        }
        for (text, solvers) in others {
            let solvers = plain(&solvers.join(", "));
            let _ = write!(page, "\nThe same script for {solvers}:\n\n{}", fenced("smt2", &text));
        }
        Ok(page)
    }

    /// How far the guilty solver supports the script; `None` unless a safe mode can tell.
    fn measure_support(&self, check: AnswerCheck<'_>) -> Option<Support> {
        let (solver, _) = self.guilty(check.provers)?;
        solver.in_default_safe_mode()?;
        Support::measure(&self.script, solver, Judge::new(check.interrupt)).ok()
    }

    /// A paragraph on whether the solver does the same in its safe mode; empty if it has none.
    pub(super) fn in_safe_mode(&self, check: AnswerCheck<'_>) -> Result<String, OracleError> {
        let Some((prover, usual)) = self.guilty(check.provers) else { return Ok(String::new()) };
        let Some(safe) = prover.in_safe_mode() else { return Ok(String::new()) };
        let said = Testimony::of(safe.as_ref(), &self.script, check.limit, check.interrupt)?;
        let not = if said.symptom() == usual.symptom() { "" } else { "not " };
        Ok(format!("\nIt was {not}confirmed in safe mode:\n\n{}", fenced("sh", &said.command)))
    }
}

/// The script as a solver was given it.
fn as_given(
    script: &Script,
    prover: &dyn Prover,
    testimony: &Testimony,
) -> Result<String, PrintError> {
    let script = testimony.form.of(script);
    let adapted = prover.adapted(&script);
    written(adapted.as_ref().unwrap_or(&script), prover.dialect(), Some(prover.name()))
}

/// The text has the tactic of `solver`, and names its dialect where a reader would take its
/// literals for those of another.
fn written(script: &Script, dialect: Dialect, solver: Option<&str>) -> Result<String, PrintError> {
    let text = script.to_text(dialect)?;
    let solver = solver.and_then(|it| SolverSpec::parse(it).ok());
    let text = tactic::asked(&text, solver.as_ref().and_then(SolverSpec::tactic)).into_owned();
    Ok(name_dialect(text, dialect))
}

#[cfg(test)]
mod tests {
    use super::*;
    use msf_smt::smtlib::parser::{ParseOptions, parse};
    use msf_smt::smtlib::script::Command;

    #[test]
    fn a_script_is_read_again_as_its_solver_reads_it() {
        let read =
            |text: &str, dialect| parse(text, "test", &ParseOptions { dialect }).expect("a script");
        for literal in ["\\u{41}\\u{5c}x41", "plain"] {
            let text = format!("(declare-const a String)(assert (= a \"{literal}\"))(check-sat)");
            let script = read(&text, Some(Dialect::SmtLib26));
            for dialect in [Dialect::SmtLib25, Dialect::SmtLib26] {
                let mut again = read(&written(&script, dialect, None).expect("it prints"), None);
                again.commands.retain(|command| !matches!(command, Command::Other(_)));
                assert_eq!(again, script, "{literal}, {dialect}");
            }
        }
    }
}
