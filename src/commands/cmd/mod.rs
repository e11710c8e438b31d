//! The verbs of the command line: one file each, with its arguments and a short `run`.

mod batch;
pub(crate) mod check;
mod closing;
pub(crate) mod compare;
pub(crate) mod completions;
pub(crate) mod convert;
pub(crate) mod eval;
pub(crate) mod evaluate;
pub(crate) mod experiment;
pub(crate) mod explain;
pub(crate) mod fuzz;
pub(crate) mod generate;
pub(crate) mod hunt;
pub(crate) mod manual;
pub(crate) mod matrix;
pub(crate) mod mutate;
pub(crate) mod output;
pub(crate) mod reduce;
pub(crate) mod report;
pub(crate) mod setup;
pub(crate) mod similarity;
pub(crate) mod solvers;
pub(crate) mod status;
pub(crate) mod triage;

use tracing_subscriber::Layer;
use tracing_subscriber::filter::{LevelFilter, filter_fn};
use tracing_subscriber::fmt::layer;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

use crate::fuzzing::record::{Journal, TOLD};
use msf_support::note::{NOTE, WARNING};

/// Lets the library's log through to standard error, warnings and with each `-v` one level more;
/// and to the journal of a run, while there is one.
pub(crate) fn log_to_stderr(verbose: u8) {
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
