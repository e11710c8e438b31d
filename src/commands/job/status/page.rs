//! Where runs and hunts stand, on one page.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::ensure;
use serde::Serialize;

use super::folders::find;
use super::{Activity, Fuzzing, Hunting, Newest, Phase, Standing};
use crate::commands::console::cut;
use crate::defects::cause::Identity;
use crate::defects::identity::{OfRun, group_across_runs};
use crate::defects::store::views::{CLUSTERS, causes_in};
use crate::fuzzing::record::read_environment;
use crate::fuzzing::search::Variant;
use msf_support::duration::format_duration;
use msf_support::number::{counted, tallied};
use msf_support::offer::Offer;
use msf_support::storage::names::{DEFECTS, TRIAGE, TRIAGED};

/// Columns that a line may have: a terminal's 80.
const WIDTH: usize = 80;

/// All of them, for scripts.
#[derive(Debug, Serialize)]
struct Report<'a> {
    runs: &'a [Standing],
    running: usize,
    confirmed: u64,
    findings: u64,
}

/// All runs and hunts in these folders, as a page for people, or as JSON.
pub(crate) fn page_of(folders: &[PathBuf], json: bool) -> anyhow::Result<String> {
    let mut standings = Vec::new();
    for folder in folders {
        let found = find(folder)?;
        ensure!(!found.is_empty(), "{}: it contains no run or hunt", folder.display());
        standings.extend(found);
    }
    if !json {
        return Ok(page(&standings));
    }
    let running = standings.iter().filter(|standing| standing.phase == Phase::Running).count();
    let (confirmed, findings) = found_in(&standings);
    Ok(serde_json::to_string_pretty(&Report { runs: &standings, running, confirmed, findings })?
        + "\n")
}

/// An experiment's run has its `confirmed` defects only in its triage, under the lowest numbers.
fn read_identities(run: &Path, confirmed: u64) -> Vec<Identity> {
    let mut home = run.join(DEFECTS);
    let mut causes = causes_in(&home);
    if causes.is_empty() && run.join(TRIAGED).is_file() {
        home = run.join(TRIAGE).join(CLUSTERS);
        causes = causes_in(&home);
    }

    let causes = causes.iter().take(confirmed as usize);
    causes
        .filter_map(|(number, cause)| {
            Identity::of_defect_in(Some(cause), &home.join(format!("{number:03}")))
        })
        .collect()
}

/// Confirmed performance defects with each cause once, and findings of hunts, over all.
fn found_in(standings: &[Standing]) -> (u64, u64) {
    let counts = standings.iter().map(|standing| match &standing.kind {
        Activity::Fuzz(run) => (run.confirmed, run.wrong_answers.unwrap_or(0)),
        Activity::Hunt(hunt) => (0, hunt.findings),
    });
    let (confirmed, findings) = counts.fold((0, 0), |all, one| (all.0 + one.0, all.1 + one.1));
    let mut defects = Vec::new();
    for Standing { folder: run, kind, .. } in standings {
        if let Activity::Fuzz(Fuzzing { target, confirmed, .. }) = kind {
            let identities = read_identities(run, *confirmed).into_iter();
            defects.extend(identities.map(|identity| OfRun { run, target, identity }));
        }
    }
    (confirmed.saturating_sub((defects.len() - group_across_runs(&defects).len()) as u64), findings)
}

fn page(standings: &[Standing]) -> String {
    let mut text = String::new();
    for standing in standings {
        text += &block(standing);
        text.push('\n');
    }
    let phases = [Phase::Running, Phase::Finished, Phase::Stopped].map(|phase| {
        let count = standings.iter().filter(|standing| standing.phase == phase).count();
        (count > 0).then(|| format!("{count} {}", phase.name()))
    });
    let phases: Vec<String> = phases.into_iter().flatten().collect();
    let (confirmed, findings) = found_in(standings);
    let defects = counted(confirmed as usize, "defect");
    let findings = counted(findings as usize, "finding");
    text + &phases.join(", ") + &format!(": {defects} confirmed, {findings} of hunts\n")
}

