//! What a report says of a defect's cause: `cause` in `report.json`.

use std::collections::BTreeSet;
use std::fmt::{self, Write};

use serde::{Deserialize, Serialize};

use super::Doubt;
use super::growth::GrowthReport;
use super::related::Related;
use crate::defects::cause::{Culprit, Diagnosis, Onset, Robustness};
use crate::defects::explain::Location;
use crate::defects::explain::variants::WITH_LOGIC;
use crate::defects::oracle::needs::Need;
use crate::defects::oracle::support::Support;
use crate::defects::oracle::theory::Theory;
use msf_support::markdown::{cell, code, fenced, plain};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of report.json")]
pub(crate) struct CauseReport {
    /// A few words of Markdown.
    pub(crate) summary: String,
    /// The operators that its reduced scripts need.
    pub(crate) operators: BTreeSet<String>,
    /// The commands that they need.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) needs: BTreeSet<Need>,
    /// Whether too much of a large query is left to say what it needs. Both lists are then empty.
    #[serde(rename = "rough", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_rough: bool,
    /// Sentences on what the reported script leaves open.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) caveats: Vec<String>,
    pub(crate) missing_rewrite: bool,
    /// Whether the reference is slow too where it cannot apply that rewrite.
    pub(crate) sufficient: bool,
    pub(crate) known_limit: bool,
    pub(crate) theory: Theory,
    pub(crate) support: Support,
    /// The defect's place in the list, from 1. It is 0 in a report from before format 6.
    pub(crate) rank: usize,
    #[serde(rename = "folded")]
    pub(crate) doubt: Option<Doubt>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) related: Option<Related>,
    #[serde(skip)]
    pub(crate) novelty: Novelty,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) diagnosis: Option<Diagnosis>,
    /// Options with which the target answers.
    pub(crate) cures: Vec<String>,
    /// The smallest change of the script with which it answers, in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) quick_twin: Option<String>,
    pub(crate) culprit: Option<Culprit>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) onset: Option<Onset>,
    /// The onset of the script before its reduction, if the reported form was not tried.
    #[serde(skip)]
    pub(crate) onset_as_found: Option<Onset>,
    /// The only function that the failure runs among those in which the two builds differ.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) changed_function: Option<String>,
    /// The function in which the target loops.
    pub(crate) function: Option<String>,
    /// The law of a defect that grows with size.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) growth: Option<GrowthReport>,
    /// Where it spends more time than the other defects that are stuck in that function.
    pub(crate) own_function: Option<String>,
    /// Whether the target fails in its safe mode too, if it has one and was tried in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) fails_in_safe_mode: Option<bool>,
    /// Beside each member.
    pub(crate) joined: Vec<Joined>,
    /// How many unexamined scripts probably have this cause. They are no members.
    pub(crate) probable: usize,
    #[serde(skip)]
    pub(crate) location: Option<Location>,
}

/// Whether a defect adds a theory to those above it in a list. The better value comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Novelty {
    #[default]
    New,
    /// It and a higher defect of its theory are unexplained, so they may lack the same technique.
    RepeatsTheory,
}

impl CauseReport {
    /// The cause in a line of Markdown: the change in the solver, and what the example needs.
    pub(crate) fn headline(&self) -> String {
        let Some(diagnosis) = &self.diagnosis else { return self.summary.clone() };

        let has_chain = self.growth.as_ref().is_some_and(|it| it.chain.is_some());
        let has_moved = self.function.as_deref().is_some_and(|it| diagnosis.is_refuted_by(it));
        diagnosis.headline(&self.summary, self.sufficient || has_chain || has_moved)
    }

    /// The headline for a table of several defects.
    pub(super) fn headline_cell(&self) -> String {
        let related = self.related.as_ref().map(|it| format!("; related to {:03}", it.defect));
        cell(&self.headline()) + &related.unwrap_or_default()
    }

