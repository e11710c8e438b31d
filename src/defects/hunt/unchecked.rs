//! The suspects of a run that no hunt has judged: which of them have a probable cause, and in
//! which order they are worth a check.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::findings::Findings;
use super::tally::Tally;
use crate::defects::cause::{Clues, Identity, Match, Operators, compare};
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::suspicion::Suspicion;
use msf_solvers::solver::answer::Answer;
use msf_support::order::Order;
use msf_support::storage::rendered::write_if_changed;
use msf_support::storage::{names, table};

/// The table of probable causes, in the folder of a run's hunt.
pub(crate) const PROBABLE: &str = "probable.csv";
/// Weak evidence gives a probable cause only once so many scripts have shown it, such as a finding
/// without operators, or a slow script that is no regression.
pub(crate) const QUORUM: usize = 3;

/// A row of `suspects.csv`: a script of a search on which a solver may be wrong.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct SuspectRow {
    pub id: u32,
    pub generation: u32,
    pub suspicion: Suspicion,
    pub target_result: String,
    pub reference_result: String,
    pub class: String,
}

impl SuspectRow {
    /// What the suspect is called: its path in the run directory.
    pub(crate) fn name(&self) -> String {
        format!("{}/{:06}.smt2", names::SUSPECTS, self.id)
    }

    /// What the target may have done wrong, if that is more than a doubt: it has crashed, refuted
    /// its own model, or contradicted the reference.
    pub(crate) fn name_fault(&self) -> Option<FindingKind> {
        let is = |answer: Answer| self.target_result == answer.name();

        match self.suspicion {
            Suspicion::Crash => is(Answer::Crash(String::new())).then_some(FindingKind::Crash),
            Suspicion::InvalidModel => {
                is(Answer::InvalidModel(String::new())).then_some(FindingKind::InvalidModel)
            }
            Suspicion::Contradiction if is(Answer::Sat) => Some(FindingKind::SolutionUnsoundness),
            Suspicion::Contradiction => Some(FindingKind::RefutationUnsoundness),
            Suspicion::WrongOptimum => Some(FindingKind::WrongOptimum),
            Suspicion::UnseenModel => None,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Unchecked {
    /// Those without a probable cause come first. Then the first of every group does, and the
    /// strongest suspicion.
    pub(crate) suspects: Vec<SuspectRow>,
    /// The ids of the first ones, whose checks give all a probable cause.
    pub(crate) urgent: BTreeSet<u32>,
    /// How many of them the user should be told of. Nothing speaks against an unseen model, so one
    /// script stands for its group.
    pub(crate) notable: usize,
    /// How many of the notable ones probably repeat a finding.
    pub(crate) repeating: usize,
    probable: Vec<ProbableRow>,
}

/// A suspect that resembles checked ones.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct ProbableRow {
    id: u32,
    /// The finding that it probably repeats; `None` if its model is probably right.
    finding: Option<String>,
}

/// What a finding's suspects had in common.
#[derive(Clone, Debug)]
struct Lead {
    number: String,
    suspect: SuspectRow,
    /// Those of its reduced script.
    operators: Operators,
}

impl Lead {
    fn fits(&self, row: &SuspectRow, unchecked: &Clues<'_>) -> bool {
        let cause = Clues { operators: Some(Cow::Borrowed(&self.operators)), ..Clues::default() };

        (!self.operators.is_empty() || row.reference_result == self.suspect.reference_result)
            && row.suspicion == self.suspect.suspicion
            && row.target_result == self.suspect.target_result
            && compare(&cause, unchecked).strength >= Match::Probable
    }
}

/// What the findings so far say of further suspects.
#[derive(Clone, Debug)]
pub(crate) struct Leads(Vec<Lead>);

impl Leads {
    pub(crate) fn of(suspects: &[SuspectRow], findings: &Findings) -> Self {
        Leads(list_leads(findings, suspects))
    }

    /// Whether a suspect has the operators of a finding.
    pub(crate) fn explain(&self, row: &SuspectRow) -> bool {
        find_lead(row, &self.0).is_some_and(|it| !it.operators.is_empty())
    }
}

/// The most exact lead that a suspect fits. Most unseen models are right, whatever their operators.
fn find_lead<'a>(row: &SuspectRow, leads: &'a [Lead]) -> Option<&'a Lead> {
    if row.suspicion == Suspicion::UnseenModel || leads.is_empty() {
        return None;
    }

    let operators = Some(Cow::Owned(operators_of(row).map(str::to_owned).collect()));
    let unchecked = Clues { operators, is_unreduced: true, ..Clues::default() };
    leads.iter().filter(|it| it.fits(row, &unchecked)).max_by_key(|it| it.operators.len())
}

impl Unchecked {
    /// Those of a run's suspects that its hunt has left.
    pub(crate) fn among(suspects: Vec<SuspectRow>, tally: &Tally, findings: &Findings) -> Self {
        let is_checked = |row: &SuspectRow| tally.asked.contains_key(&row.name());
        let (checked, unchecked) = suspects.into_iter().partition::<Vec<_>, _>(is_checked);

        Unchecked::in_order(&checked, unchecked, &list_leads(findings, &checked))
    }

