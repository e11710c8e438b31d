//! What `fuzz` prints at its end: how the search went, what it found, and what to do next.

use std::io::Write;
use std::time::Duration;

use super::Fuzzed;
use super::earlier::Earlier;
use super::job_summary::describe_tried;
use crate::defects::hunt::outcome::names::HELPERS;
use crate::defects::hunt::unchecked::PROBABLE;
use crate::defects::reports::names::short_name;
use crate::defects::reports::rank::{count_ranked_last, split_ranked_last};
use crate::defects::results::script_files_of;
use crate::defects::store::Store;
use crate::defects::store::views::{
    REPORT, causes_in, count_probable, count_unreduced, count_with_cause, withdrawn_in,
};
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::record::blocks::Reached;
use crate::fuzzing::record::format::{Aftermath, DefectState, EvaluationRow, Summary};
use crate::fuzzing::record::read_records;
use crate::fuzzing::run::StopReason;
use crate::fuzzing::search::Variant;
use crate::migrations::read_config;
use msf_smt::smtlib::printer::assertions_in_brief;
use msf_solvers::solver::installed::is_same_file;
use msf_support::number::counted;
use msf_support::offer::Offer;
use msf_support::order::Order;
use msf_support::storage::{each_row, names};

/// Distinct defects that are listed one by one.
const MOST_LISTED: usize = 20;

/// What became of the candidates that are no defect of their own.
#[derive(Clone, Copy)]
struct Others {
    explained: u64,
    unreduced: u64,
    /// Not examined, but with a probable cause.
    probable: u64,
    unconfirmed: u64,
    unexamined: u64,
}

impl Others {
    fn line(self) -> Option<String> {
        let shares = [
            (self.explained, "with a cause already found"),
            (self.unreduced, "with a cause that is not reduced yet"),
            (self.probable, "probably like an examined one"),
            (self.unconfirmed, "dismissed by a closer check"),
            (self.unexamined, "not examined yet"),
        ];
        let shares: Vec<_> = shares
            .iter()
            .filter(|it| it.0 > 0)
            .map(|(count, what)| format!("{count} {what}"))
            .collect();
        (!shares.is_empty())
            .then(|| format!("other scripts that seemed slow: {}", shares.join(", ")))
    }
}

impl Fuzzed {
    /// Prints the summary, as JSON or for people.
    pub(crate) fn print(&self, json: bool, output: &mut dyn Write) -> anyhow::Result<()> {
        if json {
            crate::commands::job::write_json(output, &self.summary)?;
        } else {
            output.write_all(self.text().as_bytes())?;
        }
        Ok(())
    }

    /// What matters most comes last, where a terminal still shows it.
    fn text(&self) -> String {
        let config = read_config(&self.root).ok();

        let mut searched = vec![self.search()];
        searched.extend(self.speed());
        searched.extend(self.result_set());
        searched.extend(self.reach().unwrap_or_default());
        searched.extend(config.as_ref().and_then(|config| self.trivial(config)));
        searched.extend(self.trouble());

        let (mut found, others) = (vec![self.defects()], self.other_candidates());
        found.extend(self.each_defect());
        found.extend(others.line());
        let withdrawn = withdrawn_in(&self.root.join(names::TRIAGE));
        found.extend(
            withdrawn.iter().map(|(number, why)| format!("defect {number:03} is withdrawn: {why}")),
        );
        found.extend(self.known());
        found.extend(self.wrong_answers());

        let next = self.next(others, config.as_ref());
        [searched, found, next].map(|lines| lines.join("\n") + "\n").join("\n")
    }

    fn search(&self) -> String {
        let Summary { evaluations, generations, stop_reason, wall_seconds, .. } = &self.summary;
        let scripts = counted(*evaluations as usize, "script");
        if let Some(source) = &self.replayed {
            let [theirs, ours] = [source, &self.root].map(|root| root.join(names::EVALUATIONS));
            let same = if is_same_file(&theirs, &ours) { "are" } else { "are NOT" };
            let generations = counted(*generations as usize, "generation");
            return format!(
                "{scripts} in {generations} replayed; they {same} those of {}",
                source.display()
            );
        }

        let tried = describe_tried(&self.root, &self.summary);
        format!("tried {tried} in {wall_seconds:.0} s; stopped by: {stop_reason}")
    }

    /// Scripts in a second, busy cores, and where their time went.
    fn speed(&self) -> Option<String> {
        let cores = self.usage.busy_cores().filter(|_| self.replayed.is_none())?;
        let rate = self.summary.evaluations_per_minute / 60.0;
        let scripts =
            (self.summary.evaluations > 0).then(|| format!("{rate:.1} scripts a second, "));
        let shares = self.usage.shares().join(", ");
        Some(format!("speed: {}{cores}: {shares}", scripts.unwrap_or_default()))
    }

