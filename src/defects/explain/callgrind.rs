//! Counts the calls and instructions of an unchanged solver with Valgrind's callgrind.

use std::collections::HashMap;
use std::fs;

use super::names::function_of;
use super::profile::{Calls, Profile};
use crate::defects::oracle::OracleError;
use crate::defects::reduce::property::Meter;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::installed::{RunOptions, Solver};
use msf_solvers::solver::process::{Interrupt, Limits, Scratch, find_program};

/// The program, and the package that has it in Debian and conda-forge.
pub(crate) const VALGRIND: &str = "valgrind";
/// CPU seconds of a run, in which callgrind counts some billions of instructions.
const LIMIT: f64 = 40.0;
/// A profile's solver may be a wrapper, so children are counted too.
const ARGUMENTS: [&str; 6] = [
    "--quiet",
    "--tool=callgrind",
    "--vgdb=no",
    "--trace-children=yes",
    "--demangle=no",
    "--compress-pos=no",
];

/// Runs `solver` on a script in its dialect. The inner error says why nothing was counted.
pub(crate) fn count_calls(
    solver: &Solver,
    text: &str,
    meter: &Meter,
    interrupt: &Interrupt,
) -> Result<Result<Profile, String>, OracleError> {
    let Ok(valgrind) = find_program(VALGRIND) else {
        return Ok(Err("Valgrind is not installed".to_owned()));
    };

    let folder = Scratch::new()?;
    let own = [
        format!("--callgrind-out-file={}/%p", folder.path().display()),
        solver.executable.display().to_string(),
    ];
    let mut counted = solver.clone();
    counted.executable = valgrind;
    counted.profile.arguments.splice(0..0, ARGUMENTS.map(str::to_owned).into_iter().chain(own));

    let options = RunOptions { data_folder: Some(folder.path().into()), ..RunOptions::default() };
    let (answer, run) = counted.solve_with(text, &Limits::cpu(LIMIT), interrupt, options)?;
    if answer == Answer::Interrupted {
        return Err(OracleError::Interrupted);
    }
    meter.charge(run.cpu_seconds);

    let files = fs::read_dir(folder.path()).into_iter().flatten().flatten();
    let profiles = files.filter_map(|it| fs::read(it.path()).ok());
    let busiest = profiles
        .map(|it| read_callgrind(&String::from_utf8_lossy(&it)))
        .max_by_key(Profile::cost)
        .filter(|it| answer.is_solved() && it.cost() > 0);
    Ok(busiest.ok_or_else(|| format!("the run under Valgrind ended with `{}`", answer.name())))
}

/// Reads a file that callgrind has written with [`ARGUMENTS`]. Other lines are skipped.
pub(crate) fn read_callgrind(text: &str) -> Profile {
    let mut reader = Reader::default();
    for line in text.lines() {
        reader.read(line);
    }
    reader.profile
}

#[derive(Default)]
struct Reader<'a> {
    profile: Profile,
    /// Callgrind spells a name out once, and then gives only its number.
    activations: HashMap<&'a str, Activation>,
    files: HashMap<&'a str, &'a str>,
    caller: Activation,
    callee: Activation,
    /// The file of the caller, and that of the current line, which may be inlined.
    own_file: &'a str,
    file: &'a str,
    /// The calls whose cost the next line has.
    calls: Option<u64>,
}

#[derive(Clone, Default)]
struct Activation {
    function: String,
    is_recursive: bool,
}

impl<'a> Reader<'a> {
    fn read(&mut self, line: &'a str) {
        match line.split_once('=') {
            Some(("fn", name)) => {
                self.caller = self.find_activation(name);
                self.file = self.own_file;
            }
            Some(("cfn", name)) => self.callee = self.find_activation(name),
            Some(("fl", name)) => self.own_file = self.find_file(name),
            Some(("fi" | "fe", name)) => self.file = self.find_file(name),
            Some(("cfi" | "cfl", name)) => _ = self.find_file(name),
            Some(("calls", rest)) => {
                self.calls = rest.split(' ').next().and_then(|it| it.parse().ok());
            }
            Some(_) => {}
            None => {
                if let Some((line, cost)) = line.split_once(' ')
                    && let (Ok(line), Ok(cost)) = (line.parse(), cost.trim().parse())
                {
                    self.add_cost(line, cost);
                }
            }
        }
    }

    fn find_activation(&mut self, text: &'a str) -> Activation {
        let (number, name) = text.split_once(' ').unwrap_or((text, ""));
        // A call while the function is running goes to `NAME'2`.
        let read = || Activation {
            function: function_of(name.split('\'').next().unwrap_or(name)),
            is_recursive: name.contains('\''),
        };
        self.activations.entry(number).or_insert_with(read).clone()
    }

    fn find_file(&mut self, text: &'a str) -> &'a str {
        let (number, name) = text.split_once(' ').unwrap_or((text, ""));
        self.files.entry(number).or_insert(name)
    }

    fn add_cost(&mut self, line: u32, cost: u64) {
        let Reader { profile, caller, callee, .. } = self;
        let calls = self.calls.take();

        // The cost of a recursive call is part of an outer one's.
        let is_repeated = calls.is_some() && callee.is_recursive;
        if line > 0 && self.file == self.own_file && !is_repeated {
            let lines = &mut profile.function(&caller.function).lines;
            add(lines.entry((self.file.to_owned(), line)).or_default(), cost);
        }

        match calls {
            None => add(&mut profile.function(&caller.function).own_cost, cost),
            Some(count) if callee.is_recursive => {
                add(&mut profile.function(&callee.function).recursive_calls, count);
            }
            // This is an overload, or a part that the compiler has split off.
            Some(_) if callee.function == caller.function => {}
            Some(count) => {
                let callers = &mut profile.function(&callee.function).callers;
                callers.entry(caller.function.clone()).or_default().add(Calls { count, cost });
            }
        }
    }
}

fn add(sum: &mut u64, more: u64) {
    *sum = sum.saturating_add(more);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recursion_is_counted_once_and_an_inlined_line_is_no_place() {
        let profile = read_callgrind(include_str!("../../../fuzz/seeds/answer/callgrind"));
        let walk = &profile.functions["tree::walk"];

        assert_eq!(profile.cost(), 1_000);
        assert_eq!(walk.calls(), Calls { count: 2, cost: 990 });
        assert_eq!((walk.own_cost, walk.recursive_calls), (990, 30));
        assert_eq!(walk.place().as_deref(), Some("tree.cpp:21"));
    }
}
