//! The defect store: the facts of `defects.jsonl` in memory, and the causes that follow from them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use super::event::{
    Dismissal, Event, Explained, Fact, Form, Found, Judgement, LearnedPattern, Reduced, Setting, Stored,
};
use super::grouping::{Cause, Grouping};
use super::signature::{Operators, Signature};
use crate::defects::explain::Location;
use crate::defects::known::{self, Pattern};
use crate::defects::oracle::performance::RunRow;
use crate::defects::reduce::size::Size;
use crate::defects::triage::cause::Culprit;
use crate::defects::triage::cluster::shape;
use crate::defects::triage::expenses::{Expense, Purpose};
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::script::Script;
use crate::support::storage::{RecordError, json_lines, names};

/// The search avoids the operators of a defect that it has met so often, and of a cause without a good witness after three times that.
const OFTEN: usize = 4;

/// All that is known of one candidate.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entry {
    pub(crate) found: Found,
    pub(crate) dismissed: Option<Dismissal>,
    pub(crate) narrowed: Option<Box<Form>>,
    pub(crate) reduced: Option<Box<Reduced>>,
    pub(crate) is_generalised: bool,
    pub(crate) pattern: Option<(LearnedPattern, Pattern)>,
    pub(crate) ran: Option<Box<(Stored, Vec<RunRow>)>>,
    pub(crate) judged: Option<Box<Judgement>>,
    /// Whether it was reduced further after it was judged.
    pub(crate) is_judgement_old: bool,
    pub(crate) number: Option<u32>,
    pub(crate) location: Option<Box<Location>>,
    pub(crate) explained: Option<Box<Explained>>,
    pub(crate) culprit: Option<Culprit>,
    /// Of its smallest form.
    pub(super) tokens: u64,
    pub(super) shape: u128,
}

impl Entry {
    fn form(&self) -> Option<&Form> {
        self.reduced.as_ref().map(|reduced| &reduced.form).or(self.narrowed.as_deref())
    }

    /// Its smallest form.
    pub(crate) fn script(&self) -> &Script {
        self.form().map_or(&self.found.script.0, |form| &form.script.0)
    }

    /// The script that its report shows.
    pub(crate) fn reported(&self) -> &Script {
        self.judged.as_ref().map_or_else(|| self.script(), |judged| &judged.script.0)
    }

    /// The script of its file among the witnesses of a defect.
    pub(crate) fn witness(&self) -> &Script {
        if self.reduced.is_some() { self.reported() } else { &self.found.script.0 }
    }

    pub(crate) fn signature(&self) -> Option<&Signature> {
        self.form()?.signature.as_ref()
    }

    /// Whether it can start a cause. A script from `--known` is not reported, so it needs no reduction.
    pub(super) fn is_witness(&self) -> bool {
        self.reduced.is_some() || (self.found.is_known && self.narrowed.is_some())
    }

    pub(super) fn gives_up(&self) -> bool {
        self.signature().is_some_and(|signature| signature.gives_up)
    }

    /// Whether no step has touched it.
    pub(super) fn is_new(&self) -> bool {
        self.form().is_none() && self.dismissed.is_none()
    }

    pub(super) fn is_sufficient(&self) -> bool {
        self.signature().is_some_and(|signature| signature.sufficient)
    }

    pub(crate) fn is_confirmed(&self) -> bool {
        self.judged.as_ref().is_some_and(|judged| judged.refusal().is_none())
    }

    /// Whether it is no defect, or this program failed on it.
    pub(super) fn is_refuted(&self) -> bool {
        self.dismissed.is_some() || self.judged.as_ref().is_some_and(|judged| judged.refutes())
    }

    fn take(&mut self, fact: Fact) {
        let is_form = matches!(fact, Fact::Narrowed(_) | Fact::Reduced(_));
        match fact {
            Fact::Dismissed(why) => self.dismissed = Some(why),
            Fact::Narrowed(form) => self.narrowed = Some(form),
            Fact::Reduced(reduced) => {
                let size = |script| Size::of(script, Dialect::SmtLib26);
                self.is_judgement_old |= self.judged.is_some() && size(&reduced.form.script.0) < size(self.script());
                self.reduced = Some(reduced);
            }
            Fact::Generalised(learned) => {
                let read =
                    |learned: LearnedPattern| Some((learned.clone(), known::read(&learned.text, "").ok()?.pop()?));
                (self.is_generalised, self.pattern) = (true, learned.and_then(read));
            }
            Fact::Ran(runs) => self.ran = Some(runs),
            Fact::Judged(judged) => {
                if judged.script.0.compacted() != self.reported().compacted() {
                    (self.location, self.explained) = (None, None);
                }
                (self.judged, self.ran, self.is_judgement_old) = (Some(judged), None, false);
            }
            Fact::Bisected(culprit) => self.culprit = Some(culprit),
            Fact::Numbered(number) => self.number = Some(number),
            Fact::Located(location) => self.location = Some(location),
            Fact::Explained(explained) => self.explained = Some(explained),
        }
        let signature = self.reduced.as_mut().and_then(|reduced| reduced.form.signature.as_mut());
        if let (Some(signature), Some((learned, _))) = (signature, &self.pattern) {
            signature.restrict_to(&learned.text);
        }
        if is_form {
            (self.tokens, self.shape) = (self.script().tokens(), shape(self.script()));
        }
    }
}

