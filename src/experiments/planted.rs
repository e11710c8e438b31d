//! Experiments of planted causes: copies of a released solver in which named functions do nothing.
//! They are ground truth for the grouping by cause, and for comparisons of searches.
//!
//! Only this experiment knows the plants. It runs `fuzz` as a user would, and labels the results
//! afterwards.

mod binary;
mod comparison;
mod copy;
mod kind;
mod labels;
mod run;
mod score;
mod tables;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::ExperimentError::Refused;
use super::plan_file::PlanFile;
use super::spec::{Document, scale_named};
use super::{Arm, ExperimentError};
use msf_support::duration;

/// The names in the folder of such an experiment.
pub(crate) mod names {
    /// What must not change once a run has begun.
    pub(crate) const BEGUN: &str = "planted.json";
    /// The result without searches, and with them.
    pub(crate) const SCORES: &str = "planted.md";
    pub(crate) const SEARCHES: &str = "searches.md";
    /// In the folder of a set of plants: the planted solver, and its plants once it has passed the
    /// check.
    pub(crate) const COPY: &str = "z3";
    pub(super) const CHECKED: &str = "plants.json";
    /// In the folder of a run: what `fuzz` printed. It marks the end of the search.
    pub(super) const ENDED: &str = "printed.txt";
    /// The result of a run without searches: the true causes of its defects.
    pub(super) const LABELS: &str = "labels.json";
    /// The result of a search: the solver seconds to each cause.
    pub(super) const FOUND: &str = "found.json";
}

/// What an experiment of planted causes has besides its arms. An arm is a set of plants, or
/// `SET/SEARCH` if there are searches.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Planted {
    pub(crate) solver: String,
    /// Wall time of each run; with searches, solver time.
    #[serde(with = "duration::required")]
    pub(crate) budget: Duration,
    /// Another `mulstringfuzz` to measure, such as an earlier release.
    pub(crate) program: Option<PathBuf>,
    /// With searches: nothing is planted, and the solver is compared with this one.
    pub(crate) reference: Option<String>,
    /// The searches to compare, each a variant with further options of `fuzz`. The first is the
    /// baseline.
    pub(crate) searches: Vec<String>,
    pub(crate) plants: Vec<Plant>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Plant {
    /// Without its parameters. All overloads are planted.
    function: String,
    returns: u32,
    /// The `--generator` that reaches it.
    generator: String,
}

impl Plant {
    fn name(&self) -> &str {
        self.function.rsplit("::").next().unwrap_or_default()
    }
}

/// The content of [`names::BEGUN`].
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Begun {
    pub(crate) solver: String,
    #[serde(with = "duration::required")]
    pub(crate) budget: Duration,
    pub(crate) seed: u64,
    pub(crate) program: Option<PathBuf>,
    pub(crate) reference: Option<String>,
}

/// The plants of one copy of the solver.
#[derive(Clone, Debug)]
struct PlantSet {
    name: String,
    plants: Vec<Plant>,
}

/// A specification with `plants`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    title: String,
    plants: Vec<Plant>,
    scale: BTreeMap<String, Scale>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Scale {
    solver: String,
    #[serde(with = "duration::required")]
    budget: Duration,
    #[serde(default)]
    seed: u64,
    program: Option<PathBuf>,
    #[serde(default)]
    searches: Vec<String>,
    /// Runs of each search on each set of plants.
    repeats: Option<u32>,
    reference: Option<String>,
    /// The sets of plants to run; all if empty.
    #[serde(default)]
    arms: Vec<String>,
}

/// The keys of the plan that a specification with `plants` has at a scale.
pub(super) fn keys_at(document: Document<'_>, name: &str) -> Result<PlanFile, ExperimentError> {
    let Spec { title, plants, scale } = document.into_keys()?;
    let Scale { solver, budget, seed, program, searches, repeats, reference, arms } =
        scale_named(&scale, name)?.clone();
    let planted = Planted { solver, budget, program, reference, searches, plants };
    let (arm, scale, repeats) = (planted.arms(&arms)?, name.to_owned(), repeats.unwrap_or(1));
    Ok(PlanFile { title, scale, seed, repeats, arm, planted: Some(planted), ..PlanFile::default() })
}

/// What stands for a search in the names of arms and folders.
pub(crate) fn search_name(search: &str) -> String {
    search.replace(|c: char| !c.is_alphanumeric(), "-")
}

impl Planted {
    /// Each plant alone, then all plants of each generator together.
    fn sets(&self) -> Vec<PlantSet> {
        if self.reference.is_some() {
            return vec![PlantSet { name: "unplanted".to_owned(), plants: Vec::new() }];
        }
        let mut together = BTreeMap::<String, Vec<Plant>>::new();
        for plant in &self.plants {
            together.entry(format!("all-{}", plant.generator)).or_default().push(plant.clone());
        }
        let alone = self.plants.iter().map(|plant| (plant.name().to_owned(), vec![plant.clone()]));
        let all = alone.chain(together.into_iter().filter(|(_, plants)| plants.len() > 1));
        all.map(|(name, plants)| PlantSet { name, plants }).collect()
    }

    /// The arms for the sets of plants with these names, or for all sets.
    fn arms(&self, names: &[String]) -> Result<Vec<Arm>, ExperimentError> {
        let mut sets: Vec<String> = self.sets().into_iter().map(|set| set.name).collect();
        if let Some((_, name)) =
            sets.iter().enumerate().find(|(place, name)| sets[..*place].contains(name))
        {
            return Err(Refused(format!("two planted causes are called {name}: remove one")));
        }
        if self.reference.is_none() && !names.is_empty() {
            if let Some(name) = names.iter().find(|name| !sets.contains(name)) {
                return Err(Refused(format!(
                    "there is no arm {name}; choose among {}",
                    sets.join(", ")
                )));
            }
            sets.retain(|set| names.contains(set));
        }
        Ok(self.arms_of(&sets))
    }

    /// The arms for these sets of plants.
    pub(crate) fn arms_of(&self, sets: &[String]) -> Vec<Arm> {
        if self.searches.is_empty() {
            return sets.iter().cloned().map(Arm::named).collect();
        }
        let arm =
            |set: &String, search: &String| Arm::named(format!("{set}/{}", search_name(search)));
        sets.iter()
            .flat_map(|set| self.searches.iter().map(move |search| arm(set, search)))
            .collect()
    }

    /// The name of an arm's set of plants, and its search.
    fn parts<'a>(&'a self, arm: &'a Arm) -> (&'a str, Option<&'a str>) {
        let with_search = arm.name.rsplit_once('/').and_then(|(set, name)| {
            Some((
                set,
                Some(self.searches.iter().find(|search| search_name(search) == name)?.as_str()),
            ))
        });
        with_search.unwrap_or((&arm.name, None))
    }

    fn set_of(&self, arm: &Arm) -> Result<PlantSet, ExperimentError> {
        let (name, _) = self.parts(arm);
        let set = self.sets().into_iter().find(|set| set.name == name);
        set.ok_or_else(|| Refused(format!("the arm {name} has no planted cause")))
    }

    fn begun(&self, seed: u64) -> Begun {
        let Planted { solver, budget, program, reference, .. } = self.clone();
        Begun { solver, budget, seed, program, reference }
    }
}
