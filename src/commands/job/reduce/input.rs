//! The script that a reduction begins with.

use super::{Goal, Request};
use crate::commands::job::input::{dialect_in_run, with_query};
use crate::commands::job::users_script::Reader;
use crate::defects::known::{self, Pattern};
use crate::defects::oracle::model::{
    remove_idle_printing, remove_options_of_meaning, remove_printing,
};
use crate::defects::reduce::property::Keeps;
use msf_smt::smtlib::script::Script;
use msf_smt::text::parse_file_leniently;
use msf_solvers::solver::process::Interrupt;
use msf_support::number::counted;
use msf_support::stderr::say;

/// The script of a text, without what is known and what would hide the property.
pub(super) fn script(
    args: &Request,
    text: &str,
    known: &[Pattern],
    interrupt: &Interrupt,
) -> anyhow::Result<Script> {
    let name = args.file.display();
    let reader =
        Reader::new(std::slice::from_ref(&args.target), args.profiles.as_deref(), interrupt);
    let dialect = dialect_in_run(&args.file, text);

    let mut script = match parse_file_leniently(&args.file, text, dialect) {
        // A user's command has no solver that could vouch for the script.
        Err(_) if !matches!(args.keep, Goal::Script(_)) => reader.whole(&args.file, text)?,
        script => script?,
    };

    // A solver that has no model to print would seem to refuse the script.
    if args.keep == Goal::Slow {
        remove_idle_printing(&mut script);
        script = reader.up_to_slow_command(
            &args.file,
            &with_query(&args.file, script)?,
            args.limit(),
        )?;
    } else if matches!(args.keep, Goal::Unstable | Goal::Memory | Goal::Answer(Keeps::Result)) {
        remove_printing(&mut script);
        script = with_query(&args.file, script)?;
    }
    if args.keep == Goal::Answer(Keeps::Result) {
        remove_options_of_meaning(&mut script);
    }
    let Some((without, replaced)) = known::neutralised(&script, known, known::Numbers::Same) else {
        return Ok(script);
    };
    for (pattern, terms) in replaced {
        say!(
            "{name}: {} occurs: {} became variables",
            pattern.name.as_str(),
            counted(terms, "term")
        );
    }
    Ok(without)
}
