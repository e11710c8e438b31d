//! A candidate goes into the run's defect store as soon as its evaluation ends.

use super::error::FuzzRunError;
use super::population::Known;
use super::running::FuzzRun;
use super::setup::Source;
use crate::defects::reports::candidate::{SearchResult, SearchRun};
use crate::defects::shape::class_of;
use crate::defects::store::{Candidate, Origin, PROBE, Place, Setting, Store, Stored};
use crate::fuzzing::record::copy_candidates;
use crate::fuzzing::screen::is_users_seed;
use msf_support::storage::{RecordError, names};

impl FuzzRun<'_> {
    /// The store in the run's folder, if it has one. A replay first copies it from its run, with the
    /// folders of its candidates.
    pub(crate) fn read_store(&self) -> Result<Option<Store>, RecordError> {
        let directory = self.recorder.directory();
        let root = directory.root();
        let replayed = match self.setup.source {
            Source::Replay(log) if log.root() != root => log.root(),
            _ => return Store::read(root),
        };

        copy_candidates(&replayed, directory)?;
        Store::read(root).or_else(|_| {
            let damaged = replayed.join(names::STORE);
            let note =
                format!("warning: {} is damaged; the replay reads the folders", damaged.display());
            self.setup.monitor.note(&note);

            let copy = root.join(names::STORE);
            std::fs::remove_file(&copy).map(|()| None).map_err(RecordError::write(&copy))
        })
    }

    /// The solvers and limits of a new store for this run.
    pub(crate) fn store_setting(&self) -> Setting {
        match self.setup.source {
            Source::Solvers { examiner, .. } => examiner.solvers.setting(),
            Source::Replay(_) => {
                Setting { dialect: self.setup.dialect, ..self.setup.config.store_setting() }
            }
        }
    }

    /// Saves a candidate, on which the run's reference of this number, from 0, was quick. `text` is
    /// what the target read.
    pub(super) fn save_candidate(
        &mut self,
        known: &Known,
        text: String,
        reference: usize,
        samples: &str,
    ) -> Result<(), FuzzRunError> {
        let config = self.setup.config;
        let (bred, observed) = (known.bred(), &known.evaluated.observation);
        let further =
            reference.checked_sub(1).and_then(|index| config.further_references.get(index));
        let search = SearchResult {
            generation: bred.generation,
            limit_seconds: match config.screening_limits() {
                // Its limit of work may have ended the run earlier.
                Some(limits) => {
                    limits.last.as_secs_f64().min((observed.target.cpu_seconds * 1e3).floor() / 1e3)
                }
                None => config.limit.as_secs_f64(),
            },
            target: SearchRun::of(&config.target, &observed.target),
            reference: SearchRun::of(further.unwrap_or(&config.reference), &observed.reference),
            imported: None,
        };
        let script = Stored(bred.script.compacted());
        let candidate = Candidate {
            bred_as: (bred.id.0, class_of(&bred.script)),
            script,
            text,
            search,
            origin: match bred {
                _ if is_users_seed(bred) => Origin::Seed,
                _ if bred.operator == PROBE => Origin::Probe,
                _ => Origin::Input,
            },
            is_generated: self.setup.is_generated,
            place: Some(self.find_place(known, samples)),
        };
        Ok(self.folders.add(&mut self.store, candidate, None)?)
    }

    fn find_place(&self, known: &Known, samples: &str) -> Place {
        let frames = match self.setup.source {
            Source::Solvers { examiner, .. } => examiner.solvers.read_samples(samples),
            Source::Replay(_) => None,
        };
        let weigh = |&block: &u32| self.setup.code.map_or(0, |code| code.weight(block));
        let rare_blocks = known.behaviour.blocks.iter().map(weigh).sum();

        Place::of(&known.evaluated.observation.target.answer, frames.as_ref(), rare_blocks)
    }
}