/// The candidates of one run or triage, and their causes.
#[derive(Clone, Debug)]
pub(crate) struct Store {
    path: PathBuf,
    setting: Setting,
    pub(super) entries: Vec<Entry>,
    spent: Vec<Expense>,
    pub(super) grouping: Grouping,
    /// The bytes of whole lines in the file; 0 until a new store is saved.
    saved: u64,
    unsaved: Vec<Event>,
    /// Candidates that changed since they were grouped.
    changed: Vec<usize>,
    /// The steps that this process has ended, so that none is repeated whatever came of it.
    pub(super) done: BTreeSet<(super::Step, usize)>,
    /// CPU seconds of narrowing since the last reduction.
    pub(super) narrowing: f64,
    /// The individuals that have been taken in from a run's folders.
    pub(super) individuals: BTreeSet<(u32, String)>,
}

impl Store {
    /// An empty store. When it is first saved, it replaces the one in `folder`.
    pub(crate) fn new(folder: &Path, setting: Setting) -> Self {
        let (entries, spent, grouping, saved, changed, done, individuals) = Default::default();
        let (path, unsaved) = (folder.join(names::STORE), vec![Event::Setting(Box::new(setting.clone()))]);
        Store { path, setting, entries, spent, grouping, saved, unsaved, changed, done, narrowing: 0.0, individuals }
    }

