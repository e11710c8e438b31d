//! Runs and triages of older formats: what their folders and `triage.json` say becomes facts of a
//! store.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde_json::Value;

use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{Confirmed, Verdict};
use crate::defects::reduce::property::Spent;
use crate::defects::reduce::size::Size;
use crate::defects::reports::candidate::{
    DefectRecord, DefectState, Imported, SearchResult, SearchRun,
};
use crate::defects::reports::expenses::{Expense, Purpose};
use crate::defects::reports::growth::PROGRAM;
use crate::defects::reports::{Evidence, Member, PatternReport};
use crate::defects::store::views::{CLUSTERS, CONFIRMATION, CONFIRMED, JSON, REPORT, RUNS, SCRIPT};
use crate::defects::store::{
    Dismissal, Event, Explained, Fact, Folder, Form, Found, Judgement, LearnedPattern, Reduced,
    Setting, Signature, Store, Stored,
};
use crate::fuzzing::record::{read_lessons, read_records};
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_support::note;
use msf_support::order::Order;
use msf_support::storage::{RecordError, names, read_json};

/// What is needed of a defect in the `triage.json` of any format.
#[derive(Deserialize)]
struct ListedDefect {
    number: usize,
    #[serde(rename = "instance")]
    script: String,
    members: Vec<Member>,
    pattern: Option<PatternReport>,
}

/// The store of a run; a new one with this setting if the run has none. Nothing is written.
pub(crate) fn read_store(root: &Path, setting: &Setting) -> Result<Store, RecordError> {
    complete_store(root, Store::read(root)?, setting)
}

/// Completes what a run has `stored`. Before format 5, only the folders had all candidates.
pub(crate) fn complete_store(
    root: &Path,
    stored: Option<Store>,
    setting: &Setting,
) -> Result<Store, RecordError> {
    match stored {
        Some(store) if store.has_candidates() => Ok(store),
        stored => from_folders(root, stored, setting),
    }
}

/// A copy of `store` with what the triage in `folder` has listed, if that triage has no store of
/// its own, as in formats 1 and 2.
pub(crate) fn read_list(folder: &Path, store: &Store) -> Option<Store> {
    // The list in a run is a view of the run's store, which has more.
    let is_view = folder.with_file_name(names::STORE).is_file();
    if is_view || !folder.join(JSON).is_file() {
        return None;
    }

    let mut earlier = store.clone();
    from_list(&mut earlier, folder);
    earlier.group();
    Some(earlier)
}

fn script(store: &Store, text: &str) -> Option<Script> {
    parse(text, "", &ParseOptions { dialect: Some(store.setting().dialect) }).ok()
}

/// The store of a run with every candidate in its folders. Formats 1 to 3 have `stored` nothing,
/// and format 4 only the candidates that were examined. Each keeps the number of its folder.
fn from_folders(
    root: &Path,
    stored: Option<Store>,
    setting: &Setting,
) -> Result<Store, RecordError> {
    let mut folders = read_records(root)?;
    // A user's copy of a folder, such as `001-copy`, gives way to the folder itself.
    folders.order_by_key(|(path, record)| {
        let is_copy = *path != folder_of(record).path(root);
        (record.number, is_copy, record.state != DefectState::Confirmed)
    });
    folders.dedup_by_key(|(_, record)| record.number);
    let mut store = stored.map_or_else(|| examined(root, &folders, setting), Ok)?;
    let filed = store.folders();
    folders.retain(|(_, record)| !filed.contains_key(&folder_of(record)));
    folders.order_by_key(|(_, record)| (record.id, record.state != DefectState::Confirmed));
    let wholes =
        store.entries().iter().enumerate().filter(|(_, entry)| entry.found.part_of.is_none());
    let mut ids: BTreeMap<_, _> =
        wholes.filter_map(|(id, it)| Some((it.found.bred_as.clone()?, id))).collect();
    for (path, record) in &folders {
        let bred_as = (record.id, record.class.clone());
        let Some(&whole) = ids.get(&bred_as) else {
            ids.insert(bred_as, add_folder(&mut store, path, record)?);
            continue;
        };
        if store.entries()[whole].search.is_none() {
            store.note(whole, Fact::Searched(Box::new(search_in(path, record))));
        }
        // A script with two causes has two folders, and each shows a part of it.
        let defect = store
            .defects()
            .find(|it| it.number == Some(record.number) && store.whole(it.best) == whole);
        let id = defect
            .filter(|_| record.state == DefectState::Confirmed)
            .map_or(whole, |cause| cause.best);
        if store.entries()[id].folder.is_none() {
            store.note(id, Fact::Folder(Some(folder_of(record))));
        }
    }
    store.name_by_folders();
    store.group();
    Ok(store)
}

