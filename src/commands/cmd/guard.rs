//! `regress`, `bisect` and `export`. The released list of subcommands cannot get further ones.

use std::io::Write;

use crate::commands::exit::Status;
use crate::commands::job::guard::bisect::Bisect;
use crate::commands::job::guard::export::Export;
use crate::commands::job::guard::regress::Regress;
use crate::solvers::solver::process::Interrupt;

#[derive(Debug, clap::Subcommand)]
pub(crate) enum Guard {
    /// Test a solver on known defects; exit with 1 if any test fails
    Regress(Regress),
    /// Find the first bad release or commit of each defect
    Bisect(Bisect),
    /// Export defects as regression tests for Z3 or cvc5
    Export(Export),
}

impl Guard {
    pub(crate) fn run(&self, interrupt: &Interrupt, output: &mut dyn Write) -> anyhow::Result<Status> {
        match self {
            Guard::Regress(args) => return args.run(interrupt, output),
            Guard::Bisect(args) => args.run(interrupt, output)?,
            Guard::Export(args) => args.run(interrupt, output)?,
        }
        Ok(Status::Done)
    }
}
