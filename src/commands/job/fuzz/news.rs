//! What a run has found that no earlier one had, each cause once, and whether the target is worse
//! than the reference in it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use serde::Deserialize;

use crate::commands::job::excuses::{Excuses, Hearings, read_scripts};
use crate::defects::builds::Harm;
use crate::defects::cause::{Identity, group_by_cause};
use crate::defects::decisions::Decision;
use crate::defects::excuse::Failure;
use crate::defects::hunt::findings::Details;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::prover::Prover;
use crate::defects::oracle::support::Support;
use crate::defects::reports::{CauseReport, Doubt};
use crate::defects::results::script_files_of;
use crate::defects::store::views::{REPORT_JSON, SCRIPT};
use crate::defects::store::{Store, Suspect};
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_solvers::solver::process::Interrupt;
use msf_support::markdown::{code, plain};
use msf_support::order::Order;
use msf_support::storage::{RunDirectory, names, read_json};

const FINDING: &str = "finding";
/// The suspects that the budget has left may take so long to prove old.
const TIME_FOR_UNCHECKED: Duration = Duration::from_mins(1);

/// A new defect or finding.
pub(super) struct New<'a> {
    pub(super) name: String,
    /// The names of the other findings that it stands for.
    pub(super) alike: Vec<String>,
    /// Its cause, as Markdown.
    pub(super) why: String,
    /// What target and reference do, as Markdown, unless the cause says it.
    pub(super) symptom: Option<String>,
    pub(super) script: PathBuf,
    /// A small size of that script, if it grows.
    pub(super) example: Option<String>,
    /// `None` of a regression.
    pub(super) no_regression: Option<&'static str>,
    pub(super) decision: Option<&'a Decision>,
    /// Its number, if it would be a regression with a verified answer, and no night has said so.
    pub(super) newly_unverified: Option<String>,
}

impl New<'_> {
    /// A regression, without further words.
    pub(super) fn named(name: String, why: String, script: PathBuf) -> Self {
        New {
            name,
            alike: Vec::new(),
            why,
            symptom: None,
            script,
            example: None,
            no_regression: None,
            decision: None,
            newly_unverified: None,
        }
    }

    pub(super) fn is_finding(&self) -> bool {
        self.name.starts_with(FINDING)
    }
}

/// A run whose results are judged.
#[derive(Clone, Copy)]
pub(super) struct Night<'a> {
    pub(super) run: &'a RunDirectory,
    pub(super) hearings: Hearings<'a>,
    pub(super) excuses: Excuses<'a>,
    pub(super) store: &'a Store,
    pub(super) reference_label: &'a str,
    /// `None` if a solver has changed since the run began.
    pub(super) reference: Option<&'a dyn Prover>,
}

/// What is needed of a defect's report. A folder of format 1 or 2 has none of it.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Report {
    title: Option<String>,
    cause: Option<CauseReport>,
    comparison: Option<Comparison>,
    confirmed: Option<Confirmed>,
}

impl Report {
    fn why_no_regression(&self, reference: &str) -> Option<&'static str> {
        let confirmed = self.confirmed.as_ref()?;
        let support = self.cause.as_ref().map_or(Support::Standard, |it| it.support);
        let is_hard = self.cause.as_ref().is_some_and(|it| it.doubt == Some(Doubt::Search));
        let doubt = Doubt::of_confirmed(confirmed, self.comparison.as_ref(), support);
        if let Some(doubt) = doubt.or(is_hard.then_some(Doubt::Search)) {
            return Some(doubt.reason());
        }

        let is_of_further = self.comparison.is_none() && confirmed.reference != reference;
        is_of_further.then_some("only a further reference answers it")
    }
}

impl<'a> Night<'a> {
    /// The same, whose solver runs end when `interrupt` is set.
    pub(super) fn until(mut self, interrupt: &'a Interrupt) -> Self {
        self.excuses.trial.interrupt = interrupt;
        self
    }