fn folder_of(record: &DefectRecord) -> Folder {
    if record.state == DefectState::Confirmed {
        Folder::Defect(record.number)
    } else {
        Folder::Candidate(record.number)
    }
}

fn add_folder(
    store: &mut Store,
    folder: &Path,
    record: &DefectRecord,
) -> Result<usize, RecordError> {
    let file = folder.join(SCRIPT);
    let text = fs::read_to_string(&file).map_err(RecordError::read(&file))?;
    let path = file.display().to_string();
    let script = parse(&text, &path, &ParseOptions { dialect: Some(store.setting().dialect) });
    let unreadable = script.as_ref().err().map(|error| Dismissal::Unfit(error.to_string()));
    let (name, bred_as) = (folder_of(record).name(), Some((record.id, record.class.clone())));
    let script = Stored(script.unwrap_or_default());
    let id = store.add(Found { name, path, text, script, bred_as, ..Found::default() });
    store.note(id, Fact::Searched(Box::new(search_in(folder, record))));
    store.note(id, Fact::Folder(Some(folder_of(record))));
    if let Some(why) = unreadable {
        store.note(id, Fact::Dismissed(why));
    }
    Ok(id)
}

/// What a folder's `runs.csv` and record say. No step needs the table, so a damaged one only leaves
/// cells empty.
fn search_in(folder: &Path, record: &DefectRecord) -> SearchResult {
    let table = csv::ReaderBuilder::new().flexible(true).from_path(folder.join(RUNS));
    let mut rows = table
        .into_iter()
        .flat_map(csv::Reader::into_deserialize::<[String; 10]>)
        .map_while(Result::ok);
    let (target, reference) = (rows.next().unwrap_or_default(), rows.next().unwrap_or_default());
    let run = |solver: &str, cpu_seconds: f64, row: &[String; 10]| {
        let [.., answer, _, wall, memory] = row;
        SearchRun {
            solver: solver.to_owned(),
            answer: answer.clone(),
            cpu_seconds,
            wall_seconds: number(wall),
            peak_memory_bytes: memory.parse().unwrap_or_default(),
        }
    };
    let [.., limit, _, _, _, _] = &target;
    SearchResult {
        generation: record.generation,
        limit_seconds: number(limit),
        target: run(&record.target, record.target_seconds, &target),
        reference: run(&record.reference, record.reference_seconds, &reference),
        imported: Some(Imported {
            state: record.state,
            reason: record.reason.clone(),
            runs: rows.collect(),
        }),
    }
}

/// JSON has only finite numbers.
fn number(cell: &str) -> f64 {
    cell.parse().ok().filter(|number: &f64| number.is_finite()).unwrap_or_default()
}

