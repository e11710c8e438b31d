//! Asks the solvers of a run what the general generator may write.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use crate::defects::oracle::model::has_option_of_meaning;
use msf_smt::generator::general::{Settings, Vocabulary, parts::Part};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::evaluate::written::{text_for, undecided_operator};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Interrupt, Limits, ProcessError};
use msf_solvers::solver::settings::Setting;
use msf_support::storage::{RecordError, RunDirectory, read_json};

/// CPU seconds for a trial, beyond twice those of a trivial script.
const TRIAL_SECONDS: f64 = 0.03;

/// The file in a run's folder.
const FILE: &str = "vocabulary.json";

/// What the solvers have said. A trial has a time limit, so a resumed run takes these instead of
/// asking again.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Answers {
    settings: Option<Settings>,
    /// Whether both accept a script, by its fingerprint.
    accepted: BTreeMap<String, bool>,
}

impl Answers {
    /// Those of a run; none if its file is missing or damaged.
    pub(crate) fn read(root: &Path) -> Self {
        read_json(&root.join(FILE)).ok().flatten().unwrap_or_default()
    }

    pub(crate) fn write(&self, directory: &RunDirectory) -> Result<(), RecordError> {
        if self.accepted.is_empty() { Ok(()) } else { directory.write_json(FILE, self) }
    }

    /// What target and reference both accept of these parts. Versions of one solver also share
    /// options and tactics.
    pub(super) fn vocabulary(
        &mut self,
        solvers: [&Solver; 2],
        fragment: &Fragment,
        parts: &[&Part],
        interrupt: &Interrupt,
    ) -> Result<Vocabulary, ProcessError> {
        let settings = match self.settings.take() {
            Some(settings) => settings,
            None if solvers[0].is_version_of(solvers[1]) => shared_settings(solvers, interrupt)?,
            None => Settings::default(),
        };
        self.settings = Some(settings.clone());

        // What a safe mode refuses is experimental. A user who names one theory gets all of it.
        let safe = if parts.len() > 1 { solvers[0].in_default_safe_mode() } else { None };
        let target = safe.as_ref().unwrap_or(solvers[0]);
        let trials = [Trial::of(target, interrupt)?, Trial::of(solvers[1], interrupt)?];

        let failure = OnceLock::new();
        let ask = |script: &Script| {
            let by_both = trials.iter().try_fold(!interrupt.is_set(), |so_far, trial| {
                Ok(so_far && trial.accepts(script)?)
            });
            by_both.map_err(|error| failure.set(error)).unwrap_or(false)
        };

        let accepted = Mutex::new(&mut self.accepted);
        let answers = || accepted.lock();
        let accepts = |script: &Script| {
            let fingerprint = format!("{:032x}", canonical_hash(script));
            let known = answers().get(&fingerprint).copied();
            let answer = known.unwrap_or_else(|| ask(script));
            *answers().entry(fingerprint).or_insert(answer)
        };

        let vocabulary = Vocabulary::accepted(fragment, parts, settings, &accepts);
        failure.into_inner().map_or(Ok(vocabulary), Err)
    }
}

struct Trial<'a> {
    solver: &'a Solver,
    /// A solver that has not refused a script within these accepts it.
    limits: Limits,
    interrupt: &'a Interrupt,
}

impl<'a> Trial<'a> {
    fn of(solver: &'a Solver, interrupt: &'a Interrupt) -> Result<Self, ProcessError> {
        let (_, trivial) =
            solver.solve(&solver.profile.self_test.satisfiable(), &Limits::cpu(1.0), interrupt)?;
        Ok(Trial {
            solver,
            limits: Limits::cpu(2.0 * trivial.cpu_seconds + TRIAL_SECONDS),
            interrupt,
        })
    }

    fn accepts(&self, script: &Script) -> Result<bool, ProcessError> {
        let solver = self.solver;
        // `text_for` would leave an unknown option out.
        let is_unknown = |it: &Command| {
            matches!(
                it,
                Command::Other(text) if it.is_other("set-option") && !solver.knows(text.as_str())
            )
        };
        if undecided_operator(script, solver).is_some() || script.commands.iter().any(is_unknown) {
            return Ok(false);
        }
        let Ok(text) = text_for(script, solver) else { return Ok(false) };
        let (answer, run) = solver.solve(&text, &self.limits, self.interrupt)?;
        Ok(!answer.is_refusal() && !run.stdout_text().lines().any(|line| line == "unsupported"))
    }
}

fn shared_settings(
    [target, reference]: [&Solver; 2],
    interrupt: &Interrupt,
) -> Result<Settings, ProcessError> {
    let list = |solver: &Solver| {
        Ok::<_, ProcessError>((
            solver.regular_options(interrupt)?,
            solver.listed_tactics(interrupt)?,
        ))
    };
    let (ours, theirs) = rayon::join(|| list(target), || list(reference));
    let (mut options, mut tactics) = ours?;
    let (their_options, their_tactics) = theirs?;

    options.retain(|ours| their_options.iter().any(|it| it.name == ours.name));
    tactics.retain(|ours| their_tactics.contains(ours));

    let keeps_meaning = |command: &String| {
        !has_option_of_meaning(&Script {
            commands: vec![Command::Other(Symbol::new(command))],
            ..Script::new()
        })
    };
    Ok(Settings {
        options: options.iter().map(Setting::command).filter(keeps_meaning).collect(),
        tactics,
    })
}
