//! The defect store: the facts of `defects.jsonl` in memory, and the causes that follow from them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use super::answers::Answers;
use super::entry::Entry;
use super::event::{Dismissal, Event, Fact, Found, Origin, Setting, Tried};
use super::folder::Folder;
use super::grouping::{Cause, Grouping};
use super::probable_causes::ProbableCauses;
use super::signature::Signature;
use super::steps::Step;
use super::suspect::{Source, Suspect};
use crate::defects::reports::expenses::{Expense, Purpose};
use msf_support::storage::json_lines::{self, Unsaved};
use msf_support::storage::{RecordError, names};

/// A search stops probing for a defect that it has met so often, and for a cause without a good
/// reduced script after three times that.
const OFTEN: usize = 4;

pub(super) const ADVICE: &str =
    "restore the file, or remove it to go on from the scripts in the folders";

/// The candidates of one run or triage, and their causes.
#[derive(Clone, Debug)]
pub(crate) struct Store {
    /// The folder of the run or triage.
    pub(super) root: PathBuf,
    setting: Setting,
    build: Option<String>,
    pub(super) entries: Vec<Entry>,
    pub(super) answers: Answers,
    spent: Vec<Expense>,
    /// The part of that which went to templates.
    spent_on_templates: Vec<Expense>,
    pub(super) grouping: Grouping,
    unreduced: OnceLock<Grouping>,
    pub(super) probable_causes: ProbableCauses,
    /// The bytes of whole lines in the file; 0 until a new store is saved.
    saved: u64,
    unsaved: Unsaved,
    /// Candidates that changed since they were grouped.
    changed: Vec<usize>,
    /// The steps that this process has ended, so that none is repeated whatever came of it.
    pub(super) done: BTreeSet<(Step, usize)>,
    /// By candidate.
    pub(super) running: BTreeMap<usize, Step>,
    /// CPU seconds of attribution since the last reduction.
    pub(super) attribution_seconds: f64,
    /// The entries before this position have their final ids.
    pub(super) fixed_entries: usize,
    /// The highest number that a folder has had.
    pub(super) last_folder: u32,
    /// The numbers and classes of the scripts that it has from a run.
    pub(super) bred: BTreeSet<(u32, String)>,
}

impl Store {
    /// An empty store. When it is first saved, it replaces the one in `folder`.
    pub(crate) fn new(folder: &Path, setting: Setting) -> Self {
        let mut unsaved = Unsaved::default();
        unsaved.push(&Event::Setting(Box::new(setting.clone())));

        Store {
            root: folder.to_owned(),
            unsaved,
            setting,
            build: None,
            entries: Vec::new(),
            answers: Answers::default(),
            spent: Vec::new(),
            spent_on_templates: Vec::new(),
            grouping: Grouping::default(),
            unreduced: OnceLock::new(),
            probable_causes: ProbableCauses::default(),
            saved: 0,
            changed: Vec::new(),
            done: BTreeSet::new(),
            running: BTreeMap::new(),
            attribution_seconds: 0.0,
            fixed_entries: 0,
            last_folder: 0,
            bred: BTreeSet::new(),
        }
    }

    /// What the file in a folder has, if there is one.
    pub(super) fn read_file(folder: &Path) -> Result<Option<Self>, RecordError> {
        let path = folder.join(names::STORE);
        let existed = path.is_file();
        let (events, saved) = json_lines::read::<Event>(&path, ADVICE)?;
        let damaged = |line: usize, why: &str| {
            RecordError::damaged(&path, format!("line {line}: {why}; {ADVICE}"))
        };

        let mut store = match events.first() {
            // The first save is atomic, so no kill leaves a file without it.
            None if existed => {
                return Err(damaged(1, "it is empty or cut, and has no record left"));
            }
            None => return Ok(None),
            Some(Event::Setting(setting)) => {
                Store { saved, unsaved: Unsaved::default(), ..Store::new(folder, *setting.clone()) }
            }
            Some(_) => return Err(damaged(1, "expected the solvers and limits")),
        };

        for (event, line) in events.into_iter().zip(1..) {
            let named = match &event {
                Event::Fact(id, _) => Some(*id),
                Event::Found(found) => found.part_of,
                _ => None,
            };
            if named.is_some_and(|id| id >= store.entries.len()) {
                return Err(damaged(line, "it refers to an unknown candidate"));
            }
            store.apply(event);
        }

        store.name_by_folders();
        store.group();
        store.answers.group();
        Ok(Some(store))
    }

