//! A strategy of ours on the script of a hunt, judged by the test that reducers of others get.

use std::fs;

use anyhow::Context;

use super::run::Reduction;
use super::shown::read;
use crate::defects::hunt::outcome::names;
use crate::defects::reduce::property::Meter;
use crate::defects::reduce::strategy::{Freedom, Strategy};
use crate::defects::reduce::{Ended, Plan, reduce as reduced};
use crate::experiments::External;
use crate::fuzzing::run::own_cpu_seconds;
use msf_support::storage::write_atomically;

/// Writes what the strategy leaves, and gives the record; `None` after an interrupt.
pub(super) fn reduce(
    strategy: Strategy,
    &Reduction { script_file, folder, ref asked, allowance, interrupt }: &Reduction<'_>,
    meter: &Meter,
) -> anyhow::Result<Option<External>> {
    let script = read(script_file, asked.dialect)?;
    let bytes = fs::metadata(script_file)
        .with_context(|| format!("cannot read {}", script_file.display()))?
        .len();
    let pool = msf_support::threads::thread_pool(1)?;
    let before = own_cpu_seconds();
    let seconds = || meter.spent().solver_seconds + own_cpu_seconds() - before;
    let plan = Plan {
        strategy,
        freedom: Freedom::default(),
        dialect: asked.dialect,
        seed: 0,
        most_tests: u64::MAX,
        trusting: false,
        enough: &|| seconds() >= allowance.as_secs_f64(),
        pool: &pool,
    };
    let reduction = reduced(&script, asked.property(), &plan, &|_, _, _| {}, interrupt)?;
    let (cpu_seconds, said) = (seconds(), String::new());
    let Some(reduction) = reduction.filter(|_| !interrupt.is_set()) else {
        let ended = "the finding did not reproduce".to_owned();
        let record = External { succeeded: false, ended, cpu_seconds, candidates: None, said };
        return Ok((!interrupt.is_set()).then_some(record));
    };
    let text = reduction.script.to_text(asked.dialect).unwrap_or_default();
    write_atomically(&folder.join(names::REDUCED), text.as_bytes())?;
    let ended = if reduction.ended == Ended::Fixpoint { "fixpoint" } else { "limits" };
    let succeeded = !text.is_empty() && (text.len() as u64) < bytes;
    let candidates = Some(reduction.tally.judged);
    Ok(Some(External { succeeded, ended: ended.to_owned(), cpu_seconds, candidates, said }))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::shown::Asked;
    use super::*;
    use crate::defects::oracle::scripted::Scripted;
    use msf_solvers::solver::answer::Answer;
    use msf_solvers::solver::process::Interrupt;

    const SCRIPT: &str = "(declare-fun x () (_ BitVec 4))\n(assert (bvult (bvnot x) #x3))\n\
                            (assert (= (bvmul x x) #x4))\n(check-sat)\n";
    /// Is wrong about products.
    const WRONG: Scripted =
        Scripted::new(
            "wrong",
            |text| if text.contains("bvmul") { Answer::Unsat } else { Answer::Sat },
        );
    const RIGHT: Scripted = Scripted::new("right", |_| Answer::Sat);

    fn record(
        wrong: &Scripted,
        allowance: Duration,
        interrupt: &Interrupt,
    ) -> (Option<External>, Option<String>) {
        let folder = tempfile::tempdir().unwrap();
        let script_file = folder.path().join("instance.smt2");
        fs::write(&script_file, SCRIPT).unwrap();
        let (meter, limit) = (Meter::default(), Duration::from_secs(1));
        let asked = Asked::wrong_unsat(wrong, &RIGHT, limit, &meter);
        let reduction = Reduction {
            script_file: &script_file,
            folder: folder.path(),
            asked,
            allowance,
            interrupt,
        };
        let record = reduce(Strategy::DeltaSmt, &reduction, &meter);
        (record.unwrap(), fs::read_to_string(folder.path().join(names::REDUCED)).ok())
    }

    #[test]
    fn what_a_strategy_leaves_is_recorded_as_what_others_leave() {
        let (record, text) = record(&WRONG, Duration::from_hours(10), &Interrupt::new());
        let record = record.unwrap();
        assert_eq!((record.succeeded, record.ended.as_str()), (true, "fixpoint"));
        assert!(
            record.candidates.is_some_and(|candidates| candidates > 0) && record.cpu_seconds > 0.0,
            "{record:?}"
        );
        assert_eq!(text.unwrap(), "(assert (= (bvmul #x0 #x0) #x4))\n(check-sat)\n");
    }

    #[test]
    fn a_time_that_is_used_up_ends_it_and_what_does_not_come_again_is_not_reduced() {
        const HONEST: Scripted = Scripted::new("honest", |_| Answer::Sat);
        // Two runs of 0.1 s for each candidate.
        let (short, _) = record(&WRONG, Duration::from_millis(500), &Interrupt::new());
        assert_eq!(short.unwrap().ended, "limits");
        let (gone, text) = record(&HONEST, Duration::from_hours(10), &Interrupt::new());
        assert_eq!((gone.unwrap().succeeded, text), (false, None));
        let interrupt = Interrupt::new();
        interrupt.set();
        assert_eq!(record(&HONEST, Duration::from_hours(10), &interrupt).0, None);
    }
}
