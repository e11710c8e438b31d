//! How fresh formulas are made.

use std::num::NonZeroUsize;

use serde::{Deserialize, Serialize};

use crate::defects::hunt::fresh::TOGETHER;
use msf_smt::generator::layered::parameters::Parameters;
use msf_smt::generator::{PRESETS, Preset};
use msf_support::number::positive;

/// Parameters of FuzzSMT.
#[derive(Clone, Debug, Serialize, Deserialize, clap::Args)]
#[serde(default, rename_all = "kebab-case")]
#[command(next_help_heading = "Fresh formulas (FuzzSMT)")]
pub(crate) struct FormulaParameters {
    /// The logic of the formulas
    #[arg(
        long,
        value_name = "NAME",
        default_value = PRESETS[0].name,
        value_parser = clap::builder::PossibleValuesParser::new(
            PRESETS.iter().map(|preset| preset.name)
        )
    )]
    pub generator: String,
    /// Formulas per solver process. If solvers disagree on one, it is run again alone, with a
    /// model; 1 checks the model of every formula
    #[arg(
        long,
        value_name = "N",
        default_value_t = default_together(),
        value_parser = positive::<NonZeroUsize>
    )]
    pub together: NonZeroUsize,
    /// How they are shaped.
    #[command(flatten)]
    pub parameters: Parameters,
}

fn default_together() -> NonZeroUsize {
    NonZeroUsize::new(TOGETHER).unwrap_or(NonZeroUsize::MIN)
}

impl Default for FormulaParameters {
    fn default() -> Self {
        FormulaParameters {
            generator: PRESETS[0].name.to_owned(),
            together: default_together(),
            parameters: Parameters::default(),
        }
    }
}

impl FormulaParameters {
    /// The logic.
    pub(crate) fn preset(&self) -> &'static Preset {
        Preset::named(&self.generator).unwrap_or(&PRESETS[0])
    }
}
