//! Plants need no compiler: the first bytes of a function become `mov eax, N; ret`.

use std::fs::{self, OpenOptions};
use std::os::unix::fs::{FileExt, OpenOptionsExt};
use std::path::Path;

use anyhow::{Context, ensure};
use object::{Architecture, Object, ObjectSection, ObjectSymbol, SymbolKind};

use super::Plant;
use crate::defects::explain::readable;

const PATCH_BYTES: usize = 6;

/// An executable, and where the planted functions begin in it.
#[derive(Debug)]
pub(super) struct Binary {
    bytes: Vec<u8>,
    offsets: Vec<(Plant, usize)>,
}

impl Binary {
    pub(super) fn read(path: &Path, plants: &[Plant]) -> anyhow::Result<Self> {
        let bytes = fs::read(path).with_context(|| format!("cannot read {}", path.display()))?;
        let file = object::File::parse(&*bytes)
            .ok()
            .filter(|file| file.architecture() == Architecture::X86_64);
        let file = file.with_context(|| {
            format!("{} is not an x86-64 executable, so it cannot be planted", path.display())
        })?;
        let mut offsets = Vec::new();
        for plant in plants {
            // A name with a dot is a part or a copy that the compiler made, which is called in
            // another way.
            let is_named = |name: &str| {
                name.contains(plant.name())
                    && !name.contains('.')
                    && readable(name) == plant.function
            };
            let functions = file
                .symbols()
                .filter(|it| it.kind() == SymbolKind::Text && it.size() >= PATCH_BYTES as u64);
            let before = offsets.len();
            offsets.extend(functions.filter(|it| it.name().is_ok_and(is_named)).filter_map(
                |function| {
                    let section = file.section_by_index(function.section_index()?).ok()?;
                    let offset = (section.file_range()?.0
                        + function.address().checked_sub(section.address())?)
                        as usize;
                    (offset + PATCH_BYTES <= bytes.len()).then(|| (plant.clone(), offset))
                },
            ));
            ensure!(
                offsets.len() > before,
                "{} has no function {}; `nm -C` lists its functions",
                path.display(),
                plant.function
            );
        }
        Ok(Binary { bytes, offsets })
    }

    /// Makes `copy` the executable with just these plants. Of a copy that exists, only the plants'
    /// bytes are written.
    pub(super) fn write(&self, copy: &Path, planted: &[Plant]) -> std::io::Result<()> {
        let file =
            OpenOptions::new().write(true).create(true).truncate(false).mode(0o755).open(copy)?;
        if file.metadata()?.len() != self.bytes.len() as u64 {
            file.write_all_at(&self.bytes, 0)?;
        }
        self.offsets.iter().try_for_each(|(plant, offset)| {
            let patch = [&[0xb8][..], &plant.returns.to_le_bytes(), &[0xc3]].concat();
            let original = &self.bytes[*offset..offset + PATCH_BYTES];
            file.write_all_at(
                if planted.contains(plant) { &patch } else { original },
                *offset as u64,
            )
        })
    }
}
