//! Where a finding comes from: the first release that has it, and an option that cures it.

use super::jury::Jury;
use super::outcome::Origin;
use super::shown::Shown;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::procedures::{Z3_HORN, other_procedures};
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::testimony::Testimony;
use crate::defects::oracle::theory::Theory;

/// What another release or configuration does on the script of a finding.
#[derive(PartialEq)]
enum Conduct {
    Right,
    WrongAlike,
    Unclear,
}

impl Jury<'_> {
    pub(super) fn find_origin(&self, shown: &Shown<'_>) -> Result<Origin, OracleError> {
        let mut origin = Origin::default();
        let Some((guilty, said)) = shown.guilty(self.check.provers) else { return Ok(origin) };

        let is_target = self.check.provers[0].name() == guilty.name();
        let mut bad = guilty.name();
        for release in self.releases.iter().rev().filter(|_| is_target) {
            match self.try_solver(*release, shown, said)? {
                Conduct::WrongAlike => bad = release.name(),
                Conduct::Unclear => {}
                Conduct::Right => {
                    origin.releases = Some([release.name(), bad].map(str::to_owned));
                    break;
                }
            }
        }

        let options = match shown.script().logic() {
            Some(logic) if logic.as_str() == "HORN" => Z3_HORN.to_vec(),
            _ => other_procedures(guilty.family(), Theory::of(shown.script())),
        };
        for option in options {
            if let Some(changed) = guilty.with_options(option)
                && self.try_solver(changed.as_ref(), shown, said)? == Conduct::Right
            {
                origin.cure = Some(option.to_owned());
                break;
            }
        }
        Ok(origin)
    }

    fn try_solver(
        &self,
        solver: &dyn Prover,
        shown: &Shown<'_>,
        wrong: &Testimony,
    ) -> Result<Conduct, OracleError> {
        let said = Testimony::of(solver, shown.script(), self.check.limit, self.check.interrupt)?;
        self.charge(said.seconds());

        if shown.finding().kind == FindingKind::WrongOptimum {
            return self.try_optima(solver, shown, &said);
        }

        let is_sound = |it: &Testimony| {
            it.timed.answer.is_solved() && !it.model_is_wrong() && it.crash().is_none()
        };
        let mut others = shown.testimonies().iter().filter(|it| it.symptom() != wrong.symptom());
        let has_same_answer = said.timed.answer.name() == wrong.timed.answer.name();
        Ok(if said.symptom() == wrong.symptom() && has_same_answer {
            Conduct::WrongAlike
        } else if is_sound(&said) && !others.any(|it| is_sound(it) && it.answers != said.answers) {
            Conduct::Right
        } else {
            Conduct::Unclear
        })
    }

    fn try_optima(
        &self,
        solver: &dyn Prover,
        shown: &Shown<'_>,
        said: &Testimony,
    ) -> Result<Conduct, OracleError> {
        let check = self.check.of_optima(solver);
        Ok(match self.pay(|seconds| check.find_wrong(shown.script(), said, seconds))? {
            Some(_) => Conduct::WrongAlike,
            None if said.optima.is_empty() => Conduct::Unclear,
            None => Conduct::Right,
        })
    }
}