    /// The confirmed defects, in the order of their list.
    pub(super) fn list_defects(self) -> anyhow::Result<Vec<New<'a>>> {
        let mut all = Vec::new();
        for defect in script_files_of(&[self.run.root()])? {
            let folder = self.run.path(names::DEFECTS).join(&defect.name);
            let report: Report =
                read_json(&folder.join(REPORT_JSON)).ok().flatten().unwrap_or_default();
            let no_regression = report.why_no_regression(self.reference_label);
            let Report { title, cause, .. } = report;

            let list_scripts = || {
                let seeds = self.store.list_seeds_of(defect.name.parse().ok()?);
                let seeds = seeds.map(|it| (defect.best(), it.clone()));
                let files = [defect.best(), folder.join(SCRIPT)];
                Some(read_scripts(files)?.into_iter().chain(seeds).collect())
            };
            let failure = Identity::read(&folder).map(|(identity, _)| {
                Failure::new(identity.in_build(self.hearings.build), Harm::Slow, list_scripts)
            });

            let decision = failure.as_ref().and_then(|it| self.excuses.find_decision(it));
            let is_newly_unverified = no_regression == Some(Doubt::Unverified.reason())
                && decision.is_none()
                && !failure.as_ref().is_some_and(|it| self.excuses.was_unverified(it));

            let why = cause.as_ref().map_or_else(|| "slow".to_owned(), in_brief);
            let new = New {
                symptom: title.map(|it| plain(&it)),
                example: cause.as_ref().and_then(|it| Some(it.growth.as_ref()?.example.clone())),
                no_regression,
                decision,
                newly_unverified: is_newly_unverified.then(|| defect.name.clone()),
                ..New::named(format!("defect {}", defect.name), why, defect.best())
            };
            all.push((cause.map(|it| it.rank), new));
        }

