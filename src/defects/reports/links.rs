//! Links from our pages to the files beside them.

use std::path::{Component, Path, PathBuf};

/// The link from a page in the folder `page` to a file in `folder`.
pub(crate) fn link_between(page: &Path, folder: &Path, file: &str) -> String {
    encode(&find_way(page, folder).join(file).display().to_string())
}

/// The relative path from one folder to another. If one does not exist, the other as it is.
fn find_way(from: &Path, to: &Path) -> PathBuf {
    let (Ok(from), Ok(to)) = (from.canonicalize(), to.canonicalize()) else { return to.to_owned() };
    let shared =
        from.components().zip(to.components()).take_while(|(one, other)| one == other).count();

    let up = from.components().skip(shared).map(|_| Component::ParentDir);
    up.chain(to.components().skip(shared)).collect()
}

/// Percent-encodes everything but unreserved characters and slashes.
fn encode(path: &str) -> String {
    path.bytes().fold(String::with_capacity(path.len()), |link, byte| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'~' | b'/' => {
            link + &char::from(byte).to_string()
        }
        other => link + &format!("%{other:02X}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_go_up_to_the_shared_folder_and_down_again() {
        let folder = tempfile::tempdir().unwrap();
        let page = folder.path().join("out/page");
        let run = folder.path().join("runs/a b/001");
        std::fs::create_dir_all(&page).unwrap();
        std::fs::create_dir_all(&run).unwrap();

        assert_eq!(link_between(&page, &run, "a.md"), "../../runs/a%20b/001/a.md");
        assert_eq!(link_between(&run.join("."), &run, "a.md"), "a.md");
    }

    #[test]
    fn a_link_cannot_name_a_scheme() {
        assert_eq!(encode("../a b/javascript:x?#%.csv"), "../a%20b/javascript%3Ax%3F%23%25.csv");
    }
}
