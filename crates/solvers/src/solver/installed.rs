//! A solver ready to run: a profile at one version, found on this machine.

mod code_file;
mod demands;
mod same_file;

use std::cell::Cell;
use std::ffi::OsString;
use std::os::fd::{OwnedFd, RawFd};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::Instant;

pub use demands::{SAFE_MODE, needs_expert_arrays};
pub use same_file::is_same_file;

use super::answer::Answer;
pub use super::executor::Watching;
use super::executor::{self, Executor, NewProcess, Task};
use super::process::{
    Breakpoints, Command, Covering, Interrupt, Limits, ProcessError, Run, SCRIPT, Stopped,
};
use super::profile::{CounterSource, Profile, SolverSpec, Source, Version};
use super::provision::Installed;
use super::tactic;

/// The number under which a solver finds its trace pipe.
pub const TRACE_DESCRIPTOR: RawFd = 9;

/// A solver of known version, ready to run.
#[derive(Clone, Debug)]
pub struct Solver {
    /// What the user asked for.
    pub spec: SolverSpec,
    /// Its profile, as it is for this version.
    pub profile: Profile,
    /// The version that the executable told us.
    pub version: Version,
    /// The executable.
    pub executable: PathBuf,
    /// Whether we have chosen it or its options, so that the user needs no notes on it.
    pub is_helper: bool,
    /// Folders of the shared libraries that it needs, besides the system's.
    libraries: Vec<PathBuf>,
    executor: Arc<dyn Executor>,
    known_commands: Arc<demands::KnownCommands>,
}

/// How one run differs from the plain one.
#[derive(Debug, Default)]
pub struct RunOptions {
    /// The random seed; the solver's default if `None`.
    pub seed: Option<u32>,
    /// Whether the solver checks its own models.
    pub check_model: bool,
    /// Whether the script asks for a model.
    pub model: bool,
    /// Whether the script asks several times, or pushes and pops.
    pub incremental: bool,
    /// The solver's own deterministic limit, in its own units; none if `None`.
    pub soft_limit: Option<u64>,
    /// Receives the trace, under the number [`TRACE_DESCRIPTOR`].
    pub trace: Option<OwnedFd>,
    /// Further descriptors, each with its number in the solver, such as the coverage counters'
    /// memory.
    pub inherited: Vec<(RawFd, OwnedFd)>,
    /// Further variables.
    pub environment: Vec<(OsString, OsString)>,
    /// Where an instrumented solver writes its `.gcda` files, if they must outlive the run.
    pub data_folder: Option<PathBuf>,
    /// How a limit ends the run, if not by `SIGKILL` at once ([`Command::graceful`]).
    pub graceful: Option<(super::process::Signal, std::time::Duration)>,
    /// Receives each piece of standard output, with the time at which it arrived.
    pub arrivals: Option<Sender<(Instant, Vec<u8>)>>,
}

impl RunOptions {
    /// The same for a second run; none if the first uses up descriptors.
    fn again(&self) -> Option<Self> {
        let is_plain = self.trace.is_none() && self.inherited.is_empty() && self.arrivals.is_none();
        is_plain.then(|| RunOptions {
            trace: None,
            arrivals: None,
            inherited: Vec::new(),
            environment: self.environment.clone(),
            data_folder: self.data_folder.clone(),
            ..*self
        })
    }
}

impl Solver {
    /// Whether it is the user's program, which can change under its name, and no release.
    pub fn is_own_build(&self) -> bool {
        matches!(self.profile.source, Source::Path { .. })
    }

    /// A solver from what is known of it.
    pub(super) fn new(spec: SolverSpec, profile: Profile, installed: Installed) -> Self {
        let Installed { executable, version, libraries } = installed;
        Solver {
            is_helper: false,
            spec,
            profile,
            version,
            executable,
            libraries,
            executor: Arc::new(NewProcess),
            known_commands: Arc::default(),
        }
    }

    /// The same solver for screening: its runs are children of a fork server, if a check shows that
    /// they behave as new processes do. Their times lack the solver's start, so they are no
    /// evidence. The servers end with the last clone.
    #[must_use]
    pub fn for_screening(&self, interrupt: &Interrupt) -> Solver {
        if self.is_served() {
            return self.clone();
        }
        Solver { executor: executor::fastest(self, interrupt), ..self.clone() }
    }

    /// This solver with further options that we try, separated by spaces.
    #[must_use]
    pub fn trying(&self, options: &str) -> Solver {
        let mut solver = Solver { is_helper: true, ..self.clone() };
        solver.spec.options.extend(options.split(' ').map(str::to_owned));
        solver
    }

    /// Whether its runs are children of a fork server.
    pub fn is_served(&self) -> bool {
        self.executor.forks()
    }

