//! What of a specification goes together: names, and what only searches, hunts or measurements of
//! coverage have.

use super::Spec;
use crate::defects::hunt::choices::StrategyName;
use crate::experiments::arm::{check_name, is_default};
use crate::experiments::compute::{COVERAGE, Compute, HUNTS, SEARCHES};

/// What only searches have.
const FUZZING: &str =
    "`baseline`, `census`, `check-suspects`, `like-fuzz`, `measure-limit`, `triage` and `settings`";

impl Spec {
    /// Whether it is one experiment of one kind, with all that this kind needs and nothing of
    /// another one; if not, why not.
    pub(super) fn check(&self) -> Result<(), String> {
        if self.arm.is_empty() {
            return Err("it has no [[arm]]".into());
        }
        let arms = &self.arm;
        for (index, arm) in arms.iter().enumerate() {
            check_name(&arm.name, "an arm")?;
            if arms[..index].iter().any(|other| other.name == arm.name) {
                return Err(format!("two arms are called `{}`", arm.name));
            }
        }
        if self.scale.is_empty() {
            return Err("it has no [scale.NAME]".into());
        }
        if let Some((name, _)) = self.scale.iter().find(|(_, scale)| scale.repeats == 0) {
            return Err(format!("[scale.{name}] needs `repeats` of 1 or more"));
        }

        let these = match (&self.hunt, &self.coverage) {
            (Some(_), Some(_)) => {
                return Err("it has [hunt] and [coverage]: give only one of them".into());
            }
            (Some(_), None) => HUNTS,
            (None, Some(_)) => COVERAGE,
            (None, None) => SEARCHES,
        };
        if let Some(table) = self.compute.iter().find(|table| table.kind() != these) {
            let others = table.kind();
            return Err(format!(
                "the table `{table}` is for {others}, but this experiment runs {these}"
            ));
        }
        match these {
            HUNTS => self.check_hunts(),
            COVERAGE => self.check_coverage(),
            _ => self.check_searches(),
        }
    }

    /// Refuses what only coverage has.
    fn check_no_coverage(&self) -> Result<(), String> {
        let covering = self.scale.values().any(|scale| !is_default(&scale.coverage))
            || self.arm.iter().any(|arm| arm.strategy.is_some() || !arm.union.is_empty());
        if covering {
            return Err("`strategy` and `union` of an arm, and `coverage`, are for coverage: \
                        give [coverage]"
                .into());
        }
        if let Some(arm) = self.arm.iter().find(|arm| arm.part.is_some()) {
            let name = &arm.name;
            return Err(format!(
                "`part` of the arm `{name}` is for coverage: remove it, or give [coverage]"
            ));
        }
        Ok(())
    }

    fn check_coverage(&self) -> Result<(), String> {
        if self.fuzzes() {
            return Err(format!("{FUZZING} are for searches, and it has [coverage]"));
        }
        if self.hunts() {
            return Err("`defect` and `hunt` are for hunts, and it has [coverage]".into());
        }
        let all = self.scale.values().map(|scale| &scale.coverage).chain(&self.coverage);
        match all.flat_map(|settings| settings.seeds.iter().flatten()).find(|seed| !seed.exists()) {
            Some(seed) => Err(format!("there is no seed {}", seed.display())),
            None => Ok(()),
        }
    }

    /// Whether it has what only searches have.
    fn fuzzes(&self) -> bool {
        self.baseline.is_some()
            || self.census.is_some()
            || self.check_suspects
            || self.like_fuzz
            || !is_default(&self.settings)
            || !is_default(&self.triage)
            || self.scale.values().any(|scale| scale.measure_limit.is_some())
            || self.scale.values().any(|it| !is_default(&it.settings) || !is_default(&it.triage))
            || self.arm.iter().any(|arm| !is_default(&arm.settings) || !is_default(&arm.triage))
    }

    /// Whether it has what only hunts have, besides `[hunt]`.
    fn hunts(&self) -> bool {
        !self.defect.is_empty()
            || self.scale.values().any(|scale| !is_default(&scale.hunt))
            || self.arm.iter().any(|arm| !is_default(&arm.hunt) || arm.published.is_some())
    }

