//! The known solvers, with version, health and what each rejects.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};

use serde::Serialize;

use msf_solvers::solver::process::{Interrupt, describe_missing_confinement};
use msf_solvers::solver::profile::{Profiles, SolverSpec};
use msf_solvers::solver::provision::{
    Cache, ProvisionError, find, installed_releases, known_profiles, probe,
};
use msf_support::failure::SolverUnusable;

/// One solver in the list.
#[derive(Debug, Serialize)]
struct Row {
    name: String,
    version: String,
    /// `ok`, `not installed`, or what is wrong.
    health: String,
    path: Option<PathBuf>,
    dialect: String,
    instrumented: bool,
    /// Whether both its writes and its network are restricted.
    confined: bool,
    summary: String,
    rejects: BTreeMap<String, Vec<String>>,
    /// All its versions that are set up, the newest first.
    installed: Vec<String>,
}

/// The solvers that are asked about, or all that are known.
#[derive(Debug)]
pub(crate) struct SolverList {
    rows: Vec<Row>,
    /// Whether they were asked for by name.
    is_named: bool,
}

impl SolverList {
    /// Each installed one of these, or, without any, of all that are known, solves a small script,
    /// to show that it works.
    pub(crate) fn of(
        wanted: &[SolverSpec],
        profiles: Option<&Path>,
        interrupt: &Interrupt,
    ) -> anyhow::Result<Self> {
        let cache = Cache::locate()?;
        let profiles = known_profiles(profiles, &cache)?;
        let specs = if wanted.is_empty() {
            let usual = profiles.iter().map(|profile| profile.name.parse());
            usual.collect::<Result<Vec<SolverSpec>, _>>()?
        } else {
            wanted.to_vec()
        };
        let mut rows = Vec::new();
        for spec in specs {
            rows.push(row(&spec, &profiles, &cache, interrupt)?);
            if interrupt.is_set() {
                return Err(ProvisionError::InterruptedProbe.into());
            }
        }
        Ok(SolverList { rows, is_named: !wanted.is_empty() })
    }

    /// Prints the list.
    pub(crate) fn print(&self, json: bool, output: &mut dyn Write) -> anyhow::Result<()> {
        if json {
            return crate::commands::job::write_json(output, &self.rows);
        }

        writeln!(
            output,
            "{:<12} {:<10} {:<14} {:<11} summary",
            "name", "version", "health", "dialect"
        )?;
        for row in &self.rows {
            let Row { name, version, health, path, dialect, summary, rejects, installed, .. } = row;
            writeln!(output, "{name:<12} {version:<10} {health:<14} {dialect:<11} {summary}")?;
            if let Some(path) = path {
                writeln!(output, "  {}", path.display())?;
            }
            if !row.confined && describe_missing_confinement().is_none() {
                writeln!(output, "  not confined: its profile allows the network, or all writes")?;
            }
            if installed.iter().any(|it| it != version) && !self.is_named {
                writeln!(output, "  installed: {}", installed.join(" "))?;
            }
            for (family, operators) in rejects {
                writeln!(output, "  rejects {family}: {}", operators.join(" "))?;
            }
        }

        let confinement = describe_missing_confinement().unwrap_or(CONFINED);
        Ok(writeln!(output, "\n{confinement}")?)
    }

    /// Checks that all that were asked for by name can be used.
    pub(crate) fn check(&self) -> anyhow::Result<()> {
        // Of those that nobody asked for by name, it is no surprise that some are not there.
        let unusable = self.rows.iter().find(|row| self.is_named && row.health != OK);
        unusable.map_or(Ok(()), |row| Err(SolverUnusable(row.why_unusable()).into()))
    }
}

const CONFINED: &str = "solvers write only to their scratch folders and have no network, unless a \
                        profile allows more";
/// The health of a solver that works.
const OK: &str = "ok";
/// The health of a solver that has not been set up.
const NOT_INSTALLED: &str = "not installed";

impl Row {
    /// Why the solver cannot be used, and what to do.
    fn why_unusable(&self) -> String {
        let Row { name, version, health, .. } = self;
        match health.as_str() {
            NOT_INSTALLED => {
                format!(
                    "{name}@{version} is not installed; run: mulstringfuzz setup \
                     \"{name}@{version}\""
                )
            }
            health => format!("{name}@{version} cannot be used: {health}"),
        }
    }
}

fn row(
    spec: &SolverSpec,
    profiles: &Profiles,
    cache: &Cache,
    interrupt: &Interrupt,
) -> anyhow::Result<Row> {
    let found = find(spec, profiles, cache);
    let path = found.as_ref().ok().map(|solver| solver.executable.clone());
    let health = match &found {
        Ok(solver) => {
            probe(solver, interrupt).map_or_else(|error| error.to_string(), |()| OK.to_owned())
        }
        Err(ProvisionError::NotInstalled { .. }) => NOT_INSTALLED.to_owned(),
        Err(error) => error.to_string(),
    };

    let (name, profile, version) = if spec.is_path() {
        let solver = found?;
        (solver.spec.name, solver.profile, solver.version)
    } else {
        let (profile, version) = profiles.get(spec)?;
        (profile.name.clone(), profile, found.map_or(version, |solver| solver.version))
    };
    let installed = installed_releases(&name, profiles, cache).into_iter();
    Ok(Row {
        installed: installed.map(|it| it.version.to_string()).collect(),
        name,
        version: version.to_string(),
        health,
        path,
        dialect: profile.dialect.to_string(),
        instrumented: profile.instrumented.is_some() && !spec.is_path(),
        confined: describe_missing_confinement().is_none()
            && !profile.network
            && profile.writable.iter().all(|it| it != Path::new("/")),
        summary: profile.summary,
        rejects: profile.rejects,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_solver_that_is_not_installed_is_a_row() {
        let folder = tempfile::tempdir().expect("folder");
        let spec = SolverSpec::parse("cvc4@1.8").expect("spec");
        let row = row(&spec, &Profiles::built_in(), &Cache::at(folder.path()), &Interrupt::new())
            .expect("row");
        assert_eq!((row.health.as_str(), row.dialect.as_str()), ("not installed", "smtlib-2.6"));
        assert_eq!(
            row.why_unusable(),
            "cvc4@1.8 is not installed; run: mulstringfuzz setup \"cvc4@1.8\""
        );
        let mut table = Vec::new();
        SolverList { rows: vec![row], is_named: false }.print(false, &mut table).expect("print");
        let table = String::from_utf8_lossy(&table).into_owned();
        assert!(
            table.contains("not installed") && table.contains("rejects strings: str.to_lower"),
            "{table}"
        );
    }

    #[test]
    fn an_unknown_solver_is_an_error() {
        let spec = SolverSpec::parse("nosuch").expect("spec");
        assert!(
            row(&spec, &Profiles::built_in(), &Cache::at("/nonexistent"), &Interrupt::new())
                .is_err()
        );
    }
}
