//! The generators that a run's variant and theory call for.

use anyhow::Context;

use crate::fuzzing::config::RunConfig;
use msf_smt::generator::general::General;
use msf_smt::generator::stringfuzz::Stringbreak;
use msf_smt::generator::{
    Generator, Grammar, Swarm, grammar, is_about_strings, is_of_swarm, logic_of,
};
use msf_smt::smtlib::fragment::Fragment;

pub(crate) struct Generators {
    /// Makes what mutation adds to scripts.
    pub(crate) grammar: Box<dyn Grammar>,
    pub(crate) general: General,
    /// If the generator names it, or has one and the variant is ours.
    swarm: Option<Swarm>,
    is_general: bool,
}

impl Generators {
    pub(crate) fn of(config: &RunConfig, fragment: &Fragment, general: General) -> Self {
        let is_stringbreak = config.has_papers_generator()
            || (config.variant.is_stringfuzz() && is_about_strings(fragment));
        let has_swarm = logic_of(&config.generator).is_some();
        Generators {
            grammar: if is_stringbreak {
                Box::new(Stringbreak::new(fragment))
            } else {
                grammar(fragment)
            },
            general,
            swarm: (config.variant.is_ours() && has_swarm || is_of_swarm(&config.generator))
                .then(|| Swarm::new(fragment, config.seed).narrowed_to(&config.generator)),
            is_general: config.variant.is_ours() && !has_swarm,
        }
    }

    pub(crate) fn fresh(&self) -> &dyn Generator {
        match &self.swarm {
            Some(swarm) => swarm,
            None if self.is_general => &self.general,
            None => self.grammar.as_ref(),
        }
    }
}

/// What both solvers of a run accept, and its generator allows.
pub(crate) fn fragment_of(config: &RunConfig) -> anyhow::Result<Fragment> {
    let resolved = config
        .resolved
        .as_ref()
        .context("the configuration does not say what the solvers accept")?;
    let rejected = resolved.rejected.iter().map(String::as_str);
    let accepted = Fragment::for_pair(
        rejected,
        &[resolved.target_dialect, resolved.reference_dialect],
        &resolved.logic,
    )?;
    Ok(if config.has_papers_generator() {
        accepted.restricted_to(&Stringbreak::operators())
    } else {
        accepted
    })
}
