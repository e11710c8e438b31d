//! What a run's folder says of its script: `defect.json`, `runs.csv`, and the report of a
//! candidate.

use serde::{Deserialize, Serialize};

use crate::defects::oracle::ledger::RunRow;
use msf_solvers::evaluate::evaluation::Timed;
use msf_support::duration::round_seconds;
use msf_support::markdown::{fenced, plain};
use msf_support::spreadsheet::without_formulas;

/// Where a suspicion stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum DefectState {
    /// Found by the search, not yet confirmed.
    Candidate,
    /// Confirmed, with evidence.
    Confirmed,
    /// Confirmation failed.
    Refuted,
}

/// A suspicion of a performance defect.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct DefectRecord {
    pub number: u32,
    /// The script's number.
    pub id: u32,
    pub generation: u32,
    pub state: DefectState,
    /// In words: why it stands there.
    pub reason: String,
    /// The operators of the script with how often each occurs: candidates of one class are likely
    /// one defect.
    pub class: String,
    /// The target at the search limit.
    pub target_seconds: f64,
    /// The reference at the search limit.
    pub reference_seconds: f64,
    /// The solver under test.
    pub target: String,
    /// The solver that is quick.
    pub reference: String,
}

/// What the search measured of a candidate.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SearchResult {
    pub(crate) generation: u32,
    pub(crate) limit_seconds: f64,
    pub(crate) target: SearchRun,
    pub(crate) reference: SearchRun,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) imported: Option<Imported>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SearchRun {
    pub(crate) solver: String,
    pub(crate) answer: String,
    pub(crate) cpu_seconds: f64,
    pub(crate) wall_seconds: f64,
    pub(crate) peak_memory_bytes: u64,
}

impl SearchRun {
    pub(crate) fn of(solver: &str, timed: &Timed) -> Self {
        let Timed { cpu_seconds, wall_seconds, peak_memory_bytes, .. } = *timed;
        let (solver, answer) = (solver.to_owned(), timed.answer.name().to_owned());
        SearchRun { solver, answer, cpu_seconds, wall_seconds, peak_memory_bytes }
    }
}

/// What an imported folder said of its candidate. It is shown until the store knows better.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Imported {
    pub(crate) state: DefectState,
    pub(crate) reason: String,
    /// The rows of its confirmation in `runs.csv`.
    pub(crate) runs: Vec<[String; 10]>,
}

/// `report.md` of a candidate. `clues` is a sentence on where the target was stuck.
pub(crate) fn candidate_report(
    record: &DefectRecord,
    search: &SearchResult,
    clues: Option<&str>,
    script: &str,
) -> String {
    let DefectRecord { target, reference, id, generation, reason, .. } = record;
    format!(
        "# Candidate: {target} gives no answer in {limit} s of CPU time; {reference} says {answer} \
         in {seconds:.3} s\n\n\
         Found by the search (script {id}, generation {generation}), whose times are only \
         indicative. {clues}Not confirmed{why}.\n\n{script}",
        clues = clues.map_or_default(|it| format!("{it} ")),
        limit = round_seconds(search.limit_seconds),
        answer = search.reference.answer,
        seconds = search.reference.cpu_seconds,
        why = if reason.is_empty() { " yet".to_owned() } else { format!(": {}", plain(reason)) },
        script = fenced("smt2", script.trim_end()),
    )
}

/// `runs.csv`: the two runs of the search, then those of a confirmation.
pub(crate) fn runs_table(
    search: &SearchResult,
    confirmation: impl Iterator<Item = [String; 10]>,
) -> String {
    let row = |run: &SearchRun| {
        [
            "search".to_owned(),
            run.solver.clone(),
            String::new(),
            String::new(),
            String::new(),
            search.limit_seconds.to_string(),
            run.answer.clone(),
            run.cpu_seconds.to_string(),
            run.wall_seconds.to_string(),
            run.peak_memory_bytes.to_string(),
        ]
    };
    let first = [RunRow::COLUMNS.map(str::to_owned), row(&search.target), row(&search.reference)];

    let mut writer = csv::Writer::from_writer(Vec::new());
    for row in first.into_iter().chain(confirmation) {
        // Writing into memory cannot fail, and all rows have the same length.
        drop(writer.write_record(&row));
    }
    String::from_utf8_lossy(&without_formulas(&writer.into_inner().unwrap_or_default()))
        .into_owned()
}

/// `confirmation.jsonl`.
pub(crate) fn confirmation_lines(runs: &[RunRow]) -> String {
    runs.iter()
        .filter_map(|run| serde_json::to_string(run).ok())
        .fold(String::new(), |text, line| text + &line + "\n")
}