    /// Whether it is a growth defect that has no law, or that some seeds or orders do not show.
    pub(super) fn is_growth_doubtful(&self) -> bool {
        let has_no_law = self.growth.as_ref().is_some_and(|it| !it.law.is_fitted());
        has_no_law || self.robustness_of_law().is_some_and(|it| it != Robustness::Stable)
    }

    /// Whether the script's own logic makes the target quick. The other procedure of the general
    /// logic is often deliberate.
    pub(super) fn needs_general_logic(&self) -> bool {
        self.quick_twin.as_ref().is_some_and(|it| it.starts_with(WITH_LOGIC))
    }

    /// Whether its law may count as evidence of a regression.
    pub(super) fn has_reliable_law(&self) -> bool {
        self.doubt.is_none()
            && self.growth.as_ref().is_some_and(|it| it.law.is_fitted())
            && self.robustness_of_law() != Some(Robustness::Luck)
    }

    /// How many forms of the script show a fitted law. Other defects have Fisher's test.
    fn robustness_of_law(&self) -> Option<Robustness> {
        self.growth.as_ref().filter(|it| it.law.is_fitted())?;
        Some(self.diagnosis.as_ref()?.robustness)
    }

    fn describe_forms_of_law(&self) -> Option<&'static str> {
        match self.robustness_of_law()? {
            Robustness::Stable => None,
            Robustness::Sensitive => Some("Only some other random seeds or orders show this."),
            Robustness::Luck => Some("No other random seed or order that was tried shows this."),
        }
    }

    /// Sentences on the options and forms with which the target is quick.
    pub(super) fn describe_quick_runs(&self) -> Vec<String> {
        let cures: Vec<String> = self.cures.iter().map(|it| code(it)).collect();
        let cures = (!cures.is_empty()).then(|| format!("with {}", cures.join(" or ")));
        let twin = self.quick_twin.as_ref().map(|it| format!("the same script {}", plain(it)));

        let mut sentences = Vec::new();
        let (answers, on) = match &self.growth {
            Some(growth) => (format!("At n = {}, the target is quick", growth.size), "on "),
            None => ("The target answers".to_owned(), ""),
        };
        sentences.extend(twin.map(|twin| format!("{answers} {on}{twin}.")));
        sentences.extend(cures.map(|cures| format!("{answers} {cures}.")));

        sentences.extend(self.describe_forms_of_law().map(str::to_owned));
        sentences
    }

    /// The sections on the cause and on where the solver is stuck.
    pub(super) fn markdown(&self) -> String {
        let related = self.related.as_ref().map(|Related { defect, because }| {
            format!("\nOne fix may cure this and defect {defect:03}: {because}.\n")
        });
        let stuck = self.location.as_ref().map(|location| format!("\n{}", location.markdown(true)));
        let further: String = [related, stuck].into_iter().flatten().collect();

        format!("## Cause\n\n{}{further}", self.explanation())
    }

    /// The function in which the target loops, for a table.
    pub(crate) fn function_cell(&self) -> String {
        let show = |name: &String| code(&cell(name));
        let own = self.own_function.as_ref().map(show);
        let own = own.map_or_default(|name| format!("; more than other defects in {name}"));
        self.function.as_ref().map_or_else(|| "-".to_owned(), |name| show(name) + &own)
    }

    /// Where the script begins to fail, by the best evidence.
    fn describe_releases(&self) -> Option<String> {
        match (&self.culprit, &self.onset, &self.onset_as_found) {
            (Some(culprit), ..) => Some(format!("Bisection: {}.", plain(&culprit.to_string()))),
            (_, Some(onset), _) => Some(onset.describe("the script")),
            (.., Some(onset)) => Some(onset.describe("the unreduced script")),
            (None, None, None) => None,
        }
    }

    /// The cause in a paragraph, and the terms that show it.
    pub(super) fn explanation(&self) -> String {
        let Self { summary, .. } = self;
        let mut cause = match () {
            () if self.known_limit => {
                format!("Its scripts need a {summary}. Maintainers usually close such reports.")
            }
            () if self.missing_rewrite => format!(
                "The cause is {summary}: the reference simplifies a term differently, and the \
                 target is quick with that result in place of the term. {}.",
                if self.sufficient {
                    "The reference is slow too if the term's arguments are hidden from its rewriter"
                } else {
                    "The target may lack something else as well"
                }
            ),
            () if self.growth.is_some() => format!("The defect is {summary}."),
            () if self.is_rough => "It is not known yet what the failure needs.".to_owned(),
            () => format!("The failure needs {summary}."),
        };
        if let Some(change) = self.diagnosis.as_ref().and_then(Diagnosis::describe_cure) {
            let _ = write!(cause, " It depends on {change}.");
        }
        if let Some(workaround) = self.diagnosis.as_ref().and_then(Diagnosis::describe_workaround) {
            let _ = write!(cause, " The option {workaround}.");
        }

        let mut paragraphs = vec![cause];
        paragraphs.extend(
            self.doubt.map(|it| format!("This defect is ranked last, because {}.", it.reason())),
        );
        paragraphs.extend(self.describe_changed_function());
        paragraphs.extend((!self.caveats.is_empty()).then(|| self.caveats.join(" ")));
        paragraphs.extend(self.describe_releases());
        paragraphs.extend(self.describe_quick_runs());

        for [term, ours, theirs] in self.location.iter().flat_map(|it| &it.rewrites) {
            let terms = format!(
                "{term}\n; the target simplifies it to\n{ours}\n\
                 ; the reference simplifies it to\n{theirs}\n"
            );
            paragraphs.push(fenced("smt2", &terms).trim_end().to_owned());
        }
        paragraphs.join("\n\n") + "\n"
    }

    fn describe_changed_function(&self) -> Option<String> {
        let function = code(self.changed_function.as_ref()?);
        let run =
            if self.missing_rewrite { "simplifying that term runs" } else { "a short run reaches" };
        Some(format!("Of the functions in which the two builds differ, {run} only {function}."))
    }
}

