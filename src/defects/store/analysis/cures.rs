//! Finds options with which the target answers a script. Such a cure tells which part of the solver
//! is at fault.

use std::collections::VecDeque;

use super::diagnosis::Baseline;
use super::{Analysis, MOST_CHECKS, Result};
use crate::defects::cause::{Diagnosis, Robustness};
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::judge::thresholds::FEW_FORMS;
use crate::defects::oracle::procedures::{other_procedures, turn_off_passes};
use crate::defects::store::signature::Signature;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::settings::OptionChange;
use msf_support::order::Order;

impl Analysis<'_> {
    /// The changed default, or else the new switch, that cures a script.
    ///
    /// Two releases can differ in a hundred options, and mostly none helps. So all options of a
    /// kind are tried together, and halved only if they help or cannot be combined.
    pub(super) fn find_curing_change(
        &self,
        baseline: &Baseline<'_>,
    ) -> Result<Option<OptionChange>> {
        let mut changes: Vec<&OptionChange> =
            self.solvers.option_changes(self.work)?.iter().collect();
        changes.order_by_key(|change| change.kind);
        let mut sets: VecDeque<_> = changes.chunk_by(|one, other| one.kind == other.kind).collect();

        for _ in 0..MOST_CHECKS {
            let Some(set) = sets.pop_front() else { break };
            let arguments: Vec<&str> = set.iter().map(|it| it.argument.as_str()).collect();
            if let [change] = set {
                if self.is_cure(arguments[0], baseline)? {
                    return Ok(Some((*change).clone()));
                }
                continue;
            }

            let Some(target) = self.solvers.target().with_options(&arguments.join(" ")) else {
                break;
            };
            let answer = self.run(target.as_ref(), baseline.script, baseline.trial_limit)?.answer;
            if !matches!(answer, Answer::Timeout | Answer::Unknown(_)) {
                let (first, second) = set.split_at(set.len() / 2);
                sets.push_front(second);
                sets.push_front(first);
            }
        }
        Ok(None)
    }

    /// All cures for a report: the option that has changed, those that turn off a pass among the
    /// hot `functions`, and those that choose another procedure for the script's theory.
    pub(in crate::defects::store) fn find_cures(
        &self,
        script: &Script,
        signature: &Signature,
        functions: &[String],
        diagnosis: Option<&Diagnosis>,
    ) -> Result<Vec<String>> {
        // A changed option or a missing rewrite explains the defect, so it needs no further hint.
        if let Some(cure) = diagnosis.and_then(|it| it.cure.as_ref()) {
            return Ok(vec![cure.argument.clone()]);
        }
        if signature.rewrites.sufficient {
            return Ok(Vec::new());
        }

        let baseline = self.measure_baseline(script, self.solvers.any_reference())?;
        let Some(mut baseline) = baseline else { return Ok(Vec::new()) };
        baseline.trial_limit = baseline.trial_limit.max(self.thresholds.short_limit());
        let is_luck = match diagnosis {
            Some(diagnosis) => diagnosis.robustness == Robustness::Luck,
            None if signature.growing.as_ref().is_some_and(|it| it.has_law()) => false,
            None => self.measure_robustness(&baseline)? == Robustness::Luck,
        };
        if is_luck {
            return Ok(Vec::new());
        }

        let changed = if diagnosis.is_none() { self.find_curing_change(&baseline)? } else { None };
        let mut cures = Vec::from_iter(changed.map(|it| it.argument));
        let family = &self.setting.family;
        for option in
            turn_off_passes(family, functions).chain(other_procedures(family, signature.theory))
        {
            if !cures.iter().any(|it| it == option) && self.is_cure(option, &baseline)? {
                cures.push(option.to_owned());
            }
        }
        Ok(cures)
    }

    /// Whether the option makes the target give the reference's answer, on the script and on each
    /// form that the reference answers. An option that only acts like another seed fails on some.
    fn is_cure(&self, option: &str, baseline: &Baseline<'_>) -> Result<bool> {
        let Some(target) = self.solvers.target().with_options(option) else { return Ok(false) };
        let answers = |prover, form| -> Result<bool> {
            let run = self.judge().run_form(prover, baseline.script, form, baseline.trial_limit)?;
            Ok(run.timed.answer == baseline.run.answer)
        };
        if !answers(target.as_ref(), Form::ORIGINAL)? {
            return Ok(false);
        }

        for number in 1..=FEW_FORMS {
            let form = Form::testing_luck(number, target.as_ref());
            if !answers(target.as_ref(), form)? && answers(baseline.reference, form)? {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