    fn check_searches(&self) -> Result<(), String> {
        self.check_no_coverage()?;
        match &self.baseline {
            None => return Err("searches need a `baseline`, one of the arms".into()),
            Some(name) if self.arm.iter().all(|arm| arm.name != *name) => {
                let arms: Vec<&str> = self.arm.iter().map(|arm| arm.name.as_str()).collect();
                let arms = arms.join(", ");
                return Err(format!("the baseline `{name}` is not one of its arms: {arms}"));
            }
            Some(_) => {}
        }
        if self.compute.contains(&Compute::Thirds) && !self.like_fuzz {
            return Err("the table `thirds` needs `like-fuzz = true`".into());
        }
        for (name, scale) in &self.scale {
            if scale.measure_limit.is_none_or(|limit| limit.is_zero()) {
                return Err(format!("[scale.{name}] needs a `measure-limit` above 0"));
            }
        }
        if self.hunts() {
            return Err("`defect` and `hunt` are for hunts: add [hunt] with the settings \
                        that all hunts share"
                .into());
        }
        Ok(())
    }

    fn check_hunts(&self) -> Result<(), String> {
        self.check_no_coverage()?;
        if self.fuzzes() {
            return Err(format!("{FUZZING} are for searches, and it has [hunt]"));
        }
        let all = self
            .scale
            .values()
            .map(|scale| &scale.hunt)
            .chain(self.arm.iter().map(|arm| &arm.hunt));
        let compares = all.chain(&self.hunt).any(|settings| settings.solvers.is_some());
        if self.defect.is_empty() && !compares {
            return Err("hunts need a [[defect]] to be found, or `solvers` to be compared on \
                        fresh formulas"
                .into());
        }
        if let Some(table) =
            self.compute.iter().find(|table| compares != (**table == Compute::Answers))
        {
            let these = if compares {
                "compare solvers on fresh formulas"
            } else {
                "are for a [[defect]] each"
            };
            return Err(format!(
                "the table `{table}` does not apply to these hunts, which {these}"
            ));
        }
        for (index, defect) in self.defect.iter().enumerate() {
            check_name(&defect.name, "a defect")?;
            if self.defect[..index].iter().any(|other| other.name == defect.name) {
                return Err(format!("two defects are called `{}`", defect.name));
            }
            let is_fresh =
                self.hunt.as_ref().is_some_and(|hunt| hunt.strategy == Some(StrategyName::Fuzzsmt));
            if defect.seeds.is_empty() && !is_fresh {
                return Err(format!("the defect `{}` has no `seeds`", defect.name));
            }
            if let Some(seed) = defect.seeds.iter().find(|seed| !seed.exists()) {
                return Err(format!("the defect `{}` has no seed {}", defect.name, seed.display()));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::plan_beside_a_seed as plan;
    use super::super::tests::{SPEC, read};

    #[test]
    fn what_is_wrong_is_named() {
        super::super::assert_complaints(
            SPEC,
            &[
                ("baseline = 'a'", "baseline = 'c'", "`c` is not one of its arms"),
                ("name = 'b'", "name = 'a'", "two arms are called `a`"),
                ("name = 'b'", "name = '../b'", "`../b` is not a valid name for an arm"),
                ("repeats = 2", "repeat = 2", "line 7, column 1"),
                ("baseline = 'a'\n", "", "searches need a `baseline`"),
                ("measure-limit = '2s'\n", "", "a `measure-limit` above 0"),
                ("'results'", "'sizes'", "the table `sizes` is for hunts"),
                ("'b'", "'b'\ntriage = { budget = '1s' }", "only the scale can enable"),
                ("repeats = 2", "repeats = 2\ntriage = { total = '10s' }", "must be above"),
                ("name = 'b'", "name = 'b'\nhunt = { depth = 4 }", "are for hunts"),
                ("name = 'b'", "name = 'b'\npart = 1", "`part` of the arm `b` is for coverage"),
                ("solver-budget = '10s', ", "", "would never end"),
            ],
        );

        let spec = read(SPEC).unwrap();
        assert!(spec.keys_at("large").unwrap_err().to_string().contains("it has small"));
        let mut none = plan(SPEC).unwrap();
        none.repeats = 0;
        assert!(none.check().unwrap_err().to_string().contains("1 repeat or more"));
        let mut last = plan(SPEC).unwrap();
        last.seed = u64::MAX;
        assert!(last.check().unwrap_err().to_string().contains("a smaller seed"));
    }
}
