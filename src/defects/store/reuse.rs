//! What a triage begins with: its scripts, and all that runs and an earlier triage have found out
//! about them.

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use super::probable_causes::choose_varied;
use super::{
    Dismissal, Entry, Fact, Found, ProbableMembers, Session, Source, Store, Stored, Suspect, import,
};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_solvers::solver::process::Interrupt;
use msf_support::storage::{RecordError, names};

/// A merge keeps the scripts of so many probable members of each cause of a run.
const KEPT_PROBABLE: usize = 3;
/// It keeps the stack samples of so many runs. They are a store's largest facts, and a report needs
/// only those of one reduced script, which a short run gives again.
const RUNS_WITH_STACKS: usize = 16;

/// The inputs of a triage.
#[derive(Debug, Default)]
pub(crate) struct Inputs {
    /// Each with why it is dismissed at once.
    scripts: Vec<(Found, Option<Dismissal>)>,
    /// The position of the first script with each hash.
    first: HashMap<u128, usize>,
    probable: ProbableMembers,
    /// The files of the candidates that are only counted.
    counted: HashSet<String>,
    /// The stores of the runs among them that had the triage's solvers.
    runs: Vec<Store>,
    /// The stores of the triages that an experiment has made of those runs.
    triages: Vec<Store>,
    /// The run and entry of each folder's script, by its path.
    of_runs: HashMap<String, (usize, usize)>,
}

/// The store with which a triage begins.
#[derive(Debug)]
pub(crate) struct Begun {
    pub(crate) store: Store,
    /// Whether the earlier triage in the same folder has more defects.
    pub(crate) loses_defects: bool,
}

impl Inputs {
    pub(crate) fn new(probable: ProbableMembers) -> Self {
        Inputs { probable, ..Inputs::default() }
    }

    pub(crate) fn probable(&self) -> ProbableMembers {
        self.probable
    }

    /// Takes in a run before its scripts, with the triage that an experiment has made of it.
    pub(crate) fn add_run(&mut self, mut run: Store) -> Result<(), RecordError> {
        let is_triaged = run.root.join(names::TRIAGED).is_file();
        let mut triage =
            if is_triaged { Store::read(&run.root.join(names::TRIAGE))? } else { None };

        if self.probable == ProbableMembers::Counted {
            import::adopt(&mut run, Vec::from_iter(&triage), &[]);
            run.group();
            self.count_probable(&mut run);
            triage.iter_mut().for_each(forget_unexamined);

            if self.runs.len() >= RUNS_WITH_STACKS {
                run.entries.iter_mut().for_each(|entry| entry.location = None);
            }
        }

        for id in run.folders().into_values() {
            self.of_runs
                .insert(run.entries[id].found.path.clone(), (self.runs.len(), run.whole(id)));
        }
        run.entries.shrink_to_fit();
        self.runs.push(run);
        self.triages.extend(triage);
        Ok(())
    }

    /// Leaves only a name of each candidate with a probable cause, but for a varied sample.
    fn count_probable(&mut self, run: &mut Store) {
        let mut by_cause = HashMap::<usize, Vec<usize>>::new();
        for (id, entry) in run.entries.iter().enumerate() {
            if let Some(like) = entry.like().filter(|&it| run.entries[it].dismissed.is_none()) {
                let cause = run.met_cause_of(like).map_or(like, |it| it.best);
                by_cause.entry(cause).or_default().push(id);
            }
        }
        let choose = |ids: &Vec<usize>| choose_varied(ids, KEPT_PROBABLE, &run.entries);
        let kept: HashSet<usize> = by_cause.values().flat_map(choose).collect();

        for id in (0..run.entries.len()).filter(|id| !kept.contains(id)) {
            let Some(like) = run.entries[id].like() else { continue };
            let path = std::mem::take(&mut run.entries[id]).found.path;
            self.counted.insert(path.clone());
            run.entries[like].found.stands_for.push(path);
        }
        run.bred.clear();
    }

    /// Whether this file is a candidate that is only counted.
    pub(crate) fn is_counted(&self, path: &str) -> bool {
        self.counted.contains(path)
    }

    /// Whether the probable causes that it takes over are those of these builds.
    pub(crate) fn holds_for(&self, session: &Session, interrupt: &Interrupt) -> bool {
        self.probable == ProbableMembers::Checked
            || self.runs.iter().all(|it| session.has_made(it, interrupt))
    }

