//! The text of an issue for each confirmed defect, and one for all: maintainers want a fuzzer's findings gathered.

use std::fmt::Write;

use super::Issue;
use crate::defects::reports::{DefectReport, Evidence, List, Member};
use crate::support::markdown::{cell, plain};
use crate::support::number::counted;

/// GitHub refuses an issue of more than 65,536 characters.
const MOST_BYTES: usize = 65_000;

struct Text {
    markdown: String,
    is_regression: bool,
}

impl List {
    /// `issue.md` of one of the defects; `None` without the runs of a confirmation.
    pub(crate) fn issue(&self, defect: &DefectReport) -> Option<String> {
        let location = defect.cause.function.as_ref().and(defect.cause.location.as_ref());
        let ignored = || Some(format!("\n{}\n", defect.cause.location.as_ref()?.ignored_limit()?));
        let stuck = location.map(|it| format!("\n#{}", it.markdown(false))).or_else(ignored);
        Some(self.text(defect)?.markdown + &stuck.unwrap_or_default())
    }

    /// One issue with each cause once, regressions first. Known limits are left out. `None` if nothing remains.
    pub(crate) fn combined_issue(&self) -> Option<String> {
        let reportable = self.defects.iter().filter(|defect| !defect.cause.known_limit);
        let mut texts: Vec<_> = reportable.filter_map(|defect| Some((defect, self.text(defect)?))).collect();
        texts.sort_by_key(|(_, text)| !text.is_regression);
        let is_slowness = texts.iter().all(|(defect, _)| defect.kind != Some("gives-up"));
        let defects = counted(texts.len(), if is_slowness { "performance defect" } else { "defect" });
        let target = plain(&self.conditions.target);
        let origin = if texts.iter().all(|(defect, _)| defect.is_fuzzed) { " found by fuzzing" } else { "" };
        let mut table = format!(
            "{target}: {defects}{origin}\n\n| defect | regression | cause | stuck in |\n| --- | --- | --- | --- |\n"
        );
        let mut sections = Vec::new();
        for (defect @ DefectReport { number, cause, .. }, Text { markdown, is_regression }) in &texts {
            let otherwise = if defect.is_unstable_in_both() { "unstable in both" } else { "not known" };
            let regression = if *is_regression { "yes" } else { otherwise };
            let _ = writeln!(
                table,
                "| {number:03} | {regression} | {} | {} |",
                cell(&cause.summary),
                cause.function_cell()
            );
            sections.push(format!("\n## {number:03}: {}\n", markdown.trim_end()));
        }
        (!texts.is_empty()).then(|| fitted(table, &sections))
    }

    fn text(&self, defect: &DefectReport) -> Option<Text> {
        // Our own text shows whether anything was reduced, but a user knows the size of the file.
        let (file, reduced) = (defect.as_found.text.len(), defect.instance.len());
        let found_bytes = defect.members.first().map(|member| member.found.bytes);
        let issue = Issue {
            title: &defect.title,
            instance: &defect.instance,
            found_bytes: found_bytes.map(|printed| if printed.min(file) > reduced { file } else { printed }),
            is_reduced: defect.members.first().is_some_and(Member::is_reduced),
            is_fuzzed: defect.is_fuzzed,
            fails_in_safe_mode: defect.cause.fails_in_safe_mode,
            confirmed: defect.confirmed.as_ref()?,
            machine: &self.target.machine,
            family: &self.target.family,
            logic: defect.logic,
            versions: defect.versions.as_ref(),
        };
        let mut history =
            issue.history(self.target.has_versions.then_some(&self.conditions.reference), defect.comparison.as_ref());
        if let Some(onset) = &defect.cause.onset {
            history.add(onset);
        }
        let spelling = match &defect.evidence {
            Some(Evidence::Inputs(it)) if it.for_reference.text != it.for_target.text => {
                format!("\n{} was given the script in its own spelling.\n", plain(&issue.confirmed.reference))
            }
            _ => String::new(),
        };
        let markdown = issue.markdown(&history) + &spelling + "\n### Cause\n\n" + &defect.cause.explanation();
        let is_bisected = defect.cause.culprit.is_some() && defect.comparison.as_ref().is_none_or(|it| it.significant);
        Some(Text { markdown, is_regression: history.is_regression() || is_bisected })
    }
}

/// The table with as many sections as an issue holds.
fn fitted(mut text: String, sections: &[String]) -> String {
    let last_line = |count| {
        format!(
            "\nAn issue has no room for {}. Each has an `issue.md` in its folder.\n",
            counted(count, "further defect")
        )
    };
    if text.len() > MOST_BYTES {
        text.truncate(text[..text.floor_char_boundary(MOST_BYTES)].rfind('\n').map_or(0, |end| end + 1));
        return text + &last_line(sections.len());
    }
    for (done, section) in sections.iter().enumerate() {
        if text.len() + section.len() > MOST_BYTES {
            return text + &last_line(sections.len() - done);
        }
        text += section;
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_issue_is_never_too_long_for_github_and_says_what_it_lacks() {
        let text = fitted("table\n".to_owned(), &vec!["x".repeat(20_000); 5]);
        assert!(text.len() < 65_536 && text.contains("no room for 2 further defects"));
        assert!(fitted("row\n".repeat(20_000), &[String::new()]).len() < 65_536);
    }
}
