//! The page of a finding without the user's words.

use super::Shown;
use crate::defects::hunt::Found;
use crate::defects::hunt::source::Case;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::reports::names::without_paths;
use crate::defects::reports::public::Withheld;
use msf_smt::anonymous::Renaming;
use msf_smt::semantics::model;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_support::markdown::plain;

pub(crate) struct PublicPage {
    pub(crate) markdown: String,
    /// Which new word stands for which of the user's; `None` if none was replaced.
    pub(crate) names: Option<String>,
}

impl Shown<'_> {
    /// The page for others. It adds the solvers' CPU seconds to `seconds`. `is_generated` says that
    /// the script comes from no file of the user's.
    pub(crate) fn public_page(
        &self,
        is_generated: bool,
        size_note: Option<&str>,
        check: AnswerCheck<'_>,
        seconds: &mut f64,
    ) -> anyhow::Result<PublicPage> {
        let solvers: Vec<&str> = check.provers.iter().map(|it| it.name()).collect();
        let finish = |page: String, names| {
            Ok(PublicPage { markdown: without_paths(&page, &solvers), names })
        };
        // An interrupt must not lose the finding.
        let write = |shown: &Shown<'_>| {
            let page = shown.page(check.provers, size_note, is_generated)?;
            anyhow::Ok(page + &shown.in_safe_mode(check).unwrap_or_default())
        };

        let mut renaming = Renaming::default();
        let script = renaming.rename_script(&self.script);
        let has_words = script.is_none() || renaming.has_met_words();
        // An assignment may keep the literals of assertions that the reduction has removed.
        let assignment = renaming.rename_text(&self.assignment());
        if is_generated || !(has_words || renaming.has_changed_literals()) {
            return finish(write(self)?, None);
        }
        let Some(script) = script else {
            return finish(self.describe_withheld(Withheld::NeedsOriginal), None);
        };

        let found = self.move_to(&script, assignment.as_deref());
        let why = match Shown::asked(&found, &script, check, seconds) {
            Ok(Some(shown)) if !shown.is_once() => {
                return finish(write(&shown)?, Some(renaming.table()));
            }
            Ok(_) => Withheld::NeedsOriginal,
            Err(OracleError::Interrupted) => Withheld::Unchecked,
            Err(error) => return Err(error.into()),
        };
        finish(self.describe_withheld(why), None)
    }

    /// The same suspicion about another script. The assignment counts only if it satisfies that.
    fn move_to(&self, script: &Script, assignment: Option<&str>) -> Found {
        let Case { seed, number, tests_options, .. } = self.found.case.clone();
        let assignment = assignment.filter(|_| self.witness.is_some());
        let satisfied = assignment
            .and_then(|text| model::read(text, "", script, Dialect::SmtLib26).ok())
            .map(|values| Case::satisfied(seed.clone(), number, script.clone(), values))
            .filter(Case::is_satisfied);

        let mut case = satisfied.unwrap_or_else(|| Case::open(seed, number, script.clone()));
        case.tests_options = tests_options;

        // The old models have the user's words.
        let mut testimonies = self.testimonies.clone();
        for testimony in &mut testimonies {
            testimony.model.clear();
        }
        Found { case, testimonies, finding: self.finding.clone() }
    }

    /// The reason of a finding is left out too, because it may quote the script.
    fn describe_withheld(&self, why: Withheld) -> String {
        let why = match why {
            Withheld::NeedsOriginal => why.describe(),
            // A resumed hunt does not come back to a finding.
            Withheld::Unchecked => {
                "The script is left out: it has private names or literals, and the hunt was \
                 stopped before it tried others. A hunt on `reduced.smt2` does that."
            }
        };
        format!("# {}: {}\n\n{why}\n", self.finding.kind, plain(&self.finding.solvers.join(", ")))
    }
}
