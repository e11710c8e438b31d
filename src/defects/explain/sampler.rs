//! Runs an unchanged solver with `crates/solvers/launchers/stack_sampler.c`, and names the frames by the symbol
//! tables of its files.

use std::collections::HashMap;
use std::fs::{self, File};
use std::io::{self, Read, Seek, Write};
use std::os::fd::RawFd;
use std::path::Path;
use std::time::Duration;

use nix::fcntl::{FcntlArg, OFlag, fcntl};
use nix::sys::memfd::{MFdFlags, memfd_create};
use object::{Object, ObjectSymbol, SymbolKind};
use parking_lot::Mutex;

use super::names::function_of;
use super::stacks::Stacks;
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Meter;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{Interrupt, Limits, STACK_SAMPLER, is_sanitized};

/// The numbers under which the solver finds the file of samples and the library.
const SAMPLES_DESCRIPTOR: RawFd = 197;
const LIBRARY_DESCRIPTOR: RawFd = 199;
pub(super) const MOST_BYTES: u64 = 64 << 20;

/// Samples stacks. It reads the symbols of each file once.
#[derive(Debug, Default)]
pub(crate) struct Sampler {
    files: Mutex<HashMap<String, Functions>>,
}

/// A run under the sampler.
#[derive(Debug)]
pub(crate) struct Sampled {
    /// `None` if the solver was not run, because it cannot take the sampler.
    pub(crate) run: Option<Timed>,
    /// `Err` says why there are none.
    pub(crate) stacks: Result<Stacks, String>,
}

/// Sampled stacks, by what their frames are called.
#[derive(Debug)]
pub(crate) enum Frames {
    Named(Stacks),
    /// The solver has no symbols, so each frame is its address.
    Stripped(Stacks),
}

impl Sampled {
    pub(crate) fn not_run(why: String) -> Self {
        Sampled { run: None, stacks: Err(why) }
    }
}

impl Sampler {
    /// Samples a new process of `solver` on a script in its dialect.
    pub(crate) fn sample(
        &self,
        solver: &Solver,
        text: &str,
        limit: Duration,
        meter: &Meter,
        interrupt: &Interrupt,
    ) -> Result<Sampled, OracleError> {
        let (run, samples) = match record_samples(solver, text, limit, interrupt)? {
            Ok(recorded) => recorded,
            Err(why) => return Ok(Sampled::not_run(why)),
        };
        meter.charge(run.cpu_seconds);

        let stacks = match self.read(&samples) {
            Some(Frames::Named(stacks)) => Ok(stacks),
            Some(Frames::Stripped(_)) => {
                Err("its binary is stripped; a build with symbols names its functions")
            }
            None if samples.is_empty() => {
                Err("it is linked statically, so the sampler cannot be loaded into it")
            }
            None => Err("its main thread did too little work for a sample"),
        };
        Ok(Sampled { run: Some(run), stacks: stacks.map_err(str::to_owned) })
    }

    /// The stacks in the sampler's text; `None` if it has none.
    pub(crate) fn read(&self, samples: &str) -> Option<Frames> {
        let mut files = self.files.lock();
        let mut by_name = Stacks::default();
        let mut addresses = Vec::new();
        let mut named = 0;
        for mut stack in sampled_frames(samples) {
            stack.retain(|(path, _)| !is_system_file(path));

            let mut names = Vec::new();
            for &(path, address) in &stack {
                let functions = files
                    .entry(path.to_owned())
                    .or_insert_with(|| Functions::of(path).unwrap_or_default());
                names.extend(functions.at(address));
            }
            named += names.len();
            by_name.add(&names);
            addresses.push(stack);
        }

        let frames: usize = addresses.iter().map(Vec::len).sum();
        if 2 * named >= frames {
            return (frames > 0).then_some(Frames::Named(by_name));
        }

        let mut by_address = Stacks::default();
        for stack in addresses {
            by_address.add(&stack.iter().map(|(_, at)| format!("{at:x}")).collect::<Vec<_>>());
        }
        Some(Frames::Stripped(by_address))
    }
}

