//! The copy of a defect's script that has none of the user's words. It follows from the script, so
//! the store keeps only what the solvers have shown on it.

use sha2::{Digest, Sha256};

use super::entry::Entry;
use super::event::Anonymised;
use crate::defects::growth::Growing;
use crate::defects::reports::growth::GrowthReport;
use crate::defects::reports::public::{Public, Renamed, Withheld, name_kept_values};
use msf_smt::anonymous::{Renaming, Values, find_needed_values};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_support::digest::half_of;

pub(super) struct Anonymous {
    /// Of a template, its small example.
    script: Script,
    growing: Option<Growing>,
    renaming: Renaming,
}

impl Anonymous {
    /// The error is what others see of an entry that needs no copy, or can have none.
    fn of(entry: &Entry, kept: &Values) -> Result<Self, Public> {
        if entry.found.is_generated {
            return Err(Public::Original);
        }

        let mut renaming = Renaming::keeping(kept);
        let growing = entry
            .growing()
            .map(|it| Growing { template: it.template.rename(&mut renaming), ..it.clone() });
        let script = match &growing {
            Some(growing) => Some(growing.template.example()),
            None => renaming.rename_script(entry.reported()),
        };

        match script {
            None => Err(Public::Withheld(Withheld::NeedsOriginal)),
            Some(_) if !renaming.has_met_words() => Err(Public::Original),
            Some(script) => Ok(Anonymous { script, growing, renaming }),
        }
    }

    /// The copy with the values that the last check has kept.
    fn as_checked(entry: &Entry) -> Result<Self, Public> {
        let kept = entry.anonymised.as_ref().map_or_default(|it| it.kept.clone());
        Anonymous::of(entry, &kept)
    }

    /// Whether a confirmed script has a copy on which the solvers have yet to run.
    pub(super) fn is_unchecked(entry: &Entry) -> bool {
        entry.confirmation().is_some()
            && Anonymous::as_checked(entry).is_ok_and(|it| it.shows_defect(entry).is_none())
    }

    /// Looks for the copy with the fewest of the user's values that `shows` the defect. `None` if
    /// the runs say nothing.
    pub(super) fn check<E>(
        entry: &Entry,
        shows: impl Fn(&Script) -> Result<Option<bool>, E>,
    ) -> Result<Option<Anonymised>, E> {
        let Ok(first) = Anonymous::of(entry, &Values::new()) else { return Ok(None) };

        let mut is_open = false;
        let needed = find_needed_values(first.renaming.values(), |kept| {
            let Ok(copy) = Anonymous::of(entry, kept) else { return Ok(false) };
            let verdict = shows(&copy.failing())?;
            is_open |= verdict.is_none();
            Ok(verdict == Some(true))
        })?;

        let shows_defect = needed.is_some();
        let kept = needed.unwrap_or_default();
        let copy = Anonymous::of(entry, &kept).unwrap_or(first);
        name_kept_values("an issue.md", &copy.renaming);
        let checked = Anonymised { digest: copy.digest(), shows_defect, kept };
        Ok((shows_defect || !is_open).then_some(checked))
    }

    /// The copy at the size at which the target should fail.
    fn failing(&self) -> Script {
        self.growing.as_ref().map_or_else(|| self.script.clone(), Growing::script)
    }

    fn digest(&self) -> String {
        let text = match &self.growing {
            Some(growing) => format!("{} {}", growing.size, growing.template.python()),
            None => self.script.to_text(Dialect::SmtLib26).unwrap_or_default(),
        };
        half_of(Sha256::new_with_prefix(text))
    }

    fn shows_defect(&self, entry: &Entry) -> Option<bool> {
        let checked = entry.anonymised.as_ref().filter(|it| it.digest == self.digest())?;
        Some(checked.shows_defect)
    }
}

impl Entry {
    /// What others may see of its reported script, for a target of this dialect.
    pub(super) fn public(&self, dialect: Dialect) -> Public {
        let copy = match Anonymous::as_checked(self) {
            Ok(copy) => copy,
            Err(public) => return public,
        };

        match copy.shows_defect(self) {
            None => Public::Withheld(Withheld::Unchecked),
            Some(false) => Public::Withheld(Withheld::NeedsOriginal),
            Some(true) => Public::Renamed(Box::new(Renamed {
                script: copy.script.to_file_text(dialect).unwrap_or_default(),
                growth: copy.growing.and_then(|it| GrowthReport::of(&it, dialect)),
                names: copy.renaming.table(),
            })),
        }
    }
}
