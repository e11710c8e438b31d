//! What a hunt came to, as its folder has it.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::Tally;
use super::likeness::Likeness;
use super::progress::{Ended, Position};
use crate::defects::cause::Identity;
use crate::defects::excerpts::MOST_LISTED;
use crate::defects::oracle::correctness::{FindingKind, name_solvers, program};
use msf_support::markdown::Table;
use msf_support::number::counted;
use msf_support::storage::{self, RecordError, read_json};

/// The names in a hunt's folder.
pub(crate) mod names {
    /// The numbers and the list of defects.
    pub(crate) const HUNT: &str = "hunt.json";
    /// What was asked for: all that a hunt needs to go on.
    pub(crate) const CONFIG: &str = "hunt.toml";
    /// `NNN`, a folder for each defect.
    pub(crate) const FINDINGS: &str = "findings";
    /// A finding with what each solver said, in its folder.
    pub(crate) const FINDING_JSON: &str = "finding.json";
    /// Reports on solvers that only verify answers in the hunt of a run.
    pub(crate) const HELPERS: &str = "helpers";
    /// A defect's report.
    pub(crate) const REPORT: &str = "finding.md";
    /// The findings by kind, logic and number of options, as tables.
    pub(crate) const TABLES: &str = "tables.md";
    /// A defect's script as it was found.
    pub(crate) const SCRIPT: &str = "instance.smt2";
    /// An assignment that satisfies a defect's smallest script.
    pub(crate) const ASSIGNMENT: &str = "assignment.smt2";
    /// A defect's smallest script.
    pub(crate) const REDUCED: &str = "reduced.smt2";
}

/// What a hunt came to, as `hunt.json` says it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Outcome {
    /// Whether it came to its end: no interrupt, no failure.
    #[serde(default)]
    pub complete: bool,
    /// Why it ended; none while it goes on, or if it failed.
    #[serde(default)]
    pub ended: Option<Ended>,
    #[serde(default)]
    pub position: Position,
    /// Elapsed seconds, of all processes that worked on it.
    #[serde(default)]
    pub wall_seconds: f64,
    /// What was asked and answered.
    #[serde(flatten)]
    pub tally: Tally,
    /// The defects, in the order in which they were found.
    pub defects: Vec<Defect>,
    /// What is known to show them, by which a repetition is told before it is made small.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub seen: Vec<Seen>,
}

/// What is known to show a defect: a finding of the same kind and place, of the same solvers, made
/// of the same seed, is a repetition of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Seen {
    /// The defect's number.
    pub defect: String,
    /// The kind, as it was found.
    pub kind: FindingKind,
    /// The place that the message of a crash names; empty otherwise.
    pub place: String,
    pub seed: String,
}

/// A defect of a hunt.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Defect {
    /// Its folder's name.
    pub number: String,
    /// Its kind, as the smallest script shows it.
    pub kind: FindingKind,
    /// Its kind on the script on which it was found, if that is another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found_as: Option<FindingKind>,
    /// Who is wrong.
    pub solvers: Vec<String>,
    /// The logic that the script sets on which it was found, if it sets one: a small one seldom
    /// needs any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub logic: Option<String>,
    /// Whether the script on which it was found asks several times, among `push` and `pop`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub incremental: bool,
    /// With how many options the first of these was run.
    #[serde(default)]
    pub options: usize,
    /// Why, in one sentence about the smallest script.
    pub because: String,
    /// The lines that prove it.
    pub evidence: Vec<String>,
    pub seed: String,
    /// On which script of that seed it was first found.
    #[serde(rename = "instance")]
    pub script_number: u64,
    /// How many scripts show it.
    pub times: u64,
    /// Whether it did not show when all were asked again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub once: bool,
    /// Whether the hunt was stopped while it dealt with this defect: it is not counted, and a hunt
    /// that goes on finds it again and makes it small.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unfinished: bool,
    /// The first defect that probably has its cause; none if this is the first.
    #[serde(default)]
    pub like: Option<String>,
    /// The clues to its cause.
    #[serde(default)]
    pub likeness: Option<Likeness>,
    /// The [`shape`](crate::defects::shape::shape) of the smallest script, hexadecimal.
    #[serde(default)]
    pub shape: String,
    /// The hash of the script as it was found, up to names. `None` before format 9.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub original: Option<String>,
    /// Bytes of the smallest script.
    pub bytes: usize,
    /// Lines of it.
    pub lines: usize,
    /// Bytes of the script as it was found.
    pub bytes_before: usize,
    /// Why the smallest script is no smaller, where that is not for want of a smaller one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size_note: Option<String>,
    /// Its first bad release and its cure.
    #[serde(flatten)]
    pub origin: Origin,
    /// The telling operators of a crash's smallest script. The likeness has those of other kinds.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub operators: BTreeSet<String>,
    /// The hashes of that script's options and tactics. `None` before format 9.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub commands: Option<BTreeSet<String>>,
}

