//! The history of several nights: each cause once, with the night in which it came and in which it
//! was fixed.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde::Deserialize;

use super::causes::of_run;
use super::study::{Run, Study};
use crate::defects::cause::{Identity, group_with_first};
use crate::defects::decisions::{Decision, Decisions};
use crate::defects::guard::recheck::KnownDefect;
use crate::defects::hunt::outcome::Defect;
use crate::defects::results::name_of;
use crate::fuzzing::record::read_summary;
use msf_support::order::Order;
use msf_support::storage::{names, read_json};

pub(crate) struct History<'a> {
    pub(crate) causes: Vec<Cause<'a>>,
}

pub(crate) struct Cause<'a> {
    /// Causes are counted in the order in which they came. A duplicate's number stays unused, so
    /// that no decision changes another number.
    pub(crate) number: usize,
    /// Never empty. Those of its duplicates come last.
    pub(crate) sightings: Vec<Sighting<'a>>,
    /// The night since which the target passes its scripts.
    pub(super) fixed: Option<&'a Run>,
    pub(super) decision: Option<&'a Decision>,
}

/// A defect or finding of one night.
pub(crate) struct Sighting<'a> {
    pub(super) night: &'a Run,
    /// Such as `defect 002`.
    pub(super) name: String,
    pub(super) title: String,
    pub(crate) folder: PathBuf,
    identity: Identity,
    /// Whether its night has told it from the known causes by a run.
    is_news: bool,
}

impl<'a> Cause<'a> {
    pub(crate) fn first(&self) -> &Sighting<'a> {
        &self.sightings[0]
    }
}

impl<'a> History<'a> {
    pub(crate) fn of(study: &'a Study, decisions: &'a Decisions) -> Self {
        let mut nights: Vec<&Run> = study.runs().collect();
        nights.order_by_key(|it| it.environment.as_ref().map(|it| it.started_at));

        let sightings = nights.iter().flat_map(|night| list_sightings(night));
        let groups = group_with_first(sightings, joins);
        let mut causes: Vec<Cause<'_>> = (1..)
            .zip(groups)
            .map(|(number, sightings)| Cause { number, sightings, fixed: None, decision: None })
            .collect();
        join_duplicates(&mut causes, decisions);

        let checks: Vec<_> = nights.iter().map(|it| (*it, read_checks(&it.root))).collect();
        for cause in &mut causes {
            cause.decision = decisions.find(&cause.first().identity);
            for (night, checked) in &checks {
                match cause.is_fixed_in(night, checked) {
                    Some(true) => cause.fixed = cause.fixed.or(Some(night)),
                    Some(false) => cause.fixed = None,
                    None => {}
                }
            }
        }
        History { causes }
    }
}

impl Cause<'_> {
    /// `None` if that night has neither found it nor tried it.
    fn is_fixed_in(&self, night: &Run, checked: &BTreeMap<String, KnownDefect>) -> Option<bool> {
        if self.sightings.iter().any(|it| it.night.root == night.root) {
            return Some(false);
        }

        // A night names another by the path that it was given.
        let is_ours = |name: &str| {
            let (name, path) = name.split_once(" of ").unwrap_or_default();
            let is_there = |it: &Sighting<'_>| name_of(&it.night.root) == name_of(Path::new(path));
            self.sightings.iter().any(|it| it.name == name && is_there(it))
        };
        checked.iter().filter(|(name, _)| is_ours(name)).map(|(_, it)| it.fixed).min()
    }
}

/// Whether a sighting has the cause of a `first` one. What a later night has reported as new joins
/// only a cause that is the same beyond doubt.
fn joins(first: &Sighting<'_>, sighting: &Sighting<'_>) -> bool {
    let is_apart = sighting.is_news && first.night.root != sighting.night.root;
    first.identity.is_like(&sighting.identity)
        && (!is_apart || first.identity.covers(&sighting.identity))
}

fn list_sightings(night: &Run) -> Vec<Sighting<'_>> {
    let mut defects = of_run(night);
    defects.order_by_key(|it| it.number);
    let defects = defects.into_iter().map(|it| ("defect", it.folder));

    let solvers = [night.config.target.clone(), night.config.reference.clone()];
    let findings = night.findings.iter().flatten();
    // An unfinished finding of a night from before format 9 has never had a number.
    let has_number = |it: &Defect| !it.unfinished || it.original.is_some();
    let findings = findings.filter(|it| it.accuses_one_of(&solvers) && has_number(it));
    let findings = findings.map(|it| ("finding", it.folder(&night.root.join(names::HUNT))));

    let summary = read_summary(&night.root).ok().flatten();
    let reported = summary.and_then(|it| it.aftermath.reported).unwrap_or_default();
    let sight = |(what, folder): (&str, PathBuf)| {
        let (identity, title) = Identity::read_titled(&folder)?;
        let name = format!("{what} {}", name_of(&folder));
        Some(Sighting { night, is_news: reported.contains(&name), name, title, folder, identity })
    };
    defects.chain(findings).filter_map(sight).collect()
}

/// Gives each cause the sightings of those that are marked as the same.
fn join_duplicates(causes: &mut Vec<Cause<'_>>, decisions: &Decisions) {
    for position in (0..causes.len()).rev() {
        let original = decisions.find_original(&causes[position].first().identity);
        let is_marked = *original != causes[position].first().identity;
        let other = causes.iter().position(|it| it.first().identity.is_like(original));

        if let Some(other) = other.filter(|&it| is_marked && it != position) {
            let sightings = std::mem::take(&mut causes[position].sightings);
            causes[other].sightings.extend(sightings);
            causes.remove(position);
        }
    }
}

/// What became of the known defects in a night.
fn read_checks(root: &Path) -> BTreeMap<String, KnownDefect> {
    #[derive(Default, Deserialize)]
    struct Earlier {
        defects: BTreeMap<String, KnownDefect>,
    }
    read_json::<Earlier>(&root.join(names::EARLIER)).ok().flatten().unwrap_or_default().defects
}
