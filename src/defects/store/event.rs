//! The lines of `defects.jsonl`. A candidate's id is its position in
//! [`Store::entries`](super::Store::entries).

use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};

use super::folder::Folder;
use super::place::Place;
use super::signature::Signature;
use super::stored::Stored;
use super::suspect::AnswerFact;
use crate::defects::cause::{Culprit, Diagnosis, Onset};
use crate::defects::explain::stacks::Shares;
use crate::defects::explain::variants::Variant;
use crate::defects::explain::{Location, WhereTime};
use crate::defects::growth::Growing;
use crate::defects::known::{self, Trial};
use crate::defects::matrix::Matrix;
use crate::defects::oracle::comparison::Comparison;
use crate::defects::oracle::ledger::RunRow;
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::{Confirmed, NotConfirmed, Reason, Verdict};
use crate::defects::oracle::support::Support;
use crate::defects::reports::candidate::SearchResult;
use crate::defects::reports::expenses::Expense;
use crate::defects::reports::{Conditions, Doubt, Evidence};
use msf_smt::anonymous::Values;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Event {
    Setting(Box<Setting>),
    /// The name of the build in which a triage has judged its defects.
    Build(String),
    Found(Box<Found>),
    /// A search's candidate, with the number of its first folder.
    Candidate(u32, Box<Candidate>),
    /// A fact about the candidate with this id. A later fact replaces an earlier one of its kind.
    Fact(usize, Fact),
    /// A fact about suspects or findings.
    Answer(AnswerFact),
    Spent(Expense),
    /// The same for a step on a template.
    SpentOnTemplate(Expense),
    /// Ends the lines of one step, which count together or not at all.
    Saved,
}

/// The solvers and limits that the facts hold for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Setting {
    pub(crate) conditions: Conditions,
    /// Tells builds of one name and version apart; `None` where it was not recorded.
    pub(crate) builds: Option<String>,
    /// The target's dialect.
    pub(crate) dialect: Dialect,
    pub(crate) family: String,
    /// Whether the reference is another version or build of the target.
    #[serde(default)]
    pub(crate) has_versions: bool,
    pub(crate) machine: Machine,
}

impl Setting {
    /// A setting on this machine, for solvers of which only the names are known.
    pub(crate) fn of(conditions: Conditions, dialect: Dialect) -> Self {
        Setting {
            conditions,
            builds: None,
            dialect,
            family: String::new(),
            has_versions: false,
            machine: Machine::this(),
        }
    }

    /// Whether the solvers are the same builds, as far as both say.
    pub(crate) fn has_builds_of(&self, other: &Setting) -> bool {
        self.builds.as_ref().zip(other.builds.as_ref()).is_none_or(|(ours, theirs)| ours == theirs)
    }

    /// Whether the reference is another version of the target, and both can simplify terms.
    pub(crate) fn compares_rewrites(&self) -> bool {
        self.has_versions && ["z3", "cvc5"].iter().any(|family| self.family.starts_with(family))
    }

    /// A script as the target reads it.
    pub(crate) fn text(&self, script: &Script) -> String {
        script.to_file_text(self.dialect).unwrap_or_default()
    }
}

/// A candidate as it was found.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(remote = "Self")]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own, and is stored")]
pub(crate) struct Found {
    pub(crate) name: String,
    pub(crate) path: String,
    /// The text of its file.
    pub(crate) text: String,
    pub(crate) script: Stored,
    /// The script's number and its structural class, if a search found it.
    #[serde(rename = "individual")]
    pub(crate) bred_as: Option<(u32, String)>,
    /// The candidate of which this is the part that stays slow without that one's cause.
    pub(crate) part_of: Option<usize>,
    /// Whether that candidate lacks its cause, which only a step of the reduction has brought in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_stray: bool,
    #[serde(default)]
    pub(crate) origin: Origin,
    /// Whether a search without seeds has made it, so that it has none of a user's words.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_generated: bool,
    /// Whether the run that it comes from has confirmed it.
    pub(crate) confirmed_by_run: bool,
    /// The limit at which `compare` has found the target worse. It replaces that of the store.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) limit: Option<Duration>,
    /// `None` unless a search found it. A run of 0.5.0 or earlier has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) place: Option<Place>,
    /// The files of the unexamined candidates that probably share its result. A merge of runs keeps
    /// only these names of most of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) stands_for: Vec<String>,
    /// The build in which a script from `--known` was judged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) judged_in: Option<String>,
    /// Whether a script of a known defect is not the one that was reported.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_further_example: bool,
}

