//! A script on which a solver may be wrong, and the facts about it.

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::stored::Stored;
use crate::defects::hunt::Tally;
use crate::defects::hunt::findings::Fact;
use crate::defects::hunt::source::Case;
use crate::defects::hunt::unchecked::SuspectRow;
use crate::defects::oracle::suspicion::{Grown, Suspicion};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum AnswerFact {
    Suspected(Box<Suspect>),
    /// What a step has asked and spent.
    Counted(Box<Tally>),
    Found(Fact),
}

/// A script on which a solver may be wrong.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Suspect {
    pub(crate) name: String,
    pub(crate) source: Source,
    /// Most suspects are never checked, so they stay text. A template has none.
    pub(crate) text: String,
    pub(crate) dialect: Dialect,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) grown: Option<Grown>,
    /// Whether it has none of a user's words.
    pub(crate) is_generated: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Source {
    Search(SuspectRow),
    /// A step on an input of a triage.
    Step(Suspicion),
    Comparison,
}

impl Suspect {
    /// `None` if the dialect cannot spell the script.
    pub(crate) fn new(
        name: String,
        source: Source,
        script: &Script,
        dialect: Dialect,
    ) -> Option<Self> {
        let text = script.to_text(dialect).ok()?;
        Some(Suspect { name, source, text, dialect, grown: None, is_generated: false })
    }

    pub(super) fn row(&self) -> Option<&SuspectRow> {
        if let Source::Search(row) = &self.source { Some(row) } else { None }
    }

    pub(crate) fn script(&self) -> anyhow::Result<Script> {
        let script = match &self.grown {
            Some(grown) => {
                grown.template.script(grown.size).context("its template gives no script")
            }
            None => Stored::read(&self.text, self.dialect).map(|it| it.0).map_err(Into::into),
        };
        script.with_context(|| format!("the store's copy of {} cannot be read", self.name))
    }

    /// `None` if it has no query.
    pub(super) fn case(&self) -> anyhow::Result<Option<Case>> {
        Ok(Case::unchanged(self.name.clone(), &self.script()?).map(|mut case| {
            case.seeks_all_kinds = self.source == Source::Comparison;
            case.grown.clone_from(&self.grown);
            case
        }))
    }
}
