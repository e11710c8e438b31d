//! What a user sees while a search, a hunt or a reduction runs: a live status on a terminal,
//! plain lines elsewhere. The only module that draws. Everything goes to standard error; standard
//! output is for results.

mod hunting;
mod panel;
mod rows;
mod screen;
mod setup;
mod terminal;

use std::io::IsTerminal;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use crate::fuzzing::record::format::GenerationRow;
use crate::fuzzing::run::{Doing, Monitor, Progress, Usage};
pub(crate) use hunting::HuntStatus;
use msf_solvers::evaluate::evaluation::Evaluated;
use msf_support::stderr::{say, tells_progress};
pub(crate) use rows::cut;
use screen::{Screen, Shared};
pub(crate) use setup::SetupStatus;

/// Without a terminal, a line is printed after this long even within a generation.
const LONGEST_SILENCE: Duration = Duration::from_mins(1);
/// Plain lines come at most so often, so that a log of a day stays readable.
const LINE_INTERVAL: Duration = Duration::from_secs(10);

/// Whether standard error, where progress is shown, is a terminal.
pub(crate) fn is_terminal() -> bool {
    std::io::stderr().is_terminal()
}

/// Columns of the terminal on standard output; 80 without one.
pub(crate) fn columns() -> usize {
    console::Term::stdout().size_checked().map_or(80, |(_, columns)| usize::from(columns))
}

/// Shows a run.
#[derive(Debug)]
pub(crate) struct Console {
    view: View,
    standing: Shared,
    /// When the last plain line was written.
    last_line: Mutex<Option<Instant>>,
}

#[derive(Debug)]
enum View {
    /// A terminal: a panel of a few lines, or one line of status.
    Live(Screen),
    /// A file, a pipe: one line per generation.
    Lines,
    /// Nothing at all.
    Silent,
}

impl Console {
    /// A console for so many jobs; silent if nobody wants to see progress.
    pub(crate) fn new(jobs: usize) -> Self {
        let standing = Shared::default();
        standing.lock().run.jobs = vec![Doing::Waiting; msf_support::threads::bounded(jobs)];
        let view = if !tells_progress() {
            View::Silent
        } else if is_terminal() {
            View::Live(Screen::new(standing.clone()))
        } else {
            View::Lines
        };
        Console { view, standing, last_line: Mutex::new(None) }
    }

    /// A console that shows nothing but warnings.
    pub(crate) fn silent() -> Self {
        Console { view: View::Silent, standing: Shared::default(), last_line: Mutex::new(None) }
    }

    /// Which run or hunt it is that the status is about.
    pub(crate) fn title(&self, title: &str) {
        title.clone_into(&mut self.standing.lock().title);
    }

    /// A message for the user that stays on the screen.
    pub(crate) fn say(&self, message: &str) {
        match &self.view {
            View::Live(screen) => screen.say(message),
            View::Lines => say!("{message}"),
            View::Silent => {}
        }
    }

    /// A warning for the user, which also those see who want no progress.
    pub(crate) fn warn(&self, message: &str) {
        match &self.view {
            View::Live(screen) => screen.say(message),
            View::Lines | View::Silent => say!("{message}"),
        }
    }

    /// Shows where something long stands: on a terminal in place, elsewhere as a line now and then.
    pub(crate) fn status(&self, line: &str) {
        line.clone_into(&mut self.standing.lock().text);
        self.plain_line(LONGEST_SILENCE, || line.to_owned());
    }

    /// Shows how a hunt stands, after this change: on a terminal in place, elsewhere as a line of
    /// the log now and then, which is for who wants to know what is done.
    pub(crate) fn hunt(&self, change: impl FnOnce(&mut HuntStatus)) {
        let line = {
            let mut standing = self.standing.lock();
            let (status, at) =
                standing.hunt.take().unwrap_or_else(|| (HuntStatus::default(), Instant::now()));
            let mut status = status.after(at.elapsed());
            change(&mut status);
            let is_due = matches!(self.view, View::Lines) && self.is_silent_for(LINE_INTERVAL);
            let line = is_due.then(|| status.line());
            standing.hunt = Some((status, Instant::now()));
            line
        };
        self.open_panel(hunting::ROWS);
        if let Some(line) = line {
            tracing::info!("{line}");
        }
    }

    /// Takes the live status off the screen.
    pub(crate) fn close(&self) {
        if let View::Live(screen) = &self.view {
            screen.close();
        }
    }

    /// How the run has used its cores, as it was last told.
    pub(crate) fn last_usage(&self) -> Usage {
        self.standing.lock().run.usage
    }

    fn say_result(&self, number: u32, result: Option<&str>) {
        if let Some(result) = result.filter(|text| !text.is_empty()) {
            self.say(&format!("slow script {number:03}: {result}"));
        }
    }

    /// Writes a plain line, where lines are written, and if none was for so long.
    fn plain_line(&self, silence: Duration, line: impl FnOnce() -> String) {
        let View::Lines = &self.view else { return };
        if self.is_silent_for(silence) {
            say!("{}", line());
        }
    }

    /// Whether no plain line was written for so long: then one is written now.
    fn is_silent_for(&self, silence: Duration) -> bool {
        let mut last = self.last_line.lock();
        let is_due = last.is_none_or(|last| last.elapsed() >= silence);
        if is_due {
            *last = Some(Instant::now());
        }
        is_due
    }

    /// Shows where the run stands now. Its plain line is written after so long a silence.
    fn show_run(&self, progress: &Progress, silence: Duration) {
        self.standing.lock().run.note(*progress);
        self.open_panel(panel::ROWS);
        self.plain_line(silence, || self.standing.lock().run.line());
    }

    fn open_panel(&self, rows: usize) {
        if let View::Live(screen) = &self.view {
            screen.open_panel(rows);
        }
    }
}

impl Monitor for Console {
    fn job(&self, job: usize, doing: Doing) {
        if let Some(shown) = self.standing.lock().run.jobs.get_mut(job) {
            *shown = doing;
        }
    }

    fn evaluated(&self, evaluated: &Evaluated, progress: &Progress) {
        self.standing.lock().run.note_score(evaluated.t_score);
        self.show_run(progress, LONGEST_SILENCE);
    }

    fn note(&self, text: &str) {
        self.warn(text);
    }

    fn generation(&self, row: &GenerationRow, progress: &Progress) {
        self.standing.lock().run.note_generation(row);
        self.show_run(&Progress { generation: row.generation, ..*progress }, LINE_INTERVAL);
    }

    fn confirmation(&self, number: u32, verdict: Option<&str>) {
        note_step(&mut self.standing.lock().run.confirming, number, verdict);
        self.say_result(number, verdict);
    }

    fn learning(&self, number: u32, result: Option<&str>) {
        note_step(&mut self.standing.lock().run.examining, number, result);
        self.say_result(number, result);
    }

    fn finding(&self, line: &str) {
        self.say(line);
    }

    fn standing(&self, progress: &Progress) {
        self.show_run(progress, LINE_INTERVAL);
    }

    fn defect(&self, assertion: &str) {
        self.standing.lock().run.newest = Some((Instant::now(), assertion.to_owned()));
    }

    fn usage(&self, usage: &Usage) {
        self.standing.lock().run.usage = *usage;
    }
}

/// A step without a result has begun, and one with a result has ended. Two parts of one script
/// have the same number.
fn note_step(running: &mut Vec<u32>, number: u32, result: Option<&str>) {
    if result.is_none() {
        running.push(number);
    } else if let Some(place) = running.iter().position(|&it| it == number) {
        running.remove(place);
    }
}
