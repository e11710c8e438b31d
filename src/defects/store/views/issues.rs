//! The text of an issue for each confirmed defect, and one for all: maintainers want a fuzzer's findings gathered.

use std::fmt::Write;

use super::List;
use crate::defects::store::state::Store;
use crate::defects::triage::issue::Issue;
use crate::defects::triage::known::Known;
use crate::defects::triage::variants::logic_name;
use crate::support::markdown::{cell, code, plain};
use crate::support::number::counted;

pub(super) struct Text {
    pub(super) markdown: String,
    pub(super) is_regression: bool,
}

/// That of the defect at this place of the list; `None` without evidence.
pub(super) fn of_defect(store: &Store, list: &List, index: usize) -> Option<Text> {
    let (defect, setting) = (&list.triage.defects[index], store.setting());
    let issue = Issue {
        defect,
        confirmed: defect.confirmed.as_ref()?.now()?,
        machine: &setting.machine,
        family: &setting.family,
        logic: logic_name(store.entries[list.ids[index][0]].reported()),
        versions: defect.versions.as_ref().and_then(Known::now),
    };
    let history = issue.history(setting.has_versions.then_some(&setting.conditions.reference));
    let markdown = issue.markdown_with(&history) + "\n### Cause\n\n" + &list.causes[index].explanation();
    Some(Text { markdown, is_regression: history.is_regression() || list.causes[index].culprit.is_some() })
}

/// One issue with each cause once, regressions first. Known limits are left out. `None` if nothing remains.
pub(super) fn combined(store: &Store, list: &List) -> Option<String> {
    let reportable = (0..list.causes.len()).filter(|&index| !list.causes[index].known_limit);
    let mut texts: Vec<_> = reportable.filter_map(|index| Some((index, of_defect(store, list, index)?))).collect();
    texts.sort_by_key(|(_, text)| !text.is_regression);
    let (target, defects) = (plain(&store.setting().conditions.target), counted(texts.len(), "performance defect"));
    let mut table = format!(
        "{target}: {defects} found by fuzzing\n\n| defect | regression | cause | stuck in |\n| --- | --- | --- | --- |\n"
    );
    let mut sections = String::new();
    for (index, Text { markdown, is_regression }) in &texts {
        let (number, cause) = (list.triage.defects[*index].number, &list.causes[*index]);
        let function = cause.function.as_ref().map_or_else(|| "-".to_owned(), |name| code(&cell(name)));
        let regression = if *is_regression { "yes" } else { "not known" };
        let _ = writeln!(table, "| {number:03} | {regression} | {} | {function} |", cell(&cause.summary));
        let _ = writeln!(sections, "\n## {number:03}: {}", markdown.trim_end());
    }
    (!texts.is_empty()).then(|| table + &sections)
}
