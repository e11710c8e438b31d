//! The file of `--lists`: read, and told as it would be without one.

use std::path::Path;

use anyhow::Context;

use crate::defects::hunt::lists::Lists;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::provision::{Cache, known_profiles};

/// What stands above the lists that are printed.
const HEAD: &str = "\
# Text lists for `hunt --lists FILE`. They add to the built-in crash detection and cannot turn it \
                    off.
#
# crash       an output line that contains one of these is a crash message; a signal always counts \
                    as a crash
# ignore      an output that contains one of these is ignored: that solver's result for the \
                    script is discarded
# duplicates  a finding whose reason or evidence contains one of these is known: it is counted, \
                    but not reported
#
# Lists above the first [solver.NAME] apply to all solvers.
";

/// The lists in a file; empty ones without.
pub(super) fn read(file: Option<&Path>) -> anyhow::Result<Lists> {
    let Some(file) = file else { return Ok(Lists::default()) };
    let name = file.display().to_string();
    let text = msf_smt::text::read_settings(file).with_context(|| format!("cannot read {name}"))?;
    Ok(Lists::read(&text, &name)?)
}

/// The lists that hold, as a file: what is built in, of the profiles, and of the user's file.
pub(crate) fn lists_in_force(
    file: Option<&Path>,
    profiles: Option<&Path>,
) -> anyhow::Result<String> {
    let mut lists = read(file)?;
    lists.all.crash.splice(0..0, Answer::crash_messages().iter().map(|&text| text.to_owned()));
    let profiles = known_profiles(profiles, &Cache::locate()?)?;
    for profile in profiles.iter().filter(|profile| !profile.crashes.is_empty()) {
        let texts = lists.solver.entry(profile.name.clone()).or_default();
        texts.crash.splice(0..0, profile.crashes.iter().cloned());
    }
    let text = toml::to_string_pretty(&lists).context("the lists cannot be printed")?;
    Ok(format!("{HEAD}\n{text}"))
}
