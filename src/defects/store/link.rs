//! Why a candidate belongs to a cause, and how a report says that.

use super::signature::Signature;
use super::signature::words::list_operators;
use crate::defects::reports::{Certainty, Joined};

/// Two reduced scripts whose sampled stacks are at least so alike are stuck in the same code.
pub(super) const ALIKE: f64 = 0.5;

/// Why a candidate belongs to a cause, from the weakest reason to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub(super) enum Link {
    /// Each changed function that it runs is that of a cause, and this is one of those.
    Changes,
    /// It needs the operators of a reduced script that was joined by its stacks.
    AnotherScript,
    /// Both are of one theory, and neither operators nor stacks can tell more.
    Theory,
    /// Its stacks are so alike.
    Stacks(f64),
    /// The pattern of a reduced script occurs in it.
    Pattern,
    /// It needs the cause's operators. With the likeness of the stacks, if both were sampled.
    Operators(Option<f64>),
    KnownLimit,
    /// It fails in the same component as a reduced script, since the same release.
    Component,
    /// The same changed default or new switch cures it.
    Cure,
    /// It runs the same changed function as a reduced script, and neither runs another.
    Change,
    Rewrite,
    /// The cost of the same function grows with its size.
    Growth,
    /// It equals a reduced script up to names and literals.
    Shape,
    /// It fails from the same commit on as a reduced script.
    Culprit,
    First,
}

impl Link {
    /// `key` is that of the cause.
    pub(super) fn explain(self, key: &Signature) -> Joined {
        let operators = list_operators(&key.operators, None);
        let stacks = |alike: f64| format!("its stacks agree to {:.0} %", 100.0 * alike);

        let because = match self {
            Link::First => "the others are compared with it".into(),
            Link::Culprit => "it has the same first bad commit".into(),
            Link::Growth => "the same loop grows with its size".into(),
            Link::Shape => "it equals another script up to names and literals".into(),
            Link::Rewrite => {
                let rewrites = list_operators(key.naming_operators(), None);
                format!("the reference's rewrite of {rewrites} makes it quick")
            }
            Link::Change => "it runs the same changed function, and no other".into(),
            Link::Cure => "the same option cures it".into(),
            Link::Component => "it fails in the same component, since the same release".into(),
            Link::KnownLimit => "it needs a wide multiplication or division".into(),
            Link::Operators(None) => format!("it needs {operators}"),
            Link::Operators(Some(alike)) => format!("it needs {operators}; {}", stacks(alike)),
            Link::Pattern => "the learned pattern occurs in it".into(),
            Link::Stacks(alike) => stacks(alike),
            Link::Theory => "it fails in the same way in the same theory".into(),
            Link::AnotherScript => "it needs the operators of another script".into(),
            Link::Changes => "it runs only the changed functions of this and other causes".into(),
        };
        Joined { because, certainty: self.certainty() }
    }

    fn certainty(self) -> Certainty {
        match self {
            Link::First
            | Link::Culprit
            | Link::Shape
            | Link::Rewrite
            | Link::Change
            | Link::Growth
            | Link::Cure => Certainty::High,
            Link::Component | Link::KnownLimit | Link::Pattern | Link::Operators(Some(ALIKE..)) => {
                Certainty::Medium
            }
            Link::Operators(_)
            | Link::Stacks(_)
            | Link::Theory
            | Link::AnotherScript
            | Link::Changes => Certainty::Low,
        }
    }
}
