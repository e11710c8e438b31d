//! What stays of a cause from one run and build to the next. Known findings, decisions, the
//! history of nights, `status` and the page's cards all go by it.
//!
//! It joins less than a store does, which can run the solvers. In doubt two causes differ, because
//! a known one must not hide a new one.

use std::collections::BTreeSet;
use std::path::Path;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::oracle::correctness::name_solvers;
use crate::defects::reports::CauseReport;
use crate::defects::reports::names::without_paths;
use crate::defects::shape::shape;
use crate::defects::store::views::{REPORT_JSON, SCRIPT};
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_support::digest::half_of;
use msf_support::markdown::code;
use msf_support::order::Order;
use msf_support::storage::{names, read_json};

/// What a solver prints for any stack overflow, null pointer or uncaught exception.
const VAGUE_MESSAGES: [&str; 3] = ["segfault", "Segmentation fault", "terminate"];
/// The kinds that are no finding's.
const SLOW: &str = "slow";
const GROWING: &str = "growing";

/// It has none of a user's words.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct Identity {
    /// [`SLOW`], [`GROWING`], or what is wrong. Users edit it, so it may be any word.
    kind: String,
    /// Of a finding: who is wrong, without versions and folders.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    solvers: Vec<String>,
    /// The hash of the reduced script, up to names and literals.
    #[serde(skip_serializing_if = "Option::is_none")]
    shape: Option<String>,
    pub(crate) operators: BTreeSet<String>,
    /// The function in which the target is stuck, or the signal of a crash.
    #[serde(skip_serializing_if = "Option::is_none")]
    place: Option<String>,
    /// What decides alone: a loop with its repeating caller, or the hash of a crash's message.
    #[serde(skip_serializing_if = "Option::is_none")]
    fault: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    changed_function: Option<String>,
    /// The option that undoes the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    cure: Option<String>,
}

impl Identity {
    /// Of a slow defect with this reduced script. Formats 1 and 2 have no report on its cause.
    pub(crate) fn of_defect(cause: Option<&CauseReport>, script: &str) -> Self {
        let growth = cause.and_then(|it| it.growth.as_ref());
        let text = growth.map_or(script, |it| &it.example);
        let script = parse_lenient(text, "", &ParseOptions::default()).ok();
        let shape = script.as_ref().map(|it| format!("{:032x}", shape(it)));

        let kind = if growth.is_some() { GROWING } else { SLOW }.to_owned();
        let Some(cause) = cause else { return Identity { kind, shape, ..Identity::default() } };

        let chain = growth.and_then(|it| it.chain.as_ref()).filter(|it| it.not_counted.is_none());
        let cure = cause.diagnosis.as_ref().and_then(|it| it.undoing_cure());
        Identity {
            kind,
            solvers: Vec::new(),
            shape,
            operators: cause.operators.clone(),
            // Without operators, a function would cover every other defect in it.
            place: cause.function.clone().filter(|_| !cause.is_rough),
            fault: chain.map(|it| format!("{} below {}", it.function, it.repeater)),
            changed_function: cause.changed_function.clone(),
            cure: cure.map(|it| it.argument.clone()),
        }
    }

    /// The same with the script in the defect's folder.
    pub(crate) fn of_defect_in(cause: Option<&CauseReport>, folder: &Path) -> Option<Self> {
        let mut files = [names::REDUCED, SCRIPT].into_iter();
        let script = files.find_map(|it| std::fs::read_to_string(folder.join(it)).ok())?;
        Some(Identity::of_defect(cause, &script))
    }

    pub(crate) fn of_finding(finding: &Defect) -> Self {
        let mut identity = Identity {
            kind: finding.kind.family().name().to_owned(),
            solvers: name_solvers(&finding.solvers),
            ..Identity::of_likeness(&finding.shape, finding.likeness.as_ref())
        };
        // An unreduced script has so many operators that it would hide other crashes.
        if finding.size_note.is_none() {
            identity.operators.extend(finding.operators.iter().cloned());
        }
        identity
    }

