//! A row of `evaluations.csv`.

use serde::{Deserialize, Serialize};

use msf_solvers::evaluate::evaluation::Evaluated;

/// How the search ranked a script when it first saw it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct FirstRanking {
    /// Coverage score (Algorithm 2) in the generation of birth; none until it is known.
    pub coverage_score: Option<f64>,
    /// The front, 0 the best; none for an invalid script, and until the generation is over.
    pub rank: Option<usize>,
    /// Crowding in the front; none where nobody needed it.
    pub crowding: Option<f64>,
    /// Whether it came into the next population; none until the generation is over.
    pub survives: Option<bool>,
    /// What the search pays for the evaluation, CPU seconds.
    pub charged_seconds: Option<f64>,
}

/// One evaluation. Times are CPU seconds.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct EvaluationRow {
    pub id: u32,
    pub generation: u32,
    pub slot: u32,
    pub origin: String,
    pub operator: String,
    pub parents: String,
    pub target_result: String,
    pub target_seconds: f64,
    pub reference_result: String,
    pub reference_seconds: f64,
    pub t_score: f64,
    pub coverage_score: Option<f64>,
    pub lines_covered: Option<u64>,
    pub complexity: u64,
    pub bytes: u64,
    pub trace_lines: Option<u64>,
    pub rank: Option<usize>,
    pub crowding: Option<f64>,
    pub valid: bool,
    pub survives: Option<bool>,
    pub solver_seconds: f64,
    pub fingerprint: String,
    pub seed_file: String,
    pub charged_seconds: Option<f64>,
}

impl EvaluationRow {
    /// The row of an evaluation. `bytes` is the length of the script as the target reads it;
    /// `trace_lines` the length of its trace.
    pub(crate) fn new(
        evaluated: &Evaluated,
        bytes: u64,
        trace_lines: Option<u64>,
        ranking: FirstRanking,
    ) -> Self {
        let Evaluated { bred, observation, t_score, complexity, valid } = evaluated;
        let parents: Vec<String> = bred.parents.iter().map(ToString::to_string).collect();
        EvaluationRow {
            id: bred.id.0,
            generation: bred.generation,
            slot: bred.slot,
            origin: bred.origin.label().to_owned(),
            operator: bred.operator.clone(),
            parents: parents.join(" "),
            target_result: observation.target.answer.name().to_owned(),
            target_seconds: observation.target.cpu_seconds,
            reference_result: observation.reference.result().to_owned(),
            reference_seconds: observation.reference.cpu_seconds,
            t_score: *t_score,
            coverage_score: ranking.coverage_score,
            lines_covered: observation.coverage.as_ref().map(|counts| counts.len() as u64),
            complexity: *complexity,
            bytes,
            trace_lines,
            rank: ranking.rank,
            crowding: ranking.crowding,
            valid: *valid,
            survives: ranking.survives,
            solver_seconds: observation.solver_seconds,
            fingerprint: format!("{:032x}", bred.fingerprint),
            seed_file: match &bred.origin {
                msf_solvers::evaluate::evaluation::Origin::Seed(file) => file.clone(),
                _ => String::new(),
            },
            charged_seconds: ranking.charged_seconds,
        }
    }
}
