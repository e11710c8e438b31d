//! The solvers and limits of a triage that the user has not named.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context;
use serde::Deserialize;

use super::solvers::limits_of;
use super::{TriageRequest, gather};
use crate::commands::job::input::{read, split_script_file};
use crate::commands::job::place::is_within;
use crate::commands::job::recorded::recorded;
use crate::commands::job::reference::ReferenceSearch;
use crate::commands::job::users_script::Reader;
use crate::defects::oracle::judge::{Judge, Source};
use crate::defects::reports::{Conditions, Member};
use crate::defects::results::{PathKind, script_files_with_candidates};
use crate::defects::store::Store;
use crate::defects::store::views::JSON;
use crate::fuzzing::config::{RunConfig, RunOptions};
use msf_smt::text::log::find_origin;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::storage::{read_json, version};

/// Scripts of a folder that the search for a reference looks at, evenly spaced.
const MOST_SCRIPTS: usize = 32;

/// What holds unless the user names something else.
pub(crate) struct Defaults {
    pub(crate) target: SolverSpec,
    /// `None` if one has to be found.
    pub(crate) reference: Option<SolverSpec>,
    pub(crate) limit: Duration,
    /// It goes with that limit.
    pub(crate) confirm_limit: Duration,
}

impl Defaults {
    pub(crate) fn of_paper() -> anyhow::Result<Self> {
        let config = RunConfig::resolve(RunOptions::default())?;
        Ok(Defaults { reference: None, ..Defaults::of_run(&config)? })
    }

    /// Those of the first run among the inputs; else of the triage in `out` that this one
    /// continues; else of the paper.
    pub(crate) fn find(
        inputs: &[PathBuf],
        out: &Path,
        target: Option<&SolverSpec>,
    ) -> anyhow::Result<Self> {
        if let Some(config) = read_first_run(inputs)? {
            return Defaults::of_run(&config);
        }

        let is_of_target = |earlier: &Defaults| {
            target.is_none_or(|named| {
                named.name == earlier.target.name
                    && (named.version.is_none() || named.version == earlier.target.version)
            })
        };
        Defaults::of_earlier(inputs, out)?.filter(is_of_target).map_or_else(Defaults::of_paper, Ok)
    }

    fn of_run(config: &RunConfig) -> anyhow::Result<Self> {
        Ok(Defaults {
            target: config.target.parse()?,
            reference: Some(config.reference.parse()?),
            limit: config.limit,
            confirm_limit: config.confirm.limit.max(config.limit),
        })
    }

    /// `None` unless the triage in `out` has had one of these inputs.
    fn of_earlier(inputs: &[PathBuf], out: &Path) -> anyhow::Result<Option<Self>> {
        version::check(out)?;
        let Some((conditions, paths)) = read_earlier(out)? else { return Ok(None) };

        let is_input = |path: &str| {
            let (file, _) = find_origin(Path::new(path));
            inputs.iter().any(|input| is_within(file, find_origin(input).0))
        };
        if !paths.iter().any(|path| is_input(path)) {
            return Ok(None);
        }

        Ok(Some(Defaults {
            target: conditions.target.parse()?,
            reference: conditions
                .has_reference()
                .then(|| conditions.reference.parse())
                .transpose()?,
            limit: Duration::try_from_secs_f64(conditions.limit_seconds)?,
            confirm_limit: Duration::try_from_secs_f64(conditions.confirm_limit_seconds)?,
        }))
    }
}

/// The conditions of the triage in `out`, and the paths of its scripts. If its store is gone, its
/// list still has those of the defects.
fn read_earlier(out: &Path) -> anyhow::Result<Option<(Conditions, Vec<String>)>> {
    #[derive(Deserialize)]
    struct Listed {
        conditions: Conditions,
        defects: Vec<Defect>,
    }
    #[derive(Deserialize)]
    struct Defect {
        members: Vec<Member>,
    }

    if let Some(store) = Store::read(out)? {
        let paths = store.entries().iter().map(|entry| entry.found.path.clone());
        return Ok(Some((store.setting().conditions.clone(), paths.collect())));
    }

    let Ok(Some(list)) = read_json::<Listed>(&out.join(JSON)) else { return Ok(None) };
    let members = list.defects.into_iter().flat_map(|defect| defect.members);
    Ok(Some((list.conditions, members.map(|member| member.path).collect())))
}

/// The configuration of the first run among the inputs.
pub(crate) fn read_first_run(inputs: &[PathBuf]) -> anyhow::Result<Option<RunConfig>> {
    inputs.iter().try_for_each(|input| version::check(input))?;

    let run = inputs.iter().find(|input| PathKind::of(input) == PathKind::Run);
    let advice = "name --target, --reference and --limit to replace the run's settings";
    run.map(|run| Ok(recorded(run).context(advice)?.0)).transpose()
}

/// A reference that is quick on a sample of the request's scripts, and the CPU time of the search.
pub(crate) fn choose_reference(
    request: &TriageRequest,
    interrupt: &Interrupt,
) -> anyhow::Result<(SolverSpec, Duration)> {
    gather::check(request)?;
    let profiles = request.profiles.as_deref();
    let share = request.budget.map(|budget| budget / 8);
    let limit = request.limit.min(share.unwrap_or(Duration::MAX));
    let reading = interrupt.with_budget(share);
    let reader = Reader::new(std::slice::from_ref(&request.target), profiles, interrupt)
        .with_judge(Judge::new(&reading));

    // The triage itself reports the files that cannot be read.
    let script_files = script_files_with_candidates(&request.inputs)?;
    let script_files: Vec<_> = script_files.into_iter().flat_map(split_script_file).collect();
    let sample = script_files.iter().step_by(script_files.len().div_ceil(MOST_SCRIPTS).max(1));
    let mut scripts = sample
        .filter_map(|it| reader.slow_part(&it.path, &read(&it.path).ok()?, limit).ok())
        .peekable();
    if scripts.peek().is_none() {
        return Ok((request.reference.clone(), reading.spent()));
    }

    let search = ReferenceSearch {
        target: &request.target,
        limit: request.limit,
        reference_limit: limits_of(request).thresholds(Source::User).reference_limit(),
        budget: request.budget.map(|budget| budget.saturating_sub(reading.spent())),
        profiles,
        interrupt,
    };
    let (reference, spent) = search.choose(scripts)?;
    Ok((reference, spent + reading.spent()))
}