    fn apply(&mut self, event: Event) {
        let fixes_ids = !matches!(
            event,
            Event::Saved
                | Event::Setting(_)
                | Event::Build(_)
                | Event::Candidate(..)
                | Event::Answer(_)
        );
        match event {
            Event::Saved => {}
            Event::Build(name) => self.build = Some(name),
            Event::Answer(fact) => self.answers.apply(fact),
            Event::Setting(setting) => self.setting = *setting,
            Event::Candidate(number, candidate) => self.insert_candidate(number, *candidate),
            Event::Found(found) => {
                self.bred.extend(found.bred_as.clone());
                self.entries.push(Entry::of(*found));
            }
            Event::Fact(id, fact) => {
                match fact {
                    Fact::Folder(folder) => {
                        let whole = self.whole(id);
                        let former = self.entries[id].folder;
                        self.entries[whole].former_folders.extend(former);
                        self.last_folder = self.last_folder.max(folder.map_or(0, Folder::number));
                    }
                    Fact::Searched(_)
                    | Fact::Ran(_)
                    | Fact::Anonymised(_)
                    | Fact::TriedOn { result: Tried::Fails, .. }
                    | Fact::Located(_)
                    | Fact::Explained(_) => {}
                    _ => self.changed.push(id),
                }
                self.entries[id].apply(fact);
            }
            Event::Spent(expense) => expense.add_to(&mut self.spent),
            Event::SpentOnTemplate(expense) => {
                expense.add_to(&mut self.spent);
                expense.add_to(&mut self.spent_on_templates);
            }
        }
        if fixes_ids {
            self.fixed_entries = self.entries.len();
        }
    }

    pub(crate) fn append(&mut self, event: Event) {
        self.unsaved.push(&event);
        self.apply(event);
    }

    /// Adds a candidate, and returns its id.
    pub(crate) fn add(&mut self, found: Found) -> usize {
        self.append(Event::Found(Box::new(found)));
        let id = self.entries.len() - 1;
        self.dismiss_if_unprintable(id);
        id
    }

    /// The next process would read such a script as an empty one, and examine that.
    pub(super) fn dismiss_if_unprintable(&mut self, id: usize) {
        if let Err(error) = self.entries[id].found.script.print() {
            let why = format!("{error}: rename that symbol");
            self.note(id, Fact::Dismissed(Dismissal::Unfit(why)));
        }
    }

    pub(crate) fn note(&mut self, id: usize, fact: Fact) {
        self.append(Event::Fact(id, fact));
    }

    /// Goes on with these solvers and limits. The facts stay.
    pub(crate) fn set(&mut self, setting: Setting) {
        if setting != self.setting {
            self.append(Event::Setting(Box::new(setting)));
        }
    }

    /// Notes the target's build, unless it has one. A later one may have wider faults.
    pub(crate) fn note_build(&mut self, name: Option<&str>) {
        if let Some(name) = name.filter(|_| self.build.is_none()) {
            self.append(Event::Build(name.to_owned()));
        }
    }

    pub(crate) fn build(&self) -> Option<&str> {
        self.build.as_deref()
    }

    /// Brings the causes and probable causes up to date, and gives each newly confirmed cause the
    /// next number.
    pub(crate) fn group(&mut self) {
        let changed = std::mem::take(&mut self.changed);
        self.grouping.update(&self.entries, &changed);
        self.probable_causes.update(&mut self.entries, &changed, &self.grouping);
        if !changed.is_empty() {
            self.unreduced.take();
        }

        let unnumbered: Vec<usize> =
            self.defects().filter(|it| it.number.is_none()).map(|it| it.best).collect();
        if !unnumbered.is_empty() {
            for (id, number) in unnumbered.into_iter().zip(self.last_number() + 1..) {
                self.note(id, Fact::Numbered(number));
            }
            self.grouping.update(&self.entries, &std::mem::take(&mut self.changed));
        }
    }

