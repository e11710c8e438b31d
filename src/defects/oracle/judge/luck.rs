//! The test for luck. One run of each solver may differ by chance, so both get the same
//! [forms](crate::defects::oracle::forms) of the script.

use std::collections::HashSet;
use std::time::Duration;

use super::thresholds::still_slower_than;
use super::whole::run_whole;
use super::{Judge, Result, Run};
use crate::defects::oracle::candidate::failing;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::forms::Form;
use crate::defects::oracle::prover::Prover;
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;

/// The statistical test is made after so many forms. The first one settles most scripts.
const STAGES: [u32; 2] = [4, 10];
/// The level of each of the two tests, so that together they have 5 %.
const LEVEL: f64 = 0.025;

/// How much a test asks. All strengths begin with the same forms, so they share their runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strength {
    /// Two forms, which is all that each candidate of a search can get.
    Quick,
    /// Three forms, which all must show the difference. If both solvers fail equally often, that
    /// has a chance of at most 1 in 64. The worse solver only has to stay slower.
    Strict { better_limit: Duration },
    /// Fisher's exact test, on at least so many forms.
    Statistical { least_forms: u32 },
    /// The same test, which ends after the first forms unless the worse solver has failed on more.
    Rates,
}

impl Strength {
    fn most_forms(self) -> u32 {
        match self {
            Strength::Quick => 2,
            Strength::Strict { .. } => 3,
            Strength::Statistical { .. } | Strength::Rates => STAGES[1],
        }
    }

    fn is_statistical(self) -> bool {
        self.most_forms() == STAGES[1]
    }
}

/// The claim that one solver is worse than another on a script.
#[derive(Clone, Copy)]
pub(crate) struct Difference<'a> {
    pub(crate) script: &'a Script,
    pub(crate) worse: &'a dyn Prover,
    pub(crate) better: &'a dyn Prover,
    /// One of the two. The forms are those that it reacts to.
    pub(crate) target: &'a dyn Prover,
    pub(crate) limit: Duration,
    pub(crate) succeeds: &'a dyn Fn(&Run) -> bool,
}

impl<'a> Difference<'a> {
    /// The claim that only the reference answers within the limit.
    pub(crate) fn new(
        script: &'a Script,
        target: &'a dyn Prover,
        reference: &'a dyn Prover,
        limit: Duration,
    ) -> Self {
        let succeeds = &Run::is_solved;
        Difference { script, worse: target, better: reference, target, limit, succeeds }
    }
}

/// What both solvers did on one form.
#[derive(Debug)]
pub(crate) struct Trial {
    pub(crate) form: Form,
    pub(crate) better: Run,
    /// `None` if the better solver's failure has settled the form.
    pub(crate) worse: Option<Run>,
    pub(crate) shows_difference: bool,
    /// A refusal is no failure here, and a crash is one only for rates.
    has_worse_failed: bool,
    has_better_failed: bool,
}

impl Trial {
    /// The run that settled the form.
    pub(crate) fn last_run(&self) -> &Run {
        self.worse.as_ref().unwrap_or(&self.better)
    }

    /// Whether it keeps a strict test from passing. A form that is refused tells nothing.
    pub(crate) fn objects(&self) -> bool {
        let run = self.last_run();
        run.says_nothing() || !(self.shows_difference || run.is_refused())
    }

    /// Equal for trials in which both solvers made the same search. `None` if neither printed its
    /// work, as a run that we stop does not.
    fn identify_search(&self) -> Option<([Option<u64>; 2], [bool; 2])> {
        let work = [self.last_run().work, self.better.work];
        (work != [None, None]).then_some((work, [self.has_worse_failed, self.has_better_failed]))
    }
}

/// The result of a test for luck.
#[derive(Debug)]
pub(crate) struct Tested {
    pub(crate) trials: Vec<Trial>,
    pub(crate) counts: Comparison,
}

