//! The steps on a candidate that is slow by its size. They work on its template.

use std::cell::Cell;
use std::time::Duration;

use super::Session;
use crate::defects::explain::{Location, variants};
use crate::defects::growth::{Demand, Growing, Series, SolverTimer, recognise};
use crate::defects::oracle::candidate::Failing;
use crate::defects::oracle::judge::Source;
use crate::defects::oracle::judge::thresholds::clearly_within;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{
    ConfirmSettings, Confirmed, NotConfirmed, Reason, Verdict,
};
use crate::defects::oracle::profile::SeedProfile;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::verification::{Verification, Verified, Verifiers};
use crate::defects::oracle::{OracleError, ledger};
use crate::defects::reduce::property::Meter;
use crate::defects::reports::Evidence;
use crate::defects::store::analysis::SolverAccess;
use crate::defects::store::entry::Entry;
use crate::defects::store::event::{Dismissal, Explained, Fact, Form, Judgement, Origin, Reduced};
use crate::defects::store::examine::{Examine, Work};
use crate::defects::store::steps::Step;
use crate::defects::store::stored::Stored;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::runtime::ran_out;
use msf_solvers::solver::process::Interrupt;

type Result<T> = std::result::Result<T, OracleError>;

impl Session {
    fn timer<'a>(&'a self, meter: &'a Meter, interrupt: &'a Interrupt) -> SolverTimer<'a> {
        let target = self.target.solver();
        let solvers = [target, self.references.first().unwrap_or(target)];
        SolverTimer { solvers, sampled: target, sampler: &self.sampler, meter, interrupt }
    }

    pub(crate) fn timer_with_fork_servers<'a>(
        &'a self,
        meter: &'a Meter,
        interrupt: &'a Interrupt,
    ) -> SolverTimer<'a> {
        let target = self.target.screening(interrupt).solver();
        let solvers = [target, self.references.screening(interrupt).first().unwrap_or(target)];
        SolverTimer { solvers, ..self.timer(meter, interrupt) }
    }

    /// The limit at which the target fails on a candidate, if that is slow by its size.
    pub(crate) fn test_limit_of(&self, entry: &Entry) -> Option<Duration> {
        // A user's thresholds are the lower ones, so they hold for the defects of a search too.
        Some(entry.growing()?.test_limit(Demand(self.limits.thresholds(Source::User))))
    }

    /// The narrowed form of a new candidate, if its size makes it slow. A search's other scripts
    /// are small.
    pub(super) fn recognise_growth(&self, entry: &Entry, work: &Work<'_>) -> Result<Option<Fact>> {
        let found = &entry.found;
        let is_small =
            found.origin != Origin::Template && (found.bred_as.is_some() || found.place.is_some());
        if is_small || !entry.is_new() || !self.setting.conditions.has_reference() {
            return Ok(None);
        }

        let timer = self.timer(&work.meter, work.interrupt);
        let growing = recognise(&found.script.0, Demand(self.thresholds(work)), &timer)?;
        Ok(growing.map(|it| Fact::Narrowed(Box::new(Form::of_template(it)))))
    }

    pub(super) fn do_step_on_template(
        &self,
        step: Step,
        entry: &Entry,
        work: &mut Work<'_>,
    ) -> Result<()> {
        let Some(growing) = entry.growing() else { return Ok(()) };

        let fact = match step {
            Step::Reduce(_) => Some(self.reduce_template(growing, work)?),
            Step::Confirm => Some(Fact::Judged(self.confirm_or_enlarge(growing, entry, work)?)),
            // A doubtful repetition leaves the first confirmation standing.
            Step::Repeat => Some(self.confirm_growth(growing, self.limits.runs, work)?)
                .filter(|it| it.evidence().is_some())
                .map(Fact::Judged),
            Step::Locate => Some(Fact::Located(Box::new(self.locate_growth(growing, work)?))),
            Step::Generalise => Some(Fact::Generalised(None)),
            Step::Explain => self.explain_growth(growing, entry, work)?,
            Step::Attribute
            | Step::Check(_)
            | Step::Narrow
            | Step::TryEarlierBuild
            | Step::Hear(_) => None,
        };
        work.facts.extend(fact);
        Ok(())
    }

    fn explain_growth(
        &self,
        growing: &Growing,
        entry: &Entry,
        work: &Work<'_>,
    ) -> Result<Option<Fact>> {
        let Some((signature, confirmed)) = entry.signature().zip(entry.confirmation()) else {
            return Ok(None);
        };

        let trust = confirmed.verification.trust();
        let mut explained = match entry.explained.as_deref() {
            Some(earlier) => earlier.clone(),
            // Any option or release may change the time of a hard problem.
            None if growing.function.is_sat_search() => Explained::default(),
            None => {
                let limit = clearly_within(growing.test_limit(Demand(self.thresholds(work))));
                let script = growing.script();
                let judge = self.judge(work).without_log();
                let functions = entry.list_hot_functions();
                Explained {
                    variants: variants::run(&script, &self.target, limit, work.threads, judge)?,
                    limit_seconds: limit.as_secs_f64(),
                    ..self.analysis(work).explain_growth(growing, signature, &functions, trust)?
                }
            }
        };

        if self.lacks_other_versions(entry) {
            let matrix = self.run_other_versions(entry, work);
            explained.versions = Some(matrix).filter(|matrix| !matrix.rows.is_empty());
        }
        explained.agreeing = self.name_cured_target(&explained.cures);
        Ok(Some(Fact::Explained(Box::new(explained))))
    }

    fn reduce_template(&self, growing: &Growing, work: &Work<'_>) -> Result<Fact> {
        let timer = self.timer(&work.meter, work.interrupt);
        let was_stopped = Cell::new(false);
        let is_over = || {
            was_stopped.set(work.is_over());
            was_stopped.get()
        };

        let measured =
            growing.reduce_and_measure(Demand(self.thresholds(work)), &timer, &is_over)?;
        let mut growing = match measured {
            Ok(growing) => growing,
            Err(why) => return Ok(Fact::Dismissed(Dismissal::Unfit(why))),
        };

        // A stopped reduction may wait long for its next turn, so it gets a chain too.
        let unfinished = match growing.add_chain(&timer) {
            Err(OracleError::Interrupted) => true,
            ended => ended.map(|()| was_stopped.get())?,
        };
        if let Some(explainer) = &self.explainer {
            growing.add_places(explainer);
        }

        let form = match self.analysis(work).describe_template(growing.clone()) {
            Err(OracleError::Interrupted) => Form::of_template(growing),
            described => described?,
        };
        Ok(Fact::Reduced(Box::new(Reduced { form, unfinished, ..Reduced::default() })))
    }

    /// Load on the machine may have carried the last size past its limit. So if the target now
    /// answers that size, twice the size takes its place.
    fn confirm_or_enlarge(
        &self,
        growing: &Growing,
        entry: &Entry,
        work: &mut Work<'_>,
    ) -> Result<Box<Judgement>> {
        let first = self.confirm_growth(growing, 1, work)?;
        let Some(reduced) = &entry.reduced else { return Ok(first) };
        if !first.refusal().is_some_and(is_answered_alike) {
            return Ok(first);
        }

        let timer = self.timer(&work.meter, work.interrupt);
        let Some(larger) = growing.enlarge(Demand(self.thresholds(work)), &timer)? else {
            return Ok(first);
        };

        let second = self.confirm_growth(&larger, 1, work)?;
        let form = self.analysis(work).describe_template(larger)?;
        work.facts.push(Fact::Reduced(Box::new(Reduced { form, ..Reduced::clone(reduced) })));
        Ok(second)
    }

    /// Repeats the runs of the series' last size.
    fn confirm_growth(
        &self,
        growing: &Growing,
        runs: u32,
        work: &Work<'_>,
    ) -> Result<Box<Judgement>> {
        let script = growing.script();
        let example = growing.template.example();
        let verdict = self.run_last_size(&script, growing.series.as_ref(), runs, work)?;

        let mut report = Evidence::default();
        let mut comparison = None;
        if let Verdict::Confirmed(confirmed) = &verdict {
            report = self.evidence(&example, confirmed);
            if growing.series.is_some() && !growing.has_law() {
                comparison = self.compare(&script, confirmed, work)?;
            }
        }

        let script = Stored(example);
        Ok(Box::new(Judgement { script, verdict: Some(verdict), report, comparison }))
    }

    fn run_last_size(
        &self,
        script: &Script,
        series: Option<&Series>,
        count: u32,
        work: &Work<'_>,
    ) -> Result<Verdict> {
        let thresholds = self.thresholds(work);
        let run = |step, prover: &dyn Prover, limit| {
            let run = self.judge(work).without_log().run(prover, script, limit)?;
            Ok::<_, OracleError>(RunRow::of(step, prover, None, run))
        };
        let refuse = |reason, runs| {
            let refusal = NotConfirmed { reason, runs, contradictions: Vec::new() };
            Ok(Verdict::NotConfirmed(Box::new(refusal)))
        };

        let quick = thresholds.repeated_growth_reference_limit();
        let mut runs = vec![run(ledger::Step::Reference(0), self.reference(), quick)?];
        let answer = runs[0].timed.answer.clone();
        if !answer.is_solved() {
            return refuse(Reason::ReferenceNotQuick(answer), runs);
        }

        let limit = thresholds.growth_limit(runs[0].timed.cpu_seconds);
        for number in 0..count {
            let row = run(ledger::Step::Confirm(number), &self.target, limit)?;
            let ending = (!ran_out(&row.timed, limit)).then(|| row.timed.answer.clone());
            runs.push(row);
            if let Some(ending) = ending {
                return refuse(Reason::TargetEnds(ending), runs);
            }
        }

        let others = self.verifiers();
        let verifiers = Verifiers { reference: self.reference(), others: &others, limit: quick };
        let judge = self.judge(work).without_log();
        let verification = match verifiers.verify_run(script, &runs[0], judge)? {
            Verified::Yes(verification) => verification.without_values(),
            Verified::Contradicted(found) => {
                let contradictions = vec![*found];
                let refusal = NotConfirmed { reason: Reason::Contradicted, runs, contradictions };
                return Ok(Verdict::NotConfirmed(Box::new(refusal)));
            }
            Verified::Undecided if series.is_some_and(|it| it.has_target_said(answer.name())) => {
                Verification::AtSmallerSizes
            }
            Verified::Undecided => Verification::Unverified,
        };

        Ok(Verdict::Confirmed(Box::new(Confirmed {
            target: self.target.name().to_owned(),
            reference: self.reference().name().to_owned(),
            failing: Failing::Slow,
            answer,
            verification,
            profile: SeedProfile::of([], limit),
            settings: ConfirmSettings {
                runs: count,
                seeds: 0,
                ..ConfirmSettings::new(limit, limit)
            },
            runs,
            contradictions: Vec::new(),
        })))
    }

    fn locate_growth(&self, growing: &Growing, work: &Work<'_>) -> Result<Location> {
        let Work { meter, interrupt, .. } = work;
        let [target, reference] = self.timer(meter, interrupt).solvers;
        let limit = Duration::from_secs_f64(growing.long_sample_limit());

        let script = growing.script();
        let mut location =
            Location::of(&script, target, reference, &self.sampler, limit, meter, interrupt)?;
        location.growing = growing.looping_function().map(str::to_owned);
        Ok(location)
    }
}

/// Whether the target has given the reference's answer in time.
fn is_answered_alike(refusal: &NotConfirmed) -> bool {
    let Reason::TargetEnds(answer) = &refusal.reason else { return false };
    refusal.runs.first().is_some_and(|reference| reference.timed.answer == *answer)
}
