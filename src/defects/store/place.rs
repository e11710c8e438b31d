//! Where a search's own run of a candidate was stuck, and what the script has. Both are known
//! without a further solver run, and say how alike two candidates are.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::hash::BuildHasher;

use rustc_hash::FxBuildHasher;
use serde::{Deserialize, Serialize};

use super::signature::Signature;
use crate::defects::cause::operators::{BASIC, applications, is_specific};
use crate::defects::cause::{Clues, Match, Operators, compare};
use crate::defects::explain::stacks::{HOT, Jaccard};
use crate::defects::explain::{Component, Frames};
use crate::defects::oracle::needs::Need;
use crate::defects::oracle::theory::Theory;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::answer::Answer;
use msf_support::markdown::code;

/// A run with fewer samples has reached its limit of work at once, and they show only its end.
const LEAST_SAMPLES: u64 = 8;
/// The weights of a script's features. A connective counts only for what a cause needs.
const SPECIFIC_WEIGHT: u8 = 3;
const BASIC_WEIGHT: u8 = 1;

/// What the run that found a candidate shows of it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Place {
    pub(super) gives_up: bool,
    /// `None` without symbols, or without a telling reason for `unknown`.
    pub(super) component: Option<Component>,
    /// The looping function, or the reason for `unknown`.
    pub(super) detail: Option<String>,
    /// The share of each hot function.
    pub(super) stacks: Profile,
    /// The rare blocks that the run has reached. Those of changed functions count several times.
    pub(super) rare_blocks: u64,
}

impl Place {
    /// Of a run that has ended with this answer.
    pub(crate) fn of(answer: &Answer, frames: Option<&Frames>, rare_blocks: u64) -> Self {
        let unsampled = Place { rare_blocks, ..Place::default() };

        match (answer, frames) {
            (Answer::Unknown(reason), _) => Place {
                gives_up: true,
                component: Component::giving_up(reason),
                detail: Some(reason.clone()).filter(|it| !it.is_empty()),
                ..unsampled
            },
            (_, Some(Frames::Named(stacks))) if stacks.samples() >= LEAST_SAMPLES => Place {
                component: Component::stuck_in(stacks),
                detail: stacks.looping_function().map(str::to_owned),
                stacks: Profile::of_shares(stacks.shares()),
                ..unsampled
            },
            (_, Some(Frames::Stripped(stacks))) if stacks.samples() >= LEAST_SAMPLES => {
                Place { stacks: Profile::of_shares(stacks.shares()), ..unsampled }
            }
            _ => unsampled,
        }
    }

    /// A sentence of Markdown; `None` if the run has shown nothing.
    pub(super) fn describe(&self) -> Option<String> {
        let detail = code(self.detail.as_ref()?);
        Some(match &self.component {
            _ if self.gives_up => format!("The target gave up, with the reason {detail}."),
            Some(Component::Other(_)) | None => format!("The target was stuck in {detail}."),
            Some(component) => format!("The target was stuck in {component}, in {detail}."),
        })
    }
}

/// An operator or command in the scripts of one theory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Feature(Theory, u32);

/// The operators and commands of a script.
#[derive(Clone, Debug, Default)]
pub(super) struct Outline {
    pub(super) theory: Theory,
    pub(super) features: Profile,
    operators: Operators,
    commands: BTreeSet<String>,
}

impl Outline {
    pub(super) fn of(script: &Script) -> Self {
        let names: BTreeSet<&str> = applications(script).map(|(_, name)| name).collect();
        let operators: Operators = names.into_iter().map(str::to_owned).collect();
        let commands = name_commands(&Need::all_of(script));

        let weigh = |name: &str| match name {
            _ if is_specific(name) => SPECIFIC_WEIGHT,
            _ if BASIC.contains(&name) => BASIC_WEIGHT,
            _ => 0,
        };
        let of_operators = operators.iter().map(|name| (hash(name), weigh(name)));
        let of_needs = commands.iter().map(|it| (hash(it), SPECIFIC_WEIGHT));

        Outline {
            theory: Theory::of(script),
            features: Profile::of(of_operators.chain(of_needs)),
            operators,
            commands,
        }
    }

    /// Those that not every script of its theory has.
    pub(super) fn specific_features(&self) -> impl Iterator<Item = Feature> {
        let specific = self.features.0.iter().filter(|&&(_, weight)| weight == SPECIFIC_WEIGHT);
        specific.map(|&(hash, _)| Feature(self.theory, hash))
    }

    /// Whether the script has all operators and commands that the cause with this key needs.
    pub(super) fn has_all_of(&self, key: &Signature) -> bool {
        let cause = Clues {
            commands: Some(name_commands(&key.needs)),
            operators: Some(Cow::Borrowed(&key.operators)),
            ..Clues::default()
        };
        let unexamined = Clues {
            commands: Some(self.commands.clone()),
            operators: Some(Cow::Borrowed(&self.operators)),
            is_unreduced: true,
            ..Clues::default()
        };
        compare(&cause, &unexamined).strength >= Match::Probable
    }

    /// Whether that cause would explain the script, if it were slow. A basic operator such as `+`
    /// explains only a script that has nothing else.
    pub(super) fn is_explained_by(&self, key: &Signature) -> bool {
        let is_plain = || !self.operators.iter().any(|name| is_specific(name));

        (key.theory == self.theory || !key.rewrites.is_empty())
            && (is_plain() || key.operators.iter().all(|name| is_specific(name)))
            && self.has_all_of(key)
    }
}

/// The hashes of names with a weight each, sorted. A night has too many candidates to keep names.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Profile(Vec<(u32, u8)>);

impl Profile {
    fn of(weights: impl Iterator<Item = (u32, u8)>) -> Self {
        let mut weights: Vec<(u32, u8)> = weights.collect();
        weights.sort_unstable();
        weights.shrink_to_fit();
        Profile(weights)
    }

    fn of_shares(shares: impl IntoIterator<Item = (String, u8)>) -> Self {
        // The few samples of a short run measure only the hot functions.
        let measured = shares.into_iter().filter(|&(_, share)| f64::from(share) >= 100.0 * HOT);
        Profile::of(measured.map(|(name, share)| (hash(&name), share)))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The weighted Jaccard distance, from 0 to 1.
    pub(super) fn distance_to(&self, other: &Profile) -> f32 {
        let mut jaccard = Jaccard::default();
        let mut theirs = other.0.iter().peekable();

        for &(hash, own) in &self.0 {
            while let Some(&(_, weight)) = theirs.next_if(|it| it.0 < hash) {
                jaccard.add(0, weight);
            }
            jaccard.add(own, theirs.next_if(|it| it.0 == hash).map_or(0, |it| it.1));
        }
        for &(_, weight) in theirs {
            jaccard.add(0, weight);
        }

        1.0 - jaccard.index() as f32
    }
}

fn hash(name: &str) -> u32 {
    FxBuildHasher.hash_one(name) as u32
}

fn name_commands(needs: &BTreeSet<Need>) -> BTreeSet<String> {
    needs.iter().map(Need::to_string).collect()
}
