//! Reducers that are not ours, for comparison: called as `COMMAND… INPUT OUTPUT TEST`.

use std::fs::{self, Permissions};
use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use anyhow::{Context, bail, ensure};

use super::run::Reduction;
use crate::defects::hunt::outcome::names;
use crate::experiments::External;
use msf_solvers::solver::process::{
    Command, Exit, Limits, Run, Scratch, Stopped, find_program, run as run_process,
};
use msf_support::failure::NotWritten;
use msf_support::storage::write_atomically;

/// A reducer on this machine.
#[derive(Debug)]
pub(super) struct Reducer<'a> {
    program: PathBuf,
    arguments: &'a [String],
}

impl<'a> Reducer<'a> {
    /// Finds it. That it is missing is no reason to stop the runs of other arms.
    pub(super) fn of(command: &'a [String]) -> anyhow::Result<Self> {
        let (name, arguments) = command.split_first().context("`minimise-with` needs a command")?;
        if name.contains('/') {
            let program = PathBuf::from(name);
            ensure!(program.is_file(), "there is no file {name}, which `minimise-with` needs");
            let executable =
                program.metadata().is_ok_and(|data| data.permissions().mode() & 0o111 != 0);
            ensure!(
                executable,
                "{name}, which `minimise-with` needs, is not executable: run `chmod +x` on it"
            );
            return Ok(Reducer { program, arguments });
        }
        let Ok(program) = find_program(name) else {
            let how = if name == "ddsmt" { ": install it with `pip install ddsmt`" } else { "" };
            bail!("no program named {name} on the PATH, which `minimise-with` needs{how}");
        };
        Ok(Reducer { program, arguments })
    }

    /// Has it reduce the script, with `test_script` as TEST. Whatever it does is data; an interrupt
    /// or a failure of ours says nothing about it, and gives no record.
    pub(super) fn reduce(
        &self,
        reduction: &Reduction<'_>,
        test_script: &str,
    ) -> anyhow::Result<Option<External>> {
        let Reduction { script_file, folder, allowance, interrupt, .. } = *reduction;
        let (output, test) = (folder.join(names::REDUCED), folder.join("test.sh"));
        write_atomically(&test, test_script.as_bytes())?;
        let mode = Permissions::from_mode(0o755);
        fs::set_permissions(&test, mode)
            .map_err(|source| NotWritten { path: test.clone(), source })?;
        let text = fs::read_to_string(script_file)
            .with_context(|| format!("cannot read {}", script_file.display()))?;
        // A copy, which it may change, and a place for what it leaves when it is killed.
        let scratch = Scratch::on_disk()?;
        let (input, temporary) = (scratch.path().join(names::SCRIPT), scratch.path().join("tmp"));
        fs::write(&input, &text).map_err(|source| NotWritten { path: input.clone(), source })?;
        fs::create_dir(&temporary)
            .map_err(|source| NotWritten { path: temporary.clone(), source })?;
        let limits = Limits::cpu(allowance.as_secs_f64());
        let command =
            Command::new(&self.program).args(self.arguments).args([input, output.clone(), test]);
        let ended = run_process(command.env("TMPDIR", temporary), &limits, interrupt)?;
        if interrupt.is_set() {
            return Ok(None);
        }

        let succeeded = reduction.is_reduced(&output, text.len());
        // The answers may be those of solvers that the interrupt ended.
        if interrupt.is_set() {
            return Ok(None);
        }
        Ok(Some(External {
            succeeded: succeeded?,
            ended: how(&ended),
            cpu_seconds: ended.cpu_seconds,
            candidates: None,
            said: ended.stderr_text().lines().last().unwrap_or_default().to_owned(),
        }))
    }
}

impl Reduction<'_> {
    /// Whether the file holds a script of fewer bytes that shows the same.
    fn is_reduced(&self, output: &Path, bytes: usize) -> anyhow::Result<bool> {
        let text = match fs::read_to_string(output) {
            Ok(text) => text,
            // The reducer wrote none, or no text.
            Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::InvalidData) => {
                return Ok(false);
            }
            Err(error) => {
                return Err(error).with_context(|| format!("cannot read {}", output.display()));
            }
        };
        Ok(text.len() < bytes && self.asked.objection(&text, self.interrupt)?.is_none())
    }
}