/// Where a candidate comes from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Origin {
    /// A user's file, or a search.
    #[default]
    Input,
    /// A user's seed of a search.
    Seed,
    /// A search has put a lost rewrite into a costly context.
    Probe,
    /// A search has grown a template to this size.
    Template,
    /// A file that `--known` names.
    KnownScript,
    /// A numbered defect of a run that `--known` names.
    KnownDefect,
    /// A candidate that such a run has not reported.
    KnownCandidate,
}

impl Found {
    /// Whether it comes from `--known`. Its cause is then not reported.
    pub(crate) fn is_known(&self) -> bool {
        !matches!(self.origin, Origin::Input | Origin::Seed | Origin::Probe | Origin::Template)
    }

    /// Whether it is one of the scripts that the list counts: neither known nor a part.
    pub(super) fn is_counted(&self) -> bool {
        !self.is_known() && self.part_of.is_none()
    }

    /// A user waits for the causes of their scripts, not for those of parts.
    pub(super) fn is_aside(&self) -> bool {
        self.part_of.is_some() && self.bred_as.is_none()
    }

    /// A part of the candidate with the id `whole`.
    pub(super) fn part(&self, whole: usize, script: Stored) -> Found {
        Found { script, part_of: Some(whole), place: None, stands_for: Vec::new(), ..self.clone() }
    }

    pub(crate) fn pattern_name(&self) -> String {
        self.bred_as
            .as_ref()
            .map_or_else(|| self.name.clone(), |(id, _)| format!("individual-{id}"))
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Fact {
    Dismissed(Dismissal),
    /// What short runs show of the script as it was found.
    Diagnosed(Box<Signature>),
    /// Only the assertions and operators that it needs to be slow.
    Narrowed(Box<Form>),
    /// With this it counts as reduced.
    Reduced(Box<Reduced>),
    Generalised(Option<LearnedPattern>),
    /// The runs of a confirmation of this script that was stopped.
    Ran(Box<(Stored, Vec<RunRow>)>),
    Judged(Box<Judgement>),
    /// Whether the defect shows without the user's words.
    Anonymised(Anonymised),
    /// The number of the defect that it has confirmed.
    Numbered(u32),
    Located(Box<Location>),
    Explained(Box<Explained>),
    Bisected(Culprit),
    /// What the earlier build of this name does on it.
    TriedOn {
        build: String,
        result: Tried,
    },
    /// What the search measured of an imported candidate.
    Searched(Box<SearchResult>),
    /// The folder of a run that shows it from now on.
    Folder(Option<Folder>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Tried {
    /// It does as badly as the target, or is the target.
    Fails,
    Passes,
    /// The cache lacks it.
    Missing,
}

/// Why a candidate is in no defect.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Dismissal {
    /// The target answers it within the limit.
    Answered,
    /// With other seeds, the target does no worse than the reference.
    Luck,
    /// The reference's answer or model is wrong.
    WrongReference,
    /// It is quick without the known pattern of this name.
    Known(String),
    /// It is the same script as the candidate of this name.
    SameAs(String),
    /// It cannot be read, or is not slow, for this reason.
    Unfit(String),
    /// This program failed on it.
    Internal(String),
}

/// A smaller form of a candidate.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Form {
    pub(crate) script: Stored,
    /// `None` if nobody tested what it needs.
    pub(crate) signature: Option<Signature>,
}

impl Form {
    pub(crate) fn of_template(growing: Growing) -> Self {
        let script = Stored(growing.template.example());
        Form { script, signature: Some(Signature::of_template(growing)) }
    }
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Reduced {
    pub(crate) form: Form,
    /// Whether the reduction was stopped before its end.
    pub(crate) unfinished: bool,
    /// Whether it ended at a small script, and left the last steps to spare time.
    #[serde(default)]
    pub(crate) ended_early: bool,
    /// The nearest relative that the target answers.
    pub(crate) nearest: Option<Stored>,
    /// A copy with wider bit-vectors, which is confirmed in place of the reduced script.
    pub(crate) widened: Option<Stored>,
    pub(crate) stacks: Shares,
}

impl Reduced {
    /// A script that was reduced elsewhere. It is taken to need all its operators.
    pub(crate) fn imported(script: Script) -> Self {
        Reduced {
            form: Form { signature: Some(Signature::of(&script)), script: Stored(script) },
            ..Reduced::default()
        }
    }
}

/// A pattern, and on how many of the fresh scripts with it the target is slow.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct LearnedPattern {
    pub(crate) text: String,
    pub(crate) slow: u32,
    pub(crate) tried: u32,
}

impl From<Trial> for LearnedPattern {
    fn from(Trial { pattern, slow, tried }: Trial) -> Self {
        LearnedPattern { text: known::write(&[&pattern]), slow, tried }
    }
}

/// A confirmation with the script that it ran, so that a report cannot show another one.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Judgement {
    pub(crate) script: Stored,
    /// `None` if a run of format 1 or 2 confirmed it, which kept only the report.
    pub(crate) verdict: Option<Verdict>,
    /// Empty unless it is confirmed.
    pub(crate) report: Evidence,
    /// The test for luck, if the reference is another version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) comparison: Option<Comparison>,
}

impl Judgement {
    pub(crate) fn evidence(&self) -> Option<&Confirmed> {
        if let Some(Verdict::Confirmed(confirmed)) = &self.verdict { Some(confirmed) } else { None }
    }

