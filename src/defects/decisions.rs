//! What maintainers have decided on causes, as a TOML file that a team can commit and edit.

mod blocks;

use std::fmt;
use std::path::{Path, PathBuf};

use anyhow::Context;
use serde::{Deserialize, Serialize};

use self::blocks::{HEADER, keep_comments, split_blocks, update};
use crate::defects::cause::Identity;
use msf_support::storage::write_atomically;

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

    /// The decision that excuses a cause without a run. One on its own build comes first.
    pub(crate) fn find(&self, cause: &Identity) -> Option<&Decision> {
        let covering = self.all.iter().filter(|it| it.cause.covers(cause));
        covering.min_by_key(|it| it.cause.build != cause.build)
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

    /// Writes the file with a further decision.
    pub(crate) fn add(&self, new: &Decision) -> anyhow::Result<()> {
        let text = format!("{}\n\n{}", self.text.trim_end(), print(new)?);
        self.write(text.trim_start(), self.all.iter().chain([new]))
    }

    /// Writes the file with `new` in the place of `old`, whose comments stay where they are.
    pub(crate) fn change(&self, old: &Decision, new: &Decision) -> anyhow::Result<()> {
        let printed = print(new)?;
        let text = self.edit(|it, block| if it == old { update(block, &printed) } else { block });
        self.write(&text, self.all.iter().map(|it| if it == old { new } else { it }))
    }

    /// Writes the file without the decisions on a cause. All lines of comment stay.
    pub(crate) fn remove(&self, cause: &Identity) -> anyhow::Result<()> {
        let goes = |it: &Decision| it.cause.covers(cause);
        let text = self.edit(|it, block| if goes(it) { keep_comments(&block) } else { block });
        self.write(&text, self.all.iter().filter(|it| !goes(it)))
    }

    /// The text with each decision's block of lines replaced.
    fn edit(&self, replace: impl Fn(&Decision, String) -> String) -> String {
        let (mut text, blocks) = split_blocks(&self.text);
        text.extend(self.all.iter().zip(blocks).map(|(it, block)| replace(it, block)));
        text
    }

    /// Writes `text`, provided that it has just these decisions.
    fn write<'a>(&self, text: &str, all: impl Iterator<Item = &'a Decision>) -> anyhow::Result<()> {
        let written = Decisions::parse(&self.path, text.to_owned()).ok();
        let written = written.filter(|it| it.all.iter().eq(all)).with_context(|| {
            format!(
                "{} stays as it is: begin each of its decisions with a line {HEADER}, and give \
                 each key one line",
                self.path.display()
            )
        })?;
        Ok(write_atomically(&self.path, written.text.as_bytes())?)
    }
}

fn print(decision: &Decision) -> anyhow::Result<String> {
    Ok(toml::to_string(&File { decision: vec![decision.clone()] })?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decide(shape: &str) -> Decision {
        let cause = Identity::of_likeness(shape, None);
        Decision { wont_fix: Some(format!("\"{shape}\" is hard")), cause, ..Decision::default() }
    }

    /// The text of the file after a change of the one with this text.
    fn edit(text: &str, change: impl Fn(&Decisions) -> anyhow::Result<()>) -> String {
        let folder = tempfile::tempdir().expect("a folder");
        let path = folder.path().join("decisions.toml");

        change(&Decisions::parse(&path, text.to_owned()).expect("decisions")).expect("a file");
        std::fs::read_to_string(&path).expect("a file")
    }

    #[test]
    fn a_removal_keeps_the_other_decisions_and_all_comments() {
        let one = edit("# ours\n", |it| it.add(&decide("a")));
        let two = edit(&(one + "# about b\n"), |it| it.add(&decide("b")));
        let left = edit(&two.replace('\n', "\r\n"), |it| it.remove(&decide("a").cause));

        assert!(left.starts_with("# ours\r\n\r\n# about b\r\n"), "{left}");
        assert_eq!(Decisions::parse(Path::new(""), left).expect("decisions").all, [decide("b")]);
    }

    #[test]
    fn a_second_mark_changes_a_decision_in_its_place() {
        let one = edit("# about a\n", |it| it.add(&decide("a")));
        let one = one.replace("hard'\n", "hard' # agreed\n") + "\n# about b";
        let before = edit(&one, |it| it.add(&decide("b")));

        let original = Original { title: "b".to_owned(), cause: decide("b").cause };
        let new = Decision {
            wont_fix: Some("no # time".to_owned()),
            filed: Some("https://example.org/1".to_owned()),
            same_as: Some(original),
            ..decide("a")
        };
        let after = edit(&before, |it| it.change(&decide("a"), &new));

        assert!(after.starts_with("# about a\n\n[[decision]]\n"), "{after}");
        assert!(after.contains("wont-fix = \"no # time\" # agreed\n"), "{after}");
        assert!(
            after.ends_with(&before[before.find("# about b").expect("a comment")..]),
            "{after}"
        );
    }
}
