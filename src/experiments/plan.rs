//! An experiment at one scale, with everything that decides its runs: what an experiment's folder
//! keeps.

use std::any::Any;
use std::sync::Arc;

use anyhow::bail;
use serde::{Deserialize, Serialize};

use super::kind::ExperimentKind;
use super::plan_file::PlanFile;
use super::{Arm, Compute, Defect, ExperimentError};

/// One run: an arm, of hunts a defect, and which repeat of it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Task<'a> {
    /// Its place among all tasks, from 0: repeat by repeat.
    pub(crate) index: usize,
    pub(crate) arm: &'a Arm,
    /// What a hunt hunts for.
    pub(crate) defect: Option<&'a Defect>,
    /// The repeat, from 1.
    pub(crate) repeat: u32,
}

impl std::fmt::Display for Task<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/", self.arm.name)?;
        if let Some(defect) = self.defect {
            write!(f, "{}/", defect.name)?;
        }
        write!(f, "{:03}", self.repeat)
    }
}

/// The experiment. Its TOML is `experiment.toml` in the experiment's folder.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(try_from = "PlanFile", into = "PlanFile")]
pub(crate) struct Plan {
    /// One line that says what is compared.
    pub(crate) title: String,
    /// Which tables and figures of which paper it reproduces.
    pub(crate) reproduces: String,
    /// Which tables to make.
    pub(crate) compute: Vec<Compute>,
    pub(crate) scale: String,
    /// The master seed of the first repeat.
    pub(crate) seed: u64,
    /// Runs of each arm; of hunts, for each defect.
    pub(crate) repeats: u32,
    /// What is compared.
    pub(crate) arms: Vec<Arm>,
    /// What the runs are.
    pub(crate) kind: Arc<dyn ExperimentKind>,
}

impl PartialEq for Plan {
    fn eq(&self, other: &Plan) -> bool {
        PlanFile::from(self.clone()) == PlanFile::from(other.clone())
    }
}

#[cfg(test)]
impl Plan {
    /// Searches with the one arm `a`.
    pub(super) fn of_one_arm(repeats: u32) -> Plan {
        let plan = "title = 'T'\nreproduces = ''\nbaseline = 'a'\ncompute = []\nscale = 's'\n\
                    seed = 1\nrepeats = 1\nmeasure-limit = '1s'\narm = [{ name = 'a' }]\n\
                    [settings]\ngenerations = 1\n";
        Plan { repeats, ..toml::from_str(plan).expect("a plan") }
    }
}

impl Plan {
    /// All arms have their first repeat before any has its second, so that an experiment that is
    /// stopped early still compares them.
    pub(crate) fn tasks(&self) -> impl Iterator<Item = Task<'_>> {
        let defects = self.kind.defects();
        let defects = defects.iter().map(Some).chain(defects.is_empty().then_some(None));
        // A union has no runs of its own.
        let arms = self.arms.iter().filter(|arm| arm.union.is_empty());

        let rounds =
            (1..=self.repeats).flat_map(move |repeat| defects.clone().map(move |it| (it, repeat)));
        let order =
            rounds.flat_map(move |(it, repeat)| arms.clone().map(move |arm| (arm, it, repeat)));
        order.enumerate().map(|(index, (arm, defect, repeat))| Task { index, arm, defect, repeat })
    }

    pub(crate) fn task(&self, index: usize) -> Result<Task<'_>, ExperimentError> {
        let count = self.tasks().count();
        self.tasks().nth(index).ok_or(ExperimentError::NoTask { index, count })
    }

    /// The task that is called so, `ARM/NNN` or `ARM/DEFECT/NNN`: its index may change when an arm
    /// is added, its name never.
    pub(crate) fn named(&self, name: &str) -> Result<Task<'_>, ExperimentError> {
        let found = self.tasks().find(|task| task.to_string() == name);
        found.ok_or_else(|| ExperimentError::NoSuchRun { name: name.to_owned() })
    }

    /// What decides all that is random in a repeat, the same for all arms.
    pub(crate) fn seed_of(&self, repeat: u32) -> u64 {
        self.seed.wrapping_add(u64::from(repeat)).wrapping_sub(1)
    }

    /// Checks that there are runs, that each has a seed, and that every arm has settings that are
    /// in range and end a run.
    pub(crate) fn check(&self) -> Result<(), ExperimentError> {
        if self.repeats == 0 {
            return Err(ExperimentError::NoRepeats);
        }
        if self.seed.checked_add(u64::from(self.repeats)).is_none() {
            return Err(ExperimentError::Seed { seed: self.seed, repeats: self.repeats });
        }
        self.kind.check_plan(self)
    }

    /// Whether runs of `earlier` are runs of this plan. `Err` names what has changed.
    pub(crate) fn check_continues(&self, earlier: &Plan) -> Result<(), String> {
        self.kind.continues(self, earlier)
    }

    /// Its kind, if that is a `K`. `Err` is for [`ExperimentKind::continues`].
    pub(super) fn kind_as<K: ExperimentKind>(&self) -> Result<&K, String> {
        let kind: &dyn Any = &*self.kind;
        kind.downcast_ref()
            .ok_or_else(|| format!("the kind of its runs: they were {}", self.kind.name()))
    }

    /// The kind of `earlier`, which must be a `K` at the scale of this plan.
    pub(super) fn at_same_scale<'a, K: ExperimentKind>(
        &self,
        earlier: &'a Plan,
    ) -> Result<&'a K, String> {
        if self.scale == earlier.scale {
            earlier.kind_as()
        } else {
            Err(format!("the scale: it was {}", earlier.scale))
        }
    }

    /// Checks that it has all repeats and arms of `earlier`. `same` compares an arm of this plan
    /// with its earlier form.
    pub(super) fn check_extends(
        &self,
        earlier: &Plan,
        same: impl Fn(&Arm, &Arm) -> bool,
    ) -> Result<(), String> {
        for arm in &earlier.arms {
            let now = self.arms.iter().find(|now| now.name == arm.name);
            let now = now.ok_or_else(|| format!("arm {} is gone", arm.name))?;
            if !same(now, arm) {
                return Err(format!("the settings of arm {}", arm.name));
            }
        }
        if self.repeats < earlier.repeats {
            return Err(format!("there were {} repeats", earlier.repeats));
        }
        Ok(())
    }

    /// The arms of these names, and those that their tables need.
    pub(super) fn arms_named(&self, names: &[String]) -> anyhow::Result<Vec<Arm>> {
        let mut kept = names.to_vec();
        for name in names {
            let Some(arm) = self.arms.iter().find(|arm| arm.name == *name) else {
                let all: Vec<&str> = self.arms.iter().map(|arm| arm.name.as_str()).collect();
                bail!("the experiment has no arm `{name}`; choose from: {}", all.join(", "));
            };
            kept.extend_from_slice(&arm.union);
        }
        kept.extend(self.kind.baseline().map(str::to_owned));
        Ok(self.arms.iter().filter(|arm| kept.contains(&arm.name)).cloned().collect())
    }
}