    pub(crate) fn last_number(&self) -> u32 {
        self.entries.iter().filter_map(|entry| entry.number).max().unwrap_or(0)
    }

    /// Groups, and appends the new events to the file.
    pub(crate) fn save(&mut self) -> Result<(), RecordError> {
        self.group();
        if !self.unsaved.is_empty() {
            self.saved = self.unsaved.append_to(&self.root.join(names::STORE), self.saved)?;
        }
        Ok(())
    }

    /// Whether both have the same solvers, limits, inputs and known scripts.
    pub(crate) fn has_request_of(&self, other: &Store) -> bool {
        let inputs = |store: &Store| -> Vec<_> {
            let describe = |it: &Found| {
                (it.name.clone(), it.path.clone(), it.is_known(), store.setting.text(&it.script.0))
            };
            let all = store.entries.iter().map(|entry| &entry.found);
            all.filter(|found| found.part_of.is_none()).map(describe).collect()
        };
        let compared = |store: &Store| -> Vec<Suspect> {
            let suspects = store.answers.suspects.iter();
            suspects.filter(|it| it.source == Source::Comparison).cloned().collect()
        };

        self.setting == other.setting
            && inputs(self) == inputs(other)
            && compared(self) == compared(other)
    }

    pub(crate) fn setting(&self) -> &Setting {
        &self.setting
    }

    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// How many scripts it was given to examine.
    pub(super) fn count_scripts(&self) -> usize {
        let wholes = self.entries.iter().filter(|it| it.found.is_counted());
        wholes.map(|it| 1 + it.found.stands_for.len()).sum()
    }

    /// The causes that `--known` does not cover.
    pub(super) fn causes(&self) -> impl Iterator<Item = &Cause> {
        self.grouping.causes.iter().filter(|cause| cause.known.is_none())
    }

    /// The causes that `--known` covers, in words.
    pub(crate) fn known(&self) -> Vec<String> {
        let known = self.grouping.causes.iter().filter(|cause| cause.known.is_some());
        known.flat_map(|cause| &cause.key).map(ToString::to_string).collect()
    }

    /// The confirmed [`causes`](Self::causes). Every count of defects is the number of these.
    pub(crate) fn defects(&self) -> impl Iterator<Item = &Cause> {
        self.causes().filter(|cause| self.entries[cause.best].is_confirmed())
    }

    /// For each new cause that is not refuted, what has shown it first in the search.
    fn list_firsts(&self) -> impl Iterator<Item = &Found> {
        let standing = self.causes().filter(|it| !self.entries[it.best].is_refuted());
        let promising =
            self.unreduced().causes.iter().filter(|it| self.expected_doubt(it.best).is_none());

        standing.chain(promising).filter_map(|cause| {
            let all = cause.members().map(|(id, _)| &self.entries[id].found);
            all.filter(|it| it.bred_as.is_some()).min_by_key(|it| &it.bred_as)
        })
    }

    /// The numbers of the scripts among those.
    pub(crate) fn first_script_ids(&self) -> impl Iterator<Item = u32> {
        let scripts = self.list_firsts().filter(|it| it.origin != Origin::Template);
        scripts.filter_map(|it| Some(it.bred_as.as_ref()?.0))
    }

    pub(crate) fn count_causes_of_templates(&self) -> usize {
        self.list_firsts().filter(|it| it.origin == Origin::Template).count()
    }

    /// For each defect, the numbers in the run of its confirmed reduced scripts.
    pub(crate) fn confirmed_script_ids(&self) -> Vec<Vec<u32>> {
        let script_id = |id| Some(self.entries[self.whole(id)].found.bred_as.as_ref()?.0);
        let of = |cause: &Cause| {
            let ids = cause.members().map(|(id, _)| id);
            ids.filter(|&id| self.entries[id].is_confirmed()).filter_map(script_id).collect()
        };
        self.defects().map(of).collect()
    }

