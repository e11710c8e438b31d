//! What a run has found that no earlier one had, each cause once, and whether the target is worse
//! than the reference in it.

use std::path::{Path, PathBuf};

use serde::Deserialize;

use super::earlier::Earlier;
use crate::commands::job::decisions::in_force;
use crate::defects::decisions::Decision;
use crate::defects::hunt::findings::Details;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::identity::{Identity, group_by_cause};
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::correctness::FindingKind;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::support::Support;
use crate::defects::reports::{CauseReport, Doubt};
use crate::defects::results::script_files_of;
use crate::defects::store::views::REPORT_JSON;
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_support::markdown::{code, plain};
use msf_support::order::Order;
use msf_support::storage::{RunDirectory, names, read_json};

const FINDING: &str = "finding";

/// A new defect or finding.
pub(super) struct New {
    pub(super) name: String,
    /// Its cause, as Markdown.
    pub(super) why: String,
    /// What target and reference do, as Markdown, unless the cause says it.
    pub(super) symptom: Option<String>,
    pub(super) script: PathBuf,
    /// A small size of that script, if it grows.
    pub(super) example: Option<String>,
    /// `None` of a regression.
    pub(super) no_regression: Option<&'static str>,
}

impl New {
    pub(super) fn is_finding(&self) -> bool {
        self.name.starts_with(FINDING)
    }

    pub(super) fn find_decision(&self) -> Option<&'static Decision> {
        in_force().find_in(self.script.parent()?)
    }
}

/// The labels of a run's solvers.
#[derive(Clone, Copy)]
pub(super) struct Pair<'a> {
    pub(super) target: &'a str,
    pub(super) reference: &'a str,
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
    fn why_no_regression(&self, pair: Pair<'_>) -> Option<&'static str> {
        let confirmed = self.confirmed.as_ref()?;
        let support = self.cause.as_ref().map_or(Support::Standard, |it| it.support);
        let is_hard = self.cause.as_ref().is_some_and(|it| it.doubt == Some(Doubt::Search));
        let doubt = Doubt::of_confirmed(confirmed, self.comparison.as_ref(), support);
        if let Some(doubt) = doubt.or(is_hard.then_some(Doubt::Search)) {
            return Some(doubt.reason());
        }

        let is_of_further = self.comparison.is_none() && confirmed.reference != pair.reference;
        is_of_further.then_some("only a further reference answers it")
    }
}