/// What is said of one run or hunt.
fn block(standing: &Standing) -> String {
    let Standing { folder, phase, elapsed_seconds, budget_seconds, .. } = standing;
    let seconds = |seconds: f64| format_duration(Duration::from_secs(seconds as u64));
    let of = budget_seconds.map_or_else(String::new, |budget| format!(" of {}", seconds(budget)));
    let mut lines =
        vec![format!("{}  {}, {}{of}", folder.display(), phase.name(), seconds(*elapsed_seconds))];
    match &standing.kind {
        Activity::Fuzz(run) => fuzzing(run, *elapsed_seconds, &mut lines),
        Activity::Hunt(hunt) => hunting(hunt, *elapsed_seconds, &mut lines),
    }
    if let Some(Newest { assertion, file, seconds_ago }) = &standing.newest {
        let ago = seconds(*seconds_ago as f64);
        lines.push(cut(&format!("  newest, {ago} ago: {assertion}"), WIDTH));
        lines.push(format!("  {}", file.display()));
    }
    if *phase == Phase::Stopped {
        lines.push(format!("  resume with: {}", offer_to_resume(standing)));
    }
    lines.join("\n") + "\n"
}

/// A hunt remembers its profiles. A run has them only in its recorded command line.
fn offer_to_resume(Standing { folder, kind, .. }: &Standing) -> Offer {
    let offer = match kind {
        Activity::Hunt(_) => Offer::of("hunt"),
        Activity::Fuzz(_) => {
            let command = read_environment(folder).map_or_default(|it| it.command);
            Offer::of("fuzz").with_paths("--profiles", profiles_in(&command))
        }
    };
    offer.with_paths("--resume", [folder])
}

fn profiles_in(command: &[String]) -> Option<&str> {
    let mut words = command.iter().map(String::as_str);
    let option = words.find(|word| word.starts_with("--profiles"))?;
    option.strip_prefix("--profiles=").or_else(|| words.next())
}

fn fuzzing(run: &Fuzzing, elapsed: f64, lines: &mut Vec<String>) {
    let variant = run.variant.parse().map_or(run.variant.as_str(), |it: Variant| it.label());
    lines.push(format!("  {} against {}, {variant}, seed {}", run.target, run.reference, run.seed));
    let mut done = vec![format!("generation {}", run.generations)];
    if run.evaluations > 0 || run.templates == 0 {
        done.extend([
            format!("{}{}", tallied(run.evaluations, "evaluation"), rate(run.evaluations, elapsed)),
            format!("front of {}", run.front),
            format!("best t-score {:.2}", run.best_t_score),
        ]);
    }
    if run.templates > 0 {
        done.push(tallied(run.templates, "template") + &rate(run.templates, elapsed));
    }
    if let Some(covered) = run.lines {
        let new = run
            .new_lines
            .map_or_else(String::new, |new| format!(" ({new} in the last 10 generations)"));
        done.push(format!("{}{new}", tallied(covered, "line")));
    }
    lines.extend(wrapped(&done));
    let mut found = vec![
        format!("{} confirmed", tallied(run.confirmed, "defect")),
        tallied(run.candidates, "more candidate"),
        format!("{} refuted", run.refuted),
        format!("{} learned", tallied(run.patterns, "pattern")),
    ];
    found.extend(
        run.wrong_answers.map(|count| format!("{} of its hunt", tallied(count, "finding"))),
    );
    lines.extend(wrapped(&found));
}

fn hunting(hunt: &Hunting, elapsed: f64, lines: &mut Vec<String>) {
    lines.extend(wrapped(&hunt.solvers));
    lines.push(format!(
        "  {}{}, {} ({} probably the same as one of these)",
        tallied(hunt.scripts, "script"),
        rate(hunt.scripts, elapsed),
        tallied(hunt.findings, "finding"),
        hunt.alike,
    ));
}

