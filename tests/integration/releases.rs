//! The two promises to users (`docs/reference/releases.md`): programs that follow the last
//! manual keep working, and what a release stored opens whole. `tests/releases/COMMIT.tar.zst` holds what
//! `tests/releases/scenario.sh` left when it ran that release.

mod format_4;
mod format_5;
mod format_6;
mod format_7;
mod format_8;
mod interface;
mod stored;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::support::installed::cache;
use crate::support::sweep::Sweep;

/// The commits that are releases.
const RELEASES: [&str; 7] =
    ["7ab8eb1", "6aea6c8", "cec9afd", "df47eb4a", "39214868", "1ca5684e", LAST_RELEASE];
const LAST_RELEASE: &str = "ffe9cdd6";

fn fixtures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/releases")
}

/// All files below a folder, in order.
fn files(folder: &Path) -> Vec<PathBuf> {
    let mut entries: Vec<PathBuf> = fs::read_dir(folder)
        .expect("a folder")
        .map(|entry| entry.expect("an entry").path())
        .collect();
    entries.sort();
    entries
        .into_iter()
        .flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] })
        .collect()
}

/// What a release left, unpacked as if it had run here.
pub(crate) struct Left {
    release: &'static str,
    folder: tempfile::TempDir,
    /// Where today's program finds its solvers.
    cache: PathBuf,
}

impl Left {
    pub(crate) fn by(release: &'static str) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let archive =
            fs::File::open(fixtures().join(format!("{release}.tar.zst"))).expect("the archive");
        tar::Archive::new(zstd::Decoder::new(archive).expect("zstd"))
            .unpack(folder.path())
            .expect("tar");
        let cache = cache();
        let places = [folder.path(), cache.folder()].map(|path| path.display().to_string());
        for file in files(folder.path()) {
            let Ok(text) = fs::read_to_string(&file) else { continue };
            if text.contains("@FOLDER@") || text.contains("@CACHE@") {
                fs::write(
                    file,
                    text.replace("@FOLDER@", &places[0]).replace("@CACHE@", &places[1]),
                )
                .expect("writable");
            }
        }
        Left { release, folder, cache: cache.folder().to_owned() }
    }

    fn by_every_release() -> impl Iterator<Item = Left> {
        RELEASES.into_iter().map(Left::by).inspect(|left| eprintln!("release {}", left.release))
    }

    /// For a check that takes minutes on all releases. Checks with other seeds draw other releases.
    fn by_drawn_releases(seed: u64) -> impl Iterator<Item = Left> {
        let drawn = Sweep::one_in(RELEASES.len()).with_seed(seed).draw(RELEASES);
        drawn.map(Left::by).inspect(|left| eprintln!("release {}", left.release))
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    fn json(&self, name: &str) -> serde_json::Value {
        serde_json::from_str(&self.read(name)).expect("JSON")
    }

    /// Today's program in this folder, with these words.
    pub(crate) fn run(&self, words: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_mulstringfuzz"));
        command
            .args(words.split_whitespace())
            .env("MULSTRINGFUZZ_CACHE", &self.cache)
            .current_dir(self.folder.path())
            .output()
            .expect("the program starts")
    }

    /// What it prints; it must succeed.
    fn printed(&self, words: &str) -> String {
        let output = self.run(words);
        assert!(output.status.success(), "{words}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("text")
    }

    pub(crate) fn printed_json(&self, words: &str) -> serde_json::Value {
        serde_json::from_str(&self.printed(&format!("{words} --json"))).expect("JSON")
    }
}
