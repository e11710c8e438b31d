//! What stays of a cause from one run and build to the next. Known findings, decisions, the
//! history of nights, `status` and the page's cards all go by it.
//!
//! It joins less than a store does, which can run the solvers. In doubt two causes differ, because
//! a known one must not hide a new one.

mod clues;
mod judged;

use std::collections::BTreeSet;
use std::path::Path;

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use self::clues::Match;
pub(crate) use self::judged::read_build;
use crate::defects::hunt::likeness::Likeness;
use crate::defects::hunt::outcome::Defect;
use crate::defects::hunt::outcome::names::FINDING_JSON;
use crate::defects::oracle::correctness::{FindingKind, name_solvers};
use crate::defects::reports::CauseReport;
use crate::defects::reports::names::without_paths;
use crate::defects::shape::shape;
use crate::defects::store::views::{REPORT_JSON, SCRIPT};
use msf_smt::smtlib::parser::{ParseOptions, parse_lenient};
use msf_smt::smtlib::script::Script;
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
    /// The hash of a finding's script as it was found.
    #[serde(skip_serializing_if = "Option::is_none")]
    original: Option<String>,
    pub(crate) operators: BTreeSet<String>,
    /// Whether the operators are only what an unreduced script has.
    #[serde(rename = "unreduced", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unreduced: bool,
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
    /// The name of the build in which it was judged; `None` of a wrapper script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) build: Option<String>,
    /// Whether the reference has it, and not the target.
    #[serde(rename = "of-reference", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_of_reference: bool,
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
            shape,
            operators: cause.operators.clone(),
            // Without operators, a function would cover every other defect in it.
            place: cause.function.clone().filter(|_| !cause.is_rough),
            fault: chain.map(|it| format!("{} below {}", it.function, it.repeater)),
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

    pub(crate) fn of_finding(finding: &Defect) -> Self {
        let mut identity = Identity {
            kind: finding.kind.family().name().to_owned(),
            solvers: name_solvers(&finding.solvers),
            original: finding.original.clone(),
            // Before format 9 nothing else told an unreduced finding, and histories count them apart.
            is_unreduced: finding.size_note.is_some() && finding.original.is_some(),
            ..Identity::of_likeness(&finding.shape, finding.likeness.as_ref())
        };
        if finding.size_note.is_none() || identity.is_unreduced {
            identity.operators.extend(finding.operators.iter().cloned());
        }
        identity
    }

    /// Of a script on which the solver with this label has failed, and which nobody has checked.
    pub(crate) fn of_suspect(kind: FindingKind, solver: &String, script: &Script) -> Self {
        Identity {
            kind: kind.family().name().to_owned(),
            solvers: name_solvers(std::slice::from_ref(solver)),
            operators: script.telling_operators().into_iter().map(str::to_owned).collect(),
            is_unreduced: true,
            ..Identity::default()
        }
    }

    #[must_use]
    pub(crate) fn in_build(self, build: Option<&str>) -> Self {
        Identity { build: build.map(str::to_owned), ..self }
    }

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

    pub(crate) fn is_slow(&self) -> bool {
        [SLOW, GROWING].contains(&self.kind.as_str())
    }

    /// Whether it is a finding about the program with this label, in whichever version.
    pub(crate) fn is_about(&self, solver: &String) -> bool {
        name_solvers(std::slice::from_ref(solver)).iter().all(|it| self.solvers.contains(it))
    }

    /// Whether lists show the two as one cause.
    pub(crate) fn is_like(&self, other: &Identity) -> bool {
        self.compare(other) >= Match::Probable
    }

    /// Whether the two are one cause beyond doubt.
    pub(crate) fn is_same_as(&self, other: &Identity) -> bool {
        self.compare(other) == Match::Same
    }

    /// Whether this known cause excuses a failure, provided that its build fails on that script.
    pub(crate) fn may_cover(&self, failure: &Identity) -> bool {
        (failure.is_of_reference || !self.is_of_reference) && self.is_like(failure)
    }

    /// Whether it does so without a run.
    pub(crate) fn covers(&self, failure: &Identity) -> bool {
        let has_one_build = self.build.is_some() && self.build == failure.build;
        self.may_cover(failure) && (has_one_build || self.is_same_as(failure))
    }
}

/// Groups the items that have the cause of a group's first one, and keeps their order.
pub(crate) fn group_by_cause<T>(
    items: impl IntoIterator<Item = T>,
    identify: impl Fn(&T) -> Identity,
) -> Vec<Vec<T>> {
    let identified = items.into_iter().map(|it| (identify(&it), it));
    let groups = group_with_first(identified, |(first, _), (own, _)| first.is_like(own));
    groups.into_iter().map(|group| group.into_iter().map(|(_, it)| it).collect()).collect()
}

