//! What a triage leaves out because it is known beforehand: to the user (`--known`), or to the runs that are triaged.

use std::path::{Path, PathBuf};

use anyhow::Context;

use super::TriageRequest;
use super::gather::{Raw, runs_of_these_solvers};
use super::reductions::Group;
use crate::job::input::read_script;
use crate::job::patterns::{KnownAt, known_at};
use crate::job::recorded::recorded;
use crate::known::{self, Pattern};
use crate::record::names;
use crate::smtlib::script::Script;
use crate::triage::cluster::shape;
use crate::triage::overview::{Dropped, Reason};

/// The defects that are known before a triage begins.
#[derive(Default)]
pub(super) struct Beforehand {
    /// Their patterns, each once.
    pub(super) patterns: Vec<Pattern>,
    /// The reduced scripts of confirmed ones without a pattern: the shape and the file of each. Such a script cannot serve as a
    /// pattern, because a reduction that must avoid it would end at a trivial variant of it.
    shapes: Vec<(u128, PathBuf)>,
}

impl Beforehand {
    /// Reads what `--known` names, and what the runs among the inputs were told is known.
    ///
    /// # Errors
    /// A path that cannot be read, a file that holds no pattern, or a folder that has neither patterns nor results.
    pub(super) fn of(args: &TriageRequest) -> anyhow::Result<Self> {
        let mut beforehand = Beforehand::default();
        for path in &args.known {
            beforehand.read(path)?;
        }
        // A run keeps one in ten of the scripts that hold a known pattern, so some of its candidates are slow for nothing else.
        for text in known_to_all_inputs(args)? {
            beforehand.add(known::read(&text, names::CONFIG).context("a known pattern of the run cannot be read")?);
        }
        Ok(beforehand)
    }

    fn read(&mut self, path: &Path) -> anyhow::Result<()> {
        let KnownAt { patterns, reduced, .. } = known_at(path)?;
        self.add(patterns);
        for file in reduced {
            self.shapes.push((shape(&read_script(&file)?.0), file));
        }
        Ok(())
    }

    fn add(&mut self, patterns: Vec<Pattern>) {
        for pattern in patterns {
            let text = pattern.to_string();
            if self.patterns.iter().all(|earlier| earlier.to_string() != text) {
                self.patterns.push(pattern);
            }
        }
    }

    /// The patterns as text, then the files of the reduced scripts.
    pub(super) fn listed(&self) -> Vec<String> {
        let files = self.shapes.iter().map(|(_, file)| file.display().to_string());
        self.patterns.iter().map(ToString::to_string).chain(files).collect()
    }

    /// The file of the known reduced script that equals `core` up to names and literals, if there is one.
    pub(super) fn file_like(&self, core: &Script) -> Option<&Path> {
        let shaped = shape(core);
        self.shapes.iter().find(|(known, _)| *known == shaped).map(|(_, file)| file.as_path())
    }

    /// Removes the defects that were reduced to a known script, and returns their instances.
    pub(super) fn take_from(&self, groups: &mut Vec<Group>, raws: &[Raw]) -> Vec<Dropped> {
        let mut dropped = Vec::new();
        groups.retain(|group| {
            let Some(file) = group.cores().find_map(|core| self.file_like(&core.script)) else { return true };
            let reason = Reason::Unfit(format!("the same defect as the known {}", file.display()));
            let members = group.cores().map(|core| core.raw).chain(group.explained.iter().copied());
            dropped.extend(members.map(|raw| raws[raw].dropped(reason.clone())));
            false
        });
        dropped
    }
}

/// The patterns, as text, that every input got from `fuzz --known`; none unless all inputs are runs of these solvers. What only
/// one run was told may be the defects of another input.
fn known_to_all_inputs(args: &TriageRequest) -> anyhow::Result<Vec<String>> {
    let runs = runs_of_these_solvers(args);
    let Some((first, others)) = runs.split_first().filter(|_| runs.len() == args.inputs.len()) else {
        return Ok(Vec::new());
    };
    let mut shared = recorded(first)?.0.known;
    for run in others {
        let known = recorded(run)?.0.known;
        shared.retain(|text| known.contains(text));
    }
    Ok(shared)
}
