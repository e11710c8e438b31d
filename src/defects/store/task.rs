//! One step on one candidate, suspect or finding, from its beginning to its facts. A task holds a copy of all that it
//! needs, so the store can change while it runs.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::entry::Entry;
use super::event::{Dismissal, Event, Fact, Found, Origin};
use super::examine::{Error, Examine, Panel, Work, start_threads};
use super::plan::Plan;
use super::state::Store;
use super::steps::{Hearing, Occasion, Step};
use super::stored::Stored;
use super::suspect::{AnswerFact, Suspect};
use crate::defects::hunt::findings::Findings;
use crate::defects::hunt::jury::Jury;
use crate::defects::hunt::{InternalError, Tally};
use crate::defects::oracle::OracleError;
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::oracle::suspicion::Incident;
use crate::defects::reduce::property::Spent;
use crate::defects::reports::expenses::{Expense, Purpose};
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::isolate::isolated;

#[derive(Debug)]
pub(crate) struct Task {
    pub(crate) step: Step,
    /// The position of its candidate, suspect or finding.
    pub(crate) id: usize,
    subject: Subject,
    /// The earlier builds on which its candidate is to be tried.
    builds: BTreeSet<String>,
    /// Whether its candidate comes from a search, but is judged as a user's script is.
    is_users: bool,
    /// CPU seconds after which a reduction pauses.
    most_seconds: f64,
}

#[derive(Debug)]
enum Subject {
    Candidate(Box<Entry>),
    Suspect(Box<Suspect>, Arc<Findings>),
    Finding(Arc<Findings>),
}

/// What came of a task.
#[derive(Debug)]
pub(crate) struct Outcome {
    pub(crate) step: Step,
    pub(crate) id: usize,
    yielded: Yield,
    /// Whether the interrupt was set when it ended.
    is_stopped: bool,
    /// The outer error is the message of a panic.
    result: Result<Result<(), Error>, String>,
}

#[derive(Debug, Default)]
struct Yield {
    spent: Spent,
    facts: Vec<Fact>,
    parts: Vec<Script>,
    incident: Option<Incident>,
    answers: Vec<AnswerFact>,
}

impl Task {
    pub(super) fn new(store: &Store, plan: &Plan, step: Step, id: usize) -> Self {
        let findings = || Arc::clone(&store.answers.findings);
        let subject = match step {
            Step::Hear(Hearing::Paused) => Subject::Finding(findings()),
            Step::Hear(_) => {
                Subject::Suspect(store.answers.suspects[id].clone().into(), findings())
            }
            _ => Subject::Candidate(store.entries[id].clone().into()),
        };
        let cause = store.grouping.cause_of(id).filter(|_| step == Step::TryEarlierBuild);
        let builds = cause.map_or_default(|it| it.list_untried_builds(id, &store.entries));

        let is_users = matches!(subject, Subject::Candidate(_)) && store.is_demanding_seed(id);
        Task { step, id, subject, builds, is_users, most_seconds: plan.most_seconds(store, step) }
    }

    /// `None` if it is about a suspect or a finding.
    pub(crate) fn candidate(&self) -> Option<&Entry> {
        if let Subject::Candidate(entry) = &self.subject { Some(entry) } else { None }
    }

    /// Without `shared` threads, it runs one solver at a time. With them, a reduction also tries
    /// forms that it may not need.
    pub(crate) fn run(
        self,
        examiner: &dyn Examine,
        shared: Option<&rayon::ThreadPool>,
        interrupt: &Interrupt,
    ) -> Outcome {
        let mut yielded = Yield::default();
        let mut run = |threads: &rayon::ThreadPool| match &self.subject {
            Subject::Candidate(entry) => {
                let mut work = Work {
                    limit: entry.found.limit,
                    is_users: self.is_users,
                    builds: self.builds.clone(),
                    most_seconds: self.most_seconds,
                    ..Work::new(threads, interrupt)
                };
                let result = isolated(|| work.run(self.step, entry, examiner));

                yielded.spent = work.meter.spent();
                yielded.incident = work.meter.lookout.take_incident();
                yielded.facts = work.facts;
                yielded.parts = work.parts;
                result
            }
            Subject::Suspect(_, findings) | Subject::Finding(findings) => {
                Ok(self.hear(findings, examiner, interrupt).map(|it| yielded.answers = it))
            }
        };

        let result = match shared {
            Some(threads) => run(threads),
            None => start_threads(1).map_or_else(|error| Ok(Err(error.into())), |own| run(&own)),
        };
        Outcome { step: self.step, id: self.id, yielded, is_stopped: interrupt.is_set(), result }
    }

    fn hear(
        &self,
        findings: &Findings,
        examiner: &dyn Examine,
        interrupt: &Interrupt,
    ) -> Result<Vec<AnswerFact>, Error> {
        let Panel { provers, helpers, releases, limit } = examiner.panel();
        let mut jury = Jury::new(AnswerCheck { provers: &provers, limit, interrupt }, findings);
        jury.helpers = helpers;
        jury.releases = releases;
        jury.left = Duration::try_from_secs_f64(self.most_seconds).ok();
        jury.pauses_at = jury.left.and_then(|left| Instant::now().checked_add(left));

        let mut tally = Tally::default();
        let (name, heard) = if let Subject::Suspect(suspect, _) = &self.subject {
            jury.is_generated = suspect.is_generated;
            let hear =
                || suspect.case()?.map_or(Ok(Vec::new()), |it| jury.try_suspect(&it, &mut tally));
            let heard = isolated(hear);

            tally.asked.insert(suspect.name.clone(), 1);
            (&suspect.name, heard)
        } else {
            let report = &findings.reports()[self.id];
            jury.is_generated = report.details.generated;
            (&report.defect.seed, isolated(|| Ok(vec![jury.resume(report)?])))
        };
        jury.count_in(&mut tally);

        // Our own failure on one script must not stop the others.
        let heard = match heard {
            Ok(Err(error)) => match error.downcast::<OracleError>() {
                Ok(error) => return Err(error.into()),
                Err(error) => Err(format!("{error:#}")),
            },
            Ok(Ok(facts)) => Ok(facts),
            Err(panic) => Err(panic),
        };
        let fail =
            |message| tally.internal_errors.push(InternalError::on_seed(name.clone(), message));
        let facts = heard.map_err(fail).unwrap_or_default().into_iter().map(AnswerFact::Found);
        Ok(facts.chain([AnswerFact::Counted(Box::new(tally))]).collect())
    }
}

