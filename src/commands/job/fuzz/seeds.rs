//! The user's seed files, as a run wants them.

use std::collections::BTreeSet;
use std::path::Path;

use anyhow::Context;

use super::earlier::Earlier;
use crate::commands::console::Console;
use crate::commands::job::input;
use crate::defects::oracle::model::remove_own_limits;
use crate::defects::results::scripts_at;
use crate::fuzzing::config::RunConfig;
use crate::fuzzing::screen::{INHERITED, UNCONFIRMED};
use msf_smt::operator::seed::{is_plain_query, normalise_seed};
use msf_smt::smtlib::canonical::canonical_hash;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::script::Script;
use msf_smt::text::log::{Position, split_path};
use msf_support::number::counted;

/// The dialect in which seeds are recorded: the one that spells every operator.
const DIALECT: Dialect = Dialect::SmtLib26;
/// More skipped files than these get one line together.
const MOST_LISTED: usize = 3;

/// The scripts below a folder, or one script, in the order of their names. The whole scripts come
/// first, and then the normal forms of those that have more than one plain query. Files that cannot
/// be seeds are left out, and the user is told why.
pub(super) fn read(
    folder: &Path,
    config: &RunConfig,
    fragment: &Fragment,
    console: &Console,
) -> anyhow::Result<Vec<(String, Script)>> {
    let files = scripts_at(folder)
        .with_context(|| format!("cannot read the seeds in {}", folder.display()))?;
    anyhow::ensure!(
        !files.is_empty(),
        "there are no seeds in {}: no file ends in .smt2",
        folder.display()
    );
    let files: Vec<_> = files.into_iter().flat_map(input::split_file).collect();

    let mut seeds = Vec::new();
    let mut normal_forms = Vec::new();
    let mut skipped = Vec::new();
    let mut taken = BTreeSet::new();
    for path in &files {
        let mut name = name_of(path, folder);
        // `a/b.smt2` and `a--b.smt2` may both be there.
        while !taken.insert(name.clone()) {
            name.insert(0, '_');
        }
        match Seed::read(path, config, fragment) {
            Ok(Seed { first, normal_form }) => {
                normal_forms.extend(normal_form.map(|it| (format!("{name}.first-query.smt2"), it)));
                seeds.push((name, first));
            }
            Err(reason) => {
                tracing::info!(file = name, reason = format!("{reason:#}"), "not a seed");
                skipped.push(format!(
                    "{} is not used as a seed: {reason:#}",
                    shown(path, folder).display()
                ));
            }
        }
    }
    if skipped.len() > MOST_LISTED {
        let (count, all, first) =
            (skipped.len(), files.len(), skipped[0].lines().next().unwrap_or_default());
        skipped = vec![format!(
            "{count} of {all} files are skipped, and -v lists them; for example, {first}"
        )];
    }
    for line in &skipped {
        console.say(line);
    }
    anyhow::ensure!(
        !seeds.is_empty(),
        "none of the {} files in {} can be a seed",
        files.len(),
        folder.display()
    );
    seeds.extend(normal_forms);
    Ok(seeds)
}

/// A seed's path below the folder.
fn shown<'a>(path: &'a Path, folder: &Path) -> &'a Path {
    let below = path.strip_prefix(folder).ok().filter(|rest| !rest.as_os_str().is_empty());
    let name = below.unwrap_or(Path::new(path.file_name().unwrap_or_default()));
    if input::is_standard_input(path) { Path::new("standard-input") } else { name }
}

/// The name of a seed's file in the record. Scripts of one name in two subfolders get two names.
fn name_of(path: &Path, folder: &Path) -> String {
    if let Some((log, Position { line, column })) = split_path(path) {
        return format!("{line}-{column}--{}", name_of(log, folder));
    }

    let name = shown(path, folder);
    // `a.smt` and `a.smt2` may lie in one folder.
    let has_other_ending = path != folder && name.extension().is_none_or(|it| it != "smt2");
    let name = if has_other_ending {
        name.with_added_extension("smt2")
    } else {
        name.with_extension("smt2")
    };
    name.to_string_lossy().replace('/', "--")
}

struct Seed {
    /// The form that runs first.
    first: Script,
    /// The first query alone, if `first` has more. Mutations can move all its terms.
    normal_form: Option<Script>,
}

