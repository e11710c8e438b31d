//! The copy of a defect's script that has none of the user's words. It follows from the script, so
//! the store keeps only what the solvers have shown on it.

use sha2::{Digest, Sha256};

use super::entry::Entry;
use crate::defects::growth::Growing;
use crate::defects::reports::growth::GrowthReport;
use crate::defects::reports::public::{Public, Renamed, Withheld};
use msf_smt::anonymous::Renaming;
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
    pub(super) fn of(entry: &Entry) -> Result<Self, Public> {
        if entry.found.is_generated {
            return Err(Public::Original);
        }

        let mut renaming = Renaming::default();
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

    /// The copy of a confirmed script, if the solvers have yet to run on it.
    pub(super) fn find_unchecked(entry: &Entry) -> Option<Self> {
        entry.confirmation()?;
        Anonymous::of(entry).ok().filter(|it| it.shows_defect(entry).is_none())
    }

    /// The copy at the size at which the target should fail.
    pub(super) fn failing(&self) -> Script {
        self.growing.as_ref().map_or_else(|| self.script.clone(), Growing::script)
    }

    pub(super) fn digest(&self) -> String {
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
        let copy = match Anonymous::of(self) {
            Ok(copy) => copy,
            Err(public) => return public,
        };

        match copy.shows_defect(self) {
            None => Public::Withheld(Withheld::Unchecked),
            Some(false) => Public::Withheld(Withheld::NeedsOriginal),
            Some(true) => Public::Renamed(Box::new(Renamed {
                script: copy.script.to_text(dialect).unwrap_or_default(),
                growth: copy.growing.and_then(|it| GrowthReport::of(&it, dialect)),
                names: copy.renaming.table(),
            })),
        }
    }
}
