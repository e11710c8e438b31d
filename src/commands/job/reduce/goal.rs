//! What a reduction keeps, as the user says it.

use std::str::FromStr;

use crate::defects::reduce::property::Keeps;

/// A property by its name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Goal {
    Slow,
    Unstable,
    Memory,
    /// `result`, `crash`, `invalid-model`
    Answer(Keeps),
    /// `script:CMD`
    Script(String),
}

impl FromStr for Goal {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "slow" => Ok(Goal::Slow),
            "unstable" => Ok(Goal::Unstable),
            "memory" => Ok(Goal::Memory),
            "result" => Ok(Goal::Answer(Keeps::Result)),
            "crash" => Ok(Goal::Answer(Keeps::Crash)),
            "invalid-model" => Ok(Goal::Answer(Keeps::InvalidModel)),
            _ => match text.strip_prefix("script:") {
                Some(command) if !command.trim().is_empty() => Ok(Goal::Script(command.to_owned())),
                _ => Err("use slow, unstable, memory, result, crash, invalid-model or script:CMD"
                    .to_owned()),
            },
        }
    }
}
