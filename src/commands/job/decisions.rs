//! The file of decisions that a subcommand goes by.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use anyhow::Context;

use crate::defects::decisions::Decisions;
use msf_smt::text::read_settings;

const FILE: &str = "mulstringfuzz-decisions.toml";

static IN_FORCE: OnceLock<Decisions> = OnceLock::new();

// A doc comment would replace the subcommands' descriptions.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct DecisionsFile {
    /// The file of `mark`, whose defects fail no check [default: mulstringfuzz-decisions.toml, here
    /// or further up in this git repository]
    #[arg(long, value_name = "FILE", env = "MULSTRINGFUZZ_DECISIONS", hide_env_values = true)]
    #[arg(help_heading = "General", hide_short_help = true)]
    decisions: Option<PathBuf>,
}

impl DecisionsFile {
    pub(super) fn locate(&self) -> PathBuf {
        let here = std::env::current_dir().unwrap_or_default();
        let top = here.ancestors().position(|it| it.join(".git").exists()).unwrap_or(0);
        let mut files = here.ancestors().take(top + 1).map(|it| it.join(FILE));

        let found = || files.find(|it| it.exists());
        self.decisions.clone().or_else(found).unwrap_or_else(|| FILE.into())
    }

    /// Reads the file for this process. A damaged one must stop a night before it begins.
    pub(crate) fn put_in_force(&self) -> anyhow::Result<()> {
        let path = self.locate();
        if self.decisions.is_some() || path.exists() {
            let decisions = read(&path)?;
            IN_FORCE.get_or_init(|| decisions);
        }
        Ok(())
    }
}

pub(super) fn read(path: &Path) -> anyhow::Result<Decisions> {
    let text = read_settings(path).with_context(|| format!("cannot read {}", path.display()))?;
    Decisions::parse(path, text)
}

/// The library and experiments have none.
pub(crate) fn in_force() -> &'static Decisions {
    IN_FORCE.get_or_init(Decisions::default)
}
