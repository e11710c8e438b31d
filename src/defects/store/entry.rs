//! All that the store knows of one candidate.

use super::candidates::Folder;
use super::event::{
    Dismissal, Explained, Fact, Form, Found, Judgement, LearnedPattern, Reduced, Stored,
};
use super::signature::Signature;
use crate::defects::explain::Location;
use crate::defects::known::{self, Pattern};
use crate::defects::oracle::performance::RunRow;
use crate::defects::reduce::property::Symptom;
use crate::defects::reduce::size::Size;
use crate::defects::reports::Culprit;
use crate::defects::reports::candidate::SearchResult;
use crate::defects::shape::shape;
use crate::smt::smtlib::dialect::Dialect;
use crate::smt::smtlib::script::Script;

/// All that is known of one candidate.
#[derive(Clone, Debug, Default)]
pub(crate) struct Entry {
    pub(crate) found: Found,
    /// `None` of a part, and outside a run.
    pub(crate) search: Option<Box<SearchResult>>,
    pub(crate) folder: Option<Folder>,
    /// The folders that it and its parts have had before, the latest last.
    pub(super) former_folders: Vec<Folder>,
    pub(crate) dismissed: Option<Dismissal>,
    pub(crate) narrowed: Option<Box<Form>>,
    pub(crate) reduced: Option<Box<Reduced>>,
    pub(crate) is_generalised: bool,
    pub(crate) pattern: Option<(LearnedPattern, Pattern)>,
    pub(crate) ran: Option<Box<(Stored, Vec<RunRow>)>>,
    pub(crate) judged: Option<Box<Judgement>>,
    /// Whether it was reduced further after it was judged.
    pub(crate) is_judgement_old: bool,
    pub(crate) number: Option<u32>,
    pub(crate) location: Option<Box<Location>>,
    pub(crate) explained: Option<Box<Explained>>,
    pub(crate) culprit: Option<Culprit>,
    /// Of its smallest form.
    pub(super) tokens: u64,
    pub(super) shape: u128,
}

impl Entry {
    pub(super) fn of(found: Found) -> Self {
        Entry { tokens: found.script.0.tokens(), found, ..Entry::default() }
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

    /// The script of its file among the witnesses of a defect.
    pub(crate) fn witness(&self) -> &Script {
        if self.reduced.is_some() { self.reported() } else { &self.found.script.0 }
    }

    pub(crate) fn signature(&self) -> Option<&Signature> {
        self.form()?.signature.as_ref()
    }

    /// Whether it can start a cause. A script from `--known` is not reported, so it needs no
    /// reduction.
    pub(super) fn is_witness(&self) -> bool {
        self.reduced.is_some() || (self.found.is_known && self.narrowed.is_some())
    }

    pub(super) fn symptom(&self) -> Symptom {
        match self.signature() {
            Some(signature) if signature.takes_memory => Symptom::Memory,
            Some(signature) if signature.gives_up => Symptom::GivesUp,
            _ => Symptom::Time,
        }
    }

    /// Whether no step has touched it.
    pub(super) fn is_new(&self) -> bool {
        self.form().is_none() && self.dismissed.is_none()
    }

    pub(super) fn is_sufficient(&self) -> bool {
        self.signature().is_some_and(|signature| signature.sufficient)
    }

    pub(crate) fn is_confirmed(&self) -> bool {
        self.judged.as_ref().is_some_and(|judged| judged.refusal().is_none())
    }

    /// Whether it is no defect, or this program failed on it.
    pub(super) fn is_refuted(&self) -> bool {
        self.dismissed.is_some() || self.judged.as_ref().is_some_and(|judged| judged.refutes())
    }

    pub(super) fn take(&mut self, fact: Fact) {
        let is_form = matches!(fact, Fact::Narrowed(_) | Fact::Reduced(_));
        match fact {
            Fact::Dismissed(why) => self.dismissed = Some(why),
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
                (self.is_generalised, self.pattern) = (true, learned.and_then(read));
            }
            Fact::Ran(runs) => self.ran = Some(runs),
            Fact::Judged(judged) => {
                if judged.script.0.compacted() != self.reported().compacted() {
                    (self.location, self.explained) = (None, None);
                }
                (self.judged, self.ran, self.is_judgement_old) = (Some(judged), None, false);
            }
            Fact::Searched(search) => self.search = Some(search),
            Fact::Folder(folder) => self.folder = folder,
            Fact::Bisected(culprit) => self.culprit = Some(culprit),
            Fact::Numbered(number) => self.number = Some(number),
            Fact::Located(location) => self.location = Some(location),
            Fact::Explained(explained) => self.explained = Some(explained),
        }
        if let Some(signature) =
            self.reduced.as_mut().and_then(|reduced| reduced.form.signature.as_mut())
        {
            if let Some((learned, _)) = &self.pattern {
                signature.restrict_to(&learned.text);
            }
            if let Some(judged) = &self.judged {
                signature.is_luck = judged.is_luck() && !signature.changes.is_empty();
            }
        }
        if is_form {
            (self.tokens, self.shape) = (self.script().tokens(), shape(self.script()));
        }
    }
}
