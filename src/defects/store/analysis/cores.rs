//! The settings under which a slow script is reduced to its core, and the pattern of that core.

use std::cell::OnceCell;

use super::Analysis;
use crate::defects::known::{Lesson, Trial, learn};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::forms::Form;
use crate::defects::reduce::Plan;
use crate::defects::reduce::property::{Rigour, Slow, SlowSettings};
use crate::defects::reduce::strategy::{Freedom, Strategy};
use crate::defects::store::signature::{Pairing, Signature};
use crate::defects::store::{Entry, Fact};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::script::Script;
use msf_support::random::rng_for;

/// Random seeds of the target that are tried of a core: where it is not slow on all, a script is
/// slow if it is on any.
const SEEDS: u32 = 3;
/// Looks begin with the limit divided by this: nearly all scripts that use up so much use up all of
/// it, and the result of a reduction is made sure of under the whole.
const LOOK_SHARE: u32 = 8;

impl<'a> Analysis<'a> {
    /// The property that the target is slow and the reference is quick.
    pub(super) fn slow(&self) -> Slow<'a> {
        let reference = self.solvers.any_reference();
        let mut settings = SlowSettings::new(self.thresholds.limit);
        settings.check_models = reference.checks_models();
        settings.look_share = LOOK_SHARE;
        Slow::new(self.solvers.target(), reference, settings, &self.work.meter)
    }

    pub(super) fn plan<'b>(&'b self, is_over: &'b (dyn Fn() -> bool + Sync)) -> Plan<'b> {
        let keep_logic = self.solvers.target().needs_logic();
        Plan {
            strategy: Strategy::default(),
            freedom: Freedom { keep_logic, ..Freedom::default() },
            dialect: self.setting.dialect,
            seed: 0,
            most_tests: u64::MAX,
            trusting: true,
            enough: is_over,
            pool: self.work.threads,
        }
    }

    /// The pattern of a core, which gets this name; `None` if none is slow on half of the fresh
    /// scripts with it.
    fn find_pattern(
        &self,
        slow: &Slow<'_>,
        core: &Script,
        name: &str,
    ) -> Result<Option<Trial>, OracleError> {
        let look = slow.look();
        let ask = |script: &Script, seed: Option<u32>| -> Result<bool, OracleError> {
            if self.work.is_over() || self.has_spent_enough() {
                return Err(OracleError::Interrupted);
            }
            let form = seed.map_or(Form::ORIGINAL, Form::with_seed);
            let judge = slow.judge_for(Rigour::Look, self.work.interrupt);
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
        let Lesson { pattern, refused } = learn(core, name, self.fragment, &mut rng, &mut is_slow)?;
        for Trial { pattern, slow, tried } in &refused {
            tracing::info!(%pattern, slow, tried, "too general");
        }
        Ok(pattern)
    }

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

        let slow = self.quick_property()?;
        let name = entry.found.pattern_name();
        match self.find_pattern(&slow, entry.script(), &name) {
            Err(OracleError::Interrupted) if !self.work.interrupt.is_set() => Ok(None),
            trial => Ok(Some(Fact::Generalised(trial?.map(Into::into)))),
        }
    }
}
