//! The text of an issue for each confirmed defect, and one for all: maintainers want a fuzzer's
//! findings gathered.

use super::{Basis, Issue};
use crate::defects::oracle::judge::Symptom;
use crate::defects::reports::names::without_paths;
use crate::defects::reports::rank::split_ranked_last;
use crate::defects::reports::{DefectReport, Evidence, List, Member};
use msf_support::markdown::{Table, plain};
use msf_support::number::counted;

/// GitHub refuses an issue or comment of more than 65,536 characters.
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
        // The text on growth names its function, and is to fit one screen.
        let stuck = stuck.filter(|_| defect.cause.growth.is_none());
        Some(self.remove_paths(&(self.text(defect)?.markdown + &stuck.unwrap_or_default())))
    }

    /// One issue with each cause once. Known limits are left out, and those ranked last are
    /// counted. What an issue has no room for follows as comments. There is no text if no defect
    /// remains.
    pub(crate) fn combined_issue(&self) -> Vec<String> {
        let reportable = self.defects.iter().filter(|defect| !defect.cause.known_limit);
        let all: Vec<_> =
            reportable.filter_map(|defect| Some((defect, self.text(defect)?))).collect();
        let (texts, _) = split_ranked_last(&all, |(defect, _)| defect.cause.doubt);
        if texts.is_empty() {
            return Vec::new();
        }

        let is_slowness =
            texts.iter().all(|(defect, _)| !defect.kind.is_some_and(Symptom::ends_early));
        let defects =
            counted(texts.len(), if is_slowness { "performance defect" } else { "defect" });
        let target = plain(&self.conditions.target);
        let origin =
            if texts.iter().all(|(defect, _)| defect.is_fuzzed) { " found by fuzzing" } else { "" };
        let table = Table::of(&texts)
            .left("defect", |(defect, _)| format!("{:03}", defect.number))
            .left("regression", |(defect, text)| match text.is_regression {
                true => "yes",
                false if defect.is_unstable_in_both() => "unstable in both",
                false => "not known",
            })
            .left("cause", |(defect, _)| defect.cause.headline_cell())
            .left("stuck in", |(defect, _)| defect.cause.function_cell());
        let head = format!("{target}: {defects}{origin}\n\n{table}{}", self.ranked_last_items());

        let sections: Vec<String> = texts
            .iter()
            .map(|(defect, text)| {
                format!("\n## {:03}: {}\n", defect.number, text.markdown.trim_end())
            })
            .collect();
        let texts = split(head.split_inclusive('\n').chain(sections.iter().map(String::as_str)));
        texts.iter().map(|it| self.remove_paths(it)).collect()
    }

    fn remove_paths(&self, text: &str) -> String {
        let versions = self.defects.iter().flat_map(|it| &it.versions).flat_map(|it| &it.solvers);
        let solvers = [&self.conditions.target, &self.conditions.reference].into_iter();
        without_paths(text, &solvers.chain(versions).map(String::as_str).collect::<Vec<_>>())
    }

    fn find_basis(&self, defect: &DefectReport) -> Basis {
        // A law compares the target with the reference, and with no other version.
        let has_law = self.target.has_versions && defect.cause.has_reliable_law();

        match &defect.comparison {
            Some(comparison) => Basis::Forms(comparison.clone()),
            None if has_law => Basis::Law,
            None => Basis::SingleRuns,
        }
    }

    fn text(&self, defect: &DefectReport) -> Option<Text> {
        let defect = &defect.without_private_examples();

        // Our own text shows whether anything was reduced, but a user knows the size of the file.
        let (file, reduced) = (defect.as_found.text.len(), defect.script.len());
        let found_bytes = defect.members.first().map(|member| member.found.bytes);
        let issue = Issue {
            title: &defect.title,
            script: defect.public_script().unwrap_or(&defect.script),
            public: &defect.public,
            found_bytes: found_bytes
                .map(|printed| if printed.min(file) > reduced { file } else { printed }),
            is_reduced: defect.members.first().is_some_and(Member::is_reduced),
            is_fuzzed: defect.is_fuzzed,
            memory: defect.cause.location.as_ref().and_then(|it| it.memory),
            fails_in_safe_mode: defect.cause.fails_in_safe_mode,
            confirmed: defect.confirmed.as_ref()?,
            machine: &self.target.machine,
            family: &self.target.family,
            logic: defect.logic,
            versions: defect.versions.as_ref(),
        };
        let other_build = self.target.has_versions.then_some(self.conditions.reference.as_str());
        let mut history = issue.history(other_build, self.find_basis(defect));
        if let Some(onset) = &defect.cause.onset {
            history.add(onset);
        }
        let spelling = match &defect.evidence {
            Some(Evidence::Inputs(it)) if it.for_reference.text != it.for_target.text => {
                let reference = plain(&issue.confirmed.reference);
                format!("\n{reference} was given the script in its own spelling.\n")
            }
            _ => String::new(),
        };
        let markdown = match defect.public_growth().or(defect.cause.growth.as_ref()) {
            Some(growth) => issue.markdown_of_growth(growth, &defect.cause, &history) + &spelling,
            None => format!(
                "{}{spelling}\n### Cause\n\n{}{}",
                issue.markdown(&history),
                defect.cause.explanation(),
                defect.examples_section("###")
            ),
        };

        let is_bisected = defect.cause.culprit.is_some()
            && defect.comparison.as_ref().is_none_or(|it| !it.may_be_luck());
        let is_verified = issue.confirmed.verification.is_verified();
        let is_regression = is_verified && (history.is_regression() || is_bisected);
        Some(Text { markdown, is_regression })
    }
}

/// As few texts as hold the pieces in their order. Each but the last says that another follows.
fn split<'a>(pieces: impl Iterator<Item = &'a str>) -> Vec<String> {
    let (mut full, mut text) = (Vec::new(), String::new());
    for piece in pieces {
        if !text.is_empty() && text.len() + piece.len() > MOST_BYTES {
            full.push(std::mem::take(&mut text) + "\nThe list goes on in the next comment.\n");
        }
        text += piece;
    }
    full.push(text);
    full
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_issue_that_is_too_long_for_github_goes_on_in_comments_and_loses_nothing() {
        let section = "§".repeat(10_000);
        let texts = split(["table\n"].into_iter().chain([section.as_str(); 7]));
        assert!(texts.iter().map(|it| it.matches('§').count()).eq([30_000, 30_000, 10_000]));
        assert!(texts.iter().all(|it| it.len() < 65_536));
        assert!(texts.iter().map(|it| it.ends_with("next comment.\n")).eq([true, true, false]));
    }
}