    /// Of a finding of which only this is known, as in an `earlier.json` before format 8.
    pub(crate) fn of_likeness(shape: &str, likeness: Option<&Likeness>) -> Self {
        let shape = Some(shape.to_owned()).filter(|it| !it.is_empty());
        let Some(likeness) = likeness else { return Identity { shape, ..Identity::default() } };

        // Many crashes end with one signal. A message may quote the script, so it is hashed.
        let signal = likeness.place().and_then(|place| {
            let vague = || VAGUE_MESSAGES.into_iter().find(|it| place.contains(it));
            Some(place).filter(|it| it.starts_with("signal ")).or_else(vague)
        });
        let message = likeness.place().filter(|_| signal.is_none());
        Identity {
            kind: likeness.direction().to_owned(),
            solvers: name_solvers(likeness.solvers()),
            shape,
            operators: likeness.operators().into_iter().map(str::to_owned).collect(),
            fault: message.map(|it| half_of(Sha256::new_with_prefix(it))),
            place: signal.map(str::to_owned),
            ..Identity::default()
        }
    }

    /// Of the defect or finding in a folder, with its cause in a line of Markdown. Formats 1 and 2
    /// have no report that names the cause.
    pub(crate) fn read(folder: &Path) -> Option<(Self, Option<String>)> {
        #[derive(Deserialize)]
        struct Record {
            defect: Option<Defect>,
            cause: Option<CauseReport>,
        }
        let read = |name| read_json::<Record>(&folder.join(name)).ok().flatten();

        if let Some(finding) = read(FINDING_JSON).and_then(|it| it.defect) {
            let identity = Identity::of_finding(&finding);
            let mut title = format!("{} of {}", finding.kind, identity.solvers.join(", "));
            let operators: Vec<String> = identity.operators.iter().map(|it| code(it)).collect();
            title.extend(operators.first().map(|_| format!(" on {}", operators.join(", "))));
            return Some((identity, Some(title)));
        }

        let cause = read(REPORT_JSON).and_then(|it| it.cause);
        let title = cause.as_ref().map(|it| without_paths(&it.headline(), &[]));
        Some((Identity::of_defect_in(cause.as_ref(), folder)?, title))
    }

    /// The same, with the kind as the title where no report names the cause.
    pub(crate) fn read_titled(folder: &Path) -> Option<(Self, String)> {
        let (identity, title) = Identity::read(folder)?;
        let title = title.unwrap_or_else(|| identity.kind.clone());
        Some((identity, title))
    }

    pub(crate) fn is_slow(&self) -> bool {
        [SLOW, GROWING].contains(&self.kind.as_str())
    }

    /// The same cause in whichever solver.
    pub(crate) fn without_solvers(self) -> Self {
        Identity { solvers: Vec::new(), ..self }
    }

    /// Whether the same solvers fail in the same way, as far as both say.
    pub(crate) fn has_kind_of(&self, other: &Identity) -> bool {
        self.kind.is_empty()
            || other.kind.is_empty()
            || (self.kind == other.kind && self.solvers == other.solvers)
    }

    /// The strongest evidence that both have decides.
    pub(crate) fn is_same_as(&self, other: &Identity) -> bool {
        let compare = |part: fn(&Identity) -> &Option<String>| {
            Some(part(self).as_ref()? == part(other).as_ref()?)
        };
        // One change can make both a small script slow and a template.
        if let Some(is_same) = compare(|it| &it.changed_function) {
            return is_same;
        }
        if !self.has_kind_of(other) {
            return false;
        }

        // Load can move a loop's repeating caller, but not a message.
        if let Some(is_same) = compare(|it| &it.fault).filter(|_| self.kind != GROWING) {
            return is_same;
        }
        if compare(|it| &it.shape) == Some(true) || compare(|it| &it.cure) == Some(true) {
            return true;
        }

        let [ours, theirs] = [&self.operators, &other.operators];
        let are_nested = ours.is_empty() == theirs.is_empty()
            && (ours.is_subset(theirs) || theirs.is_subset(ours));
        let are_equal = !ours.is_empty() && ours == theirs;
        compare(|it| &it.fault).unwrap_or_else(|| match compare(|it| &it.place) {
            // A signal says far less than a function.
            Some(is_there) => is_there && if self.is_slow() { are_nested } else { are_equal },
            None => are_equal,
        })
    }
}

