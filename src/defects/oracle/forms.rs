//! The forms of a script that mean the same: with another random seed, other names, or another
//! order of assertions and declarations.

use std::borrow::Cow;
use std::fmt;

use serde::Serialize;

use super::prover::Prover;
use msf_smt::operator::perturbation::{renamed, shuffled};
use msf_smt::smtlib::script::{Command, Script};
use msf_smt::smtlib::symbol::Symbol;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Change {
    None,
    Seed,
    Renaming,
    Order,
}

impl Change {
    pub(crate) const ALL: [Change; 3] = [Change::Seed, Change::Renaming, Change::Order];

    fn applies_to(self, prover: &dyn Prover) -> bool {
        self != Change::Seed || prover.reacts_to_seed()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Form {
    pub(crate) change: Change,
    /// From 1, because seed 0 is Z3's default.
    pub(crate) number: u32,
}

impl Form {
    pub(crate) const ORIGINAL: Form = Form { change: Change::None, number: 0 };

    pub(crate) fn with_seed(number: u32) -> Form {
        Form { change: Change::Seed, number }
    }

    /// So many forms of each change that the solver notices. The changes take turns.
    pub(crate) fn all(count: u32, prover: &dyn Prover) -> Vec<Form> {
        let of_number = |number| Change::ALL.map(|change| Form { change, number });
        (1..=count).flat_map(of_number).filter(|form| form.change.applies_to(prover)).collect()
    }

    /// The form of this number, from 1, in a test for luck. It is a random seed if the solver
    /// reacts to one; otherwise orders and renamings take turns.
    pub(crate) fn testing_luck(number: u32, prover: &dyn Prover) -> Form {
        let change = match number % 2 {
            _ if prover.reacts_to_seed() => Change::Seed,
            1 => Change::Order,
            _ => Change::Renaming,
        };
        Form { change, number }
    }

    pub(crate) fn script(self, script: &Script) -> Cow<'_, Script> {
        match self.change {
            Change::None => Cow::Borrowed(script),
            Change::Seed => Cow::Owned(unseeded(script)),
            Change::Renaming => Cow::Owned(renamed(script, self.number)),
            Change::Order => Cow::Owned(shuffled(script, self.number)),
        }
    }

    pub(crate) fn seed(self) -> Option<u32> {
        (self.change == Change::Seed).then_some(self.number)
    }

    /// The form as a script that needs no argument on the command line of a solver of this family.
    pub(crate) fn standing_alone(self, script: &Script, family: &str) -> Script {
        let options: &[&str] = match self.change {
            Change::Seed if family.starts_with("z3") => &["smt.random_seed", "sat.random_seed"],
            Change::Seed => &["random-seed"],
            _ => &[],
        };
        let set = |option| {
            Command::Other(Symbol::new(&format!("(set-option :{option} {})", self.number)))
        };
        let mut script = self.script(script).into_owned();
        script.commands.splice(0..0, options.iter().map(set));
        script
    }
}

/// The script without a seed of its own. Verifiers set one, which would replace ours.
fn unseeded(script: &Script) -> Script {
    let mut unseeded = script.clone();
    unseeded.commands.retain(|command| !sets_seed(command));
    unseeded
}

fn sets_seed(command: &Command) -> bool {
    matches!(command, Command::Other(text) if command.is_other("set-option")
        && ["random_seed", "random-seed"].iter().any(|it| text.as_str().contains(it)))
}

impl fmt::Display for Form {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.change {
            Change::None => f.write_str("the script as it is"),
            Change::Seed => write!(f, "random seed {}", self.number),
            Change::Renaming => write!(f, "renaming {}", self.number),
            Change::Order => write!(f, "order {}", self.number),
        }
    }
}