    fn defects(&self) -> String {
        let Summary { defects, target, reference, .. } = &self.summary;
        let target = short_name(target, &[target, reference]);
        match *defects as usize {
            0 => {
                format!("found no defect: {target} was not confirmed to be slow on any new script")
            }
            1 => format!("found 1 defect, a cause that makes {target} slow or give up:"),
            count => {
                format!("found {count} defects, each a cause that makes {target} slow or give up:")
            }
        }
    }

    fn other_candidates(&self) -> Others {
        let Summary { candidates, refuted, .. } = self.summary;
        let records =
            if candidates > 0 { read_records(&self.root).unwrap_or_default() } else { Vec::new() };
        let open = records.iter().filter(|(_, it)| it.state == DefectState::Candidate);
        let examined = open.filter(|(_, it)| !it.reason.is_empty()).count() as u64;

        let store = if candidates > 0 { Store::read(&self.root).ok().flatten() } else { None };
        let explained = store.as_ref().map_or(0, count_with_cause) as u64;
        let unreduced = store.as_ref().map_or(0, count_unreduced) as u64;
        let probable = store.as_ref().map_or(0, count_probable) as u64;
        Others {
            explained,
            unreduced,
            probable,
            unconfirmed: (examined + refuted).saturating_sub(explained),
            unexamined: candidates.saturating_sub(examined + unreduced + probable),
        }
    }

    /// Which of the known defects are fixed now.
    fn known(&self) -> Vec<String> {
        let known = Earlier::read(&self.root).unwrap_or_default().defects;
        let fixed = known.iter().filter(|(_, it)| it.fixed);
        let returned = known.iter().filter(|(_, it)| !it.fixed && it.returned);

        let mut lines = Vec::new();
        lines.extend(fixed.map(|(name, it)| format!("fixed: {name}: {}", it.cause)));
        lines.extend(returned.map(|(name, it)| format!("fails again: {name}: {}", it.cause)));
        let open = known.len() - lines.len();
        lines.extend(
            (open > 0).then(|| format!("not fixed yet: {}", counted(open, "known defect"))),
        );
        lines
    }

    /// How much of the target's code the run has reached, and which changed code it has not.
    fn reach(&self) -> Option<Vec<String>> {
        let Reached { code, missed, .. } = Reached::read(&self.root)?;
        let missed =
            missed.map(|it| format!("{it}, see {}", self.root.join(names::CHANGED).display()));
        Some([code].into_iter().chain(missed).collect())
    }

    /// A warning if fewer than one script in fifty gave the target real work.
    fn trivial(&self, config: &RunConfig) -> Option<String> {
        let first = config.screening_limits()?.first.as_secs_f64();
        let table = self.root.join(names::EVALUATIONS);
        let (all, rows) =
            (self.summary.evaluations as usize, each_row::<EvaluationRow>(&table).ok()?);
        let worked =
            rows.flatten().filter(|row| row.target_seconds >= first).take(all / 50).count();
        (all >= 200 && worked < all / 50).then(|| {
            format!(
                "warning: {} of {all} scripts were trivial (under {:.0} ms), so this run says \
                 little; try a longer budget, another --generator, or --seeds",
                all - worked,
                1e3 * first
            )
        })
    }

    /// Three lines for each defect: its number and assertions, its cause, and its report.
    fn each_defect(&self) -> Vec<String> {
        let folder = self.root.join(names::DEFECTS);
        let causes = causes_in(&folder);
        let cause_of = |name: &str| causes.get(&name.parse().ok()?);
        let mut all = script_files_of(&[&self.root]).unwrap_or_default();
        all.order_by_key(|defect| cause_of(&defect.name).map(|cause| cause.rank));
        let (defects, _) = split_ranked_last(&all, |defect| cause_of(&defect.name)?.doubt);

        let mut lines = Vec::new();
        for defect in defects.iter().take(MOST_LISTED) {
            let assertions = match cause_of(&defect.name).and_then(|it| it.growth.as_ref()) {
                Some(growth) => growth.in_brief(),
                None => {
                    assertions_in_brief(&std::fs::read_to_string(defect.best()).unwrap_or_default())
                }
            };
            lines.push(format!("  {} {assertions}", defect.name));
            if let Some(cause) = cause_of(&defect.name) {
                let stuck =
                    cause.function.as_ref().map_or_default(|name| format!("; stuck in {name}"));
                let scripts = counted(cause.joined.len(), "script");
                let probable = match cause.probable {
                    0 => String::new(),
                    count => format!(", and probably in {count} more"),
                };
                let headline = cause.headline();
                lines.push(format!("      cause: {headline}{stuck}; seen in {scripts}{probable}"));
            }
            lines.push(format!(
                "      report: {}",
                folder.join(&defect.name).join(REPORT).display()
            ));
        }
        let more = defects.len().saturating_sub(MOST_LISTED);
        lines.extend((more > 0).then(|| format!("  {more} more in {}", folder.display())));

        let doubts =
            all.iter().filter_map(|it| Some((it.name.parse().ok()?, cause_of(&it.name)?.doubt)));
        lines.extend(count_ranked_last(doubts).iter().map(|line| format!("  {line}")));
        lines
    }

