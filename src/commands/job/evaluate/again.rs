//! What counters are needed for, not counts of lines: each script is run once more, without a
//! trace.

use anyhow::Context;
use parking_lot::Mutex;

use super::{EvaluateRequest, Input};
use msf_solvers::coverage::{CoverageTotals, CumulativeCoverage, write_data_folder};
use msf_solvers::evaluate::Evaluator;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::provision::Cache;
use msf_support::parallel;
use msf_support::stderr::say;

/// Writes the data files of `--gcda`, and adds up what `--totals` tells, if they are asked for.
pub(super) fn run_again(
    args: &EvaluateRequest,
    evaluator: &Evaluator,
    inputs: &[Input],
    pool: &rayon::ThreadPool,
    interrupt: &Interrupt,
) -> anyhow::Result<Option<CoverageTotals>> {
    let Some(instrumented) = &evaluator.observe.instrumented else { return Ok(None) };
    if let Some(folder) = &args.gcda {
        for Input { file, script, .. } in inputs {
            let folder = folder.join(file.file_stem().unwrap_or(file.as_os_str()));
            let write = || {
                let counters = evaluator.observe.counters(script, interrupt)?;
                let counters = counters.context("the run left no counters")?;
                let notes = instrumented.solver.notes().unwrap_or_default();
                anyhow::Ok(write_data_folder(&counters, &instrumented.map, &notes, &folder)?)
            };
            write().with_context(|| format!("cannot write the coverage of {}", file.display()))?;
        }
    }
    if !args.totals {
        return Ok(None);
    }
    let flow = instrumented.flow(&Cache::locate()?.folder().join("coverage"))?;
    let coverage = Mutex::new(CumulativeCoverage::new(&instrumented.map, &flow));
    let add = |Input { file, script, .. }: &Input| -> anyhow::Result<()> {
        match evaluator.observe.counters(script, interrupt)? {
            Some(counters) => {
                coverage.lock().add(&counters);
            }
            None => say!("no counters for {}: the totals exclude it", file.display()),
        }
        Ok(())
    };
    pool.install(|| parallel::try_map(inputs, add))?;
    Ok(Some(coverage.into_inner().totals()))
}
