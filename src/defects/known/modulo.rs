//! A property of scripts in which nothing known occurs: what is reduced to it is a defect of its
//! own.

use super::pattern::{Numbers, Pattern};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::{Judgement, Property, Rigour};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;

/// A property that counts only where none of the patterns occurs. Without it a reduction of two
/// defects always ends at the simpler one.
#[derive(Clone, Copy)]
pub(crate) struct Modulo<'a> {
    pub property: &'a dyn Property,
    pub known: &'a [Pattern],
}

impl Property for Modulo<'_> {
    fn unsat_core(
        &self,
        script: &Script,
        interrupt: &Interrupt,
    ) -> Result<Vec<usize>, OracleError> {
        self.property.unsat_core(script, interrupt)
    }

    fn judge(
        &self,
        script: &Script,
        rigour: Rigour,
        interrupt: &Interrupt,
    ) -> Result<Judgement, OracleError> {
        if self.known.iter().any(|pattern| pattern.occurs(script)) {
            return Ok(Judgement::Fails);
        }
        self.property.judge(script, rigour, interrupt)
    }

    fn is_provisional(&self) -> bool {
        self.property.is_provisional()
    }

    fn is_milestone_due(&self) -> bool {
        self.property.is_milestone_due()
    }

    fn distrust(&self) {
        self.property.distrust();
    }
}

/// The script without any of the patterns, up to their numbers if those are free, and how many
/// terms of it each replaced; `None` if none fits.
pub(crate) fn neutralised<'p>(
    script: &Script,
    known: &'p [Pattern],
    numbers: Numbers,
) -> Option<(Script, Vec<(&'p Pattern, usize)>)> {
    let mut without: Option<Script> = None;
    let mut replaced: Vec<(&Pattern, usize)> = Vec::new();
    // A variable in the place of one pattern can make another occur. Each replacement takes an
    // application away, so this ends.
    let next = |script: &Script| {
        known.iter().find_map(|each| Some((each, each.neutralised(script, numbers)?)))
    };
    while let Some((pattern, (script, terms))) = next(without.as_ref().unwrap_or(script)) {
        without = Some(script);
        match replaced.iter_mut().find(|(earlier, _)| earlier.name == pattern.name) {
            Some((_, count)) => *count += terms,
            None => replaced.push((pattern, terms)),
        }
    }
    Some((without?, replaced))
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::*;
    use crate::defects::known::read;

    const KNOWN: &str = "(define-fun at ((s String) (n Int)) String (str.at s (! n :not-literal)))\
                         (define-fun long ((s String)) Bool (< 9 (str.len s)))";

    #[test]
    fn all_that_is_known_is_taken_out_and_what_holds_it_does_not_count() {
        let text = "(declare-const a String)(declare-const i Int)\
                    (assert (= (str.at a i) (str.at a (+ i 1))))\
                    (assert (< 9 (str.len (str.at a i))))(check-sat)";
        let script = Script::read(text);
        let known = read(KNOWN, "known").expect("patterns");
        let judge = |script: &Script| {
            let modulo = Modulo { property: &Hasty::default(), known: &known };
            modulo.judge(script, Rigour::Look, &Interrupt::new()).expect("no solver")
        };
        assert_eq!(judge(&script), Judgement::Fails);
        let (without, replaced) = neutralised(&script, &known, Numbers::Same).expect("both occur");
        assert_eq!(judge(&without), Judgement::Holds);
        let counts: Vec<_> =
            replaced.iter().map(|(pattern, count)| (pattern.name.as_str(), *count)).collect();
        assert_eq!(counts, [("at", 2), ("long", 1)]);
        assert!(neutralised(&without, &known, Numbers::Same).is_none());
    }

    #[test]
    fn a_pattern_that_occurs_again_once_another_is_gone_is_counted_in_all() {
        // The second index has no variable until one stands for the comparison.
        let text = "(declare-const a String)(declare-const i Int)\
                    (assert (= (str.at a i) (str.at a (ite (< 9 (str.len \"x\")) 1 2))))\
                    (check-sat)";
        let script = Script::read(text);
        let known = read(KNOWN, "known").expect("patterns");
        let (_, replaced) = neutralised(&script, &known, Numbers::Same).expect("both occur");
        let counts: Vec<_> =
            replaced.iter().map(|(pattern, count)| (pattern.name.as_str(), *count)).collect();
        assert_eq!(counts, [("at", 2), ("long", 1)]);
    }

    /// Provisional until it is distrusted.
    #[derive(Debug, Default)]
    struct Hasty {
        is_distrusted: AtomicBool,
    }

    impl Property for Hasty {
        fn judge(&self, _: &Script, _: Rigour, _: &Interrupt) -> Result<Judgement, OracleError> {
            Ok(Judgement::Holds)
        }

        fn is_provisional(&self) -> bool {
            !self.is_distrusted.load(Ordering::Relaxed)
        }

        fn is_milestone_due(&self) -> bool {
            self.is_provisional()
        }

        fn unsat_core(&self, script: &Script, _: &Interrupt) -> Result<Vec<usize>, OracleError> {
            Ok((0..script.commands.len()).collect())
        }

        fn distrust(&self) {
            self.is_distrusted.store(true, Ordering::Relaxed);
        }
    }

    #[test]
    fn it_is_as_provisional_as_its_property_and_passes_distrust_on() {
        let hasty = Hasty::default();
        let modulo = Modulo { property: &hasty, known: &[] };
        assert!(modulo.is_provisional() && modulo.is_milestone_due());
        modulo.distrust();
        assert!(!modulo.is_provisional() && !modulo.is_milestone_due());
    }

    #[test]
    fn it_has_the_unsat_core_of_its_property() {
        let script = Script::read("(assert true)(assert false)");
        let modulo = Modulo { property: &Hasty::default(), known: &[] };
        assert_eq!(modulo.unsat_core(&script, &Interrupt::new()).expect("no solver"), [0, 1]);
    }
}
