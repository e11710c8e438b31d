//! Eq. 3 of the paper for the traces of two scripts, or for two trace files.

use std::io::{Read, Write};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use serde::Serialize;

use crate::commands::console::columns;
use crate::commands::job::input::{open, read_script};
use crate::defects::oracle::prover::{InstalledProver, Prover, Question};
use crate::defects::reduce::property::refusal;
use msf_smt::text;
use msf_solvers::evaluate::EvaluateError;
use msf_solvers::evaluate::{Fusion, Observe};
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::Interrupt;
use msf_solvers::solver::profile::SolverSpec;
use msf_solvers::solver::provision::{Cache, find, known_profiles, self_test};
use msf_solvers::trace::{
    Comparison, LineTexts, Trace, TraceLines, read_trace_and_texts, share, side_by_side,
};
use msf_support::duration::{format_duration, parse_duration};
use msf_support::number::{counted, positive};
use msf_support::stderr::say;

// No doc comment: it would replace the description of the subcommand.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct SimilarityRequest {
    /// A script, or a trace log; - is standard input
    #[arg(value_name = "A")]
    pub first: PathBuf,
    /// A second script or trace log, of the same kind as the first
    #[arg(value_name = "B")]
    pub second: PathBuf,
    /// The solver whose traces are compared: "NAME OPTION…", "NAME@VERSION OPTION…", or the path of
    /// an executable, "./build/z3 [like=NAME]"
    #[arg(long, value_name = "SOLVER", default_value = "z3str3")]
    pub target: SolverSpec,
    /// CPU time of each solver run
    #[arg(long, value_name = "TIME", default_value = "5s", value_parser = parse_duration)]
    pub limit: Duration,
    /// Scripts to run at once; --diff runs one at a time
    #[arg(
        long,
        short,
        value_name = "N",
        default_value = "1",
        value_parser = positive::<NonZeroUsize>
    )]
    pub jobs: NonZeroUsize,
    /// Ignore the numbers in identifiers when comparing lines
    #[arg(long)]
    pub ids: bool,
    /// The random seed of the target [default: its own]
    #[arg(long, value_name = "N")]
    pub seed: Option<u32>,
    /// A file with more solver profiles
    #[arg(long, value_name = "FILE")]
    pub profiles: Option<PathBuf>,
    /// Compare the first N lines of each trace only
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    pub max_lines: Option<u64>,
    /// Print both traces side by side, with common lines marked (`=`), as wide as the terminal
    #[arg(long, conflicts_with = "json")]
    pub diff: bool,
}

/// Seconds that a user waits without being told.
const LONG: f64 = 10.0;
/// Word updates that take less than that on every machine: nothing is estimated below.
const LARGE_WORK: u64 = 200_000_000;

/// The result.
#[derive(Clone, Copy, Debug, Serialize)]
struct Row {
    similarity: f64,
    common_lines: u64,
    trace_lines_a: u64,
    trace_lines_b: u64,
}

/// Bytes at the beginning of a file that tell what it is.
const LOOKED_AT: u64 = 64 << 10;

/// What a file holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Script,
    Trace,
}

/// The two traces of a request, with the texts of their lines if it asks for the difference.
#[derive(Debug)]
pub(crate) struct Traces {
    first: Trace,
    second: Trace,
    texts: Option<LineTexts>,
}

impl Traces {
    /// Compares them exactly. If that takes long, it first says how long.
    fn compare(&self) -> Row {
        let comparison = Comparison::of(&self.first, &self.second);
        let lines = (self.first.len(), self.second.len());
        if comparison.work() > LARGE_WORK {
            say_how_long(comparison.seconds(), lines);
        }
        let common_lines = comparison.common_lines();
        let similarity = share(common_lines, lines);
        Row { similarity, common_lines, trace_lines_a: lines.0, trace_lines_b: lines.1 }
    }

    /// Prints the similarity, with both traces side by side if that is asked for.
    pub(crate) fn print(&self, json: bool, output: &mut dyn Write) -> anyhow::Result<()> {
        let row = self.compare();
        let Row { similarity, common_lines, .. } = row;
        let texts = match &self.texts {
            Some(texts) => texts,
            None if json => return crate::commands::job::write_json(output, &row),
            None => return Ok(writeln!(output, "{similarity:.6}")?),
        };

        let marked = side_by_side(&self.first, &self.second, texts, columns());
        writeln!(
            output,
            "similarity {similarity:.6}: {} and {}, {common_lines} of them common",
            counted(row.trace_lines_a as usize, "line"),
            counted(row.trace_lines_b as usize, "line")
        )?;
        if marked.common < common_lines {
            writeln!(
                output,
                "{} are marked: an optimal alignment of these traces would take too long",
                marked.common
            )?;
        }
        Ok(output.write_all(marked.text.as_bytes())?)
    }
}

