//! The MulStringFuzz paper's experiments as the releases ran them: with all operators, without a census, and with fewer arms.

use std::path::Path;

use crate::experiments::plan_file::PlanFile;
use crate::experiments::{Arm, Plan, built_in};

/// The arms that no release had, by experiment.
const NEW_ARMS: [(&str, &str); 2] = [("table1", "niches"), ("overnight", "random")];

/// The plan that continues a release's folder with the plan `stored`, if `spec` is that experiment's file, which now gives `today`.
pub(crate) fn as_released(spec: &Path, today: &Plan, stored: &Plan) -> Option<Plan> {
    let name = built_in::with_text_of(spec)?;
    let (today, stored) = (PlanFile::from(today.clone()), PlanFile::from(stored.clone()));
    let is_same = today.reproduces == stored.reproduces && today.scale == stored.scale;
    if !is_same || today.settings.generator.is_none() || stored.settings.generator.is_some() {
        return None;
    }
    let released = today.arm.into_iter().filter(|arm| !NEW_ARMS.contains(&(name, &arm.name)));
    let as_stored = |arm: Arm| stored.arm.iter().find(|it| it.name == arm.name).cloned().unwrap_or(arm);
    let arm = released.map(as_stored).collect();
    Some(PlanFile { arm, repeats: today.repeats, ..stored }.plan())
}
