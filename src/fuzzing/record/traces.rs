//! The traces of the living: kept until nobody needs to be compared with them any more.

use std::path::{Path, PathBuf};

use msf_solvers::trace::Trace;
use msf_support::storage::{RecordError, if_there, write_atomically};

/// The folder of traces, one file per script.
#[derive(Debug)]
pub(crate) struct TraceStore {
    folder: PathBuf,
}

impl TraceStore {
    /// Opens the folder, or makes it.
    pub(super) fn open(folder: &Path) -> Result<Self, RecordError> {
        std::fs::create_dir_all(folder).map_err(RecordError::write(folder))?;
        Ok(TraceStore { folder: folder.to_owned() })
    }

    fn path(&self, id: u32) -> PathBuf {
        self.folder.join(id.to_string())
    }

    /// Keeps a script's trace, so that it survives a power cut. On a local disk that takes 0.4
    /// to 0.9 ms more than a plain write (traces of 4 KB to 2 MB), and the evaluation before it
    /// seconds.
    pub(crate) fn save(&self, id: u32, trace: &Trace) -> Result<(), RecordError> {
        write_atomically(&self.path(id), &trace.encode())
    }

    /// A script's trace, which has so many lines; `None` if it was not kept, or is damaged: it
    /// can be made again.
    pub(crate) fn load(&self, id: u32, lines: u64) -> Option<Trace> {
        let path = self.path(id);
        let decode = |bytes: Vec<u8>| {
            Trace::decode_of_length(&bytes, lines).map_err(|it| RecordError::damaged(&path, it))
        };
        let trace = if_there(&path, std::fs::read).transpose()?.and_then(decode);
        trace.inspect_err(|error| tracing::warn!(%error, "a trace is lost")).ok()
    }

    /// Forgets all traces but those of the living.
    pub(super) fn keep_only(&self, is_alive: impl Fn(u32) -> bool) -> Result<(), RecordError> {
        let content = std::fs::read_dir(&self.folder).map_err(RecordError::read(&self.folder))?;
        for entry in content {
            let path = entry.map_err(RecordError::read(&self.folder))?.path();
            let id =
                path.file_name().and_then(|name| name.to_str()).and_then(|name| name.parse().ok());
            if !id.is_some_and(&is_alive) {
                std::fs::remove_file(&path).map_err(RecordError::write(&path))?;
            }
        }
        Ok(())
    }
}
