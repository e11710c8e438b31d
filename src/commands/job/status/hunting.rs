//! Where a hunt stands.

use std::path::Path;

use super::{Activity, Hunting, Phase, Standing, newest, since, written};
use crate::defects::hunt::outcome::{Outcome, names};
use msf_support::storage::{RecordError, read_json};

pub(super) fn read(folder: &Path) -> Result<Standing, RecordError> {
    let path = folder.join(names::HUNT);
    let outcome: Outcome = read_json(&path)?.unwrap_or_default();
    let phase = Phase::of(folder, outcome.complete);
    let alike = outcome.alike_findings();
    let scripts = outcome.defects.iter().filter_map(|defect| {
        let files = [names::REDUCED, names::SCRIPT].map(|name| defect.folder(folder).join(name));
        files.into_iter().find(|it| it.is_file())
    });
    // What was worked since the numbers were last written is not among them yet.
    let pending = written(&path)
        .filter(|_| phase == Phase::Running)
        .map_or(0.0, |at| since(at).as_secs_f64());
    Ok(Standing {
        folder: folder.to_owned(),
        phase,
        elapsed_seconds: outcome.wall_seconds + pending,
        budget_seconds: None,
        kind: Activity::Hunt(Hunting {
            solvers: outcome.tally.answers.keys().cloned().collect(),
            scripts: outcome.tally.scripts,
            solver_seconds: outcome.tally.solver_seconds + outcome.tally.minimising_seconds,
            findings: (outcome.defects.len() - alike) as u64,
            alike: alike as u64,
        }),
        newest: newest(scripts),
    })
}
