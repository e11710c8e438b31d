//! Fresh scripts of a generator, many of them.

use std::num::NonZeroUsize;
use std::path::PathBuf;

use anyhow::Context;
use parking_lot::Mutex;

use super::batch::Batch;
use super::patterns::patterns_at;
use msf_smt::generator::general::General;
use msf_smt::generator::small::Small;
use msf_smt::generator::stringfuzz::RandomText;
use msf_smt::generator::{Generator, STRINGS, logic_of};
use msf_smt::operator::declarations::drop_unused;
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::printer::{PrintOptions, print_into};
use msf_smt::smtlib::script::Script;
use msf_support::random::{pick, rng_for};

/// What scripts in a dialect may use.
pub(crate) fn fragment(dialect: Dialect) -> Fragment {
    match dialect {
        Dialect::SmtLib26 => Fragment::standard(),
        Dialect::SmtLib25 => Fragment::paper(),
        Dialect::SmtLib20 => Fragment::paper().spelled_in(Dialect::SmtLib20),
    }
}

/// Writes scripts of a generator.
pub(crate) fn write(
    batch: &Batch,
    dialect: Dialect,
    generator: &dyn Generator,
) -> anyhow::Result<()> {
    let options = PrintOptions::default();
    batch.write(Script::new, |script, number, text| {
        generator.generate_into(script, &mut rng_for(batch.seed, 0, number as u32));
        Ok(print_into(text, script, dialect, &options)?)
    })
}

/// Writes scripts of the general generator. No solver is asked what it reads, so they may have any
/// solver's extensions.
pub(crate) fn write_general(
    batch: &Batch,
    dialect: Dialect,
    generator: &str,
) -> anyhow::Result<()> {
    /// An older dialect cannot spell some scripts, so others are drawn.
    const ATTEMPTS: usize = 100;
    let general = General::unasked(generator, &fragment(dialect));
    batch.write(
        || (),
        |(), number, text| {
            let rng = &mut rng_for(batch.seed, 0, number as u32);
            let mut printed = |_| {
                let mut script = pick(rng, &general.families)?.script(|_| true, rng);
                drop_unused(&mut script);
                script.to_text(dialect).ok()
            };
            let script = (0..ATTEMPTS).find_map(&mut printed);
            text.push_str(&script.with_context(|| {
                format!("{dialect} cannot spell {generator}: leave out --dialect")
            })?);
            Ok(())
        },
    )
}

/// Writes the first scripts of the smallest-first source in which none of the `known` patterns
/// occurs.
pub(crate) fn write_small(
    batch: &Batch,
    dialect: Dialect,
    generator: &str,
    known: &[PathBuf],
) -> anyhow::Result<()> {
    /// After so many scripts in a row with a known pattern, no other is expected.
    const PATIENCE: usize = 1_000_000;
    let known = patterns_at(known)?;
    let logic = logic_of(generator).filter(|_| generator != STRINGS);
    let fragment =
        logic.map_or_else(|| fragment(dialect), |logic| fragment(dialect).in_logic(logic));
    let source = Mutex::new((Small::new(&fragment, batch.seed), 0..));
    // Each script follows from those before it.
    Batch { jobs: NonZeroUsize::MIN, ..batch.clone() }.write(
        || (),
        |(), number, text| {
            let (small, places) = &mut *source.lock();
            let mut scripts = places.take(PATIENCE).map_while(|place| small.nth(place));
            let script = scripts.find(|script| !known.iter().any(|pattern| pattern.occurs(script)));
            let script = script.with_context(|| {
                format!("only {} small scripts have no known pattern", number - 1)
            })?;
            Ok(print_into(text, &script, dialect, &PrintOptions::default())?)
        },
    )
}

/// Texts are written as they are, with a line end behind them.
pub(crate) fn write_texts(batch: &Batch, recipe: &RandomText) -> anyhow::Result<()> {
    batch.write(
        || (),
        |(), number, text| {
            recipe.generate_into(text, &mut rng_for(batch.seed, 0, number as u32));
            text.push('\n');
            Ok(())
        },
    )
}