    /// The command that prints how much work it has done, in the units of its soft limit; none if
    /// it has no such command.
    pub fn work_question(&self) -> Option<&'static str> {
        self.profile
            .soft_limit
            .iter()
            .any(|it| it == "rlimit={limit}")
            .then_some("(get-info :rlimit)")
    }

    /// The name with version and options, as records and tables show it:
    /// `z3@4.8.10 rewriter.flat=false`.
    pub fn label(&self) -> String {
        SolverSpec { version: Some(self.version.clone()), ..self.spec.clone() }.to_string()
    }

    /// Whether the two are versions or builds of one program.
    pub fn is_version_of(&self, other: &Solver) -> bool {
        self.profile.family() == other.profile.family()
    }

    /// The same solver without the tactic by which it is asked, if it has one.
    #[must_use]
    pub fn without_tactic(&self) -> Solver {
        let options =
            self.spec.options.iter().filter(|option| !tactic::is_tactic(option)).cloned().collect();
        Solver { spec: SolverSpec { options, ..self.spec.clone() }, ..self.clone() }
    }

    /// Whether this is the same program with the same arguments, whatever the two are called.
    pub fn is_same_as(&self, other: &Solver) -> bool {
        let arguments = |solver: &Solver| solver.command(Path::new(SCRIPT), None).arguments;
        self.spec.tactic() == other.spec.tactic()
            && arguments(self) == arguments(other)
            && is_same_file(&self.executable, &other.executable)
    }

    /// The folder of the `.gcno` files, if this solver is instrumented.
    pub fn notes(&self) -> Option<PathBuf> {
        let notes = &self.profile.instrumented.as_ref()?.notes;
        Some(self.executable.parent().unwrap_or(Path::new("")).join(notes))
    }

    /// The instrumented build that goes with this solver, by name: `z3str3@4.8.10` has
    /// `z3str3-gcov@4.8.10`.
    pub fn instrumented_twin(&self) -> SolverSpec {
        let name = format!("{}-gcov", self.spec.name);
        SolverSpec { name, version: Some(self.version.clone()), options: self.spec.options.clone() }
    }

    /// How the counters of this solver's runs reach us, if it is instrumented.
    pub fn counter_source(&self) -> Option<CounterSource> {
        self.profile.instrumented.as_ref().map(|instrumented| instrumented.counters)
    }

    /// The logic that this solver knows under the script's `logic`.
    pub fn logic<'a>(&'a self, logic: &'a str) -> &'a str {
        self.profile.logics.get(logic).map_or(logic, String::as_str)
    }

    /// The command that solves the script in `script_file`, with a random `seed` or the
    /// solver's default.
    pub fn command(&self, script_file: &Path, seed: Option<u32>) -> Command {
        self.command_with(script_file, RunOptions { seed, ..RunOptions::default() })
    }

    /// The command that solves the script in `script_file`. The solver sees none of our
    /// environment variables, so that runs do not differ by user.
    pub fn command_with(&self, script_file: &Path, options: RunOptions) -> Command {
        let RunOptions {
            seed,
            check_model,
            model,
            incremental,
            soft_limit,
            trace,
            inherited,
            environment,
            data_folder,
            graceful,
            arrivals,
        } = options;
        let profile = &self.profile;

        let mut command = Command::new(&self.executable).args(&profile.arguments);
        if let Some(seed) = seed.or_else(|| self.spec.seed()) {
            command = command.args(filled(&profile.seed, "{seed}", &seed.to_string()));
        }
        if check_model {
            command = command.args(&profile.check_model);
        }
        if model {
            command = command.args(&profile.model.arguments);
        }
        if incremental {
            command = command.args(&profile.incremental);
        }
        if let Some(limit) = soft_limit {
            command = command.args(filled(&profile.soft_limit, "{limit}", &limit.to_string()));
        }
        if let Some(trace) = trace {
            command = command
                .args(filled(&profile.trace, "{fd}", &TRACE_DESCRIPTOR.to_string()))
                .inherit(TRACE_DESCRIPTOR, trace);
        }
        command = command.args(self.spec.arguments()).arg(script_file);
        command.inherited.extend(inherited);
        command.clear_environment = true;
        command.graceful = graceful;
        if let Some(arrivals) = arrivals {
            let send = move |bytes: &[u8]| drop(arrivals.send((Instant::now(), bytes.to_vec())));
            command.observer = Some(Box::new(send));
        }
        command = command.env("LC_ALL", "C");
        if !self.libraries.is_empty() {
            command = command.env("LD_LIBRARY_PATH", super::provision::join(&self.libraries));
        }
        if let Some(folder) = &data_folder {
            command = command.env("GCOV_PREFIX", folder);
        }
        command.environment.extend(environment);

        let mut permissions = profile.permissions();
        permissions.writable.extend(data_folder);
        command.confine(permissions)
    }

    /// Solves the script `text`, which is in this solver's dialect.
    ///
    /// # Errors
    /// When the solver cannot be run; all that it does when run is an [`Answer`].
    pub fn solve(
        &self,
        text: &str,
        limits: &Limits,
        interrupt: &Interrupt,
    ) -> Result<(Answer, Run), ProcessError> {
        self.solve_with(text, limits, interrupt, RunOptions::default())
    }

    /// Solves the script `text`, which is in this solver's dialect, with `options`. A run that
    /// somebody else killed says nothing, so that it is made once more, and the second counts; not
    /// so one with descriptors, which are used up.
    ///
    /// # Errors
    /// When the solver cannot be run; all that it does when run is an [`Answer`].
    pub fn solve_with(
        &self,
        text: &str,
        limits: &Limits,
        interrupt: &Interrupt,
        options: RunOptions,
    ) -> Result<(Answer, Run), ProcessError> {
        self.solve_watching(text, limits, Watching::default(), interrupt, options)
    }

    /// Solves `text` with breakpoints, and also gives the addresses of those that it hit.
    pub fn solve_covering(
        &self,
        text: &str,
        limits: &Limits,
        breakpoints: &Breakpoints,
        interrupt: &Interrupt,
    ) -> Result<(Answer, Run, Vec<u32>), ProcessError> {
        let hit = Cell::default();
        let covering = Some(Covering { breakpoints, hit: &hit });
        let watching = Watching { covering, ..Watching::default() };
        let (answer, run) =
            self.solve_watching(text, limits, watching, interrupt, RunOptions::default())?;
        Ok((answer, run, hit.take()))
    }

    /// As [`Solver::solve_with`], with a pause, breakpoints or samples.
    pub fn solve_watching(
        &self,
        text: &str,
        limits: &Limits,
        watching: Watching<'_>,
        interrupt: &Interrupt,
        options: RunOptions,
    ) -> Result<(Answer, Run), ProcessError> {
        let again = options.again();
        let first = self.solve_once(text, limits, watching, interrupt, options)?;
        match again.filter(|_| first.0 == Answer::Killed && !interrupt.is_set()) {
            Some(options) => {
                tracing::warn!(
                    solver = self.label(),
                    "the solver was killed from outside; running it again"
                );
                self.solve_once(text, limits, watching, interrupt, options)
            }
            None => Ok(first),
        }
    }

    /// One run, whatever becomes of it.
    fn solve_once(
        &self,
        text: &str,
        limits: &Limits,
        watching: Watching<'_>,
        interrupt: &Interrupt,
        options: RunOptions,
    ) -> Result<(Answer, Run), ProcessError> {
        let text = &self.as_asked(text);
        let task = Task { watching, ..self.task(text, options) };
        let run = interrupt.pay_for(limits, || self.executor.execute(task, limits, interrupt))?;
        let answer = match self.ignored_in(&run) {
            Some(text) if run.stopped != Some(Stopped::Interrupted) => {
                Answer::Ignored(text.clone())
            }
            _ => Answer::with_crashes(&run, &self.profile.crashes),
        };
        Ok((
            if asks(text) {
                self.within_own_limit(answer, text, &run)
            } else {
                answer.to_no_question()
            },
            run,
        ))
    }

    /// The script with the solver's tactic and epilogue.
    pub(super) fn as_asked(&self, text: &str) -> String {
        with_epilogue(&tactic::asked(text, self.spec.tactic()), &self.profile.epilogue)
    }

    /// The run on a script as it is asked.
    pub(super) fn task<'a>(&self, script: &'a str, options: RunOptions) -> Task<'a> {
        let command = self.command_for(script, Path::new(SCRIPT), options);
        Task {
            command,
            script,
            writes_coverage: self.profile.instrumented.is_some(),
            watching: Watching::default(),
        }
    }

    /// The text in what was printed because of which it is to be ignored, if there is one.
    fn ignored_in(&self, run: &Run) -> Option<&String> {
        if self.profile.ignores.is_empty() {
            return None;
        }
        let printed = [run.stdout_text(), run.stderr_text()];
        self.profile
            .ignores
            .iter()
            .find(|text| printed.iter().any(|printed| printed.contains(text.as_str())))
    }
}

