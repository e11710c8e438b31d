//! How the settings of runs differ.

use std::collections::{BTreeMap, BTreeSet};

use crate::defects::reports::names::short_name;
use crate::experiments::grid::{flatten, in_words};
use crate::fuzzing::config::{RunConfig, RunOptions};

/// Keys whose default follows from another key, which then says enough.
const FOLLOWERS: [(&str, &str); 7] = [
    ("confirm.limit", "limit"),
    ("observe-limit", "limit"),
    ("observe.soft-limit", "limit"),
    ("observe.soft-limit", "target"),
    ("instrumented", "target"),
    (BUILD_LINES, "target"),
    (BUILD_LINES, "instrumented"),
];

const BUILD_LINES: &str = "lines of the build";

type Settings = BTreeMap<String, String>;

/// All that must be equal in runs that are repeats of each other.
#[derive(Clone, Copy)]
pub(super) struct Conditions<'a> {
    pub(super) config: &'a RunConfig,
    pub(super) jobs: Option<usize>,
    pub(super) build_lines: Option<usize>,
}

impl<'a> From<&'a RunConfig> for Conditions<'a> {
    fn from(config: &'a RunConfig) -> Self {
        Conditions { config, jobs: None, build_lines: None }
    }
}

/// For each run, its values of the settings in which any two differ, such as `mutation 0.75`.
pub(super) fn name_differences(runs: &[Conditions<'_>]) -> Vec<String> {
    let all: Vec<Settings> = runs.iter().copied().map(list_settings).collect();
    let follows = |key: &str, leader: &str| {
        let mut seen = BTreeMap::new();
        all.iter().all(|it| *seen.entry(it.get(leader)).or_insert(it.get(key)) == it.get(key))
    };

    let mut keys: BTreeSet<&str> =
        all.iter().flat_map(Settings::keys).map(String::as_str).collect();
    keys.retain(|&key| all.iter().any(|it| it.get(key) != all[0].get(key)));
    keys.retain(|&key| !FOLLOWERS.iter().any(|&(it, leader)| it == key && follows(key, leader)));

    let name = |settings: &Settings, key: &str| match settings.get(key) {
        None => format!("no {key}"),
        Some(value) if key == "generator" => value.clone(),
        Some(value) if ["target", "reference", "instrumented"].contains(&key) => {
            let solvers: Vec<&str> = all.iter().filter_map(|it| Some(&**it.get(key)?)).collect();
            format!("{key} {}", short_name(value, &solvers))
        }
        Some(value) => format!("{key} {value}"),
    };
    let name_all = |it| keys.iter().map(|key| name(it, key)).collect::<Vec<_>>().join("; ");
    all.iter().map(name_all).collect()
}

/// The keys of `config.toml`, without the seed and without what a run has found out itself.
fn list_settings(Conditions { config, jobs, build_lines }: Conditions<'_>) -> Settings {
    let chosen = RunOptions {
        seed: None,
        known: None,
        resolved: None,
        screening: None,
        screens: Some(config.screens),
        timings: Some(config.timings),
        generator: Some(config.generator.clone()),
        ..RunOptions::from(config)
    };
    let table = toml::Table::try_from(chosen).unwrap_or_default();
    let settings = flatten(&table).into_iter().map(|(key, value)| (key, in_words(value)));

    // Further jobs get more out of a budget of elapsed time, but not out of any other bound.
    let jobs = config.stop.budget.and(jobs).map(|it| ("jobs".to_owned(), it.to_string()));
    let build_lines = build_lines.map(|it| (BUILD_LINES.to_owned(), it.to_string()));
    settings.chain(jobs).chain(build_lines).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_settings_that_differ_are_named() {
        let name = |texts: [&str; 2]| {
            let configs = texts.map(|it| RunConfig::resolve(toml::from_str(it).unwrap()).unwrap());
            let with_jobs = |config, jobs| Conditions { config, jobs, build_lines: None };
            name_differences(&[with_jobs(&configs[0], Some(1)), with_jobs(&configs[1], Some(8))])
        };

        assert_eq!(name(["seed = 1", "seed = 2"]), ["", ""]);
        assert_eq!(name(["budget = '1h'"; 2]), ["jobs 1", "jobs 8"]);
        assert_eq!(name(["", "generator = 'qf-bv'"]), ["strings", "qf-bv"]);
        assert_eq!(name(["", "limit = '1s'"]), ["limit 5s", "limit 1s"]);
        assert_eq!(
            name(["mutation = 0.75", "generations = 3"]),
            ["no generations; mutation 0.75", "generations 3; mutation 0.25"]
        );
    }

    #[test]
    fn runs_on_two_builds_of_one_instrumented_solver_are_no_repeats() {
        let config = RunConfig::resolve(RunOptions::default()).unwrap();
        let on = |lines| Conditions { build_lines: Some(lines), ..Conditions::from(&config) };

        assert_eq!(name_differences(&[on(7), on(7)]), ["", ""]);
        assert_eq!(
            name_differences(&[on(7), on(8)]),
            ["lines of the build 7", "lines of the build 8"]
        );
    }
}
