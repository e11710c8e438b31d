//! Several references as one: they are asked in their order, and the first answer counts.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use super::OracleError;
use super::candidate::REFERENCE_SHARE;
use super::evidence::PrintedScript;
use super::judge::Judge;
use super::model_search::ModelSearch;
use super::prover::{InstalledProver, Prover, Question, Reply};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::written::text_for;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::process::Interrupt;
use msf_support::order::Order;

/// One reference.
#[derive(Clone, Debug)]
pub(crate) enum Reference {
    Solver(Box<InstalledProver>),
    ModelSearch,
}

impl Reference {
    pub(crate) fn prover(&self) -> &dyn Prover {
        match self {
            Reference::Solver(solver) => solver.as_ref(),
            Reference::ModelSearch => &ModelSearch,
        }
    }

    /// A script that it has read, as it reads it.
    pub(crate) fn printed(&self, script: &Script) -> PrintedScript {
        match self {
            Reference::Solver(solver) => as_read(script, solver),
            Reference::ModelSearch => {
                let dialect = ModelSearch.dialect();
                let text = script.to_text(dialect).unwrap_or_default();
                PrintedScript { dialect: dialect.name().to_owned(), text }
            }
        }
    }
}

/// A script that a solver has read, as it reads it.
pub(crate) fn as_read(script: &Script, solver: &InstalledProver) -> PrintedScript {
    PrintedScript {
        dialect: solver.dialect().name().to_owned(),
        text: text_for(script, solver.solver()).unwrap_or_default(),
    }
}

/// The references of a run or a triage. As a prover it has the first one's name.
#[derive(Clone, Debug)]
pub(crate) struct References {
    /// Never empty.
    all: Vec<Reference>,
    screening: OnceLock<Arc<References>>,
}

impl References {
    pub(crate) fn new(first: InstalledProver, further: Vec<Reference>) -> Self {
        let all = std::iter::once(Reference::Solver(Box::new(first))).chain(further).collect();
        References { all, screening: OnceLock::new() }
    }

    /// The first reference, which is a solver.
    pub(crate) fn first(&self) -> Option<&msf_solvers::solver::installed::Solver> {
        if let Reference::Solver(first) = &self.all[0] { Some(first.solver()) } else { None }
    }

    pub(crate) fn solvers(&self) -> impl Iterator<Item = &dyn Prover> {
        self.all.iter().filter(|it| matches!(it, Reference::Solver(_))).map(Reference::prover)
    }

    /// The reference of this name; the first one if there is none.
    pub(crate) fn named(&self, name: &str) -> &Reference {
        self.all.iter().find(|each| each.prover().name() == name).unwrap_or(&self.all[0])
    }

    /// All as one prover. A single reference stays itself, so that its logged runs are found.
    pub(crate) fn as_prover(&self) -> &dyn Prover {
        if let [only] = &self.all[..] { only.prover() } else { self }
    }

    /// The form of them that screens.
    pub(crate) fn screening(&self, interrupt: &Interrupt) -> &References {
        self.screening.get_or_init(|| {
            let screening = |each: &Reference| match each {
                Reference::Solver(solver) => {
                    Reference::Solver(Box::new(solver.screening(interrupt).clone()))
                }
                Reference::ModelSearch => Reference::ModelSearch,
            };
            Arc::new(References {
                all: self.all.iter().map(screening).collect(),
                screening: OnceLock::new(),
            })
        })
    }

    /// The first answer and whose it is, or else a crash, or else the first one's reply; and the
    /// CPU seconds of all that were asked. The model search is asked first, because it costs a
    /// tenth of a solver's run.
    pub(crate) fn first_answer(
        &self,
        question: &Question<'_>,
        interrupt: &Interrupt,
    ) -> Result<(usize, Reply, f64), OracleError> {
        let mut order: Vec<usize> = (0..self.all.len()).collect();
        order.order_by_key(|&index| !matches!(self.all[index], Reference::ModelSearch));
        let (mut first, mut seconds) = (None, 0.0);
        for index in order {
            let reply = self.all[index].prover().ask(question, interrupt)?;
            seconds += reply.timed.cpu_seconds;
            if reply.timed.answer.is_solved()
                || matches!(reply.timed.answer, Answer::InvalidModel(_))
            {
                return Ok((index, reply, seconds));
            }
            if (index == 0 && first.is_none()) || matches!(reply.timed.answer, Answer::Crash(_)) {
                first = Some((index, reply));
            }
        }
        first.map(|(index, reply)| (index, reply, seconds)).ok_or(OracleError::Interrupted)
    }

    /// The CPU seconds of the solver among them that takes longest for a question.
    pub(crate) fn slowest(
        &self,
        question: &Question<'_>,
        interrupt: &Interrupt,
    ) -> Result<f64, OracleError> {
        self.solvers().try_fold(0.0, |most: f64, each| {
            Ok(most.max(each.ask(question, interrupt)?.timed.cpu_seconds))
        })
    }

    /// The reference for a confirmation at this search `limit`: the first solver that answers the
    /// script quickly, else the model search.
    pub(crate) fn answering(
        &self,
        script: &Script,
        limit: Duration,
        judge: Judge<'_>,
    ) -> Result<&Reference, OracleError> {
        let mut order: Vec<&Reference> = self.all.iter().filter(|_| self.all.len() > 1).collect();
        order.order_by_key(|each| matches!(each, Reference::ModelSearch));
        for each in order {
            if judge.run(each.prover(), script, limit / REFERENCE_SHARE)?.is_solved() {
                return Ok(each);
            }
        }
        Ok(&self.all[0])
    }
}

impl Prover for References {
    fn name(&self) -> &str {
        self.all[0].prover().name()
    }

    fn version(&self) -> &str {
        self.all[0].prover().version()
    }

    fn dialect(&self) -> Dialect {
        self.all[0].prover().dialect()
    }

    fn ask(&self, question: &Question<'_>, interrupt: &Interrupt) -> Result<Reply, OracleError> {
        Ok(self.first_answer(question, interrupt)?.1)
    }

    fn checks_models(&self) -> bool {
        self.all[0].prover().checks_models()
    }

    fn for_screening(&self, interrupt: &Interrupt) -> Option<&dyn Prover> {
        Some(self.screening(interrupt))
    }
}
