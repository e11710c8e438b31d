//! The clues that stay of a cause from one run and build to the next. Decisions, the history of
//! nights and known findings store them.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::clues::{Clues, Kind};
use super::matching::{Match, compare};
use crate::defects::oracle::correctness::name_solvers;
use msf_support::order::Order;

/// The kinds that are no finding's.
pub(crate) const SLOW: &str = "slow";
pub(crate) const GROWING: &str = "growing";

/// It has none of a user's words.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case", deny_unknown_fields)]
pub(crate) struct Identity {
    /// [`SLOW`], [`GROWING`], or what is wrong. Users edit it, so it may be any word.
    pub(crate) kind: String,
    /// Of a finding: who is wrong, without versions and folders.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) solvers: Vec<String>,
    /// The hash of the reduced script, up to names and literals.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) shape: Option<String>,
    /// The hash of a finding's script as it was found.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) original: Option<String>,
    pub(crate) operators: BTreeSet<String>,
    /// The hashes of the options and tactics that a finding needs. `None` before
    /// format 9.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) commands: Option<BTreeSet<String>>,
    /// Whether the operators and commands are only what an unreduced script has.
    #[serde(rename = "unreduced", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unreduced: bool,
    /// The function in which the target is stuck, or the signal of a crash.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) place: Option<String>,
    /// What decides alone: a loop with its repeating caller, or the hash of a crash's message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) fault: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) changed_function: Option<String>,
    /// The option that undoes the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) cure: Option<String>,
    /// The name of the build in which it was judged; `None` of a wrapper script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) build: Option<String>,
    /// Whether the reference has it, and not the target.
    #[serde(rename = "of-reference", skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_of_reference: bool,
}

impl Identity {
    #[must_use]
    pub(crate) fn in_build(self, build: Option<&str>) -> Self {
        Identity { build: build.map(str::to_owned), ..self }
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

    fn compare(&self, other: &Identity) -> Match {
        // A cause of which little is known must still match its own decision.
        let is_equal = || self.clone().in_build(other.build.as_deref()) == *other;

        match compare(&self.list_clues(), &other.list_clues()).strength {
            Match::Probable if is_equal() => Match::Same,
            strength => strength,
        }
    }

    fn list_clues(&self) -> Clues<'_> {
        let grows = self.kind == GROWING;
        let fault = self.fault.as_deref();
        let place = self.place.as_deref();

        Clues {
            change: self.changed_function.as_deref().map(|it| (it, None)),
            kind: (!self.kind.is_empty()).then(|| Kind(&self.kind, &self.solvers)),
            message: fault.filter(|_| !grows),
            original: self.original.as_deref(),
            shape: self.shape.as_deref().and_then(|it| u128::from_str_radix(it, 16).ok()),
            cure: self.cure.as_deref(),
            chain: fault.filter(|_| grows).and_then(|it| it.split_once(" below ")),
            commands: self.commands.clone(),
            function: place.filter(|_| self.is_slow()),
            signal: place.filter(|_| !self.is_slow()),
            operators: Some(Cow::Borrowed(&self.operators)),
            is_unreduced: self.is_unreduced,
            ..Clues::default()
        }
    }

    /// The least is what needs least, and so is nearest to its cause.
    fn rank_vagueness(&self) -> (bool, usize) {
        let operators = self.operators.iter().filter(|it| *it != "true" && *it != "false");
        (self.is_unreduced, operators.count() + self.commands.as_ref().map_or(0, BTreeSet::len))
    }
}

/// Groups the items that have one cause, and keeps their order. The most exact ones start the
/// groups, so that a vague one cannot join two causes.
pub(crate) fn group_by_cause<T>(
    items: impl IntoIterator<Item = T>,
    identify: impl Fn(&T) -> Identity,
) -> Vec<Vec<T>> {
    let mut items: Vec<Option<T>> = items.into_iter().map(Some).collect();
    let identities: Vec<Identity> = items.iter().flatten().map(identify).collect();

    let take = |group: Vec<usize>| group.into_iter().filter_map(|it| items[it].take()).collect();
    group_positions(&identities).into_iter().map(take).collect()
}

fn group_positions(identities: &[Identity]) -> Vec<Vec<usize>> {
    let mut positions: Vec<usize> = (0..identities.len()).collect();
    positions.order_by_key(|&it| identities[it].rank_vagueness());

    let mut groups =
        group_with_first(positions, |&first, &it| identities[first].is_like(&identities[it]));
    for group in &mut groups {
        group.sort_unstable();
    }
    groups.sort();
    groups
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

    #[test]
    fn a_crash_that_needs_only_a_tactic_has_every_crash_with_that_tactic() {
        let crashes = [
            "commands = ['t']; operators = ['bvsmulo']",
            "commands = []; operators = ['bvsmulo']",
            "commands = ['o', 't']; operators = ['*']",
            "commands = ['t']; operators = ['false', 'true']",
            "commands = ['u']",
        ]
        .map(|it| read(&format!("kind = 'crash'; solvers = ['z3']; place = 'signal 11'; {it}")));

        assert_eq!(group_positions(&crashes), [vec![0, 2, 3], vec![1], vec![4]]);
        assert!(crashes[3].covers(&crashes[0]) && !crashes[0].covers(&crashes[3]));
    }

    #[test]
    fn a_decision_of_format_8_covers_its_crash_on_a_script_without_operators() {
        let decided = "kind = 'crash'; fault = 'm'; shape = '1'";
        assert!(read(decided).covers(&read(&format!("{decided}; original = '2'; commands = []"))));
    }
}
