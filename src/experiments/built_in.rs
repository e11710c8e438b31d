//! The experiments that are built into the program, with their seeds: `experiment run table1` needs
//! no clone.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use include_dir::{Dir, include_dir};

use msf_solvers::solver::provision::Cache;
use msf_support::failure::NotWritten;
use msf_support::storage::write_atomically;

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/experiments");

pub(crate) fn names() -> Vec<&'static str> {
    let specifications =
        FILES.files().filter_map(|file| file.path().to_str()?.strip_suffix(".toml"));
    let mut names: Vec<&str> = specifications.collect();
    names.sort_unstable();
    names
}

/// The built-in experiment that `word` means, with or without `.toml`.
pub(crate) fn named(word: &Path) -> Option<&'static str> {
    let word = word.to_str()?;
    names().into_iter().find(|name| *name == word.trim_suffix(".toml"))
}

/// The built-in experiment of which this file is a copy.
pub(crate) fn with_text_of(path: &Path) -> Option<&'static str> {
    // The length comes first, so that a pipe is not drained and a huge file is not read.
    let length = fs::metadata(path).ok()?.len();
    let mut as_long = FILES.files().filter(|file| file.contents().len() as u64 == length);
    named(as_long.find(|file| fs::read(path).is_ok_and(|text| file.contents() == text))?.path())
}

/// The file of the built-in experiment `name`. The files are laid into the cache, where the plan
/// can name its seeds for every later process, on a cluster too.
pub(crate) fn file(name: &str) -> anyhow::Result<PathBuf> {
    let folder = Cache::locate()?.folder().join("experiments");
    let not_written = |source| NotWritten { path: folder.clone(), source };
    fs::create_dir_all(&folder).map_err(not_written)?;
    let _lock =
        File::open(&folder).and_then(|lock| lock.lock().map(|()| lock)).map_err(not_written)?;
    lay_out(&FILES, &folder)?;
    Ok(folder.join(format!("{name}.toml")))
}

fn lay_out(files: &Dir<'_>, root: &Path) -> anyhow::Result<()> {
    let folder = root.join(files.path());
    fs::create_dir_all(&folder).map_err(|source| NotWritten { path: folder, source })?;
    for file in files.files() {
        let path = root.join(file.path());
        if !fs::read(&path).is_ok_and(|there| there == file.contents()) {
            write_atomically(&path, file.contents())?;
        }
    }
    files.dirs().try_for_each(|below| lay_out(below, root))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::experiments::Plan;

    #[test]
    fn every_built_in_experiment_has_its_seeds_at_every_scale() {
        let folder = tempfile::tempdir().expect("a folder");
        lay_out(&FILES, folder.path()).expect("writable");
        for name in names() {
            let file = folder.path().join(format!("{name}.toml"));
            let keys: toml::Table = fs::read_to_string(&file).expect(name).parse().expect(name);
            for scale in keys["scale"].as_table().expect(name).keys() {
                assert!(Plan::specified(&file, scale).expect(name).tasks().count() > 0);
            }
        }
        assert!(
            Plan::specified(&folder.path().join("planted.toml"), "workstation")
                .expect("a plan")
                .arms
                .len()
                > 20
        );
        assert!(folder.path().join("storm/cut.smt2").is_file());
        let meant =
            ["table1", "table1.toml", "./table1", "table"].map(|word| named(Path::new(word)));
        assert_eq!(meant, [Some("table1"), Some("table1"), None, None]);
    }
}
