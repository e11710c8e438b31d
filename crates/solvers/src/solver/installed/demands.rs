//! What a script demands of a solver: arguments that only some scripts need, and commands that only
//! some solvers know.

use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;

use parking_lot::Mutex;

use super::{RunOptions, Solver};
use crate::solver::answer::Answer;
use crate::solver::executor::NewProcess;
use crate::solver::file_options::names_path;
use crate::solver::process::{Command, Exit, Interrupt, Limits, Run};
use crate::solver::profile::Version;

/// The mode in which cvc5's maintainers promise robustness.
pub const SAFE_MODE: &str = "--safe-mode=safe";
/// CPU seconds for a script of one command.
const TRIAL_SECONDS: f64 = 5.0;
/// Options and arguments by which solvers limit their own time, in milliseconds.
const TIME_LIMITS: [&str; 6] =
    ["t", "timeout", "tlimit", "tlimit-per", "time-limit", "time-limit-per"];

/// Whether a solver takes a command, by the command's text.
pub(super) type KnownCommands = Mutex<HashMap<String, bool>>;

/// Whether cvc5 reads a printed script only with `--arrays-exp`.
pub fn needs_expert_arrays(text: &str) -> bool {
    ["(as const ", "(eqrange "].iter().any(|it| text.contains(it))
}

impl Solver {
    /// The command that solves the script `text`, which is in `script_file`.
    pub fn command_for(&self, text: &str, script_file: &Path, mut options: RunOptions) -> Command {
        let is_incremental = |part: &str| {
            let count = |command| part.lines().filter(|line| line.starts_with(command)).count();
            count("(push ") > 0 || count("(check-sat") > 1
        };
        options.incremental |=
            !self.profile.incremental.is_empty() && text.split("\n(reset)").any(is_incremental);
        let mut command = self.command_with(script_file, options);
        // This expert option changes how cvc5 solves every script.
        if self.has_safe_mode() && needs_expert_arrays(text) {
            command.arguments.insert(self.profile.arguments.len(), "--arrays-exp".into());
        }
        command
    }

    fn has_safe_mode(&self) -> bool {
        self.profile.family() == "cvc5"
            && "1.3".parse().is_ok_and(|first: Version| self.version >= first)
    }

    /// The same solver under the same name in its safe mode, if it can be put into one.
    pub fn in_safe_mode(&self) -> Option<Solver> {
        (self.has_safe_mode() && self.takes_safe_mode()).then(|| self.with_safe_mode())
    }

    fn with_safe_mode(&self) -> Solver {
        let mut safe = self.clone();
        safe.profile.arguments.push(SAFE_MODE.to_owned());
        safe
    }

    /// A `safe` or `stable` build refuses that option itself, whatever the script is.
    fn takes_safe_mode(&self) -> bool {
        let mut known = self.known_commands.lock();
        *known.entry(SAFE_MODE.to_owned()).or_insert_with(|| {
            let mut safe = Solver { executor: Arc::new(NewProcess), ..self.with_safe_mode() };
            safe.spec.options.clear();

            let trivial = "(set-logic ALL)\n(check-sat)\n";
            let ran = safe.solve(trivial, &Limits::cpu(TRIAL_SECONDS), &Interrupt::new());
            !ran.is_ok_and(|(answer, _)| answer.is_refusal() || matches!(answer, Answer::Crash(_)))
        })
    }

    /// That mode without the user's options. It refuses most of them, whatever the script is.
    pub fn in_default_safe_mode(&self) -> Option<Solver> {
        let mut safe = self.in_safe_mode()?;
        safe.spec.options.retain(|option| !self.spec.arguments().any(|it| it == option));
        Some(safe)
    }

    /// Whether another random seed makes another search. CVC4 and cvc5 take a seed, but hardly draw
    /// a number.
    pub fn reacts_to_seed(&self) -> bool {
        !self.profile.seed.is_empty() && !self.profile.family().starts_with("cvc")
    }

    /// Whether it refuses a script without `set-logic`.
    pub fn needs_logic(&self) -> bool {
        self.profile.family() == "yices"
    }

    /// Whether the solver takes this command by itself. It is tried once, unless the trial could
    /// write outside its folder.
    pub fn knows(&self, command: &str) -> bool {
        if names_path(command) {
            return false;
        }

        let mut known = self.known_commands.lock();
        *known.entry(command.to_owned()).or_insert_with(|| {
            let mut plain = Solver { executor: Arc::new(NewProcess), ..self.clone() };
            plain.profile.arguments.retain(|argument| argument != SAFE_MODE);
            let ran = plain.solve(
                &format!("{command}\n"),
                &Limits::cpu(TRIAL_SECONDS),
                &Interrupt::new(),
            );
            !ran.is_ok_and(|(answer, run)| {
                answer.is_refusal() || run.stdout.starts_with(b"unsupported")
            })
        })
    }

    /// Saves the trial of a command that the solver has listed itself.
    pub(in crate::solver) fn note_known(&self, command: String) {
        self.known_commands.lock().insert(command, true);
    }

    /// An `unknown` or an alarm signal is a timeout if the solver has used up a time limit of its
    /// own.
    pub fn within_own_limit(&self, answer: Answer, text: &str, run: &Run) -> Answer {
        // Of several, nobody can tell which one took the time.
        if !(matches!(answer, Answer::Unknown(_))
            && run.stdout_text().lines().filter(|line| *line == "unknown").count() == 1)
            && run.exit != Exit::Signal(libc::SIGALRM)
        {
            return answer;
        }
        let arguments =
            self.profile.arguments.iter().chain(self.spec.arguments()).map(String::as_str);
        let settings = arguments.chain(text.lines().filter(|line| line.starts_with("(set-option")));
        let words: Vec<&str> = settings.flat_map(|it| it.split([' ', '=', ':', ')'])).collect();
        let limits = words
            .array_windows()
            .filter(|[name, _]| TIME_LIMITS.contains(&name.trim_start_matches('-')));
        let mut milliseconds = limits.filter_map(|[_, value]| value.parse::<f64>().ok());
        if milliseconds.any(|limit| limit > 0.0 && 1e3 * run.wall_seconds >= limit) {
            Answer::Timeout
        } else {
            answer
        }
    }
}
