//! The defects and findings of a folder of triages, each cause once.

use std::path::{Path, PathBuf};

use serde::Deserialize;

use crate::defects::cause::{Identity, group_with_first};
use crate::defects::oracle::correctness::name_solvers;
use crate::defects::reports::Conditions;
use crate::defects::results::{Part, PathKind, entries, name_of};
use crate::defects::store::views::JSON;
use msf_support::order::Order;
use msf_support::storage::read_json;

/// A defect or finding of one triage.
pub(crate) struct Listed {
    pub(super) triage: String,
    /// The program that is its target, in whichever version.
    target: Vec<String>,
    pub(super) title: String,
    pub(crate) folder: PathBuf,
    pub(super) identity: Identity,
}

/// The causes in the order of their numbers; `None` if the folder has a run, or no triage.
pub(crate) fn list_causes(folder: &Path) -> Option<Vec<Vec<Listed>>> {
    let mut triages = entries(folder).ok().filter(|_| PathKind::of(folder) == PathKind::Folder)?;
    if triages.iter().any(|it| PathKind::of(it) == PathKind::Run) {
        return None;
    }
    triages.retain(|it| PathKind::of(it) == PathKind::Triage);
    triages.first()?;

    // A tenth triage must change no number of the first nine.
    triages.order_by_key(|it| it.as_os_str().len());
    let all = triages.into_iter().flat_map(list_in);
    Some(group_with_first(all, joins))
}

/// A triage has more evidence on its own slow defects than their folders.
fn joins(first: &Listed, other: &Listed) -> bool {
    let are_apart = first.target != other.target || first.triage == other.triage;
    !(other.identity.is_slow() && are_apart) && first.identity.is_like(&other.identity)
}

fn list_in(path: PathBuf) -> Vec<Listed> {
    #[derive(Deserialize)]
    struct List {
        conditions: Conditions,
    }
    let list = read_json::<List>(&path.join(JSON)).ok().flatten();
    let target = name_solvers(list.map(|it| it.conditions.target).as_slice());

    let triage = Part { kind: PathKind::Triage, path };
    let hunts = triage.hunt().unwrap_or_default();
    let parts = std::iter::once(&triage).chain(&hunts).flat_map(Part::contents).flatten();

    let read = |Part { path: folder, .. }| {
        let (identity, title) = Identity::read_titled(&folder)?;
        Some(Listed {
            triage: name_of(&triage.path),
            target: target.clone(),
            title,
            folder,
            identity,
        })
    };
    parts.filter_map(read).collect()
}
