//! The folder of a hunt that is a run of an experiment: `hunt`, as the verb makes it, and
//! `external`, where a reducer was given the script after the hunt: another one, or a strategy of
//! ours under the same test.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::defect::Defect;
use super::state::{Phase, TaskState};
use crate::defects::hunt::outcome::{Outcome, names};
use crate::defects::hunt::size::ScriptSize;
use crate::defects::oracle::correctness::FindingKind;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_solvers::solver::answer::crash::place_of_crash;
use msf_support::storage::{RecordError, RunDirectory, read_json, write_atomically};

const HUNT: &str = "hunt";
/// The folder of the other reducer.
const EXTERNAL: &str = "external";
/// What the other reducer did.
const EXTERNAL_RECORD: &str = "external.json";

/// What the version without the defect said.
const REDISCOVERY: &str = "rediscovery.json";

#[derive(Clone, Debug)]
pub(crate) struct HuntRun {
    root: PathBuf,
}

/// What a reducer did with the script after the hunt.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct External {
    /// Whether it left a smaller script that still shows the defect.
    pub succeeded: bool,
    /// How it ended: its exit code, or the limit that ended it; of a strategy of ours, `fixpoint`
    /// or `limits`.
    pub ended: String,
    /// CPU seconds of it, the tests and the solvers that they asked.
    pub cpu_seconds: f64,
    /// Candidates that were judged, as far as that is known: of a strategy of ours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<u64>,
    /// The last line that it printed on standard error.
    pub said: String,
}

/// What the version in which a known defect is mended says of the scripts that show one of its
/// kind.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Rediscovery {
    /// The version.
    pub fixed: String,
    /// Scripts, one of each finding.
    #[serde(rename = "instances")]
    pub scripts: u64,
    /// To how many of them it says `sat`: they show the known defect.
    pub sat: u64,
    /// CPU seconds of it.
    pub cpu_seconds: f64,
}

impl HuntRun {
    pub(crate) fn new(root: &Path) -> Self {
        HuntRun { root: root.to_owned() }
    }

    pub(crate) fn hunt(&self) -> PathBuf {
        self.root.join(HUNT)
    }

    /// Whether there is a hunt that can go on.
    pub(crate) fn is_begun(&self) -> bool {
        self.hunt().join(names::CONFIG).is_file()
    }

    /// The folder of the other reducer: its test, and its result as [`names::REDUCED`].
    pub(crate) fn external(&self) -> PathBuf {
        self.root.join(EXTERNAL)
    }

    /// The record of what the other reducer did.
    pub(crate) fn external_record(&self) -> PathBuf {
        self.root.join(EXTERNAL_RECORD)
    }

    /// What the hunt came to; `None` if it has not come to its end.
    pub(crate) fn outcome(&self) -> Result<Option<Outcome>, RecordError> {
        let outcome: Option<Outcome> = read_json(&self.hunt().join(names::HUNT))?;
        Ok(outcome.filter(|outcome| outcome.complete))
    }

    /// What the other reducer did, if it did.
    pub(crate) fn external_outcome(&self) -> Result<Option<External>, RecordError> {
        read_json(&self.external_record())
    }

    /// What the version without the defect said, if it was asked.
    pub(crate) fn rediscovery(&self) -> Result<Option<Rediscovery>, RecordError> {
        read_json(&self.root.join(REDISCOVERY))
    }

    /// Records what it said.
    pub(crate) fn keep_rediscovery(&self, rediscovery: &Rediscovery) -> Result<(), RecordError> {
        let path = self.root.join(REDISCOVERY);
        let json = serde_json::to_vec_pretty(rediscovery)
            .map_err(|error| RecordError::damaged(&path, error))?;
        write_atomically(&path, &json)
    }

    /// How far it is. A hunt that was stopped is begun again; `external` says whether its script
    /// then goes to another reducer.
    pub(crate) fn state(
        &self,
        external: bool,
        defect: Option<&Defect>,
    ) -> Result<TaskState, RecordError> {
        let mut state =
            TaskState { running: RunDirectory::is_in_use(&self.root), ..TaskState::default() };
        let Some(outcome) = self.outcome()? else {
            if state.running {
                state.phase = Phase::Searching;
            }
            return Ok(state);
        };
        state.evaluations = outcome.tally.scripts;
        state.charged_seconds = outcome.tally.solver_seconds;
        state.solver_seconds = outcome.tally.solver_seconds + outcome.tally.minimising_seconds;
        let found = defect.is_some_and(|defect| outcome.first(defect.kind).is_some());
        state.phase = Phase::Finished;

        // Each step after the hunt has its CPU seconds once it is done.
        let mut count_step = |seconds: Option<f64>| {
            state.measured = (usize::from(seconds.is_some()), 1);
            match seconds {
                Some(seconds) => state.solver_seconds += seconds,
                None => state.phase = Phase::Measuring,
            }
        };
        if defect.is_some_and(|defect| defect.fixed.is_some()) {
            count_step(self.rediscovery()?.map(|asked| asked.cpu_seconds));
        }
        if external && found {
            count_step(self.external_outcome()?.map(|reduced| reduced.cpu_seconds));
        }
        Ok(state)
    }