/// Whether a script asks anything before it ends.
fn asks(text: &str) -> bool {
    text.split("(exit)")
        .next()
        .is_some_and(|text| text.contains("check-sat") || text.contains("(query "))
}

/// The arguments with `placeholder` filled in.
fn filled(arguments: &[String], placeholder: &str, value: &str) -> Vec<String> {
    arguments.iter().map(|argument| argument.replace(placeholder, value)).collect()
}

/// The script with `epilogue` at its end, before an `(exit)` that would hide it, and before a command
/// that would make the solver forget its last query.
fn with_epilogue(text: &str, epilogue: &str) -> String {
    if epilogue.is_empty() {
        return text.to_owned();
    }

    let text = text.trim_end();
    let end = text.trim_suffix("(exit)").len();
    let query = text.rfind("\n(check-sat").unwrap_or(end);
    let forgetting = ["\n(pop", "\n(push", "\n(reset", "\n(assert"].into_iter();
    let place = forgetting.filter_map(|it| Some(query + text[query..].find(it)? + 1)).min();

    let (body, rest) = text.split_at(place.unwrap_or(end));
    format!("{body}\n{epilogue}\n{rest}{}", if rest.is_empty() { "" } else { "\n" })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::solver::profile::Profiles;

    fn solver(text: &str) -> Solver {
        let spec = SolverSpec::parse(text).expect("spec");
        let (profile, version) = Profiles::built_in().get(&spec).expect("profile");
        Solver::new(
            spec,
            profile,
            Installed { executable: "/s/z3".into(), version, libraries: Vec::new() },
        )
    }

    #[test]
    fn a_command_holds_profile_seed_limit_and_options_before_the_script() {
        let options = RunOptions { seed: Some(7), soft_limit: Some(1000), ..RunOptions::default() };
        let command =
            solver("z3str3@4.8.10 rewriter.flat=false").command_with(Path::new("a.smt2"), options);
        let expected = [
            "smt.string_solver=z3str3",
            "smt.random_seed=7",
            "sat.random_seed=7",
            "rlimit=1000",
            "rewriter.flat=false",
            "a.smt2",
        ];
        assert_eq!(command.arguments, expected.map(OsString::from));
        assert!(command.clear_environment);
    }

    #[test]
    fn a_script_asks_with_any_form_of_the_question_before_its_end() {
        for text in ["(check-sat)", "(check-sat-using smt)(exit)", "( check-sat )"] {
            assert!(asks(text), "{text}");
        }
        for text in ["", "(assert true)", "(exit)\n(check-sat)"] {
            assert!(!asks(text), "{text}");
        }
    }

    #[test]
    fn a_second_run_asks_what_the_first_asked() {
        let options = RunOptions {
            seed: Some(7),
            check_model: true,
            model: true,
            incremental: true,
            ..Default::default()
        };
        let again = options.again().expect("no descriptor is used up");
        let yices = solver("yices");
        let command = |options| yices.command_with(Path::new("a.smt2"), options).arguments;
        assert_eq!(command(again), command(options));
        let (_reader, writer) = std::io::pipe().expect("pipe");
        assert!(RunOptions { trace: Some(writer.into()), ..Default::default() }.again().is_none());
    }

    #[test]
    fn a_label_always_has_the_version() {
        assert_eq!(solver("z3str3").label(), "z3str3@4.8.10");
        assert_eq!(solver("z3@5.4.1 rewriter.flat=false").label(), "z3@5.4.1 rewriter.flat=false");
    }

    #[test]
    fn a_trace_is_inherited_under_its_number() {
        let (_reader, writer) = std::io::pipe().expect("pipe");
        let options = RunOptions { trace: Some(writer.into()), ..RunOptions::default() };
        let command = solver("z3str3").command_with(Path::new("a.smt2"), options);
        assert!(command.arguments.contains(&"trace_file_name=/dev/fd/9".into()));
        assert_eq!(command.inherited[0].0, TRACE_DESCRIPTOR);
    }

    #[test]
    fn logics_and_notes_come_from_the_profile() {
        assert_eq!(solver("cvc4@1.8").logic("QF_S"), "QF_SLIA");
        assert_eq!(solver("cvc4").logic("QF_S"), "QF_S");
        assert_eq!(solver("z3str3-gcov").notes(), Some(PathBuf::from("/s/notes")));
        assert_eq!(solver("z3str3").notes(), None);
    }

    #[test]
    fn an_epilogue_comes_before_a_final_exit_or_pop() {
        let popped = with_epilogue("(push 1)\n(check-sat)\n(get-model)\n(pop 1)\n", "(e)");
        assert_eq!(popped, "(push 1)\n(check-sat)\n(get-model)\n\n(e)\n(pop 1)\n");
        assert_eq!(with_epilogue("(check-sat)\n(exit)\n", "(e)"), "(check-sat)\n\n(e)\n(exit)\n");
        assert_eq!(with_epilogue("(check-sat)", "(e)"), "(check-sat)\n(e)\n");
        assert_eq!(with_epilogue("(check-sat)", ""), "(check-sat)");
    }
}
