//! The search for a smaller script: the best so far, what is known of candidates, and milestones.

use std::collections::HashMap;

use serde::Serialize;

use super::Plan;
use super::edit::Draft;
use super::graph::{self, Inline};
use super::property::{Judgement, Property, Rigour};
use super::size::Size;
use crate::defects::oracle::OracleError;
use crate::defects::oracle::caveats::has_open_answer;
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::process::Interrupt;
use msf_support::parallel;

/// How many candidates were looked at, and what became of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub(crate) struct Tally {
    /// Candidates whose property was judged.
    pub judged: u64,
    /// Candidates that were equal to an earlier one, up to names and the order of assertions.
    pub known: u64,
    /// Candidates that were accepted.
    pub accepted: u64,
    /// Milestones that refuted what had been accepted since the last one.
    pub refuted: u64,
}

/// What stops a search.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Stop {
    /// The user interrupted, or a solver could not be run.
    #[error(transparent)]
    Oracle(#[from] OracleError),
    /// As many candidates were judged, or as much time was spent, as the plan allows.
    #[error("a limit of the reduction is reached")]
    Limits,
    /// The script that a trusting search began with lacks the property.
    #[error("the script failed a full check of the property")]
    Unfounded,
}

/// Told of each script that is accepted, the smallest so far.
pub(crate) type OnBest<'a> = &'a (dyn Fn(&Script, &Size, &Tally) + Sync);

/// A search that goes from script to smaller script.
pub(crate) struct Search<'a> {
    property: &'a dyn Property,
    dialect: Dialect,
    interrupt: &'a Interrupt,
    pool: &'a rayon::ThreadPool,
    on_best: OnBest<'a>,
    most_tests: u64,
    enough: &'a (dyn Fn() -> bool + Sync),
    best: Script,
    size: Size,
    /// The last script that has the property wholly.
    settled: Script,
    /// What was accepted after it, each smaller than the one before.
    trail: Vec<Script>,
    verdicts: HashMap<u128, Judgement>,
    tally: Tally,
    nearest: Option<Script>,
    /// Whether looks are trusted, so that the first milestone is the last: until one of them was
    /// wrong.
    trusting: bool,
    /// Whether what is settled has the property for certain; else it is what the search began with,
    /// and stands first in the trail.
    is_founded: bool,
    /// Whether terms are edited in the [graph] of the best script.
    has_graph: bool,
}

impl<'a> Search<'a> {
    /// A search from `script`, which has the property.
    pub(crate) fn new(
        script: Script,
        property: &'a dyn Property,
        plan: &Plan<'a>,
        on_best: OnBest<'a>,
        interrupt: &'a Interrupt,
    ) -> Self {
        let &Plan { dialect, pool, most_tests, enough, .. } = plan;
        let size = Size::of(&script, dialect);
        Search {
            property,
            dialect,
            interrupt,
            pool,
            on_best,
            most_tests,
            enough,
            settled: script.clone(),
            best: script,
            size,
            trail: Vec::new(),
            verdicts: HashMap::new(),
            tally: Tally::default(),
            nearest: None,
            trusting: false,
            is_founded: true,
            has_graph: false,
        }
    }

    /// Trusts looks from now on, as that at the script that it begins with, until one turns out to
    /// be wrong.
    pub(crate) fn trust(&mut self) {
        (self.trusting, self.is_founded) = (true, false);
        self.trail.push(self.best.clone());
    }

    /// Whether milestones are left out: no look was wrong so far, and the result will be made sure
    /// of.
    pub(crate) fn is_trusting(&self) -> bool {
        self.trusting
    }

    pub(super) fn is_parallel(&self) -> bool {
        self.pool.current_num_threads() > 1
    }

    pub(super) fn unsat_core(&self) -> Result<Vec<usize>, Stop> {
        Ok(self.property.unsat_core(&self.best, self.interrupt)?)
    }

    pub(super) fn is_milestone_due(&self) -> bool {
        self.property.is_milestone_due()
    }

    /// The smallest script so far.
    pub(crate) fn best(&self) -> &Script {
        &self.best
    }

    pub(super) fn is_best(&self, script: &Script) -> bool {
        script.tokens() == self.size.tokens && *script == self.best
    }

    /// The best script in the form in which its terms are edited.
    pub(super) fn draft(&self) -> Draft {
        let graph = self.has_graph.then(|| graph::inline(&self.best, Inline::Constants));
        graph.flatten().map_or_else(|| Draft::new(&self.best), Draft::of_graph)
    }

