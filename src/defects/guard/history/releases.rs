//! The released versions of a solver between two of them.

use anyhow::{Context, bail, ensure};

use super::{Ends, History, Provide, Revision};
use crate::defects::guard::bisection::Order;
use crate::defects::guard::test::{Outcome, Test};
use crate::defects::oracle::prover::InstalledProver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::{Profiles, SolverSpec, Source};
use msf_solvers::solver::provision::releases;
use msf_support::failure::message;

pub(crate) struct Releases<'a> {
    solvers: Vec<SolverSpec>,
    revisions: Vec<Revision>,
    provide: Provide<'a>,
}

impl<'a> Releases<'a> {
    pub(crate) fn of(
        ends: Ends<'_>,
        profiles: &Profiles,
        provide: Provide<'a>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        let released = |text: &str| {
            let spec = SolverSpec::parse(text).ok().filter(|spec| !spec.is_path());
            let known = spec.and_then(|spec| Some((profiles.get(&spec).ok()?, spec)));
            known.with_context(|| {
                format!(
                    "{text} is not a released solver, such as z3@5.4.2; git revisions need \
                     --build and --target"
                )
            })
        };
        let (((_, first), good), ((profile, last), bad)) =
            (released(ends.good)?, released(ends.bad)?);
        ensure!(
            good.name == bad.name && first < last,
            "--good must be an older version of the solver of --bad"
        );
        ensure!(
            good.options.is_empty() || good.options == bad.options,
            "all versions get the same options: name them with --bad"
        );
        let Source::Pypi { package, .. } = &profile.source else {
            bail!("the releases of {} cannot be listed: name them to `matrix`", bad.name)
        };
        let between =
            releases(package, interrupt)?.into_iter().filter(|it| first < *it && *it < last);
        let versions = std::iter::once(first.clone()).chain(between).chain([last.clone()]);
        let solvers: Vec<_> =
            versions.map(|it| SolverSpec { version: Some(it), ..bad.clone() }).collect();
        // A mistyped end must not pass for a release that is skipped.
        for end in [solvers.first(), solvers.last()].into_iter().flatten() {
            provide(end)?;
        }
        let revisions = solvers.iter().map(|it| Revision::of_release(&it.to_string())).collect();
        Ok(Releases { solvers, revisions, provide })
    }
}

impl History for Releases<'_> {
    fn order(&self) -> Order {
        Order::OldestFirst
    }

    fn revisions(&self) -> &[Revision] {
        &self.revisions
    }

    fn test(
        &mut self,
        revision: usize,
        tests: &[&Test],
        interrupt: &Interrupt,
    ) -> anyhow::Result<Result<Vec<Outcome>, String>> {
        let solver = match (self.provide)(&self.solvers[revision]) {
            Err(error) if !interrupt.is_set() => return Ok(Err(message(&error))),
            solver => InstalledProver::new(solver?),
        };
        let outcomes = tests.iter().map(|test| Ok(test.run(&solver, interrupt)?.outcome));
        outcomes.collect::<anyhow::Result<_>>().map(Ok)
    }
}
