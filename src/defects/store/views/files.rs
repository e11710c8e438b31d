//! The files of a defect's folder, and the folder of a triage.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::own::{is_number, own_names, stem_of};
use super::{
    CLUSTERS, COMMENTS, EXAMPLES, ISSUE, JSON, LIST, List, PROBABLE, REPORT, REPORT_JSON, SCRIPT,
    json,
};
use crate::defects::explain::FLAME_GRAPH;
use crate::defects::reports::growth::{PRIVATE_PROGRAM, PROGRAM};
use crate::defects::reports::issue::ATTACHMENT;
use crate::defects::reports::names::with_short_names;
use crate::defects::reports::public::{PRIVATE_NAMES, Public};
use crate::defects::reports::{CauseReport, DefectReport, benchexec};
use crate::defects::store::event::Dismissal;
use crate::defects::store::probable_causes::{MOST_PROBABLE, choose_varied};
use crate::defects::store::state::Store;
use msf_solvers::solver::process::Limits;
use msf_support::storage::names::{INTERNAL_ERRORS, PATTERN, REDUCED};
use msf_support::storage::{RecordError, internal_errors, read_json, rendered};

/// Members that get a file although they were not reduced. A night has thousands; the store and the
/// run keep all.
const MOST_UNREDUCED: usize = 200;
/// What a triage with defects has beside its list.
pub(crate) const OF_ALL_DEFECTS: [&str; 4] =
    [ISSUE, COMMENTS, benchexec::BENCHMARK, benchexec::PROPERTY];
pub(super) const OPTIONAL: [&str; 11] = [
    PATTERN,
    PROGRAM,
    PRIVATE_PROGRAM,
    PRIVATE_NAMES,
    ATTACHMENT,
    ISSUE,
    benchexec::TASK,
    FLAME_GRAPH,
    EXAMPLES,
    PROBABLE,
    REPORT_JSON,
];
/// A triage adds these to a folder.
pub(super) const PLOT: [&str; 2] = ["growth.svg", "growth.csv"];

/// The files that a defect with these files may lack. One that an earlier state left is removed.
/// The report of a template names its plot, so that stays.
pub(super) fn list_optional(files: &BTreeMap<String, String>) -> Vec<&'static str> {
    let has_template = [PROGRAM, PRIVATE_PROGRAM].iter().any(|&it| files.contains_key(it));
    let plot = PLOT.into_iter().filter(|_| !has_template);
    OPTIONAL.into_iter().chain(plot).collect()
}

/// The files of one of the list's defects, by name.
pub(super) fn of_defect(
    store: &Store,
    list: &List,
    defect: &DefectReport,
) -> BTreeMap<String, String> {
    let is_private = !matches!(defect.public, Public::Original);
    let private_growth = defect.cause.growth.as_ref().filter(|_| is_private);
    let renamed = if let Public::Renamed(it) = &defect.public { Some(it) } else { None };
    let location = defect.cause.location.as_ref();

    let texts = [
        (SCRIPT, Some(defect.as_found.text.clone())),
        (REDUCED, Some(reduced_text(store, defect))),
        (REPORT, Some(short(store, &defect.markdown()))),
        (REPORT_JSON, Some(json(defect))),
        (PROGRAM, defect.public_growth().map(|it| it.python.clone())),
        (ATTACHMENT, defect.attachment().map(str::to_owned)),
        (PRIVATE_PROGRAM, private_growth.map(|it| it.python.clone())),
        (PRIVATE_NAMES, renamed.map(|it| it.names.clone())),
        (PATTERN, defect.pattern.as_ref().map(|it| it.text.clone())),
        (FLAME_GRAPH, location.and_then(|it| Some(short(store, &it.flame_graph()?)))),
        (ISSUE, list.issue(defect)),
        (benchexec::TASK, defect.confirmed.as_ref().map(|it| benchexec::task(REDUCED, it))),
    ];
    let mut files: BTreeMap<String, String> =
        texts.into_iter().filter_map(|(name, text)| Some((name.to_owned(), text?))).collect();

    let probable = choose_varied(&defect.probable_ids, MOST_PROBABLE, &store.entries);
    add_scripts(&mut files, EXAMPLES, &choose_examples(store, &defect.ids), store);
    add_scripts(&mut files, PROBABLE, &probable, store);
    files
}

/// The text of `reduced.smt2`, on which the target fails. The report of a template has only its
/// small example.
pub(super) fn reduced_text(store: &Store, defect: &DefectReport) -> String {
    let growing = store.entries[defect.ids[0]].growing();
    growing.map_or_else(|| defect.script.clone(), |it| it.text(store.setting().dialect))
}

