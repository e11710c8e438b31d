//! A command that we offer to the user. It is whole: a shell runs it as it is printed.

use std::fmt;
use std::path::Path;
use std::time::Duration;

use super::duration::format_duration;
use super::shell::quote;

#[derive(Clone, Debug)]
#[must_use]
pub struct Offer {
    /// The words after the program's name, quoted.
    words: Vec<String>,
}

impl Offer {
    /// A subcommand whose solvers and limits are on record, or that needs none.
    pub fn of(verb: &str) -> Self {
        Offer { words: vec![verb.to_owned()] }
    }

    /// A subcommand that runs solvers. They get the limit and the profiles that the user has
    /// chosen.
    pub fn of_runs(verb: &str, limit: Duration, profiles: Option<&Path>) -> Self {
        Offer::of(verb).with_time("--limit", Some(limit)).with_paths("--profiles", profiles)
    }

    /// The files or folders come right after the subcommand.
    pub fn on(mut self, paths: impl IntoIterator<Item = impl AsRef<Path>>) -> Self {
        self.words.splice(1..1, paths.into_iter().map(|path| quote(&as_argument(path.as_ref()))));
        self
    }

    /// Adds an option once for each value.
    pub fn with(
        mut self,
        option: &str,
        values: impl IntoIterator<Item = impl fmt::Display>,
    ) -> Self {
        for value in values {
            self.words.extend([option.to_owned(), quote(&value.to_string())]);
        }
        self
    }

    pub fn with_paths(
        self,
        option: &str,
        paths: impl IntoIterator<Item = impl AsRef<Path>>,
    ) -> Self {
        self.with(option, paths.into_iter().map(|path| as_argument(path.as_ref())))
    }

    pub fn with_time(self, option: &str, time: Option<Duration>) -> Self {
        self.with(option, time.map(format_duration))
    }

    pub fn with_flag(mut self, flag: Option<&str>) -> Self {
        self.words.extend(flag.map(str::to_owned));
        self
    }
}

/// A name that begins with a dash would be read as an option. A dash alone is standard input.
fn as_argument(path: &Path) -> String {
    let name = path.to_string_lossy();
    if name.starts_with('-') && name != "-" { format!("./{name}") } else { name.into_owned() }
}

impl fmt::Display for Offer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "mulstringfuzz {}", self.words.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_solvers_stay_one_argument_each() {
        let offer = Offer::of_runs("matrix", Duration::from_millis(300), Some(Path::new("p.toml")))
            .on(["my query.smt2", "-b.smt2"])
            .with("--solver", ["z3 flat=false"]);

        assert_eq!(
            offer.to_string(),
            "mulstringfuzz matrix 'my query.smt2' ./-b.smt2 --limit 300ms --profiles p.toml \
             --solver 'z3 flat=false'"
        );
    }
}
