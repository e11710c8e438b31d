//! The generators that a run's variant and theory call for.

use anyhow::Context;

use crate::fuzzing::config::RunConfig;
use crate::smt::generator::stringfuzz::Stringbreak;
use crate::smt::generator::{Generator, Grammar, Swarm, graded, grammar, is_about_strings, logic_of};
use crate::smt::smtlib::fragment::Fragment;

pub(crate) struct Generators {
    /// Makes what mutation adds to scripts.
    pub(crate) grammar: Box<dyn Grammar>,
    swarm: Option<Box<dyn Generator>>,
}

impl Generators {
    pub(crate) fn of(config: &RunConfig, fragment: &Fragment) -> Self {
        let is_stringbreak = config.variant.is_stringfuzz() && is_about_strings(fragment);
        Generators {
            grammar: if is_stringbreak { Box::new(Stringbreak::new(fragment)) } else { grammar(fragment) },
            swarm: config.variant.is_ours().then(|| swarm(&config.generator, fragment, config.seed)),
        }
    }

    /// Makes fresh scripts.
    pub(crate) fn fresh(&self) -> &dyn Generator {
        self.swarm.as_deref().unwrap_or(self.grammar.as_ref())
    }
}

/// What both solvers of a run accept.
pub(crate) fn fragment_of(config: &RunConfig) -> anyhow::Result<Fragment> {
    let resolved = config.resolved.as_ref().context("the configuration does not say what the solvers accept")?;
    let rejected = resolved.rejected.iter().map(String::as_str);
    Ok(Fragment::for_pair(rejected, &[resolved.target_dialect, resolved.reference_dialect], &resolved.logic)?)
}

/// Small fresh scripts of a generator, each with some of the operators.
pub(crate) fn swarm(generator: &str, fragment: &Fragment, seed: u64) -> Box<dyn Generator> {
    if logic_of(generator).is_some() {
        Box::new(Swarm::new(fragment, seed))
    } else {
        Box::new(graded::Easy(graded::families(generator)))
    }
}
