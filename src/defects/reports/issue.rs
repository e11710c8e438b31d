//! A confirmed defect as the text of an issue, with what the solver's tracker asks for, in its
//! order.
//!
//! Only what was measured is said: a field that was not measured says that.

mod of_list;
mod regression;
mod tracker;

use std::fmt::Write;

use super::DefectReport;
use super::public::Public;
use super::symptom::{Words, stuck_command};
use crate::defects::explain::MemoryGrowth;
use crate::defects::matrix::{Cell, Matrix};
use crate::defects::oracle::ledger::{RunRow, Step};
use crate::defects::oracle::machine::Machine;
use crate::defects::oracle::performance::Confirmed;
use crate::defects::oracle::verification::Verification;
use msf_solvers::solver::answer::Answer;
use msf_support::markdown::{code, fenced, plain};
pub(crate) use regression::Basis;

/// Scripts of more bytes than this are to be attached.
const MOST_INLINE: usize = 8 << 10;
/// The file of such a script. GitHub takes no file that ends in `.smt2`.
pub(crate) const ATTACHMENT: &str = "reduced.smt2.txt";
const UNFINISHED: &str = "The reduction did not finish, so a smaller script may show this too.";
const RENAMED: &str = "Names and literals were replaced after these measurements. One more run of \
                       each solver showed the same defect.";

impl DefectReport {
    /// The text of [`ATTACHMENT`], if its issue names that.
    pub(crate) fn attachment(&self) -> Option<&str> {
        self.public_script().filter(|it| self.cause.growth.is_none() && is_attached(it))
    }
}

fn is_attached(script: &str) -> bool {
    script.trim_end().len() > MOST_INLINE
}

/// What an issue is made of.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Issue<'a> {
    pub(crate) title: &'a str,
    /// The reduced script, and its bytes before the reduction.
    pub(crate) script: &'a str,
    pub(crate) found_bytes: Option<usize>,
    /// Whether that script may be shown.
    pub(crate) public: &'a Public,
    /// Whether the reduction came to its end.
    pub(crate) is_reduced: bool,
    /// Whether a search found the script.
    pub(crate) is_fuzzed: bool,
    pub(crate) fails_in_safe_mode: Option<bool>,
    pub(crate) confirmed: &'a Confirmed,
    pub(crate) memory: Option<MemoryGrowth>,
    pub(crate) machine: &'a Machine,
    /// The target's family, which decides the form.
    pub(crate) family: &'a str,
    pub(crate) logic: Option<&'a str>,
    pub(crate) versions: Option<&'a Matrix>,
}

