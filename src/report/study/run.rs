//! One recorded run, finished or not.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::evaluations::{Evaluations, MOST_SAMPLED, Sums, is_sampled};
use super::triaged::Triaged;
use crate::defects::hunt::outcome::{Defect, Outcome, names as hunt_names};
use crate::defects::reports::CauseReport;
use crate::defects::results::has_store;
use crate::defects::store::views::{CLUSTERS, causes_in};
use crate::experiments::{Census, Discovery, shown_name};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::format::{
    BlocksRow, DefectState, Environment, EvaluationRow, FrontRow, GenerationRow, ResultRow, Summary,
};
use crate::fuzzing::record::{
    RecordedDefect, count_build_lines, read_defects, read_environment, read_members, read_summary,
};
use crate::migrations::read_config;
use crate::report::error::ReportError;
use crate::report::series::shares::{Shares, shares};
use msf_solvers::evaluate::runtime::{is_solved_as_recorded, ran_out_as_recorded};
use msf_solvers::solver::answer::Answer;
use msf_support::order::Order;
use msf_support::storage::{RecordError, names, read_json, read_rows, version};

/// A run as it is recorded so far.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    /// Its directory, as the user names it.
    pub root: PathBuf,
    /// What it is called in the report: `ARM/NNN`, or its directory's name.
    pub label: String,
    /// All that decided it.
    pub config: RunConfig,
    /// The text of its `config.toml`.
    pub config_text: String,
    /// Versions, machine, command; a run that was killed early may have none.
    pub environment: Option<Environment>,
    /// What it came to when it stopped; none while it goes on.
    pub summary: Option<Summary>,
    /// The evaluations, in the order in which they ended. Of more than 100,000: a sample, the
    /// members and the suspicions.
    pub evaluations: Vec<EvaluationRow>,
    /// All generations.
    pub generations: Vec<GenerationRow>,
    /// The Pareto front of the final population; empty while the run is not finished.
    pub front: Vec<FrontRow>,
    /// The population's scripts (the last recorded one while the run is not finished), by
    /// number.
    pub members: Vec<u32>,
    /// Members of the final population, run again at a higher limit; empty if nobody did.
    pub result_set: Vec<ResultRow>,
    /// All suspicions of performance defects, with all that is recorded of them.
    pub defects: Vec<RecordedDefect>,
    /// Wrong answers, wrong models and crashes that its hunt found; none if it has not hunted.
    pub findings: Option<Vec<Defect>>,
    /// What its triage came to; none if it has not been triaged.
    pub triaged: Option<Triaged>,
    /// When it came upon its distinct defects, of an experiment's run whose triage is over.
    pub discovery: Option<Discovery>,
    /// When it confirmed its defects itself.
    pub confirmed: Option<Discovery>,
    by_id: BTreeMap<u32, usize>,
    /// The lines of its instrumented build, if it has one.
    pub(super) build_lines: Option<usize>,
    /// Its label as the page shows it, in which the paper's search is `paper`.
    pub(in crate::report) name: String,
    /// Over all evaluations.
    pub(in crate::report) sums: Sums,
    /// One generation of so many is in the sample; 1 if all are.
    pub(in crate::report) stride: u32,
    /// The work ratio and the number of counters of each member; 0 for what was not measured.
    pub(in crate::report) work: BTreeMap<u32, [f64; 2]>,
    /// What it had reached of the target's code after each generation; empty without block
    /// coverage.
    pub(in crate::report) blocks: Vec<BlocksRow>,
    /// Empty without a census.
    pub(in crate::report) shares: Shares,
    /// Whether its defects are those of its triage and not of `defects/`: in experiments, and in
    /// formats 1 and 2.
    pub(in crate::report) counts_by_triage: bool,
    /// The folder in which its triage or census has a folder for each defect.
    pub(in crate::report) clusters: PathBuf,
    /// By the number of the defect.
    pub(in crate::report) causes: std::collections::BTreeMap<usize, CauseReport>,
}

impl Run {
    pub(in crate::report) fn variant(&self) -> &str {
        self.config.variant.label()
    }

    /// Reads a run directory. Another process may still work in it.
    pub(crate) fn read(root: &Path, label: String) -> Result<Self, ReportError> {
        Run::read_sample(root, label, MOST_SAMPLED)
    }