impl Seed {
    fn read(path: &Path, config: &RunConfig, fragment: &Fragment) -> anyhow::Result<Self> {
        let mut script = input::parsed(path, &input::read(path)?)?;
        // Its mutants would give up early, and so hide their slowness.
        remove_own_limits(&mut script);
        let normal_form = normalise(&script, fragment);

        // The crossover of the other searches needs the normal form.
        let takes_whole = has_all_theories(fragment) || config.variant.takes_any_theory();
        let has_more = script.queries().next().is_some() && !is_plain_query(&script);
        if takes_whole && has_more && check_within(&script, fragment).is_ok() {
            return Ok(Seed { first: script.compacted(), normal_form: normal_form.ok() });
        }
        Ok(Seed { first: normal_form?, normal_form: None })
    }
}

fn normalise(script: &Script, fragment: &Fragment) -> anyhow::Result<Script> {
    let seed = normalise_seed(script)?;
    check_within(&seed, fragment)?;
    Ok(seed)
}

fn has_all_theories(fragment: &Fragment) -> bool {
    fragment.logic.as_str() == msf_smt::generator::general::parts::LOGIC
}

fn check_within(script: &Script, fragment: &Fragment) -> anyhow::Result<()> {
    // Where all theories are searched, the solvers decide what they take.
    if !has_all_theories(fragment) {
        fragment.admits(script)?;
    }
    Ok(())
}

/// Names and texts, for the record.
pub(super) fn texts(seeds: &[(String, Script)]) -> Vec<(String, String)> {
    seeds
        .iter()
        .map(|(name, script)| {
            // Every operator of the table can be spelled in the canonical dialect.
            (name.clone(), script.to_text(DIALECT).unwrap_or_default())
        })
        .collect()
}

/// The `users` seeds among what earlier runs pass on: after their unchecked faults, and before their
/// slow scripts, which can fill a night. A script that needs their `--theory` files or solvers is left out.
pub(super) fn with_inherited(
    users: Vec<(String, Script)>,
    earlier: &Earlier,
    config: &RunConfig,
    fragment: &Fragment,
    console: &Console,
) -> anyhow::Result<Vec<(String, Script)>> {
    let corpus =
        if config.wants_blocks() { earlier.corpus(&config.generator)? } else { Vec::new() };
    let corpus =
        corpus.iter().flat_map(recorded).map(|(name, it)| (format!("{INHERITED}{name}"), it));
    let number = |start: &str, scripts: Vec<Script>| {
        (1..).map(|number| format!("{start}-{number:03}.smt2")).zip(scripts).collect()
    };

    let fixed = number(&format!("{INHERITED}fixed"), earlier.beside_fixed.clone());
    let unconfirmed = number(UNCONFIRMED, earlier.unconfirmed()?);
    let parts: [(Vec<_>, _); 4] = [
        // These run to the limit as a user's seeds do, or a late crash would be lost.
        (
            number("unchecked", earlier.list_open_faults()?),
            "on which the runs of --known have failed",
        ),
        (fixed, "of fixed defects, which may still be slow"),
        (unconfirmed, "that the runs of --known left unconfirmed"),
        (corpus.collect(), "from the corpus of --known"),
    ];

    // A run evaluates a script once, so an inherited copy would have a user's seed screened.
    let own: BTreeSet<u128> = users.iter().map(|(_, script)| canonical_hash(script)).collect();
    let [faults, fixed, unconfirmed, corpus] = parts.map(|(mut scripts, origin)| {
        scripts.retain(|(_, it)| {
            check_within(it, fragment).is_ok() && !own.contains(&canonical_hash(it))
        });
        if !scripts.is_empty() {
            let count = counted(scripts.len(), "script");
            console.say(&format!("the search begins with {count} {origin}"));
        }
        scripts
    });
    Ok([faults, users, fixed, unconfirmed, corpus].into_iter().flatten().collect())
}

/// Seeds from the record.
pub(super) fn parse_recorded(texts: &[(String, String)]) -> anyhow::Result<Vec<(String, Script)>> {
    texts.iter().map(recorded).collect()
}

fn recorded((name, text): &(String, String)) -> anyhow::Result<(String, Script)> {
    Ok((name.clone(), parse(text, name, &ParseOptions { dialect: Some(DIALECT) })?.compacted()))
}