    /// Takes the text and script that the store of a run has for this file.
    pub(crate) fn take_from_run(&mut self, path: &str) -> Option<(String, Stored)> {
        let &(run, id) = self.of_runs.get(path)?;
        let found = &mut self.runs[run].entries[id].found;

        // Only the script of an older run is compared again, when its results are taken over.
        let script = if found.place.is_some() {
            std::mem::take(&mut found.script)
        } else {
            found.script.clone()
        };
        // An imported script that could not be parsed is stored empty.
        (!script.0.commands.is_empty()).then(|| (found.text.clone(), script))
    }

    /// Adds a script. One that equals an earlier one is dismissed.
    pub(crate) fn add(&mut self, mut found: Found) {
        if let Some(&(run, id)) = self.of_runs.get(&found.path) {
            let of_run = &mut self.runs[run].entries[id].found;
            found.origin = of_run.origin;
            found.is_generated = of_run.is_generated;
            found.place.clone_from(&of_run.place);
            found.stands_for = std::mem::take(&mut of_run.stands_for);
        }

        let position = self.scripts.len();
        let first = *self.first.entry(canonical_hash(&found.script.0)).or_insert(position);
        let same = self.scripts.get_mut(first).map(|(first, _)| {
            first.stands_for.append(&mut found.stands_for);
            Dismissal::SameAs(first.name.clone())
        });
        self.scripts.push((found, same));
    }

    /// Adds a file that cannot be read. It keeps none of the others from being examined.
    pub(crate) fn add_unreadable(&mut self, found: Found, why: String) {
        self.scripts.push((found, Some(Dismissal::Unfit(why))));
    }

    /// Why there is nothing to examine, if that is so.
    pub(crate) fn lack(&self) -> Option<&str> {
        self.first.is_empty().then(|| match self.scripts.first() {
            Some((_, Some(Dismissal::Unfit(why)))) => why.as_str(),
            _ if !self.runs.is_empty() => "no run has found a slow script",
            _ => "found no .smt2 files",
        })
    }

    /// Lets `store` know what was known to the run among the inputs. With further inputs, that may
    /// be just what they show.
    pub(crate) fn inherit_known(&self, store: &mut Store) {
        if let [run] = &self.runs[..] {
            import::known_to(store, run);
        }
    }

    /// The earlier store in the folder of `store` if it is of the same request. Otherwise `store`
    /// gets the inputs, and takes over what still holds. `read_list` is asked about a folder
    /// without a store.
    pub(crate) fn begin(
        mut self,
        mut store: Store,
        read_list: impl FnOnce(&Path, &Store) -> Option<Store>,
        session: &Session,
        interrupt: &Interrupt,
    ) -> Result<Begun, RecordError> {
        self.runs.retain(|run| session.has_made(run, interrupt));
        let of_defects: HashSet<PathBuf> =
            self.runs.iter().map(|run| run.root.join(names::DEFECTS)).collect();

        for (mut found, dismissal) in self.scripts {
            found.confirmed_by_run =
                Path::new(&found.path).ancestors().any(|it| of_defects.contains(it));
            let id = store.add(found);
            if let Some(why) = dismissal {
                store.note(id, Fact::Dismissed(why));
            }
        }
        let earlier = Store::read(&store.root)?;
        let earlier_results = earlier.as_ref().map_or(0, count_results);
        match earlier {
            Some(earlier) if !session.has_made(&earlier, interrupt) => {}
            Some(earlier) if earlier.has_request_of(&store) => {
                if self.probable == ProbableMembers::Checked {
                    return Ok(Begun { store: earlier, loses_defects: false });
                }
                // A triage of one run may have reduced what the last merge left to it.
                store = earlier;
            }
            Some(earlier) => import::adopt(&mut store, vec![earlier], &session.known),
            None => {
                let listed = read_list(&store.root, &store);
                store = listed.filter(|it| session.has_made(it, interrupt)).unwrap_or(store);
            }
        }
        // A triage has gone further than its run, so it comes first.
        self.triages.retain(|triage| session.has_made(triage, interrupt));
        self.triages.append(&mut self.runs);
        import::adopt(&mut store, self.triages, &session.known);
        store.group();
        Ok(Begun { loses_defects: count_results(&store) < earlier_results, store })
    }
}

/// Frees the scripts of which a store has nothing to tell another one.
fn forget_unexamined(store: &mut Store) {
    let unexamined =
        store.entries.iter_mut().filter(|it| it.is_new() && it.found.part_of.is_none());
    unexamined.for_each(|entry| *entry = Entry::default());
}

/// Without a reference nothing is confirmed, and each cause is a result.
fn count_results(store: &Store) -> usize {
    let has_reference = store.setting().conditions.has_reference();
    let slow = if has_reference { store.defects().count() } else { store.causes().count() };
    let is_met = |it: &&Suspect| matches!(it.source, Source::Step(_));

    slow + store.answers.suspects.iter().filter(is_met).count()
}
