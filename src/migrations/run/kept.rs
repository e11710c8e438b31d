//! The scripts that a run of format 1 or 2 has kept, wherever it kept them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use rustc_hash::FxHashMap;

use crate::fuzzing::record::format::FrontRow;
use crate::fuzzing::record::{read_defects, read_population, read_summary};
use crate::fuzzing::run::FuzzRun;
use crate::migrations::answers::read_suspects;
use msf_smt::smtlib::canonical::hash_without_bound;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::{Command, Script};
use msf_support::storage::{RecordError, names, read_rows};

/// What is left of a run's scripts.
pub(super) struct Kept {
    /// By fingerprint, so that a damaged file is nobody's script.
    pub(super) scripts: FxHashMap<u128, Script>,
    /// The population that the run left, if it stopped in good order and all of it is there.
    pub(super) survivors: Option<BTreeSet<u32>>,
    /// The front of that population.
    pub(super) front: Vec<FrontRow>,
}

impl Kept {
    /// Reads the run in `root`, which has made so many `evaluations`.
    pub(super) fn read(
        root: &Path,
        run: &FuzzRun<'_>,
        evaluations: usize,
    ) -> Result<Self, RecordError> {
        let parsed = |text: &str| {
            let mut script =
                parse(text, "stored", &ParseOptions { dialect: Some(run.setup.dialect) }).ok()?;
            // A suspect's file says its dialect.
            script.commands.retain(|command| !matches!(command, Command::Other(_)));
            Some(script.compacted())
        };
        let in_file = |path: &Path| parsed(&fs::read_to_string(path).ok()?);
        let population = read_population(root).unwrap_or_default();
        let members: Vec<(u32, Script)> =
            population.iter().filter_map(|(id, path)| Some((*id, in_file(path)?))).collect();
        let log = run.recorder.log();
        let is_sound = |(id, script): &(u32, Script)| {
            log.contains(hash_without_bound(script))
                && log.agrees([(*id, hash_without_bound(script))])
        };
        let is_whole = read_summary(root).ok().flatten().is_some_and(|summary| {
            (summary.evaluations, summary.population) == (evaluations as u64, members.len() as u64)
        }) && members.iter().all(is_sound);

        let mut scripts: Vec<Script> =
            run.setup.seeds.iter().map(|(_, script)| script.compacted()).collect();
        scripts
            .extend(read_suspects(root)?.iter().filter_map(|row| in_file(&root.join(row.name()))));
        scripts.extend(read_defects(root)?.iter().filter_map(|defect| parsed(&defect.script)));
        scripts.extend(members.into_iter().map(|(_, script)| script));
        scripts.extend(run.state.population.iter().map(|member| member.bred().script.clone()));
        let front = if is_whole { read_rows(&root.join(names::FRONT)).ok() } else { None };
        Ok(Kept {
            scripts: scripts.into_iter().map(|it| (hash_without_bound(&it), it)).collect(),
            survivors: is_whole.then(|| population.into_keys().collect()),
            front: front.unwrap_or_default(),
        })
    }
}