    /// What the hunt made of the scripts that a solver may have answered wrongly.
    fn wrong_answers(&self) -> Vec<String> {
        let Aftermath {
            wrong_answers,
            other_findings,
            alike_findings,
            unjudged_suspects,
            hunt,
            ..
        } = &self.summary.aftermath;
        let (Some(count), Some(hunt)) = (wrong_answers, hunt) else { return Vec::new() };
        let hunt = self.root.join(hunt);
        let whose =
            super::aftermath::whose(&self.root).map_or_default(|whose| format!(" ({whose})"));
        let see = format!("{whose}, see {}", hunt.display());
        let found = match count {
            0 => "found no wrong answer, invalid model or crash".to_owned(),
            1 => format!("found 1 wrong answer, invalid model or crash{see}"),
            _ => format!("found {count} wrong answers, invalid models or crashes{see}"),
        };
        let some =
            |count: &Option<u64>| count.filter(|count| *count > 0).map(|count| count as usize);
        let others = some(other_findings)
            .map(|count| format!("{} with no solver proven wrong", counted(count, "finding")));
        let alike = some(alike_findings).map(|count| counted(count, "probable duplicate"));
        let unjudged = some(unjudged_suspects).map(|count| self.unchecked_suspects(count));
        let helpers = hunt
            .join(HELPERS)
            .is_dir()
            .then(|| format!("findings about helper solvers in {HELPERS}/"));
        let rest: Vec<String> = [others, alike, unjudged, helpers].into_iter().flatten().collect();
        let rest = (!rest.is_empty())
            .then(|| format!("  not counted, in {}: {}", hunt.display(), rest.join(", ")));
        [found].into_iter().chain(rest).collect()
    }

    fn unchecked_suspects(&self, count: usize) -> String {
        let unchecked = format!("{} not checked", counted(count, "suspect answer"));
        match self.summary.aftermath.repeating_suspects {
            0 => unchecked,
            repeating => format!("{unchecked} ({repeating} probably repeat a finding: {PROBABLE})"),
        }
    }

    /// The paper's measures. A search that stops most solver runs early has no meaningful ones.
    fn result_set(&self) -> Option<String> {
        let Summary {
            variant,
            population,
            mean_t_score,
            timeouts,
            mean_complexity,
            total_lines,
            ..
        } = &self.summary;
        let lines =
            total_lines.map_or_else(String::new, |lines| format!(", {lines} lines covered in all"));
        let timeouts = counted(*timeouts as usize, "timeout");
        (!variant.parse().is_ok_and(Variant::screens)).then(|| {
            format!(
                "final population of {population}: {timeouts}, mean t-score {mean_t_score:.3}, \
                 mean complexity {mean_complexity:.1}{lines}"
            )
        })
    }

    /// What the user should look at: scripts that a solver refuses, and faults of ours.
    fn trouble(&self) -> Vec<String> {
        let Summary { invalid, killed, crashed, evaluations, internal_errors, .. } = &self.summary;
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
                "warning: the target was killed from outside on {killed} of {evaluations} \
                 scripts, so these have no result"
            ));
        }
        if *internal_errors > 0 {
            let folder = self.root.join(names::INTERNAL_ERRORS);
            let errors = counted(*internal_errors as usize, "internal error");
            lines.push(format!("{errors} in mulstringfuzz, please report: {}", folder.display()));
        }
        lines
    }

    fn next(&self, others: Others, config: Option<&RunConfig>) -> Vec<String> {
        let Summary { defects, aftermath, .. } = &self.summary;
        let with_profiles = |verb| Offer::of(verb).with_paths("--profiles", &self.profiles);
        let resume = with_profiles("fuzz").with_paths("--resume", [&self.root]);
        let list =
            aftermath.triage.as_ref().filter(|_| *defects > 0).map(|list| self.root.join(list));
        let mut lines = vec!["next:".to_owned()];
        lines.extend(list.map(|list| format!("  read the list of defects: {}", list.display())));
        let report = Offer::of("report").on([&self.root]);
        lines.push(format!("  see the results in a browser: {report}"));

        if self.is_interrupted {
            lines.push(format!("  interrupted; resume with: {resume}"));
            return lines;
        }

        if others.unexamined + others.unreduced + others.probable > 0 {
            let out = self.root.join(names::TRIAGE);
            let triage = with_profiles("triage").on([&self.root]).with_paths("--out", [out]);
            lines.push(format!("  check the slow scripts: {triage}"));
        }
        if let Some(budget) = config.and_then(|config| self.used_budget(config)) {
            let longer = resume.with_time("--budget", Some(budget.saturating_mul(2)));
            lines.push(format!("  search as long again: {longer}"));
        }
        lines
    }

    /// The wall time that it was given, if nothing else has ended it.
    fn used_budget(&self, config: &RunConfig) -> Option<Duration> {
        let stop = &config.stop;
        stop.budget.filter(|_| {
            self.summary.stop_reason == StopReason::Budget.name() && stop.solver_budget.is_none()
        })
    }
}

#[cfg(test)]
mod tests;
