//! What short runs show of a script that an older release answers: `cause.diagnosis` in
//! `report.json`.

use serde::{Deserialize, Serialize};

use crate::defects::explain::{Component, class_of};
use crate::defects::oracle::verification::Trust;
use msf_solvers::solver::profile::Version;
use msf_solvers::solver::settings::{OptionChange, OptionChangeKind};
use msf_support::markdown::{code, plain};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Diagnosis {
    /// The last version that answers, among those that are set up.
    pub(crate) last_good: String,
    /// The next version that fails.
    pub(crate) first_bad: String,
    /// Tells builds of that version apart; `None` if the machine code was not found.
    pub(crate) first_bad_build: Option<String>,
    /// `None` if the target has no symbols, or gives up without a reason.
    pub(crate) component: Option<Component>,
    /// The looping function, or the reason for `unknown`.
    pub(crate) place: Option<String>,
    pub(crate) cure: Option<OptionChange>,
    pub(crate) robustness: Robustness,
    /// How far the reference's answer can be trusted.
    pub(crate) answer: Trust,
}

/// On how many other seeds or orders only the reference answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Robustness {
    /// On all that were tried.
    Stable,
    /// On some.
    Sensitive,
    /// On none.
    Luck,
}

impl Diagnosis {
    /// The argument that cures the script by restoring the reference's default.
    pub(crate) fn changed_default(&self) -> Option<&str> {
        let cure = self.cure.as_ref()?;
        (cure.kind == OptionChangeKind::ChangedDefault).then_some(&cure.argument)
    }

    /// The cure, if it undoes a change. A new switch that is off may only choose another
    /// procedure, which avoids many unrelated faults.
    pub(crate) fn undoing_cure(&self) -> Option<&OptionChange> {
        self.cure.as_ref().filter(|it| it.kind != OptionChangeKind::NewSwitchOff)
    }

    /// The change in the solver in a line of Markdown, with a `summary` of what the example needs.
    /// A better place, such as a sufficient rewrite or a loop, leaves the component out.
    pub(crate) fn headline(&self, summary: &str, has_better_place: bool) -> String {
        let summary = match self.describe_workaround() {
            Some(workaround) => format!("{summary}; {workaround}"),
            None => summary.to_owned(),
        };

        let component = self.component.as_ref().filter(|_| !has_better_place);
        match self.describe_cure().or_else(|| component.map(ToString::to_string)) {
            Some(change) => format!("{change} ({}): {summary}", self.range()),
            None => format!("{summary} ({})", self.range()),
        }
    }

    /// Whether the component is only the class in which a short run was stuck, and a longer run is
    /// stuck in this function of another class.
    pub(crate) fn is_refuted_by(&self, function: &str) -> bool {
        let Some(Component::Other(class)) = &self.component else { return false };
        let is_of_class = |function: &str| class_of(function) == class;

        self.place.as_deref().is_some_and(is_of_class) && !is_of_class(function)
    }

    /// Whether the version that answers is the newer one, so that nothing has regressed.
    fn is_fixed_later(&self) -> bool {
        Version::number_in(&self.last_good) > Version::number_in(&self.first_bad)
    }

    /// The two versions, as Markdown.
    pub(crate) fn range(&self) -> String {
        if self.is_fixed_later() {
            return plain(&format!("no longer in {}", self.last_good));
        }
        plain(&format!("{} \u{2192} {}", self.last_good, self.first_bad))
    }

    /// A cure that undoes no change, as Markdown.
    pub(crate) fn describe_workaround(&self) -> Option<String> {
        let cure = self.cure.as_ref().filter(|_| self.describe_cure().is_none())?;
        Some(format!("{} avoids it", code(&cure.argument)))
    }

    /// The change that the cure undoes, as Markdown.
    pub(crate) fn describe_cure(&self) -> Option<String> {
        let argument = code(&self.undoing_cure().filter(|_| !self.is_fixed_later())?.argument);
        Some(match self.changed_default() {
            Some(_) => format!("a changed default, formerly {argument}"),
            None => format!("a new feature, which {argument} turns off"),
        })
    }
}
