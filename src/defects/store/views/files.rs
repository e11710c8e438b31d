//! The files of a defect's folder, and the folder of a triage.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use super::{CLUSTERS, INSTANCE, ISSUE, JSON, LIST, List, REPORT, REPORT_JSON, WITNESSES, issues};
use crate::defects::explain::FLAME_GRAPH;
use crate::defects::oracle::evidence::{Instance, as_found};
use crate::defects::store::event::Dismissal;
use crate::defects::store::state::Store;
use crate::defects::triage::benchexec;
use crate::defects::triage::cause::CauseReport;
use crate::defects::triage::known::Known;
use crate::solvers::solver::process::Limits;
use crate::support::storage::names::{INTERNAL_ERRORS, PATTERN, REDUCED};
use crate::support::storage::{RecordError, internal_errors, read_json, rendered};

/// A script as it was found is shown in a report up to this many bytes. It lies beside the report in any case.
const MOST_SHOWN: usize = 4096;
/// Members that get a file although they were not reduced. A night has thousands; the store and the run keep all.
const MOST_UNREDUCED: usize = 200;
/// The files that a defect may lack. One that an earlier state left is removed.
pub(super) const OPTIONAL: [&str; 8] =
    [PATTERN, ISSUE, benchexec::TASK, FLAME_GRAPH, WITNESSES, REPORT_JSON, "growth.svg", "growth.csv"];

/// The files of the defect at this place of the list, by name.
pub(super) fn of_defect(store: &Store, list: &List, index: usize) -> BTreeMap<String, String> {
    let (defect, cause, ids) = (&list.triage.defects[index], &list.causes[index], &list.ids[index]);
    let (setting, best) = (store.setting(), &store.entries[ids[0]]);
    let evidence = best.judged.as_ref().filter(|_| best.is_confirmed()).map(|judged| judged.report.as_str());
    let mut report = defect.markdown_with(evidence, Some(cause));
    if best.found.text != defect.instance && best.found.text.len() <= MOST_SHOWN {
        report += &as_found(&Instance { dialect: setting.dialect.name().to_owned(), text: best.found.text.clone() });
    }
    let mut files = vec![
        (INSTANCE, best.found.text.clone()),
        (REDUCED, defect.instance.clone()),
        (REPORT, report),
        (REPORT_JSON, format!("{:#}", list.json_of(index))),
    ];
    files.extend(defect.pattern.as_ref().map(|pattern| (PATTERN, pattern.text.clone())));
    files.extend(best.location.as_ref().and_then(|location| Some((FLAME_GRAPH, location.flame_graph()?))));
    if let Some(confirmed) = defect.confirmed.as_ref().and_then(Known::now) {
        let stuck = cause.function.as_ref().and(cause.location.as_ref()).map(|it| format!("\n#{}", it.markdown(false)));
        files.extend(
            issues::of_defect(store, list, index).map(|text| (ISSUE, text.markdown + &stuck.unwrap_or_default())),
        );
        files.push((benchexec::TASK, benchexec::task(REDUCED, confirmed)));
    }
    let mut files: BTreeMap<String, String> = files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect();
    // The list counts a script once, but each of its parts may have a witness.
    let witnesses = store.grouping.cause_of(ids[0]).into_iter().flat_map(|cause| &cause.witnesses);
    let further = witnesses.map(|(id, _)| id).filter(|id| !ids.contains(id));
    for (place, entry) in ids.iter().chain(further).map(|&id| &store.entries[id]).enumerate().skip(1) {
        if entry.reduced.is_some() || place <= MOST_UNREDUCED {
            let stem = format!("{WITNESSES}/{:.100}", internal_errors::file_name(&entry.found.name));
            let name = Some(format!("{stem}.smt2")).filter(|name| !files.contains_key(name));

            files.insert(name.unwrap_or_else(|| format!("{stem}-{place}.smt2")), setting.text(entry.witness()));
        }
    }
    files
}

/// Writes a folder for each defect, and then the lists.
pub(crate) fn write_triage(store: &Store, list: &List, out: &Path) -> Result<(), RecordError> {
    let names: Vec<String> = list.triage.defects.iter().map(|defect| format!("{:03}", defect.number)).collect();
    for (index, name) in names.iter().enumerate() {
        rendered::write(&out.join(CLUSTERS).join(name), &of_defect(store, list, index), &OPTIONAL)?;
    }
    rendered::keep_only(&out.join(CLUSTERS), |name| name.parse::<u32>().is_err() || names.iter().any(|it| it == name))?;
    let mut files = BTreeMap::from([(LIST.to_owned(), list.markdown()), (JSON.to_owned(), list.json())]);
    for entry in store.entries.iter().filter(|entry| matches!(entry.dismissed, Some(Dismissal::Internal(_)))) {
        let name = internal_errors::file_name(&entry.found.name);
        files.insert(format!("{INTERNAL_ERRORS}/{name}.smt2"), entry.found.text.clone());
    }
    if list.triage.defects.iter().any(|defect| defect.confirmed.is_some()) {
        let seconds = store.setting().conditions.confirm_limit_seconds;
        let limit = Duration::try_from_secs_f64(seconds).unwrap_or_default();
        let arguments = benchexec::arguments(list.triage.defects.iter().filter_map(|it| it.confirmed.as_ref()?.now()));
        let benchmark =
            benchexec::benchmark_with(&store.setting().family, &arguments, limit, Limits::cpu(seconds).memory_bytes);
        files.insert(benchexec::BENCHMARK.to_owned(), benchmark);
        files.insert(benchexec::PROPERTY.to_owned(), benchexec::PROPERTY_TEXT.to_owned());
    }
    files.extend(issues::combined(store, list).map(|text| (ISSUE.to_owned(), text)));
    rendered::write(out, &files, &[ISSUE, benchexec::BENCHMARK, benchexec::PROPERTY])
}

/// The causes in the numbered folders of `defects/` or `clusters/`. Folders of formats 1 and 2 have none.
pub(crate) fn causes_in(folder: &Path) -> BTreeMap<usize, CauseReport> {
    #[derive(serde::Deserialize)]
    struct Report {
        number: usize,
        cause: CauseReport,
    }
    let folders = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let reports = folders.filter_map(|entry| read_json::<Report>(&entry.path().join(REPORT_JSON)).ok().flatten());
    reports.map(|report| (report.number, report.cause)).collect()
}
