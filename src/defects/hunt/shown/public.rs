//! The page of a finding without the user's words.

use super::Shown;
use crate::defects::hunt::found::Found;
use crate::defects::hunt::shown::report::Remarks;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::Finding;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::reports::names::without_paths;
use crate::defects::reports::public::{Withheld, name_kept_values};
use msf_smt::anonymous::{Renaming, Values, find_needed_values};
use msf_smt::smtlib::script::Script;
use msf_support::markdown::plain;

pub(crate) struct PublicPage {
    pub(crate) markdown: String,
    /// Which new word stands for which of the user's; `None` if none was replaced.
    pub(crate) names: Option<String>,
}

/// What a page shows, with other words.
struct Renamed {
    renaming: Renaming,
    grown: Option<Grown>,
    /// `None` if it cannot be renamed.
    script: Option<Script>,
    assignment: Option<String>,
    /// Whether the original has any of the user's words or values.
    has_words: bool,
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

        let first = self.rename(remarks, &Values::new());
        if remarks.is_generated || !first.has_words {
            return finish(write(self, remarks.grown)?, None);
        }

        // The page and the names of the last copy that has shown the finding.
        let mut best = None;
        let searched = find_needed_values(first.renaming.values(), |kept| {
            let Renamed { renaming, grown, script, assignment, .. } = self.rename(remarks, kept);
            let Some(script) = script else { return Ok(false) };

            let found = self.move_to(&script, assignment.as_deref());
            let shown = Shown::asked(&found, &script, check, seconds)?;
            let Some(shown) = shown.filter(|it| !it.is_once()) else { return Ok(false) };

            best = Some((write(&shown, grown.as_ref()), renaming));
            Ok(true)
        });

        match (searched, best) {
            (Err(error @ OracleError::Run(_)), _) => Err(error.into()),
            (_, Some((page, renaming))) => {
                let Finding { kind, solvers, .. } = &self.finding;
                let text = format!("finding.md on the {kind} of {}", solvers.join(", "));
                name_kept_values(&text, &renaming);
                finish(page?, Some(renaming.table()))
            }
            (Err(_), None) => finish(self.describe_withheld(Withheld::Unchecked), None),
            (Ok(_), None) => finish(self.describe_withheld(Withheld::NeedsOriginal), None),
        }
    }

    fn rename(&self, remarks: Remarks<'_>, kept: &Values) -> Renamed {
        let mut renaming = Renaming::keeping(kept);
        let rename = |it: &Grown| Grown { template: it.template.rename(&mut renaming), ..*it };
        let grown = remarks.grown.map(rename);
        let script = match &grown {
            Some(grown) => grown.template.script(grown.size),
            None => renaming.rename_script(&self.script),
        };
        let has_words = script.is_none() || renaming.has_met_words();

        // An assignment may keep the values of assertions that the reduction has removed.
        let assignment = renaming.rename_text(&self.assignment());
        let has_words = has_words || renaming.may_change_answers();
        Renamed { renaming, grown, script, assignment, has_words }
    }

    /// The same suspicion about another script. The assignment counts only if it satisfies that.
    fn move_to(&self, script: &Script, assignment: Option<&str>) -> Found {
        let case = self.found.case.move_to(script, assignment.filter(|_| self.witness.is_some()));

        // The old models have the user's words.
        let mut testimonies = self.testimonies.clone();
        for testimony in &mut testimonies {
            testimony.models.iter_mut().for_each(|it| it.text.clear());
        }
        Found { case, testimonies, finding: self.finding.clone() }
    }

    /// The reason of a finding is left out too, because it may quote the script.
    fn describe_withheld(&self, why: Withheld) -> String {
        let why = why.describe();
        format!("# {}: {}\n\n{why}\n", self.finding.kind, plain(&self.finding.solvers.join(", ")))
    }
}
