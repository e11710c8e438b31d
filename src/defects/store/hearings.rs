//! Adds suspects to a store, and says what has come of them.

use super::answers::{Classes, Quota};
use super::event::Event;
use super::state::Store;
use super::suspect::{AnswerFact, Source, Suspect};
use crate::defects::hunt::Tally;
use crate::defects::hunt::findings::{Fact, Findings};
use crate::defects::hunt::outcome::{Defect, Outcome};
use crate::defects::hunt::unchecked::{SuspectRow, Unchecked};
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::suspicion::{Incident, Subject, Suspicion};
use crate::defects::shape::class_of;
use msf_smt::smtlib::script::Script;

/// A search keeps so many suspects of one suspicion, which is more than a night can check.
const MOST_OF_SEARCH: usize = 1000;

/// Beyond those, it keeps the faults of the target that no finding explains.
const MOST_FAULTS: usize = 3 * MOST_OF_SEARCH;
/// It keeps so many templates beside them, each of which can have megabytes at its size.
const MOST_FOR_TEMPLATES: usize = 200;

/// Whose words a search's script has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    Generator,
    /// It may stem from a seed.
    User,
    /// It is a user's seed, so its fault is always kept.
    Seed,
}

impl Owner {
    pub(crate) fn of(is_generated: bool) -> Self {
        if is_generated { Owner::Generator } else { Owner::User }
    }
}

impl Store {
    pub(crate) fn findings(&self) -> &Findings {
        &self.answers.findings
    }

    pub(crate) fn has_answers(&self) -> bool {
        !self.answers.suspects.is_empty() || !self.findings().reports().is_empty()
    }

    /// CPU seconds of solvers for the steps on suspects and findings.
    pub(crate) fn answer_seconds(&self) -> f64 {
        self.answers.tally.spent().as_secs_f64()
    }

    pub(crate) fn sum_up_answers(&self) -> Outcome {
        self.answers.sum_up()
    }

    /// The suspects of a search that no step has heard.
    pub(crate) fn unchecked(&self) -> &Unchecked {
        self.answers.order_unchecked()
    }

    /// The suspects that have shown a finding.
    pub(crate) fn list_suspects_of(&self, finding: &Defect) -> impl Iterator<Item = &Suspect> {
        let seen = self.findings().seen().iter().filter(|it| it.defect == finding.number);
        let positions = seen.filter_map(|it| self.answers.positions.get(&it.seed));
        positions.map(|&it| &self.answers.suspects[it])
    }

    /// The suspects of a search on which the target has probably failed, and how.
    pub(crate) fn list_faults(&self) -> impl Iterator<Item = (&Suspect, FindingKind)> {
        self.answers.suspects.iter().filter_map(|it| Some((it, it.row()?.name_fault()?)))
    }

    /// Whether all solvers were asked about a suspect, and no failure of ours has lost the result.
    pub(crate) fn has_heard(&self, suspect: &Suspect) -> bool {
        let Tally { asked, internal_errors, .. } = &self.answers.tally;
        let has_failed = internal_errors.iter().any(|it| it.seed == suspect.name);

        asked.contains_key(&suspect.name) && (!has_failed || self.has_finding(suspect))
    }

    pub(crate) fn has_finding(&self, suspect: &Suspect) -> bool {
        self.findings().seen().iter().any(|it| it.seed == suspect.name)
    }

    /// Returns a line of progress if the fact is a report.
    pub(crate) fn note_answer(&mut self, fact: AnswerFact) -> Option<String> {
        let sighting = match &fact {
            AnswerFact::Found(Fact::Reported(report)) => Some(report.sighting.clone()),
            _ => None,
        };
        let is_found = matches!(fact, AnswerFact::Found(_));
        self.append(Event::Answer(fact));
        if is_found {
            self.answers.group();
        }
        Some(self.findings().find(&sighting?)?.defect.describe())
    }

    /// Adds a suspect, unless it has one of that name.
    pub(crate) fn add_suspect(&mut self, suspect: Suspect) {
        if !self.answers.positions.contains_key(&suspect.name) {
            self.note_answer(AnswerFact::Suspected(Box::new(suspect)));
        }
    }

    /// Adds a search's script with this number and generation, unless it has enough like it.
    pub(crate) fn add_incident(&mut self, incident: Incident, bred_as: (u32, u32), owner: Owner) {
        let Incident { subject, suspicion, results: [target_result, reference_result] } = incident;
        let class = match &subject {
            Subject::Script(script) => class_of(script),
            Subject::Grown(grown) => class_of(&grown.template.example()),
        };
        let (id, generation) = bred_as;
        let mut row =
            SuspectRow { id, generation, suspicion, target_result, reference_result, class };
        let quota = Quota::of(&row, matches!(subject, Subject::Grown(_)));
        if self.has_enough(quota, &row) && !(quota.is_fault && owner == Owner::Seed) {
            return;
        }

        // A step on a script may meet another one, which gets a number that no search reaches.
        if let Some(&position) = self.answers.positions.get(&row.name()) {
            // A run that is resumed meets its last suspects again.
            if self.answers.suspects[position]
                .row()
                .is_some_and(|it| (it.suspicion, &it.class) == (row.suspicion, &row.class))
            {
                return;
            }
            row.id = u32::MAX - self.answers.suspects.len() as u32;
        }
        self.add_subject(row.name(), Source::Search(row), subject, owner == Owner::Generator);
    }

