//! Opens what earlier releases stored. `docs/reference/releases.md` lists the formats.
//!
//! Commands and the report open a folder by these functions, and get today's types whatever its
//! format is. Reading converts in memory, and changes no file.
//!
//! For example, a run of format 2 has `defects/001/report.md` and no `defects.jsonl`.
//! [`read_store`] makes a store whose facts say that candidate 1 was found, reduced, confirmed and
//! numbered. `triage --known` only reads that store. `fuzz --resume` saves it, and from then on the
//! run has the current format.

mod answers;
mod config;
mod experiment;
mod run;
mod spellings;
mod store;

pub(crate) use answers::{add_findings, complete_answers};
pub(crate) use config::{config_of_run, read_config, read_options};
pub(crate) use experiment::{is_planted_without_plan, read_experiment, released_plan};
pub(crate) use run::{replay, run_with_candidates, upgrade_checkpoint};
pub(crate) use store::{complete_store, read_list, read_store};