/// The confirmed defects, in the order of their list.
pub(super) fn defects(run: &RunDirectory, pair: Pair<'_>) -> anyhow::Result<Vec<New>> {
    let mut all = Vec::new();
    for defect in script_files_of(&[run.root()])? {
        let file = run.path(names::DEFECTS).join(&defect.name).join(REPORT_JSON);
        let report: Report = read_json(&file).ok().flatten().unwrap_or_default();
        let no_regression = report.why_no_regression(pair);
        let Report { title, cause, .. } = report;
        let rank = cause.as_ref().map(|it| it.rank);
        let example = cause.as_ref().and_then(|it| Some(it.growth.as_ref()?.example.clone()));

        let why = cause.map_or_else(|| "slow".to_owned(), |it| in_brief(&it));
        let symptom = title.map(|it| plain(&it));
        let new = New {
            name: format!("defect {}", defect.name),
            why,
            symptom,
            script: defect.best(),
            example,
            no_regression,
        };
        all.push((rank, new));
    }
    all.order_by_key(|(rank, _)| *rank);
    Ok(all.into_iter().map(|(_, new)| new).collect())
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

/// The wrong results among a hunt's findings, with the crashes last. Alike ones are one, whichever
/// of the two solvers has them.
pub(super) fn findings(
    hunt: &Path,
    found: &[&Defect],
    pair: Pair<'_>,
    earlier: &Earlier,
) -> Vec<New> {
    let open = found.iter().copied().filter(|it| !may_be_known(it, earlier));
    let mut groups = group_by_cause(open, |it| Identity::of_finding(it).without_solvers());
    groups.order_by_key(|group| group[0].kind == FindingKind::Crash);
    let new = |group: &Vec<&Defect>| {
        let is_in = |finding: &Defect, solver: &str| finding.solvers.iter().any(|it| it == solver);
        let own = group.iter().find(|it| is_in(it, pair.target));
        let first = own.unwrap_or(&group[0]);
        let script = first.folder(hunt).join(names::REDUCED);
        let no_regression = match own {
            None => Some("only the reference has it"),
            Some(own)
                if group.iter().any(|it| is_in(it, pair.reference))
                    || fails_alike(own, hunt, pair) =>
            {
                Some("the reference has it too")
            }
            Some(_) if group.iter().all(|it| it.once) => Some("it did not show a second time"),
            Some(_) if group.iter().all(|it| is_unsupported(it, hunt)) => {
                Some(Doubt::Experimental.reason())
            }
            Some(_) => None,
        };
        New {
            name: format!("{FINDING} {}", first.number),
            why: plain(&first.because),
            symptom: None,
            script,
            example: None,
            no_regression,
        }
    };
    groups.iter().map(new).collect()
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

/// Whether the reference did the same wrong thing as the target when all solvers were asked about
/// the reduced script.
fn fails_alike(finding: &Defect, hunt: &Path, pair: Pair<'_>) -> bool {
    let record = read_record(finding, hunt);
    let of = |solver: &str| record.as_ref()?.testimonies.iter().find(|it| it.solver == solver);
    of(pair.target).zip(of(pair.reference)).is_some_and(|(target, reference)| match finding.kind {
        FindingKind::Crash => reference.crash().is_some(),
        kind if kind.is_about_model() => reference.model_is_wrong(),
        _ => reference.answers == target.answers,
    })
}

/// An unreduced finding may have any known cause of its kind.
pub(super) fn may_be_known(finding: &Defect, earlier: &Earlier) -> bool {
    let identity = Identity::of_finding(finding);
    let mut known = earlier.settled.iter().chain(in_force().all().iter().map(|it| &it.cause));

    earlier.has_settled(finding)
        || (finding.is_unreduced() && known.any(|it| it.has_kind_of(&identity)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::defects::oracle::worth::ModelVerdict;
    use msf_solvers::solver::answer::Answer;

    fn finding(number: &str, solver: &str, operator: &str) -> Defect {
        serde_json::from_value(json!({
            "number": number, "kind": "invalid-model", "solvers": [solver], "because": "",
            "evidence": [], "seed": "", "instance": 0, "times": 1, "bytes": 1, "lines": 1,
            "bytes_before": 1,
            "likeness": {
                "direction": "wrong-model",
                "solvers": [solver],
                "about": { "operators": [operator] }
            },
        }))
        .expect("a finding")
    }

    #[test]
    fn a_wrong_result_is_listed_once_and_is_a_regression_only_if_the_reference_lacks_it() {
        let unreduced = Defect { size_note: Some(String::new()), ..finding("6", "new", "abs") };
        let all = [
            ("1", "old", "div"),
            ("2", "new", "div"),
            ("3", "new", "mod"),
            ("4", "new", "mod"),
            ("5", "old", "+"),
            ("7", "new", "*"),
        ]
        .map(|(number, solver, operator)| finding(number, solver, operator));
        let found: Vec<&Defect> = all.iter().chain([&unreduced]).collect();
        let hunt = tempfile::tempdir().expect("a folder");
        let wrong = |solver| {
            json!({
                "solver": solver, "version": "", "command": "", "answers": ["sat"], "model": "",
                "verdict": ModelVerdict::None, "own_check": Answer::InvalidModel(String::new()),
                "check_seconds": 0.0,
                "timed": {
                    "answer": Answer::Sat,
                    "cpu_seconds": 0.0,
                    "wall_seconds": 0.0,
                    "peak_memory_bytes": 0
                },
            })
        };
        let folder = all[5].folder(hunt.path());
        std::fs::create_dir_all(&folder).expect("a folder");
        std::fs::write(
            folder.join(FINDING_JSON),
            json!({ "testimonies": [wrong("new"), wrong("old")] }).to_string(),
        )
        .expect("a file");
        let news = findings(
            hunt.path(),
            &found,
            Pair { target: "new", reference: "old" },
            &Earlier::default(),
        );
        assert_eq!(
            news.iter().map(|it| (it.name.as_str(), it.no_regression)).collect::<Vec<_>>(),
            [
                ("finding 2", Some("the reference has it too")),
                ("finding 3", None),
                ("finding 5", Some("only the reference has it")),
                ("finding 7", Some("the reference has it too")),
                ("finding 6", None)
            ]
        );
    }
}