    /// The sizes of the script that shows `defect`, as it was found and as it came out; `None`
    /// for what is not there.
    pub(crate) fn sizes(
        &self,
        defect: &Defect,
        external: bool,
    ) -> Result<Option<(ScriptSize, Option<ScriptSize>)>, RecordError> {
        let outcome = self.outcome()?;
        let Some(found) = outcome.as_ref().and_then(|outcome| outcome.first(defect.kind)) else {
            return Ok(None);
        };
        let folder = found.folder(&self.hunt());
        let size = |path: PathBuf| {
            let text = std::fs::read_to_string(&path).map_err(RecordError::read(&path))?;
            ScriptSize::of(&text).ok_or_else(|| RecordError::damaged(&path, "it is not a script"))
        };
        let before = size(folder.join(names::SCRIPT))?;
        let after = match self.external_outcome()? {
            _ if !external => Some(size(folder.join(names::REDUCED))?),
            Some(External { succeeded: true, .. }) => {
                Some(size(self.external().join(names::REDUCED))?)
            }
            _ => None,
        };
        Ok(Some((before, after)))
    }

    /// What tells the bug class of the script that shows `defect`: of a crash its message, of a
    /// wrong answer the operators that the smallest form has, connectives aside. `None` if nothing
    /// was found.
    pub(crate) fn class(&self, defect: &Defect) -> Result<Option<String>, RecordError> {
        let outcome = self.outcome()?;
        let Some(found) = outcome.as_ref().and_then(|outcome| outcome.first(defect.kind)) else {
            return Ok(None);
        };
        if defect.kind == FindingKind::Crash {
            return Ok(found.evidence.first().map(|message| place_of_crash(message)));
        }
        let reduced = self.external().join(names::REDUCED);
        let path = if self.external_outcome()?.is_some_and(|external| external.succeeded) {
            reduced
        } else {
            found.folder(&self.hunt()).join(names::REDUCED)
        };
        let text = std::fs::read_to_string(&path).map_err(RecordError::read(&path))?;
        let script = parse(&text, "instance", &ParseOptions::default());
        let script = script.map_err(|_| RecordError::damaged(&path, "it is not a script"))?;
        Ok(Some(script.telling_operators().into_iter().collect::<Vec<_>>().join(" ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn defect() -> Defect {
        let kind = FindingKind::RefutationUnsoundness;
        Defect {
            name: "d".into(),
            seeds: Vec::new(),
            solver: "z3seq".parse().unwrap(),
            kind,
            second_solver: None,
            fixed: None,
            trusted: Vec::new(),
        }
    }

    #[test]
    fn a_hunt_is_finished_when_it_says_so_and_begins_again_when_it_was_stopped() {
        let folder = tempfile::tempdir().unwrap();
        let run = HuntRun::new(folder.path());
        let state = |external| run.state(external, Some(&defect())).unwrap();
        assert_eq!(state(false).phase, Phase::Waiting);
        let lock = RunDirectory::claim(folder.path()).unwrap();
        assert_eq!((state(false).phase, state(false).running), (Phase::Searching, true));
        drop(lock);
        let hunt = |complete: bool, kind: FindingKind| {
            let outcome = Outcome { complete, ..Outcome::of_one(kind, 7, 1.5) };
            std::fs::create_dir_all(run.hunt()).unwrap();
            std::fs::write(run.hunt().join(names::HUNT), serde_json::to_string(&outcome).unwrap())
                .unwrap();
        };
        hunt(false, FindingKind::RefutationUnsoundness);
        assert_eq!(state(false).phase, Phase::Waiting, "it was interrupted");
        hunt(true, FindingKind::Crash);
        assert_eq!(state(true).phase, Phase::Finished, "there is nothing to reduce");
        hunt(true, FindingKind::RefutationUnsoundness);
        let (alone, open) = (state(false), state(true));
        assert_eq!(
            (alone.phase, alone.evaluations, alone.solver_seconds),
            (Phase::Finished, 7, 1.5)
        );
        assert_eq!((open.phase, open.measured), (Phase::Measuring, (0, 1)));
        let external = External {
            succeeded: false,
            ended: "CPU time".into(),
            cpu_seconds: 3.0,
            candidates: None,
            said: String::new(),
        };
        std::fs::write(run.external_record(), serde_json::to_string(&external).unwrap()).unwrap();
        assert_eq!((state(true).phase, state(true).solver_seconds), (Phase::Finished, 4.5));
        let known = Defect { fixed: Some("z3seq@4.8.11".parse().unwrap()), ..defect() };
        assert_eq!(
            run.state(false, Some(&known)).unwrap().phase,
            Phase::Measuring,
            "the fixed version is to be asked"
        );
        run.keep_rediscovery(&Rediscovery {
            scripts: 1,
            sat: 1,
            cpu_seconds: 0.5,
            ..Rediscovery::default()
        })
        .unwrap();
        let state = run.state(false, Some(&known)).unwrap();
        assert_eq!((state.phase, state.solver_seconds), (Phase::Finished, 2.0));
        std::fs::write(run.hunt().join(names::HUNT), "{").unwrap();
        let damaged = run.outcome().unwrap_err().to_string();
        assert!(damaged.contains("hunt.json"), "{damaged}");
    }
}
