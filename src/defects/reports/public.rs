//! What others may see of a defect's script.

use super::DefectReport;
use super::growth::GrowthReport;
use crate::defects::excerpts::MOST_OF_FURTHER_SCRIPT;
use msf_smt::anonymous::Renaming;
use msf_solvers::solver::answer::Answer;
use msf_support::note;

/// The private file beside a report that says which new word stands for which of the user's.
pub(crate) const PRIVATE_NAMES: &str = "private-names.tsv";

#[derive(Clone, Debug)]
pub(crate) enum Public {
    /// It has none of the user's words.
    Original,
    Renamed(Box<Renamed>),
    Withheld(Withheld),
}

/// A copy without the user's words, on which the solvers have shown the defect.
#[derive(Clone, Debug)]
pub(crate) struct Renamed {
    /// As the target reads it.
    pub(crate) script: String,
    pub(crate) growth: Option<GrowthReport>,
    /// The text of [`PRIVATE_NAMES`].
    pub(crate) names: String,
}

/// Why a text for others has no script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Withheld {
    NeedsOriginal,
    Unchecked,
}

impl Withheld {
    pub(crate) fn describe(self) -> &'static str {
        match self {
            Withheld::NeedsOriginal => {
                "The script is left out: it has private names or values, and the defect did not \
                 show with others in their place."
            }
            Withheld::Unchecked => {
                "The script is left out: it has private names or values, and no time was left to \
                 try others. Running the command again does that."
            }
        }
    }
}

/// Tells the user which values a text for others still has.
pub(crate) fn name_kept_values(text: &str, renaming: &Renaming) {
    if let Some(values) = renaming.name_kept_values() {
        note::warn_once(&format!("{text} keeps these values, which its defect may need: {values}"));
    }
}

impl DefectReport {
    /// The reported script as others may see it.
    pub(crate) fn public_script(&self) -> Option<&str> {
        match &self.public {
            Public::Original => Some(&self.script),
            Public::Renamed(renamed) => Some(&renamed.script),
            Public::Withheld(_) => None,
        }
    }

    /// The same for its law with the example and the program.
    pub(crate) fn public_growth(&self) -> Option<&GrowthReport> {
        match &self.public {
            Public::Original => self.cause.growth.as_ref(),
            Public::Renamed(renamed) => renamed.growth.as_ref(),
            Public::Withheld(_) => None,
        }
    }

    /// A copy whose further examples and rewrites have none of the user's words. No solver has
    /// tried those with other words, so they are left out and not renamed.
    pub(super) fn without_private_examples(&self) -> DefectReport {
        let mut defect = self.clone();
        for (example, number) in defect.examples.iter_mut().zip(1..) {
            example.name = format!("Example {number}");
            if !self.is_generated && has_words(&example.text) {
                example.text.clear();
            }
        }

        if !matches!(self.public, Public::Original) {
            let mut renaming = Renaming::default();
            renaming.rename_text(&self.script);

            // Z3's reason for `unknown` may quote a term.
            for row in defect.confirmed.iter_mut().flat_map(|it| &mut it.runs) {
                if let Answer::Unknown(reason) = &mut row.timed.answer
                    && renaming.finds_word_in(reason)
                {
                    reason.clear();
                }
            }
        }

        if let Some(location) = &mut defect.cause.location {
            let is_original = matches!(self.public, Public::Original);
            location
                .rewrites
                .retain(|it| is_original && it.concat().len() <= MOST_OF_FURTHER_SCRIPT / 2);
        }
        defect
    }
}

fn has_words(script: &str) -> bool {
    let mut renaming = Renaming::default();
    renaming.rename_text(script).is_none() || renaming.has_met_words()
}
