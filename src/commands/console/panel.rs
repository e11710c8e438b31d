//! What the status of a run says, in words: a panel of labelled rows for a terminal, one line for a
//! file or a pipe.

use std::time::Duration;

use super::rows::{Row, per_second, seconds};
use crate::fuzzing::run::{Progress, Usage};
use msf_support::number::{self, counted, tallied};

/// Rows of the panel.
pub(super) const ROWS: usize = 10;

/// What is shown.
#[derive(Clone, Debug, Default)]
pub(super) struct Shown {
    /// Which run it is; empty if nobody said.
    pub(super) title: String,
    /// Where the run stood when an evaluation or a generation ended last.
    pub(super) progress: Progress,
    /// How long ago that was.
    pub(super) age: Duration,
    /// The highest t-score of an evaluation so far, also of the dead.
    pub(super) best_t_score: f64,
    /// The last generation's mean t-score.
    pub(super) mean_t_score: Option<f64>,
    /// How many lines were new in how many of the last generations.
    pub(super) growth: Option<(u64, usize)>,
    /// How long ago the last new candidate was found.
    pub(super) last_find: Option<Duration>,
    /// How long ago the newest distinct defect was found, and its first assertion.
    pub(super) newest: Option<(Duration, String)>,
    pub(super) usage: Usage,
    /// What is done now.
    pub(super) activity: Activity,
}

/// What the jobs of a run do.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Activity {
    /// How many evaluate a script or a template.
    pub(super) searching: usize,
    /// Whether one checks a suspect answer.
    pub(super) is_checking: bool,
    /// The numbers of candidates.
    pub(super) confirming: Vec<u32>,
    pub(super) examining: Vec<u32>,
}

/// The rows of the panel, each within `width` columns. What does not fit is left out, the least
/// important first.
pub(super) fn panel(shown: &Shown, width: usize) -> [String; ROWS] {
    let progress = &shown.progress;
    [
        Row("run", vec![shown.title.clone()]),
        Row("time", time(shown)),
        Row("CPU time", shown.usage.shares()),
        Row("evaluated", [evaluated(progress), troubles(progress)].concat()),
        Row("defects", defects(progress)),
        Row("newest", vec![newest(shown)]),
        Row("candidates", candidates(progress, shown.last_find)),
        Row("coverage", vec![coverage(progress, shown.growth)]),
        Row("front", [front(progress), scores(shown)].concat()),
        Row("now", activity(&shown.activity)),
    ]
    .map(|Row(label, parts)| {
        Row(label, parts.into_iter().filter(|part| !part.is_empty()).collect()).within(width)
    })
}

/// What a newcomer wants to know of that, in one line.
pub(super) fn plain_line(shown: &Shown) -> String {
    let progress = &shown.progress;
    let scripts = tallied(progress.evaluations, "script");
    let slow = grouped(progress.defects + progress.candidates);

    let mut parts = vec![
        format!("tried {scripts}{}", per_second(progress.evaluations, progress.elapsed)),
        format!("{slow} seemed slow"),
        format!("{} confirmed", tallied(progress.defects, "defect")),
    ];
    let lines = progress.lines.filter(|lines| *lines > 0);
    parts.extend(lines.map(|lines| format!("{} covered", tallied(lines, "line"))));
    parts.extend(shown.usage.busy_cores());

    let left = left(progress, Duration::ZERO);
    parts.push(if left.is_empty() {
        format!("{} so far", seconds(progress.elapsed))
    } else {
        left
    });
    parts.join(", ")
}

/// The time so far, the time left, and the cores that it has kept busy.
fn time(shown: &Shown) -> Vec<String> {
    let so_far = format!("{} so far", seconds(shown.progress.elapsed + shown.age));
    vec![so_far, left(&shown.progress, shown.age), shown.usage.busy_cores().unwrap_or_default()]
}

/// The time left, `age` after `progress`; empty if there is no bound.
fn left(progress: &Progress, age: Duration) -> String {
    match (progress.left, progress.solver_left) {
        (Some(left), _) => format!("{} left", seconds(left.saturating_sub(age))),
        (None, Some(left)) => format!("{} of solver time left", seconds(left)),
        (None, None) => String::new(),
    }
}

fn generation(progress: &Progress) -> String {
    match progress.generations {
        Some(generations) => format!("generation {}/{generations}", progress.generation),
        None => format!("generation {}", progress.generation),
    }
}

fn evaluated(progress: &Progress) -> Vec<String> {
    let scripts = tallied(progress.evaluations, "script");
    vec![scripts + &per_second(progress.evaluations, progress.elapsed), generation(progress)]
}

fn troubles(progress: &Progress) -> Vec<String> {
    vec![tallied(progress.timeouts, "timeout"), format!("{} invalid", grouped(progress.invalid))]
}