    /// Goes on with the graph of a script that has `let`s or definitions, if that keeps the
    /// property. Functions are inlined only if that adds no symbol.
    pub(super) fn try_graph(&mut self) -> Result<(), Stop> {
        let graphs = [Inline::Functions, Inline::Constants].map(|it| graph::inline(&self.best, it));
        let [with_functions, plain] = graphs.map(|it| it.map(graph::write));
        let most = plain.as_ref().map_or(self.size.tokens, Script::tokens);
        let candidate = with_functions.filter(|it| it.tokens() <= most).or(plain);

        // A small term is written out at each use, and so is a term of an unknown sort.
        self.has_graph = match candidate.filter(|it| it.tokens() / 2 <= self.size.tokens) {
            Some(candidate) if candidate == self.best => true,
            Some(candidate) if self.look(&candidate)? == Judgement::Holds => {
                self.accept(&candidate, Size::of(&candidate, self.dialect));
                true
            }
            _ => false,
        };
        Ok(())
    }

    /// In a graph the depth of terms does not count, because it depends on which have a name.
    pub(super) fn is_smaller(&self, size: Size, other: Size) -> bool {
        let counted = |it| if self.has_graph { Size { complexity: 0, ..it } } else { it };
        counted(size) < counted(other)
    }

    /// Its size.
    pub(crate) fn size(&self) -> Size {
        self.size
    }

    /// Whether the smallest script so far has the property wholly, as far as is known.
    pub(crate) fn is_settled(&self) -> bool {
        self.trail.is_empty() || !self.property.is_provisional()
    }

    /// What was done so far.
    pub(crate) fn tally(&self) -> Tally {
        self.tally
    }

    /// The last candidate that the target answered: the nearest relative of the result that is no
    /// instance of it.
    pub(crate) fn nearest(&self) -> Option<&Script> {
        self.nearest.as_ref()
    }

    /// Accepts `candidate` if it is smaller and looks as if it had the property.
    pub(crate) fn attempt(&mut self, candidate: Script) -> Result<bool, Stop> {
        // Many candidates in a row may need no solver, which would notice the interrupt.
        if self.interrupt.is_set() {
            return Err(OracleError::Interrupted.into());
        }

        let size = Size::of(&candidate, self.dialect);
        // A recursion that no longer ends would make another defect, or none.
        let is_endless = has_open_answer(&candidate) && !has_open_answer(&self.best);
        if is_endless || !self.is_smaller(size, self.size) {
            return Ok(false);
        }
        let verdict = self.look(&candidate)?;
        if verdict == Judgement::TargetAnswers {
            self.nearest = Some(candidate);
        } else if verdict == Judgement::Holds {
            self.accept(&candidate, size);
            return Ok(true);
        }
        Ok(false)
    }

    /// Accepts the first of these candidates that can be accepted, and says which.
    pub(crate) fn first(
        &mut self,
        candidates: impl IntoIterator<Item = Script>,
    ) -> Result<Option<usize>, Stop> {
        let threads = self.pool.current_num_threads();
        let mut rest = candidates.into_iter().enumerate();
        loop {
            let window: Vec<(usize, Script)> = rest.by_ref().take(threads).collect();
            if window.is_empty() {
                return Ok(None);
            }
            self.prefetch(window.iter().map(|(_, script)| script).collect())?;
            for (index, candidate) in window {
                if self.attempt(candidate)? {
                    return Ok(Some(index));
                }
            }
        }
    }

    /// Looks at these candidates at once, if there is more than one thread, so that their verdicts
    /// are known when their turn comes. What is decided never depends on it.
    pub(crate) fn prefetch(&mut self, candidates: Vec<&Script>) -> Result<(), Stop> {
        if !self.is_parallel() || candidates.len() < 2 {
            return Ok(());
        }
        let unknown: Vec<(u128, &Script)> = candidates
            .into_iter()
            .filter(|script| self.is_smaller(Size::of(script, self.dialect), self.size))
            .map(|script| (canonical_hash(script), script))
            .filter(|(hash, _)| !self.verdicts.contains_key(hash))
            .collect();
        self.count(unknown.len() as u64)?;

        let judge = |&(hash, script): &(u128, &Script)| {
            Ok((hash, self.property.judge(script, Rigour::Look, self.interrupt)?))
        };
        let judged: Vec<Result<_, OracleError>> =
            self.pool.install(|| parallel::map(&unknown, judge));

        self.verdicts.extend(judged.iter().flatten().copied());
        Ok(judged.into_iter().try_for_each(|result| result.map(drop))?)
    }

