//! The MulStringFuzz paper's experiments as the releases had them: with all operators, without a
//! census, and with fewer arms.

use std::path::Path;

use crate::experiments::plan_file::PlanFile;
use crate::experiments::{ExperimentError, Plan, Spec, built_in};

/// The specification in `path` as it was released, if it is a built-in one that has changed since.
fn released_spec(path: &Path) -> Result<Option<Spec>, ExperimentError> {
    let new_arms: &[&str] = match built_in::with_text_of(path) {
        Some("table1") => &["niches", "niches-learn"],
        Some("overnight") => &["random"],
        Some("figure5" | "figure6") => &[],
        _ => return Ok(None),
    };
    let mut spec = Spec::read(path)?;
    (spec.census, spec.settings.generator) = (None, None);
    spec.arm.retain(|arm| !new_arms.contains(&arm.name.as_str()));
    Ok(Some(spec))
}

/// The released plan of the specification in `path`, if `stored` is a plan without the paper's
/// operators.
pub(crate) fn released_plan(
    path: &Path,
    scale: &str,
    stored: Plan,
) -> Result<Option<Plan>, ExperimentError> {
    let spec = released_spec(path)?.filter(|_| PlanFile::from(stored).settings.generator.is_none());
    spec.map(|spec| spec.keys_at(scale).map(PlanFile::plan)).transpose()
}
