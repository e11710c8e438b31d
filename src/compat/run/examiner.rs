//! [`Learn`] and [`Confirm`], by which a library user examines candidates, as an examiner of the
//! defect store.

use crate::defects::known::{Pattern, Trial};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::performance::{Confirmed, RunRow, Verdict};
use crate::defects::reports::Evidence;
use crate::defects::store::{
    Depth, Dismissal, Entry, Error, Examine, Fact, Form, Reduced, Runs, Setting, Stored, Work,
};
use crate::fuzzing::config::RunConfig;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::script::Script;
use crate::solvers::solver::process::Interrupt;

/// What was found out of a candidate.
#[derive(Clone, Debug, Default)]
pub struct Learned {
    /// The reduced script; none if the candidate is not slow.
    pub core: Option<Script>,
    /// Whether the reduction was stopped before its end.
    pub unfinished: bool,
    /// The reduced script with wider bit-vectors, if its confirmation needs that.
    pub widened: Option<Script>,
    /// Its pattern, and how that did on fresh scripts; none if none proved itself.
    pub trial: Option<Trial>,
    /// CPU seconds of solvers that it took.
    pub solver_seconds: f64,
}

/// Finds out what makes candidates slow.
pub trait Learn: Sync {
    /// The core and the pattern of a script in which none of `known` occurs; the pattern gets this
    /// name.
    ///
    /// # Errors
    /// [`OracleError`] if a solver could not be run; [`OracleError::Interrupted`] if it was stopped
    /// before its end.
    fn learn(
        &self,
        script: &Script,
        name: &str,
        known: &[Pattern],
        interrupt: &Interrupt,
    ) -> Result<Learned, OracleError>;
}

/// Confirms candidates.
pub trait Confirm: Sync {
    /// Confirms one candidate (see `oracle::performance`). Each finished run goes to `on_run`; what
    /// `known` holds is not run again.
    ///
    /// # Errors
    /// [`OracleError`] if a solver could not be run, or the user interrupted.
    fn confirm(
        &self,
        script: &Script,
        known: &[RunRow],
        on_run: &(dyn Fn(&RunRow) + Sync),
        interrupt: &Interrupt,
    ) -> Result<Verdict, OracleError>;

    /// How many runs a confirmation usually has; none if that is not known.
    fn usual_runs(&self) -> Option<u32> {
        None
    }

    /// The report of a confirmed defect, in Markdown.
    fn report(&self, script: &Script, confirmed: &Confirmed) -> String;
}

/// They cannot test what a script needs, so only patterns and equal shapes join candidates.
pub(super) struct Released<'a> {
    pub(super) learn: Option<&'a dyn Learn>,
    pub(super) confirm: Option<&'a dyn Confirm>,
    pub(super) config: &'a RunConfig,
    pub(super) dialect: Dialect,
}

impl std::fmt::Debug for Released<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Released")
    }
}

impl Examine for Released<'_> {
    fn setting(&self) -> Setting {
        Setting { dialect: self.dialect, ..self.config.store_setting() }
    }

    fn narrow(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        work.facts.push(
            match self.config.known_patterns().iter().find(|it| it.occurs(entry.script())) {
                Some(pattern) => Fact::Dismissed(Dismissal::Known(pattern.name.to_string())),
                None => Fact::Narrowed(Box::new(Form {
                    script: entry.found.script.clone(),
                    signature: None,
                })),
            },
        );
        Ok(())
    }

    fn reduce(&self, entry: &Entry, work: &mut Work<'_>) -> Result<(), Error> {
        let known = [&self.config.known_patterns()[..], work.learned].concat();
        let Learned { core, unfinished, widened, trial, solver_seconds } = match self.learn {
            Some(learn) => {
                learn.learn(entry.script(), &entry.found.pattern_name(), &known, work.interrupt)?
            }
            None => Learned {
                core: Some(entry.script().clone()),
                unfinished: true,
                ..Learned::default()
            },
        };
        work.meter.charge(solver_seconds);
        let Some(core) = core else {
            work.facts.push(Fact::Dismissed(Dismissal::Unfit(
                "not slow when it is run again".to_owned(),
            )));
            return Ok(());
        };
        let (form, widened) = (Form { script: Stored(core), signature: None }, widened.map(Stored));
        work.facts.push(Fact::Reduced(Box::new(Reduced {
            form,
            unfinished,
            widened,
            ..Reduced::default()
        })));
        work.facts.extend(self.learn.map(|_| Fact::Generalised(trial.map(Into::into))));
        Ok(())
    }

    fn verdict(
        &self,
        script: &Script,
        _: Depth,
        runs: Runs<'_>,
        work: &Work<'_>,
    ) -> Result<Verdict, OracleError> {
        let on_run = |run: &RunRow| {
            work.meter.add(&run.timed, false);
            (runs.on_run)(run);
        };
        self.confirm.ok_or(OracleError::Interrupted)?.confirm(
            script,
            runs.known,
            &on_run,
            work.interrupt,
        )
    }

    fn usual_runs(&self) -> Option<u32> {
        self.confirm?.usual_runs()
    }

    fn evidence(&self, script: &Script, confirmed: &Confirmed) -> Evidence {
        self.confirm
            .map(|confirm| Evidence::Markdown(confirm.report(script, confirmed)))
            .unwrap_or_default()
    }
}
