//! Does one step on one candidate.

use super::anonymous::Anonymous;
use super::entry::Entry;
use super::event::{Fact, Tried};
use super::examine::{Error, Examine, Work};
use super::judging::Judging;
use super::steps::Step;
use crate::defects::builds::Harm;
use crate::defects::growth::Growing;
use crate::defects::oracle::OracleError;

impl Work<'_> {
    pub(super) fn run(
        &mut self,
        step: Step,
        entry: &Entry,
        examiner: &dyn Examine,
    ) -> Result<(), Error> {
        match step {
            Step::Locate => {
                self.anonymise(entry, examiner)?;
                if entry.location.is_some() { Ok(()) } else { self.do_step(step, entry, examiner) }
            }
            // The issue needs this at once, because the budget may end before any other step.
            Step::Confirm => {
                self.do_step(step, entry, examiner)?;

                let mut judged = entry.clone();
                self.facts.iter().for_each(|fact| judged.apply(fact.clone()));
                match self.anonymise(&judged, examiner) {
                    Err(OracleError::Interrupted) => Ok(()),
                    checked => Ok(checked?),
                }
            }
            Step::TryEarlierBuild => {
                for build in std::mem::take(&mut self.builds) {
                    let result = self.try_build(&build, entry, examiner)?;
                    self.facts.push(Fact::TriedOn { build, result });
                }
                Ok(())
            }
            _ => self.do_step(step, entry, examiner),
        }
    }

    fn try_build(&self, name: &str, entry: &Entry, examiner: &dyn Examine) -> Result<Tried, Error> {
        let Some((builds, limit)) = examiner.find_builds(entry, self) else {
            return Ok(Tried::Missing);
        };
        let Some(earlier) = builds.find_earlier(name) else {
            return Ok(if builds.name_own() == Some(name) { Tried::Fails } else { Tried::Missing });
        };

        // A reduction can slip from a new cause to a known one, so the script as it was found counts.
        let script = entry.growing().map_or_else(|| entry.found.script.0.clone(), Growing::script);
        let fails = builds.fails_too(&*earlier, &script, Harm::Slow, limit, self.interrupt)?;
        Ok(if fails { Tried::Fails } else { Tried::Passes })
    }

    /// Notes whether a confirmed defect shows without the user's words, unless that is known.
    fn anonymise(&mut self, entry: &Entry, examiner: &dyn Examine) -> Result<(), OracleError> {
        if Anonymous::is_unchecked(entry) {
            let checked = Anonymous::check(entry, |copy| examiner.shows_defect(copy, entry, self))?;
            self.facts.extend(checked.map(Fact::Anonymised));
        }
        Ok(())
    }

    fn do_step(&mut self, step: Step, entry: &Entry, examiner: &dyn Examine) -> Result<(), Error> {
        let is_first_reduction = step.shrinks() && entry.has_evidence() && entry.reduced.is_none();
        let has_no_time = is_first_reduction && self.most_seconds <= 0.0;

        let fact = match step {
            _ if entry.growing().is_some() => return examiner.examine_growth(step, entry, self),
            _ if has_no_time && examiner.may_report_whole(entry.script()) => {
                Some(entry.postpone_reduction())
            }
            Step::Attribute | Step::Check(_) => return examiner.attribute(entry, self),
            Step::Narrow => return examiner.narrow(entry, self),
            Step::Reduce(_) => return examiner.reduce(entry, self),
            Step::Confirm => Some(Judging { entry, examiner, work: self }.confirm()?),
            Step::Repeat => Judging { entry, examiner, work: self }.repeat()?,
            Step::Generalise => examiner.learn_pattern(entry, self)?,
            Step::Locate => examiner.locate(entry, self)?,
            Step::Explain => examiner.explain(entry, self)?,
            Step::Hear(_) | Step::TryEarlierBuild => None,
        };
        self.facts.extend(fact);
        Ok(())
    }
}
