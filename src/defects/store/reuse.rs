//! What a triage begins with: its scripts, and all that runs and an earlier triage have found out
//! about them.

use std::collections::HashMap;
use std::path::Path;

use super::{Dismissal, Fact, Found, Session, Store, Stored, import};
use crate::smt::smtlib::canonical::canonical_hash;
use crate::solvers::solver::process::Interrupt;
use crate::support::storage::{RecordError, names};

/// The inputs of a triage.
#[derive(Debug, Default)]
pub(crate) struct Inputs {
    /// Each with why it is dismissed at once.
    scripts: Vec<(Found, Option<Dismissal>)>,
    /// The name of the first script with each hash.
    first: HashMap<u128, String>,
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
    /// Takes in a run before its scripts.
    pub(crate) fn add_run(&mut self, run: Store) {
        for id in run.folders().into_values() {
            self.of_runs
                .insert(run.entries[id].found.path.clone(), (self.runs.len(), run.whole(id)));
        }
        self.runs.push(run);
    }

    /// Takes in the triage that an experiment has made of its run in `root`, if there is one.
    pub(crate) fn add_triage_of(&mut self, root: &Path) -> Result<(), RecordError> {
        if root.join(names::TRIAGED).is_file() {
            self.triages.extend(Store::read(&root.join(names::TRIAGE))?);
        }
        Ok(())
    }

    /// The text and script that the store of a run has for this file.
    pub(crate) fn of_run(&self, path: &str) -> Option<(String, Stored)> {
        let &(run, id) = self.of_runs.get(path)?;
        let found = &self.runs[run].entries[id].found;
        // An imported script that could not be parsed is stored empty.
        (!found.script.0.commands.is_empty()).then(|| (found.text.clone(), found.script.clone()))
    }

    /// Adds a script. One that equals an earlier one is dismissed.
    pub(crate) fn add(&mut self, mut found: Found) {
        if let Some(&(run, id)) = self.of_runs.get(&found.path) {
            found.origin = self.runs[run].entries[id].found.origin;
        }

        let hash = canonical_hash(&found.script.0);
        let same = self.first.get(&hash).cloned().map(Dismissal::SameAs);
        self.first.entry(hash).or_insert_with(|| found.name.clone());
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
    /// gets the inputs, and takes over what still holds.
    pub(crate) fn begin(
        mut self,
        mut store: Store,
        session: &Session,
        interrupt: &Interrupt,
    ) -> Result<Begun, RecordError> {
        self.runs.retain(|run| session.has_made(run, interrupt));
        for (mut found, dismissal) in self.scripts {
            let has_confirmed =
                |run: &Store| Path::new(&found.path).starts_with(run.root.join(names::DEFECTS));
            found.confirmed_by_run = self.runs.iter().any(has_confirmed);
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
                return Ok(Begun { store: earlier, loses_defects: false });
            }
            Some(earlier) => import::adopt(&mut store, &earlier, &session.known),
            // The list in a run is a view of the run's store, which has more.
            None if store.root.with_file_name(names::STORE).is_file() => {}
            None => {
                let mut earlier = store.clone();
                import::from_list(&mut earlier, &store.root);
                earlier.group();
                if session.has_made(&earlier, interrupt) {
                    store = earlier;
                }
            }
        }
        // A triage has gone further than its run, so it comes first.
        self.triages.retain(|triage| session.has_made(triage, interrupt));
        for run in self.triages.iter().chain(&self.runs) {
            import::adopt(&mut store, run, &session.known);
        }
        store.group();
        Ok(Begun { loses_defects: count_results(&store) < earlier_results, store })
    }
}

/// Without a reference nothing is confirmed, and each cause is a result.
fn count_results(store: &Store) -> usize {
    if store.setting().conditions.has_reference() {
        store.defects().count()
    } else {
        store.causes().count()
    }
}
