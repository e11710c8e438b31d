//! The page of a finding without the user's words.

use super::Shown;
use crate::defects::hunt::found::Found;
use crate::defects::hunt::shown::report::Remarks;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::reports::names::without_paths;
use crate::defects::reports::public::Withheld;
use msf_smt::anonymous::Renaming;
use msf_smt::smtlib::script::Script;
use msf_support::markdown::plain;

pub(crate) struct PublicPage {
    pub(crate) markdown: String,
    /// Which new word stands for which of the user's; `None` if none was replaced.
    pub(crate) names: Option<String>,
}

impl Shown<'_> {
    /// The page for others. It adds the solvers' CPU seconds to `seconds`.
    pub(crate) fn public_page(
        &self,
        remarks: Remarks<'_>,
        check: AnswerCheck<'_>,
        seconds: &mut f64,
    ) -> anyhow::Result<PublicPage> {
        let solvers: Vec<&str> = check.provers.iter().map(|it| it.name()).collect();
        let finish = |page: String, names| {
            Ok(PublicPage { markdown: without_paths(&page, &solvers), names })
        };
        // An interrupt must not lose the finding.
        let write = |shown: &Shown<'_>, grown: Option<&Grown>| {
            let page = shown.page(check.provers, Remarks { grown, ..remarks })?;
            anyhow::Ok(page + &shown.in_safe_mode(check).unwrap_or_default())
        };

        let mut renaming = Renaming::default();
        let rename = |it: &Grown| Grown { template: it.template.rename(&mut renaming), ..*it };
        let grown = remarks.grown.map(rename);
        let script = match &grown {
            Some(grown) => grown.template.script(grown.size),
            None => renaming.rename_script(&self.script),
        };
        let has_words = script.is_none() || renaming.has_met_words();
        // An assignment may keep the literals of assertions that the reduction has removed.
        let assignment = renaming.rename_text(&self.assignment());
        if remarks.is_generated || !(has_words || renaming.has_changed_literals()) {
            return finish(write(self, remarks.grown)?, None);
        }
        let Some(script) = script else {
            return finish(self.describe_withheld(Withheld::NeedsOriginal), None);
        };

        let found = self.move_to(&script, assignment.as_deref());
        let why = match Shown::asked(&found, &script, check, seconds) {
            Ok(Some(shown)) if !shown.is_once() => {
                return finish(write(&shown, grown.as_ref())?, Some(renaming.table()));
            }
            Ok(_) => Withheld::NeedsOriginal,
            Err(OracleError::Interrupted) => Withheld::Unchecked,
            Err(error) => return Err(error.into()),
        };
        finish(self.describe_withheld(why), None)
    }

    /// The same suspicion about another script. The assignment counts only if it satisfies that.
    fn move_to(&self, script: &Script, assignment: Option<&str>) -> Found {
        let case = self.found.case.move_to(script, assignment.filter(|_| self.witness.is_some()));

        // The old models have the user's words.
        let mut testimonies = self.testimonies.clone();
        for testimony in &mut testimonies {
            testimony.model.clear();
        }
        Found { case, testimonies, finding: self.finding.clone() }
    }

    /// The reason of a finding is left out too, because it may quote the script.
    fn describe_withheld(&self, why: Withheld) -> String {
        let why = why.describe();
        format!("# {}: {}\n\n{why}\n", self.finding.kind, plain(&self.finding.solvers.join(", ")))
    }
}
