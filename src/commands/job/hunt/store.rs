//! A hunt gives each finding to its store at once, so that the order does not depend on the jobs.

use std::time::{Duration, Instant};

use super::display::Display;
use super::record::Begun;
use crate::defects::hunt::Tally;
use crate::defects::hunt::findings::Fact;
use crate::defects::hunt::found::Found;
use crate::defects::hunt::jury::Jury;
use crate::defects::hunt::outcome::Outcome;
use crate::defects::hunt::plan::Keeper;
use crate::defects::hunt::progress::{Ended, State};
use crate::defects::oracle::each_query::AnswerCheck;
use crate::defects::reports::Conditions;
use crate::defects::store::views::HuntFolder;
use crate::defects::store::{AnswerFact, Setting, Store};
use crate::migrations;

/// How often the summary is written, but for when there is a new defect: a hunt that is killed
/// repeats what came after.
const SAVE_INTERVAL: Duration = Duration::from_secs(1);
/// A reduction gets one part in so many of what is left of the budget.
const REDUCTION_ONE_IN: u32 = 4;

pub(super) struct Keeping<'a> {
    hunt: &'a Begun,
    check: AnswerCheck<'a>,
    display: &'a Display<'a>,
    store: Store,
    folder: HuntFolder,
    began: Instant,
    /// `None` if there is news.
    saved: Option<Instant>,
}

impl<'a> Keeping<'a> {
    pub(super) fn open(
        hunt: &'a Begun,
        check: AnswerCheck<'a>,
        display: &'a Display<'a>,
    ) -> anyhow::Result<Self> {
        let target = check.provers[0];
        let conditions = Conditions {
            target: target.name().to_owned(),
            reference: target.name().to_owned(),
            limit_seconds: check.limit.as_secs_f64(),
            confirm_limit_seconds: check.limit.as_secs_f64(),
            known: Vec::new(),
        };

        let stored = Store::read(&hunt.out)?;
        let new = || Store::new(&hunt.out, Setting::of(conditions, target.dialect()));
        let mut store = stored.unwrap_or_else(new);
        if !store.has_answers() {
            migrations::add_findings(&mut store, &hunt.before, &hunt.out);
        }

        let finished = hunt.before.defects.iter().filter(|it| !it.unfinished).count();
        anyhow::ensure!(
            store.findings().reports().len() >= finished,
            "{} has lost the records of some findings: restore its defects.jsonl, or remove that \
             file to go on from hunt.json",
            hunt.out.display()
        );

        let folder = HuntFolder::new(hunt.out.clone());
        Ok(Keeping { hunt, check, display, store, folder, began: Instant::now(), saved: None })
    }

    /// Goes on with the reductions that an earlier budget has paused. If no script is left to try,
    /// they share the whole rest of the budget.
    pub(super) fn continue_reductions(
        &mut self,
        tally: &mut Tally,
        is_last: bool,
    ) -> anyhow::Result<()> {
        let mut paused = self.store.findings().reports().to_vec();
        paused.retain(|it| it.progress.is_some() && !it.defect.unfinished);

        for (report, waiting) in paused.iter().zip((1..=paused.len() as u32).rev()) {
            let one_in = if is_last { waiting } else { REDUCTION_ONE_IN };
            let left = tally.left_of(self.hunt.args.budget);
            if left != Some(Duration::ZERO) {
                let share = left.map(|left| left / one_in);
                self.decide(tally, share, |jury| jury.resume(report).map(Some))?;
            }
        }
        Ok(())
    }

    fn decide(
        &mut self,
        tally: &mut Tally,
        share: Option<Duration>,
        step: impl FnOnce(&mut Jury<'_>) -> anyhow::Result<Option<Fact>>,
    ) -> anyhow::Result<()> {
        let args = &self.hunt.args;
        let mut jury = Jury::new(self.check, self.store.findings());
        jury.minimise = args.minimise;
        jury.storm = (args.storm.bounds(), args.seed);
        jury.is_generated = args.seeds.is_empty();
        jury.left = share;

        let fact = step(&mut jury)?;
        jury.count_in(tally);
        if let Some(line) = fact.and_then(|it| self.store.note_answer(AnswerFact::Found(it))) {
            self.display.say(&line);
            self.saved = None;
        }
        Ok(())
    }

    /// Writes what there is so far. `ended` says why the hunt is over, if it is.
    pub(super) fn write(&mut self, state: &State, ended: Option<Ended>) -> anyhow::Result<Outcome> {
        self.saved = Some(Instant::now());
        let outcome = Outcome {
            complete: ended.is_some_and(|ended| ended != Ended::Interrupted),
            ended,
            position: state.position,
            wall_seconds: self.hunt.before.wall_seconds + self.began.elapsed().as_secs_f64(),
            tally: state.tally.clone(),
            ..self.store.sum_up_answers()
        };

        if self.store.has_answers() {
            self.store.save()?;
        }
        self.folder.write(&self.store, &outcome)?;
        Ok(outcome)
    }
}

impl Keeper for Keeping<'_> {
    fn keep(
        &mut self,
        found: Found,
        is_counted: bool,
        tally: &mut Tally,
        left: Option<Duration>,
    ) -> anyhow::Result<()> {
        self.display.minimising(Some(&found));
        let share = left.map(|left| left / REDUCTION_ONE_IN);
        let kept = self.decide(tally, share, |jury| {
            jury.is_provisional = !is_counted;
            jury.examine(&found)
        });
        self.display.minimising(None);
        kept
    }

    fn settle(&mut self, state: &State) -> anyhow::Result<()> {
        self.display.stands(state, self.store.findings().reports().iter().map(|it| &it.defect));

        // What cannot be written now shows at the end, too.
        if self.saved.is_none_or(|saved| saved.elapsed() >= SAVE_INTERVAL)
            && let Err(error) = self.write(state, None)
        {
            tracing::warn!(error = format!("{error:#}"), "the hunt so far could not be written");
        }
        Ok(())
    }
}