    /// Another literal may show another fault, so the class of a fault does not count. But the
    /// offspring of a template mostly repeat it.
    fn has_enough(&self, quota: Quota, row: &SuspectRow) -> bool {
        let Some(Classes { names, count }) = self.answers.classes.get(&quota) else { return false };

        match quota {
            Quota { is_template: true, .. } => {
                *count >= MOST_FOR_TEMPLATES || names.contains(&row.class)
            }
            Quota { is_fault: false, .. } => *count >= MOST_OF_SEARCH || names.contains(&row.class),
            _ => {
                *count >= MOST_FAULTS
                    || (*count >= MOST_OF_SEARCH && self.answers.is_explained(row))
            }
        }
    }

    /// Whether the target has failed on more scripts than are kept, although no finding explains them.
    pub(crate) fn has_dropped_faults(&self) -> bool {
        self.answers.classes.iter().any(|(quota, it)| quota.is_fault && it.count >= MOST_FAULTS)
    }

    /// Adds what a step on a slow script has met.
    pub(super) fn add_incident_of(&mut self, id: usize, incident: Incident) {
        let entry = &self.entries[self.whole(id)];
        let found = &entry.found;
        let generation = entry.search.as_ref().map_or(0, |it| it.generation);

        match &found.bred_as {
            _ if found.is_known() => {}
            Some((id, _)) => {
                self.add_incident(incident, (*id, generation), Owner::of(found.is_generated));
            }
            None => {
                let name = name_incident(&found.name, incident.suspicion);
                let source = Source::Step(incident.suspicion);
                self.add_subject(name, source, incident.subject, found.is_generated);
            }
        }
    }

    fn add_subject(&mut self, name: String, source: Source, subject: Subject, is_generated: bool) {
        let (script, grown) = match subject {
            Subject::Script(script) => (script, None),
            Subject::Grown(grown) => (Script::new(), Some(grown)),
        };
        if let Some(suspect) = Suspect::new(name, source, &script, self.setting().dialect) {
            self.add_suspect(Suspect { grown, is_generated, ..suspect });
        }
    }
}

/// The name of the suspect that a step on this input of a triage has met.
pub(super) fn name_incident(input: &str, suspicion: Suspicion) -> String {
    format!("{input} ({suspicion})")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::store::steps::Hearing;
    use crate::defects::store::tests::empty;
    use msf_smt::smtlib::dialect::Dialect;

    #[test]
    fn a_class_has_one_unseen_model_but_all_its_faults_and_a_saved_store_knows_it() {
        let folder = tempfile::tempdir().expect("a folder");
        let add = |store: &mut Store, id, suspicion, text| {
            let subject = Subject::Script(Script::read(text));
            let incident =
                Incident { subject, suspicion, results: ["crash", "sat"].map(Into::into) };
            store.add_incident(incident, (id, 0), Owner::Generator);
        };

        let mut store = empty(folder.path());
        add(&mut store, 1, Suspicion::UnseenModel, "(assert (< 1 2))(check-sat)");
        store.save().expect("a file");

        let mut store = Store::read(folder.path()).expect("a file").expect("a store");
        add(&mut store, 2, Suspicion::UnseenModel, "(assert (< 3 4))(check-sat)");
        add(&mut store, 3, Suspicion::Crash, "(assert (< 3 4))(check-sat)");
        add(&mut store, 4, Suspicion::Crash, "(assert (< 5 6))(check-sat)");
        add(&mut store, 4, Suspicion::Crash, "(assert (< 5 6))(check-sat)");
        assert_eq!(Vec::from_iter(store.answers.list_rows().iter().map(|it| it.id)), [1, 3, 4]);
        assert_eq!(store.answers.next_for(Hearing::Urgent), Some(1), "a crash comes first");
    }

    #[test]
    fn a_search_keeps_a_bounded_number_of_faults_and_knows_when_it_has_dropped_one() {
        let mut store = empty(std::path::Path::new(""));
        let script = Script::read("(check-sat)");

        for id in 0..=MOST_FAULTS {
            assert_eq!(store.has_dropped_faults(), id == MOST_FAULTS);
            let subject = Subject::Script(script.clone());
            let results = ["crash", "sat"].map(Into::into);
            let incident = Incident { subject, suspicion: Suspicion::Crash, results };
            store.add_incident(incident, (id as u32, 0), Owner::Generator);
        }
        assert_eq!(store.list_faults().count(), MOST_FAULTS);
    }

    #[test]
    fn an_unreadable_suspect_is_an_error_and_no_empty_script() {
        let script = Script::read("(check-sat)");
        let suspect = Suspect::new("a".into(), Source::Comparison, &script, Dialect::SmtLib26);
        let damaged = Suspect { text: "(assert (".into(), ..suspect.expect("a suspect") };

        let error = damaged.script().expect_err("no script").to_string();
        assert_eq!(error, "the store's copy of a cannot be read");
    }
}
