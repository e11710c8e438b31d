//! What pages for people call a user's own build, and a function. Records and private commands keep
//! the whole names.

use std::path::{Path, PathBuf};

use msf_smt::smtlib::symbol::Symbol;
use msf_solvers::solver::profile::SolverSpec;
use msf_support::markdown::plain;
use msf_support::order::Order;

/// Folders that may be part of a short name. Any other may be named after the user or a project.
const USUAL_FOLDERS: &str = "bad bin build debug good install main master new old release";

/// The text with `build/z3@5.5.0` for `/home/me/z3/build/z3@5.5.0`.
pub(crate) fn with_short_names(text: &str, solvers: &[&str]) -> String {
    name_builds(solvers).iter().fold(text.to_owned(), |text, (path, short)| {
        text.replace(&format!("{}@", plain(path)), &format!("{}@", plain(short)))
    })
}

/// The same for one solver's name, and for text that is not Markdown.
pub(crate) fn short_name<'a>(solver: &'a str, solvers: &[&str]) -> &'a str {
    let builds = name_builds(solvers);
    let short = builds.iter().fold(solver.to_owned(), |it, (path, short)| it.replace(path, short));
    if short == solver { solver } else { Symbol::new(&short).as_str() }
}

/// A C++ function with only its two innermost scopes. One is too few, because many of Z3's classes
/// are called `imp`.
pub(super) fn without_namespaces(function: &str) -> &str {
    let before_arguments = function.split('<').next().unwrap_or(function);
    let cut = before_arguments.rmatch_indices("::").nth(2);

    cut.map_or(function, |(position, separator)| &function[position + separator.len()..])
}

/// Markdown for others: builds have their short names in commands too, and of any other absolute
/// path only the file's name is left. Scripts and programs stay as they are.
pub(crate) fn without_paths(text: &str, solvers: &[&str]) -> String {
    let builds = name_builds(solvers);
    let mut fence: Option<&str> = None;
    let mut out = String::with_capacity(text.len());

    for line in text.split_inclusive('\n') {
        match fence {
            Some(open) if line.trim_end() == open => fence = None,
            Some(_) => {}
            None if line.starts_with("```") => {
                fence = ["smt2\n", "python\n"].iter().find_map(|it| line.strip_suffix(it));
            }
            None => {
                let short = builds.iter().fold(line.to_owned(), |line, (path, short)| {
                    line.replace(path, short).replace(&plain(path), short)
                });
                out += &cut_paths(&short);
                continue;
            }
        }
        out += line;
    }
    out
}

fn cut_paths(line: &str) -> String {
    let mut out = String::new();
    let mut rest = line;

    while let Some((before, after)) = rest.split_once('/') {
        out += before;
        let opening = out.chars().next_back().unwrap_or(' ');
        // Only a quoted path can have blanks.
        let ends = if opening == '\'' { "'\n" } else { " `'\")|\n" };
        let path = after.split(|it: char| ends.contains(it)).next().unwrap_or_default();

        if let Some(last) = path.rfind('/').filter(|_| " `'=([".contains(opening)) {
            rest = &after[last + 1..];
        } else {
            out.push('/');
            rest = after;
        }
    }
    out + rest
}

/// The path and short name of each solver that is a build. The longest path comes first, because
/// one may be the end of another.
fn name_builds(solvers: &[&str]) -> Vec<(String, String)> {
    let specs = solvers.iter().filter_map(|it| SolverSpec::parse(it).ok());
    let mut paths: Vec<String> = specs.filter(SolverSpec::is_path).map(|it| it.name).collect();
    paths.sort();
    paths.dedup();

    let name = |(path, number): (&String, usize)| {
        let file = Path::new(path).file_name().unwrap_or_default();
        let has_namesake = paths.iter().any(|it| it != path && Path::new(it).ends_with(file));
        let folder = if has_namesake { format!("build{number}") } else { "build".to_owned() };

        let short = find_usual_end(Path::new(path), &paths);
        (path.clone(), short.unwrap_or_else(|| Path::new(&folder).join(file)).display().to_string())
    };
    let mut builds: Vec<_> = paths.iter().zip(1..).map(name).collect();
    builds.order_by_key(|(path, _)| std::cmp::Reverse(path.len()));
    builds
}

/// The shortest end of a path in which no other one ends, if it has only usual folders. It keeps
/// one folder, so that it differs from a release's name.
fn find_usual_end(path: &Path, all: &[String]) -> Option<PathBuf> {
    let parts: Vec<_> = path.iter().collect();
    let is_usual = |&start: &usize| USUAL_FOLDERS.split(' ').any(|it| parts[start] == it);
    let starts = (0..parts.len().saturating_sub(1)).rev().take_while(is_usual);

    starts
        .map(|start| parts[start..].iter().collect::<PathBuf>())
        .find(|end| all.iter().map(Path::new).all(|other| other == path || !other.ends_with(end)))
}

/// The short name and the version of one of these solvers.
pub(crate) fn split_label<'a>(solver: &'a str, all: &[String]) -> (&'a str, &'a str) {
    let short = short_name(solver, &Vec::from_iter(all.iter().map(String::as_str)));
    short.split_once('@').unwrap_or((short, ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn short(solvers: &[&str]) -> String {
        with_short_names(&solvers.join(" against "), solvers)
    }

    #[test]
    fn a_function_keeps_two_scopes_and_its_template_arguments() {
        for (function, expected) in [
            ("cvc5::internal::theory::Rewriter::rewriteTo", "theory::Rewriter::rewriteTo"),
            ("a::b::c::Matrix<a::b::Rational>::add", "b::c::Matrix<a::b::Rational>::add"),
            ("th_rewriter::operator()", "th_rewriter::operator()"),
            ("rewrite_eq_exp", "rewrite_eq_exp"),
        ] {
            assert_eq!(without_namespaces(function), expected);
        }
    }

    #[test]
    fn a_build_is_told_from_the_others_without_a_folder_that_the_user_has_named() {
        for (solvers, expected) in [
            (["/home/me/z3/build/z3@5.4.2", "z3@5.4.2"], "build/z3@5.4.2 against z3@5.4.2"),
            (["/a/new/build/z3@1", "/a/old/build/z3@1"], "new/build/z3@1 against old/build/z3@1"),
            (["/a/b/z3@1", "/a/b/z3@1 flat=false"], "build/z3@1 against build/z3@1 flat=false"),
            (["/b/z3@1", "/c/a/b/z3@1"], "build1/z3@1 against build2/z3@1"),
        ] {
            assert_eq!(short(&solvers), expected);
        }
    }

    #[test]
    fn a_private_command_keeps_the_whole_path() {
        let command = "`/a/build/z3 instance.smt2`";
        assert_eq!(with_short_names(command, &["/a/build/z3@5.4.2"]), command);
    }

    #[test]
    fn text_for_others_has_no_absolute_path() {
        let kept = "(/ a b) 3/8 </b> https://a.org/b/c\n```smt2\n(= s \" /a/b\")\n```\n";
        let text = format!("{kept}`/me/z3 x=/me/y.txt '/my home/w'` at /me/src/a.cpp:7\n");
        assert_eq!(
            without_paths(&text, &["/me/z3@1"]),
            format!("{kept}`build/z3 x=y.txt 'w'` at a.cpp:7\n")
        );
    }
}
