//! Which match makes a candidate a member of a cause. A known cause asks for most, because its
//! members are not reported.

use super::entry::Entry;
use super::link::Link;
use super::signature::Signature;
use crate::defects::cause::{Clue, Clues, Match, Ruling, compare};
use crate::defects::explain::stacks::likeness;

/// A cause, and a candidate that may have it.
pub(super) struct Pair<'a> {
    pub(super) key: Option<&'a Signature>,
    /// The cause's reduced scripts, the most exact first.
    pub(super) reduced: Vec<&'a Entry>,
    pub(super) candidate: &'a Entry,
    /// How many of the store's causes are missing rewrites.
    pub(super) rewrite_causes: usize,
}

impl Pair<'_> {
    /// Why the candidate has the cause; `None` if it has another, or no clue can tell.
    pub(super) fn link(&self) -> Option<Link> {
        let known = || self.reduced.iter().filter(|it| it.found.is_known());
        let mut new = self.reduced.iter().filter(|it| !it.found.is_known());
        if self.candidate.found.is_known() && !new.all(|it| may_excuse(self.candidate, it)) {
            return None;
        }

        let clue = match known().next() {
            Some(_) => known().filter_map(|it| self.match_known(it)).min(),
            None => self.match_new(),
        }?;
        let stacks = (clue >= Clue::Operators).then(|| self.compare_stacks());
        Some(Link::Clue(clue, stacks.flatten()))
    }

    fn match_new(&self) -> Option<Clue> {
        // Samples wander, so those of a further template would draw in the templates of other loops.
        let further = self.reduced.iter().map(|it| Clues { hot: None, ..it.list_clues() });
        let stacks = self.reduced[0].list_clues().stacks;
        let all = self.key.map(|it| Clues { stacks, ..it.list_clues() }).into_iter().chain(further);

        let clues = self.candidate.list_clues();
        let ruling = Ruling::of_all(all.map(|it| compare(&it, &clues)));
        let weakest = if self.may_guess() { Match::Possible } else { Match::Probable };

        let is_true_of_script = |clue: &Clue| *clue == Clue::Commit || !self.has_other_claims();
        ruling.by.filter(|_| ruling.strength >= weakest).filter(is_true_of_script)
    }

    /// Of several missing rewrites, any may be at fault. Two parts of one script are each slow
    /// without the other, so a guess also needs one that was reduced from another script.
    fn may_guess(&self) -> bool {
        let is_rewrite = self.reduced[0].signature().is_some_and(|it| !it.rewrites.is_empty());
        let is_other_script = |it: &&Entry| it.found.text != self.candidate.found.text;

        !is_rewrite || (self.rewrite_causes <= 1 && self.reduced.iter().any(is_other_script))
    }

    /// A report says that the release and the cure of a cause are those of a user's script, so they
    /// must have shown on that script.
    fn has_other_claims(&self) -> bool {
        let list_claims =
            |entry: &Entry| entry.diagnosis().map(|it| (it.first_bad.clone(), it.cure.clone()));

        self.candidate.signature().is_some_and(|it| it.is_users)
            && self.reduced.iter().any(|it| list_claims(it) != list_claims(self.candidate))
    }

    fn match_known(&self, known: &Entry) -> Option<Clue> {
        if !may_excuse(known, self.candidate) {
            return None;
        }

        // Short runs are too weak a reason to report a known cause again.
        let ours = self.candidate.list_clues();
        let theirs = [known.list_clues(), known.list_clues().without_diagnosis()];
        let mut rulings = theirs.iter().map(|it| compare(it, &ours));
        let clue = rulings.find(|it| it.strength >= Match::Possible)?.by?;

        // A known defect that was ranked last has failed no night, so it must not hide a script
        // that would.
        let hides_regression = known.doubt().is_some() && self.candidate.promises_regression();
        (!hides_regression || matches!(clue, Clue::Commit | Clue::Shape)).then_some(clue)
    }

    /// How alike the candidate's stacks are to the nearest reduced script's.
    fn compare_stacks(&self) -> Option<f64> {
        let ours = &self.candidate.reduced.as_ref()?.stacks;
        let all = self.reduced.iter().filter_map(|it| likeness(ours, &it.reduced.as_ref()?.stacks));
        all.reduce(f64::max)
    }
}

/// Whether the build of a known script fails on a candidate too. Without that build, their causes
/// must be the same beyond doubt. A reduction can slip from a new cause to a known one, so the
/// script before it must fit too.
fn may_excuse(known: &Entry, candidate: &Entry) -> bool {
    let is_same = || compare(&known.list_clues(), &candidate.list_clues()).strength == Match::Same;
    let has_slipped = || {
        let before = candidate.narrowed.as_ref().and_then(|it| it.signature.as_ref());
        let signatures = before.zip(known.signature());
        signatures.is_some_and(|(ours, theirs)| {
            !theirs.operators.is_empty() && ours.operators.is_disjoint(&theirs.operators)
        })
    };

    candidate.may_be_as_old_as(known)
        || (!candidate.is_newer_than(known) && is_same() && !has_slipped())
}