/// Why a script belongs to a defect.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Joined {
    pub(crate) because: String,
    pub(crate) certainty: Certainty,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Certainty {
    Low,
    Medium,
    High,
}

impl fmt::Display for Certainty {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::defects::growth::Law;

    #[test]
    fn a_headline_names_no_class_that_the_longer_run_is_not_stuck_in() {
        let headline = |component: &str, function: &str| {
            let stored = json!({
                "summary": "slow", "function": function,
                "diagnosis": {
                    "last_good": "1", "first_bad": "2", "robustness": "stable", "answer": "verified",
                    "component": component, "place": "rewriter::apply",
                },
            });
            serde_json::from_value::<CauseReport>(stored).expect("a cause").headline()
        };

        assert_eq!(headline("rewriter", "rewriter::visit"), "`rewriter` (1 → 2): slow");
        assert_eq!(headline("rewriter", "blaster::apply"), "slow (1 → 2)");
        assert_eq!(headline("strings", "blaster::apply"), "the string solver (1 → 2): slow");
    }

    #[test]
    fn a_law_that_no_other_form_shows_is_not_reliable() {
        for (robustness, is_reliable) in [("stable", true), ("sensitive", true), ("luck", false)] {
            let stored = json!({
                "growth": {
                    "law": Law::Polynomial { degree: 2.0 }, "measure": "", "size": 3, "sizes": [],
                    "example": "", "python": "",
                },
                "diagnosis": {
                    "last_good": "1", "first_bad": "2", "robustness": robustness,
                    "answer": "verified",
                },
            });

            let cause: CauseReport = serde_json::from_value(stored).expect("a cause");
            assert_eq!(cause.has_reliable_law(), is_reliable, "{robustness}");
        }
    }

    #[test]
    fn the_releases_of_the_unreduced_script_are_named_as_such() {
        let onset = serde_json::from_str(r#"{ "good": "4.16.0", "bad": "5.0.0" }"#).ok();
        let cause = CauseReport { onset_as_found: onset, ..CauseReport::default() };

        let said = cause.explanation();
        assert!(said.contains("4.16.0 answers the unreduced script and 5.0.0 does not."), "{said}");
    }
}
