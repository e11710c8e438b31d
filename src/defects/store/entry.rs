//! All that the store knows of one candidate.

use std::borrow::Cow;
use std::collections::BTreeMap;

use super::event::{
    Anonymised, Dismissal, Explained, Fact, Form, Found, Judgement, LearnedPattern, Origin,
    Reduced, Setting, Tried,
};
use super::folder::Folder;
use super::place::Outline;
use super::signature::Signature;
use super::stored::Stored;
use crate::defects::cause::{Culprit, Diagnosis, Robustness};
use crate::defects::explain::Location;
use crate::defects::growth::Growing;
use crate::defects::known::{self, Pattern};
use crate::defects::oracle::judge::Symptom;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::performance::{Confirmed, Verdict};
use crate::defects::oracle::support::Support;
use crate::defects::oracle::verification::Verification;
use crate::defects::reduce::size::Size;
use crate::defects::reports::Doubt;
use crate::defects::reports::candidate::SearchResult;
use crate::defects::shape::shape;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;

/// All that is known of one candidate.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entry {
    pub(crate) found: Found,
    /// What the search measured; `None` for a part of a script, and outside a run.
    pub(crate) search: Option<Box<SearchResult>>,
    pub(crate) folder: Option<Folder>,
    /// The folders that it and its parts have had before, the latest last.
    pub(super) former_folders: Vec<Folder>,
    pub(crate) dismissed: Option<Dismissal>,
    pub(super) diagnosed: Option<Box<Signature>>,
    pub(crate) narrowed: Option<Box<Form>>,
    pub(crate) reduced: Option<Box<Reduced>>,
    pub(crate) is_generalised: bool,
    pub(crate) pattern: Option<(LearnedPattern, Pattern)>,
    pub(crate) ran: Option<Box<(Stored, Vec<RunRow>)>>,
    pub(crate) judged: Option<Box<Judgement>>,
    /// Whether it was reduced further after it was judged.
    pub(crate) is_judgement_old: bool,
    pub(super) anonymised: Option<Anonymised>,
    pub(crate) number: Option<u32>,
    pub(crate) location: Option<Box<Location>>,
    pub(crate) explained: Option<Box<Explained>>,
    pub(crate) culprit: Option<Culprit>,
    /// What each earlier build that was tried does on it.
    pub(super) tried: BTreeMap<String, Tried>,
    /// Of the script as it was found.
    pub(super) outline: Outline,
    pub(super) ballot: Ballot,
    /// The size of its smallest form.
    pub(super) tokens: u64,
    /// A hash of its smallest form that ignores names and literals.
    pub(super) shape: u128,
}

/// How well a diagnosed script serves as the example of its defect. The best is the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Merit {
    pub(super) rank: Rank,
    tokens: u64,
}

/// How a diagnosed script would rank its defect. The highest is the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    doubt: Option<Doubt>,
    support: Support,
    robustness: Robustness,
    symptom: Symptom,
}

impl Rank {
    pub(super) fn of(signature: &Signature) -> Option<Self> {
        let Signature { doubt, support, symptom, .. } = *signature;
        Some(Rank { doubt, support, robustness: signature.diagnosis.as_ref()?.robustness, symptom })
    }
}

impl Entry {
    pub(super) fn of(found: Found) -> Self {
        let script = &found.script.0;
        Entry { tokens: script.tokens(), outline: Outline::of(script), found, ..Entry::default() }
    }

    fn form(&self) -> Option<&Form> {
        self.reduced.as_ref().map(|reduced| &reduced.form).or(self.narrowed.as_deref())
    }

    /// Its smallest form.
    pub(crate) fn script(&self) -> &Script {
        self.form().map_or(&self.found.script.0, |form| &form.script.0)
    }

    /// The script that its report shows.
    pub(crate) fn reported(&self) -> &Script {
        self.judged.as_ref().map_or_else(|| self.script(), |judged| &judged.script.0)
    }

    /// The functions of its samples and of its chain.
    pub(crate) fn list_hot_functions(&self) -> Vec<String> {
        let sampled = self.location.iter().flat_map(|it| it.list_functions());
        let steps = self.growing().and_then(|it| it.chain.as_ref()).map(|it| &it.steps);
        sampled.chain(steps.into_iter().flatten().map(|it| it.function.clone())).collect()
    }

    /// `None` unless it is slow by its size.
    pub(crate) fn growing(&self) -> Option<&Growing> {
        self.signature()?.growing.as_deref()
    }

