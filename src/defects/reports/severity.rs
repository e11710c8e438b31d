//! How much a defect matters: the order in which a triage lists them.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use crate::defects::oracle::performance::Confirmed;
pub(crate) use crate::defects::oracle::profile::Stability as Class;
use msf_solvers::solver::answer::Answer;

/// What lists call a defect of the highest class on which the target times out.
pub(crate) const NO_ANSWER: &str = "no answer";

impl Class {
    /// `None` for a defect that is not confirmed.
    pub(crate) fn of_number(number: u8) -> Option<Self> {
        [Class::GivesUp, Class::SeedSensitive, Class::Stable]
            .into_iter()
            .find(|it| *it as u8 == number)
    }

    pub(crate) fn label(self) -> &'static str {
        match self {
            Class::GivesUp => "gives up",
            Class::SeedSensitive => "seed-sensitive",
            Class::Stable => "stable",
        }
    }
}

/// What decides a defect's place. Fields stand in the order of their weight.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Severity {
    /// 3: confirmed, slow on nearly every seed that was tried. 2: confirmed, but some seeds answer.
    /// 1: confirmed, and the target gives up (`unknown`). 0: not confirmed.
    pub class: u8,
    /// Of the other versions of the target that were asked, how many are slow too.
    pub other_versions: usize,
    /// The target's time over the reference's slowest run: how many times slower the target is, at
    /// least. 0 if not confirmed.
    pub ratio: f64,
    /// The complexity of the reduced form: a small one is worth more.
    pub complexity: u64,
    /// Scripts that are this defect.
    pub members: usize,
}

impl Severity {
    /// The severity of a defect with this evidence, if there is any.
    pub(crate) fn of(
        confirmed: Option<&Confirmed>,
        other_versions: usize,
        complexity: u64,
        members: usize,
    ) -> Severity {
        let (class, ratio) = confirmed
            .map_or((0, 0.0), |confirmed| (class_of(confirmed) as u8, ratio_of(confirmed)));
        Severity { class, other_versions, ratio, complexity, members }
    }

    /// The name of the class.
    pub(crate) fn label(&self) -> &'static str {
        Class::of_number(self.class).map_or("not confirmed", Class::label)
    }

    /// The word that lists use. In the highest class it says how the target fails.
    pub(crate) fn label_by(&self, confirmed: Option<&Confirmed>) -> &'static str {
        match confirmed.filter(|_| self.class == Class::Stable as u8) {
            Some(confirmed) => confirmed.symptom().name_class().unwrap_or(NO_ANSWER),
            None => self.label(),
        }
    }

    /// What is sorted by: smaller keys are worse defects. Ratios count by their power of ten: they
    /// are bounds.
    pub(crate) fn key(&self) -> impl Ord + use<> {
        let tens = if self.ratio > 0.0 { self.ratio.log10().floor() as i64 } else { i64::MIN };
        let Severity { class, other_versions, complexity, members, .. } = *self;
        (Reverse(class), Reverse(other_versions), Reverse(tens), complexity, Reverse(members))
    }
}

fn class_of(confirmed: &Confirmed) -> Class {
    if confirmed.symptom().ends_early() { Class::GivesUp } else { confirmed.profile.stability }
}

/// How many times slower the target is than the reference's slowest run, at least. Runs that take
/// less than a millisecond count as one: the clock does not tell them apart.
fn ratio_of(confirmed: &Confirmed) -> f64 {
    let limit = confirmed.settings.confirm_limit.as_secs_f64();
    let ended = confirmed.target_runs().filter(|run| run.answer != Answer::Timeout);
    let quickest = ended.map(|run| run.cpu_seconds).fold(limit, f64::min);
    quickest / confirmed.reference_seconds().max(0.001)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stable_defects_come_first_then_those_of_many_versions_then_the_small() {
        let severity = |class, other_versions, ratio, complexity| Severity {
            class,
            other_versions,
            ratio,
            complexity,
            members: 1,
        };
        let worst = severity(3, 2, 500.0, 11);
        let order = [
            worst.clone(),
            severity(3, 1, 5000.0, 5),
            severity(3, 1, 900.0, 5),
            severity(3, 1, 500.0, 9),
            severity(2, 5, 9000.0, 3),
            severity(0, 0, 0.0, 1),
        ];
        assert!(order.array_windows().all(|[one, next]| one.key() < next.key()));
        let more = Severity { members: 7, ..worst.clone() };
        assert!(more.key() < worst.key());
    }
}