    /// Accepts `candidate`, which is another form of the best script and need not be smaller, if it
    /// has the property wholly. The look's verdict on it, if there is one, does not count: it may
    /// be of the same script by other names.
    pub(crate) fn attempt_wholly(&mut self, candidate: &Script) -> Result<bool, Stop> {
        self.count(1)?;
        if self.property.judge(candidate, Rigour::Whole, self.interrupt)? != Judgement::Holds {
            return Ok(false);
        }
        let size = Size::of(candidate, self.dialect);
        self.accept(candidate, size);
        self.settle_at_best();
        Ok(true)
    }

    /// A milestone: makes sure that the best script has the property wholly; if it has not, goes
    /// back to the last that has. Returns whether all that was accepted stands.
    pub(crate) fn settle(&mut self) -> Result<bool, Stop> {
        if self.trail.is_empty() || !self.property.is_provisional() {
            self.settle_at_best();
            return Ok(true);
        }
        if self.holds_wholly(&self.best.clone())? {
            self.settle_at_best();
            return Ok(true);
        }
        self.property.distrust();
        self.trusting = false;
        // What looked good may look otherwise from now on.
        self.verdicts.retain(|_, verdict| *verdict != Judgement::Holds);
        self.tally.refuted += 1;
        // The trail begins well and ends badly: the place where it turns is sought by halves.
        let (mut good, mut bad) = (0, self.trail.len() - 1);
        while good < bad {
            let middle = usize::midpoint(good, bad);
            if self.holds_wholly(&self.trail[middle].clone())? {
                good = middle + 1;
            } else {
                bad = middle;
            }
        }
        for script in &self.trail[good..] {
            self.verdicts.insert(canonical_hash(script), Judgement::Fails);
        }
        if good == 0 && !self.is_founded {
            return Err(Stop::Unfounded);
        }
        self.best = if good == 0 { self.settled.clone() } else { self.trail[good - 1].clone() };
        self.size = Size::of(&self.best, self.dialect);
        self.settle_at_best();
        (self.on_best)(&self.best, &self.size, &self.tally);
        Ok(false)
    }

    /// A last milestone, whatever the plan's limits say.
    pub(crate) fn settle_beyond_limits(&mut self) -> Result<bool, Stop> {
        (self.most_tests, self.enough) = (u64::MAX, &|| false);
        self.settle()
    }

    /// Goes back to what is settled: for a search that is stopped, whose result must have the
    /// property for certain. What it goes back from is given, if that is smaller.
    pub(crate) fn retreat(&mut self) -> Option<(Script, Size)> {
        let best = std::mem::replace(&mut self.best, self.settled.clone());
        let size = std::mem::replace(&mut self.size, Size::of(&self.settled, self.dialect));
        self.trail.clear();
        self.is_smaller(size, self.size).then_some((best, size))
    }

    fn holds_wholly(&mut self, script: &Script) -> Result<bool, Stop> {
        self.count(1)?;
        Ok(self.property.judge(script, Rigour::Whole, self.interrupt)? == Judgement::Holds)
    }

    fn look(&mut self, candidate: &Script) -> Result<Judgement, Stop> {
        let hash = canonical_hash(candidate);
        if let Some(&verdict) = self.verdicts.get(&hash) {
            self.tally.known += 1;
            return Ok(verdict);
        }
        self.count(1)?;
        let verdict = self.property.judge(candidate, Rigour::Look, self.interrupt)?;
        self.verdicts.insert(hash, verdict);
        Ok(verdict)
    }

    fn count(&mut self, tests: u64) -> Result<(), Stop> {
        if self.tally.judged >= self.most_tests || (self.enough)() {
            return Err(Stop::Limits);
        }
        self.tally.judged += tests;
        Ok(())
    }

    fn accept(&mut self, script: &Script, size: Size) {
        self.tally.accepted += 1;
        self.size = size;
        // What a step left behind in the arena would be copied for each candidate from now on.
        self.best = script.compacted();
        self.trail.push(self.best.clone());
        (self.on_best)(&self.best, &self.size, &self.tally);
    }

    fn settle_at_best(&mut self) {
        self.settled = self.best.clone();
        self.is_founded = true;
        self.trail.clear();
    }
}
