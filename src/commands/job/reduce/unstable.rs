//! `--keep unstable`: the target answers some forms of the script, and not others.

use anyhow::bail;

use super::{Reduced, Workshop};
use crate::defects::oracle::prover::{InstalledProver, Prover};
use crate::defects::reduce::property::Unstable;
use msf_support::offer::Offer;

impl Workshop<'_> {
    pub(super) fn keep_unstable(&self, target: &InstalledProver) -> anyhow::Result<Reduced> {
        let property = Unstable::new(target, self.args.limit(), self.meter);
        let dialect = self.args.dialect.unwrap_or(target.dialect());
        let Some(reduction) = self.reduce(&property, dialect)? else {
            let args = self.args;
            let matrix = Offer::of_runs("matrix", args.limit(), args.profiles.as_deref())
                .on([&args.file])
                .with("--perturb", [4])
                .with("--solver", [&args.target]);
            bail!(
                "{} is not unstable enough: {} must answer two of its forms within half of \
                 --limit, and give no answer on two. `{matrix}` shows these forms{}",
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