/// Reads two trace files, or runs the target on two scripts.
pub(crate) fn traces(args: &SimilarityRequest, interrupt: &Interrupt) -> anyhow::Result<Traces> {
    let tracer = Tracer::new(args, interrupt)?;
    if !args.diff {
        return tracer.read_both(|file| tracer.trace(file, None));
    }

    // The texts of both are collected in one table, so the scripts cannot run at once.
    let mut texts = LineTexts::default();
    let first = tracer.trace(&args.first, Some(&mut texts))?;
    let second = tracer.trace(&args.second, Some(&mut texts))?;
    Ok(Traces { first, second, texts: Some(texts) })
}

/// Like [`traces`], with only the [names](Trace::names) in each trace.
pub(crate) fn names(args: &SimilarityRequest, interrupt: &Interrupt) -> anyhow::Result<Traces> {
    let tracer = Tracer { lines: TraceLines::Ids, ..Tracer::new(args, interrupt)? };
    tracer.read_both(|file| {
        let mut texts = LineTexts::default();
        let trace = tracer.trace(file, Some(&mut texts))?;
        Ok(trace.names(&texts))
    })
}

/// Makes traces of the two files of a request.
struct Tracer<'a> {
    request: &'a SimilarityRequest,
    lines: TraceLines,
    /// `None` if the files are traces already.
    target: Option<Solver>,
    interrupt: &'a Interrupt,
}

impl<'a> Tracer<'a> {
    fn new(request: &'a SimilarityRequest, interrupt: &'a Interrupt) -> anyhow::Result<Self> {
        let target = match (kind(&request.first)?, kind(&request.second)?) {
            (FileKind::Trace, FileKind::Trace) => None,
            (FileKind::Script, FileKind::Script) => Some(find_target(request)?),
            _ => bail!(
                "{} and {} must be two scripts or two traces",
                request.first.display(),
                request.second.display()
            ),
        };
        let lines = if request.ids { TraceLines::Ids } else { TraceLines::Raw };
        Ok(Tracer { request, lines, target, interrupt })
    }

    /// Reads the two files, side by side if the request allows that.
    fn read_both(
        &self,
        read: impl Fn(&Path) -> anyhow::Result<Trace> + Sync,
    ) -> anyhow::Result<Traces> {
        let SimilarityRequest { first, second, jobs, .. } = self.request;
        if jobs.get() > 1 {
            let (first, second) = rayon::join(|| read(first), || read(second));
            return Ok(Traces { first: first?, second: second?, texts: None });
        }
        Ok(Traces { first: read(first)?, second: read(second)?, texts: None })
    }

    /// The trace of one file. What its lines say is added to `texts`.
    fn trace(&self, file: &Path, texts: Option<&mut LineTexts>) -> anyhow::Result<Trace> {
        let Some(target) = &self.target else {
            let unreadable = || format!("cannot read {}", file.display());
            let opened =
                open(file).and_then(|it| text::decompress(file, it)).with_context(unreadable)?;
            return read_trace_and_texts(opened, self.lines, self.request.max_lines, texts)
                .with_context(unreadable);
        };

        let observe = Observe {
            instrumented: None,
            trace: Some(self.lines),
            fusion: Fusion::Apart,
            limit: self.request.limit,
            soft_limit: None,
            max_trace_lines: self.request.max_lines,
        };
        let (script, _) = read_script(file)?;
        let trace = observe.trace_and_texts(&script, target, texts, self.interrupt);

        // The script is at fault if a solver that works refuses it without a trace too.
        if matches!(trace, Err(EvaluateError::TraceRefused { .. }))
            && self_test(target, self.interrupt).is_ok()
        {
            let limit = self.request.limit;
            let question = Question::new(&script, limit);
            let reply = InstalledProver::new(target.clone()).ask(&question, self.interrupt)?;
            if let Some(why) = refusal(&target.label(), &reply.timed.answer) {
                bail!("{}: {why}", file.display());
            }
        }

        let trace = trace.with_context(|| format!("cannot trace {}", file.display()))?;
        trace.with_context(|| format!("{} cannot read {}", target.spec, file.display()))
    }
}

/// The solver of a request, which must write traces.
fn find_target(request: &SimilarityRequest) -> anyhow::Result<Solver> {
    let cache = Cache::locate()?;
    let profiles = known_profiles(request.profiles.as_deref(), &cache)?;
    let target = find(&request.target.seeded(request.seed), &profiles, &cache)?;
    if target.profile.trace.is_empty() {
        bail!("{} writes no traces", target.spec);
    }
    Ok(target)
}

/// Says how long a comparison takes, if that is long, and what would be quicker.
fn say_how_long(seconds: f64, (first, second): (u64, u64)) {
    if seconds > LONG {
        let time = format_duration(Duration::from_secs(seconds.min(1e9) as u64));
        let fewer = shorter(first.max(second), seconds);
        say!(
            "comparing {first} with {second} lines exactly takes about {time}; --max-lines \
             {fewer} takes a few seconds"
        );
    }
}

/// How many lines of traces of so many can be compared in half of what is long, where all take
/// `seconds`: the time grows with the square of their number. Two digits of it.
fn shorter(lines: u64, seconds: f64) -> u64 {
    let most = lines as f64 * (LONG / 2.0 / seconds).sqrt();
    let unit = 10_f64.powf((most.max(10.0).log10().floor() - 1.0).max(0.0));
    ((most / unit).floor() * unit).max(1.0) as u64
}

