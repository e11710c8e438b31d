//! What a reduction keeps beside its property: the answer of `--good`, and a slow script's cause.

use anyhow::ensure;

use super::Workshop;
use crate::defects::explain::{KeptCause, Sampler};
use crate::defects::oracle::judge::Judge;
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::oracle::references::as_read;
use crate::defects::reduce::property::{Condition, Rigour, Slow};
use msf_solvers::solver::provision::{Cache, installed_between, known_profiles};
use msf_support::duration::format_duration;
use msf_support::stderr::say;

/// The limit of `--good` by default, as a multiple of the target's.
const LIMITS: u32 = 10;

impl Workshop<'_> {
    pub(super) fn keep_good<'a>(&'a self, good: &'a dyn Prover) -> anyhow::Result<Condition<'a>> {
        let limit = self.args.good_limit.unwrap_or(self.args.limit() * LIMITS);
        let judge = Judge::new(self.interrupt).with_meter(self.meter, good);

        let run = judge.run(good, self.script, limit)?;
        ensure!(
            run.is_solved(),
            "{} is not a good version: {} within {}; choose another --good, or a longer --good-limit",
            good.name(),
            run.timed.answer,
            format_duration(limit)
        );
        Ok(Condition::of_answer(good, &run, judge))
    }

    pub(super) fn find_releases(
        &self,
        reference: &InstalledProver,
        target: &InstalledProver,
    ) -> anyhow::Result<Vec<InstalledProver>> {
        let cache = Cache::locate()?;
        let profiles = known_profiles(self.args.profiles.as_deref(), &cache)?;

        let between = installed_between(reference.solver(), target.solver(), &profiles, &cache);
        Ok(between.into_iter().map(InstalledProver::new).collect())
    }

    /// The conditions that tell the input's cause from others. There are none if it is not slow.
    pub(super) fn keep_cause<'a>(
        &'a self,
        slow: &'a Slow<'a>,
        target: &'a InstalledProver,
        releases: &'a [InstalledProver],
    ) -> anyhow::Result<Vec<Condition<'a>>> {
        let Workshop { script, meter, interrupt, .. } = *self;

        // Only the target decides, because one late run of the reference must not cost the cause.
        let runs_out = |rigour, limit| {
            let run = slow.judge_for(rigour, interrupt).run(target, script, limit);
            run.map(|it| it.has_run_out())
        };
        // A look may be starved, or answered only in a fork server.
        if !runs_out(Rigour::Look, slow.look())? && !runs_out(Rigour::Input, slow.settings.limit)? {
            return Ok(Vec::new());
        }

        let ask_reference = || slow.ask_reference(script, false, interrupt);
        let reference = slow.has_reference().then(ask_reference).transpose()?;
        let judge = slow.judge_for(Rigour::Whole, interrupt);
        let releases: Vec<&dyn Prover> = releases.iter().map(|it| it as &dyn Prover).collect();
        let sampler = Sampler::default();

        let mut cause = KeptCause::new(reference, self.args.limit(), judge);
        cause.keep_cure(script, target, None)?;
        cause.keep_release(script, &releases)?;
        cause.keep_place(script, move |script, limit| {
            let text = as_read(script, target).text;
            let sampled = sampler.sample(target.solver(), &text, limit, meter, interrupt)?;
            Ok(sampled.stacks.unwrap_or_default())
        })?;

        if !cause.clauses.is_empty() {
            say!("{}: keeping its cause: {}", self.args.file.display(), cause.clauses.join("; "));
        }
        Ok(cause.conditions)
    }
}
