//! All integration tests, in one program: linking one for each file took longer than most of the tests.
//!
//! `.config/nextest.toml` says which start first, and which `scripts/test.sh --quick` leaves out.

mod support;

mod architecture;
mod bad_input;
mod campaign;
mod campaign_real;
mod causes;
mod command_line;
mod coverage_equals_gcov;
mod coverage_real;
mod coverage_smoke;
mod damaged_run;
mod distinct_smoke;
mod evaluate_real;
mod experiment_interrupted;
mod explain_real;
mod fuzzsmt_experiment;
mod fuzzsmt_real;
mod ground_terms;
mod hostile_names;
mod hostile_solver;
mod hunt_experiment;
mod hunt_lists;
mod hunt_real;
mod hunt_resumed;
mod hunt_shell;
mod injected_faults;
mod killed_runs;
mod ladder;
mod launchers;
mod lost_stderr;
mod operator_properties;
mod reduce_real;
mod releases;
mod report;
mod run_again;
mod setup;
mod slurm;
mod slurm_script;
mod smtlib_corpus;
mod smtlib_properties;
mod solver_process;
mod solver_real;
mod statistics;
mod status;
mod stringfuzz_real;
mod table1_smoke;
mod trying_solvers;
mod type_aware;
mod verbs_alike;
mod widening;