/// Runs a new process of `solver` under the sampler, and returns the run with the sampler's text.
/// The inner error says why the solver cannot take the sampler.
pub(crate) fn record_samples(
    solver: &Solver,
    text: &str,
    limit: Duration,
    interrupt: &Interrupt,
) -> Result<Result<(Timed, String), String>, OracleError> {
    if is_sanitized(&solver.executable) {
        return Ok(Err("it is built with a sanitizer, which refuses the sampler".to_owned()));
    }
    let (mut file, options) = match preloading() {
        Ok(prepared) => prepared,
        Err(error) => return Ok(Err(format!("the sampler cannot be loaded: {error}"))),
    };

    let (answer, run) =
        solver.solve_with(text, &Limits::cpu(limit.as_secs_f64()), interrupt, options)?;
    if answer == Answer::Interrupted {
        return Err(OracleError::Interrupted);
    }

    let mut bytes = Vec::new();
    let read = file.rewind().and_then(|()| file.take(MOST_BYTES).read_to_end(&mut bytes));
    let samples = String::from_utf8_lossy_owned(bytes);
    Ok(read.map(|_| (Timed::of(answer, &run), samples)).map_err(|error| error.to_string()))
}

/// The time in the system's libraries, and in our preloaded ones, belongs to their callers.
fn is_system_file(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default();
    path.starts_with("/proc/self/fd/")
        || ["libc.so", "libc-", "libstdc++", "ld-linux"].iter().any(|it| name.starts_with(it))
}

/// The stacks in the sampler's output: the file and address of each frame, the outermost first.
pub(crate) fn sampled_frames(samples: &str) -> impl Iterator<Item = Vec<(&str, u64)>> {
    let mut paths = HashMap::new();
    samples.lines().filter_map(move |line| {
        paths.extend(line.strip_prefix("F ").and_then(|rest| rest.split_once(' ')));
        let frames = line.strip_prefix("S ")?.rsplit(' ').filter_map(|frame| frame.split_once(':'));
        Some(
            frames
                .filter_map(|(file, at)| {
                    Some((*paths.get(file)?, u64::from_str_radix(at, 16).ok()?))
                })
                .collect(),
        )
    })
}

/// The file that receives the samples, and the options that load the sampler.
fn preloading() -> io::Result<(File, RunOptions)> {
    let samples = File::from(memfd_create("samples", MFdFlags::MFD_CLOEXEC)?);
    fcntl(&samples, FcntlArg::F_SETFL(OFlag::O_APPEND))?;
    let mut library = File::from(memfd_create("stack_sampler.so", MFdFlags::MFD_CLOEXEC)?);
    library.write_all(STACK_SAMPLER)?;
    let inherited = vec![
        (SAMPLES_DESCRIPTOR, samples.try_clone()?.into()),
        (LIBRARY_DESCRIPTOR, library.into()),
    ];
    let environment =
        vec![("LD_PRELOAD".into(), format!("/proc/self/fd/{LIBRARY_DESCRIPTOR}").into())];
    Ok((samples, RunOptions { inherited, environment, ..RunOptions::default() }))
}

/// The functions of one file: address, size and linker name, by address.
#[derive(Debug, Default)]
struct Functions {
    symbols: Vec<(u64, u64, String)>,
    demangled: HashMap<usize, String>,
}

impl Functions {
    fn of(path: &str) -> Option<Self> {
        let bytes = Path::new(path).is_file().then(|| fs::read(path))?.ok()?;
        let file = object::File::parse(&*bytes).ok()?;
        let code =
            file.symbols().chain(file.dynamic_symbols()).filter(|it| it.kind() == SymbolKind::Text);
        let mut symbols: Vec<_> = code
            .filter_map(|it| Some((it.address(), it.size(), it.name().ok()?.to_owned())))
            .collect();
        symbols.sort_unstable();
        Some(Functions { symbols, demangled: HashMap::new() })
    }

    fn at(&mut self, address: u64) -> Option<String> {
        let index = self.symbols.partition_point(|(start, ..)| *start <= address).checked_sub(1)?;
        let (start, size, name) = &self.symbols[index];
        let demangle = || function_of(name);
        (address - start < *size)
            .then(|| self.demangled.entry(index).or_insert_with(demangle).clone())
    }
}