    /// The same with a sample of at `most` so many evaluations. With 0, it reads none.
    pub(super) fn read_sample(
        root: &Path,
        label: String,
        most: usize,
    ) -> Result<Self, ReportError> {
        version::check(root)?;
        let config_path = root.join(names::CONFIG);
        let config = read_config(root)?;
        let config_text =
            std::fs::read_to_string(&config_path).map_err(RecordError::read(&config_path))?;
        let environment =
            root.join(names::ENVIRONMENT).is_file().then(|| read_environment(root)).transpose()?;
        let (summary, defects) = (read_summary(root)?, read_defects(root)?);
        // Which of the two populations counts is known only when the rows are counted.
        let (of_the_end, of_checkpoint) = (read_members(root, true), read_members(root, false));
        let members = [&of_the_end, &of_checkpoint].into_iter().flatten().flatten().copied();
        let wanted = members.chain(defects.iter().map(|defect| defect.record.id)).collect();
        let Evaluations { sums, stride, rows: evaluations } =
            Evaluations::read(&root.join(names::EVALUATIONS), &wanted, most)?;
        let by_id = evaluations.iter().enumerate().map(|(index, row)| (row.id, index)).collect();
        // A run that goes on keeps the results of its last stop until it ends; they are not those
        // of its evaluations.
        let summary = summary.filter(|summary| summary.evaluations == sums.count as u64);
        let is_over = summary.is_some();
        let triage = root.join(if root.join(names::TRIAGE).is_dir() {
            names::TRIAGE
        } else {
            names::CENSUS_STORE
        });
        let triaged = Triaged::read(&triage)?;
        let has_defects = defects.iter().any(|it| it.record.state == DefectState::Confirmed);
        let counts_by_triage = triaged.is_some() && !(has_defects && has_store(root));
        let work = if config.compares_work() && most > 0 {
            work_in(root, |id| wanted.contains(&id))?
        } else {
            BTreeMap::new()
        };
        let name = match label.split_once('/') {
            Some((arm, repeat)) => {
                format!("{}/{repeat}", shown_name(arm, Some(config.variant)))
            }
            None => label.clone(),
        };
        Ok(Run {
            name,
            work,
            shares: match Census::read(root)? {
                Some(census) => shares(&read_rows(&root.join(names::POPULATIONS))?, &census.causes),
                None => Shares::new(),
            },
            blocks: read_rows(&root.join(names::BLOCKS))?,
            counts_by_triage,
            causes: causes_in(&if counts_by_triage {
                triage.join(CLUSTERS)
            } else {
                root.join(names::DEFECTS)
            }),
            clusters: triage.join(CLUSTERS),
            root: root.to_owned(),
            label,
            config_text,
            environment,
            summary,
            by_id,
            build_lines: count_build_lines(root),
            sums,
            stride,
            config,
            evaluations,
            generations: read_rows(&root.join(names::GENERATIONS))?,
            front: if is_over { read_rows(&root.join(names::FRONT))? } else { Vec::new() },
            members: if is_over { of_the_end } else { of_checkpoint }?,
            result_set: result_set(root)?,
            defects,
            findings: read_json::<Outcome>(&root.join(names::HUNT).join(hunt_names::HUNT))?
                .map(|it| it.defects),
            triaged,
            confirmed: Discovery::of_run(root)?,
            discovery: root
                .join(names::TRIAGED)
                .is_file()
                .then(|| Discovery::read(root))
                .transpose()?,
        })
    }

    pub(crate) fn evaluation(&self, id: u32) -> Option<&EvaluationRow> {
        self.by_id.get(&id).map(|index| &self.evaluations[*index])
    }

    /// The evaluations that stand for all: of a long run, those of every so many generations.
    pub(in crate::report) fn sample(&self) -> impl Iterator<Item = &EvaluationRow> {
        self.evaluations.iter().filter(|row| is_sampled(row, self.stride))
    }

    /// CPU seconds of a timing run; with screening, of its last step.
    pub(crate) fn limit_seconds(&self) -> f64 {
        self.config.screening_limits().map_or(self.config.limit, |limits| limits.last).as_secs_f64()
    }