impl Judge<'_> {
    pub(crate) fn test_for_luck(
        self,
        difference: &Difference<'_>,
        strength: Strength,
    ) -> Result<Tested> {
        let mut trials = Vec::new();
        let mut counts = Comparison {
            other: difference.better.name().to_owned(),
            are_seeds: difference.target.reacts_to_seed(),
            limit_seconds: difference.limit.as_secs_f64(),
            ..Comparison::default()
        };

        // Most renamings and orders only repeat a search, which would make any result significant.
        let skips_repeats = strength.is_statistical() && !counts.are_seeds;
        let mut scripts = Vec::new();
        let mut searches = HashSet::new();
        let mut try_if_new = |form: Form| -> Result<Option<Trial>> {
            if !skips_repeats {
                return self.try_form(difference, form, strength).map(Some);
            }

            let script = form.script(difference.script);
            if scripts.contains(&script) {
                return Ok(None);
            }
            scripts.push(script);

            let trial = self.try_form(difference, form, strength)?;
            Ok(trial.identify_search().is_none_or(|it| searches.insert(it)).then_some(trial))
        };
        if skips_repeats {
            try_if_new(Form::ORIGINAL)?;
        }

        for number in 1..=strength.most_forms() {
            if let Some(trial) = try_if_new(Form::testing_luck(number, difference.target))? {
                counts.forms += 1;
                counts.target_fails += u32::from(trial.has_worse_failed);
                counts.other_fails += u32::from(trial.has_better_failed);
                trials.push(trial);
            } else {
                counts.repeated += 1;
            }

            let is_settled = match strength {
                Strength::Quick => false,
                Strength::Strict { .. } => trials.iter().any(Trial::objects),
                Strength::Statistical { least_forms } => {
                    let is_due = STAGES.contains(&number) && number >= least_forms.min(STAGES[1]);
                    counts.significant = is_due && counts.chance() < LEVEL;
                    counts.significant
                }
                Strength::Rates => {
                    let is_due = STAGES.contains(&number);
                    counts.significant = is_due && counts.chance() < LEVEL;
                    counts.significant || (is_due && counts.target_fails <= counts.other_fails)
                }
            };
            if is_settled {
                break;
            }
        }
        Ok(Tested { trials, counts })
    }

    fn try_form(
        self,
        difference: &Difference<'_>,
        form: Form,
        strength: Strength,
    ) -> Result<Trial> {
        let &Difference { script, limit, succeeds, .. } = difference;
        let run = |prover, limit| {
            if strength.is_statistical() {
                self.run_counting_work(prover, script, form, limit)
            } else {
                run_whole(self, prover, script, form, limit)
            }
        };

        let better = match strength {
            Strength::Strict { better_limit } => run(difference.better, better_limit)?,
            _ => run(difference.better, limit)?,
        };
        let worse_limit = match strength {
            Strength::Quick | Strength::Strict { .. } if !succeeds(&better) => None,
            Strength::Strict { .. } => Some(still_slower_than(better.seconds()).min(limit)),
            _ => Some(limit),
        };
        let worse = worse_limit.map(|limit| run(difference.worse, limit)).transpose()?;

        let fails = |run: &Run| {
            // A rate of success also misses a run that the script's own `:timeout` or a crash ends.
            let counts = match strength {
                Strength::Rates => !run.says_nothing() && !run.is_refused(),
                _ => run.is_solved() || failing(&run.timed, run.limit).is_some(),
            };
            counts && !succeeds(run)
        };
        Ok(Trial {
            form,
            shows_difference: succeeds(&better) && !worse.as_ref().is_some_and(succeeds),
            has_worse_failed: worse.as_ref().is_some_and(fails),
            has_better_failed: !succeeds(&better),
            better,
            worse,
        })
    }

    /// CVC4 and cvc5 do the same work on many forms, and their statistics show that.
    fn run_counting_work(
        self,
        prover: &dyn Prover,
        script: &Script,
        form: Form,
        limit: Duration,
    ) -> Result<Run> {
        if let Some(run) = self.find_run(prover, script, form, limit).filter(Run::has_run_out) {
            return Ok(run);
        }

        let mut asking = script.clone();
        if prover.family().starts_with("cvc") {
            asking.commands.push(Command::Other(Symbol::new("(get-info :all-statistics)")));
        }
        self.run_form(prover, &asking, form, limit)
    }
}
