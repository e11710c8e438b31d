//! What `fuzz` prints at its end: what came out, where it is, and what to do next.

use std::io::Write;

use super::Fuzzed;
use super::earlier::Earlier;
use crate::commands::job::instances::instances_in;
use crate::defects::hunt::outcome::names::HELPERS;
use crate::defects::oracle::suspicion::Suspicion;
use crate::defects::store::views::{HAS_CAUSE, causes_in, withdrawn_in};
use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::{Aftermath, EvaluationRow, Summary};
use crate::fuzzing::record::read_config;
use crate::fuzzing::record::read_records;
use crate::smt::smtlib::printer::assertions_in_brief;
use crate::solvers::solver::installed::is_same_file;
use crate::support::number::counted;
use crate::support::shell::quote;
use crate::support::storage::{each_row, names};

/// Seconds of a run before which a rate would say nothing.
const LEAST_RATED: f64 = 1.0;

/// Distinct defects that are listed one by one.
const MOST_LISTED: usize = 20;

impl Fuzzed {
    /// Prints the summary, as JSON or for people.
    ///
    /// # Errors
    /// When `output` cannot be written.
    pub(crate) fn print(&self, json: bool, output: &mut dyn Write) -> anyhow::Result<()> {
        if json {
            crate::commands::job::write_json(output, &self.summary)?;
        } else {
            output.write_all(self.text().as_bytes())?;
        }
        Ok(())
    }

    fn text(&self) -> String {
        let mut lines = vec![self.search(), self.defects()];
        lines.extend(self.each_defect());
        let withdrawn = withdrawn_in(&self.root.join(names::TRIAGE));
        lines.extend(withdrawn.iter().map(|(number, why)| format!("defect {number:03} is withdrawn: {why}")));
        lines.extend(self.known());
        lines.extend(self.list());
        lines.extend(self.learned());
        lines.extend(self.wrong_answers());
        let helpers = self.root.join(names::HUNT).join(HELPERS);
        lines.extend(
            helpers.is_dir().then(|| format!("not counted: findings about helper solvers, see {}", helpers.display())),
        );
        lines.push(self.result_set());
        lines.extend(self.reach().unwrap_or_default());
        lines.extend(self.trivial());
        lines.extend(self.trouble());
        lines.extend(self.next());
        lines.join("\n") + "\n"
    }

    fn search(&self) -> String {
        let Summary { evaluations, generations, evaluations_per_minute, stop_reason, wall_seconds, .. } = &self.summary;
        let scripts = counted(*evaluations as usize, "evaluation");
        let generations = counted(*generations as usize, "generation");
        if let Some(source) = &self.replayed {
            let [theirs, ours] = [source, &self.root].map(|root| root.join(names::EVALUATIONS));
            let same = if is_same_file(&theirs, &ours) { "are" } else { "are NOT" };
            return format!("{scripts} in {generations} replayed; they {same} those of {}", source.display());
        }
        let is_rated = *wall_seconds >= LEAST_RATED;
        let rate = if is_rated { format!(", {evaluations_per_minute:.1} per minute") } else { String::new() };
        format!("{scripts} in {generations} after generation 0{rate}; stopped after {wall_seconds:.0} s: {stop_reason}")
    }

    fn defects(&self) -> String {
        let Summary { defects, candidates, refuted, .. } = &self.summary;
        let found = match (*defects as usize, *candidates as usize) {
            (0, 0) => "no candidates".to_owned(),
            (0, candidates) => format!("{}, none confirmed", counted(candidates, "candidate")),
            (defects, 0) => format!("{} confirmed", counted(defects, "defect")),
            (defects, candidates) => {
                let (defects, candidates) = (counted(defects, "defect"), counted(candidates, "more candidate"));
                format!("{defects} confirmed, {candidates}")
            }
        };
        let records = if *candidates > 0 { read_records(&self.root).unwrap_or_default() } else { Vec::new() };
        let share = |what: &str, is_one: &dyn Fn(&str) -> bool| {
            let count = records.iter().filter(|(_, it)| is_one(&it.reason)).count();
            (count > 0).then(|| format!("{count} {what}"))
        };
        let shares = [
            share("with the cause of a defect", &|reason| reason.starts_with(HAS_CAUSE)),
            share("not fully examined", &str::is_empty),
        ];
        let shares = shares.into_iter().flatten().collect::<Vec<_>>().join(", ");
        let shares = if shares.is_empty() { shares } else { format!(" ({shares})") };
        format!("{found}{shares}, {refuted} refuted")
    }

