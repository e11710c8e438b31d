//! The status on a terminal: lines that are drawn in place.

use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use indicatif::{MultiProgress, ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle};
use parking_lot::{Mutex, MutexGuard};

use super::hunting::HuntStatus;
use super::panel::{Activity, Shown, panel};
use super::terminal::Terminal;
use crate::fuzzing::run::{Doing, Progress, Usage};
use msf_support::stderr::say;

/// How often the status is drawn again when nothing happens.
const TICK: Duration = Duration::from_millis(500);
/// How often it is drawn in a second at most.
const DRAWS: u8 = 20;

/// The growth of coverage is told over so many generations at most.
const RECENT: usize = 10;
/// Columns of a line that are not ours: the sign that turns and its space, and the last one, behind
/// which the cursor would wrap.
const MARGIN: usize = 3;

/// What is known of the work, for its status.
#[derive(Debug, Default)]
pub(super) struct Standing {
    /// Which run or hunt it is.
    pub(super) title: String,
    /// What is done, of work that has no panel.
    pub(super) text: String,
    /// How a hunt stands, and since when.
    pub(super) hunt: Option<(HuntStatus, Instant)>,
    /// Where a run stands, and since when.
    pub(super) progress: Option<(Progress, Instant)>,
    /// The highest t-score of an evaluation so far.
    pub(super) best_t_score: f64,
    /// The last generation's mean t-score.
    pub(super) mean_t_score: Option<f64>,
    /// The lines that were covered after each of the last generations.
    lines: VecDeque<u64>,
    /// When the last new candidate was found.
    pub(super) last_find: Option<Instant>,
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

impl Standing {
    /// Takes in where the run stands now.
    pub(super) fn note(&mut self, progress: Progress) {
        let all = |progress: &Progress| progress.defects + progress.candidates;
        if self.progress.is_some_and(|(before, _)| all(&progress) > all(&before)) {
            self.last_find = Some(Instant::now());
        }
        self.progress = Some((progress, Instant::now()));
    }

    /// Takes in how many lines were covered when a generation ended.
    pub(super) fn covered(&mut self, lines: u64) {
        self.lines.push_back(lines);
        if self.lines.len() > RECENT + 1 {
            self.lines.pop_front();
        }
    }

    /// What is to be shown of a run; none if there is none.
    pub(super) fn shown(&self) -> Option<Shown> {
        let (progress, at) = self.progress?;
        let growth = match (self.lines.front(), self.lines.back()) {
            (Some(first), Some(last)) if self.lines.len() > 1 => {
                Some((last.saturating_sub(*first), self.lines.len() - 1))
            }
            _ => None,
        };
        Some(Shown {
            title: self.title.clone(),
            progress,
            growth,
            newest: self.newest.as_ref().map(|(at, assertion)| (at.elapsed(), assertion.clone())),
            age: at.elapsed(),
            best_t_score: self.best_t_score,
            mean_t_score: self.mean_t_score,
            last_find: self.last_find.map(|at| at.elapsed()),
            usage: self.usage,
            activity: self.activity(),
        })
    }

    fn activity(&self) -> Activity {
        Activity {
            searching: self.jobs.iter().filter(|&&it| it == Doing::Searching).count(),
            is_checking: self.jobs.contains(&Doing::Checking),
            confirming: self.confirming.clone(),
            examining: self.examining.clone(),
        }
    }

    /// A line of the status, in at most `width` columns: of the panel, or of what has none.
    fn line(&self, number: usize, width: usize) -> String {
        if let Some((hunt, at)) = &self.hunt {
            return hunt
                .after(at.elapsed())
                .panel(&self.title, width)
                .get(number)
                .cloned()
                .unwrap_or_default();
        }
        match (self.shown(), number) {
            (Some(shown), _) => panel(&shown, width).get(number).cloned().unwrap_or_default(),
            (None, 0) => self.text.clone(),
            (None, _) => String::new(),
        }
    }
}

/// What many threads know of the work. It is never locked while something draws: drawing locks it.
#[derive(Clone, Debug, Default)]
pub(super) struct Shared(Arc<Mutex<Standing>>);

impl Shared {
    pub(super) fn lock(&self) -> MutexGuard<'_, Standing> {
        self.0.lock()
    }
}

/// The lines on a terminal.
#[derive(Debug)]
pub(super) struct Screen {
    all: MultiProgress,
    standing: Shared,
    first: ProgressBar,
    /// The rest of the panel, once there is one.
    rest: OnceLock<Vec<ProgressBar>>,
}

impl Screen {
    /// One line that shows what `standing` holds.
    pub(super) fn new(standing: Shared) -> Self {
        let target = ProgressDrawTarget::term_like_with_hz(Box::new(Terminal::new()), DRAWS);
        let all = MultiProgress::with_draw_target(target);
        let first = line(&all, &standing, 0);
        Screen { all, standing, first, rest: OnceLock::new() }
    }

    /// Makes room for a panel of so many rows.
    pub(super) fn open_panel(&self, rows: usize) {
        self.rest.get_or_init(|| (1..rows).map(|at| line(&self.all, &self.standing, at)).collect());
    }

    /// A message above the status.
    pub(super) fn say(&self, message: &str) {
        if self.first.is_finished() {
            // Without a status below it, what is printed next would stand over a message that is
            // drawn.
            say!("{message}");
        } else {
            // Drawing can fail only if the terminal is gone, and then nobody misses the message.
            drop(self.all.println(message));
        }
    }

    /// Takes the status off the screen.
    pub(super) fn close(&self) {
        // From below, so that nothing is drawn again above what is gone already.
        for bar in self.rest.get().into_iter().flatten().rev().chain([&self.first]) {
            bar.finish_and_clear();
        }
        drop(self.all.clear());
    }
}

/// A line that draws itself anew at each tick.
fn line(all: &MultiProgress, standing: &Shared, number: usize) -> ProgressBar {
    let bar = all.add(ProgressBar::new_spinner());
    let template = if number == 0 { "{spinner} {line}" } else { "  {line}" };
    let standing = standing.clone();
    // A constant template: it is valid, or the plain style serves.
    let style =
        ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_spinner());
    bar.set_style(style.with_key(
        "line",
        move |_: &ProgressState, out: &mut dyn std::fmt::Write| {
            let width = super::terminal::columns().saturating_sub(MARGIN);
            out.write_str(&standing.lock().line(number, width)).ok();
        },
    ));
    bar.enable_steady_tick(TICK);
    bar
}
