//! Widening: a reduced formula of bit-vectors, made slow enough to be confirmed.
//!
//! A string solver that is slow usually never answers. The time of a bit-blaster grows gradually
//! with the circuit instead, so a reduction ends just above its limit, and the longer limit of the
//! confirmation refutes the result. The same formula with wider bit-vectors is as easy to read, and
//! takes several times as long.

mod widths;

use std::time::Duration;

use crate::defects::known::{Modulo, Pattern};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::{Judgement, Property, Rigour, Slow, SlowSettings};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

/// What a widened core must be.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Widening<'a> {
    /// The property that the reduction has kept. The reference must stay as quick as this demands.
    pub slow: &'a Slow<'a>,
    /// CPU time in which the target must fail to answer: that of the confirmation.
    pub limit: Duration,
    /// Patterns that must not occur.
    pub known: &'a [Pattern],
}

impl Widening<'_> {
    /// The first copy of `core` with 2, 3 or 4 times its widths that is slow enough; `None` if none
    /// is, or it has no bit-vectors.
    pub(crate) fn wider(
        &self,
        core: &Script,
        interrupt: &Interrupt,
    ) -> Result<Option<Script>, OracleError> {
        let Widening { slow, limit, known } = *self;
        let settings = SlowSettings { limit, ..slow.settings.clone() };
        let slower = Slow::new(slow.target, slow.reference, settings, slow.meter);
        let property = Modulo { property: &slower, known };
        for copy in (2..=4).filter_map(|factor| widths::widen(core, factor)) {
            if property.judge(&copy, Rigour::Whole, interrupt)? == Judgement::Holds {
                return Ok(Some(copy));
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::known;
    use crate::defects::oracle::scripted::Simulated;
    use crate::defects::reduce::property::Meter;
    use msf_solvers::solver::answer::Answer;

    /// A solver that takes so many seconds at 100 bits, and four times as long at twice the width.
    fn quadratic(seconds: f64) -> Simulated {
        Simulated::new(move |it| (Answer::Sat, seconds * f64::from(width(it.script)).powi(2) / 1e4))
    }

    fn width(script: &Script) -> u32 {
        script.declarations().find_map(|it| it.sort.width()).expect("a bit-vector")
    }

    /// The width that a core of 100 bits gets, at limits of 1 and 5 s.
    fn chosen(target: f64, reference: f64, known: &[Pattern]) -> Option<u32> {
        let text = "(declare-fun a () (_ BitVec 100))(assert (= a (bvurem a a)))(check-sat)";
        let core = Script::read(text);
        let (target, reference, meter) =
            (quadratic(target), quadratic(reference), Meter::default());
        let slow =
            Slow::new(&target, &reference, SlowSettings::new(Duration::from_secs(1)), &meter);
        let widening = Widening { slow: &slow, limit: Duration::from_secs(5), known };
        widening.wider(&core, &Interrupt::new()).expect("answers").as_ref().map(width)
    }

    #[test]
    fn a_core_is_widened_no_more_than_its_confirmation_needs() {
        assert_eq!(chosen(2.0, 0.001, &[]), Some(200));
        assert_eq!(chosen(1.3, 0.001, &[]), Some(300), "5.2 s leave no margin");
    }

    #[test]
    fn the_reference_must_stay_quick_and_the_defect_unknown() {
        assert_eq!(chosen(2.0, 0.05, &[]), None);
        let pattern =
            "(define-fun f ((x (_ BitVec 150))) (_ BitVec 150) (! (bvurem x x) :or-wider))";
        assert_eq!(chosen(2.0, 0.001, &known::read(pattern, "test").expect("a pattern")), None);
    }
}
