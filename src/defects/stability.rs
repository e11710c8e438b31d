//! Whether a solver answers a script in all its [forms](super::oracle::forms), in some, or in none.

mod table;

use std::time::Duration;

use serde::Serialize;

use super::matrix::LeftOut;
use super::oracle::OracleError;
use super::oracle::caveats::has_open_answer;
use super::oracle::each_query::AnswerCheck;
use super::oracle::forms::{Change, Form};
use super::oracle::judge::Judge;
use super::oracle::judge::thresholds::clearly_within;
use super::oracle::judge::whole::run_whole;
use super::oracle::model::{has_option_of_meaning, lists_optima};
use super::oracle::optima::{Optimum, ask_for_optima, list_other_optima};
use super::oracle::prover::Prover;
use super::oracle::queries::to_query;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::parallel;

/// The result of `matrix --perturb`. The fields are the keys of its JSON.
#[derive(Debug, Serialize)]
pub(crate) struct Stabilities {
    pub(crate) limit_seconds: f64,
    pub(crate) rows: Vec<Stability>,
    pub(crate) left_out: Vec<LeftOut>,
    /// Whether the user stopped it before the last row.
    pub(crate) interrupted: bool,
}

/// One script on one solver.
#[derive(Debug, Serialize)]
pub(crate) struct Stability {
    #[serde(rename = "instance")]
    pub(crate) name: String,
    pub(crate) solver: String,
    pub(crate) verdict: Verdict,
    /// Which two forms have different results, or what is wrong with that of the script as it is.
    contradiction: Option<String>,
    /// Of a script with several queries, a run is answered if it decides as many as the best run
    /// does.
    queries: usize,
    /// The script as it is comes first.
    pub(crate) runs: Vec<Run>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Run {
    #[serde(flatten)]
    pub(crate) form: Form,
    #[serde(flatten)]
    pub(crate) answer: Answer,
    pub(crate) seconds: f64,
    /// `None` if the run says nothing: it was refused, killed or starved.
    pub(crate) answered: Option<bool>,
    decided_queries: usize,
    #[serde(skip)]
    answers: Vec<Answer>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    optima: Vec<Optimum>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verdict {
    /// An answer or an optimum depends on the form, or a check refutes a model or an optimum.
    Wrong,
    Stable,
    Unstable,
    /// Only time runs out, and no answer comes within half of the limit. Noise could explain that.
    NearTheLimit,
    AlwaysSlow,
    NeverAnswers,
    /// At most one run says anything.
    Unclear,
}

impl Stability {
    /// Runs the script as it is, and in `count` forms of each change.
    pub(crate) fn of(
        (name, script): (&str, &Script),
        prover: &dyn Prover,
        (count, limit): (u32, Duration),
        interrupt: &Interrupt,
    ) -> Result<Self, OracleError> {
        let mut asking = script.clone();
        ask_for_optima(&mut asking);

        let run = |form: Form| -> Result<Run, OracleError> {
            let run = run_whole(Judge::new(interrupt), prover, &asking, form, limit)?;
            let answers = run.answers();
            let decided_queries = answers.iter().filter(|it| it.is_solved()).count();
            let has_ended = run.is_solved() || matches!(run.timed.answer, Answer::Unknown(_));
            let answered = (!run.is_refused() && !run.says_nothing()).then_some(has_ended);

            let Timed { answer, cpu_seconds: seconds, .. } = run.timed;
            Ok(Run {
                form,
                answer,
                seconds,
                answered,
                decided_queries,
                answers,
                optima: run.optima,
            })
        };
        let mut runs = vec![run(Form::ORIGINAL)?];
        if !runs[0].answer.is_refusal() {
            runs.extend(parallel::try_map(Form::all(count, prover), run)?);
        }
        let most = runs.iter().map(|run| run.decided_queries).fold(1, usize::max);
        for run in &mut runs {
            run.answered = run.answered.map(|has_ended| has_ended && run.decided_queries == most);
        }

        let may_differ = has_open_answer(script)
            || has_option_of_meaning(script)
            || lists_optima(script, prover.name());
        let queries = script.queries().count();
        let contradiction = match find_contradiction(&runs, queries).filter(|_| !may_differ) {
            None => {
                let check = AnswerCheck { provers: &[], limit, interrupt };
                check.check_results(prover, script, &runs[0].answers)?.fault
            }
            found => found,
        };
        let verdict = if contradiction.is_some() { Verdict::Wrong } else { verdict(&runs, limit) };
        Ok(Stability {
            name: name.to_owned(),
            solver: prover.name().to_owned(),
            verdict,
            contradiction,
            queries,
            runs,
        })
    }

    /// The runs of a change that are answered, and those that count.
    fn count(&self, change: Change) -> (usize, usize) {
        let counted = || {
            self.runs
                .iter()
                .filter(move |run| run.form.change == change)
                .filter_map(|run| run.answered)
        };
        (counted().filter(|&it| it).count(), counted().count())
    }

    /// The best and the worst run. Runs without an answer are equally bad, and the first that keeps
    /// the names is the easiest to read.
    pub(crate) fn extremes(&self) -> Option<[&Run; 2]> {
        let counted = || self.runs.iter().filter(|run| run.answered.is_some());
        let order = |one: &&Run, other: &&Run| {
            other.answered.cmp(&one.answered).then(one.seconds.total_cmp(&other.seconds))
        };
        let failed = counted().filter(|run| run.answered == Some(false));
        let worst = failed
            .min_by_key(|run| run.form.change == Change::Renaming)
            .or_else(|| counted().max_by(order));
        Some([counted().min_by(order)?, worst?])
    }
}

/// The forms mean the same, so one of two that differ is wrong.
fn find_contradiction(runs: &[Run], queries: usize) -> Option<String> {
    let of_answers = |query: usize| {
        let saying = |answer| runs.iter().find(|run| run.answers.get(query) == Some(&answer));
        let (sat, unsat) = saying(Answer::Sat).zip(saying(Answer::Unsat))?;
        Some(format!(
            "the answer{} is sat with {}, but unsat with {}",
            to_query(query, queries),
            sat.form,
            unsat.form
        ))
    };
    let of_optima = |[one, other]: [&Run; 2]| {
        let [ours, theirs] = list_other_optima(&one.optima, &other.optima).next()?;
        Some(format!(
            "the optimum of {} is {} with {}, but {} with {}",
            ours.objective,
            ours.show_value(),
            one.form,
            theirs.show_value(),
            other.form
        ))
    };

    let mut pairs = runs.iter().flat_map(|one| runs.iter().map(move |other| [one, other]));
    (0..queries).find_map(of_answers).or_else(|| pairs.find_map(of_optima))
}

fn verdict(runs: &[Run], limit: Duration) -> Verdict {
    let those = |answered| -> Vec<&Run> {
        runs.iter().filter(|run| run.answered == Some(answered)).collect()
    };
    let (good, bad) = (those(true), those(false));
    let is_late = |run: &&Run| matches!(run.answer, Answer::Timeout | Answer::MemoryOut);
    let is_close = |run: &&Run| run.seconds > clearly_within(limit).as_secs_f64();
    match (good.is_empty(), bad.is_empty()) {
        (true, true) => Verdict::Unclear,
        (false, true) if good.len() == 1 => Verdict::Unclear,
        (false, true) => Verdict::Stable,
        (true, false) if bad.iter().all(is_late) => Verdict::AlwaysSlow,
        (true, false) => Verdict::NeverAnswers,
        (false, false) if bad.iter().all(is_late) && good.iter().all(is_close) => {
            Verdict::NearTheLimit
        }
        (false, false) => Verdict::Unstable,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_unstable_only_if_noise_cannot_explain_its_failures() {
        let of = |runs: &[(Answer, f64)]| {
            let run = |(answer, seconds): &(Answer, f64)| Run {
                form: Form::ORIGINAL,
                answered: Some(answer.is_solved()),
                answer: answer.clone(),
                seconds: *seconds,
                decided_queries: 0,
                answers: Vec::new(),
                optima: Vec::new(),
            };
            verdict(&runs.iter().map(run).collect::<Vec<_>>(), Duration::from_secs(10))
        };
        let (late, unknown) = ((Answer::Timeout, 10.0), (Answer::Unknown(String::new()), 1.0));
        assert_eq!(of(&[(Answer::Unsat, 1.0), (Answer::Unsat, 9.0)]), Verdict::Stable);
        assert_eq!(of(&[(Answer::Unsat, 1.0), late.clone()]), Verdict::Unstable);
        assert_eq!(of(&[(Answer::Unsat, 9.0), unknown.clone()]), Verdict::Unstable);
        assert_eq!(of(&[(Answer::Unsat, 9.0), late.clone()]), Verdict::NearTheLimit);
        assert_eq!(of(&[late.clone(), late.clone()]), Verdict::AlwaysSlow);
        assert_eq!(of(&[late, unknown]), Verdict::NeverAnswers);
    }
}