impl Identity {
    pub(crate) fn of_finding(finding: &Defect) -> Self {
        // Before format 9 nothing else told an unreduced finding, and histories count them apart.
        let is_unreduced = finding.size_note.is_some() && finding.original.is_some();
        let mut identity = Identity {
            kind: finding.kind.family().name().to_owned(),
            solvers: name_solvers(&finding.solvers),
            original: finding.original.clone(),
            is_unreduced,
            ..Identity::of_likeness(&finding.shape, finding.likeness.as_ref())
        };

        if finding.size_note.is_none() || is_unreduced {
            identity.operators.extend(finding.operators.iter().cloned());
            identity.commands.clone_from(&finding.commands);
        }
        identity
    }
}

impl Outcome {
    /// The files worth opening in the hunt's folder `out`: each defect's report, then the numbers.
    pub(crate) fn pages(&self, out: &Path) -> Vec<PathBuf> {
        let report = |defect: &Defect| defect.folder(out).join(names::REPORT);
        self.defects.iter().map(report).chain([out.join(names::HUNT)]).collect()
    }

    /// One defect, found on the last of so many scripts.
    #[cfg(test)]
    pub(crate) fn of_one(kind: FindingKind, scripts: u64, solver_seconds: f64) -> Outcome {
        let stored = serde_json::json!({
            "number": "001", "kind": kind, "solvers": ["z3"], "because": "z3 is wrong",
            "evidence": [], "seed": "seed.smt2", "instance": scripts, "times": 1,
            "bytes": 10, "lines": 1, "bytes_before": 20,
        });
        let defect = serde_json::from_value(stored).expect("a defect");

        let tally = Tally { scripts, solver_seconds, ..Tally::default() };
        Outcome { complete: true, tally, defects: vec![defect], ..Outcome::default() }
    }

    pub(crate) fn is_shown_by(&self, defect: &Defect, seed: &str) -> bool {
        defect.seed == seed
            || self.seen.iter().any(|it| it.defect == defect.number && it.seed == seed)
    }

    /// The first defect that was found as one of this kind, or is one.
    pub(crate) fn first(&self, kind: FindingKind) -> Option<&Defect> {
        self.defects.iter().find(|defect| defect.found_as == Some(kind) || defect.kind == kind)
    }

    /// How many wrong answers, wrong models and crashes there are that are probably none of the
    /// others.
    pub(crate) fn wrong_answers(&self) -> usize {
        self.defects.iter().filter(|defect| defect.like.is_none() && defect.kind.is_wrong()).count()
    }

    /// How many findings there are of which nobody is wrong for certain, that are probably none of
    /// the others.
    pub(crate) fn other_findings(&self) -> usize {
        self.defects.iter().filter(|it| it.like.is_none() && !it.kind.is_wrong()).count()
    }

    /// How many findings are probably the same as an earlier one.
    pub(crate) fn alike_findings(&self) -> usize {
        self.defects.iter().filter(|defect| defect.like.is_some()).count()
    }

    /// The solvers that are worth comparing on the findings: every configuration that is wrong, and
    /// of each program the first one by name, which is that without options if it took part.
    /// Tactics and sets of options make dozens of the others.
    pub(crate) fn solvers_to_compare(&self) -> BTreeSet<&String> {
        let mut programs = BTreeSet::new();
        let firsts = self.tally.answers.keys().filter(|solver| programs.insert(program(solver)));
        firsts.chain(self.defects.iter().flat_map(|defect| &defect.solvers)).collect()
    }

