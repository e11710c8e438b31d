//! The seeds of a hunt: the scripts below folders, each read when its turn comes, and which of them
//! old and new solvers read differently.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use parking_lot::Mutex;
use sha2::{Digest, Sha256};

use crate::commands::job::input::{
    depends_on_dialect, is_standard_input, join_log, read_under_name,
};
use crate::defects::hunt::seeds::{Seeds, Unusable};
use crate::defects::results::scripts_at;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::detect;
use msf_smt::smtlib::script::Script;
use msf_smt::text::parse_file;
use msf_support::digest::half_of;
use msf_support::number::counted;
use msf_support::random::{choose_front, rng_for};

/// The most files whose literals are told to be read differently, one by one.
const SHOWN_AMBIGUOUS: usize = 8;

/// Sets the random choice of the order of seeds apart from those that make scripts.
const ORDER: (u32, u32) = (u32::MAX, u32::MAX);

/// Where a seed is whose path starts at `folder`.
fn located(folder: &Path, path: &Path) -> PathBuf {
    if is_standard_input(path) { path.to_owned() } else { folder.join(path) }
}

/// Scripts by their paths.
#[derive(Debug, Default)]
pub(in crate::commands::job) struct SeedFiles {
    /// Where relative paths start; empty for the working folder.
    folder: PathBuf,
    paths: Vec<PathBuf>,
    ambiguous: Mutex<Ambiguous>,
}

/// Files whose string literals depend on the dialect.
#[derive(Debug, Default)]
struct Ambiguous {
    /// How they were read, by their numbers.
    met: BTreeMap<usize, Dialect>,
    /// How many of them were told of.
    told: usize,
}

impl SeedFiles {
    /// The scripts at these paths, folders searched through, in the order of their names. None is
    /// opened.
    pub(in crate::commands::job) fn list(
        folder: &Path,
        paths: &[PathBuf],
    ) -> anyhow::Result<SeedFiles> {
        let mut listed = Vec::new();
        for path in paths {
            let there = located(folder, path);
            // They are called as the user called them.
            let name = |file: PathBuf| match file.strip_prefix(&there) {
                Ok(rest) if !rest.as_os_str().is_empty() => path.join(rest),
                _ => path.clone(),
            };
            listed.extend(scripts_at(&there)?.into_iter().map(name));
        }
        anyhow::ensure!(!listed.is_empty(), "there are no scripts among the seeds");
        Ok(SeedFiles { folder: folder.to_owned(), paths: listed, ambiguous: Mutex::default() })
    }

    /// All that can be read, by their names; what cannot is said.
    pub(in crate::commands::job) fn all(&self) -> Vec<(String, Script)> {
        let mut scripts = Vec::new();
        for seed in 0..self.count() {
            match self.read(seed) {
                Ok(script) => scripts.push((self.name(seed), script)),
                Err(why) => tracing::warn!("left out: {why}"),
            }
        }
        scripts
    }

    /// What changes if there are other files, or the same in another order: not what is in them.
    pub(super) fn fingerprint(&self) -> String {
        let mut hash = Sha256::new();
        for path in &self.paths {
            hash.update(path.as_os_str().as_encoded_bytes());
            hash.update([0]);
        }
        half_of(hash)
    }

    /// Keeps the files that a hunt of format 2 has listed: the `named` ones, and those that end in
    /// `.smt2`.
    pub(super) fn keep_those_of_format_2(&mut self, named: &[PathBuf]) {
        self.paths
            .retain(|path| named.contains(path) || path.extension().is_some_and(|it| it == "smt2"));
    }

    /// A random order of all, which `seed` decides.
    pub(super) fn shuffled(&self, seed: u64) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.paths.len()).collect();
        let all = order.len();
        choose_front(&mut rng_for(seed, ORDER.0, ORDER.1), &mut order, all);
        order
    }

    /// What a user should know of the seeds that were read since this was asked last.
    pub(super) fn notes(&self) -> Vec<String> {
        let mut ambiguous = self.ambiguous.lock();
        let Ambiguous { met, told } = &mut *ambiguous;
        let room = SHOWN_AMBIGUOUS.saturating_sub(*told);
        // Those that are told of need not be remembered: each is met in the first round.
        let new = std::mem::take(met);
        *told += new.len();
        let line = |(seed, dialect): (usize, Dialect)| {
            format!(
                "note: {}: solvers of SMT-LIB 2.5 (Z3 4.8.10, CVC4 1.6) and 2.6 read its string \
                 literals differently. This is a dialect difference, not a defect. It is read as \
                 {dialect}, and each solver gets its own spelling",
                self.name(seed)
            )
        };
        new.into_iter().take(room).map(line).collect()
    }

    /// What there was no room for among the notes.
    pub(super) fn last_note(&self) -> Option<String> {
        let told = self.ambiguous.lock().told;
        let more = told.checked_sub(SHOWN_AMBIGUOUS).filter(|&more| more > 0)?;
        Some(format!(
            "note: solvers of SMT-LIB 2.5 and 2.6 read the literals of {} differently, too",
            counted(more, "other seed")
        ))
    }
}

impl Seeds for SeedFiles {
    fn count(&self) -> usize {
        self.paths.len()
    }

    fn name(&self, seed: usize) -> String {
        self.paths[seed].display().to_string()
    }

    fn read(&self, seed: usize) -> Result<Script, Unusable> {
        let name = self.name(seed);
        let unreadable = Unusable::Unreadable;
        let text = read_under_name(&located(&self.folder, &self.paths[seed]), &name)
            .and_then(|text| join_log(text, &name))
            .map_err(|error| unreadable(format!("{error:#}")))?;
        if text.trim().is_empty() {
            return Err(unreadable(format!("{name}: the file is empty")));
        }
        let dialect = detect(&text);
        let script = parse_file(Path::new(&name), &text, Some(dialect))
            .map_err(|error| unreadable(error.to_string()))?;
        if depends_on_dialect(&text) {
            self.ambiguous.lock().met.insert(seed, dialect);
        }
        Ok(script)
    }
}
