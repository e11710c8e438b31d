//! Unpacks archives of others: nothing is written outside of the folder, neither by a name nor
//! through a link.

use std::fs::{self, File};
use std::io::{self, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::path::{Component, Path, PathBuf};

use flate2::read::GzDecoder;
use tar::EntryType;

use crate::solver::process::Interrupt;

/// Unpacks a zip archive. Names lose what would lead out of `folder`, and no links are made.
pub(super) fn zip(archive: File, folder: &Path, interrupt: &Interrupt) -> io::Result<()> {
    let mut archive = zip::ZipArchive::new(BufReader::new(archive))?;
    for index in 0..archive.len() {
        stop_if(interrupt)?;
        let mut member = archive.by_index(index)?;
        let path = folder.join(member.mangled_name()?);
        if member.is_dir() {
            fs::create_dir_all(&path)?;
        } else {
            fs::create_dir_all(path.parent().unwrap_or(folder))?;
            io::copy(&mut member, &mut File::create(&path)?)?;
        }
    }
    Ok(())
}

/// Unpacks a compressed tar archive. A name or a link that leads out of `folder` and a device are
/// errors. Files keep their times, by which `make` goes, and of their rights only that to execute.
pub(super) fn tar_gz(archive: File, folder: &Path, interrupt: &Interrupt) -> io::Result<()> {
    let folder = folder.canonicalize()?;
    let mut archive = tar::Archive::new(GzDecoder::new(archive));
    for member in archive.entries()? {
        stop_if(interrupt)?;
        let mut member = member?;
        let name = member.path()?.into_owned();
        let refused = |why: &str| {
            io::Error::new(io::ErrorKind::InvalidData, format!("{} {why}", name.display()))
        };
        let kind = member.header().entry_type();
        match kind {
            EntryType::XGlobalHeader => continue,
            EntryType::Regular | EntryType::Directory | EntryType::Symlink | EntryType::Link => {}
            _ => return Err(refused("is neither a file, a folder nor a link")),
        }
        // The crate refuses to write through a link that leads outside, and passes over a name that
        // does.
        if !member.unpack_in(&folder)? {
            return Err(refused("lies outside of the archive's folder"));
        }
        let path = folder.join(name.components().filter(is_name).collect::<PathBuf>());
        // A hard link to a symbolic link is one too, in another place.
        if path.is_symlink() {
            if !leads_inside(&path, &folder)? {
                fs::remove_file(&path)?;
                return Err(refused("is a link that leads outside of the archive's folder"));
            }
        } else if kind != EntryType::Link {
            let executes = kind == EntryType::Directory || member.header().mode()? & 0o100 != 0;
            fs::set_permissions(
                &path,
                fs::Permissions::from_mode(if executes { 0o755 } else { 0o644 }),
            )?;
        }
    }
    Ok(())
}

fn is_name(component: &Component<'_>) -> bool {
    matches!(component, Component::Normal(_))
}

/// Whether a link stays inside `folder`, whatever is unpacked later: it goes up first and then only
/// down, because `..` behind a name that is a link could lead anywhere.
fn leads_inside(link: &Path, folder: &Path) -> io::Result<bool> {
    let home = link.parent().unwrap_or(folder).canonicalize()?;
    let Ok(below) = home.strip_prefix(folder) else { return Ok(false) };
    let target = fs::read_link(link)?;
    let steps: Vec<Component<'_>> =
        target.components().filter(|step| *step != Component::CurDir).collect();
    let up = steps.iter().take_while(|step| **step == Component::ParentDir).count();
    Ok(up <= below.components().count() && steps[up..].iter().all(is_name))
}

fn stop_if(interrupt: &Interrupt) -> io::Result<()> {
    if interrupt.is_set() { Err(io::Error::other("interrupted")) } else { Ok(()) }
}
