//! Folders of planted causes in formats up to 4, which have no plan. Its arms are inferred, for
//! `status` and `tables`. To resume, the user names the specification, as those releases required.

use std::fs;
use std::path::Path;

use crate::experiments::plan_file::PlanFile;
use crate::experiments::planted::{Begun, Planted, names, search_name};
use crate::experiments::{self, ExperimentError, ExperimentFolder, scored};
use msf_support::order::Order;
use msf_support::storage::{read_json, version};

pub(crate) fn is_planted_without_plan(root: &Path) -> bool {
    root.join(names::BEGUN).is_file() && !root.join(experiments::names::PLAN).exists()
}

/// The folder, with a plan that lacks the plants.
pub(super) fn read(root: &Path) -> Result<ExperimentFolder, ExperimentError> {
    version::check(root)?;
    let begun = read_json(&root.join(names::BEGUN))?
        .ok_or(ExperimentError::NotAnExperiment { path: root.to_owned() })?;
    let Begun { solver, budget, seed, program, reference } = begun;
    // Only the summaries have the title, the order of the arms, and the searches with their
    // options.
    let page = [names::SCORES, names::SEARCHES]
        .map(|name| fs::read_to_string(root.join(name)).unwrap_or_default())
        .concat();
    let column =
        |place| page.lines().filter_map(move |row| row.split(" | ").nth(place)?.split('`').nth(1));

    let (mut sets, mut searches, mut repeats) = (Vec::new(), Vec::new(), 1);
    for set in folders(root) {
        let below = folders(&root.join(&set));
        let runs: Vec<(&str, u32)> =
            below.iter().filter_map(|name| search_and_repeat(name)).collect();
        if !runs.is_empty()
            || root.join(&set).join(names::COPY).is_file()
            || below.iter().any(|it| it == scored::RUN)
        {
            sets.push(set);
        }
        for (name, repeat) in runs {
            let search =
                column(1).find(|search| search_name(search) == name).unwrap_or(name).to_owned();
            if !searches.contains(&search) {
                searches.push(search);
            }
            repeats = repeats.max(repeat);
        }
    }
    for (place, list) in [&mut sets, &mut searches].into_iter().enumerate() {
        list.order_by_key(|name| {
            column(place).position(|listed| listed == name).unwrap_or(usize::MAX)
        });
    }

    let heading = page.lines().find_map(|line| line.strip_prefix("### "));
    let title = heading.unwrap_or("Planted causes").to_owned();
    let planted = Planted { solver, budget, program, reference, searches, plants: Vec::new() };
    let (arm, scale) = (planted.arms_of(&sets), "unknown".to_owned());
    let keys = PlanFile {
        title,
        scale,
        seed,
        repeats,
        arm,
        planted: Some(planted),
        ..PlanFile::default()
    };
    Ok(ExperimentFolder::with_plan(root, keys.plan()))
}

/// Of a folder `SEARCH-NNN`.
fn search_and_repeat(name: &str) -> Option<(&str, u32)> {
    let (search, repeat) = name.rsplit_once('-')?;
    Some((search, repeat.parse().ok()?))
}

/// The names of the folders in a folder, sorted.
fn folders(folder: &Path) -> Vec<String> {
    let entries =
        fs::read_dir(folder).into_iter().flatten().flatten().filter(|entry| entry.path().is_dir());
    let mut found: Vec<String> =
        entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    found.sort();
    found
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::experiments::tables::Tables;
    use crate::experiments::{Overview, Phase};

    #[test]
    fn searches_keep_their_order_and_options_and_an_unfinished_run_waits() {
        let scratch = tempfile::tempdir().unwrap();
        let root = scratch.path();
        let page = "| arm | search | runs with a cause |\n| --- | --- | ---: |\n\
                    | `a` | `work` | 1 of 1 |\n| `a` | `paper --ladder` | 0 of 1 |\n";
        for (name, text) in [
            (
                names::BEGUN,
                r#"{"solver": "z3@5.4.2", "budget": "30s", "seed": 0, "program": null, "reference": null}"#,
            ),
            (names::SEARCHES, page),
            ("a/work-001/found.json", "[3.0]"),
            ("a/paper---ladder-001/found.json", "[]"),
            ("a/work-002/run/config.toml", ""),
        ] {
            fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
            fs::write(root.join(name), text).unwrap();
        }
        assert!(is_planted_without_plan(root));
        let folder = read(root).unwrap();
        let overview = Overview::read(&folder).unwrap();
        assert_eq!((overview.count(Phase::Finished), overview.count(Phase::Waiting)), (2, 2));
        let tables = Tables::of(&folder).unwrap();
        assert_eq!(
            tables.all[0].records[1][..7],
            ["a", "paper --ladder", "1", "0", "0", "30", "10"]
        );
        tables.write(&folder).unwrap();
        assert_eq!(fs::read_to_string(root.join(names::SEARCHES)).unwrap(), page);
        assert_eq!(read(root).unwrap().plan, folder.plan, "tables/ is no arm");
    }
}
