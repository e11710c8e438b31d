//! Checks the paths of a triage, and reads its inputs from them.

use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};

use super::{Given, TriageRequest};
use crate::commands::job::input::{read as read_text, split_script_file};
use crate::commands::job::known::add_known;
use crate::commands::job::patterns::known_at;
use crate::commands::job::place::{check_folder, is_same, is_within};
use crate::commands::job::recorded::recorded;
use crate::commands::job::users_script::Reader;
use crate::defects::known::{self, Pattern};
use crate::defects::oracle::queries::up_to;
use crate::defects::results::{ScriptFile, holds_defects, script_files_with_candidates};
use crate::defects::store::import::Scope;
use crate::defects::store::reuse::{Begun, Inputs};
use crate::defects::store::views::{CLUSTERS, JSON, LIST, OF_ALL_DEFECTS};
use crate::defects::store::{Examine, Found, ProbableMembers, Session, Store, Stored};
use crate::fuzzing::config::RunConfig;
use crate::migrations;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::duration::format_duration;
use msf_support::stderr::say;
use msf_support::storage::file::is_unfinished;
use msf_support::storage::{names, rendered, version};

/// Inputs that a message names. An experiment may have hundreds of runs.
const MOST_NAMED: usize = 3;

/// Refuses limits that would confirm nothing, and a folder for the result that has something else
/// in it.
pub(super) fn check(args: &TriageRequest) -> anyhow::Result<()> {
    if let Some(confirm) = args.confirm_limit.filter(|&confirm| confirm < args.limit) {
        let limit = format_duration(args.limit);
        bail!(
            "--confirm-limit {} is below --limit {limit}, and so would confirm nothing",
            format_duration(confirm)
        );
    }
    let out = &args.out;
    version::check(out)?;
    for input in &args.inputs {
        // A run directory may well have its triage in it: only its defects and candidates are read.
        let clash = if holds_defects(input) { is_same(out, input) } else { is_within(out, input) };
        ensure!(
            !clash,
            "--out {} is in {}, whose scripts are to be triaged: choose a folder elsewhere",
            out.display(),
            input.display()
        );
    }
    // A triage that was killed at its start leaves only these.
    let is_ours = |name: &std::ffi::OsStr| {
        version::is_own(name)
            || name == names::LOCK
            // Format 1 began with this folder.
            || name == "reduced"
            || name.to_string_lossy().starts_with(names::STORE)
            || is_unfinished(name, names::STORE)
    };
    let has_earlier =
        own_run(args).is_some() || [JSON, names::STORE].iter().any(|name| out.join(name).exists());
    check_folder(out, "a triage", has_earlier, is_ours)
}

/// The runs among the inputs that had the same target and reference, and a limit that is no
/// shorter.
pub(super) struct Runs<'a> {
    pub(super) configs: Vec<(&'a Path, RunConfig)>,
}

impl<'a> Runs<'a> {
    pub(super) fn among_inputs(args: &'a TriageRequest) -> Self {
        let is_same =
            |named: &str, spec: &SolverSpec| SolverSpec::parse(named).is_ok_and(|it| it == *spec);
        let fits = |config: &RunConfig| {
            is_same(&config.target, &args.target)
                && is_same(&config.reference, &args.reference)
                && config.limit >= args.limit
        };

        let runs = args.inputs.iter().filter_map(|it| Some((it.as_path(), recorded(it).ok()?.0)));
        Runs { configs: runs.filter(|(_, config)| fits(config)).collect() }
    }

    /// The triage of several runs is a merge.
    fn are_merged(&self) -> bool {
        self.configs.len() > 1
    }

    pub(super) fn merged(&self) -> Vec<&'a Path> {
        let roots = self.configs.iter().map(|&(root, _)| root);
        if self.are_merged() { roots.collect() } else { Vec::new() }
    }

    /// The probable causes of merged runs hold only under their own limit, and without further
    /// known causes.
    pub(super) fn choose_for_probable(&self, args: &TriageRequest) -> ProbableMembers {
        let holds =
            args.known.is_empty() && self.configs.iter().all(|(_, it)| it.limit == args.limit);
        if self.are_merged() && holds { ProbableMembers::Counted } else { ProbableMembers::Checked }
    }
}

/// The run whose own store this triage advances: its only input, if the result goes into that run
/// and nothing else differs.
pub(super) fn own_run(args: &TriageRequest) -> Option<PathBuf> {
    if args.inputs.len() != 1 || !args.known.is_empty() {
        return None;
    }

    let (run, config) = Runs::among_inputs(args).configs.pop()?;
    let has_limits = config.limit == args.limit && args.confirm_limit == Some(config.confirm.limit);
    (has_limits && args.out.ends_with(names::TRIAGE) && is_same(&args.out.with_file_name("."), run))
        .then(|| run.to_owned())
}

