//! What pages for people call a user's own build. Records and commands keep its whole path.

use std::path::{Path, PathBuf};

use msf_solvers::solver::profile::SolverSpec;
use msf_support::markdown::plain;

/// The text with `build/z3@5.5.0` for `/home/me/z3/build/z3@5.5.0`, and with further folders where
/// two builds need them.
pub(crate) fn with_short_names(text: &str, solvers: &[&str]) -> String {
    let paths = paths_of(solvers);
    paths.iter().fold(text.to_owned(), |text, path| {
        let short = shortest(Path::new(path), &paths).display().to_string();
        text.replace(&format!("{}@", plain(path)), &format!("{}@", plain(&short)))
    })
}

/// The end of `solver` that [`with_short_names`] leaves, for text that is not Markdown.
pub(crate) fn short_name<'a>(solver: &'a str, solvers: &[&str]) -> &'a str {
    let paths = paths_of(solvers);
    let short = |path: &String| {
        solver.strip_prefix(path.strip_suffix(shortest(Path::new(path), &paths).to_str()?)?)
    };
    paths.iter().find(|path| solver.starts_with(*path)).and_then(short).unwrap_or(solver)
}

/// Those of the solvers that are builds, the longest first, because one path may be the end of
/// another.
fn paths_of(solvers: &[&str]) -> Vec<String> {
    let specs = solvers.iter().filter_map(|it| SolverSpec::parse(it).ok());
    let mut paths: Vec<String> = specs.filter(SolverSpec::is_path).map(|it| it.name).collect();
    paths.sort_by_key(|path| std::cmp::Reverse(path.len()));
    paths
}

/// The end of a path in which no other one ends. It keeps one folder, so that it differs from a
/// release's name.
fn shortest(path: &Path, all: &[String]) -> PathBuf {
    let parts: Vec<_> = path.components().collect();
    let mut ends =
        (2..parts.len()).map(|count| parts[parts.len() - count..].iter().collect::<PathBuf>());
    let is_own = |end: &PathBuf| {
        all.iter().map(Path::new).all(|other| other == path || !other.ends_with(end))
    };
    ends.find(is_own).unwrap_or_else(|| path.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn short(solvers: &[&str]) -> String {
        with_short_names(&solvers.join(" against "), solvers)
    }

    #[test]
    fn a_build_is_named_by_as_little_of_its_path_as_tells_it_from_the_others() {
        assert_eq!(
            short(&["/home/me/z3/build/z3@5.4.2", "z3@5.4.2"]),
            "build/z3@5.4.2 against z3@5.4.2"
        );
        assert_eq!(
            short(&["/a/new/build/z3@1.0", "/a/old/build/z3@1.0"]),
            "new/build/z3@1.0 against old/build/z3@1.0"
        );
        assert_eq!(
            short(&["/a/b/z3@1.0", "/a/b/z3@1.0 flat=false"]),
            "b/z3@1.0 against b/z3@1.0 flat=false"
        );
        assert_eq!(short(&["/b/z3@1.0", "/c/a/b/z3@1.0"]), "/b/z3@1.0 against a/b/z3@1.0");
    }

    #[test]
    fn a_command_keeps_the_whole_path() {
        let command = "`/a/build/z3 instance.smt2`";
        assert_eq!(with_short_names(command, &["/a/build/z3@5.4.2"]), command);
    }
}
