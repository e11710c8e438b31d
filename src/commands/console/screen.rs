//! The status on a terminal: lines that are drawn in place.

use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use indicatif::{MultiProgress, ProgressBar, ProgressDrawTarget, ProgressState, ProgressStyle};
use parking_lot::Mutex;

use super::hunting::HuntStatus;
use super::panel::RunStatus;
use super::terminal::Terminal;
use msf_support::stderr::say;

/// How often the status is drawn again when nothing happens.
const TICK: Duration = Duration::from_millis(500);
/// How often it is drawn in a second at most.
const DRAWS: u8 = 20;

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
    pub(super) run: RunStatus,
}

impl Standing {
    /// A line of the status, in at most `width` columns: of the panel, or of what has none.
    fn line(&self, number: usize, width: usize) -> String {
        let rows = match &self.hunt {
            Some((hunt, at)) => Vec::from(hunt.after(at.elapsed()).panel(&self.title, width)),
            None if self.run.noted.is_none() => vec![self.text.clone()],
            None => Vec::from(self.run.panel(&self.title, Instant::now(), width)),
        };
        rows.into_iter().nth(number).unwrap_or_default()
    }
}

/// What many threads know of the work. It is never locked while something draws: drawing locks it.
pub(super) type Shared = Arc<Mutex<Standing>>;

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
