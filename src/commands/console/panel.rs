//! What the status of a run says, in words: a panel of labelled rows for a terminal, one line for a
//! file or a pipe.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use super::rows::{Row, per_second, seconds};
use crate::fuzzing::record::format::GenerationRow;
use crate::fuzzing::run::{Doing, Progress, Usage};
use msf_support::number::{self, counted, tallied};

/// Rows of the panel.
pub(super) const ROWS: usize = 10;
/// The growth of coverage is told over so many generations at most.
const RECENT: usize = 10;

/// How a run stands.
#[derive(Debug, Default)]
pub(super) struct RunStatus {
    /// Where the run stood when an evaluation or a generation ended last.
    progress: Progress,
    /// When that was; `None` if there is no run.
    pub(super) noted: Option<Instant>,
    /// The highest t-score of an evaluation so far, also of the dead.
    best_t_score: f64,
    /// The last generation's mean t-score.
    mean_t_score: Option<f64>,
    /// The lines that were covered after each of the last generations.
    lines: VecDeque<u64>,
    /// When the last new candidate was found.
    last_find: Option<Instant>,
    /// When the newest distinct defect was found, and its first assertion.
    pub(super) newest: Option<(Instant, String)>,
    pub(super) usage: Usage,
    /// What each job does.
    pub(super) jobs: Vec<Doing>,
    /// The candidates that are confirmed now.
    pub(super) confirming: Vec<u32>,
    /// Those that take another step.
    pub(super) examining: Vec<u32>,
}

impl RunStatus {
    /// Takes in where the run stands now.
    pub(super) fn note(&mut self, progress: Progress) {
        let all = |progress: &Progress| progress.defects + progress.candidates;
        if self.noted.is_some() && all(&progress) > all(&self.progress) {
            self.last_find = Some(Instant::now());
        }
        self.progress = progress;
        self.noted = Some(Instant::now());
    }

    pub(super) fn note_score(&mut self, t_score: f64) {
        self.best_t_score = self.best_t_score.max(t_score);
    }

    pub(super) fn note_generation(&mut self, row: &GenerationRow) {
        self.mean_t_score = Some(row.mean_t_score);
        self.lines.push_back(row.total_lines.unwrap_or(0));
        if self.lines.len() > RECENT + 1 {
            self.lines.pop_front();
        }
    }

    /// The rows of the panel, each within `width` columns. What does not fit is left out, the least
    /// important first.
    pub(super) fn panel(&self, title: &str, now: Instant, width: usize) -> [String; ROWS] {
        [
            Row("run", vec![title.to_owned()]),
            Row("time", self.time(now)),
            Row("CPU time", self.usage.shares()),
            Row("evaluated", evaluated(&self.progress)),
            Row("defects", vec![tallied(self.progress.defects, "confirmed defect")]),
            Row("newest", vec![self.newest(now)]),
            Row("candidates", candidates(&self.progress, self.last_find.map(|at| now - at))),
            Row("coverage", vec![self.coverage()]),
            Row("front", self.front()),
            Row("now", self.activity()),
        ]
        .map(|row| row.within(width))
    }

    /// What a newcomer wants to know of that, in one line.
    pub(super) fn line(&self) -> String {
        let progress = &self.progress;
        let slow = grouped(progress.defects + progress.candidates);

        let mut parts = vec![
            format!("tried {}", count_tried(progress)),
            format!("{slow} seemed slow"),
            format!("{} confirmed", tallied(progress.defects, "defect")),
        ];
        let lines = progress.lines.filter(|lines| *lines > 0);
        parts.extend(lines.map(|lines| format!("{} covered", tallied(lines, "line"))));
        parts.extend(self.usage.busy_cores());

        let so_far = || format!("{} so far", seconds(progress.elapsed));
        parts.push(left(progress, Duration::ZERO).unwrap_or_else(so_far));
        parts.join(", ")
    }

    /// The time so far, the time left, and the cores that it has kept busy.
    fn time(&self, now: Instant) -> Vec<String> {
        let age = self.noted.map_or(Duration::ZERO, |at| now - at);
        let so_far = format!("{} so far", seconds(self.progress.elapsed + age));
        let parts = [Some(so_far), left(&self.progress, age), self.usage.busy_cores()];
        parts.into_iter().flatten().collect()
    }

