//! Solver profiles: what a solver is, as data (TOML).

mod inherit;
mod known;
mod source;
mod spec;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

pub use known::{Pin, ProfileError, Profiles};
pub use source::{Launcher, Recipe, Source};
pub use spec::{SolverSpec, SpecError, Version};

use msf_smt::smtlib::dialect::Dialect;

/// What is known of an instrumented executable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Instrumented {
    /// The folder of its `.gcno` files, as the compiler laid them out; relative paths start at the
    /// executable's folder.
    pub notes: PathBuf,
    /// How the counters of its runs reach us.
    #[serde(default)]
    pub counters: CounterSource,
}

/// How the counters of an instrumented solver's runs reach us (`gcov-tools/README.md` compares the
/// ways).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CounterSource {
    /// It is linked with `gcov-tools/runtime.c`, and shares its memory with us.
    #[default]
    SharedMemory,
    /// It is linked as usual; a library of ours is loaded into it (`LD_PRELOAD`), which shares its
    /// memory with us.
    Preload,
    /// It is linked as usual; it writes `.gcda` files when it ends by itself, and none when it is
    /// killed.
    DataFiles,
}

/// The theory of the script on which a solver shows that it works.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SelfTest {
    #[default]
    Strings,
    BitVectors,
    Integers,
    /// Truth values alone, which every solver reads.
    Booleans,
}

impl SelfTest {
    /// A satisfiable script, which declares `x`.
    pub fn satisfiable(self) -> String {
        self.script_with("")
    }

    pub fn unsatisfiable(self) -> String {
        self.script_with("(assert (distinct x x))\n")
    }

    fn script_with(self, more: &str) -> String {
        let (logic, sort, value) = match self {
            SelfTest::Strings => ("ALL", "String", "\"a\""),
            SelfTest::BitVectors => ("QF_BV", "(_ BitVec 8)", "#x01"),
            SelfTest::Integers => ("QF_LIA", "Int", "1"),
            SelfTest::Booleans => ("QF_UF", "Bool", "true"),
        };
        format!(
            "(set-logic {logic})\n(declare-fun x () {sort})\n(assert (= x {value}))\n\
             {more}(check-sat)\n"
        )
    }
}

/// How a solver is asked for its model, as SMT-LIB has it unless a profile says otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ModelQuestion {
    pub arguments: Vec<String>,
    /// The command before all others.
    pub option: String,
    /// The command behind the question. Empty: it prints no model that is read here.
    pub command: String,
}

impl Default for ModelQuestion {
    fn default() -> Self {
        ModelQuestion {
            arguments: Vec::new(),
            option: "(set-option :produce-models true)".to_owned(),
            command: "(get-model)".to_owned(),
        }
    }
}

impl ModelQuestion {
    /// Whether there is a way to ask.
    pub fn can_be_asked(&self) -> bool {
        !self.command.is_empty()
    }
}

/// A solver, as far as it is the same on every machine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// Its name on the command line.
    pub name: String,
    /// One line for people.
    #[serde(default)]
    pub summary: String,
    /// Whose program it is: solvers of one family share their mistakes, and do not confirm each
    /// other. Its name if empty; of a solver that is like another, that one's.
    #[serde(default)]
    pub family: String,
    /// The version that is meant when none is named.
    pub version: Version,
    /// The package of the Python package index whose newest release is meant when no version is
    /// named, once `setup` has asked for it; `version` until then. None: `version` is always meant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub follows: Option<String>,
    /// Where it comes from.
    pub source: Source,
    /// The end of the executable's path inside its package.
    #[serde(default)]
    pub executable: PathBuf,
    /// Arguments that make it print its version.
    pub probe: Vec<String>,
    /// Arguments of every run.
    #[serde(default)]
    pub arguments: Vec<String>,
    /// Folders in which it may write beside its scratch folder, as a wrapper may need to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub writable: Vec<PathBuf>,
    /// Whether it may use the network, as a wrapper around a remote solver must.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub network: bool,
    /// Arguments that set the random seed, `{seed}`.
    #[serde(default)]
    pub seed: Vec<String>,
    /// Arguments that write the trace to descriptor `{fd}`. Empty: it has no trace.
    #[serde(default)]
    pub trace: Vec<String>,
    /// Arguments that make it check its own models.
    #[serde(default)]
    pub check_model: Vec<String>,
    /// How it is asked for its model.
    #[serde(default)]
    pub model: ModelQuestion,
    /// Arguments without which it takes no script with `push`, or with several questions. Empty: it
    /// takes them as they are.
    #[serde(default)]
    pub incremental: Vec<String>,
    /// Messages of its crashes, beside the known ones: a line of its output that contains one is a
    /// crash.
    #[serde(default)]
    pub crashes: Vec<String>,
    /// Texts that make an output say nothing. They are of a hunt, not of the solver, so that no
    /// file has them.
    #[serde(skip)]
    pub ignores: Vec<String>,
    /// Arguments that make it give up by itself after `{limit}` units of its own,
    /// deterministically.
    #[serde(default)]
    pub soft_limit: Vec<String>,
    /// Units of [`Profile::soft_limit`] for which it seldom needs more than a second, instrumented
    /// and writing a trace.
    #[serde(default)]
    pub soft_limit_per_second: u64,
    /// How scripts are spelled.
    pub dialect: Dialect,
    /// Its names of logics, where they differ from the script's.
    #[serde(default)]
    pub logics: BTreeMap<String, String>,
    /// Commands to add at a script's end; none of them may fail after any answer.
    #[serde(default)]
    pub epilogue: String,
    /// Operators that it does not parse, does not decide or gets wrong, by family, with their
    /// SMT-LIB 2.6 names.
    #[serde(default)]
    pub rejects: BTreeMap<String, Vec<String>>,
    /// Which of the rejected it reads all the same, and gives up on or gets wrong: a hunt for wrong
    /// answers asks about them.
    #[serde(default)]
    pub reads: Vec<String>,
    /// Set if it is instrumented for coverage.
    #[serde(default)]
    pub instrumented: Option<Instrumented>,
    /// On which script it shows that it works.
    #[serde(default)]
    pub self_test: SelfTest,
    /// Whether it takes `(reset)` between scripts in one process.
    #[serde(default)]
    pub resets: bool,
    /// Tactics by which it can be asked, `(check-sat-using TACTIC)`, in all its versions. Empty: it
    /// has none.
    #[serde(default)]
    pub tactics: Vec<String>,
    /// What changed at a version, in the order of versions.
    #[serde(default)]
    pub since: Vec<Since>,
}

