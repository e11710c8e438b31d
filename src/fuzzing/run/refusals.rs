//! A run whose solvers refuse, or die of, nearly all that they are given measures nothing: it ends
//! and says so.

use std::fmt::Display;

use super::error::FuzzRunError;
use super::population::Known;
use super::running::FuzzRun;
use super::setup::Source;
use super::stopping::StopReason;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::evaluate::evaluation::{Observation, Timed};
use msf_solvers::solver::answer::Answer;

/// Fewer evaluations than these say nothing: a small generation may well hold nothing that a solver
/// takes.
const LEAST: usize = 8;
/// Runs of the reference that say something about it, where a generation has fewer.
const GATHERED: usize = 32;
/// More than this share is nearly all.
const NEARLY_ALL: f64 = 0.9;

/// Why a run gives nothing to compare.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Broken {
    Refused,
    /// It died of it: a finding, but not of this search.
    Crashed,
    Killed,
    /// This program itself failed.
    Failed,
}

impl Broken {
    /// All, the kind first that is told where kinds are equally frequent.
    const ALL: [Broken; 4] = [Broken::Failed, Broken::Crashed, Broken::Killed, Broken::Refused];

    fn of(observation: &Observation, run: &Timed) -> Option<Broken> {
        match &run.answer {
            _ if observation.is_internal_error() => Some(Broken::Failed),
            Answer::Crash(_) => Some(Broken::Crashed),
            Answer::Killed => Some(Broken::Killed),
            answer => answer.is_refusal().then_some(Broken::Refused),
        }
    }

    /// That of a run with this [`Answer::name`].
    fn named(answer: &str) -> Option<Broken> {
        match answer {
            "crash" => Some(Broken::Crashed),
            "killed" => Some(Broken::Killed),
            "error" | "unsupported" => Some(Broken::Refused),
            _ => None,
        }
    }
}

/// What is wrong with nearly all runs of a solver.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Trouble {
    /// What is wrong with most of them.
    most: Broken,
    /// How many they are.
    count: usize,
    /// What the solver said in the last of them.
    words: String,
}

impl Trouble {
    /// That of these runs, if nearly all are broken, however that is.
    fn of<'r>(runs: impl Iterator<Item = (&'r Observation, &'r Timed)>) -> Option<Trouble> {
        let runs = runs.map(|(observation, run)| (Broken::of(observation, run), &run.answer));
        Trouble::among(&runs.collect::<Vec<_>>())
    }

    /// The same of what is wrong with each run, and what the solver said in it.
    fn among(runs: &[(Option<Broken>, impl Display)]) -> Option<Trouble> {
        let count = |kind| runs.iter().filter(|(broken, _)| *broken == Some(kind)).count();
        let broken = runs.iter().filter(|(broken, _)| broken.is_some()).count();
        if runs.len() < LEAST || broken as f64 <= NEARLY_ALL * runs.len() as f64 {
            return None;
        }
        // The first of those that are equally frequent.
        let most = Broken::ALL.into_iter().rev().max_by_key(|&kind| count(kind))?;
        let (_, last) = runs.iter().rfind(|(broken, _)| *broken == Some(most))?;
        Some(Trouble { most, count: count(most), words: last.to_string() })
    }
}

