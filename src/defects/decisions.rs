//! What maintainers have decided on causes, as a TOML file that a team can commit and edit.

use std::fmt;
use std::path::{Path, PathBuf};

use anyhow::Context;
use serde::{Deserialize, Serialize};

use super::identity::Identity;
use msf_support::storage::write_atomically;

/// The line with which each decision begins.
const HEADER: &str = "[[decision]]";

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct Decision {
    /// The cause in words, for readers of the file.
    pub(crate) title: String,
    /// The reason.
    pub(crate) wont_fix: Option<String>,
    /// The URL.
    pub(crate) filed: Option<String>,
    pub(crate) cause: Identity,
    pub(crate) same_as: Option<Original>,
}

/// The defect that another one repeats.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Original {
    pub(crate) title: String,
    pub(crate) cause: Identity,
}

impl Decision {
    /// Whether somebody may fix it as a defect of its own.
    pub(crate) fn awaits_fix(&self) -> bool {
        self.wont_fix.is_none() && self.same_as.is_none()
    }
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            self.wont_fix.as_ref().map(|reason| format!("won't fix: {reason}")),
            self.filed.as_ref().map(|url| format!("filed as {url}")),
            self.same_as.as_ref().map(|it| format!("the same as {}", it.title)),
        ];
        f.write_str(&parts.into_iter().flatten().collect::<Vec<_>>().join("; "))
    }
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    #[serde(default)]
    decision: Vec<Decision>,
}

#[derive(Debug, Default)]
pub(crate) struct Decisions {
    path: PathBuf,
    /// A change edits this text, so that the team's comments stay.
    text: String,
    all: Vec<Decision>,
}

impl Decisions {
    /// The decisions in the text of the file at `path`.
    pub(crate) fn parse(path: &Path, text: String) -> anyhow::Result<Self> {
        let advice =
            || format!("{} is no file of decisions: mend it, or remove it", path.display());
        let all = toml::from_str::<File>(&text).with_context(advice)?.decision;

        if let Some(empty) = all.iter().find(|it| it.to_string().is_empty()) {
            let why = format!("\"{}\" has none of wont-fix, filed and same-as", empty.title);
            return Err(anyhow::anyhow!(why).context(advice()));
        }
        Ok(Decisions { path: path.to_owned(), text, all })
    }

    pub(crate) fn all(&self) -> &[Decision] {
        &self.all
    }

    /// The decision that excuses a cause.
    pub(crate) fn find(&self, cause: &Identity) -> Option<&Decision> {
        self.all.iter().find(|it| it.cause.is_same_as(cause))
    }

    /// The same for the defect or finding in a folder.
    pub(crate) fn find_in(&self, folder: &Path) -> Option<&Decision> {
        self.all.first().and_then(|_| self.find(&Identity::read(folder)?.0))
    }

    /// The cause itself, or the one that it is said to repeat.
    pub(crate) fn find_original<'a>(&'a self, mut cause: &'a Identity) -> &'a Identity {
        // An edited file may have a circle.
        for _ in &self.all {
            let Some(original) = self.find(cause).and_then(|it| it.same_as.as_ref()) else { break };
            cause = &original.cause;
        }
        cause
    }

    /// Writes the file with `new` in place of the first decision on a cause. Without one, all on
    /// that cause go.
    pub(crate) fn replace(&self, cause: &Identity, new: Option<&Decision>) -> anyhow::Result<()> {
        let goes = |it: &Decision| match new {
            Some(_) => Some(it) == self.find(cause),
            None => it.cause.is_same_as(cause),
        };

        let mut text = String::new();
        let mut decisions = self.all.iter();
        let mut is_replaced = false;

        for line in self.text.split_inclusive('\n') {
            if line.trim_start().starts_with(HEADER) {
                is_replaced = decisions.next().is_some_and(goes);
            }
            if !is_replaced || line.trim_start().starts_with('#') {
                text.push_str(line);
            }
        }

        let added = toml::to_string(&File { decision: new.into_iter().cloned().collect() })?;
        let parts = [text.trim_end(), if new.is_some() { &added } else { "" }];
        let text = parts.join("\n\n").trim().to_owned() + "\n";

        let kept = self.all.iter().filter(|it| !goes(it));
        let written = Decisions::parse(&self.path, text).ok();
        let written = written.filter(|it| it.all.iter().eq(kept.chain(new)));
        let written = written.with_context(|| {
            format!(
                "{} stays as it is, because not each of its decisions begins with a line {HEADER}",
                self.path.display()
            )
        })?;
        Ok(write_atomically(&self.path, written.text.as_bytes())?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decide(shape: &str) -> Decision {
        let cause = Identity::of_likeness(shape, None);
        Decision { wont_fix: Some(format!("\"{shape}\" is hard")), cause, ..Decision::default() }
    }

    #[test]
    fn a_change_keeps_the_other_decisions_and_all_comments() {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("decisions.toml");
        let read = || std::fs::read_to_string(&path).expect("a file");
        let change = |text: String, shape, new: Option<&Decision>| {
            let decisions = Decisions::parse(&path, text).expect("decisions");
            decisions.replace(&decide(shape).cause, new).expect("a file");
        };

        change("# ours\n".to_owned(), "a", Some(&decide("a")));
        change(read() + "# about b\n", "b", Some(&decide("b")));
        change(read().replace('\n', "\r\n"), "a", None);

        assert!(read().starts_with("# ours\r\n\r\n# about b\r\n"), "{}", read());
        assert_eq!(Decisions::parse(&path, read()).expect("decisions").all, [decide("b")]);
    }
}
