//! Mutants of a script, many of them.

mod chains;

use std::path::Path;

use anyhow::{Context as _, bail};

use super::batch::Batch;
use super::input::{dialect_of, read_without_solver};
use crate::defects::hunt::parameters::StormParameters;
use crate::defects::hunt::source::{SCRIPTS_A_ROUND, Source, Storm, StormSettings};
pub(crate) use chains::TypeAware;
use msf_smt::generator::grammar;
use msf_smt::operator::Context;
use msf_smt::operator::seed::normalise_seed;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::printer::{PrintOptions, print_into};
use msf_smt::smtlib::script::Script;
use msf_smt::text::parse_file;
use msf_support::random::{FuzzRng, rng_for};

/// The script to mutate, and how many mutants there are to be.
#[derive(Debug)]
pub(crate) struct MutateRequest {
    /// That of the file, for messages.
    name: String,
    /// The dialect of the file and of the mutants.
    dialect: Dialect,
    script: Script,
    /// How many, and where they go.
    batch: Batch,
}

impl MutateRequest {
    /// Reads the script. Without a dialect, it has the one that it seems to have.
    pub(crate) fn read(
        file: &Path,
        dialect: Option<Dialect>,
        batch: Batch,
    ) -> anyhow::Result<Self> {
        let text = read_without_solver(file)?;
        let dialect = dialect.unwrap_or_else(|| dialect_of(file, &text));
        let script = parse_file(file, &text, Some(dialect))?;
        Ok(MutateRequest { name: file.display().to_string(), dialect, script, batch })
    }
}

/// Writes mutants of the script that `mutate` makes; it gives `false` if there is nothing
/// to mutate.
pub(crate) fn write_mutants(
    request: &MutateRequest,
    mutate: impl Fn(&mut Script, &mut FuzzRng, &Context<'_>) -> bool + Sync,
) -> anyhow::Result<()> {
    let &MutateRequest { ref name, dialect, .. } = request;
    let seed = normalise_seed(&request.script).with_context(|| name.clone())?;
    let fragment = fragment_of(&seed, dialect);
    let grammar = grammar(&fragment);
    let context = Context { fragment: &fragment, grammar: grammar.as_ref() };
    let options = PrintOptions::default();
    request.batch.write(Script::new, |script, number, text| {
        script.clone_from(&seed);
        if !mutate(script, &mut rng_for(request.batch.seed, 0, number as u32), &context) {
            bail!("{name}: no mutation applies");
        }
        print_into(text, script, dialect, &options).with_context(|| name.clone())
    })
}

/// Rounds that may give no script before there is none.
const BARREN_ROUNDS: u32 = 3;

/// Writes STORM's scripts from the seed.
pub(crate) fn write_storm(request: &MutateRequest, storm: StormParameters) -> anyhow::Result<()> {
    let &MutateRequest { ref name, dialect, batch: Batch { seed, .. }, .. } = request;
    let StormParameters { incremental, .. } = storm;
    let settings =
        StormSettings { bounds: storm.bounds(), incremental, scripts: Some(u32::MAX), seed };
    let seeds = vec![(name.clone(), request.script.clone())];
    let source = Storm::new(&seeds, settings);
    let first = (0..BARREN_ROUNDS).find_map(|round| source.cases(0, round).transpose());
    first.with_context(|| {
        format!("{name}: no subformula is short enough and has a known truth value")
    })??;
    let options = PrintOptions::default();
    request.batch.write(
        || (u32::MAX, Vec::new()),
        |(kept, cases), number, text| {
            let (round, place) =
                ((number - 1) as u32 / SCRIPTS_A_ROUND, (number - 1) % SCRIPTS_A_ROUND as usize);
            if *kept != round {
                // A round without scripts has others in its place, far from all that are asked
                // for.
                let mut rounds = (0..BARREN_ROUNDS)
                    .filter_map(|far| source.cases(0, round.wrapping_add(far << 20)).ok());
                (*kept, *cases) = (round, rounds.find_map(|cases| cases).unwrap_or_default());
            }
            let case = cases.get(place).with_context(|| format!("{name}: no script {number}"))?;
            anyhow::ensure!(
                case.is_satisfied(),
                "{name}: script {number} is not satisfied by its assignment"
            );
            print_into(text, &case.script, dialect, &options).with_context(|| name.clone())
        },
    )
}

/// What mutants of `seed` may use.
fn fragment_of(seed: &Script, dialect: Dialect) -> Fragment {
    let standard = match (seed.logic(), dialect) {
        (Some(logic), Dialect::SmtLib26) => Fragment::standard().in_logic(logic.as_str()),
        (None, Dialect::SmtLib26) => Fragment::standard(),
        (Some(logic), _) => Fragment::paper().in_logic(logic.as_str()),
        (None, _) => Fragment::paper(),
    };
    standard.spelled_in(dialect).admitting(seed)
}