    /// Which of the known defects are fixed now.
    fn known(&self) -> Vec<String> {
        let (fixed, open): (Vec<_>, Vec<_>) =
            Earlier::read(&self.root).unwrap_or_default().defects.into_iter().partition(|(_, it)| it.fixed);
        let (returned, open): (Vec<_>, Vec<_>) = open.into_iter().partition(|(_, it)| it.returned);
        let returned = returned.iter().map(|(name, it)| format!("fails again: {name}: {}", it.cause));
        let open = (!open.is_empty()).then(|| format!("not fixed yet: {}", counted(open.len(), "known defect")));
        fixed.iter().map(|(name, it)| format!("fixed: {name}: {}", it.cause)).chain(returned).chain(open).collect()
    }

    /// How much of the target's code the run has reached, and which changed code it has not.
    fn reach(&self) -> Option<Vec<String>> {
        let Reached { code, missed, .. } = Reached::read(&self.root)?;
        let missed = missed.map(|it| format!("{it}, see {}", self.root.join(names::CHANGED).display()));
        Some([code].into_iter().chain(missed).collect())
    }

    /// A warning if fewer than one script in fifty gave the target real work.
    fn trivial(&self) -> Option<String> {
        let first = read_config(&self.root).ok()?.rungs()?.first.as_secs_f64();
        let table = self.root.join(names::EVALUATIONS);
        let (all, rows) = (self.summary.evaluations as usize, each_row::<EvaluationRow>(&table).ok()?);
        let worked = rows.flatten().filter(|row| row.target_seconds >= first).take(all / 50).count();
        (all >= 200 && worked < all / 50).then(|| format!("warning: {} of {all} scripts were trivial (under {:.0} ms), so this run says little; try a longer budget, another --generator, or --seeds", all - worked, 1e3 * first))
    }

    fn learned(&self) -> Option<String> {
        let count = Some(self.summary.learned_patterns).filter(|count| *count > 0)?;
        let patterns = counted(count as usize, "pattern");
        Some(format!("learned: {patterns}, see {}", self.root.join(names::KNOWN).display()))
    }

    fn list(&self) -> Option<String> {
        Some(format!("triage: see {}", self.root.join(self.summary.aftermath.triage.as_ref()?).display()))
    }

    /// Two lines for each defect: its number, assertions and file, and then its cause.
    fn each_defect(&self) -> Vec<String> {
        let folder = self.root.join(names::DEFECTS);
        let (causes, defects) = (causes_in(&folder), instances_in(&self.root, false).unwrap_or_default());
        let mut lines = Vec::new();
        for defect in defects.iter().take(MOST_LISTED) {
            let assertions = assertions_in_brief(&std::fs::read_to_string(defect.best()).unwrap_or_default());
            lines.push(format!("  {} {assertions} {}", defect.name, defect.best().display()));
            if let Some(cause) = defect.name.parse().ok().and_then(|number| causes.get(&number)) {
                let stuck = cause.function.as_ref().map(|name| format!("; stuck in {name}")).unwrap_or_default();
                lines.push(format!("      {}: {}{stuck}", counted(cause.joined.len(), "script"), cause.summary));
            }
        }
        let more = defects.len().saturating_sub(MOST_LISTED);
        lines.extend((more > 0).then(|| format!("  {more} more in {}", folder.display())));
        lines
    }