    /// The causes of which a search's candidates are examined, but none is reduced yet.
    pub(super) fn unreduced(&self) -> &Grouping {
        self.unreduced.get_or_init(|| {
            let waits = |&id: &usize| {
                let entry = &self.entries[id];
                self.is_of_search(id) && entry.signature().is_some() && entry.dismissed.is_none()
            };
            Grouping::of_unreduced(self.without_cause().filter(waits).collect(), &self.entries)
        })
    }

    /// The cause of an examined candidate, reduced or not.
    pub(super) fn met_cause_of(&self, id: usize) -> Option<&Cause> {
        self.grouping.cause_of(id).or_else(|| self.unreduced().cause_of(id))
    }

    /// The candidates whose evidence fits no reduced script.
    pub(super) fn without_cause(&self) -> impl Iterator<Item = usize> {
        (0..self.entries.len()).filter(|&id| {
            let entry = &self.entries[id];
            entry.has_evidence() && !entry.found.is_known() && self.grouping.cause_of(id).is_none()
        })
    }

    pub(super) fn is_of_search(&self, id: usize) -> bool {
        self.entries[self.whole(id)].found.place.is_some()
    }

    /// The causes that the search has met in scripts of a fixed size, reduced or not, each with its
    /// probable members.
    pub(super) fn met_causes(&self) -> impl Iterator<Item = (&Cause, Vec<usize>)> {
        let groupings = [&self.grouping, self.unreduced()];
        let all = groupings.into_iter().flat_map(|it| it.with_probable(&self.entries));
        all.filter(|(cause, _)| self.entries[cause.best].growing().is_none())
    }

    /// The causes that a search need not probe for again.
    pub(super) fn settled(&self) -> impl Iterator<Item = &Signature> {
        let often = |cause: &Cause| {
            let is_exact = cause.key.iter().all(|key| key.rewrites.is_empty())
                || cause.members().any(|(id, _)| self.entries[id].has_sufficient_rewrite());
            if is_exact && self.entries[cause.best].is_confirmed() { OFTEN } else { 3 * OFTEN }
        };
        let is_settled = move |(cause, probable): &(&Cause, Vec<usize>)| {
            // An unreduced script has operators that its cause does not need.
            let has_key = self.entries[cause.best].counts_as_reduced()
                || cause.key.iter().any(|key| !key.rewrites.is_empty());
            let is_frequent = cause.members().count() + probable.len() >= often(cause);
            cause.known.is_some() || (has_key && is_frequent)
        };

        self.met_causes().filter(is_settled).filter_map(|(cause, _)| cause.key.as_ref())
    }

    /// CPU seconds of solvers on scripts. Templates have their own share of a search.
    pub(super) fn seconds_for(&self, purpose: Purpose) -> f64 {
        let among = |expenses: &[Expense]| {
            let found = expenses.iter().find(|it| it.purpose == purpose);
            found.map_or(0.0, |it| it.spent.solver_seconds)
        };
        among(&self.spent) - among(&self.spent_on_templates)
    }

    /// CPU seconds of solvers for the steps on templates.
    pub(crate) fn template_seconds(&self) -> f64 {
        self.spent_on_templates.iter().map(|it| it.spent.solver_seconds).sum()
    }

    pub(crate) fn spent(&self) -> &[Expense] {
        &self.spent
    }

    /// CPU seconds of solvers for all steps.
    pub(crate) fn seconds(&self) -> f64 {
        self.spent.iter().fold(0.0, |sum, expense| sum + expense.spent.solver_seconds)
    }

    /// CPU seconds of solvers for the steps that a search learns from.
    pub(crate) fn learning_seconds(&self) -> f64 {
        let learning = self
            .spent
            .iter()
            .filter(|it| !matches!(it.purpose, Purpose::Confirmation | Purpose::Explanation));
        learning.fold(0.0, |sum, expense| sum + expense.spent.solver_seconds)
    }
}