/// So many a minute, behind the number.
fn rate(count: u64, elapsed: f64) -> String {
    if elapsed < 1.0 {
        String::new()
    } else {
        format!(" ({:.0}/min)", count as f64 * 60.0 / elapsed)
    }
}

/// The parts in lines of the terminal's width, with commas between them.
fn wrapped(parts: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in parts {
        match lines.last_mut() {
            Some(line) if line.chars().count() + part.chars().count() + 3 <= WIDTH => {
                line.push_str(", ");
                line.push_str(part);
            }
            Some(line) => {
                line.push(',');
                lines.push(format!("  {part}"));
            }
            None => lines.push(format!("  {part}")),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_profiles_of_a_run_are_those_of_its_command_line() {
        for (line, profiles) in [
            ("fuzz --profiles my.toml --seed 1", Some("my.toml")),
            ("fuzz --profiles=my.toml --seed 1", Some("my.toml")),
            ("fuzz --seed 1", None),
        ] {
            let command: Vec<String> = line.split(' ').map(str::to_owned).collect();
            assert_eq!(profiles_in(&command), profiles, "{line}");
        }
    }

    fn fuzz() -> Standing {
        Standing {
            folder: "runs/first".into(),
            phase: Phase::Running,
            elapsed_seconds: 754.2,
            budget_seconds: Some(3600.0),
            kind: Activity::Fuzz(Fuzzing {
                target: "z3str3".into(),
                reference: "cvc4".into(),
                variant: "diverse".into(),
                seed: 1,
                generations: 41,
                evaluations: 1640,
                templates: 0,
                lines: Some(15_332),
                new_lines: Some(12),
                best_t_score: 1.98,
                front: 7,
                solver_seconds: 700.0,
                confirmed: 1,
                candidates: 61,
                refuted: 0,
                patterns: 4,
                wrong_answers: None,
            }),
            newest: Some(Newest {
                assertion: "(assert (str.in.re \"wwwwSSSS---\" (re.+ (str.to.re (str.++ a a a a a \
                            a a a)))))"
                    .into(),
                file: "runs/first/defects/012/reduced.smt2".into(),
                seconds_ago: 61,
            }),
        }
    }

    #[test]
    fn a_page_says_of_each_what_a_user_wants_to_know() {
        let hunt = Standing {
            folder: "runs/my hunt".into(),
            phase: Phase::Stopped,
            elapsed_seconds: 60.0,
            budget_seconds: None,
            kind: Activity::Hunt(Hunting {
                solvers: vec!["z3@5.4.1".into(), "cvc5@1.4.2".into()],
                scripts: 1,
                solver_seconds: 3.0,
                findings: 1,
                alike: 2,
            }),
            newest: None,
        };
        insta::assert_snapshot!(page(&[fuzz(), hunt]), @r#"
        runs/first  running, 12m34s of 1h
          z3str3 against cvc4, diverse, seed 1
          generation 41, 1,640 evaluations (130/min), front of 7, best t-score 1.98,
          15,332 lines (12 in the last 10 generations)
          1 defect confirmed, 61 more candidates, 0 refuted, 4 patterns learned
          newest, 1m1s ago: (assert (str.in.re "wwwwSSSS---" (re.+ (str.to.re (str.++ a…
          runs/first/defects/012/reduced.smt2

        runs/my hunt  stopped, 1m
          z3@5.4.1, cvc5@1.4.2
          1 script (1/min), 1 finding (2 probably the same as one of these)
          resume with: mulstringfuzz hunt --resume 'runs/my hunt'

        1 running, 1 stopped: 1 defect confirmed, 1 finding of hunts
        "#);
    }

    #[test]
    fn lines_fit_a_terminal() {
        let mut wide = fuzz();
        let Activity::Fuzz(run) = &mut wide.kind else { unreachable!("it is a run") };
        (run.evaluations, run.candidates, run.lines) =
            (u64::MAX / 2, 12_345_678, Some(1_234_567_890));
        let page = block(&wide);
        assert!(page.lines().all(|line| line.chars().count() <= WIDTH), "{page}");
    }
}