impl Store {
    /// Saves what a task has found, even if it then failed or was interrupted. Returns its result
    /// in words, if that is worth a line of progress.
    pub(crate) fn finish_task(&mut self, outcome: Outcome) -> Result<Option<String>, Error> {
        let Outcome { step, id, .. } = outcome;
        if let Step::Hear(hearing) = step {
            return self.finish_hearing(hearing, outcome);
        }
        self.running.remove(&id);

        let recorded = self.record(outcome);
        self.save()?;

        match recorded {
            Err(error) if !error.is_interrupt() => Err(error),
            _ if self.entries[id].found.is_stray => Ok(self
                .describe_result(step, id)
                .map(|it| format!("a step of its reduction: {it}"))),
            _ => Ok(self.describe_result(step, id)),
        }
    }

    fn finish_hearing(
        &mut self,
        hearing: Hearing,
        outcome: Outcome,
    ) -> Result<Option<String>, Error> {
        self.answers.is_running = false;
        if hearing == Hearing::Paused {
            self.answers.continued.push(self.findings().reports()[outcome.id].sighting.clone());
        }

        let lines = outcome.yielded.answers.into_iter().filter_map(|fact| self.note_answer(fact));
        let news = lines.map(|line| format!("finding {line}")).reduce(|all, it| all + "\n" + &it);
        self.save()?;

        match outcome.result {
            Ok(Err(error)) if !error.is_interrupt() => Err(error),
            _ => Ok(news),
        }
    }

    fn record(&mut self, outcome: Outcome) -> Result<(), Error> {
        let Outcome { step, id, yielded, is_stopped, result } = outcome;
        let Yield { spent, facts, parts, incident, .. } = yielded;
        self.charge(id, Expense { purpose: step.purpose(), spent });
        if let Some(incident) = incident {
            self.add_incident_of(id, incident);
        }

        for script in parts {
            let part = self.entries[id].found.part(self.whole(id), Stored(script));
            let is_stray = part.is_stray || matches!(step, Step::Reduce(_));
            self.add(Found { is_stray, ..part });
        }
        // A reduction that only narrows has found another symptom, and must begin again. A script
        // that has left one known cause may join another.
        let begins_again = matches!(
            (step, &facts[..]),
            (Step::Reduce(_), [Fact::Narrowed(_)]) | (Step::TryEarlierBuild, [_, ..])
        );
        for fact in facts {
            self.note(id, fact);
        }
        match result {
            // A step that was given up without an interrupt must not begin again.
            Ok(Err(error)) if error.is_interrupt() && !is_stopped => {}
            Ok(result) => result?,
            Err(panic) => self.note(id, Fact::Dismissed(Dismissal::Internal(panic))),
        }

        // A smaller script needs its other steps again.
        if step == Step::Reduce(Occasion::Unfinished) {
            self.done.retain(|&(_, of)| of != id);
        }
        if !begins_again {
            self.done.insert((step, id));
        }
        Ok(())
    }

    fn charge(&mut self, id: usize, expense: Expense) {
        if self.entries[id].found.origin == Origin::Template {
            return self.append(Event::SpentOnTemplate(expense));
        }

        self.append(Event::Spent(expense));
        match expense.purpose {
            Purpose::Attribution => self.attribution_seconds += expense.spent.solver_seconds,
            Purpose::Reductions => self.attribution_seconds = 0.0,
            _ => {}
        }
    }

    fn describe_result(&self, step: Step, id: usize) -> Option<String> {
        let entry = &self.entries[id];
        let cause = self.grouping.cause_of(id)?;
        if cause.known.is_some() || !self.done.contains(&(step, id)) {
            return None;
        }

        let key = cause.reported_key(&self.entries);
        let key = key.map_or_default(|key| format!(": {key}"));
        let refusal = entry.judged.as_ref().and_then(|judged| judged.refusal());
        match (step, refusal) {
            (Step::Confirm | Step::Repeat, Some(refusal)) => {
                Some(format!("not confirmed: {}", refusal.reason))
            }
            (Step::Confirm, None) => {
                let best = &self.entries[cause.best];
                let bytes = self.setting().text(best.reported()).len();
                let form = if best.growing().is_some() { "template" } else { "script" };
                let number = cause.number?;
                Some(format!("confirmed as defect {number:03} with a {form} of {bytes} bytes{key}"))
            }
            // This promises no size and no new cause. The confirmation may fall back on a larger
            // script, and those of `--known` are only compared now.
            (Step::Reduce(_), _) => Some(match cause.number {
                Some(number) => format!("reduced, has the cause of defect {number:03}{key}"),
                None => format!("reduced, not confirmed yet{key}"),
            }),
            _ => None,
        }
    }
}
