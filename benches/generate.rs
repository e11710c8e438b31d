//! How fast fresh scripts are made, with StringFuzz's parameters (`random-ast`) and with ours,
//! StringFuzz's kinds, and FuzzSMT's layers.

use divan::Bencher;
use divan::counter::{BytesCount, ItemsCount};

use msf_smt::generator::layered::parameters::Parameters as LayeredParameters;
use msf_smt::generator::stringfuzz::recipes;
use msf_smt::generator::{Generator, Layered, Parameters, Preset, StringGenerator};
use msf_smt::smtlib::dialect::Dialect;
use msf_smt::smtlib::fragment::Fragment;
use msf_smt::smtlib::printer::{PrintOptions, print, print_into};
use msf_smt::smtlib::script::Script;
use msf_support::random::rng_for;

fn main() {
    divan::main();
}

/// Scripts per iteration, so that one iteration is well above the clock's resolution.
const BATCH: usize = 1000;

fn parameters(name: &str) -> Parameters {
    if name == "random-ast" { Parameters::random_ast() } else { Parameters::default() }
}

#[divan::bench(args = ["random-ast", "default"])]
fn terms(bencher: Bencher, name: &str) {
    let generator = StringGenerator::new(parameters(name), &Fragment::paper());
    let (mut script, mut rng) = (Script::new(), rng_for(1, 0, 0));
    bencher.counter(ItemsCount::new(BATCH)).bench_local(|| {
        for _ in 0..BATCH {
            generator.generate_into(&mut script, &mut rng);
        }
        script.terms.len()
    });
}

#[divan::bench(args = ["random-ast", "default"])]
fn texts(bencher: Bencher, name: &str) {
    texts_of(bencher, &StringGenerator::new(parameters(name), &Fragment::paper()));
}

#[divan::bench(args = recipes().map(|recipe| recipe.name()))]
fn stringfuzz_texts(bencher: Bencher, name: &str) {
    let recipe =
        recipes().into_iter().find(|recipe| recipe.name() == name).expect("a name of the table");
    texts_of(bencher, &*recipe.prepare(&Fragment::paper()).expect("StringFuzz's parameters"));
}

#[divan::bench(args = ["qf-bv", "qf-abv", "qf-aufbv"], sample_count = 10)]
fn layered_texts(bencher: Bencher, name: &str) {
    let preset = Preset::named(name).expect("a name of the table");
    let fragment = Fragment::standard().in_logic(preset.logic);
    let generator = Layered::new(preset, LayeredParameters::default(), &fragment)
        .expect("FuzzSMT's parameters");
    let bytes_of = |slot| {
        let script = generator.generate(&mut rng_for(1, 0, slot));
        print(&script, Dialect::SmtLib26, &PrintOptions::default())
            .expect("the fragment is printable")
            .len()
    };
    let batch = || (0..).take(BATCH).map(bytes_of).sum::<usize>();
    bencher.counter(BytesCount::new(batch())).bench_local(batch);
}

/// Makes scripts and prints them.
fn texts_of(bencher: Bencher, generator: &(impl Generator + ?Sized)) {
    let (mut script, mut rng) = (Script::new(), rng_for(1, 0, 0));
    let (mut text, options) = (String::new(), PrintOptions::default());
    bencher.counter(ItemsCount::new(BATCH)).bench_local(|| {
        for _ in 0..BATCH {
            generator.generate_into(&mut script, &mut rng);
            text.clear();
            print_into(&mut text, &script, Dialect::SmtLib25, &options)
                .expect("the fragment is printable");
        }
        text.len()
    });
}
