//! The clues to the cause of an examined candidate.

use std::borrow::Cow;

use super::entry::Entry;
use super::signature::{Pairing, Signature};
use crate::defects::cause::{Clues, GROWING, Kind, Match, SLOW, compare};
use crate::defects::explain::stacks::Shares;
use crate::defects::oracle::theory::Theory;

static NO_STACKS: Shares = Shares::new();

impl Signature {
    pub(super) fn list_clues(&self) -> Clues<'_> {
        let growing = self.growing.as_deref();
        let are_releases = self.pairing == Pairing::Releases;
        // A missing rewrite shows in scripts of all kinds.
        let has_manner = self.theory != Theory::Unrecorded && self.rewrites.is_empty();
        let commands = self.needs.iter().filter(|it| !self.theory_implies(it));

        let operators = match self.rewrites.is_empty() {
            true if are_releases && self.is_rough => None,
            true => Some(Cow::Borrowed(&self.operators)),
            false => (!are_releases).then(|| Cow::Owned(self.name_operators())),
        };
        Clues {
            change: self.only_change().map(|it| (it.function.as_str(), Some(it.hash))),
            changes: Some(&self.changes),
            kind: Some(Kind(if growing.is_some() { GROWING } else { SLOW }, &[])),
            chain: growing.and_then(|it| it.chain.as_ref()?.name_counted()),
            hot: growing.map(|it| &it.function),
            rewrites: Some(&self.rewrites),
            is_explained: self.rewrites.sufficient,
            onset: self.onset.as_ref(),
            is_hard: (self.pairing == Pairing::Solvers).then_some(self.known_limit),
            manner: has_manner.then_some((self.theory, self.symptom)),
            commands: has_manner.then(|| commands.map(ToString::to_string).collect()),
            operators,
            stacks: (!are_releases).then_some(&NO_STACKS),
            ..Clues::of_diagnosis(self.diagnosis.as_ref())
        }
    }

    /// Whether two diagnoses show one change in the solver.
    pub(super) fn has_change_of(&self, other: &Signature) -> bool {
        let [ours, theirs] = [self, other].map(|it| Clues::of_diagnosis(it.diagnosis.as_ref()));
        compare(&ours, &theirs).strength >= Match::Probable
    }
}

impl Entry {
    pub(super) fn list_clues(&self) -> Clues<'_> {
        let of_signature = self.signature().map_or_default(Signature::list_clues);
        let sampled = self.reduced.as_ref().map_or(&NO_STACKS, |it| &it.stacks);

        Clues {
            commit: self.culprit.as_ref(),
            shape: Some(self.shape),
            // A diagnosis tests no operators.
            operators: of_signature.operators.clone().filter(|_| self.is_narrowed()),
            stacks: of_signature.stacks.and(Some(sampled)),
            ..of_signature
        }
    }

    /// Whether the reduction of one of the two may attribute the other.
    pub(super) fn may_share_cause(&self, other: &Entry) -> bool {
        let signatures = self.signature().zip(other.signature());
        signatures.is_some_and(|(ours, theirs)| {
            compare(&ours.list_clues(), &theirs.list_clues()).strength >= Match::Related
        })
    }
}
