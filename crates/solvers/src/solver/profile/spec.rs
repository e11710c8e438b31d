//! How a user names a solver: `NAME[@VERSION] [OPTION…]`.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::solver::{likeness, seed, tactic};
use msf_support::shell::quote;

/// A solver as the user names it: `z3str3`, `cvc4@1.8`, `"z3@4.8.10 rewriter.flat=false"`, or by
/// its path: `./build/z3`, in quotes if it has blanks, and with what it is like if it does not say
/// so itself: `"./build/mine like=z3@5.4.1"`. Two configurations of one solver are two specs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct SolverSpec {
    /// The profile's name.
    pub name: String,
    /// The version; the profile's default if `None`.
    pub version: Option<Version>,
    /// Further arguments of the solver.
    pub options: Vec<String>,
}

/// Why a text does not name a solver.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SpecError {
    #[error("a solver's name is missing in {0:?}: expected NAME[@VERSION] [OPTION…]")]
    NoName(String),
    /// A quote is not closed, or nothing follows a backslash.
    #[error(
        "{0:?} ends within quotes: words are split as in a shell, so quote a path that contains \
         spaces"
    )]
    OpenQuote(String),
    /// What it is like is said of a solver that has a name.
    #[error("{0} is a known solver: `like=` is only for a solver that is named by its path")]
    LikenessOfKnown(String),
    /// What follows `@` is no version.
    #[error("{0:?} is not a version: expected a number with dots, such as 4.8.10")]
    NotAVersion(String),
}

impl SolverSpec {
    /// Parses `NAME[@VERSION] [OPTION…]`, words as a shell reads them:
    /// `'./my solvers/z3' rewriter.flat=false`.
    ///
    /// # Errors
    /// When the name is missing, the version is not one, a quote is not closed, or a known solver
    /// is said to be like one.
    pub fn parse(text: &str) -> Result<Self, SpecError> {
        let mut words =
            shlex::split(text).ok_or_else(|| SpecError::OpenQuote(text.to_owned()))?.into_iter();
        let first = &words.next().unwrap_or_default();
        let options: Vec<String> = words.collect();
        if first.split('@').next().is_some_and(|name| name.contains('/')) {
            return Ok(Self::of_path(first, options));
        }
        let (name, version) = match first.split_once('@') {
            Some((name, version)) => (name, Some(version.parse()?)),
            None => (first.as_str(), None),
        };
        if name.is_empty() {
            return Err(SpecError::NoName(text.to_owned()));
        }
        if options.iter().any(|option| likeness::is_likeness(option)) {
            return Err(SpecError::LikenessOfKnown(name.to_owned()));
        }
        Ok(SolverSpec { name: name.to_owned(), version, options })
    }

    /// An executable of the user's, by its path, which may have its version behind it as labels do.
    fn of_path(path: &str, options: Vec<String>) -> Self {
        let (path, version) = match path.rsplit_once('@') {
            Some((before, version)) if let Ok(version) = version.parse() => (before, Some(version)),
            _ => (path, None),
        };
        // `absolute` would cut `/z3@8/.` to `/z3@8`, which reads as a version. It keeps a last
        // slash.
        let path = path.strip_suffix('.').filter(|folder| folder.ends_with('/')).unwrap_or(path);
        // Records are read in other folders than the one in which the path was given.
        let absolute = std::path::absolute(path)
            .map_or_else(|_| path.to_owned(), |path| path.display().to_string());
        SolverSpec { name: absolute, version, options }
    }

    /// The tactic by which Z3 is asked, which is written as an option:
    /// `z3 check-sat-using=dom-simplify`.
    pub fn tactic(&self) -> Option<&str> {
        tactic::of(&self.options)
    }

    /// The known solver that this one is like, if the user says so: `like=NAME[@VERSION]`.
    pub fn likeness(&self) -> Result<Option<SolverSpec>, SpecError> {
        likeness::of(&self.options).map(Self::parse).transpose()
    }

    /// The same, like its known solver at this version, if it does not name one itself: what
    /// `setup` finds later changes nothing then.
    #[must_use]
    pub(crate) fn pinned_likeness(&self, version: &Version) -> SolverSpec {
        let mut pinned = self.clone();
        if let Ok(Some(known @ SolverSpec { version: None, .. })) = self.likeness() {
            pinned.options.retain(|option| !likeness::is_likeness(option));
            pinned.options.insert(0, likeness::option(&format!("{}@{version}", known.name)));
        }
        pinned
    }

