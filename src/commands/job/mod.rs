//! What the verbs do: one job each, from what is asked for to what came of it. A verb reads its
//! arguments, calls one of these, and prints.

pub(crate) mod batch;
pub(crate) mod compare;
pub(crate) mod decisions;
pub(crate) mod destination;
pub(crate) mod eval;
pub(crate) mod evaluate;
mod excuses;
pub(crate) mod experiment;
pub(crate) mod explain;
pub(crate) mod fuzz;
pub(crate) mod generate;
pub(crate) mod health;
pub(crate) mod guard;
pub(crate) mod hunt;
pub(crate) mod input;
pub(crate) mod instrumented;
mod known;
pub(crate) mod mark;
pub(crate) mod matrix;
pub(crate) mod mutate;
pub(crate) mod patterns;
pub(crate) mod place;
pub(crate) mod recorded;
pub(crate) mod reduce;
pub(crate) mod reference;
pub(crate) mod similarity;
pub(crate) mod solvers;
pub(crate) mod stability;
pub(crate) mod status;
pub(crate) mod users_script;
pub(crate) mod triage;

use std::io::Write;

/// Writes a value as indented JSON, followed by a line break.
pub(crate) fn write_json(
    output: &mut dyn Write,
    value: &(impl serde::Serialize + ?Sized),
) -> anyhow::Result<()> {
    serde_json::to_writer_pretty(&mut *output, value)?;
    Ok(writeln!(output)?)
}
