//! Whether two paths are one program.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::path::Path;

/// Whether two paths are one program: the same file, or files of the same content. Of scripts the
/// content says little: what they run may depend on where they are.
pub fn is_same_file(one: &Path, other: &Path) -> bool {
    if let (Ok(one), Ok(other)) = (fs::canonicalize(one), fs::canonicalize(other))
        && one == other
    {
        return true;
    }
    let length =
        |path: &Path| fs::metadata(path).ok().filter(fs::Metadata::is_file).map(|it| it.len());
    length(one).is_some()
        && length(one) == length(other)
        && has_same_content(one, other).unwrap_or(false)
}

fn has_same_content(one: &Path, other: &Path) -> io::Result<bool> {
    let (mut one, mut other) =
        (BufReader::new(File::open(one)?), BufReader::new(File::open(other)?));
    if one.fill_buf()?.starts_with(b"#!") {
        return Ok(false);
    }
    loop {
        let (ours, theirs) = (one.fill_buf()?, other.fill_buf()?);
        let length = ours.len().min(theirs.len());
        if length == 0 {
            return Ok(ours.is_empty() && theirs.is_empty());
        }
        if ours[..length] != theirs[..length] {
            return Ok(false);
        }
        one.consume(length);
        other.consume(length);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_of_a_program_are_one_program_and_copies_of_a_script_may_be_two() {
        let folder = tempfile::tempdir().expect("a folder");
        let file = |name: &str, text: &str| {
            let path = folder.path().join(name);
            fs::write(&path, text).expect("a file");
            path
        };
        let (program, copy, other) =
            (file("a", "\x7fELF 1"), file("b", "\x7fELF 1"), file("c", "\x7fELF 2"));
        assert!(is_same_file(&program, &copy) && !is_same_file(&program, &other));
        let (script, copy) = (file("d", "#!/bin/sh\nexec ./z3"), file("e", "#!/bin/sh\nexec ./z3"));
        assert!(is_same_file(&script, &script) && !is_same_file(&script, &copy));
        let link = folder.path().join("link");
        std::os::unix::fs::symlink(&script, &link).expect("a link");
        assert!(is_same_file(&script, &link));
        assert!(!is_same_file(&folder.path().join("nowhere"), &folder.path().join("nowhere else")));
    }
}