        all.order_by_key(|(rank, _)| *rank);
        Ok(all.into_iter().map(|(_, new)| new).collect())
    }

    /// Those of these wrong results that no earlier night excuses, with the crashes last. Each is
    /// judged by itself, and only then are alike ones listed as one.
    pub(super) fn list_findings(self, found: &[&'a Defect]) -> Vec<New<'a>> {
        let mut judged: Vec<_> =
            found.iter().filter_map(|it| Some((*it, self.judge(it)?))).collect();
        // An unreduced script resembles several causes, which it must not join.
        judged.order_by_key(|(it, _)| (it.kind == FindingKind::Crash, it.size_note.is_some()));

        let mut all: Vec<New<'a>> = Vec::new();
        for group in group_by_cause(judged, |(it, _)| Identity::of_finding(it)) {
            let start = all.len();
            for (_, new) in group {
                let has_its_verdict = |it: &&mut New<'_>| {
                    (it.no_regression, it.decision) == (new.no_regression, new.decision)
                };
                match all[start..].iter_mut().find(has_its_verdict) {
                    Some(first) => first.alike.push(new.name),
                    None => all.push(new),
                }
            }
        }
        all
    }

    /// The names of those that an earlier night excuses, each with the build of that night.
    pub(super) fn list_known(self, found: &[&'a Defect]) -> BTreeMap<String, Option<String>> {
        let find_build = |finding: &&'a Defect| {
            let known = self.excuses.find_known(&self.hearings.describe(finding))?;
            Some((name_finding(finding), known.build.clone()))
        };
        found.iter().filter_map(find_build).collect()
    }

    /// `None` if an earlier night has reported it.
    fn judge(self, finding: &'a Defect) -> Option<New<'a>> {
        let failure = self.hearings.describe(finding);
        if self.excuses.find_known(&failure).is_some() {
            return None;
        }

        let decision = self.excuses.find_decision(&failure);
        let no_regression = if failure.identity.is_of_reference {
            Some("only the reference has it")
        } else if self.is_shared_by_reference(&failure) {
            Some("the reference has it too")
        } else if finding.once {
            Some("it did not show a second time")
        } else {
            is_unsupported(finding, self.hearings.folder).then(|| Doubt::Experimental.reason())
        };

        let reduced = finding.folder(self.hearings.folder).join(names::REDUCED);
        let script = failure.find_telling_script().map_or(reduced, Path::to_owned);
        let name = name_finding(finding);
        Some(New { no_regression, decision, ..New::named(name, plain(&finding.because), script) })
    }

    fn is_shared_by_reference(self, failure: &Failure<'_>) -> bool {
        self.reference.is_some_and(|it| self.excuses.trial.is_shared_by(it, failure))
    }

    /// The first contradiction in which the target may be the wrong one, and which is not marked.
    pub(super) fn find_undecided(self, findings: &'a [Defect]) -> Option<&'a Defect> {
        findings.iter().filter(|it| it.kind == FindingKind::Disagreement && !it.once).find(|it| {
            let failure = self.hearings.describe(it);

            !failure.identity.is_of_reference
                && self.excuses.find_decision(&failure).is_none()
                && !self.is_shared_by_reference(&failure)
        })
    }

    /// The first suspect on which the target has failed, and which is neither checked nor shown by a
    /// run to be old or harmless.
    pub(super) fn find_unchecked_fault(self) -> Option<String> {
        let Night { store, hearings: Hearings { target, build, .. }, .. } = self;
        let deadline = Instant::now() + TIME_FOR_UNCHECKED;

        self.excuses.trial.interrupt.until(Some(deadline), |interrupt| {
            let night = self.until(interrupt);
            let is_open = |&(suspect, kind): &(&Suspect, FindingKind)| {
                let Ok(script) = suspect.script() else { return true };
                let identity = Identity::of_suspect(kind, target, &script).in_build(build);
                let scripts = || Some(vec![(self.run.path(&suspect.name), script.clone())]);
                let failure = Failure::new(identity, Harm::Wrong(kind), scripts);

                night.excuses.find_known(&failure).is_none()
                    && night.excuses.find_decision(&failure).is_none()
                    && !night.is_shared_by_reference(&failure)
                    && !night
                        .reference
                        .is_some_and(|it| night.excuses.trial.clears_target(it, &script, kind))
            };

            let mut unchecked = store.list_faults().filter(|(it, _)| !store.has_heard(it));
            unchecked.find(is_open).map(|(it, _)| it.name.clone())
        })
    }
}

fn name_finding(finding: &Defect) -> String {
    format!("{FINDING} {}", finding.number)
}

fn in_brief(cause: &CauseReport) -> String {
    let stuck = cause.function.as_ref().map(|_| format!("stuck in {}", cause.function_cell()));
    // The headline of a diagnosed cause has its releases.
    let onset = if cause.diagnosis.is_none() { cause.onset.as_ref() } else { None };
    let onset = onset.map(|it| format!("{} answers and {} does not", it.good, it.bad));
    let since = cause.culprit.as_ref().map(ToString::to_string).or(onset).map(|it| plain(&it));
    let change = cause.changed_function.as_ref().map(|it| format!("the change is in {}", code(it)));
    let probe = (cause.doubt == Some(Doubt::Probe)).then(|| Doubt::Probe.reason().to_owned());
    [Some(cause.headline()), change, stuck, since, probe]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join("; ")
}

fn read_record(finding: &Defect, hunt: &Path) -> Option<Details> {
    read_json(&finding.folder(hunt).join(FINDING_JSON)).ok().flatten()
}

fn is_unsupported(finding: &Defect, hunt: &Path) -> bool {
    if let Some(support) = read_record(finding, hunt).and_then(|it| it.support) {
        return support == Support::Experimental;
    }

    let text = std::fs::read_to_string(finding.folder(hunt).join(names::REDUCED));
    let script = parse_lenient(&text.unwrap_or_default(), "", &ParseOptions::default());
    script.is_ok_and(|script| Support::of(&script) == Support::Experimental)
}
