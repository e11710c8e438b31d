//! Type-aware mutants of any script: each is read again as what it is. Rules of exchange: any text
//! is read, or refused with its place.
#![no_main]

use std::collections::HashSet;

use libfuzzer_sys::fuzz_target;
use msf_smt::operator::perturbation::names_in;
use msf_smt::operator::type_aware::classes::Classes;
use msf_smt::operator::type_aware::{Seed, Settings, Way};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::parser::{ParseOptions, parse};
use msf_smt::smtlib::printer::{PrintOptions, print};
use msf_smt::smtlib::script::Script;
use msf_support::random::rng_for;

/// Steps of each chain: a mutant grows with each.
const STEPS: u32 = 4;

/// Whether the printer may have added the sort to an overloaded name. `(as c Int)` is read back as
/// text, so only the printed forms can be compared.
fn qualifies_overload(script: &Script, printed: &str) -> bool {
    let mut names = HashSet::new();
    printed.contains("(as ") && !names_in(script).all(|name| names.insert(name))
}

fuzz_target!(|text: &str| {
    if let Err(error) = Classes::read(text, "fuzz") {
        assert!(error.line <= text.lines().count(), "{error}");
    }
    let options = ParseOptions { dialect: Some(Dialect::SmtLib26) };
    let Ok(script) = parse(text, "fuzz", &options) else { return };
    let Ok(seed) = Seed::of(&script, &Fragment::standard().in_logic("ALL")) else { return };
    for (way, random) in [Way::Typefuzz, Way::Opfuzz, Way::Fuzzchick].into_iter().zip(0..) {
        let mut settings = Settings::new(way);
        settings.neighbours = true;
        settings.more_arguments = true;
        let mut chain = seed.chain(&settings);
        for step in 0..STEPS {
            if !chain.step(&mut rng_for(random, 0, step)) {
                break;
            }
            let printed = print(chain.script(), Dialect::SmtLib26, &PrintOptions::default())
                .expect("this spells everything");
            let again = parse(&printed, "mutant", &options)
                .unwrap_or_else(|error| panic!("{error}\n{printed}"));
            if qualifies_overload(&again, &printed) {
                assert_eq!(print(&again, Dialect::SmtLib26, &PrintOptions::default()), Ok(printed));
            } else {
                assert_eq!(&again, chain.script(), "{printed}");
            }
        }
    }
});
