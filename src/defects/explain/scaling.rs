//! Scaled copies of a script, one dimension at a time: `StringFuzz`'s idea, for a defect's
//! script instead of a generator's. Every copy is well-sorted, and all but its dimension stays as
//! it is.

mod assertions;
mod terms;
mod widths;

#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};

use self::terms::Factor;
use msf_smt::operator::declarations::is_status;
use msf_smt::smtlib::script::{Command, Script};

/// Most applications and leaves that a copy may have, written out: larger ones measure the parser.
const LARGEST_TREE: f64 = 1e6;

/// What is scaled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Dimension {
    /// The length of every string literal: a shorter one is its beginning, a longer one its
    /// repetition. Literals that an operator demands (the bounds of `re.range`) stay. Size:
    /// characters of all literals together.
    StringLengths,
    /// Every integer constant and bound of a `re.loop`, rounded. Size: the largest one.
    Integers,
    /// The assertions, again and again with fresh variables: a conjunction of independent problems.
    /// Size: assertions.
    Assertions,
    /// The arguments of operators that take any number of them, such as `str.++`: again and again,
    /// or the first few. Not of connectives, nor of `-`, nor of what must stay linear. Size: such
    /// arguments of all terms together.
    Arguments,
    /// The width of every bit-vector of more than one bit, with its literals, slices and
    /// extensions. Size: the largest width.
    Widths,
}

impl Dimension {
    /// All dimensions, in the order of reports.
    pub(crate) const ALL: [Dimension; 5] = [
        Dimension::StringLengths,
        Dimension::Integers,
        Dimension::Assertions,
        Dimension::Arguments,
        Dimension::Widths,
    ];

    /// What its size counts.
    pub(crate) fn title(self) -> &'static str {
        match self {
            Dimension::StringLengths => "characters of string literals",
            Dimension::Integers => "largest integer constant or loop bound",
            Dimension::Assertions => "assertions",
            Dimension::Arguments => "arguments of n-ary operators",
            Dimension::Widths => "bits of the widest bit-vector",
        }
    }

    /// Its name: that of its JSON.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Dimension::StringLengths => "string-lengths",
            Dimension::Integers => "integers",
            Dimension::Assertions => "assertions",
            Dimension::Arguments => "arguments",
            Dimension::Widths => "widths",
        }
    }

    /// The factors by which it is scaled, ascending: numerator and denominator.
    pub(super) fn factors(self) -> &'static [(u32, u32)] {
        match self {
            Dimension::StringLengths | Dimension::Integers => &[
                (0, 1),
                (1, 4),
                (1, 2),
                (3, 4),
                (1, 1),
                (3, 2),
                (2, 1),
                (3, 1),
                (4, 1),
                (6, 1),
                (8, 1),
            ],
            Dimension::Widths => &[
                (1, 16),
                (3, 32),
                (1, 8),
                (5, 32),
                (3, 16),
                (1, 4),
                (5, 16),
                (3, 8),
                (1, 2),
                (3, 4),
                (1, 1),
                (2, 1),
                (3, 1),
                (4, 1),
            ],
            Dimension::Assertions => &[(1, 1), (2, 1), (3, 1), (4, 1), (6, 1), (8, 1)],
            Dimension::Arguments => {
                &[(1, 4), (1, 2), (1, 1), (2, 1), (3, 1), (4, 1), (6, 1), (8, 1)]
            }
        }
    }
}

/// A scaled copy.
#[derive(Clone, Debug)]
pub(crate) struct Scaled {
    /// By what the script was scaled; 1 is the original.
    pub factor: f64,
    /// How large it is, in the dimension's unit.
    pub size: f64,
    /// The copy.
    pub script: Script,
}

/// The copies of `script` along a dimension, ascending and of different sizes, the script itself
/// among them. Empty if there is nothing to scale.
pub(crate) fn scaled(script: &Script, dimension: Dimension) -> Vec<Scaled> {
    let script = without_status(script);
    let original = copy(&script, dimension, Factor::ONE);
    let mut copies: Vec<Scaled> = Vec::new();
    for &(numerator, denominator) in dimension.factors() {
        let factor = Factor { numerator, denominator };
        let Some(copy) = copy(&script, dimension, factor) else { continue };
        let is_original = factor == Factor::ONE;
        let taken = |size: f64| original.as_ref().is_some_and(|original| original.size == size);
        let is_new = copies.last().is_none_or(|last| last.size < copy.size)
            && (is_original || !taken(copy.size));
        if (is_new || is_original) && terms::tree_size(&copy.script) <= LARGEST_TREE {
            copies.push(copy);
        }
    }
    if copies.len() < 2 { Vec::new() } else { copies }
}

/// The copy halfway between two factors.
pub(super) fn scale_between(
    script: &Script,
    dimension: Dimension,
    [low, high]: [f64; 2],
) -> Option<Scaled> {
    // Assertions are only repeated whole.
    let denominator = if dimension == Dimension::Assertions { 1 } else { 1024 };
    let numerator = (f64::midpoint(low, high) * f64::from(denominator)) as u32;
    copy(&without_status(script), dimension, Factor { numerator, denominator })
}

fn copy(script: &Script, dimension: Dimension, factor: Factor) -> Option<Scaled> {
    let mut copy = script.clone();
    let size = match dimension {
        Dimension::StringLengths => terms::scale_strings(&mut copy, factor),
        Dimension::Integers => terms::scale_integers(&mut copy, factor),
        Dimension::Arguments => terms::scale_arguments(&mut copy, factor),
        Dimension::Widths => widths::scale(&mut copy, factor),
        Dimension::Assertions => assertions::repeat(&mut copy, factor.numerator),
    }?;
    Some(Scaled {
        factor: f64::from(factor.numerator) / f64::from(factor.denominator),
        size,
        script: copy,
    })
}

/// The script without what it says of its status, which a change makes a lie.
pub(super) fn without_status(script: &Script) -> Script {
    let mut script = script.clone();
    script.commands.retain(|command| !matches!(command, Command::Other(text) if is_status(*text)));
    script
}

/// The script with nothing asserted, assumed or optimised.
pub(super) fn without_assertions(script: &Script) -> Script {
    let mut script = without_status(script);
    script.commands.retain(|command| {
        !matches!(command, Command::Assert(_) | Command::GetValue(_)) && !command.is_optimised()
    });
    for command in &mut script.commands {
        if matches!(command, Command::CheckSatAssuming(_)) {
            *command = Command::CheckSat;
        }
    }
    script
}
