//! The findings so far, each defect once, as they follow from facts.
//!
//! A fact names its script, so telling it twice changes nothing. A hunt that was killed therefore
//! simply finds its last findings again.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::{Deserialize, Serialize};

use super::found::Found;
use super::likeness::list_commands;
use super::outcome::{Defect, Seen, names};
use crate::defects::cause::{Identity, group_by_cause};
use crate::defects::oracle::correctness::{FindingKind, options, programs};
use crate::defects::oracle::support::Support;
use crate::defects::oracle::suspicion::Grown;
use crate::defects::oracle::testimony::Testimony;
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_solvers::solver::answer::crash::place_of_crash;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Fact {
    /// A new finding, or a later state of the one with the same sighting.
    Reported(Box<Report>),
    /// The sighting shows the defect at this position.
    Repeated(Sighting, usize),
    /// The name and text of a page about a solver that only verifies answers.
    OfHelper(String, String),
}

/// What tells a finding from others before it is reduced.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Sighting {
    pub(crate) kind: FindingKind,
    /// The solvers without their options.
    pub(crate) programs: Vec<String>,
    /// The place that the message of a crash names.
    pub(crate) place: String,
    pub(crate) seed: String,
    /// Which script of the seed it is; 0 stands for all.
    pub(crate) script: u32,
}

impl Sighting {
    pub(super) fn of(found: &Found) -> Self {
        let Found { case, finding, .. } = found;
        let kind = finding.kind;
        let place = if kind == FindingKind::Crash {
            place_of_crash(finding.message())
        } else {
            String::new()
        };

        let programs = finding.programs();
        Sighting { kind, programs, place, seed: case.seed.clone(), script: case.number }
    }

    fn of_whole_seed(&self) -> Self {
        Sighting { script: 0, ..self.clone() }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Report {
    pub(crate) sighting: Sighting,
    pub(crate) defect: Defect,
    /// The files of its folder. A finding of format 7 or earlier has them only there.
    pub(crate) files: BTreeMap<String, String>,
    pub(crate) details: Details,
    /// `None` if its reduction is at its end.
    pub(crate) progress: Option<Progress>,
}

impl Report {
    /// Format 8 has the commands only in the reduced script.
    fn complete_commands(&mut self) {
        if self.defect.commands.is_none()
            && let Some(text) = self.files.get(names::REDUCED)
            && let Ok(script) = parse_lenient(text, "", &ParseOptions::default())
        {
            self.defect.commands = Some(list_commands(&script));
        }
    }
}

/// The keys of `finding.json` beside `defect`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Details {
    /// What the solvers said at first, if they do not say it again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) seen: Option<Vec<Testimony>>,
    pub(crate) testimonies: Vec<Testimony>,
    /// Only the finding of a solver with a safe mode has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) support: Option<Support>,
    /// Whether the script comes from no file of the user's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) generated: bool,
}

/// Where a paused reduction goes on. The texts are in SMT-LIB 2.6.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Progress {
    pub(super) script: String,
    pub(super) assignment: Option<String>,
    pub(super) grown: Option<Grown>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    /// In the order of their numbers. The unfinished ones come last, and may still move.
    reports: Vec<Report>,
    /// The position of the defect that each seed has shown.
    by_seed: HashMap<Sighting, usize>,
    seen: Vec<Seen>,
    /// Several configurations that show a defect on one script count once.
    counted: HashSet<(usize, String, u32)>,
    is_grouped: bool,
    pub(crate) of_helpers: BTreeMap<String, String>,
}

impl Findings {
    pub(crate) fn reports(&self) -> &[Report] {
        &self.reports
    }

    pub(crate) fn list_defects(&self) -> Vec<Defect> {
        self.reports.iter().map(|it| it.defect.clone()).collect()
    }

    pub(crate) fn seen(&self) -> &[Seen] {
        &self.seen
    }

    pub(crate) fn find(&self, sighting: &Sighting) -> Option<&Report> {
        self.reports.iter().find(|it| it.sighting == *sighting)
    }

    /// The defect that the seed of a finding has shown in this way before.
    pub(super) fn find_by_seed(&self, found: &Found) -> Option<usize> {
        self.by_seed.get(&Sighting::of(found).of_whole_seed()).copied()
    }

    /// The last defect whose smallest script has this shape.
    pub(super) fn find_by_shape(&self, found: &Found, shape: &str) -> Option<usize> {
        self.reports.iter().rposition(|Report { sighting, defect, .. }| {
            !defect.unfinished
                && defect.shape == shape
                && sighting.kind.family() == found.finding.kind.family()
                && programs(&defect.solvers) == found.finding.programs()
        })
    }