    /// The reported script at the size at which the target fails.
    pub(crate) fn failing(&self) -> Cow<'_, Script> {
        self.growing().map_or(Cow::Borrowed(self.reported()), |it| Cow::Owned(it.script()))
    }

    /// The text of its file in the folder of a defect.
    pub(crate) fn example_text(&self, setting: &Setting) -> String {
        match self.growing() {
            _ if self.reduced.is_none() => setting.text(&self.found.script.0),
            Some(growing) => growing.text(setting.dialect),
            None => setting.text(self.reported()),
        }
    }

    /// Why its defect is ranked last, by its confirmation.
    pub(super) fn confirmed_doubt(&self, support: Support) -> Option<Doubt> {
        let is_hard = self.growing().is_some_and(|it| it.function.is_sat_search());
        self.judged.as_ref()?.doubt(support).or(is_hard.then_some(Doubt::Search))
    }

    /// Whether its report shows its smallest form, which its signature describes.
    pub(super) fn reports_smallest_form(&self) -> bool {
        self.reported().compacted() == self.script().compacted()
    }

    pub(crate) fn signature(&self) -> Option<&Signature> {
        self.form().map_or(self.diagnosed.as_deref(), |form| form.signature.as_ref())
    }

    pub(super) fn diagnosis(&self) -> Option<&Diagnosis> {
        self.signature()?.diagnosis.as_ref()
    }

    pub(crate) fn doubt(&self) -> Option<Doubt> {
        self.signature()?.doubt
    }

    /// How well solvers support the script that its report shows.
    pub(super) fn support(&self) -> Support {
        let measured = self.signature().map_or(Support::Standard, |it| it.support);
        measured.max(Support::of(self.reported()))
    }

    /// Whether its diagnosis shows nothing that would keep it from failing a night.
    pub(super) fn promises_regression(&self) -> bool {
        self.diagnosis().is_some() && self.doubt().is_none()
    }

    pub(super) fn merit(&self) -> Option<Merit> {
        Some(Merit { rank: Rank::of(self.signature()?)?, tokens: self.tokens })
    }

    /// Whether it can start a cause. A script from `--known` needs no reduction for that, but once
    /// it is fixed it must hide no script that is still slow.
    pub(super) fn counts_as_reduced(&self) -> bool {
        if self.found.is_known() {
            self.is_narrowed() && self.dismissed.is_none()
        } else {
            self.reduced.is_some()
        }
    }

    pub(super) fn symptom(&self) -> Symptom {
        self.signature().map_or(Symptom::NoAnswer, |signature| signature.symptom)
    }

    /// Whether the build in which a script from `--known` was judged passes this one.
    pub(super) fn is_newer_than(&self, known: &Entry) -> bool {
        known.found.judged_in.as_ref().is_some_and(|it| self.tried.get(it) == Some(&Tried::Passes))
    }

    /// Whether that build fails on this one, or has yet to be tried.
    pub(super) fn may_be_as_old_as(&self, known: &Entry) -> bool {
        match &known.found.judged_in {
            Some(build) => self.tried.get(build).is_none_or(|&it| it == Tried::Fails),
            // The user has named such a script for this very target.
            None => known.found.origin == Origin::KnownScript || self.found.is_known(),
        }
    }

    /// Whether it is narrowed, or even reduced.
    pub(super) fn is_narrowed(&self) -> bool {
        self.form().is_some()
    }

    /// Whether its reduction was paused, or ended early.
    pub(super) fn is_partly_reduced(&self) -> bool {
        self.reduced.as_ref().is_some_and(|reduced| reduced.unfinished || reduced.ended_early)
    }

    /// Whether enough is known to look for its cause.
    pub(super) fn has_evidence(&self) -> bool {
        self.is_narrowed() || self.diagnosed.is_some()
    }

    /// Whether another store's entry for the same script has more to tell: anything, or a reduction
    /// that has gone further.
    pub(super) fn is_behind(&self, other: &Entry) -> bool {
        let progress = |it: &Entry| it.reduced.as_ref().map(|_| !it.is_partly_reduced());
        self.is_new() || (self.dismissed.is_none() && progress(self) < progress(other))
    }

    /// Whether no step has touched it.
    pub(super) fn is_new(&self) -> bool {
        !self.has_evidence() && self.dismissed.is_none()
    }

    /// Whether one missing rewrite is all that it needs.
    pub(super) fn has_sufficient_rewrite(&self) -> bool {
        self.signature().is_some_and(|signature| signature.rewrites.sufficient)
    }

    /// The runs that have confirmed it. An imported defect is confirmed without them.
    pub(super) fn confirmation(&self) -> Option<&Confirmed> {
        self.judged.as_ref()?.evidence()
    }

    pub(crate) fn is_confirmed(&self) -> bool {
        self.judged.as_ref().is_some_and(|judged| judged.refusal().is_none())
    }

    /// Whether it is no defect, or this program failed on it.
    pub(super) fn is_refuted(&self) -> bool {
        self.dismissed.is_some() || self.judged.as_ref().is_some_and(|judged| judged.refutes())
    }

    /// The fact that lets it count as reduced as it is, so that it is confirmed before its
    /// reduction.
    pub(super) fn postpone_reduction(&self) -> Fact {
        let form =
            Form { script: Stored(self.script().clone()), signature: self.signature().cloned() };
        Fact::Reduced(Box::new(Reduced { form, unfinished: true, ..Reduced::default() }))
    }

    pub(super) fn apply(&mut self, fact: Fact) {
        let is_form = matches!(fact, Fact::Diagnosed(_) | Fact::Narrowed(_) | Fact::Reduced(_));
        match fact {
            Fact::Dismissed(why) => self.dismissed = Some(why),
            Fact::Diagnosed(signature) => self.diagnosed = Some(signature),
            Fact::Narrowed(form) => self.narrowed = Some(form),
            Fact::Reduced(reduced) => {
                let size = |script| Size::of(script, Dialect::SmtLib26);
                self.is_judgement_old |=
                    self.judged.is_some() && size(&reduced.form.script.0) < size(self.script());
                self.reduced = Some(reduced);
            }
            Fact::Generalised(learned) => {
                let read = |learned: LearnedPattern| {
                    Some((learned.clone(), known::read(&learned.text, "").ok()?.pop()?))
                };
                self.is_generalised = true;
                self.pattern = learned.and_then(read);
            }
            Fact::Ran(runs) => self.ran = Some(runs),
            Fact::Judged(judged) => {
                if judged.script.0.compacted() != self.reported().compacted() {
                    self.location = None;
                    self.explained = None;
                }
                self.judged = Some(judged);
                self.ran = None;
                self.is_judgement_old = false;
            }
            Fact::Anonymised(checked) => self.anonymised = Some(checked),
            Fact::Searched(search) => self.search = Some(search),
            Fact::Folder(folder) => self.folder = folder,
            Fact::Bisected(culprit) => self.culprit = Some(culprit),
            Fact::TriedOn { build, result } => drop(self.tried.insert(build, result)),
            Fact::Numbered(number) => self.number = Some(number),
            Fact::Located(location) => self.location = Some(location),
            Fact::Explained(explained) => self.explained = Some(explained),
        }

        self.verify_by_cure();
        self.refine_signature();
        if is_form {
            self.tokens = self.script().tokens();
            self.shape = shape(self.script());
        }
    }

    fn verify_by_cure(&mut self) {
        let Some(by) = self.explained.as_ref().and_then(|it| it.agreeing.as_ref()) else { return };
        let verdict = self.judged.as_mut().and_then(|it| it.verdict.as_mut());

        if let Some(Verdict::Confirmed(confirmed)) = verdict
            && let Verification::Unverified | Verification::AtSmallerSizes = confirmed.verification
        {
            confirmed.verification = Verification::Agreed { by: by.clone() };
        }
    }

    /// A pattern and a confirmation know better than the short runs behind a reduced script's
    /// signature.
    fn refine_signature(&mut self) {
        let doubt = self.signature().and_then(|it| self.confirmed_doubt(it.support));
        let Some(signature) = self.reduced.as_mut().and_then(|it| it.form.signature.as_mut())
        else {
            return;
        };
        if let Some((learned, _)) = &self.pattern {
            signature.restrict_to(&learned.text);
        }

        let Some(judged) = &self.judged else { return };
        signature.is_luck = judged.is_luck() && !signature.changes.is_empty();
        if judged.evidence().is_some() {
            signature.doubt = doubt;
        }
    }
}

/// What the examined candidates say of one that is not examined.
#[derive(Clone, Debug, Default)]
pub(super) struct Ballot {
    /// The most alike ones with their distances, the nearest first; `None` until it is compared.
    pub(super) voters: Option<Vec<(f32, usize)>>,
    /// The one whose result it probably shares.
    pub(super) like: Option<usize>,
}
