//! Which slow defects of a list are marked, and which of their scripts a decision covers.

use std::path::PathBuf;

use crate::commands::job::excuses::Excuses;
use crate::defects::builds::Harm;
use crate::defects::cause::Identity;
use crate::defects::excuse::{Failure, Scripts};
use crate::defects::reports::{Certainty, DefectReport};
use crate::defects::store::Store;
use crate::defects::store::views::List;
use msf_smt::smtlib::script::Script;

/// `build` is that of the store's target.
pub(super) fn note_decisions(
    list: &mut List,
    store: &Store,
    build: Option<&str>,
    excuses: Excuses<'_>,
) {
    // An identity parses its script, and a triage writes its list often.
    if excuses.decisions.all().is_empty() {
        return;
    }

    for defect in &list.defects {
        let identity = Identity::of_defect(Some(&defect.cause), &defect.script).in_build(build);
        let failure = Failure::new(identity, Harm::Slow, || list_scripts(defect, store));

        if let Some(decision) = excuses.find_decision(&failure) {
            list.marked.insert(defect.number, decision.to_string());
            let is_old = |script: &Script| {
                let scripts = || Some(vec![(PathBuf::new(), script.clone())]);
                let member = Failure::new(failure.identity.clone(), Harm::Slow, scripts);
                excuses.trial.excuses(&decision.cause, &member)
            };
            list.uncovered.extend(list_uncovered(defect, store, &is_old));
        }
    }
}

/// The reported script, reduced and as it was found.
fn list_scripts(defect: &DefectReport, store: &Store) -> Scripts {
    let best = &store.entries()[*defect.ids.first()?];
    let as_found = best.growing().is_none().then(|| best.found.script.0.clone());

    let scripts = [best.failing().into_owned()].into_iter().chain(as_found);
    Some(scripts.map(|it| (PathBuf::new(), it)).collect())
}

/// The user's scripts of a marked defect that were quick in the decision's build, and those that
/// only a guess has put there and that lack its operators. One component can have two loops, and a
/// decision names one.
fn list_uncovered(
    defect: &DefectReport,
    store: &Store,
    is_old: &dyn Fn(&Script) -> bool,
) -> Vec<String> {
    let is_certain = |place: usize| defect.cause.joined[place].certainty == Certainty::High;
    let is_covered = |place: usize| {
        let entry = &store.entries()[defect.ids[place]];
        let operators = entry.signature().map(|it| &it.operators);

        let has_cause = (is_certain(0) && is_certain(place))
            || operators.is_some_and(|it| defect.cause.operators.is_subset(it));

        entry.found.bred_as.is_some() || (has_cause && is_old(&entry.found.script.0))
    };

    let uncovered = (1..defect.members.len()).filter(|&place| !is_covered(place));
    uncovered.map(|place| defect.members[place].path.clone()).collect()
}
