//! `--keep unstable`: the target answers some forms of the script, and not others.

use anyhow::bail;

use super::{Reduced, Workshop};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::Unstable;

impl Workshop<'_> {
    pub(super) fn keep_unstable(&self, target: &InstalledProver) -> anyhow::Result<Reduced> {
        let property = Unstable::new(target, self.args.limit(), self.meter);
        let dialect = self.args.dialect.unwrap_or(target.dialect());
        let Some(reduction) = self.reduce(&property, dialect)? else {
            bail!(
                "{} is not unstable enough: {} must answer two of its forms within half of \
                 --limit, and give no answer on two. `mulstringfuzz matrix --perturb 4` shows \
                 these forms{}",
                self.args.file.display(),
                target.name(),
                self.fault()
            )
        };
        self.finish(
            &reduction,
            dialect,
            self.summary(format!("{} unstable", target.name()), &reduction),
        )
    }
}
