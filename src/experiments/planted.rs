//! Ground truth for the grouping by cause: copies of a released solver in which named functions do nothing.
//!
//! Only this experiment knows the plants. It runs `fuzz` as a user would, and labels the results afterwards.

mod binary;
pub(crate) mod comparison;
mod score;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, ensure};
use serde::{Deserialize, Serialize};

use crate::support::duration;
pub(crate) use binary::Binary;
pub(crate) use score::{Label, Labelled, Score, table};

/// A specification with `plants`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Planted {
    pub(crate) title: String,
    plants: Vec<Plant>,
    scale: BTreeMap<String, Scale>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Plant {
    /// Without its parameters. All overloads are planted.
    pub(crate) function: String,
    pub(crate) returns: u32,
    /// The `--generator` that reaches it.
    pub(crate) generator: String,
}

impl Plant {
    pub(crate) fn name(&self) -> &str {
        self.function.rsplit("::").next().unwrap_or_default()
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Scale {
    pub(crate) solver: String,
    #[serde(with = "duration::required")]
    pub(crate) budget: Duration,
    #[serde(default)]
    pub(crate) seed: u64,
    /// Another `mulstringfuzz` to measure, such as an earlier release.
    pub(crate) program: Option<PathBuf>,
    /// The searches to compare, each a variant with further options of `fuzz`. The first is the baseline.
    #[serde(default, skip_serializing)]
    pub(crate) searches: Vec<String>,
    /// Runs of each search on each arm.
    #[serde(default, skip_serializing)]
    pub(crate) repeats: Option<u32>,
    /// With searches: nothing is planted, and the solver is compared with this one.
    pub(crate) reference: Option<String>,
    /// All if empty.
    #[serde(default, skip_serializing)]
    pub(crate) arms: Vec<String>,
}

/// One run.
#[derive(Clone, Debug)]
pub(crate) struct Arm {
    pub(crate) name: String,
    pub(crate) plants: Vec<Plant>,
}

impl Planted {
    /// The specification in a file; `None` if it has no plants.
    pub(crate) fn read(file: &Path) -> anyhow::Result<Option<Self>> {
        let text = crate::smt::text::read_settings(file).unwrap_or_default();
        let has_plants = text.parse::<toml::Table>().is_ok_and(|table| table.contains_key("plants"));
        has_plants.then(|| toml::from_str(&text)).transpose().with_context(|| format!("cannot read {}", file.display()))
    }

    pub(crate) fn scale(&self, name: &str) -> anyhow::Result<&Scale> {
        let names = || self.scale.keys().map(String::as_str).collect::<Vec<_>>().join(", ");
        self.scale.get(name).with_context(|| format!("there is no scale {name}; choose among {}", names()))
    }

    /// The arms of these names, or all of them.
    pub(crate) fn arms(&self, names: &[String]) -> anyhow::Result<Vec<Arm>> {
        let (mut arms, mut together) = (Vec::<Arm>::new(), BTreeMap::<String, Vec<Plant>>::new());
        for plant in &self.plants {
            let name = plant.name().to_owned();
            ensure!(arms.iter().all(|arm| arm.name != name), "two plants are called {name}: remove one");
            arms.push(Arm { name, plants: vec![plant.clone()] });
            together.entry(format!("all-{}", plant.generator)).or_default().push(plant.clone());
        }
        arms.extend(
            together.into_iter().filter(|(_, plants)| plants.len() > 1).map(|(name, plants)| Arm { name, plants }),
        );
        let all: Vec<String> = arms.iter().map(|arm| arm.name.clone()).collect();
        for name in names {
            ensure!(all.contains(name), "there is no arm {name}; choose among {}", all.join(", "));
        }
        arms.retain(|arm| names.is_empty() || names.contains(&arm.name));
        Ok(arms)
    }
}
