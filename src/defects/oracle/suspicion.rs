//! Suspicion of a wrong answer, from the runs that an evaluation makes anyway: who is wrong is for
//! a hunt to find out.

use std::collections::HashMap;
use std::fmt;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;
use msf_solvers::solver::answer::Answer;

/// Why a script is worth a hunt, the strongest reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Suspicion {
    /// A solver crashed.
    Crash,
    /// One says `sat`, the other `unsat`.
    Contradiction,
    /// Our evaluator or a solver's own check refutes its model.
    InvalidModel,
    WrongOptimum,
    /// The target says `sat`, and nobody has looked at its model.
    UnseenModel,
}

impl Suspicion {
    /// What these answers of target and reference to one script raise, the strongest suspicion.
    pub(crate) fn of(target: &Answer, reference: &Answer) -> Option<Suspicion> {
        let either = |is: fn(&Answer) -> bool| is(target) || is(reference);
        if either(|answer| matches!(answer, Answer::Crash(_))) {
            Some(Suspicion::Crash)
        } else if target.is_solved() && reference.is_solved() && target != reference {
            Some(Suspicion::Contradiction)
        } else if either(|answer| matches!(answer, Answer::InvalidModel(_))) {
            Some(Suspicion::InvalidModel)
        } else {
            (*target == Answer::Sat).then_some(Suspicion::UnseenModel)
        }
    }
}

impl fmt::Display for Suspicion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// A template at one size.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Grown {
    pub(crate) template: Template,
    pub(crate) size: u32,
}

impl Grown {
    pub(crate) fn script(&self) -> Script {
        self.template.script(self.size).unwrap_or_default()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Subject {
    Script(Script),
    Grown(Grown),
}

/// A crash or contradiction in runs that were made for their time.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Incident {
    pub(crate) subject: Subject,
    pub(crate) suspicion: Suspicion,
    /// The names of the target's answer and of the other one. A solver that was not asked has none.
    pub(crate) results: [String; 2],
}

/// Keeps the first incident among some runs. Later ones are mostly on relatives of its script.
#[derive(Debug, Default)]
pub(crate) struct Lookout {
    /// The target's answer and another solver's, by the digest of the script.
    answers: Mutex<HashMap<String, [Option<Answer>; 2]>>,
    incident: Mutex<Option<Incident>>,
}

impl Lookout {
    /// Notes an answer. Most need no digest, and nearly all no subject.
    pub(crate) fn note(
        &self,
        is_target: bool,
        answer: &Answer,
        digest: impl FnOnce() -> Option<String>,
        subject: impl FnOnce() -> Subject,
    ) {
        let is_telling = answer.is_solved() || (is_target && matches!(answer, Answer::Crash(_)));
        let Some(digest) = is_telling.then(digest).flatten() else { return };

        let mut all = self.answers.lock();
        let answers = all.entry(digest).or_default();
        answers[usize::from(!is_target)] = Some(answer.clone());

        let suspicion = match &*answers {
            [Some(Answer::Crash(_)), _] => Suspicion::Crash,
            [Some(target), Some(other)] if target != other => Suspicion::Contradiction,
            _ => return,
        };
        let results = answers.each_ref().map(|it| it.as_ref().map_or("", Answer::name).to_owned());
        let incident = || Incident { subject: subject(), suspicion, results };
        self.incident.lock().get_or_insert_with(incident);
    }

    /// Notes what a check of the target's results has shown.
    pub(crate) fn raise(&self, suspicion: Suspicion, script: &Script) {
        let subject = Subject::Script(script.compacted());
        let results = [Answer::Sat.name(), ""].map(str::to_owned);
        self.incident.lock().get_or_insert(Incident { subject, suspicion, results });
    }

    pub(crate) fn take_incident(&self) -> Option<Incident> {
        self.incident.lock().take()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_strongest_suspicion_is_raised() {
        let crash = || Answer::Crash("signal 11".into());
        assert_eq!(Suspicion::of(&crash(), &Answer::Sat), Some(Suspicion::Crash));
        assert_eq!(Suspicion::of(&Answer::Unsat, &crash()), Some(Suspicion::Crash));
        assert_eq!(Suspicion::of(&Answer::Sat, &Answer::Unsat), Some(Suspicion::Contradiction));
        let invalid = Answer::InvalidModel(String::new());
        assert_eq!(Suspicion::of(&Answer::Sat, &invalid), Some(Suspicion::InvalidModel));
        assert_eq!(Suspicion::of(&Answer::Sat, &Answer::Timeout), Some(Suspicion::UnseenModel));
    }

    #[test]
    fn a_lookout_sees_only_the_targets_crashes_and_contradictions_on_one_script() {
        let watch = |runs: &[(bool, Answer, &str)]| {
            let lookout = Lookout::default();
            for (is_target, answer, script) in runs {
                let digest = || Some((*script).to_owned());
                lookout.note(*is_target, answer, digest, || Subject::Script(Script::new()));
            }
            lookout.take_incident().map(|it| it.suspicion)
        };
        let crash = || Answer::Crash(String::new());

        assert_eq!(watch(&[(true, crash(), "a")]), Some(Suspicion::Crash));
        assert_eq!(watch(&[(false, crash(), "a"), (true, Answer::Sat, "a")]), None);
        assert_eq!(watch(&[(true, Answer::Sat, "a"), (false, Answer::Unsat, "b")]), None);
        assert_eq!(
            watch(&[(false, Answer::Unsat, "a"), (true, Answer::Sat, "a")]),
            Some(Suspicion::Contradiction)
        );
    }

    #[test]
    fn what_contradicts_nobody_raises_none() {
        assert_eq!(Suspicion::of(&Answer::Unsat, &Answer::Unsat), None);
        assert_eq!(Suspicion::of(&Answer::Timeout, &Answer::Sat), None);
        assert_eq!(Suspicion::of(&Answer::Rejected(String::new()), &Answer::Unsat), None);
    }
}
