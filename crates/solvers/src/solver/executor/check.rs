//! Whether a solver may be served: what kind of program it is, and whether a child prints what a
//! new process prints.
//!
//! A server is a preloaded library, so it needs a dynamically linked program. A fork copies no
//! threads or timers, so the solver must start none before it reads its script.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Read;
use std::sync::Arc;

use parking_lot::Mutex;

use super::forking::Forking;
use super::preamble::WarmUp;
use super::{Choice, Executor, NewProcess};
use crate::solver::answer::Answer;
use crate::solver::installed::{RunOptions, Solver};
use crate::solver::process::{Interrupt, Limits, Mode, Run};
use crate::solver::profile::Source;
use msf_support::note::NOTE;

/// CPU seconds for each question: much more than any solver needs.
const LIMIT: f64 = 20.0;
/// Bytes at the beginning of a program within which a dynamically linked one names its loader.
const HEAD_BYTES: u64 = 1 << 14;

/// The fastest executor under which `solver` behaves as it does in a new process. Where that is a
/// new process, the user is told why, once for each solver.
pub(in crate::solver) fn fastest(solver: &Solver, interrupt: &Interrupt) -> Arc<dyn Executor> {
    static TOLD: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if Choice::current() == Choice::Process {
        return Arc::new(NewProcess);
    }
    match can_be_preloaded(solver).and_then(|()| checked(solver, interrupt)) {
        Ok(forking) => Arc::new(forking),
        Err(why) => {
            let name = &solver.spec.name;
            if !interrupt.is_set() && TOLD.lock().insert(name.clone()) {
                tracing::info!(
                    target: NOTE,
                    "{name} gets no fork server, so each run is a new process: {why}"
                );
            }
            Arc::new(NewProcess)
        }
    }
}

fn can_be_preloaded(solver: &Solver) -> Result<(), String> {
    if solver.profile.instrumented.is_some() {
        return Err("it is instrumented for coverage".to_owned());
    }
    let mut head = Vec::new();
    let read = File::open(&solver.executable)
        .and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
    read.map_err(|error| format!("it cannot be read: {error}"))?;
    let is_our_launcher = matches!(solver.profile.source, Source::Pypi { launcher: Some(_), .. });
    if is_our_launcher {
        Ok(())
    } else if !head.starts_with(b"\x7fELF") {
        Err("it is a wrapper script; name the executable that it starts".to_owned())
    } else if names_a_loader(&head) {
        Ok(())
    } else if solver.is_own_build() {
        Err(format!("it is linked statically; {}", advise_shared_build(solver.profile.family())))
    } else {
        // Its user has not built it, and so cannot follow advice on that.
        Err("it is linked statically".to_owned())
    }
}

fn advise_shared_build(family: &str) -> &'static str {
    match family {
        "bitwuzla" => "build it with `./configure.py --shared`",
        "boolector" => "build it with `./configure.sh --shared`",
        "cvc4" => "build it with `./configure.sh` and without `--static`",
        "cvc5" => {
            "build it with `./configure.sh unrestricted` (before 1.4: `production`), and \
                   without `--static`"
        }
        "yices" => "build it with `make bin`",
        _ => "link it without `-static`",
    }
}

/// Whether the program headers of a 64-bit, little-endian ELF file hold `PT_INTERP`.
fn names_a_loader(head: &[u8]) -> bool {
    let number = |at: usize, length: usize| {
        let bytes = head.get(at..)?.get(..length)?;
        Some(bytes.iter().rev().fold(0, |sum, &byte| sum << 8 | usize::from(byte)))
    };
    let (Some(first), Some(size), Some(count)) = (number(32, 8), number(54, 2), number(56, 2))
    else {
        return false;
    };
    (0..count).any(|index| {
        number(first.saturating_add(index * size), 4) == Some(libc::PT_INTERP as usize)
    })
}

/// The fastest servers under which the solver prints what it prints in a new process. Servers
/// without a warm-up fork before they read anything.
fn checked(solver: &Solver, interrupt: &Interrupt) -> Result<Forking, String> {
    let limits = Limits::cpu(LIMIT);
    let shown =
        |run: Run| (Answer::with_crashes(&run, &solver.profile.crashes), run.stdout, run.stderr);
    let mut expected = Vec::new();
    for (text, model) in questions(solver) {
        let text = solver.as_asked(&text);
        let run = NewProcess.execute(
            solver.task(&text, RunOptions { model, ..RunOptions::default() }),
            &limits,
            interrupt,
        );
        expected.push((text, model, shown(run.map_err(|error| error.to_string())?)));
    }
    let check = |warm_up, mode| {
        let forking = Forking::new(warm_up, mode);
        // In the second round, a persistent child runs each question after another script.
        let rounds = if mode == Mode::Persistent { 2 } else { 1 };

        for (text, model, expected) in std::iter::repeat_n(&expected, rounds).flatten() {
            let task = solver.task(text, RunOptions { model: *model, ..RunOptions::default() });
            let run = forking.fork_now(&task, &limits, interrupt).map_err(|why| why.to_string())?;
            if shown(run) != *expected {
                return Err("a forked run prints different output from a new process".to_owned());
            }
        }
        if mode == Mode::Persistent && !forking.has_waiting_child() {
            return Err("its children cannot be restored".to_owned());
        }
        // The servers of the check end here: later scripts have other headers.
        Ok(Forking::new(warm_up, mode))
    };
    let in_fastest_mode = |warm_up| {
        let may_persist = Choice::current() == Choice::Auto;
        let persistent = may_persist.then(|| check(warm_up, Mode::Persistent).ok()).flatten();
        persistent.map_or_else(|| check(warm_up, Mode::SingleScript), Ok)
    };

    let warm_up = WarmUp::of(solver.profile.family());
    let warmed = warm_up.and_then(|warm_up| in_fastest_mode(Some(warm_up)).ok());
    warmed.map_or_else(|| in_fastest_mode(None), Ok)
}

/// Scripts for each kind of output, and whether each asks for a model.
fn questions(solver: &Solver) -> Vec<(String, bool)> {
    let (scripts, model) = (solver.profile.self_test, &solver.profile.model);
    // A count of work shows any difference in the solver's steps.
    let work = solver.work_question().unwrap_or_default();
    let mut questions = vec![
        (format!("{}{work}\n", scripts.satisfiable()), false),
        (format!("{}(assert undeclared)\n", scripts.unsatisfiable()), false),
    ];
    if model.can_be_asked() {
        questions.push((
            format!("{}\n{}{}\n", model.option, scripts.satisfiable(), model.command),
            true,
        ));
    }
    questions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_dynamically_linked_program_names_a_loader() {
        let shell = std::fs::read("/bin/sh").expect("a shell");
        assert!(names_a_loader(&shell));
        assert!(
            !names_a_loader(&shell[..60])
                && !names_a_loader(&[0xff; 200])
                && !names_a_loader(b"\x7fELF")
        );
    }
}