    fn wrong_answers(&self) -> Option<String> {
        let Aftermath { wrong_answers, other_findings, alike_findings, unjudged_suspects, hunt, .. } =
            &self.summary.aftermath;
        let found = match (*wrong_answers)? {
            1 => "1 wrong answer, model or crash".to_owned(),
            count => format!("{count} wrong answers, models or crashes"),
        };
        let some = |count: &Option<u64>| count.filter(|count| *count > 0).map(|count| count as usize);
        let others = some(other_findings).map(|count| format!(", {}", counted(count, "other finding")));
        let alike = some(alike_findings).map(|count| format!(", {count} more probably the same as one of these"));
        let unjudged = some(unjudged_suspects).map(|count| {
            let mere = super::suspects::unjudged(&self.root)
                .unwrap_or_default()
                .iter()
                .filter(|it| it.suspicion == Suspicion::UnseenModel)
                .count();
            let mere = if mere > 0 { format!(" ({mere} only a sat with an unchecked model)") } else { String::new() };
            format!(", {} not checked{mere}", counted(count, "potential soundness bug"))
        });
        let whose = super::aftermath::whose(&self.root).map(|whose| format!(" ({whose})"));
        let rest = [whose, others, alike, unjudged].into_iter().flatten().collect::<String>();
        Some(format!("hunt: {found}{rest}, see {}", self.root.join(hunt.as_ref()?).display()))
    }

    fn result_set(&self) -> String {
        let Summary { population, mean_t_score, timeouts, mean_complexity, total_lines, .. } = &self.summary;
        let lines = total_lines.map_or_else(String::new, |lines| format!(", {lines} lines covered in all"));
        let timeouts = counted(*timeouts as usize, "timeout");
        format!(
            "result set of {population}: mean t-score {mean_t_score:.3}, {timeouts}, mean complexity {mean_complexity:.1}{lines}"
        )
    }

    /// What the user should look at: scripts that a solver refuses, and faults of ours.
    fn trouble(&self) -> Vec<String> {
        let Summary { invalid, killed, crashed, evaluations, internal_errors, solver_share, .. } = &self.summary;
        let mut lines = Vec::new();
        let refused = invalid.saturating_sub(killed + internal_errors);
        if refused > 0 {
            lines.push(format!("the target refuses {refused} of {evaluations} scripts"));
        }
        if *crashed > 0 {
            lines.push(format!("the target crashes on {crashed} of {evaluations} scripts"));
        }
        if *killed > 0 {
            lines.push(format!(
                "warning: the target was killed from outside on {killed} of {evaluations} scripts, so these have no \
                 result"
            ));
        }
        if *internal_errors > 0 {
            let folder = self.root.join(names::INTERNAL_ERRORS);
            let errors = counted(*internal_errors as usize, "internal error");
            lines.push(format!("{errors} in mulstringfuzz, please report: {}", folder.display()));
        }
        if self.replayed.is_none() {
            lines.push(format!("solvers took {:.1} % of the CPU time", 100.0 * solver_share));
        }
        lines
    }

    fn next(&self) -> Vec<String> {
        let root = quote(&self.root.display().to_string());
        let mut lines = vec![format!("results: {}; to view them: mulstringfuzz report {root}", self.root.display())];
        if self.is_interrupted {
            lines.push(format!("interrupted; resume with: mulstringfuzz fuzz --resume {root}"));
        }
        lines
    }
}

#[cfg(test)]
mod tests {
    use std::fs;
    use std::path::Path;

    use super::*;

    fn summary() -> Summary {
        serde_json::from_value(serde_json::json!({
            "variant": "default", "seed": 1, "target": "t", "reference": "r", "evaluations": 63,
            "evaluations_per_minute": 62.6, "generations": 1, "stop_reason": "budget", "population": 40,
            "front_size": 1, "total_lines": null, "mean_lines": null, "mean_t_score": 1.5, "timeouts": 1, "defects": 1,
            "candidates": 7, "refuted": 0, "mean_complexity": 12.0, "hypervolume": null, "invalid": 6, "killed": 3,
            "wall_seconds": 60.2, "solver_core_seconds": 1.0, "total_core_seconds": 1.0, "solver_share": 0.961,
        }))
        .expect("a summary")
    }

    fn fuzzed(summary: &Summary, root: &Path, is_interrupted: bool) -> Fuzzed {
        let (summary, root) = (summary.clone(), root.to_owned());
        Fuzzed { summary, root, replayed: None, is_interrupted, failures: super::super::aftermath::Failures::default() }
    }

