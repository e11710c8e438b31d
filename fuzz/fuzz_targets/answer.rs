//! What a solver printed is an answer, whatever it is; a list of values in it is asserted as these
//! values, no more.
#![no_main]

use libfuzzer_sys::fuzz_target;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_solvers::solver::answer::{Answer, check_sat_answers};
use msf_solvers::solver::process::{Exit, Run};
use msf_solvers::solver::profile::{SolverSpec, Version};
use mulstringfuzz::fuzz_entries::{check_solver_output, check_values};
use mulstringfuzz_fuzz::byte_parts;

const SCRIPT: &str =
    "(declare-fun x () Int)(declare-fun s () String)(assert (= (str.len s) x))(check-sat)";
/// Bytes of a message that an answer may hold.
const MESSAGE: usize = 300;

fuzz_target!(|bytes: &[u8]| {
    let (stdout, stderr) = byte_parts(bytes);
    for exit in [Exit::Code(0), Exit::Code(1), Exit::Signal(11)] {
        let run = Run {
            stdout: stdout.to_vec(),
            stderr: stderr.to_vec(),
            stdout_bytes: stdout.len() as u64,
            truncated: false,
            exit,
            stopped: None,
            cpu_seconds: 0.0,
            wall_seconds: 0.0,
            peak_memory_bytes: 0,
        };
        let answer = Answer::of(&run);
        assert!(answer.detail().len() <= MESSAGE);
        let json = serde_json::to_string(&answer).expect("writable");
        assert_eq!(serde_json::from_str::<Answer>(&json).expect("own JSON"), answer);
        drop(check_sat_answers(&run));
    }
    let output = String::from_utf8_lossy(stdout);
    check_solver_output(&output, &String::from_utf8_lossy(stderr));
    if let Some(version) = Version::find_in(&output) {
        assert_eq!(version.to_string().parse(), Ok(version));
    }
    if let Ok(spec) = SolverSpec::parse(&output) {
        assert_eq!(SolverSpec::parse(&spec.to_string()), Ok(spec));
    }
    check_values(&output, || parse(SCRIPT, "script", &ParseOptions::default()).expect("a script"));
});
