//! The store's suspects, and the findings that they have led to.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use super::steps::Hearing;
use super::suspect::{AnswerFact, Suspect};
use crate::defects::hunt::Tally;
use crate::defects::hunt::findings::{Findings, Sighting};
use crate::defects::hunt::outcome::Outcome;
use crate::defects::hunt::unchecked::{Leads, SuspectRow, Unchecked};
use crate::defects::oracle::suspicion::Suspicion;

/// The suspects that are counted together, so that a frequent kind displaces no other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Quota {
    suspicion: Suspicion,
    pub(super) is_template: bool,
    /// Whether the target has probably failed on them.
    pub(super) is_fault: bool,
}

impl Quota {
    pub(super) fn of(row: &SuspectRow, is_template: bool) -> Self {
        Quota { suspicion: row.suspicion, is_template, is_fault: row.name_fault().is_some() }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Classes {
    pub(super) names: BTreeSet<String>,
    /// Of the suspects that have them.
    pub(super) count: usize,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Answers {
    pub(super) suspects: Vec<Suspect>,
    pub(super) positions: BTreeMap<String, usize>,
    /// The structural classes of a search's suspects.
    pub(super) classes: BTreeMap<Quota, Classes>,
    pub(super) tally: Tally,
    /// A running step shares them.
    pub(super) findings: Arc<Findings>,
    /// The order of a search's unchecked suspects.
    queue: OnceLock<Unchecked>,
    leads: OnceLock<Leads>,
    /// One step runs at a time, because each must know the findings of those before it.
    pub(super) is_running: bool,
    /// The findings whose reduction this process has continued.
    pub(super) continued: Vec<Sighting>,
}

impl Answers {
    pub(super) fn apply(&mut self, fact: AnswerFact) {
        self.queue.take();
        match fact {
            AnswerFact::Counted(tally) => self.tally.add(*tally),
            AnswerFact::Found(fact) => {
                self.leads.take();
                Arc::make_mut(&mut self.findings).apply(fact);
            }
            AnswerFact::Suspected(suspect) => {
                if let Some(row) = suspect.row() {
                    let classes = self.classes.entry(Quota::of(row, suspect.grown.is_some()));
                    let classes = classes.or_default();
                    classes.names.insert(row.class.clone());
                    classes.count += 1;
                }
                self.positions.insert(suspect.name.clone(), self.suspects.len());
                self.suspects.push(*suspect);
            }
        }
    }

    pub(super) fn list_rows(&self) -> Vec<SuspectRow> {
        self.suspects.iter().filter_map(Suspect::row).cloned().collect()
    }

    /// What `hunt.json` says of the suspects.
    pub(super) fn sum_up(&self) -> Outcome {
        Outcome {
            complete: true,
            tally: self.tally.clone(),
            defects: self.findings.list_defects(),
            seen: self.findings.seen().to_vec(),
            ..Outcome::default()
        }
    }

    pub(super) fn is_explained(&self, row: &SuspectRow) -> bool {
        self.leads.get_or_init(|| Leads::of(&self.list_rows(), &self.findings)).explain(row)
    }

    /// Notes which findings have one cause. That compares all of them, so it follows a batch of facts.
    pub(super) fn group(&mut self) {
        Arc::make_mut(&mut self.findings).group();
    }

    pub(super) fn order_unchecked(&self) -> &Unchecked {
        self.queue.get_or_init(|| Unchecked::among(self.list_rows(), &self.tally, &self.findings))
    }

    /// The position of the suspect or finding that is next for this step.
    pub(super) fn next_for(&self, hearing: Hearing) -> Option<usize> {
        let queue = || self.order_unchecked();
        let is_open = |it: &Suspect| it.row().is_none() && !self.tally.asked.contains_key(&it.name);

        let row = match hearing {
            _ if self.is_running => None,
            Hearing::Users => return self.suspects.iter().position(is_open),
            Hearing::Paused => {
                let mut reports = self.findings.reports().iter();
                return reports.position(|it| {
                    it.progress.is_some() && !self.continued.contains(&it.sighting)
                });
            }
            Hearing::Urgent => {
                queue().suspects.first().filter(|it| queue().urgent.contains(&it.id))
            }
            Hearing::Spare => queue().suspects.first(),
        };
        self.positions.get(&row?.name()).copied()
    }
}
