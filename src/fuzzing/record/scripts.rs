//! `observations/scripts`: every script that a run bred, one frame for each generation. With them a
//! replay and a resumed run do not depend on the generators and mutations of the program that reads
//! them.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::frame::{self, FrameSpan};
use super::log::scan;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_solvers::compression::{LEVEL, decompress};
use msf_solvers::evaluate::evaluation::{BredScript, Origin, ScriptId};
use msf_support::storage::file::AppendFile;
use msf_support::storage::{RecordError, names};

/// The file within `observations/`.
const FILE: &str = "scripts";
/// The dialect that spells every operator.
const DIALECT: Dialect = Dialect::SmtLib26;
/// Most bytes that a generation may be unpacked.
const LARGEST_GENERATION: u64 = 1 << 30;

/// The head of a frame. Its body is the compressed JSON of the generation's scripts.
#[derive(Serialize, Deserialize)]
struct Head {
    generation: u32,
}

#[derive(Serialize, Deserialize)]
struct Record {
    id: ScriptId,
    slot: u32,
    origin: Origin,
    operator: String,
    parents: Vec<ScriptId>,
    /// Hexadecimal.
    fingerprint: String,
    script: String,
}

/// The recorded generations of a run.
#[derive(Debug)]
pub(crate) struct ScriptLog {
    file: AppendFile,
    places: BTreeMap<u32, FrameSpan>,
}

impl ScriptLog {
    /// Opens the file of the run in `root` to go on with it, or makes it.
    pub(super) fn open(root: &Path) -> Result<Self, RecordError> {
        Self::index(AppendFile::open(&root.join(names::OBSERVATIONS).join(FILE))?)
    }

    /// Opens it for reading; none if the run has none, as in formats 1 and 2.
    pub(crate) fn read(root: &Path) -> Result<Option<Self>, RecordError> {
        let path = root.join(names::OBSERVATIONS).join(FILE);
        path.is_file().then(|| Self::index(AppendFile::read_only(&path)?)).transpose()
    }

    /// Damage, and what a killed process left of a frame, are passed over: that generation is bred
    /// again.
    fn index(file: AppendFile) -> Result<Self, RecordError> {
        let mut log = ScriptLog { file, places: BTreeMap::new() };
        let mut next = Some(0);
        while let Some(offset) = next {
            let Some(bytes) = scan::frame_at(&log.file, offset)? else {
                next = scan::next_frame(&log.file, offset + 1)?;
                continue;
            };
            if let Some(Head { generation }) =
                frame::decode(&bytes).and_then(|(head, ..)| serde_json::from_slice(head).ok())
            {
                log.note(generation, FrameSpan { offset, length: bytes.len() });
            }
            next = Some(offset + bytes.len() as u64);
        }
        Ok(log)
    }

    /// A generation that is bred again makes those behind it void.
    fn note(&mut self, generation: u32, place: FrameSpan) {
        self.places.split_off(&generation);
        self.places.insert(generation, place);
    }

    /// Whether a generation is recorded.
    pub(crate) fn has(&self, generation: u32) -> bool {
        self.places.contains_key(&generation)
    }

    /// Fails if the file has lost a generation. One without the first may be of an older format.
    pub(crate) fn check_has(&self, generation: u32) -> Result<(), RecordError> {
        if self.has(generation) || !self.has(0) {
            return Ok(());
        }

        let reason =
            format!("it lacks generation {generation}, which the replay cannot breed again");
        Err(RecordError::damaged(self.file.path(), reason))
    }

    /// The scripts of a generation; none if it is not recorded, or one of them cannot be
    /// read.
    pub(crate) fn generation(
        &self,
        generation: u32,
    ) -> Result<Option<Vec<Arc<BredScript>>>, RecordError> {
        let Some(place) = self.places.get(&generation) else { return Ok(None) };
        let bytes = self.file.read_at(place.offset, place.length)?;
        let records = frame::decode(&bytes).and_then(|(_, body, _)| {
            serde_json::from_slice::<Vec<Record>>(&decompress(body, LARGEST_GENERATION)?).ok()
        });
        Ok(records.and_then(|records| {
            records.into_iter().map(|record| record.bred_script(generation)).collect()
        }))
    }

    /// Records a generation, before any of it is evaluated.
    pub(super) fn append(
        &mut self,
        generation: u32,
        scripts: &[Arc<BredScript>],
    ) -> Result<(), RecordError> {
        let records: Vec<Record> = scripts.iter().map(|bred| Record::of(bred)).collect();
        let damaged = |error| RecordError::damaged(self.file.path(), error);
        let head = serde_json::to_vec(&Head { generation }).map_err(damaged)?;
        let json = serde_json::to_vec(&records).map_err(damaged)?;
        let body =
            zstd::bulk::compress(&json, LEVEL).map_err(RecordError::write(self.file.path()))?;
        let (offset, bytes) = (self.file.length(), frame::encode(&head, &body));
        self.file.append(&bytes)?;
        self.note(generation, FrameSpan { offset, length: bytes.len() });
        Ok(())
    }

    /// Makes sure that what was appended survives a power cut.
    pub(super) fn sync(&self) -> Result<(), RecordError> {
        self.file.sync()
    }
}

impl Record {
    fn of(bred: &BredScript) -> Self {
        Record {
            id: bred.id,
            slot: bred.slot,
            origin: bred.origin.clone(),
            operator: bred.operator.clone(),
            parents: bred.parents.clone(),
            fingerprint: format!("{:032x}", bred.fingerprint),
            // One that cannot be printed leaves a text that cannot be read.
            script: bred.script.to_text(DIALECT).unwrap_or_else(|_| "(".to_owned()),
        }
    }

    fn bred_script(self, generation: u32) -> Option<Arc<BredScript>> {
        let Record { id, slot, origin, operator, parents, fingerprint, script } = self;
        let script =
            parse(&script, FILE, &ParseOptions { dialect: Some(DIALECT) }).ok()?.compacted();
        let fingerprint = u128::from_str_radix(&fingerprint, 16).ok()?;
        Some(Arc::new(BredScript {
            id,
            generation,
            slot,
            script,
            origin,
            operator,
            parents,
            fingerprint,
        }))
    }
}