impl FuzzRun<'_> {
    /// Looks at the evaluations of a generation; where nearly all runs of a solver are broken, the
    /// search is to end. A solver that refuses is asked whether it still works; one that crashes is
    /// left to the hunt after the search.
    ///
    /// # Errors
    /// [`EvaluateError::Unusable`] or [`EvaluateError::Refuses`], in the solver's own words,
    /// [`EvaluateError::Killed`], or [`EvaluateError::Fails`].
    pub(super) fn check_answers<'k>(
        &mut self,
        evaluated: impl Iterator<Item = &'k Known>,
    ) -> Result<Option<StopReason>, FuzzRunError> {
        // A record holds what was; it accuses nobody again.
        let Source::Solvers { .. } = self.setup.source else { return Ok(None) };
        if self.recorder.log().offspring(self.state.next_generation()).is_some() {
            // A run that is resumed has ended on this one before, and its solvers may be mended
            // since.
            return Ok(None);
        }
        let observations: Vec<_> = evaluated.map(|known| &known.evaluated.observation).collect();
        let (all, generation) = (observations.len(), self.state.next_generation());
        let targets = Trouble::of(observations.iter().map(|each| (*each, &each.target)));
        // Screening asks the reference about few scripts of a generation, so its runs are gathered
        // over several.
        let asked = observations.iter().filter(|each| !each.reference.is_skipped());
        self.asked_of_reference.extend(asked.map(|each| Observation {
            coverage: None,
            trace: None,
            ..(*each).clone()
        }));
        let is_enough =
            !self.setup.config.screens || self.asked_of_reference.len() >= all.min(GATHERED);
        let asked =
            if is_enough { std::mem::take(&mut self.asked_of_reference) } else { Vec::new() };
        let references = Trouble::of(asked.iter().map(|each| (each, &each.reference)));
        for (role, trouble, all) in
            [("target", targets, all), ("reference", references, asked.len())]
        {
            if let Some(trouble) = trouble {
                return self.stop_for(trouble, role, all, generation);
            }
        }
        Ok(None)
    }

    /// The same for a generation of templates, by the names of the target's first answers.
    pub(super) fn check_templates(&self) -> Result<Option<StopReason>, FuzzRunError> {
        let generation = self.templates.generation.saturating_sub(1);
        let runs = self.template_failures.iter().map(|it| it.as_deref().unwrap_or_default());

        let runs: Vec<_> = runs.map(|name| (Broken::named(name), name)).collect();
        Trouble::among(&runs)
            .map_or(Ok(None), |it| self.stop_for(it, "target", runs.len(), generation))
    }

    fn stop_for(
        &self,
        Trouble { most, count, words }: Trouble,
        role: &'static str,
        all: usize,
        generation: u32,
    ) -> Result<Option<StopReason>, FuzzRunError> {
        let Source::Solvers { evaluate, .. } = self.setup.source else { return Ok(None) };

        let error = match most {
            Broken::Failed => EvaluateError::Fails { failed: count, all, generation, words },
            Broken::Killed => EvaluateError::Killed { role, killed: count, all, generation },
            Broken::Crashed => {
                self.setup.monitor.note(&format!(
                    "the {role} crashes on {count} of {all} scripts of generation {generation}, so \
                     the search ends; of the last: {words}"
                ));
                return Ok(Some(StopReason::Crashes));
            }
            Broken::Refused => match evaluate.check_solvers(self.setup.interrupt) {
                Ok(()) => EvaluateError::Refuses { role, refused: count, all, generation, words },
                Err(EvaluateError::Interrupted) => return Ok(None),
                Err(error) => error,
            },
        };
        Err(error.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn observation(answer: Answer) -> Observation {
        let run = Timed::new(answer, 0.0);
        Observation::of_runs(run.clone(), run)
    }

    fn trouble(answers: &[(usize, Observation)]) -> Option<Trouble> {
        let all = answers.iter().flat_map(|(count, each)| std::iter::repeat_n(each, *count));
        Trouble::of(all.map(|each| (each, &each.target)))
    }

    fn refused() -> Observation {
        observation(Answer::Rejected("(error \"no\")".into()))
    }

    fn told(most: Broken, count: usize, words: &str) -> Trouble {
        Trouble { most, count, words: words.to_owned() }
    }

    #[test]
    fn nearly_all_is_more_than_nine_of_ten_of_enough() {
        let slow = || observation(Answer::Timeout);
        let expected = told(Broken::Refused, 39, "error ((error \"no\"))");
        assert_eq!(trouble(&[(39, refused()), (1, slow())]), Some(expected));
        assert_eq!(trouble(&[(36, refused()), (4, slow())]), None);
        assert_eq!(trouble(&[(40, slow())]), None, "slow solvers are what is looked for");
        assert_eq!(trouble(&[(7, refused())]), None);
    }

    #[test]
    fn crashes_kills_and_failures_of_ours_are_no_refusals() {
        let crash = || observation(Answer::Crash("signal 11".into()));
        let words = crash().target.answer.to_string();
        assert_eq!(
            trouble(&[(39, crash()), (1, refused())]),
            Some(told(Broken::Crashed, 39, &words))
        );
        assert_eq!(
            trouble(&[(20, refused()), (20, crash())]),
            Some(told(Broken::Crashed, 20, &words))
        );
        let killed = trouble(&[(40, observation(Answer::Killed))]).expect("trouble");
        assert_eq!((killed.most, killed.count), (Broken::Killed, 40));
        let failed =
            trouble(&[(30, Observation::of_internal_error("no such index")), (10, refused())])
                .expect("trouble");
        assert!(
            failed.most == Broken::Failed && failed.words.contains("no such index"),
            "{failed:?}"
        );
    }
}
