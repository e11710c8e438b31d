//! In which build a stored defect or finding was judged.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

use serde::Deserialize;

use crate::defects::cause::Identity;
use crate::defects::results::name_of;
use msf_solvers::solver::profile::{Profiles, SolverSpec, Source};
use msf_support::storage::{names, read_json};

/// What is needed of a solver in a run's `environment.json`.
#[derive(Deserialize)]
struct Recorded {
    name: String,
    version: String,
    build: Option<String>,
}

impl Recorded {
    fn read_target(run: &Path) -> Option<Self> {
        #[derive(Deserialize)]
        struct Environment {
            solvers: BTreeMap<String, Recorded>,
        }
        read_json::<Environment>(&run.join(names::ENVIRONMENT)).ok()??.solvers.remove("target")
    }

    fn has_label(&self, label: &str) -> bool {
        SolverSpec::parse(label).is_ok_and(|spec| {
            spec.name == self.name && spec.version.is_none_or(|it| it.as_str() == self.version)
        })
    }

    /// A run from before format 9 names only the builds that are releases.
    fn name_build(self) -> Option<String> {
        self.build.or_else(|| name_release(&format!("{}@{}", self.name, self.version)))
    }
}

/// `None` if the label is a user's own build or profile, which can change under its name.
pub(crate) fn name_release(label: &str) -> Option<String> {
    static BUILT_IN: LazyLock<Profiles> = LazyLock::new(Profiles::built_in);

    let spec = SolverSpec::parse(label).ok().filter(|it| !it.is_path())?;
    let (profile, _) = BUILT_IN.get(&spec).ok()?;
    let version = spec.version.filter(|_| !matches!(profile.source, Source::Path { .. }))?;
    Some(format!("{}@{version}", spec.name))
}

/// The name of the build that was a run's target.
pub(crate) fn read_build(run: &Path) -> Option<String> {
    Recorded::read_target(run)?.name_build()
}

/// What a decision or an earlier night has excused was judged in their build, and not in the run's.
fn read_excuses(run: &Path) -> BTreeMap<String, Option<String>> {
    #[derive(Deserialize)]
    struct Summary {
        excused_in: BTreeMap<String, Option<String>>,
    }
    read_json::<Summary>(&run.join(names::SUMMARY))
        .ok()
        .flatten()
        .map_or_default(|it| it.excused_in)
}

impl Identity {
    /// Adds the build of the defect or finding in `folder`, which is about these solvers.
    pub(super) fn judged_in(self, folder: &Path, solvers: &[String]) -> Self {
        // `RUN/defects/NNN` or `RUN/hunt/findings/NNN`.
        let folder = std::path::absolute(folder).unwrap_or_default();
        let above = folder.ancestors().nth(2);
        let run = above.and_then(|it| if it.ends_with(names::HUNT) { it.parent() } else { above });
        let release = solvers.first().and_then(|it| name_release(it));

        match run.and_then(Recorded::read_target) {
            Some(target) if self.is_slow() || solvers.iter().any(|it| target.has_label(it)) => {
                let name = if self.is_slow() { "defect" } else { "finding" };
                let name = format!("{name} {}", name_of(&folder));
                let excused_in = run.and_then(|it| read_excuses(it).remove(&name));
                Identity { build: excused_in.unwrap_or_else(|| target.name_build()), ..self }
            }
            target => Identity { build: release, is_of_reference: target.is_some(), ..self },
        }
    }
}