    /// A suspect begins a group if it has an operator that no earlier one of its suspicion has.
    fn in_order(checked: &[SuspectRow], mut unchecked: Vec<SuspectRow>, leads: &[Lead]) -> Self {
        let tried = count_features(checked.iter());
        let lead_of: BTreeMap<u32, &Lead> =
            unchecked.iter().filter_map(|row| Some((row.id, find_lead(row, leads)?))).collect();
        let probable_row = |row: &SuspectRow| {
            let lead = lead_of.get(&row.id);
            let is_like_checked = row.suspicion == Suspicion::UnseenModel
                && features_of(row).all(|it| tried.contains_key(&it));
            let finding = lead.map(|it| it.number.clone());
            (finding.is_some() || is_like_checked).then_some(ProbableRow { id: row.id, finding })
        };

        // A checked script may have had an operator, and yet have failed for another one.
        let is_open_fault = |row: &&SuspectRow| {
            row.suspicion != Suspicion::UnseenModel && probable_row(row).is_none()
        };
        let unexplained = count_features(unchecked.iter().filter(is_open_fault));
        let mut seen: BTreeSet<Feature> =
            tried.keys().filter(|it| !unexplained.contains_key(it)).cloned().collect();

        // The suspect that will give most others a probable cause comes first. That is the most
        // unusual model, or the fault whose operators are all frequent and seldom checked.
        unchecked.sort_by_cached_key(|row| {
            let per_check = |it| Some(unexplained.get(&it)? / (1 + tried.get(&it).unwrap_or(&0)));
            Reverse(match row.suspicion {
                _ if probable_row(row).is_some() => None,
                Suspicion::UnseenModel => {
                    Some(features_of(row).filter(|it| !tried.contains_key(it)).count())
                }
                _ => features_of(row).filter_map(per_check).min(),
            })
        });

        let mut ordered = Vec::new();
        let mut all = Unchecked::default();
        for row in unchecked {
            let before = seen.len();
            seen.extend(features_of(&row));
            let is_first = seen.len() > before;
            let is_unseen = row.suspicion == Suspicion::UnseenModel;
            // A finding without operators must not hide a fault of an operator that no check had.
            let is_explained = lead_of.get(&row.id).is_some_and(|it| !it.operators.is_empty());
            let probable = probable_row(&row).filter(|_| is_unseen || is_explained || !is_first);

            all.notable += usize::from(is_first || !is_unseen);
            all.repeating += usize::from(probable.is_some() && !is_unseen);
            // An unseen model gets its probable cause from the first of its group.
            let may_wait = probable.is_some() || (is_unseen && !is_first);
            all.urgent.extend((!may_wait).then_some(row.id));
            ordered.push(((may_wait, may_wait && !is_first, row.suspicion, !is_first), row));
            all.probable.extend(probable);
        }

        ordered.order_by_key(|(order, _)| *order);
        Unchecked { suspects: ordered.into_iter().map(|(_, row)| row).collect(), ..all }
    }

    /// How many notable ones repeat no finding.
    pub(crate) fn count_open(&self) -> usize {
        self.notable - self.repeating
    }

    /// Writes the probable causes into the folder of the run's hunt.
    pub(crate) fn write_probable(&self, root: &Path) -> anyhow::Result<()> {
        let path = root.join(names::HUNT).join(PROBABLE);
        if !self.probable.is_empty() || path.exists() {
            write_if_changed(&path, &table::whole(&self.probable, &path)?)?;
        }
        Ok(())
    }
}

/// The leads of the checked suspects that have shown a finding.
fn list_leads(findings: &Findings, checked: &[SuspectRow]) -> Vec<Lead> {
    let by_name: BTreeMap<String, &SuspectRow> = checked.iter().map(|it| (it.name(), it)).collect();

    let mut leads = Vec::new();
    let defects = findings.reports().iter().map(|it| &it.defect);
    for finding in defects.filter(|it| !it.unfinished && !it.once) {
        let repeated = findings.seen().iter().filter(|it| it.defect == finding.number);
        let names: BTreeSet<&String> = repeated.map(|it| &it.seed).chain([&finding.seed]).collect();
        let operators = Identity::of_finding(finding).operators;
        if operators.is_empty() && names.len() < QUORUM {
            continue;
        }

        // Suspects with the same results give the same lead.
        let mut results = BTreeSet::new();
        let suspects = names.into_iter().filter_map(|name| by_name.get(name));
        let suspects = suspects
            .filter(|it| results.insert((it.suspicion, &it.target_result, &it.reference_result)));

        leads.extend(suspects.map(|suspect| Lead {
            number: finding.like.as_ref().unwrap_or(&finding.number).clone(),
            suspect: SuspectRow::clone(suspect),
            operators: operators.clone(),
        }));
    }
    leads
}