/// Puts each item into the first group whose first item it `joins`, and keeps their order.
pub(crate) fn group_with_first<T>(
    items: impl IntoIterator<Item = T>,
    joins: impl Fn(&T, &T) -> bool,
) -> Vec<Vec<T>> {
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        match groups.iter_mut().find(|group| joins(&group[0], &item)) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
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

    fn is_like(one: &str, other: &str) -> bool {
        let [one, other] = [one, other].map(|it| {
            let text = format!("kind = 'slow'\n{}", it.replace(';', "\n"));
            toml::from_str::<Identity>(&text).expect("an identity")
        });
        assert_eq!(one.is_like(&other), other.is_like(&one));
        one.is_like(&other)
    }

    fn read(keys: &str) -> Identity {
        toml::from_str(&keys.replace(';', "\n")).expect("an identity")
    }

    #[test]
    fn without_a_run_two_clues_must_agree_and_only_the_shape_may_differ() {
        let known = read("kind = 'crash'; fault = 'm'; operators = ['div']; shape = '1'");

        assert!(
            known.covers(&read("kind = 'crash'; fault = 'm'; operators = ['div']; shape = '2'"))
        );
        let other = read("kind = 'crash'; fault = 'm'; operators = ['mod']; shape = '2'");
        assert!(known.may_cover(&other) && !known.covers(&other));

        let changed = |rest| read(&format!("kind = 'slow'; changed-function = 'f'; {rest}"));
        assert!(!changed("place = 'a'").covers(&changed("place = 'b'")));
    }

    #[test]
    fn a_comparison_that_only_holds_the_faulty_term_tells_no_causes_apart() {
        let crash = |original: u32, operators: &str| {
            read(&format!(
                "kind = 'crash'; fault = 'm'; original = '{original}'; operators = [{operators}]"
            ))
        };

        assert!(crash(1, "'div'").covers(&crash(2, "'>', 'div'")));
        assert!(!crash(1, "'<'").covers(&crash(2, "'>'")));
    }

    #[test]
    fn a_probable_cause_covers_the_failures_of_its_own_build() {
        let crash = |operator, build| {
            read(&format!("kind = 'crash'; fault = 'm'; operators = ['{operator}']"))
                .in_build(build)
        };

        assert!(crash("div", Some("a")).covers(&crash("mod", Some("a"))));
        assert!(!crash("div", Some("a")).covers(&crash("mod", Some("b"))));
        assert!(!crash("div", None).covers(&crash("mod", None)));
    }

    #[test]
    fn an_unreduced_script_is_told_by_its_original_and_not_by_its_kind() {
        let unreduced = |original, operator| {
            read(&format!(
                "kind = 'crash'; place = 'signal 11'; unreduced = true; original = '{original}'; \
                 operators = ['+', '{operator}']"
            ))
        };
        let reduced = read("kind = 'crash'; place = 'signal 11'; operators = ['div']");

        assert!(unreduced(1, "div").covers(&unreduced(1, "div")));
        assert!(!unreduced(1, "div").may_cover(&unreduced(2, "div")));
        assert!(reduced.may_cover(&unreduced(1, "div")) && !reduced.covers(&unreduced(1, "div")));
        assert!(!reduced.may_cover(&unreduced(1, "mod")));
    }

    #[test]
    fn a_fault_of_the_reference_covers_none_of_the_target() {
        let of_target = read("kind = 'crash'; fault = 'm'; operators = ['div']");
        let of_reference = Identity { is_of_reference: true, ..of_target.clone() };

        assert!(of_reference.covers(&of_reference) && !of_reference.may_cover(&of_target));
    }

    #[test]
    fn a_function_alone_does_not_make_two_causes_one() {
        let at = "place = 'f'; operators = ['str.at']";
        assert!(is_like(at, "place = 'f'; operators = ['str.at', 'div']"));
        assert!(!is_like(at, "place = 'f'; operators = ['div']"));
        assert!(!is_like(at, "place = 'f'"));
        assert!(!is_like(at, "place = 'g'; operators = ['str.at']"));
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
            assert!(known.is_like(&crash("cvc5@1.3.2", &["+"])), "{known:?}");
            assert!(!known.is_like(&crash("cvc5", &["+", "div"])));
            assert!(!crash("cvc5", &[]).is_like(&crash("cvc5", &[])));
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
        assert!(is_like("fault = 'a'; operators = ['div']", "fault = 'a'; operators = ['mod']"));
        assert!(!is_like("fault = 'a'; operators = ['div']", "fault = 'b'; operators = ['div']"));
    }

    #[test]
    fn another_changed_function_is_another_cause_even_of_the_same_script() {
        assert!(is_like("shape = '1'; changed-function = 'a'", "shape = '1'"));
        assert!(!is_like(
            "shape = '1'; changed-function = 'a'",
            "shape = '1'; changed-function = 'b'"
        ));
        assert!(!is_like("", ""), "nothing is known of either");

        let [slow, growing] = [SLOW, GROWING].map(|kind| Identity {
            kind: kind.to_owned(),
            changed_function: Some("a".to_owned()),
            ..Identity::default()
        });
        assert!(slow.is_like(&growing));
    }
}