/// A script begins with a parenthesis or a comment, after blanks; a trace does not, but is text.
fn kind(file: &Path) -> anyhow::Result<FileKind> {
    let unreadable = || format!("cannot read {}", file.display());
    let mut first = Vec::new();
    open(file)
        .and_then(|it| text::decompress(file, it))
        .with_context(unreadable)?
        .take(LOOKED_AT)
        .read_to_end(&mut first)
        .with_context(unreadable)?;

    let (beginning, ..) = encoding_rs::UTF_8.decode(&first);
    match beginning.trim_start().chars().next() {
        Some('(' | ';') => return Ok(FileKind::Script),
        None if (first.len() as u64) < LOOKED_AT => {
            bail!("{} is empty: expected a script, or a trace log", file.display())
        }
        _ => {}
    }
    // A character that is cut off at the end has no length of an error.
    let foreign = std::str::from_utf8(&first).err().filter(|error| error.error_len().is_some());
    let binary = foreign
        .map(|error| error.valid_up_to())
        .or_else(|| first.iter().position(|byte| *byte == 0));
    match binary {
        Some(place) => {
            bail!(
                "{} is not text from byte {} on: expected a script, or a trace log",
                file.display(),
                place + 1
            )
        }
        None => Ok(FileKind::Trace),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compare(first: &str, second: &str) -> anyhow::Result<String> {
        compare_by(first, second, false, None)
    }

    fn compare_by(
        first: &str,
        second: &str,
        diff: bool,
        max_lines: Option<u64>,
    ) -> anyhow::Result<String> {
        let folder = tempfile::tempdir()?;
        let args = SimilarityRequest { max_lines, diff, ..request(folder.path(), first, second)? };
        let mut output = Vec::new();
        traces(&args, &Interrupt::new())?.print(false, &mut output)?;
        Ok(String::from_utf8(output)?)
    }

    fn request(folder: &Path, first: &str, second: &str) -> anyhow::Result<SimilarityRequest> {
        let (a, b) = (folder.join("a"), folder.join("b"));
        std::fs::write(&a, first)?;
        std::fs::write(&b, second)?;
        Ok(SimilarityRequest {
            jobs: NonZeroUsize::MIN,
            seed: None,
            first: a,
            second: b,
            target: SolverSpec::parse("z3str3")?,
            limit: Duration::from_secs(1),
            ids: false,
            profiles: None,
            max_lines: None,
            diff: false,
        })
    }

    #[test]
    fn names_are_as_similar_when_both_traces_are_read_at_once() {
        let folder = tempfile::tempdir().unwrap();
        let args = request(folder.path(), "[mk-app] #1 and\n", "[mk-app] #2 not\n").unwrap();
        let similarity = |jobs| {
            let jobs = NonZeroUsize::new(jobs).unwrap();
            let args = SimilarityRequest { jobs, ..args.clone() };
            names(&args, &Interrupt::new()).unwrap().compare().similarity
        };
        assert!(similarity(2) < 1.0);
        assert_eq!(similarity(2), similarity(1));
    }

    #[test]
    fn two_traces_are_compared_line_by_line() {
        let compared = compare("[a]\n[b]\n[c]\n", "[a]\n[c]\n[d]\n[e]\n[f]\n").expect("two traces");
        assert_eq!(compared, "0.500000\n");
        let beginnings =
            compare_by("[a]\n[b]\n[c]\n", "[a]\n[c]\n[d]\n", false, Some(1)).expect("two traces");
        assert_eq!(beginnings, "1.000000\n");
    }

    #[test]
    fn a_cap_is_named_by_which_a_comparison_takes_some_seconds() {
        assert_eq!(shorter(4_000_000, 500.0), 400_000);
        assert_eq!(shorter(4_567_890, 20.0), 2_200_000);
        assert_eq!(shorter(12, 1e9), 1);
    }

    /// Without a terminal there are 80 columns.
    #[test]
    fn the_difference_fits_80_columns() {
        let second = "[a]\n[c]\n[a line that is longer than the thirty-six columns of a side]\n";
        insta::assert_snapshot!(compare_by("[a]\n[b]\n[c]\n", second, true, None).expect("two traces"), @r"
        similarity 0.666667: 3 lines and 3 lines, 2 of them common
        1 [a]                                  = 1 [a]
        2 [b]                                  <
        3 [c]                                  = 2 [c]
                                               > 3 [a line that is longer than the thi…
        ");
    }

    #[test]
    fn a_trace_and_a_script_cannot_be_compared() {
        assert!(compare("[a]\n", "; a script\n(check-sat)\n").is_err());
    }

    #[test]
    fn what_is_neither_a_script_nor_a_trace_is_told() {
        for (text, words) in
            [(" \n", "a is empty"), ("\u{7f}ELF\0\u{1}", "a is not text from byte 5 on")]
        {
            let said = compare(text, "[a]\n").unwrap_err().to_string();
            assert!(
                said.contains(words) && said.ends_with("expected a script, or a trace log"),
                "{said}"
            );
        }
    }
}