    /// CPU seconds of all solver runs, those that confirmed too; not known while it goes on.
    pub(crate) fn all_solver_seconds(&self) -> f64 {
        let all = self.summary.as_ref().map_or(0.0, |summary| summary.solver_core_seconds);
        all.max(self.sums.solver_seconds)
    }

    /// Lines that any script covered so far; none without counts.
    pub(crate) fn total_lines(&self) -> Option<u64> {
        let last = self.generations.last().and_then(|row| row.total_lines);
        self.summary.as_ref().map_or(last, |summary| summary.total_lines).filter(|lines| *lines > 0)
    }

    /// A search with blocks has only its total of lines.
    pub(crate) fn has_lines_of_scripts(&self) -> bool {
        self.evaluations.iter().any(|row| row.lines_covered.is_some())
    }

    /// Whether it is over, by itself and not by an interrupt or a failure.
    pub(crate) fn is_finished(&self) -> bool {
        self.summary.as_ref().is_some_and(Summary::is_final)
    }

    /// Whether all members of its result set were measured at a higher limit.
    pub(crate) fn is_measured(&self) -> bool {
        let measured: std::collections::BTreeSet<u32> =
            self.result_set.iter().map(|row| row.id).collect();
        !measured.is_empty() && self.members.iter().all(|id| measured.contains(id))
    }

    /// The result set: at the limit of `result_set.csv` if all of it was measured, else at the
    /// search limit.
    pub(crate) fn results(&self) -> Vec<ResultRow> {
        if self.is_measured() {
            return self.result_set.clone();
        }
        self.members.iter().filter_map(|id| Some(self.result_of(self.evaluation(*id)?))).collect()
    }

    /// The times of the search as a measurement. A report shows no memory.
    pub(in crate::report) fn result_of(&self, row: &EvaluationRow) -> ResultRow {
        // Screening stops a run early by its limit of work, or where no reference answers.
        let is_stopped = self.config.screens && row.target_result == Answer::Timeout.name();
        let stopped_at = if is_stopped { row.target_seconds } else { f64::INFINITY };
        ResultRow {
            id: row.id,
            limit_seconds: self.limit_seconds().min(stopped_at),
            target_result: row.target_result.clone(),
            target_seconds: row.target_seconds,
            target_memory_bytes: 0,
            reference_result: row.reference_result.clone(),
            reference_seconds: row.reference_seconds,
            reference_memory_bytes: 0,
        }
    }

    /// The members of the result set on which the target ran out of time or memory.
    pub(in crate::report) fn timeouts(&self) -> usize {
        self.results().iter().filter(|member| member.target_ran_out()).count()
    }
}

/// The measured members by number: with several jobs, the file's order is a matter of chance.
fn result_set(root: &Path) -> Result<Vec<ResultRow>, ReportError> {
    let mut rows: Vec<ResultRow> = read_rows(&root.join(names::RESULT_SET))?;
    rows.order_by_key(|row| row.id);
    Ok(rows)
}

impl ResultRow {
    pub(crate) fn target_solved(&self) -> bool {
        is_solved_as_recorded(&self.target_result)
    }

    /// Whether the target ran out of time or memory.
    pub(crate) fn target_ran_out(&self) -> bool {
        ran_out_as_recorded(&self.target_result, self.target_seconds, self.limit_seconds)
    }

    pub(crate) fn reference_solved(&self) -> bool {
        is_solved_as_recorded(&self.reference_result)
    }
}

/// Whether two results contradict each other.
pub(crate) fn disagree(one: &str, other: &str) -> bool {
    is_solved_as_recorded(one) && is_solved_as_recorded(other) && one != other
}

fn work_in(
    root: &Path,
    is_wanted: impl Fn(u32) -> bool,
) -> Result<BTreeMap<u32, [f64; 2]>, ReportError> {
    #[derive(serde::Deserialize)]
    struct Row {
        id: u32,
        work_ratio: Option<f64>,
        counters: f64,
    }
    let table = root.join(names::EVALUATIONS);
    let rows =
        msf_support::storage::each_row::<Row>(&table)?.flatten().filter(|row| is_wanted(row.id));
    Ok(rows.map(|row| (row.id, [row.work_ratio.unwrap_or(0.0), row.counters])).collect())
}
