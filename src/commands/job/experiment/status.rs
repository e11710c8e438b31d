//! `experiment status`: where each arm of an experiment stands.

use crate::experiments::slurm::Queue;
use crate::experiments::{self, ExperimentFolder};
use msf_support::stderr::say;

/// Where an experiment stands, in a table for people, or as JSON with every run.
pub(crate) fn status(folder: &ExperimentFolder, json: bool) -> anyhow::Result<String> {
    // What Slurm says, if jobs were submitted and it can be asked.
    let queue = Queue::read(folder).unwrap_or_else(|error| {
        say!(
            "the state of the jobs is not known ({error}); showing the state of the run \
             directories instead"
        );
        None
    });
    experiments::status::status(folder, queue.as_ref(), json)
}
