//! Fork servers beside new processes: what a trivial script costs, and whether both say the same.
//!
//! `cargo bench --bench executors -- [SCRIPTS [SOLVER…]]`. The solvers must be set up.

use std::time::Duration;

use msf_smt::generator::{Generator, Swarm};
use msf_smt::smtlib::script::Script;
use msf_solvers::evaluate::evaluation::Timed;
use msf_solvers::evaluate::time;
use msf_solvers::solver::answer::Answer;
use msf_solvers::solver::fragments::shared_fragment;
use msf_solvers::solver::installed::Solver;
use msf_solvers::solver::process::{Interrupt, Limits};
use msf_solvers::solver::profile::SelfTest;
use msf_solvers::solver::provision::{Cache, find, known_profiles};
use msf_support::random::rng_for;
use rayon::prelude::*;

const SOLVERS: [&str; 6] =
    ["z3@5.5.0", "z3@5.4.2", "z3str3", "cvc5@1.4.2", "bitwuzla", "boolector"];
const SCRIPTS: u32 = 300;
const TRIVIAL_RUNS: usize = 100;
/// A script is slow without an answer after this time and the cost of a trivial one.
const SLOW: Duration = Duration::from_millis(30);
/// Where only one executor is slow, both get so many times as long: a script near the limit is no
/// disagreement.
const MARGIN: u32 = 2;
/// One script in so many also runs in two new processes, which shows the noise of the clock.
const CONTROL: usize = 5;

fn main() -> anyhow::Result<()> {
    let mut words = std::env::args().skip(1).filter(|word| !word.starts_with("--"));
    let count = words.next().map_or(Ok(SCRIPTS), |word| word.parse())?;
    let named: Vec<String> = words.collect();
    let cache = Cache::locate()?;
    let profiles = known_profiles(None, &cache)?;
    println!(
        "| solver | trivial, process | forked | ratio | scripts | opposite | other result | alike \
         at the limit | with margin | two processes |"
    );
    println!("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
    for name in if named.is_empty() { SOLVERS.map(str::to_owned).into() } else { named } {
        match find(&name.parse()?, &profiles, &cache) {
            Ok(solver) => compare(&solver, count)?,
            Err(error) => eprintln!("{error}"),
        }
    }
    Ok(())
}

fn compare(plain: &Solver, count: u32) -> anyhow::Result<()> {
    let served = plain.for_screening(&Interrupt::new());
    anyhow::ensure!(served.is_served(), "{} gets no fork server", plain.label());
    let both = [plain, &served];
    let starts = trivial(both)?;
    let logic = if plain.profile.self_test == SelfTest::Strings { "QF_S" } else { "QF_BV" };
    let swarm = Swarm::new(&shared_fragment(plain, plain, logic)?, 1);
    let script = |number| swarm.generate(&mut rng_for(1, 0, number));
    let twice = |number| Pair::of(&script(number), [plain; 2], [starts[0]; 2]);
    let controls: Vec<Pair> =
        (0..count).into_par_iter().step_by(CONTROL).map(twice).collect::<anyhow::Result<_>>()?;
    let of = |number| Pair::of(&script(number), both, starts);
    let pairs: Vec<Pair> = (0..count).into_par_iter().map(of).collect::<anyhow::Result<_>>()?;
    let number = |is: fn(&Pair) -> bool| pairs.iter().filter(|pair| is(pair)).count();
    let percent = |is| 100.0 * number(is) as f64 / f64::from(count);
    let [process, forked] = starts.map(|start| start.as_secs_f64() * 1e3);
    println!(
        "| {} | {process:.1} ms | {forked:.1} ms | {:.2} | {count} | {} | {} | {:.2} % | {:.2} % \
         | {:.2} % |",
        plain.label(),
        forked / process,
        number(|pair| pair.opposite),
        number(|pair| pair.other_result),
        percent(|pair| pair.alike),
        percent(|pair| pair.alike_with_margin),
        100.0 * controls.iter().filter(|pair| pair.alike).count() as f64 / controls.len() as f64,
    );
    Ok(())
}

/// The median CPU time of each on a trivial script, run in turns.
fn trivial(both: [&Solver; 2]) -> anyhow::Result<[Duration; 2]> {
    let mut seconds = [Vec::new(), Vec::new()];
    for _ in 0..TRIVIAL_RUNS {
        for (solver, seconds) in both.iter().zip(&mut seconds) {
            let (answer, run) = solver.solve(
                &solver.profile.self_test.satisfiable(),
                &Limits::cpu(5.0),
                &Interrupt::new(),
            )?;
            anyhow::ensure!(answer == Answer::Sat, "{} says {answer}", solver.label());
            seconds.push(run.cpu_seconds);
        }
    }
    Ok(seconds.map(|mut all| {
        all.sort_by(f64::total_cmp);
        Duration::from_secs_f64(all[all.len() / 2])
    }))
}

/// How the two executors compare on one script.
#[expect(clippy::struct_excessive_bools, reason = "each is a column")]
struct Pair {
    opposite: bool,
    /// Both ended, with results of other names.
    other_result: bool,
    alike: bool,
    alike_with_margin: bool,
}

impl Pair {
    fn of(script: &Script, both: [&Solver; 2], starts: [Duration; 2]) -> anyhow::Result<Self> {
        let run = |which: usize, limit: Duration| {
            time(script, both[which], limit + starts[which], &Interrupt::new())
        };
        let is_slow = |run: &Timed| run.answer == Answer::Timeout;
        let mut runs = [run(0, SLOW)?, run(1, SLOW)?];
        let alike = is_slow(&runs[0]) == is_slow(&runs[1]);
        if !alike {
            let slow = usize::from(is_slow(&runs[1]));
            runs[slow] = run(slow, SLOW * MARGIN)?;
        }
        let differ = runs[0].answer.name() != runs[1].answer.name();
        Ok(Pair {
            opposite: differ && runs.iter().all(|run| run.answer.is_solved()),
            other_result: differ && !runs.iter().any(is_slow),
            alike,
            alike_with_margin: alike || !runs.iter().any(is_slow),
        })
    }
}