impl Issue<'_> {
    fn title(&self) -> String {
        let logic = self.logic.map_or_default(|logic| format!("{logic} "));
        plain(&format!("{}; a {logic}script of {} bytes", self.title, self.script.len()))
    }

    /// What happens, and how sure it is.
    fn description(&self) -> String {
        let Confirmed { target, reference, answer, profile, settings, .. } = self.confirmed;
        let all = profile.seeds;
        let limit = (1e3 * self.confirmed.seed_limit_seconds()).round() / 1e3;
        let [gives, give] = if stuck_command(self.confirmed, self.script).is_some() {
            ["does not finish", "do not finish"]
        } else {
            ["gives no answer", "give no answer"]
        };
        let seeds = match (profile.slow, profile.gave_up) {
            _ if all == 0 => String::new(),
            (0, 0) => format!("; none of {all} other random seeds shows this"),
            (slow, 0) => format!("; with {slow} of {all} random seeds it {gives} in {limit} s"),
            (0, gave_up) => format!("; with {gave_up} of {all} random seeds it gives up"),
            (slow, gave_up) => {
                format!("; of {all} random seeds, {slow} {give} in {limit} s and {gave_up} give up")
            }
        };
        let mut text = format!(
            "{target} {} in {} of {} runs{seeds}.",
            Words::of(self.confirmed, self.script).in_issue,
            settings.runs,
            settings.runs,
        );
        let why = match &self.confirmed.verification {
            Verification::ModelEvaluated { .. } => ", with a model under which every assertion is \
                                                    true by the definitions of SMT-LIB"
                .to_owned(),
            Verification::ModelChecked { by, .. } => format!(", and {by} agrees on its model"),
            Verification::ModelCheckedItself { by } => {
                format!(", and checks its model itself ({by})")
            }
            Verification::AtSmallerSizes => format!(
                "; {target} agrees only at smaller sizes, which is weaker evidence than a model or \
                 another solver"
            ),
            Verification::Unverified => {
                "; this answer is unverified, because no other solver decided the script".to_owned()
            }
            Verification::Agreed { by } => format!(", and so does {by}"),
        };
        let _ = write!(text, " {reference} answers `{}`{why}.", answer.name());
        plain(&text)
    }

    fn input(&self) -> String {
        let shown = match self.public {
            Public::Withheld(why) => return why.describe().to_owned(),
            _ if is_attached(self.script) => {
                format!("Attached: `{ATTACHMENT}` ({} bytes).", self.script.len())
            }
            _ => fenced("smt2", self.script.trim_end()).trim_end().to_owned(),
        };
        shown + &self.describe_renaming()
    }

    /// A further paragraph, or nothing.
    fn describe_renaming(&self) -> String {
        let is_renamed = matches!(self.public, Public::Renamed(_));
        if is_renamed { format!("\n\n{RENAMED}") } else { String::new() }
    }

    fn measurements(&self) -> String {
        let runs = || self.confirmed.target_runs();
        let seconds: Vec<_> = runs().map(|run| format!("{:.1} s", run.cpu_seconds)).collect();
        let memory = self.describe_memory();
        let times = seconds.join(", ");
        format!(
            "- Time: {times} of CPU time until it ended or was stopped\n- Memory: {memory}\n\
             - Command: {}, with this script in that file\n{}",
            self.command(),
            self.reference_command()
        )
    }

    /// The peak of a run that was cut is no upper bound.
    fn describe_memory(&self) -> String {
        let largest = self.confirmed.target_runs().max_by_key(|run| run.peak_memory_bytes);
        let Some(run) = largest.filter(|it| it.peak_memory_bytes > 0) else {
            return "not measured".to_owned();
        };

        let megabytes = run.peak_memory_bytes.div_ceil(1_000_000);
        if run.answer.is_solved() || matches!(run.answer, Answer::Unknown(_)) {
            return format!("{megabytes} MB at most");
        }

        let growth = self.memory.map_or_default(|it| format!(", and growing by {}", it.rate()));
        format!("{megabytes} MB when it was stopped{growth}")
    }

    /// The line with the reference's answer. Only a verified one is expected of the target.
    fn expected(&self) -> String {
        let answer = &self.confirmed.answer;
        let reference = plain(&self.confirmed.reference);
        let seconds = self.confirmed.reference_seconds();
        let memory = Words::of(self.confirmed, self.script).of_reference;

        let is_verified = self.confirmed.verification.is_verified();
        let label = if is_verified { "Expected" } else { "Unverified answer" };
        format!("{label}: `{}`, for which {reference} takes {seconds:.3} s{memory}", answer.name())
    }

    /// What it was reduced from, and what other versions make of it.
    fn context(&self) -> String {
        let text = match self.found_bytes {
            // Shorter names alone are no reduction.
            _ if !self.is_reduced && !matches!(self.public, Public::Original) => {
                UNFINISHED.to_owned()
            }
            Some(bytes) if bytes > self.script.len() => format!("Reduced from {bytes} bytes."),
            Some(bytes) if bytes < self.script.len() => {
                format!("It was rewritten from a script of {bytes} bytes.")
            }
            _ if !self.is_reduced => UNFINISHED.to_owned(),
            // A smaller one may exist, but have failed its confirmation or the test for luck.
            _ => "No smaller script was found that shows this as clearly.".to_owned(),
        };
        plain(&text) + &self.describe_other_versions()
    }

    /// A further sentence after a blank, or nothing.
    fn describe_other_versions(&self) -> String {
        let others: Vec<_> = self
            .asked()
            .map(|(name, cell)| format!("{name} {} ({:.2} s)", cell.result, cell.seconds))
            .collect();
        if others.is_empty() {
            return String::new();
        }
        format!(" Other solvers and versions, one run each: {}.", plain(&others.join(", ")))
    }

    fn target_row(&self) -> Option<&RunRow> {
        self.confirmed.runs.iter().find(|row| matches!(row.step, Step::Confirm(_)))
    }

    fn version(&self) -> String {
        plain(self.target_row().map_or("", |row| &row.version))
    }

    /// The target's command line, as a span of code.
    fn command(&self) -> String {
        code(self.target_row().map_or("", |row| &row.command))
    }

    fn reference_row(&self) -> Option<&RunRow> {
        self.confirmed.runs.iter().find(|row| matches!(row.step, Step::Reference(_)))
    }

    /// The item of a list with the reference's command line.
    fn reference_command(&self) -> String {
        let command = code(self.reference_row().map_or("", |row| &row.command));
        format!("- Command of {}: {command}", plain(&self.confirmed.reference))
    }

    /// Other solvers and versions that were asked.
    fn asked(&self) -> impl Iterator<Item = (&str, &Cell)> {
        self.versions.into_iter().flat_map(|matrix| {
            let cells = matrix.rows.first().map_or(&[][..], |row| &row.cells);
            matrix.solvers.iter().map(String::as_str).zip(cells)
        })
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use serde_json::json;

    use super::*;
    use crate::defects::cause::Onset;
    use crate::defects::growth::Law;
    use crate::defects::matrix::{Measure, Row, Verdict};
    use crate::defects::reports::CauseReport;
    use crate::defects::reports::growth::GrowthReport;

    pub(crate) fn confirmed(target: &str) -> Confirmed {
        let run = |step: serde_json::Value, solver: &str, result: &str, seconds: f64| {
            let version = solver.split('@').nth(1);
            json!({
                "step": step, "solver": solver, "version": version,
                "command": format!("{} instance.smt2", &solver[..2]), "seed": null,
                "limit_seconds": 5.0,
                "timed": {
                    "answer": { "result": result }, "cpu_seconds": seconds, "wall_seconds": seconds,
                    "peak_memory_bytes": 80_500_000
                },
            })
        };
        serde_json::from_value(json!({
            "target": target, "reference": "bitwuzla@0.10.0", "failing": "slow",
            "answer": { "result": "unsat" },
            "verification": { "agreed": { "by": "cvc5@1.4.2" } },
            "profile": {
                "seeds": 10, "slow": 9, "gave_up": 0, "answered": 1, "stability": "stable"
            },
            "settings": {
                "confirm_limit": { "secs": 5, "nanos": 0 },
                "search_limit": { "secs": 3, "nanos": 0 },
                "verify_limit": { "secs": 3, "nanos": 0 }, "runs": 3, "seeds": 10
            },
            "runs": [
                run(json!({ "reference": 0 }), "bitwuzla@0.10.0", "unsat", 0.024),
                run(json!({ "reference": 1 }), "bitwuzla@0.10.0", "unsat", 0.026),
                run(json!({ "confirm": 0 }), target, "timeout", 5.01),
                run(json!({ "confirm": 1 }), target, "timeout", 5.0),
                run(json!({ "confirm": 2 }), target, "timeout", 5.02),
            ],
            "contradictions": [],
        }))
        .expect("evidence")
    }

    fn plain_issue<'a>(confirmed: &'a Confirmed, machine: &'a Machine) -> Issue<'a> {
        Issue {
            title: "slow",
            script: "(assert true)\n",
            found_bytes: Some(443),
            public: &Public::Original,
            is_reduced: true,
            is_fuzzed: true,
            fails_in_safe_mode: Some(false),
            memory: None,
            confirmed,
            machine,
            family: "z3",
            logic: Some("QF_BV"),
            versions: None,
        }
    }

    /// The text of an issue on a defect of `target`.
    pub(super) fn issue(target: &str, family: &str, versions: Option<&Matrix>) -> String {
        issue_with_onset(target, family, versions, None)
    }

    fn issue_with_onset(
        target: &str,
        family: &str,
        versions: Option<&Matrix>,
        onset: Option<&Onset>,
    ) -> String {
        let title = format!(
            "{target} gives no answer in 5 s of CPU time; bitwuzla@0.10.0 says unsat in 0.026 s"
        );
        let machine =
            Machine { processor: "A".to_owned(), cores: 2, system: "Debian 12".to_owned() };
        let confirmed = confirmed(target);
        let issue = Issue { title: &title, family, versions, ..plain_issue(&confirmed, &machine) };

        let mut history = issue.history(None, Basis::SingleRuns);
        if let Some(onset) = onset {
            history.add(onset);
        }
        issue.markdown(&history)
    }

    /// What versions made of it: CPU seconds where they answer.
    pub(super) fn matrix(versions: &[(&str, Option<f64>)]) -> Matrix {
        let cell = |seconds: Option<f64>| Cell {
            result: if seconds.is_some() { "unsat" } else { "timeout" },
            detail: String::new(),
            seconds: seconds.unwrap_or(5.0),
            verdict: if seconds.is_some() { Verdict::Answers } else { Verdict::Slow },
        };
        let row = Row {
            name: "reduced".to_owned(),
            cells: versions.iter().map(|(_, seconds)| cell(*seconds)).collect(),
            solved: Vec::new(),
            first_bad: None,
            first_good: None,
            regressed: false,
            regressed_on: None,
            contradiction: None,
        };
        Matrix {
            measure: Measure::Time,
            solvers: versions.iter().map(|(name, _)| (*name).to_owned()).collect(),
            limit_seconds: 5.0,
            rows: vec![row],
            left_out: Vec::new(),
            unfinished: 0,
            internal_errors: 0,
        }
    }

    #[test]
    fn a_target_that_is_stuck_after_its_query_is_not_said_to_give_no_answer() {
        let title =
            |script| crate::defects::reports::evidence::title(&confirmed("z3@5.4.1"), script);
        assert!(
            title("(check-sat)\n(apply\n smt)\n")
                .starts_with("z3@5.4.1 does not finish the `apply` after its answer in 5 s")
        );
        assert!(title("(check-sat)\n").starts_with("z3@5.4.1 gives no answer in 5 s"));
    }

    #[test]
    fn a_long_script_or_program_is_attached_under_a_name_that_github_takes() {
        let long = "(assert true)\n".repeat(5_000);
        let confirmed = confirmed("z3@5.5.0");
        let machine = Machine::this();
        let issue = Issue { script: &long, ..plain_issue(&confirmed, &machine) };
        let history = issue.history(None, Basis::SingleRuns);
        assert!(issue.markdown(&history).contains("Attached: `reduced.smt2.txt`"));

        let stored = json!({
            "law": Law::Steep, "measure": "", "size": 3, "sizes": [], "example": long,
            "python": long,
        });
        let growth: GrowthReport = serde_json::from_value(stored).expect("a law");
        let text = issue.markdown_of_growth(&growth, &CauseReport::default(), &history);
        assert!(text.contains("Attached: `grow.py`") && text.len() < MOST_INLINE, "{text}");
    }

    #[test]
    fn what_was_not_measured_is_not_claimed() {
        let silent = issue("z3@5.4.1", "z3", None);
        assert!(silent.contains("Is this a regression? I don't know"), "{silent}");
        assert!(silent.contains("no older version of z3 was tried with these options"), "{silent}");
        // Of other solvers, of newer versions and of the same with options nothing follows.
        let others = matrix(&[
            ("cvc5@1.0.3", Some(0.1)),
            ("z3@6.0", Some(0.1)),
            ("z3@4.8.5 smt.arith.solver=2", Some(0.1)),
        ]);
        assert!(issue("z3@5.4.1", "z3", Some(&others)).contains("regression? I don't know"));
        let always =
            issue("z3@5.4.1", "z3", Some(&matrix(&[("z3@4.12.2", None), ("z3@4.8.5", None)])));
        assert!(always.contains("I don't know"), "{always}");
        assert!(always.contains("none of 4.8.5, 4.12.2"), "{always}");
        assert!(!always.contains("Last working"), "{always}");
    }

    #[test]
    fn a_regression_range_begins_at_the_last_version_that_answers() {
        let versions = matrix(&[("cvc5@1.0.3", None), ("cvc5@1.3.4", Some(0.1))]);
        let text = issue("cvc5@1.4.2", "cvc5", Some(&versions));
        assert!(
            text.contains(
                "Perhaps, by single runs. Last working version: 1.3.4 (0.10 s); 1.4.2 is the next"
            ),
            "{text}"
        );
    }

    #[test]
    fn a_release_that_had_only_a_short_run_is_not_called_as_slow_as_the_target() {
        let range = |bad| {
            let onset = serde_json::from_value(json!({ "good": "5.0.0", "bad": bad }));
            issue_with_onset("z3@5.5.0", "z3", None, Some(&onset.expect("an onset")))
        };

        let short = "5.0.0; 5.1.0 is the next version tried that gives no answer in a short run.";
        assert!(range("5.1.0").contains(short));
        assert!(range("5.5.0").contains("5.0.0; 5.5.0 is the next version tried that fails."));
    }
}