    /// The newest distinct defect.
    fn newest(&self, now: Instant) -> String {
        match &self.newest {
            Some((at, assertion)) => format!("{} ago: {assertion}", seconds(now - *at)),
            None if self.progress.defects > 0 => "before this run was resumed".to_owned(),
            None => "none yet".to_owned(),
        }
    }

    fn coverage(&self) -> String {
        let generations = self.lines.len().saturating_sub(1);
        match self.progress.lines {
            None => {
                self.progress.blocks.map_or("not measured".to_owned(), |it| tallied(it, "block"))
            }
            Some(0) => "unknown until generation 0 ends".to_owned(),
            Some(lines) if generations == 0 => tallied(lines, "line"),
            Some(lines) => {
                let new = grouped(self.lines[generations].saturating_sub(self.lines[0]));
                let generations = counted(generations, "generation");
                format!("{} ({new} new in the last {generations})", tallied(lines, "line"))
            }
        }
    }

    fn front(&self) -> Vec<String> {
        let best = format!("best t-score {:.2}", self.best_t_score);
        let mut parts = vec![tallied(self.progress.front, "script"), best];
        parts.extend(self.mean_t_score.map(|mean| format!("mean {mean:.2}")));
        parts
    }

    fn activity(&self) -> Vec<String> {
        let searching = self.jobs.iter().filter(|&&it| it == Doing::Searching).count();
        let steps = |verb: &str, numbers: &[u32]| {
            let numbers: Vec<String> =
                numbers.iter().map(|number| format!("{number:03}")).collect();
            (!numbers.is_empty()).then(|| format!("{verb} {}", numbers.join(" ")))
        };

        let parts = [
            (searching > 0).then(|| format!("searching with {}", counted(searching, "job"))),
            steps("confirming", &self.confirming),
            steps("examining", &self.examining),
            self.jobs.contains(&Doing::Checking).then(|| "checking an answer".to_owned()),
        ];
        if parts.iter().all(Option::is_none) {
            return vec!["choosing the next scripts".to_owned()];
        }
        parts.into_iter().flatten().collect()
    }
}

/// The time left, `age` after `progress`, if there is a bound.
fn left(progress: &Progress, age: Duration) -> Option<String> {
    match progress.left {
        Some(left) => Some(format!("{} left", seconds(left.saturating_sub(age)))),
        None => Some(format!("{} of solver time left", seconds(progress.solver_left?))),
    }
}

/// Such as "900 scripts (7.5/s) and 40 templates".
fn count_tried(progress: &Progress) -> String {
    let Progress { evaluations, templates, elapsed, .. } = *progress;
    let with_rate = |count, thing| tallied(count, thing) + &per_second(count, elapsed);

    match (evaluations, templates) {
        (_, 0) => with_rate(evaluations, "script"),
        (0, _) => with_rate(templates, "template"),
        _ => format!("{} and {}", with_rate(evaluations, "script"), tallied(templates, "template")),
    }
}

fn evaluated(progress: &Progress) -> Vec<String> {
    let most = progress.generations.map_or_default(|generations| format!("/{generations}"));
    vec![
        count_tried(progress),
        format!("generation {}{most}", progress.generation),
        tallied(progress.timeouts, "timeout"),
        format!("{} invalid", grouped(progress.invalid)),
    ]
}

fn grouped(count: u64) -> String {
    number::grouped(&count.to_string())
}

fn candidates(progress: &Progress, last_find: Option<Duration>) -> Vec<String> {
    let all = progress.defects + progress.candidates + progress.refuted;
    let mut fates = vec![tallied(all, "candidate")];
    if progress.learns {
        fates.push(format!("{} known", grouped(progress.explained)));
    }
    fates.push(format!("{} refuted", grouped(progress.refuted)));
    fates.extend(last_find.map(|ago| format!("the last {} ago", seconds(ago))));
    fates
}

#[cfg(test)]
mod tests {
    use std::sync::LazyLock;

    use super::*;

    /// Columns of a usual terminal.
    const NARROW: usize = 78;

