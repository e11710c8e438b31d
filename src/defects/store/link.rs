//! Why a candidate belongs to a cause, and how a report says that.

use std::cmp::Reverse;

use super::signature::Signature;
use super::signature::words::list_operators;
use crate::defects::cause::{ALIKE, Clue};
use crate::defects::reports::{Certainty, Joined};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Link {
    First,
    /// With the likeness of the stacks, if the clue is a guess and both were sampled.
    Clue(Clue, Option<f64>),
    /// Each changed function that it runs is that of a cause, and this is one of those.
    Changes,
}

impl Link {
    pub(super) fn is_by(self, clue: Clue) -> bool {
        matches!(self, Link::Clue(own, _) if own == clue)
    }

    /// The stronger link has the greater.
    pub(super) fn strength(self) -> Option<(Reverse<Clue>, Option<f64>)> {
        if let Link::Clue(clue, stacks) = self { Some((Reverse(clue), stacks)) } else { None }
    }

    /// `key` is that of the cause.
    pub(super) fn explain(self, key: &Signature) -> Joined {
        use Certainty::{High, Low, Medium};

        let (certainty, because) = match self {
            Link::First => (High, "the others are compared with it".into()),
            Link::Changes => {
                (Low, "it runs only the changed functions of this and other causes".into())
            }
            Link::Clue(Clue::Commit, _) => (High, "it has the same first bad commit".into()),
            Link::Clue(Clue::ChangedFunction, _) => {
                (High, "it runs the same changed function, and no other".into())
            }
            Link::Clue(Clue::Shape, _) => {
                (High, "it equals another script up to names and literals".into())
            }
            Link::Clue(Clue::Cure, _) => (High, "the same option cures it".into()),
            Link::Clue(Clue::Loop | Clue::HotFunction, _) => {
                (High, "the same loop grows with its size".into())
            }
            Link::Clue(Clue::SufficientRewrite | Clue::Rewrite, _) => {
                let rewrites = list_operators(key.naming_operators(), None);
                (High, format!("the reference's rewrite of {rewrites} makes it quick"))
            }
            Link::Clue(Clue::Component, _) => {
                (Medium, "it fails in the same component, since the same release".into())
            }
            Link::Clue(Clue::KnownLimit, _) => {
                (Medium, "it needs a wide multiplication or division".into())
            }
            Link::Clue(Clue::Theory, _) => {
                (Low, "it fails in the same way in the same theory".into())
            }
            Link::Clue(Clue::SharedCode, Some(alike)) => (Low, describe_stacks(alike)),
            Link::Clue(_, stacks) => {
                let needs = format!("it needs {}", list_operators(&key.operators, None));
                let agree = stacks.map(|it| format!("; {}", describe_stacks(it)));
                (
                    if stacks >= Some(ALIKE) { Medium } else { Low },
                    needs + &agree.unwrap_or_default(),
                )
            }
        };
        Joined { because, certainty }
    }
}

fn describe_stacks(alike: f64) -> String {
    format!("its stacks agree to {:.0} %", 100.0 * alike)
}
