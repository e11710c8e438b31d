//! Peeling: from many slow scripts to few defects, of which each is reduced once, and taken out of
//! all others.
//!
//! This is released API for library users with their own [`Ask`]. The program groups by cause in
//! its defect store instead.
//!
//! The simplest script is reduced, and the pattern of its core learned. Wherever that pattern
//! occurs in another script, fresh variables take its place, and the target is asked once more: if
//! it is quick now, the script is that defect; if it is still slow, what is left of the script
//! stays in the queue. A script with two defects becomes two of them, and no core holds what is
//! known already. Nor what is learned afterwards: a defect whose core is explained by a later
//! pattern is that defect.

use std::collections::{BTreeSet, VecDeque};

use super::cluster::shape;
use crate::defects::known::{Numbers, Pattern, neutralised};
use crate::smt::smtlib::script::Script;

/// A script that is slow.
#[derive(Clone, Debug)]
pub struct Candidate {
    /// Which instance it is, or was before something was taken out of it.
    pub index: usize,
    /// What is left of it.
    pub script: Script,
    /// The defects that were taken out of it, by their positions in the result.
    pub without: Vec<usize>,
}

/// What became of one script of which a known defect was taken out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Left {
    /// The target still is slow where the reference is quick: there is another defect in it.
    Slow,
    /// The target answers, or the reference is not quick any more: nothing else is known to be in
    /// it.
    Quick,
    /// Nobody was asked, because there is no time.
    Unknown,
}

/// What became of the simplest script.
#[derive(Clone, Debug)]
pub enum Reduced<C, R> {
    /// Its core, and the pattern that was learned of it; none if none proved itself.
    Core(C, Option<Box<Pattern>>),
    /// None: it is not slow when it is looked at more closely.
    Not(R),
    /// None, because there was no time. It may still be a defect of its own.
    Untried(R),
}

/// What peeling asks of solvers.
pub trait Ask {
    /// A reduced script, with what else is kept of it.
    type Core;
    /// Why a script is no defect.
    type Reason: Clone;
    /// Why solvers could not be asked.
    type Error;

    /// Reduces a script in which none of these patterns occurs, and learns the pattern of what is
    /// left, if there may be one that occurs in one of the `others`.
    ///
    /// # Errors
    /// When a solver cannot be run.
    fn core(
        &self,
        candidate: &Candidate,
        known: &[Pattern],
        others: &[&Script],
    ) -> Result<Reduced<Self::Core, Self::Reason>, Self::Error>;

    /// The reduced script of a core.
    fn script<'c>(&self, core: &'c Self::Core) -> &'c Script;

    /// Asks once about each of these scripts.
    ///
    /// # Errors
    /// When a solver cannot be run.
    fn left(&self, scripts: &[Script]) -> Result<Vec<Left>, Self::Error>;

    /// That all that makes a script slow is known beforehand.
    fn explained_by(&self, known: &Pattern) -> Self::Reason;

    /// How large a script is: the smallest is looked at first.
    fn size(&self, script: &Script) -> u64;
}

/// A defect that is found out already: a run has learned it.
#[derive(Clone, Debug)]
pub struct Found<C> {
    /// The instance that it was learned of.
    pub index: usize,
    /// Its core.
    pub core: C,
    /// Its pattern.
    pub pattern: Option<Pattern>,
}

/// A defect.
#[derive(Clone, Debug)]
pub struct Peeled<C> {
    /// Its core, of the first of `members`.
    pub core: C,
    /// Further cores of its shape, or which its pattern explains, with the instances that they are
    /// of.
    pub twins: Vec<(usize, C)>,
    /// What explains the other members.
    pub pattern: Option<Pattern>,
    /// The instances that are this defect, or hold it: that of the core, then those that the
    /// pattern explains.
    pub members: Vec<usize>,
}

/// What peeling came to.
#[derive(Clone, Debug)]
pub struct Harvest<C, R> {
    /// The defects, in the order in which they were found.
    pub defects: Vec<Peeled<C>>,
    /// Instances that are in none, with the reason.
    pub others: Vec<(usize, R)>,
}

/// Peels scripts that are slow. `known` are patterns of which nothing more is to be found out: they
/// are taken out of every script beforehand, and what they explain is in no defect. `found` are
/// defects that are found out, in the order in which they were.
///
/// # Errors
/// Those of `ask`.
pub fn peel<A: Ask>(
    candidates: Vec<Candidate>,
    known: &[Pattern],
    found: Vec<Found<A::Core>>,
    ask: &A,
    on_defect: &mut dyn FnMut(&Peeled<A::Core>),
) -> Result<Harvest<A::Core, A::Reason>, A::Error> {
    let mut harvest = Harvest { defects: Vec::new(), others: Vec::new() };
    let mut queue: VecDeque<Candidate> = candidates.into();
    for (index, pattern) in known.iter().enumerate() {
        let explained = take_out(&known[..=index], None, &mut queue, ask)?;
        let reason = ask.explained_by(pattern);
        harvest.others.extend(explained.into_iter().map(|index| (index, reason.clone())));
    }
    let mut patterns: Vec<Pattern> = known.to_vec();
    for found in found {
        let before = queue.len();
        queue.retain(|candidate| candidate.index != found.index);
        if queue.len() < before {
            add(found, &mut patterns, &mut harvest.defects, &mut queue, ask, on_defect)?;
        }
    }
    while !queue.is_empty() {
        // Only a new core changes the queue, so it is sorted once for each: a night leaves tens of
        // thousands of scripts.
        queue.make_contiguous().sort_by_cached_key(|each| (ask.size(&each.script), each.index));
        let cores = harvest.defects.iter().map(|defect| ask.script(&defect.core));
        let scripts: Vec<&Script> = queue.iter().map(|each| &each.script).chain(cores).collect();
        let mut tried = Vec::new();
        for (place, candidate) in queue.iter().enumerate() {
            tried.push(ask.core(candidate, &patterns, &scripts[place + 1..])?);
            if matches!(tried[place], Reduced::Core(..)) {
                break;
            }
        }
        let taken: Vec<Candidate> = queue.drain(..tried.len()).collect();
        for (candidate, reduced) in taken.into_iter().zip(tried) {
            match reduced {
                Reduced::Core(core, pattern) => {
                    let found = Found {
                        index: candidate.index,
                        core,
                        pattern: pattern.map(|pattern| *pattern),
                    };
                    add(found, &mut patterns, &mut harvest.defects, &mut queue, ask, on_defect)?;
                }
                Reduced::Untried(reason) => harvest.others.push((candidate.index, reason)),
                Reduced::Not(reason) => match candidate.without.last() {
                    // It is slow for what was taken out.
                    Some(&defect) => harvest.defects[defect].members.push(candidate.index),
                    None => harvest.others.push((candidate.index, reason)),
                },
            }
        }
    }
    Ok(harvest)
}

