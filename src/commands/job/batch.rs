//! Making many scripts on several threads, in an order that does not depend on them.

use std::num::NonZeroUsize;
use std::path::PathBuf;

use super::destination::{write_one, write_stream};
use super::place::new_folder;
use msf_support::number::positive;
use msf_support::parallel;

/// How many scripts a thread makes at a time.
const CHUNK: usize = 1024;
/// What stands between scripts on standard output, so that a solver can read them all at once.
const SEPARATOR: &str = "(reset)\n";

/// How many scripts are to be made, and where they go. These arguments may come before or after the
/// kind or strategy.
#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = "Scripts")]
pub(crate) struct Batch {
    /// Number of scripts
    #[arg(
        short = 'n',
        long,
        default_value = "1",
        global = true,
        value_parser = positive::<NonZeroUsize>
    )]
    pub count: NonZeroUsize,
    /// An empty or new folder for the scripts, 000001.smt2 and so on [default: standard output,
    /// separated by (reset)]
    #[arg(long, short, global = true)]
    pub out: Option<PathBuf>,
    /// The random seed. The same seed gives the same scripts, whatever --jobs is
    #[arg(long, default_value_t = 0, global = true)]
    pub seed: u64,
    /// Number of threads
    #[arg(long, short, default_value = "1", global = true, value_parser = positive::<NonZeroUsize>)]
    pub jobs: NonZeroUsize,
}

impl Batch {
    /// Makes the scripts with `make`, which appends the text of the script with a number, from 1,
    /// and writes them where the user wants them. `workspace` gives working memory, which serves
    /// several scripts of one thread.
    pub(crate) fn write<W>(
        &self,
        workspace: impl Fn() -> W + Sync,
        make: impl Fn(&mut W, usize, &mut String) -> anyhow::Result<()> + Sync,
    ) -> anyhow::Result<()> {
        self.write_only(self.count.get(), workspace, make)
    }

    /// As [`Self::write`], but `count` scripts.
    pub(crate) fn write_only<W>(
        &self,
        count: usize,
        workspace: impl Fn() -> W + Sync,
        make: impl Fn(&mut W, usize, &mut String) -> anyhow::Result<()> + Sync,
    ) -> anyhow::Result<()> {
        self.out.as_deref().map_or(Ok(()), new_folder)?;
        let digits = count.to_string().len().max(6);
        let pool = msf_support::threads::thread_pool(self.jobs.get())?;
        let jobs = pool.current_num_threads();
        // A round holds one chunk per thread in memory, and is written in order.
        for round in (1..=count).step_by(CHUNK * jobs) {
            let starts: Vec<usize> =
                (0..jobs).map(|job| round + job * CHUNK).filter(|&start| start <= count).collect();
            let chunk = |&start: &usize| -> anyhow::Result<String> {
                let mut space = workspace();
                let mut text = String::new();
                for number in start..(start + CHUNK).min(count + 1) {
                    if self.out.is_none() && number > 1 {
                        text.push_str(SEPARATOR);
                    }
                    make(&mut space, number, &mut text)?;
                    if let Some(folder) = &self.out {
                        write_one(&folder.join(format!("{number:0digits$}.smt2")), &text)?;
                        text.clear();
                    }
                }
                Ok(text)
            };
            let texts: Vec<String> =
                pool.install(|| parallel::try_map::<_, _, anyhow::Error>(starts.iter(), chunk))?;
            if self.out.is_none() {
                texts.iter().try_for_each(|text| write_stream(text))?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::job::place::NotEmpty;

    #[test]
    fn files_are_numbered_and_never_overwritten() {
        let scratch = tempfile::tempdir().expect("a temporary folder");
        let folder = scratch.path().join("new");
        let one = NonZeroUsize::MIN;
        let batch = Batch { count: one, out: Some(folder.clone()), seed: 0, jobs: one };
        let make = |(): &mut (), _: usize, text: &mut String| {
            text.push_str("(check-sat)\n");
            anyhow::Ok(())
        };

        batch.write_only(12, || (), make).expect("an empty folder");
        let last = std::fs::read_to_string(folder.join("000012.smt2")).expect("the file");
        assert_eq!(last, "(check-sat)\n");
        assert!(batch.write(|| (), make).is_err_and(|error| error.is::<NotEmpty>()));
    }
}
