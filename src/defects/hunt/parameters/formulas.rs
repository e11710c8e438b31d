//! How fresh formulas are made.

use std::num::NonZeroUsize;

use serde::{Deserialize, Serialize};

use msf_smt::generator::layered::parameters::Parameters;
use msf_smt::generator::{PRESETS, Preset};
use msf_support::number::positive;

/// How many small formulas are asked about in one process, unless the user says otherwise.
const TOGETHER: NonZeroUsize = NonZeroUsize::new(40).expect("it is not zero");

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
        default_value_t = TOGETHER,
        value_parser = positive::<NonZeroUsize>
    )]
    pub together: NonZeroUsize,
    /// How they are shaped.
    #[command(flatten)]
    pub parameters: Parameters,
}

impl Default for FormulaParameters {
    fn default() -> Self {
        FormulaParameters {
            generator: PRESETS[0].name.to_owned(),
            together: TOGETHER,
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