    /// The store in a folder, if it has one. Nothing is written, so another process may work there.
    pub(crate) fn read(folder: &Path) -> Result<Option<Self>, RecordError> {
        let path = folder.join(names::STORE);
        let advice = "restore the file, or remove it to have the candidates examined again";
        let (events, saved) = json_lines::read::<Event>(&path, advice)?;
        let damaged = |line: usize, why: &str| RecordError::damaged(&path, format!("line {line}: {why}; {advice}"));
        let mut store = match events.first() {
            None => return Ok(None),
            Some(Event::Setting(setting)) => {
                Store { saved, unsaved: Vec::new(), ..Store::new(folder, *setting.clone()) }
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
        store.group();
        Ok(Some(store))
    }

    fn apply(&mut self, event: Event) {
        match event {
            Event::Saved => {}
            Event::Setting(setting) => self.setting = *setting,
            Event::Found(found) => {
                self.individuals.extend(found.individual.clone());
                self.entries.push(Entry { tokens: found.script.0.tokens(), found: *found, ..Entry::default() });
            }
            Event::Fact(id, fact) => {
                self.changed
                    .extend((!matches!(fact, Fact::Ran(_) | Fact::Located(_) | Fact::Explained(_))).then_some(id));
                self.entries[id].take(fact);
            }
            Event::Spent(expense) => match self.spent.iter_mut().find(|each| each.purpose == expense.purpose) {
                Some(Expense { spent, .. }) => {
                    spent.solver_calls += expense.spent.solver_calls;
                    spent.slow_runs += expense.spent.slow_runs;
                    spent.solver_seconds += expense.spent.solver_seconds;
                }
                None => self.spent.push(expense),
            },
        }
    }

    pub(super) fn append(&mut self, event: Event) {
        self.unsaved.push(event.clone());
        self.apply(event);
    }

    /// Adds a candidate, and returns its id.
    pub(crate) fn add(&mut self, found: Found) -> usize {
        self.append(Event::Found(Box::new(found)));
        self.entries.len() - 1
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

    /// Brings the causes up to date, and gives each newly confirmed one the next number.
    pub(crate) fn group(&mut self) {
        self.grouping.update(&self.entries, &std::mem::take(&mut self.changed));
        let unnumbered: Vec<usize> = self.defects().filter(|it| it.number.is_none()).map(|it| it.best).collect();
        if !unnumbered.is_empty() {
            for (id, number) in unnumbered.into_iter().zip(self.last_number() + 1..) {
                self.note(id, Fact::Numbered(number));
            }
            self.grouping.update(&self.entries, &std::mem::take(&mut self.changed));
        }
    }

    pub(super) fn last_number(&self) -> u32 {
        self.entries.iter().filter_map(|entry| entry.number).max().unwrap_or(0)
    }

    /// Groups, and appends the new events to the file.
    pub(crate) fn save(&mut self) -> Result<(), RecordError> {
        self.group();
        if !self.unsaved.is_empty() {
            self.saved = json_lines::append(&self.path, self.saved, &self.unsaved)?;
            self.unsaved.clear();
        }
        Ok(())
    }

    /// Whether both have the same solvers, limits, inputs and known scripts.
    pub(crate) fn has_request_of(&self, other: &Store) -> bool {
        let inputs = |store: &Store| -> Vec<_> {
            let wholes = store.entries.iter().map(|entry| &entry.found).filter(|found| found.part_of.is_none());
            wholes.map(|it| (it.name.clone(), it.path.clone(), it.is_known, store.setting.text(&it.script.0))).collect()
        };
        self.setting == other.setting && inputs(self) == inputs(other)
    }

    pub(crate) fn setting(&self) -> &Setting {
        &self.setting
    }

    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The causes that `--known` does not cover.
    pub(super) fn causes(&self) -> impl Iterator<Item = &Cause> {
        self.grouping.causes.iter().filter(|cause| cause.known.is_none())
    }

    /// The causes that it covers, in words.
    pub(crate) fn known(&self) -> Vec<String> {
        let known = self.grouping.causes.iter().filter(|cause| cause.known.is_some());
        known.flat_map(|cause| &cause.key).map(ToString::to_string).collect()
    }

    /// The confirmed [`causes`](Self::causes). Every count of defects is the number of these.
    pub(crate) fn defects(&self) -> impl Iterator<Item = &Cause> {
        self.causes().filter(|cause| self.entries[cause.best].is_confirmed())
    }

    pub(crate) fn defects_by_theory(&self) -> BTreeMap<String, u32> {
        let mut counts = BTreeMap::new();
        self.defects().flat_map(|cause| &cause.key).for_each(|key| *counts.entry(key.theory.clone()).or_default() += 1);
        counts
    }

    /// For each new cause that is not refuted, the individual that showed it first.
    pub(crate) fn first_individuals(&self) -> impl Iterator<Item = u32> {
        let standing =
            self.grouping.causes.iter().filter(|it| it.known.is_none() && !self.entries[it.best].is_refuted());
        standing.filter_map(|cause| {
            cause.members().filter_map(|(id, _)| Some(self.entries[id].found.individual.as_ref()?.0)).min()
        })
    }

    /// For each defect, the individuals of its confirmed witnesses.
    pub(crate) fn confirmed_individuals(&self) -> Vec<Vec<u32>> {
        let individual = |entry: &Entry| {
            entry.found.part_of.map_or(entry, |whole| &self.entries[whole]).found.individual.as_ref().map(|it| it.0)
        };
        let of = |cause: &Cause| {
            cause
                .members()
                .map(|(id, _)| &self.entries[id])
                .filter(|it| it.is_confirmed())
                .filter_map(individual)
                .collect()
        };
        self.defects().map(of).collect()
    }

    /// The causes that a search need not find again.
    pub(super) fn settled(&self) -> impl Iterator<Item = &Signature> {
        let often = |cause: &Cause| {
            let is_exact = cause.key.iter().all(|key| key.missing_rewrites.is_empty())
                || cause.members().any(|(id, _)| self.entries[id].is_sufficient());
            if is_exact && self.entries[cause.best].is_confirmed() { OFTEN } else { 3 * OFTEN }
        };
        let causes =
            self.grouping.causes.iter().filter(move |it| it.known.is_some() || it.members().count() >= often(it));
        causes.filter_map(|cause| cause.key.as_ref())
    }

    /// The operators of each of those.
    pub(crate) fn avoided(&self) -> Vec<Operators> {
        self.settled().flat_map(Signature::avoided).collect()
    }

    pub(crate) fn patterns(&self) -> Vec<Pattern> {
        self.entries.iter().filter_map(|entry| Some(entry.pattern.as_ref()?.1.clone())).collect()
    }

    pub(crate) fn spent(&self) -> &[Expense] {
        &self.spent
    }

    /// CPU seconds of solvers for all steps.
    pub(crate) fn seconds(&self) -> f64 {
        self.spent.iter().fold(0.0, |sum, expense| sum + expense.spent.solver_seconds)
    }

    /// Those of the steps that a search learns from.
    pub(crate) fn learning_seconds(&self) -> f64 {
        let learning =
            self.spent.iter().filter(|it| !matches!(it.purpose, Purpose::Confirmation | Purpose::Explanation));
        learning.fold(0.0, |sum, expense| sum + expense.spent.solver_seconds)
    }
}