    pub(crate) fn refusal(&self) -> Option<&NotConfirmed> {
        if let Some(Verdict::NotConfirmed(refusal)) = &self.verdict { Some(refusal) } else { None }
    }

    /// Whether the reference does no better on other seeds or names.
    pub(super) fn is_luck(&self) -> bool {
        self.comparison.as_ref().is_some_and(Comparison::may_be_luck)
    }

    /// Why a confirmed script with this support is ranked last.
    pub(super) fn doubt(&self, support: Support) -> Option<Doubt> {
        Doubt::of_confirmed(self.evidence()?, self.comparison.as_ref(), support)
    }

    /// Whether it is no defect. An unverified answer leaves that open, and so does a run that was
    /// starved or killed.
    pub(crate) fn refutes(&self) -> bool {
        self.refusal().is_some_and(|refusal| {
            !matches!(
                refusal.reason,
                Reason::Unverified
                    | Reason::TargetEnds(Answer::Timeout | Answer::Killed)
                    | Reason::ReferenceNotQuick(Answer::Killed)
            )
        })
    }
}

/// What makes a report better. The keys are those of `report.json`.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Explained {
    pub(crate) variants: Vec<Variant>,
    /// Options with which the target answers.
    pub(crate) cures: Vec<String>,
    /// The target under a cure, if the reference is another solver. It verifies that one's answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) agreeing: Option<String>,
    /// These two are only of a growth defect. The signature has those of any other.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) diagnosis: Option<Diagnosis>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) onset: Option<Onset>,
    /// Whether the target fails in its safe mode too, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) fails_in_safe_mode: Option<bool>,
    /// The test for luck against the last version of `--also` that answers, if the reference is
    /// another solver.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) comparison: Option<Comparison>,
    /// The limit of the variants' runs.
    pub(crate) limit_seconds: f64,
    #[serde(deserialize_with = "if_readable")]
    pub(crate) versions: Option<Matrix>,
    #[serde(deserialize_with = "if_readable")]
    pub(crate) where_time_goes: Option<WhereTime>,
    /// The times on scaled copies that a store of format 7 or earlier has. They are only passed on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) growth: Option<serde_json::Value>,
}

/// JSON has no infinite numbers, so a value with one cannot be read again. It is then measured again.
fn if_readable<'de, D: Deserializer<'de>, T: DeserializeOwned>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    serde_json::Value::deserialize(deserializer).map(|json| serde_json::from_value(json).ok())
}

/// A slow script, as the search hands it over.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Candidate {
    /// The script's number and its structural class. After damage to a run's log, the number alone
    /// may be another script's.
    #[serde(rename = "individual")]
    pub(crate) bred_as: (u32, String),
    pub(crate) script: Stored,
    /// The script as the target reads it.
    pub(crate) text: String,
    pub(crate) search: SearchResult,
    #[serde(default)]
    pub(crate) origin: Origin,
    /// Whether the search has no seeds.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_generated: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) place: Option<Place>,
}

/// The result of running the solvers on a copy.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Anonymised {
    /// Of the copy, so that the result is never taken for that of a later form.
    pub(super) digest: String,
    pub(super) shows_defect: bool,
    /// The user's numbers and short literals that the copy has.
    #[serde(default, skip_serializing_if = "Values::is_empty")]
    pub(super) kept: Values,
}
