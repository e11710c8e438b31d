//! The jobs of a run. Evaluations, probing, the defect store's steps and the checks of suspects
//! share one pool, and the run's thread takes in what they finish.

use std::sync::Arc;
use std::time::Instant;

use super::error::FuzzRunError;
use super::monitor::{Doing, Monitor};
use super::setup::{Examiner, Setup, Source};
use crate::defects::growth::Screening;
use crate::defects::oracle::suspicion::Incident;
use crate::defects::oracle::{OracleError, no_thread};
use crate::defects::reports::expenses::Expense;
use crate::defects::store::{self, Prober};
use msf_smt::smtlib::script::Script;
use msf_smt::template::Template;
use msf_solvers::evaluate::evaluation::{BredScript, Screened, ScriptId};
use msf_solvers::evaluate::separate::{Role, SeparateRuns};
use msf_solvers::evaluate::{Evaluate, EvaluateError, Evaluator};
use msf_solvers::solver::process::Interrupt;
use msf_support::isolate::isolated;
use msf_support::pool::{Pool, Priority};

/// Separate runs begin by their role among so many scripts for each job. With more, a stop would
/// find most evaluations unfinished.
const SCRIPTS_PER_JOB: usize = 3;

/// What came of a script. The outer error is the message of a failure of this program itself.
pub(super) type Evaluation = Result<Result<Screened, EvaluateError>, String>;

/// A script to evaluate.
pub(super) struct Order {
    pub(super) bred: Arc<BredScript>,
    /// Whether a known defect occurs in it.
    pub(super) is_known: bool,
}

pub(super) enum Finished {
    /// By the script's number.
    Evaluation(u32, Box<Evaluation>),
    /// One run of an evaluation that has further ones.
    Run,
    Probing(Probed),
    /// By its slot in its generation.
    Template(usize, Box<ScreenedTemplate>),
    /// With the number under which the monitor knows its candidate, if it has one.
    Step(Box<store::Outcome>, Option<u32>),
}

pub(super) struct Probed {
    pub(super) prober: Prober,
    pub(super) probes: Result<Vec<Script>, OracleError>,
    pub(super) expense: Expense,
}

pub(super) struct ScreenedTemplate {
    pub(super) template: Template,
    pub(super) family: u64,
    pub(super) screening: Result<Screening, store::Error>,
    pub(super) incident: Option<Incident>,
    /// CPU seconds of solvers.
    pub(super) seconds: f64,
}

pub(super) struct Jobs<'p, 'a> {
    pub(super) pool: &'p Pool<'a, Finished>,
    pub(super) count: usize,
    pub(super) examiner: Examiner<'a>,
    /// Stops all jobs. It is set by the user, and at the end of the budget.
    pub(super) halt: &'p Interrupt,
    /// Stops only the search's.
    pub(super) search_halt: &'p Interrupt,
    evaluate: &'a dyn Evaluate,
    separately: Option<&'a Evaluator>,
    monitor: &'a dyn Monitor,
}

impl<'a> Jobs<'_, 'a> {
    /// Lends `search` the jobs. When this returns, no solver runs any more.
    pub(super) fn with<T>(
        setup: &Setup<'a>,
        evaluate: &'a dyn Evaluate,
        examiner: Examiner<'a>,
        deadline: Option<Instant>,
        search: impl FnOnce(&Jobs<'_, 'a>) -> Result<T, FuzzRunError>,
    ) -> Result<T, FuzzRunError> {
        let count = setup.pool.current_num_threads();
        let monitor = setup.monitor;
        let separately = match setup.source {
            Source::Solvers { separately, .. } if count > 1 => separately,
            _ => None,
        };

        let ended = setup.interrupt.until(deadline, |halt| {
            setup.interrupt.until(deadline, |search_halt| {
                Pool::with(count, |pool| {
                    let _stop = [halt.set_on_drop(), search_halt.set_on_drop()];
                    search(&Jobs {
                        pool,
                        count,
                        examiner,
                        halt,
                        search_halt,
                        evaluate,
                        separately,
                        monitor,
                    })
                })
            })
        });
        ended.map_err(no_thread)?
    }

    /// Each script ends in one [`Finished::Evaluation`].
    pub(super) fn submit_scripts(&self, orders: Vec<Order>) {
        let mut separate = Vec::new();
        for order in orders {
            match self.separately.filter(|_| !order.is_known) {
                Some(evaluator) => {
                    separate.push(Arc::new(SeparateRuns::new(evaluator, order.bred)));
                }
                None => self.submit_whole(order),
            }
        }

        for scripts in separate.chunks(SCRIPTS_PER_JOB * self.count) {
            for role in Role::ALL {
                for runs in scripts {
                    self.submit_run(Arc::clone(runs), role);
                }
            }
        }
    }

    fn submit_whole(&self, Order { bred, is_known }: Order) {
        let evaluate = self.evaluate;
        self.submit_evaluating(bred.id, move |halt| {
            if halt.is_set() {
                return Some(Err(EvaluateError::Interrupted));
            }
            Some(evaluate.screen(&bred, is_known, halt))
        });
    }

    fn submit_run(&self, runs: Arc<SeparateRuns<'a>>, role: Role) {
        self.submit_evaluating(runs.bred.id, move |halt| {
            Some(runs.run(role, halt)?.map(Screened::from))
        });
    }

    /// `work` returns `None` if the evaluation has further runs.
    fn submit_evaluating(
        &self,
        id: ScriptId,
        work: impl FnOnce(&Interrupt) -> Option<Result<Screened, EvaluateError>> + Send + 'a,
    ) {
        let halt = self.search_halt.clone();

        self.submit(Priority::Ordinary, Doing::Searching, move || {
            let evaluation = isolated(|| work(&halt)).transpose();
            evaluation.map_or(Finished::Run, |it| Finished::Evaluation(id.0, Box::new(it)))
        });
    }

    /// Gives work to a job, and tells the monitor while that job does it.
    pub(super) fn submit(
        &self,
        priority: Priority,
        doing: Doing,
        work: impl FnOnce() -> Finished + Send + 'a,
    ) {
        let monitor = self.monitor;

        self.pool.submit(priority, move |job| {
            monitor.job(job, doing);
            let finished = work();
            monitor.job(job, Doing::Waiting);
            finished
        });
    }
}
