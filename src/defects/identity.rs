//! The causes of the defects and findings in folders, and which of several runs have one.

mod judged;

use std::path::Path;

use serde::Deserialize;

pub(crate) use self::judged::{name_release, read_build};
use crate::defects::cause::{GROWING, Identity, SLOW};
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::reports::CauseReport;
use crate::defects::reports::names::without_paths;
use crate::defects::shape::shape;
use crate::defects::store::views::{REPORT_JSON, SCRIPT};
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_support::markdown::code;
use msf_support::order::Order;
use msf_support::storage::{names, read_json};

impl Identity {
    /// Of a slow defect with this reduced script. Formats 1 and 2 have no report on its cause.
    pub(crate) fn of_defect(cause: Option<&CauseReport>, script: &str) -> Self {
        let growth = cause.and_then(|it| it.growth.as_ref());
        let text = growth.map_or(script, |it| &it.example);
        let script = parse_lenient(text, "", &ParseOptions::default()).ok();
        let shape = script.as_ref().map(|it| format!("{:032x}", shape(it)));

        let kind = if growth.is_some() { GROWING } else { SLOW }.to_owned();
        let Some(cause) = cause else { return Identity { kind, shape, ..Identity::default() } };

        let chain = growth.and_then(|it| it.chain.as_ref()?.name_counted());
        let cure = cause.diagnosis.as_ref().and_then(|it| it.undoing_cure());
        Identity {
            kind,
            shape,
            operators: cause.operators.clone(),
            // Without operators, a function would cover every other defect in it.
            place: cause.function.clone().filter(|_| !cause.is_rough),
            fault: chain.map(|(function, repeater)| format!("{function} below {repeater}")),
            changed_function: cause.changed_function.clone(),
            cure: cure.map(|it| it.argument.clone()),
            ..Identity::default()
        }
    }

    /// The same with the script in the defect's folder.
    pub(crate) fn of_defect_in(cause: Option<&CauseReport>, folder: &Path) -> Option<Self> {
        let mut files = [names::REDUCED, SCRIPT].into_iter();
        let script = files.find_map(|it| std::fs::read_to_string(folder.join(it)).ok())?;
        Some(Identity::of_defect(cause, &script))
    }

    /// Of the defect or finding in a folder, with its cause in a line of Markdown. Formats 1 and 2
    /// have no report that names the cause.
    pub(crate) fn read(folder: &Path) -> Option<(Self, Option<String>)> {
        #[derive(Deserialize)]
        struct Record {
            defect: Option<Defect>,
            cause: Option<CauseReport>,
            confirmed: Option<Confirmed>,
        }
        #[derive(Deserialize)]
        struct Confirmed {
            target: String,
        }
        let read = |name| read_json::<Record>(&folder.join(name)).ok().flatten();

        if let Some(finding) = read(FINDING_JSON).and_then(|it| it.defect) {
            let identity = Identity::of_finding(&finding).judged_in(folder, &finding.solvers);
            let mut title = format!("{} of {}", finding.kind, identity.solvers.join(", "));
            let operators: Vec<String> = identity.operators.iter().map(|it| code(it)).collect();
            title.extend(operators.first().map(|_| format!(" on {}", operators.join(", "))));
            return Some((identity, Some(title)));
        }

        let (cause, confirmed) = read(REPORT_JSON).map_or_default(|it| (it.cause, it.confirmed));
        let title = cause.as_ref().map(|it| without_paths(&it.headline(), &[]));
        let target = confirmed.map(|it| it.target);
        let identity = Identity::of_defect_in(cause.as_ref(), folder)?;
        Some((identity.judged_in(folder, target.as_slice()), title))
    }

    /// The same, with the kind as the title where no report names the cause.
    pub(crate) fn read_titled(folder: &Path) -> Option<(Self, String)> {
        let (identity, title) = Identity::read(folder)?;
        let title = title.unwrap_or_else(|| identity.kind.clone());
        Some((identity, title))
    }
}

/// A slow defect of one of several runs.
pub(crate) struct OfRun<'a> {
    pub(crate) run: &'a Path,
    pub(crate) target: &'a str,
    pub(crate) identity: Identity,
}

/// The positions of each cause's defects, in the order given. Defects of different targets are
/// never joined, and neither are those of one run: the run has more evidence.
pub(crate) fn group_across_runs(defects: &[OfRun<'_>]) -> Vec<Vec<usize>> {
    // The fewest operators start the causes, so that the count does not depend on the caller's
    // order.
    let mut ordered: Vec<(usize, &OfRun<'_>)> = defects.iter().enumerate().collect();
    ordered.order_by_key(|&(_, it)| (it.identity.operators.len(), &it.identity, it.run));

    let mut causes: Vec<Vec<usize>> = Vec::new();
    for (position, defect) in ordered {
        let may_join =
            |&it: &usize| defects[it].run != defect.run && defects[it].target == defect.target;
        let is_same = |cause: &&mut Vec<usize>| {
            cause.iter().all(may_join) && defects[cause[0]].identity.is_like(&defect.identity)
        };
        match causes.iter_mut().find(is_same) {
            Some(cause) => cause.push(position),
            None => causes.push(vec![position]),
        }
    }

    for cause in &mut causes {
        cause.sort_unstable();
    }
    causes.sort();
    causes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_cause_is_joined_only_across_the_runs_of_one_target() {
        let defects =
            [("a", "z3"), ("a", "z3"), ("b", "cvc5"), ("c", "z3")].map(|(run, target)| OfRun {
                run: Path::new(run),
                target,
                identity: Identity { shape: Some("1".into()), ..Identity::default() },
            });

        assert_eq!(group_across_runs(&defects), [vec![0, 3], vec![1], vec![2]]);
    }
}
