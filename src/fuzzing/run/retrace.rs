//! A resumed run makes the traces again that its record has lost.

use std::sync::Arc;

use rustc_hash::FxHashMap;

use super::error::FuzzRunError;
use super::population::Known;
use super::setup::{Setup, Source};
use crate::fuzzing::record::TraceStore;
use msf_solvers::evaluate::evaluate_batch;
use msf_solvers::evaluate::evaluation::BredScript;
use msf_solvers::trace::Trace;

/// Traces that are lost, made again by evaluating once more; `None` where there is none this time.
/// All else that the evaluations show is what it was, and so is whatever was decided by it.
pub(super) type Retraced = FxHashMap<u32, Option<Arc<Trace>>>;

/// Makes the traces of these scripts again, and keeps them.
pub(super) fn retrace(
    setup: &Setup<'_>,
    store: &TraceStore,
    lost: &[&Known],
) -> Result<Retraced, FuzzRunError> {
    let Source::Solvers { evaluate, .. } = setup.source else { return Ok(Retraced::default()) };
    if lost.is_empty() {
        return Ok(Retraced::default());
    }
    let count = lost.len();
    setup.warn(&format!("the traces of {count} scripts are lost; these are evaluated again"));
    let scripts: Vec<Arc<BredScript>> =
        lost.iter().map(|known| Arc::clone(&known.evaluated.bred)).collect();
    let mut traces = Retraced::default();
    evaluate_batch(evaluate, &scripts, setup.pool, setup.interrupt, &mut |evaluated| {
        traces.insert(evaluated.bred.id.0, evaluated.observation.trace);
    })?;
    for known in lost {
        // Kept only where the record would take it for the trace that was lost.
        if let Some(Some(trace)) = traces.get(&known.id())
            && known.trace_lines == Some(trace.len())
        {
            store.save(known.id(), trace)?;
        }
    }
    Ok(traces)
}