    /// The table that is printed.
    pub(crate) fn text(&self) -> String {
        let tally = &self.tally;
        let seconds = tally.solver_seconds + tally.minimising_seconds;
        let scripts = counted(tally.scripts as usize, "script");
        let mut text = format!("{scripts}, {seconds:.1} s of solver CPU time\n");
        let _ = match tally.unsatisfied {
            0 => Ok(()),
            1 => writeln!(text, "1 script was not satisfied by its assignment and was skipped"),
            many => writeln!(
                text,
                "{many} scripts were not satisfied by their assignments and were skipped"
            ),
        };
        if tally.barren_seeds > 0 {
            let _ =
                writeln!(text, "{} gave no script", counted(tally.barren_seeds as usize, "seed"));
        }
        text += &self.left_out();
        for (solver, counts) in &tally.answers {
            let counts: Vec<String> =
                counts.iter().map(|(answer, count)| format!("{count} {answer}")).collect();
            let _ = writeln!(text, "{solver}: {}", counts.join(", "));
        }
        if let Some(unchecked) = tally.describe_unchecked() {
            let _ = writeln!(text, "{unchecked}:");
            text.extend(tally.unchecked_models.iter().map(|line| format!("  {line}\n")));
        }
        for (known, times) in &tally.known {
            let findings = counted(*times as usize, "finding");
            let _ = writeln!(text, "{findings} matched the known text {known:?}");
        }
        let shown = tally.against_status.iter().take(MOST_LISTED);
        text.extend(shown.map(|line| format!("note: {line}\n")));
        if let more @ 1.. = tally.against_status.len().saturating_sub(MOST_LISTED) {
            let words = if more == 1 { "answer contradicts" } else { "answers contradict" };
            let _ = writeln!(text, "note: {more} more {words} a :status; hunt.json has them");
        }
        if tally.excused > 0 {
            let excused = counted(tally.excused as usize, "answer");
            let _ = writeln!(text, "{excused} discarded: wrong only with the script's own options");
        }
        if !tally.internal_errors.is_empty() {
            let failed = counted(tally.internal_errors.len(), "internal error");
            let _ = writeln!(
                text,
                "{failed} in mulstringfuzz: see internal-errors, and please report them"
            );
        }
        if self.defects.is_empty() {
            return match tally.nothing_compared() {
                Some(why) => text + &why + "\n",
                None if tally.judged == 0 => {
                    text + "nothing was compared: no script got answers from enough solvers\n"
                }
                None => text + "no defects\n",
            };
        }
        let table = Table::of(&self.defects)
            .right("defect", |it| &it.number)
            .right("like", |it| it.like.as_deref().unwrap_or_default())
            .left("kind", |it| it.kind)
            .left("solver", |it| it.solvers.join(" "))
            .right("times", |it| it.times)
            .right("bytes", |it| it.bytes)
            .right("lines", |it| it.lines)
            .left("seed", |it| &it.seed);
        format!("{text}\n{table}{}\n", self.count())
    }

    /// How many seeds gave nothing because of what they are, and why the first did not.
    fn left_out(&self) -> String {
        let Tally { unreadable_seeds, unfit_seeds, .. } = &self.tally;
        let counts = [(unreadable_seeds, "could not be read"), (unfit_seeds, "could not be used")];
        let said = counts.into_iter().filter(|(count, _)| **count > 0);
        let said: Vec<String> = said
            .map(|(count, why)| format!("{} {why}", counted(*count as usize, "seed")))
            .collect();
        if said.is_empty() {
            return String::new();
        }
        format!("{}:\n{}", said.join(", "), self.tally.reasons())
    }

    /// How many findings there are, and how many of them are probably none of their own.
    fn count(&self) -> String {
        let mut line = counted(self.defects.len(), "finding");
        if let alike @ 1.. = self.alike_findings() {
            let _ =
                write!(line, ", {alike} of them probably the same as an earlier one (column like)");
        }
        if let once @ 1.. = self.defects.iter().filter(|defect| defect.once).count() {
            let _ = write!(line, ", {once} not reproduced in a second run");
        }
        if let unfinished @ 1.. = self.defects.iter().filter(|defect| defect.unfinished).count() {
            let _ = write!(line, ", {unfinished} still unprocessed when the hunt was stopped");
        }
        line
    }
}

