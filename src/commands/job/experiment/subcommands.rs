//! The subcommands that the runs of an experiment are made of.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::commands::console::Console;
use crate::commands::job::fuzz::{self, Asked};
use crate::commands::job::hunt::{self, HuntRequest, SeedFiles};
use crate::commands::job::input::{load_theories, read_script};
use crate::commands::job::recorded::{check_same, recorded};
use crate::commands::job::solvers::provided;
use crate::commands::job::triage::{Extent, Given, TriageRequest, causes_of_run, triaged};
use crate::defects::hunt::parameters::{FormulaParameters, MutantParameters, StormParameters};
use crate::defects::reports::List;
use crate::defects::store::CountedCause;
use crate::defects::store::import::Scope;
use crate::experiments::task::{HuntOrder, Jobs, Suspects};
use crate::fuzzing::config::RunOptions;
use crate::fuzzing::run::Extensions;
use msf_smt::smtlib::script::Script;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, known_profiles};
use msf_support::storage::RunDirectory;

pub(crate) struct Subcommands<'a> {
    pub(crate) profiles: Option<&'a Path>,
    pub(crate) interrupt: &'a Interrupt,
}

impl Jobs for Subcommands<'_> {
    fn profiles(&self) -> Option<&Path> {
        self.profiles
    }

    fn solver(&self, spec: &SolverSpec) -> anyhow::Result<Solver> {
        provided(spec, &known_profiles(self.profiles, &Cache::locate()?)?, self.interrupt)
    }

    fn solvers_of(&self, root: &Path) -> anyhow::Result<[Solver; 2]> {
        let cache = Cache::locate()?;
        let known = known_profiles(self.profiles, &cache)?;
        let (config, environment) = recorded(root)?;
        load_theories(&config.theories)?;
        let solver = |name: &str, role: &str| {
            let solver = find(&SolverSpec::parse(name)?, &known, &cache)?;
            check_same(&environment, role, &solver)?;
            anyhow::Ok(solver)
        };
        Ok([solver(&config.target, "target")?, solver(&config.reference, "reference")?])
    }

    fn script(&self, file: &Path) -> anyhow::Result<Script> {
        Ok(read_script(file)?.0)
    }

    fn seeds(&self, paths: &[PathBuf]) -> anyhow::Result<Vec<(String, Script)>> {
        Ok(SeedFiles::list(Path::new(""), paths)?.all())
    }

    fn fuzz(
        &self,
        root: &Path,
        settings: RunOptions,
        suspects: Suspects,
        threads: NonZeroUsize,
    ) -> anyhow::Result<()> {
        let asked = Asked {
            options: settings,
            extensions: Extensions::default(),
            profiles: self.profiles,
            known: &[],
            scope: Scope::Unrefuted,
            jobs: threads,
            triages: false,
            hunts: suspects == Suspects::Checked,
        };
        let console = Console::new(threads.get());
        let report = if RunDirectory::is_begun(root) {
            fuzz::resume(&asked, root, self.interrupt, &console)
        } else {
            fuzz::begin(&asked, root, self.interrupt, &console)
        };
        console.close();
        report.map(drop)
    }

    fn triage(
        &self,
        root: &Path,
        budget: Duration,
        confirm_limit: Option<Duration>,
    ) -> anyhow::Result<List> {
        let (config, _) = recorded(root)?;
        let request = TriageRequest {
            confirm_limit,
            budget: Some(budget),
            no_explain: true,
            extent: Extent::Counts,
            ..TriageRequest::of_run(root, &config, self.profiles)?
        };
        Ok(triaged(&request, None, self.interrupt, &Given::default())?.0)
    }

    fn causes(&self, root: &Path) -> anyhow::Result<Vec<CountedCause>> {
        causes_of_run(root, self.profiles, self.interrupt)
    }

    fn hunt(&self, order: &HuntOrder<'_>) -> anyhow::Result<()> {
        let &HuntOrder { ref folder, resumes, config, defect, seed } = order;
        let request = HuntRequest {
            seeds: defect.map_or_default(|defect| defect.seeds.clone()),
            strategy: config.strategy,
            solvers: defect.map_or(config.solvers.clone(), |defect| defect.asked(config.strategy)),
            options: None,
            check_sat_using: config.check_sat_using,
            out: Some(folder.clone()),
            resume: resumes.then(|| folder.clone()),
            scripts: Some(config.scripts),
            budget: None,
            time: None,
            until: defect.filter(|defect| defect.fixed.is_none()).map(|defect| defect.kind),
            limit: Some(config.limit),
            shuffle: false,
            models_from: None,
            storm: StormParameters {
                depth: config.bounds.depth,
                assertions: config.bounds.assertions,
                incremental: config.incremental,
            },
            mutants: MutantParameters { chain: config.chain, ..MutantParameters::default() },
            fuzzsmt: FormulaParameters {
                generator: config.preset.name.to_owned(),
                parameters: config.formulas,
                ..FormulaParameters::default()
            },
            minimise: config.minimise,
            seed,
            // One core: so many tasks as there are cores run side by side.
            jobs: NonZeroUsize::MIN,
            profiles: self.profiles.map(Path::to_owned),
            lists: None,
        };
        hunt::run(&request, self.interrupt).map(drop)
    }
}