    /// So late that all earlier moments of the tests exist.
    static NOW: LazyLock<Instant> = LazyLock::new(|| Instant::now() + Duration::from_hours(2400));

    fn ago(seconds: u64) -> Instant {
        NOW.checked_sub(Duration::from_secs(seconds)).expect("a moment")
    }

    fn panel(status: &RunStatus, width: usize) -> [String; ROWS] {
        status.panel("z3 against cvc5", *NOW, width)
    }

    fn shown() -> RunStatus {
        let progress = Progress {
            generation: 3,
            evaluations: 120,
            defects: 1,
            candidates: 4,
            refuted: 1,
            timeouts: 17,
            invalid: 1,
            lines: Some(15_000),
            front: 7,
            elapsed: Duration::from_secs(120),
            left: Some(Duration::from_millis(480_400)),
            ..Progress::default()
        };
        RunStatus {
            progress,
            best_t_score: 9.98,
            mean_t_score: Some(4.5),
            usage: Usage {
                elapsed: progress.elapsed,
                all: 936.0,
                searching: 600.0,
                examining: 200.0,
                checking: 40.0,
            },
            ..RunStatus::default()
        }
    }

    /// A run that learns, and knows all that can be known.
    fn learning() -> RunStatus {
        let assertion = "(assert (= (str.substr a 0 b) (str.replace (str.++ a a) \"a\" \
                         (int.to.str (str.len a)))))";
        RunStatus {
            progress: Progress { learns: true, explained: 3, ..shown().progress },
            noted: Some(ago(3)),
            lines: [0; RECENT].into_iter().chain([12]).collect(),
            last_find: Some(ago(21)),
            newest: Some((ago(61), assertion.to_owned())),
            jobs: vec![Doing::Searching; 5],
            confirming: vec![1],
            examining: vec![4, 6],
            ..shown()
        }
    }