/// The members after the reported one that get a file: all reduced ones, and a varied sample of
/// the others.
fn choose_examples(store: &Store, members: &[usize]) -> Vec<usize> {
    let (mut chosen, mut unreduced): (Vec<usize>, Vec<usize>) =
        members[1..].iter().partition(|&&id| store.entries[id].reduced.is_some());

    // The list counts a script once, but each of its parts may have been reduced.
    let reduced = store.grouping.cause_of(members[0]).into_iter().flat_map(|it| &it.reduced);
    chosen.extend(reduced.map(|&(id, _)| id).filter(|id| !members.contains(id)));

    if unreduced.len() > MOST_UNREDUCED {
        unreduced = choose_varied(&unreduced, MOST_UNREDUCED, &store.entries);
    }
    [chosen, unreduced].concat()
}

fn add_scripts(files: &mut BTreeMap<String, String>, folder: &str, ids: &[usize], store: &Store) {
    for (&id, number) in ids.iter().zip(1..) {
        let entry = &store.entries[id];
        let stem = format!("{folder}/{}", stem_of(entry));
        let name = Some(format!("{stem}.smt2")).filter(|name| !files.contains_key(name));

        let name = name.unwrap_or_else(|| format!("{stem}-{number}.smt2"));
        files.insert(name, entry.example_text(store.setting()));
    }
}

/// Writes a folder for each defect, and then the lists.
pub(crate) fn write_triage(store: &Store, list: &List, out: &Path) -> Result<(), RecordError> {
    let names: Vec<String> =
        list.defects.iter().map(|defect| format!("{:03}", defect.number)).collect();
    let is_ours = own_names(store);
    for (defect, name) in list.defects.iter().zip(&names) {
        let files = of_defect(store, list, defect);
        rendered::write(&out.join(CLUSTERS).join(name), &files, &list_optional(&files), &is_ours)?;
    }
    for (name, folder) in rendered::list(&out.join(CLUSTERS)) {
        if is_number(&name) && !names.contains(&name) {
            rendered::give_up(&folder, &is_ours)?;
        }
    }

    let mut files = BTreeMap::from([
        (LIST.to_owned(), short(store, &list.markdown())),
        (JSON.to_owned(), list.json()),
    ]);
    for entry in
        store.entries.iter().filter(|entry| matches!(entry.dismissed, Some(Dismissal::Internal(_))))
    {
        let name = internal_errors::file_name(&entry.found.name);
        files.insert(format!("{INTERNAL_ERRORS}/{name}.smt2"), entry.found.text.clone());
    }
    if list.defects.iter().any(|defect| defect.confirmed.is_some()) {
        let seconds = store.setting().conditions.confirm_limit_seconds;
        let limit = Duration::try_from_secs_f64(seconds).unwrap_or_default();
        let arguments =
            benchexec::arguments(list.defects.iter().filter_map(|it| it.confirmed.as_ref()));
        let memory = Limits::cpu(seconds).memory_bytes;
        let benchmark = benchexec::benchmark(&store.setting().family, &arguments, limit, memory);
        files.insert(benchexec::BENCHMARK.to_owned(), benchmark);
        files.insert(benchexec::PROPERTY.to_owned(), benchexec::PROPERTY_TEXT.to_owned());
    }
    let names = std::iter::once(ISSUE.to_owned())
        .chain((1..).map(|number| format!("{COMMENTS}/{number}.md")));
    files.extend(names.zip(list.combined_issue()));
    let is_comment = |name: &str| name.strip_suffix(".md").is_some_and(is_number);
    rendered::write(out, &files, &OF_ALL_DEFECTS, &is_comment)
}

fn short(store: &Store, text: &str) -> String {
    let conditions = &store.setting().conditions;
    with_short_names(text, &[&conditions.target, &conditions.reference])
}

/// Why each defect that the triage in `out` had once confirmed is no longer listed.
pub(crate) fn withdrawn_in(out: &Path) -> BTreeMap<u32, String> {
    #[derive(serde::Deserialize)]
    struct Listed {
        withdrawn: BTreeMap<u32, String>,
    }
    read_json::<Listed>(&out.join(JSON)).ok().flatten().map_or_default(|it| it.withdrawn)
}

/// The files of the triage in `out` that people read: the list, then the reports of the defects
/// with these numbers.
pub(crate) fn pages(numbers: impl Iterator<Item = usize>, out: &Path) -> Vec<PathBuf> {
    let reports = numbers.map(super::locate_report);
    std::iter::once(LIST.to_owned()).chain(reports).map(|name| out.join(name)).collect()
}

/// The causes in the numbered folders of `defects/` or `clusters/`. Folders of formats 1 and 2 have
/// none.
pub(crate) fn causes_in(folder: &Path) -> BTreeMap<usize, CauseReport> {
    #[derive(serde::Deserialize)]
    struct Report {
        number: usize,
        cause: CauseReport,
    }
    let folders = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let reports = folders
        .filter_map(|entry| read_json::<Report>(&entry.path().join(REPORT_JSON)).ok().flatten());
    reports.map(|report| (report.number, report.cause)).collect()
}