    fn text(summary: &Summary, is_interrupted: bool) -> String {
        fuzzed(summary, Path::new("runs/first"), is_interrupted).text()
    }

    #[test]
    fn a_run_says_what_came_out_where_it_is_and_what_to_do_next() {
        let aftermath = Aftermath {
            distinct_defects: Some(1),
            untriaged_defects: Some(3),
            triage: Some("triage/triage.md".into()),
            wrong_answers: Some(2),
            other_findings: Some(1),
            alike_findings: Some(5),
            unjudged_suspects: Some(4),
            hunt: Some("hunt".into()),
        };
        insta::assert_snapshot!(text(&Summary { aftermath, internal_errors: 1, ..summary() }, false), @r"
        63 evaluations in 1 generation after generation 0, 62.6 per minute; stopped after 60 s: budget
        1 defect confirmed, 7 more candidates, 0 refuted
        triage: see runs/first/triage/triage.md
        hunt: 2 wrong answers, models or crashes, 1 other finding, 5 more probably the same as one of these, 4 potential soundness bugs not checked, see runs/first/hunt
        result set of 40: mean t-score 1.500, 1 timeout, mean complexity 12.0
        the target refuses 2 of 63 scripts
        warning: the target was killed from outside on 3 of 63 scripts, so these have no result
        1 internal error in mulstringfuzz, please report: runs/first/internal-errors
        solvers took 96.1 % of the CPU time
        results: runs/first; to view them: mulstringfuzz report runs/first
        ");
    }

    #[test]
    fn what_was_found_is_said_by_what_it_is_and_a_rate_only_where_it_says_something() {
        let of = |defects, candidates| text(&Summary { defects, candidates, ..summary() }, false);
        assert!(of(0, 5).contains("\n5 candidates, none confirmed, 0 refuted\n"), "{}", of(0, 5));
        assert!(of(0, 0).contains("\nno candidates, 0 refuted\n"), "{}", of(0, 0));
        assert!(of(2, 0).contains("\n2 defects confirmed, 0 refuted\n"), "{}", of(2, 0));
        let short = text(&Summary { wall_seconds: 0.4, ..summary() }, false);
        assert!(short.starts_with("63 evaluations in 1 generation after generation 0; stopped after 0 s"), "{short}");
    }

    #[test]
    fn a_run_that_was_interrupted_says_how_it_goes_on() {
        insta::assert_snapshot!(text(&summary(), true), @r"
        63 evaluations in 1 generation after generation 0, 62.6 per minute; stopped after 60 s: budget
        1 defect confirmed, 7 more candidates, 0 refuted
        result set of 40: mean t-score 1.500, 1 timeout, mean complexity 12.0
        the target refuses 3 of 63 scripts
        warning: the target was killed from outside on 3 of 63 scripts, so these have no result
        solvers took 96.1 % of the CPU time
        results: runs/first; to view them: mulstringfuzz report runs/first
        interrupted; resume with: mulstringfuzz fuzz --resume runs/first
        ");
    }

    #[test]
    fn each_distinct_defect_is_named_with_its_assertions_and_its_file() {
        let root = tempfile::tempdir().expect("a folder");
        let long = "c".repeat(60);
        let instance = format!(
            "(declare-fun a () String)\n(assert (= a \"b\"))\n(assert true)\n(assert (= a \"{long}\"))\n(assert false)\n(check-sat)\n"
        );
        let folder = root.path().join("defects/001");
        fs::create_dir_all(&folder).expect("a folder");
        let report =
            r#"{"number":1,"cause":{"summary":"`str.at`","function":"f","joined":[{"because":"","certainty":"low"}]}}"#;
        for (name, text) in [("instance.smt2", ""), ("reduced.smt2", &instance), ("report.json", report)] {
            fs::write(folder.join(name), text).expect("a file");
        }
        let first = format!("  001 (assert (= a \"b\")) (assert true) … {}/reduced.smt2", folder.display());
        assert_eq!(
            fuzzed(&summary(), root.path(), false).each_defect(),
            [&first, "      1 script: `str.at`; stuck in f"]
        );
    }
}