/// Adds a core to the defect of its shape, or as a defect of its own, whose pattern joins
/// `patterns` and is taken out of the queue.
fn add<A: Ask>(
    found: Found<A::Core>,
    patterns: &mut Vec<Pattern>,
    defects: &mut Vec<Peeled<A::Core>>,
    queue: &mut VecDeque<Candidate>,
    ask: &A,
    on_defect: &mut dyn FnMut(&Peeled<A::Core>),
) -> Result<(), A::Error> {
    let Found { index, core, pattern } = found;
    let shaped = shape(ask.script(&core));
    if let Some(defect) =
        defects.iter_mut().find(|defect| shape(ask.script(&defect.core)) == shaped)
    {
        defect.members.push(index);
        defect.twins.push((index, core));
        return Ok(());
    }
    let mut defect =
        Peeled { core, twins: Vec::new(), pattern: pattern.clone(), members: vec![index] };
    if let Some(pattern) = pattern {
        absorb(&pattern, &mut defect, defects, queue, ask)?;
        patterns.push(pattern);
        let explained = take_out(patterns, Some(defects.len()), queue, ask)?;
        defect.members.extend(explained);
    }
    on_defect(&defect);
    defects.push(defect);
    Ok(())
}

/// Joins earlier defects, whose cores a pattern explains, to the defect of that pattern, which is
/// to be the last.
fn absorb<A: Ask>(
    pattern: &Pattern,
    defect: &mut Peeled<A::Core>,
    defects: &mut Vec<Peeled<A::Core>>,
    queue: &mut VecDeque<Candidate>,
    ask: &A,
) -> Result<(), A::Error> {
    let without = |(at, earlier): (usize, &Peeled<A::Core>)| {
        Some((at, pattern.neutralised(ask.script(&earlier.core), Numbers::Same)?.script))
    };
    let (places, scripts): (Vec<usize>, Vec<Script>) =
        defects.iter().enumerate().filter_map(without).unzip();
    let left = ask.left(&scripts)?;
    let is_explained = |place: usize| {
        places.iter().zip(&left).any(|(&at, &left)| at == place && left == Left::Quick)
    };
    let kept = (0..defects.len()).filter(|&place| !is_explained(place)).collect::<Vec<_>>();
    let all = std::mem::take(defects);
    for (place, earlier) in all.into_iter().enumerate() {
        if kept.contains(&place) {
            defects.push(earlier);
            continue;
        }
        defect.twins.push((earlier.members[0], earlier.core));
        defect.twins.extend(earlier.twins);
        defect.members.extend(earlier.members);
    }
    // Positions move.
    for candidate in queue {
        for position in &mut candidate.without {
            *position = kept.binary_search(position).unwrap_or(kept.len());
        }
    }
    Ok(())
}

/// Takes the last of `patterns`, of the defect with this position, out of all scripts in which it
/// occurs; answers which of them are quick then, and so explained by it. The variable in its place
/// can make an earlier pattern occur, which is taken out too.
fn take_out<A: Ask>(
    patterns: &[Pattern],
    defect: Option<usize>,
    queue: &mut VecDeque<Candidate>,
    ask: &A,
) -> Result<Vec<usize>, A::Error> {
    let without: Vec<(usize, Script)> = queue
        .iter()
        .enumerate()
        .filter(|(_, each)| patterns.last().is_some_and(|last| last.occurs(&each.script)))
        .filter_map(|(at, each)| Some((at, neutralised(&each.script, patterns, Numbers::Same)?.0)))
        .collect();
    let (places, scripts): (Vec<usize>, Vec<Script>) = without.into_iter().unzip();
    let left = ask.left(&scripts)?;
    let mut explained = Vec::new();
    for ((place, script), left) in places.into_iter().zip(scripts).zip(left) {
        let candidate = &mut queue[place];
        match left {
            Left::Quick => explained.push(candidate.index),
            Left::Slow => {
                candidate.script = script;
                candidate.without.extend(defect);
            }
            Left::Unknown => {}
        }
    }
    let gone: BTreeSet<&usize> = explained.iter().collect();
    queue.retain(|candidate| !gone.contains(&candidate.index));
    Ok(explained)
}

#[cfg(test)]
mod tests;