/// What a run without a store has found out of its candidates. Its confirmed defects keep their
/// numbers.
fn examined(
    root: &Path,
    folders: &[(PathBuf, DefectRecord)],
    setting: &Setting,
) -> Result<Store, RecordError> {
    let mut store = Store::new(root, Setting { builds: None, ..setting.clone() });
    let lessons = read_lessons(root)?;
    let was_triaged = root.join(names::TRIAGE).join(JSON).is_file();
    for (folder, record) in folders {
        let lesson = lessons.iter().rfind(|lesson| lesson.id == record.id && lesson.core.is_some());
        if record.reason.is_empty() && lesson.is_none() && !was_triaged {
            continue;
        }
        let id = add_folder(&mut store, folder, record)?;
        let read = |name: &str| fs::read_to_string(folder.join(name)).ok();
        let reported = read(names::REDUCED).and_then(|text| script(&store, &text));
        let core =
            lesson.and_then(|lesson| script(&store, lesson.core.as_ref()?)).or(reported.clone());
        let found = store.entries()[id].found.script.0.clone();
        let is_confirmed = record.state == DefectState::Confirmed;
        if record.state == DefectState::Refuted {
            store.note(id, Fact::Dismissed(Dismissal::Unfit(record.reason.clone())));
        } else if core.is_some() || is_confirmed {
            let unfinished = core.is_none() || lesson.is_some_and(|lesson| lesson.unfinished);
            let widened =
                reported.clone().or_else(|| script(&store, lesson?.widened.as_ref()?)).map(Stored);
            let core = core.unwrap_or_else(|| found.clone());
            let reduced = Reduced { unfinished, widened, ..Reduced::imported(core) };
            store.note(id, Fact::Reduced(Box::new(reduced)));
            if let Some(lesson) = lesson {
                let learned = lesson.pattern.clone().map(|text| LearnedPattern {
                    text,
                    slow: lesson.slow,
                    tried: lesson.tried,
                });
                store.note(id, Fact::Generalised(learned));
            }
        }
        if is_confirmed {
            if folder.join(PROGRAM).is_file() {
                note::once(&format!(
                    "{} grows with size, but its template was in the lost store: it is now \
                     examined as a script of one size",
                    folder.display()
                ));
            }
            let report = read(REPORT).unwrap_or_default();
            store.note(id, judged(reported.unwrap_or(found), None, &report));
            store.note(id, Fact::Numbered(record.number));
        }
        if let Some((ran, runs)) =
            read_confirmation(folder)?.and_then(|(text, runs)| Some((script(&store, &text)?, runs)))
        {
            store.note(id, Fact::Ran(Box::new((Stored(ran), runs))));
        }
    }
    if !lessons.is_empty() {
        let spent = Spent {
            solver_seconds: lessons.iter().map(|lesson| lesson.solver_seconds).sum(),
            ..Spent::default()
        };
        store.append(Event::Spent(Expense { purpose: Purpose::Reductions, spent }));
    }
    from_list(&mut store, &root.join(names::TRIAGE));
    store.group();
    Ok(store)
}

/// The script whose confirmation a candidate's folder has begun, and its runs up to a torn line.
fn read_confirmation(folder: &Path) -> Result<Option<(String, Vec<RunRow>)>, RecordError> {
    let (script, runs) = (folder.join(CONFIRMED), folder.join(CONFIRMATION));
    if !script.exists() || !runs.exists() {
        return Ok(None);
    }

    let script = fs::read_to_string(&script).map_err(RecordError::read(&script))?;
    let runs = fs::read_to_string(&runs).map_err(RecordError::read(&runs))?;
    Ok(Some((script, runs.lines().map_while(|line| serde_json::from_str(line).ok()).collect())))
}