fn how(run: &Run) -> String {
    match (run.stopped, run.exit) {
        (Some(Stopped::Cpu), _) => "CPU time".into(),
        (Some(Stopped::Wall), _) => "elapsed time".into(),
        (Some(Stopped::Memory), _) => "memory".into(),
        (Some(Stopped::Killed), _) => "killed by somebody else".into(),
        (Some(Stopped::Output | Stopped::Threads | Stopped::Interrupted), _) => "stopped".into(),
        (None, Exit::Code(code)) => format!("exit code {code}"),
        (None, Exit::Signal(signal)) => format!("signal {signal}"),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::shown::Asked;
    use super::*;
    use crate::defects::oracle::OracleError;
    use crate::defects::oracle::prover::{Prover, Question, Reply};
    use crate::defects::reduce::property::Meter;
    use msf_smt::smtlib::dialect::Dialect;
    use msf_solvers::evaluate::evaluation::Timed;
    use msf_solvers::solver::answer::Answer;
    use msf_solvers::solver::process::{Interrupt, ProcessError};

    /// What a solver does that is asked.
    #[derive(Debug)]
    enum Fake {
        Says(Answer),
        /// Is interrupted, and killed before it answers.
        IsKilled,
        /// Is interrupted while it answers.
        IsLate(Answer),
        IsMissing,
    }

    impl Prover for Fake {
        fn name(&self) -> &'static str {
            "fake"
        }

        fn version(&self) -> &'static str {
            "1"
        }

        fn dialect(&self) -> Dialect {
            Dialect::SmtLib26
        }

        fn ask(&self, _: &Question<'_>, interrupt: &Interrupt) -> Result<Reply, OracleError> {
            if matches!(self, Fake::IsKilled | Fake::IsLate(_)) {
                interrupt.set();
            }
            let answer = match self {
                Fake::Says(answer) | Fake::IsLate(answer) => answer.clone(),
                Fake::IsKilled => return Err(OracleError::Interrupted),
                Fake::IsMissing => return Err(ProcessError::NotFound("fake".into()).into()),
            };
            let timed = Timed::new(answer, 0.5);
            Ok(Reply { timed, command: String::new(), output: String::new() })
        }
    }

    const SCRIPT: &str = "(assert true)\n(assert true)\n(check-sat)\n";
    /// A reducer that knows what comes out.
    const KNOWS: &str = "echo '(check-sat)' >\"$2\"; echo hm >&2; exit 3";

    /// What comes of a reducer that is a shell script, of a script in `folder`.
    fn reduced(folder: &Path, reducer: &str, right: &Fake) -> anyhow::Result<Option<External>> {
        let script_file = &folder.join("instance.smt2");
        fs::write(script_file, SCRIPT).unwrap();
        let (meter, limit) = (Meter::default(), Duration::from_secs(1));
        let asked = Asked::wrong_unsat(&Fake::Says(Answer::Unsat), right, limit, &meter);
        let interrupt = &Interrupt::new();
        let reduction = Reduction { script_file, folder, asked, allowance: 300 * limit, interrupt };

        let arguments = ["-c", reducer, "reducer"].map(str::to_owned);
        let reducer = Reducer { program: "/bin/sh".into(), arguments: &arguments };
        let record = reducer.reduce(&reduction, "#!/bin/sh\nexit 0\n");
        assert_eq!(
            fs::read_to_string(script_file).unwrap(),
            SCRIPT,
            "the record of the hunt is as it was"
        );
        record
    }

    #[test]
    fn an_interrupt_or_a_failure_of_ours_in_the_last_check_is_no_failure_of_the_reducer() {
        let root = tempfile::tempdir().unwrap();
        for right in [Fake::IsKilled, Fake::IsLate(Answer::Sat), Fake::IsLate(Answer::Timeout)] {
            assert_eq!(reduced(root.path(), KNOWS, &right).unwrap(), None, "{right:?}");
        }
        let error = reduced(root.path(), KNOWS, &Fake::IsMissing).unwrap_err();
        assert!(error.to_string().contains("no program named fake"));
        let record = reduced(root.path(), KNOWS, &Fake::Says(Answer::Timeout)).unwrap().unwrap();
        assert!(!record.succeeded);
        let record = reduced(root.path(), KNOWS, &Fake::Says(Answer::Sat)).unwrap().unwrap();
        assert!(record.succeeded);
        assert_eq!((record.ended.as_str(), record.said.as_str()), ("exit code 3", "hm"));
    }

    #[test]
    fn only_fewer_bytes_of_a_script_are_a_success() {
        let root = tempfile::tempdir().unwrap();
        for (reducer, expected) in [
            ("cp \"$1\" \"$2\"", false),
            ("rm -f \"$2\"", false),
            ("echo '(assert' >\"$2\"", false),
            ("printf '\\377' >\"$2\"", false),
            ("\"$3\" \"$1\" && echo '(check-sat)' >\"$2\"", true),
        ] {
            let record = reduced(root.path(), reducer, &Fake::Says(Answer::Sat)).unwrap().unwrap();
            assert_eq!(record.succeeded, expected, "{reducer}");
        }
    }

    #[test]
    fn a_reducer_may_change_its_input_and_leave_temporary_files_which_go_away() {
        let root = tempfile::tempdir().unwrap();
        // `reduced` looks at the script.
        let reducer = "echo '(check-sat)' >\"$1\"; cp \"$1\" \"$2\"; touch \"$TMPDIR/left\" && \
                       echo \"$TMPDIR\" >&2";
        let record = reduced(root.path(), reducer, &Fake::Says(Answer::Sat)).unwrap().unwrap();
        assert!(record.succeeded && record.ended == "exit code 0", "{record:?}");
        let temporary = Path::new(&record.said);
        assert!(temporary.is_absolute() && temporary != std::env::temp_dir(), "{record:?}");
        assert!(!temporary.exists(), "{record:?}");
    }

    #[test]
    fn a_reducer_that_is_missing_is_named_as_it_was_meant() {
        let folder = tempfile::tempdir().unwrap();
        let complaint = |name: &str| Reducer::of(&[name.to_owned()]).unwrap_err().to_string();
        let file = folder.path().join("reducer").display().to_string();
        assert_eq!(
            complaint(&file),
            format!("there is no file {file}, which `minimise-with` needs")
        );
        fs::write(&file, "").unwrap();
        assert!(complaint(&file).contains("is not executable"));
        fs::set_permissions(&file, Permissions::from_mode(0o755)).unwrap();
        assert_eq!(Reducer::of(std::slice::from_ref(&file)).unwrap().program, Path::new(&file));
        assert!(
            complaint("no-such-reducer")
                .starts_with("no program named no-such-reducer on the PATH")
        );
    }
}
