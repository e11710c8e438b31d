//! Another property, while further conditions hold. Without them a regression may be reduced to an
//! older defect, or to any other that is slow.

use std::ops::Deref;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;

use super::{Judgement, Property, Rigour};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::judge::thresholds::{SHORTEST_LIMIT, allow_for_noise};
use crate::defects::oracle::judge::{Judge, Run};
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

type Result<T> = std::result::Result<T, OracleError>;
type Test<'a> = Box<dyn Fn(&Script, Rigour) -> Result<bool> + Sync + 'a>;

pub(crate) struct Condition<'a> {
    test: Test<'a>,
    /// A costly condition is only tested at milestones, until it has failed one.
    is_always_tested: AtomicBool,
}

impl<'a> Condition<'a> {
    pub(crate) fn new(test: impl Fn(&Script, Rigour) -> Result<bool> + Sync + 'a) -> Self {
        Condition { test: Box::new(test), is_always_tested: false.into() }
    }

    /// The solver must answer within the limit of its run on the input.
    pub(crate) fn of_answer(
        prover: impl Deref<Target = dyn Prover + 'a> + Sync + 'a,
        on_input: &Run,
        judge: Judge<'a>,
    ) -> Self {
        let whole = on_input.limit;
        let look = allow_for_noise(on_input.seconds()).max(SHORTEST_LIMIT).min(whole);

        let condition = Condition::new(move |script, rigour| {
            let limit = if rigour == Rigour::Look { look } else { whole };
            Ok(rigour.judge(judge).run(&*prover, script, limit)?.is_solved())
        });
        Condition { is_always_tested: (look <= SHORTEST_LIMIT).into(), ..condition }
    }
}

pub(crate) struct Keeping<'a> {
    property: &'a dyn Property,
    conditions: &'a [Condition<'a>],
    /// The first script that has the property gets all tests, because all later ones come from it.
    has_begun: AtomicBool,
    has_just_failed: AtomicBool,
    stray: Mutex<Option<Script>>,
}

impl<'a> Keeping<'a> {
    pub(crate) fn new(property: &'a dyn Property, conditions: &'a [Condition<'a>]) -> Self {
        Keeping {
            property,
            conditions,
            has_begun: false.into(),
            has_just_failed: false.into(),
            stray: Mutex::default(),
        }
    }

    /// The smallest script that had the property, but failed a condition.
    pub(crate) fn take_stray(&self) -> Option<Script> {
        self.stray.lock().take()
    }

    pub(crate) fn meets_conditions(&self, script: &Script, rigour: Rigour) -> Result<bool> {
        let tests_all = !self.has_begun.swap(true, Ordering::Relaxed) || rigour != Rigour::Look;

        for Condition { test, is_always_tested } in self.conditions {
            if (tests_all || is_always_tested.load(Ordering::Relaxed)) && !test(script, rigour)? {
                is_always_tested.store(true, Ordering::Relaxed);
                return Ok(false);
            }
        }
        Ok(true)
    }
}

impl Property for Keeping<'_> {
    fn unsat_core(&self, script: &Script, interrupt: &Interrupt) -> Result<Vec<usize>> {
        self.property.unsat_core(script, interrupt)
    }

    fn judge(&self, script: &Script, rigour: Rigour, interrupt: &Interrupt) -> Result<Judgement> {
        let judgement = self.property.judge(script, rigour, interrupt)?;
        // The conditions were taken from the input, so only noise could fail it.
        let is_tested = judgement == Judgement::Holds && rigour != Rigour::Input;
        let has_failed = is_tested && !self.meets_conditions(script, rigour)?;

        self.has_just_failed.store(has_failed, Ordering::Relaxed);
        if !has_failed {
            return Ok(judgement);
        }

        let mut stray = self.stray.lock();
        if stray.as_ref().is_none_or(|it| script.tokens() < it.tokens()) {
            *stray = Some(script.compacted());
        }
        Ok(Judgement::Fails)
    }

    fn is_provisional(&self) -> bool {
        !self.conditions.is_empty() || self.property.is_provisional()
    }

    fn is_milestone_due(&self) -> bool {
        self.property.is_milestone_due()
    }

    fn distrust(&self) {
        if !self.has_just_failed.load(Ordering::Relaxed) {
            self.property.distrust();
        }
    }
}
