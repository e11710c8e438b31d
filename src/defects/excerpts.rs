//! How much of a long text or list a message or a report shows.

/// Items of a list.
pub(crate) const MOST_LISTED: usize = 10;
/// Characters of a command, a name or an example within a line.
pub(crate) const MOST_IN_LINE: usize = 100;
/// Characters of a term or a message that is the evidence itself.
pub(crate) const MOST_QUOTED: usize = 240;
/// Bytes of a further script, which lies beside the report in any case.
pub(crate) const MOST_OF_FURTHER_SCRIPT: usize = 4096;
/// Bytes of the script that a page is about. An issue on GitHub has at most 65,536 characters.
pub(crate) const MOST_OF_SCRIPT: usize = 50_000;