    /// Whether a finding of a defect adds nothing to it. It does if the defect was seen only once,
    /// or needs more options.
    pub(super) fn is_repeated(&self, position: usize, found: &Found) -> bool {
        let defect = &self.reports[position].defect;
        !defect.once && defect.options <= found.finding.solvers.first().map_or(0, |it| options(it))
    }

    pub(crate) fn apply(&mut self, fact: Fact) {
        let count = self.reports.len();
        let is_report = matches!(fact, Fact::Reported(_));
        match fact {
            Fact::OfHelper(name, page) => drop(self.of_helpers.insert(name, page)),
            Fact::Reported(report) => self.add(*report),
            Fact::Repeated(sighting, position) => {
                self.reports.retain(|it| !(it.defect.unfinished && it.sighting == sighting));
                if position < self.reports.len() && self.remember(&sighting, position) {
                    self.reports[position].defect.times += 1;
                }
            }
        }

        if is_report || self.reports.len() < count {
            self.renumber();
        }
    }

    fn renumber(&mut self) {
        for (Report { defect, .. }, number) in self.reports.iter_mut().zip(1..) {
            defect.number = format!("{number:03}");
        }
        self.is_grouped = false;
    }

    /// Notes which findings are like an earlier one, if any has changed.
    pub(crate) fn group(&mut self) {
        if std::mem::replace(&mut self.is_grouped, true) {
            return;
        }

        // Here each version of a solver has findings of its own.
        let identify = |it: &&mut Report| Identity {
            solvers: programs(&it.defect.solvers),
            ..Identity::of_finding(&it.defect)
        };
        for group in group_by_cause(&mut self.reports, identify) {
            let first = group[0].defect.number.clone();

            // A finding of format 7 or earlier lacks clues, and its folder is not written again.
            for Report { defect, .. } in group.into_iter().filter(|it| !it.files.is_empty()) {
                defect.like = Some(first.clone()).filter(|it| *it != defect.number);
            }
        }
    }

    fn add(&mut self, mut report: Report) {
        report.complete_commands();
        self.reports.retain(|it| !(it.defect.unfinished && it.sighting == report.sighting));

        if let Some(earlier) = self.reports.iter_mut().find(|it| it.sighting == report.sighting) {
            report.defect.times = earlier.defect.times;
            report.defect.unfinished = false;
            *earlier = report;
        } else if report.defect.unfinished {
            self.reports.push(report);
        } else {
            let position = self.reports.iter().take_while(|it| !it.defect.unfinished).count();
            // An imported finding has no script, and its sightings follow.
            if report.sighting.script > 0 {
                self.remember(&report.sighting, position);
            }
            self.reports.insert(position, report);
        }
    }

    /// Says whether the script is a further one of that defect.
    fn remember(&mut self, sighting: &Sighting, position: usize) -> bool {
        let Sighting { kind, place, seed, script, .. } = sighting.clone();
        if self.by_seed.insert(sighting.of_whole_seed(), position) != Some(position) {
            let defect = format!("{:03}", position + 1);
            self.seen.push(Seen { defect, kind, place, seed: seed.clone() });
        }
        script > 0 && self.counted.insert((position, seed, script))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::defects::hunt::outcome::Outcome;

    fn sighting(seed: &str, script: u32) -> Sighting {
        let kind = FindingKind::Crash;
        Sighting { kind, programs: Vec::new(), place: String::new(), seed: seed.into(), script }
    }

    fn report(seed: &str, unfinished: bool) -> Fact {
        let defect = Outcome::of_one(FindingKind::Crash, 1, 0.0).defects.remove(0);
        Fact::Reported(Box::new(Report {
            sighting: sighting(seed, 1),
            defect: Defect { seed: seed.into(), unfinished, ..defect },
            files: BTreeMap::new(),
            details: Details::default(),
            progress: None,
        }))
    }

    fn list(facts: &[Fact]) -> Vec<String> {
        let mut findings = Findings::default();
        for fact in facts {
            findings.apply(fact.clone());
        }

        let describe = |it: &Defect| format!("{} {} {}", it.number, it.seed, it.times);
        findings.list_defects().iter().map(describe).collect()
    }

    #[test]
    fn facts_that_are_told_twice_count_once() {
        let facts = [report("a", false), Fact::Repeated(sighting("a", 2), 0), report("b", false)];

        assert_eq!(list(&facts), ["001 a 2", "002 b 1"]);
        assert_eq!(list(&[facts.clone(), facts.clone()].concat()), list(&facts));
    }

    #[test]
    fn an_unfinished_finding_takes_no_number_from_a_finished_one() {
        let mut facts = vec![report("a", true), report("b", true), report("c", false)];
        assert_eq!(list(&facts), ["001 c 1", "002 a 1", "003 b 1"]);

        facts.extend([Fact::Repeated(sighting("a", 1), 0), report("b", false)]);
        assert_eq!(list(&facts), ["001 c 2", "002 b 1"]);
    }
}