fn defects(progress: &Progress) -> Vec<String> {
    vec![tallied(progress.defects, "confirmed defect")]
}

fn grouped(count: u64) -> String {
    number::grouped(&count.to_string())
}

/// The newest distinct defect.
fn newest(shown: &Shown) -> String {
    match &shown.newest {
        Some((ago, assertion)) => format!("{} ago: {assertion}", seconds(*ago)),
        None if shown.progress.defects > 0 => "before this run was resumed".to_owned(),
        None => "none yet".to_owned(),
    }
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

fn coverage(progress: &Progress, growth: Option<(u64, usize)>) -> String {
    let lines = match progress.lines {
        None => {
            return progress.blocks.map_or("not measured".to_owned(), |it| tallied(it, "block"));
        }
        Some(0) => return "unknown until generation 0 ends".to_owned(),
        Some(lines) => tallied(lines, "line"),
    };
    growth.map_or(lines.clone(), |(new, generations)| {
        format!("{lines} ({} new in the last {})", grouped(new), counted(generations, "generation"))
    })
}

fn front(progress: &Progress) -> Vec<String> {
    vec![tallied(progress.front, "script")]
}

fn scores(shown: &Shown) -> Vec<String> {
    let mut scores = vec![format!("best t-score {:.2}", shown.best_t_score)];
    scores.extend(shown.mean_t_score.map(|mean| format!("mean {mean:.2}")));
    scores
}

fn activity(activity: &Activity) -> Vec<String> {
    let Activity { searching, is_checking, confirming, examining } = activity;
    let steps = |verb: &str, numbers: &[u32]| {
        let numbers: Vec<String> = numbers.iter().map(|number| format!("{number:03}")).collect();
        (!numbers.is_empty()).then(|| format!("{verb} {}", numbers.join(" ")))
    };

    let parts = [
        (*searching > 0).then(|| format!("searching with {}", counted(*searching, "job"))),
        steps("confirming", confirming),
        steps("examining", examining),
        is_checking.then(|| "checking an answer".to_owned()),
    ];
    if parts.iter().all(Option::is_none) {
        return vec!["choosing the next scripts".to_owned()];
    }
    parts.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Columns of a usual terminal.
    const NARROW: usize = 78;

    fn shown() -> Shown {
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
        Shown {
            title: "z3 against cvc5".to_owned(),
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
            ..Shown::default()
        }
    }

    /// A run that learns, and knows all that can be known.
    fn learning() -> Shown {
        let assertion = "(assert (= (str.substr a 0 b) (str.replace (str.++ a a) \"a\" \
                         (int.to.str (str.len a)))))";
        Shown {
            progress: Progress { learns: true, explained: 3, ..shown().progress },
            age: Duration::from_secs(3),
            growth: Some((12, 10)),
            last_find: Some(Duration::from_secs(21)),
            newest: Some((Duration::from_secs(61), assertion.to_owned())),
            activity: Activity {
                searching: 5,
                is_checking: false,
                confirming: vec![1],
                examining: vec![4, 6],
            },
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
        let rows = panel(
            &Shown {
                progress: Progress { lines: None, blocks: Some(138_792), ..shown().progress },
                activity: Activity { is_checking: true, ..Activity::default() },
                ..shown()
            },
            NARROW,
        );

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
        let shown = Shown {
            progress,
            best_t_score: 4799.98,
            mean_t_score: Some(4799.98),
            last_find: Some(day),
            newest: Some((day, "(assert ".repeat(100))),
            growth: Some((1_234_567, 10)),
            activity: Activity {
                searching: 128,
                is_checking: false,
                confirming: vec![7],
                examining: vec![12_345; 127],
            },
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
            panel(&Shown { progress, ..shown() }, NARROW)[5].clone()
        };
        assert_eq!(newest(0), "newest      none yet");
        assert_eq!(newest(2), "newest      before this run was resumed");
    }

    #[test]
    fn one_line_leaves_out_what_is_not_known() {
        insta::assert_snapshot!(
            plain_line(&shown()),
            @"tried 120 scripts (1.0/s), 5 seemed slow, 1 defect confirmed, 15,000 lines covered, 7.8 cores busy, 8m left"
        );

        let progress = Progress { left: None, lines: None, ..shown().progress };
        let shown = Shown { progress, usage: Usage::default(), ..shown() };
        insta::assert_snapshot!(
            plain_line(&shown),
            @"tried 120 scripts (1.0/s), 5 seemed slow, 1 defect confirmed, 2m so far"
        );

        let by_cpu = Progress { solver_left: Some(Duration::from_secs(90)), ..progress };
        let line = plain_line(&Shown { progress: by_cpu, ..shown });
        assert!(line.ends_with("confirmed, 1m30s of solver time left"), "{line}");
    }
}