impl Defect {
    /// Its line of progress.
    pub(crate) fn describe(&self) -> String {
        let note = self.size_note.as_ref().map_or_default(|note| format!(" ({note})"));
        format!("{}: {}; {} bytes{note}", self.number, self.because, self.bytes)
    }

    /// Who is wrong and why, with its origin.
    pub(crate) fn explain(&self) -> String {
        [vec![self.because.clone()], self.origin.describe()].concat().join("; ")
    }

    /// Whether it proves one of the solvers with these labels wrong.
    pub(crate) fn accuses_one_of(&self, labels: &[String]) -> bool {
        self.kind.is_wrong() && self.solvers.iter().any(|it| labels.contains(it))
    }

    /// Its folder, of the hunt in `folder`.
    pub(crate) fn folder(&self, folder: &Path) -> PathBuf {
        folder.join(names::FINDINGS).join(&self.number)
    }
}

/// What the checks of the run in `root` have come to.
pub(crate) fn read_outcome(root: &Path) -> Result<Outcome, RecordError> {
    Ok(read_json(&root.join(storage::names::HUNT).join(names::HUNT))?.unwrap_or_default())
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Origin {
    /// The newest release that is right, and the oldest later one that is wrong in this way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) releases: Option<[String; 2]>,
    /// Options with which the solver is right.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) cure: Option<String>,
}

impl Origin {
    /// A clause for each part that is known.
    pub(crate) fn describe(&self) -> Vec<String> {
        let release =
            |[good, bad]: &[String; 2]| format!("{bad} is the first bad release after {good}");
        let cure = |option| format!("the option {option} cures it");

        self.releases.iter().map(release).chain(self.cure.iter().map(cure)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_agree_with_their_nouns() {
        let text = |scripts, unsatisfied, barren_seeds| {
            let tally = Tally { scripts, unsatisfied, barren_seeds, judged: 1, ..Tally::default() };
            Outcome { complete: true, tally, ..Outcome::default() }.text()
        };
        let one = text(1, 1, 1);
        for line in [
            "1 script, 0.0 s",
            "1 script was not satisfied by its assignment and was",
            "1 seed gave",
        ] {
            assert!(one.contains(line), "{line}: {one}");
        }
        let two = text(2, 2, 2);
        for line in [
            "2 scripts, 0.0 s",
            "2 scripts were not satisfied by their assignments and were",
            "2 seeds gave",
        ] {
            assert!(two.contains(line), "{line}: {two}");
        }
    }

    #[test]
    fn configurations_that_nobody_accuses_are_not_compared_again() {
        let mut outcome = Outcome::of_one(FindingKind::Crash, 9, 1.0);
        outcome.defects[0].solvers = vec!["z3@4.8.7 check-sat-using=horn".to_owned()];
        // The accused one is not among them: a finding is tried on configurations that were never
        // drawn.
        for solver in ["cvc4@1.8 -a", "cvc4@1.8 -b", "z3@4.8.7", "z3@4.8.7 a=1", "z3@5.4.1"] {
            outcome.tally.answers.entry(solver.to_owned()).or_default();
        }
        let compared = Vec::from_iter(outcome.solvers_to_compare());
        assert_eq!(
            compared,
            ["cvc4@1.8 -a", "z3@4.8.7", "z3@4.8.7 check-sat-using=horn", "z3@5.4.1"]
        );
    }

    #[test]
    fn the_last_line_says_how_many_findings_are_probably_the_same() {
        let mut outcome = Outcome::of_one(FindingKind::Crash, 9, 1.0);
        assert!(outcome.text().ends_with("|\n1 finding\n"), "{}", outcome.text());
        let again = |number: &str| Defect {
            number: number.to_owned(),
            like: Some("001".to_owned()),
            ..outcome.defects[0].clone()
        };
        let others = [again("002"), Defect { once: true, ..again("003") }];
        outcome.defects.extend(others);
        let last = "3 findings, 2 of them probably the same as an earlier one (column like), 1 \
                    not reproduced in a second run\n";
        assert!(outcome.text().ends_with(last), "{}", outcome.text());
    }
}
