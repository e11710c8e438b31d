//! Profiles that begin as another profile: `like = "NAME"` or `like = "NAME@VERSION"`.
//!
//! The work is done on TOML tables, where "given" and "not given" differ whatever the field's
//! default is.

use std::collections::BTreeMap;

use serde::Deserialize;
use toml::{Table, Value};

use super::{Profile, SolverSpec};

/// The key that names the base.
const LIKE: &str = "like";
/// The key of the changes at a version.
const SINCE: &str = "since";

/// The profile of `table`: its own fields over those of the profile that it is like, if it is like
/// one.
///
/// Like `NAME`, it inherits what changes at a version too, but for the fields that it gives itself:
/// they hold at every version. Like `NAME@VERSION`, it is what the base is at that version, which
/// is also its default version.
pub(super) fn profile(
    mut table: Table,
    known: &BTreeMap<String, Profile>,
) -> Result<Profile, String> {
    let name = match table.get("name") {
        Some(Value::String(name)) => name.clone(),
        Some(_) => return Err("a solver's `name` must be a string".to_owned()),
        None => return Err("a solver has no `name`".to_owned()),
    };
    if let Some(like) = table.remove(LIKE) {
        let base = base(&like, known).map_err(|reason| format!("solver {name}: {reason}"))?;
        table = overlaid(base, table);
    }
    Profile::deserialize(table)
        .map_err(|error| format!("solver {name}: {}", error.to_string().trim_end()))
}

/// The fields of the profile that `like` names.
fn base(like: &Value, known: &BTreeMap<String, Profile>) -> Result<Table, String> {
    let text = like.as_str().ok_or("`like` must be a string, \"NAME\" or \"NAME@VERSION\"")?;
    let spec = SolverSpec::parse(text).map_err(|error| format!("like = {text:?}: {error}"))?;
    if !spec.options.is_empty() {
        return Err(format!(
            "like = {text:?}: expected NAME or NAME@VERSION; options belong in `arguments`"
        ));
    }
    // Whatever is not read yet is unknown, so that no circle can arise.
    let base = known.get(&spec.name).ok_or_else(|| {
        let names = known.keys().cloned().collect::<Vec<_>>().join(", ");
        format!(
            "like = {text:?}: no solver of this name is defined before it; defined so far: {names}"
        )
    })?;
    let family = base.family().to_owned();
    let base = match spec.version {
        Some(version) => Profile { version: version.clone(), family, ..base.at(&version) },
        None => Profile { family, ..base.clone() },
    };
    // It need not come from the package whose releases the base follows.
    let base = Profile { follows: None, ..base };
    Table::try_from(base).map_err(|error| error.to_string())
}

/// `base` with the fields of `given` in place of its own.
fn overlaid(mut base: Table, given: Table) -> Table {
    for change in base.get_mut(SINCE).and_then(Value::as_array_mut).into_iter().flatten() {
        if let Some(change) = change.as_table_mut() {
            change.retain(|field, _| field == "version" || !given.contains_key(field));
        }
    }
    base.extend(given);
    base
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::*;
    use crate::solver::profile::{
        CounterSource, Instrumented, ProfileError, Profiles, Source, Version,
    };
    use msf_smt::smtlib::dialect::Dialect;

    fn version(text: &str) -> Version {
        text.parse().expect("a version")
    }

    /// The built-in profiles and those of `text`, in a file of a folder of its own.
    fn with_file(text: &str) -> (Result<Profiles, ProfileError>, PathBuf) {
        let folder = tempfile::tempdir().expect("folder");
        std::fs::write(folder.path().join("mine.toml"), text).expect("write");
        let mut profiles = Profiles::built_in();
        let added = profiles.add_file(&folder.path().join("mine.toml"));
        (added.map(|()| profiles), folder.path().to_owned())
    }

    #[test]
    fn a_profile_like_another_at_a_version_has_its_fields_but_those_it_gives() {
        let text = "[[solver]]\nname = \"own\"\nlike = \"cvc4@1.8\"\n\
                    source = { kind = \"path\", path = \"build/bin/cvc4\" }\n\
                    instrumented = { notes = \"..\" }\n";
        let (profiles, folder) = with_file(text);
        let profiles = profiles.expect("profiles");
        let get = |text| profiles.get(&SolverSpec::parse(text).expect("spec")).expect("profile");
        let ((own, at), (base, _)) = (get("own"), get("cvc4@1.8"));
        assert_eq!(at, version("1.8"));
        let expected = Profile {
            name: "own".to_owned(),
            family: "cvc4".to_owned(),
            version: version("1.8"),
            source: Source::Path { path: folder.join("build/bin/cvc4") },
            instrumented: Some(Instrumented {
                notes: "..".into(),
                counters: CounterSource::default(),
            }),
            ..base
        };
        assert_eq!(own, expected);
        // It is like the base at that version; what changed later is not known of it.
        assert_eq!(get("own@1.6").0, expected);
    }

    #[test]
    fn a_profile_like_another_inherits_what_changes_but_for_what_it_gives() {
        let text = "[[solver]]\nname = \"own\"\nlike = \"cvc4\"\nversion = \"1.8\"\n\
                    arguments = [\"--quiet\"]\nsource = { kind = \"path\", path = \"cvc4\" }\n\
                    [[solver]]\nname = \"heir\"\nlike = \"own\"\nversion = \"1.6\"\n";
        let profiles = with_file(text).0.expect("profiles");
        let get = |text| profiles.get(&SolverSpec::parse(text).expect("spec")).expect("profile").0;
        let (own, base, heir) = (get("own"), get("cvc4@1.8"), get("heir"));
        assert_eq!(
            (own.dialect, &own.logics, &own.rejects),
            (Dialect::SmtLib26, &base.logics, &base.rejects)
        );
        assert_eq!(own.arguments, ["--quiet"]);
        // A bare name stays one, to be looked up along PATH.
        assert_eq!(own.source, Source::Path { path: "cvc4".into() });
        assert_eq!(
            (heir.dialect, &heir.source, &heir.arguments),
            (Dialect::SmtLib25, &own.source, &own.arguments)
        );
    }

    #[test]
    fn what_a_profile_cannot_be_like_is_said_with_file_and_line() {
        let cases = [
            (
                "like = \"b\"\n[[solver]]\nname = \"b\"\nlike = \"cvc4\"\n",
                "no solver of this name is defined before it; defined so far: bitwuzla, \
                 bitwuzla-gcov, boolector,",
            ),
            ("like = \"a\"\n", "no solver of this name is defined before it"),
            ("like = 4\n", "`like` must be a string"),
            ("like = \"cvc4@new\"\n", "is not a version"),
            ("like = \"cvc4 --quiet\"\n", "options belong in `arguments`"),
            ("like = \"cvc4\"\nargument = []\n", "unknown field `argument`"),
            ("", "missing field"),
        ];
        for (keys, expected) in cases {
            let text = format!("# A comment.\n[[solver]]\nname = \"a\"\n{keys}");
            let error = with_file(&text).0.expect_err(expected).to_string();
            assert!(
                error.contains("mine.toml:2: solver a: ") && error.contains(expected),
                "{error}"
            );
        }
        let nameless =
            with_file("[[solver]]\nlike = \"cvc4\"\n").0.expect_err("no name").to_string();
        assert!(nameless.ends_with("mine.toml:1: a solver has no `name`"), "{nameless}");
    }
}