/// An operator in the scripts of one suspicion.
type Feature = (Suspicion, String);

/// How many of these suspects have each feature.
fn count_features<'a>(rows: impl Iterator<Item = &'a SuspectRow>) -> BTreeMap<Feature, usize> {
    let mut counts = BTreeMap::new();
    for feature in rows.flat_map(features_of) {
        *counts.entry(feature).or_default() += 1;
    }
    counts
}

/// The empty name stands for a script without operators.
fn features_of(row: &SuspectRow) -> impl Iterator<Item = Feature> {
    operators_of(row).chain([""]).map(|name| (row.suspicion, name.to_owned()))
}

/// A class is written as `2 assertions: and*1 div*3`.
fn operators_of(row: &SuspectRow) -> impl Iterator<Item = &str> {
    row.class.split(' ').filter_map(|counted| Some(counted.rsplit_once('*')?.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(id: u32, suspicion: Suspicion, operators: &str) -> SuspectRow {
        SuspectRow {
            id,
            generation: 0,
            suspicion,
            target_result: "sat".into(),
            reference_result: "sat".into(),
            class: format!("1 assertions: {operators}"),
        }
    }

    fn order(unchecked: &Unchecked) -> Vec<u32> {
        unchecked.suspects.iter().map(|row| row.id).collect()
    }

    #[test]
    fn a_script_with_a_new_operator_comes_first_and_every_crash_is_notable() {
        let checked = [row(1, Suspicion::UnseenModel, "=*1 div*2")];
        let unchecked = vec![
            row(2, Suspicion::UnseenModel, "div*5"),
            row(3, Suspicion::UnseenModel, "**1 div*1"),
            row(4, Suspicion::UnseenModel, "**2 =*1"),
            row(5, Suspicion::Crash, "div*1"),
            row(6, Suspicion::Crash, "div*2"),
            row(7, Suspicion::Crash, "mod*1"),
        ];

        let unchecked = Unchecked::in_order(&checked, unchecked, &[]);
        assert_eq!(order(&unchecked), [5, 7, 6, 3, 4, 2]);
        assert_eq!(unchecked.urgent, [3, 5, 6, 7].into());
        assert_eq!(unchecked.notable, 4);
        assert_eq!(unchecked.probable, [ProbableRow { id: 2, finding: None }]);
    }

    #[test]
    fn a_finding_without_operators_needs_the_results_of_both_solvers() {
        let crash =
            |id| SuspectRow { reference_result: "crash".into(), ..row(id, Suspicion::Crash, "") };
        let checked = [crash(1)];
        let lead =
            Lead { number: "001".into(), suspect: checked[0].clone(), operators: BTreeSet::new() };

        let with_new_operator = SuspectRow { class: "1 assertions: div*1".into(), ..crash(4) };
        let unchecked = vec![crash(2), row(3, Suspicion::Crash, ""), with_new_operator];

        let unchecked = Unchecked::in_order(&checked, unchecked, &[lead]);
        assert_eq!(unchecked.probable, [ProbableRow { id: 2, finding: Some("001".into()) }]);
        assert_eq!(unchecked.urgent, [3, 4].into());
    }

    #[test]
    fn a_frequent_fault_comes_first_although_a_checked_script_had_its_operator() {
        let checked = [row(1, Suspicion::InvalidModel, "div*1 mod*1")];
        let lead = Lead {
            number: "001".into(),
            suspect: checked[0].clone(),
            operators: ["div".into()].into(),
        };
        let scripts = ["abs*1", "-*1 mod*1", "mod*1", "mod*2", "+*1 mod*3", "div*2"];
        let unchecked = (2..).zip(scripts).map(|(id, it)| row(id, Suspicion::InvalidModel, it));

        let unchecked = Unchecked::in_order(&checked, unchecked.collect(), &[lead]);
        assert_eq!(order(&unchecked), [4, 2, 3, 6, 5, 7]);
    }

    #[test]
    fn a_suspect_with_the_operators_of_a_finding_waits_behind_all_without_a_probable_cause() {
        let checked = [row(1, Suspicion::InvalidModel, "=*1 div*2")];
        let lead = Lead {
            number: "001".into(),
            suspect: checked[0].clone(),
            operators: ["div".into()].into(),
        };
        let unchecked = vec![
            row(2, Suspicion::InvalidModel, "div*5"),
            row(3, Suspicion::InvalidModel, "div*1 mod*1"),
            row(4, Suspicion::InvalidModel, "=*2"),
            row(5, Suspicion::Contradiction, "div*1"),
            row(6, Suspicion::UnseenModel, "div*1"),
        ];

        let unchecked = Unchecked::in_order(&checked, unchecked, &[lead]);
        assert_eq!(order(&unchecked), [5, 4, 6, 3, 2]);
        assert_eq!((unchecked.notable, unchecked.repeating), (5, 2));
    }
}
