//! Which file holds a solver's machine code: its executable, or a library that a launcher or a
//! small `main` loads.

use std::path::PathBuf;

use super::{RunOptions, Solver};
use crate::solver::process::{Interrupt, Mode, Server};

impl Solver {
    /// The largest of the executable and the loaded files that are named after the solver.
    pub fn code_file(&self, interrupt: &Interrupt) -> PathBuf {
        let start = || {
            let command = self.task("", RunOptions::default()).command;
            Server::start(command, Mode::SingleScript, None, "", interrupt).ok()
        };
        let loaded = self.is_served().then(start).flatten().map_or_default(|it| it.mapped_files());
        let family = self.profile.family();
        let name = if family.starts_with("z3") { "z3" } else { family };
        let is_own =
            |file: &PathBuf| file.file_name().is_some_and(|it| it.to_string_lossy().contains(name));
        let own = loaded.into_iter().filter(is_own).chain([self.executable.clone()]);
        own.max_by_key(|file| file.metadata().map_or(0, |it| it.len())).unwrap_or_default()
    }
}
