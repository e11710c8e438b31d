//! The settings under which a slow script is reduced to its core, and the pattern of that core.

use std::cell::OnceCell;
use std::time::Duration;

use super::Analysis;
use crate::defects::known::{Lesson, Trial, learn};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::prover::Prover;
use crate::defects::reduce::Plan;
use crate::defects::reduce::property::{Meter, Rigour, Slow, SlowSettings};
use crate::defects::reduce::strategy::{Freedom, Strategy};
use crate::defects::store::signature::{Pairing, Signature};
use crate::defects::store::{Entry, Fact};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::random::rng_for;

/// Random seeds of the target that are tried of a core: where it is not slow on all, a script is
/// slow if it is on any.
const SEEDS: u32 = 3;
/// Looks begin with the limit divided by this: nearly all scripts that use up so much use up all of
/// it, and the result of a reduction is made sure of under the whole.
const LOOK_SHARE: u32 = 8;

/// The solvers and limits of a reduction.
#[derive(Clone, Copy)]
pub(crate) struct Cores<'a> {
    /// The solver that is slow.
    pub target: &'a dyn Prover,
    /// The one that is quick.
    pub reference: &'a dyn Prover,
    /// CPU time in which the target must fail to answer.
    pub limit: Duration,
    /// Whether the reference can check its own models.
    pub check_models: bool,
    /// What both accept.
    pub fragment: &'a Fragment,
    /// The dialect in which sizes are measured.
    pub dialect: Dialect,
    /// Candidates of a reduction that are looked at at once.
    pub pool: &'a rayon::ThreadPool,
    /// What is spent.
    pub meter: &'a Meter,
    /// Whether there is no more time.
    pub is_over: &'a (dyn Fn() -> bool + Sync),
    /// Set when nothing must go on.
    pub interrupt: &'a Interrupt,
}

impl<'a> Cores<'a> {
    /// The property that the target is slow and the reference is quick.
    pub(crate) fn slow(&self) -> Slow<'a> {
        let mut settings = SlowSettings::new(self.limit);
        settings.check_models = self.check_models;
        settings.look_share = LOOK_SHARE;
        Slow::new(self.target, self.reference, settings, self.meter)
    }

    pub(crate) fn plan(&self) -> Plan<'_> {
        Plan {
            strategy: Strategy::default(),
            freedom: Freedom { keep_logic: self.target.needs_logic(), ..Freedom::default() },
            dialect: self.dialect,
            seed: 0,
            most_tests: u64::MAX,
            trusting: true,
            enough: self.is_over,
            pool: self.pool,
        }
    }

    /// The pattern of a core, which gets this name; `None` if none is slow on half of the fresh
    /// scripts with it. If it is only to explain `others`, it must occur in one of them.
    pub(crate) fn learned_by(
        &self,
        slow: &Slow<'_>,
        core: &Script,
        name: &str,
        others: Option<&[&Script]>,
    ) -> Result<Option<Trial>, OracleError> {
        let look = slow.look();
        let ask = |script: &Script, seed: Option<u32>| -> Result<bool, OracleError> {
            if (self.is_over)() {
                return Err(OracleError::Interrupted);
            }
            let form = seed.map_or(Form::ORIGINAL, Form::with_seed);
            let judge = slow.judge_for(Rigour::Look, self.interrupt);
            Ok(judge.run_form(slow.target, script, form, look)?.has_run_out())
        };
        // The seeds are run only once their result is needed.
        let stable = OnceCell::new();
        let is_stable = || -> Result<bool, OracleError> {
            if let Some(&stable) = stable.get() {
                return Ok(stable);
            }
            let slow = (0..SEEDS).try_fold(true, |slow, seed| {
                Ok::<_, OracleError>(slow && ask(core, Some(seed))?)
            })?;
            Ok(*stable.get_or_init(|| slow))
        };
        let mut is_slow = |script: &Script| -> Result<bool, OracleError> {
            if ask(script, None)? {
                return Ok(true);
            }
            let mut seeds = if is_stable()? { 0..0 } else { 0..SEEDS };
            seeds.try_fold(false, |slow, seed| Ok(slow || ask(script, Some(seed))?))
        };
        let mut rng = rng_for(0, canonical_hash(core) as u32, 0);
        let Lesson { pattern, refused } =
            learn(core, name, (self.fragment, others), &mut rng, &mut is_slow)?;
        for Trial { pattern, slow, tried } in &refused {
            tracing::info!(%pattern, slow, tried, "too general");
        }
        Ok(pattern)
    }
}

impl Analysis<'_> {
    /// Learns the pattern of a reduced script. There is no fact if the step's time ran out.
    pub(in crate::defects::store) fn learn_pattern(
        &self,
        entry: &Entry,
    ) -> Result<Option<Fact>, OracleError> {
        // Patterns are tested by the time of fresh scripts without quantifiers and commands.
        let is_untestable = |it: &Signature| {
            !it.needs.is_empty() || (it.pairing != Pairing::Solvers && it.theory.names_cause())
        };
        if !self.symptom.is_of_time() || entry.signature().is_some_and(is_untestable) {
            return Ok(Some(Fact::Generalised(None)));
        }

        let is_over = || self.work.is_over() || self.has_spent_enough();
        let slow = self.quick_property()?;
        let name = entry.found.pattern_name();
        match self.cores(&is_over).learned_by(&slow, entry.script(), &name, None) {
            Err(OracleError::Interrupted) if !self.work.interrupt.is_set() => Ok(None),
            trial => Ok(Some(Fact::Generalised(trial?.map(Into::into)))),
        }
    }
}
