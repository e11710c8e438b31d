//! The loop of a hunt. Jobs ask about the scripts of later steps while an earlier one waits for a
//! slow solver. Steps are counted in their order, whichever job ends first.

use std::collections::VecDeque;

use super::asking::{Asked, Asking};
use super::plan::Keeper;
use super::progress::{Ended, Position, State};
use super::source::{Case, Source};
use super::step::{Counting, Step};
use crate::defects::oracle::OracleError;
use msf_solvers::solver::process::Interrupt;
use msf_support::pool::{Pool, Priority};

/// Blocks that wait for each further job. More would use up the budget that minimising needs.
const BLOCKS_PER_JOB: usize = 4;
/// Steps that may be begun behind one that waits.
const MOST_STEPS: usize = 256;

/// What came of a block of scripts.
pub(super) struct Answered {
    /// The number of its step among those of this process, and its place in that step.
    step: usize,
    place: usize,
    asked: Vec<(Case, Asked)>,
}

/// A step whose scripts the jobs have.
struct Begun {
    step: Step,
    /// `None` until a job has finished that block.
    blocks: Vec<Option<Vec<(Case, Asked)>>>,
    unfinished: usize,
}

pub(super) struct Dispatch<'p, 'a> {
    pool: &'p Pool<'a, Answered>,
    source: &'a dyn Source,
    asking: Asking<'a>,
    /// The user's. That of `asking` follows it, and is also set when the hunt ends.
    interrupt: &'a Interrupt,
    begun: VecDeque<Begun>,
    /// The number of the first of those.
    first: usize,
    /// Where the next step begins; `None` if no seed gives more scripts.
    next: Option<Position>,
    /// How many more scripts may be begun.
    room: u64,
    /// Why the next step could not be made. The steps before it are counted first.
    failure: Option<OracleError>,
}

impl<'p, 'a> Dispatch<'p, 'a> {
    pub(super) fn new(
        pool: &'p Pool<'a, Answered>,
        source: &'a dyn Source,
        asking: Asking<'a>,
        state: &State,
        interrupt: &'a Interrupt,
    ) -> Self {
        Dispatch {
            pool,
            source,
            asking,
            interrupt,
            begun: VecDeque::new(),
            first: 0,
            next: state.position.or_next_round(source.seeds()),
            room: asking.plan.scripts.saturating_sub(state.tally.scripts),
            failure: None,
        }
    }

    /// Hunts from `state` on, and keeps it up to date.
    pub(super) fn run(
        mut self,
        state: &mut State,
        keeper: &mut dyn Keeper,
    ) -> anyhow::Result<Ended> {
        let Asking { plan, allowance, .. } = self.asking;
        let mut counting = Counting::new(plan, allowance, self.interrupt);

        while !state.has_found(plan)
            && let Some(Begun { step, blocks, .. }) = self.finish_first_step()
        {
            let asked = blocks.into_iter().flatten().flatten();
            counting.count(step, asked, state, keeper)?;
            if counting.has_stopped() {
                self.next = None;
            }
        }

        if let Some(ended) = state.end(plan, self.interrupt) {
            return Ok(ended);
        }
        if self.asking.goes_on() {
            return self.failure.map_or(Ok(Ended::Seeds), |failure| Err(failure.into()));
        }

        // The rest of the budget went into scripts that are not counted.
        state.tally.solver_seconds +=
            state.tally.left_of(plan.budget).unwrap_or_default().as_secs_f64();
        keeper.settle(state)?;
        Ok(Ended::Budget)
    }

    /// Keeps the jobs busy until the oldest step is finished. `None` if the hunt has no more steps.
    fn finish_first_step(&mut self) -> Option<Begun> {
        while self.begun.front().is_none_or(|first| first.unfinished > 0) {
            if let Some(position) = self.next.filter(|_| self.wants_step()) {
                self.begin_step(position);
            } else if self.begun.is_empty() {
                return None;
            } else {
                self.take_block();
            }
        }

        self.first += 1;
        self.begun.pop_front()
    }

    fn wants_step(&self) -> bool {
        let further_jobs = self.asking.plan.pool.current_num_threads() - 1;
        let unfinished: usize = self.begun.iter().map(|begun| begun.unfinished).sum();

        unfinished <= BLOCKS_PER_JOB * further_jobs
            && self.begun.len() < MOST_STEPS
            && self.room > 0
            && !self.asking.allowance.is_used_up()
            && !self.interrupt.is_set()
    }

    fn begin_step(&mut self, position: Position) {
        self.next = None;
        let (step, mut cases) = match Step::make(self.source, self.asking.plan, position) {
            // An interrupt may have left a seed without its scripts.
            Ok(_) if self.interrupt.is_set() => return,
            Ok(made) => made,
            Err(error) => {
                self.failure = Some(error);
                return;
            }
        };
        self.next = step.following().or_next_round(self.source.seeds());

        cases.truncate(usize::try_from(self.room).unwrap_or(usize::MAX));
        self.room -= cases.len() as u64;

        let count = self.submit(cases);
        let blocks = std::iter::repeat_with(|| None).take(count).collect();
        self.begun.push_back(Begun { step, blocks, unfinished: count });
    }

    /// Gives the jobs the scripts of the next step, and returns the number of their blocks.
    fn submit(&self, cases: Vec<Case>) -> usize {
        let asking = self.asking;
        let size = if asking.plan.configurations.is_none() { self.source.together() } else { 1 };
        let step = self.first + self.begun.len();
        let count = cases.len().div_ceil(size);

        let mut cases = cases.into_iter();
        for place in 0..count {
            let block: Vec<Case> = cases.by_ref().take(size).collect();
            self.pool.submit(Priority::Ordinary, move |_| {
                let asked = asking.ask_block(&block, size > 1);
                Answered { step, place, asked: block.into_iter().zip(asked).collect() }
            });
        }
        count
    }

    fn take_block(&mut self) {
        let Answered { step, place, asked } = self.pool.wait();
        let begun = &mut self.begun[step - self.first];

        begun.blocks[place] = Some(asked);
        begun.unfinished -= 1;
    }
}