    #[test]
    fn the_panel_says_what_a_user_wants_to_know() {
        insta::assert_snapshot!(panel(&learning(), NARROW).join("\n"), @"
        run         z3 against cvc5
        time        2m3s so far, 7m57s left, 7.8 cores busy
        CPU time    64 % search, 21 % slow scripts, 4 % suspect answers, 10 % overhead
        evaluated   120 scripts (1.0/s), generation 3, 17 timeouts, 1 invalid
        defects     1 confirmed defect
        newest      1m1s ago: (assert (= (str.substr a 0 b) (str.replace (str.++ a a)…
        candidates  6 candidates, 3 known, 1 refuted, the last 21s ago
        coverage    15,000 lines (12 new in the last 10 generations)
        front       7 scripts, best t-score 9.98, mean 4.50
        now         searching with 5 jobs, confirming 001, examining 004 006
        ");
    }

    #[test]
    fn a_wide_terminal_shows_more_of_the_newest_defect() {
        insta::assert_snapshot!(panel(&learning(), 148).join("\n"), @r#"
        run         z3 against cvc5
        time        2m3s so far, 7m57s left, 7.8 cores busy
        CPU time    64 % search, 21 % slow scripts, 4 % suspect answers, 10 % overhead
        evaluated   120 scripts (1.0/s), generation 3, 17 timeouts, 1 invalid
        defects     1 confirmed defect
        newest      1m1s ago: (assert (= (str.substr a 0 b) (str.replace (str.++ a a) "a" (int.to.str (str.len a)))))
        candidates  6 candidates, 3 known, 1 refuted, the last 21s ago
        coverage    15,000 lines (12 new in the last 10 generations)
        front       7 scripts, best t-score 9.98, mean 4.50
        now         searching with 5 jobs, confirming 001, examining 004 006
        "#);
    }

    #[test]
    fn the_papers_algorithm_has_no_distinct_defects() {
        insta::assert_snapshot!(panel(&shown(), NARROW).join("\n"), @"
        run         z3 against cvc5
        time        2m so far, 8m left, 7.8 cores busy
        CPU time    64 % search, 21 % slow scripts, 4 % suspect answers, 10 % overhead
        evaluated   120 scripts (1.0/s), generation 3, 17 timeouts, 1 invalid
        defects     1 confirmed defect
        newest      before this run was resumed
        candidates  6 candidates, 1 refuted
        coverage    15,000 lines
        front       7 scripts, best t-score 9.98, mean 4.50
        now         choosing the next scripts
        ");
    }

    #[test]
    fn blocks_are_coverage_and_a_job_that_does_not_search_says_what_it_does() {
        let progress = Progress { lines: None, blocks: Some(138_792), ..shown().progress };
        let rows = panel(&RunStatus { progress, jobs: vec![Doing::Checking], ..shown() }, NARROW);

        assert_eq!(rows[7], "coverage    138,792 blocks");
        assert_eq!(rows[9], "now         checking an answer");
    }

    #[test]
    fn large_numbers_stay_within_the_width() {
        let day = Duration::from_secs(100 * 86_400 - 1);
        let progress = Progress {
            generation: 123_456,
            generations: Some(999_999),
            evaluations: 12_345_678,
            defects: 12_345,
            learns: true,
            candidates: 123_456,
            explained: 123_456,
            refuted: 123_456,
            timeouts: 1_234_567,
            invalid: 1_234_567,
            lines: Some(1_234_567),
            front: 123_456,
            elapsed: day,
            left: None,
            solver_left: Some(day),
            ..Progress::default()
        };
        let shown = RunStatus {
            progress,
            best_t_score: 4799.98,
            mean_t_score: Some(4799.98),
            last_find: Some(ago(day.as_secs())),
            newest: Some((ago(day.as_secs()), "(assert ".repeat(100))),
            lines: [0; RECENT].into_iter().chain([1_234_567]).collect(),
            jobs: vec![Doing::Searching; 128],
            confirming: vec![7],
            examining: vec![12_345; 127],
            ..learning()
        };
        for width in 0..200 {
            let rows = panel(&shown, width);
            assert!(rows.iter().all(|row| row.chars().count() <= width), "{rows:#?}");
        }
        insta::assert_snapshot!(panel(&shown, NARROW).join("\n"), @"
        run         z3 against cvc5
        time        100d2s so far, 99d23h59m59s of solver time left, 7.8 cores busy
        CPU time    64 % search, 21 % slow scripts, 4 % suspect answers, 10 % overhead
        evaluated   12,345,678 scripts (1.4/s), generation 123456/999999
        defects     12,345 confirmed defects
        newest      99d23h59m59s ago: (assert (assert (assert (assert (assert (assert…
        candidates  259,257 candidates, 123,456 known, 123,456 refuted
        coverage    1,234,567 lines (1,234,567 new in the last 10 generations)
        front       123,456 scripts, best t-score 4799.98, mean 4799.98
        now         searching with 128 jobs, confirming 007
        ");
    }

    #[test]
    fn a_defect_that_was_found_before_a_resume_is_not_denied() {
        let newest = |defects| {
            let progress = Progress { learns: true, defects, ..shown().progress };
            panel(&RunStatus { progress, ..shown() }, NARROW)[5].clone()
        };
        assert_eq!(newest(0), "newest      none yet");
        assert_eq!(newest(2), "newest      before this run was resumed");
    }

    #[test]
    fn one_line_leaves_out_what_is_not_known() {
        insta::assert_snapshot!(
            shown().line(),
            @"tried 120 scripts (1.0/s), 5 seemed slow, 1 defect confirmed, 15,000 lines covered, 7.8 cores busy, 8m left"
        );

        let progress = Progress { left: None, lines: None, ..shown().progress };
        let shown = RunStatus { progress, usage: Usage::default(), ..shown() };
        insta::assert_snapshot!(
            shown.line(),
            @"tried 120 scripts (1.0/s), 5 seemed slow, 1 defect confirmed, 2m so far"
        );

        let by_cpu = Progress { solver_left: Some(Duration::from_secs(90)), ..progress };
        let line = RunStatus { progress: by_cpu, ..shown }.line();
        assert!(line.ends_with("confirmed, 1m30s of solver time left"), "{line}");
    }

    #[test]
    fn templates_are_counted_apart_from_scripts() {
        let both = Progress { templates: 60, ..shown().progress };
        assert_eq!(count_tried(&both), "120 scripts (1.0/s) and 60 templates");
        assert_eq!(count_tried(&Progress { evaluations: 0, ..both }), "60 templates (0.5/s)");
    }
}