/// Takes in what the triage in `folder` says of our candidates, if it had our solvers and limits.
/// What cannot be read is examined again.
fn from_list(store: &mut Store, folder: &Path) {
    let Ok(Some(list)) = read_json::<Value>(&folder.join(JSON)) else { return };
    // Format 1 has only the defects.
    let defects = list.as_array().or(list["defects"].as_array()).map_or(&[][..], Vec::as_slice);
    let ours = store.setting().conditions.clone();
    // A run's configuration may name a solver without its version.
    let is = |ours: &str, theirs: &str| {
        theirs == ours || theirs.strip_prefix(ours).is_some_and(|it| it.starts_with('@'))
    };
    let has_solvers = |json: &Value| {
        [("target", &ours.target), ("reference", &ours.reference)]
            .iter()
            .all(|(role, name)| json[role].as_str().is_some_and(|it| is(name, it)))
    };
    let is_ours = has_solvers(&list["conditions"])
        && list["conditions"]["limit_seconds"] == ours.limit_seconds;
    let keeps_numbers = store.last_number() == 0;
    for json in defects {
        let Ok(defect) = ListedDefect::deserialize(json) else { continue };
        let confirmed = Confirmed::deserialize(&json["confirmed"]).ok().filter(|it| {
            let limits = [it.settings.search_limit, it.settings.confirm_limit]
                .map(|limit| limit.as_secs_f64());
            has_solvers(&json["confirmed"])
                && limits == [ours.limit_seconds, ours.confirm_limit_seconds]
        });
        let Some(reported) =
            script(store, &defect.script).filter(|_| is_ours || confirmed.is_some())
        else {
            continue;
        };
        let members = defect.members.iter().enumerate();
        let ids: Vec<_> =
            members.map(|(place, it)| from_member(store, it, &reported, place == 0)).collect();
        let Some(&Some(id)) = ids.first() else { continue };
        if let Some(pattern) = defect.pattern {
            let learned =
                LearnedPattern { text: pattern.text, slow: pattern.slow, tried: pattern.tried };
            store.note(id, Fact::Generalised(Some(learned)));
        }
        let cluster = folder.join(CLUSTERS).join(format!("{:03}", defect.number));
        let report = fs::read_to_string(cluster.join(REPORT));
        let (Some(confirmed), Ok(report)) = (confirmed, report) else { continue };
        let verdict = Some(Verdict::Confirmed(Box::new(confirmed)));
        store.note(id, judged(reported, verdict, &report));
        if keeps_numbers {
            store.note(id, Fact::Numbered(defect.number as u32));
        }
        if let Some(explained) =
            Explained::deserialize(json).ok().filter(|it| !it.variants.is_empty())
        {
            store.note(id, Fact::Explained(Box::new(explained)));
        }
    }
}

/// Notes the form that a member had, and returns our candidate that it is.
fn from_member(
    store: &mut Store,
    member: &Member,
    reported: &Script,
    is_first: bool,
) -> Option<usize> {
    let dialect = store.setting().dialect;
    let id = store.entries().iter().position(|it| {
        it.found.name == member.name
            && it.dismissed.is_none()
            && Size::of(&it.found.script.0, dialect) == member.found
    })?;
    let reduced = member.text.as_ref().and_then(|text| script(store, text));
    let fact = match reduced.or_else(|| is_first.then(|| reported.clone())) {
        Some(script) => Fact::Reduced(Box::new(Reduced {
            unfinished: member.unfinished,
            ..Reduced::imported(script)
        })),
        None => Fact::Narrowed(Box::new(Form {
            script: store.entries()[id].found.script.clone(),
            signature: Some(Signature::of(reported)),
        })),
    };
    store.note(id, fact);
    Some(id)
}

fn judged(script: Script, verdict: Option<Verdict>, report: &str) -> Fact {
    let report = evidence_in(report);
    Fact::Judged(Box::new(Judgement { script: Stored(script), verdict, report, comparison: None }))
}

/// A report up to the end of its evidence, whose last section is on the seeds.
fn evidence_in(report: &str) -> Evidence {
    let seeds = report.find("\n## Random seeds").map_or(report.len(), |start| start + 1);
    let ends = ["\n## ", "\nProbably the same as "].map(|mark| report[seeds..].find(mark));
    let end = ends.into_iter().flatten().min().map_or(report.len(), |end| seeds + end);
    Evidence::Markdown(report[..end].to_owned())
}