    /// The options that are arguments of the program.
    pub fn arguments(&self) -> impl Iterator<Item = &String> {
        self.options.iter().filter(|option| {
            seed::named_by(option).is_none()
                && !tactic::is_tactic(option)
                && !likeness::is_likeness(option)
        })
    }

    /// Whether this names an executable by its path.
    pub fn is_path(&self) -> bool {
        self.name.contains('/')
    }
}

impl FromStr for SolverSpec {
    type Err = SpecError;

    fn from_str(text: &str) -> Result<Self, SpecError> {
        Self::parse(text)
    }
}

impl TryFrom<String> for SolverSpec {
    type Error = SpecError;

    fn try_from(text: String) -> Result<Self, SpecError> {
        Self::parse(&text)
    }
}

impl From<SolverSpec> for String {
    fn from(spec: SolverSpec) -> String {
        spec.to_string()
    }
}

/// A word of a spec, in quotes where it would be read as another word, or as several.
fn quoted(word: &str) -> Cow<'_, str> {
    let is_special = |c: char| c.is_whitespace() || matches!(c, '\'' | '"' | '\\');
    let is_comment = word.starts_with('#');

    if word.is_empty() || is_comment || word.contains(is_special) {
        Cow::Owned(quote(word))
    } else {
        Cow::Borrowed(word)
    }
}

impl fmt::Display for SolverSpec {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.version {
            Some(version) => f.write_str(&quoted(&format!("{}@{version}", self.name)))?,
            None => f.write_str(&quoted(&self.name))?,
        }
        self.options.iter().try_for_each(|option| write!(f, " {}", quoted(option)))
    }
}

/// A version: parts between dots, compared as numbers where they are numbers.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Version(String);

impl Version {
    /// The version's text.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The first thing in a program's output that looks like a version:
    /// `Z3 version 4.8.10 - 64 bit`. That of its compiler does not count. A branch and commit stay
    /// in it, as in `1.4.3.dev+main-190adc3`.
    pub fn find_in(output: &str) -> Option<Version> {
        let own = output.split("compiled").next()?;
        own.split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '(' | ')' | '[' | ']'))
            .map(|word| word.trim_start_matches('v').trim_end_matches('.'))
            .filter(|word| word.contains('.'))
            .find_map(|word| match word.split_once('+') {
                Some((number, build)) => {
                    let build = build.replace(|c: char| !is_allowed_in_version(c), "-");
                    format!("{number}+{build}").parse().ok()
                }
                None => word.parse().ok(),
            })
    }

    /// The version without its branch and commit, which do not tell the older of two builds.
    #[must_use]
    pub fn without_commit(&self) -> Version {
        Version(self.0.split('+').next().unwrap_or_default().to_owned())
    }

    /// The same of a version's text; `None` if it is none.
    pub fn number_in(text: &str) -> Option<Version> {
        text.parse().ok().as_ref().map(Version::without_commit)
    }

    /// Whether one is the beginning of the other, part by part: `1.5` and `1.5.118`, but not `1.5`
    /// and `1.51`.
    pub fn agrees_with(&self, other: &Version) -> bool {
        self.0.split('.').zip(other.0.split('.')).all(|(ours, theirs)| ours == theirs)
    }

    pub(crate) fn part_count(&self) -> usize {
        self.0.split('.').count()
    }
}

/// A version becomes part of file names, and follows the `@` of a label.
fn is_allowed_in_version(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '.' | '-' | '+' | '_')
}

impl Ord for Version {
    fn cmp(&self, other: &Self) -> Ordering {
        let key = |part: &str| (part.parse::<u64>().ok(), part.to_owned());
        self.0.split('.').map(key).cmp(other.0.split('.').map(key))
    }
}

impl PartialOrd for Version {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl FromStr for Version {
    type Err = SpecError;

    fn from_str(text: &str) -> Result<Self, SpecError> {
        let valid = text.starts_with(|c: char| c.is_ascii_digit())
            && text.chars().all(is_allowed_in_version)
            && !text.contains("..");
        if valid {
            Ok(Version(text.to_owned()))
        } else {
            Err(SpecError::NotAVersion(text.to_owned()))
        }
    }
}

impl TryFrom<String> for Version {
    type Error = SpecError;

