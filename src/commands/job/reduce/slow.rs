//! `--keep slow`: what is asked about the input before, and about the result after.

use std::time::Duration;

use anyhow::{bail, ensure};

use super::summary::Summary;
use super::{Goal, Reduced, Workshop};
use crate::commands::job::reference::ReferenceSearch;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::all_commands::stuck_query;
use crate::defects::oracle::candidate::REFERENCE_SHARE;
use crate::defects::oracle::judge::thresholds::{allow_for_noise, clearly_within};
use crate::defects::oracle::judge::{Judge, Symptom};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::Ended;
use crate::defects::reduce::property::{
    Keeping, Robustness, Slow, SlowSettings, not_quick, refusal,
};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::parallel;

/// How many times longer than the limit the target must be slow for the result to count as
/// confirmed.
const CONFIRM_FACTOR: u32 = 2;
/// The search for a reference takes at most the budget divided by this.
const SEARCH_SHARE: u32 = 4;
/// Looks begin with the limit divided by this.
const LOOK_SHARE: u32 = 20;
/// Runs of the target at the confirm limit.
pub(super) const CONFIRM_RUNS: u32 = 3;

impl Workshop<'_> {
    pub(super) fn keep_slow(&self) -> anyhow::Result<Reduced> {
        let args = self.args;
        let target = self.find(&args.target)?;
        let chosen = args.reference.clone().map_or_else(|| self.choose_reference(), Ok)?;
        let reference = self.find(&chosen)?;

        let judge = Judge::new(self.interrupt).with_log(self.log).with_meter(self.meter, &target);
        let stuck = stuck_query(self.script, &target, &reference, args.limit(), judge)?
            .inspect(|(query, _)| self.name_query(*query));
        let script = stuck.as_ref().map_or(self.script, |(_, script)| script);

        let reduced = Workshop { script, ..*self }.reduce_slow(&target, &reference)?;
        Ok(reduced.with_reference(chosen))
    }

    fn longest_reference(&self) -> Duration {
        self.args.reference_limit.unwrap_or(clearly_within(self.args.limit()))
    }

    fn choose_reference(&self) -> anyhow::Result<SolverSpec> {
        let search = ReferenceSearch {
            target: &self.args.target,
            limit: self.args.limit(),
            reference_limit: self.longest_reference(),
            budget: self.args.budget.map(|budget| budget / SEARCH_SHARE),
            profiles: self.args.profiles.as_deref(),
            interrupt: self.interrupt,
        };
        Ok(search.choose([self.script.clone()])?.0)
    }

    /// A solver in both roles stands for no reference.
    fn property<'a>(
        &'a self,
        target: &'a InstalledProver,
        reference: &'a InstalledProver,
        settings: SlowSettings,
    ) -> Slow<'a> {
        let slow = Slow::new(target, reference, settings, self.meter).with_log(self.log);
        if reference.name() == target.name() { slow.without_reference() } else { slow }
    }

    /// The settings that follow from the reference's run on the input.
    fn fit_settings(
        &self,
        target: &InstalledProver,
        reference: &InstalledProver,
    ) -> anyhow::Result<SlowSettings> {
        let args = self.args;
        let mut settings = SlowSettings {
            look_share: LOOK_SHARE,
            reference_limit: self.longest_reference(),
            ..SlowSettings::new(args.limit())
        };
        let slow = self.property(target, reference, settings.clone());
        if !slow.has_reference() {
            ensure!(!args.keep_status, "--keep-status needs a --reference that answers the script");
            return Ok(settings);
        }

        let answer = slow.ask_reference(self.script, false, self.interrupt)?;
        if let Some(refusal) = refusal(reference.name(), &answer.answer) {
            bail!("{refusal}{}", self.fault());
        }
        if !answer.answer.is_solved() {
            let why = not_quick(reference.name(), &answer, settings.reference_limit.as_secs_f64());
            bail!("{why}; choose another --reference or none, or a longer --reference-limit");
        }

        if args.reference_limit.is_none() {
            settings.reference_limit = self.quick_enough(answer.cpu_seconds);
        }
        settings.status = args.keep_status.then(|| answer.answer.clone());
        settings.check_models = !args.no_model_check && reference.checks_models();
        if settings.check_models && answer.answer == Answer::Sat {
            let slow = self.property(target, reference, settings.clone());
            self.check_model_of_input(&slow, reference)?;
        }
        Ok(settings)
    }

    fn reduce_slow(
        &self,
        target: &InstalledProver,
        reference: &InstalledProver,
    ) -> anyhow::Result<Reduced> {
        let args = self.args;
        let mut settings = self.fit_settings(target, reference)?;
        let first = self.property(target, reference, settings.clone());

        let seeds = args.seeds.filter(|_| target.reacts_to_seed());
        if seeds != args.seeds {
            tracing::warn!(
                "--seeds is ignored, because the search of {} hardly depends on its seed",
                target.name()
            );
        }
        let seeds_of_input = match seeds {
            Some(seeds) => Some(first.slow_seeds(self.script, seeds, None, self.interrupt)?),
            None => None,
        };
        settings.robustness = args.seeds.zip(seeds_of_input).map(|(seeds, of_input)| {
            let wanted = args.robust.unwrap_or(seeds.saturating_mul(3).div_ceil(4));
            if of_input < wanted {
                tracing::warn!(
                    "the input is slow on {of_input} of {seeds} seeds, so the reduction keeps \
                     that many instead of {wanted}"
                );
            }
            Robustness { seeds, at_least: wanted.min(of_input) }
        });
        let is_memory = args.keep == Goal::Memory;
        let symptom = if is_memory { Symptom::Memory } else { Symptom::NoAnswer };
        let property = self.property(target, reference, settings).showing(symptom);
        let dialect = args.dialect.unwrap_or(target.dialect());

        let releases;
        let cause = if is_memory || args.any_cause {
            Vec::new()
        } else {
            releases = self.find_releases(reference, target)?;
            self.keep_cause(&property, target, &releases)?
        };
        let Some(reduction) = self.reduce(&Keeping::new(&property, &cause), dialect)? else {
            bail!("{}{}", property.lack(self.script, self.interrupt)?, self.fault());
        };
        let status =
            property.settings.status.as_ref().map(|status| format!(" ({})", status.name()));
        let kept = if property.has_held() {
            let how = if is_memory { "takes 1 GB or more" } else { "slow" };
            let beside = if property.has_reference() {
                format!("{} quick{}", reference.name(), status.unwrap_or_default())
            } else {
                "without a reference".to_owned()
            };
            format!("{} {how}, {beside}", target.name())
        } else {
            "the whole input, because no script was verified before the stop".to_owned()
        };
        let mut summary = self.summary(kept, &reduction);
        if reduction.ended != Ended::Interrupted && !is_memory {
            summary.seeds = seeds;
            summary.slow_seeds_of_input = seeds_of_input;
            match self.judge_result(&property, &reduction.script, &mut summary) {
                // The reduction is done: it is not lost because nobody waits for what else there is
                // to know of it.
                Err(error) if matches!(error.downcast_ref(), Some(OracleError::Interrupted)) => {}
                other => other?,
            }
        }
        self.finish(&reduction, dialect, summary)
    }

    /// Finds out on how many seeds the result is slow, whether its model holds, and how often it is
    /// slow at the confirm limit.
    fn judge_result(
        &self,
        slow: &Slow<'_>,
        script: &Script,
        summary: &mut Summary,
    ) -> anyhow::Result<()> {
        self.console.status(&format!("{} bytes: confirming the result", summary.after.bytes));
        if let Some(seeds) = summary.seeds {
            summary.slow_seeds = Some(slow.slow_seeds(script, seeds, None, self.interrupt)?);
        }
        if slow.settings.check_models {
            summary.model_checked = match slow.ask_reference(script, true, self.interrupt)?.answer {
                Answer::Sat => Some(true),
                Answer::InvalidModel(_) => Some(false),
                _ => None,
            };
        }
        summary.confirmed_runs = self.confirmed_runs(slow, script)?;
        Ok(())
    }

    /// The reference's limit by default: a tenth of the limit; more if it needs more for the input,
    /// which may be large.
    fn quick_enough(&self, seconds: f64) -> Duration {
        let tenth = self.args.limit() / REFERENCE_SHARE;
        let needed = allow_for_noise(seconds);
        if needed <= tenth {
            return tenth;
        }
        tracing::info!(
            seconds,
            "the reference is not quick on the input, and may be as slow on the result"
        );
        needed.min(clearly_within(self.args.limit()))
    }

    /// Says if the reference's own check refutes its model of the input: then only a result whose
    /// model holds counts.
    fn check_model_of_input(
        &self,
        slow: &Slow<'_>,
        reference: &InstalledProver,
    ) -> anyhow::Result<()> {
        match slow.ask_reference(self.script, true, self.interrupt)?.answer {
            Answer::Sat => {}
            Answer::InvalidModel(_) => tracing::warn!(
                "{} answers sat with a model that its own check refutes: the input may be unsat. \
                 The input stays unreduced unless a smaller script has a valid model; \
                 --no-model-check accepts sat without this check",
                reference.name()
            ),
            other => {
                tracing::info!("{} cannot check its model of the input: {other}", reference.name());
            }
        }
        Ok(())
    }

    /// In how many of three runs the target is slow at the confirm limit; none are begun once one
    /// ends.
    fn confirmed_runs(&self, slow: &Slow<'_>, script: &Script) -> anyhow::Result<Option<u32>> {
        let limit = self.args.confirm_limit.unwrap_or(self.args.limit() * CONFIRM_FACTOR);
        if limit.is_zero() {
            return Ok(None);
        }

        let judge = Judge::new(self.interrupt).with_meter(self.meter, slow.target);
        let run = |_| judge.run(slow.target, script, limit);
        let runs = self.pool.install(|| parallel::try_map(0..CONFIRM_RUNS, run));
        Ok(Some(runs?.iter().filter(|run| run.has_run_out()).count() as u32))
    }
}