/// Groups the items that have the cause of a group's first one, and keeps their order.
pub(crate) fn group_by_cause<T>(
    items: impl IntoIterator<Item = T>,
    identify: impl Fn(&T) -> Identity,
) -> Vec<Vec<T>> {
    let mut groups: Vec<(Identity, Vec<T>)> = Vec::new();
    for item in items {
        let identity = identify(&item);
        match groups.iter_mut().find(|(first, _)| first.is_same_as(&identity)) {
            Some((_, group)) => group.push(item),
            None => groups.push((identity, vec![item])),
        }
    }
    groups.into_iter().map(|(_, group)| group).collect()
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
            cause.iter().all(may_join) && defects[cause[0]].identity.is_same_as(&defect.identity)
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

    fn is_same(one: &str, other: &str) -> bool {
        let [one, other] = [one, other].map(|it| {
            let text = format!("kind = 'slow'\n{}", it.replace(';', "\n"));
            toml::from_str::<Identity>(&text).expect("an identity")
        });
        assert_eq!(one.is_same_as(&other), other.is_same_as(&one));
        one.is_same_as(&other)
    }

    #[test]
    fn a_function_alone_does_not_make_two_causes_one() {
        let at = "place = 'f'; operators = ['str.at']";
        assert!(is_same(at, "place = 'f'; operators = ['str.at', 'div']"));
        assert!(!is_same(at, "place = 'f'; operators = ['div']"));
        assert!(!is_same(at, "place = 'f'"));
        assert!(!is_same(at, "place = 'g'; operators = ['str.at']"));
    }

    #[test]
    fn a_crash_that_names_no_place_is_known_only_with_the_same_operators() {
        for message in ["signal 11", "cvc suffered a segfault."] {
            let crash = |solver: &str, operators: &[&str]| {
                let likeness = serde_json::json!({
                    "direction": {"other": "crash"}, "solvers": [solver], "about": {"place": message}
                });
                let likeness = serde_json::from_value(likeness).expect("a likeness");
                let operators = operators.iter().map(|&it| it.to_owned()).collect();
                Identity { operators, ..Identity::of_likeness("", Some(&likeness)) }
            };

            let known = crash("/home/me@corp/cvc5@1.5.0", &["+"]);
            assert!(known.is_same_as(&crash("cvc5@1.3.2", &["+"])), "{known:?}");
            assert!(!known.is_same_as(&crash("cvc5", &["+", "div"])));
            assert!(!crash("cvc5", &[]).is_same_as(&crash("cvc5", &[])));
        }
    }

    #[test]
    fn one_cause_is_joined_only_across_the_runs_of_one_target() {
        let defects =
            [("a", "z3"), ("a", "z3"), ("b", "cvc5"), ("c", "z3")].map(|(run, target)| OfRun {
                run: Path::new(run),
                target,
                identity: Identity::of_likeness("1", None),
            });

        assert_eq!(group_across_runs(&defects), [vec![0, 3], vec![1], vec![2]]);
    }

    #[test]
    fn a_loop_or_a_message_decides_whatever_the_operators_are() {
        assert!(is_same("fault = 'a'; operators = ['div']", "fault = 'a'; operators = ['mod']"));
        assert!(!is_same("fault = 'a'; operators = ['div']", "fault = 'b'; operators = ['div']"));
    }

    #[test]
    fn another_changed_function_is_another_cause_even_of_the_same_script() {
        assert!(is_same("shape = '1'; changed-function = 'a'", "shape = '1'"));
        assert!(!is_same(
            "shape = '1'; changed-function = 'a'",
            "shape = '1'; changed-function = 'b'"
        ));
        assert!(!is_same("", ""), "nothing is known of either");

        let [slow, growing] = [SLOW, GROWING].map(|kind| Identity {
            kind: kind.to_owned(),
            changed_function: Some("a".to_owned()),
            ..Identity::default()
        });
        assert!(slow.is_same_as(&growing));
    }
}