    fn try_from(text: String) -> Result<Self, SpecError> {
        text.parse()
    }
}

impl From<Version> for String {
    fn from(version: Version) -> String {
        version.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_developers_build_keeps_its_commit_and_never_gets_its_compilers_version() {
        let of = |first: &str| {
            let banner = format!("cvc5 {first}\ncompiled with GCC version 13.3.0");
            Version::find_in(&banner).map(|version| version.to_string())
        };

        assert_eq!(of("1.4.3.dev+fix/sets@190adc3").as_deref(), Some("1.4.3.dev+fix-sets-190adc3"));
        assert_eq!(of("of no number"), None);
    }

    fn version(text: &str) -> Version {
        text.parse().expect("a version")
    }

    #[test]
    fn a_spec_is_a_name_a_version_and_options() {
        let spec =
            SolverSpec::parse("z3@4.8.10 rewriter.flat=false smt.arith.solver=2").expect("spec");
        assert_eq!(spec.name, "z3");
        assert_eq!(spec.version, Some(version("4.8.10")));
        assert_eq!(spec.options, ["rewriter.flat=false", "smt.arith.solver=2"]);
        for text in ["z3str3", "cvc4@1.8", "z3@4.8.10 rewriter.flat=false"] {
            assert_eq!(SolverSpec::parse(text).expect("spec").to_string(), text);
        }
    }

    #[test]
    fn a_spec_is_read_again_as_it_is_written_whatever_is_in_a_path_or_an_option() {
        let written =
            SolverSpec::parse("'/my solvers/z3' \"--tactic=(then a b)\" x=1").expect("spec");
        assert_eq!(
            (written.name.as_str(), &written.options[..]),
            ("/my solvers/z3", &["--tactic=(then a b)", "x=1"].map(str::to_owned)[..])
        );
        assert_eq!(written.to_string(), "'/my solvers/z3' '--tactic=(then a b)' x=1");
        let folder = SolverSpec::parse("/z3@8/.").expect("spec");
        assert_eq!(SolverSpec::parse(&folder.to_string()), Ok(folder));
        for name in
            ["/a b/z3", "/it's/z3", "/\"q\"/z3", "/back\\slash/z3", "/at@1.2/z3", "/tab\there/z3"]
        {
            for option in ["", "a b", "it's", "\\", "--x=\"y\"", "*", "#x"] {
                for version in [None, Some(version("4.8.10"))] {
                    let spec = SolverSpec {
                        name: name.to_owned(),
                        version,
                        options: vec![option.to_owned()],
                    };
                    assert_eq!(SolverSpec::parse(&spec.to_string()), Ok(spec));
                }
            }
        }
    }

    #[test]
    fn what_is_no_spec_is_refused() {
        std::assert_matches!(SolverSpec::parse("'./my z3"), Err(SpecError::OpenQuote(_)));
        std::assert_matches!(SolverSpec::parse(" "), Err(SpecError::NoName(_)));
        std::assert_matches!(SolverSpec::parse("@1.0"), Err(SpecError::NoName(_)));
        std::assert_matches!(SolverSpec::parse("z3@"), Err(SpecError::NotAVersion(_)));
        std::assert_matches!(SolverSpec::parse("z3@../../x"), Err(SpecError::NotAVersion(_)));
        std::assert_matches!(SolverSpec::parse("z3@1/2"), Err(SpecError::NotAVersion(_)));
    }

    #[test]
    fn versions_compare_by_number_and_are_found_in_what_solvers_print() {
        assert!(version("4.8.9") < version("4.8.10"));
        assert!(version("4.8.10") < version("4.8.10.0"));
        assert!(version("4.8.17") < version("5.4.1"));
        let found = |text| Version::find_in(text).map(String::from);
        assert_eq!(found("Z3 version 4.8.10 - 64 bit\n").as_deref(), Some("4.8.10"));
        assert_eq!(
            found("This is CVC4 version 1.6\ncompiled with GCC version 5.4.0 20160609").as_deref(),
            Some("1.6")
        );
        assert_eq!(found("This is cvc5 version 1.0.3\n").as_deref(), Some("1.0.3"));
        assert_eq!(found("Yices 2.6.5\nCopyright SRI International.").as_deref(), Some("2.6.5"));
        assert_eq!(found("no version"), None);
        assert!(version("1.5").agrees_with(&version("1.5.118.6b56be4.121013")));
        assert!(version("4.8.10.0").agrees_with(&version("4.8.10")));
        assert!(!version("1.5").agrees_with(&version("1.51")));
    }
}
