//! The program in a folder of its own, with real solvers.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::Value;

use super::copy::copy_folder;
use super::fixture::made_once_in_this_run;
use super::installed::solver;

pub(crate) struct Folder(tempfile::TempDir);

impl Folder {
    /// A folder with this script as `a.smt2`. The solvers are set up.
    pub(crate) fn new(script: &str, solvers: &[&str]) -> Self {
        for name in solvers {
            solver(name);
        }
        let folder = Folder(tempfile::tempdir().expect("a folder"));
        folder.write("a.smt2", script);
        folder
    }

    /// A copy of the folder that `make` returns. Tests that give one `name` share one call of it.
    pub(crate) fn shared(name: &str, make: impl FnOnce() -> Folder) -> Self {
        let made =
            made_once_in_this_run(name, |made| copy_folder(make().0.path(), &made.join("folder")));

        let folder = Folder(tempfile::tempdir().expect("a folder"));
        copy_folder(&made.join("folder"), folder.0.path());
        folder
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(name).parent().expect("a folder")).expect("a folder");
        fs::write(self.path(name), content).expect("a file");
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// Makes a released solver look like the user's own build.
    pub(crate) fn link(&self, name: &str, to: &str) {
        std::os::unix::fs::symlink(solver(to).executable, self.path(name)).expect("a link");
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
        command.current_dir(self.0.path()).args(shlex::split(line).expect("words"));
        command
    }

    /// Standard output and then standard error of a command that ends with this code.
    #[track_caller]
    pub(crate) fn ends(&self, code: i32, line: &str) -> String {
        let output = self.command(line).output().expect("the program starts");
        let said = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.code(), Some(code), "{line}: {said}");
        said
    }

    #[track_caller]
    pub(crate) fn run(&self, line: &str) -> String {
        self.ends(0, line)
    }

    #[track_caller]
    pub(crate) fn json(&self, line: &str) -> Value {
        serde_json::Deserializer::from_str(&self.run(&format!("{line} --json")))
            .into_iter()
            .next()
            .expect("output")
            .expect("JSON")
    }
}

#[track_caller]
pub(crate) fn has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part:?} is not in:\n{text}");
    }
}