/// The patterns of `--known`, and those that every input got from `fuzz --known`. What only one run
/// was told may be the defects of another input.
pub(super) fn known_patterns(
    args: &TriageRequest,
    runs: &Runs<'_>,
) -> anyhow::Result<Vec<Pattern>> {
    let mut patterns = Vec::new();
    for path in &args.known {
        patterns.extend(known_at(path, Scope::Unrefuted)?.patterns);
    }
    let told: Vec<_> = runs.configs.iter().map(|(_, it)| &it.known).collect();
    let is_shared = |text: &&String| {
        told.len() == args.inputs.len() && told.iter().all(|each| each.contains(text))
    };
    for text in told.first().copied().into_iter().flatten().filter(is_shared) {
        patterns.extend(
            known::read(text, names::CONFIG)
                .context("a known pattern of the run cannot be read")?,
        );
    }
    Ok(patterns)
}

/// The scripts at the inputs. Those of a run with the same solvers come from its store.
pub(super) fn inputs(
    args: &TriageRequest,
    runs: &Runs<'_>,
    given: &Given,
    reader: &Reader<'_>,
    probable: ProbableMembers,
) -> anyhow::Result<Inputs> {
    let script_files = script_files_with_candidates(&args.inputs)?;
    let mut inputs = Inputs::new(probable);
    for (root, config) in &runs.configs {
        inputs.add_run(migrations::read_store(root, &config.store_setting())?)?;
    }

    // The scripts of a run are no logs, and a merge leaves most of them unread.
    let is_of_run =
        |it: &ScriptFile| runs.configs.iter().any(|(root, _)| it.path.starts_with(root));
    let split = |it: ScriptFile| if is_of_run(&it) { vec![it] } else { split_script_file(it) };

    for script_file in script_files.into_iter().flat_map(split) {
        let path = &script_file.path;
        let shown = path.display().to_string();
        if inputs.is_counted(&shown) {
            continue;
        }

        // A number alone does not say which of the merged runs has the script.
        let name = if runs.are_merged() { shown.clone() } else { script_file.name };
        let loss = given.losses.get(path);
        let limit = loss.map(|it| it.limit);
        let found = Found { name, limit, path: shown, ..Found::default() };
        let in_file = || {
            let text = read_text(path)?;
            let script = reader.slow_part(path, &text, limit.unwrap_or(args.limit))?;
            let cut = loss.and_then(|it| Some(up_to(&script, it.last_query?, |_| true)));
            anyhow::Ok((text, Stored(cut.unwrap_or(script))))
        };
        match inputs.take_from_run(&found.path).map_or_else(in_file, Ok) {
            Ok((text, script)) => inputs.add(Found { text, script, ..found }),
            Err(error) => inputs.add_unreadable(found, format!("{error:#}")),
        }
    }
    Ok(inputs)
}

/// Refuses inputs that have no script to examine.
pub(super) fn require_scripts(args: &TriageRequest, inputs: &Inputs) -> anyhow::Result<()> {
    let Some(why) = inputs.lack() else { return Ok(()) };

    let mut named: Vec<String> =
        args.inputs.iter().take(MOST_NAMED).map(|input| input.display().to_string()).collect();
    named.extend((args.inputs.len() > MOST_NAMED).then(|| "…".to_owned()));
    bail!("there are no scripts to triage in {}: {why}", named.join(", "))
}

/// The store with which the triage begins. An earlier triage with more defects is moved aside.
pub(super) fn store(
    args: &TriageRequest,
    inputs: Inputs,
    given: &Given,
    session: &Session,
    interrupt: &Interrupt,
) -> anyhow::Result<Store> {
    let mut store = Store::new(&args.out, session.setting());
    for path in &args.known {
        add_known(&mut store, path, Scope::Unrefuted, session.builds.name_own())?;
    }
    given.suspects.iter().for_each(|suspect| store.add_suspect(suspect.clone()));
    if args.inputs.len() == 1 {
        inputs.inherit_known(&mut store);
    }
    let Begun { store, loses_defects } =
        inputs.begin(store, migrations::read_list, session, interrupt)?;
    if loses_defects {
        set_aside(&args.out)?;
    }
    Ok(store)
}

/// Keeps an earlier triage whose folder is needed.
pub(super) fn set_aside(out: &Path) -> anyhow::Result<()> {
    // The store goes last, so that a move which is killed is made again.
    let moved = [&OF_ALL_DEFECTS[..], &[names::HUNT, CLUSTERS, LIST, JSON, names::STORE]].concat();
    let kept = rendered::set_aside(&out.canonicalize()?, &moved)
        .context("the earlier triage cannot be moved aside: choose a new --out")?;
    say!(
        "{} had a triage with other inputs, options or builds, which is now in {}",
        out.display(),
        kept.display()
    );
    Ok(())
}
