//! The verbs of the command line: one file each, with its arguments and a short `run`.

mod batch;
pub mod check;
mod closing;
pub(crate) mod compare;
pub mod completions;
pub mod convert;
pub mod eval;
pub mod evaluate;
pub mod experiment;
pub mod explain;
pub(crate) mod fuzz;
pub mod generate;
pub mod hunt;
pub mod manual;
pub mod matrix;
pub mod mutate;
pub mod output;
pub(crate) mod reduce;
pub mod report;
pub mod setup;
pub(crate) mod similarity;
pub mod solvers;
pub mod status;
pub mod triage;

use tracing_subscriber::Layer;
use tracing_subscriber::filter::{LevelFilter, filter_fn};
use tracing_subscriber::fmt::layer;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

use crate::fuzzing::record::{Journal, TOLD};
use msf_support::note::{NOTE, WARNING};

/// Lets the library's log through to standard error, warnings and with each `-v` one level more;
/// and to the journal of a run, while there is one.
pub fn log_to_stderr(verbose: u8) {
    let level = match verbose {
        0 => LevelFilter::WARN,
        1 => LevelFilter::INFO,
        2 => LevelFilter::DEBUG,
        _ => LevelFilter::TRACE,
    };
    // A message that cannot be written is lost: the library would report that on standard error,
    // and panic if it fails.
    let console = layer()
        .with_target(false)
        .without_time()
        .with_writer(std::io::stderr)
        .log_internal_errors(false);
    let journal = layer().json().with_writer(|| Journal).log_internal_errors(false);
    let untold = filter_fn(move |event| {
        ![TOLD, NOTE, WARNING].contains(&event.target()) && *event.level() <= level
    });
    let untold = untold.with_max_level_hint(level);
    let notes =
        layer().with_target(false).with_level(false).without_time().with_writer(std::io::stderr);
    let is_note = filter_fn(|event| {
        event.target() == WARNING || (event.target() == NOTE && !msf_support::stderr::is_quiet())
    })
    .with_max_level_hint(LevelFilter::INFO);
    let notes = notes.log_internal_errors(false).with_filter(is_note);
    let (console, journal) =
        (console.with_filter(untold), journal.with_filter(level.max(LevelFilter::INFO)));
    tracing_subscriber::registry().with(console).with(notes).with(journal).init();
}