/// What changed in a solver at a version. Each field that is given replaces the [`Profile`]'s.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Since {
    /// The first version with the change.
    pub version: Version,
    /// Whether releases lack this solver from then on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gone: bool,
    pub source: Option<Source>,
    pub arguments: Option<Vec<String>>,
    pub seed: Option<Vec<String>>,
    pub model: Option<ModelQuestion>,
    pub incremental: Option<Vec<String>>,
    pub dialect: Option<Dialect>,
    pub logics: Option<BTreeMap<String, String>>,
    pub rejects: Option<BTreeMap<String, Vec<String>>>,
}

impl Profile {
    /// Whose program it is.
    pub fn family(&self) -> &str {
        if self.family.is_empty() { &self.name } else { &self.family }
    }

    pub fn permissions(&self) -> super::process::Permissions {
        super::process::Permissions { writable: self.writable.clone(), network: self.network }
    }

    /// The profile as it is for `version`: the changes up to it applied.
    #[must_use]
    pub fn at(&self, version: &Version) -> Profile {
        let mut profile = self.clone();
        for change in self.since.iter().filter(|change| change.version <= *version) {
            let Since {
                version: _,
                gone: _,
                source,
                arguments,
                seed,
                model,
                incremental,
                dialect,
                logics,
                rejects,
            } = change.clone();
            profile.source = source.unwrap_or(profile.source);
            profile.arguments = arguments.unwrap_or(profile.arguments);
            profile.seed = seed.unwrap_or(profile.seed);
            profile.model = model.unwrap_or(profile.model);
            profile.incremental = incremental.unwrap_or(profile.incremental);
            profile.dialect = dialect.unwrap_or(profile.dialect);
            profile.logics = logics.unwrap_or(profile.logics);
            profile.rejects = rejects.unwrap_or(profile.rejects);
        }
        profile.since.clear();
        profile
    }

    /// The soft limit that nearly all runs reach within `time` of CPU, so that they end by
    /// themselves and show the same each time; 0 if it has none.
    pub fn soft_limit_within(&self, time: Duration) -> u64 {
        if self.soft_limit.is_empty() {
            0
        } else {
            (self.soft_limit_per_second as f64 * time.as_secs_f64()) as u64
        }
    }

    /// The rejected operators that it does not even read.
    pub fn unread(&self) -> impl Iterator<Item = &str> {
        self.rejects
            .values()
            .flatten()
            .filter(|name| !self.reads.contains(name))
            .map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_changes_what_its_profile_says() {
        let profiles = Profiles::built_in();
        let get = |text| profiles.get(&SolverSpec::parse(text).expect("spec")).expect("profile").0;
        assert_eq!(
            get("cvc4").arguments,
            ["--lang", "smt2.5", "--strings-exp", "--bv-div-zero-const"]
        );
        let newer = get("cvc4@1.8");
        assert_eq!((newer.dialect, newer.logics["QF_S"].as_str()), (Dialect::SmtLib26, "QF_SLIA"));
        std::assert_matches!(newer.source, Source::Debian { .. });
        assert_eq!(get("z3@4.8.10").dialect, Dialect::SmtLib25);
        assert_eq!(get("z3@4.8.11").dialect, Dialect::SmtLib26);
        for (plain, twin) in [("z3str3", "z3str3-gcov"), ("z3str3@4.8.11", "z3str3-gcov@4.8.11")] {
            let (plain, twin) = (get(plain), get(twin));
            assert_eq!(
                (twin.dialect, twin.rejects, twin.trace),
                (plain.dialect, plain.rejects, plain.trace)
            );
        }
    }

    #[test]
    fn counters_come_through_shared_memory_unless_the_profile_says_otherwise() {
        let parse = |text: &str| toml::from_str::<Instrumented>(text);
        let counters = |text| parse(text).expect("valid").counters;
        assert_eq!(counters("notes = \"n\""), CounterSource::SharedMemory);
        assert_eq!(
            counters("notes = \"n\"\ncounters = \"shared-memory\""),
            CounterSource::SharedMemory
        );
        assert_eq!(counters("notes = \"n\"\ncounters = \"preload\""), CounterSource::Preload);
        assert_eq!(counters("notes = \"n\"\ncounters = \"data-files\""), CounterSource::DataFiles);
        let error =
            parse("notes = \"n\"\ncounters = \"gcda\"").expect_err("no such way").to_string();
        assert!(
            ["shared-memory", "preload", "data-files"].iter().all(|way| error.contains(way)),
            "{error}"
        );
    }
}
